"""Puts a system in doubt if an installed program may be a release that has ended.

`Microsoft Office Professionnel Plus 2016` may be Office 2016, or only a part of it (`products/installer_names.py`). It is judged like a
mention of that release, so it costs nothing if the machine has the release for sure.
"""

from collections.abc import Iterator, Sequence

from supportable.answer.assessment import RuleEvaluation
from supportable.answer.programs.judged import DoubtfulProgram
from supportable.answer.programs.mentions import judge_mentions
from supportable.answer.programs.sorting import list_releases_on
from supportable.facts.programs import Presence, Program
from supportable.products.applications import name_application, read_application
from supportable.products.catalogue import find_listed_program
from supportable.products.ends import find_newest_in_place
from supportable.products.installer_names import find_possible


def judge_possible(entries: Sequence[Program], system: RuleEvaluation, *, as_of: str) -> Iterator[DoubtfulProgram]:
    """Yield each entry that may be an ended release. Of several entries for one release, the first stands for all."""
    entry_by_mention: dict[Program, Program] = {}
    for entry in entries:
        if possible := find_possible(entry):
            entry_by_mention.setdefault(_make_mention(possible, system), entry)
    for doubt, row in judge_mentions(entry_by_mention, system, as_of=as_of) if entry_by_mention else ():
        if row.program and not row.until:
            entry = entry_by_mention[row.program]
            reason = f"may be {row.product}, which {doubt.reason}"
            otherwise = "give its name the value `other` under `names` in the mapping" if entry.column else "take its entry out of the list"
            remedy = f"If `{entry.name}` is {row.product}, upgrade or remove it. If it is another program, {otherwise}."
            own_row = row._replace(product=entry.name, program=entry, vendor=None, ended="")
            yield DoubtfulProgram(doubt._replace(typed=entry.name, reason=reason, remedy=remedy), own_row)


def _make_mention(possible: Program, system: RuleEvaluation) -> Program:
    if release := find_listed_program(possible):
        name = find_newest_in_place(release, list_releases_on(possible.node, system.normalised.programs)).name
    else:
        name = name_application(read_application(possible.full_name))
    return Program(name, possible.source, Presence.MENTIONED)
