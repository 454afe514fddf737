"""The values of the tab that answers "what if?" for one system.

The user types planned changes, such as `RHEL 9.8`. The tab shows the system's answer before and after them, and the way from one state
to the other. Nothing is saved. A `Reading` holds the facts about the system.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from supportable.advisor import Advisor
from supportable.answer.output.stack_words import describe_stack
from supportable.change import words
from supportable.change.make import compare_change
from supportable.change.parts import Effect
from supportable.evidence.read import Reading
from supportable.policy.question import PolicyQuery
from supportable.serve.refusals import Refusal
from supportable.serve.web.inputs import Input

if TYPE_CHECKING:
    # The page in the browser uses this module, and has no web framework.
    from supportable.serve.web.calls import Call

CHANGES_MAX = 8
PLANNED = Input(
    "planned",
    "Planned changes",
    "text",
    maximum=1_000,
    help="One per line, in order: a product and its release such as `RHEL 9.8`, a third-party product, or `FIELD=VALUE`. It is only tried.",
    is_redacted=True,
)
_TONES = {Effect.BETTER: "full", Effect.SAME: "open", Effect.WORSE: "unsupported", Effect.UNKNOWN: "open"}


def change_values(call: Call, reading: Reading) -> dict[str, Any]:
    """Return the form's field and, if changes were sent, the comparison."""
    planned = "" if call.refused else call["planned"]
    return comparison_values(call.console.advisor, call.console.question(), reading, planned)


def changes_in(planned: str) -> list[str]:
    """Return the changes in the lines of a text; refuse too many."""
    changes = [line for line in planned.splitlines() if line.strip()]
    if len(changes) > CHANGES_MAX:
        raise Refusal(422, f"{len(changes)} changes are too many", f"check at most {CHANGES_MAX} at a time")
    return changes


def comparison_values(advisor: Advisor, question: PolicyQuery, reading: Reading, planned: str) -> dict[str, Any]:
    """Return the values of `comparison.html.jinja` for the changes in the lines of `planned`."""
    changes = changes_in(planned)
    if not changes:
        return {"planned": PLANNED, "comparison": None}
    # Plans run only in worker processes, which can be stopped.
    comparison = compare_change(reading, changes, question, lambda query, _: advisor.packs(query), with_plan=False).comparison
    states = (("Before", comparison.before), ("After", comparison.after))
    return {
        "planned": PLANNED,
        "comparison": comparison,
        "effect": {"headline": words.headline(comparison), "note": words.effect_note(comparison), "tone": _TONES[comparison.effect]},
        "states": [(title, answer, describe_stack(answer)) for title, answer in states],
        "understood": words.changes_in_words(comparison),
        "way": list(words.way_sections(comparison)),
        "end": words.end_of_support(comparison),
    }
