"""`supportable facts --why`: a value's source, how it was mapped, why it is unknown, and how to find it."""

import json

import pytest

from supportable.cli import main
from supportable.facts.fields import FIELDS, LISTINGS


@pytest.fixture
def bundle(tmp_path):
    """A one-node bundle with two conflicting sources, a mapped name, and an unrecognised file."""
    for name, text in (
        ("commands/hostnamectl.txt", " Static hostname: n1\n  Virtualization: kvm\n"),
        ("commands/virt-what.txt", "vmware\n"),
        ("files/etc/os-release", 'ID="rhel"\nVERSION_ID="9.4"\n'),
        ("notes.bin", "password: hunter2\n"),
    ):
        (tmp_path / "b" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "b" / name).write_text(text)
    return tmp_path / "b"


def facts_why(capsys, *arguments: object) -> str:
    """Run `facts --why` in this process and return what it prints."""
    assert main(["facts", "--why", *map(str, arguments)]) == 0
    return capsys.readouterr().out


def test_two_sources_that_disagree_are_both_shown(bundle, capsys):
    """The fact is unknown; the report shows each source's value, line and reader, and how to find the value."""
    text = " ".join(facts_why(capsys, "nodes.hypervisor", bundle).split())

    assert "nodes.hypervisor of n1: unknown, because these sources disagree" in text
    assert "`kvm` in b/commands/hostnamectl.txt:2 (Virtualization), read as hostnamectl" in text
    assert "`vmware` in b/commands/virt-what.txt:1 (virt-what), read as machine-value" in text
    assert "How to find it: " in text
    assert "b/notes.bin: the file format was not recognised" in text


def test_a_hypervisor_on_a_physical_machine_shows_both_sources(tmp_path, capsys):
    """The two conflicting facts are shown with their locations, and a derived fact cites the line it was derived from."""
    file = tmp_path / "a.yaml"
    file.write_text("nodes:\n- name: n1\n  virtual: false\n  hypervisor: vmware\n- name: n2\n  virtual: false\n")

    text = " ".join(facts_why(capsys, "nodes.hypervisor", file).split())

    assert "`virtual: false` in a.yaml:3 (nodes.virtual); `hypervisor: vmware` in a.yaml:4 (nodes.hypervisor)" in text
    assert "nodes.hypervisor of n2 = none derived from a.yaml:6" in text


def test_the_list_of_facts_shows_both_sources_of_a_machine_too(bundle, capsys):
    """`facts` shows a conflict about a node like one about the cluster, with both values and both sources."""
    assert main(["facts", str(bundle)]) == 0
    text = " ".join(capsys.readouterr().out.split())

    assert "n1: sources disagree: `kvm` in b/commands/hostnamectl.txt:2 (Virtualization); `vmware` in b/commands/virt-what.txt:1" in text


def test_a_mapped_name_is_shown_with_its_original_text_and_its_table(bundle, capsys):
    """The report names the mapping table, and explains why a file without a host name was assigned to this machine."""
    text = " ".join(facts_why(capsys, "nodes.os.release", bundle).split())

    assert "nodes.os.release of n1 = rhel-9" in text
    assert "written as `rhel 9`, mapped by the packs' entries for releases: " in text
    assert "is assigned to the only node named in the nearest files: n1" in text
    assert "How to find it" not in text.partition("The list of nodes")[0]


def test_a_field_without_evidence_is_reported_as_such(bundle, capsys):
    """With or without a path, the report says that there is no evidence and how to find the value."""
    for paths in ((), (bundle,)):
        text = " ".join(facts_why(capsys, "cluster.quorum", *paths).split())
        assert "unknown, because the evidence does not mention" in text
        assert "How to find it: run `Get-ClusterQuorum`" in text


def test_a_listing_reports_whether_it_is_complete(bundle, capsys):
    """A machine that is only mentioned leaves the list incomplete, and the reason is given."""
    text = " ".join(facts_why(capsys, "nodes", bundle).split())

    assert "n1 is mentioned" in text
    assert "The list of nodes is incomplete: no evidence gives the complete list." in text


def test_json_has_the_same_origins(bundle, capsys):
    """The JSON report has the same state, reason and sources as the text."""
    made = json.loads(facts_why(capsys, "nodes.hypervisor", bundle, "--format", "json"))
    (fact,) = made["facts"]

    assert made["schema"] == "supportable/facts-why/1"
    assert (fact["item"], fact["state"], fact["why_unknown"]) == ("n1", "unknown", "sources-disagree")
    assert {
        (observation["value"], observation["written"], observation["reader"], observation["names_its_machine"])
        for observation in fact["observations"]
    } == {
        ("kvm", "kvm", "hostnamectl", True),
        ("vmware", "vmware", "machine-value", False),
    }
    assert made["listing"]["complete"] is False


@pytest.mark.system("explains every field")
def test_every_field_and_listing_can_be_explained(bundle, capsys):
    """No field makes the command fail, and no line is wider than 80 columns unless one word is."""
    for name in [*FIELDS, *LISTINGS]:
        lines = facts_why(capsys, name, bundle).split("\n")
        wide = [line.strip() for line in lines if len(line) > 80 and " " in line.strip()]
        # Only a command, which must not be wrapped, may be wider.
        assert [line for line in wide if not line.startswith("`") or line.count("`") != 2] == []


def test_explanations_contain_no_secrets(tmp_path, capsys):
    """Text values and their original text are redacted in the same way as facts."""
    (tmp_path / "d.yaml").write_text("cluster: {service: mscs, name: 'password=hunter2 ann@contoso.example'}\n")

    assert "hunter2" not in facts_why(capsys, "cluster.name", tmp_path / "d.yaml")
    assert "ann@" not in facts_why(capsys, "cluster.name", tmp_path / "d.yaml", "--format", "json")


def test_a_field_that_does_not_exist_is_a_usage_error(capsys):
    """The closest field name is suggested."""
    assert main(["facts", "--why", "cluster.nme"]) == 2
    assert "unknown field `cluster.nme`\nhint: did you mean `cluster.name`?" in capsys.readouterr().err
