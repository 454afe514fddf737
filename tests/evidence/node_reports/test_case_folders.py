"""A folder of reports gives the present state of the cluster's members, whatever else lies in it."""

import hashlib
import json
import random
import re
import zipfile
from functools import cache

import pytest

from prerequisites import INPUTS
from schema_checks import validator
from support_archives import CIB, COROSYNC, DATE, KINDS, PACKAGES, RHEL, crm_report, insights, packed, sos, uname, under
from supportable import Advisor
from supportable.evidence.file_text import as_evidence
from supportable.evidence.layouts.manifest import CollectedItem, Manifest, write_manifest
from supportable.evidence.layouts.times import add_time
from supportable.evidence.node_reports.precedence import is_newer
from supportable.evidence.read import read_evidence, read_files
from supportable.facts.fact import NodeReport, ReportUse, Source
from supportable.report.rendering import render
from supportable.serve.storage.knowledge import StoredEvidence, evidence_from_json, evidence_to_json
from supportable.serve.use_cases.merging import add_evidence

FOLDERS = INPUTS / "case-folders"
FENCING, SYSTEM = "cluster.fencing_enabled", "nodes.os.release"
DEVICE = b'<resources><primitive id="f" class="stonith" type="fence_ipmilan"/></resources>'
FENCED = {b'"false"': b'"true"', b"<resources/>": DEVICE}
DRBD = {b"</resources>": b'<primitive id="d" class="ocf" provider="linbit" type="drbd"/></resources>'}
OLD_SYSTEM = {b'"9.6"': b'"8.10"', b'"15.7"': b'"12.5"', b"Server 15 SP7": b"Server 12 SP5", b"Enterprise 15": b"Enterprise 12"}
UDPU = {b"knet": b"udpu"}
STOPPED = {b"<status/>": b""}
ADDRESS = "2: eno2: <UP> mtu 1500 qdisc mq\n    inet {}/24 scope global eno2\n"
IP_FILE = "sos_commands/networking/ip_-d_address"
advisor = cache(Advisor)


def bundle(host):
    return {
        "files/etc/os-release": RHEL,
        "files/etc/corosync/corosync.conf": COROSYNC,
        "commands/rpm.txt": PACKAGES,
        "commands/cib.xml": CIB,
    }


def report(host, day, *changes, kind=sos, hour=9, without=(), more=None):
    """Return a packed report of a day in December. Without `changes` to its text, fencing is off."""
    files = {name: data for name, data in kind(host).items() if not any(word in name for word in without)} | (more or {})
    for change in ({DATE: f"Tue Dec {day:2} {hour:02}:00:00 UTC 2026\n".encode()}, *changes):
        for old, new in change.items():
            files = {name: data.replace(old, new) if isinstance(data, bytes) else data for name, data in files.items()}
    if kind is bundle:
        items = tuple(CollectedItem(name, name, "collected", sha256=hashlib.sha256(data).hexdigest()) for name, data in files.items())
        manifest = Manifest("supportable collect", "linux", host, host, f"2026-12-{day:02}T{hour:02}:00:00Z", items)
        files = {"MANIFEST.json": write_manifest(manifest).encode(), **files}
    return packed("tar", under(f"report-{host}-{day}", files))


def client(host="client1", packages=b"bash-5.1-1.x86_64\n", without=()):
    return report(host, 25, OLD_SYSTEM, {PACKAGES: packages}, without=("corosync", "pacemaker", *without))


def node_names(first, second):
    return {form % old: form % new for old, new in ((b"web1", first), (b"web2", second)) for form in (b'uname="%b"', b"name: %b\n")}


def read(*reports):
    return read_files({f"{number}.tar": data for number, data in enumerate(reports)})


def facts(*reports):
    deployment = read(*reports).deployment
    nodes = {node.name.removesuffix("-hb"): node.values for node in deployment.nodes}
    return deployment.values, nodes, deployment.node_list.complete


def uses(*reports):
    return [record.use for record in read(*reports).deployment.collected]


def check(reading):
    return advisor().check(reading, as_of="2026-12-29")


