"""Words the rows of the stack, which is the table of a system's products with their statuses, the same in every format."""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.groups import Group, is_soon
from supportable.answer.locations import name_nodes
from supportable.answer.problem import Problem
from supportable.answer.stack_row import Layer, RowStatus, StackRow
from supportable.answer.status import LIMITED, NOT_SUPPORTED
from supportable.facts.component_tables import component_kinds
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import CLUSTER_SOFTWARE
from supportable.facts.programs import Presence
from supportable.formatting.status import TONES, label_of
from supportable.formatting.words import day_in_words
from supportable.policy.engine.clauses import Basis

KEEP_UPDATING = "if you keep updating"


class RowText(NamedTuple):
    """The cells of a row, and its CSS class."""

    layer: str
    product: str
    vendor: str
    status: str
    tone: str
    found: str = ""
    """Where evidence shows a component."""
    condition: str = ""
    """The last words of `status`, which may go on a line of their own."""

    @property
    def bare_status(self) -> str:
        """The status without its condition."""
        return self.status.removesuffix(self.condition).rstrip()

    @property
    def status_and_place(self) -> str:
        """The last cell, where a format has room for both."""
        return f"{self.status}; {self.found}" if self.found else self.status

    @property
    def sentence(self) -> str:
        """The row where a format has no columns."""
        return f"{self.product}{f' ({self.vendor})' if self.vendor else ''}: {self.status_and_place}"


def describe_stack(answer: Answer) -> list[RowText]:
    """Return the rows of an answer in words."""
    return [_describe_row(row, answer) for row in answer.stack]


def _describe_row(row: StackRow, answer: Answer) -> RowText:
    product = product_on_nodes(row)
    inferred = (part.fields for part in answer.understood if part.implied)
    is_service_inferred = any(fields.keys() == {CLUSTER_SOFTWARE} and fields[CLUSTER_SOFTWARE] is not ABSENT for fields in inferred)
    if row.layer is Layer.CLUSTER and is_service_inferred:
        product += " (assumed)"
    if answer.half_upgraded and answer.in_headline.upgrade and row.status is RowStatus.OPEN:
        if not set(row.clauses).isdisjoint(answer.half_upgraded.allowed_by):
            status = "only during the upgrade"
            return RowText(_name_layer(row), product, row.vendor or "", status, _choose_tone(row), _describe_where_found(row))
        rows_during_upgrade = answer.half_upgraded.rows_meanwhile
        same = (other for other in rows_during_upgrade if (other.layer, other.product, other.nodes) == (row.layer, row.product, row.nodes))
        row = next(same, row)
    status, found = _describe_status(row, answer), _describe_where_found(row)
    return RowText(_name_layer(row), product, row.vendor or "", status, _choose_tone(row), found, _describe_condition(row))


def describe_short_stack(answer: Answer, *, merge: bool = True) -> list[RowText]:
    """Return the rows without unchecked components. With `merge`, cluster software and system share a row if both say the same."""
    rows = [row for row in answer.stack if not is_unchecked_component(row)]
    texts = {row: describe_row_briefly(row, answer) for row in rows}
    clusters = [row for row in rows if row.layer is Layer.CLUSTER]
    systems = [row for row in rows if row.layer is Layer.OPERATING_SYSTEM and not row.program]
    if merge and len(clusters) == len(systems) == 1:
        cluster, system = texts[clusters[0]], texts[systems[0]]
        if (cluster.vendor, cluster.status) == (system.vendor, system.status):
            texts[systems[0]] = system._replace(product=f"{system.product} with {cluster.product}")
            del texts[clusters[0]]
    return list(texts.values())


def is_unchecked_component(row: StackRow) -> bool:
    """Return whether a row is that of an agent or driver which no rule is about."""
    return row.layer is Layer.COMPONENT and row.status is RowStatus.NOT_CHECKED


def describe_row_briefly(row: StackRow, answer: Answer) -> RowText:
    """Return a row without its layer and place. If its support has ended, that is its status."""
    text = _describe_row(row, answer)._replace(layer="", found="")
    if row.is_only_mentioned:
        return text
    if row.ended and row.status not in (RowStatus.LIMITED, RowStatus.SUPPORTED):
        status = f"ended {day_in_words(row.ended)}" + (", unless extended" if row.status is RowStatus.OPEN else "")
        return text._replace(status=status, tone=Group.ACT_NOW.tone)
    return text._replace(tone=Group.ENDS_SOON.tone) if is_soon(row.first_end, answer.as_of) else text


