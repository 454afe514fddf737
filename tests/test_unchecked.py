"""What a deployment file states in vain withholds a yes and hides nothing, until `accept_unchecked` names it."""

import json
import re

import pytest

from shipped import shipped_packs
from supportable import Advisor
from supportable.answer.answer import TypedWords
from supportable.answer.decision import Decision
from supportable.answer.parts import NotChecked
from supportable.answer.status import SUPPORTED
from supportable.answer.steps.put_into_words import put_into_words
from supportable.errors import DeploymentFileError
from supportable.evidence.read import read_files
from supportable.facts import snapshot
from supportable.facts.conditions import Order, walk
from supportable.facts.fields import FIELDS
from supportable.mcp.tools import Tools
from supportable.policy.engine.topics import all_topic_clauses

ADVISOR = Advisor()
DAY = "2026-12-31"
FORMATS = ("text", "json", "markdown", "html", "sarif", "junit")
HOSTS = "application: Hyper-V|os: Windows Server 2022 Datacenter|nodes: 3|storage: iSCSI"
DAG = "application: Exchange Server SE|os: Windows Server 2022|topology: DAG|nodes: 2|witness: file share"
LINUX = "application: other|os: RHEL 9|cluster: Pacemaker|nodes: 2"
FACTS = {"os": "RHEL 9", "cluster": "Pacemaker", "nodes": 2, "uses": ["Zork"], "zork_count": 3}


def read(lines):
    return read_files({"a.yaml": lines.replace("|", "\n") + "\n"})


def check(lines):
    return ADVISOR.check(read(lines), as_of=DAY)


def printed_line(advice):
    return re.search(r"`(accept_unchecked: .*?)`", " ".join(advice.render().split()))[1]


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    "line",
    [
        "uses: [Zork]",
        "zork: {a: [1, 2]}",
        "shared_storage: Zork",
        "witness: Zork",
        "round_trip_ms: about 350 at peak",
        "cluster: {geographically_dispersed: perhaps}",
        "directory: fast",
        "servers: Zork 760",
        "components: [Zork]",
        "version: 2017",
        "third_party: [{product: Veeam, version: 12}]",
    ],
)
def test_an_unread_statement_withholds_a_yes_and_hides_no_fault(line):
    assert check(f"{HOSTS}|{line}").answer.status == "open"
    assert check(f"{HOSTS}|{line}|validation: failed").answer.status == "not-supported"


def test_the_printed_line_gives_the_answer_without_the_items_and_every_format_names_them():
    lines = f'{LINUX}|zork_count: 3|uses: ["Zork, #2 (beta)", OCFS2]'
    advice = check(f"{lines}|{printed_line(check(lines))}")

    assert (advice.answer.status, advice.answer.group) == ("supported", check(LINUX).answer.group)
    assert "3 items accepted unchecked" in advice.answer.headline
    assert json.loads(advice.render("json"))["answer"]["not_checked"][0] == {"words": "Zork, #2 (beta)", "accepted": True}
    assert [form for form in FORMATS if not re.search(r"Unchecked.*zork_count.*ocfs2.*accepted", advice.render(form, width=200))] == []


def test_a_second_reply_repeats_the_first():
    assert printed_line(check(f"{LINUX}|uses: [Zork, Quux]|accept_unchecked: [zork]")) == "accept_unchecked: [zork, Quux]"


@pytest.mark.parametrize("key", ["application", "os", "cluster", "hypervisor", "cloud", "witness", "fencing", "fence_agent", "sites"])
def test_what_a_verdict_rests_on_cannot_be_accepted(key):
    facts = {"os": "RHEL 9", "cluster": "Pacemaker", "nodes": 2, key: "Zork", "accept_unchecked": ["Zork", key]}
    answer = ADVISOR.check(facts, as_of=DAY).answer
    assert answer.status != "supported" and not answer.typed_words.not_checked and not answer.typed_words.acceptable


def test_the_reply_lists_the_values_of_what_cannot_be_accepted():
    assert "For `Zork`, write `power`, `fabric`, " in check(f"{LINUX}|fence_agent: Zork").render()


@pytest.mark.parametrize(
    ("lines", "status"),
    [
        ("hypervisor: Hyper-V|uses: [dynamic memory]|accept_unchecked: [dynamic memory]", "not-supported"),
        ("hypervisor: ESXi 8|rollback: VM snapshots before each CU|accept_unchecked: [rollback]", "open"),
        ("storage: Zork|accept_unchecked: [Zork]", "open"),
        ("storage: [iSCSI, Zork]|accept_unchecked: [Zork]", "supported"),
    ],
)
def test_accepting_lifts_no_failure_and_no_doubt(lines, status):
    assert check(f"{DAG}|{lines}").answer.status == status


def test_a_stored_deployment_keeps_what_is_unread_and_what_is_accepted():
    deployment = read(f"{LINUX}|zork: 1|quux: 2|accept_unchecked: [zork]").deployment
    answer = ADVISOR.check(snapshot.restore_snapshot(snapshot.snapshot_of(deployment)), as_of=DAY).answer
    assert (answer.not_understood, answer.typed_words.not_checked) == (("quux",), (NotChecked("zork", accepted=True),))


def test_a_file_beside_another_can_accept():
    reading = read_files({"a.yaml": f"{LINUX}|zork: 1".replace("|", "\n"), "b.yaml": "accept_unchecked: [zork]\n"})
    assert ADVISOR.check(reading, as_of=DAY).answer.status == "supported"


