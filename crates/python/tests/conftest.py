import os
import subprocess

import pytest


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def command():
    """Runs the program that `SAYLAU` names, or the installed one, and returns what it prints."""

    def run(line):
        program = os.environ.get("SAYLAU", "saylau")
        return subprocess.run([program, *line.split()], check=True, stdout=subprocess.PIPE, text=True).stdout

    return run
