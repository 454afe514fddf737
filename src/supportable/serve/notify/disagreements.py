"""Says which node reports what, for each fact of a deployment on which its sources disagree.

The stored answer only shows that such a fact is unknown. The values are in the last report of each node, and give a sentence such as
"duo1 reports that fencing is disabled; duo2 last reported it enabled." The node with the newest report comes first.

Nodes that differ in a fact of their own, such as the operating system, dispute nothing. They get this sentence if a problem is about it.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absent, Fact, Unknown
from supportable.facts.field_names import NODES
from supportable.facts.fields import FIELDS
from supportable.facts.item_names import item_key
from supportable.facts.updating import stated_facts
from supportable.formatting.words import capitalised, counted, joined, shortened
from supportable.names.keys import label
from supportable.report.fact_words import fact_label, value_in_words
from supportable.serve.identifying.citations import origin_of, report_folder
from supportable.serve.storage import reports, sources
from supportable.serve.storage.database import Database
from supportable.serve.storage.knowledge import evidence_from_json

_NAMES_SHOWN, _VALUES_SHOWN = 3, 3
_STATES = {"yes": "enabled", "no": "disabled"}

_Reported = Mapping[str, Deployment]
"""What each node last reported, the newest first."""


class Disagreement(NamedTuple):
    """`field` may also be a list, such as `nodes`. If it is not `between_nodes`, an upload or an export is one of the sides."""

    field: str
    words: str
    between_nodes: bool


def find_disagreements(database: Database, deployment: str, problem_fields: Collection[str]) -> list[Disagreement]:
    """Return what the sources of a deployment disagree on now; nothing for a row of a fleet, which has no deployment."""
    if not deployment:
        return []
    whole = _load_facts(database, deployment)
    stored = reports.of_deployment(database, deployment).values()
    newest_first = sorted(stored, key=lambda report: (report.collected_at, report.heard_at), reverse=True)
    reported = {report.node: evidence_from_json(report.known).reading.deployment for report in newest_first if report.known}
    return [*_list_differences(whole, reported, problem_fields), *list_disagreements(whole, reported)]


def describe_agreement(database: Database, deployment: str, fields: Collection[str]) -> list[str]:
    """Return a line for each of some fields or lists that is known again, such as "Now agreed: fencing is enabled"."""
    whole = _load_facts(database, deployment)
    lines = []
    for field in fields:
        if field in whole.listings:
            lines.append(f"Now agreed: the number of {label(field)} is {len(whole.listing(field).items)}.")
        elif field in FIELDS:
            listing = FIELDS[field].listing
            facts = [item.fact(field) for item in whole.listing(listing).items] if listing else [whole.fact(field)]
            values = sorted({_in_words(field, fact) for fact in facts if not isinstance(fact, Unknown)})
            if field.endswith("_enabled") and len(values) == 1:
                lines.append(f"Now agreed: {fact_label(field)} is {_STATES.get(values[0], values[0])}.")
            elif values:
                lines.append(f"Now agreed: {_join_names([f'“{value}”' for value in values])} for {fact_label(field)}.")
    return lines


def _load_facts(database: Database, deployment: str) -> Deployment:
    return evidence_from_json(sources.load_deployment(database, deployment).known).reading.deployment


def _list_differences(whole: Deployment, reported: _Reported, fields: Collection[str]) -> Iterator[Disagreement]:
    """Yield a disagreement for each of some fields in which the nodes that report differ from each other."""
    values_by_field: dict[str, dict[str, str]] = {field: {} for field in fields}
    own_facts = {item_key(NODES, node.name): stated_facts(node.facts) for node in whole.nodes}
    for node in reported:
        for field, fact in own_facts.get(item_key(NODES, node), {}).items():
            # Somebody may have corrected the value, which the node has then not reported.
            is_reported = any(origin_of(source).folder == report_folder(node) for source in fact.sources)
            if field in fields and is_reported and not isinstance(fact, Unknown):
                values_by_field[field][node] = _in_words(field, fact)
    for field, values in values_by_field.items():
        if len(set(values.values())) > 1:
            yield _describe_values(field, fact_label(field), values)


def list_disagreements(whole: Deployment, reported: _Reported) -> Iterator[Disagreement]:
    """Yield a disagreement for each disputed fact and list of a deployment. The `whole` combines the reports with any other sources."""
    for field, reason in _disputed_facts(whole.facts):
        facts = {node: node_facts.fact(field) for node, node_facts in reported.items()}
        yield _describe_fact(field, fact_label(field), facts, reason)
    for name, listing in whole.listings.items():
        if listing.disputed:
            yield _describe_list(name, reported, listing.reason)
        for item in listing.items:
            for field, reason in _disputed_facts(item.facts):
                facts = _facts_of_item(reported, field, listing=name, item=item.name)
                yield _describe_fact(field, f"{fact_label(field)} of {item.name}", facts, reason)


def _disputed_facts(facts: Mapping[str, Fact]) -> list[tuple[str, str]]:
    """Return the field and the reason of each. The field of a pack that is no longer loaded has no words, and no rule reads it."""
    disputed = {field: fact.reason for field, fact in stated_facts(facts).items() if isinstance(fact, Unknown) and fact.disputed}
    return [(field, reason) for field, reason in disputed.items() if field in FIELDS]


def _facts_of_item(reported: _Reported, field: str, *, listing: str, item: str) -> dict[str, Fact]:
    """Return what each node says about one item of a list, such as another node."""
    facts = {}
    for node, node_facts in reported.items():
        for candidate in node_facts.listing(listing).items:
            if item_key(listing, candidate.name) == item_key(listing, item):
                facts[node] = candidate.fact(field)
    return facts


def _describe_fact(field: str, subject: str, facts: Mapping[str, Fact], reason: str) -> Disagreement:
    values = {node: _in_words(field, fact) for node, fact in facts.items() if not isinstance(fact, Unknown)}
    if len(set(values.values())) < 2:
        return _between_files(field, subject, reason)
    return _describe_values(field, subject, values)


def _in_words(field: str, fact: Fact) -> str:
    # A switch such as `two_node: 0` is read as absent.
    is_switched_off = isinstance(fact, Absent) and FIELDS[field].kind == "boolean"
    return "no" if is_switched_off else value_in_words(field, fact)


def _describe_values(field: str, subject: str, values: Mapping[str, str]) -> Disagreement:
    if field.endswith("_enabled"):
        states = {node: _STATES.get(value, value) for node, value in values.items()}
        return _between_nodes(field, states, before_first=f"that {subject} is ", before_others="it ")
    # A label may be a plural or a statement ("nodes in different sites"), so it is not made the subject of a sentence.
    return _between_nodes(field, {node: f"“{value}”" for node, value in values.items()}, after_first=f" for {subject}")


def _describe_list(listing: str, reported: _Reported, reason: str) -> Disagreement:
    """Word each node's list by its length and the items that another lacks, because a list may be long."""
    items_by_node = {}
    for node, node_facts in reported.items():
        if node_facts.listing(listing).complete:
            items_by_node[node] = frozenset(item_key(listing, item.name) for item in node_facts.listing(listing).items)
    if len(set(items_by_node.values())) < 2:
        return _between_files(listing, label(listing), reason)
    in_all = frozenset.intersection(*items_by_node.values())
    values = {}
    for node, items in items_by_node.items():
        own_items = sorted(items - in_all)
        values[node] = f"{len(items)}, including {_join_names(own_items)}" if own_items else str(len(items))
    return _between_nodes(listing, values, before_first=f"that the number of {label(listing)} is ")


