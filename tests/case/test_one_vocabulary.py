"""The table, the command and the class `Case` have the same words, store and rulings."""

import json
import re
import runpy
from datetime import UTC, datetime
from pathlib import Path

import pytest

from supportable import Advisor, Case, SupportableError
from supportable.ask.demands.kinds import Demand
from supportable.case.duties.actions import ACT_BY_DEMAND

ROOT = Path(__file__).parents[2]
SYSTEM, DAY = "Exchange SE with SIOS LifeKeeper", "2026-12-28"


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


@pytest.fixture
def case(advisor, typed):
    return Case.open(advisor, SYSTEM, "No mail", related="yes", name="c", as_of=DAY)


def unwrapped(text: str) -> str:
    return " ".join(text.split())


@pytest.mark.system("a long scenario of cases")
def test_each_word_of_the_table_records_its_action(case, typed):
    assert set(ACT_BY_DEMAND) == set(Demand)
    for row in case.advise().rulings:
        recorded = json.loads(typed(f"case act c microsoft {row.demand} --format json").stdout)

        assert f'"{row.act}"' in json.dumps(recorded["event"])
        assert bool(recorded["objections"]) == (row.allowed in ("no", "depends"))
    assert "one of remove, remove-before-help," in unwrapped(typed("case act c microsoft x").stderr)


def test_a_new_case_has_the_rulings_of_its_system(advisor, case):
    table, expected = case.advise(), advisor.list_rulings(SYSTEM, as_of=DAY)

    assert [row._replace(text="") for row in table.rulings] == [row._replace(text="") for row in expected.rulings]
    assert table.notes == expected.notes


@pytest.mark.system("a long scenario of cases")
def test_the_command_and_the_class_continue_each_others_case(advisor, typed):
    typed(f"case open '{SYSTEM}' --name c --issue 'No mail' --related yes --as-of {DAY}")
    case = Case(advisor, "c")
    case.record("effort", "Restart", outcome="not-resolved", at=datetime(2026, 12, 1, tzinfo=UTC))
    assert "remove Not yet: the record does not show that there is a reasonable basis" in unwrapped(typed("case advise c").stdout)
    typed("case record c attribution suspected --basis traces")

    assert case.next_step().command == "supportable case act c support-provider remove"
    assert case.letter("removal") == typed("case letter c --kind removal").stdout
    assert "remove Yes: it may have to request" in unwrapped(typed("case advise c").stdout)
    assert typed("case verify c").returncode == 0


def test_the_class_uses_the_store_of_the_settings_file(advisor, typed, tmp_path):
    (tmp_path / "config.toml").write_text('store = "team.sqlite"')
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SUPPORTABLE_CONFIG", "config.toml")
        patch.delenv("SUPPORTABLE_STORE")
        Case.open(advisor, SYSTEM, "No mail", name="c", as_of=DAY)

    assert typed("case verify c --store team.sqlite").returncode == 0


def test_a_demand_whose_conditions_are_ruled_out_gets_a_no_but_is_no_breach(case):
    case.record("attribution", "unrelated")

    assert case.may("remove") == "no" and case.act("microsoft", "remove").objections[0].startswith("not shown to be allowed")


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("entry", "missing"),
    [
        ("record c reproduction not-appeared", "supportable case trial c LAB"),
        ("record c attribution suspected --basis traces", "does not show that less drastic efforts"),
        ("record c grounds efforts-failed", "does not show that there is a reasonable basis"),
        ("act c customer decline-removal", "does not show that less drastic efforts"),
    ],
)
def test_an_entry_that_is_not_enough_says_what_is_missing(case, typed, entry, missing):
    case.act("microsoft", "remove")
    _, _, reply = unwrapped(typed(f"case {entry}").stdout).partition("this does not yet allow Microsoft to")

    assert missing in reply.partition("next step")[0]


@pytest.mark.system("a long scenario of cases")
def test_each_way_to_say_not_reproduced_allows_the_referral_or_says_why_not(case):
    assert "trial(" in case.record("reproduction", "not-appeared").missing[-1]
    assert "Which operating system" in case.trial("Exchange SE DAG", "not-appeared").missing[-1]
    assert case.act("microsoft", "refer").objections
    assert not case.record("grounds", "not-reproduced").missing and case.may("refer")


def test_an_error_names_the_way_on(case, typed):
    assert "attribution shown" in unwrapped(typed("case record c grounds believed").stderr)
    assert "case act c microsoft refer" in unwrapped(typed("case advise c --demand refer --open").stderr)
    assert "neither a file nor a case" in typed("case advise d").stderr
    with pytest.raises(SupportableError, match="due once it is recorded"):
        case.letter("referral")


@pytest.mark.system("a long scenario of cases")
def test_the_example_is_the_documented_program_and_ends_in_a_referral(typed, capsys):
    example = ROOT / "examples" / "support_case.py"
    lines = example.read_text().splitlines()
    runpy.run_path(str(example))

    answers = [re.split("[?:] ", line)[1] for line in capsys.readouterr().out.splitlines()[:3]]
    assert answers == [line.partition("# ")[2] for line in lines if "# " in line]
    assert len(lines) <= 15 and "\n".join(lines[2:]) in (ROOT / "docs/programs/library.md").read_text()
    assert "closed: referred" in typed("case list").stdout
