"""One fencing configuration has one answer in every spelling, and a printed command shows the facts that its reply sets."""

import re

import pytest

from answer.systems import DAY
from command_runs import this_process
from shipped import CACHE
from supportable.checking.check import check

SYSTEM = 'NAME="Red Hat Enterprise Linux"\nID="rhel"\nVERSION_ID="9.6"\n'
MEMBERS = ("elm", "fir")
NODE_LIST = "".join(f"node {{\nring0_addr: {name}\nname: {name}\nnodeid: {number}\n}}\n" for number, name in enumerate(MEMBERS, 1))
COROSYNC = f"totem {{\nversion: 2\ncluster_name: wood\n}}\nnodelist {{\n{NODE_LIST}}}\nquorum {{\nprovider: corosync_votequorum\n}}\n"
PROPERTIES = {"have-watchdog": "false", "stonith-enabled": "true"}
PCS_PROPERTIES = "Cluster Properties: cib-bootstrap-options\n  have-watchdog=false\n  stonith-enabled=true\n"
AGENT = "fence_ipmilan"


def device(hosts="", *, agent=AGENT, role="Started", **parameters):
    return agent, {"ip": "bmc", **({"pcmk_host_list": hosts} if hosts else {}), **parameters}, role


# The devices, and for each member whether it can be fenced; None if the configuration does not say.
CONFIGURATIONS = {
    "one each": ([device("elm"), device("fir")], (True, True)),
    "a map": ([device(pcmk_host_map="elm:1;fir:2")], (True, True)),
    "one missing": ([device("elm")], (True, False)),
    "missing in a map": ([device(pcmk_host_map="fir:2")], (False, True)),
    "one disabled": ([device("elm"), device("fir", role="Stopped")], (True, False)),
    "only kdump": ([device("elm"), device("fir", agent="fence_kdump")], (True, False)),
    "one without a list": ([device("elm"), device()], (True, None)),
    "a masked name": ([device("elm"), device("XXXX")], (True, None)),
}


def as_cib(devices):
    def pairs(settings):
        return "".join(f'<nvpair id="{name}" name="{name}" value="{value}"/>' for name, value in settings.items())

    nodes = "".join(f'<node id="{number}" uname="{name}"/>' for number, name in enumerate(MEMBERS, 1))
    resources = "".join(
        f'<primitive id="d{number}" class="stonith" type="{agent}"><instance_attributes id="i">{pairs(parameters)}</instance_attributes>'
        f'<meta_attributes id="m">{pairs({"target-role": role})}</meta_attributes></primitive>'
        for number, (agent, parameters, role) in enumerate(devices)
    )
    return (
        '<cib validate-with="pacemaker-3.9" epoch="1"><configuration><crm_config><cluster_property_set id="cib-bootstrap-options">'
        f"{pairs(PROPERTIES)}</cluster_property_set></crm_config><nodes>{nodes}</nodes><resources>{resources}</resources>"
        "<constraints/></configuration><status/></cib>\n"
    )


def words(settings, separator=" "):
    return separator.join(f"{name}={value}" for name, value in settings.items())


def pcs_devices(devices, separator="\n      "):
    return "".join(
        f"  Resource: d{number} (class=stonith type={agent})\n    Attributes:{separator}{words(parameters, separator)}\n"
        f"    Meta Attributes:{separator}target-role={role}\n"
        for number, (agent, parameters, role) in enumerate(devices)
    )


def as_pcs_config(devices):
    nodes = "Corosync Nodes:\n elm fir\nPacemaker Nodes:\n elm fir\n"
    return f"Cluster Name: wood\n{nodes}\nStonith Devices:\n{pcs_devices(devices)}\n{PCS_PROPERTIES}"


def as_pcs_stonith(devices, separator="\n      ", command="pcs stonith config"):
    return f"[root@elm ~]# {command}\n{pcs_devices(devices, separator)}[root@elm ~]# pcs property config\n{PCS_PROPERTIES}"


