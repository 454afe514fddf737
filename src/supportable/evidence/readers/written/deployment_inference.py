"""Infers the cluster software of a deployment file that names none: `os: RHEL 9.4` with `nodes: 2` runs Pacemaker.

The file must count several nodes or have a fact about a cluster. A list of nodes alone is not enough.
With `nodes: 1` and no such fact, it has no cluster software. A list with one name may be only a part of a cluster.

The rules for this are those for typed questions, and come from the packs (the data of each vendor). So the file's products are put
into a short sentence, and that is read. Only the `_INFERABLE_FIELDS` are inferred, and the answer says so.
"""

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from supportable.evidence.readers.written.deployment_facts import FileEntry
from supportable.facts.assembly import assemble
from supportable.facts.deployment import Deployment, derive
from supportable.facts.fact import ABSENT, INFERRED, Absence, Observation, ParsedPhrase, Source, Value
from supportable.facts.field_names import CLUSTER_SOFTWARE, OS_RELEASE, TOPOLOGY, WORKLOAD_PRODUCT
from supportable.facts.single_server import implies_cluster
from supportable.names.descriptions import describe_values

if TYPE_CHECKING:
    from supportable.evidence.phrases.matching import Fields
    from supportable.language.phrases import Phrase

_INFERABLE_FIELDS = frozenset({CLUSTER_SOFTWARE, WORKLOAD_PRODUCT, "workload.replicas"})
_DEFAULT_NODE_COUNT = 2
"""The defaults already describe a cluster of this size, so only a larger one says more."""


def infer(entries: Sequence[FileEntry], *, counts_nodes: bool) -> Iterator[Observation | ParsedPhrase]:
    """Yield what the facts of one file imply for all of its nodes. It `counts_nodes` if it gives their number instead of a list."""
    deployment = assemble("", entries)
    # "Two nodes" are a cluster, as in a sentence. A list of machines does not say that they belong together.
    is_clustered = (counts_nodes and len(deployment.nodes) > 1) or _describes_a_cluster(entries)
    if is_clustered:
        inferences = _infer_for_cluster(deployment)
    elif counts_nodes and _is_one_server(deployment):
        inferences = [("one node", {CLUSTER_SOFTWARE: ABSENT})]
    else:
        return
    for reason, facts in inferences:
        yield from (Observation(field, value, INFERRED) for field, value in facts.items())
        yield explain_inference(reason, facts, INFERRED)


def _is_one_server(deployment: Deployment) -> bool:
    """Whether it has one node, and nothing else speaks of cluster software. Azure Local is a cluster even then."""
    has_software = CLUSTER_SOFTWARE in derive(deployment, for_answer=True).facts
    has_unread_part = any(implies_cluster(phrase.field) for phrase in deployment.parsed_phrases if phrase.is_unread)
    return len(deployment.nodes) == 1 and not has_software and not has_unread_part


def infer_software(cluster: Deployment) -> Value | Absence | None:
    """Return the cluster software of a system that is known to be a cluster and names none, if the packs infer one."""
    return next((facts[CLUSTER_SOFTWARE] for _, facts in _infer_for_cluster(cluster) if CLUSTER_SOFTWARE in facts), None)


def explain_inference(reason: str, facts: Fields, source: Source) -> ParsedPhrase:
    """Return the record that makes an answer name inferred facts."""
    description = describe_values(facts)
    return ParsedPhrase(reason, description, tuple(facts.items()), source, implied=True, warning=f"inferred: {description}")


def _infer_for_cluster(cluster: Deployment) -> list[tuple[str, Fields]]:
    """Return the facts that follow for every node alike, each with its reason."""
    if CLUSTER_SOFTWARE in cluster.facts or _may_name_the_software(cluster) or cluster.values.get(TOPOLOGY) is ABSENT:
        return []
    # Without an operating system, these may be a few facts that are added to others.
    if not any(OS_RELEASE in view for view in cluster.node_views()):
        return []
    node_count = len(cluster.nodes) if cluster.node_list.complete and len(cluster.nodes) > _DEFAULT_NODE_COUNT else None
    # A view is what is known of one node together with its cluster. Equal views are asked about once.
    views = {frozenset(view.items()): view for view in cluster.node_views()}
    first, *others = (_infer_from_names(view, node_count) for view in views.values())
    return first if all(other == first for other in others) else []


def add_usual_software(known_facts: Fields) -> Fields:
    """Return the facts so far with the cluster software that will be inferred, for words that only that software has."""
    if CLUSTER_SOFTWARE in known_facts or OS_RELEASE not in known_facts:
        return known_facts
    for _, facts in _infer_from_names(known_facts, None):
        if CLUSTER_SOFTWARE in facts:
            return {**known_facts, CLUSTER_SOFTWARE: facts[CLUSTER_SOFTWARE]}
    return known_facts


def _may_name_the_software(deployment: Deployment) -> bool:
    """Whether a key that takes cluster software has only words that were not understood."""
    unread_fields = {phrase.field for phrase in deployment.parsed_phrases if not phrase.values}
    return any(field in unread_fields and field not in deployment.values for field in (CLUSTER_SOFTWARE, TOPOLOGY, WORKLOAD_PRODUCT))


def _infer_from_names(known_facts: Fields, node_count: int | None) -> list[tuple[str, Fields]]:
    """Return the facts that a sentence with this system's names would imply, each with its reason."""
    # Imported lazily for fast startup: few files get this far.
    from supportable.evidence.phrases.features import product_names
    from supportable.evidence.phrases.implied import implied_by
    from supportable.evidence.phrases.matching import TokenText
    from supportable.evidence.phrases.phrase_index import phrases_for
    from supportable.language.tokens import tokens_of
    from supportable.names.parsing import mentions_in

    sentence = f"{product_names(known_facts)}, {node_count} nodes" if node_count else product_names(known_facts)
    text = TokenText(tokens_of(sentence), mentions_in(sentence))
    entries = filter(_sets_only_inferable_fields, phrases_for("implied", text.stems))
    implied = implied_by(text, [known_facts], {}, entries=entries, clustered=True, nodes=node_count)
    return [(entry.because, facts) for entry, facts in implied.entries if facts]


def _describes_a_cluster(entries: Sequence[FileEntry]) -> bool:
    """Whether a line is about a cluster. What only follows from a product, such as a feature that its release lacks, does not count."""
    observations = (entry for entry in entries if isinstance(entry, Observation))
    return any(entry.value is not ABSENT and entry.field.startswith(("cluster.", TOPOLOGY)) for entry in observations)


def _sets_only_inferable_fields(entry: Phrase) -> bool:
    """Whether a phrase of the packs sets only `_INFERABLE_FIELDS`, and adds no condition to a "supported" answer (`provided`)."""
    fields = {field for field, _ in entry.sets or ()}
    return bool(fields) and fields <= _INFERABLE_FIELDS and not entry.provided
