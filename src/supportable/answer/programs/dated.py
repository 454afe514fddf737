"""Turns the dates of the table of programs into rows, problems and ends, and words what the table leaves open.

No pack has a rule on `Tomcat 8.5`. Its end of support still needs one to cite, so that plans, fleets and reports treat it like any
other. `make_end_rule` makes that rule from the date's source. It is never evaluated.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property, lru_cache

from supportable.answer.age import UPDATE_DATES, describe_open_end
from supportable.answer.answer import LifeCycleAge, PolicyDataAge, describe_release_end
from supportable.answer.caveats import BoughtSupport, EndKind, LoneMachine
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.locations import location_of
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure, lift_by_contract
from supportable.answer.programs.judged import PROGRAM_DATES, DoubtfulProgram, JudgedProgram, ProgramDates
from supportable.answer.programs.placing import choose_surest, list_nodes
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.answer.status import NOT_SUPPORTED
from supportable.errors import Place
from supportable.facts.conditions import All
from supportable.facts.deployment import Deployment
from supportable.facts.fact import UnclearInput, UnclearReason
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.programs import Presence
from supportable.facts.terms import Purchase
from supportable.formatting.words import day_in_words
from supportable.names import issuer_called
from supportable.policy.engine.clauses import Citation, Clause, Level, Pack, Tier
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE
from supportable.policy.engine.documents import Document
from supportable.products.catalogue import Kind, Product, find_release, get_listed_product
from supportable.products.ends import describe_source, is_renewed
from supportable.products.standings import EndOfSupport, ProgramSupport, Standing
from supportable.program_dates.records import NoDay, make_vendor_id

_ENDED_TIER = Tier("ended", "Support has ended", Level.UNSUPPORTED, "The release gets no more fixes.")
_DATES_SITE = "endoflife.date"
_ANY_MOVE = "Move to a release that is still supported."
_HOW_TO_STATE_ORIGIN = (
    "Write `(distribution's package)` or `(vendor's package)` after its name, or state `nodes.os.distribution_packages` for the machine."
)

type FindEnd = Callable[[Sequence[str]], EndDate | None]


class DatedProgram(JudgedProgram):
    """A program that has an end date in the table of programs, and no rules.

    `records` are all its entries in the input. `find_system_end` returns the end of support of its operating system.
    """

    def __init__(self, records: Sequence[ProgramDates], stated: Deployment, find_system_end: FindEnd, as_of: str) -> None:
        programs = [record.program for record in records]
        self.product, self.support = records[0].release.product, records[0].support
        assert self.support.end is not None
        self.end = self.support.end
        self.has_ended = self.support.standing is Standing.ENDED
        self._find_system_end = find_system_end
        self._where = tuple(dict.fromkeys(location_of(program.source) for program in programs))
        field = OS_RELEASE if Kind.APPLIANCE in self.product.kinds else WORKLOAD_RELEASE
        super().__init__(choose_surest(programs), field, list_nodes(programs, stated))
        self.names = frozenset(program.full_name for program in programs)
        self._contract = self._find_contract(stated, as_of) if stated.purchases else None

    def _find_contract(self, stated: Deployment, as_of: str) -> Purchase | None:
        """Return the contract that is in force for it. One with its own maintainer lasts no longer than the paid support on sale."""
        # Imported lazily for fast startup: most systems have no terms.
        from supportable.answer.problems.third_parties import find_contract

        contract = find_contract(self.support.release, stated)
        if contract is None:
            return None
        named, own = (find_release(name, is_software=True) for name in (contract.release, self.support.release))
        if named and own and not named.belongs_to(own):
            return None
        if not (offered_until := self._find_last_day_sold(contract)):
            return contract
        return contract._replace(until=min(contract.until, offered_until)) if offered_until >= as_of else None

    def _find_last_day_sold(self, contract: Purchase) -> str:
        is_from_maintainer = issuer_called(contract.provider).casefold() == issuer_called(self.end.maintainer).casefold()
        return (self.end.extended or "") if is_from_maintainer else ""

    @cached_property
    def _rule(self) -> ClauseOutcome:
        move = f"Move to {self.support.target}." if self.support.target else _ANY_MOVE
        return make_end_rule(self.end, move, CODE_FALSE if self.has_ended else CODE_TRUE)

    @property
    def failures(self) -> tuple[Failure, ...]:
        """Its end of support, if that has passed."""
        if not self.has_ended:
            return ()
        failure = Failure(self._rule, Level.UNSUPPORTED)
        return (lift_by_contract(failure, self._contract) if self._contract else failure,)

    @cached_property
    def end_dates(self) -> tuple[EndDate, ...]:
        """Its end of support, if that is announced and lies ahead."""
        release, contract = self.support.release, self._contract
        end = EndDate(self.end.last_day or "", EndKind.LIFE_CYCLE, self._rule, describe_release_end(release), self.field, release)
        if self.end.day is NoDay.WITH_OS and (system_end := self._find_system_end(self.nodes or ())):
            end = end._replace(day=system_end.day, bought=system_end.bought)
        if contract and (self.has_ended or "" < end.day < contract.until):
            offer = f"your contract with {contract.provider}"
            bought = BoughtSupport(offer, release, end.day, self._find_last_day_sold(contract), contract.provider)
            end = end._replace(day=contract.until, kind=EndKind.OFFER, text=f"{offer} for {release} ends", bought=bought)
            return (end._replace(is_bought_ahead=not self.has_ended),)
        return (end,) if end.day and not self.has_ended else ()

    @cached_property
    def row(self) -> StackRow:
        layer = Layer.OPERATING_SYSTEM if self.field == OS_RELEASE else Layer.APPLICATION
        row = StackRow(layer, self.support.release, self.end.maintainer, nodes=self.nodes, clauses=(self._rule.clause.id,))
        row = row._replace(where=self._where, program=self.program, dates_page=self.end.source)
        if self.has_ended and not self._contract:
            return row._replace(status=RowStatus.NOT_SUPPORTED, has_ended=True, ended=self.end.last_day or "")
        if self.end.day is NoDay.WITH_OS and not self.end_dates:
            # The distribution itself has ended, and its row says what follows from that.
            return row
        until = self.end_dates[0].day if self.end_dates else None
        return row._replace(status=RowStatus.SUPPORTED, until=until, next_end=until or "", issuer=self._rule.pack.issuer)

    @property
    def issuers(self) -> tuple[str, ...]:
        """Its maintainer, unless it is only installed and in support."""
        is_irrelevant = self.program.presence is Presence.INSTALLED and not self.has_ended
        return () if is_irrelevant else (self._rule.pack.issuer,)

    @property
    def is_undecided(self) -> bool:
        """Always false: an undecided program is a `DoubtfulProgram` instead."""
        return False

    def add_to(self, machine: LoneMachine) -> LoneMachine:
        """Add the program's end to the life cycles of a single machine, if the program runs or is the first to end."""
        ends_first = bool(self.end_dates) and all(self.end_dates[0].day < end.day for end in machine.releases)
        is_listed = any(end.product == self.support.release for end in machine.releases)
        if is_listed or (self.program.presence is Presence.INSTALLED and not ends_first):
            return machine
        return super().add_to(machine)

    def list_problems(self) -> Iterator[Problem]:
        """Yield its end of support in words, if that has passed."""
        if not self.has_ended or self._contract:
            return
        clause, pack, day = self._rule.clause, self._rule.pack, self.end.last_day or ""
        document = pack.documents[0]
        problem = Problem(
            issuer=pack.issuer,
            clause=clause.id,
            status=NOT_SUPPORTED,
            text=f"Support for {self.support.release} {_describe_ended(self.end)}.",
            fix=" ".join(filter(None, (clause.move, _describe_other_dates(self.support)))),
            move=clause.move,
            unless=None,
            words="",
            document=document.title,
            address=document.address,
            author=document.author,
            where=self._where,
            last_day=day,
            source_date=document.revision,
            source_note="The date is known only from a secondary source." if document.author else "",
            releases=((self.field, self.support.release),),
            ends_life_cycle=True,
        )
        yield self.say_where(problem)


