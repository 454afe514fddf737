"""Runs the rules for one system, and keeps the results. Answers, plans, changes and fleets read its failures and end dates.

There are three steps: `normalise` completes the facts, `evaluate` runs the rules on them, and `assume` runs the rules with defaults for the
missing facts. "Programs" are the software on the system besides its main application; each is judged separately.
"""

from collections.abc import Collection, Hashable
from functools import cached_property, partial
from typing import TYPE_CHECKING

from supportable.answer.caveats import EndKind
from supportable.answer.evaluation.context import ContextFor, RuleContext, context_of
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.judgement import Judgement
from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.life_cycle.end_dates import EndDate, earliest_first
from supportable.answer.life_cycle.stream_ends import with_stream_ends
from supportable.answer.parts import Assumption
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure
from supportable.answer.programs.judged import NO_PROGRAMS, JudgedProgram, SortedPrograms
from supportable.answer.programs.judging import RuledProgram, UndatedProgram, judge_ruled_programs, list_undated_programs
from supportable.answer.steps.assume import Assumed, assume, collect_assumptions, takes_defaults
from supportable.answer.steps.evaluate import Evaluated, evaluate
from supportable.answer.steps.normalise import Normalised, normalise
from supportable.answer.steps.statuses import ProductStatuses, decide_statuses
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_RELEASE, ROLLING_UPGRADE, WORKLOAD_RELEASE
from supportable.names import name_of

if TYPE_CHECKING:
    from supportable.answer.programs.dated import DatedProgram
    from supportable.answer.steps.doubts import Doubt


