"""A file of waivers beside an inventory counts as it does in `check`, in every fleet command."""

import csv
import json

import pytest
import yaml

from shipped import CACHE
from supportable.checking.check import check
from supportable.cli import main

pytestmark = pytest.mark.system("judges a fleet by all packs")

BEFORE_END, AFTER_END, AFTER_WAIVER = "2027-01-10", "2027-11-01", "2028-07-05"
WAIVED_UNTIL, REGULAR_END = "2028-06-30", "2027-10-12"
SOFTWARE = {
    "db1": ["SQL Server 2017"],
    "db2": ["SQL Server 2017"],
    "db3": ["SQL Server 2017", "Tomcat 8.5"],
    "db4": ["SQL Server 2022", "SQL Server 2017"],
    "db5": ["SQL Server 2022"],
}
WAIVED = ["db1", "db3", "db4", "db5"]


def describe(folder, host):
    path = folder / f"{host}.yaml"
    application, *programs = SOFTWARE[host]
    path.write_text(yaml.safe_dump({"deployment": host, "os": "Windows Server 2022", "application": application, "programs": programs}))
    return path


@pytest.fixture
def write_files(tmp_path):
    """Return a function that writes the inventory and a waiver of SQL Server's life cycle, and returns both names."""
    judgement = check([describe(tmp_path, "db1")], as_of=AFTER_END, known=AFTER_END, cache=CACHE)
    (rule,) = [finding.clause for verdict in judgement.verdicts for finding in verdict.failed]
    waiver = {"clause": rule.id, "clause_digest": rule.digest, "issuer": "microsoft", "reference": "letter 7", "approver": "account team"}
    waiver |= {"reason": "a move is planned", "granted": "2027-01-01", "until": f"{WAIVED_UNTIL}+00:00", "deployments": WAIVED}

    def write(**changes):
        rows = "".join(f"{host},Windows Server 2022,{'; '.join(software)}\n" for host, software in SOFTWARE.items())
        (tmp_path / "servers.csv").write_text(f"Host,OS,Software\n{rows}")
        stated = {key: value for key, value in (waiver | changes).items() if value}
        (tmp_path / "waivers.yaml").write_text(yaml.safe_dump({"waivers": [stated]}))
        return str(tmp_path / "servers.csv"), str(tmp_path / "waivers.yaml")

    return write


@pytest.fixture
def run(capsys):
    def run_fleet(*arguments, day=AFTER_END):
        capsys.readouterr()
        main(["fleet", *arguments, "--as-of", day, "--known", day, "--format", "json"])
        return json.loads(capsys.readouterr().out)

    return run_fleet


def read_table(path):
    return {row["key"]: row for row in csv.DictReader(path.read_text(encoding="utf-8-sig").splitlines())}


@pytest.mark.parametrize("day", [BEFORE_END, AFTER_END, AFTER_WAIVER])
@pytest.mark.parametrize("deployments", [WAIVED, None], ids=["some", "all"])
def test_each_system_has_the_group_and_day_that_check_gives(tmp_path, write_files, run, day, deployments):
    servers, waivers = write_files(deployments=deployments)
    run("check", servers, waivers, "--answers", str(tmp_path / "answers.csv"), day=day)
    rows = read_table(tmp_path / "answers.csv")
    for host in SOFTWARE:
        answer = check([describe(tmp_path, host), waivers], as_of=day, known=day, cache=CACHE).answer
        assert (rows[host]["group"], rows[host]["until"]) == (answer.group, answer.until or ""), host
    assert (rows["db1"]["group"] == "fine") == (day != AFTER_WAIVER)


def test_the_forecast_and_the_plan_have_the_waivers_day(tmp_path, write_files, run):
    files = write_files()
    deadlines = {end["day"]: end["keys"] for end in run("forecast", *files, day=BEFORE_END)["losses"]}
    assert deadlines == {REGULAR_END: ["db2"], WAIVED_UNTIL: ["db1", "db3", "db4"]}
    run("plan", *files, "-o", str(tmp_path / "plan.csv"))
    due = {host: row["due"] for host, row in read_table(tmp_path / "plan.csv").items()}
    assert due == {"db1": WAIVED_UNTIL, "db2": AFTER_END, "db3": AFTER_END, "db4": WAIVED_UNTIL, "db5": ""}


def test_a_normalised_inventory_keeps_its_waivers_until_they_end(tmp_path, write_files, run):
    servers, waivers = write_files(deployments=["DB1"])
    kept = str(tmp_path / "kept.parquet")
    assert main(["fleet", "normalise", servers, waivers, "-o", kept]) == 0
    expected = run("check", servers, waivers)["answers"]
    assert run("check", kept)["answers"] == run("check", kept, waivers)["answers"] == expected != run("check", servers)["answers"]
    assert run("check", kept, servers)["answers"]["by_group"] == expected["by_group"]
    assert run("explain", kept, "db1")["answer"]["until"] == WAIVED_UNTIL
    assert main(["fleet", "diff", kept, "--as-of", f"{AFTER_END}..{AFTER_WAIVER}", "--fail-on", "act-now"]) == 10


@pytest.mark.parametrize(
    "flaw", [{"until": "2027-10-20+00:00"}, {"clause_digest": "abcdef012345"}, {"issuer": "suse"}, {"deployments": ["gone"]}]
)
def test_a_waiver_that_does_not_count_is_named_once_and_changes_nothing(write_files, run, flaw):
    servers, waivers = write_files(**flaw)
    report = run("check", servers, waivers)
    assert report["answers"] == run("check", servers)["answers"]
    assert [(term["kind"], term["words"], term["line"]) for term in report["terms"]] == [("waiver", "letter 7", 2)]


def test_waivers_are_refused_where_nothing_would_read_them(write_files):
    servers, waivers = write_files()
    assert main(["fleet", "check", waivers]) == 2
    assert main(["fleet", "check", servers, waivers, "--document", "kb810986"]) == 2
    assert main(["fleet", "diff", servers, waivers]) == 2
    assert main(["fleet", "check", servers, waivers, "--report", waivers]) == 2
