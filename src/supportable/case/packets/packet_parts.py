"""The data types of a packet: the redacted support case with which another vendor can take it over. `packets.py` builds it."""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.case.duties.rules import DutyStatus
from supportable.case.log.case_file import CaseFile
from supportable.case.log.timeline import DatedEvent
from supportable.case.packets.redaction import Pseudonym, RedactedDeployment


class Referral(NamedTuple):
    """A recorded referral, with the clauses that were in effect for it or, failing that, may have been."""

    done: DatedEvent
    clauses: tuple[DutyStatus, ...]


class Packet(NamedTuple):
    """The content for one recipient, and the pseudonyms (`renamed`), which stay with the sender.

    `case` is redacted, and `stored_id` is its real id. `left_out` counts the omitted facts by field, and `events_left_out` the events.
    `possible` are the rules that could refer the case to the recipient. `environments` are the systems on which the issue was
    tested, and `members` the name and content of each file in the ZIP archive.
    """

    case: CaseFile
    stored_id: str
    recipient: str
    renamed: tuple[Pseudonym, ...]
    typed_names: tuple[str, ...]
    """The words of typed text that were taken for names. Only the sender sees them."""
    typed_text: tuple[str, ...]
    """The free text as the recipient gets it. The sender must read it, because no pattern finds the name of a person."""
    left_out: Mapping[str, int]
    events_left_out: int
    referrals: tuple[Referral, ...]
    possible: tuple[DutyStatus, ...]
    environments: Mapping[str, RedactedDeployment]
    members: tuple[tuple[str, bytes], ...] = ()

    @property
    def sides(self) -> frozenset[str]:
        return frozenset(("support-provider", "customer", self.recipient))
