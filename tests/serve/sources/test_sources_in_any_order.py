"""Exports, reports, uploads, corrections, splits, joins and passing days, in any order.

The model keeps what each source last said about fencing and about each node's operating system. It chooses among them by the documented
rules, writes the chosen facts as one deployment file for each source, and has `check` read these together.
"""

import json
import tempfile
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import NamedTuple

import pytest
import time_machine
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test

from console_in_process import advisor, console_in_process
from supportable.evidence.exported_values import values_from
from supportable.evidence.read import read_files
from supportable.serve.notify.settings import SILENT_AFTER_HOURS
from supportable.serve.storage.summaries import STATUSES, listed_status
from team_server import bundle_of, filed_under

pytestmark = pytest.mark.system("long sessions with a console")

OWNERS, NODES, FENCING, MEMBERS = ("Red", "Blue"), ("n1", "n2"), "fencing", "members"
"""Each owner has one cluster, and both use the same host names."""
MAPPING = """mapping: test
rows: node
key: Cluster
labels: [Customer]
columns:
  Server: nodes.name
  OS: {names: operating-systems}
  Software: cluster.service
  Fencing: cluster.fencing_enabled
"""
owners = st.sampled_from(("Red", "Red", "Red", "Blue"))
releases = st.sampled_from(("9.6", "9.6", "7.9"))
fencing = st.sampled_from((True, False, None))
choices = st.integers(0, 5)


def facts_of(fencing, systems):
    """Return what a source says, without what it leaves out."""
    return {MEMBERS: True} | {name: value for name, value in {FENCING: fencing, **systems}.items() if value is not None}


def deployment_file(facts):
    cluster = {"service": "pacemaker"} if MEMBERS in facts else {}
    cluster |= {"fencing_enabled": facts[FENCING]} if FENCING in facts else {}
    nodes = [{"name": node, **({"os": f"RHEL {facts[node]}"} if node in facts else {})} for node in NODES]
    stated = [node for node in nodes if MEMBERS in facts or "os" in node]
    return json.dumps({"cluster": cluster, "nodes": {"partial": MEMBERS not in facts, "items": stated}})


def compared(facts):
    """Return the values that the model is about."""
    nodes = facts.get("nodes", [])
    systems = {node["name"]: node.get("os") for node in (nodes if isinstance(nodes, list) else nodes["items"])}
    return facts.get("cluster", {}).get("fencing_enabled"), systems


def rank(status):
    return list(STATUSES).index(status)


class Listed(NamedTuple):
    """A listed system. `rows` has the id of its row by fleet, and `nodes` those that report to it."""

    id: str
    owner: str
    deployment: str
    status: str
    page: str
    rows: dict
    nodes: tuple

    @property
    def parts(self):
        return {self.id, *self.rows.values(), *((self.owner, node) for node in self.nodes)}


