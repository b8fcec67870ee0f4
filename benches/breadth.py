"""Times each command on a small input, a usual one and ten times that, and prints a Markdown table.

Fails if ten times the input takes more than twelve times the processor time or the memory.
It runs on Linux and needs `ssh-keygen`. With Node.js it also times `verify.html`.
"""

import argparse
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent
GROWTH, LIMIT = 10, 12
PEOPLE = ["Ash", "Birch", "Cedar", "Elm", "Fir", "Hazel", "Larch", "Oak"]
PRESIDENT = "--kind president --date 1999-01-10"
# Among thousands of random names and figures, some match by chance. The checks still run.
CUSTOM = "--date 2024-06-09 --confirm names-alike --confirm name-is-total"
DICE = "--seed 314159265358979323846264"


class Cost(NamedTuple):
    seconds: float
    mebibytes: float


class Step(NamedTuple):
    """A command line whose first word names a program. It may use what the earlier steps wrote."""

    name: str
    line: str
    codes: tuple[int, ...] = (0,)


class Shape(NamedTuple):
    """An input that grows in one dimension. `write` puts it into the current folder."""

    small: int
    usual: int
    write: Callable[[random.Random, int], None]
    steps: Callable[[int], list[Step]]


def write_csv(name: str, header: str, rows: Iterable[str]) -> None:
    with open(name, "w") as file:
        file.write(f"{header}\n")
        file.writelines(f"{row}\n" for row in rows)


def random_names(numbers: random.Random, count: int) -> list[str]:
    """No word of protocols begins like these."""

    def word() -> str:
        syllables = range(numbers.randint(3, 5))
        return "Zh" + "".join(numbers.choice("aeiou") + numbers.choice("bdfgklmnprstvz") for _ in syllables)

    return [f"{word()} {word()}" for _ in range(count)]


def random_votes(numbers: random.Random, options: int) -> list[int]:
    """The votes at one station. The first option wins clearly."""
    return [numbers.randint(0, 120) if place else numbers.randint(900, 1200) for place in range(options)]


def write_ballots(numbers: random.Random, count: int) -> None:
    choices = PEOPLE + PEOPLE[:1] * 8
    rows = (f"{at + 1},{at // 500 + 1},{numbers.choice(choices)}" for at in range(count))
    write_csv("votes.csv", "ballot,station,choice", rows)


def write_stations(numbers: random.Random, count: int) -> None:
    def row(station: int) -> str:
        figures = [station, numbers.randint(2200, 3000), numbers.randint(0, 20), *random_votes(numbers, len(PEOPLE))]
        return ",".join(map(str, figures))

    write_csv("votes.csv", ",".join(["station,on_list,invalid", *PEOPLE]), map(row, range(1, count + 1)))


def write_papers(numbers: random.Random, papers: int, options: int, stations: int) -> None:
    """Writes a row for each candidate at each station, and the table of candidates."""
    names = random_names(numbers, papers * options)
    rows = (
        f"{paper + 1},{paper * stations + station + 1},{1200 + 150 * options},{names[paper * options + place]},{votes}"
        for paper in range(papers)
        for station in range(stations)
        for place, votes in enumerate(random_votes(numbers, options))
    )
    write_csv("votes.csv", "constituency,station,on_list,candidate,votes", rows)
    rows = (f"{at // options + 1},{name},{PEOPLE[at % len(PEOPLE)]} Party" for at, name in enumerate(names))
    write_csv("candidates.csv", "constituency,name,party", rows)


