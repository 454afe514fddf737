"""Accepts the forms in which a caller of the library may pass a system, and returns a `Reading`: its facts, and the files that were read.

>>> as_reading("system", {"deployment": "web"})
<Reading 'web' read=0 unread=0>
"""

from collections.abc import Mapping

from supportable.errors import UsageError
from supportable.evidence.foreign_facts import without_foreign_facts
from supportable.evidence.plain_values import deployment_from
from supportable.evidence.read import Reading, read_evidence
from supportable.facts.deployment import Deployment
from supportable.files.arguments import Paths, as_paths

System = Mapping[str, object] | Deployment | Reading | Paths
"""Plain values in the form of a deployment file, a deployment, evidence that was read, or its paths."""

_HINT = "pass one path or several, a dictionary of facts, a `Deployment` or a `Reading`"


def as_reading(name: str, system: System) -> Reading:
    """Return the reading of a system. `name` is that of the argument, for errors."""
    if isinstance(system, Reading):
        return without_foreign_facts(system)
    if isinstance(system, Deployment):
        return without_foreign_facts(Reading(system, (), ()))
    if isinstance(system, Mapping):
        return Reading(deployment_from(system), (), ())
    try:
        paths = as_paths(name, system)
    except UsageError as error:
        raise UsageError(error.message, hint=_HINT) from None
    if not paths:
        raise UsageError(f"`{name}` is empty", hint=_HINT)
    return read_evidence(paths)
