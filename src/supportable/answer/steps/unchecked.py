"""Part of step 4: lists what the status leaves out, and what else the user could accept without a check."""

from supportable.answer.answer import TypedWords
from supportable.answer.assessment import RuleEvaluation
from supportable.answer.parts import NotChecked
from supportable.answer.status import NOT_COVERED, OPEN, Status
from supportable.facts.deployment import Deployment
from supportable.names.acceptance import can_accept, is_among, name_statement, spell_name


def list_not_checked(assessment: RuleEvaluation) -> tuple[NotChecked, ...]:
    """Return the lists of software that were not read, and the accepted statements and features."""
    files = dict.fromkeys(record.source.file for record in assessment.stated.unclear_inputs if record.is_unread_list)
    unread_lists = tuple(NotChecked(file, accepted=False) for file in files)
    if not assessment.stated.accepted:
        return unread_lists
    names = list(assessment.normalised.accepted)
    names += [program.name for program in assessment.undated_programs if program.is_accepted]
    if review := assessment.assumed.outcome_with_defaults:
        names += review.completeness.accepted
    return unread_lists + tuple(NotChecked(name, accepted=True) for name in dict.fromkeys(names))


def list_acceptable(assessment: RuleEvaluation, status: Status) -> tuple[str, ...]:
    """Return the names of the things that rule out the status "supported", and that the user can accept without a check."""
    # Accepting something removes no doubt, so it would not lead to a verdict.
    if status not in (OPEN, NOT_COVERED) or assessment.doubts:
        return ()
    stated = assessment.stated
    unread_phrases = [phrase for phrase in stated.parsed_phrases if can_accept(phrase, stated)]
    names = [spell_name(name_statement(phrase, stated)) for phrase in unread_phrases]
    names += [spell_name(program.name) for program in assessment.undated_programs if not program.lacks_release and not program.is_accepted]
    if review := assessment.assumed.outcome_with_defaults:
        names += review.completeness.acceptable
    return tuple(dict.fromkeys(names))


def add_clauses(typed_words: TypedWords, deployment: Deployment) -> TypedWords:
    """Add the parts of a typed description that were not read. Outside a question, mere remarks among them can be accepted."""
    clauses = [NotChecked(clause, accepted=is_among(clause, deployment.accepted)) for clause in deployment.unread_clauses]
    typed_words = typed_words._replace(not_checked=tuple(dict.fromkeys((*typed_words.not_checked, *clauses))))
    understood_texts = [phrase.typed for phrase in deployment.parsed_phrases if phrase.values and not phrase.implied]
    remarks = [] if deployment.from_question else deployment.list_remarks()
    return typed_words._replace(
        acceptable=(*typed_words.acceptable, *(spell_name(clause) for clause in remarks if clause in typed_words.quoted)),
        is_partly_read=any(phrase in clause and phrase != clause for phrase in understood_texts for clause in typed_words.quoted),
    )