def judge_dated_programs(
    datings: Iterable[ProgramDates], stated: Deployment, find_system_end: FindEnd, as_of: str = ""
) -> tuple[DatedProgram, ...]:
    """Return one program for each release, in the order of their names. The input may have up to five entries for one of .NET."""
    return tuple(DatedProgram(records, stated, find_system_end, as_of) for records in _group_releases(datings))


def _group_releases(datings: Iterable[ProgramDates]) -> list[list[ProgramDates]]:
    by_support: dict[ProgramSupport, list[ProgramDates]] = {}
    for dating in datings:
        by_support.setdefault(dating.support, []).append(dating)
    return sorted(by_support.values(), key=lambda records: (records[0].support.release.casefold(), repr(records[0].support)))


@lru_cache(maxsize=4096)
def make_end_rule(end: EndOfSupport, move: str = _ANY_MOVE, code: int = CODE_TRUE) -> ClauseOutcome:
    """Return the rule that stands for a date, in a pack of its own. Its id names the product, and any distribution."""
    rule_id = ".".join(filter(None, (PROGRAM_DATES, end.product, end.system)))
    product = get_listed_product(end.product)
    as_of = end.as_of or ""
    author = _DATES_SITE if _DATES_SITE in end.source else ""
    title = f"{end.maintainer}'s packages: life cycles" if end.system else f"{product.title}: life cycle"
    title += f", via {author}" if author else ""
    document = Document(
        id=rule_id,
        title=title,
        address=end.source,
        revision=as_of,
        published=None,
        not_before=None,
        effective_from=None,
        effective_until=None,
        retrieved=as_of,
        confidence="secondary" if author else "full",
        note="",
        current_on=as_of,
        author=author,
    )
    says = f"The release of {product.title} is within its life cycle."
    citation = Citation(document.id, section="releases", words="")
    clause = Clause(
        id=rule_id,
        kind="requirement",
        applies=All(()),
        requires=All(()),
        caps=_ENDED_TIER.id,
        says=says,
        why="",
        citation=citation,
        confidence=document.confidence,
        place=Place(PROGRAM_DATES),
        life_cycle=True,
        move=move,
    )
    issuer = issuer_called(end.maintainer)
    if issuer == end.maintainer:
        issuer = make_vendor_id(end.maintainer)
    pack = Pack(PROGRAM_DATES, issuer, product.title, as_of, (_ENDED_TIER,), (document,), (clause,), life_cycle=True)
    return ClauseOutcome(clause, pack, code)