def _between_files(field: str, subject: str, reason: str) -> Disagreement:
    """The reason cites the files that disagree."""
    return Disagreement(field, f"{capitalised(subject)}: {reason}.", between_nodes=False)


def _between_nodes(
    field: str, values: Mapping[str, str], *, before_first: str = "", after_first: str = "", before_others: str = ""
) -> Disagreement:
    """Return the sentence with each value and its nodes. The keywords give the words around the values."""
    nodes_by_value: dict[str, list[str]] = {}
    for node, value in values.items():
        nodes_by_value.setdefault(value, []).append(node)
    (newest, nodes), *others = nodes_by_value.items()
    verb = "reports" if len(nodes) == 1 else "report"
    parts = [f"{_join_names(nodes)} {verb} {before_first}{newest}{after_first}"]
    shown, rest = others[: _VALUES_SHOWN - 1], others[_VALUES_SHOWN - 1 :]
    parts += [f"{_join_names(nodes)} last reported {before_others}{value}" for value, nodes in shown]
    if rest:
        parts.append(f"{counted(sum(len(nodes) for _, nodes in rest), 'more node')} reported something else")
    return Disagreement(field, f"{'; '.join(parts)}.", between_nodes=True)


def _join_names(names: Sequence[str]) -> str:
    return joined(shortened(sorted(names), _NAMES_SHOWN, spare=1))
