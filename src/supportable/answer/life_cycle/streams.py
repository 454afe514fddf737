"""Finds the update streams of a node's minor release, and the one that the node has: stated, or included in its edition.

A stream is a supply of fixes for one minor release: the standard updates, or a paid offer such as Extended Update Support (EUS).
Each has a table in the vendor's roadmap pack. "RHEL 9.6 EUS" has the stream that ends on 2027-05-31; plain "RHEL 9.6" may have any.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.answer.assuming.defaults import ASSUMED
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.problems.failures import Failure, FailureBasis, make_failures
from supportable.evidence.waiver import Waiver
from supportable.facts.conditions import Matrix, Row
from supportable.facts.dates import NO_DATE, next_date
from supportable.facts.deployment import Values
from supportable.facts.fact import ABSENT, Absence, Value, fact_for
from supportable.facts.field_names import OS_EDITION, OS_EXTENDED_SUPPORT, OS_MINOR_RELEASE, OS_RELEASE
from supportable.facts.fields import family_of
from supportable.facts.scopes import fits
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import CODE_TRUE, Compiled
from supportable.policy.tables.defaults import defaults_of
from supportable.policy.tables.products import MinorReleases, all_minor_releases, minor_releases
from supportable.upgrades.successors import is_in_support


class UpdateStreams(NamedTuple):
    """The rows that date a node's minor release: one for the standard updates, and one for each offer that is sold for it."""

    node: Values
    """The facts of the node, together with those of its deployment."""
    minors: MinorReleases
    """How the vendor names and dates the minor releases of this family. Its `table` is the name of the standard stream."""
    pack: Pack
    rows: Mapping[str, Row]
    """The row for each stream, by its name."""

    @property
    def release(self) -> str:
        """The name of the minor release, with that of its product."""
        return f"{self.minors.name} {minor_of(self.node, self.minors)}"

    @property
    def standard(self) -> Row:
        return self.rows[self.minors.table]

    @property
    def is_final(self) -> bool:
        """Whether it has no successor, and so ends with its major release."""
        return not is_in_support(OS_RELEASE, self.node[OS_RELEASE], next_date(stated_end(self.standard)))

    @property
    def edition(self) -> Value | Absence:
        """The stated edition, or else the one that is assumed for the application."""
        if OS_EDITION in self.node:
            return self.node[OS_EDITION]
        for default in defaults_of([OS_EDITION]):
            for edition in self.minors.editions:
                if default.values[OS_EDITION] == (edition,) and fits(default.when, self.node):
                    return edition
        return ABSENT

    @property
    def has_undated_offer(self) -> bool:
        """Whether the node has an offer for which the pack has no dates at all."""
        stated_offer = self.node.get(OS_EXTENDED_SUPPORT)
        return stated_offer in self.minors.offers and stated_offer not in map(_name_table, self.pack.matrices)

    @property
    def own(self) -> str:
        """The longest stream that the node has; empty if that is not known."""
        if len(self.rows) == 1:
            return self.minors.table
        if self.has_undated_offer:
            return ""
        stated_offer = self.node.get(OS_EXTENDED_SUPPORT)
        included = self.minors.editions.get(str(self.edition))
        node_streams = [name for name in self.rows if name in (stated_offer, included)]
        if node_streams:
            return max(node_streams, key=self.last_day)
        return self.minors.table if stated_offer is ABSENT else ""

    @property
    def has_offer(self) -> bool:
        """Whether the node's stream is a paid one."""
        return self.own in self.minors.offers

    @property
    def longest(self) -> str:
        """The stream that ends last; of several, the last in the pack."""
        return max(reversed(list(self.rows)), key=self.last_day)

    def last_day(self, stream: str) -> str:
        """Return the last day on which a stream counts as running. After a planned end, that is some weeks later."""
        return self.rows[stream].dates.until or NO_DATE

    def is_superseded(self, as_of: str) -> bool:
        """Return whether the next minor release is out, or was planned to be."""
        return stated_end(self.standard) < as_of


def stated_end(row: Row) -> str:
    """Return the end as the vendor gives it, planned or not."""
    return row.planned_end or row.dates.until or NO_DATE


def roadmap_of(packs: Iterable[Compiled], minors: MinorReleases) -> Pack | None:
    """Return the pack with the dates of minor releases, if it is loaded."""
    for compiled in packs:
        documents = compiled.pack.documents
        if documents and documents[0].id == minors.document:
            return compiled.pack
    return None