def find_cited_pack(rule_id: str) -> Pack:
    """Return the pack of a rule that `make_end_rule` made."""
    product, _, system = rule_id.removeprefix(f"{PROGRAM_DATES}.").partition(".")
    return make_end_rule(describe_source(product, system or None)).pack


def find_program_data_age(product: Product, end: EndOfSupport) -> PolicyDataAge:
    """Return the age of one date. Only the vendors' shipped dates can be renewed."""
    if end.as_of is None:
        return PolicyDataAge()
    is_renewable = not (end.own_file or end.system)
    name = f"{end.maintainer}'s packages" if end.system else product.title
    unsigned = (PROGRAM_DATES,) if is_renewable and is_renewed(product) else ()
    life_cycle = LifeCycleAge(end.as_of, name, is_renewable=is_renewable)
    return PolicyDataAge(life_cycles=frozenset([life_cycle]), unsigned=unsigned, installed_dates=unsigned)


def _describe_ended(end: EndOfSupport) -> str:
    return f"ended on {day_in_words(end.last_day)}" if end.last_day else "has ended"


def _describe_other_dates(support: ProgramSupport) -> str:
    """Say what an ended release gets from paid support, and when it ended for the other maintainer."""
    end, other_end = support.end, support.other_end
    if end and end.extended:
        example = f"`{support.release} by {end.maintainer} until DAY`"
        return f"Paid support is available until {day_in_words(end.extended)}; if you have it, state {example} as extended support."
    return describe_ended_package(other_end) if other_end else ""


def describe_ended_package(end: EndOfSupport) -> str:
    """Say when a distribution's package of a release ended."""
    return f"{end.maintainer}'s package {_describe_ended(end)}."


def list_doubtful_programs(datings: Iterable[ProgramDates], stated: Deployment) -> Iterator[DoubtfulProgram]:
    """Yield the programs whose names do not say which date counts."""
    for records in _group_releases(datings):
        programs = [record.program for record in records]
        program, support = choose_surest(programs), records[0].support
        reason, remedy = _describe_doubt(support)
        name = support.release
        doubt = UnclearInput((WORKLOAD_PRODUCT,), reason, program.source, typed=name, remedy=remedy, obstacle=UnclearReason.MENTIONED)
        row = StackRow(Layer.APPLICATION, support.release, vendor=None, nodes=list_nodes(programs, stated), status=RowStatus.OPEN)
        row = row._replace(where=(location_of(program.source),), program=program)
        yield DoubtfulProgram(doubt, row)


def _describe_doubt(support: ProgramSupport) -> tuple[str, str]:
    """Return what follows the name of a release in the headline, and what to do."""
    end, other_end = support.end, support.other_end
    if support.choices:
        return "may have ended", f"Which is it? Write its release as {' or '.join(f'`{choice}`' for choice in support.choices)}."
    if end is None:
        return "may have ended", f"Write the full version of {support.release}."
    if support.standing is Standing.MAY_HAVE_ENDED:
        update = f"Import a newer `{end.own_file.name}` with `supportable policy import-dates`." if end.own_file else UPDATE_DATES
        return "may have ended", f"{describe_open_end(support.release, end.as_of or '')} {update}"
    if support.standing is Standing.STILL_BUILT:
        listed = f"{support.release} is listed as {_describe_ended(end)}, but it is the newest release, and still gets builds."
        return "may have ended", f"{listed} Ask {end.maintainer} for its last day, and import that as your own date."
    if support.standing is Standing.WHOSE_BUILD:
        reason = f"{_describe_ended(end)} if it is {end.maintainer}'s"
        builds = [f"`{get_listed_product(build.product).title}`" for build in (end, other_end) if build]
        return reason, f"Whose {support.release} is it? Write its full name, such as {' or '.join(builds)}."
    if other_end is None:
        reason = f"{_describe_ended(end)}, unless it is the distribution's package"
        return reason, f"Whose package is {support.release}? {_HOW_TO_STATE_ORIGIN}"
    whose = f"{other_end.maintainer}'s package" if other_end.system else "the vendor's package"
    return f"{_describe_ended(end)}, unless it is {whose}", f"{describe_lasting(support.release, other_end)} {_HOW_TO_STATE_ORIGIN}"


def describe_lasting(release: str, end: EndOfSupport) -> str:
    """Say how long a maintainer still supports a release."""
    if end.day is NoDay.WITH_OS:
        return f"{end.maintainer} maintains its {release} for as long as the operating system."
    until = f" until {day_in_words(end.last_day)}" if end.last_day else ""
    return f"{end.maintainer[:1].upper()}{end.maintainer[1:]} maintains its {release}{until}."
