"""An option means what it says, or is refused."""

import re

import numpy
import pandas
import polars
import pyarrow
import pytest

import saylau
from saylau import _options

BALLOTS = {
    "ballot": [1, 2, 3, 4, 5, 6, 7],
    "region": ["North", "North", "South", "East", "East", "East", "East"],
    "choice": ["Ash", "Elm", "Ash", "Elm", "Elm", "Elm", "Ash"],
}
ORDERED = [list, tuple, iter, numpy.array, pandas.Series, pandas.Index, polars.Series, pyarrow.array]


def votes(frame=None, **options):
    count = saylau.tally(pandas.DataFrame(BALLOTS) if frame is None else frame, **options)
    return {row["name"]: row["votes"] for row in count.totals}


@pytest.mark.parametrize("collection", [*ORDERED, set])
def test_collection_repeats_an_option(collection):
    assert votes(only={"region": collection(["North", "South"])}) == {"Ash": 2, "Elm": 1}
    assert votes(skip=collection(["region=North", "region=South"])) == {"Ash": 1, "Elm": 3}
    assert votes(invalid=collection(["Elm"])) == {"Ash": 3}
    assert votes(skip={"region": collection([])}) == {"Ash": 3, "Elm": 4}


@pytest.mark.parametrize("collection", ORDERED)
def test_collection_gives_the_ballot_paper(collection):
    assert votes(candidates=collection(["Elm", "Oak, Jr.", "Ash"])) == {"Ash": 3, "Elm": 4, "Oak, Jr.": 0}


def test_series_with_labels_gives_pairs_or_a_table():
    assert votes(only=pandas.Series({"region": "South"}), candidates=["Ash", "Elm"]) == {"Ash": 1, "Elm": 0}
    voters = pandas.Series({"North": 4, "South": 2, "East": 8}, name="voters").rename_axis("region")
    assert saylau.tally(pandas.DataFrame(BALLOTS), voters=voters).totals[0]["turnout"] == 50.0


@pytest.mark.parametrize("frame", [pandas.DataFrame, polars.DataFrame])
@pytest.mark.parametrize("true", [True, numpy.True_])
def test_boolean_selects_its_cells(frame, true):
    ballots = frame({**BALLOTS, "test": [True, True, True, False, False, False, False]})
    assert votes(ballots, skip={"test": true}) == {"Ash": 1, "Elm": 3}
    assert votes(ballots, only={"test": true}) == {"Ash": 2, "Elm": 1}
    assert votes(ballots, only={"test": not true}, merge_small=true) == {"Ash": 1, "Elm": 3}


@pytest.mark.parametrize("missing", [None, float("nan"), pandas.NA])
def test_missing_value_selects_empty_cells(missing):
    ballots = pandas.DataFrame({**BALLOTS, "note": ["late", None, None, "late", "late", None, None]})
    assert votes(ballots, only={"note": missing}) == {"Ash": 2, "Elm": 2}


@pytest.mark.parametrize(
    ("option", "value"),
    [
        ("only", {"region": []}),
        ("only", {"region": numpy.array([])}),
        ("only", []),
        ("candidates", []),
        ("voters", []),
        ("invalid", True),
        ("title", False),
        ("seats", {"chair": True}),
        ("quorum", float("nan")),
        ("invalid", [None]),
        ("sheet", ["First", "Second"]),
        ("voters", numpy.array([10, 20])),
        ("candidates", {"Ash", "Elm"}),
        ("invalid", [["Ash", "Elm"]]),
        ("invalid", pandas.DataFrame({"Elm": ["Ash"]})),
        ("only", {"region": numpy.array([["North"]])}),
        ("title", b"Board"),
    ],
)
def test_value_without_a_meaning_is_refused(option, value):
    with pytest.raises(saylau.Error, match=f"^`{option}` "):
        votes(**{option: value})


def test_kinds_of_options_are_those_of_the_command(command):
    """The package has its own lists, because the library does not parse a command line."""
    listed = dict(re.findall(r"^ +(?:-\w, )?--([a-z-]+)(?: <(.+?)>)?", command("certify --help"), re.MULTILINE))
    of_the_command = {"color", "help", "json", "key", "lang", "no-input", "out", "quiet", "scanner", "steps", "threads"}
    options = {name: value for name, value in listed.items() if name not in of_the_command}
    flags = {name for name, value in options.items() if value in {"", "yes|no", "ANSWER"}}
    assert flags == _options.FLAGS
    files = {name for name, value in options.items() if "FILE" in value or value == "RESULT"}
    assert files - {"remove"} | {"profile"} == _options.FILES
