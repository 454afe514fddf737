"""No step goes backwards, or to a value that does not exist. Each law yields its violations in a `Run`.

The laws cover the steps of a plan, the changes that come with them, and the alternatives in place.
"""

from supportable.answer.life_cycle.minor_fixes import find_newest_minors
from supportable.facts.builds import CUMULATIVE_UPDATE, builds_by_release
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import OS_MINOR_RELEASE, OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS, TOPICS, family_of
from supportable.facts.short_term import short_term_releases
from supportable.policy.tables.products import minor_releases
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later, release_of, releases_for
from supportable.upgrades.routes import view_after


def _list_changes(run):
    """Yield each field that a step sets on a node, with that node's facts before and after the step."""
    return ((field, before, after) for _, _, field, before, after in list_work_on_nodes(run))


def list_work_on_nodes(run):
    """Yield each step with the name of each of its nodes, each field that it sets, and that node's facts before and after it."""
    advice = run.planned.advice
    deployment = run.planned.plan.deployment
    nodes = dict(zip([node.name for node in deployment.nodes] or [""], deployment.node_views(), strict=True))
    for phase in advice.phases or advice.meanwhile:
        start = nodes
        for steps in (phase.instead, phase.steps):
            nodes = dict(start)
            for done in (done for done in steps if not done.only_cuts_over):
                change = {part.field: part.values[0] for part in (done.step, *done.along)}
                # A step without nodes is about all of them.
                for name in [name for name in done.nodes if name in nodes] or list(nodes):
                    before, nodes[name] = nodes[name], view_after(nodes[name], change)
                    yield from ((done, name, field, before, {**nodes[name], **change}) for field in change)


def steps_backwards(run):
    """No node gets an earlier release, update or version than it has by then.

    Exempt: a number that starts again with another release or product, and "none", which ends the use of something.
    """
    for field, before, after in _list_changes(run):
        old, new = before.get(field, ABSENT), after[field]
        if ABSENT in (old, new) or not _is_release(field):
            continue
        if not _starts_again(field, before, after) and is_later(field, new, old):
            yield f"{field} goes back from {old} to {new}"


def _is_release(field):
    # A topic may hold a release as a number, as that of Azure Local does.
    is_topic = field in TOPICS and field.endswith("-release")
    return field in (WORKLOAD_RELEASE, OS_RELEASE, *RELEASE_FIELD_OF) or FIELDS[field].kind == "version" or is_topic


def _starts_again(field, before, after):
    if field in RELEASE_FIELD_OF:
        return before.get(RELEASE_FIELD_OF[field]) != after.get(RELEASE_FIELD_OF[field])
    return releases_for(field, before) != releases_for(field, after)


def values_that_do_not_exist(run):
    """Each release and update in a step is one that a pack lists, and is out on the day of the plan.

    Exempt: service packs, and the versions of a product whose releases no pack lists. Plans take these only from a rule.
    """
    for field, _, after in _list_changes(run):
        if after[field] is not ABSENT and not _exists(field, after, run.planned):
            yield f"there is no {field} {after[field]}"


def _exists(field, node, planned):
    value = node[field]
    if listed := releases_for(field, node):
        release = release_of(listed, value)
        return release is not None and release.out <= planned.basis.as_of
    if field == OS_MINOR_RELEASE and (minors := minor_releases(family_of(node[OS_RELEASE]))):
        return value <= find_newest_minors(minors, as_of=planned.basis.as_of).get(node[OS_RELEASE], value)
    if field == CUMULATIVE_UPDATE and (builds := builds_by_release().get(node[WORKLOAD_RELEASE])):
        return value <= (builds.first_with_newest(field).named_level(field) or 0)
    if FIELDS[field].kind == "name":
        return value in FIELDS[field].values and planned.basis.model.release_dates.get(field, {}).get(value, "") <= planned.basis.as_of
    return True


def values_without_a_rule(run):
    """A step gives a topic no number about which the result must ask the vendor."""
    for field, _, after in _list_changes(run):
        if field in TOPICS and FIELDS[field].kind == "integer" and after[field] is not ABSENT:
            questions = run.planned.advice.last.not_covered
            if any(FIELDS[field].meaning in question for question in questions):
                yield f"no rule applies to {field} {after[field]}"


def needless_short_term_releases(run):
    """Neither `check` nor a plan ends on a short-term release. It is a stop only after another, and only Canonical has no other way."""
    for field, before, after in _list_changes(run):
        short_term = short_term_releases(field)
        is_required = before.get(field) in short_term and family_of(after[field], field) == "ubuntu"
        if after[field] in short_term and not is_required:
            yield f"from {before.get(field)} to the short-term {after[field]}"
    reached = {field: value for step in run.steps for field, value in step.sets.items()}
    named = [fact for due in run.due for target in due.targets for fact in target.facts]
    for field, value in (*reached.items(), *named):
        if value in short_term_releases(field):
            yield f"the short-term {value} is a target"


VALUE_LAWS = (steps_backwards, values_that_do_not_exist, values_without_a_rule, needless_short_term_releases)
