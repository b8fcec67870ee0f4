"""Runs the Python examples of the guide, with its files."""

from pathlib import Path

GUIDE = Path(__file__).parents[3] / "docs/guides/analysis.md"


def test_examples_of_guide_run():
    names = {}
    for block in GUIDE.read_text(encoding="utf-8").split("\n```")[1::2]:
        head, body = block.split("\n", 1)
        match head.split():
            case ["csv", name]:
                Path(name).write_text(body + "\n", encoding="utf-8")
            case ["python"]:
                exec(body, names)
    assert names["result"].outcome
