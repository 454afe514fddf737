"""The date of a program is that of whoever maintains it."""

import pytest

from supportable.products.ends import judge_match
from supportable.products.standings import Standing
from supportable.program_dates.records import NoDay, Origin, ProgramMatch, overlaps
from supportable.program_dates.table import ProgramTable, shipped_table

pytestmark = pytest.mark.quick

TABLE = shipped_table()
DAY = "2027-01-05"
WINDOWS = "windows-server-2022"


def judge(name, system=WINDOWS, version="", **options):
    support = judge_match(TABLE, TABLE.match(name, version), system, DAY, **options)
    return support.standing.value, support.end and support.end.day


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Tomcat 8.5.100", ("ended", "2024-03-31")),
        ("Tomcat 9", ("supported", "2027-03-31")),
        ("Tomcat 11.0.2", ("supported", NoDay.NOT_ANNOUNCED)),
        ("Tomcat 10", ("which-version", None)),
        ("Tomcat", ("which-version", None)),
        ("PHP 7", ("ended", "2022-11-28")),
        # Between or above the listed cycles, and below them.
        ("Elasticsearch 8.11.4", ("ended", NoDay.OVER)),
        ("GitLab 19.12.1", ("undated", None)),
        ("GitLab 19", ("which-version", None)),
        ("Jenkins 2.100", ("ended", NoDay.OVER)),
        ("Jenkins 2.400", ("ended", NoDay.OVER)),
        # Java's vendors.
        ("Java 7", ("ended", "2022-07-31")),
        ("Java 8", ("whose-build", "2022-03-31")),
        ("Oracle JDK 1.8.0_202", ("ended", "2022-03-31")),
        ("Temurin 8", ("supported", "2032-12-31")),
    ],
)
def test_on_windows_the_vendors_date_counts(name, expected):
    assert judge(name) == expected


@pytest.mark.parametrize(
    ("name", "system", "expected"),
    [
        ("PHP 7.4 (Remi)", "rhel-8", ("ended", "2022-11-28")),
        ("PHP 7.4", "rhel-9", ("ended", "2022-11-28")),
        ("PHP 7.4 (distribution)", "rhel-9", ("ended", "2022-11-28")),
        ("PHP 7.4 (distribution)", "rocky-linux-8", ("supported", "2029-05-31")),
        ("PHP 7.4", "rhel-8", ("whose-package", "2022-11-28")),
        ("PHP 7.4", "sles-15", ("whose-package", "2022-11-28")),
        ("PHP 7.4 (distribution)", "sles-15", ("undated", None)),
        ("PHP 8.4 (distribution)", "sles-15", ("supported", "2028-12-31")),
        ("Node.js 16", "rhel-9", ("ended", "2023-09-11")),
        ("Node.js 16 (Red Hat's package)", "rhel-9", ("ended", "2024-04-30")),
        ("Python 3.11", "rhel-9", ("whose-package", "2026-05-31")),
        ("OpenJDK 11", "rhel-8", ("ended", "2024-10-31")),
        ("nginx 1.24.0-2ubuntu7.5", "ubuntu-24.04", ("supported", NoDay.WITH_OS)),
        ("Redis 7.0.15-1ubuntu0.2", "ubuntu-24.04", ("undated", None)),
        ("Elasticsearch 7.17", "sles-15", ("ended", "2026-01-15")),
    ],
)
def test_on_linux_it_depends_on_whose_package_it_is(name, system, expected):
    assert judge(name, system) == expected


