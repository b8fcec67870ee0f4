"""The exceptions of the package."""

from ._native import Answer


class Error(Exception):
    """The votes cannot be counted, certified or verified. The message says why, and what to do."""

    __module__ = "saylau"


class Question(Error):
    """Only you can settle something, such as how to read a column or who won a lot.

    Call the function again with `choose` of the `answers` in its argument `answers`. A question without answers needs
    a corrected file. `check` is the code of a question about the files.
    """

    __module__ = "saylau"

    def __init__(self, text: str, answers: list[Answer], choose: int, check: str | None) -> None:
        super().__init__(text)
        self.text = text
        self.answers = answers
        self.choose = choose
        self.check = check

    def __reduce__(self) -> tuple[object, ...]:
        # Answers cannot be pickled, so another process gets them as text.
        return Question, (str(self), [], self.choose, self.check)

    def __str__(self) -> str:
        lines = [self.text]
        for answer in self.answers:
            options = ", ".join(f"{name}={value!r}" for name, value in answer.options)
            lines.append(f"  {options}: {answer.meaning}")
        return "\n".join(lines)
