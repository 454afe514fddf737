"""What holds for the plan of every plain stack. Each law yields its violations in a `Run`."""

from stacks import DAY
from step_value_laws import VALUE_LAWS, list_work_on_nodes
from supportable.answer.evaluation.required_questions import fields_required
from supportable.facts.conditions import Always
from supportable.facts.dates import NO_DATE, add_days
from supportable.facts.field_names import (
    CLUSTER_SOFTWARE,
    HYPERVISOR,
    HYPERVISOR_VERSION,
    OS_MINOR_RELEASE,
    OS_RELEASE,
    TOPOLOGY,
    WORKLOAD_RELEASE,
)
from supportable.plan.search.want_pack import is_wish
from supportable.upgrades.catching_up import list_members
from supportable.upgrades.pairs import PairStatus
from supportable.upgrades.parts import Method
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later, release_of, releases_for
from supportable.upgrades.routes import view_after
from supportable.upgrades.upgrade_paths import may_skip_too_much

GAIN_DAYS = 90
ARCHITECTURE = "nodes.os.architecture"


def states_that_cannot_run(run):
    """No step leads to a pair that the vendor omits, or breaks a new rule other than a life cycle."""
    if run.is_unsafe:
        yield "no safe order is known"
    for step in run.steps:
        if step.pair is PairStatus.OMITTED:
            yield f"an omitted pair after {step.brief}"
        for rule, text in step.after.problems.items() if step.after else ():
            if rule not in run.before.problems and rule not in step.ended:
                yield f"after {step.brief}: {text}"


def idle_upgrades(run):
    """A major upgrade that can wait gains 90 days, with the steps after it. One that is due now has a reason."""
    for step in (step for step in run.steps if step.is_major):
        until = run.last.until if step.field == HYPERVISOR_VERSION else run.last.guests_until
        if step.by is None and run.before.status == "supported":
            yield f"a supported system gets: {step.brief}"
        elif (until or NO_DATE) < add_days(step.by or DAY, GAIN_DAYS):
            yield f"it ends on {until} despite {step.brief}"


def missed_targets(run):
    """A plan begins with the answer of `check`, leaves no problem, and reaches its targets or later ones."""
    if run.before != run.checked:
        yield "the plan begins with another answer"
    yield from (f"it leaves: {text}" for text in run.last.problems.values())
    reached = {field: value for step in run.steps for field, value in step.sets.items()}
    for due in run.due:
        if due.targets and not any(_is_reached(*target.facts[0], reached) for target in due.targets):
            yield f"check names {due.targets[0].release}"


def _is_reached(field, value, reached):
    return RELEASE_FIELD_OF.get(field) in reached or (field in reached and not is_later(field, reached[field], value))


def other_route_than_check(run):
    """The route that `check` recommends is the plan's: it stops at that release, by the same method, and extends first if time is short.

    Exempt is an update of a minor release, which a migration may overtake.
    """
    for due in (due for due in run.due if due.recommended and not due.fix):
        target, field = due.recommended, due.targets[0].fields[0]
        wanted = {name: value for name, value in target.facts if field in (name, RELEASE_FIELD_OF.get(name))}
        moves = [step for step in run.steps if not step.sets.keys().isdisjoint(wanted)]
        reaching = next((step for step in moves if _has_set(wanted, moves[: moves.index(step) + 1])), None)
        if reaching is None or any(step.by == reaching.by for step in moves[moves.index(reaching) + 1 :]):
            yield f"check recommends {target.names[field]}, and the plan does not stop there"
        elif reaching.builds != (target.method is Method.NEW_CLUSTER):
            yield f"check recommends {target.names[field]} by {target.method}, unlike: {reaching.brief}"
        if due.is_time_short and due.extension and "Arrange extended support first" not in run.text:
            yield f"only check says to extend {due.product} first"


def _has_set(wanted, steps):
    reached = {field: value for step in steps for field, value in step.sets.items()}
    return wanted.items() <= reached.items()


def objections_of_change(run):
    """`--change` does not object to a way in place that `check` names. It may ask for the installed update."""
    for change in run.changes:
        objects = change.effect in ("worse", "refused") or change.permission in ("forbidden", "doubtful")
        if objects and not change.target.further_work and "depends on the present service pack" not in change.headline:
            yield f"--change {change.target.release}: {change.headline}"


def ways_that_only_one_knows(run):
    """`check` states a way in place without a condition exactly where `--change` knows it."""
    for change in run.changes:
        if change.target.is_way_confirmed == (change.permission == "unknown"):
            yield f"--change {change.target.release} is {change.permission}, unlike in check"


def other_results_when_applied(run):
    """`--apply-to` writes a file that has the plan's last answer."""
    if run.applied != run.last:
        yield f"--apply-to gives {run.applied}"


def lost_ways_in_place(run):
    """If `check` has a way in place for all that is due, the first move of each product is in place, or has such an alternative."""
    if len(run.changes) < sum(bool(due.targets) for due in run.due):
        return
    for change in run.changes:
        field, _ = change.target.facts[0]
        moves = [done for phase in run.planned.advice.phases for done in (*phase.instead, *phase.steps) if done.step.field == field]
        if moves and not moves[0].in_place:
            yield f"no way in place to {change.target.release}"


