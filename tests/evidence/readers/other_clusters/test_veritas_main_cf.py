"""The main.cf reader: top-level clauses are read and bracketed content is ignored. The texts are synthetic samples."""

import pytest

from reading import said
from supportable.errors import UnreadableEvidence
from supportable.evidence.file_text import text_of
from supportable.evidence.readers.other_clusters.veritas_main_cf import READER
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import NameList, Observation

SAMPLE = r"""include "types.cf"
include "C:\\conf\\MSExchangeTypes.cf"

cluster sample_clus (
    UserNames = { admin = cDRpdxPmHzpS, "op@example.org" = "x(y" }
    Administrators = { admin }
    )

system SYSA (
    )

system SYSB

group mail_sg (
    SystemList = { SYSA = 0, SYSB = 1 }
    AutoStartList = { SYSA }
    )

    Lanman mail_lanman (
        VirtualName = "MAIL\"1"
        IPResName @SYSA = mail_ip
        )

    mail_lanman requires mail_ip

    // resource dependency tree
    //  group mail_sg
    //  {
    //  system OLD (
"""


def read(text: str) -> list[Observation | NameList]:
    evidence = Evidence("main.cf", text_of(text.encode()))
    assert READER.recognises(evidence)
    return list(READER.read(evidence))


def facts(text: str) -> dict[str, object]:
    return {entry.field if isinstance(entry, Observation) else entry.listing: entry[1] for entry in read(text)}


def test_the_clauses_name_the_cluster_and_its_systems():
    """Service, name, includes by file name, and systems with or without attributes; nothing about the workload."""
    assert facts(SAMPLE) == {
        "cluster.service": "veritas-cluster-server",
        "cluster.name": "sample_clus",
        "cluster.configuration_includes": "types.cf, MSExchangeTypes.cf",
        "nodes": ("SYSA", "SYSB"),
    }
    assert [entry.source.line for entry in read(SAMPLE)] == [4, 4, 1, 9]


def test_users_and_passwords_are_never_extracted():
    """Attributes are skipped: no user, mail address or encrypted password is in an observation or an error."""
    told = repr(read(SAMPLE))
    with pytest.raises(UnreadableEvidence) as caught:
        read(SAMPLE + "}")

    assert not [secret for secret in ("cDRpdxPmHzpS", "example.org", "admin") if secret in told or secret in str(caught.value)]


def test_words_inside_brackets_are_not_clauses():
    """An attribute may be called like a clause, and a value may hold brackets."""
    text = 'include "types.cf"\ncluster c (\nsystem = a\nNote = "system b ("\n)\nsystem n1 (\n)\ngroup g (\n)\n'

    assert facts(text)["nodes"] == ("n1",)


def test_an_included_file_may_define_more_systems():
    """The list of systems is complete only if every included file is one of types."""
    assert all(isinstance(entry, Observation) for entry in read(SAMPLE.replace("MSExchangeTypes.cf", "systems.cf")))


def test_a_remote_cluster_is_another_cluster():
    """Only `cluster` names this cluster; the clause of a remote one is skipped."""
    assert facts(SAMPLE + 'remotecluster far (\n Cluster = "192.0.2.1"\n)\n')["cluster.name"] == "sample_clus"


@pytest.mark.parametrize(
    ("text", "line"),
    [
        (SAMPLE + "\ngroup g (\n", 31),
        (SAMPLE + ")", 30),
        (SAMPLE.replace("{ SYSA }", "{ SYSA )"), 16),
        (SAMPLE.replace("mail_ip\n        )", 'mail_ip "\n        )'), 21),
        ('include "types.cf"\n// cluster\n\tcluster\n\t sample (\n)\n', 1),
    ],
)
def test_damage_is_named_with_its_line(text: str, line: int):
    """A bracket or quotation that does not match, or a file that defines nothing, is unreadable at that line."""
    evidence = Evidence("main.cf", text)
    with pytest.raises(UnreadableEvidence) as caught:
        list(READER.read(evidence))
    assert caught.value.place is not None
    assert caught.value.place.line == line


@pytest.mark.parametrize("text", ['include "stdio.h"\ngroup a\n', "type Mount (\n static str A\n)\n", "cluster is up\n", "totem {\n}\n"])
def test_other_texts_are_left_alone(text: str):
    """A file of types, a C source and prose are not a cluster's configuration."""
    assert not READER.recognises(Evidence("a", text))


def test_a_byte_order_mark_and_windows_line_ends_change_nothing():
    """A file saved by a Windows editor says the same."""
    assert facts("\ufeff" + SAMPLE.replace("\n", "\r\n")) == facts(SAMPLE)


def test_a_group_alone_names_some_systems():
    """People show the group that fails; the systems of other groups are not among its own."""
    text = 'group g (\n\tSystemList = { paris = 0, "rome" = 1 }\n\tAutoStartList = { paris }\n\t)\n\n\tIP ip (\n\t\tDevice = eth0\n'

    assert said("veritas_main_cf", text) == {
        "cluster.service": "veritas-cluster-server",
        "nodes of paris": "paris",
        "nodes of rome": "rome",
    }
