"""A pack that `policy import-dates` of 2fe42dba made from a table and two files of endoflife.date keeps its effect."""

from pathlib import Path

import pytest

from supportable import Advisor
from supportable.facts.catalogue import Scope

STORED = Path(__file__).parent / "2fe42dba"
DAY = "2027-01-05"
WINDOWS = "Windows Server 2022"

pytestmark = pytest.mark.system("compiles a pack")


@pytest.fixture(scope="module")
def advisor():
    return Scope().run(lambda: Advisor(packs=[STORED / "own-dates"]))


@pytest.mark.parametrize(
    ("system", "software", "group", "said"),
    [
        (WINDOWS, "Quillbook 7", "act-now", "31 March 2025"),
        (WINDOWS, "Ledgerline R2024", "ends-soon", "Ledgerline R2024"),
        # As before, the rule does not say on which systems its products run.
        (WINDOWS, "Quillbook 8.4", "unknown", "Is Quillbook 8 supported on"),
        (WINDOWS, "Tomcat 8.5", "unknown", "vendor supports Apache Tomcat 8.5"),
        # The user's dates outrank ours, under every name, and also those of a distribution.
        (WINDOWS, "Apache Tomcat 8.5 Tomcat8 (remove only)", "fine", "31 December 2029"),
        ("RHEL 8", "PHP 7.4.33 (Red Hat's package)", "act-now", "30 June 2026"),
        ("FortiOS 7.2.11", None, "fine", "31 January 2030"),
        # Ours stay for the releases that the table lacks.
        (WINDOWS, "Tomcat 7.0.109", "act-now", "31 March 2021"),
        ("FortiOS 6.4.1", None, "act-now", "30 September 2024"),
        (WINDOWS, "Tomcat 99", "unknown", "no end date in ours.csv"),
        (WINDOWS, "Quillbook 6", "unknown", "no end date in ours.csv"),
        # A catch-all row vouches for nothing that is older than an ended release.
        (WINDOWS, "Jenkins 2.289.3", "act-now", "Jenkins 2.289 has ended"),
        (WINDOWS, "Quillbook 8.1", "unknown", "no end date in ours.csv"),
    ],
)
def test_its_dates_count(advisor, system, software, group, said):
    answer = advisor.check({"os": system, "cluster": "none"} | ({"application": software} if software else {}), as_of=DAY).answer

    assert answer.group == group and said in f"{answer.headline} {[row.product for row in answer.stack]} {answer.ends}"


def test_its_waiver_still_applies(command, tmp_path):
    (tmp_path / "erp.yaml").write_text(f"os: {WINDOWS}\napplication: Quillbook 7\ncluster: none\n")
    run = command("check", tmp_path / "erp.yaml", STORED / "own-dates-waiver.yaml", "--pack", STORED / "own-dates", "--as-of", DAY)

    assert "waiver" in run.stdout and "Not supported" not in run.stdout and "review" not in run.stdout
