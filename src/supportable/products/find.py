"""The finder: which releases a text names, and what it says about each. Every way in calls it, and only chooses what to do with them.

>>> [(found.name, found.named_as.name) for found in find_releases("HR + SQL Server 2016; shop on Tomcat 11 and 8.5; was MySQL 5.7")]
[('SQL Server 2016', 'RUNNING'), ('Tomcat 11', 'MENTIONED'), ('Tomcat 8.5', 'MENTIONED'), ('MySQL 5.7', 'FORMER')]

The text is split as a list. In each piece, the packs and the table of programs look for their names, and the longest wins.
A bare version after a release is one of the same product: the 11 of `PostgreSQL 17 and 11`, or of `upgraded PostgreSQL 9.6 to 11`.
"""

import re
from collections.abc import Collection, Iterator
from functools import partial
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.files.decoding import INVISIBLE, without_invisible
from supportable.language.words import word_forms, word_list
from supportable.products import presence
from supportable.products.catalogue import Release, find_listed_release, find_release
from supportable.products.lists import locate_pieces
from supportable.products.matching import listed_releases, pack_releases
from supportable.products.moves import MOVE, list_moves
from supportable.products.presence import Context, NamedAs, Span
from supportable.products.wordings import any_of

_CONTEXT_CHARS = 160
"""How many letters before and after a name are looked at."""
_LETTER_OR_GAP = re.compile(r"\S|(?<=\S)\s")
_ASSET_TAG = re.compile(r"(?i)(?:[a-z]|srv|server)[_-]?\d{4}")
"""An asset tag or a host, such as `E2010` or `srv2012`."""
_TOO_SHORT = re.compile(r"(?i)[a-z]{1,2}[ _-]?\d\d?$")
_LIKE_HOST = re.compile(r"[A-Za-z]+\d+")
"""Among other words, `OL 7` may be anything, and `redis6` a host."""
_ANY_SERVER, _NAME_BEFORE = re.compile(r"(?i)server\b"), re.compile(r"\b[A-Z]\w* $")
"""`Server 2016` is Windows, but not in `BizTalk Server 2016`."""
_PLAIN_NAME = re.compile(r"[\w .()'’&+~:/®™-]+")
"""The table passes over any signs after a version, but those of `Tomcat 9!x7` may be a password."""
_SUCCESSOR = re.compile(rf"(?i)[ ,;:(-]*(?:{any_of('former.from_name')} )*(?:{MOVE} )?{any_of('former.successor')} (?=\d)")
"""After a former release, up to the version that took its place: ` to `, `, now `."""
_FURTHER_VERSION = re.compile(
    r"(?i)(?: [^\W\d]\w*+){0,4}?(?:\)| ?\([^()]*\))?? ?"  # Words on the version before.
    rf"(?P<separator>, |,(?=\d[\d.]{{2}})|[;|\n/\\&+(] ?|-(?=20\d\d\b)|{any_of('versions.and')} )"  # `9,6` is one version, `2022,2014` two.
    rf"(?:{any_of('versions.up_to_version')} )*"
    r"(?!\d\d?\.0?[1-9]\d?\.20\d\d|(?<=\n)\d\d?[.)] )"  # A date, or the number of an item.
    r"(?P<version>(?>\d+(?:\.\d+)*)[gci]?(?: ?R[12])?)(?![\w%]|[-:]\d)"
    r"(?! compat| functional)"  # The level of an older release.
    r"(?= (?P<next_word>\w+)|)"
)
"""After a release that runs, what may be another version of it: ` (prod) and 11`, ` for the shop, 11`, `/2.7`."""


class Mention(NamedTuple):
    """A release that a text names."""

    name: str
    """As it was written; a bare version has its product before it."""
    release: Release
    named_as: NamedAs
    span: Span
    """Where its name stands in the text."""
    wording: Span
    """The same, with the words that call it former, if any."""


@partial(per_catalogue, maxsize=16384)
def find_releases(text: str, *, is_software: bool = False) -> tuple[Mention, ...]:
    """Return each release that a text names, in its order. In a list of software, a piece may be an ordinary word: `Node 16`."""
    mentions: list[Mention] = []
    visible = without_invisible(text)
    for start, end in locate_pieces(visible):
        for mention in _find_in_piece(visible, start, end, is_software=is_software):
            mentions += [mention, *_list_bare_versions(visible, mention)]
    mentions.sort(key=lambda mention: mention.span)
    return tuple(mentions if visible == text else _restore_places(mentions, text))


def find_present(text: str, *, is_software: bool = False) -> list[Mention]:
    """Return the releases of a text whose end of support may concern the system."""
    return [mention for mention in find_releases(text, is_software=is_software) if mention.named_as.may_be_there]


