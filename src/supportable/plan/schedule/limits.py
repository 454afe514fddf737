"""The limits that a user sets for a plan."""

from typing import NamedTuple

from supportable.facts.builds import VERSION
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import KnownValues
from supportable.plan.model.option_values import AllowedValues
from supportable.upgrades.releases import RELEASE_FIELD_OF, includes_version

WANT = "--want"
IGNORE_UNREAD = "--ignore-unread"
ANY_FIELD = "FIELD"
"""Stands for the field of something that must stay, if the words name none."""


class UnreadLimit(NamedTuple):
    """A limit in words that was not applied, and the option that states it, with its field and value if it has them."""

    words: str
    option: str
    field: str = ""
    value: str = ""


class TargetChoice(NamedTuple):
    """One meaning of an unclear request, and the command that plans for it."""

    meaning: str
    command: str

    @property
    def sentence(self) -> str:
        return f"{self.meaning}: `{self.command}`"


class Limits(NamedTuple):
    """The values of `--keep`, `--allow`, `--want`, `--in-place` and `--until`. A limit on a program has its product in place of a field."""

    keep: tuple[str, ...] = ()
    allow: AllowedValues = {}  # noqa: RUF012 - never changed
    want: AllowedValues = {}  # noqa: RUF012 - as above
    in_place: bool = False
    until: str = ""

    @property
    def fields_by_option(self) -> dict[str, str]:
        """The limited fields, by options such as `--keep workload.release`."""
        options = {"--keep": self.keep, WANT: self.want, "--allow": self.allow}
        return {f"{option} {field}": field for option, fields in options.items() for field in fields}

    @property
    def kept_updates(self) -> dict[str, str]:
        """Each update field, such as a service pack, that stays because its release is kept, with that release. An option overrides it."""
        limited = self.fields_by_option.values()
        updates = {**RELEASE_FIELD_OF, VERSION: WORKLOAD_RELEASE}
        return {update: release for update, release in updates.items() if release in self.keep and update not in limited}

    def without_programs(self) -> Limits:
        """Return the limits on the main application and what it runs on."""
        allow, want = ({key: values for key, values in limit.items() if key in FIELDS} for limit in (self.allow, self.want))
        return self._replace(keep=tuple(key for key in self.keep if key in FIELDS), allow=allow, want=want)

    def cover(self, unread: UnreadLimit) -> bool:
        """Return whether an option already limits what some words are about."""
        return unread.field in self.fields_by_option.values() if unread.field else bool(self.until)

    def permit(self, change: KnownValues) -> bool:
        """Return whether a plan may end on these new values."""
        for field, value in change.items():
            if field in self.keep or not admits(self.allow, field, value) or not admits(self.want, field, value):
                return False
        return True


def admits(limit: AllowedValues, field: str, value: Value | Absence) -> bool:
    """Return whether `--allow` or `--want` names a value or its release, or does not limit the field."""
    return any(includes_version(field, limit_value, value) for limit_value in limit.get(field, (value,)))


NO_LIMITS = Limits()
