"""The short answer by chosen documents: their rules alone, under the ordinary assumptions."""

from collections.abc import Sequence

from supportable.answer.answer import Answer
from supportable.answer.apart_from_end import list_ends
from supportable.answer.assessment import RuleEvaluation
from supportable.answer.assuming.assumptions import explain_defaults
from supportable.answer.assuming.consistent_defaults import WithDefaults, apply_defaults
from supportable.answer.caveats import Caveats
from supportable.answer.deciding_documents import find_objection, find_table
from supportable.answer.decision import Decision
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.extras import drop_quoted_keys
from supportable.answer.judgement import Judgement
from supportable.answer.notes.hints import open_question
from supportable.answer.output.notes import describe_doubts, describe_losses
from supportable.answer.output.partial_words import describe_documents_result, describe_ends
from supportable.answer.partial_result import CitedDocument, PartialResult
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import list_failed_rules, make_failures
from supportable.answer.problems.order import problems_in_order
from supportable.answer.problems.sentences import question_of
from supportable.answer.status import NOT_COVERED, OPEN, POINT, SUPPORTED, Status
from supportable.answer.steps.put_into_words import ReplyFrame, put_into_words
from supportable.answer.steps.typed_words import sort_typed_words
from supportable.facts.extras import KeyNotes
from supportable.policy.engine.compile import CODE_TRUE
from supportable.verdict.waivers import waive


def answer_by_documents(judgement: Judgement, documents: Sequence[str], full_assessment: RuleEvaluation, keys: KeyNotes) -> Answer:
    """Return the answer for a judgement by some documents. `full_assessment` is the assessment by all, for the life cycles.

    `keys` has the lines of a deployment file that were not read.
    """
    packs = judgement.packs
    context = full_assessment.context._replace(packs=tuple(waive(compiled, judgement.waivers) for compiled in packs))
    strict_outcomes = context.run(context.known)
    failed = make_failures(context.known, list_failed_rules(strict_outcomes), strict_outcomes)
    problems = problems_in_order(failed, Evaluator(full_assessment.stated))

    with_defaults = apply_defaults(context, strict_outcomes=strict_outcomes)
    assumed = tuple(explain_defaults(context, with_defaults, strict_outcomes, failed=list_failed_rules(strict_outcomes), answered=set()))
    missing_fields = dict.fromkeys(read.field for _, missing in with_defaults.undecided() for read in missing)
    questions = tuple(open_question(question_of(field), (field,), context.known) for field in missing_fields)
    typed_words = sort_typed_words(full_assessment.stated)
    lacks_facts = bool(questions or typed_words.not_understood or full_assessment.evaluated.missing_evidence or full_assessment.doubts)
    result = PartialResult(
        status=_choose_status(problems, with_defaults, lacks_facts=lacks_facts),
        objection=find_objection(problems, failed),
        table=find_table(with_defaults.outcomes, assumed, context.known),
        assumed=assumed,
        questions=questions,
    )

    cited_documents = {}
    for compiled in packs:
        for document in compiled.pack.documents:
            if document.id in documents:
                cited_documents[document.id] = CitedDocument(compiled.pack.issuer, document.id, document.title)
    shown_texts = {problem.text for problem in problems}
    ends = [end for end in list_ends(full_assessment) if end.text not in shown_texts]
    doubts = tuple(doubt.record for doubt in full_assessment.doubts)
    decision = Decision(
        # The status gives only the colour, which must not be green for an ended system.
        status=ends[0].status if ends else result.status,
        as_of=judgement.as_of,
        problems=problems,
        questions=questions,
        missing_evidence=full_assessment.evaluated.missing_evidence,
        doubts=doubts,
        typed_words=typed_words,
        caveats=Caveats(keys=drop_quoted_keys(keys, doubts)),
        about=POINT,
    )
    headline = describe_documents_result(result, list(cited_documents.values()))
    notes = (*describe_losses(decision), *describe_doubts(decision), describe_ends(ends))
    return put_into_words(decision, ReplyFrame(headline, notes=notes))


def _choose_status(problems: Sequence[Problem], with_defaults: WithDefaults, *, lacks_facts: bool) -> Status:
    if problems:
        return problems[0].status
    if lacks_facts:
        return OPEN
    has_undecided_rule = bool(list(with_defaults.undecided()))
    has_passed = any(rule.clause.kind == "requirement" and rule.code == CODE_TRUE for rule in with_defaults.outcomes)
    return SUPPORTED if has_passed and not has_undecided_rule else NOT_COVERED
