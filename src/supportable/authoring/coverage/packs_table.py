"""Generates the Markdown page `docs/generated/packs.md`, which tells users what the packs cover.

A pack is a folder with the rules (clauses) of one vendor (its issuer) on one subject. The page has three parts: a row for each product,
such as "SQL Server"; the answers for typical systems; and for each pack a table of the vendor's documents that its clauses cite.
"""

from collections import Counter
from collections.abc import Sequence

from supportable.authoring.coverage.product_scopes import ProductScope
from supportable.authoring.coverage.sentences import covered_sentences
from supportable.authoring.coverage.systems import SystemOutcome
from supportable.authoring.coverage.systems_report import summary, table_cells
from supportable.formatting.templates import fill_template
from supportable.formatting.words import counted
from supportable.policy.engine.clauses import KINDS, Clause, Pack
from supportable.policy.engine.documents import Document
from supportable.verdict.words import CONFIDENCE_WORDS


def render(packs: Sequence[Pack], scopes: Sequence[ProductScope], systems: Sequence[SystemOutcome], day: str) -> str:
    """Return the page as Markdown. `day` is the date for systems without their own."""
    known_ids = {document.id for pack in packs for document in pack.documents}
    documents = sum(len(pack.documents) for pack in packs)
    clauses = sum(len(pack.clauses) for pack in packs)
    issuers = len({pack.issuer for pack in packs})
    packs_in_words = f"{counted(len(packs), 'pack')} of {counted(issuers, 'issuer')}"
    return fill_template(
        "authoring",
        "packs.md",
        products=[scope.cells(packs) for scope in scopes],
        day=day,
        summary=summary(systems),
        systems=[map(_escape, table_cells(system)) for system in systems],
        total=f"{packs_in_words}: {counted(documents, 'document')}, {counted(clauses, 'clause')}.",
        packs=[(pack, _escape(pack.subject), [_cells(document, pack, known_ids) for document in pack.documents]) for pack in packs],
    )


def _cells(document: Document, pack: Pack, known_ids: set[str]) -> list[str]:
    """Return a document's cells, in the order of the template's columns. `known_ids` are those of the documents of all packs."""
    clauses = [clause for clause in pack.clauses if clause.citation.document == document.id]
    earliest_date = f"not before {document.not_before}" if document.not_before else "no date"
    is_web_address = document.address.startswith(("https://", "http://"))
    breaks_markdown = any(character in document.address for character in " ()|")
    link = f"[{document.id}]({document.address})" if is_web_address and not breaks_markdown else document.id
    return [
        f"{link}: {_escape(document.title)}",
        _escape(document.revision),
        document.published or earliest_date,
        _count_by_kind(clauses, pack),
        _count_sentences(document, pack),
        CONFIDENCE_WORDS[document.confidence] or "read in full",
        _describe_missing(document, clauses, known_ids),
    ]


def _count_by_kind(clauses: Sequence[Clause], pack: Pack) -> str:
    counts = Counter(clause.kind for clause in clauses)
    ids = {clause.id for clause in clauses}
    counts["topic rule"] = sum(rule.part_of in ids for rule in pack.topic_rules)
    parts = [counted(counts[kind], kind) for kind in (*KINDS, "topic rule") if counts[kind]]
    return ", ".join(parts) or "none"


def _count_sentences(document: Document, pack: Pack) -> str:
    """Count the sentences that clauses, table rows or `no_rule` entries refer to by hash. Without such references, the cell is empty."""
    encoded, without_rule = covered_sentences(pack, document.id)
    if not encoded and not without_rule:
        return ""
    return f"{len(encoded)} encoded, {len(without_rule.keys() - encoded)} without a rule"


def _describe_missing(document: Document, clauses: Sequence[Clause], known_ids: set[str]) -> str:
    included = dict.fromkeys(name for clause in clauses for name in clause.documents)
    missing = [name for name in included if name not in known_ids]
    includes = f"includes {', '.join(missing)}, which no pack contains" if missing else ""
    note = _escape(document.note).rstrip(".")
    return "; ".join(filter(None, (includes, note)))


def _escape(text: str) -> str:
    """Escape a text for a Markdown table cell."""
    return " ".join(text.split()).replace("\\", "\\\\").replace("|", "\\|").replace("<", "&lt;")
