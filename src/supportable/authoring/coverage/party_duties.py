"""Works out, for made-up systems, the duties in a support case about a third party's product, and the gaps that they leave.

A duty is a rule (clause) on what a party must or may do in a case, such as "refer the customer to the cluster vendor". The issuer is the
vendor who published it, and with whom the case is opened. The component is the kind of third-party product that the case is about, such
as the cluster service. A gap is a point that a case can reach at which no party is responsible.

`gaps.find_gaps` takes each system from `combinations`, gets its `duties`, and their `gaps`, and then the `smallest_witness` of each.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from math import prod
from typing import NamedTuple

from supportable.authoring.coverage import example_systems
from supportable.case.duties.actions import ACTS, HELP, duty_for
from supportable.case.duties.rules import CaseState, Duty
from supportable.case.rehearsal.exploration import explore
from supportable.case.rehearsal.gaps import Gap, support_gaps
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Value
from supportable.facts.scopes import fits
from supportable.facts.third_party import without_component
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth
from supportable.policy.engine.clauses import VENDORS, Clause, Pack
from supportable.policy.engine.compile import CODE_TRUE, NOT_APPLICABLE, Compiled, compile_pack, listings_of
from supportable.policy.tables.required_questions import involved_issuers

DutyTruths = tuple[Truth, Truth]
"""Whether a duty applies: to the system as it is, and with the component removed."""

_TRUTH_OF_CODE = {CODE_TRUE: TRUE, NOT_APPLICABLE: FALSE}


class GapKey(NamedTuple):
    """What makes two gaps the same: whether the issue is related to the workload (`yes` or `no`), the kind, and the clauses' ids."""

    issue: str
    kind: str
    clauses: tuple[str, ...]


class DutyExplorer:
    """The duties of all parties in cases about one kind of component. `values` are those to try, by issuer and field."""

    def __init__(self, packs: Sequence[Compiled], component: Component) -> None:
        self.component = component
        self._packs = packs
        self._clauses, self._duty_packs = _collect_duties(packs, component)
        # An issuer without duties for this component has the same gap everywhere, and is left out.
        issuers = [pack.issuer for duty, pack in self._clauses if _is_for_component(duty, component)]
        self.issuers = tuple(dict.fromkeys(issuers))

        # By issuer: the duties that count in its cases, the values that they tell apart, and the kinds of system with those values.
        self._duty_indexes: dict[str, list[int]] = {}
        self.values: dict[str, dict[str, tuple[Value | Absence, ...]]] = {}
        self._systems: dict[str, list[example_systems.Facts]] = {}
        for issuer in self.issuers:
            # What other issuers say of a third party such as the `cluster-vendor` counts too. Their customers and staff are no parties.
            indexes = [index for index, (duty, pack) in enumerate(self._clauses) if pack.issuer == issuer or duty.party in VENDORS]
            self._duty_indexes[issuer] = indexes
            self.values[issuer] = example_systems.values_to_try(self._clauses[index] for index in indexes)
            self._systems[issuer] = _possible_systems(self.values[issuer])
        self._gaps_cache: dict[tuple[str, tuple[DutyTruths, ...]], dict[GapKey, Gap]] = {}

    def combinations(self, issuer: str) -> Iterator[example_systems.Facts]:
        """Yield each kind of system (product, cluster service and so on) with each choice of the other facts that the duties read."""
        for system in self._systems[issuer]:
            for further_facts in product(*self._further_choices(issuer)):
                yield (*system, *further_facts)

    def count_combinations(self, issuer: str) -> int:
        return len(self._systems[issuer]) * prod(map(len, self._further_choices(issuer)))

    def _further_choices(self, issuer: str) -> list[example_systems.Facts]:
        """Return the facts to choose from, for each field that does not say what kind of system it is."""
        choices = []
        for name, values in self.values[issuer].items():
            if name not in example_systems.SYSTEM_KIND_FIELDS:
                choices.append(tuple((name, value) for value in values))
        return choices

    def duties(self, issuer: str, facts: example_systems.Facts) -> tuple[Duty, ...]:
        """Return the duties in a case with an issuer, each with whether it applies to a system."""
        deployment = example_systems.witness_of(facts)
        applies = self._evaluate_duties(deployment)
        when_removed = self._evaluate_duties(without_component(deployment, self.component))
        duties = []
        for index in self._duty_indexes[issuer]:
            clause, _ = self._clauses[index]
            duties.append(Duty(clause, applies[index], when_removed[index], self.component))
        return tuple(duties)

    def _evaluate_duties(self, deployment: Deployment) -> list[Truth]:
        """Return whether each duty of `_clauses` applies, in the same order."""
        listings = listings_of(deployment)
        codes = (code for compiled in self._duty_packs for code in compiled.run(deployment.values, listings).outcomes)
        return [_TRUTH_OF_CODE.get(code, UNKNOWN) for code in codes]

    def may_apply(self, issuer: str, facts: example_systems.Facts) -> bool:
        """Return whether an issuer is involved in a system, and one of its documents applies."""
        # A vocabulary may say under `involved` which systems concern its issuer. Without that, its documents alone decide.
        conditions_by_issuer = involved_issuers()
        if issuer in conditions_by_issuer and not any(fits(when, dict(facts)) for when in conditions_by_issuer[issuer]):
            return False
        own_packs = [compiled for compiled in self._packs if compiled.pack.issuer == issuer]
        return example_systems.any_document_applies(facts, own_packs)

    def gaps(self, issuer: str, duties: tuple[Duty, ...]) -> dict[GapKey, Gap]:
        """Return the gaps that the duties leave, for an issue that is related to the workload and for one that is not."""
        key = (issuer, truths_of(duties))
        if key not in self._gaps_cache:
            self._gaps_cache[key] = dict(_explore_gaps(duties))
        return self._gaps_cache[key]

    def smallest_witness(self, issuer: str, facts: example_systems.Facts, key: GapKey) -> tuple[example_systems.Facts, Gap]:
        """Drop each fact without which a gap still shows. Return the remaining facts, and the gap for those."""
        original_duties = self.duties(issuer, facts)
        witness, gap = facts, self.gaps(issuer, original_duties)[key]
        cited_duties = [duty for duty in original_duties if duty.clause in gap.clauses]
        # Drop the last facts first: the fewest clauses read them.
        for field, value in reversed(facts):
            fewer_facts = tuple(fact for fact in witness if fact != (field, value))
            if field in example_systems.REQUIRED_FIELDS or not self.may_apply(issuer, fewer_facts):
                continue
            duties = self.duties(issuer, fewer_facts)
            # A `Duty` includes whether it applies. So this keeps the facts that the cited clauses need: the hypervisor, for VMware's.
            if not all(duty in duties for duty in cited_duties):
                continue
            same_gap = self.gaps(issuer, duties).get(key)
            if same_gap is not None:
                witness, gap = fewer_facts, same_gap
        return witness, gap


