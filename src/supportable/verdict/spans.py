"""Computes each issuer's verdict on a deployment over time, and the cause of each change.

An issuer, such as Microsoft, publishes support rules (clauses), which come in packs. If support for a release ends on 30 June, the issuer
has one span until that day, a change on 1 July, and a second span from then on.

The dates judged are those on which a relevant document, clause, table row, waiver or contract starts, ends, is published or is withdrawn;
nothing changes between them. Nothing is known after the last date, which does not mean that nothing changes.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from supportable.evidence.waiver import Waiver
from supportable.facts.contracts import CONTRACTS, list_expiry_days, with_active_contracts
from supportable.facts.dates import NO_DATE, add_days, next_date
from supportable.facts.deployment import Deployment
from supportable.facts.fact import UnreadFile
from supportable.policy.engine.clauses import Clause
from supportable.policy.engine.compile import NOT_APPLICABLE, Compiled, listings_of
from supportable.policy.question import PolicyQuery
from supportable.verdict.dated_events import DatedVerdict, PackState
from supportable.verdict.judge import Verdict
from supportable.verdict.level_changes import ChangeCause, find_change_causes
from supportable.verdict.pack_history import EACH_DAY, PackHistory
from supportable.verdict.pack_runs import PackRun, run_pack
from supportable.verdict.waivers import check_waivers, waive


class DateScope(NamedTuple):
    """The dates that a timeline is asked for."""

    as_of: str
    """The date that counts as "now"."""
    known: str
    """The publication cut-off: later documents are ignored. `EACH_DAY` moves it with the date."""
    since: str | None = None
    until: str | None = None
    """The range to report; `None` sets no limit."""

    def known_on(self, day: str) -> str:
        """Return the publication cut-off for a date."""
        return day if self.known == EACH_DAY else self.known

    def has(self, day: str) -> bool:
        """Return whether a date is in the requested range."""
        return (self.since or day) <= day <= (self.until or day)


class VerdictSpan(NamedTuple):
    """A period with one verdict; `first` or `last` is `None` if the range is open at that end."""

    first: str | None
    last: str | None
    verdict: Verdict


class VerdictChange(NamedTuple):
    """The first date of a new verdict, and the clauses that cause it."""

    day: str
    causes: tuple[ChangeCause, ...]


class IssuerTimeline(NamedTuple):
    """One issuer's verdicts over time, with a change between each two spans.

    `first` and `last` are the first and last relevant dates within the range, or `None` if there
    are none. `clauses` and `documents` count those in force on any day of the range.
    """

    issuer: str
    spans: tuple[VerdictSpan, ...]
    turns: tuple[VerdictChange, ...]
    first: str | None
    last: str | None
    clauses: int
    documents: int

    @property
    def is_covered(self) -> bool:
        """Whether the issuer says anything on any day."""
        return any(span.verdict.applies for span in self.spans)

    def on(self, day: str) -> VerdictSpan | None:
        """Return the span that contains a date, or `None` outside the requested range."""
        for span in self.spans:
            has_begun = span.first is None or span.first <= day
            is_over = span.last is not None and span.last < day
            if has_begun and not is_over:
                return span
        return None


class Timeline(NamedTuple):
    """The input of a timeline report.

    `first` and `last` are the dates that the chart shows, or `None` if none is known.
    """

    deployment: Deployment
    scope: DateScope
    courses: tuple[IssuerTimeline, ...]
    first: str | None
    last: str | None
    read: tuple[tuple[str, str], ...] = ()
    unread: tuple[UnreadFile, ...] = ()
    waivers: tuple[Waiver, ...] = ()


def make_timeline(deployment: Deployment, packs: Sequence[PackHistory], scope: DateScope, waivers: Sequence[Waiver]) -> Timeline:
    """Return the verdicts on a deployment over time, one history per issuer, in pack order."""
    packs_by_issuer: dict[str, list[PackHistory]] = {}
    for pack in packs:
        packs_by_issuer.setdefault(pack.whole.issuer, []).append(pack)
    builders = (_TimelineBuilder(issuer, own_packs, deployment, scope, waivers) for issuer, own_packs in packs_by_issuer.items())
    courses = tuple(builder.make_course() for builder in builders)
    # An issuer that never says anything about this deployment does not widen the chart.
    covering = [course for course in courses if course.is_covered]
    firsts = [course.first for course in covering if course.first is not None]
    lasts = [course.last for course in covering if course.last is not None]
    return Timeline(
        deployment=deployment,
        scope=scope,
        courses=courses,
        first=scope.since or min(firsts, default=None),
        last=scope.until or max(lasts, default=None),
        waivers=tuple(waivers),
    )


class _TimelineBuilder:
    """Judges a deployment by the packs of one issuer, on each day that may change the verdict."""

    def __init__(
        self, issuer: str, packs: Sequence[PackHistory], deployment: Deployment, scope: DateScope, waivers: Sequence[Waiver]
    ) -> None:
        self.issuer = issuer
        self.packs = packs
        self.deployment = deployment
        self.scope = scope
        clause_ids: set[str] = set()
        for pack in packs:
            clause_ids.update(clause.id for clause in pack.whole.clauses)
        # A waiver is an exception from one clause for a limited time.
        self.waivers = tuple(waiver for waiver in waivers if waiver.clause in clause_ids)
        self._runs: dict[tuple[Compiled, int], PackRun] = {}

    def make_course(self) -> IssuerTimeline:
        moments = [self._judge_on(day) for day in self._list_days_to_judge()]
        spans, turns = self._merge_into_spans(moments)
        dates = [day for day in self._list_relevant_days(moments) if self.scope.has(day)]
        dates += [turn.day for turn in turns]  # The end of a contract is no date of any pack.
        clauses: list[Clause] = []
        for pack in self.packs:
            clauses += pack.ever_in_force(self.scope.since or "", self.scope.until)
        return IssuerTimeline(
            issuer=self.issuer,
            spans=tuple(spans),
            turns=tuple(turns),
            first=min(dates, default=None),
            last=max(dates, default=None),
            clauses=len(clauses),
            documents=len({clause.citation.document for clause in clauses}),
        )

    def _list_days_to_judge(self) -> list[str]:
        """Return the start of the range, and every later date in it with a change."""
        change_days = {*waiver_days(self.waivers), *list_expiry_days(self.deployment)}
        for pack in self.packs:
            change_days.update(pack.days)
        change_days.discard(NO_DATE)  # It stands for "no date", and is no day to judge.
        # A range without a start begins on the day before anything is known.
        earliest = min(change_days, default=self.scope.as_of)
        start = self.scope.since or add_days(earliest, -1)
        later = sorted(day for day in change_days if day > start)
        return [start, *filter(self.scope.has, later)]

    def _judge_on(self, day: str) -> DatedVerdict:
        """Return the issuer's verdict on a date, with the outcome of each pack's clauses."""
        known = self.scope.known_on(day)
        deployment = with_active_contracts(self.deployment, day)
        runs = [self._run_once(pack.on(day), deployment) for pack in self.packs]
        in_force = [run.compiled.pack for run in runs] if self.waivers else []
        query = PolicyQuery(as_of=day, known=known)
        statuses = check_waivers(self.waivers, in_force, self.deployment.name, query)
        verdict = Verdict(self.issuer, deployment, runs, statuses)
        states = []
        for pack, run in zip(self.packs, runs, strict=True):
            waived = waive(run.compiled, statuses).pack
            states.append(PackState(whole=pack.whole, pack=waived, codes=tuple(run.outcomes.outcomes)))
        return DatedVerdict(as_of=day, known=known, verdict=verdict, packs=tuple(states), waivers=statuses)

    def _run_once(self, compiled: Compiled, deployment: Deployment) -> PackRun:
        """Run a pack, or reuse the run of an earlier day with the same clauses and facts."""
        # The facts differ between days only in how many contracts have ended.
        ended_contracts = len(deployment.listing(CONTRACTS).ended)
        key = compiled, ended_contracts
        if key not in self._runs:
            outcomes, errors = run_pack(compiled, deployment, listings_of(deployment))
            self._runs[key] = PackRun(compiled, outcomes, errors)
        return self._runs[key]

    def _merge_into_spans(self, moments: Sequence[DatedVerdict]) -> tuple[list[VerdictSpan], list[VerdictChange]]:
        """Merge adjacent moments with the same result, and explain each change between them."""
        spans: list[VerdictSpan] = []
        turns: list[VerdictChange] = []
        first = moments[0].as_of if self.scope.since is not None else None
        for before, after in pairwise(moments):
            if state_of(before.verdict) == state_of(after.verdict):
                continue
            last = add_days(after.as_of, -1)
            spans.append(VerdictSpan(first, last, before.verdict))
            # The earlier verdict still held on the eve of the change, so compare with that day.
            eve = before._replace(as_of=last, known=self.scope.known_on(last))
            turns.append(VerdictChange(after.as_of, find_change_causes(eve, after, self.deployment)))
            first = after.as_of
        spans.append(VerdictSpan(first, self.scope.until, moments[-1].verdict))
        return spans, turns

    def _list_relevant_days(self, moments: Sequence[DatedVerdict]) -> Iterator[str]:
        """Yield the days on which a waiver, or a requirement that may apply, changes."""
        for number, pack in enumerate(self.packs):
            if not pack.days:
                continue
            relevant = _find_applicable_clauses([moment.packs[number] for moment in moments])
            for clause_id, days in pack.days_by_clause.items():
                if clause_id in relevant:
                    yield from days
        yield from waiver_days(self.waivers)


def waiver_days(waivers: Sequence[Waiver]) -> Iterator[str]:
    """Yield the days on which a waiver begins, or is over."""
    for waiver in waivers:
        yield waiver.granted
        yield next_date(waiver.ending.last_day)


def state_of(verdict: Verdict) -> tuple[object, ...]:
    """Return what must be equal for two dates to share a span.

    That is the worst and the best level of support and their label, with and without waivers.
    """
    state = (verdict.applies, verdict.surely_applies, verdict.worst, verdict.best, verdict.label)
    if verdict.without_waivers is None:
        return state
    return (*state, *state_of(verdict.without_waivers))


def _find_applicable_clauses(states: Sequence[PackState]) -> set[str]:
    """Return the ids of the requirements that may apply in any of one pack's states over time."""
    # Many days share one pack object. Only the last of them is looked at.
    distinct = {id(state.pack): state for state in states}
    clause_ids = set()
    for state in distinct.values():
        for clause, outcome in state.requirements().values():
            if outcome != NOT_APPLICABLE:
                clause_ids.add(clause.id)
    return clause_ids
