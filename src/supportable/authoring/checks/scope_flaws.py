"""Finds rules that may be narrower or wider than the vendor's document, by changing one value in an example that fails the rule.

- Too narrow: a limit on latency applies only to RHEL 9, and so "what `contoso.rule` refuses is supported on rhel-8, rhel-10".
- Too wide: a rule requires `cluster.no_quorum_policy: stop`, and its failing example has `ignore`. It "also refuses values that it never
  names", such as `freeze`, which the document may not have considered.

Either can be right. An entry under `reviewed` in the pack's `upkeep.yaml` records that somebody has compared it with the document.
"""

from collections.abc import Iterator, Sequence

from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.answer.status import SUPPORTED
from supportable.authoring.checks.document_flaws import DeploymentChecker
from supportable.authoring.checks.flaws import Flaw, flaw_in
from supportable.authoring.testing.examples import ReadyExample, example_deployment, tables_read
from supportable.errors import DeploymentFileError
from supportable.facts.conditions import Always, Any, Is, Order, walk
from supportable.facts.fields import FIELDS, family_of
from supportable.facts.truth import TRUE
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode, YamlScalar
from supportable.policy.engine.clauses import Clause, Example, Level, Pack, conditions_read, fields_in, fields_read
from supportable.policy.parsing.upkeep import ReviewedValues

_RELEASE_FIELDS = ("nodes.os.release", "workload.release")


def scope_flaws(
    pack: Pack, reviewed: Sequence[ReviewedValues], check_deployment: DeploymentChecker, *, day: str, severity: str
) -> Iterator[Flaw]:
    """Yield the flaws of all requirements that lower support. An example without its own date is checked on `day`."""
    for clause in pack.clauses:
        if clause.caps is None or clause.life_cycle or pack.tier(clause.caps).level is Level.FULL:
            continue
        reviews = [review for review in reviewed if clause.id in review.clauses]
        reviewed_values = {value for review in reviews for value in review.values}
        examples = _FailingExamples(clause, pack)

        releases = [release for release in examples.find_supported_neighbours(check_deployment, day) if release not in reviewed_values]
        if releases:
            message = f"what `{clause.id}` refuses is supported on {', '.join(releases)}"
            hint = (
                "add these releases to `applies`, even if their document words the rule more softly; "
                f"if the restriction has ended, {_review_hint(clause, releases)}"
            )
            yield flaw_in(clause, severity, "lifted on the next release", message, hint)

        # A review without `values` confirms that the document excludes everything else.
        if any(not review.values for review in reviews):
            continue
        values = [value for value in examples.find_unnamed_refusals() if value not in reviewed_values]
        if values:
            message = f"`{clause.id}` also refuses values that it never names: {', '.join(values)}"
            hint = (
                "if the document does not exclude them, narrow `applies` or allow them in `requires`; "
                f"if it does, {_review_hint(clause, values)}"
            )
            yield flaw_in(clause, severity, "closed list", message, hint)


def _review_hint(clause: Clause, values: Sequence[str]) -> str:
    """Say how to record that the outcome for these values was compared with the document."""
    entry = f"{{clauses: [{clause.id}], values: [{', '.join(values)}], why: REASON}}"
    return f"write `reviewed: [{entry}]` in `upkeep.yaml`, next to `pack.yaml`"


