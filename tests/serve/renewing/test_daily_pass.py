"""The daily pass matches a full evaluation, although it evaluates only what is due."""

import random
from datetime import datetime

import pytest
import time_machine

from running_console import EXAMPLES
from stored_deployments import add_reading, counted_judgements, renewal_of
from supportable.advisor import Advisor
from supportable.evidence.plain_values import deployment_from
from supportable.evidence.read import Reading, read_evidence
from supportable.evidence.waiver import Ending, Waiver
from supportable.facts.fact import Source
from supportable.serve import clock
from supportable.serve.renewing import deployment_answers
from supportable.serve.storage import events, selection
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.knowledge import StoredEvidence, evidence_from_json, evidence_to_json
from supportable.serve.storage.selection import Selection
from supportable.serve.storage.summaries import summary_of

pytestmark = pytest.mark.system("long sessions with a console")


def cluster(name, system, service, *, nodes=("first", "second"), domains=("a.example",) * 2, node=None, **more):
    items = [
        {"name": f"{name}-{host}", "domain": domain, **(node or {}), "os": system} for host, domain in zip(nodes, domains, strict=True)
    ]
    facts = {"nodes": items, "cluster": {"service": service, "name": f"{name}-cluster"}, **more}
    return Reading(deployment_from(facts, name=name), (), ())


def sql(name, release, windows, **more):
    return cluster(name, {"release": f"Windows Server {windows}"}, "mscs", workload={"release": f"SQL Server {release}"}, **more)


def noon(day):
    return datetime.fromisoformat(f"{day}T12").astimezone().timestamp()


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


def prepared(tmp_path, advisor, readings):
    folder = Folder(tmp_path)
    upgrade(folder.database)
    with open_database(folder.database) as database:
        for name, reading in readings.items():
            add_reading(database, name, reading)
        database.commit()
    return folder, renewal_of(folder, advisor)


def stored(folder):
    with open_database(folder.database) as database:
        return {system.name: (system.day, system.summary) for system in selection.list_systems(database, Selection())}


def judged(advisor, readings):
    found = {}
    for name, reading in readings.items():
        answer, judgement, *_ = advisor.check(evidence_from_json(evidence_to_json(StoredEvidence(reading))).reading)
        found[name] = (clock.today(), summary_of(answer, judgement.deployment, deployment_answers.endings_of(judgement)))
    return found


def waived(advisor):
    """Return a cluster with fencing disabled, and waivers for it that begin and end in the middle of a day."""
    reading = read_evidence([EXAMPLES / "file-server" / "today.yaml"])
    failed = [finding for verdict in advisor.check(reading).judgement.verdicts for finding in verdict.failed]
    ending, blank = Ending("2027-02-19", "2027-02-20T20:00:00Z"), dict.fromkeys(Waiver._fields, "")
    common = {**blank, "granted": "2027-02-02", "ending": ending, "deployments": (), "source": Source("waiver.yaml")}
    waivers = [Waiver(**common)._replace(issuer=f.pack.issuer, clause=f.clause.id, clause_digest=f.clause.digest) for f in failed]
    return reading._replace(waivers=tuple(waivers))


def contracted():
    """A deployment with a support contract that ends."""
    facts = {"workload": {"release": "SQL Server 2022"}, "contracts": [{"name": "c", "party": "support-provider", "until": "2027-02-02"}]}
    return Reading(deployment_from(facts), (), ())


