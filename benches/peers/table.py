"""Counts a table of results with saylau, DuckDB and Polars: the votes of every option in every contest; see README.md."""

import argparse
import csv
import json
import os
import pathlib
import random
import re
import shutil
import statistics
import sys
import tempfile

from run import ROOT, run

OFFICES = "Mayor Sheriff Treasurer Clerk Auditor Coroner Assessor Surveyor Judge Recorder".split()
PARTIES = "DEM REP IND GRN LIB WFP CON PRG REF".split()
ROWS = len(OFFICES) * len(PARTIES)
PEERS = {
    "DuckDB": "import duckdb; rows = duckdb.sql(\"select office, candidate, sum(votes) from read_csv('{}') group by all\").fetchall()",
    "Polars": "import polars as pl; rows = pl.scan_csv('{}').group_by('office', 'candidate').agg(pl.col('votes').sum()).collect().rows()",
}
CONTEST = '[[contest]]\nid = "{}"\nkind = "custom"\nrule = {{ rule = "count" }}\noptions = "as-found"\n'
SOURCE = """[[source]]
files = "table.csv"
[source.columns]
station = "precinct"
region = "county"
contest = "office"
choice = "candidate"
votes = "votes"
"""


def write(folder, precincts):
    """An election with a row for each figure, and its description."""
    folder.mkdir()
    numbers = random.Random(7)
    head = 'id = "table"\ndate = 2024-06-09\ntitle = "Table"\n'
    (folder / "election.toml").write_text("\n".join([head, *map(CONTEST.format, OFFICES), SOURCE]))
    with open(folder / "table.csv", "w") as out:
        out.write("county,precinct,office,district,party,candidate,votes\n")
        for precinct in range(1, precincts + 1):
            county, voters = ("Adams", "Boone", "Clark", "Dodge")[precinct % 4], numbers.randrange(100, 2000)
            for office in OFFICES:
                for number, party in enumerate(PARTIES, 1):
                    votes = int(numbers.random() * voters) // number
                    out.write(f"{county},Precinct {precinct:06},{office},,{party},{office} {number},{votes}\n")


def answer(program, output, result):
    """The votes of each option in each contest."""
    if program == "certify":
        with open(result / "results.csv") as file:
            nation = [row for row in csv.DictReader(file) if row["level"] == "nation"]
        return {(row["contest"], name): int(row[name]) for row in nation for name in row if name.startswith(row["contest"])}
    if program.startswith("tally"):
        options = re.findall(r"^ *([\d,]+) +[\d.]+%  ((\w+) \d)$", output.read_text(), re.MULTILINE)
        return {(contest, option): int(votes.replace(",", "")) for votes, option, contest in options}
    return {(contest, option): votes for contest, option, votes in json.loads(output.read_text())}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, default=1_800_000)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--python", default=sys.executable, help="one that has DuckDB and Polars")
    parser.add_argument("--saylau", default=str(ROOT / "target/release/saylau"))
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        work = pathlib.Path(temporary)
        election, result = work / "election", work / "result"
        write(election, arguments.rows // ROWS)
        table = str(election / "table.csv")
        profile = work / "profile.toml"
        profile.write_text(SOURCE)
        tally = [arguments.saylau, "tally", table, "--lang", "en"]
        commands = {
            "certify": [arguments.saylau, "certify", str(election), "--out", str(result)],
            "tally --profile": [*tally, "--profile", str(profile)],
            "tally": tally,
        }
        for name, script in PEERS.items():
            whole = f"{script.format(table)}; import json; print(json.dumps(rows, default=int))"
            commands[name] = [arguments.python, "-c", whole]
        taken = {name: [] for name in commands}
        for _ in range(arguments.rounds + 1):
            for name, command in commands.items():
                if name == "certify":
                    shutil.rmtree(result, ignore_errors=True)
                taken[name].append(run(command, os.environ, work / name, open(os.devnull, "w")))
        # What this program holds in memory counts as that of those it starts, so the answers are read at the end.
        answers = [answer(name, work / name, result) for name in commands]
        if any(other != answers[0] for other in answers):
            sys.exit("the answers differ")
        print(f"{os.path.getsize(table) / 1e6:.0f} MB; median of {arguments.rounds} rounds\n")
        print("| | seconds | of the processors | MiB |\n|---|---|---|---|")
        for name, rounds in taken.items():
            seconds, processors, memory = (statistics.median(column) for column in zip(*rounds[1:]))
            print(f"| {name} | {seconds:.2f} | {processors:.2f} | {memory:.0f} |")


main()
