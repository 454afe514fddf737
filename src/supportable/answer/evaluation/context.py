"""The context from which an answer is built: the vendors involved, their packs, and a way to run them on a deployment.

A pack holds rules (clauses) of one issuer, usually a vendor. Of all selected vendors, only those whose products run on the
system are involved: for SQL Server on Windows Server, that is Microsoft alone.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any, NamedTuple

from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.evaluation.identical_nodes import collapse_nodes, collapsed_listings, with_derived
from supportable.answer.evaluation.outcomes import ClauseOutcome, select_outcomes
from supportable.answer.judgement import Judgement
from supportable.evidence.waiver import Waiver
from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Condition
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import NODES
from supportable.facts.scopes import atoms_of, fits, is_family_test
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN, Compiled, Listings
from supportable.policy.engine.documents import MissingDocument
from supportable.policy.engine.prechecks import last_read_day
from supportable.policy.engine.topics import add_topic_packs, compile_topic_pack, is_topic_pack, topics_of
from supportable.policy.tables.required_questions import involved_issuers
from supportable.verdict.judge import judge
from supportable.verdict.pack_runs import run_pack
from supportable.verdict.waivers import WaiverStatus, waive


class RuleContext(NamedTuple):
    """The facts of one deployment, and the packs and waivers by which it is judged."""

    known: Deployment
    """The deployment with its derived facts, and with identical nodes collapsed into one. It has no defaults."""
    involved: tuple[str, ...]
    """The vendors whose rules count."""
    packs: tuple[Compiled, ...]
    waived: Mapping[str, Waiver]
    """The valid waivers by clause id. A waived clause lowers the level of support only to what its waiver grants."""
    skips_os: bool = False
    """Whether the operating system is not checked, because its vendor was not selected or the nodes have none."""
    read_by: frozenset[str] = frozenset()
    """The names of the readers that read a file completely."""
    cache: SharedCache | None = None
    looked_for: tuple[MissingDocument, ...] = ()
    """The documents that any pack knows to be missing."""
    read_on: str = ""
    """The latest date on which a document was retrieved."""
    unsigned: tuple[Pack, ...] = ()
    """The packs that an unsigned update installed."""
    uninvolved: tuple[str, ...] = ()
    """The selected vendors, if none of them is involved and the operating system is another vendor's."""
    available: Sequence[Compiled] = ()
    """The packs of all selected vendors, involved or not. Those that cannot apply may not be loaded."""
    ignores_ends: bool = False
    """Whether a life cycle that has ended counts as passed."""
    ignored: tuple[ClauseOutcome, ...] = ()
    """Further failed clauses that count as passed. What they object to needs no other rule."""
    unselected_vendors: frozenset[str] = frozenset()
    """The vendors whose products run here, and that were not selected."""
    as_of: str = ""
    """The day for which the packs were selected. Programs that have only dates are judged on it."""

    def run(self, deployment: Deployment) -> list[ClauseOutcome]:
        """Return the outcome of every clause that may apply to a deployment."""
        listings = collapsed_listings(deployment)
        outcomes: list[ClauseOutcome] = []
        edition_outcomes: list[ClauseOutcome] = []
        for compiled in self.packs:
            pack_outcomes = select_outcomes(compiled, self._run_pack(compiled, deployment, listings))
            outcomes += pack_outcomes.outcomes
            edition_outcomes += pack_outcomes.of_editions
        if not deployment.node_list.complete and any(waits_for_node_list(outcome, deployment) for outcome in edition_outcomes):
            # To find the end dates of an edition, treat the list of nodes as complete.
            if_list_complete = self.run(deployment.with_listing(NODES, deployment.node_list._replace(complete=True)))
            edition_outcomes = [outcome for outcome in if_list_complete if outcome.dated_edition]
            outcomes = [outcome for outcome in outcomes if not outcome.dated_edition] + edition_outcomes
        return with_edition_ends(outcomes, edition_outcomes)

    def with_deployment(self, deployment: Deployment) -> RuleContext:
        """Return the context of the same vendors and packs for other facts."""
        return self._replace(known=with_derived(deployment))

    def make_runner(self, outcomes: Sequence[ClauseOutcome]) -> Callable[[Deployment], Iterator[int]]:
        """Return a function that yields these clauses' outcome codes for another deployment, running each pack on first use."""
        positions = [self._locate(outcome) for outcome in outcomes]

        def codes(deployment: Deployment) -> Iterator[int]:
            listings = collapsed_listings(deployment)
            codes_by_pack: dict[Compiled, Sequence[int]] = {}
            for compiled, index in positions:
                if compiled not in codes_by_pack:
                    codes_by_pack[compiled] = self._run_pack(compiled, deployment, listings)
                yield codes_by_pack[compiled][index]

        return codes

    def _run_pack(self, compiled: Compiled, deployment: Deployment, listings: Listings) -> Sequence[int]:
        result, _ = run_pack(compiled, deployment, listings)
        codes = result.outcomes
        if not self.ignores_ends and not self.ignored:
            return codes
        index_by_id = compiled.cached_result(_index_clauses)
        indexes = [index_by_id[rule.clause.id] for rule in self.ignored if rule.clause.id in index_by_id]
        if self.ignores_ends:
            indexes += compiled.cached_result(_indexes_of_life_cycles)
        adjusted_codes = list(codes)
        for index in indexes:
            if adjusted_codes[index] == CODE_FALSE:
                adjusted_codes[index] = CODE_TRUE
        return adjusted_codes

    def _locate(self, outcome: ClauseOutcome) -> tuple[Compiled, int]:
        compiled = next(compiled for compiled in self.packs if compiled.pack is outcome.pack)
        return compiled, compiled.cached_result(_index_clauses)[outcome.clause.id]


