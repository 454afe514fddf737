"""Finds support gaps from the packs alone: deployments for which no party is responsible.

For each issuer with case duties, and each kind of third-party component that it names, the search combines the facts that the duties
distinguish, using one value per class and skipping impossible systems. Each gap is reported once per set of clauses, with a minimal
witness.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations, islice, product
from math import prod
from typing import NamedTuple

from supportable.authoring.coverage.possible_systems import OF_A_SYSTEM, is_possible
from supportable.case.duties.actions import ACTS, HELP, duty_for
from supportable.case.duties.rules import Duty, State
from supportable.case.rehearsal.exploration import explore
from supportable.case.rehearsal.gaps import Gap, support_gaps
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.conditions import Is
from supportable.facts.deployment import Deployment, Listing, deployment_of, item_of
from supportable.facts.fact import ABSENT, Absence, Fact, Value, fact_for
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.scopes import fits
from supportable.facts.third_party import component_kinds, component_named, without_component
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth
from supportable.policy.engine.clauses import VENDORS, Clause, Pack, fields_read
from supportable.policy.engine.compile import CODE_TRUE, NOT_APPLICABLE, Compiled, compile_pack, listings_of
from supportable.policy.tables.required_questions import involved_issuers
from supportable.verdict.deciding import domains
from supportable.verdict.judge import judge
from supportable.verdict.pack_runs import outcome_of

NEEDED = ("workload.product", "cluster.service")
"""The fields that every clustered deployment has."""

COMBINATIONS_MAX = 20_000
SILENT_MAX = 4_000
"""The most sets of facts tried when searching for deployments that no document covers."""

KINDS = ("circle", "silent vendor", "no primary liaison", "no one troubleshoots", "nobody speaks")
RELATED = {"yes": "related to the workload", "no": "not related to the workload"}

Facts = tuple[tuple[str, Value | Absence], ...]


class SupportGap(NamedTuple):
    """A gap and its witness. `provider` is the issuer whose policy would govern the case (empty if no document applies).

    `issue` is `yes` or `no`: whether the issue is related to the workload. `groups` counts the affected groups of deployments. `others`
    are further uncovered sets of facts. `component` is the kind of third-party component that the case is about.
    """

    provider: str
    issue: str
    gap: Gap
    witness: Facts
    groups: int
    others: tuple[Facts, ...] = ()
    component: Component = CLUSTER_SERVICE


class FoundGaps(NamedTuple):
    """The gaps, with the fields, combinations and groups that the search covered.

    `silent_sets` of `silent_of` sets of facts were checked for deployments that no document covers.
    """

    gaps: tuple[SupportGap, ...]
    fields: tuple[str, ...]
    combinations: int
    of: int
    groups: int
    silent_sets: int
    silent_of: int

    @property
    def whole(self) -> bool:
        """Whether all combinations were checked."""
        return self.combinations == self.of and self.silent_sets == self.silent_of


def witness_of(facts: Facts, name: str = "witness") -> Deployment:
    """Return a deployment with only these facts. A listing with a known fact has one item."""
    made: dict[str, Fact] = {field: fact_for(value) for field, value in facts}
    listings = {}
    for listing in LISTINGS:
        own = {field: fact for field, fact in made.items() if FIELDS[field].listing == listing}
        if own:
            listings[listing] = Listing((item_of(f"{listing.removesuffix('s')} 1", own),), True, "")
    return deployment_of(name, {field: fact for field, fact in made.items() if FIELDS[field].listing is None}, listings)


def find_gaps(packs: Sequence[Compiled], limit: int = COMBINATIONS_MAX) -> FoundGaps:
    """Return the support gaps of these packs, checking at most `limit` combinations of facts."""
    duties_models = [_PartyDuties(packs, component) for component in _kinds_named(packs)]
    gaps: dict[tuple[str, _Key], SupportGap] = {}
    groups: set[tuple[str, str, tuple[_Truths, ...]]] = set()
    count = 0
    for model, provider, facts in islice(_every_combination(duties_models), limit):
        count += 1
        duties = model.duties(provider, facts)
        group = (provider, model.component.id, _truths(duties))
        if group in groups or not model.may_apply(provider, facts):
            continue
        groups.add(group)
        for key in model.gaps(provider, duties):
            seen = gaps.get((provider, key))
            if seen is None:
                witness, gap = model.smallest(provider, facts, key)
                gaps[provider, key] = SupportGap(provider, key.issue, gap, witness, groups=1, component=model.component)
            else:
                gaps[provider, key] = seen._replace(groups=seen.groups + 1)
    found = sorted(gaps.values(), key=lambda gap: (KINDS.index(gap.gap.kind), gap.issue != "yes"))

    fields: list[str] = []
    total = 0
    for model in duties_models:
        for issuer in model.issuers:
            fields += model.values[issuer].keys()
            total += model.number(issuer)
    silence, silent_of = _silence(packs)
    return FoundGaps(
        gaps=(*found, *silence),
        fields=tuple(dict.fromkeys(fields)),
        combinations=count,
        of=total,
        groups=len(groups),
        silent_sets=min(silent_of, SILENT_MAX),
        silent_of=silent_of,
    )


def _every_combination(models: Sequence[_PartyDuties]) -> Iterator[tuple[_PartyDuties, str, Facts]]:
    for model in models:
        for issuer in model.issuers:
            for facts in model.combinations(issuer):
                yield model, issuer, facts


def _clauses_of_kind(kind: str, packs: Iterable[Pack]) -> list[tuple[Clause, Pack]]:
    return [(clause, pack) for pack in packs for clause in pack.clauses if clause.kind == kind]


def _kinds_named(packs: Sequence[Compiled]) -> list[Component]:
    """Return the cluster service, and a component of each other kind that a duty names."""
    duties = _clauses_of_kind("duty", (compiled.pack for compiled in packs))
    named = {kind for duty, _ in duties for kind in duty.components} - {CLUSTER_SERVICE.id}
    components = [CLUSTER_SERVICE]
    for kind in component_kinds():
        if kind.id in named and (component := component_named(kind.id)):
            components.append(component)
    return components


def silent_makers(packs: Sequence[Pack]) -> list[str]:
    """Return the cluster services whose vendor's documents were searched for, and for whose vendor no case duty is known."""
    duties = [(duty, pack) for duty, pack in _clauses_of_kind("duty", packs) if duty.party == "cluster-vendor"]
    silent = []
    for service in dict.fromkeys(_services_looked_for(packs)):
        deployment = witness_of((("cluster.service", service),))
        if all(outcome_of(duty, deployment, pack.matrices) == NOT_APPLICABLE for duty, pack in duties):
            silent.append(service)
    return silent


