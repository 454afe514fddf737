"""Step 4: decides the status of one system, and gathers all that goes with it into a `Decision`.

The first two functions are the table of statuses: the first line that fits decides. A Pacemaker cluster on RHEL 9 is
"not-supported" by its known facts if it states that fencing is off, and "supported" with the defaults if it says nothing of it.
"""

from collections.abc import Collection, Sequence

from supportable.answer.answer import PolicyDataAge
from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.caveats import End, EndKind, HalfUpgraded
from supportable.answer.decision import Decision, Guess
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.life_cycle.general_fixes import with_general_fixes
from supportable.answer.life_cycle.hosts import mark_ends_of_hosts
from supportable.answer.life_cycle.machines import no_cluster_found
from supportable.answer.life_cycle.minor_fixes import add_update_fixes, assume_included_stream
from supportable.answer.life_cycle.open_ends import DoubtedRelease, list_doubted_releases
from supportable.answer.notes.data_age import find_data_age, join_data_ages
from supportable.answer.notes.hints import open_question
from supportable.answer.notes.unknown_edition import name_lifting_edition
from supportable.answer.parts import OpenQuestion, PassedCheck
from supportable.answer.problem import Problem, needs_action
from supportable.answer.problems.ended_extension import states_a_purchase
from supportable.answer.problems.lifted import bought_checks, postponed_checks, waived_checks
from supportable.answer.problems.order import problems_in_order
from supportable.answer.problems.what_if import suppose_values
from supportable.answer.programs.judged import DoubtfulProgram
from supportable.answer.stack_row import Layer, RowStatus, StackRow, with_program_rows
from supportable.answer.status import Status
from supportable.answer.steps.ended_rows import add_day_of_end
from supportable.answer.steps.evaluate import Evaluated
from supportable.answer.steps.open_points import list_assumptions, list_questions, list_unchecked_products
from supportable.answer.steps.qualifiers import choose_expiry, find_caveats, find_forbidden_elsewhere, find_lone_machine
from supportable.answer.steps.typed_words import list_unread_texts, list_vague_programs, review_typed_words
from supportable.facts.fact import UnclearInput
from supportable.facts.field_names import OS_RELEASE, ROLLING_UPGRADE, WORKLOAD_RELEASE
from supportable.facts.programs import Presence
from supportable.facts.terms import Term


def status_by_known_facts(evaluated: Evaluated) -> Status | None:
    """Return the status if no assumption can change it."""
    # A rule fails, and no extension is on sale that could lift it. One vendor is enough.
    if evaluated.ends_all_support:
        return Status.NOT_SUPPORTED
    if evaluated.certain:
        return Status.LIMITED

    # Part of the evidence was lost, and it could have shown any failure.
    if evaluated.lacks_evidence:
        return Status.OPEN

    # No pack knows the operating system, so no further fact would help.
    if evaluated.runs_unknown_system:
        return Status.NOT_COVERED

    # Support has ended, an extension is on sale, and nobody said whether it was bought.
    if evaluated.unless_bought:
        return Status.OPEN

    # A release is newer than the packs.
    if evaluated.newer:
        return Status.NOT_COVERED

    # Something that is never assumed is missing, such as the operating system or the cluster software.
    if evaluated.first_questions:
        return Status.OPEN
    return None


def decide_status(assessment: RuleEvaluation) -> Status:
    """Return the status: by the known facts if they decide, and otherwise with the defaults."""
    if status := status_by_known_facts(assessment.evaluated_with_programs):
        return status

    # No rule answers a required question, or affirms a main product. The absence of a rule does not mean support.
    if assessment.statuses.gaps or assessment.statuses.unchecked:
        return Status.NOT_COVERED

    # A rule or a required question waits for a fact that has no default.
    review = assessment.assumed.outcome_with_defaults
    if review is not None and review.needs_facts:
        return Status.OPEN

    # Some words gave no fact, and they may be the point of the question.
    if any(not phrase.values for phrase in assessment.stated.parsed_phrases):
        return Status.OPEN

    # The name of a program does not show whether it is in support.
    if any(program.is_undecided for program in assessment.programs):
        return Status.OPEN
    if any(not program.is_accepted for program in assessment.undated_programs):
        return Status.OPEN

    # Input that was only half read might break a rule.
    if assessment.doubts:
        return Status.OPEN

    return Status.SUPPORTED


