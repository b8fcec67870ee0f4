"""Takes the figures of docs/reference/performance.md for whole runs of the program: some minutes, after the build, on a machine that does nothing else.

Another build can run beside this one, each command in turn: `python3 benches/figures.py OTHER/saylau`.
"""

import os
import pathlib
import statistics
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent / "peers"))
from run import ROOT, run

ROUNDS = 5


def published(file, precincts):
    """A table of published results: three offices with three candidates each, a row for each figure."""
    with open(file, "w") as out:
        out.write("county,precinct,office,district,party,candidate,votes\n")
        for precinct in range(1, precincts + 1):
            for office in ("Mayor", "Sheriff", "Treasurer"):
                for number, party in enumerate(("DEM", "REP", "IND"), 1):
                    votes = (precinct * 977 + number * 4831) % 601
                    out.write(f"Adams,Precinct {precinct:05},{office},,{party},{office} {number},{votes}\n")


def main():
    subprocess.check_call(["cargo", "build", "--release", "--locked"], cwd=ROOT)
    programs = [str(ROOT / "target/release/saylau"), *sys.argv[1:]]
    sizes = ", ".join(f"{os.path.getsize(program) / 1e6:.1f} MB" for program in programs)
    print(f"{sizes}; median of {ROUNDS} rounds\n\n| command | seconds | of the processors | MiB |\n|---|---|---|---|")
    with tempfile.TemporaryDirectory() as work:
        table = f"{work}/results.csv"
        published(table, 20_000)
        # OUT stands for the folder of the result: each program verifies its own.
        jobs = {"`tally` of a table of results, 180,000 rows": ["tally", table]}
        for stations in (10_000, 95_000):
            nation = f"{work}/{stations}"
            made = ["generate", f"{ROOT}/fixtures/history/majilis-2004-lists", "--out", nation, "--ballots", "none"]
            subprocess.check_call([programs[0], *made, "--stations", str(stations)], stdout=subprocess.DEVNULL)
            jobs[f"`certify`, {stations:,} stations"] = ["certify", nation, "--out", "OUT"]
            jobs[f"`verify`, {stations:,} stations"] = ["verify", "OUT"]
            jobs[f"`verify --inputs`, {stations:,} stations"] = ["verify", "OUT", "--inputs", nation]
        for job, words in jobs.items():
            taken = [[] for _ in programs]
            for round in range(ROUNDS + 1):
                for number, program in enumerate(programs):
                    out = f"{work}/result-{number}"
                    command = [program, *(out if word == "OUT" else word for word in words)]
                    figures = run(command, os.environ, os.devnull, subprocess.DEVNULL)
                    if round > 0:
                        taken[number].append(figures)
            medians = [[statistics.median(column) for column in zip(*rounds)] for rounds in taken]
            columns = zip(zip(*medians), (2, 2, 0))
            cells = [" / ".join(f"{figure:.{places}f}" for figure in figures) for figures, places in columns]
            print(f"| {job} | {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main()
