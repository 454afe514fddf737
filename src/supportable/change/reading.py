"""Reads the text of one `--change`. Every word must be understood.

A change is a name ("RHEL 9.8"), a purchase ("buy ESU") or `KEY=VALUE`, and may end in "in place". What it means can depend on the
`present` values of the system's first node: a bare "CU15" is an update of the release that is installed.
"""

import re
from collections.abc import Sequence, Set

from supportable.answer.assuming.missing_nodes import fill_missing_nodes
from supportable.change.applying import node_views
from supportable.change.checker import StateChecker
from supportable.change.parts import Change, Facts
from supportable.change.purchases import read_purchase
from supportable.errors import DeploymentFileError, UsageError, nearest
from supportable.evidence.plain_values import deployment_from
from supportable.facts.component_tables import products
from supportable.facts.deployment import Deployment, Values
from supportable.facts.derived import is_derived
from supportable.facts.fact import ABSENT, Absence, Absent, Known, Value
from supportable.facts.field_names import CLOUD, HYPERVISOR, HYPERVISOR_VERSION, OS_RELEASE, VIRTUAL, WORKLOAD_PRODUCT
from supportable.facts.field_types import THIRD_PARTY
from supportable.facts.fields import FIELDS, UNKNOWN_KEY
from supportable.facts.named_components import ResolvedComponent, resolve_component
from supportable.facts.restating import restate
from supportable.facts.updating import stated_fields
from supportable.names import name_of, parse_names
from supportable.names.keys import field_called
from supportable.names.named_values import WrittenValue
from supportable.names.owned_values import name_releases
from supportable.names.written import read_value
from supportable.plan.model.program_limits import find_named_programs, spell_out_release
from supportable.policy.tables.platform_values import platform_values
from supportable.policy.tables.procedures import NumberedRelease
from supportable.products.applications import read_application
from supportable.products.catalogue import Kind, find_release
from supportable.upgrades.releases import is_later, releases_for

_FORMS_HINT = (
    'name one product and its release, such as `--change "PRODUCT 2025"`, or write FIELD=VALUE (`supportable facts --fields WORD`)'
)
_HINT_IN_A_FORM = "name one product and its release, such as `PRODUCT 2025`, or write a field and its value as FIELD=VALUE"
_IN_PLACE = re.compile(r"(?P<target>.+?),? \(?in[ -]place\)?", re.IGNORECASE)
_CONTEXT_FIELDS = ("workload.product", "workload.release", "nodes.os.release")
"""The facts that say what a bare release or update belongs to."""


def read_change(text: str, deployment: Deployment, checker: StateChecker) -> Change:
    """Return the change that a text describes for a system; raise `UsageError` if it is not understood."""
    typed_text = " ".join(text.split())
    if in_place := _IN_PLACE.fullmatch(typed_text):
        return read_change(in_place["target"], deployment, checker)._replace(words=typed_text, must_be_in_place=True)
    name = spell_out_release(typed_text.rpartition("=")[2].strip())
    if programs := find_named_programs(name, deployment):
        if not any(map(str.isdigit, name)) and not read_application(name):
            raise UsageError(f"the change `{typed_text}` names no release", hint=f"name the one that replaces `{programs[0].full_name}`")
        return Change(typed_text, read_application(name), program=name)
    release = find_release(typed_text, is_software=True)
    # A program of the table is added to the system, unless a field has its version.
    if release and not release.product.has_rules and Kind.APPLIANCE not in release.product.kinds and not _read_as_value(typed_text):
        component = resolve_component(typed_text)
        return Change(typed_text, dict(component.implies) if component else {}, component, program=name)
    change = _read_facts(typed_text, deployment, checker)
    if change.facts.get(WORKLOAD_PRODUCT) and find_named_programs(name_of(WORKLOAD_PRODUCT, change.facts[WORKLOAD_PRODUCT]), deployment):
        # It would replace the main application instead.
        raise _not_understood(typed_text, "name only the program and its release in this change")
    return change


def _read_facts(typed_text: str, deployment: Deployment, checker: StateChecker) -> Change:
    present = node_views(deployment)[0]
    if "=" in typed_text:
        return _make_change(typed_text, _read_assignment(typed_text, present), present)
    if purchase := read_purchase(typed_text, deployment, checker):
        return purchase
    return read_name(typed_text, deployment, checker.question.as_of)


def read_name(typed_text: str, deployment: Deployment, today: str) -> Change:
    """Return the change that the name of a product or release means for a system; raise `UsageError` if it is not understood."""
    present = node_views(deployment)[0]
    change = _make_change(typed_text, _read_product_name(typed_text, present, _list_settled_fields(deployment)), present)
    return _interpret_for_node(change, present, today)


