"""The package gives the results of the command."""

import datetime
import io
import pickle
import sys
import threading
import time
from pathlib import Path

import pandas
import polars
import pytest

import saylau

PRESIDENT = {"kind": "president", "date": "1999-01-10"}
STATIONS = (
    b"region,district,station,registered,Ash,Elm,invalid\n"
    b"North,Burabay,1,1000,310,281,9\nNorth,Zerendi,2,500,190,99,11\nSouth,Sairam,3,800,121,275,4\n"
)
LISTS = b"party,votes\nRiver,570\nHill,361\nMarsh,69\ninvalid,0\n"


def files(folder):
    return {path.name: path.read_bytes() for path in Path(folder).iterdir() if path.is_file()}


def test_path_gives_the_files_of_the_command(command):
    command("example president")
    command("certify president/ballots.csv --kind president --date 1999-01-10 --out expected")
    result = saylau.certify(Path("president/ballots.csv"), **PRESIDENT, out="out")
    assert files("out") == files("expected") == result.files
    assert files("out-election")["election.toml"] == files("expected-election")["election.toml"]
    command("verify out --inputs out-election")


def test_options_are_those_of_the_command(command):
    command("example president")
    command(
        "certify president/ballots.csv --kind president --date 1999-01-10 --second-round president/second.csv "
        "--second-date 1999-01-24 --candidates Akhmetov,Berikova,Valiev --expect ballots=500 --strict --out expected"
    )
    result = saylau.certify(
        "president/ballots.csv",
        kind="president",
        date=datetime.date(1999, 1, 10),
        second_round=Path("president/second.csv"),
        second_date="1999-01-24",
        candidates="Akhmetov,Berikova,Valiev",
        expect={"ballots": 500},
        strict=True,
    )
    assert result.files["record.json"] == files("expected")["record.json"]
    assert result.headline.startswith("Berikova is elected")


def test_weights_filters_and_repeated_voters_apply():
    frame = pandas.DataFrame(
        {
            "email": [f"{name}@example.org" for name in ["ann", "bob", "cid", "dee", "ann"]],
            "status": ["cast", "cast", "cancelled", "cast", "cast"],
            "weight": [1.5, 2.25, 9, 1, 1.5],
            "choice": ["Elm", "Elm", "Elm", "Ash", "Ash"],
        }
    )
    count = saylau.tally(frame, skip={"status": "cancelled"}, keep="last", rule="plurality", seats=1)
    assert [(row["name"], row["votes"]) for row in count.totals] == [("Ash", 2.5), ("Elm", 2.25)]
    assert count.headline.startswith("Ash is elected")


def test_late_frame_is_added_to_election_folder():
    saylau.certify(STATIONS, **PRESIDENT, out="out")
    late = polars.read_csv(STATIONS.splitlines()[0] + b"\nSouth,Sairam,4,200,150,40,10\n")
    result = saylau.certify("out-election", {"late.csv": late}, out="out")
    assert [(row["name"], row["votes"]) for row in result.outcome] == [("Ash", 771), ("Elm", 695)]
    assert [row["votes"] for row in result.by("district") if row["district"] == "Sairam"] == [271, 315]
    assert saylau.verify("out", inputs="out-election")


def test_nothing_is_written_without_out():
    saylau.certify(STATIONS, **PRESIDENT)
    assert not list(Path().iterdir())


@pytest.mark.parametrize("column", ["region", "district"])
@pytest.mark.parametrize("function", [saylau.tally, saylau.certify])
def test_sums_are_those_of_the_command(command, function, column):
    Path("votes.csv").write_bytes(STATIONS)
    printed = command(f"tally votes.csv --kind president --date 1999-01-10 --by {column} --format csv")
    rows = function(STATIONS, **PRESIDENT).by(column)
    assert polars.DataFrame(rows).equals(polars.read_csv(printed.encode()))
    assert pandas.DataFrame(rows).equals(pandas.read_csv(io.StringIO(printed)))


