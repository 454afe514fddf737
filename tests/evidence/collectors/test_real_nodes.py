"""Collecting on the nodes of a real three-node cluster, while fencing is switched, a node is cut off, and a node dies."""

import re
import shutil
import time
from pathlib import Path

import pytest

from ansible_lab import ODD_VALUE, SETTINGS, UNITS, ansible_lab
from command_runs import json_answer
from fenced_clusters import Design, write_bans, write_devices
from prerequisites import program
from real_cluster import COMMAND, Cluster, alone, cluster_script
from shell_collecting import SHELLS, facts_of, tools_of
from supportable.evidence.archives.members import LoadedFile
from supportable.evidence.collectors.shell import shell_script
from supportable.evidence.opening.walking import open_bundle
from supportable.evidence.read import Reading, read_evidence, read_files
from supportable.facts.fact import ABSENT, Known, ReportUse, Unknown
from team_server import until_judged

pytestmark = [pytest.mark.system("needs Pacemaker"), pytest.mark.xdist_group("real-clusters")]

CLUSTER_FILES = ("cib.xml", "crm_mon.xml", "corosync.conf")
NOT_IN_CRM_REPORT = ("cluster.two_node", "cluster.token_timeout_ms", "cluster.expected_votes")
"""The lab's corosync.conf does not set these, and crmsh 4 does not ask the running corosync."""
UNSET = {"cluster.no_quorum_policy": "stop", "cluster.maintenance_mode": False, "cluster.startup_fencing": True}
"""Pacemaker's defaults. The CIB shows that these options are not set.

`crm_mon` shows the effective values of the first two. A sos report shows all three if pcs is installed.
"""
# Neither resource acts: the device has no address and no host to fence, and the file system is stopped.
FENCE_DEVICE = """<primitive id="power" class="stonith" type="fence_apc">
<instance_attributes id="power-i"><nvpair id="power-check" name="pcmk_host_check" value="static-list"/></instance_attributes>
<meta_attributes id="power-m"><nvpair id="power-role" name="target-role" value="{role}"/>
<nvpair id="power-managed" name="is-managed" value="false"/></meta_attributes></primitive>"""
OCFS2 = """<primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
<instance_attributes id="data-i"><nvpair id="data-type" name="fstype" value="ocfs2"/></instance_attributes>
<meta_attributes id="data-m"><nvpair id="data-role" name="target-role" value="Stopped"/>
<nvpair id="data-managed" name="is-managed" value="false"/></meta_attributes></primitive>"""


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """One start of the cluster for every test here; without virtualised `/tmp`, its nodes write where the test can read."""
    script = cluster_script()
    with alone():
        started = Cluster(script, tmp_path_factory.mktemp("cluster"))
        try:
            started.run("up")
            # A probe of the tests' file system would fail, and the cluster would try to fence its nodes during all later tests.
            started.run("on", 1, "crm_attribute", "--name", "enable-startup-probes", "--update", "false")
            yield started
        finally:
            started.run("down", check=False)


def value(reading: Reading, field: str) -> object:
    fact = reading.deployment.fact(field)
    return fact.value if isinstance(fact, Known) else fact


def create_dummy_devices(cluster) -> list[str]:
    """Add devices with static lists, and return their names. Their agent does not exist, so it can contact nothing."""
    lists = [
        "node1",
        "node1 node2",
        "node1,node3",
        "node2;node3",
        " node1 , node2 ",
        "NODE2",
        "node1.lab",
        "node",
        "node22",
        "all",
        "node1:1",
    ]
    maps = [
        "node1:1;node2:2",
        "node1=1 node3=2,3",
        "Node2:vm",
        "node2.lab:2",
        "vm1:node1",
        "node1:1; node2:2;",
        "node1 node2",
        "x:1,node2:2",
    ]
    settings = [*({"pcmk_host_list": text} for text in lists), *({"pcmk_host_map": text} for text in maps)]
    settings += [{"pcmk_host_list": "node1", "pcmk_host_check": check} for check in ("none", "static-list", "static")]
    settings += [{"pcmk_host_list": "node1", "pcmk_host_map": "node2:2"}, {"pcmk_host_check": "static-list"}]
    parameters = {f"dummy{number}": pairs for number, pairs in enumerate(settings)}
    parameters |= {name: {"pcmk_host_list": "node1 node2 node3"} for name in ("power", "banned", "avoided", "last")}
    bans = tuple((name, node, score) for name, score in (("banned", "-INFINITY"), ("avoided", "-5")) for node in ("node1", "node2"))
    design = Design({name: ("fence_nothing", pairs) for name, pairs in parameters.items()}, bans=bans, is_disabled=True)
    replace_resources(cluster, "".join(write_devices(design)), "".join(write_bans(design)))
    return list(parameters)


