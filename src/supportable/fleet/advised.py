"""Notes on an inventory that end with advice on the mapping. The first page of an HTML report, for managers, omits that advice."""

from collections.abc import Iterable


class AdvisedNote(str):
    """A `fact` followed by advice on the mapping. It is a `str`, so that all other outputs treat it like any other note.

    >>> note = AdvisedNote("`Role` was read too.", "Add `Role: ignored` to prevent that.")
    >>> note, note.fact
    ('`Role` was read too. Add `Role: ignored` to prevent that.', '`Role` was read too.')
    """

    fact: str

    def __new__(cls, fact: str, advice: str = "") -> AdvisedNote:
        text = super().__new__(cls, f"{fact} {advice}".rstrip())
        text.fact = fact
        return text


def split_advice(notes: Iterable[str]) -> tuple[list[str], list[str]]:
    """Return all notes without their advice, for the first page, and those that have advice, for a later one."""
    notes = list(notes)
    facts = [note.fact if isinstance(note, AdvisedNote) else note for note in notes]
    return facts, [note for note in notes if isinstance(note, AdvisedNote)]
