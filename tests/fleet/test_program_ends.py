"""A fleet's deadlines are those of its systems' own answers, whoever maintains their programs."""

import pytest

pytestmark = pytest.mark.system("judges fleets by all packs")

HEADER = "Hostname,Operating system,Software,Distribution packages\n"
ENDS = {
    "Windows Server 2022,Veeam Backup & Replication 12,": ("Veeam Backup & Replication 12", "28 February 2027"),
    "Windows Server 2022,SQL Server 2022; Veeam Backup & Replication 12,": ("Veeam Backup & Replication 12", "28 February 2027"),
    "RHEL 8.10,PHP 7.4.33,yes": ("PHP 7.4", "31 May 2029"),
    "RHEL 9,PostgreSQL 15,": ("PostgreSQL 15", "11 November 2027"),
    "RHEL 9,PostgreSQL 15,yes": ("PostgreSQL 15", "30 November 2028"),
    "RHEL 9,PostgreSQL 15 (distribution),": ("PostgreSQL 15", "30 November 2028"),
    "RHEL 9,MySQL 8.4; PostgreSQL 15,yes": ("PostgreSQL 15", "30 November 2028"),
    "FortiOS 7.4,,": ("FortiOS 7.4", "11 November 2028"),
}


@pytest.fixture
def run(command, tmp_path):
    def run_on_row(action, row):
        (tmp_path / "a.csv").write_text(f"{HEADER}a,{row}\n")
        return " ".join(command("fleet", action, "a.csv", "--as-of", "2027-01-05", cwd=tmp_path).stdout.split())

    return run_on_row


@pytest.mark.parametrize("row", ENDS)
def test_the_forecast_has_each_program_once_on_the_day_of_its_maintainer(run, row):
    release, day = ENDS[row]
    deadlines = run("forecast", row).partition("Upcoming deadlines")[2]

    assert f"{day}: {release} reaches end of support" in deadlines
    assert deadlines.count(f"{release} reaches") == 1


@pytest.mark.parametrize("row", ENDS)
def test_a_cell_that_has_dates_is_not_reported_as_unread(run, row):
    report = run("check", row)

    assert "not recognised" not in report
    assert "No release was found" not in report
