"""Times `tally --by` and the Python package on seven million ballots: `python3 benches/analysis.py PROGRAM`.

Run it with a Python that has the package. It fails if the package writes another record than the program.
"""

import os
import random
import shutil
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

STATIONS, BALLOTS_EACH, ROUNDS = 10_000, 700, 15
LISTS = ["Unity", "Labour", "Lakes", "Steppe", "Dawn", "Harvest", "Renewal"]
CHANNELS = ["hall", "hall", "hall", "post", "mobile"]
SCRIPT = "import saylau; saylau.certify('ballots.csv', kind='majilis-list', date='2004-09-19', out='out/result')"


def write_ballots() -> None:
    """Writes ballots grouped by station. Every station has ballots of each channel."""
    numbers, shares = random.Random(7), [1 / rank for rank in range(1, len(LISTS) + 1)]
    with open("ballots.csv", "w") as out:
        out.write("ballot,region,district,station,channel,choice\n")
        for station in range(STATIONS):
            place = f"R{station // 600 + 1},D{station // 50 + 1},{station + 1}"
            cells = zip(numbers.choices(CHANNELS, k=BALLOTS_EACH), numbers.choices(LISTS, shares, k=BALLOTS_EACH))
            rows = enumerate(cells, station * BALLOTS_EACH + 1)
            out.writelines(f"{number},{place},{channel},{choice}\n" for number, (channel, choice) in rows)


def run(command: list[str]) -> tuple[float, bytes]:
    """Returns the processor seconds of a command, and the record that it wrote, if any."""
    shutil.rmtree("out", ignore_errors=True)
    os.mkdir("out")
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"{' '.join(command)} failed")
    record = Path("out/result/record.json")
    return usage.ru_utime + usage.ru_stime, record.read_bytes() if record.exists() else b""


def compare(commands: dict[str, list[str]]) -> None:
    """Runs the commands in turn. Prints the medians of each one's time, and of its ratio to the first one's."""
    rounds = [[run(command) for command in commands.values()] for _ in range(ROUNDS)]
    if len({record for runs in rounds for _, record in runs}) > 1:
        sys.exit("the records differ")
    for index, name in enumerate(commands):
        seconds = statistics.median(runs[index][0] for runs in rounds)
        ratio = statistics.median(runs[index][0] / runs[0][0] for runs in rounds)
        print(f"{name:20} {seconds:.2f} s  {ratio:.2f}")


def main() -> None:
    program = str(Path(sys.argv[1]).resolve())
    tally = [program, "tally", "ballots.csv"]
    options = ["--kind", "majilis-list", "--date", "2004-09-19", "--out", "out/result"]
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        write_ballots()
        columns = ["region", "district", "channel", "station"]
        compare({"tally": tally} | {f"tally --by {column}": [*tally, "--by", column] for column in columns})
        compare({"certify": [program, "certify", "ballots.csv", *options], "Python": [sys.executable, "-c", SCRIPT]})


if __name__ == "__main__":
    main()