def _is_supported_apart_from(software: Collection[str], assessment: RuleEvaluation, *, as_of: str) -> bool:
    """Return whether the system would be supported, and certain to get fixes, without this `software`, which no pack knows."""
    if not software or status_by_known_facts(assessment.evaluated_with_programs) or assessment.statuses.gaps:
        return False
    review = assessment.assumed.outcome_with_defaults
    if review is not None and review.needs_facts:
        return False
    names = [row.product for row in list_unchecked_products(assessment)]
    names += [phrase.typed for phrase in assessment.stated.parsed_phrases if not phrase.values]
    names += [doubt.record.typed for doubt in assessment.doubts]
    names += list_vague_programs(assessment)
    if any(name not in software for name in names):
        return False
    return not find_caveats(assessment, Status.SUPPORTED, problems=(), machine=None, as_of=as_of).may_lack_fixes


def decide(assessment: RuleEvaluation, *, as_of: str) -> Decision:
    """Return the decision with all that a fleet shows. For a single system, `make.complete_decision` adds the rest."""
    return with_terms(decide_by_rules(assessment, as_of=as_of), assessment.normalised.terms)


def with_terms(decision: Decision, terms: Sequence[Term]) -> Decision:
    """Complete a result of `decide_by_rules` with its system's terms, or with others that have the same outlines in the same order."""
    if not terms and not decision.bought_ends:
        return decision
    # Imported lazily for fast startup: most systems have no terms.
    from supportable.answer.terms.applying import apply_terms

    return apply_terms(decision, terms)


