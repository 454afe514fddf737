"""A resource gives the same facts in every format of Pacemaker, and reaches the rules about it."""

from typing import NamedTuple

import pytest

from command_runs import json_answer
from supportable.evidence.read import read_files

pytestmark = pytest.mark.quick


class Given(NamedTuple):
    """A resource to print. `stopped` is where it is disabled: in `itself` or in its `group`."""

    agent: str
    parameters: tuple[tuple[str, str], ...] = ()
    stopped: str = ""

    @property
    def parts(self) -> dict[str, str]:
        words = self.agent.split(":")
        return dict(zip(("class", "provider", "type") if len(words) == 3 else ("class", "type"), words, strict=True))


def cib(*resources: Given) -> str:
    stop = '<meta_attributes><nvpair name="target-role" value="Stopped"/></meta_attributes>'
    text = ""
    for number, given in enumerate(resources):
        agent = " ".join(f'{key}="{word}"' for key, word in given.parts.items())
        pairs = "".join(f'<nvpair name="{name}" value="{value}"/>' for name, value in given.parameters)
        text += f'<group id="g{number}"><primitive id="r{number}" {agent}><instance_attributes>{pairs}</instance_attributes>'
        text += f"{stop * (given.stopped == 'itself')}</primitive>{stop * (given.stopped == 'group')}</group>"
    nodes = '<node id="1" uname="a"/><node id="2" uname="b"/>'
    return f"<cib><configuration><crm_config/><nodes>{nodes}</nodes><resources>{text}</resources></configuration></cib>"


def crm(*resources: Given, sbd: str = "false") -> str:
    stop, text = " \\\n\tmeta target-role=Stopped", "node 1: a\nnode 2: b\n"
    for number, given in enumerate(resources):
        pairs = "".join(f' {name}="{value}"' for name, value in given.parameters)
        text += f"primitive r{number} {given.agent} \\\n\tparams x=1{pairs}{stop * (given.stopped == 'itself')}\n"
        text += f"group g{number} r{number}{stop * (given.stopped == 'group')}\n"
    return f"{text}property cib-bootstrap-options: \\\n\thave-watchdog={sbd} \\\n\tstonith-enabled=true\n"


def pcs_config(*resources: Given) -> str:
    sections = {True: "", False: ""}
    for number, given in enumerate(resources):
        agent = " ".join(f"{key}={word}" for key, word in given.parts.items())
        text = f"  Group: g{number}\n" + "    Meta Attributes: m\n      target-role=Stopped\n" * (given.stopped == "group")
        text += f"    Resource: r{number} ({agent})\n      Attributes: i\n"
        text += "".join(f'        {name}="{value}"\n' for name, value in given.parameters)
        sections[given.agent.startswith("stonith")] += text + "      Meta Attrs: target-role=Stopped\n" * (given.stopped == "itself")
    head = "Cluster Name: c\nCorosync Nodes:\n a b\nPacemaker Nodes:\n a b\n"
    return f"{head}\nResources:\n{sections[False]}\nStonith Devices:\n{sections[True]}\nCluster Properties:\n a-b: c\n"


def pcs_status(*resources: Given) -> str:
    text = "Cluster name: c\nCluster Summary:\n  * Stack: corosync\n  * 2 nodes configured\n\nNode List:\n  * Online: [ a b ]\n"
    text += "\nFull List of Resources:\n"
    for number, given in enumerate(resources):
        text += f"  * r{number}\t({given.agent}):\t {'Stopped (disabled)' if given.stopped else 'Started a'}\n"
    return f"{text}\nDaemon Status:\n  corosync: active/disabled\n  pacemaker: active/disabled\n  pcsd: active/enabled\n"


def crm_mon(*resources: Given) -> str:
    text = ""
    for number, given in enumerate(resources):
        role = "Stopped" if given.stopped else "Started"
        text += f'<resource id="r{number}" resource_agent="{given.agent}" target_role="{role}"/>'
    summary = f'<summary><nodes_configured number="2"/><resources_configured number="{len(resources)}"/></summary>'
    nodes = '<nodes><node name="a" type="member"/><node name="b" type="member"/></nodes>'
    return f"<crm_mon>{summary}{nodes}<resources>{text}</resources></crm_mon>"


CONFIGURATIONS = (cib, crm, pcs_config)
FORMATS = (*CONFIGURATIONS, pcs_status, crm_mon)
IPMI = Given("stonith:fence_ipmilan", (("pcmk_host_list", "a b"),))
KDUMP = Given("stonith:fence_kdump")
WEB = Given("ocf:heartbeat:apache")


