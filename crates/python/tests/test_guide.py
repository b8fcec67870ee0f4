"""Runs the Python examples of the guide, with its files."""

import runpy
from pathlib import Path

GUIDE = Path(__file__).parents[3] / "docs/guides/analysis.md"


def test_examples_of_guide_run():
    script = []
    for block in GUIDE.read_text(encoding="utf-8").split("\n```")[1::2]:
        head, body = block.split("\n", 1)
        match head.split():
            case ["csv", name]:
                Path(name).write_text(body + "\n", encoding="utf-8")
            case ["python"]:
                script.append(body)
    Path("guide.py").write_text("\n".join(script), encoding="utf-8")
    assert runpy.run_path("guide.py")["result"].outcome
