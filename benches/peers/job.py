"""One count by DuckDB or Polars: the votes of every choice at every station, and whether a voter comes twice.
Prints its processor seconds, without starting Python and loading the library, and the votes of each choice."""

import json
import sys
import time


def duckdb(module, file, station, choice, votes, voter):
    module.execute("set enable_progress_bar=false")
    figure = f"sum({votes})" if votes else "count(*)"
    if voter:
        differ = f"select count(distinct lower({voter})) = count(*) from read_csv('{file}')"
        assert module.execute(differ).fetchone()[0]
    stations = f"select {station}, {choice}, {figure} as n from read_csv('{file}') group by all"
    return module.execute(f"select {choice}, sum(n) from ({stations}) group by all").fetchall()


def polars(pl, file, station, choice, votes, voter):
    figure = pl.col(votes).sum() if votes else pl.len()
    rows = pl.scan_csv(file)
    queries = [rows.group_by(station, choice).agg(figure.alias("n")).group_by(choice).agg(pl.col("n").sum())]
    if voter:
        queries.append(rows.select(pl.col(voter).str.to_lowercase().n_unique() == pl.len()))
    sums, *differ = pl.collect_all(queries, engine="streaming")
    assert all(answer.item() for answer in differ)
    return sums.rows()


def main():
    name, *arguments = sys.argv[1:]
    module = __import__(name)
    start = time.process_time()
    sums = dict({"duckdb": duckdb, "polars": polars}[name](module, *arguments))
    print(json.dumps({"seconds": time.process_time() - start, "votes": sums}, default=int))


main()
