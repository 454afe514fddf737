"""The answer that every interface shows. `output/json.py` says which of its fields appear in JSON, and under which keys."""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.answer import parts
from supportable.answer.caveats import End, HalfUpgraded
from supportable.answer.groups import Group, group_for, is_soon
from supportable.answer.next_step import NextStep
from supportable.answer.problem import Problem, depends_on_purchase, group_alike, needs_action
from supportable.answer.stack_row import StackRow
from supportable.answer.status import LIMITED, NOT_SUPPORTED, ONE_SYSTEM, RULES, SUPPORTED, VERDICT, ReplyKind, Status, Subject
from supportable.policy.tables.choices import Choice

OTHER_RULES = "other rules apply otherwise"


def describe_unchecked(items: Sequence[str]) -> list[str]:
    """Return the entry "Unchecked" as a sentence, if it has an item."""
    return [f"Unchecked: {'; '.join(items)}."] if items else []


def describe_release_end(release: str) -> str:
    """Return the text of `Answer.ends` for a release."""
    return f"{release} reaches end of support"


class TypedWords(NamedTuple):
    """How the words and values that the user typed were read."""

    understood: tuple[parts.UnderstoodPhrase, ...] = ()
    not_understood: tuple[str, ...] = ()
    ambiguous: tuple[str, ...] = ()
    """Those of `not_understood` that could stand for several things."""
    warnings: tuple[str, ...] = ()
    """Why a stated fact may not be that of the running system."""
    not_checked: tuple[parts.NotChecked, ...] = ()
    acceptable: tuple[str, ...] = ()
    """The names to add to `accept_unchecked` for an answer without the unread statements and uncovered features."""
    is_partly_read: bool = False
    """Whether one of the `quoted` clauses also gave a fact."""
    undated_software: tuple[str, ...] = ()
    """Those of `not_understood` that are applications which no pack knows, such as `Tomcat 9`."""

    @property
    def other_unread(self) -> tuple[str, ...]:
        """What was not understood, apart from the software without dates."""
        return tuple(words for words in self.not_understood if words not in self.undated_software)

    @property
    def quoted(self) -> tuple[str, ...]:
        """The clauses that were neither checked nor accepted."""
        return tuple(item.words for item in self.not_checked if not item.accepted)


class LifeCycleAge(NamedTuple):
    """The last day on which the end dates of a release or product, such as `RHEL 9`, were known to be current."""

    as_of: str
    name: str
    is_renewable: bool
    """Whether `policy update --dates` renews them."""


class PolicyDataAge(NamedTuple):
    """The age and origin of the rules and dates behind an answer."""

    read_on: str = ""
    """The last day on which any of the vendors' rules was read. They are at least that old."""
    life_cycles: frozenset[LifeCycleAge] = frozenset()
    unsigned: tuple[str, ...] = ()
    """The packs that were installed by an unsigned update."""
    installed_dates: tuple[str, ...] = ()
    """The `unsigned` packs in which only the dates were replaced."""
    minor_dates_as_of: str = ""
    """When the dates of minor releases, which `policy update --dates` does not renew, were last current."""

    @property
    def dates_as_of(self) -> str:
        """The day of the least current life cycle; empty if there is none."""
        return min((age.as_of for age in self.life_cycles), default="")

    @property
    def renewable_as_of(self) -> str:
        """Like `dates_as_of`, but only of the life cycles that `policy update --dates` renews."""
        return min((age.as_of for age in self.life_cycles if age.is_renewable), default="")

    @property
    def has_unsigned_rules(self) -> bool:
        """Whether an unsigned update replaced more than dates."""
        return self.unsigned != self.installed_dates


class Outlook(NamedTuple):
    """The ends of support that lie ahead, and what puts them off."""

    ending_release: str = ""
    """The release whose support ends on `Answer.until`; empty if something else ends then."""
    deadlines: tuple[End, ...] = ()
    """The ends, the earliest first. A system that needs action has only that of `Answer.until`."""
    waivers: tuple[End, ...] = ()
    """The last days of the waivers that it needs now or later, whatever its status."""
    end_pages: tuple[parts.EndPage, ...] = ()
    end_clauses: tuple[str, ...] = ()
    """The ids of the rules that give the ends."""
    bought_offers: tuple[str, ...] = ()
    """The purchased offers that extend support."""
    release_to_keep_updated: str = ""
    """The release of a machine that lasts until its end only with further minor releases."""


