"""Puts the user's limits into words, as in "You asked for: SQL Server 2022; support until 1 January 2032."

It also says what they prevent. A barrier is a release that `--in-place` rules out. An update is a service pack or a minor release.
"""

from collections.abc import Iterator, Sequence

from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import KnownValues
from supportable.formatting.words import day_in_words, joined, printable
from supportable.names import name_of
from supportable.names.keys import label
from supportable.plan.model.option_values import AllowedValues
from supportable.plan.schedule.in_place import Barrier
from supportable.plan.schedule.limits import IGNORE_UNREAD, Limits
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.schedule.planned import Planned, UnclearRequest
from supportable.upgrades.releases import RELEASE_FIELD_OF, release_name, releases_for


def describe_limits(planned: Planned) -> Iterator[str]:
    """Yield a sentence with the limits, if there are any, and one for each ended target, the ignored words and each barrier."""
    nodes = planned.plan.deployment.node_views()
    if limits := [*_list_limits_on_programs(planned.limits), *_list_limits(planned.limits.without_programs(), nodes)]:
        yield printable(f"You asked for: {'; '.join(limits)}.")
    for target in planned.limit_effects.ended_targets:
        yield printable(f"{target.text} This plan therefore does not end on that release.")
    for server, runtime in planned.limit_effects.lacking_runtimes:
        yield printable(f"No step leads to {server}: it needs {runtime} or later, which these limits rule out.")
    if planned.ignored_words:
        yield f"This plan ignores {_quote_words(planned.ignored_words)}."
    in_the_way = planned.limit_effects.kept_in_the_way
    for release in dict.fromkeys(release for update, release in planned.limits.kept_updates.items() if update in in_the_way):
        present = ",".join(dict.fromkeys(str(node[release]) for node in nodes if release in node))
        option = f"--allow {release}={present}"
        yield f"A kept release gets no updates, which limits this plan. To allow them, use `{option}` instead of `--keep`."
    for barrier in planned.limit_effects.barriers:
        yield printable(_describe_barrier(barrier, nodes[0]))


def describe_unread_words(unclear: UnclearRequest, *, on_a_page: bool) -> str:
    """Say which words leave no steps, and how else to state them. Text `on_a_page` names no option of the command."""
    verb = "was" if len(unclear.unread_words) == 1 else "were"
    sentences = [f"{_quote_words(unclear.unread_words)} {verb} not understood, so no steps are given."]
    if on_a_page:
        return f'{sentences[0]} Use other words, or plan again with the option "Ignore the words that were not understood".'
    for limit in unclear.unread_limits:
        argument = "=".join(filter(None, (limit.field, limit.value)))
        sentences.append(printable(f"To state that limit, add `{limit.option} {argument}` to the command below."))
    if not unclear.unread_limits:
        sentences.append("State a limit with `--want`, `--keep` or `--in-place`, and nodes that differ in a file (`supportable init`).")
    if not unclear.choices:
        sentences.append(f"To plan without those words, use the option `{IGNORE_UNREAD}`.")
    return " ".join(sentences)


def _quote_words(quotes: Sequence[str]) -> str:
    return joined([f"`{printable(quote).replace('`', '')}`" for quote in quotes])


def _list_limits_on_programs(limits: Limits) -> Iterator[str]:
    """Yield the limits that have the name of a program in place of a field."""
    yield from (joined(list(map(str, names)), "or") for key, names in limits.want.items() if key not in FIELDS)
    yield from (f"only {joined(list(map(str, names)), 'or')}" for key, names in limits.allow.items() if key not in FIELDS)
    yield from (f"no change to {key}" for key in limits.keep if key not in FIELDS)


def _list_limits(limits: Limits, nodes: Sequence[KnownValues]) -> Iterator[str]:
    asked = {field: values[-1] for field, values in (*limits.allow.items(), *limits.want.items()) if values}
    target = {**nodes[0], **asked}
    yield from _name_targets(limits.want, target)
    yield from (f"only {name}" for name in _name_targets(limits.allow, target))
    for kept in limits.keep:
        # "RHEL 9.4", if its minor release stays too.
        updates = [update for update in limits.kept_updates if RELEASE_FIELD_OF.get(update) == kept and nodes[0].get(update)]
        field = updates[0] if updates else kept
        present = list(dict.fromkeys(node[field] for node in nodes if node.get(field, ABSENT) is not ABSENT))
        yield f"no change to {_name_values(field, present, nodes[0]) if present else label(field)}"
    if limits.in_place:
        yield "no new cluster or machine"
    if limits.until:
        yield f"support until {day_in_words(limits.until)}"


def _name_targets(option: AllowedValues, node: KnownValues) -> list[str]:
    # "RHEL 9.4" includes "RHEL 9", so a single release that is asked for with an update is not listed again.
    named_by_updates = {RELEASE_FIELD_OF.get(field) for field in option}
    return [_name_values(field, values, node) for field, values in option.items() if len(values) > 1 or field not in named_by_updates]


def _name_values(field: str, values: Sequence[Value | Absence], node: KnownValues) -> str:
    """Name the releases of a product by themselves, and any other values in brackets after their field."""
    names = [release_name(field, {**node, field: value}) or name_of(field, value) for value in values]
    is_product = field in MIGRATION_FIELDS or RELEASE_FIELD_OF.get(field) in node or releases_for(field, node) is not None
    return joined(names, "or") if is_product else f"{label(field)} ({joined(names, 'or')})"


def _describe_barrier(barrier: Barrier, node: KnownValues) -> str:
    release, procedure = _name_values(barrier.field, [barrier.release], node), barrier.procedure
    verdict = f"No procedure is known that leads to {release} in place."
    if procedure is None or not procedure.source.vendor:
        return verdict
    if procedure.not_in_place:
        verdict = f"The vendor rules out going to {release} in place."
    source = " ".join(filter(None, (procedure.source.name, procedure.source.address)))
    return f"{verdict} {procedure.how} Source: {source}"