def _services_looked_for(packs: Sequence[Pack]) -> Iterator[str]:
    for pack in packs:
        for entry in pack.looked_for:
            if len(entry.about) != 1:
                continue
            _, test = entry.about[0]
            if isinstance(test, Is) and test.field == "cluster.service":
                yield from (str(value) for value in test.values if value != "other")


_Truths = tuple[Truth, Truth]
"""Whether a duty applies: as the deployment is, and with the component removed."""

_TRUTH_OF_CODE = {CODE_TRUE: TRUE, NOT_APPLICABLE: FALSE}


class _Key(NamedTuple):
    """The issue, the kind of gap, and the clauses that cause it."""

    issue: str
    kind: str
    clauses: tuple[str, ...]


class _PartyDuties:
    """The duties of all parties for one kind of component, with cached explorations per deployment."""

    def __init__(self, packs: Sequence[Compiled], component: Component) -> None:
        self.packs, self.component = packs, component
        self.clauses: list[tuple[Clause, Pack]] = []
        self.compiled: list[Compiled] = []
        for compiled in packs:
            # Acts without a known effect cannot resolve a case, and their conditions would only multiply the combinations.
            duties = tuple(_duties_in(compiled.pack, component))
            if duties:
                self.clauses += [(duty, compiled.pack) for duty in duties]
                self.compiled.append(compile_pack(compiled.pack._replace(clauses=duties)))
        # An issuer without case duties has the same gap everywhere, and governs no case.
        issuers = [pack.issuer for duty, pack in self.clauses if component == CLUSTER_SERVICE or duty.components]
        self.issuers = tuple(dict.fromkeys(issuers))
        self.places: dict[str, list[int]] = {}
        self.values: dict[str, dict[str, tuple[Value | Absence, ...]]] = {}
        for issuer in self.issuers:
            # From another issuer's packs only vendor duties count: its customers and support are not parties to this case.
            places = [place for place, (duty, pack) in enumerate(self.clauses) if pack.issuer == issuer or duty.party in VENDORS]
            self.places[issuer] = places
            self.values[issuer] = _domains(self.clauses[place] for place in places)
        self.systems = {issuer: _systems(values) for issuer, values in self.values.items()}
        self.explored: dict[tuple[str, tuple[_Truths, ...]], dict[_Key, Gap]] = {}

    def combinations(self, issuer: str) -> Iterator[Facts]:
        """Yield the deployments that the duties in a case with an issuer distinguish."""
        for system in self.systems[issuer]:
            yield from ((*system, *more) for more in product(*self._further(issuer)))

    def number(self, issuer: str) -> int:
        """Return how many combinations there are for an issuer."""
        return len(self.systems[issuer]) * prod(map(len, self._further(issuer)))

    def _further(self, issuer: str) -> list[Facts]:
        """Return the facts to choose from, for each field that does not say what the system is."""
        choices = []
        for name, values in self.values[issuer].items():
            if name not in OF_A_SYSTEM:
                choices.append(tuple((name, value) for value in values))
        return choices

    def duties(self, issuer: str, facts: Facts) -> tuple[Duty, ...]:
        """Return the duties of a deployment when an issuer is the support provider."""
        truths = self.truths(facts)
        duties = []
        for place in self.places[issuer]:
            clause, _ = self.clauses[place]
            applies, when_removed = truths[place]
            duties.append(Duty(clause, applies, when_removed, self.component))
        return tuple(duties)

    def truths(self, facts: Facts) -> list[_Truths]:
        """Return for every duty, from any issuer, whether it applies."""
        here = witness_of(facts)
        without = without_component(here, self.component)
        return list(zip(self._truths(here), self._truths(without), strict=True))

    def _truths(self, deployment: Deployment) -> list[Truth]:
        listings = listings_of(deployment)
        codes = (code for compiled in self.compiled for code in compiled.run(deployment.values, listings).outcomes)
        return [_TRUTH_OF_CODE.get(code, UNKNOWN) for code in codes]

    def may_apply(self, issuer: str, facts: Facts) -> bool:
        """Return whether an issuer is involved in a deployment and its rules may apply."""
        involved = involved_issuers()
        if issuer in involved and not any(fits(when, dict(facts)) for when in involved[issuer]):
            return False
        own_packs = [compiled for compiled in self.packs if compiled.pack.issuer == issuer]
        return _any_document_applies(facts, own_packs)

    def gaps(self, issuer: str, duties: tuple[Duty, ...]) -> dict[_Key, Gap]:
        """Return the gaps that the duties leave, for an issue that is related to the workload and for one that is not."""
        key = (issuer, _truths(duties))
        if key not in self.explored:
            self.explored[key] = dict(_gaps(duties))
        return self.explored[key]

    def smallest(self, issuer: str, facts: Facts, key: _Key) -> tuple[Facts, Gap]:
        """Return the fewest facts that still show a gap, and the gap for those facts."""
        duties = self.duties(issuer, facts)
        minimal, gap = facts, self.gaps(issuer, duties)[key]
        cited = [duty for duty in duties if duty.clause in gap.clauses]
        # Drop the last facts first: the fewest clauses read them.
        for fact in reversed(facts):
            fewer = tuple(other for other in minimal if other != fact)
            if fact[0] in NEEDED or not self.may_apply(issuer, fewer):
                continue
            duties = self.duties(issuer, fewer)
            # A witness keeps the facts that make the cited clauses apply, such as the hypervisor for VMware's.
            if not all(duty in duties for duty in cited):
                continue
            found = self.gaps(issuer, duties).get(key)
            if found is not None:
                minimal, gap = fewer, found
        return minimal, gap


