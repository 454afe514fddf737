"""The readers of `corosync-cmapctl` and `corosync-quorumtool`."""

import pytest

from evidence_samples import CFGTOOL, CMAP, PCS_QUORUM_CONFIG, QUORUM
from prerequisites import EVIDENCE, needs_evidence
from reading import read_real, said
from supportable.errors import UnreadableEvidence
from supportable.evidence.read import read_unmerged
from supportable.facts.fact import ABSENT


@needs_evidence
def test_real_keys_give_the_expected_facts():
    """The nodes have addresses and no names, so there is no list of nodes; there is no quorum device."""
    assert read_real("trento-agent", "gatherers", "corosynccmap-ctl.output") == {
        "cluster.stack": "corosync",
        "cluster.name": "hana_cluster",
        "cluster.transport": "udpu",
        "cluster.token_timeout_ms": 30000,
        "cluster.expected_votes": 2,
        "cluster.two_node": True,
        "cluster.quorum_devices": 0,
        "cluster.links": 1,
    }


@needs_evidence
@pytest.mark.parametrize("number", [1, 2, 6])
def test_a_part_of_the_keys_says_nothing_of_the_rest(number: int):
    """Insights saves only a few keys, so nothing is inferred from missing ones."""
    assert read_real("insights-core", f"corosync_cmapctl__COROSYNC_CONTENT_{number}.txt") == {"cluster.stack": "corosync"}


def test_the_keys_name_the_machine_they_come_from():
    """With names, the nodes are all there, and the local position names the machine."""
    found = said("corosync_cmapctl", CMAP)

    assert found["all nodes"] == ("n1", "n2")
    assert found["nodes of n2"] == "n2"
    assert found["cluster.knet_transport"] is ABSENT
    assert found["cluster.token_timeout_ms"] == 3000


def test_the_configured_token_is_preferred_to_the_effective_one():
    """corosync adds to the token for each further node: the configuration's value is the one that its file has too."""
    assert said("corosync_cmapctl", CMAP + b"totem.token (u32) = 5000\n")["cluster.token_timeout_ms"] == 5000


@needs_evidence
def test_a_real_quorum_status_with_a_damaged_heading_is_read_up_to_it():
    """Lines under an unknown heading are ignored, and the file is listed with that line."""
    found = read_unmerged([EVIDENCE / "insights-core" / "pcs_quorum_status__PCS_QUORUM_STATUS_INVALID.txt"])

    assert [(observation.field, observation.value) for observation in found.observations] == [
        ("cluster.stack", "corosync"),
        ("cluster.have_quorum", True),
    ]
    assert [skipped.reason for skipped in found.unread] == ["line 10: it has an unrecognised section, which was not read"]


def test_votes_flags_and_the_quorum_device_are_read():
    """`2Node` is a flag, and a device is registered; the members shown are not the list of nodes."""
    assert said("corosync_quorumtool", QUORUM) == {
        "cluster.stack": "corosync",
        "cluster.have_quorum": True,
        "cluster.expected_votes": 2,
        "cluster.two_node": True,
        "cluster.quorum_devices": 1,
        "nodes of n1": "n1",
    }


def test_a_quorum_device_that_is_not_registered_is_not_denied():
    """A device may be configured and not running, so its absence in the flags says nothing."""
    found = said("corosync_quorumtool", QUORUM.replace(b" Qdevice\n", b"\n"))

    assert "cluster.quorum_devices" not in found


def test_bytes_that_are_no_text_are_refused_with_their_line():
    """A zero byte is a damaged file, not a value."""
    with pytest.raises(UnreadableEvidence, match="binary data") as refused:
        said("corosync_quorumtool", QUORUM + b"\0")
    assert refused.value.place is not None
    assert refused.value.place.line == QUORUM.count(b"\n") + 1


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (CFGTOOL, {"cluster.transport": "knet", "cluster.links": 2}),
        (
            "Printing ring status.\nLocal node ID 1\nRING ID 0\n\tid\t= 10.0.0.1\n\tstatus\t= ring 0 active\n",
            {"cluster.links": 1},
        ),
    ],
)
def test_links_are_counted_whatever_their_state(text: str | bytes, expected: dict[str, object]):
    """A link that is down is a link; the protocol in use is not the one that is set."""
    assert said("corosync_cfgtool", text) == expected


DEVICE = "Device:\n  votes: 1\n  Model: net\n    algorithm: ffsplit\n    host: q\n"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (PCS_QUORUM_CONFIG, {"cluster.quorum_devices": 1, "cluster.quorum_device_heuristics": True}),
        (DEVICE, {"cluster.quorum_devices": 1, "cluster.quorum_device_heuristics": ABSENT}),
        (DEVICE + "  Heuristics:\n    mode: off\n", {"cluster.quorum_devices": 1, "cluster.quorum_device_heuristics": False}),
        (DEVICE.replace("    host: q\n", ""), {"cluster.quorum_devices": 1}),
        ("Options:\n  wait_for_all: 1\n", {}),
    ],
)
def test_pcs_quorum_config_shows_a_device(text: str | bytes, expected: dict[str, object]):
    """A model has an algorithm and a host (corosync-qdevice(8)); nothing marks the end of a text without a device."""
    assert said("pcs_quorum_config", text) == expected
