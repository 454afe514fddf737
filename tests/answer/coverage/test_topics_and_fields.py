"""A topic and the field that says the same are one fact: either spelling reaches the rules of both, on every way in."""

from functools import cache
from random import Random

import pyarrow as pa
import pytest
import yaml

from arrow_tables import row_of
from command_runs import json_answer
from sampling import Part
from shipped import CACHE
from supportable import Advisor
from supportable.authoring.commands.work_lists import load_systems
from supportable.errors import PackError
from supportable.evidence.plain_values import deployment_from
from supportable.facts.deployment import Deployment, Item, Listing, deployment_of, derive, values_of
from supportable.facts.derived import is_derived, topics_from
from supportable.facts.fact import ABSENT, Absent, Known, Source
from supportable.facts.field_names import OS_RELEASE
from supportable.facts.fields import FIELDS, TOPICS
from supportable.facts.topic_fields import TopicValue, topic_definitions
from supportable.facts.updating import update_deployment
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.derived import possible_topics, with_derived
from supportable.fleet.rows.answers import RowAnswerer
from supportable.fleet.rows.normal_form import deployment_of_row
from supportable.policy.engine.topics import topics_of, with_unused
from supportable.policy.load import compiled_packs
from supportable.policy.parsing.parse_vocabulary import parse_vocabularies
from supportable.policy.question import PolicyQuery

DAY = "2026-12-27"
ADVISOR = Advisor()
WRITTEN = (Source("cluster.yaml"),)
EXCHANGE = {"workload": "Exchange SE DAG", "os": "Windows Server 2022", "hypervisor": "Hyper-V", "nodes": ["A", "B"]}
RHEL = {"cluster": {"service": "Pacemaker"}, "os": "RHEL 9.6", "virtual": False, "nodes": ["A", "B", "C"]}
SQL = {"workload": "SQL Server 2022 FCI", "cluster": "WSFC", "os": "Windows Server 2022", "nodes": ["A", "B"]}
SNAPSHOTS = "nodes.virtual_machine_snapshots"


def answer_for(facts):
    """Return the answer for plain values."""
    return ADVISOR.check(facts, as_of=DAY).answer


def snapshots(*values):
    """Return the nodes A and B, each with the field of snapshots unless its value is `None`."""
    pairs = zip("AB", values, strict=True)
    return [{"name": name} if value is None else {"name": name, "virtual_machine_snapshots": value} for name, value in pairs]


def stating(deployment: Deployment, values) -> Deployment:
    """Return the stated facts of a deployment with these values, which every node gets if they are about nodes."""

    def facts(own, listing):
        stated = {field: fact for field, fact in own.items() if not is_derived(field, fact)}
        for field, value in values.items():
            if FIELDS[field].listing == listing:
                stated[field] = Absent(WRITTEN) if value is ABSENT else Known(value, WRITTEN)
        return stated

    nodes = deployment.listing("nodes")
    items = tuple(Item(node.name, own, values_of(own)) for node in nodes.items for own in [facts(node.facts, "nodes")])
    return deployment_of(deployment.name, facts(deployment.facts, None), {**deployment.listings, "nodes": nodes._replace(items=items)})


def has(deployment: Deployment, field, value=None):
    """Return whether a deployment or its first node has a value, or any value, for a field."""
    values = {**deployment.values, **deployment.listing("nodes").items[0].values}
    return field in values if value is None else values.get(field) == value


@cache
def typical():
    """The typical systems of today."""
    return [system.deployment for system in load_systems() if not system.day and system.deployment.listing("nodes").items]