class _FailingExamples:
    """The failing examples of one requirement, to be tried with other values."""

    def __init__(self, clause: Clause, pack: Pack) -> None:
        self._clause = clause
        self._tables = tables_read(clause, pack.matrices)
        self._examples = [example for example in clause.examples if example.kind == "fails"]
        self._required_fields = fields_in(clause.requires, self._tables)

    def find_supported_neighbours(self, check_deployment: DeploymentChecker, day: str) -> list[str]:
        """Return the neighbouring releases on which the rule does not apply, and an example is then supported."""
        fields = fields_read(self._clause, self._tables)
        if set(fields) <= set(IDENTIFYING_FIELDS):
            # The rule only says which products go together.
            return []
        releases: list[str] = []
        for field in _RELEASE_FIELDS:
            is_only_in_applies = field in fields and field not in self._required_fields
            if not is_only_in_applies:
                continue
            for example, release in self._examples_with_value(field):
                for neighbour in _neighbours(field, release):
                    variant = _with_value(example, field, neighbour)
                    if neighbour in releases or self._outcome(variant) != "not-applicable":
                        continue
                    if check_deployment(example_deployment(variant), example.as_of or day).status == SUPPORTED:
                        releases.append(neighbour)
        return releases

    def find_unnamed_refusals(self) -> list[str]:
        """Return the values that fail in place of an example's own, although neither the rule nor its failing examples name them."""
        refusals: list[str] = []
        for field in self._fields_with_a_list():
            examples = self._examples_with_value(field)
            unnamed_values = self._unnamed_values(field, [value for _, value in examples])
            for example, own_value in examples:
                if not self._is_the_cause(example, field):
                    continue
                for value in unnamed_values:
                    is_worth_trying = value not in refusals and _may_replace(field, own_value, value)
                    if is_worth_trying and self._outcome(_with_value(example, field, value)) == "fails":
                        refusals.append(value)
        return refusals

    def _unnamed_values(self, field: str, example_values: Sequence[str]) -> list[str]:
        """Return the values in neither the rule nor its failing examples; of releases, only those of a product that it names."""
        named_values = self._named_values(field)
        considered_values = {*named_values, *example_values}
        values = [value for value in FIELDS[field].values if value not in considered_values]
        if not FIELDS[field].ordered:
            return values
        families = {family_of(value, field) for value in named_values}
        return [value for value in values if family_of(value, field) in families]

    def _fields_with_a_list(self) -> list[str]:
        """Return the required fields whose values are names, and for which the rule therefore lists what it allows."""
        # A field that is only one of several ways to meet the rule, as in "Hyper-V or validated", has no such list.
        alternatives: set[str] = set()
        for part in walk(self._clause.requires or Always(TRUE)):
            if isinstance(part, Any):
                part_fields = fields_in(part, self._tables)
                if len(part_fields) > 1:
                    alternatives.update(part_fields)
        fields = [field for field in self._required_fields if field not in alternatives]
        return [field for field in fields if field in FIELDS and FIELDS[field].kind == "name"]

    def _is_the_cause(self, example: Example, field: str) -> bool:
        """Whether an example fails because of this field: it would hold with one of the values that the rule names."""
        return any(self._outcome(_with_value(example, field, value)) == "holds" for value in self._named_values(field))

    def _named_values(self, field: str) -> list[str]:
        """Return a field's values that a condition lists. A bound, such as "2016 or later", considers its whole family."""
        named: set[object] = set()
        for test in conditions_read(self._clause, self._tables):
            if isinstance(test, Is) and test.field == field:
                named.update(test.values)
            elif isinstance(test, Order) and test.field == field:
                named.update(FIELDS[field].family(family_of(test.bound, field)))
        return [value for value in FIELDS[field].values if value in named]

    def _examples_with_value(self, field: str) -> list[tuple[Example, str]]:
        """Return the examples that give a field exactly one value (the same on all nodes), each with that value."""
        examples = []
        for example in self._examples:
            values = {node.text for node in _values_of(example.deployment, field)}
            if len(values) == 1:
                [value] = values
                if value in FIELDS[field].values:
                    examples.append((example, value))
        return examples

    def _outcome(self, example: Example) -> str:
        """Return `holds`, `fails`, `unknown` or `not-applicable`, or an empty string if the example is invalid."""
        try:
            return ReadyExample(example, example_deployment(example)).kind(self._clause, self._tables)
        except DeploymentFileError:
            # The new value contradicts another fact of the example.
            return ""


def _neighbours(field: str, release: str) -> tuple[str, ...]:
    """Return the previous and the next release of the same product.

    >>> _neighbours("nodes.os.release", "rhel-9")
    ('rhel-8', 'rhel-10')
    """
    family = FIELDS[field].family(family_of(release, field))
    index = family.index(release) if release in family else 0
    return (*family[max(index - 1, 0) : index], *family[index + 1 : index + 2])


def _may_replace(field: str, example_value: str, value: str) -> bool:
    """Return whether a value is worth trying. Of releases, only a later one of the same product may be unknown to a document."""
    if not FIELDS[field].ordered:
        return True
    family = FIELDS[field].family(family_of(example_value, field))
    return value in family and family.index(value) > family.index(example_value)


def _values_of(node: object, field: str, path: str = "") -> Iterator[YamlScalar]:
    """Yield the values that an example's YAML has for a field. `path` is the dotted name of `node`, such as `nodes.os`."""
    if isinstance(node, YamlScalar) and path == field:
        yield node
    elif isinstance(node, YamlList):
        for item in node.items:
            yield from _values_of(item, field, path)
    elif isinstance(node, YamlMapping):
        for key, value in node.pairs:
            child_path = path if key.text == "items" else f"{path}.{key.text}".lstrip(".")
            yield from _values_of(value, field, child_path)


def _with_value(example: Example, field: str, value: str) -> Example:
    """Return an example with another value wherever it writes one for the field."""
    value_nodes = list(_values_of(example.deployment, field))

    def replace_in(node: YamlNode) -> YamlNode:
        if isinstance(node, YamlList):
            return node._replace(items=[replace_in(item) for item in node.items])
        if isinstance(node, YamlMapping):
            return node._replace(pairs=[(key, replace_in(child)) for key, child in node.pairs])
        return node._replace(text=value) if node in value_nodes else node

    assert isinstance(example.deployment, YamlMapping)
    return example._replace(deployment=replace_in(example.deployment))
