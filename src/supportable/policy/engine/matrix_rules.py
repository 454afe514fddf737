"""Makes topic rules from a matrix whose columns are topics, such as a vendor's table of features by edition.

A *topic* is something that a system uses, and a *topic rule* says whether that is allowed. The first column says what a row is about,
such as some editions. Each other cell is `any` (allowed), `false` (not allowed) or `{at_most: NUMBER}` (allowed up to a limit).

Each rule gets the cells of one column as ordinary conditions. So it is selected by its topic like any other, and a change to another
column does not end its waivers.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.facts.conditions import All, Always, Any, Condition, Is, Matrix, Not, Order, Row
from supportable.facts.fields import FIELDS, TOPIC_PREFIX
from supportable.facts.scopes import topic_test
from supportable.facts.truth import FALSE, UNKNOWN
from supportable.files.yaml_nodes import YamlMapping, YamlScalar
from supportable.policy.engine.clauses import Example, Pack, TopicRule, matrices_read
from supportable.policy.engine.topics import with_all_topics

TOPIC, LIMIT = "{topic}", "{limit}"
"""What a rule's texts may contain: the name of the column's topic, and the number in the cell."""


class TopicCell(NamedTuple):
    """What a row says about a topic. `key` is the row's first cell, such as its editions; `limit` is the highest value allowed."""

    row: str
    key: Is
    allowed: bool
    limit: int | None

    @property
    def restricts(self) -> bool:
        """Whether the row forbids or limits the topic."""
        return not self.allowed or self.limit is not None


def find_shape_problem(matrix: Matrix) -> str:
    """Return why rules cannot be made from a matrix, or nothing if they can."""
    first, *others = matrix.columns or ("",)
    starts_with_deployment_field = first in FIELDS and not first.startswith(TOPIC_PREFIX) and not FIELDS[first].listing
    if not starts_with_deployment_field or not all(name.startswith(TOPIC_PREFIX) for name in others):
        return "its first column must be a field of the whole deployment, and all others topics"
    has_excluding_rows = not all(row.listed for row in matrix.rows)
    if matrix.dated or matrix.unlisted is not UNKNOWN or has_excluding_rows:
        return "it must have `unlisted: unknown`, no dates and no `listed: false`"
    for row in matrix.rows:
        if not isinstance(row.cells[0], Is) or not all(map(_is_valid_topic_cell, row.cells[1:])):
            return f"row `{row.id}` must have values of `{first}`, and for each topic `any`, `false` or `{{at_most: NUMBER}}`"
    return ""


def _is_valid_topic_cell(cell: Condition | None) -> bool:
    if isinstance(cell, Order):
        return cell.operator == "at_most" and FIELDS[cell.field].kind == "integer"
    if isinstance(cell, Is):
        return FIELDS[cell.field].kind == "boolean" and cell.values == (False,)
    return cell is None  # `any`


def cells_of(matrix: Matrix, column: str) -> list[TopicCell]:
    """Return one column of a matrix that has no `find_shape_problem`."""
    return [_read_cell(row, row.cells[matrix.columns.index(column)]) for row in matrix.rows]


def _read_cell(row: Row, condition: Condition | None) -> TopicCell:
    key = row.cells[0]
    assert isinstance(key, Is)
    limit = condition.bound if isinstance(condition, Order) and isinstance(condition.bound, int) else None
    return TopicCell(row.id, key, allowed=not isinstance(condition, Is), limit=limit)


def complete_rule(template: TopicRule, column: str, cells: Sequence[TopicCell]) -> TopicRule:
    """Complete a rule as written in the pack with the conditions, texts and examples that follow from some cells of a column.

    A rule with `caps` fails where the cells do not allow the topic. One with `provided` instead applies only there, and allows the
    topic on that condition.
    """
    topic = template.required_topics[0]
    restrictions = [cell for cell in cells if cell.restricts]
    rule = _fill_texts(template, column, restrictions)
    if not restrictions:
        return rule._replace(requires=None, caps=None, failed="", fix="", provided="")
    # The `applies` that the pack writes, if any, stands after one test for each topic in `uses`.
    written_conditions = template.applies.parts[len(template.required_topics) :] if isinstance(template.applies, All) else ()
    is_in_rows = (*written_conditions, _match_rows(cells))
    is_allowed = _match_allowed_use(topic, cells)
    example_beyond = _make_example(template, restrictions[0], "fails" if template.caps else "holds", beyond=True)
    if template.caps is None:
        applies = All((topic_test(topic), All((*is_in_rows, Not(is_allowed)))))
        return rule._replace(applies=applies, examples=(example_beyond, *template.examples))
    applies = All((topic_test(topic), All(is_in_rows)))
    examples_within = [_make_example(template, cell, "holds", beyond=False) for cell in cells if cell.allowed]
    return rule._replace(applies=applies, requires=is_allowed, examples=(*examples_within[:1], example_beyond, *template.examples))


def without_copied_matrices(pack: Pack) -> Pack:
    """Return a pack without the matrices that only gave topic rules their cells, so that no check loads them."""
    copied = {rule.matrix for rule in pack.topic_rules if rule.matrix}
    if copied:
        copied -= {name for clause in with_all_topics(pack).clauses for name in matrices_read(clause)}
    matrices = tuple(matrix for matrix in pack.matrices if matrix.id not in copied)
    citations = tuple((name, citation) for name, citation in pack.matrix_citations if name not in copied)
    return pack._replace(matrices=matrices, matrix_citations=citations)


def _match_rows(cells: Sequence[TopicCell]) -> Is:
    """Return the condition that a deployment is in the row of one of these cells."""
    return Is(cells[0].key.field, tuple(value for cell in cells for value in cell.key.values))


def _match_allowed_use(topic: str, cells: Sequence[TopicCell]) -> Condition:
    """Return the condition under which the cells allow a topic, for a deployment that is in one of their rows."""
    if len(cells) == 1 and cells[0].limit is not None:
        return Order(topic, "at_most", cells[0].limit)
    unlimited = [cell for cell in cells if not cell.restricts]
    alternatives: list[Condition] = [_match_rows(unlimited)] if unlimited else []
    alternatives += [All((cell.key, Order(topic, "at_most", cell.limit))) for cell in cells if cell.limit is not None]
    if not alternatives:
        return Always(FALSE)
    return alternatives[0] if len(alternatives) == 1 else Any(tuple(alternatives))


def _fill_texts(rule: TopicRule, column: str, restrictions: Sequence[TopicCell]) -> TopicRule:
    limits = dict.fromkeys(str(cell.limit) for cell in restrictions if cell.limit is not None)

    def fill(text: str) -> str:
        return text.replace(TOPIC, FIELDS[column].meaning).replace(LIMIT, " or ".join(limits))

    return rule._replace(failed=fill(rule.failed), fix=fill(rule.fix), provided=fill(rule.provided))


def _make_example(rule: TopicRule, cell: TopicCell, kind: str, *, beyond: bool) -> Example:
    """Return an example in the row of a cell, at its limit or just `beyond` it."""
    facts = {cell.key.field: str(cell.key.values[0])}
    if cell.limit is not None:
        facts[rule.required_topics[0]] = str(cell.limit + 1 if beyond else cell.limit)
    pairs = [(YamlScalar(field, rule.place), YamlScalar(value, rule.place)) for field, value in facts.items()]
    return Example(kind, YamlMapping(list(pairs), rule.place), rule.place)