@pytest.mark.parametrize(
    ("name", "version", "system", "expected"),
    [
        ("nodejs", "1:16.20.2-8.el9_4", "rhel-9", ("ended", "2024-04-30")),
        ("tomcat9", "9.0.87-5.el10", "rhel-10", ("ended", "2026-11-10")),
        ("tomcat", "10.1.36-1.el10_0", "rhel-10", ("undated", None)),
        ("redis", "7.2.10-1.module+el9.6.0+23332+115a3b01", "rhel-9", ("supported", "2032-05-31")),
        ("nodejs", "18.20.8-1nodesource1", "ubuntu-24.04", ("ended", "2025-04-30")),
        ("nodejs", "18.19.1+dfsg-6ubuntu5", "ubuntu-24.04", ("undated", None)),
        ("nginx", "1.21.5-150600.10.3.1", "sles-15", ("undated", None)),
        ("nginx", "1.21.5-1", "", ("undated", None)),
        ("python2", "2.7.18-17.module+el8.10.0+20822+a15ec22d", "rhel-8", ("undated", None)),
        ("python3.8", "3.8.20-1+jammy1", "ubuntu-22.04", ("ended", "2024-10-07")),
    ],
)
def test_an_installed_package_without_a_vendors_mark_is_the_distributions(name, version, system, expected):
    assert judge(name, system, version, is_installed=True) == expected


def test_what_a_distribution_still_maintains_is_no_alarm_unless_it_is_the_vendors():
    alarms = []
    for system, distribution in TABLE.distributions.items():
        for product, cycles in distribution.ships.items():
            for cycle in (cycle for cycle in cycles if cycle.last_day >= DAY):
                for origin in (Origin.UNSTATED, Origin.DISTRIBUTION):
                    match = ProgramMatch(TABLE.products[product], cycle.name, origin)
                    if judge_match(TABLE, match, system, DAY).standing is Standing.ENDED:
                        alarms.append((system, match.name))

    assert alarms == []


def test_the_target_of_every_ended_release_is_in_support():
    cured = 0
    for product, life_cycle in TABLE.life_cycles.items():
        for cycle in life_cycle.cycles:
            support = judge_match(TABLE, ProgramMatch(TABLE.products[product], cycle.name), WINDOWS, DAY)
            if support.standing is Standing.ENDED and support.target:
                assert judge(support.target)[0] == "supported", support
                cured += 1

    assert cured > 500


@pytest.mark.parametrize(
    ("name", "system", "expected"),
    [
        (".NET Framework 4.6", "windows-server-2012-r2", ("ended", "2022-04-26")),
        (".NET Framework 4.6", "windows-server-2016", ("supported", "2027-01-12")),
        (".NET Framework 4.6.2", WINDOWS, ("supported", NoDay.NOT_ANNOUNCED)),
        (".NET Framework 4.6", "", ("ended", "2022-04-26")),
        (".NET Framework 3.5", WINDOWS, ("supported", "2029-01-09")),
    ],
)
def test_no_framework_is_older_than_the_one_that_windows_includes(name, system, expected):
    assert judge(name, system) == expected


def test_a_release_between_listed_ones_has_ended_unless_an_earlier_one_is_supported():
    """Each listed cycle is hidden in turn. Where its neighbours have ended, it must still be known to have."""
    wrong, ended = [], 0
    for product, life_cycle in TABLE.life_cycles.items():
        for hidden in life_cycle.cycles:
            match = ProgramMatch(TABLE.products[product], hidden.name)
            others = tuple(cycle for cycle in life_cycle.cycles if cycle != hidden)
            series = {match.product.read_numbers(cycle.name): cycle.last_day < DAY for cycle in others}
            series = {numbers: is_over for numbers, is_over in series.items() if numbers[0] == match.numbers[0]}
            earlier = [is_over for numbers, is_over in series.items() if numbers < match.numbers]
            if not earlier or any(overlaps(numbers, match.numbers) for numbers in series) or match.product.builds:
                continue
            has_ended = all(earlier) and any(is_over for numbers, is_over in series.items() if numbers > match.numbers)
            table = ProgramTable([match.product], {product: life_cycle._replace(cycles=others)}, {})
            ended += has_ended
            if judge_match(table, match, "windows", DAY).standing is not (Standing.ENDED if has_ended else Standing.UNDATED):
                wrong.append(match.name)

    assert wrong == [] and ended > 400


def test_a_release_ends_on_the_day_after_its_last():
    match = TABLE.match("Tomcat 8.5")

    assert [judge_match(TABLE, match, WINDOWS, day).standing for day in ("2024-03-31", "2024-04-01")] == ["supported", "ended"]