def _make_change(typed_text: str, value_read: WrittenValue | ResolvedComponent, present: Values) -> Change:
    if isinstance(value_read, ResolvedComponent):  # A third party's component.
        return Change(typed_text, dict(value_read.implies), value_read)
    implied = dict(value_read.implied)
    if present.get("nodes.hypervisor_host") is True:
        # On hosts, the name of a hypervisor is what they run, and does not make them guests.
        implied.pop(VIRTUAL, None)
    facts = {**implied, **value_read.stated}
    return Change(typed_text, {**restate(present, facts).owner, **facts})


def _list_settled_fields(deployment: Deployment) -> set[str]:
    """Return the fields that do not exist for this system, or that follow from others."""
    nodes = fill_missing_nodes(deployment).deployment.nodes
    facts = {**deployment.facts, **(nodes[0].facts if nodes else {})}
    settled = {field for field, fact in facts.items() if isinstance(fact, Absent) or is_derived(field, fact)}
    if isinstance(facts.get("nodes.os.minor_release"), Known):
        # An operating system with minor releases has no service packs.
        settled.add("nodes.os.service_pack")
    return settled


def _read_assignment(text: str, present: Values) -> WrittenValue | ResolvedComponent:
    key, _, value = (part.strip() for part in text.partition("="))
    if not value:
        raise UsageError(f"the change `{text}` has no value", hint=_FORMS_HINT, form_hint=_HINT_IN_A_FORM)
    if key == THIRD_PARTY:
        return _find_component(value, text)
    value_read = _read_field_value(value, key, present) if key in FIELDS else _read_file_key(value, key, text)
    if value_read.unread or value_read.has_typo or not value_read.stated:
        raise _not_understood(text, f"`supportable facts --fields {key}` lists the values", form_hint="check the spelling of the value")
    return value_read


def _read_field_value(value: str, field: str, present: Values) -> WrittenValue:
    # A bare release such as `2019` belongs to the product that the system has.
    value_read = read_value(str(name_releases({field: value}, present)[field]), field)
    return read_value(value, field, _select_context(present)) if value_read.unread else value_read


def _read_file_key(value: str, key: str, text: str) -> WrittenValue:
    """Read a value for another key of a deployment file, such as `nodes.os`."""
    deployment = _read_as_file(value, key, text)
    values = node_views(deployment)[0]
    stated = stated_fields(deployment)
    if any(listing.items for name, listing in deployment.listings.items() if name != "nodes"):
        raise _not_understood(text, "give the component in a change of its own")
    return WrittenValue({field: field_value for field, field_value in values.items() if field in stated})


def _read_as_file(value: str, key: str, text: str) -> Deployment:
    """Return the deployment of a file that has only this key. `nodes.os=X` becomes `nodes: [{name: a node, os: X}]`."""
    top, *groups = key.split(".")
    content: object = value
    for group in reversed(groups):
        content = {group: content}
    if top == "nodes":
        if not isinstance(content, dict):
            raise _not_understood(text, "add or remove nodes in the deployment file, and check that")
        content = [{"name": "a node", **content}]
    try:
        deployment = deployment_from({top: content})
    except DeploymentFileError as error:
        suggestion = nearest(key, FIELDS)
        hint = f"did you mean `{suggestion}`?" if suggestion else error.hint
        raise _not_understood(text, hint, form_hint="" if suggestion else _HINT_IN_A_FORM) from None
    if any(not phrase.values for phrase in deployment.parsed_phrases):
        is_unknown_key = any(phrase.field == UNKNOWN_KEY for phrase in deployment.parsed_phrases)
        suggestion = nearest(key, FIELDS) if is_unknown_key else None
        raise _not_understood(text, f"did you mean `{suggestion}`?" if suggestion else None)
    return deployment


def _read_product_name(text: str, present: Values, settled: Set[str]) -> WrittenValue | ResolvedComponent:
    parsed = parse_names(text, known=_select_context(present))
    has_meaning = bool(parsed.fields or parsed.ambiguities)
    if parsed.unread_spans or parsed.corrections or not has_meaning:
        if other := resolve_component(text) or _read_as_value(text):
            return other
        if parsed.corrections and not parsed.unread_spans:
            _, corrected = parsed.corrections[0]
            raise _not_understood(text, f"did you mean `{corrected}`?")
        return _find_component(text, text)
    mentioned = [pair for mention in parsed.mentions for pair in mention.fields.items()]
    stated = dict(mentioned)
    if any(stated[field] != value for field, value in mentioned):
        raise _not_understood(text, "name only the release that you go to")
    for question in parsed.ambiguities:
        stated |= _choose_meaning(question.meanings, settled, text)
    return WrittenValue(stated, {field: value for field, value in parsed.fields.items() if field not in stated})


