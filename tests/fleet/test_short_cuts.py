"""What a fleet skips or shares to save time changes no result."""

import subprocess
import sys

import pytest

from shipped import CACHE
from supportable.fleet import judging

DAY = "2027-01-05"
ENDED = "Host,OS,Application\na,Windows Server 2008 R2,SQL Server 2012\nb,RHEL 9,Tomcat 8.5; Acme 3\nc,RHEL 9,PostgreSQL 17\n"
CURRENT = "Host,OS\na,Windows Server 2025\n"


@pytest.fixture
def check(tmp_path):
    def check_text(text, **options):
        (tmp_path / "a.csv").write_text(text)
        question = judging.FleetQuestion(str(tmp_path / "a.csv"), as_of=DAY, known=DAY, searches=0, alone=False, **options)
        return judging.check_fleet(question, None, lambda _: None, CACHE)

    return check_text


@pytest.mark.parametrize(("text", "has_levels"), [(ENDED, False), (CURRENT, True)], ids=["ended", "current"])
def test_the_short_report_has_levels_only_if_its_exit_code_needs_them(check, text, has_levels):
    short, whole = check(text, shows_levels=False, names_releases=False), check(text)

    assert bool(short.issuers) == has_levels
    assert short.standing == whole.standing
    assert judging.render(short, "text", 80) == judging.render(whole, "text", 80)


def test_json_is_the_same_without_fixes_and_rows(check):
    assert judging.render(check(ENDED, names_releases=False), "json", 80) == judging.render(check(ENDED), "json", 80)


@pytest.mark.system("needs a new process")
def test_the_command_does_not_load_pandas(tmp_path):
    (tmp_path / "a.csv").write_text(ENDED)
    program = "import sys; from supportable.cli import main; main(['fleet', 'check', 'a.csv']); print('pandas' in sys.modules)"
    done = subprocess.run([sys.executable, "-c", program], cwd=tmp_path, capture_output=True, text=True, check=True)

    assert "3 systems" in done.stdout and done.stdout.endswith("False\n")
