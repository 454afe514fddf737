"""Measure the cost of answers in `fleet check` on a realistic estate.

`python bench/fleet_estate.py` takes a few minutes. The nodes of a cluster are identical, each customer has one domain, and some cells are
empty. Clusters with the same facts are answered once, so the last line shows the cost of each additional row.
`fleet_answers.py` measures clusters that all differ.
"""

import argparse
import random
import tempfile
from pathlib import Path

from runs import ROOT, Run, in_turns, megabytes, milliseconds

COLUMNS = (
    "nodes.name", "nodes.domain", "nodes.os.release", "cluster.service", "workload.product", "workload.release", "nodes.virtual",
    "nodes.hypervisor", "cluster.validation",
)  # fmt: skip
MAPPING = "mapping: estate\nrows: node\nkey: cluster\nlabels: [customer]\ncolumns:\n" + "".join(
    f"  {column}: {column}\n" for column in COLUMNS
)
WINDOWS = [f"windows-server-{release},mscs" for release in ("2012-r2", "2016", "2019", "2022", "2025")]
LINUX = [f"{release},pacemaker" for release in ("rhel-7", "rhel-8", "rhel-9", "sles-15")]
PRODUCTS = [*(f"sql-server,sql-server-{year}" for year in (2014, 2016, 2017, 2019, 2022)), "exchange-server,2019", "other,", ","]
PLATFORMS = ("true,vmware", "true,hyper-v", "false,", "true,")


def save_estate(path: Path, rows: int) -> None:
    """Write at least so many rows of nodes."""
    drawn, done = random.Random(810986), 0
    with path.open("w") as file:
        file.write(f"cluster,customer,{','.join(COLUMNS)}\n")
        while done < rows:
            windows, customer, nodes = drawn.random() < 0.8, drawn.randrange(300), drawn.choice((2, 2, 2, 3, 4))
            lists = (WINDOWS, PRODUCTS, PLATFORMS, ("passed", "")) if windows else (LINUX, PRODUCTS[-2:], PLATFORMS, ("",))
            facts = ",".join(drawn.choice(choices) for choices in lists)
            file.writelines(f"c{done},K{customer},n{done + at},k{customer}.example,{facts}\n" for at in range(nodes))
            done += nodes


def main() -> None:
    """Measure, and print processor time and memory of each command."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rows", type=int, nargs=2, default=[100_000, 1_000_000])
    parser.add_argument("--times", type=int, default=3, help="rounds, in which the commands take turns; medians are shown")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "m.yaml").write_text(MAPPING)
        line = ["check", f"{folder}/a.csv", "--mapping", f"{folder}/m.yaml", "--as-of", "2026-12-18"]
        ways = {"check": [], "--different 0": ["--different", "0"], "-o": ["-o", f"{folder}/out.parquet"]}
        ways["--answers"] = ["--answers", f"{folder}/answers.parquet"]
        seconds = {}
        runs = {name: Run(ROOT / "src", Path(folder), ["fleet", *line, *more]) for name, more in ways.items()}
        for rows in options.rows:
            save_estate(Path(folder, "a.csv"), rows)
            for name, costs in in_turns(runs, options.times).items():
                seconds[name, rows] = milliseconds(costs) / 1000
                print(f"{rows:>9} rows  {name:<20}{seconds[name, rows]:>7.1f} s{megabytes(costs):>7.0f} MB", flush=True)
        few, many = options.rows
        print(
            "each further row:", ", ".join(f"{way} {(seconds[way, many] - seconds[way, few]) / (many - few) * 1e6:.1f} µs" for way in ways)
        )


if __name__ == "__main__":
    main()
