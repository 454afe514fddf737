"""Writes a notification in the formats of Slack (Block Kit) and Teams (an Adaptive Card).

The payload of a message (`content.py`) is first turned into `Paragraph`s, one for each heading and item, and those into either format.
Users' text goes only into elements that are shown as they are: Slack's rich text, and the card's text runs. So no name can mention a
channel, or pose as a link.
"""

import html
import json
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from supportable.serve.notify.content import DIGEST, ITEMS_MAX, TEST, TEST_TEXT, Payload, details_of, one_line
from supportable.serve.notify.settings import WebhookFormat

BODY_MAX = 20_000
"""Teams refuses a message above about 28 KB, in which it also counts what it adds."""
_DETAILS_MAX = 20
"""Enough for all lines about a changed answer, which counts its further problems itself."""


class Paragraph(NamedTuple):
    """A bold title, which is a link if it has a `url`, and the lines below it."""

    title: str
    url: str = ""
    lines: Sequence[str] = ()


def chat_body(payload: Payload, form: WebhookFormat) -> bytes:
    """Return the JSON of a message, with as many of its items as fit. The rest are counted, with a link to the list."""
    write = _for_slack if form == WebhookFormat.SLACK else _for_teams
    for items_max in range(ITEMS_MAX, -1, -1):
        body = json.dumps(write(list(_paragraphs(payload, items_max))), separators=(",", ":")).encode()
        if len(body) <= BODY_MAX:
            break
    return body


def _paragraphs(payload: Payload, items_max: int) -> Iterator[Paragraph]:
    data = payload["data"]
    if payload["type"] == TEST:
        yield Paragraph(data["subject"], lines=[TEST_TEXT])
    elif payload["type"] == DIGEST:
        yield Paragraph(data["subject"], data["url"], data.get("lines", ()))
        for section in data["sections"]:
            yield Paragraph(section["subject"], section["url"])
            yield from _item_paragraphs(section, items_max, dated=True)
    else:
        # The subject of a single item would only repeat it.
        if data["count"] > 1 or not items_max:
            yield Paragraph(data["subject"], data["url"])
        yield from _item_paragraphs(data, items_max, dated=False)


def _item_paragraphs(section: dict[str, Any], items_max: int, *, dated: bool) -> Iterator[Paragraph]:
    shown_items = section["items"][:items_max]
    for item in shown_items:
        explanation = item["explanation"][:_DETAILS_MAX]
        if omitted := len(item["explanation"]) - len(explanation):
            explanation.append(f"And {omitted:,} more.")
        yield Paragraph(f"{item['name']}: {item['summary']}", item["url"], details_of({**item, "explanation": explanation}, dated=dated))
    if shown_items and (more := section["count"] - len(shown_items)):
        yield Paragraph(f"And {more:,} more", section["url"])


def _for_slack(paragraphs: Sequence[Paragraph]) -> dict[str, Any]:
    elements: list[dict[str, Any]] = []
    for title, url, lines in paragraphs:
        if elements:
            elements.append({"type": "text", "text": "\n\n"})
        kind = {"type": "link", "url": url} if url else {"type": "text"}
        elements.append({**kind, "text": title, "style": {"bold": True}})
        elements += [{"type": "text", "text": f"\n{line}"} for line in lines]
    return {
        # Notifications on a phone show only this. Slack reads `&`, `<` and `>` in it as markup.
        "text": html.escape(one_line(paragraphs[0].title), quote=False),
        "blocks": [{"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": elements}]}],
        "unfurl_links": False,
    }


def _for_teams(paragraphs: Sequence[Paragraph]) -> dict[str, Any]:
    body = []
    for title, url, lines in paragraphs:
        link = {"color": "accent", "selectAction": {"type": "Action.OpenUrl", "url": url}} if url else {}
        body.append({"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": title, "weight": "bolder", **link}]})
        body += [{"type": "RichTextBlock", "spacing": "none", "inlines": [{"type": "TextRun", "text": line}]} for line in lines if line]
    card = {"$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "type": "AdaptiveCard", "version": "1.2", "body": body}
    attachment = {"contentType": "application/vnd.microsoft.card.adaptive", "contentUrl": None, "content": card}
    return {"type": "message", "attachments": [attachment]}
