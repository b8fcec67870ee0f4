"""Turns a keyword argument into the values of a command-line option, or refuses it."""

import datetime
import os
from collections.abc import Iterable, Mapping
from collections.abc import Set as AbstractSet
from typing import Any

from ._errors import Error
from ._frames import has_labels, is_data, is_missing, to_bytes

# The options that are on or off.
FLAGS = frozenset(
    {"amends-constitution", "batch", "by-election", "merge-small", "no-merge-small", "provisional", "replace"}
    | {"strict", "until-two", "votes-again"}
)

# The options that take a file.
FILES = frozenset(
    {"candidates", "commission", "completes", "corrections", "expect", "lists", "lower-commissions", "previous"}
    | {"profile", "repeat-voting", "second-round", "voters"}
)

# The options that the command lets you repeat. For any other, the library would keep only the last value.
REPEATABLE = frozenset(
    {"accept", "annul", "annul-in", "base", "column", "confirm", "expect", "invalid", "list-threshold", "lot"}
    | {"lower-commissions", "only", "others", "remove", "repeat-voting", "rule", "ruling", "same", "seats"}
    | {"second-round", "skip", "threshold", "votes-each", "withdrawn"}
)

# The options whose `NAME=VALUE` pairs quote cells, which may be booleans or empty.
_OF_CELLS = frozenset({"only", "same", "skip"})

# The options for which the labels of a Series are the names of such pairs.
_OF_PAIRS = _OF_CELLS | {"annul", "base", "column", "list-threshold", "rule", "seats", "threshold", "votes-each"}

# The options whose values have an order.
_ORDERED = frozenset({"candidates", "column", "lot", "ruling"})


def values(name: str, given: object) -> list[str | bytes]:
    """Returns a text, or the contents of a file, for each time that the command line would repeat an option."""
    if given is None:
        return []
    result: list[str | bytes]
    if name in FILES and _is_file(name, given):
        result = [to_bytes(given)]
    elif isinstance(given, Mapping) or (name in _OF_PAIRS and _is_labelled(given)):
        result = list(_pairs(name, given))
    elif name == "candidates" and _is_collection(given):
        result = [_ballot_paper(given)]
    else:
        items = _items(name, given)
        result = [to_bytes(item) if name in FILES and is_data(item) else _text(name, item) for item in items]
    if len(result) > 1 and name not in REPEATABLE:
        raise _refusal(name, f"takes one value, not {len(result)}")
    return result


def _is_file(name: str, given: Any) -> bool:
    """Returns whether a value is a table. A Series of candidates without labels is a list of names instead."""
    is_names = name == "candidates" and getattr(given, "ndim", None) == 1 and not _is_labelled(given)
    return is_data(given) and not is_names


def _is_labelled(value: Any) -> bool:
    """Returns whether a value is a Series whose index is more than the numbers of its rows."""
    return getattr(value, "ndim", None) == 1 and hasattr(value, "to_csv") and has_labels(value)


def _is_collection(value: object) -> bool:
    is_single = isinstance(value, str | bytes | bytearray | os.PathLike) or getattr(value, "ndim", None) == 0
    return isinstance(value, Iterable) and not is_single


def _items(name: str, given: Any) -> list[object]:
    """Returns the items of a list, an array, a set or a generator, or else the single value."""
    if not _is_collection(given):
        return [_plain(given)]
    # Iterating over these would give their headers.
    if isinstance(given, Mapping) or len(getattr(given, "shape", ())) > 1 or hasattr(given, "lazy"):
        raise _refusal(name, f"does not take a {type(given).__name__} here; pass its values as a list")
    items = [_plain(item) for item in given]
    # The keys of a dictionary are a set too, but have an order.
    if isinstance(given, AbstractSet) and not hasattr(given, "mapping"):
        if name in _ORDERED and len(items) > 1:
            raise _refusal(name, "depends on the order of its values, and a set has none; pass a list")
        items.sort(key=str)
    # Leaving these out would mean something else: to keep every row, or to use the default.
    if not items and (name in {"column", "only"} or name not in REPEATABLE):
        raise _refusal(name, "has an empty list; give it a value, or leave it out")
    return items


def _pairs(name: str, given: Any) -> Iterable[str]:
    part = _cell if name in _OF_CELLS else _text
    return [f"{part(name, _plain(key))}={part(name, item)}" for key, own in given.items() for item in _own(name, own)]


def _own(name: str, given: object) -> list[object]:
    """Returns the values of one key. `None` means an empty cell, and elsewhere that the key is not set."""
    return [] if given is None and name not in _OF_CELLS else _items(name, given)


def _ballot_paper(given: object) -> bytes:
    """Returns the names as a table, in which they may contain commas. A missing value is a blank ballot, not a name."""
    names = [_text("candidates", item) for item in _items("candidates", given) if not is_missing(item)]
    return ("name\n" + "".join('"' + name.replace('"', '""') + '"\n' for name in names)).encode()


def _plain(value: Any) -> object:
    """Returns the Python value of a scalar of NumPy or Arrow, unless its own text is more exact."""
    if hasattr(value, "as_py"):
        return value.as_py()
    match getattr(getattr(value, "dtype", None), "kind", None) if getattr(value, "ndim", None) == 0 else None:
        case "b":
            return bool(value)
        case "M":
            return value.astype("datetime64[D]").item()
        case _:
            return value


def _cell(name: str, value: object) -> str:
    """Returns a value as a frame writes it."""
    if isinstance(value, bool):
        return str(value)
    return "" if not _is_collection(value) and is_missing(value) else _text(name, value)


def _text(name: str, value: object) -> str:
    if is_data(value) or _is_collection(value):
        raise _refusal(name, f"does not take a {type(value).__name__} here; pass a text or a number")
    if is_missing(value):
        raise _refusal(name, f"has the missing value {value}; give it a value, or leave it out")
    if isinstance(value, bool):
        if name not in FLAGS:
            raise _refusal(name, f"takes a value, not {value}")
        return "yes" if value else "no"
    if isinstance(value, datetime.date):
        return value.isoformat()[:10]
    return os.fspath(value) if isinstance(value, os.PathLike) else str(value)


def _refusal(name: str, reason: str) -> Error:
    return Error(f"`{name.replace('-', '_')}` {reason}")
