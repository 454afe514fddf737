"""What an answer is made of: plain values, with the names that `answer` has in JSON."""

from __future__ import annotations

from supportable.facts.component import Component
from supportable.facts.fact import Value, _Absent
from supportable.facts.tuples import NamedTuple

SUPPORTED, LIMITED, NOT_SUPPORTED, OPEN, NOT_COVERED = "supported", "limited", "not-supported", "open", "not-covered"
VERDICT, RULES, PROCESS = "verdict", "rules", "process"
"""The kinds of reply: a judgement of facts, the closest rules without one, or what a vendor's support does."""
ONE_SYSTEM, SEVERAL, POINT = "system", "systems", "point"
"""What a verdict is about: one system, all the systems that a question may mean, or one point whatever the system."""


def end_of_support(release: str) -> str:
    """Return the text of `Answer.ends` for a release."""
    return f"{release} reaches end of support"


class Where(NamedTuple):
    """Where a fact was read; `words` where it was said in a question."""

    file: str | None
    line: int | None = None
    words: str | None = None


class Problem(NamedTuple):
    """What is the matter, how to mend it, and the vendor's own words. `unless` names what would change it, had it been bought."""

    issuer: str
    clause: str
    status: str
    text: str
    fix: str | None
    unless: str | None
    words: str
    document: str
    address: str
    where: tuple[Where, ...]
    part_of: str = ""

    @property
    def rule(self) -> str:
        """The clause as search knows it: one about a topic by the clause that it is part of."""
        return self.part_of or self.clause


class Fine(NamedTuple):
    """What is in order, in a sentence; `by_waiver` where it fails and was excepted."""

    issuer: str
    clause: str
    text: str
    by_waiver: bool = False


class Passage(NamedTuple):
    """A clause and its document: something to read, no judgement."""

    issuer: str
    clause: str
    text: str
    document: str
    address: str


class Rule(NamedTuple):
    """A rule that search found. It is something to read; its `stance` labels its own sentence and judges no system.

    `applies` compares `applies_to` with the products that were named: `None` where they do not tell. `notes` say why it may not
    count (another product, a newer source). `rows` are those of its tables that have the releases named. A duty has `party`,
    `modality` and `conditions`.
    """

    issuer: str
    clause: str
    text: str
    document: str
    address: str
    stance: str
    applies: bool | None
    words: str
    published: str | None
    applies_to: str = ""
    notes: tuple[str, ...] = ()
    rows: tuple[str, ...] = ()
    party: str | None = None
    modality: str | None = None
    conditions: str | None = None


class Precedence(NamedTuple):
    """Two clauses of different pages that answer otherwise, the rule by which one counts, and all that in words."""

    issuer: str
    prevailing: str
    yielding: str
    rule: str
    text: str


class ComponentNote(NamedTuple):
    """What an issuer's support will and will not do about a third-party component, and the clause that says so."""

    component: Component
    issuer: str
    clause: str
    text: str
    document: str
    address: str


class Understood(NamedTuple):
    """Words that somebody wrote, and what they were taken for. With `implied`, nobody wrote `words`: they are the reason for the facts."""

    words: str
    text: str
    fields: dict[str, Value | _Absent]
    implied: bool = False


class Asked(NamedTuple):
    """A question that matters, the fields that answer it, and how to find out."""

    text: str
    fields: tuple[str, ...]
    how: str


class Assumed(NamedTuple):
    """What was taken for ordinary. `value` is `None` for "whatever the documents ask for"."""

    text: str
    fields: tuple[str, ...]
    value: Value | _Absent | None
    ask: bool
    why: str
    if_so: str = ""


class Answer(NamedTuple):
    """One status for the whole deployment, with what leads to it."""

    status: str
    headline: str
    involved: tuple[str, ...] = ()
    findings: tuple[Problem, ...] = ()
    fine: tuple[Fine, ...] = ()
    understood: tuple[Understood, ...] = ()
    not_understood: tuple[str, ...] = ()
    questions: tuple[Asked, ...] = ()
    assumed: tuple[Assumed, ...] = ()
    not_covered: tuple[str, ...] = ()
    until: str | None = None
    ends: str | None = None
    read_on: str = ""
    """The newest day on which one of its documents was read."""
    passages: tuple[Rule, ...] = ()
    """The rules closest to a question in words, best first."""
    silent: tuple[Passage, ...] = ()
    """Clauses on what is not covered whose documents say nothing of this deployment."""
    looked_for: tuple[str, ...] = ()
    """Documents that would answer what is not covered, and could not be found or read."""
    contradictions: tuple[Precedence, ...] = ()
    bought: tuple[str, ...] = ()
    """What was bought to lift an end of support, with what it gives where a document says so."""
    caveats: tuple[str, ...] = ()
    """What a yes says beside it, and no fact about the deployment can change."""
    kind: str = VERDICT
    more_rules: tuple[Rule, ...] = ()
    """The other rules of the procedure or of the document that was asked about, in the document's order."""
    asked_about: str | None = None
    """The clause of `passages` that a verdict shows first, because the question is about it."""
    only_rule: str | None = None
    """The clause that the status is about, where one rule alone was checked."""
    about: str = ONE_SYSTEM
    third_party: tuple[ComponentNote, ...] = ()
    advice: tuple[Passage, ...] = ()
    """Recommendations that the deployment is known not to follow."""
    found: str = ""
    """What runs there, where no rule names it because no policy covers its operating system."""
    life_cycle: str = ""
    """Until when its releases are in support, for a machine that is not known to be in a cluster. The headline opens with it."""
    unsigned: tuple[str, ...] = ()
    """The packs behind it that came by an unsigned update."""
    more_conditions: tuple[str, ...] = ()
    """The `conditions` that the headline does not name."""
    notes: tuple[str, ...] = ()
    """Sentences that qualify the headline."""
    ending_release: str = ""
    """The release whose support ends on `until`; empty if something else ends then."""

    @property
    def details(self) -> tuple[str, ...]:
        """The sentences to show directly below the headline: further conditions, then notes."""
        label = "Conditions" if self.more_conditions == self.conditions else "Further conditions"
        return (f"{label}: {'; '.join(self.more_conditions)}.", *self.notes) if self.more_conditions else self.notes

    def with_end(self, day: str | None, release: str) -> Answer:
        """Return the answer as valid until a release reaches end of support."""
        return self._replace(until=day, ends=end_of_support(release), ending_release=release) if day else self

    @property
    def conditions(self) -> tuple[str, ...]:
        """What "supported, if ..." depends on: assumptions that are often wrong. Empty for a plain yes and for any other status."""
        if self.status != SUPPORTED:
            return ()
        return tuple(dict.fromkeys(entry.if_so for entry in self.assumed if entry.ask and entry.if_so))

    @property
    def matters(self) -> tuple[tuple[Problem, ...], ...]:
        """What is wrong, each once: the findings that say the same stand together."""
        found: dict[tuple[str, str, str | None], list[Problem]] = {}
        for one in self.findings:
            found.setdefault((one.status, one.text, one.unless), []).append(one)
        return tuple(map(tuple, found.values()))
