"""Concludes for each member of a Pacemaker cluster whether it can be fenced, which means cut off by force when it fails.

Readers only record the fence devices in an output (`FencingEvidence`) and the replies of `stonith_admin --list` (`UsableFenceDevices`).
Whether a device works may depend on SBD, which fences by a shared disk or a watchdog and is set up in other files. So the decision is made
here, after all files are read, with `evidence/fencing/decide.py`. `CAN_BE_FENCED` has a member's result, and `FENCING_OBSTACLE` why not.
"""

from collections.abc import Iterator, Sequence

from supportable.evidence.fencing.decide import WATCHDOG, decide_fencing, is_usable, shows_usable_device
from supportable.evidence.fencing.records import FencingDetail, FencingObstacle, FencingResult, Sbd
from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import FencingEvidence, ReaderOutput, UsableFenceDevices
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import ABSENT, Observation, Source, UnclearInput
from supportable.facts.field_names import CAN_BE_FENCED, FENCING_OBSTACLE, NODES

_DEVICE_COUNT = "cluster.fencing_devices"
_BY_WATCHDOG = "cluster.watchdog_fencing"


def with_fenced_members(records: EvidenceRecords) -> EvidenceRecords:
    """Replace the records of fencing with facts. The most detailed outputs decide; if they differ, the fact is disputed."""
    records = _mark_excerpts(records)
    sbd = _describe_sbd(records)
    most_detail = max((output.setup.detail for output in records.of(FencingEvidence)), default=None)
    outputs = [output for output in records.of(FencingEvidence) if output.setup.detail is most_detail]
    members = _list_members(records)
    facts = EvidenceRecords(fact for output in outputs for fact in _observe_members(output, sbd, members))
    from_replies = _observe_queries(records, facts, sbd)

    if facts.about(_BY_WATCHDOG, Observation):
        # The options say that the watchdog fences, but the outputs show a node that it leaves out.
        records = records.without(records.about(_BY_WATCHDOG, Observation))
    other_records = records.without(records.of(FencingEvidence, UsableFenceDevices))
    return other_records.plus([*facts, *from_replies, *_report_hidden_devices(outputs, sbd)])


def _observe_queries(records: EvidenceRecords, facts: EvidenceRecords, sbd: Sbd) -> Iterator[Observation | UnclearInput]:
    """Yield what the replies of `stonith_admin --list NODE` add to the `facts` from the other outputs.

    Each reply has the fence devices that the machine `item` could use on the member `target`. One usable device is a "yes". But a node
    lists only the devices that it may execute itself (localhost_is_eligible() in daemons/fenced/fenced_commands.c). So an empty reply is a
    "no" only if all other members give it, and a doubt until then. A reply ignores fencing levels, so a "no" from the configuration stands.
    """
    if sbd.fences_by_watchdog:
        return  # A watchdog needs no device.
    devices = [device for output in records.of(FencingEvidence) for device in output.setup.devices]
    unusable = {device.name for device in devices if not is_usable(device, sbd)}
    unfenced = {fact.item for fact in facts.about(FENCING_OBSTACLE, Observation) if fact.value is not ABSENT}
    members = _list_members(records) if records.member_lists() else ()
    replies = records.of(UsableFenceDevices)
    for member in members or dict.fromkeys(reply.target for reply in replies):
        if member in unfenced:
            continue
        # Pacemaker compares whole names.
        member_replies = [reply for reply in replies if reply.target.lower() == member.lower()]
        replies_with_device = [reply for reply in member_replies if set(reply.devices).difference(unusable)]
        peer_replies = [reply for reply in member_replies if node_key(reply.item) != node_key(member)]
        peers = {node_key(name) for name in members if name != member}
        if replies_with_device:
            yield Observation(CAN_BE_FENCED, True, replies_with_device[0].source, member)
        elif peers and peers <= {node_key(reply.item) for reply in peer_replies}:
            yield Observation(CAN_BE_FENCED, False, peer_replies[0].source, member)
        elif peer_replies:
            if not members:
                # Otherwise the devices of the other nodes would settle the doubt.
                yield Observation(NODES, member, peer_replies[0].source, member)
            remedy = "Run that command on every other node, and add the outputs with their prompts."
            reason = f"`stonith_admin --list` found no usable fence device for {member}"
            yield UnclearInput((CAN_BE_FENCED,), reason, peer_replies[0].source, remedy=remedy, item=member)