def replace_resources(cluster, resources: str, constraints: str) -> None:
    configuration = cluster.run("on", 1, "cibadmin", "--query", "--scope", "configuration")
    for tag, content in (("resources", resources), ("constraints", constraints)):
        configuration = re.sub(rf"(?s)<{tag}/>|<{tag}>.*</{tag}>", f"<{tag}>{content}</{tag}>", configuration)
    cluster.run("on", 1, "cibadmin", "--replace", "--scope", "configuration", "--xml-text", configuration)


def ask_fencer(cluster, node: int, target: int) -> set[str]:
    """Return the devices with which a node would fence a target, once it has registered the last one."""
    for _ in range(60):
        names = set(cluster.run("on", node, program("stonith_admin"), "--list", f"node{target}", check=False).split())
        if "last" in names:
            return names
        time.sleep(0.5)
    pytest.fail(f"node {node} did not register the devices")


def test_the_hosts_of_each_device_are_those_of_stonith_admin(cluster):
    """Fencing stays disabled, and no device is started."""
    cluster.fence(False)
    cluster.run("on", 1, "crm_attribute", "--name", "stop-all-resources", "--update", "true")
    try:
        devices = create_dummy_devices(cluster)
        cib = cluster.run("on", 1, "cibadmin", "--query")
        real = {target: set().union(*(ask_fencer(cluster, node, target) for node in {1, 2, 3} - {target})) for target in (1, 2, 3)}
    finally:
        replace_resources(cluster, "", "")
        cluster.run("on", 1, "crm_attribute", "--name", "stop-all-resources", "--delete")

    ours, theirs = {}, {}
    for device in devices:
        alone_in_cib = re.sub(rf'(?s)<primitive id="(?!{device}").*?</primitive>', "", cib)
        nodes = read_files({"cib.xml": alone_in_cib}).deployment.nodes
        ours[device] = {node.name: node.values.get("nodes.fencing_device") for node in nodes}
        theirs[device] = {f"node{target}": device in names for target, names in real.items()}
    assert ours == theirs


def test_a_forbidden_resource_and_a_disabled_fence_device_reach_the_answer(cluster):
    """The lab runs Debian, for which no vendor has these rules, so the cluster's own files are judged as those of SLES 16."""
    system = cluster.folder / "system.yaml"
    system.write_text("nodes: [{name: node1, os: SLES 16}, {name: node2, os: SLES 16}, {name: node3, os: SLES 16}]\n")

    def problems(name: str) -> set[str]:
        (bundle,) = cluster.collect(name, 1)
        members = [member for member in open_bundle(bundle) if isinstance(member, LoadedFile) and member.name.endswith(CLUSTER_FILES)]
        files = [cluster.folder / f"{name}-{Path(member.name).name}" for member in members]
        for file, member in zip(files, members, strict=True):
            file.write_bytes(member.data)
        answer = json_answer("check", *files, system, "--as-of", "2026-12-01")
        return {finding["text"] for finding in answer["findings"]}

    def change(operation: str, resource: str) -> None:
        cluster.run("on", 1, "cibadmin", operation, "--scope", "resources", "--xml-text", resource)

    cluster.fence(True)
    try:
        change("--create", FENCE_DEVICE.format(role="Started"))
        before = problems("before")
        change("--create", OCFS2)
        forbidden = problems("forbidden")
        change("--modify", FENCE_DEVICE.format(role="Stopped"))
        disabled = problems("disabled")
    finally:
        for name in ("data", "power"):
            change("--delete", f'<primitive id="{name}"/>')

    assert forbidden - before == {"SLE HA 16 does not include OCFS2."}
    assert any("fencing device" in text for text in disabled - forbidden), disabled


@pytest.fixture(scope="module")
def reports_by_fencing(cluster):
    """The bundle, the sos report and the crm report of the first node: with fencing off, and then on."""
    device = ("--scope", "resources", "--xml-text", FENCE_DEVICE.format(role="Started"))
    reports = {}
    cluster.run("on", 1, "cibadmin", "--create", *device)
    try:
        for fencing in (False, True):
            name = f"fencing-{fencing}"
            cluster.fence(fencing)
            reports[fencing] = (*cluster.collect(name, 1), cluster.sos_report(name, 1), cluster.crm_report(name, 1))
    finally:
        cluster.run("on", 1, "cibadmin", "--delete", *device)
    return reports


