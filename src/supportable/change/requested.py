"""Splits a request such as "upgrade our Acme 8 cluster to 9" into today's system, the target and the limits."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from shlex import quote
from typing import NamedTuple

from supportable.ask.deployments.reading import parse
from supportable.ask.system_description import name_system, reading_of_words
from supportable.change.applying import node_views
from supportable.change.doubtful_targets import (
    LEAD_IN,
    DoubtfulTarget,
    WishedTarget,
    find_doubtful_targets,
    find_unread_start,
    list_remarks_on_releases,
    list_wished_targets,
)
from supportable.change.named_releases import CLAUSE_END, Releases
from supportable.change.stated_limits import Kind, ReadLimit, read_limit, split_limits
from supportable.change.targets import GAP, Move, split_targets
from supportable.change.withholding import Spell, WordedRequest, withhold_steps
from supportable.evidence.names.typed_secrets import redact_typed
from supportable.evidence.read import Reading
from supportable.facts.dates import NO_DATE
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import RELEASE, SYSTEM
from supportable.language.moves import is_move_finished, names_move
from supportable.language.words import forms_of, word_list
from supportable.plan import make
from supportable.plan.make import Request
from supportable.plan.schedule.in_place import find_barrier
from supportable.plan.schedule.limits import WANT, UnreadLimit
from supportable.plan.schedule.planned import Planned
from supportable.policy.question import PolicyQuery
from supportable.policy.tables.release_dates import dated_releases
from supportable.upgrades.releases import UPDATES_OF

_LEAD_IN = rf"(?:(?:{LEAD_IN}) )*"
_VERB = r"(?:(?:upgrad|migrat|mov|replac)(?:e|ing)|update|migration|go|going|(?:be|being|not(?: yet)?) (?:upgraded|migrated|moved))"
_NO_NAME = r"(?<!cumulative )(?<!live )(?<!live-)(?<!storage )(?<!quick )(?!update (?:\d\b|serv|support|manager))"
"""Keeps the names of features and offers, such as "live migration", from being taken for the verb."""
_REQUEST = re.compile(rf"(?i)\b{_LEAD_IN}(?:rolling (?:os )?)?{_NO_NAME}{_VERB}\b(?: (?:of|it|them|plan for)\b)?")
_ANY_UPDATE = re.compile(r"(?i)(?<=\d)\.x\b")
_AROUND_GAP = re.compile(
    rf"(?i:\b(?:(?:up )?to|onto|on|with|and|or|then|for|version|an?) |-> ?|→ ?){{0,4}}{GAP}"
    r"(?: ?\([A-Z]{2}\)| (?i:rev(?:ision)?) \d+(?:\.\d+)*)?"
)
"""The words that lead to a target, and its abbreviation or revision."""
_IN_PLACE = re.compile(r"(?i)(?<!not )(?<!no )(?<!is )(?<!are )\bin[- ]place\b ?")
_SAME_MACHINES = re.compile(rf"(?i)(?<={GAP}),? on (?:the|our) (?:same|existing|current) (?:hardware|servers|machines|nodes|hosts)\b")
_TOWARDS = re.compile(rf"(?i)(?:\bto|->|→) (?!{_VERB}\b)\S")
_CHANGE = re.compile(r"(?i)\b(?:change|convert|switch|patch|\d+\.[\d.]+(?= (?:to|->|→) \d))\b")
_ROLLING = re.compile(r"(?i)\brolling (?:os )?upgrade\b")
_DENIAL = re.compile(r"(?i)\b(?:not|no|without|cannot|avoid|instead)\b|n't\b")
_NEW_MACHINES = re.compile(r"(?i)\b(?:new|fresh|freshly|side.by.side)\b")
_ANY_TARGET = re.compile(r"(?i)\b(?:latest|newest|newer|current|supported|to (?:avoid|be|fix|get|keep|make|remain|stay))\b")
"""Such a request leaves the choice of the release to the plan."""


def _spell_command(arguments: Sequence[str]) -> str:
    return "supportable plan " + " ".join(map(quote, arguments))


class RequestedPlan(NamedTuple):
    """Today's system, and what the words ask of its plan."""

    reading: Reading
    target: Releases
    in_place: bool = False
    unread_limits: tuple[UnreadLimit, ...] = ()
    limits: tuple[ReadLimit, ...] = ()
    doubts: tuple[DoubtfulTarget, ...] = ()
    """The parts of the `target` that are only a guess."""
    text: str = ""
    unread_start: str = ""
    wished: tuple[WishedTarget, ...] = ()
    remarks: tuple[str, ...] = ()

    def plan(
        self,
        reading: Reading,
        request: Request,
        question: PolicyQuery,
        *,
        spell: Spell = _spell_command,
        on_progress: Callable[[str], None] | None = None,
    ) -> Planned:
        """Plan for the system, as it is now known, with the words and the options. Unread words on the target leave no steps."""
        planned = make.plan(reading, self.add_to(request, spell), question, on_progress)
        return withhold_steps(planned, self._word(request, spell))

    def _word(self, request: Request, spell: Spell) -> WordedRequest:
        return WordedRequest(self.text, self.reading.deployment, self.wished, self.remarks, request.limits, spell)

    def add_to(self, request: Request, spell: Spell = _spell_command) -> Request:
        """Return a request with what the words ask for. Its own options outrank them. `spell` makes a command from arguments."""
        limited = set(request.limits.fields_by_option.values())
        undecided = limited.union(*(doubt.fields for doubt in self.doubts))
        wanted = {field: (value,) for field, value in self.target.items() if undecided.isdisjoint((field, UPDATES_OF.get(field)))}
        unread = [limit for limit in self.unread_limits if not request.limits.cover(limit)]
        stated = [limit for limit in self.limits if not request.limits.cover(limit.quoted)]
        request = request._replace(want={**wanted, **request.want}, in_place=request.in_place or self.in_place)
        for quoted, meaning in stated:
            # Of two statements on one field, the second is only quoted, unless it agrees with the target.
            if meaning is not None and not request.limits.cover(quoted):
                until = request.until or meaning.until
                request = request._replace(keep=(*request.keep, *meaning.keep), allow={**meaning.allow, **request.allow}, until=until)
            elif quoted.field not in wanted or (meaning is not None and not meaning.permit(self.target)):
                unread.append(quoted)
        if self.unread_start:
            return request._replace(unread_limits=tuple(unread), unread_start=self.unread_start)
        # One question at a time: its commands lead to the next.
        meanings = next((doubt.options_by_meaning for doubt in self.doubts if limited.isdisjoint(doubt.fields)), {})
        return request._replace(unread_limits=tuple(unread), choices=self._word(request, spell).list_choices(meanings))