def decide_by_rules(assessment: RuleEvaluation, *, as_of: str, needs_rows: bool = True) -> Decision:
    """Return the decision without the last days of contracts, and without accepted risks.

    The decision has a row for each product. Without `needs_rows`, a system that is not supported and has an ended release gets only the
    rows of its programs, because the other rows would be the only reason to run the rules with defaults.
    """
    context, evaluated = assessment.context, assessment.evaluated
    status = decide_status(assessment)
    mentions = (*_list_doubtful_programs(assessment), *_judge_mentions(assessment, as_of=as_of), *_judge_possible(assessment, as_of))
    doubted_releases = _list_doubted_releases(assessment)
    release_doubts = [release.doubt for release in doubted_releases] + [mention.doubt for mention in mentions]
    release_doubts += _doubt_runtimes(assessment)
    if release_doubts and status is Status.SUPPORTED:
        status = Status.OPEN
    problems = _list_problems(assessment, as_of=as_of)
    lone_machine = None if release_doubts else find_lone_machine(assessment, status, problems)
    caveats = find_caveats(assessment, status, problems, lone_machine, as_of=as_of)

    # Evidence may only suggest the operating system, as the version of a package does.
    guess = _guess_os(assessment, as_of=as_of)
    fails_on_every_os = bool(problems) and not assessment.evaluated_with_programs.decisive
    if guess and fails_on_every_os:
        problems = _take_likely_fixes(problems, guess)

    questions = list_questions(assessment, status, caveats.editions, guess)
    caveats = caveats._replace(unfinished_upgrade=_find_half_upgraded(assessment, problems, questions))

    may_skip_rows = not needs_rows and status is Status.NOT_SUPPORTED
    skips_own_rows = may_skip_rows and any(failure.outcome.gives_end_date for failure in assessment.evaluated_with_programs.decisive)
    stack = _list_rows(() if skips_own_rows else assessment.statuses.stack, assessment, problems, mentions)
    for release in doubted_releases:
        stack = tuple(row._replace(status=RowStatus.OPEN, issuer="") if release.has_row(row) else row for row in stack)
    gaps = assessment.statuses.gaps if status is Status.NOT_COVERED else ()
    deadlines = () if needs_action(status, problems) else assessment.list_deadlines(as_of)
    waiver_ends = [end for end in assessment.end_dates_with_programs if end.kind is EndKind.WAIVER] if context.waived else []
    postponed = dict.fromkeys(postponed_checks(context, (end.postponed for end in waiver_ends if end.postponed)))

    # Good news may rest on updates that come with an edition that nobody stated.
    is_in_support = status is Status.SUPPORTED or lone_machine is not None
    assumed_updates = tuple(assume_included_stream(context, as_of=as_of)) if is_in_support else ()

    typed_words = review_typed_words(assessment, status)
    if release_doubts:
        typed_words = typed_words._replace(acceptable=())  # Accepting something would not lead to a verdict.
    # The maker of a component, such as a backup agent, does not support the system.
    supporting_issuers = {row.issuer for row in stack if row.layer is not Layer.COMPONENT}
    return Decision(
        status=status,
        as_of=as_of,
        # Who supports what.
        involved=assessment.involved,
        supporting=tuple(issuer for issuer in assessment.involved if issuer in supporting_issuers) if status is Status.SUPPORTED else (),
        stack=stack,
        machine=lone_machine,
        nodes=tuple(assessment.stated.nodes) if any(term.node for term in assessment.normalised.terms) else (),
        no_cluster_found=no_cluster_found(context.known) and not evaluated.lacks_evidence,
        # What is wrong, and what a purchase or a waiver has lifted.
        problems=tuple(name_lifting_edition(problem, caveats.editions) for problem in problems),
        forbidden_elsewhere=find_forbidden_elsewhere(assessment),
        passed_checks=(*bought_checks(assessment.evaluated_with_programs.failures), *_list_waived_checks(assessment), *postponed),
        # How long the status holds.
        ends=tuple(deadline.as_end() for deadline in deadlines),
        waiver_ends=tuple(end.as_end() for end in waiver_ends),
        expiry=choose_expiry(assessment, status, problems, lone_machine, as_of=as_of),
        covers=assessment.normalised.covers,
        bought_ends={} if skips_own_rows else _list_bought_ends(assessment, as_of),
        # What it depends on.
        assumed=list_assumptions(assessment, status, caveats.editions, assumed_updates),
        questions=questions,
        guesses=(guess,) if guess else (),
        caveats=caveats,
        policy_data=_find_data_age(assessment),
        # What no rule covers, and what was not read.
        gaps=tuple(gap.text for gap in gaps),
        unchecked=list_unchecked_products(assessment) if status is Status.NOT_COVERED else (),
        newer=evaluated.newer,
        missing_evidence=evaluated.missing_evidence,
        doubts=(*release_doubts, *(doubt.record for doubt in assessment.doubts)),
        typed_words=typed_words,
        is_otherwise_supported=not release_doubts and _is_supported_apart_from(typed_words.undated_software, assessment, as_of=as_of),
    )


def _list_bought_ends(assessment: RuleEvaluation, as_of: str) -> dict[End, End]:
    if not states_a_purchase(assessment.stated):
        return {}
    return {end.as_end(): end.as_end() for end in assessment.list_deadlines(as_of) if end.bought}


def _list_doubted_releases(assessment: RuleEvaluation) -> tuple[DoubtedRelease, ...]:
    """Return the releases of packs that may have ended. For a distribution's package, the vendor's dates do not count."""
    doubted: list[DoubtedRelease] = []
    for part in (assessment, *(program.assessment for program in assessment.ruled_programs)):
        known = part.context.known.without([WORKLOAD_RELEASE]) if part.normalised.main_package else part.context.known
        doubted += list_doubted_releases(known, part.context.as_of)
    return tuple(dict.fromkeys(doubted))