@pytest.mark.parametrize("kind", range(3), ids=["bundle", "sos", "crm"])
def test_a_folder_with_reports_from_before_and_after_a_fix_gives_the_newer_state(reports_by_fencing, kind, tmp_path):
    """They are seconds apart. The older is copied last, so that the files' times say the opposite."""
    newer, older = (Path(shutil.copy(reports_by_fencing[fencing][kind], tmp_path)) for fencing in (True, False))
    together = read_evidence(tmp_path).deployment
    (replaced,) = (record for record in together.collected if record.use is ReportUse.REPLACED)

    assert together.values["cluster.fencing_enabled"] is True
    assert together.node_views() == read_evidence(newer).deployment.node_views()
    assert older.name in replaced.folder


@pytest.mark.parametrize("fencing", [True, False])
def test_sos_report_and_crm_report_give_the_cluster_facts_of_the_collector(reports_by_fencing, command, fencing):
    """The answer says that fencing is off, although Debian has no rule on it."""
    bundle, sos_report, crm_report = reports_by_fencing[fencing]
    ours = read_evidence(bundle).deployment
    reports = {sos_report: (), crm_report: NOT_IN_CRM_REPORT}

    assert ours.values["cluster.fencing_enabled"] is fencing
    for report, lacking in reports.items():
        reading = read_evidence([report])
        theirs = reading.deployment
        (record,) = theirs.collected
        answer = " ".join(command("check", report, "--as-of", "2026-12-01").stdout.split())

        assert cluster_facts(theirs) == {field: found for field, found in cluster_facts(ours).items() if field not in lacking}
        assert theirs.node_list.complete and {node.name for node in theirs.nodes} == {"node1", "node2", "node3"}
        assert (theirs.name, record.machine, reading.unread) == ("lab", "node1", ()) and record.date
        assert bool(re.search(r"(?i)fencing \(STONITH\) is disabled", answer)) is not fencing, answer


def cluster_facts(deployment) -> dict[str, object]:
    facts = {field: found for field, found in deployment.values.items() if field.startswith("cluster.")}
    return facts | {field: default for field, default in UNSET.items() if facts[field] is ABSENT}


def test_the_shell_script_finds_the_same_facts(cluster):
    """Each node runs it in another shell, and with another awk."""
    script = cluster.folder / "collect.sh"
    script.write_text(shell_script())
    places = [cluster.folder / f"{shell}.tar.gz" for shell in SHELLS]
    for node, (shell, place) in enumerate(zip(SHELLS, places, strict=True), 1):
        tools = tools_of(shell, cluster.folder)
        cluster.run("on", node, "env", f"PATH={tools}", tools / "sh", script, "-o", place, check=False)
    found = facts_of(*places)

    assert found == facts_of(*cluster.collect("python", 1, 2, 3))
    assert found["cluster.have_quorum"] is True and found["nodes"] == (True, ["node1", "node2", "node3"])


def test_ansible_enrols_all_nodes_with_one_token(cluster, command):
    """They report over HTTPS and become one system. A dry run and a second run change nothing, and no output shows a token."""
    with ansible_lab(cluster) as lab:
        made = command("serve", "token", "all nodes", "--may=enrol", "--owner=Contoso", *lab.server.data_options)
        dry, first, second = (lab.play(made.stdout.strip(), *options) for options in (["--check", "--limit=node1"], ["--diff", "-v"], []))
        api = lab.server.program(lab.server.person("eva", "engineers"), "read")
        until_judged(api)
        (system,) = api.get("/api/v1/local/systems").json()["items"]
        heard = api.get("/api/v1/local/deployments/lab/nodes").json()["nodes"]
        tokens = {cluster.run("on", node, "cat", f"{SETTINGS}/token") for node in (1, 2, 3)}
        units = cluster.run("on", 1, "cat", *(f"/etc/systemd/system/{unit}" for unit in UNITS))
        enabled = cluster.run("on", 1, "systemctl", "is-enabled", UNITS[1])
        settings = cluster.run("on", 1, "sh", "-ac", f". {SETTINGS}/environment; printenv SQLCMDUSER")

    assert (system["name"], system["owner"]) == ("lab", "Contoso")
    assert [node["name"] for node in heard if node["heard_at"]] == ["node1", "node2", "node3"]
    assert len(tokens) == 3 and made.stdout not in tokens and not re.search(r"sup_[\w-]{20}", dry + first + second)
    assert "changed=0" not in first and second.count("changed=0") == 3
    assert (enabled, settings) == ("enabled\n", f"{ODD_VALUE}\n")
    installer = command("collect", "--shell", "--schedule", "--send", lab.server.url).stdout
    expected = "".join(re.findall(r"(?s)cat > /etc/systemd/\S+ <<'END'\n(.*?)END\n", installer))
    assert units == expected.replace("/etc/supportable", SETTINGS).replace("/usr/local/libexec/supportable", SETTINGS)


