"""Times the queries behind the list of systems on SQLite and on PostgreSQL, with 100,000 synthetic systems.

    python bench/database.py [SYSTEMS]

Each figure is the processor time of this process plus that of the PostgreSQL backend (Linux), so other work on the machine does not count.
A page is 50 rows, the counts by status, and the choices of the four filters. Both databases must return the same.
"""

from __future__ import annotations

import random
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "tests"))

from postgresql_server import shared_server
from supportable.answer.life_cycles import Ending
from supportable.serve.storage import selection
from supportable.serve.storage.answers import JudgedSystem, store_answers
from supportable.serve.storage.database import Database, open_database, upgrade
from supportable.serve.storage.selection import Selection
from supportable.serve.storage.sources import Basis, Notes, Source
from supportable.serve.storage.summaries import END, PROBLEM, PRODUCT, STATUSES, Finding, Summary

ANSWERS, OWNERS = 2_000, 200
FILTERS: dict[str, dict] = {
    "no filter": {},
    "status": {"statuses": ("not-supported",)},
    "product": {"product": "product 7"},
    "year of an end": {"days": ("2029-01-01", "2029-12-31")},
    "owner": {"owners": ("owner 7",)},
    "owner and problem": {"owners": ("owner 7",), "problem": "problem 3"},
    "start of a name": {"name": "c100"},
    "a name that all have": {"name": "c"},
    "part of a name": {"name": "*100"},
}


def fill(database: Database, systems: int) -> None:
    draw, summaries = random.Random(1), []
    for number in range(ANSWERS):
        problems = tuple(Finding("not-supported", f"problem {kind}", None, None) for kind in draw.sample(range(40), draw.randrange(3)))
        ends = tuple(sorted(Ending(f"{2027 + kind // 4}-0{1 + kind % 4}-15", f"end {kind}") for kind in draw.sample(range(30), 2)))
        products = tuple(f"product {kind}" for kind in draw.sample(range(30), 4))
        summaries.append(Summary(draw.choice(list(STATUSES)), f"headline {number}", (), problems, (), (), ends, "", "", products, 2))
    answers = draw.choices(range(ANSWERS), [1 / (rank + 1) for rank in range(ANSWERS)], k=systems)
    judged = [JudgedSystem(f"c{n}", f"c{n}", f"owner {draw.randrange(OWNERS)}", answer, "x" * 400) for n, answer in enumerate(answers)]
    database.buffer_large_write()
    database.write("INSERT INTO fleets VALUES ('local', 'f', 'f', '', '', '', '')")
    store_answers(database, Source("local", fleet="f"), Basis("", "", "2026-12-18", ""), summaries, judged, Notes())
    database.commit()


def page(database: Database, chosen: Selection) -> object:
    choices = [selection.choices(database, Selection("local"), kind, 200) for kind in ("owner", END, PROBLEM, PRODUCT)]
    chosen = selection.with_name_resolved(database, chosen)
    counts = selection.statuses(database, chosen, maximum=10_000)
    return list(selection.systems(database, chosen, limit=50)), sum(counts.values()), choices


def overview(database: Database) -> object:
    every = Selection("local")
    return selection.by_owner(database, every), selection.by_fleet(database, every), selection.by_term(database, every, END)


def timed(database: Database, work: Callable[[Database], object]) -> tuple[object, float]:
    clocks = [time.CLOCK_PROCESS_CPUTIME_ID]
    if database.is_shared:
        clocks.append((~database.rows("SELECT pg_backend_pid()")[0][0] << 3) | 2)
    before = sum(map(time.clock_gettime, clocks))
    return work(database), sum(map(time.clock_gettime, clocks)) - before


def main(systems: int = 100_000) -> None:
    works = {name: partial(page, chosen=Selection("local", **asked)) for name, asked in FILTERS.items()}
    with tempfile.TemporaryDirectory() as folder:
        upgrade(file := Path(folder, "console.sqlite"))
        upgrade(url := shared_server().new_database())
        with open_database(file) as sqlite, open_database(url) as postgresql:
            print(f"{'':<24}{'SQLite':>10}{'PostgreSQL':>13}")
            for name, work in {"store all": partial(fill, systems=systems), **works, "overview": overview}.items():
                (expected, first), (found, second) = (timed(database, work) for database in (sqlite, postgresql))
                assert found == expected, name
                print(f"{name:<24}{first * 1000:7.0f} ms{second * 1000:10.0f} ms", flush=True)


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
