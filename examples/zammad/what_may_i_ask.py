"""Adds an internal note with the permitted next steps to the Zammad ticket of each open case, whenever they have changed.

Run it every few minutes on the console's machine. It needs only Python and these environment variables: SUPPORTABLE_URL
(http://127.0.0.1:8910), SUPPORTABLE_TOKEN (`supportable serve token zammad`), ZAMMAD_URL, and ZAMMAD_TOKEN (ticket.agent).
"""

import json
import os
import sys
from collections.abc import Iterator
from itertools import count
from typing import Any
from urllib.parse import quote, urlencode
from urllib.request import Request, urlopen

SUBJECT = "What may I ask now"
SETTINGS = ("SUPPORTABLE_URL", "SUPPORTABLE_TOKEN", "ZAMMAD_URL", "ZAMMAD_TOKEN")


def call(system: str, path: str, body: object = None) -> Any:
    """Return what SUPPORTABLE or ZAMMAD answers."""
    address, data = os.environ[f"{system}_URL"].rstrip("/") + path, json.dumps(body).encode() if body else None
    request = Request(address, data, {"Content-Type": "application/json"})  # noqa: S310 - the user's own address
    request.add_unredirected_header("Authorization", ("Token token=" if system == "ZAMMAD" else "Bearer ") + os.environ[f"{system}_TOKEN"])
    try:
        with urlopen(request, timeout=30) as reply:  # noqa: S310 - as above
            return json.load(reply)
    except (OSError, ValueError) as error:
        sys.exit(f"{address}: {error}; check {system}_URL and {system}_TOKEN")


def open_cases() -> Iterator[dict[str, Any]]:
    """Yield the open cases that have a ticket number."""
    page: dict[str, Any] = {"next": "/api/v1/local/cases?open=true"}
    while page["next"]:
        page = call("SUPPORTABLE", page["next"])
        yield from (case for case in page["items"] if case["ticket"])


def ticket_id(number: str) -> int | None:
    """Return the id of the ticket with this number; the search finds those that only mention it, too."""
    for page in count(1):
        found = call("ZAMMAD", f"/api/v1/tickets/search?{urlencode({'query': number, 'page': page, 'per_page': 50})}")
        if isinstance(found, dict):  # Up to Zammad 6.4: the ids, with the tickets among the assets.
            found = [found["assets"]["Ticket"][str(ticket)] for ticket in found["tickets"]]
        own = [ticket["id"] for ticket in found if ticket["number"] == number]
        if own or not found:
            break
    return own[0] if own else None


def note(now: dict[str, Any]) -> str:
    """Return what may be done now, as plain text."""
    lines = [now["headline"], ""]
    for party in now["parties"]:
        lines += [f"- {party['name']} {duty['text']} ({duty['citation']['document']})" for duty in party["now"]]
    if step := now["next_step"]:
        lines += ["", f"Next, {step['party'].replace('-', ' ')}: {step['words']}"]
    return "\n".join([*lines, os.environ["SUPPORTABLE_URL"].rstrip("/") + now["page"]])


def main() -> None:
    """Write the notes that are new."""
    if missing := [name for name in SETTINGS if not os.environ.get(name)]:
        sys.exit(f"set {', '.join(missing)}")
    for case in open_cases():
        ticket, subject = ticket_id(case["ticket"].lstrip("#")), f"{SUBJECT}: {case['id']}"
        if ticket is None:
            sys.stderr.write(f"{case['id']}: Zammad has no ticket {case['ticket']}\n")
            continue
        text = note(call("SUPPORTABLE", f"/api/v1/local/cases/{quote(case['id'], safe='')}/next"))
        earlier = [article for article in call("ZAMMAD", f"/api/v1/ticket_articles/by_ticket/{ticket}") if article["subject"] == subject]
        if not earlier or max(earlier, key=lambda article: article["id"])["body"] != text:
            article = {"subject": subject, "body": text, "content_type": "text/plain", "type": "note", "internal": True, "sender": "Agent"}
            call("ZAMMAD", "/api/v1/ticket_articles", {"ticket_id": ticket, **article})


if __name__ == "__main__":
    main()
