"""Turns paths, bytes, data frames and keyword arguments into the library's inputs and options."""

import datetime
import io
import os
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Literal, NamedTuple, Protocol, TypeAlias

from ._native import Answer


class PandasFrame(Protocol):
    def to_csv(self, *args: Any, **kwargs: Any) -> Any: ...


class PolarsFrame(Protocol):
    def lazy(self) -> Any: ...


StrPath: TypeAlias = str | os.PathLike[str]
Data: TypeAlias = bytes | PandasFrame | PolarsFrame
Votes: TypeAlias = StrPath | Data | Mapping[str, Data] | Sequence[StrPath | Data]
Language: TypeAlias = Literal["en", "kk", "ru"]
Source: TypeAlias = str | tuple[str, bytes]


class Job(NamedTuple):
    votes: list[Source]
    attached: list[Source]
    options: list[tuple[str, str]]
    answers: list[Answer]
    lang: str


def job(votes: Sequence[Votes], options: Mapping[str, object], answers: Sequence[Answer], lang: str) -> Job:
    """Builds the job of a call."""
    result = Job([], [], [], list(answers), lang)
    taken: set[str] = set()
    for item in votes:
        result.votes.extend(_sources(item, taken))
    for keyword, given in options.items():
        name = keyword.replace("_", "-")
        for value in _values(name, given):
            if _is_data(value):
                file = _unused_name(name, taken)
                result.attached.append((file, _to_bytes(value)))
                result.options.append((name, file))
                continue
            text = _text(value)
            # The library reads no file unless one of its inputs is on disk.
            if os.path.exists(text) and text not in taken:
                result.attached.append(text)
            result.options.append((name, text))
    return result


def _sources(votes: object, taken: set[str]) -> Iterator[Source]:
    if isinstance(votes, str | os.PathLike):
        yield os.fspath(votes)
    elif isinstance(votes, Mapping):
        taken.update(votes)
        yield from ((name, _to_bytes(data)) for name, data in votes.items())
    elif isinstance(votes, list | tuple):
        for item in votes:
            yield from _sources(item, taken)
    else:
        yield _unused_name("votes", taken), _to_bytes(votes)


def _values(name: str, given: object) -> list[object]:
    """Returns a value for each time that the command line would repeat an option."""
    if isinstance(given, Mapping):
        return [f"{key}={_text(value)}" for key, values in given.items() for value in _values(name, values)]
    if not isinstance(given, list | tuple):
        return [] if given is None else [given]
    if name == "candidates":
        # As a table, a name may contain a comma.
        quoted = ('"' + str(candidate).replace('"', '""') + '"\n' for candidate in given)
        return [("name\n" + "".join(quoted)).encode()]
    return list(given)


def _text(value: object) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, datetime.date):
        return value.isoformat()[:10]
    return os.fspath(value) if isinstance(value, os.PathLike) else str(value)


def _unused_name(stem: str, taken: set[str]) -> str:
    name, number = f"{stem}.csv", 1
    while name in taken:
        number += 1
        name = f"{stem}-{number}.csv"
    taken.add(name)
    return name


def _is_data(value: object) -> bool:
    return isinstance(value, bytes | bytearray) or hasattr(value, "to_csv") or hasattr(value, "lazy")


def _to_bytes(data: Any) -> bytes:
    """Returns a frame as CSV. Neither library is imported, so neither has to be installed."""
    if isinstance(data, bytes | bytearray):
        return bytes(data)
    buffer = io.BytesIO()
    if hasattr(data, "to_csv"):
        # The index has names after `groupby` or `pivot`. One of unnamed integers only numbers the rows.
        has_names = any(name is not None for name in data.index.names) or data.index.dtype.kind not in "iu"
        # A column of whole numbers with a gap has become one of floats.
        frame = data.convert_dtypes()
        frame.to_csv(buffer, index=has_names, lineterminator="\n")
    elif hasattr(data, "lazy"):
        frame = data.lazy().collect()
        # Without quotes, the only cell of a blank ballot would be an empty line.
        frame.write_csv(buffer, null_value='""' if frame.width == 1 else "")
    else:
        raise TypeError(f"expected a path, bytes, or a pandas or Polars frame, not {type(data).__name__}")
    return buffer.getvalue()
