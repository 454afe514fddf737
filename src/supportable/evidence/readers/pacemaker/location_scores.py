"""Parses the scores that location constraints give, from a CIB (Pacemaker's XML), `crm configure show`, and `pcs config` 0.9 to 0.12.

They show whether a fence device is banned from a node. `location l fence1 -inf: n1` becomes a `LocationScore` of the resource `fence1` with
the score -1000000 on the node `n1`. A score or node that cannot be evaluated is `None`, and `UNREAD_CONSTRAINT` stands for a constraint
whose resource is unknown too. A *placement* is one such score, and a *subject* is a placement that so far has only its resource.

A rule is evaluated only if it is one comparison of the node's name. Any other may hold on any node.
"""

import re
from collections.abc import Container, Iterable, Iterator, Sequence

from supportable.evidence.fencing.records import UNREAD_CONSTRAINT, LocationScore
from supportable.evidence.readers.pacemaker.pacemaker_values import parse_score
from supportable.evidence.readers.parsing.completeness import Line
from supportable.evidence.readers.parsing.xml import Element

# `#uname eq n1`
_BY_NAME = re.compile(r"#uname (?:string:)?(eq|ne) (?:string )?([\w.-]{1,255})")
# `location l fence1 -inf: n1`. The resource may also be `/PATTERN/` or a set, `{ a b }`.
_CRM_LOCATION = re.compile(r"location \S{1,200} (\{[^{}]{1,4000}\}|\S{1,200}) (.*)")
# `role=Started -inf: n1`: the score, and the node or expression.
_CRM_SCORE = re.compile(r"(?:[$\w-]{1,40}=\S{1,200} ){0,4}(\S{1,200}): (.*)")
# Older `pcs` prints `Resource: fence1`, and below it `Disabled on: n1 (score:-INFINITY)`.
_PCS_RESOURCE = re.compile(r"Resource( pattern)?:(?: (\S{1,200}))?")
_PCS_NODE = re.compile(r"(?:Node|Enabled on|Disabled on): (\S{1,255}) \(score: ?([^()]{1,20})\).*")
# `resource 'fence1' avoids node 'n1' with score INFINITY`
_NEWER_PCS = re.compile(
    r"(?:\w{1,12} )?resource( pattern)? '([^']{1,200})'(?: (prefers|avoids) node '([^']{1,255})' with score (\w{1,20}))?(?: \(id: .*)?"
)
# `Rule: score=-INFINITY`, with `Expression: #uname eq n1` below it.
_PCS_RULE = re.compile(r"Rule:.{0,200}? score(?:=(\S{1,20})|-attribute=).*")
_PCS_PART_OF_RULE = ("Expression:", "Rule:")


def _place_by_rule(subject: LocationScore, score: str | None, expression: str) -> LocationScore:
    placement = subject._replace(score=parse_score(score))
    if by_name := _BY_NAME.fullmatch(expression):
        return placement._replace(node=by_name[2], on_other_nodes=by_name[1] == "ne")
    return placement


def _make_subject(resource: str, *, is_pattern: bool = False) -> LocationScore:
    return LocationScore(resource, score=None, node=None, is_pattern=is_pattern)


def widen_shared(placements: Iterable[LocationScore], shared_names: Container[str | None]) -> Iterator[LocationScore]:
    """Yield the placements. One that names a tag or a template (`shared_names`) may apply to any device, and keeps only its score."""
    for placement in placements:
        yield UNREAD_CONSTRAINT._replace(score=placement.score) if placement.resource in shared_names else placement


def cib_placements(location: Element) -> Iterator[LocationScore]:
    """Yield the scores of an `rsc_location`."""
    rules = [child for child in location.children if child.tag == "rule"]
    subjects = [_make_subject(reference.get("id") or "") for reference in location.all("resource_ref")]
    if pattern := location.get("rsc-pattern"):
        subjects.append(_make_subject(pattern, is_pattern=True))
    elif resource := location.get("rsc"):
        subjects.append(_make_subject(resource))
    if len(subjects) > 1 and len(rules) > 1:
        yield from subjects  # Several rules for several resources are not evaluated.
        return
    for subject in subjects:
        if not rules:
            yield subject._replace(score=parse_score(location.get("score")), node=location.get("node"))
        for rule in rules:
            # A second expression is enough to keep the rule from being taken for one comparison.
            expressions = rule.children[:2]
            words = [part.attributes.get(key, "") for part in expressions for key in ("attribute", "operation", "value")]
            yield _place_by_rule(subject, rule.get("score"), " ".join(words))


def crm_placements(definition: str) -> Iterator[LocationScore]:
    """Yield the scores of a `location`.

    >>> [placement[:3] for placement in crm_placements("location l f role=Started rule -5: #uname eq n1")]
    [('f', -5, 'n1')]
    """
    location = _CRM_LOCATION.fullmatch(" ".join(definition.replace('"', "").split()))
    if location is None:
        yield UNREAD_CONSTRAINT
        return
    subjects = [_make_subject(word.strip("/"), is_pattern=word.startswith("/")) for word in location[1].strip("{}").split()]
    before_rules, *rules = f" {location[2]}".split(" rule ")
    if len(subjects) > 1 and len(rules) > 1:
        yield from subjects  # Several rules for several resources are not evaluated.
        return
    for part in rules or [before_rules.strip()]:
        match = _CRM_SCORE.fullmatch(part)
        for subject in subjects:
            if match and rules:
                yield _place_by_rule(subject, score=match[1], expression=match[2])
            elif match:
                yield subject._replace(score=parse_score(match[1]), node=match[2].partition(" ")[0])
            elif rules and "$id-ref" not in part:
                # `crm` omits a rule's score if it is INFINITY.
                yield _place_by_rule(subject, score="inf", expression=part)
            else:
                yield subject


def pcs_placements(lines: Sequence[Line]) -> Iterator[LocationScore]:
    """Yield the scores in the stripped lines under `Location Constraints`."""
    subject = UNREAD_CONSTRAINT
    for index, (_, text) in enumerate(lines):
        if heading := _PCS_RESOURCE.fullmatch(text):
            # Older versions print a set of resources without any name.
            subject = _make_subject(heading[2], is_pattern=bool(heading[1])) if heading[2] else UNREAD_CONSTRAINT
        elif newer_form := _NEWER_PCS.fullmatch(text):
            pattern_mark, resource, verb, node_name, score = newer_form.groups()
            subject = _make_subject(resource, is_pattern=bool(pattern_mark))
            if verb:
                sign = "-" if verb == "avoids" else ""
                yield subject._replace(score=parse_score(sign + score), node=node_name)
        elif subject is UNREAD_CONSTRAINT:
            yield subject
        elif node := _PCS_NODE.fullmatch(text):
            yield subject._replace(score=parse_score(node[2]), node=node[1])
        elif rule := _PCS_RULE.fullmatch(text):
            yield _place_by_rule(subject, rule[1], _find_only_expression(lines[index + 1 : index + 3]))


def _find_only_expression(following: Sequence[Line]) -> str:
    """Return the expression in the two lines below a rule, or an empty string if they show several parts of a rule or none."""
    parts = [text for _, text in following if text.startswith(_PCS_PART_OF_RULE)]
    return parts[0].removeprefix("Expression:").partition("(id:")[0].strip() if len(parts) == 1 else ""
