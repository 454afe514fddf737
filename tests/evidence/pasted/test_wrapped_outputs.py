"""Output from several machines, behind `#` or on one line gives its facts on the right machine, or a reason, and never another fact."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from evidence_samples import COROSYNC, PCS_STATUS
from supportable.evidence.read import Reading, read_files
from wrappings import facts, texts

NINE, EIGHT = "Red Hat Enterprise Linux release 9.6 (Plow)\n", "Red Hat Enterprise Linux release 8.10 (Ootpa)\n"
CAT = "cat /etc/redhat-release"
PROMPT = "[ops@jump ~]$ "
REMOTE = [
    f"{PROMPT}ansible all -b -a '{CAT}'\nn1 | CHANGED | rc=0 >>\n{NINE}[WARNING]: Platform linux\nn2 | SUCCESS | rc=0 >>\n{EIGHT}",
    f"n1 | CHANGED | rc=0 | (stdout) {NINE}n2 | CHANGED | rc=0 | (stdout) {EIGHT}n3 | UNREACHABLE! => {{}}\n",
    f"ansible n1 -a '{CAT}'\nn1 | CHANGED | rc=0 >>\n{NINE}# next\nansible n2 -a '{CAT}'\nn2 | CHANGED | rc=0 >>\n{EIGHT}",
    f"{PROMPT}for h in n1 n2; do ssh $h {CAT}; done\n{NINE}{EIGHT}",
    f'{PROMPT}for i in {{1..2}}; do echo "== n$i =="; ssh -q root@n$i "{CAT}"; echo; done\n== n1 ==\n{NINE}\n== n2 ==\n{EIGHT}',
    f'{PROMPT}for h in $(cat hosts); do echo "--- $h"; ssh $h {CAT}; done\n--- n1\n{NINE}--- n2\n{EIGHT}',
    f'{PROMPT}for h in n1 n2\n> do\n> echo -n "$h: "\n> ssh $h {CAT}\n> done\nn1: {NINE}n2: {EIGHT}',
    f"$ for h in n1 n2; do ssh $h 'hostname; {CAT}'; done\nn1.example\n{NINE}n2.example\n{EIGHT}",
    f"{PROMPT}pdsh -w n[1-2] {CAT}\nn1: {NINE}n2: {EIGHT}",
    f"{PROMPT}ssh -l root n1 {CAT}\n{NINE}{PROMPT}ssh -o BatchMode=yes n2 sudo {CAT}\n{EIGHT}",
]


def reading(text: str) -> Reading:
    return read_files({"a.txt": text.encode()})


def commented(text: str) -> str:
    return "".join(f"# {line}\n" for line in text.splitlines())


@pytest.mark.parametrize("text", REMOTE)
def test_each_machine_gets_its_own_output(text: str):
    """Not the machine in the prompt, and each fact cites its own line."""
    nodes = reading(text).deployment.listing("nodes").items
    cited = [text.split("\n")[node.fact("nodes.os.release").sources[0].line - 1] for node in nodes]

    assert {node.name: node.values["nodes.os.release"] for node in nodes} == {"n1": "rhel-9", "n2": "rhel-8"}
    assert "9.6" in cited[0] and "8.10" in cited[1]


@pytest.mark.parametrize("printed", [NINE, NINE + EIGHT, f"ssh: connect to host n1 port 22: No route to host\n{NINE}{EIGHT}"])
def test_output_of_an_unknown_machine_is_given_to_none(printed: str):
    """The reason says how to show the names."""
    found = reading(f"{PROMPT}for h in n1 n2 n3; do ssh $h {CAT}; done\n{printed}")

    assert found.deployment.listing("nodes").items == () and found.deployment.unattributed == ()
    assert "which machine" in found.unread[0].reason


@pytest.mark.parametrize(
    ("command", "code", "complete"), [("pcs status", 0, True), ("pcs status | head -40", 0, False), ("pcs status", 1, False)]
)
def test_a_remote_command_that_filters_or_fails_gives_no_complete_list(command: str, code: int, complete: bool):
    """As it would at a prompt."""
    text = f'ansible n1 -m shell -a "{command}"\nn1 | CHANGED | rc={code} >>\n{PCS_STATUS.decode()}'

    assert reading(text).deployment.listing("nodes").complete is complete


def test_comments_are_output_but_never_settings():
    """A guide prints a status behind `#`; in a configuration file, the sign turns the line off."""
    status = PCS_STATUS.decode()

    assert reading(f"sudo pcs status\n\n{commented(status)}").deployment.values == reading(status).deployment.values
    assert reading(commented(status).replace("c1", "<b>c1</b>")).deployment.values["cluster.name"] == "c1"
    assert reading(f"{PROMPT}cat corosync.conf\n{commented(COROSYNC.decode())}").deployment.values == {}
    assert reading(f"{PROMPT}grep stonith notes\n# stonith-enabled=false\n").deployment.values == {}
    assert reading(f"set -e\n# {NINE}").deployment.unattributed == ()


def test_joined_lines_give_values_but_no_list():
    """They cite the one line. Breaks that are written out lose nothing."""
    found = reading("\n" + " ".join(PCS_STATUS.decode().split()))
    escaped = reading(PCS_STATUS.decode().replace("\n", "\\n"))

    assert found.deployment.fact("cluster.version").sources[0].line == 2 and not found.deployment.listing("nodes").complete
    assert reading(PROMPT + "pcs status " + " ".join(PCS_STATUS.decode().split()[:30])).deployment.values["cluster.name"] == "c1"
    assert "joined into one" in found.unread[0].reason
    assert escaped.deployment.values == reading(PCS_STATUS.decode()).deployment.values
    assert "joined into one" in reading(" ".join(f"node{number} 10.0.0.{number} up" for number in range(9))).unread[0].reason


def test_no_format_gives_another_fact_when_it_is_wrapped():
    """For the sample of every reader."""
    changes = (commented, lambda text: " ".join(text.split()), lambda text: text.replace("\n", " "), lambda text: text.replace("\n", "\\n"))
    wrong = [
        reader for reader, name, text in texts() for change in changes if facts(name, change(text).encode()) - facts(name, text.encode())
    ]

    assert wrong == []


@settings(max_examples=150, deadline=None, derandomize=True)
@given(
    st.sampled_from([*REMOTE, commented(PCS_STATUS.decode()), " ".join(PCS_STATUS.decode().split()), "OS:\nUbuntu 22.04\n"]),
    st.lists(st.tuples(st.integers(0, 300), st.integers(0, 9), st.sampled_from([*"\"'\\$;{}()[\n\0#", "", "\\n", "..", "$h"])), max_size=4),
)
def test_damaged_wrappings_are_read_or_refused(text: str, changes: list[tuple[int, int, str]]):
    """Nothing is raised, and every fact cites a line of the file."""
    for at, removed, inserted in changes:
        text = text[:at] + inserted + text[at + removed :]
    deployment = reading(text).deployment
    found = [fact for owner in (deployment, *deployment.listing("nodes").items) for fact in owner.facts.values()]

    assert all(0 < (source.line or 1) <= text.count("\n") + 1 for fact in found for source in fact.sources)


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ('resource "aws_instance" "a" {\n  ami = "RHEL 9"\n}\n', "Terraform configuration"),
        ('{"format_version": "1.2", "terraform_version": "1.9.0"}', "Terraform plan"),
        ("resource vm 'Microsoft.Compute/virtualMachines@2023-03-01' = {\n}\n", "Bicep"),
        ("Description: SQL Server 2019\nResources:\n  A:\n    Type: AWS::EC2::Instance\n", "CloudFormation"),
        ("- name: Install on RHEL 9\n  ansible.builtin.dnf:\n    name: pcs\n", "Ansible"),
    ],
)
def test_code_that_builds_a_system_is_only_named(text: str, name: str):
    """It gives no fact and no offer."""
    found = reading(text)

    assert name in found.unread[0].reason and found.deployment.facts == {} and found.asides.remarks == ()