def write_lists(numbers: random.Random, count: int) -> None:
    """The figures are large, so that no two lists tie for a seat."""
    sizes = {name: 10**8 // place for place, name in enumerate(random_names(numbers, count), 20)}
    rows = (f"{at},{10**9},{name},{numbers.randrange(size)}" for at in range(1, 11) for name, size in sizes.items())
    write_csv("votes.csv", "station,on_list,party,votes", rows)


def write_workbook(numbers: random.Random, count: int) -> None:
    """Writes a sheet of eight stations for each constituency."""
    schemas = "http://schemas.openxmlformats.org"
    main, links = f"{schemas}/spreadsheetml/2006/main", f"{schemas}/officeDocument/2006/relationships"

    def related(kind: str, targets: Iterable[str]) -> str:
        items = (f'<Relationship Id="r{at}" Type="{links}/{kind}" Target="{to}"/>' for at, to in enumerate(targets))
        return f'<Relationships xmlns="{schemas}/package/2006/relationships">{"".join(items)}</Relationships>'

    with zipfile.ZipFile("votes.xlsx", "w", zipfile.ZIP_DEFLATED) as book:
        book.writestr("[Content_Types].xml", f'<Types xmlns="{schemas}/package/2006/content-types"/>')
        book.writestr("_rels/.rels", related("officeDocument", ["xl/workbook.xml"]))
        book.writestr("xl/_rels/workbook.xml.rels", related("worksheet", (f"sheet{at}.xml" for at in range(count))))
        sheets = "".join(
            f'<sheet name="Constituency {at + 1}" sheetId="{at + 1}" r:id="r{at}"/>' for at in range(count)
        )
        book.writestr(
            "xl/workbook.xml", f'<workbook xmlns="{main}" xmlns:r="{links}"><sheets>{sheets}</sheets></workbook>'
        )
        for at in range(count):
            rows = [
                "".join(
                    f'<c t="inlineStr"><is><t>{text}</t></is></c>' for text in ["station", *random_names(numbers, 4)]
                )
            ]
            for station in range(8 * at + 1, 8 * at + 9):
                rows.append("".join(f"<c><v>{figure}</v></c>" for figure in [station, *random_votes(numbers, 4)]))
            cells = "".join(f"<row>{row}</row>" for row in rows)
            book.writestr(f"xl/sheet{at}.xml", f'<worksheet xmlns="{main}"><sheetData>{cells}</sheetData></worksheet>')


def write_register(numbers: random.Random, count: int) -> None:
    rows = (f"Voter {at},{numbers.randint(1920, 1985)}-05-01,yes,no,no" for at in range(count))
    write_csv("voters.csv", "name,birth,citizen,incapable,confined", rows)


VERIFIER = Step("verify.html", "verifier result")


def counting(options: str, file: str = "votes.csv") -> list[Step]:
    return [
        Step("inspect", f"saylau inspect {file}", (0, 2)),
        Step("tally", f"saylau tally {file} {options}"),
        Step("init", f"saylau init {file} {options} --out election"),
        Step("certify", f"saylau certify {file} {options} --commission ../members.csv --out result"),
        Step("verify --inputs", "saylau verify result --inputs result-election"),
    ]


def publishing(options: str) -> list[Step]:
    return [
        *counting(options),
        Step("certify FOLDER", "saylau certify election --out other"),
        Step("sign", "saylau sign result --key ../key"),
        Step("verify", "saylau verify result"),
        VERIFIER,
        Step("page", "saylau page result"),
        Step("protocol", "saylau protocol result"),
        Step("export", "saylau export result"),
        Step("prove", "saylau prove result 1"),
        Step("diff", "saylau diff result other", (0, 1)),
        Step("diff FILE", "saylau diff result votes.csv --confirm names-alike"),
        Step("audit plan", "saylau audit plan result"),
    ]


# Thousands of constituencies need a full recount, so no sample is drawn for them.
SAMPLING = [
    Step("audit draw", f"saylau audit draw result {DICE}"),
    Step("audit assess", f"saylau audit assess result result-audit/counts.csv {DICE}", (1,)),
]


def plurality(_: int) -> list[Step]:
    options = f"--rule plurality --seats 1 {CUSTOM}"
    return [
        *publishing(options),
        Step("tally --candidates", f"saylau tally votes.csv {options} --candidates candidates.csv"),
    ]


def lists(count: int) -> list[Step]:
    return [*counting(f"--rule party-list --method d-hondt --seats {count} {CUSTOM}"), VERIFIER]


EMBEDDED = [
    Step("library", "library votes.csv by-library"),
    Step("saylau.html", "browser votes.csv president 1999-01-10"),
]
SHAPES = {
    "ballots": Shape(500, 200_000, write_ballots, lambda _: [*counting(PRESIDENT), *EMBEDDED]),
    "stations": Shape(
        10,
        3000,
        write_stations,
        lambda count: [
            *publishing(PRESIDENT),
            *SAMPLING,
            *EMBEDDED,
            Step("generate", f"saylau generate election --out rehearsal --ballots none --stations {count}"),
        ],
    ),
    "constituencies": Shape(5, 300, lambda numbers, count: write_papers(numbers, count, 4, 10), plurality),
    "candidates": Shape(
        5, 200, lambda numbers, count: write_papers(numbers, 1, count, 20), lambda count: [*plurality(count), *SAMPLING]
    ),
    "lists": Shape(6, 200, write_lists, lists),
    "sheets": Shape(5, 200, write_workbook, lambda _: counting(f"--rule plurality --seats 1 {CUSTOM}", "votes.xlsx")),
    "voters": Shape(
        10,
        5000,
        write_register,
        lambda _: [Step("eligibility", "saylau eligibility voters.csv --office voter --on 2004-09-19")],
    ),
}
# The law fixes the size of these inputs.
FIXED = [
    Step("example", "saylau example"),
    Step("composition", "saylau composition majilis-2004", (3,)),
    Step("example vote", "saylau example vote"),
    Step("vote", "saylau vote override --out result"),
    Step("absences", "saylau absences override"),
    Step("example procedure", "saylau example procedure"),
    Step("procedure", "saylau procedure bill/case.toml"),
    Step("law", "saylau law"),
    Step("calendar", "saylau calendar --given voting-day=2004-09-19"),
    Step("succession", "saylau succession --cause death --on 2004-03-20 --senate-chair able"),
    Step("completions", "saylau completions bash"),
]


def run(command: list[str], step: Step) -> Cost:
    with tempfile.TemporaryFile() as output:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        _, status, usage = os.wait4(process.pid, 0)
        output.seek(0)
        text = output.read(2000).decode(errors="replace")
    if os.waitstatus_to_exitcode(status) not in step.codes:
        sys.exit(f"`{step.line}` failed:\n{text}")
    # The browser is not one process, so its driver measures it.
    rounds = re.findall(r"; browser ([\d.]+) s.* peak (\d+) MiB", text)
    own = Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)
    return min((Cost(float(seconds), float(memory)) for seconds, memory in rounds), default=own)


