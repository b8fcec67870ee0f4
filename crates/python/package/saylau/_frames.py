"""Writes frames as CSV, with an empty cell for each missing value. No library of frames is imported."""

import csv
import io
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Protocol, TypeAlias


class PandasFrame(Protocol):
    def to_csv(self, *args: Any, **kwargs: Any) -> Any: ...


class PolarsFrame(Protocol):
    def lazy(self) -> Any: ...


class ArrowTable(Protocol):
    def to_batches(self, *args: Any, **kwargs: Any) -> Any: ...


Data: TypeAlias = bytes | PandasFrame | PolarsFrame | ArrowTable | Sequence[Mapping[str, Any]]

# The rows of an Arrow table that are Python objects at once.
_BATCH_ROWS = 1 << 16


def is_data(value: object) -> bool:
    """Returns whether a value is the contents of a file."""
    is_frame = any(hasattr(value, method) for method in ["to_csv", "lazy", "to_batches"])
    return is_frame or isinstance(value, bytes | bytearray) or _is_rows(value)


def is_missing(value: Any) -> bool:
    """Returns whether a value is `None`, a NaN, or the `NA` or `NaT` of pandas."""
    if value is None:
        return True
    # These alone are unequal to themselves. The comparison of `NA` is `NA` again, which has no truth value.
    is_unequal = value != value  # noqa: PLR0124
    return is_unequal is not False and (is_unequal is value or bool(is_unequal))


def has_labels(data: Any) -> bool:
    """Returns whether the index of pandas data has labels, as after `groupby`. Unnamed integers only number the rows."""
    return any(name is not None for name in data.index.names) or data.index.dtype.kind not in "iu"


def to_bytes(data: Any) -> bytes:
    if isinstance(data, bytes | bytearray):
        return bytes(data)
    if hasattr(data, "to_csv"):
        return _from_pandas(data)
    if hasattr(data, "lazy"):
        return _from_polars(data)
    if hasattr(data, "to_batches"):
        batches = ([column.to_pylist() for column in batch.columns] for batch in data.to_batches(_BATCH_ROWS))
        return _from_rows(data.column_names, (row for columns in batches for row in zip(*columns, strict=True)))
    if _is_rows(data):
        names = list(dict.fromkeys(name for row in data for name in row))
        return _from_rows(names, (map(row.get, names) for row in data))
    raise TypeError(f"expected a path, bytes, a frame or a list of rows, not {type(data).__name__}")


def _is_rows(value: object) -> bool:
    """Returns whether a value is a list of rows. The values of a dictionary of files are data, not cells."""
    if not isinstance(value, list | tuple) or not value or not all(isinstance(row, Mapping) for row in value):
        return False
    return not any(is_data(cell) for cell in value[0].values())


def _from_pandas(data: Any) -> bytes:
    frame = data.to_frame() if data.ndim == 1 else data.copy(deep=False)
    for at, dtype in enumerate(frame.dtypes):
        # Floats that Arrow or a mask backs keep NaN apart from null. Those of NumPy do not.
        if dtype.kind == "f" and hasattr(dtype, "numpy_dtype"):
            frame.isetitem(at, frame.iloc[:, at].to_numpy(dtype.numpy_dtype, na_value=float("nan")))
    buffer = io.BytesIO()
    # A column of whole numbers with a gap has become one of floats.
    frame.convert_dtypes().to_csv(buffer, index=has_labels(data), lineterminator="\n")
    return buffer.getvalue()


def _from_polars(data: Any) -> bytes:
    buffer = io.BytesIO()
    try:
        frame = data.lazy().fill_nan(None).collect()
        # Without quotes, the only cell of a blank ballot would be an empty line.
        frame.write_csv(buffer, null_value='""' if frame.width == 1 else "")
    except KeyboardInterrupt:
        # Polars leaves the signal pending too. Take it here, or it would interrupt the caller's handler.
        time.sleep(0.001)
        raise
    return buffer.getvalue()


def _from_rows(names: Iterable[object], rows: Iterable[Iterable[object]]) -> bytes:
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    writer.writerow(names)
    writer.writerows(map(_cell, row) for row in rows)
    return text.getvalue().encode()


def _cell(value: object) -> object:
    # As in a frame of pandas, 1 and 1.0 are the same choice.
    if isinstance(value, float) and value.is_integer():
        return int(value)
    return None if is_missing(value) else value
