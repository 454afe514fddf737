"""Supported releases that an issuer's documents omit."""

import pytest

from judgements import clause, document, pack
from supportable.authoring.checks.flaws import NOTE
from supportable.authoring.checks.release_gaps import release_gaps
from supportable.authoring.commands.lint import _missing_messages
from supportable.facts.conditions import All, Every, InMatrix, Is, Matrix, Row, Some
from supportable.facts.dates import ValidityPeriod
from supportable.facts.truth import UNKNOWN

pytestmark = pytest.mark.quick

RELEASES = ("rhel-8", "rhel-9", "rhel-10")


def life_cycle(*releases: str):
    """Return a pack that gives end-of-support dates for these releases."""
    rows = tuple(Row(release, (Is("nodes.os.release", (release,)),), dates=ValidityPeriod(until="2032-05-31")) for release in releases)
    table = Matrix("ends", ("nodes.os.release",), rows, UNKNOWN)
    within = clause("ends.within", requires=Every("nodes", InMatrix("ends")))._replace(life_cycle=True)
    return pack("vendor", (within,))._replace(id="ends", matrices=(table,))


def policy(*releases: str):
    """Return a pack that requires fencing on these releases."""
    runs = Some("nodes", Is("nodes.os.release", releases))
    return pack("vendor", (clause("fencing", applies=All((runs,)), requires=Is("cluster.fencing_enabled", (True,))),), (document("DOC1"),))


def test_a_supported_release_that_no_clause_on_a_subject_covers_is_a_note():
    """A requirement for RHEL 8 and 9 but not RHEL 10 is reported, with the release's display name."""
    (found,) = release_gaps([life_cycle(*RELEASES), policy("rhel-8", "rhel-9")])

    assert (found.severity, found.kind, found.clauses) == (NOTE, "release not covered", ("fencing",))
    assert "covers RHEL 10," in found.message


def test_nothing_is_reported_if_all_are_named_or_a_release_has_no_life_cycle():
    """A release is not a gap if it has no life cycle, or if another clause on the same subject covers it."""
    assert list(release_gaps([life_cycle(*RELEASES), policy(*RELEASES)])) == []
    assert list(release_gaps([life_cycle("rhel-8"), policy("rhel-8")])) == []
    assert list(release_gaps([life_cycle(*RELEASES), policy("rhel-8", "rhel-9"), policy("rhel-10")])) == []


def test_a_requirement_without_a_failure_message_is_a_note():
    """`failed` and `fix` are expected; with both, there is no note."""
    without_messages = clause("a", requires=Is("cluster.fencing_enabled", (True,)))
    with_messages = without_messages._replace(id="b", failed="Fencing is off.", fix="Switch it on.")

    assert [flaw.message for flaw in _missing_messages(pack("vendor", (without_messages, with_messages)))] == [
        "`a` has no `failed` and no `fix`"
    ]
