"""One count by DuckDB or Polars: the votes of every choice at every station. Prints the processor seconds that it took, without starting Python and
loading the library, and the votes of each choice."""

import json
import sys
import time


def duckdb(module, file, station, choice, votes):
    module.execute("set enable_progress_bar=false")
    figure = f"sum({votes})" if votes else "count(*)"
    stations = f"select {station}, {choice}, {figure} as n from read_csv('{file}') group by all"
    return module.execute(f"select {choice}, sum(n) from ({stations}) group by all").fetchall()


def polars(pl, file, station, choice, votes):
    figure = pl.col(votes).sum() if votes else pl.len()
    stations = pl.scan_csv(file).group_by(station, choice).agg(figure.alias("n"))
    return stations.group_by(choice).agg(pl.col("n").sum()).collect(engine="streaming").rows()


def main():
    name, *arguments = sys.argv[1:]
    module = __import__(name)
    start = time.process_time()
    sums = dict({"duckdb": duckdb, "polars": polars}[name](module, *arguments))
    print(json.dumps({"seconds": time.process_time() - start, "votes": sums}, default=int))


main()
