"""The wording of findings, duties and verdicts, shared by all report formats."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from supportable.evidence.output.formatting import format_fact
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.conditions import All, Any, Condition, Is, Some, walk
from supportable.facts.fact import FactUsed, Known
from supportable.facts.fields import LISTINGS
from supportable.facts.third_party import components_of
from supportable.facts.truth import FALSE
from supportable.formatting.words import counted, printable
from supportable.policy.engine.clauses import Basis, Citation, Clause, Pack, Tier
from supportable.policy.engine.condition_words import condition_lines
from supportable.policy.engine.documents import Document
from supportable.verdict.expired_rows import find_expired_rows
from supportable.verdict.judge import Finding, Verdict
from supportable.verdict.nearest_rows import NearRow, near_rows
from supportable.verdict.waivers import WaiverStatus

_PARTY = "contracts.party"
MAY_NOT_APPLY = "UNDECIDED, and the documents may not apply"


CONFIDENCE_WORDS = {
    "full": "",
    "part": "partly read",
    "excerpt": "known from an excerpt",
    "secondary": "known from a secondary source",
    "code": "known from a vendor's script",
}


def name_fact(read: FactUsed) -> str:
    """Return the name of a fact: the field, and the item it belongs to."""
    if read.field in LISTINGS:
        return f"number of {read.field}" if isinstance(read.fact, Known) else f"the complete list of {read.field}"
    return read.field if read.item is None else f"{read.field} of {printable(read.item)}"


def describe_revision(document: Document) -> str:
    """Describe a document's revision, its date of publication, and the last day on which it was current."""
    is_bare_number = document.revision[:1].isdigit() and document.revision != document.published
    revision = f"revision {document.revision}" if is_bare_number else document.revision
    if document.published is not None and document.published not in revision:
        revision = f"{revision}, {document.published}"
    return revision if document.current_on in revision else f"{revision}, as of {document.current_on}"


class CitationText(NamedTuple):
    """A citation in words: `quote` is empty where no literal words of the document are available."""

    quote: str
    place: str


def cite_clause(clause: Clause, pack: Pack) -> CitationText:
    """Return the citation of a clause."""
    return describe_citation(clause.citation, pack.document(clause.citation.document), clause.confidence)


def describe_citation(citation: Citation, document: Document, confidence: str) -> CitationText:
    """Return the citation of a clause or a table, with how far its document was read."""
    extent = CONFIDENCE_WORDS[confidence]
    place = f"{document.id}, {citation.section} ({describe_revision(document)}{'; ' + extent if extent else ''})"
    return CitationText("" if citation.words.startswith("[") else citation.words, place)


def describe_table_rows(finding: Finding, *, if_it_applies: bool = False) -> tuple[str, ...]:
    """Describe the expired and nearly matching table rows for a failed finding, grouping the items of each row.

    With `if_it_applies`, describe only the expired rows, also for a finding that would fail if it applied.
    """
    if (finding.outcome != "false" and not if_it_applies) or finding.error:
        return ()
    arguments = finding.clause, finding.pack.matrices, finding.explainer.deployment
    rows = [(f"row {row.row} of the table {row.matrix} ended on {row.until}", row.item) for row in find_expired_rows(*arguments)]
    rows += [] if if_it_applies else [(_describe_near_row(row), row.item) for row in near_rows(*arguments)]
    items: dict[str, list[str]] = {}
    for text, item in rows:
        items.setdefault(text, []).extend([item] if item is not None else [])
    return tuple(text + (f" ({', '.join(map(printable, names))})" if names else "") for text, names in items.items())


def _describe_near_row(near_row: NearRow) -> str:
    """Describe the cell in which a nearly matching row differs."""
    (requirement,) = condition_lines(near_row.cell)
    row = f"row {near_row.row} of the table {near_row.matrix}"
    return f"closest match: {row} requires that {requirement}; it is {format_fact(near_row.fact)}"


class Duty(NamedTuple):
    """Who may, must or must not do what, and when."""

    party: str
    text: str
    finding: Finding


def relevant_findings(verdict: Verdict) -> Iterator[Finding]:
    """Yield the findings, except those about kinds of third-party component that the deployment is not known to have."""
    kinds = {kind for component in components_of(verdict.deployment, verdict.issuer) for kind in component.kinds}
    if "cluster.service" not in verdict.deployment.values:
        kinds.update(CLUSTER_SERVICE.kinds)
    return (finding for finding in verdict.opened_findings if not finding.clause.components or kinds & set(finding.clause.components))


def list_applying_duties(verdict: Verdict) -> Iterator[Duty]:
    """Yield the duties and responsibilities that apply, in the order of the packs."""
    for finding in relevant_findings(verdict):
        clause = finding.clause
        if finding.outcome != "true" and not (finding.outcome == "unknown" and clause.kind == "duty"):
            continue
        prefix = "if this applies: " if finding.outcome == "unknown" else ""
        if clause.kind == "duty":
            yield Duty(clause.party, prefix + clause.says, finding)
        elif clause.kind == "responsibility":
            yield Duty(clause.party, f"is responsible for {clause.layer}", finding)


