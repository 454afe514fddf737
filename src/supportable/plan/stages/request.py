"""What a user asks of a plan."""

from pathlib import Path
from typing import NamedTuple

from supportable.plan.model.option_values import AllowedValues
from supportable.plan.schedule.limits import Limits, TargetChoice, UnreadLimit
from supportable.policy.engine.clauses import Level


class Request(NamedTuple):
    """The options of `plan`, and what the words of a typed request add to them."""

    level: Level = Level.FULL
    """The degree of support to reach."""
    issuers: tuple[str, ...] = ()
    """The vendors whose rules count; if empty, all whose rules apply."""
    keep: tuple[str, ...] = ()
    allow: AllowedValues = {}  # noqa: RUF012 - never changed
    """The only values to which these fields may change."""
    cost: Path | None = None
    """The user's own cost model."""
    certain: bool = False
    """Add steps for settings whose assumed values are often wrong."""
    want: AllowedValues = {}  # noqa: RUF012 - as above
    """The values that these fields must get, even if no rule asks for it."""
    path: bool = False
    """Also order the steps node by node."""
    out_at_once: int | None = None
    """With `path`: the most nodes that may be offline together, if the user limits that."""
    until: str | None = None
    """The date until which the result must stay supported; `None` for the default of three years."""
    reasons: bool = True
    """Also find alternatives and explain why there is no cheaper plan, which takes longer than the plan itself."""
    in_place: bool = False
    """Plan without a new cluster."""
    rebuilds: bool = False
    """Reach the same releases on new machines. No option sets it: the programs of a system may leave no way in place."""
    ignore_unread: bool = False
    """Plan although some typed words were not understood."""
    unread_limits: tuple[UnreadLimit, ...] = ()
    """Those of the unread words that seem to be a limit, each with the option that would state it."""
    choices: tuple[TargetChoice, ...] = ()
    """The commands with which to go on from an unclear request. They are shown instead of steps."""

    @property
    def limits(self) -> Limits:
        return Limits(keep=self.keep, allow=self.allow, want=self.want, in_place=self.in_place, until=self.until)
