"""Announces changed answers (whether a system is supported) as events: at once, or when they have settled.

The nodes of a cluster report one after the other, and people add evidence step by step, so the answers in between are no news. After such
a step, the table `unsettled` keeps the answer that was last announced. When the settling time has passed, that is compared with the
current answer. Each further step starts the time again, unless the news was bad before it and still is: nothing can delay bad news.

A row of a fleet (an uploaded inventory) can be *joined* into a deployment that describes the same cluster. It is then never announced
itself. It waits in the same table, so that a new deployment can be compared with what was last announced about its parts.
"""

from collections.abc import Sequence
from datetime import timedelta

from supportable.answer.status import OPEN
from supportable.serve import clock
from supportable.serve.notify.agreements import awaits_outcome, take_news
from supportable.serve.notify.answer_changes import BETTER, Transition, moved_date_events
from supportable.serve.notify.causes import POLICY
from supportable.serve.storage import events, unsettled
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import Event
from supportable.serve.storage.sources import AnswerSource
from supportable.serve.storage.summaries import under_later_policy, with_node_names

_CAUSES_KEPT = 4


def announce(database: Database, source: AnswerSource, transitions: Sequence[Transition], stage: str) -> None:
    """Record the events for the transitions of a source at a stage, or leave them to settle; in the caller's transaction."""
    if not transitions:
        return
    # A deployment is a single system, so only its own rows are read.
    only = "" if source.fleet else transitions[0].system
    joined = unsettled.systems_in(database, "joined_systems", only) | unsettled.systems_in(database, "waiting_joins", only)
    unsettled_systems = unsettled.systems_in(database, "unsettled", only)
    new_events: list[Event | None] = []
    for transition in transitions:
        system, cause = transition.system, transition.causes[-1]
        if cause.kind == POLICY and system not in joined:
            new_events += moved_date_events(transition)
        is_new_deployment = bool(source.deployment) and transition.before is None
        more_steps_may_follow = cause.more_may_follow or is_new_deployment
        must_wait = more_steps_may_follow or system in joined or system in unsettled_systems
        if not must_wait:
            new_events.append(take_news(database, transition))
        elif transition.change is not None or cause.kind == POLICY or awaits_outcome(database, transition):
            _let_settle(database, transition, unsettled.load(database, system))
    events.record(database, filter(None, new_events), stage)


def _let_settle(database: Database, step: Transition, waiting: unsettled.WaitingNews | None) -> None:
    """Add a step to what a system has gone through since its last announced answer."""
    overall = step  # From the last announced answer to the present one.
    since = clock.now()
    if waiting is not None:
        cause, announced = step.causes[-1], waiting.announced
        if announced and cause.kind == POLICY:
            announced = under_later_policy(announced, step.after)
        causes = (*(earlier for earlier in waiting.causes if earlier != cause), cause)
        overall = step._replace(before=announced, earlier_owner=waiting.owner, causes=causes[-_CAUSES_KEPT:])
        was_bad = step.before is not None and overall._replace(after=step.before).is_bad_news
        keeps_its_time = not cause.more_may_follow or (was_bad and overall.is_bad_news)
        if keeps_its_time:
            since = waiting.since
    unsettled.remove(database, [step.system])
    if overall.change is not None or awaits_outcome(database, step):
        unsettled.add(database, overall, since)


def release(database: Database, settling_time: timedelta) -> None:
    """Record the events for the answers that have settled, in the caller's transaction."""
    settled = unsettled.list_settled(database, settling_time)
    new_events = []
    for transition in settled:
        if transition.before is None and (of_part := unsettled.worst_announced_of_parts(database, transition.deployment)):
            transition = transition._replace(before=with_node_names(of_part, transition.after))
        is_joined = unsettled.systems_in(database, "joined_systems", transition.system)
        if not (is_joined or _completes_arrival(database, transition)):
            new_events.append(take_news(database, transition))
    unsettled.remove(database, [transition.system for transition in settled])
    events.record(database, filter(None, new_events))


def _completes_arrival(database: Database, transition: Transition) -> bool:
    """Whether a system that has lacked information (status `OPEN`) ever since it arrived now has enough, and no problem.

    Its arrival was not announced, so this is not either.
    """
    before, change = transition.before, transition.change
    if before is None or change is None:
        return False
    kind, _ = change
    has_problems = before.problems or transition.after.problems
    if before.status != OPEN or has_problems or kind != BETTER:
        return False
    return not unsettled.has_changed_to(database, transition.system, OPEN)
