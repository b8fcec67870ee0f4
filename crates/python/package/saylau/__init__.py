"""Counts elections, decides them by the law of Kazakhstan or a rule of your own, and shows the proof.

    result = saylau.certify(frame, kind="president", date="1999-01-10", out="out")
    pandas.DataFrame(result.outcome)
    polars.DataFrame(result.by("region"))

Votes are paths, bytes, frames of pandas or Polars, Arrow tables, or lists of dictionaries, in which NaN is a missing
value. A dictionary gives bytes and frames their file names.

The other keyword arguments are the options of `saylau certify`, with `_` for `-`. A list or an array repeats an
option, and a dictionary gives its `NAME=VALUE` pairs. An option that takes a file also takes bytes or a frame.
"""

import os
from collections.abc import Sequence
from pathlib import Path

from . import _inputs, _native
from ._errors import Error, Question
from ._inputs import Language, StrPath, Votes
from ._native import Answer
from ._results import Result, Row, Tally, Verification

__all__ = ["Answer", "Error", "Question", "Result", "Row", "Tally", "Verification", "certify", "tally", "verify"]
__version__: str = _native.VERSION


def tally(*votes: Votes, answers: Sequence[Answer] = (), lang: Language = "en", **options: object) -> Tally:
    """Counts the votes and, given `kind` or `rule`, decides who is elected. Writes nothing.

    Raises `Question` if the votes can be read in several ways, and `Error` if they cannot be counted.
    """
    return Tally(_native.tally(_inputs.job(votes, options, answers, lang)))


def certify(
    *votes: Votes,
    out: StrPath | None = None,
    answers: Sequence[Answer] = (),
    lang: Language = "en",
    **options: object,
) -> Result:
    """Decides an election, or an election folder, and makes its result.

    Given `out`, writes the result to that folder and the election folder next to it, as `saylau certify` does.

    Raises `Question` if something is left open, such as a tie, and `Error` if the election cannot be certified.
    """
    folder = None if out is None else os.fspath(out)
    return Result(_native.certify(_inputs.job(votes, options, answers, lang), folder))


def verify(result: Result | StrPath, inputs: StrPath | None = None, *, lang: Language = "en") -> Verification:
    """Checks a result, or its folder. Given the election folder as `inputs`, also counts the votes again.

    This does not show who made the result. Compare `record_sha256` with the digest that the commission published.
    """
    files = result.files if isinstance(result, Result) else _read_folder(Path(result))
    return Verification(*_native.verify(files, None if inputs is None else os.fspath(inputs), lang))


def _read_folder(folder: Path) -> dict[str, bytes]:
    if not (folder / "record.json").is_file():
        raise Error(f"{folder} is not a result, because it has no record.json")
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}