def _read_as_value(text: str) -> WrittenValue | None:
    """Read a text as the value of a field that it does not name, or as a node's key followed by a version.

    The fields tried are the hypervisor, the operating system, and those that depend on the platform, such as the fence agent.
    """
    fields = dict.fromkeys((HYPERVISOR, OS_RELEASE, *(entry.replaced_by for entry in platform_values())))
    attempts = [(field, text) for field in fields]
    key, _, version = text.rpartition(" ")
    key_field = field_called("nodes.", key) or ""
    if key_field in FIELDS and FIELDS[key_field].kind == "version":
        attempts.append((key_field, version))
    for field, value in attempts:
        value_read = read_value(value, field)
        if value_read.unread or value_read.has_typo:
            continue
        if value_read.stated.get(field, ABSENT) not in (ABSENT, "other"):
            return value_read
    return None


def _choose_meaning(meanings: Sequence[Facts], settled: Set[str], text: str) -> Facts:
    """Return the only possible meaning, such as that of "SP3" where the operating system has no service packs."""
    if {VIRTUAL: False} in meanings:
        # "No hypervisor" is the same thing.
        return {VIRTUAL: False}
    fitting = [meaning for meaning in meanings if meaning and settled.isdisjoint(meaning)]
    if len(fitting) == 1:
        return fitting[0]
    first_fields = dict.fromkeys(next(iter(meaning)) for meaning in meanings if meaning)
    choices = " or ".join(f"`{field}=...`" for field in first_fields)
    raise UsageError(f"the change `{text}` has several meanings", hint=f"add the name of the product, or write {choices}")


def _find_component(name: str, text: str) -> ResolvedComponent:
    if component := resolve_component(name):
        return component
    suggestion = nearest(name, [product.name for product in products() if product.name], 0.75)
    raise _not_understood(text, f"did you mean `{suggestion}`?" if suggestion else None)


def _select_context(present: Values) -> dict[str, Value]:
    context = {field: value for field, value in present.items() if field in _CONTEXT_FIELDS}
    return {field: value for field, value in context.items() if not isinstance(value, Absence)}


def _not_understood(text: str, hint: str | None, *, form_hint: str = "") -> UsageError:
    if not hint:
        hint, form_hint = _FORMS_HINT, _HINT_IN_A_FORM
    return UsageError(f"the change `{text}` was not recognised", hint=hint, form_hint=form_hint)


def _interpret_for_node(change: Change, node: Facts, today: str) -> Change:
    """Return a named change as it applies to this node: which layer it replaces, and by which release."""
    software = (node.get(WORKLOAD_PRODUCT), node.get(OS_RELEASE))
    runs_hypervisor = any(name in FIELDS[HYPERVISOR].values for name in software if name != "other")
    may_be_guest = node.get(VIRTUAL, not runs_hypervisor)
    if may_be_guest:
        change = _for_guests(change)
    if HYPERVISOR not in change.facts:
        return change
    is_host_upgrade = node.get(HYPERVISOR) == change.facts[HYPERVISOR] and HYPERVISOR_VERSION in node
    if node.get(CLOUD, ABSENT) is not ABSENT and not is_host_upgrade:
        # The nodes leave their cloud, even one that is built on this hypervisor.
        change = change._replace(facts={CLOUD: ABSENT, **change.facts})
    if HYPERVISOR_VERSION not in change.facts:
        return change
    return _with_minor_release(change, str(node[HYPERVISOR_VERSION]) if is_host_upgrade else None, today)


def _for_guests(change: Change) -> Change:
    """Take the name of a host's operating system as the platform of virtual nodes, and not as their own OS."""
    os_release = change.facts.get(OS_RELEASE)
    if os_release is None:
        return change
    if os_release in FIELDS[HYPERVISOR].values:
        return change._replace(facts={HYPERVISOR: os_release}, meaning="as the platform")
    for release in _releases_of_hypervisor(change):
        if release.name.casefold() == change.words.casefold():
            return change._replace(facts={HYPERVISOR: change.facts[HYPERVISOR], HYPERVISOR_VERSION: release.value})
    return change


def _releases_of_hypervisor(change: Change) -> tuple[NumberedRelease, ...]:
    numbered = releases_for(HYPERVISOR_VERSION, change.facts)
    return numbered.releases if numbered is not None else ()


def _with_minor_release(change: Change, installed: str | None, today: str) -> Change:
    """Take a major release as its newest minor release, and never as a step back from one of its updates."""
    prefix = f"{change.facts[HYPERVISOR_VERSION]}."
    releases = _releases_of_hypervisor(change)
    minor = [release for release in releases if str(release.value).startswith(prefix) and release.out <= today]
    if len(minor) > 1 and is_later(HYPERVISOR_VERSION, installed, minor[-1].value):
        return change._replace(facts={**change.facts, HYPERVISOR_VERSION: minor[-1].value}, meaning=f"taken as {minor[-1].name}")
    if installed is not None and installed.startswith(prefix):
        return change._replace(facts={**change.facts, HYPERVISOR_VERSION: installed})
    return change