ContextFor = Callable[[Deployment], RuleContext]
"""A function that returns the context of any deployment, always from the same selection of packs and waivers."""


def on_day(context_for: ContextFor, as_of: str) -> ContextFor:
    """Return a function that gives the same contexts, with `as_of` set."""
    return lambda deployment: context_for(deployment)._replace(as_of=as_of)


def _index_clauses(pack: Pack) -> dict[str, int]:
    return {clause.id: index for index, clause in enumerate(pack.clauses)}


def _indexes_of_life_cycles(pack: Pack) -> list[int]:
    return [index for index, clause in enumerate(pack.clauses) if clause.life_cycle and clause.kind == "requirement"]


def context_of(judgement: Judgement) -> RuleContext:
    """Return the context for answering a judgement."""
    packs = judgement.packs
    applying = {verdict.issuer for verdict in judgement.verdicts if verdict.surely_applies}
    if judgement.deployment.nodes_by_release():
        # The verdicts had no release if the nodes differ in it, and a user's pack may apply to one only.
        applying.update(own_issuers_applying(judgement.in_effect, packs, judgement.waivers))
    context = context_for_packs(judgement.in_effect, packs, applying=applying, waivers=judgement.waivers)
    readers: set[str] = set()
    for _, names in judgement.read:
        readers.update(names.split(", "))
    return context._replace(read_by=frozenset(readers), as_of=judgement.as_of)


def context_among_many(
    deployment: Deployment, packs: Sequence[Compiled], memory: SharedCache, waivers: Sequence[WaiverStatus] = ()
) -> RuleContext:
    """Return the context for one system of a fleet. It needs strict verdicts only for the user's own packs."""
    applying = own_issuers_applying(deployment, packs, waivers)
    return context_for_packs(deployment, packs, applying=applying, waivers=waivers, memory=memory)


def own_issuers_applying(deployment: Deployment, packs: Sequence[Compiled], waivers: Sequence[WaiverStatus] = ()) -> Collection[str]:
    """Return the issuers of the user's own packs whose documents surely apply."""
    known_issuers = involved_issuers()
    users_packs = [pack for pack in packs if pack.pack.issuer not in known_issuers]
    if not users_packs:
        return ()
    return {verdict.issuer for verdict in judge(deployment, users_packs, waivers) if verdict.surely_applies}