class Sources(RuleBasedStateMachine):
    def __init__(self):
        super().__init__()
        self.stack = ExitStack()
        self.time = self.stack.enter_context(time_machine.travel(datetime(2027, 5, 24, 12, tzinfo=UTC)))
        self.console = self.stack.enter_context(console_in_process(Path(self.stack.enter_context(tempfile.TemporaryDirectory()))))
        self.tokens = {owner: self.console.token("send", owner=owner) for owner in OWNERS}
        self.rows, self.last_rows, self.reports = {}, {}, {}
        self.added, self.replaced = {}, {}
        """What people added to each deployment, and what reports have replaced of that."""
        self.ever_split, self.listed, self.settled, self.told = set(), [], [], {}

    def teardown(self):
        self.stack.close()

    def of(self, owner, choice):
        own = [system for system in self.listed if system.owner == owner]
        return own[choice % len(own)] if own else None

    @initialize(release=releases)
    def first_export(self, release):
        self.export("a", "Red", None, release, present=True)

    @rule(fleet=st.sampled_from("ab"), owner=owners, fencing=fencing, release=releases, present=st.sampled_from((True, True, False)))
    def export(self, fleet, owner, fencing, release, present):
        self.rows.pop((fleet, owner), None)
        if present:
            self.rows[fleet, owner] = new = facts_of(fencing, dict.fromkeys(NODES, release))
            old, self.last_rows[fleet, owner] = self.last_rows.get((fleet, owner), {}), new
            for system in self.listed:
                if system.owner == owner and fleet in system.rows:
                    self.give_way(system.deployment, [name for name in new if old.get(name) != new[name]])
        lines = [
            f"{customer},{customer}-cluster,{node},RHEL {facts[node]},Pacemaker,{facts.get(FENCING, '')}"
            for (name, customer), facts in self.rows.items()
            for node in NODES
            if name == fleet
        ]
        # Other rows keep an export from being empty.
        lines += [f"Other,{fleet}{number},{fleet}{number},RHEL 9.6,," for number in range(2)]
        self.console.export(fleet, "\n".join(["Customer,Cluster,Server,OS,Software,Fencing", *lines]), mapping=MAPPING, held="confirm")
        self.check()

    def give_way(self, deployment, names):
        added = self.added.get(deployment, {})
        return {name: added.pop(name) for name in names if name in added}

    @rule(owner=owners, node=st.sampled_from(NODES), fencing=fencing, release=releases)
    def report(self, owner, node, fencing, release):
        self.time.shift(timedelta(minutes=1))
        facts = facts_of(fencing, {node: release})
        files = {"os-release": f'ID="rhel"\nVERSION_ID="{release}"\n', "cluster.yaml": deployment_file(facts_of(fencing, {}))}
        sent = bundle_of(node, files, datetime.now(UTC))
        self.console.report(self.tokens[owner], sent)
        deployment = filed_under(self.console.address, sent)
        self.reports[owner, node] = (facts, datetime.now(UTC))
        self.replaced.setdefault(deployment, {}).update(self.give_way(deployment, facts))
        self.check()

    @rule(owner=owners, choice=choices, fencing=fencing, release=st.none() | releases)
    def upload(self, owner, choice, fencing, release):
        facts, system = facts_of(fencing, dict.fromkeys(NODES, release)), self.of(owner, choice)
        if system and system.deployment:
            stored = self.console.post(f"/deployments/{system.deployment}/readings", pasted=deployment_file(facts))
            if any(change["after"] == "sources disagree" for change in stored["changes"]):
                assert system.nodes, "only a report disputes an upload"
                self.console.submit(f"/deployments/{system.deployment}/settle", holds="entered")
        else:
            stored = self.console.post("/deployments", pasted=deployment_file(facts), owner=owner)
        self.added.setdefault(stored["id"], {}).update(facts)
        self.check()

    @rule(owner=owners, choice=choices, fencing=st.booleans())
    def correct(self, owner, choice, fencing):
        if system := self.of(owner, choice):
            deployment = self.console.post(f"/systems/{system.id}/deployment")["id"]
            if {facts[FENCING] for facts in self.chosen(system) if FENCING in facts} != {fencing}:
                self.added.setdefault(deployment, {})[FENCING] = fencing
            self.console.post(f"/deployments/{deployment}/readings", field="cluster.fencing_enabled", value="yes" if fencing else "no")
            self.check()

    @rule(owner=owners, choice=choices)
    def split(self, owner, choice):
        system = self.of(owner, choice)
        parts = [*system.rows.values(), *["reports"] * bool(system.nodes)] if system and system.deployment else []
        if len(parts) + bool(system and self.added.get(system.deployment)) > 1:
            self.console.post(f"/systems/{system.id}/split", other=(part := parts[choice % len(parts)]))
            if part == "reports":
                self.added[system.deployment] = self.replaced.get(system.deployment, {}) | self.added.get(system.deployment, {})
            self.ever_split.add(owner)
            self.check()

    @rule(owner=owners, choice=choices)
    def join(self, owner, choice):
        system, row = self.of(owner, choice), self.of(owner, choice + 1)
        if system != row and not row.deployment:
            self.console.post(f"/systems/{system.id}/join", other=row.id)
            self.check()

    @rule(days=st.sampled_from((1, 2, 4)))
    def pass_days(self, days):
        self.time.shift(timedelta(days=days, minutes=1))
        self.console.work()
        self.check()
        self.settle()

    def settle(self):
        """After the settling time, the last announcement of each system that got worse has its status."""
        self.time.shift(timedelta(hours=6))
        self.listen()
        for system in self.listed:
            before = [earlier.status for earlier in self.settled if earlier.parts & system.parts]
            is_worse = all(rank(system.status) < rank(status) for status in before) if before else system.status == "not-supported"
            if is_worse:
                assert system.status in [item["status"] for page in self.pages_of(system) for item in self.told.get(page, [])[-1:]], system
        self.settled, self.told = self.listed, {}
        self.time.shift(timedelta(hours=6))
        assert self.console.announcements() == []
        self.console.work()
        self.check()

    def pages_of(self, system):
        return [system.page, *(f"/systems/{row}" for row in system.rows.values())]

    def listen(self):
        """Nothing is announced twice in a row."""
        for item in self.console.announcements():
            earlier = self.told.setdefault("/" + item["url"].split("/", 3)[3], [])
            assert not earlier or (earlier[-1]["status"], earlier[-1]["explanation"][0]) != (item["status"], item["explanation"][0]), item
            earlier.append(item)

    def chosen(self, system):
        """Return the facts that count of each source of a system."""
        added = self.added.get(system.deployment, {})
        reports = [self.reports[system.owner, node] for node in system.nodes]
        current = {name for facts, at in reports if datetime.now(UTC) - at < timedelta(hours=SILENT_AFTER_HOURS) for name in facts}
        rows = [self.rows.get((fleet, system.owner), {}) for fleet in system.rows]
        live = [facts for facts, _ in reports] + [{name: row[name] for name in row if name not in current - {MEMBERS}} for row in rows]
        return [added, *({name: facts[name] for name in facts if name == MEMBERS or name not in added} for facts in live)]

    def check(self):
        self.listed = [self.checked(system) for owner in OWNERS for system in self.console.systems(owner=owner)]
        deployments = {system.deployment for system in self.listed}
        self.added = {name: facts for name, facts in self.added.items() if name in deployments}
        rows = [(fleet, system.owner) for system in self.listed for fleet in system.rows if (fleet, system.owner) in self.rows]
        assert sorted(rows) == sorted(self.rows)
        assert sorted((system.owner, node) for system in self.listed for node in system.nodes) == sorted(self.reports)
        for owner in set(OWNERS) - self.ever_split:
            assert len(self.console.systems(owner=owner, name="n1")) <= 1
        assert self.console.get("/system-counts")["count"] == len(self.console.systems())
        self.listen()

    def checked(self, listed):
        """Return a system, after comparing its answer with that of `check`."""
        sources, whole = self.console.get(f"/systems/{listed['id']}/sources")["sources"], self.console.get(f"/systems/{listed['id']}")
        rows = {source["name"]: source["id"] for source in sources if source["kind"] == "export"}
        nodes = tuple(source["name"] for source in sources if source["kind"] == "report" and source["seen_at"])
        system = Listed(listed["id"], listed["owner"], listed["deployment"], listed["shown_status"], listed["page"], rows, nodes)
        reading = read_files({f"{number}.yaml": deployment_file(facts).encode() for number, facts in enumerate(self.chosen(system))})
        answer = advisor().check(reading).answer

        assert compared(whole["facts"]) == compared(values_from(reading.deployment)), system
        assert (system.status, whole["answer"]["status"]) == (listed_status(answer), answer.status), system
        assert {problem["text"] for problem in listed["problems"]} == {finding.text for finding in answer.findings}, system
        return system


def test_the_laws_hold_after_every_step(sweep):
    runs = len(sweep.of(range(8), sample=3))
    run_state_machine_as_test(Sources, settings=settings(max_examples=runs, stateful_step_count=20, phases=[Phase.generate]))
