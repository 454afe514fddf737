"""Finds the commands in an instruction that get a line of their own, so that they can be copied whole."""

from collections.abc import Sequence

from supportable.pages.words import Piece, pieces

_BETWEEN_ALTERNATIVES = (" or ", ", or ")


def set_commands_apart(text: str, *, longest: int) -> list[Piece]:
    """Split a text at each command that is longer than `longest`, and at its alternatives. Other code stays in the prose.

    >>> [piece.text for piece in set_commands_apart("On `a`, run `acme stop --all`, or `acme go`. Wait.", longest=10)]
    ['On `a`, run', 'acme stop --all', 'or', 'acme go', 'Wait.']
    """
    parts = pieces(text)
    command_indexes = _choose_commands(parts, longest)
    split: list[Piece] = []
    prose = ""
    for index, part in enumerate(parts):
        if index in command_indexes:
            split += [Piece(prose.strip(), code=False), part]
            prose = ""
        elif part.code:
            prose += f"`{part.text}`"
        else:
            # The end of the command's line stands for its punctuation.
            prose += part.text.lstrip(".,;:") if index - 1 in command_indexes else part.text
    return [piece for piece in (*split, Piece(prose.strip(), code=False)) if piece.text]


def _choose_commands(parts: Sequence[Piece], longest: int) -> set[int]:
    """Return the indexes of the long commands and their alternatives. A command in brackets stays in the prose."""
    alternatives: list[list[int]] = []
    open_brackets = 0
    for index, part in enumerate(parts):
        if not part.code:
            open_brackets += part.text.count("(") - part.text.count(")")
        elif open_brackets > 0 or " " not in part.text:
            continue
        elif alternatives and alternatives[-1][-1] == index - 2 and parts[index - 1].text in _BETWEEN_ALTERNATIVES:
            alternatives[-1].append(index)
        else:
            alternatives.append([index])
    long_groups = [indexes for indexes in alternatives if any(len(parts[index].text) > longest for index in indexes)]
    return {index for indexes in long_groups for index in indexes}