def context_for_packs(
    deployment: Deployment,
    packs: Sequence[Compiled],
    *,
    applying: Collection[str],
    waivers: Sequence[WaiverStatus] = (),
    memory: SharedCache | None = None,
) -> RuleContext:
    """Return the context for answering by these packs.

    A vendor is involved if its product is known to run on the system. The issuer of a user's own pack is involved if it is in `applying`.
    """
    known = with_derived(collapse_nodes(deployment))
    running = _find_running(known)

    def make_context() -> RuleContext:
        return _build_context(known, add_topic_packs(packs, deployment), running, applying=applying, waivers=waivers)

    if memory is None or waivers or topics_of(known):
        context = make_context()
    else:
        # Without waivers and topics, systems with the same vendors have the same packs.
        key = (_build_context, running, frozenset(applying), *packs)
        context = memory.get_or_compute(key, make_context)
    skips_os = context.skips_os or are_hosts(known)
    return context._replace(known=known, available=packs, cache=memory, skips_os=skips_os)


class _RunningVendor(NamedTuple):
    """An issuer whose product runs on a node, and whether that product is the operating system."""

    issuer: str
    is_os: bool


def _find_running(known: Deployment) -> frozenset[_RunningVendor]:
    fields, running_on = _make_vendor_lookup()
    running: list[_RunningVendor] = []
    for view in known.node_views():
        values = tuple(map(view.get, fields))
        running += running_on(values)
    return frozenset(running)


@per_catalogue
def _make_vendor_lookup() -> tuple[tuple[str, ...], Callable[[tuple[object, ...]], Sequence[_RunningVendor]]]:
    """Return the fields that determine the vendors involved, and a function from one node's values to those vendors."""
    vendor_conditions: list[tuple[_RunningVendor, Condition]] = []
    fields_read: list[str] = []
    for issuer, conditions in involved_issuers().items():
        for condition in conditions:
            tested_fields = [atom.field for atom in atoms_of(condition)]
            is_os = is_family_test(condition) and set(tested_fields) <= {"nodes.os.release"}
            vendor_conditions.append((_RunningVendor(issuer, is_os), condition))
            fields_read += tested_fields
    fields = tuple(dict.fromkeys(fields_read))

    @lru_cache(maxsize=1024)
    def running_on(values: tuple[Any, ...]) -> Sequence[_RunningVendor]:
        known = {field: value for field, value in zip(fields, values, strict=True) if value is not None}
        return [running for running, condition in vendor_conditions if fits(condition, known)]

    return fields, running_on


def _build_context(
    known: Deployment,
    packs: Sequence[Compiled],
    running: Collection[_RunningVendor],
    *,
    applying: Collection[str],
    waivers: Sequence[WaiverStatus],
) -> RuleContext:
    """Build the context from the packs of the selected vendors, and from the issuers whose products are `running`."""
    packs_by_issuer: dict[str, list[Compiled]] = {}
    for compiled in packs:
        packs_by_issuer.setdefault(compiled.pack.issuer, []).append(compiled)
    vendors_with_product = {vendor.issuer for vendor in running}
    own_issuers = set(applying).difference(involved_issuers())
    concerned_issuers = vendors_with_product | own_issuers
    involved = [issuer for issuer in packs_by_issuer if issuer in concerned_issuers]

    relevant_packs = [compiled for issuer in involved for compiled in packs_by_issuer[issuer]]
    loaded_packs = [compiled for compiled in relevant_packs if compiled.skipped is None]
    for compiled in _find_topic_packs_of_others(packs, involved, known):
        relevant_packs.append(compiled)
        loaded_packs.append(compiled)
        involved.append(compiled.pack.issuer)

    os_vendors = {vendor.issuer for vendor in running if vendor.is_os}
    skips_os = bool(os_vendors) and os_vendors.isdisjoint(packs_by_issuer)
    waived = {status.waiver.clause: status.waiver for status in waivers if status.counts}
    uninvolved = tuple(packs_by_issuer) if skips_os and not involved else ()
    looked_for = [document for compiled in packs for document in compiled.pack.looked_for]
    unsigned = [compiled.pack for compiled in loaded_packs if compiled.pack.unsigned]
    # Skipped packs count too, so that the date does not depend on the cache.
    read_on = [compiled.skipped.read_on if compiled.skipped else compiled.cached_result(last_read_day) for compiled in relevant_packs]
    return RuleContext(
        known=known,
        involved=tuple(dict.fromkeys(involved)),
        packs=tuple(waive(compiled, waivers) for compiled in loaded_packs),
        waived=waived,
        skips_os=skips_os,
        uninvolved=uninvolved,
        unselected_vendors=frozenset(vendors_with_product.difference(packs_by_issuer)),
        looked_for=tuple(looked_for),
        read_on=max(read_on, default=""),
        unsigned=tuple(unsigned),
    )


