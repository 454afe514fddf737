"""`case ticket` against the required fields and the limits that docs/cases/letters.md lists."""

import json
from contextlib import closing
from pathlib import Path

from supportable.case import casework
from supportable.case.entries import now_in_utc
from supportable.case.loading import load_case
from supportable.case.log.command_types import RecordEntry, RecordReply
from supportable.case.stores.places import open_store
from supportable.cli.case.shared import pack_cache

MAIL = Path(__file__).parents[2] / "scenarios" / "cases" / "mail.yaml"


def test_a_ticket_has_what_its_system_needs_and_fits_its_fields(typed):
    """The required fields are present, and no text exceeds the ticket system's length limit."""
    long = "line\r\n😀😀😀 " * 400
    typed(f"case open {MAIL} --name c --issue '{long}' --as-of 2009-03-02")
    notes = [RecordEntry("note", "customer", now_in_utc(), {"text": f"note {number} {long}"}) for number in range(12)]
    with closing(open_store("cases.sqlite")) as store:
        casework.record_entries(
            store,
            load_case(store, "c", pack_cache()),
            [RecordReply("cluster-vendor", "accepted", notes[0].when, "7" * 300), *notes],
            now_in_utc(),
        )

    def ticket(options):
        done = typed(f"case ticket c --for {options}")
        return json.loads(done.stdout), done.stderr

    (zammad, warnings), (jira, _), (incident, _) = map(ticket, ("zammad --group Users --customer ann@example.org", "jira", "servicenow"))
    summary, description = jira["requestFieldValues"].values()
    lines = (
        (zammad["title"], 250),
        (zammad["note"], 250),
        (summary, 254),
        (incident["short_description"], 160),
        (incident["correlation_id"], 100),
    )

    assert (zammad["group"], zammad["customer_id"], warnings) == ("Users", "guess:ann@example.org", "")
    for text, most in lines:
        assert text.isprintable() and most - 3 <= len(text.encode("utf-16-le")) // 2 <= most
    assert len(description.encode("utf-16-le")) // 2 <= 32_767
    assert "note 11 " in description and "earlier entries are omitted" in description
    by_login, warnings = ticket("zammad --customer ann")
    assert by_login["customer"] == "ann" and "--group" in warnings and "--customer" not in warnings
