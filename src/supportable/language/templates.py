"""Parses the templates by which packs recognise phrases, such as `[another] {number} nodes`.

A template becomes a sequence of parts, each a kind and its content. `docs/packs/phrases.md` describes the syntax for authors.

    syntax                 kind        content
    nodes                  WORD        the stem
    groups!                EXACT       the word
    (a|b c), [optional]    CHOICE      a template for each option; an empty one makes the part optional
    ~, ..., {names}        GAP         which words may be skipped
    {number}               SLOT        the name of the value that stands here
    {=words}               BESIDE      a template that must follow, but is not consumed
    {!words}               NOT_BEFORE  a template that must not follow
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from supportable.language.tokens import COMMA, stem_of, tokens_of

Part = tuple[str, Any]
"""A kind and its content. Parts are plain tuples, because thousands of them are read from the cache."""
Template = tuple[Part, ...]

WORD, EXACT, CHOICE, GAP, SLOT, BESIDE, NOT_BEFORE = "word", "exact", "choice", "gap", "slot", "beside", "not-before"
SMALL_WORDS, ANY_WORDS, NAMES = "~", "...", "names"
ANY_SLOT = "{}"
"""Stands for a slot among the first words of a template."""

_PIECE = re.compile(r"\s*(\{[=!]|\{[^{}]*\}|<[^<>]*>|\.\.\.|[()\[\]|}~,]|(?:(?!\.\.\.)[^\s()\[\]|{}<>~,])+)")
_CLOSING = {"(": ")", "[": "]", "{=": "}", "{!": "}"}
_DEPTH_MAX = 12


class TemplateError(ValueError):
    """A template is not well formed."""


def parse_template(text: str, terms: Mapping[str, Template]) -> Template:
    """Return the tree of a template; `terms` are what `<name>` stands for.

    >>> parse_template("simple [recovery]", {})
    (('word', 'simpl'), ('choice', ((('word', 'recovery'),), ())))
    """
    if _PIECE.sub("", text).strip():
        raise TemplateError("a bracket is not closed")
    template = _parse_group(iter(_PIECE.findall(text)), closing="", terms=terms, depth=0)
    if not template:
        raise TemplateError("it contains no word to match")
    return template


def _parse_group(pieces: Iterator[str], closing: str, terms: Mapping[str, Template], depth: int) -> Template:
    """Consume the pieces up to the `closing` bracket, or all of them if that is empty."""
    options: list[list[Part]] = [[]]
    for piece in pieces:
        if piece == closing:
            break
        if depth > _DEPTH_MAX:
            raise TemplateError("its brackets are nested too deeply")
        if piece in _CLOSING.values():
            raise TemplateError(f"`{piece}` has no opening bracket")
        if piece == "|":
            options.append([])
        elif piece in _CLOSING:
            inner = _parse_group(pieces, _CLOSING[piece], terms, depth + 1)
            wrapped: dict[str, Part] = {"[": (CHOICE, (inner, ())), "{=": (BESIDE, inner), "{!": (NOT_BEFORE, inner)}
            # Round brackets only group.
            options[-1] += inner if piece == "(" else [wrapped[piece]]
        else:
            options[-1] += _parse_piece(piece, terms)
    else:
        if closing:
            raise TemplateError(f"`{closing}` is missing")
    if len(options) == 1:
        return tuple(options[0])
    return ((CHOICE, tuple(map(tuple, options))),)


def _parse_piece(piece: str, terms: Mapping[str, Template]) -> Template:
    if piece in (SMALL_WORDS, ANY_WORDS, f"{{{NAMES}}}"):
        return ((GAP, piece.strip("{}")),)
    if piece.startswith("{"):
        return ((SLOT, piece[1:-1].strip()),)
    if piece.startswith("<"):
        if piece[1:-1] not in terms:
            raise TemplateError(f"unknown term `{piece}`")
        return terms[piece[1:-1]]
    if piece == COMMA:
        return ((WORD, COMMA),)
    if any(character in piece for character in "\\*^$?"):
        raise TemplateError(f"`{piece}` looks like a regular expression")
    return _parse_word(piece)


def _parse_word(piece: str) -> Template:
    tokens = tokens_of(piece.rstrip("!."))
    if not tokens:
        return ()  # An article, for instance.
    # Three letters that end in "s" are an abbreviation, not a plural: "dns" must not match "dn".
    is_abbreviation = len(piece) == 3 and piece.isalpha() and tokens[0].stem == piece[:2]
    is_exact = piece.endswith("!") or is_abbreviation
    parts: Template = tuple((EXACT, token.text) if is_exact else (WORD, token.stem) for token in tokens)
    if len(tokens) > 1 and all(token.text.isalpha() for token in tokens):
        # `multi-writer` is `multiwriter`, too.
        together = "".join(token.text for token in tokens)
        one_word = (EXACT, together) if piece.endswith("!") else (WORD, stem_of(together))
        options = (parts, (one_word,))
        return ((CHOICE, options),)
    return parts


def slots_of(template: Template) -> Iterator[str]:
    """Yield the slots of a template."""
    for kind, content in template:
        if kind == SLOT:
            yield content
        elif kind == CHOICE:
            for option in content:
                yield from slots_of(option)
        elif kind in (BESIDE, NOT_BEFORE):
            yield from slots_of(content)


def first_words(template: Template) -> set[str] | None:
    """Return the words that can begin a match, or `None` if any word can.

    >>> sorted(first_words(parse_template("[another] {number} nodes", {})))
    ['another', '{}']
    """
    starts: set[str] = set()
    for kind, content in template:
        if kind in (WORD, EXACT):
            return {*starts, content}
        if kind == SLOT:
            return {*starts, ANY_SLOT}
        if kind == GAP:
            return None
        if kind == NOT_BEFORE:
            continue
        options = content if kind == CHOICE else (content,)
        for words in (first_words(option) for option in options if option):
            if words is None:
                return None
            starts |= words
        # If an option is empty, the match can also begin with the next part.
        if options and all(options):
            return starts
    return None


def index_stems_of(template: Template) -> frozenset[str] | None:
    """Return the rarest set of stems of which a matching text must contain one; `None` if there is no such set.

    >>> sorted(index_stems_of(parse_template("no (quorum|witness)", {})))
    ['quorum', 'witness']
    """
    key_sets = filter(None, map(_keys_of_part, template))
    return max(key_sets, key=_estimate_rarity, default=None)


def _estimate_rarity(stems: frozenset[str]) -> float:
    """Long stems are in fewer texts than short ones, and each alternative adds texts."""
    return min(map(len, stems)) - len(stems) / 4


def _keys_of_part(part: Part) -> frozenset[str] | None:
    kind, content = part
    if kind == WORD:
        return frozenset({content})
    if kind == EXACT:
        return frozenset({stem_of(content)})
    if kind == BESIDE:
        return index_stems_of(content)
    if kind != CHOICE:
        return None
    stems: list[str] = []
    for option in content:
        keys = index_stems_of(option)
        if keys is None:
            return None
        stems += keys
    return frozenset(stems)
