"""Concludes from the replies of `stonith_admin --list NODE` whether members can be fenced (cut off by force when they fail).

Each reply has the fence devices that the machine `item` could use on the member `target`. One usable device is a "yes". But a node lists
only the devices that it may execute itself (localhost_is_eligible() in daemons/fenced/fenced_commands.c). So an empty reply is a "no" only
if all other members give it, and a doubt until then. A reply ignores fencing levels, so a "no" from the configuration stands.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from supportable.evidence.readers.reader import DevicesFound
from supportable.facts.fact import Observation, Unsettled
from supportable.facts.field_names import FENCED, NODES
from supportable.facts.item_names import item_key


def observe_replies(
    replies: Sequence[DevicesFound], members: Sequence[str], *, unusable: Collection[str], unfenced: Collection[str | None]
) -> Iterator[Observation | Unsettled]:
    """Yield a fact or a doubt for each member that was asked about. Other outputs show the `unusable` devices and `unfenced` members."""
    for member in members or dict.fromkeys(reply.target for reply in replies):
        if member in unfenced:
            continue
        # Pacemaker compares whole names.
        about_member = [reply for reply in replies if reply.target.lower() == member.lower()]
        with_device = [reply for reply in about_member if set(reply.devices).difference(unusable)]
        from_others = [reply for reply in about_member if _key(reply.item) != _key(member)]
        peers = {_key(name) for name in members if name != member}
        if with_device:
            yield Observation(FENCED, True, with_device[0].source, member)
        elif peers and peers <= {_key(reply.item) for reply in from_others}:
            yield Observation(FENCED, False, from_others[0].source, member)
        elif from_others:
            if not members:
                # Otherwise the devices of the other nodes would settle the doubt.
                yield Observation(NODES, member, from_others[0].source, member)
            remedy = "Run that command on every other node, and add the outputs with their prompts."
            reason = f"`stonith_admin --list` found no usable fence device for {member}"
            yield Unsettled((FENCED,), reason, from_others[0].source, remedy=remedy, item=member)


def _key(node: str) -> str:
    return item_key(NODES, node)