class RuleEvaluation:
    """The results of the three steps, and what follows from them. Most parts are computed on first use.

    Without `counts_partners`, the releases that send data to the system, such as the source of log shipping, are not judged.

    The steps do not read the programs. So `alike`, an evaluation of the same facts without programs, may supply their results. `assess`
    passes it for the systems of a fleet.
    """

    def __init__(
        self,
        normalised: Normalised,
        evaluated: Evaluated,
        *,
        counts_partners: bool = True,
        alike: RuleEvaluation | None = None,
        sharing: Hashable = None,
    ) -> None:
        self.normalised = normalised
        self.evaluated = evaluated
        self._counts_partners, self._alike, self._sharing = counts_partners, alike, sharing
        self.own_problems: dict[str, tuple[Problem, ...]] = alike.own_problems if alike else {}
        """A cache of the `failures` in words, by the day of the answer. `decide` fills it."""

    @cached_property
    def assumed(self) -> Assumed:
        """What the rules say with defaults for the missing facts."""
        return self._alike.assumed if self._alike else assume(self.normalised, self.evaluated)

    @cached_property
    def assumptions(self) -> tuple[Assumption, ...]:
        """The assumptions to show. They are listed on demand, because a plan assesses many candidates that it never shows."""
        if self._alike:
            return self._alike.assumptions
        doubted_fields: set[str] = set()
        for doubt in self.doubts:
            # A doubt concerns the fields that the input speaks of, and those that it might set.
            doubted_fields.update(doubt.record.fields)
            doubted_fields.update(field for field, _value in doubt.record.possible_values)
        assumptions = list(collect_assumptions(self.context, self.evaluated, self.assumed.outcome_with_defaults, doubted_fields))
        if self.assumed.outcome_with_defaults is None or self.evaluated.ends_all_support:
            return tuple(assumptions)
        # A default for one kind of node, such as a virtual machine, is assumed of those nodes only.
        not_assumed = {ROLLING_UPGRADE, *doubted_fields, *self.assumed.outcome_with_defaults.with_defaults.unsolved}
        for kind, evaluated, assumed in zip(self.normalised.kinds, self.evaluated.of_kinds, self.assumed.of_kinds, strict=True):
            excluded_fields = not_assumed.union(self.context.known.values, *(assumption.fields for assumption in assumptions))
            kind_assumptions = collect_assumptions(kind.context, evaluated, assumed.outcome_with_defaults, doubted_fields)
            new = [assumption for assumption in kind_assumptions if assumption not in assumptions]
            assumptions += [assumption for assumption in new if excluded_fields.isdisjoint(assumption.fields)]
        return tuple(assumptions)

    @cached_property
    def doubts(self) -> tuple[Doubt, ...]:
        """The unclear input that could make the status worse."""
        if self._alike:
            return self._alike.doubts
        if not self.evaluated.unsettled:
            return ()
        # Imported lazily for fast startup: most input is read completely.
        from supportable.answer.steps.doubts import find_doubts

        return find_doubts(self.normalised, self.evaluated, self.assumed.outcome_with_defaults)

    @cached_property
    def statuses(self) -> ProductStatuses:
        """The status of each product, and what no rule covers."""
        if self._alike:
            return self._alike.statuses
        return decide_statuses(self.normalised, self.evaluated, self.assumed, self.doubts)

    @cached_property
    def sorted_programs(self) -> SortedPrograms:
        """The programs by the way in which each is judged."""
        if not self.normalised.programs:
            return NO_PROGRAMS
        # Imported lazily for fast startup: most systems have no programs.
        from supportable.answer.programs.sorting import sort_programs

        final_ends = [failure for failure in self.evaluated.ended if failure.is_certain and failure.fails_in is None]
        is_one_system = len({node.get(OS_RELEASE) for node in self.stated.node_views()}) == 1
        has_system_ended = is_one_system and any(release_field(failure.outcome) == OS_RELEASE for failure in final_ends)
        return sort_programs(self.normalised.programs, self.stated, self.context.as_of, has_system_ended=has_system_ended)

    @cached_property
    def _assessed_programs(self) -> tuple[RuledProgram[RuleEvaluation], ...]:
        assess_alone = partial(assess, context_for=self.normalised.context_for, sharing=self._sharing)
        programs = judge_ruled_programs(self.sorted_programs, self, assess_alone)
        partners = [program for program in programs if program.is_on_other_machine and program.field != OS_RELEASE]
        return tuple(program for program in programs if self._counts_partners or program not in partners)

    @cached_property
    def ruled_programs(self) -> tuple[RuledProgram[RuleEvaluation], ...]:
        """The programs that a pack knows, each judged alone. A distribution's package is among them only if it breaks a rule."""
        return tuple(ruled for ruled in self._assessed_programs if ruled.failures or not ruled.assessment.normalised.main_package)

    @cached_property
    def dated_programs(self) -> tuple[DatedProgram, ...]:
        """The programs that have only end dates, and no rules. The main application is first, if it is a distribution's package."""
        main, others = self.normalised.main_package, list(self.sorted_programs.dated)
        for ruled in self._assessed_programs:
            if ruled not in self.ruled_programs and (package := ruled.assessment.normalised.main_package):
                others += [package._replace(program=ruled.program._replace(node=node)) for node in ruled.nodes or ("",)]
        if not main and not others:
            return ()
        # Imported lazily for fast startup: most systems have no such program.
        from supportable.answer.programs.dated import judge_dated_programs

        judge = partial(judge_dated_programs, stated=self.stated, find_system_end=self._find_system_end, as_of=self.context.as_of)
        return (*judge([main] if main else []), *judge(others))

    @property
    def main_package_ends(self) -> tuple[EndDate, ...]:
        """The coming end of the main application, if it is a distribution's package. `end_dates` then lacks the vendor's."""
        return self.dated_programs[0].end_dates if self.normalised.main_package else ()

    def _find_system_end(self, nodes: Collection[str]) -> EndDate | None:
        """Return the first end of the operating system of these nodes, or else of any."""
        ends = [end for end in self.end_dates if end.field == OS_RELEASE and end.kind is not EndKind.RULE]
        releases = [node.values.get(OS_RELEASE) for node in self.stated.nodes if node.name in nodes]
        names = {name_of(OS_RELEASE, release) for release in releases if release}
        return next((end for end in ends if end.product in names), ends[0] if ends else None)

    @cached_property
    def programs(self) -> tuple[JudgedProgram, ...]:
        """All programs with end dates."""
        return (*self.ruled_programs, *self.dated_programs)

    @cached_property
    def undated_programs(self) -> tuple[UndatedProgram, ...]:
        """The programs that run, and have no end dates."""
        return list_undated_programs(self.sorted_programs, self.stated)

    @cached_property
    def evaluated_with_programs(self) -> Evaluated:
        """What the rules say without defaults, including the failures of the programs. This decides the status."""
        if not self.programs:
            return self.evaluated
        of_programs = [failure for program in self.programs for failure in program.failures]
        return self.evaluated._replace(failures=(*self.failures, *of_programs))

    @property
    def end_dates_with_programs(self) -> tuple[EndDate, ...]:
        """The `end_dates`, and those of the programs."""
        if not self.programs:
            return self.end_dates
        of_programs = [end for program in self.programs for end in program.end_dates]
        return earliest_first([*self.end_dates, *of_programs])

    @property
    def involved(self) -> tuple[str, ...]:
        """The vendors whose rules count, for the system or for one of its programs."""
        of_programs = [issuer for program in self.programs for issuer in program.issuers]
        return tuple(dict.fromkeys((*self.context.involved, *of_programs)))

    @property
    def failures(self) -> tuple[Failure, ...]:
        """Every requirement that fails, the worst first. Like `end_dates`, it leaves out the programs."""
        return self.evaluated.failures

    @property
    def end_dates(self) -> tuple[EndDate, ...]:
        """The ends that lie ahead even if the nodes keep updating their minor release, the earliest first."""
        if self.normalised.main_package:
            return tuple(end for end in self.assumed.end_dates if not (end.field == WORKLOAD_RELEASE and end.rule.gives_end_date))
        return self.assumed.end_dates

    def list_deadlines(self, as_of: str) -> tuple[EndDate, ...]:
        """Return every end that lies ahead of the system as it is, the earliest first. All outputs name these."""
        return with_stream_ends(self.end_dates_with_programs, self.context, as_of=as_of)

    @cached_property
    def takes_defaults(self) -> bool:
        """Whether defaults may stand in for missing facts."""
        return takes_defaults(self.normalised, self.evaluated)

    @property
    def stated(self) -> Deployment:
        """The deployment with every node by name, and without defaults."""
        return self.normalised.stated

    @property
    def context(self) -> RuleContext:
        """The vendors involved and their packs."""
        return self.normalised.context


