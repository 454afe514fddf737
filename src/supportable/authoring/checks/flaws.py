"""The kinds of flaw that a pack (a folder with a vendor's rules) can have even though it loads, such as a rule that can never fail.

The modules beside this one find them. An error makes `policy lint` fail; a note does not.
"""

from typing import NamedTuple

from supportable.authoring.testing.witnesses import Witness
from supportable.errors import Place
from supportable.policy.engine.clauses import Clause, TopicRule

ERROR, NOTE = "error", "note"

FLAW_KINDS = {
    "table rows contradict": "a row has no effect, because another row rules out everything that it lists",
    "table rows overlap": "two rows conflict on some combinations, and neither is an exception to the other",
    "table row repeats": "a row is redundant with other rows",
    "table has a hole": "two rows leave a gap in a range",
    "dead clause": "a clause applies to no deployment",
    "never holds": "a requirement never holds where it applies",
    "never fails": "a requirement never fails where it applies",
    "no clause leads there": "no clause leads to a tier",
    "yields to nobody": "a clause yields to another, but the two never apply together",
    "documents contradict": "two requirements apply to the same deployment and cannot both hold",
    "documents disagree": "two clauses have the same requirement but cap at different tiers",
    "unknown question": "a tier's `provided` names a question that no vocabulary defines",
    "defaults clash": "defaults of two packs have the same rank and can both assume a field",
    "name is built in": "a user's pack defines a field, topic or value that a built-in pack has too",
    "trap fails no rule": "the facts of a trap's `fault` can fail no requirement",
    "dead end": "a supported deployment with these facts has no upgrade path when its support ends",
    "procedure lacks a part": "a move lacks `data`, `clients` or `retire`, or work that goes node by node lacks `wait`",
    "no words for a failure": "a requirement lacks `failed` or `fix`, so users see the rule instead of the problem",
    "topic rule without examples": "a rule about a topic, or its group, lacks the examples that test it",
    "phrase example fails": "an example question is not parsed as its phrase specifies",
    "topic without a rule": "a vocabulary defines a topic that no rule of any pack reads",
    "release not covered": "a document covers some releases of a product but omits one that is in support",
    "release in no table": "the tables on a subject list some releases of a product but omit one that is in support",
    "newer revision known": "another pack cites a newer revision of a document",
    "pack older than its documents": "a pack's revision is earlier than the date on which one of its documents was retrieved",
    "table used beyond what it says": "a table allows a release that the document does not name",
    "level against the wording": "a clause's level does not match the wording of its quotation",
    "prohibition not evaluated": "a statement forbids or requires something, and no requirement or topic rule evaluates it",
    "condition not evaluated": "a rule's `provided` names a release, update, count, latency or mode, and has no `checked`",
    "case disagrees": "the answer for a case differs from what its document says",
    "typical system changed": "the answer for a typical system does not have the status that `systems.yaml` expects",
    "lifted on the next release": "a failing example becomes supported on a neighbouring release, and no review says why",
    "closed list": "a requirement refuses values that it never names, and no review says that the document excludes them",
    "rule not tested": "a rule is listed as tested, but no case of its document makes it fail",
    "tested rule not listed": "a case of its document makes a rule fail, but the rule is not listed as tested",
    "second copy of a date": "a rule, table, example or message repeats an end date instead of referring to the release's entry",
    "dates not read": "a release has end dates, but no rule that applies to it reads them",
    "no way out": "no deployment with these facts reaches the best tier",
}


class Flaw(NamedTuple):
    """A flaw: one of `FLAW_KINDS`, its message, a hint on how to fix it, and the ids of the clauses (rules) concerned.

    `facts` describes a deployment that shows the flaw, if there is one.
    """

    severity: str
    kind: str
    message: str
    hint: str
    place: Place | None = None
    clauses: tuple[str, ...] = ()
    facts: Witness = ()


def flaw_in(clause: Clause | TopicRule, severity: str, kind: str, message: str, hint: str) -> Flaw:
    """Return a flaw that concerns one clause, at that clause's line."""
    return Flaw(severity, kind, message, hint, clause.place, (clause.id,))
