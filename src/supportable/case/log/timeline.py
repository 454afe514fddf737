"""Reads the log of a support case as a timeline: without retracted events, and in the order in which things happened.

A log only grows. A call that took place on Monday may be written down on Wednesday: its event then has Monday as `when` and Wednesday as
`at`, and the timeline puts it before Tuesday's events. A mistake stays in the log, and a later `corrected` event retracts it.
The provider is the vendor whose support handles the case.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from supportable.case.duties.actions import PROVIDER, is_burden
from supportable.case.log.events import Event


class DatedEvent(NamedTuple):
    """An event with the time at which it happened."""

    number: int
    when: str
    kind: str
    body: Mapping[str, Any]

    @property
    def is_demand(self) -> bool:
        """Whether the provider puts a burden on the customer: it demands something, refers the customer elsewhere, or refuses help."""
        return self.is_providers_action and is_burden(self.body["act"])

    @property
    def is_providers_action(self) -> bool:
        return self.kind == "acted" and self.body["party"] == PROVIDER

    @property
    def is_providers_work(self) -> bool:
        """Whether it is an action, trial, effort or finding of the provider. Reopening the case counts too."""
        if self.kind == "tried" or self.body.get("what") in ("effort", "attribution"):
            return bool(self.body["by"] == PROVIDER)
        return self.is_providers_action or self.kind == "reopened"


def retracted_events(log: Iterable[Event]) -> frozenset[int]:
    """Return the numbers of the events that a correction has retracted."""
    corrections = [event for event in log if event.kind == "corrected"]
    retracted: set[int] = set()
    # The latest first, because a correction can itself be retracted.
    for correction in sorted(corrections, key=lambda event: -event.number):
        if correction.number not in retracted:
            retracted.add(int(correction.body["event"]))
    return frozenset(retracted)


def opening_of(log: Sequence[Event]) -> Mapping[str, Any]:
    """Return the body of the opening, with the latest description of the issue as its title."""
    descriptions = [event for event in log if event.body.get("what") == "issue"]
    retracted = retracted_events(log) if descriptions else ()
    titles = [event.body["text"] for event in descriptions if event.number not in retracted]
    return {**log[0].body, "title": titles[-1], "lacks_issue": False} if titles else log[0].body


def effective_events(log: Sequence[Event]) -> list[DatedEvent]:
    """Return the unretracted events after the opening, in chronological order."""
    retracted = retracted_events(log)
    first_by_effort: dict[str, int] = {}
    events = []
    for event in log[1:]:
        body = event.body
        if body.get("what") == "effort":
            # `first` is the event that first named this troubleshooting step. Events from earlier versions lack it.
            first = body.get("first") or first_by_effort.setdefault(body["effort"], event.number)
            body = {**body, "first": first}
        if event.number not in retracted:
            events.append(DatedEvent(number=event.number, when=str(body["when"]), kind=event.kind, body=body))
    sort_keys = order_of(log)

    def sort_key(event: DatedEvent) -> tuple[tuple[str, int], bool]:
        # The grounds that support gave for a demand go just before that demand, however late they were recorded.
        demand_number = event.body.get("demand", 0)
        return sort_keys.get(demand_number, sort_keys[event.number]), not demand_number

    return sorted(events, key=sort_key)


def order_of(log: Sequence[Event]) -> dict[int, tuple[str, int]]:
    """Return each event's sort key, by its number: when it happened, and then that number."""
    sort_keys = {}
    latest_possible = "9999"  # After every real time.
    for event in sorted(log, key=lambda event: -event.number):
        # The writer's clock may have been fast. An event cannot have happened after a later one was written.
        latest_possible = min(latest_possible, event.at)
        when = str(event.body.get("when", event.at))
        sort_keys[event.number] = (min(when, latest_possible), event.number)
    return sort_keys


def entries_of(log: Sequence[Event]) -> list[tuple[str, Mapping[str, Any]]]:
    """Return the kind and body of the opening and of the unretracted events, in chronological order."""
    return [(log[0].kind, log[0].body), *((event.kind, event.body) for event in effective_events(log))]
