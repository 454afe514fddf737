"""A reader reports "none", a count or a complete list only from text that it recognised completely."""

import random
from collections.abc import Iterator

import pytest

from evidence_samples import SAMPLES
from supportable.evidence.concluding.validations import with_last_validation
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import as_evidence
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import NameList, Observation

# What people write is reported with its mistakes; a manifest names files, not facts.
WRITTEN = ("deployment_file", "waiver_file", "collected_manifest")
# What a lost line or half a line would change: a second system, a service pack, the second half of a release.
MORE = {
    "veritas_main_cf": ("main.cf", b'include "types.cf"\ncluster c (\n)\nsystem n1 (\n)\nsystem n2 (\n)\ngroup g (\n)\n'),
    "hostnamectl": (
        "hostnamectl.txt",
        b"Static hostname: n1\nOperating System: SUSE Linux Enterprise Server 15 SP5\n    Architecture: x86-64\n",
    ),
    "systeminfo": (
        "systeminfo.txt",
        b"Host Name:      N1\nOS Name:        Microsoft Windows Server 2012 R2 Standard\nOS Version:     6.3.9600 N/A Build 9600\n",
    ),
    "pcs_config": (
        "pcs-config.txt",
        b"Cluster Name: c\nCorosync Nodes:\n n1 n2 n3\nPacemaker Nodes:\n n1 n2 n3\n\nResources:\n Resource: a (class=ocf type=y)\n"
        b"  Attributes: ip=1\n\nStonith Devices:\n Resource: f1 (class=stonith type=fence_xvm)\n  Attributes: port=1\n"
        b" Resource: f2 (class=stonith type=fence_xvm)\nFencing Levels:\n\nCluster Properties:\n have-watchdog: false\n"
        b" maintenance-mode: true\n no-quorum-policy: freeze\n stonith-enabled: false\n\nQuorum:\n  Options:\n",
    ),
    "pcs_status": (
        "pcs-status.txt",
        b"Cluster name: c\nCluster Summary:\n  * Stack: corosync\n  * Current DC: n1 (version 2.1.5) - partition WITHOUT quorum\n"
        b"  * 2 nodes configured\n\nNode List:\n  * Online: [ n1 n2 ]\n\n"
        b"Full List of Resources:\n  * f1\t(stonith:fence_xvm):\t Started n1\n"
        b"  * f2\t(stonith:fence_xvm):\t Started n2\n\nPCSD Status:\n  n1: Online\n  n2: Online\n\n"
        b"Daemon Status:\n  corosync: active/enabled\n",
    ),
    "crm_configure": (
        "cib.txt",
        b"node 1: n1\nnode 2: n2\nprimitive f1 stonith:external/sbd\nprimitive f2 stonith:external/sbd \\\n\tparams a=1\n"
        b"property cib-bootstrap-options: \\\n\thave-watchdog=true \\\n\tno-quorum-policy=freeze \\\n\tstonith-enabled=false\n",
    ),
    "package_list": (
        "rpm.txt",
        "".join(
            f"{name}-1.0-1.el8.x86_64\n"
            for name in ["bash", "coreutils", "glibc", *(f"lib{i}" for i in range(100)), "corosync", "pacemaker", "zlib"]
        ).encode(),
    ),
}
ALL = [
    (module, number, *sample)
    for module, samples in SAMPLES.items()
    if module not in WRITTEN
    for number, sample in enumerate((*samples, *([MORE[module]] if module in MORE else ())))
]
NOISE = ("-- More --", "[output truncated]", "Dec 18 10:00:01 n9 systemd[1]: Started Session 5 of user root.", "lines 1-23")
# Nothing in these outputs says how many entries there are or that one is the last: a cut between two entries cannot be seen.
WITHOUT_END = (
    "corosync_cfgtool",
    "serviceguard_cmviewcl",
    "pcs_quorum_config",
    "powershell_printed",
    "query_results",
    "oracle_clusterware",
    "pcs_stonith",
)


def facts(name: str, data: bytes) -> set[tuple[object, ...]]:
    """Return all reported facts, from any reader. A complete list also implies that each of its names is a node."""
    found = with_last_validation(EvidenceRecords(read_file(as_evidence(name, data)).records))
    said = {(observation.field, observation.value) for observation in found if isinstance(observation, Observation)}
    said |= {(entry.listing, name) for entry in found if isinstance(entry, NameList) for name in entry.names}
    return said | {(entry.listing, tuple(sorted(entry.names))) for entry in found if isinstance(entry, NameList)}


def changed(lines: list[str], module: str, chance: random.Random) -> Iterator[tuple[str, list[str]]]:
    """Yield the text as it comes out of terminals, mail programs, web pages and tickets."""
    yield "non-breaking spaces", [line.replace(" ", "\xa0") for line in lines]
    yield "lost indentation", [line.lstrip() for line in lines]
    yield "doubled line ends", [part for line in lines for part in (line, "")]
    yield "doubled spaces", [line.replace(" ", "  ") for line in lines]
    yield "tabs for spaces", [line.replace(" ", "\t") for line in lines]
    for at, line in enumerate(lines):
        yield f"noise before line {at + 1}", [*lines[:at], chance.choice(NOISE), *lines[at:]]
        yield f"begins at line {at + 1}", lines[at:]
        # Since 0.11.6 `pcs config` may end with any property from this one on.
        if module not in WITHOUT_END and not (module == "pcs_config" and "  have-watchdog=true" in lines[:at]):
            yield f"ends before line {at + 1}", lines[:at]
        yield f"non-breaking spaces in line {at + 1}", [*lines[:at], line.replace(" ", "\xa0"), *lines[at + 1 :]]
        yield f"lost indentation of line {at + 1}", [*lines[:at], line.lstrip(), *lines[at + 1 :]]
        spaces = [place for place, char in enumerate(line) if char in " \t"]
        for place in chance.sample(spaces, min(len(spaces), 4)):
            yield f"line {at + 1} wrapped at {place}", [*lines[:at], line[:place], line[place + 1 :], *lines[at + 1 :]]


@pytest.mark.swept(sample=40)
@pytest.mark.sampled(one_in=108)
@pytest.mark.parametrize(("module", "number", "name", "data"), ALL)
def test_a_damaged_text_gives_fewer_facts_and_no_false_ones(module: str, number: int, name: str, data: bytes):
    """Noise, truncation, wrapped lines and unusual spaces can remove facts but never create one."""
    encoding = "utf-16" if data.startswith(b"\xff\xfe") else "cp932" if b"SJIS" in data else "cp850" if b"Dom\x84ne" in data else "utf-8"
    whole, lines = facts(name, data), data.decode(encoding).splitlines()
    for change, text in changed(lines, module, random.Random(number)):
        more = facts(name, "\n".join([*text, ""]).encode(encoding, "replace")) - whole
        assert not more, (change, more)