def text_of(reading):
    return " ".join(render(check(reading).judgement, "text", full=False).split())


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("kind", [*KINDS, bundle])
def test_order_copies_older_reports_non_members_and_private_names_change_nothing(kind, seed):
    """Each alone keeps every fact, and all together the status. A member on another release is still found."""
    rng = random.Random(f"{kind.__name__} {seed}")

    def choose(*changes):
        return [change for change in changes if rng.random() < 0.5]

    settings = choose(FENCED, DRBD, UDPU) if seed else [FENCED]
    own = {"web1": {}, "web2": OLD_SYSTEM if seed == 1 else {}}

    def collect(names):
        now = [report(host, 20, *settings, own[host], names, kind=kind, hour=rng.randrange(9, 12)) for host in own]
        before = [
            report(rng.choice(list(own)), day, *choose(FENCED, DRBD, UDPU, OLD_SYSTEM), names, kind=kind, hour=8) for day in (2, 10, 20)
        ]
        return now, before

    now, before = collect({})
    renamed, renamed_before = collect(node_names(b"web1-hb", b"web2-hb"))
    everything = [*renamed, *renamed_before, rng.choice(renamed), client()]
    rng.shuffle(everything)

    expected = facts(*now)
    for folder in (now[::-1], [*now, now[0]], [*before, *now], [*now, client()], renamed, everything):
        assert facts(*folder) == expected
    status = check(read(*everything)).answer.status
    assert status == check(read(*now)).answer.status
    if seed == 1:
        assert expected[1]["web1"][SYSTEM] != expected[1]["web2"][SYSTEM] and status != "supported"


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("name", "status", "said", "unsaid"),
    [
        ("outsider", "supported", "client1 is not a member of this cluster", "RHEL 8"),
        ("heartbeat-names", "supported", "Supported by Red Hat", "set up like"),
        ("pvereports", "not-supported", "Proxmox VE 8.3.4 on pve3", "Which version"),
        ("cleaned", "not-supported", "RHEL 9 on host1", "disagree"),
        ("two-days", "supported", "newer evidence: sosreport-web1-2026-11-02-abcdefg (2 November 2026)", "between"),
        ("log-folder", "supported", "newer evidence: ERRORLOG.1 (1 October 2026)", "CU12"),
        ("labelled.txt", "not-supported", "labelled.txt:1", "right that"),
        ("el9.txt", "open", "Not supported by Red Hat, if the nodes run RHEL 9.4: No fencing device", "SUSE"),
        ("sos-cloud-e4s", "supported", "Supported by Red Hat", "To get security"),
    ],
)
def test_each_folder_has_its_answer_also_on_the_server(name, status, said, unsaid):
    """The server stores only facts, and stores them again with each change."""
    reading = read_evidence(FOLDERS / name)
    stored = evidence_to_json(StoredEvidence(reading))

    assert check(reading).answer.status == status
    assert evidence_to_json(evidence_from_json(stored)) == stored
    for text in (text_of(reading), text_of(evidence_from_json(stored).reading)):
        assert said in text and unsaid not in text


@pytest.mark.parametrize(
    ("file", "text"),
    [
        (IP_FILE, ADDRESS.format("192.0.2.2")),
        ("sos_commands/corosync/corosync-cfgtool_-s", "Local node ID 2, transport knet\n"),
        ("sos_commands/corosync/corosync-quorumtool_-l", "Nodeid Votes Name\n0x00000002 1 198.51.100.9 (local)\n"),
    ],
)
def test_an_address_or_a_node_id_names_the_node(file, text):
    """The configuration may be in another node's report, and an older report of the host follows."""
    host = report("vm17", 20, OLD_SYSTEM, without=("corosync.conf", "cib"), more={file: text.encode()})
    _, nodes, is_complete = facts(report("web1", 20), host, report("vm17", 1))

    assert is_complete and nodes["web2"][SYSTEM] == "rhel-8"


def test_in_doubt_a_machine_stays_a_member():
    """It is set aside only if it cannot be a member whose report is missing."""
    web1, web2 = report("web1", 20), report("web2", 20)
    doubtful = [client(packages=PACKAGES), client(without=["rpm"]), client("web2a")]

    assert uses(web1, client())[-1] is ReportUse.OUTSIDE
    for machine in doubtful:
        assert (uses(web1, machine)[-1], uses(web1, web2, machine)[-1]) == (ReportUse.WHOLE, ReportUse.OUTSIDE)
    assert ReportUse.OUTSIDE not in uses(web1, web2, report("vm17", 20))
    assert ReportUse.OUTSIDE not in uses(report("web1", 20, without=("corosync", "cib")), client())


