"""Reads `corosync-quorumtool -s`, `pcs quorum status` and `pvecm status`: quorum, votes, two-node mode, quorum device and members.

    Votequorum information
    ----------------------
    Expected votes:   2
    Flags:            2Node Quorate

    Membership information
    ----------------------
        Nodeid      Votes Name
             1          1 n1 (local)

The real sample is from Red Hat Insights and has a deliberately damaged heading. The output shows only the members of the current partition,
so its list of nodes is never complete. An unregistered quorum device is not shown, so only its presence is reported.
"""

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.pacemaker.pacemaker_values import observe_value
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation, Evidence, NodeIdentity, Reader, ReaderOutput, head_has
from supportable.facts.addresses import is_address
from supportable.facts.fact import ABSENT, THIS_MACHINE, Observation, Source

# Recognises text with the heading of one of the first two sections, the provider, or the header of the members.
_TYPICAL_LINE = re.compile(
    r"(?:^|\n)(?:(?:Q|Voteq)uorum information\r?\n[-~]{5,80}\r?\n|Quorum provider: +corosync| *Nodeid +Votes +(?:Qdevice +)?Name\r?\n)"
)
# `1  1 n1 (local)`, or with the state of the quorum device: `0x00000001  1  A,V,NMW n1`.
_MEMBER = re.compile(r"(?P<id>0x[0-9a-f]{8}|[0-9]{1,10}) +[0-9]{1,4} +(?:(?:NR|N?A,N?V,N?MW) +)?(?P<name>\S{1,255})(?P<local> \(local\))?")
# `0  1 Qdevice`
_DEVICE = re.compile(r"0(?:x0{8})? +[0-9]{1,4} +Qdevice(?: \(votes [0-9]{1,4}\))?")
_MEMBER_SECTION = "Membership information"
_SECTIONS = ("Quorum information", "Votequorum information", _MEMBER_SECTION, "Cluster information")
_PROXMOX_FIELDS = {"Name": "cluster.name", "Transport": "cluster.transport"}
_PAIR = re.compile(r"([A-Z][A-Za-z ]{1,40}): +(.{1,200})")
_AGAIN = "run `corosync-quorumtool -s` again and save its output"


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts of the known sections, then raise `UnreadableEvidence` if there is an unknown section."""
    lines = lines_of(evidence, _AGAIN)
    unknown_section_line: int | None = None
    is_pair = any(line.split() == ["Expected", "votes:", "2"] for line in lines)
    # Assume that lines before the first heading belong to the first section.
    section = "Quorum information"
    for number, line in enumerate(lines, 1):
        is_underlined = number < len(lines) and re.fullmatch(r"[-~]{5,80}", lines[number].strip())
        if is_underlined:
            section = line.strip()
            if section not in _SECTIONS and unknown_section_line is None:
                unknown_section_line = number
        pair = _PAIR.fullmatch(line.strip())
        if pair is None:
            continue
        title, text = pair[1], pair[2].strip()
        source = Source(evidence.name, number, title)
        if section == "Cluster information":
            yield from _read_proxmox_line(title, text, source)
        elif section == "Quorum information":
            yield from _read_quorum_line(title, text, source)
        elif section == "Votequorum information":
            yield from _read_votequorum_line(title, text, source, is_pair=is_pair)
    yield from _read_members(lines[:unknown_section_line], evidence.name)
    if unknown_section_line is not None:
        raise UnreadableEvidence("it has an unrecognised section, which was not read", Place(evidence.name, unknown_section_line), _AGAIN)


def _read_members(lines: list[str], file: str) -> Iterator[ReaderOutput]:
    """Yield the rows below the header of the members.

    Corosync may know a node by the name of one of its links. So each name has the lowest rank, which other sources overrule.
    """
    header_line = next((number for number, line in enumerate(lines, 1) if line.split()[:2] == ["Nodeid", "Votes"]), None)
    if header_line is None:
        return
    yield Observation("cluster.stack", "corosync", Source(file, header_line, _MEMBER_SECTION))
    is_proxmox = file.rpartition("/")[2].startswith("pvecm_") or any(line.startswith("Config Version:") for line in lines)
    if is_proxmox:
        yield from _observe_proxmox_host(Source(file, header_line))
    for number, line in enumerate(lines[header_line:], header_line + 1):
        source = Source(file, number, _MEMBER_SECTION)
        if _DEVICE.fullmatch(line.strip()):
            yield Observation("cluster.quorum_devices", 1, source)
        elif (member := _MEMBER.fullmatch(line.strip())) and (name := machine_name(member["name"])):
            yield ConditionalObservation("nodes", name, source, THIS_MACHINE if member["local"] else name, rank=INSTALLED)
            if member["local"]:
                base = 16 if member["id"].startswith("0x") else 10
                yield NodeIdentity(name, int(member["id"], base), addresses=(), source=source, is_local=True)
            # A fact about an address would count its machine a second time, beside the name that other output has.
            elif is_proxmox and not is_address(name):
                yield from _observe_proxmox_host(source, name)
        elif line.strip():
            return


def _observe_proxmox_host(source: Source, machine: str = THIS_MACHINE) -> Iterator[Observation]:
    yield Observation("nodes.hypervisor", "proxmox-ve", source._replace(place="pvecm"), machine)
    yield Observation("nodes.hypervisor_host", True, source._replace(place="pvecm"), machine)


def _read_proxmox_line(title: str, text: str, source: Source) -> Iterator[Observation]:
    """Read a line of `Cluster information`, which `pvecm` of Proxmox VE puts above corosync's sections (pve-docs, pvecm.adoc)."""
    if title == "Config Version":
        yield from _observe_proxmox_host(source)
    elif field := _PROXMOX_FIELDS.get(title):
        yield from observe_value(field, text, source)


def _read_quorum_line(title: str, text: str, source: Source) -> Iterator[Observation]:
    if title == "Quorate" and text in ("Yes", "No"):
        yield Observation("cluster.have_quorum", text == "Yes", source)
    elif title == "Quorum provider" and text.startswith("corosync"):
        yield Observation("cluster.stack", "corosync", source)


def _read_votequorum_line(title: str, text: str, source: Source, *, is_pair: bool) -> Iterator[Observation]:
    if title == "Expected votes" and re.fullmatch("[0-9]{1,9}", text):
        yield Observation("cluster.expected_votes", int(text), source)
    elif title == "Flags":
        flags = text.split()
        # For two nodes, rules take `False` to mean that the tie breaker is used instead. So a pair with none of these gets `ABSENT`.
        is_plain_pair = is_pair and {"2Node", "AutoTieBreaker", "Qdevice"}.isdisjoint(flags)
        yield Observation("cluster.two_node", ABSENT if is_plain_pair else "2Node" in flags, source)
        if "Qdevice" in flags:
            yield Observation("cluster.quorum_devices", 1, source)


READER = Reader(
    name="corosync-quorumtool",
    reads="the output of `corosync-quorumtool`, `pcs quorum status`, `pvecm status` or `pvecm nodes`",
    recognises=head_has(_TYPICAL_LINE),
    read=read,
)
