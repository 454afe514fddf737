"""The records of one issuer's result on one date. A timeline compares two of them to explain a change."""

from typing import NamedTuple

from supportable.policy.engine.clauses import Clause, Pack
from supportable.verdict.judge import Verdict
from supportable.verdict.waivers import WaiverStatus


class PackState(NamedTuple):
    """A pack on one date: as written (`whole`), as in effect with waivers applied (`pack`), and the outcome codes of the latter."""

    whole: Pack
    pack: Pack
    codes: tuple[int, ...]

    def requirements(self) -> dict[str, tuple[Clause, int]]:
        """Return the requirements in effect, each with its outcome code, by id."""
        pairs = zip(self.pack.clauses, self.codes, strict=True)
        return {clause.id: (clause, code) for clause, code in pairs if clause.kind == "requirement"}


class DatedVerdict(NamedTuple):
    """An issuer's verdict for the day `as_of`, by the documents that were published until `known`."""

    as_of: str
    known: str
    verdict: Verdict
    packs: tuple[PackState, ...]
    waivers: tuple[WaiverStatus, ...] = ()
