"""`check --report-wrong` writes an anonymised file that reproduces the answer."""

from pathlib import Path

DAYS = ("--as-of", "2026-12-18", "--known", "2026-12-18")
NAMES = ("fabrikam", "berlin", "dbsrv", "payroll")
CLUSTER = """
deployment: Payroll of Fabrikam
cluster: {name: berlin-db, service: Pacemaker, stonith: off}
nodes:
  - {name: dbsrv1.fabrikam.example, os: RHEL 9.6, virtual: no}
  - {name: dbsrv2.fabrikam.example, os: RHEL 8.10, virtual: no}
"""


def test_the_file_gives_the_same_answer_and_contains_no_names(command, tmp_path):
    """It names no machine, domain, cluster or customer, and `check` gives the same answer from the remaining facts."""
    (tmp_path / "mine.yaml").write_text(CLUSTER)
    before = command("check", "mine.yaml", "--report-wrong", "wrong.yaml", "--quiet", *DAYS, cwd=tmp_path)
    text = (tmp_path / "wrong.yaml").read_text()
    after = command("check", "wrong.yaml", "--quiet", *DAYS, cwd=tmp_path)

    assert [name for name in NAMES if name in text.casefold()] == []
    assert "without names, to wrong.yaml" in before.stderr
    assert (after.returncode, after.stdout.partition(": ")[2]) == (before.returncode, before.stdout.partition(": ")[2])
    assert after.stdout.partition(": ")[2].strip() in text


def test_the_file_has_the_programs_that_have_dates(command, tmp_path):
    (tmp_path / "mine.yaml").write_text("os: Windows Server 2022\nsoftware: [SQL Server 2022, Tomcat 8.5, MySQL 5.7, Payroll 3]\n")
    before = command("check", "mine.yaml", "--report-wrong", "wrong.yaml", "--quiet", *DAYS, cwd=tmp_path)
    after = command("check", "wrong.yaml", "--quiet", *DAYS, cwd=tmp_path)

    text = (tmp_path / "wrong.yaml").read_text()
    assert "Apache Tomcat 8.5" in text and "MySQL 5.7" in text and "payroll" not in text.casefold()
    assert (after.returncode, after.stdout.partition(": ")[2]) == (before.returncode, before.stdout.partition(": ")[2])


def test_evidence_gives_a_file_that_can_be_run(command, tmp_path):
    """The file written from a whole bundle is anonymised and gives the same answer when it is checked."""
    bundle = Path(__file__).parents[2] / "examples" / "contoso-mail"
    wrong = tmp_path / "wrong.yaml"
    runs = [
        command("check", path, *more, "--quiet", "--as-of", "2009-06-30")
        for path, more in ((bundle, ("--report-wrong", wrong)), (wrong, ()))
    ]

    assert runs[0].stdout.partition(": ")[2] == runs[1].stdout.partition(": ")[2] != ""
    assert "contoso" not in wrong.read_text().casefold()