def measure(steps: list[Step], programs: dict[str, list[str]], rounds: int) -> dict[str, Cost]:
    """Runs the steps whose program is at hand in copies of the current folder. Returns the fastest run of each."""
    inputs, costs = Path.cwd(), dict[str, Cost]()
    for _ in range(rounds):
        os.chdir(shutil.copytree(inputs, inputs.with_name("round")))
        for step in steps:
            program, *arguments = step.line.split()
            if program in programs:
                cost = run(programs[program] + arguments, step)
                costs[step.name] = min(cost, costs.get(step.name, cost))
        os.chdir(inputs)
        shutil.rmtree(inputs.with_name("round"))
    return costs


def find_programs(arguments: argparse.Namespace) -> dict[str, list[str]]:
    programs = {"saylau": [str(arguments.program.resolve())]}
    if arguments.library:
        programs["library"] = [str(arguments.library.resolve())]
    if shutil.which("node"):
        programs["verifier"] = ["node", str(ROOT / "tests/web_verifier/verify.mjs")]
    if arguments.page:
        os.environ.update(SAYLAU=programs["saylau"][0], PAGE=str(arguments.page.resolve()))
        programs["browser"] = ["node", str(ROOT / "tests/browser/web-speed.mjs")]
    return programs


def cell(cost: Cost) -> str:
    return f"{cost.seconds:.2f} ({cost.mebibytes:.0f})"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="a release build of saylau")
    parser.add_argument("--library", type=Path, help="a release build of the example certify_csv")
    parser.add_argument("--page", type=Path, help="a built saylau.html; needs Node.js and Chromium")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=2)
    parser.add_argument("--only", nargs="+", choices=[*SHAPES, "fixed"], default=[*SHAPES, "fixed"])
    arguments = parser.parse_args()
    programs, worst = find_programs(arguments), 0.0
    print(f"| processor seconds (MiB) | input | small | usual | {GROWTH} × usual | time × | memory × |\n|{'---|' * 7}")
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        subprocess.check_call(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", "key"])
        write_csv("members.csv", "name,role,key", ["Chair,chairperson,key.pub"])
        for name in arguments.only:
            os.chdir(tempfile.mkdtemp(dir=work))
            if name == "fixed":
                for step, cost in measure(FIXED, programs, arguments.rounds).items():
                    print(f"| `{step}` | fixed | | {cell(cost)} | | | |")
                continue
            shape, costs = SHAPES[name], []
            for size in (shape.small, shape.usual, GROWTH * shape.usual):
                shape.write(random.Random(arguments.seed), size)
                costs.append(measure(shape.steps(size), programs, arguments.rounds))
            for step in costs[0]:
                small, usual, large = (of_size[step] for of_size in costs)
                time, memory = large.seconds / usual.seconds, large.mebibytes / usual.mebibytes
                cells = f"{cell(small)} | {cell(usual)} | {cell(large)} | {time:.1f} | {memory:.1f}"
                print(f"| `{step}` | {shape.small}, {shape.usual:,} {name} | {cells} |", flush=True)
                worst = max(worst, time, memory)
    if worst > LIMIT:
        sys.exit(f"the worst ratio is {worst:.1f}, above {LIMIT}")


if __name__ == "__main__":
    main()
