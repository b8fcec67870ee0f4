"""Turns paths, bytes, data frames and keyword arguments into the library's inputs and options."""

import os
from collections.abc import Iterator, Mapping, Sequence
from typing import Literal, NamedTuple, TypeAlias

from . import _options
from ._frames import Data, is_data, to_bytes
from ._native import Answer

StrPath: TypeAlias = str | os.PathLike[str]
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
        for value in _options.values(name, given):
            if isinstance(value, bytes):
                file = _unused_name(name, taken)
                result.attached.append((file, value))
                result.options.append((name, file))
                continue
            # The library reads no file unless one of its inputs is on disk.
            if os.path.exists(value) and value not in taken:
                result.attached.append(value)
            result.options.append((name, value))
    return result


def _sources(votes: object, taken: set[str]) -> Iterator[Source]:
    if isinstance(votes, str | os.PathLike):
        yield os.fspath(votes)
    elif isinstance(votes, Mapping):
        taken.update(votes)
        yield from ((name, to_bytes(data)) for name, data in votes.items())
    elif isinstance(votes, list | tuple) and not is_data(votes):
        for item in votes:
            yield from _sources(item, taken)
    else:
        yield _unused_name("votes", taken), to_bytes(votes)


def _unused_name(stem: str, taken: set[str]) -> str:
    name, number = f"{stem}.csv", 1
    while name in taken:
        number += 1
        name = f"{stem}-{number}.csv"
    taken.add(name)
    return name