def mounting(file_system: str, options: str = "noatime") -> Given:
    return Given("ocf:heartbeat:Filesystem", (("fstype", file_system), ("options", options)))


def deployment_in(*texts: str):
    return read_files({f"{number}.txt": text.encode() for number, text in enumerate(texts)}).deployment


def of_nodes(deployment, field: str) -> list[object]:
    return [node.values.get(field) for node in sorted(deployment.listing("nodes").items, key=lambda node: node.name)]


@pytest.fixture
def answer(tmp_path):
    """Return the answer for an output, on two nodes with this system."""

    def check(output: str, system: str) -> dict[str, object]:
        (tmp_path / "output.txt").write_text(output)
        (tmp_path / "nodes.yaml").write_text(f"nodes: [{{name: a, os: {system}}}, {{name: b, os: {system}}}]")
        day = "2024-01-01" if system == "RHEL 7.9" else "2026-12-27"
        return json_answer("check", tmp_path, "--as-of", day)

    return check


@pytest.mark.parametrize("printed", FORMATS)
@pytest.mark.parametrize("useless", [IPMI._replace(stopped="itself"), IPMI._replace(stopped="group"), KDUMP])
def test_a_device_that_cannot_fence_gives_no_fencing(printed, useless: Given):
    """It is not counted, covers no node and names no agent, and takes nothing from a working device."""
    alone = deployment_in(printed(useless, WEB))

    assert (alone.values["cluster.fencing_devices"], alone.values.get("cluster.fence_agent")) == (0, None)
    assert of_nodes(alone, "nodes.fencing_device") == [False, False]
    assert deployment_in(printed(useless, IPMI)).values["cluster.fencing_devices"] == 1


@pytest.mark.parametrize("printed", FORMATS)
def test_the_fence_agent_shows_the_platform(printed):
    """Beside a power device, the agent of a hypervisor may fence guests of the cluster, and shows nothing."""
    virtual = Given("stonith:fence_pve")

    assert of_nodes(deployment_in(printed(virtual, KDUMP)), "nodes.hypervisor") == ["proxmox-ve"] * 2
    assert of_nodes(deployment_in(printed(Given("stonith:fence_gce"))), "nodes.cloud") == ["google-cloud"] * 2
    assert of_nodes(deployment_in(printed(virtual, IPMI)), "nodes.virtual") == [None, None]


@pytest.mark.parametrize("printed", CONFIGURATIONS)
def test_parameters_are_read_from_every_configuration(printed):
    """A host map covers the nodes that it names, a file system shows its topic, and a password goes nowhere."""
    device = Given("stonith:fence_apc", (("pcmk_host_map", "b:2;c:3"), ("password", "hunter2")))
    deployment = deployment_in(printed(device, mounting("xfs"), mounting("ocfs2")))

    assert of_nodes(deployment, "nodes.fencing_device") == [False, True]
    assert deployment.values["uses.ocfs2"] and deployment.values["cluster.resilient_storage"]
    assert "uses.gfs2" not in deployment.values and "hunter2" not in repr(tuple(deployment))


def fencing(**parameters: str) -> Given:
    return Given("stonith:fence_apc", tuple((f"pcmk_host_{name}", text) for name, text in parameters.items()))


COVERAGE = [
    ([fencing(list="a")], False),
    ([fencing(map="a:1,2")], False),
    ([fencing(list="a"), fencing(list="b")._replace(stopped="itself")], False),
    ([fencing(list="a"), KDUMP], False),
    ([fencing(list="a"), fencing(map="b:2")], True),
    ([fencing(list="a", map="b:2")], True),
    ([fencing(list="a,b")], True),
    ([fencing(list="a"), fencing()], None),
    ([fencing(list="a"), fencing(list="a", check="status")], None),
    ([fencing(list="a b.example.com")], False),
    ([fencing(list="a B")], True),
    ([fencing(list="a XXXX")], None),
]


@pytest.mark.parametrize("printed", CONFIGURATIONS)
def test_a_node_lacks_a_device_only_if_all_host_lists_show_it(printed):
    """A device without a list, or a masked name, leaves the second node unknown."""
    for devices, is_covered in COVERAGE:
        assert of_nodes(deployment_in(printed(*devices, WEB)), "nodes.fencing_device") == [True, is_covered], devices


