"""One count by DuckDB or Polars. Prints its processor seconds, without starting Python and loading the library, and
the votes of each choice.

The sums alone are the votes of every choice at every station. The same job also looks for rows that repeat in the
`--unique` columns, and then takes the file's SHA-256 while it copies the file to the disk."""

import argparse
import hashlib
import json
import os
import time


def duckdb(module, job):
    module.execute("set enable_progress_bar=false")
    quoted = lambda names: [f'"{name}"' for name in names]
    rows = f"read_csv('{job.file}')"
    if job.unique:
        needed = dict.fromkeys(quoted(job.station + job.choice + job.votes + job.unique))
        module.execute(f"create table rows as select {', '.join(needed)} from {rows}")
        keys, rows = [f"lower({name})" if job.ignore_case else name for name in quoted(job.unique)], "rows"
        assert module.execute(f"select count(distinct ({', '.join(keys)})) = count(*) from rows").fetchone()[0]
    if not job.choice:
        stations = ", ".join(quoted(job.station) + [f"sum({name}) as {name}" for name in quoted(job.votes)])
        sums = ", ".join(f"sum({name})" for name in quoted(job.votes))
        return zip(job.votes, module.execute(f"select {sums} from (select {stations} from {rows} group by all)").fetchone())
    keys, figure = quoted(job.station + job.choice), f'sum("{job.votes[0]}")' if job.votes else "count(*)"
    stations = f"select {', '.join(keys)}, {figure} as n from {rows} group by all"
    return module.execute(f"select {keys[-1]}, sum(n) from ({stations}) group by all").fetchall()


def polars(pl, job):
    rows = pl.scan_csv(job.file)
    if job.choice:
        figure = pl.col(job.votes[0]).sum() if job.votes else pl.len()
        queries = [rows.group_by(job.station + job.choice).agg(figure.alias("n")).group_by(job.choice).agg(pl.col("n").sum())]
    else:
        queries = [rows.group_by(job.station).agg(pl.col(job.votes).sum()).select(pl.col(job.votes).sum())]
    if job.unique:
        keys = pl.col(job.unique[0]) if len(job.unique) == 1 else pl.struct(job.unique)
        queries.append(rows.select((keys.str.to_lowercase() if job.ignore_case else keys).n_unique() == pl.len()))
    sums, *differ = pl.collect_all(queries, engine="streaming")
    assert all(answer.item() for answer in differ)
    return sums.rows() if job.choice else zip(job.votes, sums.row(0))


def copy(file, to):
    digest = hashlib.sha256()
    with open(file, "rb") as source, open(to, "wb") as target:
        while block := source.read(1 << 20):
            digest.update(block)
            target.write(block)
        target.flush()
        os.fsync(target.fileno())


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("peer", choices=["duckdb", "polars"])
    parser.add_argument("file")
    for columns in ["station", "choice", "votes", "unique"]:
        parser.add_argument(f"--{columns}", nargs="*", default=[])
    parser.add_argument("--ignore-case", action="store_true")
    parser.add_argument("--copy")
    job = parser.parse_args()
    module = __import__(job.peer)
    start = time.process_time()
    sums = dict({"duckdb": duckdb, "polars": polars}[job.peer](module, job))
    counted = time.process_time()
    if job.copy:
        copy(job.file, job.copy)
    print(json.dumps({"counted": counted - start, "copied": time.process_time() - start, "votes": sums}, default=int))


main()
