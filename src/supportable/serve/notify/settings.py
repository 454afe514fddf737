"""The section `notifications` of the configuration file."""

from __future__ import annotations

from typing import NamedTuple

from supportable.files.yaml_checks import Problems
from supportable.files.yaml_nodes import Node
from supportable.serve import config_values as values


class Notifications(NamedTuple):
    """Where messages may go."""


def read_notifications(node: Node, problems: Problems) -> Notifications:
    """Return the settings of the section."""
    values.table(node, (), problems)
    return Notifications()
