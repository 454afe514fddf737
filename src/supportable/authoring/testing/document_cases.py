"""Parses a pack's `cases/DOCUMENT.yaml`: deployments with the status that the vendor's document gives them.

    given: {workload: Exchange SE DAG, os: Windows Server 2022, nodes: 2}
    cases:
      - {section: '1', facts: {service: Windows Failover Clustering}, status: supported}

`given` has the facts that all cases share. A rule's own examples are written with the rule and repeat its mistakes; cases are written
from the document alone.
"""

from __future__ import annotations

from typing import NamedTuple

from supportable.answer.status import Status
from supportable.errors import ErrorDetail, Place
from supportable.evidence.readers import open_reader
from supportable.facts.assembly import assemble
from supportable.facts.deployment import Deployment
from supportable.files.yaml_checks import Problems, date_of, known_keys, near, one_of, place_of
from supportable.files.yaml_nodes import Node, Table
from supportable.policy.engine.clauses import Pack
from supportable.policy.parsing.parse_values import flag_of, mapping_of, tables_of, text_of, texts_of

_STATUSES = tuple(status.value for status in Status)


class DocumentCase(NamedTuple):
    """A deployment, the date of the check, and the statuses that agree with a section of the document."""

    document: str
    section: str
    deployment: Deployment
    day: str
    statuses: tuple[Status, ...]
    missed: bool
    """Whether the document decides the case, and the pack is known to give no verdict."""
    place: Place


def parse_document_cases(tree: Node, problems: Problems, *, document: str, pack: Pack) -> tuple[DocumentCase, ...]:
    """Parse the cases of one document, adding any errors to `problems`."""
    documents = [known.id for known in pack.documents]
    if document not in documents:
        hint = near(document, documents, "name the file after a document in `pack.yaml`")
        problems.add(f"the pack has no document `{document}`", Place(tree.place.file), hint)
        return ()
    if not isinstance(tree, Table):
        problems.add("a file of cases must be a mapping", tree.place, "write `cases:` and one `- {section, facts, status}` per case")
        return ()
    known_keys(tree, ("read", "day", "given", "cases"), problems)
    day = _day(tree, pack.document(document).retrieved, problems)
    given = mapping_of(tree, "given", problems)
    return tuple(_case(entry, document, given, day, problems) for entry in tables_of(tree, "cases", problems))


def _case(entry: Table, document: str, given: Table | None, day: str, problems: Problems) -> DocumentCase:
    known_keys(entry, ("section", "facts", "status", "day", "missed"), problems)
    facts = mapping_of(entry, "facts", problems) or Table([], entry.place)
    return DocumentCase(
        document=document,
        section=text_of(entry, "section", problems),
        deployment=_deployment(given, facts, problems),
        day=_day(entry, day, problems),
        statuses=_statuses(entry, problems),
        missed=flag_of(entry, "missed", problems),
        place=entry.place,
    )


def _day(table: Table, otherwise: str, problems: Problems) -> str:
    written = table.get("day")
    if written is None:
        return otherwise
    return date_of(written, "`day` is not a date", "write YYYY-MM-DD, for example 2026-01-31", problems)


def _statuses(entry: Table, problems: Problems) -> tuple[Status, ...]:
    written = texts_of(entry, "status", problems)
    if not any(written):
        problems.add("`status` is missing or empty", place_of(entry, "status"), f"write one or a list of {', '.join(_STATUSES)}")
    return tuple(Status(text) for text in written if one_of(text, _STATUSES, entry, "status", problems))


def _deployment(given: Table | None, facts: Table, problems: Problems) -> Deployment:
    """Read a case's facts as a deployment file. Each of its keys replaces the same key of `given`."""
    given_pairs = given.pairs if given else []
    kept = [(key, value) for key, value in given_pairs if facts.get(key.text) is None]
    mistakes: list[ErrorDetail] = []
    found = list(open_reader("deployment_file").observe(Table([*kept, *facts.pairs], facts.place), mistakes))
    # A mistake in `given` would otherwise be reported for each case.
    problems.extend(mistake for mistake in mistakes if mistake not in problems)
    return assemble("case", [] if mistakes else found)
