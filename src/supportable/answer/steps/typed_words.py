"""Part of step 4: lists which typed words were understood, not recognised, or accepted without a check.

A deployment keeps each phrase that the user typed, with the fields that it gave. `application: Tomcat 9` gives none,
so it is not understood. It also counts as undated software: an application that no pack knows.
"""

from supportable.answer.answer import TypedWords
from supportable.answer.assessment import RuleEvaluation
from supportable.answer.parts import UnderstoodPhrase
from supportable.answer.status import NOT_COVERED, Status
from supportable.answer.steps.normalise import Normalised
from supportable.facts.deployment import Deployment
from supportable.facts.fact import USER_INPUT, Source
from supportable.facts.field_names import CLUSTER_SOFTWARE, WORKLOAD_PRODUCT
from supportable.products.applications import is_unknown_software

_USUALLY_INFERRED = frozenset({CLUSTER_SOFTWARE, "workload.replicas"})
"""Inferring these needs no warning in the headline. The row of the cluster software says that it is assumed."""


def review_typed_words(assessment: RuleEvaluation, status: Status) -> TypedWords:
    """Return how the typed words were read, with what the status leaves out and what else the user could accept."""
    stated = assessment.stated
    typed_words = sort_typed_words(stated)
    undated_names = [program.name for program in assessment.undated_programs if not program.lacks_release and not program.is_accepted]
    vague_names = list_vague_programs(assessment)
    not_understood = (*typed_words.not_understood, *vague_names, *undated_names)
    typed_words = typed_words._replace(not_understood=not_understood, ambiguous=(*typed_words.ambiguous, *vague_names))
    has_unchecked_input = stated.accepted or stated.unread_clauses or typed_words.not_understood or stated.unclear_inputs
    if not has_unchecked_input and status is not NOT_COVERED:
        return typed_words
    # Imported lazily for fast startup: most input is read and covered.
    from supportable.answer.steps.unchecked import add_clauses, list_acceptable, list_not_checked

    typed_words = typed_words._replace(not_checked=list_not_checked(assessment), acceptable=list_acceptable(assessment, status))
    return add_clauses(typed_words, stated)._replace(undated_software=(*_list_undated_software(stated), *undated_names))


def list_unread_texts(normalised: Normalised) -> list[tuple[str, Source]]:
    """Return what the user wrote that gave no fact, each with its source. Words of a sentence come with their whole clause."""
    stated = normalised.stated
    # `AIX 7.2` stands for several releases, and the answer asks which.
    open_releases = [release_set.words for release_set in normalised.release_sets]
    # A remark beside a question, such as "We have SQL Server 2014", is quoted and costs no verdict. Once accepted, it would be lost.
    remarks = [] if stated.accepted else stated.list_remarks()
    clauses = [clause for clause in stated.unread_clauses if clause not in remarks]
    texts = [(clause, Source(USER_INPUT)) for clause in clauses if not any(words in clause for words in open_releases)]
    for phrase in (*stated.parsed_phrases, *normalised.accepted_words):
        is_in_clause = any(phrase.typed in clause for clause in stated.unread_clauses)
        # An unread phrase that has a `meaning` is ambiguous.
        if phrase.is_unread and not (phrase.meaning or phrase.disputed or is_in_clause or phrase.typed in open_releases):
            texts.append((phrase.typed, phrase.source))
    return texts


def list_vague_programs(assessment: RuleEvaluation) -> list[str]:
    """Return the names of the programs that are not specific enough for a date."""
    names = [program.name for program in assessment.programs if program.is_undecided]
    return names + [program.name for program in assessment.undated_programs if program.lacks_release]


def _list_undated_software(deployment: Deployment) -> tuple[str, ...]:
    """Return the applications that no pack knows, such as `Tomcat 9`."""
    names = []
    for phrase in deployment.parsed_phrases:
        is_unread_product = phrase.is_unread and phrase.field == WORKLOAD_PRODUCT
        if is_unread_product and not phrase.meaning and not phrase.disputed:
            names.append(phrase.typed)
    if not names:
        return ()
    return tuple(dict.fromkeys(filter(is_unknown_software, names)))


def sort_typed_words(deployment: Deployment) -> TypedWords:
    """Return how typed values were interpreted, where that is not obvious, and which were not recognised."""
    if not deployment.parsed_phrases:
        return TypedWords()
    # Imported here because a file of identifiers needs no names, and the command must start fast.
    from supportable.names.acceptance import complete_word
    from supportable.names.descriptions import adds_information

    understood = []
    unrecognised = {}
    warnings = []
    for phrase in deployment.parsed_phrases:
        is_usual = phrase.implied and _USUALLY_INFERRED.issuperset(dict(phrase.values))
        needs_warning = bool(phrase.warning) and not is_usual
        if needs_warning:
            warnings.append(phrase.warning)
        if phrase.values:
            if not needs_warning and adds_information(phrase):
                understood.append(UnderstoodPhrase(phrase.typed, phrase.meaning, dict(phrase.values), phrase.implied))
        elif not phrase.disputed:
            shown = phrase.shown if phrase.meaning else complete_word(phrase, deployment)
            unrecognised[shown] = phrase

    ambiguous = []
    for shown, phrase in unrecognised.items():
        if phrase.meaning and phrase.field:
            ambiguous.append(shown)
    return TypedWords(tuple(understood), tuple(unrecognised), tuple(ambiguous), tuple(dict.fromkeys(warnings)))
