"""Parses Pacemaker's constraints from a CIB (its XML configuration), `crm configure show` and `pcs config`, and turns them into facts.

Which constraints matter is not decided here. Each is described by a few parameters, such as the agents and roles of two colocated
resources, and looked up in the packs' *signs*: their table of what a name or setting in the evidence shows.

Only location constraints and colocations of two resources are read. The forms follow the test suite of ClusterLabs/pcs (0.10 and 0.12)
and the examples in the manual pages of SUSE/SAPHanaSR.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.evidence.readers.naming.signs import NamedResource, read_signs
from supportable.evidence.readers.pacemaker.pacemaker_resources import Resource
from supportable.evidence.readers.parsing.completeness import Line
from supportable.evidence.readers.parsing.xml import Element
from supportable.evidence.readers.reader import ReaderOutput
from supportable.facts.fact import Source

_NAME = r"([\w.-]{1,200})"
_SCORE = r"([+-]?\w{1,10}|mandatory)"
# `colocation c 2000: ip:Started db:Master`
_CRM_COLOCATION = re.compile(rf"colocation \S{{1,200}} {_SCORE}: {_NAME}(?::(\w{{1,12}}))? {_NAME}(?::(\w{{1,12}}))?")
# `Started resource 'ip' with Promoted resource 'db'`
_PCS_COLOCATION = re.compile(rf"(?:(\w{{1,12}}) )?resource '{_NAME}' with (?:(\w{{1,12}}) )?resource '{_NAME}'(?: \(id: .{{1,400}}\))?")
# `ip with db (score:2000) (rsc-role:Started) (with-rsc-role:Master)`
_OLDER_PCS_COLOCATION = re.compile(
    rf"{_NAME} with {_NAME} \(score:{_SCORE}\)(?: \(rsc-role:(\w{{1,12}})\))?(?: \(with-rsc-role:(\w{{1,12}})\))?(?: \(.{{1,400}}\))?"
)
_PCS_SCORE = re.compile(rf"score={_SCORE}")
_POSITIVE = re.compile(r"\+?(?:[1-9][0-9]*|inf|infinity)|mandatory", re.IGNORECASE)
# Pacemaker 2.1 renamed the roles.
_ROLES = {"master": "promoted", "slave": "unpromoted", "": "started"}


class Location(NamedTuple):
    """A location constraint, and the number of its top-level rules."""

    source: Source
    rules: int


class Colocation(NamedTuple):
    """`dependent` is placed where `primary` runs, or away from it if the score is negative. Either may be a group or a clone."""

    source: Source
    score: str
    dependent: str
    dependent_role: str
    primary: str
    primary_role: str


Constraint = Location | Colocation


def constraint_facts(constraints: Iterable[Constraint], resources: Sequence[Resource]) -> Iterator[ReaderOutput]:
    """Yield the facts that the packs' signs attach to these constraints."""
    agents: dict[str, set[str]] = {}
    for resource in resources:
        for name in (resource.name, *resource.parents):
            agents.setdefault(name, set()).add(resource.agent)
    # A group of different agents is left out, because a constraint does not say which member it is meant for.
    only_agent = {name: next(iter(agent_names)) for name, agent_names in agents.items() if len(agent_names) == 1}
    yield from read_signs("settings", [_as_named_resource(constraint, only_agent) for constraint in constraints])


def _as_named_resource(constraint: Constraint, agents: Mapping[str, str]) -> NamedResource:
    """Describe a constraint for the signs. `agents` has the agent of each resource, group and clone."""
    if isinstance(constraint, Location):
        return NamedResource("location", constraint.source._replace(place="location constraint"), {"rules": str(constraint.rules)})
    parameters = {
        "together": "true" if _POSITIVE.fullmatch(constraint.score) else "false",
        "agent": agents.get(constraint.dependent, ""),
        "role": _ROLES.get(constraint.dependent_role.lower(), constraint.dependent_role),
        "with-agent": agents.get(constraint.primary, ""),
        "with-role": _ROLES.get(constraint.primary_role.lower(), constraint.primary_role),
    }
    return NamedResource("colocation", constraint.source._replace(place="colocation constraint"), parameters)


def cib_constraints(section: Element, file: str) -> Iterator[Constraint]:
    """Yield the constraints in the section `constraints` of a CIB."""
    for element in section.children:
        source = Source(file, element.line)
        if element.tag == "rsc_location":
            yield Location(source, sum(child.tag == "rule" for child in element.children))
        elif element.tag == "rsc_colocation":
            yield Colocation(source, *(element.get(key) or "" for key in ("score", "rsc", "rsc-role", "with-rsc", "with-rsc-role")))


def crm_constraint(definition: str, source: Source) -> Constraint | None:
    """Return the constraint that a definition of `crm` is.

    >>> crm_constraint("colocation c 2000: ip:Started db:Master", Source("a"))[1:]
    ('2000', 'ip', 'Started', 'db', 'Master')
    """
    words = definition.split()
    if words[:1] == ["location"]:
        return Location(source, words[3:].count("rule"))
    match = _CRM_COLOCATION.fullmatch(" ".join(words))
    return Colocation(source, *match.groups("")) if match else None


def pcs_colocations(lines: Sequence[Line], file: str) -> Iterator[Colocation]:
    """Yield the constraints in the stripped lines under `Colocation Constraints`. Newer versions print the score on the next line."""
    for index, (number, text) in enumerate(lines):
        next_line = lines[index + 1][1] if index + 1 < len(lines) else ""
        if older_form := _OLDER_PCS_COLOCATION.fullmatch(text):
            dependent, primary, score, dependent_role, primary_role = older_form.groups("")
        elif (newer_form := _PCS_COLOCATION.fullmatch(text)) and (score_match := _PCS_SCORE.match(next_line)):
            dependent_role, dependent, primary_role, primary = newer_form.groups("")
            score = score_match[1]
        else:
            continue
        yield Colocation(Source(file, number), score, dependent, dependent_role, primary, primary_role)


def pcs_locations(lines: Iterable[Line], file: str) -> list[Location]:
    """Return the constraints with rules in the lines under `Location Constraints`. A rule inside another is indented further."""
    locations: list[Location] = []
    rule_indent: int | None = None  # The indentation of the current constraint's own rules.
    for number, line in lines:
        indent = len(line) - len(line.lstrip())
        is_rule = line.lstrip().startswith(("Rule:", "Rule ("))
        if rule_indent is not None and indent < rule_indent:
            rule_indent = None
        elif is_rule and rule_indent is None and indent:
            rule_indent = indent
            locations.append(Location(Source(file, number), 1))
        elif is_rule and indent == rule_indent:
            locations[-1] = locations[-1]._replace(rules=locations[-1].rules + 1)
    return locations