def find_generated_releases(text: str) -> Iterator[Mention]:
    """Yield the releases with generated names that a question may put on a system. Other texts are not searched for them."""
    for span in listed_releases.locate_generated_releases(text):
        name = text[slice(*span)]
        if release := _find_in_table(name, is_software=True):
            mention = _read_context(text, Mention(name, release, NamedAs.MENTIONED, span, span))
            if mention.named_as.may_be_there:
                yield mention


def rewrite_with_only(text: str, kept: Collection[NamedAs]) -> str:
    """Return a text without its other releases and the words that call them former, and with each bare version in full.

    >>> rewrite_with_only("was PHP 7.4, now 8.4", {NamedAs.MENTIONED})
    ', now PHP 8.4'
    """
    for mention in reversed(find_releases(text)):
        start, end = mention.wording
        text = text[:start] + (mention.name if mention.named_as in kept else "") + text[end:]
    return text


def is_move_finished(text: str) -> bool:
    """Return whether a text tells of a move or a former release, and of no move that is still to come.

    >>> [is_move_finished(text) for text in ("We upgraded Acme 8 to 9", "Acme 8 to 9 upgrade", "PHP 7.4 is gone")]
    [True, False, True]
    """
    moves = list_moves(text)
    return all(moves) if moves else any(mention.named_as is NamedAs.FORMER for mention in find_releases(text))


def may_be_numbered(words: str) -> bool:
    """Return whether a number after these words may be a release, as after `DB2` or `Installed PHP`."""
    return pack_releases.may_be_numbered(words) or listed_releases.may_be_numbered(words)


def write_release_filters() -> tuple[str, ...]:
    """Return regular expressions, for Python and RE2, of which one matches each text with a release. Joined, they would slow RE2 down."""
    return *pack_releases.write_pack_filters(), listed_releases.write_name_filter()


def _restore_places(mentions: list[Mention], text: str) -> Iterator[Mention]:
    """Yield the mentions in the visible characters of a text, with their places in the whole of it."""
    places = [letter.start() for letter in re.finditer(f"{INVISIBLE}|((?s:.))", text) if letter[1]]
    for mention in mentions:
        span, wording = ((places[start], places[end - 1] + 1) for start, end in (mention.span, mention.wording))
        yield mention._replace(span=span, wording=wording)


def _find_in_piece(text: str, start: int, end: int, *, is_software: bool) -> Iterator[Mention]:
    piece = " ".join(text[start:end].split())
    spans = _locate_names(piece, is_software=is_software)
    # The matchers expect single spaces, so `places` has the place in the text of each letter of the piece.
    places = [letter.start() for letter in _LETTER_OR_GAP.finditer(text, start, end)] if spans else []
    for first, last in spans:
        in_piece = Context(piece[:first][-_CONTEXT_CHARS:], piece[first:last], piece[last : last + _CONTEXT_CHARS])
        release = _identify(in_piece.name, is_software=is_software)
        is_alone = in_piece.name == piece or pack_releases.is_only_release(piece, in_piece.name)
        if release is None or _ASSET_TAG.fullmatch(in_piece.name) or (_is_vague(in_piece, release) and not is_alone):
            continue
        span = places[first], places[last - 1] + 1
        mention = Mention(in_piece.name, release, NamedAs.RUNNING if is_alone else NamedAs.MENTIONED, span, span)
        yield mention._replace(named_as=NamedAs.PART) if presence.is_part(in_piece) else _read_context(text, mention)


def _locate_names(piece: str, *, is_software: bool) -> list[Span]:
    """Return the places of the names in a piece of a list. Of two that overlap, the longer counts, and else that of a pack."""
    spans = [*pack_releases.locate_releases(piece), *listed_releases.locate_listed_releases(piece)]
    # A whole name may have more than a version: `Java 8 Update 381`, `PHP 7.4 (Remi)`.
    if (spans or is_software) and _PLAIN_NAME.fullmatch(piece) and _find_in_table(piece, is_software=is_software):
        return [(0, len(piece))]
    chosen: list[Span] = []
    for start, end in sorted(spans, key=lambda span: span[0] - span[1]):
        if all(end <= other_start or other_end <= start for other_start, other_end in chosen):
            chosen.append((start, end))
    return sorted(chosen)


def _identify(name: str | None, *, is_software: bool = False) -> Release | None:
    """Return the release of a name that was located. The table is asked first, because packs are slow on words that they do not know."""
    if name is None:
        return None
    return _find_in_table(name, is_software=is_software) or find_release(name)


def _find_in_table(name: str, *, is_software: bool) -> Release | None:
    release = find_listed_release(name, is_software=is_software)
    return None if release is None or release.product.has_rules else release