class Remarks(NamedTuple):
    """Texts that qualify the headline, by their subject. `Answer.notes` has most of them in the order in which they are shown."""

    more_conditions: tuple[str, ...] = ()
    """The conditions that the headline does not name."""
    caveats: tuple[str, ...] = ()
    """Qualifications of a "supported" answer that no further fact can remove."""
    remedies: tuple[str, ...] = ()
    """Sentences that say what to do about a caveat; they are the last of the notes."""
    possible_ends: tuple[str, ...] = ()
    """Those of the `remedies` that say when a release that was left open may end."""
    doubted_ends: tuple[str, ...] = ()
    """The ends of programs that may not apply, such as "`PHP 8.1` ended on 31 December 2025, unless it is Canonical's package"."""
    fault_warning: str = ""
    """The note on a lost quorum or a failed fence device, with which a system is never fine."""
    newer_releases: tuple[str, ...] = ()
    """For each release that is newer than the packs, the sentences that say so and name the command."""
    side_notes: tuple[str, ...] = ()
    """The notes that the short answer leaves out."""
    command_notes: tuple[str, ...] = ()
    """The notes that say what to type next. The console has links for that."""
    machine_life_cycle: str = ""
    """The end-of-support dates of a machine that is not known to be in a cluster. The headline starts with this text."""


class ListRemarks(NamedTuple):
    """What a list of systems says in this system's row."""

    warnings: tuple[str, ...] = ()
    """What must be said even of a system that is fine."""
    os_dispute: str = ""
    """The different operating systems that sources give for the same machine."""
    life_cycle_gap: str = ""
    """What a machine's end-of-support dates leave open about its products; empty if they account for all of them."""


class Certainty(NamedTuple):
    """What keeps an answer from the group Fine, apart from problems and near ends."""

    has_doubt: bool = False
    """Whether it would not be Fine even if no end were near."""
    may_lack_fixes: bool = False
    """Whether an update gets no more fixes, or a minor release only with an uncommon offer that nobody stated."""
    is_unknown_only_for_software: bool = False
    """Whether it is Unknown, and would be Fine if the user accepted the software without dates."""
    blind_spots: tuple[str, ...] = ()
    """The other words and releases behind which an end of support could hide. They are for comparing answers, and not shown."""
    overdue_reason: str = ""
    """In the console: why it is Unknown although its last facts are fine."""


