"""The SQL that puts a stored answer `a` into its group. It must agree with `AnswerSummary.group`. The first that applies counts:

1. Act now: the status is bad, however old the evidence is.
2. Ends soon: the next end of support is not after `Cutoffs.soon`.
3. Unknown: the answer's source (its fleet or deployment) is *overdue*, because no export or node's report has arrived for too long.
4. Fine: the status is good, and nothing puts it in doubt. All others are Unknown.

The group changes as days pass, so it is not stored.
"""

# ruff: noqa: S608 - statements are put together from our own pieces; values are always bound

from typing import NamedTuple

from supportable.answer.groups import Group
from supportable.answer.status import SUPPORTED
from supportable.fleet.answered import IN_SUPPORT
from supportable.formatting.status import CONDITIONAL
from supportable.formatting.words import day_in_words
from supportable.serve import clock
from supportable.serve.storage.joined import BY_EXPORT, BY_REPORT, BY_UPLOAD, LOST
from supportable.serve.storage.summaries import ACTION_STATUSES, ALL_RELEASES, STATUSES, WARNING

NEXT_END = "substr(a.id, 2, 8)"
"""The next end of support of an answer as YYYYMMDD, which is part of its id; all nines if none is known."""

Sql = tuple[str, tuple[object, ...]]
"""An expression and its values."""


class Cutoffs(NamedTuple):
    """The last date that is soon, and the times before which a last report, export or upload in a form is overdue."""

    soon: str = ""
    report: str = ""
    export: str = ""
    upload: str = ""

    @property
    def by_kind(self) -> dict[str, str]:
        """The time for each value of `seen_by` that can become overdue."""
        return {BY_REPORT: self.report, BY_EXPORT: self.export, BY_UPLOAD: self.upload}

    def describe_overdue(self, seen_by: str, seen_at: str) -> str:
        """Return why a source is overdue, or "" if it is not. `seen_by` is empty if nothing is expected."""
        if seen_by == LOST:
            return "It has lost its last source"
        if seen_at >= self.by_kind.get(seen_by, ""):
            return ""
        expected = "report" if seen_by == BY_REPORT else "export"
        return f"No {expected} has arrived since {day_in_words(clock.day_of(seen_at))}"


def status_of(answer_id: str) -> str:
    """Return the status of an answer. Its id begins with the position of that in `STATUSES`."""
    return list(STATUSES)[int(answer_id[0])]


def needs_action(answer_id: str) -> bool:
    """Whether an answer is in the group Act now."""
    return status_of(answer_id) in ACTION_STATUSES


def overdue_condition(cutoffs: Cutoffs) -> Sql:
    """Return the condition that the source of an answer is overdue."""
    late = " OR ".join(f"(o.seen_by = '{kind}' AND o.seen_at < ?)" for kind in cutoffs.by_kind)
    sources = f"SELECT o.id FROM sources o WHERE o.tenant = 'local' AND (o.seen_by = '{LOST}' OR {late})"
    return f"a.source IN ({sources})", tuple(cutoffs.by_kind.values())


def group_expression(cutoffs: Cutoffs) -> Sql:
    """Return the expression for the group of an answer."""
    is_overdue, values = overdue_condition(cutoffs)
    has_term = "SELECT 1 FROM answer_terms g WHERE g.tenant = a.tenant AND g.answer = a.id AND g.kind"
    expression = f"""CASE
        WHEN a.status IN ({", ".join(f"'{status}'" for status in ACTION_STATUSES)}) THEN '{Group.ACT_NOW}'
        WHEN {NEXT_END} <= ? THEN '{Group.ENDS_SOON}'
        WHEN {is_overdue} THEN '{Group.UNKNOWN}'
        WHEN a.status IN ('{SUPPORTED}', '{CONDITIONAL}') AND NOT EXISTS ({has_term} = '{WARNING}') THEN '{Group.FINE}'
        WHEN a.status = '{IN_SUPPORT}' AND EXISTS ({has_term} = '{ALL_RELEASES}') THEN '{Group.FINE}'
        ELSE '{Group.UNKNOWN}' END"""
    return expression, (cutoffs.soon.replace("-", ""), *values)
