"""A release older than the oldest ended one has ended: in files, words and fleets, and without a date of its own."""

import json

import pytest

from supportable import Advisor

DAY = "2026-12-27"
ADVISOR = Advisor()
SYSTEMS = ("RHEL 4", "RHEL 4.8", "CentOS 4", "CentOS 4/5", "SLES 10", "SLES 10 SP4", "Ubuntu 12.04", "Ubuntu 14.04.6 LTS", "Debian 5")
APPLICATIONS = ("SQL Server 2000", "PostgreSQL 8.4", "PostgreSQL 9.2.24", "MariaDB 5.2")


def answer(facts, day=DAY):
    return ADVISOR.check(facts, as_of=day, known=DAY).answer


def has_ended(found):
    return found.status == "not-supported" and found.findings[0].clause.endswith(".earlier-releases")


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("key", "release"), [*(("os", name) for name in SYSTEMS), *(("workload", name) for name in APPLICATIONS)])
def test_an_earlier_release_has_ended_without_a_date(key, release):
    """A deployment file and a question give the same problem."""
    for found in (answer({key: release, "nodes": ["a"]}), ADVISOR.ask(f"Is {release} still supported?", as_of=DAY, known=DAY).answer):
        assert has_ended(found), found.headline
        assert found.findings[0].text.endswith("or earlier has ended.")
        assert not found.findings[0].last_day


@pytest.mark.parametrize(
    "written", ["RHEL 4.18.0-305", "CentOS 3.10.0", "CentOS 4/5/6/7", "CentOS 4/5 or later", "Ubuntu 17", "Ubuntu 14 nodes", "RHEL 2 VMs"]
)
def test_a_number_that_may_mean_something_else_is_no_earlier_release(written):
    """Kernel versions, open ranges and quantities are not held against a machine."""
    assert not has_ended(answer({"os": written, "nodes": ["a"]}))


def test_an_earlier_release_has_ended_only_after_the_oldest_listed_one():
    """The last support for RHEL 5 ended on 30 November 2020; the packs do not know when that for RHEL 4 did."""
    assert [has_ended(answer({"os": "RHEL 4", "nodes": ["a"]}, day)) for day in ("2020-11-30", "2020-12-01")] == [False, True]


@pytest.mark.system("judges a fleet by all packs")
def test_a_fleet_counts_earlier_releases_as_not_supported(command, tmp_path):
    """The release may be in one column or in two."""
    (tmp_path / "a.csv").write_text("HOSTNAME,osName,osVersion\na,RHEL,4\nb,CentOS 4/5 (64-bit),\nc,SLES,10\nd,Ubuntu,12.04\n")
    command("fleet", "init", "a.csv", "-o", "mapping.yaml", cwd=tmp_path)
    report = command("fleet", "check", "a.csv", "--mapping", "mapping.yaml", "--as-of", DAY, "--format", "json", cwd=tmp_path)

    assert json.loads(report.stdout)["answers"]["statuses"]["not-supported"] == 4
