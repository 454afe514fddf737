"""Turns a downloaded or saved copy of a vendor's document into paragraphs, which can be compared with the rules that quote it.

Of a web page, only the main text counts, so that a new menu or footer is no change. Trafilatura, from the extra `fetch`, finds that
text. Since it guesses, prohibitions and quoted words from the rest of the page are added, except from `<nav>` and `<footer>`. The result
also says whether the page looks like a barrier in front of the document: a login form, or an error such as "Page not found".
"""

import re
import warnings
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from supportable.authoring.sources.baselines import Quotation
from supportable.authoring.sources.changes import missing_from
from supportable.authoring.sources.downloads import Download, UnavailableError
from supportable.authoring.sources.paragraphs import Paragraph, paragraphs, words_of
from supportable.files.decoding import decode_as_labelled

_HTML = re.compile(r"^\s*(?:<[?!][^>]*>\s*)*<(?:!doctype html|html|head|body)\b", re.I)
_PROHIBITION = re.compile(r"\b(?:(?:un|de)supported|(?:not|t|no longer|never|only) (?:be )?support(?:s|ed)?|must not|prohibited)\b")
"""This and the two patterns below search words without punctuation: "isn't supported" arrives as "isn t supported"."""
_BARRIER = re.compile(
    r"\b(?:(?:log|sign) ?in (?:or \w+ )?(?:to (?:view|read|continue|see|access)|for full|required)|please (?:log|sign) ?in|"
    r"subscriber exclusive|subscription required|access denied|enable javascript|you are (?:a )?human|page (?:was )?not found|"
    r"(?:service|temporarily) unavailable|internal server error)\b"
)
_BARRIER_TITLE = re.compile(r"\b(?:(?:log|sign) ?(?:in|on)|not found|40[134]|50[023])\b|^error\b")
_HTML_TAG_OF = {"head": "h2", "item": "li", "cell": "td", "quote": "p", "lb": "br", "hi": "span", "ref": "span", "del": "span"}
"""The HTML tag for each element of Trafilatura's XML."""
_BLOCKS_XPATH = "//p | //li | //tr | //h1 | //div[not(.//p | .//div | .//li | .//tr)] | //aside[not(.//p | .//div | .//li)]"


class PageText(NamedTuple):
    """The main text, and whether the page has signs of a login form or an error message. A real document may have those too."""

    paragraphs: list[Paragraph]
    has_barrier: bool


def read_text(replies: Sequence[Download], quotations: Sequence[Quotation]) -> PageText:
    """Return the text of a page, or of a file with those that it includes; raise `UnavailableError` if there is none."""
    text = "\n\n".join(map(_decode, replies))
    if "html" in replies[0].media_type or _HTML.match(text[:4000]):
        page = _web_page(text, quotations)
    else:
        page = PageText(paragraphs(text, replies[0].address), has_barrier=bool(_BARRIER.search(words_of(text[:1000]))))
    if not page.paragraphs and not page.has_barrier:
        raise UnavailableError("it is empty, or shows its text only in a browser")
    return page


def _decode(reply: Download) -> str:
    """Return the text of a file, in the charset that the server named, if any."""
    if reply.data.startswith(b"%PDF"):
        raise UnavailableError("it is a PDF file; save its text")
    text = decode_as_labelled(reply.data, reply.charset)
    is_mhtml_archive = "Content-Type: multipart/related" in text[:2000]
    if "\0" in text or is_mhtml_archive:
        raise UnavailableError("it is neither HTML nor text")
    return text


def _web_page(text: str, quotations: Sequence[Quotation]) -> PageText:
    from lxml import etree, html

    try:
        tree = html.document_fromstring(text.encode(errors="replace"), html.HTMLParser(encoding="utf-8", remove_comments=True))
    except etree.LxmlError:
        return PageText([], has_barrier=False)
    title = words_of(tree.findtext(".//title") or "")
    has_password = any(field.get("type", "").casefold() == "password" for field in tree.iter("input"))
    etree.strip_elements(tree, "script", "style", "noscript", "nav", "footer", with_tail=False)
    has_barrier = has_password or _BARRIER_TITLE.search(title) or _BARRIER.search(words_of(" ".join(tree.itertext())))
    _expose_content(tree)
    main = _main_text(html.tostring(tree, encoding="unicode"))
    return PageText([*main, *_find_overlooked_paragraphs(tree, main, quotations)], bool(has_barrier))


def _expose_content(tree: Any) -> None:
    """Change the tree so that Trafilatura keeps what it would drop as decoration: notes, closed tabs, and the links and ticks in tables."""
    for element in tree.xpath("//*[@role='tabpanel'] | //aside[contains(@class, 'note') or contains(@class, 'warning')]"):
        element.tag = "div"
        element.attrib.clear()
    for image in tree.xpath("//td//img"):
        file_name = image.get("src", "").rpartition("/")[2]
        image.text = f" {words_of(image.get('alt') or file_name[:40])} "
        image.tag = "span"
        image.attrib.clear()
    for link in tree.xpath("//table[.//th]//a"):
        link.tag = "span"


def _main_text(page: str) -> list[Paragraph]:
    from lxml import etree

    with warnings.catch_warnings():
        # It warns about a missing library for downloads, which it does not make here.
        warnings.simplefilter("ignore")
        from trafilatura import extract

    extracted = extract(page, output_format="xml", favor_recall=True, include_comments=False, fast=True)
    if not extracted:
        return []
    tree = etree.fromstring(extracted, etree.XMLParser(recover=True))
    for element in tree.iter():
        element.tag = _HTML_TAG_OF.get(element.tag, element.tag)
    return _paragraphs_in(tree)


def _paragraphs_in(element: Any) -> list[Paragraph]:
    from lxml import etree

    return paragraphs(" ".join(etree.tostring(element, encoding="unicode", with_tail=False).split()))


def _find_overlooked_paragraphs(tree: Any, main: Sequence[Paragraph], quotations: Sequence[Quotation]) -> Iterator[Paragraph]:
    """Yield the paragraphs outside the main text that forbid something, or that hold a quotation which the main text lacks."""
    missing = missing_from(main, quotations)
    seen_letters = "".join(paragraph.words for paragraph in main).replace(" ", "")
    for block in tree.xpath(_BLOCKS_XPATH):
        has_text_outside_links = block.xpath("boolean(.//text()[normalize-space()][not(ancestor::a)])")
        for paragraph in _paragraphs_in(block):
            prohibits = has_text_outside_links and _PROHIBITION.search(paragraph.words)
            matters = prohibits or any(quotation.is_in(paragraph.words) for quotation in missing)
            letters = paragraph.words.replace(" ", "")
            if matters and letters not in seen_letters:
                seen_letters += letters
                yield paragraph
