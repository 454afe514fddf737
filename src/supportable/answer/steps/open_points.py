"""Part of step 4: lists the assumptions and questions that could still change the status, and the products that no rule covers.

`editions` are editions with extended support that the nodes may run. One that `lifts` a failed rule is worth a question.
"""

from collections.abc import Iterator, Sequence

from supportable.answer.assessment import RuleEvaluation
from supportable.answer.caveats import PossibleEdition
from supportable.answer.coverage.products import StackProduct
from supportable.answer.decision import Guess
from supportable.answer.life_cycle.machines import no_cluster_found
from supportable.answer.notes.hints import open_question
from supportable.answer.notes.ranking import QUESTIONS_MAX, purchases_to_ask, ranked_questions
from supportable.answer.parts import Assumption, OpenQuestion
from supportable.answer.problems.sentences import names_of, question_of
from supportable.answer.stack_row import StackRow
from supportable.answer.status import NOT_COVERED, NOT_SUPPORTED, Status
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, Known, SourceKind, UnclearInput
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODES, OS_EDITION, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.programs import Presence
from supportable.facts.single_server import implies_cluster, is_single_server
from supportable.formatting.words import day_in_words
from supportable.names import name_of
from supportable.policy.tables.release_dates import dated_releases

_NO_CLUSTER = Assumption(
    text="the machine is not in a failover cluster (its package list has no known cluster software)",
    fields=(CLUSTER_SOFTWARE,),
    value=ABSENT,
    ask=False,
    why="Cluster software that was installed without a package would not be found.",
)
_VALIDATED_ON = "cluster.validated_on"


def list_assumptions(
    assessment: RuleEvaluation, status: Status, editions: Sequence[PossibleEdition], updates: Sequence[Assumption] = ()
) -> tuple[Assumption, ...]:
    """Return the assumptions, first those about evidence that is old or missing. `updates` are those about update streams."""
    if status == NOT_SUPPORTED:
        return ()
    assumptions = [
        *assume_lines_are_right(assessment.stated),
        *assume_later_validation(assessment.context.known),
        *assessment.normalised.filled.assumed,
        *updates,
    ]
    if assessment.takes_defaults:
        assumptions += _list_beside_programs(assessment)
    if any(edition.lifts for edition in editions):
        # The edition is asked for instead.
        assumptions = [assumption for assumption in assumptions if assumption.fields != (OS_EDITION,)]
    if no_cluster_found(assessment.context.known):
        of_the_machine = [assumption for assumption in assumptions if not any(map(implies_cluster, assumption.fields))]
        return (_NO_CLUSTER, *(assumption for assumption in of_the_machine if assumption.fields != (NODES,)))
    return tuple(assumptions)


def _list_beside_programs(assessment: RuleEvaluation) -> Iterator[Assumption]:
    """Yield the assumptions. A system with MongoDB does run a database, and a single server's programs say what it runs."""
    for assumption in assessment.assumptions:
        if assumption.fields == (WORKLOAD_PRODUCT,) and any(one.program.presence is Presence.RUNNING for one in assessment.programs):
            yield assumption._replace(text="it runs no further application", ask=not is_single_server(assessment.stated))
        else:
            yield assumption


def list_questions(
    assessment: RuleEvaluation, status: Status, editions: Sequence[PossibleEdition], guess: Guess | None
) -> tuple[OpenQuestion, ...]:
    """Return the questions, the most useful first, and last those about nodes without evidence."""
    known, evaluated = assessment.context.known, assessment.evaluated_with_programs
    if status == NOT_SUPPORTED or (evaluated.newer and status == NOT_COVERED):
        # No further fact can bring another verdict.
        return ()
    first_few = _put_edition_first(_list_most_useful(assessment, guess), editions, known)[:QUESTIONS_MAX]
    # A release that is newer than the packs was stated, so it is not asked for again.
    newer_fields = {release.field for release in evaluated.newer}
    questions = tuple(question for question in first_few if newer_fields.isdisjoint(question.fields))
    if not no_cluster_found(known):
        return questions
    of_the_machine = tuple(question for question in questions if not implies_cluster(question.fields[0]))
    purchases = purchases_to_ask(evaluated.unless_bought, known)
    return of_the_machine or tuple(open_question(question_of(field), (field,), known) for field in purchases)


def _list_most_useful(assessment: RuleEvaluation, guess: Guess | None) -> list[OpenQuestion]:
    """Return the most useful questions, followed by those about nodes without evidence, within the limit of `QUESTIONS_MAX`."""
    if assessment.takes_defaults:
        questions = _put_doubts_first(_ask_for_facts(assessment), assessment)
    else:
        context = assessment.context
        questions = []
        for identity in assessment.evaluated.first_questions:
            questions.append(open_question(identity.question, (identity.field,), context.known, read_by=context.read_by))
        if guess is not None:
            questions[0] = guess.question
    about_missing_nodes = assessment.normalised.filled.questions
    room = QUESTIONS_MAX - len(about_missing_nodes)
    return [*questions[:room], *about_missing_nodes]


