"""Runs the checks that compare all packs to find what is out of date, and sorts their flaws by pack.

For example, a table lists RHEL 8 and 9 while another pack knows that RHEL 10 is in support, or two packs cite different revisions of
one document. Most of these flaws are errors in a built-in pack and notes in a user's own, whose author may have other reasons.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence

from supportable.authoring.checks import reading_flaws
from supportable.authoring.checks.flaws import ERROR, NOTE, Flaw
from supportable.authoring.checks.release_gaps import release_gaps, table_gaps
from supportable.authoring.checks.wording import unknown_evaluators
from supportable.facts.dates import NO_DATE
from supportable.policy.engine.clauses import Pack, select
from supportable.policy.parsing.upkeep import Upkeep


def newest_day(packs: Iterable[Pack]) -> str:
    """Return the newest date on which a document of the packs was retrieved."""
    return max((document.retrieved for pack in packs for document in pack.documents), default=NO_DATE)


def outdated_flaws(packs: Sequence[Pack], upkeep: Mapping[str, Upkeep], built_in_ids: Collection[str], day: str) -> dict[str, list[Flaw]]:
    """Return the flaws by pack id on a day; if that is empty, on the newest day on which a document was retrieved.

    `upkeep` has each pack's `upkeep.yaml`, and `built_in_ids` the ids of the built-in packs.
    """
    day = day or newest_day(packs)
    in_force = [select(pack, as_of=day, known=day) for pack in packs]
    severity = {pack.id: ERROR if pack.id in built_in_ids else NOTE for pack in packs}
    looked_for = [entry for pack_upkeep in upkeep.values() for entry in pack_upkeep.looked_for]
    flaws: dict[str, list[Flaw]] = {pack.id: [] for pack in packs}

    # A gap belongs to the pack of the clause that it names.
    pack_of_clause = {clause.id: pack.id for pack in in_force for clause in pack.clauses}
    for flaw in (*release_gaps(in_force, looked_for), *table_gaps(in_force, looked_for, severity)):
        flaws[pack_of_clause[flaw.clauses[0]]].append(flaw)

    table_flaws = (*reading_flaws.wide_table_flaws(in_force, severity), *reading_flaws.missing_release_column_flaws(in_force, severity))
    old_packs = reading_flaws.outdated_pack_flaws(packs, severity)
    old_revisions = reading_flaws.outdated_revision_flaws(in_force, upkeep, severity)
    for pack_id, flaw in (*old_packs, *old_revisions, *table_flaws, *unknown_evaluators(packs)):
        flaws[pack_id].append(flaw)
    return flaws