def as_older_pcs_stonith(devices):
    return as_pcs_stonith(devices, " ")


def as_crm(devices):
    resources = "".join(
        f"primitive d{number} stonith:{agent} \\\n\tparams {words(parameters)} \\\n\tmeta target-role={role}\n"
        for number, (agent, parameters, role) in enumerate(devices)
    )
    return f"node 1: elm\nnode 2: fir\n{resources}property cib-bootstrap-options: \\\n\t{words(PROPERTIES)}\n"


@pytest.fixture
def checked(tmp_path):
    def run(files):
        for name, text in {"os-release": SYSTEM, "corosync.conf": COROSYNC, **files}.items():
            (tmp_path / name).write_text(text)
        return check([tmp_path], as_of=DAY, known=DAY, cache=CACHE)

    return run


def list_fenced(judgement):
    return tuple(node.values.get("nodes.fencing_device") for node in judgement.deployment.nodes)


def split_confirm_and_reply(folder):
    text = " ".join(this_process("check", folder, "--as-of", DAY).stdout.split())
    return text.partition(" Confirm ")[2].partition(" Reply ")[::2]


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("name", CONFIGURATIONS)
def test_every_spelling_gives_the_same_answer(checked, name):
    devices, fenced = CONFIGURATIONS[name]
    headlines = set()
    for spell in (as_cib, as_pcs_config, as_pcs_stonith, as_older_pcs_stonith, as_crm):
        judgement = checked({"cluster.txt": spell(devices)})
        headlines.add(judgement.answer.headline)

        assert list_fenced(judgement) == fenced, spell.__name__
        assert judgement.answer.status == ("not-supported" if False in fenced else "supported"), spell.__name__
    assert len(headlines) == 1


@pytest.mark.parametrize("command", ["pcs stonith config d0", "pcs stonith config | head"])
def test_an_excerpt_shows_no_missing_device(checked, command):
    assert False not in list_fenced(checked({"cluster.txt": as_pcs_stonith([device("elm")], command=command)}))


def test_the_commands_show_each_fact_of_the_reply(tmp_path):
    shown_by = {
        "cluster.fencing_enabled": "`cibadmin --query` that neither stonith-enabled",
        "nodes.fencing_device": "`stonith_admin --list",
    }
    (tmp_path / "os-release").write_text(SYSTEM)
    (tmp_path / "corosync.conf").write_text(COROSYNC)
    confirm, reply = split_confirm_and_reply(tmp_path)

    assert set(re.findall(r"`([\w.]+): yes`", reply)) == set(shown_by)
    assert all(command in confirm for command in shown_by.values())


def test_a_file_that_was_read_in_part_gets_a_reply(tmp_path):
    outputs = {"cat /etc/os-release": SYSTEM, "cat /etc/corosync/corosync.conf": COROSYNC, "uptime": "up 3 days\n"}
    (tmp_path / "elm.txt").write_text("".join(f"[root@elm ~]# {command}\n{output}" for command, output in outputs.items()))
    judgement = check([tmp_path], as_of=DAY, known=DAY, cache=CACHE)

    assert not judgement.read
    assert "`cluster.fencing_enabled: yes`" in split_confirm_and_reply(tmp_path)[1]


def test_a_reply_is_not_called_a_machine(checked):
    systems = "".join(f"[root@{name} ~]# cat /etc/os-release\n{SYSTEM}" for name in MEMBERS)
    answer = checked({"reply.yaml": "deployment: wood\nnodes.fencing_device: yes\n", "os-release": systems}).answer

    assert any(re.fullmatch(r"what \S*reply.yaml states is true of elm and fir", entry.text) for entry in answer.assumed)


def test_no_sbd_disk_is_assumed_without_a_sign_of_sbd(checked):
    answer = checked({"cluster.yaml": "deployment: wood\ncluster.fencing_enabled: yes\ncluster.fencing_devices: 0\n"}).answer

    assert answer.status == "open"
    assert not any("cluster.sbd_devices" in entry.fields and entry.value for entry in answer.assumed)