@pytest.mark.parametrize(
    ("older", "newer"),
    [
        ({uname("web1"): uname("web1.test.example")}, {uname("web1"): uname("web1.example")}),
        ({}, {b"nodeid: 1": b"nodeid: 3"}),
        ({}, {b'"web"': b'"shop"', b": web\n": b": shop\n"}),
        ({}, {b"198.51.100.1": b"203.0.113.1"}),
        ({b"web1": b"host0", b"nodeid": b"#"}, {b"web1": b"host0", b"nodeid": b"#"}),
        ({b"2026": b""}, {}),
    ],
    ids=["domain", "node id", "cluster", "addresses", "cleaned", "undated"],
)
def test_reports_that_may_be_of_two_machines_or_in_any_order_disagree(older, newer):
    """The good news does not replace the bad."""
    more = {IP_FILE: ADDRESS.format("198.51.100.1").encode()}
    deployment = read(report("web1", 1, older, more=more), report("web1", 20, FENCED, newer, more=more)).deployment

    assert deployment.fact(FENCING).disputed


def test_a_bundle_of_a_machine_that_is_really_called_host1_is_replaced():
    """Its hashes show that it was not cleaned."""
    assert uses(*(report("host1", day, kind=bundle) for day in (1, 2))) == [ReportUse.REPLACED, ReportUse.WHOLE]


def test_a_failure_that_only_an_older_report_shows_stays_with_its_date():
    """What the newer one shows is still replaced."""
    reading = read(report("web1", 1, OLD_SYSTEM), report("web1", 20, without=["cib"]))
    text = text_of(reading)

    assert "Fencing (STONITH) is disabled" in text and "rests on report-web1-1 (1 December 2026)" in text
    assert "RHEL 8" not in text


def test_only_a_whole_item_shows_that_something_is_gone():
    """That holds across tools, and the kernel goes with its release."""
    older = report("web1", 1, FENCED, DRBD, OLD_SYSTEM)
    whole = report("web1", 20, FENCED, kind=bundle)
    cut = report("web1", 20, {CIB: CIB.partition(b"<resources")[0]})
    of_drbd = facts(older)[0].keys() - facts(whole)[0].keys()

    assert of_drbd and of_drbd <= facts(older, cut)[0].keys()
    assert facts(older, whole)[0] == facts(whole)[0]
    assert "nodes.os.kernel" not in facts(older, whole)[1]["web1"]


@pytest.mark.parametrize("kind", [sos, crm_report, bundle])
def test_settings_come_from_the_newest_running_node(kind):
    """The other node keeps its own facts. A stopped or isolated one may have missed a change."""
    older = report("web1", 1, OLD_SYSTEM)
    values, nodes, _ = facts(older, report("web2", 1, FENCED, kind=kind, hour=10))

    assert (values[FENCING], nodes["web1"][SYSTEM]) == (True, "rhel-8")
    assert uses(older, report("web2", 2, FENCED, kind=kind)) == [ReportUse.WITHOUT_SETTINGS, ReportUse.WHOLE]
    assert uses(older, report("web2", 2, kind=kind)) == [ReportUse.WHOLE] * 2
    for state in (STOPPED, {b'have-quorum="1"': b'have-quorum="0"'}):
        assert facts(older, report("web2", 20, FENCED, state, kind=kind))[0][FENCING] is False
    assert FENCING not in facts(older, report("web2", 20, FENCED, STOPPED, {b"<cib ": b'<cib epoch="9" '}, kind=kind))[0]


def test_files_of_corosync_that_differ_on_one_day_disagree():
    """Each node has its own."""
    assert "cluster.transport" not in facts(report("web1", 1, UDPU), report("web2", 1, hour=10))[0]
    assert facts(report("web1", 1, UDPU), report("web2", 2))[0]["cluster.transport"] == "knet"


def test_a_newer_report_of_another_cluster_replaces_nothing():
    """Many clusters keep a default name."""
    assert len(read(report("web1", 1), report("db1", 20, FENCED, node_names(b"db1", b"db2"))).systems) == 2


def test_a_node_that_has_left_is_no_member():
    """Its last report still lists it."""
    now = report("web1", 20), report("web2", 20)

    assert facts(*now, report("web3", 1, OLD_SYSTEM, node_names(b"web1", b"web3"))) == facts(*now)


