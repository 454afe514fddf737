"""What a fleet skips or shares to save time changes no result."""

import itertools
import subprocess
import sys

import pytest

from shipped import CACHE
from supportable.answer import assessment
from supportable.fleet import judging
from supportable.fleet.planning import make, processes
from supportable.fleet.planning.configuration_plans import plan_configuration
from supportable.fleet.rows.answers import RowAnswerer
from supportable.fleet.rows.normal_form import DOUBTS, deployment_with_doubts, program_mark
from supportable.plan.make import Planning
from supportable.plan.stages.request import Request
from supportable.policy.engine.compile import _CodeWriter, compile_pack
from supportable.policy.engine.topics import compiled_with_topics
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery

DAY = "2027-01-05"
QUESTION = PolicyQuery(as_of=DAY, known=DAY, cache=CACHE)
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


def make_row(system, *programs):
    nodes = [{"name": None, "nodes.os.release": system}]
    row = {"key": "a", "workload.product": "sql-server", "workload.release": "sql-server-2019", "nodes": nodes, "nodes|complete": True}
    return row | {DOUBTS: " ".join(program_mark(name, column="Software") for name in programs)}


def test_an_answer_does_not_depend_on_the_programs_of_earlier_rows():
    programs = ["Tomcat 8.5", "Acme 3", "PostgreSQL 12", "SQL Server 2014", "FortiOS 7.2"]
    pairs = list(itertools.combinations(programs, 2))
    rows = [make_row(system, *pair) for system in ("windows-server-2016", "rhel-9") for pair in pairs]
    packs = compiled_packs(QUESTION)

    assert RowAnswerer(packs, DAY).answers(rows) == RowAnswerer(packs, DAY).answers(rows[::-1])[::-1]


def test_machines_that_differ_only_in_programs_run_the_rules_once(monkeypatch):
    runs, evaluate = [], assessment.evaluate
    monkeypatch.setattr(assessment, "evaluate", lambda normalised: runs.append(1) or evaluate(normalised))
    rows = [make_row("windows-server-2022", "PostgreSQL 17", f"Acme {number}") for number in range(9)]

    answers = RowAnswerer(compiled_packs(QUESTION), DAY).answers(rows)

    assert len(runs) == 2  # For SQL Server, and for PostgreSQL.
    assert [answer.typed_words.undated_software for answer in answers] == [(f"Acme {number}",) for number in range(9)]


def test_machines_that_differ_only_in_programs_share_the_main_plan():
    first, second = (deployment_with_doubts(make_row("windows-server-2016", name)) for name in ("Tomcat 8.5", "Node.js 16"))
    planning = Planning(Request(), QUESTION)

    plans = [plan_configuration(planning, deployment) for deployment in (first, second)]

    assert len(planning.main_plans) == 1
    assert plans[0] != plans[1] == plan_configuration(Planning(Request(), QUESTION), second)


def test_an_appliance_shares_nothing_with_a_machine_that_has_no_operating_system():
    bare = {"key": "a", "nodes": [{"name": None, "nodes.os.release|absent": True}], "nodes|complete": True}
    rows = [bare | {DOUBTS: program_mark(name)} for name in ("FortiOS 7.6", "Tomcat 11")]
    packs = compiled_packs(QUESTION)

    assert RowAnswerer(packs, DAY).answers(rows) == [RowAnswerer(packs, DAY).answers([row])[0] for row in rows]


@pytest.mark.parametrize(("storage", "topics"), [("", set()), ("iSCSI", {"uses.iscsi"})])
def test_plans_leave_out_the_rules_on_topics_that_no_system_uses(tmp_path, monkeypatch, storage, topics):
    planned_with = []

    def record_topics(planning, *arguments):
        planned_with.append(set(planning.topics))
        return plan_configuration(planning, *arguments)

    monkeypatch.setattr(processes, "plan_configuration", record_topics)
    (tmp_path / "a.csv").write_text(f"Host,OS,Application,Storage\na,Windows Server 2016,SQL Server 2017,{storage}\n")
    question = judging.FleetQuestion(str(tmp_path / "a.csv"), as_of=DAY, known=DAY)
    make.plan_fleet(question, Request(), None, lambda _: None, CACHE)

    assert planned_with == [topics]


def test_a_pack_with_topics_is_compiled_only_when_it_runs(monkeypatch):
    packs, compiled_ids, write = compiled_packs(QUESTION), [], _CodeWriter.write
    monkeypatch.setattr(_CodeWriter, "write", lambda writer: compiled_ids.append(id(writer)) or write(writer))
    changed = next(new for old, new in zip(packs, compiled_with_topics(packs, {"uses.nfs"}), strict=True) if new is not old)
    assert not compiled_ids

    outcomes = [changed.run({}, {}) for _ in range(2)]

    assert len(compiled_ids) == 1
    assert outcomes == [compile_pack(changed.pack).run({}, {})] * 2
