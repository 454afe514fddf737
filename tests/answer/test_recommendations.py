"""A recommendation that a deployment does not follow is shown, and does not change the status."""

from __future__ import annotations

import json

import pytest

from schema_checks import validator
from supportable import Advisor

DISKLESS = "cluster: {service: pacemaker, sbd: true, sbd_devices: %d, quorum_devices: 0}\nos: SLES 16\nnodes: [a, b]\n"


def test_every_format_shows_advice_that_is_not_followed(command, tmp_path):
    """Diskless SBD on two nodes is supported, and SUSE advises against it; with a disk there is no such note."""
    for devices in (0, 1):
        (tmp_path / f"{devices}.yaml").write_text(DISKLESS % devices)

    def shown(devices, form):
        return command("check", tmp_path / f"{devices}.yaml", "--as-of", "2026-12-26", "--format", form).stdout

    diskless, with_disk = (json.loads(shown(devices, "json")) for devices in (0, 1))
    validator("verdict").validate(diskless)
    clause = "ha-16-sbd.diskless-with-three-nodes-or-a-quorum-device"

    assert diskless["answer"]["status"] == with_disk["answer"]["status"] == "supported"
    assert [clause in [advice["clause"] for advice in report["answer"].get("advice", [])] for report in (diskless, with_disk)] == [
        True,
        False,
    ]
    assert all("recommendation is not met:" in " ".join(shown(0, form).split()) for form in ("text", "markdown", "html"))


@pytest.mark.parametrize(
    "words",
    [
        "RHEL 9 cluster, node2 runs corosync-qnetd. ok?",
        "SQL 2022 FCI with the database on the witness disk",
        "Windows Server 2022 file server cluster with dynamic disks",
    ],
)
def test_a_discouraged_practice_is_always_mentioned(words):
    """The recommendation appears as a note, or as a condition in the headline."""
    answer = Advisor().ask(words, as_of="2026-12-26").answer

    assert answer.advice or any("advises against" in condition for condition in answer.conditions)