@pytest.mark.parametrize("setting", ["stonith-enabled=true", "maintenance-mode=false"])
def test_only_a_device_for_every_node_gives_a_plain_yes(answer, setting):
    """Whether fencing is on by a setting or by default, a node in no list is a problem or a condition, and no passed check."""
    lacking, unmatched, covered = (
        answer(crm(fencing(list=hosts), WEB).replace("stonith-enabled=true", setting), "RHEL 9.8") for hosts in ("a", "a XXXX", "a b")
    )

    assert [finding["text"] for finding in lacking["findings"]] == [
        "The cluster cannot fence b, because no fencing device lists that name."
    ]
    assert "if every node can be fenced" in unmatched["headline"]
    assert not any(check["text"].startswith("Fencing") for check in unmatched["fine"])
    assert (covered["status"], covered["conditions"].count("every node can be fenced")) == ("supported", 0)


def test_no_working_device_and_no_sbd_is_the_headline(answer):
    """The status of the daemons shows that SBD is off."""
    said = answer(pcs_status(IPMI._replace(stopped="itself"), WEB), "RHEL 9.8")

    assert said["status"] == "not-supported" and "the fencing device is disabled" in said["headline"]


def test_only_an_intact_list_of_daemons_shows_that_sbd_is_off():
    """A cut, a further line, a filter or another source leaves it open or decides otherwise."""
    status = pcs_status(WEB)
    doubtful = (
        status.removesuffix("  pcsd: active/enabled\n"),
        status + "  ...\n",
        status + "  sbd: inactive/enabled\n",
        "[root@a ~]# pcs status | grep -v s.d\n" + status,
    )

    assert deployment_in(status).values["cluster.sbd"] is False
    assert [deployment_in(text).values.get("cluster.sbd") for text in doubtful] == [None] * len(doubtful)
    assert deployment_in(status, crm(WEB, sbd="true")).values["cluster.sbd"] is True


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize(
    ("resource", "forbidding", "words", "allowing"),
    [
        (mounting("ocfs2"), "SLES 16", "OCFS2", "SLES 15 SP7"),
        (mounting("gfs2"), "SLES 15 SP6", "writing to GFS2", "RHEL 9.8"),
        (Given("ocf:heartbeat:podman"), "RHEL 7.9", "podman", "SLES 15 SP7"),
        (Given("ocf:heartbeat:LVM-activate"), "RHEL 7.9", "LVM-activate", "SLES 15 SP7"),
        (Given("ocf:heartbeat:clvm"), "RHEL 9.8", "clvmd", "RHEL 7.9"),
        (Given("nagios:check_tcp"), "RHEL 10.1", "nagios", "RHEL 9.8"),
    ],
)
def test_a_resource_lowers_the_status_only_where_a_rule_objects(answer, resource: Given, forbidding: str, words: str, allowing: str):
    """Elsewhere the same cluster stays supported."""
    said = answer(crm(IPMI, resource), forbidding)

    assert said["status"] != "supported" and words in said["headline"]
    assert answer(crm(IPMI, resource), allowing)["status"] == "supported"


def test_drbd_gets_a_row_and_leaves_red_hats_own_products_supported(answer):
    """Red Hat excludes DRBD itself, which LINBIT supports on RHEL 9, while SUSE ships it."""
    red_hat, suse = (answer(crm(IPMI, Given("ocf:linbit:drbd")), system) for system in ("RHEL 9.8", "SLES 15 SP7"))

    assert (red_hat["status"], suse["status"]) == ("supported", "supported")
    assert [(row["vendor"], row["status"]) for row in red_hat["stack"] if row["product"] == "DRBD"] == [("LINBIT", "supported")]
    assert "but not DRBD" in red_hat["third_party"][0]["text"] and "third_party" not in suse


def test_signs_that_depend_on_more_than_the_agent():
    """Mount options, the technology of a bundle, and what else the cluster has."""
    suse, red_hat = (f"nodes: [{{name: a, os: {system}}}, {{name: b, os: {system}}}]" for system in ("SLES 15 SP7", "RHEL 10.1"))
    with_bundle = cib(WEB).replace("<resources>", '<resources><bundle id="c"><rkt image="i"/></bundle>')

    def topics(*texts: str) -> set[str]:
        return {field.removeprefix("uses.") for field in deployment_in(*texts).values if field.startswith("uses.")}

    assert topics(crm(mounting("gfs2", "noatime,ro"))) == {"gfs2", "read-only-gfs2"}
    assert topics(crm(mounting("gfs2", "errors=remount-ro"))) == {"gfs2"}
    assert "rkt-bundles" in topics(with_bundle, red_hat) - topics(with_bundle.replace("rkt", "podman"), red_hat)
    assert "fence-kdump-alone" in topics(crm(KDUMP), suse) - topics(crm(KDUMP, IPMI), suse)
    assert "fence-kdump-with-sbd" in topics(crm(KDUMP, sbd="true"), suse) - topics(crm(KDUMP, sbd="true"), red_hat)
