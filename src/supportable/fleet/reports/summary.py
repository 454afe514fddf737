"""Prepares the first page of the HTML report of `fleet check`, which is for managers. `summary.html.jinja` calls most of these functions.

The page has a chart of the systems ("deployments") by group, which is their urgency: Act now, Ends soon, Unknown or Fine. Below it are
the top actions, each a piece of work with its reasons, due date and systems.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from supportable.answer.groups import URGENT, Group
from supportable.fleet.answered import Action, Actions, FleetAnswers
from supportable.fleet.reports import headline
from supportable.formatting.charts import BarSegment, bar
from supportable.formatting.numbers import many, number
from supportable.formatting.words import day_in_words, joined
from supportable.report.system_rows import list_names

ACTIONS_SHOWN = 3
OWNERS_DRAWN = 5
_REASONS_SHOWN = 2


class Row(NamedTuple):
    """Counts by group, for the fleet or one owner. `name` is `None` for deployments without an owner."""

    name: str | None
    counts: Mapping[Group, int]

    @property
    def whole(self) -> int:
        return sum(self.counts.values())

    @property
    def failing(self) -> int:
        """How many need action now."""
        return self.counts.get(Group.ACT_NOW, 0)

    @property
    def alt_text(self) -> str:
        return "; ".join(f"{group.label}: {number(count)}" for group, count in self.counts.items())

    @property
    def bar(self) -> tuple[BarSegment, ...]:
        return bar(((group.tone, count) for group, count in self.counts.items()), self.whole)


def _make_row(name: str | None, counts: Mapping[Group, int]) -> Row:
    return Row(name, {group: counts[group] for group in Group if counts.get(group)})


def whole_row(answers: FleetAnswers) -> Row:
    """Return all deployments by group."""
    return _make_row(None, answers.urgency)


def owner_rows(answers: FleetAnswers) -> list[Row]:
    """Return one row per owner, most problems first; empty if there are fewer than two."""
    rows = [_make_row(name, counts) for name, counts in answers.urgency_by_owner.items()]
    if len(rows) < 2:
        return []
    return sorted(rows, key=lambda row: (-row.failing, -row.whole, row.name or ""))


def limit_rows(rows: list[Row], shown: int) -> list[Row]:
    """Return at most `shown` rows; the last is the sum of those that do not fit."""
    if len(rows) <= shown:
        return rows
    others = rows[shown - 1 :]
    counts = {group: sum(row.counts.get(group, 0) for row in others) for group in Group}
    return [*rows[: shown - 1], _make_row(many(len(others), "other"), counts)]


def unbroken(prose: str) -> str:
    """Prevent line breaks inside numbers such as `1 200`. Unlike `re.sub`, `replace` keeps Jinja's mark on text that is already escaped."""
    for digits in re.findall(r"\b\d{1,3}(?: \d{3})+\b", prose):
        prose = prose.replace(digits, digits.replace(" ", "\N{NO-BREAK SPACE}"), 1)
    return prose


def describe_missing_data(report: Any) -> Iterator[str]:
    """Yield a short note on the data that the first page's figures do not include."""
    if report.rows_set_aside:
        yield f"Skipped: {number(report.rows_set_aside)} of {many(report.rows, 'row')} of the inventory."
    yield from headline.describe_missing_releases(report)


def describe_reasons(action: Action) -> str:
    """Return why an action is needed, and how it depends on hosts."""
    of_hosts = [*headline.describe_hosts(action.hosts), *headline.describe_waiting(action.hosts)] if action.hosts else []
    return " ".join([_list_reasons(action), *of_hosts, *headline.say_to_wait(action.waiting, action.deployments)])


def _list_reasons(action: Action) -> str:
    if len(action.why) == 1:
        reason, _ = action.why[0]
        return reason
    reason_texts = [f"{text.rstrip('.')} ({number(count)})." for text, count in action.why[:_REASONS_SHOWN]]
    others = sum(count for _, count in action.why[_REASONS_SHOWN:])
    if others:
        reason_texts.append(f"Other reasons ({number(others)}).")
    return " ".join(reason_texts)


def describe_terms(action: Action) -> Iterator[str]:
    """Yield an action's due date, first systems and owners."""
    later = action.deployments - action.now
    if action.by is None:
        yield f"Due now, before {day_in_words(action.near_end)}" if action.near_end else "Due now"
    elif action.now:
        yield f"{number(action.now)} due now, {number(later)} later (next: {day_in_words(action.by)})"
    else:
        yield f"{'Due' if later == 1 else 'First due'} by {day_in_words(action.by)}"
    if action.is_retired:
        yield "Retired, according to the inventory"
    if action.hosts is not None and action.hosts.guests:
        yield headline.name_hosts_and_guests(action.hosts, action.groups)
        return
    names = list_names(action.keys, action.deployments)
    yield f"{names} ({many(action.machines, 'machine')})" if action.machines > action.deployments else names
    if action.groups:
        yield headline.name_owners(action.groups, action.deployments)


def choose_top(actions: Actions) -> list[Action]:
    """Return the first actions. Near deadlines may outrank all that is Act now, of which the first then takes the last place."""
    top = list(actions.ranked[:ACTIONS_SHOWN])
    act_now = next((action for action in actions.ranked if action.group is Group.ACT_NOW), None)
    if act_now is not None and act_now not in top:
        top[-1] = act_now
    return top


def list_checks(actions: Actions) -> list[str]:
    """Return what to make sure of before the top actions, each once."""
    return list(dict.fromkeys(check for action in choose_top(actions) for check in action.checks))


def describe_other_actions(actions: Actions) -> Iterator[str]:
    """Yield sentences on the actions that are not shown, and on the deployments that were not planned."""
    others = Counter(action.group for action in actions.ranked) - Counter(action.group for action in choose_top(actions))
    urgent = [f"{number(others[group])} for {group.label}" for group in URGENT if others[group]]
    if others:
        urgent_part = f" ({joined(urgent)})" if urgent else ""
        verb = "is" if others.total() == 1 else "are"
        yield f"{many(others.total(), 'more action')} {verb} due by {day_in_words(actions.until)}{urgent_part}."
    if actions.without_action:
        yield f"No action is suggested for {many(actions.without_action)} with a problem or an end by {day_in_words(actions.until)}."
    if actions.unplanned:
        yield f"To save time, no plan was made for {many(actions.unplanned)}."
    yield "`supportable fleet plan` has all the steps."