def are_hosts(known: Deployment) -> bool:
    """Return whether the nodes run a hypervisor in place of an operating system."""
    for node in known.nodes:
        if node.values.get("nodes.os.release") is not ABSENT or "nodes.hypervisor" not in node.values:
            return False
        if node.values.get("nodes.virtual") is True and node.values.get("nodes.hypervisor_host") is not True:
            return False  # A virtual appliance has no operating system either.
    return bool(known.nodes)


def runs_appliance(context: RuleContext) -> bool:
    """Return whether the nodes run an appliance in place of an operating system. Only its dates are judged, and not by rules."""
    return context.skips_os and context.known.node_views()[0].get("nodes.os.release") is ABSENT and not are_hosts(context.known)


def _find_topic_packs_of_others(packs: Sequence[Compiled], involved: Collection[str], known: Deployment) -> list[Compiled]:
    """Return the packs of vendors that are not `involved`, reduced to their topic clauses, if one of these certainly applies."""
    if not topics_of(known):
        return []
    applying = []
    for compiled in packs:
        if compiled.pack.issuer in involved:
            continue
        clauses = [clause for clause in compiled.pack.clauses if clause.part_of]
        if not clauses:
            continue
        narrowed = compiled if is_topic_pack(compiled.pack) else compile_topic_pack(compiled.pack, clauses)
        result, _ = run_pack(narrowed, known, collapsed_listings(known))
        if CODE_TRUE in result.outcomes or CODE_FALSE in result.outcomes:
            applying.append(narrowed)
    return applying


def with_edition_ends(outcomes: list[ClauseOutcome], edition_outcomes: list[ClauseOutcome]) -> list[ClauseOutcome]:
    """Return the outcomes without the life-cycle requirements of a release whose edition certainly has its own.

    The strict verdict keeps both rules. With precedence there, the release's own dates would be undecided wherever the edition is unknown.
    """
    decided = [outcome for outcome in edition_outcomes if outcome.code in (CODE_TRUE, CODE_FALSE)]
    if not decided:
        return outcomes
    return [outcome for outcome in outcomes if not any(_replaces_release_dates(of_edition, outcome) for of_edition in decided)]


def waits_for_node_list(outcome: ClauseOutcome, deployment: Deployment) -> bool:
    """Whether an edition's end dates may be undecided only because there could be further nodes, with another edition.

    The list of nodes must then count as complete. Otherwise they would get the dates of an edition that they are known not to run.
    """
    if outcome.code != CODE_UNKNOWN:
        return False
    return bool(deployment.nodes) and all(outcome.dated_edition in node.values for node in deployment.nodes)


def _replaces_release_dates(edition_outcome: ClauseOutcome, other: ClauseOutcome) -> bool:
    is_general = other.gives_end_date and not other.dated_edition
    release = edition_outcome.dated_edition.removesuffix("edition") + "release"
    return is_general and other.pack.issuer == edition_outcome.pack.issuer and release in other.required