def _duties_in(pack: Pack, component: Component) -> Iterator[Clause]:
    for clause in pack.clauses:
        duty = duty_for(clause, component) if clause.kind == "duty" else None
        # General duties are explored with the cluster service. For other kinds, only the duty to help matters among them.
        if duty is not None and duty.act in ACTS and (component == CLUSTER_SERVICE or duty.components or duty.act == HELP):
            yield duty


def _truths(duties: tuple[Duty, ...]) -> tuple[_Truths, ...]:
    return tuple((duty.applies, duty.when_removed) for duty in duties)


def _gaps(duties: tuple[Duty, ...]) -> Iterator[tuple[_Key, Gap]]:
    duties = tuple(duty for duty in duties if duty.applies is not FALSE)
    for gap in support_gaps(explore(duties), duties):
        yield _key("yes", gap), gap
    # An unrelated issue is a separate gap only if a clause makes that distinction from the start.
    for gap in support_gaps(explore(duties, State(related="no")), duties):
        if gap.kind == "no one troubleshoots" and not gap.course and any(clause.act == "help-troubleshoot" for clause in gap.clauses):
            yield _key("no", gap), gap


def _key(issue: str, gap: Gap) -> _Key:
    return _Key(issue, gap.kind, tuple(clause.id for clause in gap.clauses))


