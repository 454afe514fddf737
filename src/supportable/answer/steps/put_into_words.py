"""Step 5: builds the `Answer` that people read from a `Decision`. It runs no rule, and is the last step."""

from typing import NamedTuple

from supportable.answer.answer import Answer, Certainty, ListRemarks, Outlook, Remarks
from supportable.answer.caveats import EndKind
from supportable.answer.decision import Decision
from supportable.answer.output import notes
from supportable.answer.output.fault_words import describe_faults, warn_of_faults
from supportable.answer.output.headline import UNSIGNED, Headline, word_questions, write_headline
from supportable.answer.output.next_step_words import add_route_to_fix
from supportable.answer.output.partial_words import UNDECIDED, describe_apart_from_end
from supportable.answer.output.problem_order import order_problems
from supportable.answer.output.unchecked_words import name_unchecked
from supportable.answer.parts import ApartFromEnd, AskedDemand, EndPage, InHeadline, Rule
from supportable.answer.stack_row import Layer, RowStatus
from supportable.answer.status import PROCESS, VERDICT, ReplyKind


class ReplyFrame(NamedTuple):
    """What the reply to a question shows around its decision. The fields without a description are copied to the `Answer`."""

    headline: str = ""
    """The headline of a reply that is no verdict on a whole system."""
    opening: str = ""
    """Words before the decision's own headline."""
    notes: tuple[str, ...] = ()
    kind: ReplyKind = VERDICT
    passages: tuple[Rule, ...] = ()
    more_rules: tuple[Rule, ...] = ()
    asked_about: str | None = None
    only_rule: str | None = None
    demand: AskedDemand | None = None
    continues_opening: bool = False
    """Whether the headline continues the sentence of the `opening`."""
    searched_words: tuple[str, ...] = ()
    """The unread clauses that only the long answer quotes."""
    ask_without: str = ""
    skipped_words: tuple[str, ...] = ()
    """Single words that gave no fact, and do not prevent a "supported"."""
    command_notes: tuple[str, ...] = ()
    is_question: bool = False
    """Whether the text asks something, and does not only describe a system."""
    is_only_described: bool = False
    """Whether no sentence even begins like a question. "can i upgrade in place" has no question mark."""


NO_FRAME = ReplyFrame()


def put_into_words(decision: Decision, frame: ReplyFrame = NO_FRAME) -> Answer:
    """Return the answer for a decision."""
    decision = order_problems(decision)
    headline = _choose_headline(decision, frame)
    text = headline.text[0].lower() + headline.text[1:] if frame.continues_opening else headline.text
    details = decision.details
    findings = [add_route_to_fix(problem, decision.next_steps) for problem in decision.problems]
    apart = decision.apart_from_end
    traps = details.pitfalls if decision.shows_pitfalls else {}
    # An interview also looks for faults where something unrelated withholds the yes.
    asked_traps = traps if decision.problems else details.pitfalls
    return Answer(
        status=decision.status,
        decided_group=decision.group,
        certainty=Certainty(
            has_doubt=not decision.is_confirmed,
            may_lack_fixes=decision.caveats.may_lack_fixes,
            is_unknown_only_for_software=decision.is_unknown_only_for_software,
            blind_spots=_list_blind_spots(decision),
        ),
        as_of=decision.as_of,
        about=decision.about,
        involved=decision.involved,
        supporting=decision.supporting,
        stack=decision.stack,
        # The headline, and the lines below it.
        headline=frame.opening + text,
        in_headline=headline.covered,
        notes=(*notes.list_notes(decision, headline.notes), *frame.notes, *(entry.text for entry in decision.unapplied_terms)),
        remarks=_collect_remarks(decision, headline, frame),
        list_remarks=ListRemarks(
            warnings=notes.list_row_warnings(decision),
            os_dispute=notes.describe_disputed_systems(decision),
            life_cycle_gap=notes.describe_machine_gap(decision),
        ),
        apart_from_end=ApartFromEnd(apart.status, describe_apart_from_end(apart) or UNDECIDED) if apart else None,
        apart_from_limits=put_into_words(decision.apart_from_limits) if decision.apart_from_limits else None,
        no_cluster_found=decision.no_cluster_found,
        # What the rules found.
        findings=tuple(warn_of_faults(problem, decision.caveats.faults) for problem in findings),
        forbidden_elsewhere=decision.forbidden_elsewhere,
        fine=decision.passed_checks,
        third_party=details.third_party,
        advice=details.advice,
        contradictions=details.contradictions,
        # What lies ahead.
        until=decision.until,
        ends=decision.expiry.text if decision.expiry else None,
        outlook=_summarise_outlook(decision),
        next_steps=decision.next_steps,
        half_upgraded=decision.caveats.unfinished_upgrade,
        update_level=details.update_level,
        # What is not known.
        questions=word_questions(decision),
        assumed=decision.assumed,
        not_covered=notes.describe_gaps(decision),
        uncovered_products=tuple(row.product for row in decision.unchecked),
        traps=tuple(traps),
        pitfall_faults=tuple(filter(None, asked_traps.values())),
        unchecked_items=_list_unchecked(decision, headline.covered, frame),
        not_judged=details.not_judged,
        installed=details.installed,
        silent=details.inconclusive_clauses,
        looked_for=details.looked_for,
        found=details.found,
        # What was read.
        typed_words=decision.typed_words,
        evidence=decision.evidence,
        policy_data=decision.policy_data,
        unapplied_terms=decision.unapplied_terms,
        # The reply to a question.
        kind=frame.kind,
        is_only_described=frame.is_only_described,
        passages=frame.passages,
        more_rules=frame.more_rules,
        asked_about=frame.asked_about,
        only_rule=frame.only_rule,
        demand=frame.demand,
        ask_without=frame.ask_without,
    )


