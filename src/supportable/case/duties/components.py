"""Reads from the log of a support case which third-party products ("components") it is about, and which of them is the default.

A log is a list of entries, each a `kind` and a `body`. The cause, tests, removal and referral are tracked for each component, and all other
entries apply to the whole case. An entry embeds its component, so that a log can be read without the catalogue of products.

>>> is_of_a_component("acted", {"act": "request-removal"}), is_of_a_component("acted", {"act": "refuse-help"})
(True, False)

Logs of earlier versions knew only one component, the cluster service, and do not name it.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from supportable.case.duties.actions import ACTS, REPRODUCE, REPRODUCTION_REQUESTS, refers_to_vendor
from supportable.errors import UsageError
from supportable.facts.component import CLUSTER_SERVICE, Component, component_from
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from supportable.facts.third_party import component_named, components_of, is_called

RECORDS_OF_A_COMPONENT = ("attribution", "reproduction", "vendor", "grounds")
VERSION_FIELDS = {
    CLUSTER_SERVICE.id: ("cluster.version", "nodes.cluster_stack_version"),
    "hypervisor": ("nodes.hypervisor_version",),
}
"""The fields with a component's own version, by its kind."""


def is_of_a_component(kind: str, body: Mapping[str, Any]) -> bool:
    """Whether an entry is of a kind that concerns one component."""
    if kind == "acted" or body.get("what") == "deadline":
        act = str(body["act"])
        return ACTS[act].of_component if act in ACTS else refers_to_vendor(act)
    return kind == "answered" or body.get("what") in RECORDS_OF_A_COMPONENT


_NEED_A_COMPONENT = (
    "suggest-removal", "request-removal", "require-removal-for-help", "decline-removal", "remove-cluster-service", "restore-component",
    *REPRODUCTION_REQUESTS, REPRODUCE, CLUSTER_SERVICE.referral,
)  # fmt: skip
"""The actions that need a component. Working with another vendor does not: that may be the hardware vendor."""


def needs_component(kind: str, body: Mapping[str, Any]) -> bool:
    """Whether an entry says something about a component itself, and so means nothing without one."""
    if kind == "acted":
        return body["act"] in _NEED_A_COMPONENT
    return body.get("what") in ("reproduction", "grounds") or body.get("attribution") in ("suspected", "shown")


def has_cluster_service(entries: Iterable[tuple[str, Mapping[str, Any]]]) -> bool:
    """Whether any evidence of a case showed a third-party cluster service. Earlier versions did not list the components."""
    for kind, body in entries:
        component_ids = [stored["id"] for stored in body.get("third_party", ())]
        if CLUSTER_SERVICE.id in component_ids or (kind == "opened" and "third_party" not in body):
            return True
    return False


def component_of(kind: str, body: Mapping[str, Any]) -> Component | None:
    """Return the component of an entry, or `None` if it concerns the whole case. Earlier versions knew only the cluster service."""
    if "component" in body:
        return component_from(body["component"])
    return CLUSTER_SERVICE if is_of_a_component(kind, body) else None


def is_about(kind: str, body: Mapping[str, Any], component: Component) -> bool:
    """Whether an entry applies to a component."""
    return component.has_id((component_of(kind, body) or component).id)


def with_former_ids(before: Sequence[Component], current: Sequence[Component]) -> list[Component]:
    """Return the components of new evidence, each with the id that it `formerly` had in the case.

    If the case knew only "an antivirus software", and the new evidence has one new product of that kind instead, that product inherits
    the entries of the unnamed one.
    """
    former_ids = {component.id: component.formerly for component in before}
    current_ids = {component.id for component in current}
    for old in before:
        if old.product or old.id in current_ids:
            continue
        newcomers = [new for new in current if new.id not in former_ids]
        heirs = [new for new in newcomers if not set(new.kinds).isdisjoint(old.kinds)]
        if len(heirs) == 1:
            former_ids[heirs[0].id] = old.id
    return [component._replace(formerly=former_ids.get(component.id, "")) for component in current]


