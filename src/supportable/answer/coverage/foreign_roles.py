"""Treats a role that the operating system does not include, such as `IIS 10` on RHEL, as software that was not checked.

This cannot be done while the value is parsed, because the operating system may come from another file or a later reply.
"""

from supportable.facts.deployment import Deployment
from supportable.facts.fact import ParsedPhrase
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_PRODUCT
from supportable.facts.system_roles import is_foreign_role

_AS_ROLE = ((WORKLOAD_PRODUCT, "other"),)


def doubt_foreign_roles(deployment: Deployment) -> Deployment:
    """Return the deployment with the phrase for each such role marked as unread."""
    role_phrases = [phrase for phrase in deployment.parsed_phrases if phrase.values == _AS_ROLE]
    # In a sentence, a role may run on another machine.
    if not role_phrases or deployment.from_question:
        return deployment
    os_releases = {node[OS_RELEASE] for node in deployment.node_views() if OS_RELEASE in node}
    replacements = {}
    for phrase in role_phrases:
        # Under a key that names no field, the phrase includes the key: `role: RDS`.
        name = phrase.typed.rpartition(": ")[2]
        if is_foreign_role(name, os_releases):
            replacements[phrase] = ParsedPhrase(name, "", (), phrase.source, field=WORKLOAD_PRODUCT)
    return deployment.with_phrases([replacements.get(phrase, phrase) for phrase in deployment.parsed_phrases])