def windows_bundle(day, *, on_second_node=False):
    """Return the bundle of a member of a DAG, or one with the names of the first two members swapped."""
    path = INPUTS / "lost-evidence" / "elevated.zip"
    first, second = (node.name.lower() for node in read_evidence(path).deployment.nodes[:2])
    names = {first: second, second: first} if on_second_node else {}
    files = {}
    with zipfile.ZipFile(path) as archive:
        for name in archive.namelist():
            text = as_evidence(name, archive.read(name)).text
            files[name] = re.sub(r"\w+", lambda word: names.get(word[0].lower(), word[0]), text).encode()
    (name,) = (name for name in files if name.endswith("MANIFEST.json"))
    manifest = json.loads(files[name]) | {"when": f"2026-12-{day:02}T09:00:00Z"}
    for item in manifest["items"]:
        item["sha256"] = hashlib.sha256(files.get(name.replace("MANIFEST.json", item["name"]), b"")).hexdigest()
    return packed("tar", files | {name: json.dumps(manifest).encode()})


@pytest.mark.system("reads several Windows bundles")
def test_a_windows_bundle_is_replaced_only_by_its_own_node():
    """Each member asks Exchange only about itself."""
    older, newer, other = windows_bundle(1), windows_bundle(2), windows_bundle(3, on_second_node=True)

    assert uses(older, newer, other) == [ReportUse.REPLACED, ReportUse.WHOLE, ReportUse.WHOLE]
    assert facts(older, newer, other) == facts(windows_bundle(3), other)


def test_a_pvereport_is_of_its_host_and_its_day():
    """The one from after an upgrade counts."""
    before = (FOLDERS / "pvereports" / "pve1.txt").read_text()
    after = before.replace("8.4.", "9.1.").replace("09:00:00 +0100", "08:30:00 +0000")
    nodes = read_files({"a.txt": after, "b.txt": before}).deployment.nodes

    assert {node.name: node.values.get("nodes.hypervisor_version") for node in nodes} == {"pve1": "9.1.4", "pve2": None, "pve3": None}


def test_logs_replace_each_other_by_their_dates_within_one_instance():
    """A log that names no instance belongs to those beside it."""
    new, old = ((FOLDERS / "log-folder" / name).read_text() for name in ("ERRORLOG", "ERRORLOG.1"))

    def replaced(current, numbered):
        return [record.folder for record in read_files({"ERRORLOG": current, "ERRORLOG.1": numbered}).deployment.collected]

    assert replaced(old, new) == ["ERRORLOG"]
    assert replaced(new.replace("Server name", ""), old) == ["ERRORLOG.1"]
    assert replaced(new, old.replace("SQL1", "SQL1\\HR")) == []


def test_an_insights_archive_shows_extended_support():
    """Clouds give the file of repositories their own name."""
    more = {"data/etc/yum.repos.d/rh-cloud.repo": b"[rhel-9-for-x86_64-baseos-eus-rhui-rpms]\nenabled=1\n"}

    assert facts(report("web1", 1, kind=insights, more=more))[1]["web1"]["nodes.os.extended_support"] == "eus"


@pytest.mark.system("validates a full report")
def test_json_lists_what_was_set_aside():
    """The schema describes it."""
    document = json.loads(render(check(read(report("web1", 1), report("web1", 2), client())).judgement, "json"))

    validator("verdict").validate(document)
    assert [entry["why"] for entry in document["answer"]["evidence"]["set_aside"]] == ["replaced", "outside"]


def test_paths_and_uploads_of_one_name_are_told_apart(tmp_path):
    """So are the folders inside them. The same path twice keeps its name."""
    paths = [tmp_path / day / "sos.tar" for day in ("tue", "mon")]
    for path, data in zip(paths, (report("web1", 1, FENCED, hour=10), report("web1", 1)), strict=True):
        path.parent.mkdir()
        path.write_bytes(data)
    fact = read_evidence(paths).deployment.fact(FENCING)

    assert fact.value is True and fact.sources[0].file.startswith("tue/sos.tar/")
    assert read_files([(path.name, path.read_bytes()) for path in paths[::-1]]).deployment.values[FENCING] is True
    assert read_evidence(paths[:1] * 2).read[0][0].startswith("sos.tar/")