def _put_edition_first(questions: list[OpenQuestion], editions: Sequence[PossibleEdition], known: Deployment) -> list[OpenQuestion]:
    """Ask first for the last of the editions that would lift the failure, in place of any other question on the edition."""
    lifting_editions = [edition for edition in editions if edition.lifts]
    if not lifting_editions:
        return questions
    others = [question for question in questions if OS_EDITION not in question.fields]
    return [open_question(f"Is it {lifting_editions[-1].name}?", (OS_EDITION,), known), *others]


def _put_doubts_first(questions: Sequence[OpenQuestion], assessment: RuleEvaluation) -> list[OpenQuestion]:
    """Return the questions with one for each doubt, in place of the others about its fields.

    A doubt comes from words that were only half read, such as "fencing is planned".
    """
    doubt_questions = []
    asked_fields: set[str] = set()
    for record, _ in assessment.doubts:
        if record.is_unread_list:
            continue  # No reply would settle it.
        # No statement about all nodes settles words about one of them.
        is_about_one_node = bool(record.possible_values) and record.item is not None
        if record.field not in asked_fields and not is_about_one_node:
            doubt_questions.append(_ask_about(record, assessment))
            asked_fields.update(record.fields)
    return [*doubt_questions, *(question for question in questions if asked_fields.isdisjoint(question.fields))]


def _ask_about(record: UnclearInput, assessment: RuleEvaluation) -> OpenQuestion:
    """Return the question for a doubt. The suggested reply is "yes", or else the value that was read."""
    field, context = record.field, assessment.context
    question = open_question(question_of(field), (field,), context.known, read_by=context.read_by)
    if field != NODES and FIELDS[field].kind == "boolean":
        return question._replace(suggested="yes")
    value = context.known.node_views()[0].get(field)
    return question._replace(suggested=value) if isinstance(value, str) else question


def _ask_for_facts(assessment: RuleEvaluation) -> list[OpenQuestion]:
    evaluated, review = assessment.evaluated_with_programs, assessment.assumed.outcome_with_defaults
    assert review is not None
    questions = ranked_questions(
        assessment.context,
        review.with_defaults,
        lacking=review.completeness.missing_fields,
        waiting=review.waiting,
        assumed=tuple(_list_beside_programs(assessment)),
        unless_bought=evaluated.unless_bought,
    )
    return [question for question in questions if evaluated.unknown_product_fields.isdisjoint(question.fields)]


def list_unchecked_products(assessment: RuleEvaluation) -> tuple[StackRow, ...]:
    """Return the main products that no rule affirms, unless a gap already names them."""
    products = [product for product in assessment.statuses.unchecked if _needs_its_own_question(product, assessment)]
    return tuple(StackRow(product.layer, product.name, product.vendor) for product in products)


def _needs_its_own_question(product: StackProduct, assessment: RuleEvaluation) -> bool:
    if not product.values:
        # No pack knows its name, so no other question is about it.
        return True
    if assessment.evaluated.runs_unknown_system:
        # No rule can affirm what runs on such a system, so the system is the point.
        return False
    review = assessment.assumed.outcome_with_defaults
    return review is None or review.completeness.gap_fields.isdisjoint(product.fields)


def assume_lines_are_right(deployment: Deployment) -> tuple[Assumption, ...]:
    """Return one condition for the releases that only a line such as `OS: RHEL 9` states, if there are any."""
    facts = [(WORKLOAD_RELEASE, deployment.fact(WORKLOAD_RELEASE)), *((OS_RELEASE, node.fact(OS_RELEASE)) for node in deployment.nodes)]
    names = {}
    for field, fact in facts:
        if isinstance(fact, Known) and {source.kind for source in fact.sources} == {SourceKind.LABELLED_LINE}:
            names[field] = f"{name_of(field, fact.value)} ({fact.sources[0]._replace(place=None)})"
    if not names:
        return ()
    text = f"it is {' on '.join(names.values())}"
    why = "A line in words says so, and no output shows it."
    return (Assumption(text=text, fields=tuple(names), value=None, ask=True, why=why, condition=text, is_from_line=True),)


def assume_later_validation(known: Deployment) -> list[Assumption]:
    """Return the condition that the cluster was validated again, if its last known run is older than the operating system."""
    day = known.values.get(_VALIDATED_ON)
    if not isinstance(day, str):
        return []
    for os_release in dict.fromkeys(node.values[OS_RELEASE] for node in known.nodes if OS_RELEASE in node.values):
        entries = [release for release in dated_releases() if (release.field, release.value) == (OS_RELEASE, os_release)]
        first_days = [release.out for release in entries if release.out]
        if first_days and day < min(first_days):
            name = names_of(OS_RELEASE, [os_release])[0]
            text = f"the cluster has passed a validation on {name} (the last known one is of {day_in_words(day)})"
            return [Assumption(text, (_VALIDATED_ON,), None, ask=True, why=f"{name} was released later.", condition=text)]
    return []
