"""Parses a pack's `cases/DOCUMENT.yaml`: deployments with the status that the vendor's document gives them.

    given: {workload: Exchange SE DAG, os: Windows Server 2022, nodes: 2}
    cases:
      - {section: '1', facts: {service: Windows Failover Clustering}, status: supported}

`given` has the facts that all cases share. A rule's own examples are written with the rule and repeat its mistakes; cases are written
from the document alone.
"""

from typing import NamedTuple

from supportable.answer.status import Status
from supportable.errors import ErrorDetail, Place
from supportable.evidence.readers import open_reader
from supportable.facts.assembly import assemble
from supportable.facts.deployment import Deployment
from supportable.files.yaml_checks import Problems, check_keys, date_of, one_of, place_of, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlNode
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


def parse_document_cases(tree: YamlNode, problems: Problems, *, document: str, pack: Pack) -> tuple[DocumentCase, ...]:
    """Parse the cases of one document, adding any errors to `problems`."""
    documents = [known.id for known in pack.documents]
    if document not in documents:
        hint = typo_hint(document, documents, "name the file after a document in `pack.yaml`")
        problems.add(f"the pack has no document `{document}`", Place(tree.place.file), hint)
        return ()
    if not isinstance(tree, YamlMapping):
        problems.add("a file of cases must be a mapping", tree.place, "write `cases:` and one `- {section, facts, status}` per case")
        return ()
    check_keys(tree, ("read", "day", "given", "cases"), problems)
    day = _parse_day(tree, pack.document(document).retrieved, problems)
    shared_facts = mapping_of(tree, "given", problems)
    return tuple(_parse_case(entry, document, shared_facts, day, problems) for entry in tables_of(tree, "cases", problems))


def _parse_case(entry: YamlMapping, document: str, shared_facts: YamlMapping | None, day: str, problems: Problems) -> DocumentCase:
    check_keys(entry, ("section", "facts", "status", "day", "missed"), problems)
    facts = mapping_of(entry, "facts", problems) or YamlMapping([], entry.place)
    return DocumentCase(
        document=document,
        section=text_of(entry, "section", problems),
        deployment=_parse_deployment(shared_facts, facts, problems),
        day=_parse_day(entry, day, problems),
        statuses=_parse_statuses(entry, problems),
        missed=flag_of(entry, "missed", problems),
        place=entry.place,
    )


def _parse_day(table: YamlMapping, default_day: str, problems: Problems) -> str:
    day_node = table.get("day")
    if day_node is None:
        return default_day
    return date_of(day_node, "`day` is not a date", "write YYYY-MM-DD, for example 2026-01-31", problems)


def _parse_statuses(entry: YamlMapping, problems: Problems) -> tuple[Status, ...]:
    status_texts = texts_of(entry, "status", problems)
    if not any(status_texts):
        problems.add("`status` is missing or empty", place_of(entry, "status"), f"write one or a list of {', '.join(_STATUSES)}")
    return tuple(Status(text) for text in status_texts if one_of(text, _STATUSES, entry, "status", problems))


def _parse_deployment(shared_facts: YamlMapping | None, facts: YamlMapping, problems: Problems) -> Deployment:
    """Read a case's facts as a deployment file. Each of its keys replaces the same key of `shared_facts`."""
    given_pairs = shared_facts.pairs if shared_facts else []
    inherited_pairs = [(key, value) for key, value in given_pairs if facts.get(key.text) is None]
    mistakes: list[ErrorDetail] = []
    observations = list(open_reader("deployment_file").observe(YamlMapping([*inherited_pairs, *facts.pairs], facts.place), mistakes))
    # A mistake in the shared facts would otherwise be reported for each case.
    problems.extend(mistake for mistake in mistakes if mistake not in problems)
    return assemble("case", [] if mistakes else observations)
