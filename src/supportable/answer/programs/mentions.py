"""Decides whether a release that a system's row only mentions withholds the yes.

The cell `MySQL 8.0 for the shop` under `Role` gives no fact. If MySQL 8.0 has ended or ends soon, the system is in doubt; if it is
current, the mention costs nothing. That depends on the day, so it is decided here and not while the inventory is read.
"""

from __future__ import annotations

from collections.abc import Iterator

from supportable.answer.assessment import Assessment, assess
from supportable.answer.groups import is_soon
from supportable.answer.problems.fails_for_all import ANY_APPLICATION
from supportable.answer.problems.trying import supposing
from supportable.evidence.names.release_names import read_release_name
from supportable.evidence.names.written import Facts
from supportable.facts.deployment import Deployment, derive
from supportable.facts.fact import Obstacle, Unsettled
from supportable.facts.field_names import APPLICATION_EXTENDED_SUPPORT, CLOUD, PRODUCT, SYSTEM_EXTENDED_SUPPORT
from supportable.facts.programs import Program
from supportable.files.yaml_text import key_text
from supportable.pages.words import day_in_words

_OF_PURCHASES = (APPLICATION_EXTENDED_SUPPORT, SYSTEM_EXTENDED_SUPPORT, CLOUD)
"""Extended support may be stated, or come with the platform, as Extended Security Updates do in Azure."""


def doubt_mentions(assessment: Assessment, *, as_of: str) -> Iterator[Unsettled]:
    """Yield a doubt for each mentioned release that is not known to be current."""
    for mention in assessment.normalised.mentioned:
        if state := _describe_state(mention, assessment, as_of):
            column = mention.source.place or ""
            ignoring = f"`{key_text(column)}: ignored`"
            checking = f"To have `{mention.name}` checked, give its product and version a cell of their own."
            remedy = f"{checking} Otherwise add {ignoring} to the mapping's columns."
            reason = f"in `{column}` {state}"
            yield Unsettled((PRODUCT,), reason, mention.source, words=mention.name, remedy=remedy, obstacle=Obstacle.MENTIONED)


def _describe_state(mention: Program, assessment: Assessment, as_of: str) -> str:
    """Return why a mention matters, such as "has ended"; nothing if it does not."""
    releases = read_release_name(mention.name)
    if not releases:
        # `11.2.0.4` under `DB Version`, in a sheet that names no database.
        return "is the version of an unnamed product"

    alone = [_assess_alone(release, assessment) for release in releases]
    have_ended = [bool(each.evaluated.ended) for each in alone]
    if any(have_ended):
        return "has ended" if all(have_ended) else "may have ended"

    ends = [end for each in alone for end in each.end_dates if end.ends_support]
    near_days = [end.day for end in ends if is_soon(end.day, as_of, end.soon_days)]
    return f"ends on {day_in_words(min(near_days))}" if near_days else ""


def _assess_alone(release: Facts, assessment: Assessment) -> Assessment:
    """Return the assessment of a machine that has nothing but this release and the system's purchases."""
    purchases = assessment.stated.keeping(lambda field, _: field in _OF_PURCHASES)
    machine = Deployment(purchases.name, purchases.facts, values=purchases.values)
    if purchases.nodes:
        machine = machine.with_all_nodes(purchases.nodes[:1])
    # An operating system's life-cycle rules need the application, which may have its own rules.
    supposed = supposing(machine, {PRODUCT: ANY_APPLICATION, **release})
    return assess(derive(supposed), assessment.normalised.context_for)