def assess(deployment: Deployment, context_for: ContextFor, sharing: Hashable = None) -> RuleEvaluation:
    """Return the assessment of a deployment as it was read.

    With `sharing`, the rules run once for systems that differ only in their programs, and once for a program that many of them have.
    `sharing` is any key that tells this `context_for` from others that use the same cache.
    """
    normalised = normalise(deployment, context_for)
    cache = normalised.context.cache
    if sharing is None or cache is None:
        return RuleEvaluation(normalised, evaluate(normalised))
    # Imported lazily for fast startup: only fleets share.
    from supportable.answer.evaluation.same_facts import identify_facts

    # The key has the facts before and after `normalise`, where a program can become the main application, or turn off the rules on
    # operating systems.
    key = (sharing, identify_facts(deployment), identify_facts(normalised.stated), normalised.context.skips_os)
    if key not in cache.assessments:
        without_programs = normalised._replace(programs=(), terms=(), covers={})
        cache.assessments[key] = RuleEvaluation(without_programs, evaluate(without_programs))
    alike = cache.assessments[key]
    return RuleEvaluation(normalised, alike.evaluated, alike=alike, sharing=sharing)


def assessment_of(judgement: Judgement, cache: SharedCache | None = None) -> RuleEvaluation:
    """Return the assessment by a judgement's packs and waivers. A `cache` saves work where the same packs assess similar deployments."""

    def context_for(deployment: Deployment) -> RuleContext:
        # Later steps try other facts under the same packs and waivers.
        with_other_facts = judgement._replace(deployment=deployment)
        context = context_of(with_other_facts)
        return context._replace(cache=cache)

    return assess(judgement.in_effect, context_for)