def _list_doubtful_programs(assessment: RuleEvaluation) -> tuple[DoubtfulProgram, ...]:
    if not assessment.sorted_programs.doubtful:
        return ()
    # Imported lazily for fast startup: most names say which date counts.
    from supportable.answer.programs.dated import list_doubtful_programs

    return tuple(list_doubtful_programs(assessment.sorted_programs.doubtful, assessment.stated))


def _doubt_runtimes(assessment: RuleEvaluation) -> tuple[UnclearInput, ...]:
    servers = (*assessment.sorted_programs.dated, *assessment.sorted_programs.doubtful)
    if not servers:
        return ()
    # Imported lazily for fast startup: most systems have only products with rules.
    from supportable.answer.programs.runtimes import doubt_runtimes

    return doubt_runtimes(servers, assessment.stated.with_programs(assessment.normalised.programs))


def _judge_mentions(assessment: RuleEvaluation, *, as_of: str) -> tuple[DoubtfulProgram, ...]:
    """Return the releases that the input only mentions, and that matter. Releases in unread text count, even if it was accepted."""
    normalised = assessment.normalised
    mentioned = [program for program in normalised.programs if program.presence is Presence.MENTIONED]
    # `Shop on Tomcat 8.5` is a program without dates.
    undated = [
        (program.full_name, program.source) for program in assessment.sorted_programs.undated if program.presence is Presence.RUNNING
    ]
    texts_with_digits = [(text, source) for text, source in (*list_unread_texts(normalised), *undated) if any(map(str.isdigit, text))]
    if not mentioned and not texts_with_digits:
        return ()
    # Imported lazily for fast startup: most input mentions no release.
    from supportable.answer.programs.mentions import find_mentions, judge_mentions

    return tuple(judge_mentions([*mentioned, *find_mentions(texts_with_digits)], assessment, as_of=as_of))


def _judge_possible(assessment: RuleEvaluation, as_of: str) -> tuple[DoubtfulProgram, ...]:
    entries = [program for program in assessment.sorted_programs.undated if program.presence is Presence.INSTALLED]
    if not entries:
        return ()
    # Imported lazily for fast startup: most input has no list of installed software.
    from supportable.answer.programs.possible import judge_possible

    return tuple(judge_possible(entries, assessment, as_of=as_of))


def _list_rows(
    own_rows: Sequence[StackRow], assessment: RuleEvaluation, problems: Sequence[Problem], mentions: Sequence[DoubtfulProgram]
) -> tuple[StackRow, ...]:
    """Return the rows of the system's own products and of all programs, each with the day on which its support ended."""
    own_problems = [problem for problem in problems if not problem.application]
    rows = [add_day_of_end(row, own_problems, assessment) for row in own_rows]
    program_rows = [program.row for program in assessment.dated_programs]
    rows = [row for row in rows if not _repeats_program(row, [*program_rows, *(mention.row for mention in mentions)])]
    if assessment.normalised.main_package:
        main = program_rows.pop(0)._replace(program=None)
        rows = [_choose_main_row(row, main) if row.layer is Layer.APPLICATION else row for row in rows]
    for program in assessment.ruled_programs:
        # Imported lazily for fast startup: most systems have no further program.
        from supportable.products.catalogue import find_hidden_release

        its_problems = [problem for problem in problems if problem.application == program.name]
        its_row = add_day_of_end(program.row, its_problems, program.assessment)
        if program.name == find_hidden_release(assessment.stated.values.get(WORKLOAD_RELEASE)):
            # A user's pack has taken the name of the main application, and this is its vendor's date.
            rows = [_choose_main_row(row, its_row._replace(program=None)) if row.layer is Layer.APPLICATION else row for row in rows]
        else:
            program_rows.append(its_row)
    program_rows += [program.row for program in assessment.undated_programs]
    return with_program_rows(rows, [*program_rows, *(mention.row for mention in mentions)])


