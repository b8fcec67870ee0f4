"""A count that its files contradict raises, with or without a rule."""

import pytest

import saylau

WRONG_TOTAL = b"station,Ash,Elm\n1,310,335\n2,296,341\n3,401,27\nTotal,1007,1703\n"
UNREAD_ROW = b"station,Ash,Elm\n1,310,335\n2,296,34l\n3,401,27\n"


@pytest.mark.parametrize(("votes", "line"), [(WRONG_TOTAL, 5), (UNREAD_ROW, 3)])
def test_contradicted_count_raises(votes: bytes, line: int) -> None:
    with pytest.raises(saylau.Error, match=f"votes.csv:{line}"):
        saylau.tally({"votes.csv": votes})
    with pytest.raises(saylau.Error, match=f"votes.csv:{line}"):
        saylau.tally({"votes.csv": votes}, rule="plurality", seats=1)


def test_unfinished_count_is_returned() -> None:
    count = saylau.tally({"votes.csv": b"station,Ash,Elm\n1,310,335\n2,296,341\n3,,\n"})
    assert [(row["name"], row["votes"]) for row in count.totals] == [("Elm", 676), ("Ash", 606)]