def spellings(seed):
    """Yield each topic with `means`, and systems that state it as the topic and as the field: typical, varied and incomplete ones."""
    random = Random(seed)
    switches = [name for name, field in FIELDS.items() if field.kind == "boolean" and field.listing in (None, "nodes")]
    for topic, definition in topic_definitions().items():
        if not definition.means:
            continue
        *scope, (field, value) = definition.means
        free = [system for system in typical() if not has(stating(system, {}), field)]
        within = [system for system in free if all(has(system, *setting) for setting in scope)] or free
        for number, system in enumerate(random.choices(within, k=4)):
            varied = {name: random.random() < 0.5 for name in random.sample(switches, 2 * (number % 2)) if name != field}
            base = stating(system, varied | dict(scope))
            if number == 3 and OS_RELEASE not in (field, *dict(scope)):
                base = base.without([OS_RELEASE])
            amount = random.choice([1, 30, 60])
            pairs = [(amount, amount) if isinstance(value, TopicValue) else (True, value)]
            pairs += [(False, opposite) for _, opposite in definition.values_if_unused if number < 2]
            for of_topic, of_field in pairs:
                yield topic, stating(base, {topic: of_topic}), stating(base, {field: of_field})


def test_a_topic_and_its_field_give_the_same_answer(part):
    """This holds for every topic with `means`, used or not, as fleet rows and, once for each topic, in `check`."""
    answerer = RowAnswerer(compiled_packs(PolicyQuery(as_of=DAY, known=DAY, cache=CACHE)), DAY)
    different, statuses, checked = [], set(), set()
    for topic, by_topic, by_field in part.of(spellings(49), one_in=20):
        one, other = answerer.answers([row_of(by_topic), row_of(by_field)])
        statuses.add(one.status)
        if topic not in checked:
            checked.add(topic)
            assert [answer_for(derive(spelling)).status for spelling in (by_topic, by_field)] == [one.status, other.status], topic
        if (one.status, [found.clause for found in one.findings]) != (other.status, [found.clause for found in other.findings]):
            different.append((topic, by_topic.values, one.headline, other.headline))

    assert different == []
    assert part is Part.SAMPLE or statuses >= {"supported", "not-supported", "not-covered", "limited", "open"}


def test_each_relation_gives_the_other_spelling():
    """A topic gives the values that it means or sets, each case that it includes gives the topic, and deriving again adds nothing."""
    empty = deployment_of("a", {}, {"nodes": Listing((Item("A", {}, {}),), complete=True)})
    for topic, definition in topic_definitions().items():
        own = {"boolean": True, "integer": 3}.get(TOPICS[topic].kind) or next(iter(TOPICS[topic].values), "3")
        stated = derive(stating(empty, {topic: own}))
        assert all(has(stated, field, own if isinstance(value, TopicValue) else value) for field, value in definition.values_if_used), topic
        for case in definition.cases:
            shown = derive(stating(empty, {field: own if isinstance(value, TopicValue) else value for field, value in case}))
            assert shown.values.get(topic) == own, topic
            assert derive(shown).values == shown.values, topic


def test_columns_agree_with_single_deployments():
    """The column engines get the same facts and topics as `check`, also where spellings contradict each other."""
    random, topics = Random(7), [topic for topic in topic_definitions() if TOPICS[topic].kind in ("boolean", "integer")]

    def drawn(definition, listing):
        facts = {}
        for field, value in (*definition.values_if_used, *(setting for case in definition.cases for setting in case)):
            others = {"boolean": [True, False], "integer": [0, 2]}.get(FIELDS[field].kind) or [ABSENT, FIELDS[field].values[0]]
            chosen = random.choice([None, None, *others, *([] if isinstance(value, TopicValue) else [value] * 2)])
            if FIELDS[field].listing == listing and chosen is not None:
                facts[field] = Absent() if chosen is ABSENT else Known(chosen)
        return facts

    def row(number):
        whole, nodes = {}, [{} for _ in range(random.choice([0, 1, 2, 3]))]
        for topic in random.sample(topics, 3):
            whole |= drawn(topic_definitions()[topic], None)
            whole |= random.choice([{}, *({topic: Known(value)} for value in ([True, False] if TOPICS[topic].kind == "boolean" else [5]))])
            for node in nodes:
                node |= drawn(topic_definitions()[topic], "nodes")
        items = tuple(Item(f"n{place}", own, values_of(own)) for place, own in enumerate(nodes))
        return row_of(deployment_of(f"d{number}", whole, {"nodes": Listing(items, complete=True)}))

    def values(deployment):
        return deployment.values, [node.values for node in deployment.listing("nodes").items]

    batch = pa.RecordBatch.from_pylist([row(number) for number in range(300)], schema_of(topics=topics))
    possible = possible_topics(batch.schema)
    expected = [with_unused(derive(deployment_of_row(row)), possible) for row in batch.to_pylist()]
    found = [deployment_of_row(row) for row in with_derived(batch).to_pylist()]

    assert [
        (one.name, values(one), values(other)) for one, other in zip(found, expected, strict=True) if values(one) != values(other)
    ] == []
    assert sum(len(deployment.facts) > len(deployment.values) for deployment in expected) > 20
    assert topics_from([*FIELDS, *topics]) == possible