def test_column_of_people_is_refused():
    result = saylau.tally(b"email,choice\nann@example.org,Ash\nbob@example.org,Elm\ncid@example.org,Ash\n")
    with pytest.raises(saylau.Error, match="identifies people"):
        result.by("email")


def test_outcome_needs_a_rule():
    count = saylau.tally(STATIONS)
    assert count.headline is None
    with pytest.raises(saylau.Error, match="totals"):
        _ = count.outcome


def test_what_if_leaves_folder_unchanged():
    saylau.certify(LISTS, kind="majilis-list", date="1999-10-10", out="law")
    before = files("law-election")
    five = saylau.certify("law-election", threshold=5, out="five")
    assert [row["seats"] for row in five.outcome] == [6, 3, 1]
    assert "What-if" in five.headline
    assert files("law-election") == before
    assert saylau.verify("five", inputs="law-election")


def test_altered_result_fails_verification():
    result = saylau.certify(STATIONS, **PRESIDENT, out="out")
    assert saylau.verify(result).record_sha256 == saylau.verify("out").record_sha256
    table = Path("out/results.csv")
    table.write_bytes(table.read_bytes().replace(b",310,", b",311,"))
    verification = saylau.verify("out")
    assert not verification
    assert "results.csv" in verification.text
    with pytest.raises(saylau.Error, match="not a result"):
        saylau.verify("out-election")


def test_tie_is_a_question_with_answers():
    votes, options = b"candidate,votes\nAsh,5\nElm,5\n", {"rule": "plurality", "seats": 1, "date": "2024-06-09"}
    with pytest.raises(saylau.Question) as raised:
        saylau.certify(votes, **options)
    answers = raised.value.answers
    assert [answer.options for answer in answers] == [[("lot", "Ash")], [("lot", "Elm")]]
    assert "lot='Elm'" in str(raised.value)
    for settled in [{"answers": answers[1:]}, {"lot": "Elm"}]:
        assert saylau.certify(votes, **options, **settled).headline.startswith("Elm is elected")


def test_bad_input_is_an_error():
    for votes, options, message in [
        ("missing.csv", PRESIDENT, "missing.csv"),
        (STATIONS, {"knd": "president"}, "knd"),
        (b"ballot,choice\n1,Ash\n2,Elm,Oak\n3,Ash\n", {}, "votes.csv:3"),
    ]:
        with pytest.raises(saylau.Error, match=message):
            saylau.tally(votes, **options)
    with pytest.raises(TypeError, match="not int"):
        saylau.tally(5)


def test_question_survives_another_process():
    with pytest.raises(saylau.Question) as raised:
        saylau.tally(b"ballot,choice,status\n1,Ash,cast\n2,Elm,cancelled\n3,Ash,cast\n")
    copy = pickle.loads(pickle.dumps(raised.value))
    assert str(copy) == str(raised.value)


def test_messages_have_the_language():
    assert "избран" in saylau.tally(LISTS, rule="plurality", seats=1, lang="ru").headline.lower()


def test_notebook_shows_names_as_text():
    page = saylau.tally(b"candidate,votes\nAsh & Oak,1200\nElm,7\n", rule="plurality", seats=1)._repr_html_()
    assert "<td>Ash &amp; Oak</td><td>1,200</td>" in page
    assert "Ash & Oak" not in page


def test_other_threads_run_during_a_count():
    ballots = b"ballot,choice\n" + b"".join(b"%d,%s\n" % (at, b"Ash" if at % 3 else b"Elm") for at in range(200_000))
    phase, seen = ["before"], set()

    def watch():
        while phase[0] != "after":
            seen.add(phase[0])
            time.sleep(0.001)

    # With such an interval, this thread gives up the interpreter only if the count does.
    interval = sys.getswitchinterval()
    sys.setswitchinterval(1000)
    thread = threading.Thread(target=watch)
    thread.start()
    phase[0] = "during"
    try:
        saylau.tally(ballots)
    finally:
        phase[0] = "after"
        sys.setswitchinterval(interval)
        thread.join()
    assert "during" in seen
