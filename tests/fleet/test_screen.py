"""The screens of the fleet commands lead with what matters, and say each thing once."""

import pytest
from openpyxl import load_workbook

pytestmark = pytest.mark.system("judges fleets by all packs")

DAY = "2027-01-04"
MACHINES = """\
Server,Owner,Operating system,Software,Status
app1,Finance,Windows Server 2022,Quillbook 8; Tomcat 8.5,In use
app2,Finance,Windows Server 2022,Quillbook 8; SQL Server 2022,In use
sql1,Finance,Windows Server 2016,SQL Server 2019,In use
shop,Sales,Ubuntu 24.04,nginx 1.24,In use
dc1,IT,Windows Server 2025,Active Directory; DNS,In use
old,IT,Windows Server 2008 R2,,Retired
"""


@pytest.fixture
def run(command, tmp_path, monkeypatch):
    """Return a function that runs a command beside `machines.csv` and `one.yaml`, and returns what it printed."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "machines.csv").write_text(MACHINES)
    (tmp_path / "one.csv").write_text("Server,Operating system\ndc1,Windows Server 2016\n")
    (tmp_path / "one.yaml").write_text("name: one\nos: Windows Server 2016\n")
    return lambda line, day=DAY: command(*line.split(), "--as-of", day).stdout


@pytest.mark.parametrize(
    "line",
    [
        "check one.yaml --format markdown",
        "plan one.yaml",
        "timeline one.yaml",
        "fleet check one.csv",
        "fleet check one.csv --format html",
        "fleet plan one.csv",
        "fleet forecast one.csv",
        "fleet forecast one.csv --format html",
        "fleet diff one.csv machines.csv --full",
        "fleet diff one.csv machines.csv --format html",
    ],
)
def test_only_a_cutoff_that_the_user_gave_is_named(run, line):
    assert "ignoring documents" not in " ".join(run(line, "2025-03-01").split())
    assert "ignoring documents later than 1 June 2026" in " ".join(run(f"{line} --known 2026-06-01", "2025-03-01").split())


def test_six_machines_have_at_most_ten_lines_beside_their_rows(run):
    above, table, below = run("fleet check machines.csv").split("\n\n", 2)
    lines = [line for line in f"{above}\n{below}".splitlines() if line]
    assert len(lines) <= 10 and max(map(len, lines)) <= 80
    assert lines[1] == "Act now: 2. Ends soon: 1. Unknown: 2 (software without dates: 1). Fine: 1."
    assert "No dates for Quillbook 8\n" in table and "Ubuntu" not in table and "More information" not in table
    assert "`Owner` as owner" in " ".join(below.split()) and "fleet init" not in below and "End dates last updated" in below


def test_advice_on_the_mapping_follows_a_cell_that_needs_it(run, tmp_path):
    (tmp_path / "odd.csv").write_text("Cluster,Host,OS,Nodes\nc,a,RHEL 9,2\nc,b,RHEL 9,2\nd,x,,1\n")
    screen = " ".join(run("fleet check odd.csv").split())
    assert "`Nodes` as number of nodes" in screen and "fleet init odd.csv" in screen


@pytest.mark.parametrize("line", ["check machines.csv", "forecast one.csv", "diff one.csv machines.csv"])
def test_the_strict_tables_stand_in_only_for_missing_answers(run, line):
    full = run(f"fleet {line} --full")
    assert "By vendor" not in full and "Inventory data quality" in full and "End dates last updated" in full
    assert "By vendor" in run(f"fleet {line} --full --different 0")


@pytest.mark.parametrize(
    ("line", "files"),
    [
        ("check one.csv --report r.html --answers a.xlsx -o t.csv", ["r.html", "t.csv", "a.xlsx"]),
        ("check one.csv --answers a.xlsx", ["a.xlsx"]),
        ("plan one.csv --report r.html -o a.xlsx", ["r.html", "a.xlsx"]),
        ("plan one.csv -o a.xlsx", ["a.xlsx"]),
        ("forecast one.csv -o r.ics", ["r.ics"]),
        ("diff machines.csv one.csv -o r.html", ["r.html"]),
    ],
)
def test_the_counts_are_printed_once_and_every_file_is_named(run, line, files):
    screen = run(f"fleet {line}")
    assert screen.count("Ends soon: 1") == 1
    assert screen.endswith("".join(f"{file}: written\n" for file in files))


def test_a_workbook_after_o_is_that_of_the_answers(run):
    """`fleet plan -o plan.xlsx` writes a workbook too."""
    assert "short.xlsx: written" in run("fleet check one.csv -o short.xlsx")
    run("fleet check one.csv --answers long.xlsx")

    short, long = ({sheet.title: list(sheet.values) for sheet in load_workbook(name)} for name in ("short.xlsx", "long.xlsx"))
    assert short == long