def test_the_facts_change_as_the_cluster_does(cluster):
    """Fencing on and off, a cut link and a dead node are what the bundles say, each node from its own side, all of it one deployment."""
    cluster.fence(True)
    on = read_evidence(cluster.collect("on", 1, 2, 3))
    cluster.fence(False)
    off = read_evidence(cluster.collect("off", 1, 2, 3))

    for reading, enabled in ((on, True), (off, False)):
        assert value(reading, "cluster.fencing_enabled") is enabled
        assert value(reading, "cluster.have_quorum") is True
        assert value(reading, "cluster.service") == "pacemaker"
        nodes = reading.deployment.listing("nodes")
        assert nodes.complete and {node.name for node in nodes.items} == {"node1", "node2", "node3"}
        assert reading.deployment.unattributed == ()
        assert all(isinstance(node.fact("nodes.cluster_stack_version"), Known) for node in nodes.items)
        disagree = [name for name, fact in reading.deployment.facts.items() if isinstance(fact, Unknown)]
        assert disagree == []

    cluster.link(3, "down")
    cluster.wait(1, r"OFFLINE: \[ node3 \]|node3: (?:OFFLINE|UNCLEAN)")
    cluster.wait(3, "partition WITHOUT quorum")
    cut = cluster.collect("cut", 1, 2, 3)
    sides = [value(read_evidence([node]), "cluster.have_quorum") for node in cut]
    together = read_evidence(cut).deployment.fact("cluster.have_quorum")
    assert sides == [True, True, False]
    assert isinstance(together, Unknown) and "cut-1.tar.gz" in together.reason and "cut-3.tar.gz" in together.reason

    cluster.link(3, "up")
    cluster.wait(1, r"Online: \[ node1 node2 node3 \]")
    before = states(cluster.collect("whole", 1)[0])
    cluster.run("on", 3, "pkill", "-KILL", "corosync", check=False)
    cluster.wait(1, r"OFFLINE: \[ node3 \]|node3: (?:OFFLINE|UNCLEAN)")
    for node in (1, 2):
        cluster.wait(node, "Current DC: node[12] ")
    down = cluster.collect("down", 1, 2)
    reading = read_evidence(down)
    assert before == {"node1": "true", "node2": "true", "node3": "true"}
    assert states(down[0]) == states(down[1]) == {"node1": "true", "node2": "true", "node3": "false"}
    assert value(reading, "cluster.have_quorum") is True
    nodes = reading.deployment.listing("nodes")
    seen = {node.name: isinstance(node.fact("nodes.cluster_stack_version"), Known) for node in nodes.items}
    assert nodes.complete and seen == {"node1": True, "node2": True, "node3": False}


def states(bundle: Path) -> dict[str, str]:
    """Which nodes the bundle's `crm_mon` shows online."""
    data = next(
        member.data for member in open_bundle(bundle) if isinstance(member, LoadedFile) and member.name.endswith("crm_mon.xml")
    ).decode()
    return dict(re.findall(r'<node name="(\w+)" id="\d+" online="(\w+)"', data))


def test_collecting_on_a_node_writes_nothing_but_the_bundle(cluster, tmp_path):
    """Every file that the command and all its children open for writing, make, rename or remove is the bundle, a null device, or a queue
    between a query and the daemon that answers it."""
    program("strace")
    trace, place = cluster.folder / "trace", cluster.folder / "traced.tar.gz"
    calls = (
        "trace=open,openat,creat,unlink,unlinkat,rename,renameat,renameat2,mkdir,mkdirat,rmdir,link,linkat,symlink,symlinkat,"
        "chmod,fchmodat,chown,fchownat,truncate,mknod,mknodat,utimensat"
    )
    strace = ["strace", "-f", "-qq", "-o", str(trace), "-e", calls]
    # The first run of any command fills the cache of packs. In the shared one, a test with other end dates may replace an entry.
    on_node = ("on", 1, "env", "PYTHONDONTWRITEBYTECODE=1", f"SUPPORTABLE_CACHE={tmp_path / 'cache'}")
    cluster.run(*on_node, COMMAND, "collect", "-o", tmp_path / "first.tar.gz", check=False)
    cluster.run(*on_node, *strace, COMMAND, "collect", "-o", place, check=False)

    writes = []
    for line in trace.read_text(errors="replace").splitlines():
        told = re.search(r"(\w+)\((?:AT_FDCWD, )?\"([^\"]*)\"(.*)", line)
        if told is None or "ENOENT" in line:
            continue
        call, path, rest = told.groups()
        if call in ("open", "openat") and not re.search("O_WRONLY|O_RDWR|O_CREAT|O_TRUNC|O_APPEND", rest):
            continue
        writes.append(path)

    ours = [path for path in writes if path.startswith(str(cluster.folder))]
    assert place.is_file() and ours
    assert {path for path in writes if path not in ours and not re.match(r"/dev/(null|tty)$|/dev/shm/qb-", path)} == set()
