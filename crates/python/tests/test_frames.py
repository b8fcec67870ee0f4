"""A frame is counted as the table that it shows."""

from pathlib import Path

import pandas
import polars
import pyarrow
import pytest

import saylau


def arrow_backed(columns):
    return pyarrow.table(columns).to_pandas(types_mapper=pandas.ArrowDtype)


def rows(columns):
    return [dict(zip(columns, row, strict=True)) for row in zip(*columns.values(), strict=True)]


FRAMES = pytest.mark.parametrize(
    "frame", [pandas.DataFrame, arrow_backed, polars.DataFrame, polars.LazyFrame, pyarrow.table, rows]
)
NAN = float("nan")


def votes(count):
    return {row["name"]: row["votes"] for row in count.totals}


@FRAMES
def test_frame_gives_the_record_of_its_csv(frame):
    columns = {"station": [1, 2], "Әбенов": [30, 12], 'Elm, "Jr."': [20, 25], "invalid": [1, 0]}
    text = 'station,Әбенов,"Elm, ""Jr.""",invalid\n1,30,20,1\n2,12,25,0\n'
    records = [
        saylau.certify(data, kind="president", date="1999-01-10").files["record.json"]
        for data in [frame(columns), text.encode()]
    ]
    assert records[0] == records[1]


@FRAMES
def test_missing_choice_is_a_blank_ballot(frame):
    for columns in [{}, {"ballot": [1, 2, 3, 4, 5]}]:
        count = saylau.tally(frame({**columns, "choice": ["Ash", None, "Elm", "Ash", None]}))
        assert votes(count) == {"Ash": 2, "Elm": 1}
        assert count.totals[0]["ballots"] == 5


@FRAMES
def test_ranks_with_gaps_stay_whole_numbers(frame):
    ranks = {"Ash": [1, 1, None, 2, None], "Elm": [2, None, 1, 1, 2], "Oak": [None, 2, 2, None, 1]}
    count = saylau.tally(frame({"ballot": [1, 2, 3, 4, 5], **ranks}), rule="instant-runoff")
    assert count.headline.startswith("Elm is elected")


@FRAMES
def test_nan_is_a_missing_value(frame):
    numbers = {"ballot": list(range(1, 10))}
    for columns in [{}, numbers]:
        count = saylau.tally(frame({**columns, "choice": [1.0, 2.0, 2.0, 2.0, None] + [NAN] * 4}))
        assert {float(name): votes for name, votes in votes(count).items()} == {1: 1, 2: 3}
        assert count.totals[0]["ballots"] == 9
    ranks = {"Ash": [1.0, 1.0, NAN, 2.0, NAN], "Elm": [2.0, NAN, 1.0, 1.0, 2.0], "Oak": [NAN, 2.0, 2.0, NAN, 1.0]}
    count = saylau.tally(frame({"ballot": [1, 2, 3, 4, 5], **ranks}), rule="instant-runoff")
    assert count.headline.startswith("Elm is elected")


@FRAMES
def test_nan_is_stored_as_an_empty_cell(frame):
    totals = frame({"station": [1, 2], "Ash": [30, 12], "Elm": [20, 25], "note": [NAN, NAN]})
    saylau.certify(totals, rule="plurality", seats=1, date="2024-06-09", column={"none": "note"}, out="out")
    assert Path("out-election/votes.csv").read_text() == "station,Ash,Elm,note\n1,30,20,\n2,12,25,\n"


@FRAMES
def test_options_take_frames_and_lists(frame):
    totals = frame({"station": [1, 2], "Ash": [30, 12], "Elm, Jr.": [20, 25], "invalid": [1, 2]})
    register = frame({"station": [1, 2], "voters": [100, 80]})
    count = saylau.tally(totals, voters=register, candidates=["Ash", "Elm, Jr."], kind="president", law=1998)
    assert votes(count) == {"Ash": 42, "Elm, Jr.": 45}
    assert count.totals[0]["turnout"] == 50.0


def test_index_counts_only_if_it_has_data():
    ballots = pandas.DataFrame({"station": [1, 1, 2, 2, 2], "choice": ["Ash", "Elm", "Ash", "Ash", "Elm"]})
    assert votes(saylau.tally(ballots[ballots.index != 1])) == {"Ash": 3, "Elm": 1}
    assert votes(saylau.tally(pandas.crosstab(ballots.station, ballots.choice))) == {"Ash": 3, "Elm": 2}
    assert votes(saylau.tally(ballots.groupby("choice").size().rename("votes"))) == {"Ash": 3, "Elm": 2}


def test_several_frames_are_added_up():
    parts = [polars.DataFrame({"station": [at], "Ash": [30 * at], "Elm": [20 + at]}) for at in [1, 2]]
    assert votes(saylau.tally(*parts)) == votes(saylau.tally(parts)) == {"Ash": 90, "Elm": 43}


def test_late_text_fits_a_frame():
    """Polars takes the type of a column from its first 100 rows."""
    rows = [f"{at},Ash {at},,30\n{at},Elm {at},{'River' if at == 60 else ''},20\n" for at in range(1, 61)]
    table = "constituency,candidate,party,votes\n" + "".join(rows)
    outcome = saylau.tally(table.encode(), rule="plurality", seats=1).outcome
    outcome.sort(key=lambda row: bool(row["party"]))
    assert polars.DataFrame(outcome)["party"][-1] == "River"