def describe_strict_level(verdict: Verdict) -> str:
    """Return the strict level in capitals, or why there is none."""
    return answer_for_programs(verdict) if verdict.applies and verdict.level is not None else describe_status(verdict)


def answer_for_programs(verdict: Verdict) -> str:
    """Return the value of `answer` in JSON, SARIF and JUnit; programs compare it, so its wording must not change."""
    return _answer_without_waiver_note(verdict) + (" BY WAIVER" if verdict.without_waivers is not None else "")


def _answer_without_waiver_note(verdict: Verdict) -> str:
    if not verdict.applies:
        return "SAYS NOTHING"
    if verdict.level is not None:
        return verdict.level.word.upper()
    assert verdict.worst is not None and verdict.best is not None
    if not verdict.surely_applies:
        return MAY_NOT_APPLY
    return f"UNDECIDED between {verdict.worst.word} and {verdict.best.word}"


_LEVELS_IN_WORDS = {"full": "supported", "limited": "limited support", "unsupported": "not supported"}
REQUIREMENTS_NOT_MET = "requirements not met"


def tier_in_words(tier: Tier) -> str:
    """Return the status for a tier. "Limited support" is only for a grade that the vendor describes."""
    return REQUIREMENTS_NOT_MET if tier.basis is Basis.REQUIREMENT else _LEVELS_IN_WORDS[tier.level.word]


def describe_status(verdict: Verdict) -> str:
    """Return a verdict's status in plain words: that of its tier, or undecided."""
    if not verdict.applies:
        return "not involved"
    waived = " by waiver" if verdict.without_waivers is not None else ""
    if verdict.decided and verdict.best_tier is not None:
        return tier_in_words(verdict.best_tier) + waived
    if not verdict.surely_applies:
        return "not known yet whether its rules apply" + waived
    return f"undecided: {counted(len(verdict.open), 'rule')} to check" + waived


def describe_unwaived(verdict: Verdict) -> str:
    """Return what the verdict is without the waivers that changed it, in words; empty where none did."""
    unwaived = verdict.without_waivers
    if unwaived is None:
        return ""
    return f"without waivers {describe_status(unwaived)} ({unwaived.label})"


def describe_waiver_status(waiver_status: WaiverStatus, verdicts: Iterable[Verdict]) -> str:
    """Describe a waiver's status: valid and needed, not needed, or why it is not valid."""
    if not waiver_status.counts:
        return f"does not count: {waiver_status.why}"
    outcomes = [finding.outcome for verdict in verdicts for finding in verdict.findings if finding.clause.id == waiver_status.waiver.clause]
    needed = any(code in ("false", "unknown") for code in outcomes)
    return "counts" if needed else "not needed now: the rule is met or does not apply"


class OutcomeCounts(NamedTuple):
    """The number of a verdict's clauses with each outcome."""

    true: int
    false: int
    unknown: int
    not_applicable: int


def count_findings(verdict: Verdict) -> OutcomeCounts:
    """Count the findings by outcome."""
    outcomes = [finding.outcome for finding in verdict.opened_findings]
    counts = OutcomeCounts(*(outcomes.count(outcome) for outcome in ("true", "false", "unknown", "not-applicable")))
    return counts._replace(not_applicable=counts.not_applicable + sum(pack.clauses for pack in verdict.skipped_packs))


def missing_contracts(finding: Finding) -> Iterator[str]:
    """Yield a phrase for each party whose required contract is missing or has ended.

    A contract is not reported if the part of the condition that mentions it passes anyway, as with Microsoft's own cluster service.
    """
    ended = finding.explainer.deployment.listing("contracts").ended
    for party in dict.fromkeys(_list_missing_parties(finding.clause.requires, finding)):
        days = [str(contract.values["contracts.until"]) for contract in ended if contract.values.get(_PARTY) == party]
        whom = f"the {party.replace('-', ' ')}"
        yield f"the contract with {whom} ended on {max(days)}" if days else f"no contract with {whom}"


def _list_missing_parties(condition: Condition | None, finding: Finding) -> Iterator[str]:
    if condition is None or finding.explainer.evaluate(condition).truth is not FALSE:
        return
    if isinstance(condition, All | Any):
        for part in condition.parts:
            yield from _list_missing_parties(part, finding)
    elif isinstance(condition, Some):
        parties = [str(value) for test in walk(condition) if isinstance(test, Is) and test.field == _PARTY for value in test.values]
        # An existing contract fails for another reason, which the finding's facts already show.
        contracted = {contract.values.get(_PARTY) for contract in finding.explainer.deployment.listing("contracts").items}
        yield from (party for party in parties if party not in contracted)
