"""How plans can change each field, and the combinations that they avoid. The prices are in the cost model."""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.fact import Absence, Value
from supportable.facts.vocabulary import table

CHANGES, COMPATIBILITY = "changes", "compatibility"
"""The vocabulary tables that hold each field's `FieldChange`, and each `CompatibilityRule`."""

SETTING, UPDATE = "setting", "update"
KINDS_OF_WORK = (
    SETTING, "cluster-setting", "fencing", "offline-setting", "watchdog", UPDATE, "driver", "validation", "agreement", "move-role",
    "upgrade", "offline-upgrade", "migration", "exchange-cluster", "storage", "hypervisor", "other-hypervisor", "hardware", "directory",
    "change-of-use",
)  # fmt: skip
"""The kinds of work that a pack can name. The default cost model has a price for each."""


class FieldMove(NamedTuple):
    """How a field can be changed: by which work, in which direction, and to which values (`None`: all).

    `resets` are the fields that the same work resets, so they can take any value at no extra cost. `records` is the matching value of
    `changes.change`, if any. `after` are the fields that must be changed first: a validation run only covers what it ran on.
    `successors` pairs each discontinued family with the one that replaces it, whose releases all count as later.
    """

    field: str
    work: str
    later: bool = False
    to: tuple[Value | Absence, ...] | None = None
    resets: tuple[str, ...] = ()
    does: str = ""
    records: str = ""
    after: tuple[str, ...] = ()
    successors: tuple[tuple[str, str], ...] = ()

    def limit_to(self, offered: tuple[Value | Absence, ...]) -> FieldMove:
        """Return the move, limited to the values that fixes offer. If `to` has none of them, it stays as it is: it may be the user's."""
        # In `to`, "none" would evade every rule on the field, so a fix can offer it without that.
        allowed = tuple(value for value in offered if not self.to or value in self.to or isinstance(value, Absence))
        return self._replace(to=allowed) if allowed else self


class FieldChange(NamedTuple):
    """A field's key `change`: its move, or else the reason why it is `given`. `usual` are the values that a plan may assume."""

    field: str
    move: FieldMove | None
    given: str = ""
    usual: tuple[Value | Absence, ...] = ()


class CompatibilityRule(NamedTuple):
    """A compatibility rule, independent of any policy: where `applies` holds, `requires` must not be false.

    `why` gives the source. With `before` (an ISO date), the rule applies only to earlier dates.
    """

    id: str
    applies: Condition
    requires: Condition
    why: str
    before: str = ""


def fields_reset_by(field: str) -> tuple[str, ...]:
    """Return the fields that lose their values when this field changes."""
    moves = [change.move for change in table(CHANGES) if change.field == field and change.move is not None]
    return moves[-1].resets if moves else ()


def resets_itself(field: str, moves: Mapping[str, FieldMove]) -> bool:
    """Return whether the `resets` of a field form a cycle, in which no order determines its final value."""
    reached, waiting = set[str](), [field]
    while waiting:
        move = moves.get(waiting.pop())
        new = set(move.resets if move is not None else ()) - reached
        reached |= new
        waiting += sorted(new)
    return field in reached
