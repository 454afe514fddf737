"""Runs the example questions of a pack's phrases.

A phrase turns words in a user's question into facts: with Pacemaker, "DHCP" sets `nodes.address_by_dhcp`. Its examples under
`matches` must trigger it, and those under `not` must not.
"""

from collections.abc import Iterator

from supportable.ask.deployments.reading import parse, stated_facts
from supportable.authoring.checks.flaws import ERROR, Flaw
from supportable.evidence.phrases.context import PhraseContext
from supportable.evidence.phrases.idioms import named_in, text_of
from supportable.evidence.phrases.phrase_index import phrases_for
from supportable.facts.catalogue import per_catalogue
from supportable.language.phrases import NODE_COUNTS, Phrase


def phrase_flaws(folder: str) -> Iterator[Flaw]:
    """Yield a flaw for each example question that is not parsed as its phrase in this pack folder specifies."""
    own_phrases = [phrase for phrase in _every_phrase() if phrase.place.file.startswith(f"{folder}/")]
    for phrase in own_phrases:
        for question in phrase.matches:
            if not _is_triggered(phrase, question):
                yield _flaw(phrase, f"the phrase does not match `{question}`")
        for question in phrase.does_not_match:
            if _is_triggered(phrase, question):
                yield _flaw(phrase, f"the phrase matches `{question}`")


def _flaw(phrase: Phrase, message: str) -> Flaw:
    hint = 'see how it is parsed: supportable ask "..." --full'
    return Flaw(severity=ERROR, kind="phrase example fails", message=message, hint=hint, place=phrase.place)


@per_catalogue
def _every_phrase() -> list[Phrase]:
    return [phrase for key in ("phrases", "implied", "pairs") for phrase in phrases_for(key)]


def _is_triggered(phrase: Phrase, question: str) -> bool:
    """Whether parsing a question sets one of the phrase's fields; for a phrase that sets none, whether it matches the words."""
    settings = phrase.sets or ()
    fields = {field for field, _ in (*settings, *phrase.differ) if field not in NODE_COUNTS}
    fields.update(phrase.other.values())
    if not fields:
        text = text_of(question)
        context = PhraseContext(text, named_in(text), clustered=phrase.clustered is not False)
        return bool(context.matches(phrase)) if phrase.say else context.allows(phrase)
    facts = stated_facts(parse(question).deployment)
    stated_fields = [field for field in fields if field in facts]
    # "Without X" sets X to false. That counts only if the phrase itself sets it to false.
    return any(facts[field] is not False or (field, False) in settings for field in stated_fields)