def test_an_assistant_can_accept():
    first = Tools(ADVISOR).check(FACTS, as_of=DAY)
    second = Tools(ADVISOR).check(FACTS | {"accept_unchecked": list(first["acceptable"])}, as_of=DAY)
    assert (first["status"], second["status"]) == ("open", "supported")
    assert not second.get("problems") and second["not_checked"] == ["Zork", "zork_count"]


@pytest.mark.system("writes every format")
@pytest.mark.parametrize("line", ["password: %s", "ilo: %s", "token: %s", "bmc: {login: [%s]}", "storage: [{chap: %s}]", "uses: {pin: %s}"])
def test_the_value_of_an_unknown_key_is_never_printed_or_stored(line):
    advice = check(f"{LINUX}|{line % 'Sommer12'}")
    assert "Sommer12" not in str([advice.judgement.deployment[:], *(advice.render(form, full=True) for form in FORMATS)])


def test_words_that_nobody_accepted_are_quoted_and_not_fine():
    answer = put_into_words(Decision(SUPPORTED, DAY, typed_words=TypedWords(not_checked=(NotChecked("it hums", accepted=False),))))
    assert (answer.headline, answer.group) == ("Supported (not checked: `it hums`)", "unknown")


@pytest.mark.parametrize("key", ["availability_sets", "rules", "contacts", "server_a", "users", "drives"])
def test_a_word_of_its_own_is_no_misspelling(key):
    assert check(f"{LINUX}|{key}: Zork").answer.stack


@pytest.mark.parametrize("hosts", [HOSTS, "os: ESXi 8|nodes: 3", "os: Azure Local 2610|nodes: 3", "hypervisor: ESXi 8|nodes: 3"])
def test_the_vms_of_hosts_are_no_nodes(hosts):
    assert len(read(f"{hosts}|vms: 80").deployment.nodes) == 3


def test_the_vms_of_an_application_are_its_nodes():
    assert len(read("application: SQL Server 2022|platform: ESXi 8|os: Windows Server 2022|vms: 3").deployment.nodes) == 3


@pytest.mark.parametrize(("line", "value"), [("zones: 2", True), ("availability_zones: [a, b]", True), ("zones: 1", None)])
def test_zones_are_availability_zones(line, value):
    assert read(f"{LINUX}|cloud: Azure|{line}").deployment.values.get("uses.availability-zones") is value


def test_each_item_of_software_has_its_row():
    answer = check("nodes: 3|software: [PostgreSQL 17, Patroni, Ubuntu 24.04, Acme Watch]").answer
    assert [row.layer for row in answer.stack] == ["application", "application", "cluster", "operating-system"]
    assert (answer.group, answer.typed_words.undated_software) == ("unknown", ("Acme Watch",))
    assert check("os: RHEL 9|nodes: 2|software: Acme Watch").answer.stack[0].layer == "application"


@pytest.mark.parametrize(("latency", "is_below"), [("4.5", True), ("4.99 ms", True), ("0.250", True), ("5.0", False), ("5.1", False)])
def test_a_fraction_stays_on_its_side_of_a_limit(latency, is_below):
    assert (check(f"os: Proxmox VE 9.1|nodes: 3|sites: 3|round_trip_ms: {latency}").answer.status == "supported") is is_below


def test_rounding_suits_every_limit_in_the_packs():
    clauses = [clause for pack in shipped_packs() for clause in (*pack.clauses, *all_topic_clauses(pack))]
    parts = {part for clause in clauses for test in (clause.applies, clause.requires) if test for part in walk(test)}
    limits = [part for part in parts if isinstance(part, Order) and part.field.endswith(("_ms", "_percent"))]
    assert limits
    for field, operator, bound in limits:
        if operator in ("below", "at_least"):
            assert FIELDS[field].round_fraction(bound - 0.5) < bound, field
        else:
            assert FIELDS[field].round_fraction(bound + 0.5) > bound, field


@pytest.mark.parametrize("line", ["token_timeout_ms: 30.000", "token: 30.000 ms"])
def test_three_digits_after_a_point_are_ambiguous(line):
    with pytest.raises(DeploymentFileError, match=r"(?s)ambiguous.*write 30000 or 30"):
        read(f"{LINUX}|{line}")


@pytest.mark.parametrize("written", ["2.317", "2.317 ms", "'2.317'"])
def test_a_latency_has_three_decimals_as_ping_prints_it(written):
    file = f"os: RHEL 9\nnodes: 2\ncluster: {{round_trip_ms: {written}}}\n"
    assert read_files({"cluster.yaml": file}).deployment.values["cluster.round_trip_ms"] == 3


def test_an_inventory_calls_such_a_number_ambiguous(command, tmp_path):
    path = tmp_path / "hosts.csv"
    path.write_text("name,os,cluster.service,cluster.token_timeout_ms\na,RHEL 9,Pacemaker,30.000\n")
    assert "is ambiguous (30000 or 30)" in " ".join(command("fleet", "check", str(path)).stdout.split())


def test_a_storage_in_doubt_takes_no_date_from_a_row():
    lines = "application: SQL Server 2022|os: Windows Server 2022|topology: FCI|nodes: 2"
    assert [row.until for row in check(f"{lines}|storage: Zork").answer.stack] == [row.until for row in check(lines).answer.stack]


def test_a_licence_need_not_be_an_edition():
    lines = "application: SQL Server 2022 Enterprise|license: Azure Hybrid Benefit"
    assert read(lines).deployment.values["workload.edition"] == "enterprise"