def test_evaluating_only_what_is_due_matches_a_full_evaluation(tmp_path, advisor):
    """This is checked on consecutive dates around ends of support and waiver expiries, and on random dates over three years."""
    readings = {
        "windows": sql("windows", 2019, 2016),
        "sql": sql("sql", 2017, 2022, node={"virtual": True, "hypervisor": "vmware", "hypervisor_version": "8.0"}),
        "host": sql("host", 2022, 2022, node={"hypervisor": "hyper-v", "hypervisor_version": "2016"}),
        "minor": cluster("minor", {"release": "RHEL 9", "minor_release": 8}, "pacemaker"),
        "suse": cluster("suse", {"release": "SLES 15", "service_pack": 7}, "pacemaker"),
        "waived": waived(advisor),
        "contract": contracted(),
        "exchange": read_evidence([EXAMPLES / "exchange" / "dag.yaml"]),
        "vague": Reading(deployment_from({"workload": {"release": "SQL Server 2017"}}), (), ()),
    }
    days = ["2026-12-30", "2026-12-31", "2027-01-01", "2027-01-12", "2027-01-13", "2027-01-14"]
    days += [f"2027-02-{day:02}" for day in (1, 2, 3, 20, 21, 22)]
    days += [clock.add_days("2027-03-01", offset) for offset in sorted(random.Random(40).sample(range(1000), 6))]
    folder, renewal = prepared(tmp_path, advisor, readings)
    checks, changed, before = {}, set(), {}
    for day in days:
        with time_machine.travel(noon(day)), counted_judgements() as counted:
            renewal.check()
            checks[day], now = len(counted), stored(folder)
            assert now == judged(advisor, readings), day
        changed |= {(name, day) for name in before if before[name][1] != now[name][1]}
        before = now

    assert {("windows", "2027-01-13"), ("waived", "2027-02-02"), ("waived", "2027-02-21")} <= changed
    assert {name for name, _ in changed} >= set(readings) - {"contract"}
    assert ("host", "2027-01-13") in changed and checks["2027-01-13"] < len(readings)
    # A fix that names a route is chosen anew each day: that of `exchange`, and from 13 January those of `windows` and `host`.
    assert checks["2026-12-31"] == 1
    # On 14 January, the last 30 days of the standard updates of RHEL 9.8 begin.
    assert checks["2027-01-14"] == checks["2027-02-02"] == checks["2027-02-03"] == 3 + 1


def test_an_unchanged_answer_is_not_confirmed_for_evidence_that_arrived_meanwhile(tmp_path, advisor, monkeypatch):
    """If a reading is stored while the pass evaluates the previous one, the deployment stays due."""
    folder, renewal = prepared(tmp_path, advisor, {"db": sql("db", 2022, 2022)})
    renewal.check()
    newer, confirm = sql("db", 2019, 2012), deployment_answers.confirm_answer

    def after_a_new_reading(database, *arguments, **options):
        add_reading(database, "db", newer, number=2)
        return confirm(database, *arguments, **options)

    with open_database(folder.database) as database:
        database.write("UPDATE sources SET policy = 'earlier'")
        database.commit()
    with monkeypatch.context() as patched:
        patched.setattr(deployment_answers, "confirm_answer", after_a_new_reading)
        renewal.check()
    renewal.check()

    assert stored(folder) == judged(advisor, {"db": newer})


def test_one_nodes_end_of_support_counts_regardless_of_the_others(tmp_path, advisor):
    """A cluster gets its reminder although a node has not reported yet, or the list of nodes is incomplete."""
    reported = {"name": "first", "os": {"release": "RHEL 9"}}
    lists = {"silent": [reported, {"name": "second"}], "partial": {"partial": True, "items": [reported]}, "none": [{"name": "second"}]}
    facts = {name: deployment_from({"nodes": nodes, "cluster": {"service": "pacemaker"}}) for name, nodes in lists.items()}
    folder, renewal = prepared(tmp_path, advisor, {name: Reading(deployment, (), ()) for name, deployment in facts.items()})

    with time_machine.travel(noon("2032-05-01")):
        renewal.check()

    with open_database(folder.database) as database:
        reminders = {event.name: event.details["date"] for _, event, _ in events.at_stage(database, events.READY)}
    assert reminders == {"silent": "2032-05-31", "partial": "2032-05-31"}


def test_a_pass_is_one_run_and_a_broken_deployment_does_not_stop_it(tmp_path, advisor, monkeypatch, caplog):
    """The events of all batches are released together, and the broken deployment is reported."""
    monkeypatch.setattr(deployment_answers, "BATCH", 2)
    folder, renewal = prepared(tmp_path, advisor, {f"db{number}": sql(f"db{number}", 2019, 2016) for number in range(5)})
    with open_database(folder.database) as database:
        for day in ("2027-01-12", "2027-01-13"):
            with time_machine.travel(noon(day)):
                renewal.check()
            database.write("UPDATE readings SET known = '{}' WHERE deployment = 'db0'")
            database.commit()

        assert [tuple(row) for row in database.rows("SELECT cause, count(*), count(DISTINCT run) FROM changes GROUP BY 1")] == [
            ("day", 4, 1)
        ]
        assert [row[0] for row in database.rows("SELECT DISTINCT stage FROM outbox_events")] == ["ready"]
    assert [found.problems[0].message for found in renewal.pending()] == ["`db0`: internal error"]
    assert "'db0' could not be checked" in caplog.text
