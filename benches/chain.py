"""Certifies 10,000 stations from one table and from 200 signed results: `python3 benches/chain.py PROGRAM`.

Fails if the results take more than five times as long or more than 300 MiB, or if the two counts differ.
It needs `ssh-keygen`.
"""

import json
import os
import random
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

PARTS, STATIONS_EACH, MEMBERS, ROUNDS = 200, 50, 7, 5
ELECTION = "--kind majilis-list --date 2004-09-19"
HEADER = "station,on_list,invalid,Unity,Labour,Lakes,Steppe,Dawn,Harvest,Renewal\n"


def certify(program: Path, options: str) -> tuple[float, float, float]:
    """The seconds, the processor seconds and the peak MiB of one run."""
    start = time.perf_counter()
    process = subprocess.Popen([program, "certify", "-q", *options.split()], stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"certify {options} failed")
    return time.perf_counter() - start, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def prepare(program: Path) -> list[str]:
    """Has a majority of each commission sign its part. Returns the rows of all stations."""
    members = "name,role,key\n"
    for member in range(MEMBERS):
        subprocess.check_call(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", f"key{member}"])
        members += f"Signer {member},member," + Path(f"key{member}.pub").read_text()
    keys = " ".join(f"--key key{member}" for member in range(MEMBERS // 2 + 1))
    numbers = random.Random(7)
    rows = []
    for station in range(1, PARTS * STATIONS_EACH + 1):
        votes = ",".join(str(numbers.randrange(10, 600 // rank)) for rank in range(1, 8))
        rows.append(f"{station},{numbers.randrange(1600, 2500)},{numbers.randrange(20)},{votes}\n")
    Path("lower").mkdir()
    for part in range(PARTS):
        Path(f"lower/{part}.csv").write_text(members)
        Path("part.csv").write_text(HEADER + "".join(rows[part::PARTS]))
        certify(program, f"part.csv {ELECTION} --part {part} --commission lower/{part}.csv {keys} --out signed/{part}")
    Path("all.csv").write_text(HEADER + "".join(rows))
    return rows


def check(program: Path, rows: list[str]) -> None:
    """Both ways give one count, in which an observer's 30 stations with one other figure make one difference."""
    table, results = (json.loads(Path(f"{job}-0/record.json").read_bytes()) for job in ("table", "results"))
    if any(table[key] != results[key] for key in ("sums", "results")):
        sys.exit("the two counts differ")
    seen = rows[::334]
    seen[20] = seen[20].rsplit(",", 1)[0] + ",9\n"
    Path("seen.csv").write_text(HEADER + "".join(seen))
    diff = subprocess.run([program, "diff", "results-0", "seen.csv", "--json"], stdout=subprocess.PIPE, check=False)
    found = json.loads(diff.stdout)
    if (found["stations_compared"], len(found["differences"])) != (30, 1):
        sys.exit(f"the observer's table gives {found}")


def main() -> None:
    program = Path(sys.argv[1]).resolve()
    jobs = {"table": f"all.csv {ELECTION}", "results": "signed --lower-commissions lower"}
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        rows = prepare(program)
        rounds = [{job: certify(program, f"{jobs[job]} --out {job}-{at}") for job in jobs} for at in range(ROUNDS)]
        check(program, rows)
    medians = {job: [statistics.median(one[job][at] for one in rounds) for at in range(3)] for job in jobs}
    for job, (seconds, processor, memory) in medians.items():
        print(f"{job}: {seconds:.2f} s, {processor:.2f} s of the processors, {memory:.0f} MiB")
    ratio = medians["results"][1] / medians["table"][1]
    print(f"{ratio:.1f} times the processor time")
    sys.exit(ratio > 5 or medians["results"][2] > 300)


if __name__ == "__main__":
    main()
