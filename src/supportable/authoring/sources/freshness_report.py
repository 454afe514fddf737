"""Renders the results of `policy freshness` as text or JSON (schema `supportable/freshness/1`).

That command compares the vendors' documents that rules (clauses) cite with their newest text in local git clones. The report names each
document that changed or is gone, with the clauses to review, and then all that could not be checked, such as missing clones.
"""

import json
import shlex
from collections.abc import Iterator, Sequence

from supportable.authoring.sources import freshness
from supportable.authoring.sources.review_report import item_json, item_lines
from supportable.formatting.words import counted, printable, wrap_lines

SCHEMA = "supportable/freshness/1"


def render(report: freshness.Freshness, width: int) -> str:
    """Return the report as text: what needs attention first."""
    documents = report.compared
    sections = [list(_summary(report, width))]
    for document in documents:
        if document.state in (freshness.CHANGED, freshness.GONE):
            sections.append(list(_changed_document_lines(document, width)))
    misquoted = [f'{misquotation.clause}: "{misquotation.why}"' for document in documents for misquotation in document.misquoted]
    # Only a repository that was cloned has a `day`.
    oldest_first = sorted((clone for clone in report.clones if clone.day), key=lambda clone: clone.day)
    clone_ages = [f"{clone.day} {clone.repository} ({counted(clone.documents, 'document')})" for clone in oldest_first]
    manual_checks = [f"{manual.read_on} {manual.document} {manual.address}" for manual in report.manual_documents]
    # These lines are not wrapped, so that they can be pasted.
    commands = [f"  {_clone_command(clone, report.sources)}" for clone in report.clones if not clone.day]
    sections += [
        _section("Quotations that are not in their document:", misquoted, width),
        _section("Changed only in passages that do not speak of support:", _harmless_changes(documents), width),
        _section("Not compared:", _reasons_not_compared(report), width),
        _section("Clones, oldest first. Changes after these dates are not visible:", clone_ages, width),
        [f"Create these clones, then run again with `--sources {report.sources}`:", *commands] if commands else [],
        _section("Not in a repository; check these by hand. Least recently read first:", manual_checks, width),
    ]
    return "\n\n".join("\n".join(lines) for lines in sections if lines) + "\n"


def _summary(report: freshness.Freshness, width: int) -> Iterator[str]:
    documents = report.compared
    states = [document.state for document in documents]
    counts = [f"{states.count(state)} {state}" for state in (freshness.UNCHANGED, freshness.CHANGED, freshness.GONE)]
    if freshness.NOT_COMPARED in states:
        counts.append(f"{states.count(freshness.NOT_COMPARED)} {freshness.NOT_COMPARED}")
    yield from wrap_lines(f"{counted(len(documents), 'document')} of these packs are in a public repository: {', '.join(counts)}.", width)
    if quotations := sum(document.quotations for document in documents):
        missing = sum(len(document.misquoted) for document in documents)
        yield f"{quotations - missing} of {counted(quotations, 'quotation')} were found in these texts."
    if report.manual_documents:
        yield f"{counted(len(report.manual_documents), 'other document')} cannot be checked with clones."
    yield "`--fetch` gets each document from its address, and needs no clone."


def _section(title: str, entries: Sequence[str], width: int) -> list[str]:
    if not entries:
        return []
    lines = list(wrap_lines(title, width))
    for entry in entries:
        lines += wrap_lines(printable(entry), width, 2, 4)
    return lines


def _harmless_changes(documents: Sequence[freshness.DocumentComparison]) -> list[str]:
    """List the documents that were edited, but count as unchanged because no edit needs a review."""
    unchanged = [document for document in documents if document.state == freshness.UNCHANGED]
    edited = [document for document in unchanged if document.lines]
    return [f"{document.source.document}: {_diff_command(document)}" for document in edited]


def _reasons_not_compared(report: freshness.Freshness) -> list[str]:
    """A missing clone is not among the reasons: it has its own section."""
    cloned = {clone.repository for clone in report.clones if clone.day}
    not_compared = [document for document in report.compared if document.state == freshness.NOT_COMPARED]
    return sorted({document.note for document in not_compared if document.source.repository in cloned})


def _clone_command(clone: freshness.Clone, sources: str) -> str:
    return shlex.join(["git", "clone", f"https://github.com/{clone.repository}", f"{sources}/{clone.repository}"])


def _changed_document_lines(document: freshness.DocumentComparison, width: int) -> Iterator[str]:
    yield from wrap_lines(f"{document.state}: {document.source.document} ({document.pack})", width, 0, 2)
    note = f"; {document.note}" if document.note else ""
    yield from wrap_lines(f"{document.source.repository}, {document.source.path}{note}", width, 2, 4)
    for affected in document.affected:
        yield from wrap_lines(f"{affected.clause}: {affected.why}", width, 2, 4)
    for item in document.items:
        yield from item_lines(item, width)
    if document.lines:
        yield from wrap_lines(f"The whole difference: {_diff_command(document)}", width, 2, 4)


def _diff_command(document: freshness.DocumentComparison) -> str:
    """Return the command that shows the whole difference, to be run in the clone."""
    newest = f"origin/{document.source.branch}" if document.source.branch else "HEAD"
    return f"`git diff {document.source.commit[:12]} {newest} -- {document.source.path}`"


def render_json(report: freshness.Freshness) -> str:
    """Return the documents as JSON."""
    documents = [_document_json(document) for document in report.compared]
    clones = []
    for clone in report.clones:
        command = _clone_command(clone, report.sources)
        clones.append({"repository": clone.repository, "documents": clone.documents, "day": clone.day or None, "command": command})
    manual_documents = [
        {"read_on": manual.read_on, "pack": manual.pack, "document": manual.document, "title": manual.title, "address": manual.address}
        for manual in report.manual_documents
    ]
    output = {"schema": SCHEMA, "documents": documents, "clones": clones, "unwatched": manual_documents}
    return json.dumps(output, indent=2, ensure_ascii=False) + "\n"


def _document_json(document: freshness.DocumentComparison) -> dict[str, object]:
    return {
        "pack": document.pack,
        "document": document.source.document,
        "repository": document.source.repository,
        "path": document.source.path,
        "commit": document.source.commit or None,
        "state": document.state,
        "clauses": [{"clause": affected.clause, "why": affected.why} for affected in document.affected],
        "difference": list(document.lines),
        "items": [item_json(item) for item in document.items],
        "note": document.note or None,
        "quotations": document.quotations,
        "misquoted": [{"clause": misquotation.clause, "words": misquotation.why} for misquotation in document.misquoted],
    }
