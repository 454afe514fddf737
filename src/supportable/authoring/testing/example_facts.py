"""Turns an example in a pack, such as `{cluster: {service: pacemaker}}`, into a deployment. It has the syntax of a deployment file."""

from __future__ import annotations

from supportable.errors import DeploymentFileError, ErrorDetail
from supportable.evidence.readers import open_reader
from supportable.facts.assembly import assemble
from supportable.facts.deployment import Deployment
from supportable.files.yaml_nodes import Table
from supportable.policy.engine.clauses import Example


def example_deployment(example: Example) -> Deployment:
    """Return the deployment that an example of a clause stands for; raise `DeploymentFileError` with its mistakes."""
    problems: list[ErrorDetail] = []
    tree = example.deployment
    if not isinstance(tree, Table):
        raise DeploymentFileError([ErrorDetail("an example is a deployment", example.place, "write `{workload: {...}, cluster: {...}}`")])
    observations = list(open_reader("deployment_file").observe(tree, problems, in_pack=True))
    if problems:
        raise DeploymentFileError(problems)
    return assemble("example", observations)
