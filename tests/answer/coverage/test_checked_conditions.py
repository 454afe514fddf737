"""A rule's condition is compared with the facts: it fails, is answered, or is left to confirm."""

from functools import cache
from pathlib import Path

import pytest
import yaml

from shipped import shipped_packs
from supportable import Advisor, deployment_from
from supportable.answer.coverage.topics import find_open_condition
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.authoring.checks.flaws import NOTE
from supportable.authoring.checks.topic_flaws import unevaluated_conditions
from supportable.authoring.testing.topic_examples import examples_of_rule, rule_deployment
from supportable.facts.deployment import derive
from supportable.facts.fields import topics_in
from supportable.facts.truth import FALSE
from supportable.policy.engine.clauses import fields_in
from supportable.policy.engine.compile import CODE_TRUE
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.engine.topics import all_topic_clauses, with_all_topics, with_unused

DAY = "2026-12-28"
advisor = cache(Advisor)

WINDOWS = {"os": "Windows Server 2022 Datacenter", "nodes": 2, "cluster": {"service": "WSFC"}}
SQL = {"release": "SQL Server 2022", "edition": "Enterprise"}
GROUP = WINDOWS | {"workload": SQL | {"topology": "availability group"}, "virtual": False}
IN_AZURE = WINDOWS | {"workload": GROUP["workload"] | {"release": "SQL Server 2019"}, "cloud": "Azure"}
INSTANCE = WINDOWS | {"workload": SQL | {"topology": "failover cluster instance"}, "hypervisor": "VMware ESXi 8"}
ON_VMDK = INSTANCE | {"cluster": {"service": "WSFC", "shared_storage": "clustered VMDK"}}
DAG = WINDOWS | {"workload": {"release": "Exchange Server SE", "topology": "DAG"}, "virtual": False}
PROXMOX = {"os": "Proxmox VE 9.1", "nodes": 3, "virtual": False}

CONDITIONS = [
    (ON_VMDK, "nvme-over-tcp", "Update 3", "hypervisor", "VMware ESXi 8.0 Update 3", "VMware ESXi 8.0 Update 1"),
    (GROUP, "automatic-failover", "synchronous commit", "workload.synchronous_replicas", 2, 0),
    (GROUP, "automatic-failover", "synchronous commit", "replication.timing", "synchronous", "asynchronous"),
    (IN_AZURE, "distributed-network-name", "CU8", "workload.cumulative_update", 32, 4),
    (GROUP, "different-hardware", "passes its validation", "cluster.validation", "passed", "failed"),
    (DAG, "refs", "program files are on NTFS", "program_file_system", "NTFS", "ReFS"),
]
"""A system, a topic, words of its condition, a field, and the values that meet and contradict the condition."""

CONTRADICTED = yaml.safe_load(Path(__file__).with_name("contradicted_conditions.yaml").read_text(encoding="utf-8"))["checks"]


@cache
def checks_without_caps():
    return {rule.id: rule for pack in shipped_packs() for rule in pack.topic_rules if rule.checks and not rule.caps}


def answer_for(system, field=None, value=None):
    if field is None:
        return advisor().check(system, as_of=DAY).answer
    section, _, key = field.partition(".")
    return answer_for(system | {section: system.get(section, {}) | {key: value} if key else value})


def conditions(answer):
    return " ".join(assumption.text for assumption in answer.assumed if not assumption.fields)


def examples_of_checks(kind):
    for pack in shipped_packs():
        for rule, clause in zip(pack.topic_rules, all_topic_clauses(pack), strict=True):
            for example in examples_of_rule(rule) if rule.checks else ():
                if example.kind == kind:
                    yield pack, rule, rule_deployment(rule, clause, pack, example)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("case", CONDITIONS, ids=lambda case: case[3])
def test_a_condition_is_listed_answered_or_broken(case):
    """While its fact is unknown, the answer is still decided."""
    system, topic, words, field, good, bad = case
    system = system | {"uses": [topic]}
    unknown, met, broken = answer_for(system), answer_for(system, field, good), answer_for(system, field, bad)

    assert unknown.status == "supported" and words in conditions(unknown), unknown.headline
    assert met.status == "supported" and words not in conditions(met), met.headline
    assert broken.status in ("limited", "not-supported"), broken.headline


@pytest.mark.system("needs many answers")
def test_a_contradicted_condition_never_gives_supported():
    """Every check that can fail does so in the answer, for each of its failing examples."""
    failing = list(examples_of_checks("fails"))
    statuses = [(rule.id, answer_for(deployment).status) for _, rule, deployment in failing]
    checks = {rule.id for pack in shipped_packs() for rule in pack.topic_rules if rule.checks and rule.caps}

    assert checks and {rule for rule, _ in statuses} == checks
    assert [(rule, status) for rule, status in statuses if status not in ("limited", "not-supported")] == []