def list_skips(planned):
    """No step in place skips a major release, unless its vendor allows that. A new installation upgrades nothing."""
    node = planned.plan.deployment.node_views()[0]
    for phase in planned.advice.phases or planned.advice.meanwhile:
        start = node
        for steps in (phase.instead, phase.steps):
            node = start
            for done in (done for done in steps if not done.only_cuts_over):
                field, value = done.step.field, done.step.values[0]
                reinstalls = done.procedure is not None and done.procedure.reinstalls
                is_checked = done.in_place and field in (WORKLOAD_RELEASE, OS_RELEASE) and not reinstalls
                if is_checked and may_skip_too_much(node, {field: value}, done.procedure):
                    yield f"in place from {node[field]} to {value}"
                node = view_after(node, {part.field: part.values[0] for part in (done.step, *done.along)})


def skipped_releases(run):
    return list_skips(run.planned)


def unnamed_minor_releases(run):
    """A step names the minor release that its result relies on."""
    for step in run.steps:
        if OS_MINOR_RELEASE in step.sets and f".{step.sets[OS_MINOR_RELEASE]}" not in step.words.title:
            yield f"no minor release in: {step.brief}"


def untested_fencing(run):
    """A new Pacemaker cluster is fenced before it takes over."""
    is_pacemaker = run.planned.plan.deployment.values.get(CLUSTER_SOFTWARE) == "pacemaker"
    if (
        is_pacemaker
        and "Build a new cluster" in run.text
        and "Before the cutover, fence" not in " ".join(step.words.how for step in run.steps)
    ):
        yield "no test of fencing"


def releases_of_other_products(run):
    """A step's release is one of the product on that step's nodes."""
    for _, name, field, _, after in list_work_on_nodes(run):
        product = releases_for(field, after)
        if product and release_of(product, after[field]) is None:
            yield f"{name} gets {product.name.format(release=after[field])}"


def needless_redesigns(run):
    """Without a wish for it, a step changes the hypervisor or the topology only if a rule requires that field, or rejects the product.

    A new release of the application may bring its own topology. No step in place changes the architecture.
    """
    asked = {*run.planned.limits.want, *run.planned.limits.allow}
    for done, name, field, before, after in list_work_on_nodes(run):
        if field in asked or before.get(field, after[field]) == after[field]:
            continue
        rules = [rule for rule in done.step.unmet_without if not is_wish(rule.clause)]
        is_redesign = field == done.step.field and field in (HYPERVISOR, TOPOLOGY)
        if is_redesign and not any(_objects_to(field, rule) for rule in rules):
            yield f"no rule requires {after[field]} for {name}"
        if field == ARCHITECTURE and done.in_place:
            yield f"{name} becomes {after[field]} in place"


def _objects_to(field, rule):
    rejects_product = isinstance(rule.clause.requires, Always) or (field == HYPERVISOR and rule.clause.life_cycle)
    of_product = {HYPERVISOR, HYPERVISOR_VERSION} if field == HYPERVISOR else {field}
    return rejects_product or not of_product.isdisjoint(fields_required(rule.clause, rule.pack))


def find_newest_release(members, field):
    """Return the name of the node with the latest version in a field, and its release without the update."""
    newest = next(iter(members))
    for name, member in members.items():
        if field in member and is_later(field, members[newest].get(field), member[field]):
            newest = name
    version, product = members[newest].get(field), releases_for(field, members[newest])
    release = release_of(product, version) if product else None
    return newest, release.value if release else version


def steps_for_finished_nodes(run):
    """A wish for the release that the newest node has, written without its update, gives that node no other, and is no obstacle."""
    planned = run.planned
    members = list_members(planned.advice.start)
    for wanted in {WORKLOAD_RELEASE, OS_RELEASE, HYPERVISOR_VERSION}.intersection(planned.limits.want if members else ()):
        newest, release = find_newest_release(members, wanted)
        if planned.limits.want[wanted] != (release,) or planned.limit_effects.ended_targets:
            continue
        replacing = (wanted, HYPERVISOR) if wanted == HYPERVISOR_VERSION else (wanted,)
        for done, name, field, _, after in list_work_on_nodes(run):
            if name == newest and field in replacing and not done.builds:
                yield f"{name} has {release} already, and gets {after[field]}"
        if planned.plan.conflict and all(is_wish(blocker.requirement.clause) for blocker in planned.plan.conflict):
            yield f"no plan leads to {release}, which {newest} has"


STEP_LAWS = (releases_of_other_products, needless_redesigns, steps_for_finished_nodes)
"""These read only `run.planned`, and hold for any start and any options."""

LAWS = (
    *STEP_LAWS,
    unnamed_minor_releases,
    untested_fencing,
    lost_ways_in_place,
    skipped_releases,
    states_that_cannot_run,
    idle_upgrades,
    missed_targets,
    other_route_than_check,
    objections_of_change,
    ways_that_only_one_knows,
    other_results_when_applied,
    *VALUE_LAWS,
)


def list_violations(run):
    return [text for law in LAWS for text in law(run)]
