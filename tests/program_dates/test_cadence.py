"""A release without an announced end is in doubt from a day that its product's cadence gives."""

import pytest

from supportable.facts.dates import add_days
from supportable.products.ends import judge_match
from supportable.products.standings import Standing
from supportable.program_dates.installed import read_renewed_programs
from supportable.program_dates.records import FRESH_DAYS, Origin, ProductCycles, ProgramMatch, ProgramProduct
from supportable.program_dates.renewing import read_cycles, read_life_cycles, write_life_cycles
from supportable.program_dates.table import ProgramTable, shipped_table

pytestmark = pytest.mark.quick

PRODUCT = ProgramProduct("wombat", "Wombat", "Acme", packages=("wombat",))
STARTS = ["2025-01-01", "2025-07-01", "2026-01-01", "2026-07-01"]
WINDOWS = "windows-server-2022"


def list_releases(ends):
    return [
        {"releaseCycle": f"1.{number}", "releaseDate": out, "eol": end} for number, (out, end) in enumerate(zip(STARTS, ends, strict=True))
    ]


def make_table(releases, as_of):
    written = write_life_cycles({PRODUCT.id: ProductCycles(read_cycles(PRODUCT, releases, as_of), "https://example.org", as_of)})
    return ProgramTable([PRODUCT], read_life_cycles(written), {})


def judge(table, version, day, system=WINDOWS, origin=Origin.UNSTATED):
    return judge_match(table, ProgramMatch(PRODUCT, version, origin), system, day)


@pytest.mark.parametrize(
    ("ends", "as_of", "expected"),
    [
        pytest.param([*STARTS[1:], False], "2026-08-01", [None, None, None, "2026-12-29"], id="each ends with the next"),
        pytest.param([*STARTS[2:], False, False], "2026-08-01", [None, None, "2026-12-29", "2027-06-28"], id="two are supported"),
        pytest.param([*STARTS[1:], False], "2026-12-01", [None, None, None, "2027-03-01"], id="fresh dates are believed"),
        pytest.param([*STARTS[1:], False], "2027-06-01", [None] * 4, id="it has outlived the pattern"),
        pytest.param(["2025-10-01", "2026-04-01", "2026-10-01", False], "2026-11-01", [None] * 4, id="ends by the calendar"),
        pytest.param([STARTS[1], False, False, False], "2026-08-01", [None] * 4, id="one end is no pattern"),
    ],
)
def test_the_day_of_doubt_follows_from_the_products_own_releases(ends, as_of, expected):
    assert [cycle.doubted_from for cycle in make_table(list_releases(ends), as_of).life_cycles[PRODUCT.id].cycles] == expected


def test_every_shipped_doubt_begins_on_its_day_and_never_while_the_dates_are_fresh():
    table, doubted = shipped_table(), 0
    for product, life_cycle in table.life_cycles.items():
        for cycle in (cycle for cycle in life_cycle.cycles if cycle.doubted_from):
            match = ProgramMatch(table.products[product], cycle.name)
            standings = [judge_match(table, match, WINDOWS, add_days(cycle.doubted_from, days)).standing for days in (-1, 0)]
            doubted += 1

            assert standings == [Standing.SUPPORTED, Standing.MAY_HAVE_ENDED], match.name
            assert cycle.is_open and cycle.doubted_from >= add_days(life_cycle.as_of, FRESH_DAYS), match.name
    assert doubted > 20


def test_a_distributions_package_is_not_doubted():
    table = make_table(list_releases([*STARTS[1:], False]), "2026-08-01")
    standings = [judge(table, "1.3", "2027-01-01", "sles-15", origin).standing for origin in (Origin.DISTRIBUTION, Origin.VENDOR)]

    assert standings == [Standing.SUPPORTED, Standing.MAY_HAVE_ENDED]


def test_a_doubted_release_is_the_target_only_if_no_surer_one_exists():
    only_open = make_table(list_releases([*STARTS[1:], False]), "2026-08-01")
    with_announced = make_table(list_releases([*STARTS[1:3], "2027-06-30", False]), "2026-08-01")

    assert judge(only_open, "1.0", "2027-01-01").target == "Wombat 1.3"
    assert judge(with_announced, "1.0", "2027-01-01").target == "Wombat 1.2"


def test_the_newest_release_has_not_ended_while_its_last_build_is_recent():
    releases = [release | {"latestReleaseDate": "2026-12-17"} for release in list_releases([*STARTS[1:], "2026-09-03"])]
    table = make_table(releases, "2027-01-02")
    standings = [judge(table, "1.3", day).standing for day in ("2026-09-03", "2026-09-04", "2027-03-16", "2027-03-17")]

    assert standings == [Standing.SUPPORTED, Standing.STILL_BUILT, Standing.STILL_BUILT, Standing.ENDED]
    assert judge(table, "1.2", "2027-01-02").standing is Standing.ENDED


def test_installed_dates_without_doubts_keep_the_shipped_ones():
    shipped = shipped_table().life_cycles["keycloak"]
    plain = shipped._replace(cycles=tuple(cycle._replace(doubted_from=None) for cycle in shipped.cycles), as_of=add_days(shipped.as_of, 5))
    installed = read_renewed_programs(write_life_cycles({"keycloak": plain}))

    assert installed["keycloak"].cycles[0].doubted_from == add_days(plain.as_of, FRESH_DAYS)
