"""Nodes move, clusters form and dissolve, owners are renamed and columns are emptied, in any order.

After each step, every answer is that of `check` for the system's sources. Nothing in the inventory is ever repaired, so no message about
it may call a problem resolved. Once all nodes have reported, the systems are the real clusters.
"""

import json
import tempfile
from contextlib import ExitStack
from itertools import count
from pathlib import Path

import pytest
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test

from console_in_process import advisor
from moving_nodes import HEADER, inventory, site_in
from supportable.evidence.read import read_files

pytestmark = pytest.mark.system("long sessions with a console")

NODES = ("a", "b", "c", "d", "e")
ROWS = {"post": ("Windows Server 2019", "WSFC", "Exchange 2016"), "crm": ("Windows Server 2008 R2", "WSFC", "SQL Server 2012")}
nodes = st.sampled_from(NODES)


class Moves(RuleBasedStateMachine):
    def __init__(self):
        super().__init__()
        self.stack = ExitStack()
        self.site = self.stack.enter_context(site_in(Path(self.stack.enter_context(tempfile.TemporaryDirectory()))))
        self.console, self.new_names = self.site.console, (f"ash{number}" for number in count())
        self.cluster_of = dict(zip(NODES, ("oak", "oak", "oak", "elm", "elm"), strict=True))
        self.accepted, self.owner, self.emptied = {}, "Mail", ""
        self.export()
        self.console.post(f"/systems/{self.console.systems(name='post')[0]['id']}/deployment")
        for node in NODES:
            self.report(node)

    def teardown(self):
        self.stack.close()

    def members(self, node):
        return [other for other in NODES if self.cluster_of[other] == self.cluster_of[node] != ""]

    def waiting(self):
        return {refused["node"]: system for system in self.console.systems(owner="Red") for refused in self.site.sources(system)["refused"]}

    def note_accepted(self):
        waiting = self.waiting()
        self.accepted |= {node: data for node, data in self.site.sent.items() if node not in waiting}

    @rule(node=nodes)
    def report(self, node):
        before, cluster = self.console.systems(), self.cluster_of[node]
        if self.site.report(node, cluster, " ".join(self.members(node)), fencing=cluster != "oak") is None:
            assert self.console.systems() == before
        self.note_accepted()

    @rule(node=nodes, to=nodes)
    def move(self, node, to):
        self.cluster_of[node] = self.cluster_of[to]
        self.report(node)

    @rule(members=st.lists(nodes, min_size=2, max_size=3, unique=True))
    def form(self, members):
        self.cluster_of |= dict.fromkeys(members, next(self.new_names))
        self.report(members[0])

    @rule(node=nodes, dissolve=st.booleans())
    def rename_or_dissolve(self, node, dissolve):
        self.cluster_of |= dict.fromkeys(self.members(node), "" if dissolve else next(self.new_names))
        self.report(node)

    @rule(order=st.permutations(NODES))
    def two_nights(self, order):
        for node in order * 2:
            self.report(node)
        assert not self.waiting()
        assert self.site.clusters() == sorted({" ".join(self.members(node)) or node for node in NODES})

    @rule(owner=st.sampled_from(("Mail", "Messaging")))
    def rename_owner(self, owner):
        self.owner = owner
        self.export()

    @rule(column=st.sampled_from(("", *HEADER[3:6])))
    def empty_column(self, column):
        self.emptied = column
        self.export()

    def export(self):
        rows = {name: (self.owner, *runs) for name, runs in ROWS.items()}
        self.console.export("cmdb", inventory(rows, emptied=self.emptied), held="confirm")
        for item in self.site.news():
            assert item["owner"] == "Red" or (item.get("change") != "better" and "Resolved" not in str(item)), item

    def file_of_row(self, name):
        system, service, application = ROWS[name]
        runs = {"virtual": False} | ({} if self.emptied == "Operating system" else {"os": system})
        facts = {"cluster": {"name": name} | ({} if self.emptied == "Cluster software" else {"service": service})}
        facts["nodes"] = {"partial": True, "items": [{"name": f"{name}{number}", **runs} for number in (1, 2)]}
        return json.dumps(facts | ({} if self.emptied == "Application" else {"workload": application})).encode()

    @invariant()
    def answers_are_those_of_check(self):
        unknown = {system["id"] for system in self.console.systems(group="unknown")}
        for system in self.console.systems():
            sources = self.site.sources(system)
            files = {node: self.accepted[node] for node in self.site.reporters(system)}
            if any(source["kind"] == "export" for source in sources["sources"]):
                files["row.yaml"] = self.file_of_row(system["name"])
            if not files:
                assert sources["lost_at"] and system["id"] in unknown and system["status"] != "supported", system
                continue
            answer = advisor().check(read_files(files)).answer
            whole = self.console.get(f"/systems/{system['id']}")["answer"]
            assert system["status"] == whole["status"] == answer.status, system
            assert {finding["clause"] for finding in whole["findings"]} == {finding.clause for finding in answer.findings}, system


def test_the_laws_hold_after_every_step(sweep):
    runs = len(sweep.of(range(4), sample=2))
    run_state_machine_as_test(Moves, settings=settings(max_examples=runs, stateful_step_count=12, phases=[Phase.generate]))