def _mark_excerpts(records: EvidenceRecords) -> EvidenceRecords:
    """Take a list of devices for an excerpt if another output has more. It has no end marker, and people quote single devices."""
    outputs = records.of(FencingEvidence)
    devices = [device for output in outputs for device in output.setup.devices]
    all_names = {device.name for device in devices if device.agent}
    # The count of an excerpt's devices goes too. It cites the same file and line as its output.
    excerpt_starts = set()
    for output in outputs:
        own_names = {device.name for device in output.setup.devices}
        if output.setup.detail is FencingDetail.DEVICES and own_names < all_names:
            excerpt_starts.add(_get_start(output))

    excerpts = [output for output in outputs if _get_start(output) in excerpt_starts]
    counts = [count for count in records.about(_DEVICE_COUNT, Observation) if _get_start(count) in excerpt_starts]
    return records.without(counts).replace((output, [output._replace(setup=output.setup.as_excerpt())]) for output in excerpts)


def _get_start(entry: ReaderOutput) -> tuple[str, int | None]:
    return entry.source.file, entry.source.line


def _describe_sbd(records: EvidenceRecords) -> Sbd:
    runs = _find_flag("cluster.sbd", records)
    by_watchdog = False if runs is False else _find_flag(_BY_WATCHDOG, records)
    return Sbd(runs, has_disk=_find_flag("cluster.sbd_devices", records), fences_by_watchdog=by_watchdog)


def _find_flag(field: str, records: EvidenceRecords) -> bool | None:
    """Return whether a field is set (true, or not zero), or `None` if no source has it or they disagree."""
    flags = {value is not ABSENT and bool(value) for value in records.values_of(field)}
    return flags.pop() if len(flags) == 1 else None


def _list_members(records: EvidenceRecords) -> Sequence[str]:
    """Return the first complete list of members, or else those that are named."""
    if lists := records.member_lists():
        return lists[0].names
    return tuple(dict.fromkeys(entry.item for entry in records.about(NODES, Observation) if entry.item))


def _observe_members(output: FencingEvidence, sbd: Sbd, members: Sequence[str]) -> Iterator[Observation]:
    """Yield what one output shows of each member. A result's `can_fence` is `None` if that is not shown."""
    shows_whole_configuration = output.setup.detail is FencingDetail.CONFIGURATION
    results = decide_fencing(output.setup, sbd, members)
    has_unfenced_member = any(result.can_fence is False for result in results.values())
    if sbd.fences_by_watchdog and has_unfenced_member:
        # The options said that the watchdog fences every node.
        yield Observation(_BY_WATCHDOG, False, output.source._replace(place="a node that the watchdog does not fence"))
    for member, result in results.items():
        source = _cite(output, result)
        if result.obstacle is FencingObstacle.NO_DEVICE:
            # The count of devices says it for all members, so the problem need not name them.
            if shows_whole_configuration:
                yield Observation(FENCING_OBSTACLE, result.obstacle.value, source, member)
            continue
        # `cluster.watchdog_fencing` already says it if the watchdog fences and no member is left out.
        is_already_said = result.device == WATCHDOG and not has_unfenced_member
        if result.can_fence is not None and not is_already_said:
            yield Observation(CAN_BE_FENCED, result.can_fence, source, member)
        if result.obstacle:
            yield Observation(FENCING_OBSTACLE, result.obstacle.value, source, member)
        elif result.can_fence or shows_whole_configuration:
            # This replaces an obstacle that was stored from earlier evidence.
            yield Observation(FENCING_OBSTACLE, ABSENT, source, member)


def _cite(output: FencingEvidence, result: FencingResult) -> Source:
    """Return the line of the device that decided a member's result, or else the start of the output."""
    for device, offset in zip(output.setup.devices, output.offsets, strict=True):
        if device.name == result.device and output.source.line:
            return Source(output.source.file, output.source.line + offset, "fencing device")
    return output.source


def _report_hidden_devices(outputs: Sequence[FencingEvidence], sbd: Sbd) -> Iterator[UnclearInput]:
    """Yield that fencing may not be assumed, if no usable device is visible and the outputs may hide one or the watchdog."""
    if not outputs or sbd.fences_by_watchdog:
        return
    if any(shows_usable_device(output.setup, sbd) for output in outputs):
        return
    setup = outputs[0].setup
    remedy = "" if setup.detail is FencingDetail.CONFIGURATION else "Add the whole output of `cibadmin --query`."
    if setup.detail is FencingDetail.EXCERPT or not all(device.agent for device in setup.devices):
        reason = "no usable fence device is listed, but this output may hide one"
        yield UnclearInput((_DEVICE_COUNT, CAN_BE_FENCED), reason, outputs[0].source, remedy=remedy)
    elif sbd.fences_by_watchdog is None:
        reason = "no usable fence device is listed, and this output does not show whether a watchdog fences the nodes"
        yield UnclearInput((_BY_WATCHDOG, CAN_BE_FENCED), reason, outputs[0].source, remedy=remedy)