def _any_document_applies(facts: Facts, packs: Sequence[Compiled]) -> bool:
    return any(verdict.applies for verdict in judge(witness_of(facts), packs))


def _domains(clauses: Iterable[tuple[Clause, Pack]]) -> dict[str, tuple[Value | Absence, ...]]:
    """Return, for each field in the scope of these clauses, one value per class that they distinguish."""
    read = [(clause._replace(requires=None), pack.matrices) for clause, pack in clauses]
    counts: dict[str, int] = dict.fromkeys(NEEDED, 0)
    for clause, matrices in read:
        for name in fields_read(clause, matrices):
            if name not in LISTINGS:
                counts[name] = counts.get(name, 0) + 1
    domain = domains(read, Deployment("witness"))
    values: dict[str, tuple[Value | Absence, ...]] = {}
    for name in NEEDED:
        values[name] = tuple(value for value in domain((name, None)) if value is not ABSENT)
    # The fields that most clauses read come first.
    for name in sorted(counts.keys() - set(NEEDED), key=lambda name: (-counts[name], name)):
        values[name] = tuple(domain((name, None)))
    return values


def _systems(values: Mapping[str, tuple[Value | Absence, ...]]) -> list[Facts]:
    """Return the possible systems with these values. A field with no compatible value stays unknown."""
    systems: list[Facts] = [()]
    for name in values:
        if name not in OF_A_SYSTEM:
            continue
        # The representative of unnamed values may be compatible with nothing, so add `other`. Newer releases come first.
        choice = dict.fromkeys((*values[name], "other") if name in NEEDED else reversed(values[name]))
        longer: list[Facts] = []
        for system in systems:
            extended = [(*system, (name, value)) for value in choice]
            possible = [facts for facts in extended if is_possible(dict(facts))]
            longer += possible or [system]
        systems = longer
    return systems


def _silence(packs: Sequence[Compiled]) -> tuple[list[SupportGap], int]:
    """Return the deployments that no document covers as one gap, smallest first, and how many sets of facts there are to check."""
    requirements = _clauses_of_kind("requirement", (compiled.pack for compiled in packs))
    values = _domains(requirements)
    starts = []
    for pair in product(*(values[name] for name in NEEDED)):
        start = tuple(zip(NEEDED, pair, strict=True))
        if is_possible(dict(start)):
            starts.append(start)
    further = list(_further_facts(values))
    silent: list[Facts] = []
    for more, start in islice(product(further, starts), SILENT_MAX):
        facts = (*start, *more)
        has_smaller_witness = any(set(known) <= set(facts) for known in silent)
        if not has_smaller_witness and not _any_document_applies(facts, packs):
            silent.append(facts)
    total = len(further) * len(starts)
    if not silent:
        return [], total
    gap = Gap(kind="nobody speaks", why="no document of any issuer applies to this deployment", course=(), clauses=())
    found = SupportGap(provider="", issue="", gap=gap, witness=silent[0], groups=len(silent), others=tuple(silent[1:]))
    return [found], total


def _further_facts(values: Mapping[str, tuple[Value | Absence, ...]]) -> Iterator[Facts]:
    """Yield sets of up to two facts other than workload and cluster service, smallest first."""
    others = [(name, value) for name in values if name not in NEEDED for value in values[name]]
    for size in range(3):
        for more in combinations(others, size):
            if len({name for name, _ in more}) == size:
                yield more