def _repeats_program(row: StackRow, program_rows: Sequence[StackRow]) -> bool:
    """Return whether a row is that of a component which no rule is about, and whose product is listed as a program: `Zabbix agent`."""
    if not program_rows or row.layer is not Layer.COMPONENT or row.status is not RowStatus.NOT_CHECKED:
        return False
    from supportable.products.catalogue import find_listed_product, find_listed_program

    product = find_listed_product(row.product)
    releases = (find_listed_program(other.program) for other in program_rows if other.program)
    return product is not None and any(release and release.product == product for release in releases)


def _choose_main_row(by_rules: StackRow, by_package: StackRow) -> StackRow:
    """Merge the two rows of a main application that is dated apart from its rules. A rule that fails or waits still shows."""
    if by_rules.status in (RowStatus.SUPPORTED, RowStatus.NOT_CHECKED) or by_package.status is RowStatus.NOT_SUPPORTED:
        return by_package._replace(clauses=(*by_package.clauses, *by_rules.clauses))
    row = by_rules._replace(next_end=by_package.next_end, dates_page=by_package.dates_page)
    return row._replace(vendor=by_package.vendor, until=by_rules.until and by_package.until)


def _list_waived_checks(assessment: RuleEvaluation) -> tuple[PassedCheck, ...]:
    checks = list(waived_checks(assessment.context, assessment.evaluated.strict))
    for program in assessment.ruled_programs:
        own_rules = [outcome for outcome in program.assessment.evaluated.strict if outcome.clause.id in program.row.clauses]
        checks += waived_checks(program.assessment.context, own_rules)
    return tuple(dict.fromkeys(checks))


def _find_data_age(assessment: RuleEvaluation) -> PolicyDataAge:
    age = find_data_age(assessment.context, assessment.evaluated.strict)
    for ruled_program in assessment.ruled_programs:
        program_assessment = ruled_program.assessment
        age = join_data_ages(age, find_data_age(program_assessment.context, program_assessment.evaluated.strict))
    program_ends = [(program.product, program.end) for program in assessment.dated_programs]
    program_ends += [(dating.release.product, dating.support.end) for dating in assessment.sorted_programs.doubtful if dating.support.end]
    for product, end in program_ends:
        # Imported lazily for fast startup: most systems have no such program.
        from supportable.answer.programs.dated import find_program_data_age

        age = join_data_ages(age, find_program_data_age(product, end))
    return age


def _list_problems(assessment: RuleEvaluation, *, as_of: str) -> tuple[Problem, ...]:
    """Return the problems of all applications and of what they run on, first those that decide the status."""
    problems = list(_list_own_problems(assessment, as_of=as_of))
    if not assessment.programs:
        return tuple(problems)
    for program in assessment.ruled_programs:
        problems += program.claim_problems(_list_own_problems(program.assessment, as_of=as_of))
    for dated in assessment.dated_programs:
        problems += dated.list_problems()
    decisive = {failure.outcome.clause.id for failure in assessment.evaluated_with_programs.decisive}
    # Keep the order of `problems_in_order`: certain problems by status, those that a purchase may lift, and those that decide nothing.
    problems.sort(key=lambda problem: (problem.clause not in decisive, bool(problem.unless), problem.status != Status.NOT_SUPPORTED))
    return tuple(problems)


def _list_own_problems(assessment: RuleEvaluation, *, as_of: str) -> tuple[Problem, ...]:
    """Return the failures, without those of programs, in words and with their fixes. The worst comes first."""
    if as_of in assessment.own_problems:
        return assessment.own_problems[as_of]
    context, failures = assessment.context, assessment.failures
    problems = problems_in_order(failures, Evaluator(assessment.stated, context.cache))
    problems = mark_ends_of_hosts(problems, failures, context.known)
    mixed_cluster = assessment.stated if assessment.normalised.kinds else None
    strict_outcomes = assessment.evaluated.strict
    problems = with_general_fixes(problems, failures, context, strict_outcomes=strict_outcomes, mixed=mixed_cluster, as_of=as_of)
    if mixed_cluster is not None and problems:
        # Imported lazily for fast startup: most clusters have nodes that are alike.
        from supportable.answer.mixed.fixes import with_alternative_fixes

        problems = with_alternative_fixes(problems, failures, mixed_cluster)
    assessment.own_problems[as_of] = add_update_fixes(_add_other_packages(problems, assessment), context, as_of=as_of)
    return assessment.own_problems[as_of]