def truths_of(duties: tuple[Duty, ...]) -> tuple[DutyTruths, ...]:
    """Return which of the duties apply. With one issuer, the gaps depend on nothing else."""
    return tuple((duty.applies, duty.when_removed) for duty in duties)


def _collect_duties(packs: Sequence[Compiled], component: Component) -> tuple[list[tuple[Clause, Pack]], list[Compiled]]:
    """Return the duties for a component twice, in the same order: each with its pack, and compiled into packs that have nothing else."""
    clauses: list[tuple[Clause, Pack]] = []
    duty_packs: list[Compiled] = []
    for compiled in packs:
        duties = tuple(_duties_in(compiled.pack, component))
        if duties:
            clauses += [(duty, compiled.pack) for duty in duties]
            duty_packs.append(compile_pack(compiled.pack._replace(clauses=duties)))
    return clauses, duty_packs


def _duties_in(pack: Pack, component: Component) -> Iterator[Clause]:
    """Yield the duties of a pack that can affect a case about a component."""
    for clause in pack.clauses:
        duty = duty_for(clause, component) if clause.kind == "duty" else None
        # An act without a known effect cannot resolve a case, and its conditions would only multiply the combinations.
        if duty is None or duty.act not in ACTS:
            continue
        # The duty to help troubleshoot matters for every kind of component, even if it names none.
        if _is_for_component(duty, component) or duty.act == HELP:
            yield duty


def _is_for_component(duty: Clause, component: Component) -> bool:
    """Whether a duty that `duty_for` accepted is explored for this component. One without `components` is for the cluster service."""
    return component == CLUSTER_SERVICE or bool(duty.components)


def _explore_gaps(duties: tuple[Duty, ...]) -> Iterator[tuple[GapKey, Gap]]:
    """Play through a case twice: for an issue that is related to the workload ("yes"), and for one that is not ("no")."""
    possible_duties = tuple(duty for duty in duties if duty.applies is not FALSE)
    for gap in support_gaps(explore(possible_duties), possible_duties):
        yield _gap_key("yes", gap), gap
    # The second case adds a gap only if nobody helps before any step was taken (`course`), and a clause on help is the cause.
    for gap in support_gaps(explore(possible_duties, CaseState(related="no")), possible_duties):
        is_unhelped_from_start = gap.kind == "no one troubleshoots" and not gap.course
        if is_unhelped_from_start and any(clause.act == HELP for clause in gap.clauses):
            yield _gap_key("no", gap), gap


def _gap_key(issue: str, gap: Gap) -> GapKey:
    return GapKey(issue, gap.kind, tuple(clause.id for clause in gap.clauses))


def _possible_systems(values: Mapping[str, tuple[Value | Absence, ...]]) -> list[example_systems.Facts]:
    """Combine the values that say what kind of system it is, field by field, without absurd ones such as Exchange on Pacemaker."""
    systems: list[example_systems.Facts] = [()]
    for name in values:
        if name not in example_systems.SYSTEM_KIND_FIELDS:
            continue
        if name in example_systems.REQUIRED_FIELDS:
            # The value that stands for all products which no clause names may be compatible with nothing, so add `other`.
            choices = dict.fromkeys((*values[name], "other"))
        else:
            choices = dict.fromkeys(reversed(values[name]))  # Newer releases first.
        extended_systems: list[example_systems.Facts] = []
        for system in systems:
            extended = [(*system, (name, value)) for value in choices]
            possible = [facts for facts in extended if example_systems.is_possible(dict(facts))]
            # If no value of this field fits the system, the field stays unknown.
            extended_systems += possible or [system]
        systems = extended_systems
    return systems