class Answer(NamedTuple):
    """One status for the whole deployment, with the reasons for it."""

    status: Status
    headline: str
    as_of: str = ""
    about: Subject = ONE_SYSTEM
    decided_group: Group | None = None
    certainty: Certainty = Certainty()
    involved: tuple[str, ...] = ()
    supporting: tuple[str, ...] = ()
    """Of a supported system, the issuers whose rules make a row supported; a component's vendor is not among them."""
    stack: tuple[StackRow, ...] = ()
    """Who supports what: a row for each product, from the application down."""

    # The lines below the headline.
    in_headline: parts.InHeadline = parts.InHeadline()
    notes: tuple[str, ...] = ()
    """Sentences that qualify the headline."""
    remarks: Remarks = Remarks()
    list_remarks: ListRemarks = ListRemarks()
    apart_from_end: parts.ApartFromEnd | None = None
    apart_from_limits: Answer | None = None
    """Where a check found limited support, the answer without the findings that limit it."""
    no_cluster_found: bool = False
    """Whether this is one machine whose whole package list has no cluster software."""

    # What the rules found.
    findings: tuple[Problem, ...] = ()
    fine: tuple[parts.PassedCheck, ...] = ()
    forbidden_elsewhere: tuple[tuple[Problem, ...], ...] = ()
    """For each setting that only other systems' vendors have a rule on, and all forbid: what each of them would find."""
    third_party: tuple[parts.ComponentNote, ...] = ()
    advice: tuple[parts.Passage, ...] = ()
    """Recommendations that the deployment is known not to follow."""
    contradictions: tuple[parts.Precedence, ...] = ()

    # What lies ahead.
    until: str | None = None
    ends: str | None = None
    outlook: Outlook = Outlook()
    next_steps: tuple[NextStep, ...] = ()
    half_upgraded: HalfUpgraded | None = None
    update_level: parts.UpdateLevel | None = None

    # What is not known.
    questions: tuple[parts.OpenQuestion, ...] = ()
    assumed: tuple[parts.Assumption, ...] = ()
    traps: tuple[str, ...] = ()
    """Of a supported system, what was assumed about the things that most often end support."""
    pitfall_faults: tuple[Choice, ...] = ()
    """The bad cases of the `traps`, which an interview offers."""
    not_covered: tuple[str, ...] = ()
    silent: tuple[parts.Passage, ...] = ()
    """Clauses about an uncovered point whose documents do not address this deployment."""
    looked_for: tuple[str, ...] = ()
    """Documents that would answer what is not covered, and could not be found or read."""
    found: str = ""
    """The products found, if no policy covers the operating system."""
    uncovered_products: tuple[str, ...] = ()
    """The application, cluster software or operating systems that no rule covers."""
    unchecked_items: tuple[str, ...] = ()
    """The words, keys, components and features that were not read or not checked, except those that the headline quotes."""
    not_judged: tuple[str, ...] = ()
    """The stated fields and topics that no rule for this system reads."""
    installed: parts.InstalledPrograms = parts.InstalledPrograms()

    # What was read.
    typed_words: TypedWords = TypedWords()
    evidence: parts.EvidenceNotes = parts.EvidenceNotes()
    policy_data: PolicyDataAge = PolicyDataAge()
    unapplied_terms: tuple[parts.UnappliedTerm, ...] = ()

    # The reply to a question in words.
    kind: ReplyKind = VERDICT
    passages: tuple[parts.Rule, ...] = ()
    """The rules closest to the question, best first."""
    more_rules: tuple[parts.Rule, ...] = ()
    """The other rules of the procedure or of the document that was asked about, in the document's order."""
    asked_about: str | None = None
    """The clause of `passages` that a verdict shows first, because the question is about it."""
    only_rule: str | None = None
    """The clause that the status is about, where one rule alone was checked."""
    demand: parts.AskedDemand | None = None
    """The demand of support that the question is about. The headline and the `notes` are then the advice on it."""
    ask_without: str = ""
    """The question without the words that withhold its verdict, if the user may leave them out."""
    is_only_described: bool = False
    """Whether the words describe a system, and ask nothing."""

    def __repr__(self) -> str:
        return f"<Answer {self.status}: {self.headline}>"

    def with_overdue(self, reason: str) -> Answer:
        """Return the answer for facts that may be out of date, which is never Fine. Without a `reason`, nothing changes."""
        if not reason or self.group is not Group.FINE:
            return self
        notes = (f"{reason}, so this may be out of date.", *self.notes)
        certainty = self.certainty._replace(has_doubt=True, overdue_reason=reason)
        return self._replace(certainty=certainty, decided_group=Group.UNKNOWN, notes=notes)

    @property
    def understood(self) -> tuple[parts.UnderstoodPhrase, ...]:
        """How typed words were interpreted."""
        return self.typed_words.understood

    @property
    def not_understood(self) -> tuple[str, ...]:
        """The typed words that were not recognised."""
        return self.typed_words.not_understood

    @property
    def has_badge(self) -> bool:
        """Whether to show the group. "Unknown" would seem to contradict a yes, which gives its reason instead, or a date."""
        if self.group is not Group.UNKNOWN or self.certainty.overdue_reason:
            return True
        return not (self.status == SUPPORTED or self.in_headline.upgrade or self.in_headline.asked_date)

    @property
    def shown_problems(self) -> tuple[Problem, ...]:
        """The findings of the short answer. The earlier ends of a release stand in its row, or below a date that was asked for."""
        if self.in_headline.asked_date:
            return self.findings[:1]
        return tuple(finding for finding in self.findings if not any(map(finding.is_earlier_phase_of, self.findings)))

    @property
    def shown_passages(self) -> tuple[parts.Rule, ...]:
        """The rules that people are shown. Beside a verdict, rules that were found for unrecognised words are mostly irrelevant."""
        # Beside a problem, a rule leads only if it is the point of a question.
        is_asked = self.only_rule or (self.asked_about and self.needs_action)
        if self.kind == VERDICT and self.not_understood and not is_asked:
            return ()
        return self.passages

    @property
    def needs_action(self) -> bool:
        """Whether support is lost or limited, or has ended unless an extension was bought."""
        return needs_action(self.status, self.findings)

    @property
    def group(self) -> Group:
        """How urgent the answer is, which gives it its colour."""
        if self.decided_group is not None:
            return self.decided_group
        # This answer was made without a decision.
        ends_soon = is_soon(self.until, self.as_of)
        return group_for(needs_action=self.needs_action, ends_soon=ends_soon, is_confirmed=self.status == SUPPORTED)

    @property
    def shows_validity(self) -> bool:
        """Whether to say "Valid until". Below a failure, that would read as a promise of support."""
        return self.until is not None and self.status not in (NOT_SUPPORTED, LIMITED)

    @property
    def other_checks(self) -> tuple[parts.PassedCheck, ...]:
        """The passed checks that the stack does not show: features, waivers and purchased offers."""
        checks = self.fine
        if self.stack or self.in_headline.asked_date:
            checks = tuple(check for check in checks if not check.in_stack)
        shown = []
        for check in checks:
            # A topic rule repeats the sentence of its clause, with the title of the document.
            has_topic_rule = any(other.clause.startswith(f"{check.clause}.") for other in checks)
            if not has_topic_rule:
                shown.append(check)
        return tuple(shown)

    @property
    def other_advice(self) -> tuple[parts.Passage, ...]:
        """The advice without a document's grade for a third-party component, which the note on that component already gives."""
        documents = {note.address for note in self.third_party}
        return tuple(advice for advice in self.advice if advice.is_recommendation or advice.address not in documents)

    @property
    def problems_come_first(self) -> bool:
        """Whether the problems are shown before a list of rules, which then is only related to what was said."""
        return self.kind == RULES and self.asked_about is None

    @property
    def depends_on_purchase(self) -> bool:
        """Whether the answer is open because nobody said whether extended support was bought."""
        return depends_on_purchase(self.status, self.findings)

    @property
    def details(self) -> tuple[str, ...]:
        """The sentences to show directly below the headline: further conditions, notes, and what was not checked."""
        situations = self.situations
        required = [text for text in self.remarks.more_conditions if text not in situations]
        assumed = [text for text in self.remarks.more_conditions if text in situations]
        sentences = []
        if required:
            label = "Conditions" if tuple(required) == self.requirements else "Further conditions"
            sentences.append(f"{label}: {'; '.join(required)}.")
        if assumed:
            label = f"Assuming ({OTHER_RULES})" if tuple(assumed) == situations else "Also assuming"
            sentences.append(f"{label}: {'; '.join(assumed)}.")
        return (*sentences, *self.notes, *describe_unchecked(self.unchecked_items))

    @property
    def conditions(self) -> tuple[str, ...]:
        """The assumptions of a "supported" answer that are often wrong: the `requirements`, then the `situations`."""
        return (*self.requirements, *self.situations)

    @property
    def requirements(self) -> tuple[str, ...]:
        """The conditions of "supported, if ...", without which support is lost."""
        return parts.list_requirements(self.assumed) if self.status == SUPPORTED else ()

    @property
    def situations(self) -> tuple[str, ...]:
        """The conditions of "supported, assuming ...". In another situation other rules apply, which may be met as well."""
        return parts.list_situations(self.assumed) if self.status == SUPPORTED else ()

    @property
    def conditions_in_words(self) -> str:
        """All conditions as the end of a sentence that says "supported"; empty if there are none."""
        lists = (("if", self.requirements), ("assuming", self.situations))
        return "".join(f", {word} {' and '.join(texts)}" for word, texts in lists if texts)

    @property
    def problem_groups(self) -> tuple[tuple[Problem, ...], ...]:
        """The distinct problems; findings with the same text are grouped."""
        return group_alike(self.findings)