def read_request(text: str, question: PolicyQuery) -> RequestedPlan:
    """Return the system as it is today, with the target and limits that a text names. Raise `UsageError` unless it is one system."""
    today = question.as_of
    typed = " ".join(redact_typed(text).split())
    described, limits = split_limits(typed, today)
    wished = _ANY_UPDATE.sub("", described)
    move = split_targets(wished, today)
    guess = None if move.target else _split_denied_release(wished, today)
    move = guess or move
    target = move.target
    if target:
        reading = _without_request_words(reading_of_words(_describe_today(move.rest), question))
    else:
        reading = reading_of_words(text if described in (typed, "") else described, question)
        reading, target = _undo_pending_move(reading, described, today)
    unread = []
    stated = [read_limit(limit, reading.deployment, today) for limit in limits if limit.kind is not Kind.IN_PLACE]
    reading = _without_read_limits(reading, stated)
    if not target and (wish := _find_unread_wish(described)):
        unread.append(UnreadLimit(wish, WANT))
        reading = _without_request_words(reading)
    in_place = any(limit.kind is Kind.IN_PLACE for limit in limits) or (bool(move.target) and _asks_for_in_place(move, reading.deployment))
    doubts = find_doubtful_targets(move, wished, reading.deployment, is_guess=guess is not None)
    unread_start = find_unread_start(move.rest, reading.deployment, today)
    targets = tuple(list_wished_targets(move, wished, reading.deployment))
    remarks = tuple(list_remarks_on_releases(move, wished))
    return RequestedPlan(reading, target, in_place, tuple(unread), tuple(stated), tuple(doubts), typed, unread_start, targets, remarks)