def _is_vague(piece: Context, release: Release) -> bool:
    if not release.product.has_rules:
        return piece.name.islower() and _LIKE_HOST.fullmatch(piece.name) is not None
    return bool(_TOO_SHORT.match(piece.name) or (_ANY_SERVER.match(piece.name) and _NAME_BEFORE.search(piece.before)))


def _read_context(text: str, mention: Mention) -> Mention:
    """Return the mention with what the words around it say."""
    start, end = mention.span
    first = max(start - _CONTEXT_CHARS, 0)
    context = Context(text[first:start], text[start:end], text[end : end + _CONTEXT_CHARS])
    if len(context.name) == len(text):
        return mention
    if wording := presence.find_former_wording(context):
        return mention._replace(named_as=NamedAs.FORMER, wording=(first + wording[0], first + wording[1]))
    target = presence.find_finished_target(context)
    if target and _is_successor(mention, target):
        return mention._replace(named_as=NamedAs.FORMER)
    if presence.is_other_thing(context):
        return mention._replace(named_as=NamedAs.OTHER_THING)
    return mention._replace(named_as=NamedAs.TARGET) if presence.is_target(context) else mention


def _is_successor(mention: Mention, target: str) -> bool:
    """Return whether the words after "to" begin with a release that takes the place of this one, and name no machine or update.

    >>> [find_releases(f"moved PHP 7.4 to {target}")[0].named_as.name for target in ("8.4", "rack 3", "RHEL 9", "8 nodes")]
    ['FORMER', 'MENTIONED', 'MENTIONED', 'MENTIONED']
    """
    name = _complete_version(mention, target) if target[:1].isdigit() else _find_leading_name(target)
    old, new = mention.release, _identify(name)
    if new is None or new.overlaps(old):
        return False
    # One database may replace another, but `moved PHP 7.4 to Tomcat 11` leaves PHP in doubt.
    return new.product == old.product or (old.product.has_rules and new.product.has_rules and new.product.kinds == old.product.kinds)


def _list_bare_versions(text: str, mention: Mention) -> list[Mention]:
    """Return the versions after a release: the one that a move leads to, and those that run beside it."""
    position = mention.span[1]
    limit = position + _CONTEXT_CHARS
    successor = _SUCCESSOR.match(text, position, limit)
    if successor and (mention.named_as is NamedAs.FORMER or list_moves(text[max(position - _CONTEXT_CHARS, 0) : limit])):
        return _read_bare_version(text, mention, successor.end(), limit)
    found: list[Mention] = []
    while mention.named_as.may_be_there and (further := _FURTHER_VERSION.match(text, position, limit)):
        position = further.end()
        if _is_count(further["version"], further["next_word"]):
            continue
        versions = _read_bare_version(text, mention, *further.span("version"))
        if not versions:
            # After a slash, the numbers before it are something else too, such as the date `11/12/2025`.
            return [] if further["separator"] == "/" else found
        found += versions
    return found


def _read_bare_version(text: str, mention: Mention, start: int, limit: int) -> list[Mention]:
    """Return the release of the same product whose version begins at `start`, if there is one."""
    name = _complete_version(mention, text[start:limit])
    release = _identify(name)
    if name is None or release is None:
        return []
    span = start, start + len(name) - len(_name_product(mention))
    return [_read_context(text, Mention(name, release, NamedAs.MENTIONED, span, span))]


def _complete_version(mention: Mention, words: str) -> str | None:
    """Return the name of the release of the same product whose bare version begins some words."""
    version, _, rest = words.partition(" ")
    # Nearly any number may be a version of a program in the table: `moved Tomcat 8.5 to 10 new hosts`.
    may_count = version.isdigit() and not mention.release.product.has_rules
    if may_count and any(_is_count(version, word) or word.rstrip(".,") in ("hosts", "servers") for word in rest.split()[:2]):
        return None
    return _find_leading_name(_name_product(mention) + words)


def _name_product(mention: Mention) -> str:
    """Return the start of a name up to its version: `Db2 ` for `Db2 10.5`, and `Exchange Server ` for `Exchange SE`."""
    if version := re.search(r"(?<= )v?\d", mention.name):
        return mention.name[: version.start()]
    return f"{mention.release.product.title} "


def _find_leading_name(text: str) -> str | None:
    start, end = next(iter(_locate_names(text, is_software=False)), (None, 0))
    return text[:end] if start == 0 else None


def _is_count(number: str, next_word: str | None) -> bool:
    """Return whether a number counts or measures something. A year does not.

    >>> _is_count("12", "cores"), _is_count("2012", "VMs"), _is_count("11", "legacy")
    (True, False, False)
    """
    is_year = re.match(r"20\d\d", number) is not None
    return next_word is not None and not is_year and not word_list("counted").isdisjoint(word_forms(next_word))
