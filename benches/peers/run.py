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
CLUB = ["--rule", "plurality", "--seats", "1", "--date", "2024-06-09"]
BY_STATION = ["--station", "station_id", "--choice", "choice"]
NUMBERS, ADDRESSES = ["--unique", "ballot_id"], ["--ignore-case", "--unique"]
PARTIES = "DEM REP IND GRN LIB WFP CON PRG REF".split()
# What `saylau bench --write` is told, what is elected, what the peers add up, and what they check in the same job.
# Shapes without options are written here.
SHAPES = {
    "grouped": ([], LISTS, BY_STATION, NUMBERS),
    "constituencies": (["--constituencies", "67"], ["--kind", "majilis-constituency", *LISTS[2:]], BY_STATION, NUMBERS),
    "shuffled": (["--shuffled"], LISTS, BY_STATION, NUMBERS),
    "quoted": (["--quoted", "100"], LISTS, BY_STATION, NUMBERS),
    "addresses": (None, LISTS, BY_STATION, [*ADDRESSES, "email"]),
    "weights": (None, LISTS, [*BY_STATION, "--votes", "weight"], NUMBERS),
    "counts": (None, CLUB, [*BY_STATION, "--votes", "count"], []),
    "form": (None, CLUB, ["--choice", "Who should be the chair?"], [*ADDRESSES, "Email Address"]),
    "table": (None, CLUB, ["--station", "precinct", "--choice", "candidate", "--votes", "votes"], ["--unique", "precinct", "candidate"]),
    "wide": (None, CLUB, ["--station", "station", "--votes", *PARTIES], ["--unique", "station"]),
}
OFFICES = "Mayor Sheriff Treasurer Clerk Auditor Coroner Assessor Surveyor Judge Recorder".split()
NAMES = "aidar bolat dauren erlan galym kairat marat nurlan olzhas serik".split()
STATIONS = 10_000
# For the ballots written here: the header and a row.
BALLOTS = {
    "addresses": ("email,station_id,choice", "{name}.{code}@example.org,{station},{choice}"),
    "weights": ("ballot_id,station_id,choice,weight", "KZ-{number:010},{station},{choice},{figure}"),
    "counts": ("station_id,choice,count", "{station},{choice},{figure}"),
    "form": ("Timestamp,Email Address,Who should be the chair?", "2024-06-09 {time},{name}.{code}@example.org,{choice}"),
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


def write_table(file, rows, numbers):
    """A table of results with a row for each candidate at each polling place."""
    with open(file, "w") as out:
        out.write("county,precinct,office,district,party,candidate,votes\n")
        for precinct in range(1, rows // (len(OFFICES) * len(PARTIES)) + 1):
            county, voters = ("Adams", "Boone", "Clark", "Dodge")[precinct % 4], numbers.randrange(100, 2000)
            for office in OFFICES:
                for number, party in enumerate(PARTIES, 1):
                    votes = int(numbers.random() * voters) // number
                    out.write(f"{county},Precinct {precinct:06},{office},,{party},{office} {number},{votes}\n")


def write_wide(file, numbers):
    """A table of results with a row for each of 100,000 stations."""
    with open(file, "w") as out:
        out.write(f"region,station,on_list,{','.join(PARTIES)},invalid\n")
        for station in range(1, 100_001):
            votes = [numbers.randrange(900) // place for place in range(1, len(PARTIES) + 1)] + [numbers.randrange(20)]
            out.write(f"Region {station // 6000 + 1},{station},{sum(votes) + numbers.randrange(900)},{','.join(map(str, votes))}\n")


def write_ballots(file, ballots, numbers, header, row):
    """Ballots grouped by station. No voter comes twice, and the figures run from 1 to 99."""
    shares = [1 / place for place in range(1, len(PARTIES) + 1)]
    with open(file, "w") as out:
        out.write(header + "\n")
        for place in range(STATIONS):
            first, last = ballots * place // STATIONS, ballots * (place + 1) // STATIONS
            station = f"{place * 17 // STATIONS + 1:02}-{place + 1:04}"
            clock = time.strftime("%H:%M:%S", time.gmtime(86_400 * place // STATIONS))
            for number, choice in enumerate(numbers.choices(PARTIES, shares, k=last - first), first + 1):
                code = number * 2_654_435_761 % 2**32
                name, figure = NAMES[code % len(NAMES)], 1 + code % 99
                cells = row.format(number=number, name=name, code=code, station=station, choice=choice, figure=figure, time=clock)
                out.write(cells + "\n")


def measure(shape, arguments, work):
    """The size of the file, and for each job the medians of its processor seconds and its memory."""
    options, election, columns, checks = SHAPES[shape]
    saylau, file, numbers = arguments.saylau, str(work / "votes.csv"), random.Random(arguments.seed)
    told = ["--column", "weight=count"] if shape == "counts" else []
    if shape in BALLOTS:
        write_ballots(file, arguments.ballots, numbers, *BALLOTS[shape])
    elif shape == "table":
        write_table(file, arguments.rows, numbers)
    elif shape == "wide":
        write_wide(file, numbers)
    else:
        subprocess.check_call([saylau, "bench", "--write", file, "--ballots", str(arguments.ballots), *options])
    commands = {
        "tally": [saylau, "tally", file, *told, "--lang", "en"],
        "certify": [saylau, "certify", file, *told, *election, "--out", str(work / "out" / "result")],
    }
    for name in PEERS:
        commands[name] = [arguments.python, str(HERE / "job.py"), name, file, *columns]
        commands[f"{name} checked"] = [*commands[name], *checks, "--copy", str(work / "out" / "copy")]
    if arguments.crates and shape == "grouped":
        with open(file) as rows:
            lists = sorted({row.rstrip().split(",")[-1] for row in rows} - {"choice"})
        commands["crates"] = [arguments.crates, file, *lists]
    taken, answers = {}, []
    # The file has just been written, so it is in memory.
    for _ in range(arguments.rounds):
        for name, command in commands.items():
            shutil.rmtree(work / "out", ignore_errors=True)
            (work / "out").mkdir()
            _, seconds, memory = run(command, os.environ, work / name, subprocess.DEVNULL)
            text = (work / name).read_text()
            if name.split()[0] in PEERS:
                report = json.loads(text)
                seconds = report["counted"]
                answers.append(report["votes"])
                taken.setdefault(f"{name} copied", []).append((report["copied"], memory))
            elif name == "tally":
                found = re.findall(r"^ *([\d,]+) +[<>]?[\d.]+%  (.+)$", text, re.MULTILINE)
                answers.append({choice: int(votes.replace(",", "")) for votes, choice in found})
            elif name == "crates":
                answers.append({choice: int(votes) for choice, votes in map(str.split, text.splitlines())})
            taken.setdefault(name, []).append((seconds, memory))
    if any(answer != answers[0] for answer in answers):
        sys.exit(f"the answers for {shape} differ")
    return os.path.getsize(file), {name: list(map(statistics.median, zip(*rounds))) for name, rounds in taken.items()}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--saylau", default="saylau", help="the program; else the installed one")
    parser.add_argument("--python", default=sys.executable, help="one that has DuckDB and Polars")
    parser.add_argument("--crates", help="the example decide_csv, to time on the grouped ballots too")
    parser.add_argument("--ballots", type=int, default=7_000_000)
    parser.add_argument("--rows", type=int, default=7_000_000, help="of the table of results")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seed", type=int, default=7, help="of the files that are written here")
    parser.add_argument("--only", nargs="+", choices=SHAPES, default=list(SHAPES))
    arguments = parser.parse_args()
    print("| | MB | `tally`, s (MiB) | `certify`, s (MiB) | Polars, s | DuckDB, s | share of the sums alone | share of the same job |")
    print("|---|" + "--:|" * 7)
    for shape in arguments.only:
        with tempfile.TemporaryDirectory() as work:
            size, figures = measure(shape, arguments, pathlib.Path(work))
        faster = lambda job: min(figures[peer + job][0] for peer in PEERS)
        shares = lambda *jobs: ", ".join(f"{figures[own][0] / faster(job):.2f}" for own, job in zip(["tally", "certify"], jobs))
        cells = ["{:.2f} ({:.0f})".format(*figures[own]) for own in ["tally", "certify"]]
        cells += [f"{figures[peer][0]:.2f}" for peer in PEERS] + [shares("", ""), shares(" checked", " checked copied")]
        print(f"| {shape} | {size / 1e6:.0f} | {' | '.join(cells)} |", flush=True)
        if "crates" in figures:
            print("| the crates alone | | {:.2f} ({:.0f}) | | | | | |".format(*figures["crates"]))


if __name__ == "__main__":
    main()
