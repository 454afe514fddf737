"""Says how each program of a system is judged. The first line that fits counts:

1. A pack knows its release, as for `PostgreSQL 12`: by the rules (`judging.py`).
2. The table of programs has a date for it, as for `Tomcat 8.5`: by that date (`dated.py`).
3. The table has several dates, and the name does not say which counts, as for `Java 8`; or its date is in doubt: the answer asks.
4. Otherwise it is undated. So is an installed package of a distribution for which we have no date.
"""

from collections.abc import Iterator, Sequence

from supportable.answer.programs.judged import ProgramDates, SortedPrograms
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import DISTRIBUTION_PACKAGE, NODES, OS_RELEASE, WORKLOAD_PRODUCT
from supportable.facts.item_names import item_key
from supportable.facts.programs import Presence, Program
from supportable.products.applications import read_application
from supportable.products.catalogue import Release, find_listed_program, is_appliance
from supportable.products.ends import WINDOWS, Machine, find_newest_in_place, find_support, is_undated_package
from supportable.products.standings import Standing
from supportable.program_dates.own_lists import is_listed_product


def sort_programs(programs: Sequence[Program], stated: Deployment, as_of: str, *, has_system_ended: bool = False) -> SortedPrograms:
    """Classify the programs by how they are judged on a day. Those that are only mentioned are left to `mentions.py`."""
    classified = SortedPrograms(ruled=[], dated=[], doubtful=[], undated=[])
    for program in programs:
        if program.presence is Presence.MENTIONED:
            continue
        if _has_rules(program):
            (classified.undated if _is_undated_package(program, stated, as_of) else classified.ruled).append(program)
            continue
        release = find_listed_program(program) if as_of else None
        if release and not release.product.has_rules:
            for dating in _look_up(program, release, programs, stated, as_of):
                _add_dating(_on_ended_system(dating) if has_system_ended else dating, classified)
        else:
            classified.undated.append(program)
    return classified


def _has_rules(program: Program) -> bool:
    """Return whether a pack knows the release. An appliance in a user's list has no operating system for the rules to work on."""
    facts = read_application(program.full_name)
    if facts and program.presence is Presence.INSTALLED:
        # Imported lazily for fast startup: most input has no such list.
        from supportable.products.installer_names import read_entry

        reading = read_entry(program)
        if reading is None or not reading.is_sure:
            return False  # It is, or may be, only a part or an update.
    is_own_appliance = is_listed_product(facts.get(WORKLOAD_PRODUCT)) and is_appliance(program.full_name)
    return bool(facts) and not is_own_appliance


def _on_ended_system(dating: ProgramDates) -> ProgramDates:
    """A package cannot outlast its distribution. So once the vendor's date has passed too, it does not matter whose it is."""
    support = dating.support
    if support.standing is Standing.WHOSE_PACKAGE and support.end and not support.end.system:
        return dating._replace(support=support._replace(standing=Standing.ENDED, other_end=None))
    return dating


def _add_dating(dating: ProgramDates, classified: SortedPrograms) -> None:
    presence, standing = dating.program.presence, dating.support.standing
    if standing.is_doubted:
        classified.doubtful.append(dating)
    elif standing in (Standing.SUPPORTED, Standing.ENDED):
        classified.dated.append(dating)
    elif standing is Standing.UNDATED or presence is Presence.INSTALLED:
        classified.undated.append(dating.program)
    else:
        classified.doubtful.append(dating)


def _look_up(program: Program, release: Release, programs: Sequence[Program], stated: Deployment, as_of: str) -> Iterator[ProgramDates]:
    """Yield the dates of a program: once, or for each node if their operating systems give different ones."""
    by_node = {}
    for node, machine in _list_machines(program, stated).items():
        newest = find_newest_in_place(release, list_releases_on(node, programs))
        by_node[node] = find_support(newest, machine, as_of, is_installed=program.presence is Presence.INSTALLED)
    supports = set(by_node.values())
    if len(supports) == 1:
        yield ProgramDates(program, release, supports.pop())
    else:
        yield from (ProgramDates(program._replace(node=node), release, support) for node, support in by_node.items())


def list_releases_on(node: str, programs: Sequence[Program]) -> Iterator[Release]:
    """Yield the releases of the table of programs that run or are installed on a node."""
    for program in programs:
        is_there = program.presence is not Presence.MENTIONED and item_key(NODES, program.node or node) == item_key(NODES, node)
        if is_there and (release := find_listed_program(program)):
            yield release


def _list_machines(program: Program, stated: Deployment) -> dict[str, Machine]:
    """Return the nodes that have a program, by their names."""
    its_nodes = [node for node in stated.nodes if item_key(NODES, node.name) == item_key(NODES, program.node)]
    machines = {node.name: Machine.from_facts(node.values) for node in its_nodes or stated.nodes} or {"": Machine()}
    # Which Windows it is does not matter: none has a distribution's packages.
    vague_systems = [phrase.typed.casefold() for phrase in stated.parsed_phrases if phrase.is_unread and phrase.field == OS_RELEASE]
    if vague_systems and all(WINDOWS in name for name in vague_systems):
        return {name: machine._replace(system=machine.system or WINDOWS) for name, machine in machines.items()}
    return machines


def _is_undated_package(program: Program, stated: Deployment, as_of: str) -> bool:
    """Return whether a database is only installed, as the package of a distribution that may still maintain it."""
    if program.presence is not Presence.INSTALLED or read_application(program.full_name).get(DISTRIBUTION_PACKAGE) is not True:
        return False
    release = find_listed_program(program)
    return release is not None and all(is_undated_package(release, machine, as_of) for machine in _list_machines(program, stated).values())