def minor_of(node: Values, minors: MinorReleases) -> str:
    """Return the minor release of a node as people write it: `9.4`."""
    return f"{str(node.get(OS_RELEASE)).removeprefix(f'{minors.family}-')}.{node.get(OS_MINOR_RELEASE)}"


def _name_table(matrix: Matrix) -> str:
    """Return a table's id without its prefix. For the table of a stream, that is the name of the stream."""
    return matrix.id.partition(".")[2]


def find_streams(node: Values, packs: Iterable[Compiled]) -> UpdateStreams | None:
    """Return the streams of a node whose minor release has dates. `node` includes the facts of its deployment."""
    minors = minor_releases(family_of(node.get(OS_RELEASE))) if OS_MINOR_RELEASE in node else None
    if minors is None or (pack := roadmap_of(packs, minors)) is None:
        return None
    number = minor_of(node, minors)
    rows: dict[str, Row] = {}
    for matrix in pack.matrices:
        if _name_table(matrix) in (minors.table, *minors.offers):
            rows |= {_name_table(matrix): row for row in matrix.rows if row.id == number}
    return UpdateStreams(node, minors, pack, rows) if minors.table in rows else None


def streams_by_node(context: RuleContext) -> dict[str, UpdateStreams]:
    """Return the streams of each kind of node that has any."""
    by_node = {}
    for node in context.known.nodes:
        if OS_MINOR_RELEASE in node.values and (streams := find_streams({**context.known.values, **node.values}, context.packs)):
            by_node[node.name] = streams
    return by_node


def needs_later_minor(context: RuleContext, nodes: Collection[str] | None, day: str) -> bool:
    """Return whether one of these nodes gets fixes until a day only on a later minor release; `None` stands for all."""
    for name, streams in streams_by_node(context).items():
        ends_earlier = not streams.is_final and streams.last_day(streams.own or streams.minors.table) < day
        if ends_earlier and (nodes is None or name in nodes):
            return True
    return False


def find_ended_streams(context: RuleContext, strict_outcomes: Sequence[ClauseOutcome]) -> list[Failure]:
    """Return the further rules that fail, waived or not, supposing that a node has no longer stream than its known one.

    The strict verdict leaves them unknown, because an edition or a purchase that nobody named may give a longer stream.
    """
    supposed = context.known
    for name, streams in streams_by_node(context).items():
        if streams.own and streams.rows[streams.own].has_expired and not streams.rows[streams.longest].has_expired:
            values = {OS_EDITION: streams.edition, OS_EXTENDED_SUPPORT: ABSENT}
            assumed_facts = {field: fact_for(value, ASSUMED) for field, value in values.items() if field not in streams.node}
            supposed = supposed.with_facts(assumed_facts, on={name})
    if supposed is context.known:
        return []
    update_rules = [rule for rule in context.run(supposed) if rule.is_about_minor_updates]
    failed = [rule for rule in update_rules if rule not in strict_outcomes]
    failures = make_failures(supposed, failed, outcomes=())
    return [failure._replace(basis=FailureBasis.BY_OWN_STREAM, fails_in=supposed) for failure in failures]


def find_stream_waiver(context: RuleContext) -> Waiver | None:
    """Return the longest waiver that lifts another end of the minor release. It records a stream that the packs do not know."""
    if not context.waived:
        return None
    waivers = []
    for compiled in context.packs:
        for clause in compiled.pack.clauses:
            if clause.id not in context.waived or _is_stream_rule(clause.id):
                continue
            rule = ClauseOutcome(clause, compiled.pack, CODE_TRUE)
            if rule.has_end_dates and OS_MINOR_RELEASE in rule.required and not rule.can_lower_status:
                waivers.append(context.waived[clause.id])
    return max(waivers, key=lambda waiver: waiver.ending.last_day, default=None)


def _is_stream_rule(clause_id: str) -> bool:
    return any(clause_id in minors.stream_rules.values() for minors in all_minor_releases())


def without_outlasted(failed: Sequence[Failure], context: RuleContext) -> list[Failure]:
    """Leave out the rules on a stream that has ended, if the nodes have a longer one: by a waiver, or beside the stated one."""
    if find_stream_waiver(context):
        failed = [failure for failure in failed if not _is_stream_rule(failure.outcome.clause.id)]
    if not any(failure.outcome.clause.part_of for failure in failed):
        return list(failed)
    node_streams = streams_by_node(context).values()
    if not all(streams.has_offer and not streams.rows[streams.own].has_expired for streams in node_streams):
        return list(failed)
    roadmaps = {streams.pack.id for streams in node_streams}

    return [failure for failure in failed if not (failure.outcome.clause.part_of and failure.outcome.pack.id in roadmaps)]
