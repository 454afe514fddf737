"""Everything that one check produced: the deployment, its strict verdicts and its answer."""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.facts.catalogue import Vocabulary
from supportable.facts.contracts import with_active_contracts
from supportable.facts.deployment import Deployment
from supportable.facts.fact import UnreadFile
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_PRODUCT
from supportable.policy.engine.compile import Compiled
from supportable.verdict.judge import Verdict, judge
from supportable.verdict.waivers import WaiverStatus


class Judgement(NamedTuple):
    """The input of a report: a deployment, its verdicts, the two ISO dates, and the files that were and were not read.

    `read` pairs each file with its reader; `silent` are the files that held no facts. `answer` is `None` if only selected documents were
    checked or no answer was requested.
    """

    deployment: Deployment
    verdicts: tuple[Verdict, ...]
    as_of: str
    known: str
    read: tuple[tuple[str, str], ...] = ()
    unread: tuple[UnreadFile, ...] = ()
    waivers: tuple[WaiverStatus, ...] = ()
    silent: tuple[str, ...] = ()
    answer: Answer | None = None
    has_mentions: bool = False
    """Whether lines in words name a release, which the answer offers for confirmation."""
    asked: str = ""
    """The question, if it was asked in words."""
    vocabularies: tuple[Vocabulary, ...] | None = None
    """Those of the advisor's own packs, for what is worked out later, such as a report."""
    by_documents: Answer | None = None
    """The short answer by the selected documents, for text. Programs read the strict verdicts."""

    @property
    def in_effect(self) -> Deployment:
        """The facts that the rules see. `deployment` also has the expired contracts, so that reports can list them."""
        return with_active_contracts(self.deployment, self.as_of)

    @property
    def packs(self) -> list[Compiled]:
        return [compiled for verdict in self.verdicts for compiled in verdict.packs]

    @property
    def empty(self) -> bool:
        """Whether nothing at all is known of the deployment: no fact, disputed or not, no item of a listing, no mention and no program."""
        listings = self.deployment.listings.values()
        if self.deployment.facts or self.has_mentions or any(listing.items or listing.sources for listing in listings):
            return False
        # Imported lazily for fast startup: most input has facts.
        from supportable.products.catalogue import find_listed_product, find_listed_release

        names = [phrase.typed for phrase in self.deployment.parsed_phrases if phrase.field in (WORKLOAD_PRODUCT, OS_RELEASE)]
        return not self.deployment.programs and not any(
            find_listed_product(name) or find_listed_release(name, is_software=True) for name in names
        )

    def __repr__(self) -> str:
        status = self.answer.status if self.answer else "no answer"
        return f"<Judgement {self.deployment.name!r} as of {self.as_of}: {status}>"


def make_judgement(
    deployment: Deployment, packs: Iterable[Compiled], *, as_of: str, known: str, waivers: tuple[WaiverStatus, ...] = ()
) -> Judgement:
    """Return each vendor's strict verdict, without an answer. The packs and waivers are those in effect on the two dates."""
    judgement = Judgement(deployment, verdicts=(), as_of=as_of, known=known, waivers=waivers)
    return judgement._replace(verdicts=judge(judgement.in_effect, packs, waivers))


def list_unchecked_sources(judgement: Judgement) -> list[tuple[str, str]]:
    """Return what was not checked, with reasons: skipped documents, referenced documents, and facts of an unidentified machine."""
    rows = [(document, reason) for verdict in judgement.verdicts for document, reason in verdict.set_aside]
    judged_documents = {document for verdict in judgement.verdicts for document in verdict.cited}
    for verdict in judgement.verdicts:
        for finding in verdict.opened_findings:
            if finding.clause.kind == "include" and finding.outcome in ("true", "unknown"):
                reason = f"mentioned by {finding.clause.citation.document}, not included here"
                rows += [(document, reason) for document in finding.clause.documents if document not in judged_documents]
    for observation in judgement.deployment.unattributed:
        reason = f"`{observation.field}` was read, but the file does not say which of the machines it describes"
        rows.append((observation.source.file, reason))
    return list(dict.fromkeys(rows))