def test_every_check_that_cannot_fail_has_a_contradiction():
    """Such a check relies on another rule, so a new one needs an entry in `contradicted_conditions.yaml`."""
    assert CONTRADICTED.keys() == checks_without_caps().keys()


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("check", CONTRADICTED)
def test_a_contradicted_condition_is_not_supported_although_its_check_cannot_fail(check):
    """The system is supported without the contradiction, so nothing else explains the status."""
    rule, case = checks_without_caps()[check], CONTRADICTED[check]
    system, day = dict.fromkeys(rule.required_topics, True) | case["system"], case.get("as_of", DAY)

    assert advisor().check(system, as_of=day).answer.status == "supported"
    for facts in case["contradicted_by"]:
        answer = advisor().check(system | facts, as_of=day).answer

        assert (
            evaluate(rule.applies, with_unused(deployment_from(system | facts), topics_in(fields_in(rule.applies, ()))), {}).truth is FALSE
        )
        if case.get("may_be_accepted"):
            assert "or you accept" in conditions(answer)
        else:
            assert answer.status != "supported", facts


def test_an_asynchronous_replica_beside_two_synchronous_ones_allows_automatic_failover():
    """The stated number of replicas says more than the mode of the replication."""
    system = GROUP | {"nodes": 3, "uses": ["automatic-failover"], "replication": {"timing": "asynchronous"}}

    assert answer_for(system).status == "not-supported"
    assert answer_for(system, "workload.synchronous_replicas", 2).status == "supported"


def test_a_condition_that_the_facts_answer_is_not_listed():
    """This holds for every check that covers the whole text."""
    for pack, rule, deployment in examples_of_checks("holds"):
        whole = with_all_topics(pack)
        checked = next(clause for clause in whole.clauses if clause.id == rule.checks.rule)

        assert rule.checks.partly or not find_open_condition(ClauseOutcome(checked, whole, CODE_TRUE), derive(deployment)), rule.id


def test_the_latency_between_proxmox_sites_is_reported_once():
    """A requirement on hosts says the same as the check."""
    system = PROXMOX | {"uses": ["proxmox-across-sites"]}
    near, far = (answer_for(system, "cluster.round_trip_ms", latency) for latency in (2, 9))

    assert near.status == "supported" and "5 ms" not in conditions(near)
    assert far.status == "limited" and len(far.findings) == 1


def test_two_proxmox_hosts_are_an_even_number():
    """With a QDevice, nothing about their number is left to confirm."""
    answer = answer_for(PROXMOX | {"nodes": 2}, "cluster.witness", "qdevice")

    assert answer.status == "supported" and "even" not in conditions(answer)


@pytest.mark.parametrize(
    ("name", "status"),
    [
        ("DAG-FRANKFURT-PROD-01", "not-supported"),
        ("D" * 16, "not-supported"),
        ("D" * 15, "supported"),
        ("dag1.mail.example.com", "supported"),
    ],
)
def test_the_name_of_a_dag_is_measured(name, status):
    """Its DNS domain does not count."""
    assert answer_for(DAG, "cluster.name", name).status == status


def test_no_exclusions_is_not_read_as_no_antivirus():
    """The condition on exclusions is shown as not met."""
    answer = advisor().ask("Exchange SE DAG on Windows Server 2022 with Sophos, no antivirus exclusions", as_of=DAY).answer

    assert answer.status == "limited"
    assert [problem.clause for problem in answer.findings] == ["exchange-antivirus.exclusions.no-antivirus-exclusions"]


def test_lint_reports_a_condition_that_is_only_text():
    """Accepted advice, and a text with a reason in `unchecked`, are left alone."""
    pack = next(pack for pack in shipped_packs() if pack.topic_rules)

    def is_reported(text, unchecked=""):
        rule = pack.topic_rules[0]._replace(provided=text, unchecked=unchecked)
        return any(unevaluated_conditions(pack._replace(topic_rules=(rule,)), NOTE))

    assert all(map(is_reported, ("it is 8.0 or later", "it has CU8", "it has three nodes", "the latency is low", "commit is synchronous")))
    assert not any(map(is_reported, ("the filer is certified", "you accept that 5 minutes are recommended")))
    assert not is_reported("the other server has CU8", unchecked="it is about another system")
    assert [flaw.message for each in shipped_packs() for flaw in unevaluated_conditions(each, NOTE)] == []


@pytest.mark.parametrize(("cluster", "words"), [({"witness": "qdevice", "storage": "Ceph"}, "Ceph"), ({"witness": "none"}, "QDevice")])
def test_a_condition_that_a_problem_refutes_is_neither_asked_nor_passed(cluster, words):
    """Two hosts are too few for Ceph, and for high availability without a QDevice."""
    answer = advisor().check(PROXMOX | {"nodes": 2, "cluster": {"service": "Proxmox HA", **cluster}}, as_of=DAY).answer

    assert answer.findings
    assert not [entry.text for entry in (*answer.assumed, *answer.fine) if "three" in entry.text and words in entry.text]


def test_a_check_that_passes_on_a_condition_names_it():
    """Without the condition, the rule on three votes would read as met by two hosts."""
    answer = advisor().check(PROXMOX | {"nodes": 2, "uses": {"no-proxmox-qdevice": True}}, as_of=DAY).answer
    on_votes = [check.text for check in answer.fine if "needs three nodes" in check.text]

    assert on_votes
    assert all(text.startswith("Met only if high availability is used only with three") for text in on_votes)
