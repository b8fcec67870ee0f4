"""What the functions return."""

from dataclasses import dataclass
from html import escape
from typing import Any, TypeAlias

from ._errors import Error
from ._native import Count

Row: TypeAlias = dict[str, Any]

# The number of rows, and of warnings, that a notebook shows.
_SHOWN = 30


class Tally:
    """The count of an election and, if it has a kind or a rule, its outcome.

    A table is a list of rows, which `pandas.DataFrame` and `polars.DataFrame` take as it is.
    """

    def __init__(self, count: Count) -> None:
        self._count = count

    @property
    def headline(self) -> str | None:
        """Who won, or `None` without a kind or a rule."""
        return self._count.headline()

    @property
    def outcome(self) -> list[Row]:
        """The rows of `outcome.csv`: the votes, status and seats of each candidate or list."""
        rows = self._count.outcome()
        if rows is None:
            raise Error("there is no outcome without `kind` or `rule`; the votes are in `totals`")
        return rows

    @property
    def totals(self) -> list[Row]:
        """The votes, shares and turnout of each contest."""
        return self._count.sums(None)

    @property
    def warnings(self) -> list[str]:
        """What anyone who relies on the figures must know."""
        return self._count.warnings()

    def by(self, column: str) -> list[Row]:
        """Returns the votes, shares and turnout by region, constituency, station or a column of the files.

        With a kind or a rule, groups so small that they would reveal a vote are merged.
        """
        return self._count.sums(column)

    def __repr__(self) -> str:
        return f"<saylau.{type(self).__name__}: {self.headline or 'votes without a rule'}>"

    def _repr_html_(self) -> str:
        lines = [f"<p><b>{escape(line)}</b></p>" for line in (self.headline or "").splitlines()]
        lines.append(_table(self._count.outcome() or self.totals))
        warnings = self.warnings
        lines.extend(f"<p>⚠ {escape(warning)}</p>" for warning in warnings[:_SHOWN])
        return "\n".join(lines) + _more(len(warnings))


class Result(Tally):
    """The result of an election, which anyone can verify."""

    @property
    def files(self) -> dict[str, bytes]:
        """The files of the result by name, such as `record.json` and `report.html`."""
        return self._count.files()


@dataclass(frozen=True)
class Verification:
    """The outcome of verifying a result. It is true if every check passed."""

    passed: bool
    text: str
    record_sha256: str | None

    def __bool__(self) -> bool:
        return self.passed

    def __str__(self) -> str:
        return self.text

    def _repr_html_(self) -> str:
        return f"<pre>{escape(self.text)}</pre>"


def _table(rows: list[Row]) -> str:
    shown = rows[:_SHOWN]
    columns = [name for name in next(iter(shown), {}) if any(_cell(row[name]) for row in shown)]
    head = "".join(f"<th>{escape(name)}</th>" for name in columns)
    body = "".join("<tr>" + "".join(f"<td>{_cell(row[name])}</td>" for name in columns) + "</tr>" for row in shown)
    return f"<table><thead><tr>{head}</tr></thead><tbody>{body}</tbody></table>{_more(len(rows))}"


def _cell(value: object) -> str:
    if isinstance(value, int | float):
        return f"{value:,}"
    return "" if value is None else escape(str(value))


def _more(number: int) -> str:
    return f"<p>… {number - _SHOWN:,} more</p>" if number > _SHOWN else ""
