"""`Is RHEL 9.4 still supported?` -> until when this minor release gets fixes, by itself and with what is sold for it.

What one would get wrong: a minor release without fixes still belongs to a release in support, so it is limited, not unsupported; and the
data lacks the newer offers, so a minor release for which one is named is left to others.
"""

from __future__ import annotations

from collections.abc import Collection

from supportable.answer.ground import ground_of
from supportable.answer.make import answer_of
from supportable.answer.minor_fixes import (
    BOUGHT,
    EDITION,
    MINOR,
    RELEASE,
    last_days,
    minor_of,
    roadmap_of,
)
from supportable.answer.parts import LIMITED, OPEN, SUPPORTED, Answer, Asked, Fine, Problem
from supportable.answer.sentences import day_in_words, joined, question_of
from supportable.ask.life_cycle import end_was_asked
from supportable.ask.phrase import says
from supportable.evidence.names import name_of
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from supportable.policy.clauses import Pack
from supportable.policy.products import minor_releases
from supportable.verdict.judge import Judgement

CLAUSE, ALONE, FOR_SAP = "rhel-roadmap.fixes", "standard", "update-services-for-sap"
OFFERS = ("eus", FOR_SAP)


def minor_was_asked(text: str, deployment: Deployment) -> bool:
    """Whether a text asks about one minor release, perhaps with what was bought for it, and no more."""
    stated = {name: value for one in deployment.words for name, value in one.fields}
    # Whatever runs on it, who asks whether such an offer still lasts asks about the minor release.
    bought = stated.get(BOUGHT) in OFFERS and {RELEASE, MINOR} <= set(stated)
    if bought and (end_was_asked(text) or says("until|fixes|patches", text)):
        return True
    return _names_no_more(stated) and deployment.values.get("cluster.service") is ABSENT and ("?" in text or end_was_asked(text))


def _names_no_more(fields: Collection[str]) -> bool:
    return set(fields) - {BOUGHT, EDITION, "cluster.service"} == {RELEASE, MINOR}


def minor_release(judgement: Judgement) -> Answer | None:
    """Return the answer for such a question; `None` where no days are known, or the whole release has ended."""
    stated = {name: value for one in judgement.deployment.words for name, value in one.fields}
    if len(judgement.deployment.listing("nodes").items) > 1 and stated.get(BOUGHT) not in OFFERS:
        return None
    minors = minor_releases("rhel")
    assert minors is not None
    pack = roadmap_of(ground_of(judgement), minors)
    found, number = answer_of(judgement), minor_of(stated, minors)
    if pack is None or found.findings or found.not_understood:
        return None
    days = last_days(pack, number, minors)
    bought = stated.get(BOUGHT, FOR_SAP if stated.get(EDITION) == "for-sap" else None)
    if not days or bought not in (None, ABSENT, *OFFERS):
        return None
    held = str(bought) if bought in days else ALONE
    name = f"RHEL {number}" + ("" if held == ALONE else f" with {name_of(BOUGHT, held)}")
    made = Answer("", "", involved=(pack.issuer,), read_on=found.read_on)
    if judgement.as_of <= days[held]:
        if not _names_no_more(stated):
            return None
        said = f"{name} gets fixes until {day_in_words(days[held])}"
        fine = Fine(pack.issuer, CLAUSE, f"{said} ({pack.documents[0].title}).")
        return made._replace(status=SUPPORTED, headline=said, fine=(fine,), until=days[held], ends=f"fixes for {name} end")
    sold = joined([f"{name_of(BOUGHT, one)} (until {day_in_words(day)})" for one, day in days.items() if judgement.as_of <= day], "or")
    problem = _ended(pack, f"Fixes for {name} ended on {day_in_words(days[held])}.", sold=sold)
    if sold and bought is None:
        asked = Asked(question_of(BOUGHT), (BOUGHT,), "")
        return made._replace(status=OPEN, findings=(problem._replace(unless=f"you have {sold}"),), fine=found.fine, questions=(asked,))
    return made._replace(status=LIMITED, findings=(problem,), fine=found.fine)


def _ended(pack: Pack, text: str, *, sold: str) -> Problem:
    return Problem(
        issuer=pack.issuer,
        clause=CLAUSE,
        status=LIMITED,
        text=text,
        fix="Update to the latest minor release"
        + (f", or get {sold}." if sold else ", or ask Red Hat whether it still sells fixes for this one."),
        unless=None,
        words="",
        document=pack.documents[0].title,
        address=pack.documents[0].address,
        where=(),
    )
