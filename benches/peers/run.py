"""Times the installed saylau beside DuckDB and Polars on the same files, and prints a table; see README.md."""

import argparse
import json
import os
import pathlib
import random
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
PEERS = ["polars", "duckdb"]
LISTS = ["--kind", "majilis-list", "--date", "2004-09-19"]
# What `saylau bench --write` is told, and what is elected. Shapes without options are written here.
SHAPES = {
    "grouped": ([], LISTS),
    "constituencies": (["--constituencies", "67"], ["--kind", "majilis-constituency", "--date", "2004-09-19"]),
    "shuffled": (["--shuffled"], LISTS),
    "quoted": (["--quoted", "100"], LISTS),
    "addresses": (None, LISTS),
    "weights": (None, LISTS),
    "counts": (None, ["--rule", "plurality", "--seats", "1", "--date", "2024-06-09"]),
    "table": (None, ["--rule", "plurality", "--seats", "1", "--date", "2024-06-09"]),
}
OFFICES = "Mayor Sheriff Treasurer Clerk Auditor Coroner Assessor Surveyor Judge Recorder".split()
PARTIES = "DEM REP IND GRN LIB WFP CON PRG REF".split()
NAMES = "aidar bolat dauren erlan galym kairat marat nurlan olzhas serik".split()
STATIONS = 10_000
# For the ballots written here: the header, a row, and the columns of the figure and of the voter.
BALLOTS = {
    "addresses": ("email,station_id,choice", "{name}.{code}@example.org,{station},{choice}", "", "email"),
    "weights": ("ballot_id,station_id,choice,weight", "KZ-{number:010},{station},{choice},{figure}", "weight", ""),
    "counts": ("station_id,choice,count", "{station},{choice},{figure}", "count", ""),
}


def run(command, environment, output, errors=None):
    """Seconds, seconds of the processors, and megabytes at most of a command that writes to `output`."""
    with open(output, "wb") as out:
        start = time.perf_counter()
        process = subprocess.Popen(command, stdout=out, stderr=errors, env=environment)
        _, status, usage = os.wait4(process.pid, 0)
    seconds = time.perf_counter() - start
    if status != 0:
        sys.exit(f"{command[0]} failed")
    return seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def write_table(file, rows):
    """A table of results with a row for each candidate at each polling place."""
    numbers = random.Random(7)
    with open(file, "w") as out:
        out.write("county,precinct,office,district,party,candidate,votes\n")
        for precinct in range(1, rows // (len(OFFICES) * len(PARTIES)) + 1):
            county, voters = ("Adams", "Boone", "Clark", "Dodge")[precinct % 4], numbers.randrange(100, 2000)
            for office in OFFICES:
                for number, party in enumerate(PARTIES, 1):
                    votes = int(numbers.random() * voters) // number
                    out.write(f"{county},Precinct {precinct:06},{office},,{party},{office} {number},{votes}\n")


def write_ballots(file, ballots, header, row):
    """Ballots grouped by station. No voter comes twice, and the figures run from 1 to 99."""
    numbers, shares = random.Random(7), [1 / place for place in range(1, len(PARTIES) + 1)]
    with open(file, "w") as out:
        out.write(header + "\n")
        for place in range(STATIONS):
            first, last = ballots * place // STATIONS, ballots * (place + 1) // STATIONS
            station = f"{place * 17 // STATIONS + 1:02}-{place + 1:04}"
            for number, choice in enumerate(numbers.choices(PARTIES, shares, k=last - first), first + 1):
                code = number * 2_654_435_761 % 2**32
                name, figure = NAMES[code % len(NAMES)], 1 + code % 99
                cells = row.format(number=number, name=name, code=code, station=station, choice=choice, figure=figure)
                out.write(cells + "\n")


def measure(shape, arguments, work):
    """For each program the medians of its processor seconds and its memory."""
    options, election = SHAPES[shape]
    saylau, file = arguments.saylau, str(work / "votes.csv")
    told = ["--column", "weight=count"] if shape == "counts" else []
    if shape in BALLOTS:
        header, row, *columns = BALLOTS[shape]
        write_ballots(file, arguments.ballots, header, row)
        columns = ["station_id", "choice", *columns]
    elif options is None:
        write_table(file, arguments.rows)
        columns = ["precinct", "candidate", "votes", ""]
    else:
        (work / "votes.csv").unlink(missing_ok=True)
        subprocess.check_call([saylau, "bench", "--write", file, "--ballots", str(arguments.ballots), *options])
        columns = ["station_id", "choice", "", ""]
    commands = {
        "tally": [saylau, "tally", file, *told, "--lang", "en"],
        "certify": [saylau, "certify", file, *told, *election, "--out", str(work / "out" / "result")],
        **{name: [arguments.python, str(HERE / "job.py"), name, file, *columns] for name in PEERS},
        "copy": ["sh", "-c", 'cp "$0" "$1" && sync "$1"', file, str(work / "out" / "copy")],
    }
    if arguments.crates and shape == "grouped":
        with open(file) as rows:
            lists = sorted({row.rstrip().split(",")[-1] for row in rows} - {"choice"})
        commands["crates"] = [arguments.crates, file, *lists]
    taken, answers = {name: [] for name in commands}, []
    for _ in range(arguments.rounds + 1):
        for name, command in commands.items():
            shutil.rmtree(work / "out", ignore_errors=True)
            (work / "out").mkdir()
            _, seconds, memory = run(command, os.environ, work / name, subprocess.DEVNULL)
            text = (work / name).read_text()
            if name in PEERS:
                seconds = json.loads(text)["seconds"]
                answers.append(json.loads(text)["votes"])
            elif name == "tally":
                found = re.findall(r"^ *([\d,]+) +[<>]?[\d.]+%  (.+)$", text, re.MULTILINE)
                answers.append({choice: int(votes.replace(",", "")) for votes, choice in found})
            elif name == "crates":
                answers.append({choice: int(votes) for choice, votes in map(str.split, text.splitlines())})
            taken[name].append((seconds, memory))
    if any(answer != answers[0] for answer in answers):
        sys.exit(f"the answers for {shape} differ")
    # The first round only brings the file into memory.
    return os.path.getsize(file), [[statistics.median(column) for column in zip(*rounds[1:])] for rounds in taken.values()]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--saylau", default="saylau", help="the program; else the installed one")
    parser.add_argument("--python", default=sys.executable, help="one that has DuckDB and Polars")
    parser.add_argument("--crates", help="the example decide_csv, to time on the grouped ballots too")
    parser.add_argument("--ballots", type=int, default=7_000_000)
    parser.add_argument("--rows", type=int, default=7_000_000, help="of the table of results")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--only", nargs="+", choices=SHAPES, default=list(SHAPES))
    arguments = parser.parse_args()
    columns = ["MB", "`tally`", "`certify`", "Polars", "DuckDB", "plain copy"] + ["the crates"] * bool(arguments.crates)
    print(f"| processor seconds (MiB) | {' | '.join(columns)} |\n|---|{'---|' * len(columns)}")
    for shape in arguments.only:
        with tempfile.TemporaryDirectory() as work:
            size, figures = measure(shape, arguments, pathlib.Path(work))
        cells = " | ".join(f"{seconds:.2f} ({memory:.0f})" for seconds, memory in figures)
        print(f"| {shape} | {size / 1e6:.0f} | {cells} |", flush=True)


if __name__ == "__main__":
    main()
