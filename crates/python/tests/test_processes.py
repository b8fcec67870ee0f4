"""A count survives `fork`, and ends at Ctrl-C. Each test has its own interpreter, so that no other threads run."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.skipif(not hasattr(os, "fork"), reason="needs fork and signals")

PRELUDE = """
import os, signal, threading
import saylau

RULE = {"rule": "plurality", "seats": 1, "date": "2024-06-09"}
BALLOTS = b"ballot,district,choice\\n" + b"".join(
    b"%d,%s,%s\\n" % (at, b"East" if at % 2 else b"West", b"Ash" if at % 3 else b"Elm") for at in range(1, 31)
)
"""


def run(script):
    """Returns what a script prints. The timeout only ends one that would never return."""
    command = [sys.executable, "-W", "error", "-c", PRELUDE + script]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, timeout=300).stdout


def test_forked_worker_counts_after_its_parent():
    script = """
def count(out):
    result = saylau.certify(BALLOTS, **RULE, out=out)
    assert saylau.verify(result, inputs=out + "-election")
    return saylau.tally(BALLOTS).totals[0]["votes"], result

votes, of_parent = count("parent")
if os.fork() == 0:
    signal.alarm(120)
    print(count("child")[0], len(of_parent.by("district")), "record.json" in of_parent.files, flush=True)
    os._exit(0)
print(votes, os.wait()[1])
"""
    assert run(script) == "20 4 True\n20 0\n"


@pytest.mark.parametrize("call", ['tally("votes.csv")', 'certify("votes.csv", **RULE, out="out")'])
def test_ctrl_c_stops_a_count_that_would_not_end(call):
    """The votes come from a pipe that stays open. Once it has ended, the abandoned count still writes nothing."""
    os.mkfifo("votes.csv")
    script = f"""
interrupted = threading.Event()

def feed():
    with open("votes.csv", "wb", buffering=0) as pipe:
        pipe.write(BALLOTS)
        os.kill(os.getpid(), signal.SIGINT)
        interrupted.wait()

signal.signal(signal.SIGINT, signal.default_int_handler)
threading.Thread(target=feed).start()
try:
    saylau.{call}
except KeyboardInterrupt:
    interrupted.set()
    print(saylau.certify(BALLOTS, **RULE).totals[0]["votes"])
"""
    assert run(script) == "20\n"
    assert [path.name for path in Path().iterdir()] == ["votes.csv"]