def _collect_remarks(decision: Decision, headline: Headline, frame: ReplyFrame) -> Remarks:
    apart = decision.apart_from_end
    is_no_news = apart and not apart.is_news(is_asked=frame.is_question, has_advice=bool(decision.details.advice))
    return Remarks(
        more_conditions=headline.more_conditions,
        caveats=notes.describe_caveats(decision),
        remedies=notes.describe_remedies(decision),
        possible_ends=notes.describe_possible_ends(decision),
        doubted_ends=notes.describe_doubted_ends(decision),
        fault_warning=describe_faults(decision.caveats.faults) if decision.caveats.has_serious_fault else "",
        newer_releases=notes.describe_newer_releases(decision),
        side_notes=notes.note_apart_from_end(decision) if is_no_news else (),
        command_notes=frame.command_notes,
        machine_life_cycle=notes.describe_machine(decision),
    )


def _summarise_outlook(decision: Decision) -> Outlook:
    expiry = decision.expiry
    return Outlook(
        ending_release=expiry.product if expiry and expiry.kind is EndKind.LIFE_CYCLE else "",
        deadlines=tuple(filter(None, [expiry])) if decision.needs_action else decision.ends,
        waivers=decision.waiver_ends,
        end_pages=_list_end_pages(decision),
        end_clauses=tuple(dict.fromkeys(end.clause for end in decision.ends if end.ends_support)),
        bought_offers=decision.caveats.bought,
        release_to_keep_updated=decision.machine.to_keep_updated if decision.machine else "",
    )


def _list_unchecked(decision: Decision, in_headline: InHeadline, frame: ReplyFrame) -> tuple[str, ...]:
    if frame.kind == VERDICT:
        return name_unchecked(decision, (*in_headline.clauses, *in_headline.words), () if in_headline.asked_date else frame.skipped_words)
    if frame.kind == PROCESS and not decision.stack:
        return ()
    # A note has named the unrecognised words as the reason for the missing verdict.
    return name_unchecked(decision, (*decision.typed_words.not_understood, *frame.searched_words), ())


def _list_blind_spots(decision: Decision) -> tuple[str, ...]:
    spots = [*decision.typed_words.other_unread, *decision.typed_words.quoted, *notes.describe_newer_releases(decision)]
    for row in decision.stack:
        has_life_cycle = row.layer in (Layer.APPLICATION, Layer.OPERATING_SYSTEM)
        if has_life_cycle and row.status is RowStatus.NOT_CHECKED and row.product not in decision.typed_words.undated_software:
            spots.append(row.product)
    if not (decision.needs_action or decision.ends or decision.machine):
        spots.append("all releases")
    return tuple(spots)


def _list_end_pages(decision: Decision) -> tuple[EndPage, ...]:
    """Return the first end of each release. Several rules may give it."""
    pages: dict[str, EndPage] = {}
    for end in decision.ends:
        if end.ends_support:
            pages.setdefault(end.product, EndPage(end.product, end.day, end.address))
    return tuple(pages.values())


def _choose_headline(decision: Decision, frame: ReplyFrame) -> Headline:
    if frame.headline:
        return Headline(f"{frame.headline} ({UNSIGNED})" if decision.policy_data.has_unsigned_rules else frame.headline)
    if decision.headline_subject is None:
        return write_headline(decision)
    # Imported lazily for fast startup: only the replies to questions have a headline subject.
    from supportable.answer.output.point_words import write_point_headline

    return write_point_headline(decision)
