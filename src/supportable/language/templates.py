"""Templates of phrases: their syntax, and the tree that is matched. `docs/packs/phrases.md` describes the syntax for authors."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from supportable.facts.patterns import lazy_pattern
from supportable.language.tokens import COMMA, stem_of, tokens_of

Part = tuple[str, Any]
"""A kind and its content. Parts are plain tuples, because thousands of them are read from the cache."""
Template = tuple[Part, ...]

WORD, EXACT, CHOICE, GAP, SLOT, BESIDE, NOT_BEFORE = "word", "exact", "choice", "gap", "slot", "beside", "not-before"
SMALL_WORDS, ANY_WORDS, NAMES = "~", "...", "names"
ANY_SLOT = "{}"
"""Stands for a slot among the first words of a template."""

_PIECE = lazy_pattern(r"\s*(\{[=!]|\{[^{}]*\}|<[^<>]*>|\.\.\.|[()\[\]|}~,]|(?:(?!\.\.\.)[^\s()\[\]|{}<>~,])+)")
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
    template = _choice(iter(_PIECE.findall(text)), "", terms, 0)
    if not template:
        raise TemplateError("it contains no word to match")
    return template


def _choice(pieces: Iterator[str], closing: str, terms: Mapping[str, Template], depth: int) -> Template:
    options: list[list[Part]] = [[]]
    for piece in pieces:
        if piece == closing:
            break
        if piece in _CLOSING.values() or depth > _DEPTH_MAX:
            raise TemplateError(f"`{piece}` has no opening bracket" if depth <= _DEPTH_MAX else "its brackets are nested too deeply")
        if piece == "|":
            options.append([])
        elif piece in _CLOSING:
            inner = _choice(pieces, _CLOSING[piece], terms, depth + 1)
            wrapped: dict[str, Part] = {"[": (CHOICE, (inner, ())), "{=": (BESIDE, inner), "{!": (NOT_BEFORE, inner)}
            options[-1] += [wrapped[piece]] if piece in wrapped else inner
        else:
            options[-1] += _parts(piece, terms)
    else:
        if closing:
            raise TemplateError(f"`{closing}` is missing")
    return tuple(options[0]) if len(options) == 1 else ((CHOICE, tuple(map(tuple, options))),)


def _parts(piece: str, terms: Mapping[str, Template]) -> Template:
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
    if any(sign in piece for sign in "\\*^$?"):
        raise TemplateError(f"`{piece}` looks like a regular expression")
    tokens = tokens_of(piece.rstrip("!."))
    # Three letters that end in "s" are an abbreviation, not the plural of another.
    is_exact = piece.endswith("!") or (len(piece) == 3 and piece.isalpha() and tokens[0].stem == piece[:2]) if tokens else False
    parts: Template = tuple((EXACT, token.text) if is_exact else (WORD, token.stem) for token in tokens)
    if len(tokens) > 1 and all(token.text.isalpha() for token in tokens):
        # `multi-writer` is `multiwriter`, too.
        together = "".join(token.text for token in tokens)
        return ((CHOICE, (parts, ((EXACT, together) if piece.endswith("!") else (WORD, stem_of(together)),))),)
    return parts


def slots_of(template: Template) -> Iterator[str]:
    """Yield the slots of a template."""
    for kind, content in template:
        if kind == SLOT:
            yield content
        elif kind in (CHOICE, BESIDE, NOT_BEFORE):
            yield from (slot for inner in (content if kind == CHOICE else (content,)) for slot in slots_of(inner))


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
        options = content if kind == CHOICE else (content,)
        if kind == NOT_BEFORE:
            options = ()
        for words in (first_words(option) for option in options if option):
            if words is None:
                return None
            starts |= words
        if options and all(options):
            return starts
    return None


def keys_of(template: Template) -> frozenset[str] | None:
    """Return the rarest set of stems of which a matching text must contain one; `None` if there is no such set."""
    key_sets = [keys for part in template if (keys := _keys(part))]
    return max(key_sets, key=lambda keys: min(map(len, keys)) - len(keys) / 4, default=None)


def _keys(part: Part) -> frozenset[str] | None:
    kind, content = part
    if kind in (WORD, EXACT):
        return frozenset({content if kind == WORD else stem_of(content)})
    if kind == CHOICE:
        per_option = [keys_of(option) for option in content]
        return None if None in per_option else frozenset(key for keys in per_option for key in keys or ())
    return keys_of(content) if kind == BESIDE else None