def _describe_condition(row: StackRow) -> str:
    """Return what follows the first date of a row."""
    if not row.earlier_end or not row.until:
        return KEEP_UPDATING if row.needs_updates else ""
    later = day_in_words(row.until)
    return f"or {later} {KEEP_UPDATING}" if row.needs_updates else f"or {later} in other setups"


def _name_layer(row: StackRow) -> str:
    if row.layer is Layer.COMPONENT:
        return next((kind.noun for kind in component_kinds() if kind.id == row.kind and kind.noun != row.product), "component")
    return "system" if row.layer is Layer.OPERATING_SYSTEM else row.layer.value


def product_on_nodes(row: StackRow) -> str:
    """Return the product of a row, with its nodes unless it runs on all."""
    nodes = name_nodes(row.nodes or ())
    is_installed = row.program is not None and row.program.presence is Presence.INSTALLED
    if nodes:
        return f"{row.product} installed on {nodes}" if is_installed else f"{row.product} on {nodes}"
    return f"{row.product} (installed)" if is_installed else row.product


def _describe_where_found(row: StackRow) -> str:
    if row.loaded is None or not row.where or row.where[0].file is None:
        return ""
    first = row.where[0]
    line = f" (line {first.line})" if first.line else ""
    return f"{'loaded' if row.loaded else 'installed'}, according to {first.file}{line}"


def _depends_on_version(row: StackRow) -> bool:
    return row.lacks_version and row.status not in (RowStatus.NOT_SUPPORTED, RowStatus.LIMITED)


def _choose_tone(row: StackRow) -> str:
    return Group.UNKNOWN.tone if _depends_on_version(row) else TONES.get(row.status, "silent")


def _describe_status(row: StackRow, answer: Answer) -> str:
    if _depends_on_version(row):
        return "version not given"
    if row.is_only_mentioned and row.ended:
        return f"only mentioned; ended {day_in_words(row.ended)}"
    if row.is_only_mentioned:
        return f"only mentioned; ends {day_in_words(row.until)}" if row.until else "only mentioned"
    if row.status is RowStatus.NOT_CHECKED and row.program and not row.vendor:
        return "in-house: needs no date" if row.is_in_house else "not checked: no dates here"
    if row.status is RowStatus.NOT_CHECKED:
        return "not checked: vendor left out" if row.is_left_out else "not checked: no rule here"
    if row.status is RowStatus.SUPPORTED:
        return _describe_support(row, answer)
    problems = [problem for problem in answer.findings if problem.clause in row.clauses]
    if row.status is RowStatus.OPEN:
        return _describe_open_row(row, problems, answer)
    label = label_of(row.status, problems).lower()
    is_a_grade = any(problem.basis is Basis.GRADE and problem.status == LIMITED for problem in problems)
    return f"{label} until {day_in_words(row.until)}" if row.until and is_a_grade else label


def _describe_support(row: StackRow, answer: Answer) -> str:
    until = f" until {day_in_words(row.first_end)}" if row.first_end else ""
    if condition := _describe_condition(row):
        until += f", {condition}"
    if row.paid and row.by == row.paid.provider:
        return f"supported by {row.by}{until}"
    if row.by:
        # Another vendor supports its own product beside this one, and promises no help with this one itself.
        return f"its use is supported by {row.by}{until}"
    if row.paid and row.paid.until and not row.paid.has_lapsed and not condition:
        return f"supported{until} (paid)"
    waived = any(check.by_waiver and check.clause in row.clauses for check in answer.fine)
    return f"supported by waiver{until}" if waived else f"supported{until}"


def _describe_open_row(row: StackRow, problems: Sequence[Problem], answer: Answer) -> str:
    if any(problem.unless for problem in problems):
        return "depends on your support contract"
    is_moot = answer.status == NOT_SUPPORTED and not answer.questions
    label = "not checked further" if is_moot else label_of(row.status, problems).lower()
    return f"{label}; at best until {day_in_words(row.until)}" if row.until else label