@pytest.mark.parametrize(
    ("facts", "status", "rule"),
    [
        ({**RHEL, "nodes": [f"n{number}" for number in range(18)], "uses": ["gfs2"]}, "not-supported", "resilient-storage-at-most-16"),
        *(({**RHEL, "os": "RHEL 10.0", "uses": [topic]}, "not-supported", "resilient") for topic in ("gfs2", "lvmlockd", "clvmd")),
        ({**EXCHANGE, "uses": ["vm-snapshots"]}, "not-supported", "snapshots"),
        ({**EXCHANGE, "nodes": snapshots(True, True)}, "not-supported", "snapshots"),
        ({**EXCHANGE, "nodes": snapshots(False, None), "uses": ["vm-snapshots"]}, "not-supported", "snapshots"),
        ({**EXCHANGE, "uses": {"vm-snapshots": False}}, "supported", None),
        ({**EXCHANGE, "uses": ["fibre-channel"]}, "supported", None),
        ({**SQL, "instances": 60}, "not-supported", "instance"),
        ({**RHEL, "uses": ["gfs2"]}, "supported", None),
        ({**RHEL, "workload": {"file_system": "XFS"}, "storage": "iSCSI"}, "supported", None),
        ({**RHEL, "uses": ["iscsi", "fibre-channel"], "os": "SLES 15 SP7"}, "supported", None),
        ({**SQL, "hypervisor": "Hyper-V", "uses": ["deduplication"]}, "not-covered", None),
    ],
)
def test_the_status_of_a_file(facts, status, rule):
    """A topic reaches the rules on its field and the reverse. A feature that no rule reads is not covered; an ordinary value is."""
    answer = answer_for(facts)

    assert answer.status == status
    assert any(rule in found.clause for found in answer.findings) if rule else not answer.findings


@pytest.mark.parametrize(
    "facts",
    [
        {**EXCHANGE, "nodes": snapshots(False, False), "uses": ["vm-snapshots"]},
        {**EXCHANGE, "nodes": snapshots(True, None), "uses": {"vm-snapshots": False}},
        {**RHEL, "cluster": {"service": "Pacemaker", "resilient_storage": False}, "uses": ["gfs2"]},
    ],
)
def test_contradicting_spellings_are_a_question(facts):
    """Neither side wins, and the question names the disagreement."""
    answer = answer_for(facts)

    assert (answer.status, answer.findings) == ("open", ())
    assert "uses." in answer.questions[0].how


def test_one_node_shows_a_topic_without_changing_the_others():
    """A topic that follows from one node does not flow back to the rest."""
    deployment = derive(deployment_from({**EXCHANGE, "nodes": snapshots(True, None)}), for_answer=True)

    assert topics_of(deployment) == {"uses.vm-snapshots"}
    assert [node.values.get(SNAPSHOTS) for node in deployment.listing("nodes").items] == [True, None]


def test_an_assumption_brings_no_topic_in():
    """NTFS is assumed for SQL Server, but the rules about it count only once it is stated."""

    def about_ntfs(facts):
        return [passed.clause for passed in answer_for(facts).fine if passed.clause.endswith(".ntfs")]

    assert about_ntfs(SQL) == []
    assert about_ntfs({**SQL, "file_system": "NTFS"}) != []


def test_what_a_topic_implies_gives_way():
    """DRBD suggests Pacemaker, unless another cluster service is stated."""
    facts = {"os": "RHEL 9.6", "nodes": ["A", "B"], "uses": ["drbd"]}

    assert derive(deployment_from(facts), for_answer=True).values["cluster.service"] == "pacemaker"
    assert derive(deployment_from({**facts, "cluster": "LifeKeeper"}), for_answer=True).values["cluster.service"] == "lifekeeper"


