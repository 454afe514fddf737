"""The phases in which a release still gets fixes at no cost, after its regular support. Debian LTS is one.

The strict verdict has the vendor's own tier for such a phase. Answers and plans count the release as supported until the phase ends.
"""

from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.vocabulary import table
from supportable.policy.engine.clauses import Clause, Level, Pack
from supportable.policy.tables.release_dates import DatedRelease

_SUPPORT = "support"


class FreePhase(NamedTuple):
    """A phase of the releases that a `document` dates. It begins when a `rule` fails, and lasts until their `end` of this name."""

    document: str
    rule: str
    end: str
    name: str
    covers: str


@per_catalogue
def free_phases_by_rule() -> dict[str, FreePhase]:
    """Return the phases by the ids of the requirements after which they begin."""
    return {phase.rule: phase for phase in table("free_phases")}


def level_after_failure(clause: Clause, pack: Pack) -> Level:
    """Return the level that answers and plans give to a system that fails a requirement."""
    return Level.FULL if clause.id in free_phases_by_rule() else pack.tier(clause.caps or "").level


def find_free_phase(release: DatedRelease) -> FreePhase | None:
    """Return the free phase of a release, if its end is known."""
    return next((phase for phase in table("free_phases") if phase.document in release.documents and phase.end in release.ends), None)


def name_end_of_support(release: DatedRelease) -> str:
    """Return which of a release's ends is the last day on which it counts as supported, without a purchase."""
    phase = find_free_phase(release)
    return phase.end if phase else _SUPPORT
