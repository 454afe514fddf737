"""A release with a generated name has the same group and day wherever it is looked for, and is looked for nowhere else.

Each product takes part with its newest release that ended on a known day, and with its newest that ends later. The cycles are the measure.
"""

from collections.abc import Iterator
from functools import cache
from typing import NamedTuple

import pytest

from supportable import read_files
from supportable.answer.programs.end_days import list_end_days
from supportable.facts.dates import add_days
from supportable.formatting.words import day_in_words
from supportable.products.ends import list_all_turning_days
from supportable.program_dates.loading import load_generated_programs
from supportable.program_dates.records import ProgramProduct, numbers_of, overlaps
from sweeps.test_pairs import ADVISOR, DAY, SYSTEMS
from sweeps.test_releases_everywhere import LOOK_UPS, RUNS, Case, check_file, check_inventory, list_faults, try_way

pytestmark = pytest.mark.system("a sweep")


class Dated(NamedTuple):
    product: ProgramProduct
    case: Case
    last_day: str

    def __str__(self) -> str:
        return self.case.name

    @property
    def file(self) -> str:
        return self.case.machine if self.product.is_appliance else f"{self.case.machine}software: [{self.case.name}]\n"


def list_dated(product: ProgramProduct) -> Iterator[Dated]:
    cycles = load_generated_programs().life_cycles[product.id].cycles
    # `FreeBSD 14` stands for several cycles.
    alone = [cycle for cycle in cycles if sum(overlaps(numbers_of(cycle.name), numbers_of(other.name)) for other in cycles) == 1]
    for has_ended in (True, False):
        dated = (cycle for cycle in alone if isinstance(cycle.end, str) and (cycle.end < DAY) == has_ended and not cycle.late_build)
        if cycle := next(dated, None):
            system = f"{product.title} {cycle.name}" if product.is_appliance else SYSTEMS[0]
            yield Dated(product, Case(product.title, cycle.name, system, has_rules=False), cycle.last_day)


@cache
def list_all() -> list[Dated]:
    return [dated for product in load_generated_programs().products for dated in list_dated(product)]


def sample(sweep, size: int) -> list[Dated]:
    return sweep.of(
        list_all(), sample=size, kind=lambda dated: (dated.product.is_appliance, dated.product.is_only_named, dated.last_day < DAY)
    )


def test_files_words_and_look_ups_agree(sweep):
    found = {}
    for dated in sample(sweep, 6):
        case, reading = dated.case, read_files({"a.yaml": dated.file})
        answer = ADVISOR.check(reading, as_of=DAY).plain()
        days = {row.get("ended") or row["until"] for row in answer["stack"] if row["product"] == case.name}
        found[case, "check"] = (days, answer["group"] == "act-now"), ({dated.last_day}, dated.last_day < DAY)
        found |= {(case, name): (day_in_words(dated.last_day) in str(try_way(way, case)), True) for name, way in LOOK_UPS.items()}
        if not dated.product.is_appliance:
            found |= {(case, name): (try_way(way, case), case.outcome) for name, way in RUNS.items()}
            in_note = check_file(f"{case.machine}notes: still runs {case.name} for the shop\n")
            found[case, "a note"] = in_note.group, "fine"
        with ADVISOR.scope():
            found[case, "turning days"] = dated.last_day in list_end_days(reading.deployment) & list_all_turning_days(), True
    assert not (faults := list_faults(sweep, found)), faults


def test_plans_and_timelines_have_the_day(sweep, command, tmp_path):
    found = {}
    for dated in sample(sweep, 6):
        (tmp_path / "a.yaml").write_text(dated.file, encoding="utf-8")
        day = max(DAY, add_days(dated.last_day, -30))  # By then, a plan has to deal with the end.
        for words in (["plan"], ["timeline"]):
            done = command(*words, "a.yaml", "--as-of", day, "--known", DAY, cwd=tmp_path)
            found[dated.case, words[0]] = day_in_words(dated.last_day) in " ".join(done.stdout.split()), True
    assert not (faults := list_faults(sweep, found)), faults


def test_inventories_agree(sweep, command, tmp_path):
    cases = sample(sweep, 24)
    columns = [
        {"Operating system": dated.case.system, "Software": "" if dated.product.is_appliance else dated.case.name} for dated in cases
    ]
    in_columns = check_inventory(command, tmp_path, [{"Server": f"s{at}", **cells} for at, cells in enumerate(columns)])
    lists = [{"Software name": dated.case.product, "Software version": dated.case.version, "Publisher": "A vendor"} for dated in cases]
    other = {"Software name": "Acme Agent", "Software version": "1.0", "Publisher": "Acme"}
    rows = [{"Server": f"s{at}", "OS": SYSTEMS[0], **cells} for at, entry in enumerate(lists) for cells in (entry, other)]
    in_lists = check_inventory(command, tmp_path, rows)

    found = {}
    for at, dated in enumerate(cases):
        group = check_file(dated.file).group
        found[dated.case, "a column"] = (in_columns[f"s{at}"].group, dated.last_day in in_columns[f"s{at}"].days), (group, True)
        found[dated.case, "a scanner's list"] = in_lists[f"s{at}"].group, "fine" if dated.product.is_only_named else group
    assert not (faults := list_faults(sweep, found)), faults
