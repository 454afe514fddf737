"""Finds a realistic number for the reply that an answer suggests, such as the 26 in "cumulative update: 26".

The number is a version or update that the product really has (`find_example_number`), or else a value that the vendors' rules allow
(`find_allowed_number`). `known` holds the system's values by field.
"""

from collections.abc import Sequence

from supportable.answer.evaluation.context import context_of
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.judgement import Judgement
from supportable.answer.problems.what_if import suppose_values
from supportable.facts.builds import builds_by_release
from supportable.facts.conditions import Is, Order
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import KnownValues
from supportable.facts.versions import version_key
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN
from supportable.policy.tables.defaults import is_one_for_each_node
from supportable.policy.tables.procedures import NumberedReleases
from supportable.policy.tables.release_dates import DatedRelease, dated_releases
from supportable.upgrades.releases import releases_for


def find_example_number(field: str, known: KnownValues, day: str) -> Value | None:
    """Return a value of a field that is current on a day; `None` if the packs list none for this system."""
    table = builds_by_release().get(str(known.get(WORKLOAD_RELEASE)))
    if table is not None and field in table.levels:
        levels = [table.level(field, build) for build in table.released_by(day)]
        return next((level for level in reversed(levels) if level is not None), None)
    if numbered_releases := releases_for(field, known):
        return _choose_release(numbered_releases, day)
    return _choose_dated_update(field, known, day)


def find_allowed_number(field: str, judgement: Judgement) -> Value | None:
    """Return the value that meets most rules on a field and breaks none; `None` if they name no such value."""
    context = context_of(judgement)
    undecided = [rule for rule in context.run(context.known) if rule.code == CODE_UNKNOWN]
    rules = [rule for rule in undecided if field in rule.tests]
    candidates = _list_values_in_rules(field, rules)
    if is_one_for_each_node(field):
        candidates.insert(0, max(len(context.known.nodes), 2))
    codes_of = context.make_runner([rule for rule in rules if rule.can_lower_status])
    rules_met: dict[Value, int] = {}
    for value in candidates:
        codes = list(codes_of(suppose_values(context.known, {field: value})))
        if CODE_FALSE not in codes:
            rules_met[value] = codes.count(CODE_TRUE)
    return max(rules_met, key=lambda value: rules_met[value], default=None)


def _list_values_in_rules(field: str, rules: Sequence[ClauseOutcome]) -> list[Value]:
    """Return the values that rules list or give as a minimum, the highest first. A maximum is no typical value."""
    # The bound of `below` is the first value that a rule no longer excludes. As a version, it may never have existed.
    minimums = ("at_least", "below") if FIELDS[field].kind == "integer" else ("at_least",)
    values: list[Value] = []
    for rule in rules:
        for test in rule.tests[field]:
            if isinstance(test, Is):
                values += [value for value in test.values if not isinstance(value, Absence)]
            elif isinstance(test, Order) and test.operator in minimums:
                values.append(test.bound)
    return sorted(dict.fromkeys(values), key=lambda value: version_key(str(value)) or (), reverse=True)


def _choose_release(numbered_releases: NumberedReleases, day: str) -> Value | None:
    """Return the newest release that is out. For hypervisor hosts, prefer the oldest one that is still supported."""
    released = [release for release in numbered_releases.releases if release.out <= day]
    if numbered_releases.hosts:
        # Of those in support, the vendors of the guests are most likely to list the oldest.
        current = {(dated.value, dated.out) for dated in dated_releases() if _is_current(dated, day)}
        for release in released:
            if (release.value, release.out) in current:
                return release.value
    return released[-1].value if released else None


def _choose_dated_update(field: str, known: KnownValues, day: str) -> int | None:
    """Return the first update that has not ended. Later ones may only be planned."""
    numbers: list[int] = []
    for dated in dated_releases():
        if known.get(dated.field) == dated.value and _is_current(dated, day):
            cell = dated.cells.get(field)
            if isinstance(cell, Is):
                numbers += [value for value in cell.values if isinstance(value, int)]
    return min(numbers, default=None)


def _is_current(release: DatedRelease, day: str) -> bool:
    """Return whether a release is out, and has reached none of its ends."""
    ends = [dates[-1].until for dates in release.ends.values() if dates]
    if release.out > day or not ends:
        return False
    return all(end is None or end >= day for end in ends)
