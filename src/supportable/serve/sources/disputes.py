"""Lists the facts on which a node's report and an undated source disagree, and settles them for one side.

An uploaded file or a description may be much older than the day on which it was entered. If it says RHEL 8 and a report says RHEL 9,
and neither is certainly newer, the fact is unknown until a user chooses. `entered_facts.py` records such a `Dispute`.
"""

from collections.abc import Mapping
from enum import StrEnum
from typing import NamedTuple

from supportable.facts.fact import USER_INPUT, Fact, Observation, Source, fact_for
from supportable.report.fact_words import fact_label, value_in_words
from supportable.serve.sources.changes import derive_again
from supportable.serve.sources.combining import filter_facts, list_stated_facts, with_deployment
from supportable.serve.storage.knowledge import Dispute, StoredEvidence


class DisputeSide(StrEnum):
    """The source whose value a user has chosen."""

    ENTERED = "entered"
    REPORTED = "reported"


class DisputeRow(NamedTuple):
    """A dispute for display: the `entered` value and its `file`, and the `reported` value and the `date` of its report.

    `file` is empty for a typed description, and `date` if the report is gone.
    """

    label: str
    item: str
    entered: str
    file: str
    reported: str
    date: str


def list_disputes(evidence: StoredEvidence) -> list[DisputeRow]:
    """Return a row for each fact that is still disputed."""
    deployment = evidence.reading.deployment
    files = {file for file, _ in (*evidence.reading.read, *evidence.reading.unread)}
    rows = []
    for (_, item, field), fact in list_stated_facts(deployment):
        if dispute := _find_dispute(evidence, field, fact):
            entered, reported = dispute
            dates = [record.date for record in deployment.collected if record.holds(reported.source.file)]
            file = entered.source.file if entered.source.file in files else ""
            date = max(dates, default="")
            rows.append(DisputeRow(fact_label(field), item, _describe_value(entered), file, _describe_value(reported), date))
    return rows


def settle_disputes(evidence: StoredEvidence, side: DisputeSide) -> StoredEvidence:
    """Return the facts with the values of one side, as the user's own statements."""

    def choose(facts: Mapping[str, Fact], *_: str) -> Mapping[str, Fact]:
        settled_facts = dict(facts)
        for field, fact in facts.items():
            if dispute := _find_dispute(evidence, field, fact):
                claim = dispute.entered if side is DisputeSide.ENTERED else dispute.reported
                settled_facts[field] = fact_for(claim.value, Source(USER_INPUT))
        return settled_facts

    before = evidence.reading.deployment
    settled = derive_again(filter_facts(before, choose))
    return with_deployment(evidence, settled._replace(parsed_phrases=before.parsed_phrases))


def _find_dispute(evidence: StoredEvidence, field: str, fact: Fact) -> Dispute | None:
    return next((dispute for dispute in evidence.disputes if dispute.is_behind(field, fact)), None)


def _describe_value(claim: Observation) -> str:
    return value_in_words(claim.field, fact_for(claim.value))