def components_in(entries: Iterable[tuple[str, Mapping[str, Any]]]) -> tuple[Component, ...]:
    """Return the components named in a case, with their latest names. The result is never empty."""
    by_id: dict[str, Component] = {}
    for kind, body in entries:
        if kind == "opened" and "third_party" not in body:
            by_id[CLUSTER_SERVICE.id] = CLUSTER_SERVICE
        by_id |= {stored["id"]: component_from(stored) for stored in body.get("third_party", ())}
        if (entrys_component := component_of(kind, body)) is not None:
            by_id.setdefault(entrys_component.id, entrys_component)
    former_ids = {component.formerly for component in by_id.values()}
    current = tuple(component for component in by_id.values() if component.id not in former_ids)
    return current or (CLUSTER_SERVICE,)


def suspects_in(entries: Iterable[tuple[str, Mapping[str, Any]]]) -> list[str]:
    """Return the ids of the suspected components that have not been ruled out, most recent last."""
    suspects: list[str] = []
    for kind, body in entries:
        # An entry lists its main suspect first, and here that one has to come last.
        new_suspects = list(reversed(body.get("suspects", ())))
        component = component_of(kind, body) if body.get("what") == "attribution" else None
        if component is not None:
            # A finding on the cause replaces all earlier ones on that component.
            suspects = [name for name in suspects if name != component.id]
            new_suspects = [component.id] if body["attribution"] in ("suspected", "shown") else []
        for name in new_suspects:
            if name in suspects:
                suspects.remove(name)
            suspects.append(name)
    return suspects


def default_component(entries: Sequence[tuple[str, Mapping[str, Any]]], components: Sequence[Component]) -> Component:
    """Return the default component for commands: the latest suspect, or else a third-party cluster service, or the first."""
    by_id = {name: component for component in components for name in (component.id, component.formerly)}
    _, opening = entries[0]
    cluster_service = [CLUSTER_SERVICE.id] if has_cluster_service(entries[:1]) else []
    preferred_ids = (*reversed(suspects_in(entries)), *opening.get("suspects", ()), *cluster_service)
    return next((by_id[name] for name in preferred_ids if name in by_id), components[0])


def find_component(components: Sequence[Component], text: str) -> Component | None:
    """Find a component by id, product, vendor or kind. Raise `UsageError` if several match."""
    matches = [component for component in components if component.has_id(text)]
    if not matches:
        matches = [component for component in components if is_called(component, text)]
    if not matches and component_named(text) is None:
        # People shorten the name of a product that no pack knows.
        beginning = f"{text.casefold()} "
        matches = [component for component in components if component.product.casefold().startswith(beginning)]
    if len(matches) > 1:
        ids = ", ".join(component.id for component in matches)
        raise UsageError(f"`{text}` matches several components", hint=f"specify one of them: {ids}")
    return matches[0] if matches else None


def describe_component(component: Component) -> str:
    """Describe a component with its kind and vendor.

    >>> describe_component(CLUSTER_SERVICE._replace(product="Acme HA", maker="Acme"))
    'Acme HA (cluster service by Acme)'
    """
    by = f" by {component.maker}" if component.maker not in ("", component.product) else ""
    return f"{component.product} ({component.noun}{by})" if component.product else f"the {component.noun}{by}"


def list_version_fields(component: Component) -> list[str]:
    """Return the fields that may have a component's version."""
    return [field for kind in component.kinds for field in VERSION_FIELDS.get(kind, ())]


def find_version(deployment: Deployment, component: Component) -> str:
    """Return the version of a component, each one if the nodes differ, or "" if none is known."""
    # Later evidence may describe the product that replaced it.
    if not any((other.id, other.product) == (component.id, component.product) for other in components_of(deployment)):
        return ""
    for field in list_version_fields(component):
        versions = [str(values[field]) for values in deployment.node_views() if values.get(field, ABSENT) is not ABSENT]
        if versions:
            return ", ".join(dict.fromkeys(versions))
    return ""