def test_a_field_gets_the_condition_of_its_topic():
    """More than 25 instances are supported only on SMB shares."""
    assert answer_for({**SQL, "instances": 26}).status == "supported"
    assert "SMB shares" in " ".join(answer_for({**SQL, "instances": 26}).conditions)
    assert answer_for({**SQL, "instances": 26, "storage": "SAN"}).status == "not-supported"


def test_one_problem_is_reported_once():
    """Exchange has one rule on the topic and one on the field of Unified Messaging."""
    assert len(answer_for({**EXCHANGE, "uses": ["exchange-unified-messaging"]}).findings) == 1


@pytest.mark.parametrize(
    ("old", "new", "used"),
    [
        ({"uses": ["vm-snapshots"]}, {"nodes": snapshots(False, False)}, False),
        ({"nodes": snapshots(True, True)}, {"uses": {"vm-snapshots": False}}, False),
        ({"uses": {"vm-snapshots": False}}, {"nodes": snapshots(True, True)}, True),
        ({"uses": ["vm-snapshots"], "nodes": snapshots(False, False)}, {"uses": ["vm-snapshots"]}, True),
        ({"uses": ["vm-snapshots"], "nodes": snapshots(False, False)}, {"nodes": snapshots(False, False)}, False),
    ],
)
def test_newer_facts_replace_the_other_spelling(old, new, used):
    """Cases and the console update a system in this way. A newer statement also settles a contradiction."""
    updated = update_deployment(deployment_from({**EXCHANGE, **old}), deployment_from(new))

    assert topics_of(updated) == ({"uses.vm-snapshots"} if used else set())
    assert [node.values.get(SNAPSHOTS) for node in updated.listing("nodes").items] == [used, used]


@pytest.mark.sampled(one_in=7)
@pytest.mark.parametrize(
    "facts",
    [
        {**EXCHANGE, "uses": ["vm-snapshots"]},
        {**EXCHANGE, "nodes": snapshots(True, True)},
        {**EXCHANGE, "uses": ["nas-storage"]},
        {**EXCHANGE, "uses": ["exchange-unified-messaging"]},
        {"cluster": {"service": "Pacemaker"}, "nodes": [{"name": name, "os": "RHEL 10.1"} for name in "ABC"], "uses": ["gfs2"]},
        {**SQL, "instances": 60},
        {**SQL, "uses": {"instance-count": 60}},
    ],
)
def test_a_plan_is_applied_to_either_spelling(facts, command, tmp_path):
    """The file that a plan has rewritten is supported."""
    file = tmp_path / "cluster.yaml"
    file.write_text(yaml.safe_dump({"deployment": "a", **facts}, sort_keys=False))

    def status():
        return json_answer("check", file, "--as-of", DAY)["status"]

    assert status() == "not-supported"
    planned = command("plan", file, "--as-of", DAY, "--apply-to", file, "--yes")
    assert status() == "supported", (planned, file.read_text())


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ("means: {nodes.snapshot: true}", "unknown field `nodes.snapshot`"),
        ("means: {nodes.virtual: maybe}", "`maybe` is not `true` or `false`"),
        ("means: {uses.gfs2: true}", "a topic cannot be defined by `uses.gfs2`"),
        ("means: {cluster.links: $1}", "`cluster.links` cannot have the value of this topic"),
        ("kind: integer, means: {cluster.links: 2}", "no field has the value of this topic"),
        ("means: {cluster.sbd: true}, sets: {cluster.links: 2}", "cannot have `sets`"),
        ("ordinary: true", "only a topic with `means` can be `ordinary`"),
    ],
)
def test_an_invalid_definition_is_refused(entry, message):
    """The message names what is wrong."""
    with pytest.raises(PackError) as raised:
        parse_vocabularies([[("acme/vocabulary.yaml", f"topics:\n  acme-thing: {{name: a thing, {entry}}}\n".encode())]])

    assert [problem.message for problem in raised.value.problems if message in problem.message]