def _split_denied_release(text: str, today: str) -> Move | None:
    """Take out a later release in an unread denial, if it hides today's. Other unread clauses may tell of nodes that differ."""
    unread = parse(text, today).deployment.unchecked if _DENIAL.search(text) else ()
    if not unread:
        return None
    move = split_targets(text, today, needs_wish=False)
    for later, _, present in move.candidates:
        is_denied = any(text[later.start : later.end] in clause for clause in unread if _DENIAL.search(clause))
        if not is_denied or not any(text[old.start : old.end] in unread for old in present):
            return None
    return move if move.candidates else None


def _undo_pending_move(reading: Reading, text: str, today: str) -> tuple[Reading, Releases]:
    """Return the older system and any target, where a text was read as the newer: it names a move, or an ended release beside it."""
    before = parse(text, today).before_move
    if before is None:
        return reading, {}
    old, new = node_views(before.deployment)[0], node_views(reading.deployment)[0]
    target: Releases = {field: str(new[field]) for field in (RELEASE, SYSTEM) if field in old and new.get(field, old[field]) != old[field]}
    if not target or not (names_move(text) or _has_ended(old.get(RELEASE), today)):
        return reading, {}
    older = before.deployment.with_name(name_system(before.deployment))
    return reading._replace(deployment=older), target if names_move(text) else {}


def _has_ended(release: object, today: str) -> bool:
    entries = [entry for entry in dated_releases() if (entry.field, entry.value) == (RELEASE, release)]
    ends = [end.until or NO_DATE for entry in entries for end in entry.ends.get("support", ())]
    return max(ends, default=NO_DATE) < today


def _find_unread_wish(text: str) -> str:
    """Return the clause that asks for a move to something in particular, in a text without a known target."""
    for clause in CLAUSE_END.split("" if is_move_finished(text) else text):
        request = _REQUEST.search(clause) or _CHANGE.search(clause)
        towards = _TOWARDS.search(clause, request.end()) if request else None
        if towards and not _ANY_TARGET.search(clause, towards.start()):
            return clause.strip()
    return ""


def _asks_for_in_place(move: Move, system: Deployment) -> bool:
    """Return whether "in place" or "rolling" stands alone or with the verb of a request, unlike in "we have fencing in place"."""
    text = move.rest
    if _SAME_MACHINES.search(text):
        return True
    # A rolling upgrade is only a preference: where there is none, the usual plan says so.
    barriers = [find_barrier(node_views(system), field, value) for field, value in move.target.items()]
    can_roll = SYSTEM in move.target and not any(barriers) and not _NEW_MACHINES.search(text)
    for clause in map(str.strip, CLAUSE_END.split(text)):
        found = _IN_PLACE.search(clause) or (_ROLLING.search(clause) if can_roll else None)
        if found and not _DENIAL.search(clause, 0, found.start()) and (found[0] == clause or _REQUEST.search(clause)):
            return True
    return False


def _describe_today(text: str) -> str:
    """Return the words that describe the system.

    >>> _describe_today(f"We need to upgrade our Acme 8 cluster in place to {GAP}")
    'our Acme 8 cluster'
    """
    for pattern in (_SAME_MACHINES, _AROUND_GAP, _IN_PLACE, _REQUEST):
        text = pattern.sub("", text)
    return re.sub(r" (?=[,;:.?])", "", " ".join(text.split())).strip(" ,;:.?")


def _without_read_limits(reading: Reading, limits: Sequence[ReadLimit]) -> Reading:
    """Do not call the words of a limit unchecked if the plan keeps to it."""
    understood = {limit.quoted.words for limit in limits if limit.meaning is not None}
    unchecked = [words for words in reading.deployment.unchecked if words not in understood]
    return reading._replace(deployment=reading.deployment.with_unchecked(unchecked))


def _without_request_words(reading: Reading) -> Reading:
    """Drop the unread words that only ask for the plan, such as "what are the right steps"."""

    def says_more(words: str) -> bool:
        return any(word_list("requesting").isdisjoint(forms_of(word)) for word in re.findall(r"[^\W_]+", words))

    deployment = reading.deployment
    deployment = deployment.with_words(tuple(entry for entry in deployment.words if entry.fields or says_more(entry.words)))
    return reading._replace(deployment=deployment.with_unchecked(filter(says_more, deployment.unchecked)))