def _add_other_packages(problems: tuple[Problem, ...], assessment: RuleEvaluation) -> tuple[Problem, ...]:
    """Add to each problem about the end of the main application what holds for the distribution's package of it."""
    ended_rules = [failure.outcome for failure in assessment.evaluated.ended]
    ended_clauses = {rule.clause.id for rule in ended_rules if release_field(rule) == WORKLOAD_RELEASE}
    if not ended_clauses:
        return problems
    # Imported lazily for fast startup: most applications are in support.
    from supportable.answer.programs.main_package import add_other_package

    stated, as_of = assessment.stated, assessment.context.as_of
    return tuple(add_other_package(problem, stated, as_of) if problem.clause in ended_clauses else problem for problem in problems)


def _find_half_upgraded(assessment: RuleEvaluation, problems: Sequence[Problem], questions: Sequence[OpenQuestion]) -> HalfUpgraded | None:
    """Return the rolling upgrade that was stated or for which the status waits, or else one that stops the cluster."""
    is_awaited = any(question.fields == (ROLLING_UPGRADE,) and not question.is_disputed for question in questions)
    may_be_upgrading = ROLLING_UPGRADE in assessment.stated.values or bool(assessment.normalised.kinds)
    is_worth_describing = is_awaited or (may_be_upgrading and not problems)
    if not is_worth_describing:
        return None
    # Imported lazily for fast startup: few clusters are being upgraded.
    from supportable.answer.steps.half_upgraded import find_half_upgraded, find_stopped_upgrade, suppose_upgrade

    if not is_awaited:
        return find_half_upgraded(assessment) or find_stopped_upgrade(assessment.stated)
    during_upgrade = suppose_upgrade(assessment)
    upgrade = find_half_upgraded(during_upgrade)
    if upgrade is None or not upgrade.lags:
        return upgrade
    if not problems and decide_status(during_upgrade) is Status.SUPPORTED:
        return upgrade._replace(rows_meanwhile=during_upgrade.statuses.stack)
    return upgrade


def _take_likely_fixes(problems: tuple[Problem, ...], guess: Guess) -> tuple[Problem, ...]:
    """Return the problems in the wording of the likely operating system's vendor, because that vendor's fixes fit."""
    # An end of support would rest on the guess alone, and is left out.
    setting_problems = [problem for problem in guess.then.problems if not problem.last_day and not problem.unless]
    return tuple(setting_problems) or problems


def _guess_os(assessment: RuleEvaluation, *, as_of: str) -> Guess | None:
    """Return the operating system that the evidence suggests, as a question, with the decision that a yes would bring."""
    if not assessment.evaluated.asks_for_os:
        return None
    # Imported lazily for fast startup: most input names its system.
    from supportable.answer.notes.likely_system import guess_os_facts, system_name

    likely_values = guess_os_facts(assessment.stated)
    if likely_values is None:
        return None
    context, name = assessment.context, system_name(likely_values)
    text = f"Do the nodes run {name}, for which the cluster software was built?"
    question = open_question(text, (OS_RELEASE,), context.known, read_by=context.read_by)
    other_values = tuple((field, value) for field, value in likely_values.items() if field != OS_RELEASE)
    question = question._replace(suggested=str(likely_values[OS_RELEASE]), suggested_with=other_values)

    with_likely_os = suppose_values(assessment.stated, likely_values)
    decision = decide(assess(with_likely_os, assessment.normalised.context_for), as_of=as_of)
    return Guess(question, decision, name)