def upload(*readings):
    """Return what the server has stored after one upload of each."""

    def store(known):
        return evidence_from_json(evidence_to_json(known))

    known, *later = (store(StoredEvidence(reading)) for reading in readings)
    for new in later:
        known = store(add_evidence(known, new, {}, machine="", fewer=False))
    return known.reading


def systems_of(reading):
    assert reading.deployment.node_list.complete
    return sorted(node.values[SYSTEM] for node in reading.deployment.nodes)


def test_separate_uploads_give_each_machine_one_node():
    """In either order: with names of a private network, by address alone, after `sos clean`, and beside typed host names."""
    private = node_names(b"web1-hb", b"web2-hb")
    first, second = read(report("web1", 1, private)), read(report("web2", 1, private, OLD_SYSTEM))
    address = {IP_FILE: ADDRESS.format("192.0.2.2").encode()}
    by_address = read(report("vm17", 1, OLD_SYSTEM, without=("corosync", "cib"), more=address))
    cleaned = [read_evidence(FOLDERS / "cleaned" / name) for name in "ab"]
    typed = read_files({"a.yaml": "nodes: [web1, web2]\n"})

    for pair in ([first, second], [first, by_address], cleaned):
        for order in (pair, pair[::-1], pair * 2):
            assert systems_of(upload(*order)) == ["rhel-8", "rhel-9"]
    assert systems_of(upload(typed, first, second)) == ["rhel-8", "rhel-9"]


def test_the_upload_of_a_non_member_changes_no_fact():
    """The answer names it. One that may be the missing member stays."""
    web1, web2 = (read(report(host, 1, FENCED)) for host in ("web1", "web2"))
    stored = upload(web1, read(client()), web2)

    assert stored.deployment.node_views() == upload(web1, web2).deployment.node_views()
    assert "client1 is not a member" in text_of(stored)
    assert len(upload(web1, read(client(packages=PACKAGES))).deployment.nodes) == 3


def dated(text):
    return add_time(NodeReport("", Source("")), text.splitlines())


TIMES = [
    ("Tue Dec  1 11:00:00 AM CET 2026", "Tue 01 Dec 2026 01:00:00 PM CET", True),
    ("Tue, 01 Dec 2026 09:00:00 +0100", "2026-12-01T08:30:00.1234567Z", True),
    ("2026-12-01 09:00:00,123 INFO: start", "2026-12-01 09:00:05,001 DEBUG: start", True),
    ("Local time: Tue 2026-12-01 09:00:00 CET\nUniversal time: Tue 2026-12-01 08:00:00 UTC", "2026-12-01T08:30:00Z", True),
    ("Tue Dec  1 09:00:00 EST 2026", "Tue Dec  1 11:00:00 CET 2026", False),
    ("2026-12-01", "2026-12-01T08:30:00Z", False),
]


@pytest.mark.parametrize(("first", "second", "is_ordered"), TIMES)
def test_times_are_compared_only_where_their_zones_allow_it(first, second, is_ordered):
    """No damage to a date raises an error, or makes each report newer than the other."""
    assert (is_newer(dated(second), dated(first)), is_newer(dated(first), dated(second))) == (is_ordered, False)
    rng = random.Random(first)
    for _ in range(200):
        one, other = (dated("".join(rng.choice("09:+ Z") if rng.random() < 0.05 else c for c in text)) for text in (first, second))
        assert not (is_newer(one, other) and is_newer(other, one))


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("kind", [sos, bundle])
@pytest.mark.parametrize(("host", "day", "hour"), [("web1", 1, 9), ("web2", 1, 9), ("web1", 20, 8)])
@pytest.mark.parametrize("without", [(), ("cib",)])
def test_an_older_upload_gives_the_facts_of_check(kind, host, day, hour, without):
    """It adds what the newer report lacks, and nothing that has changed or gone since."""
    newer = report("web1", 20, kind=kind, without=without)
    older = report(host, day, FENCED, DRBD, OLD_SYSTEM, kind=kind, hour=hour)

    stored, checked = upload(read(newer), read(older)).deployment, read(newer, older).deployment

    assert stored.values == checked.values
    assert {node.name: node.values for node in stored.nodes} == {node.name: node.values for node in checked.nodes}
