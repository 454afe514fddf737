"""Text copied from a terminal or a ticket: each output goes to its reader, and facts stay with the right machine."""

from evidence_samples import COROSYNC, OS_RELEASE, PCS_CONFIG, PCS_STATUS
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import text_of
from supportable.evidence.read import read_files
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import ABSENT, NameList, Observation

TERMINAL = (
    b"[root@n1 ~]# pcs status\n"
    + PCS_STATUS
    + b"[root@n1 ~]# cat /etc/corosync/corosync.conf\n"
    + COROSYNC
    + b"[root@n1 ~]# uptime\n 10:00:01 up 1 day\n[root@n1 ~]# cat /etc/os-release\n"
    + OS_RELEASE
    + b"n2:~ # cat /etc/os-release\n"
    + OS_RELEASE.replace(b"15.5", b"15.6")
)


def facts(text: bytes) -> set[tuple[object, ...]]:
    return {
        (observation.field, observation.item, observation.value)
        for observation in read_file(Evidence("a.txt", text_of(text))).records
        if isinstance(observation, Observation)
    }


def test_each_output_goes_to_its_reader_and_machines_stay_separate():
    """The prompt identifies the machine, and unrecognised lines are counted with their command."""
    seen = read_file(Evidence("a.txt", text_of(TERMINAL)))
    packs = {
        observation.item: (observation.value, observation.source.line)
        for observation in seen.records
        if isinstance(observation, Observation) and "service_pack" in observation.field
    }

    assert seen.reader_names == ("pcs-status", "corosync-conf", "os-release")
    assert {item: TERMINAL.split(b"\n")[line - 1] for item, (_, line) in packs.items()} == {
        "n1": b'VERSION_ID="15.5"',
        "n2": b'VERSION_ID="15.6"',
    }
    assert seen.reason == "1 other line not read, after `uptime`"


def test_a_file_that_the_node_does_not_have_is_not_unread_output():
    """`collect --script` asks for files that not every node has. Another error of `cat` is still reported."""
    session = b"[root@n1 ~]# cat /etc/os-release\n" + OS_RELEASE + b"[root@n1 ~]# cat /etc/sysconfig/sbd\ncat: /etc/sysconfig/sbd: "

    assert read_file(Evidence("a.txt", text_of(session + b"No such file or directory\n"))).reason is None
    assert "not read" in read_file(Evidence("a.txt", text_of(session + b"Permission denied\n"))).reason


def test_outputs_are_read_from_markdown_code_fences():
    """Tickets and notes mix prose with command output."""
    text = b"Our cluster:\n\n```\n" + PCS_CONFIG + b"```\n\nand its file:\n\n~~~ini\n" + COROSYNC + b"~~~\n"

    assert read_file(Evidence("a.md", text_of(text))).reader_names == ("pcs-config", "corosync-conf")


def test_nothing_is_inferred_from_what_a_filtered_output_omits():
    """Nothing is concluded from what a filtered output does not show; what it shows counts."""
    text, found = PCS_CONFIG, "cluster.no_quorum_policy"
    whole, part = (facts(b"[root@n1 ~]# pcs config" + end + b"\n" + text) for end in (b"", b" | grep -v stonith-enabled"))

    assert ("cluster.fencing_enabled", None, ABSENT) in whole - part
    assert (found, None, "freeze") in part
    assert not [
        entry for entry in read_file(Evidence("a", text_of(b"$ pcs config | grep -v x\n" + text))).records if isinstance(entry, NameList)
    ]


def test_a_comment_that_looks_like_a_command_does_not_split_a_deployment_file():
    """Users may note in a comment where a value came from."""
    text = b"deployment: d\ncluster:\n# pcs status\n  service: pacemaker\n"

    assert read_file(Evidence("a.yaml", text_of(text))).reader_names == ("deployment-file",)


def test_a_page_that_quotes_a_deployment_file_is_not_one():
    """Invalid YAML quoted in a document must not prevent the other evidence from being read."""
    page = "# How to\n\nwaivers: see below.\n\n```yaml\ncluster: {service: x\n```\n"
    seen = read_file(Evidence("howto.md", page))

    assert seen.records == []
    assert seen.reason is not None


def test_a_command_that_was_not_read_is_named_without_its_arguments():
    """The arguments may contain a password."""
    text = b"[root@a ~]# mysql -phunter2\nsomething\n[root@a ~]# PGPASSWORD=hunter2 psql\nsomething\n"

    assert "after `mysql`, `psql`" in read_file(Evidence("a", text_of(text))).reason


def test_two_outputs_of_one_kind_without_prompts_are_not_merged():
    """Two clusters are not merged into one with the nodes of both, and two machines are both listed."""
    status = b"Cluster name: c\nStack: corosync\n2 nodes configured\nOnline: [ %b ]\n"
    uname = b"Linux %b 5.14.0-1.el9.x86_64 #1 SMP x86_64 GNU/Linux\n"

    assert "more than one cluster" in read_files({"a": status % b"a b" + status % b"c d"}).unread[0].reason
    assert [node.name for node in read_files({"a": uname % b"a" + uname % b"b"}).deployment.listing("nodes").items] == ["a", "b"]
