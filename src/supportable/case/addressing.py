"""Resolves the party names in a command, and the component that the command refers to."""

from __future__ import annotations

from supportable.case.actions import PROVIDER
from supportable.case.case_file import CaseFile, ComponentDuties
from supportable.case.commands import Command, Perform, Reply, act_named, acts_of
from supportable.evidence.names import issuer_name
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.policy.clauses import PARTIES


def view_for_command(case: CaseFile, command: Command) -> CaseFile:
    """Return the view of the case for the command's component: the current one, unless the action or vendor implies another."""

    def fits(entry: ComponentDuties) -> bool:
        if isinstance(command, Reply):
            return resolve_party(case, command.party, entry.component) == entry.component.party
        assert isinstance(command, Perform)
        party = resolve_party(case, command.party, entry.component)
        is_own = party == entry.component.party or party not in {other.component.party for other in case.component_duties}
        return is_own and act_named(command.act, party, entry.duties, entry.component) in acts_of(party, entry.duties, entry.component)

    if not isinstance(command, Perform | Reply):
        return case
    candidates = sorted(
        case.component_duties, key=lambda entry: (entry.component.id != case.component.id, entry.component == CLUSTER_SERVICE)
    )
    found = next((entry.component for entry in candidates if fits(entry)), case.component)
    return case if found.id == case.component.id else case.about(found)


def resolve_party(case: CaseFile, text: str, component: Component | None = None) -> str:
    """Resolve a typed party. The provider and a component's vendor can be given by name."""
    component, name = component or case.component, "-".join(text.lower().split())
    if name in (case.opening["issuer"], "-".join(issuer_name(case.opening["issuer"]).lower().split())):
        return PROVIDER
    if name in ("vendor", "maker", "-".join(component.maker.lower().split()), component.issuer) and name:
        return component.party
    return name if name in PARTIES else text


def with_party_ids(case: CaseFile, command: Command) -> Command:
    """Replace the vendor names in a command with party ids."""
    named = {key: resolve_party(case, getattr(command, key)) for key in ("party", "by") if key in command._fields}
    return command._replace(**named)  # type: ignore[arg-type]
