"""Marks that readers put on what they report, so that the code in `evidence/concluding/` can tell where each value is from.

A `ConditionalObservation` whose field is no real field is a label for the entry beside it. One with the field `SERVER_LABEL` and the
value "EX1" says that the records with its source are about the server EX1.
"""

from collections.abc import Iterable, Iterator

from supportable.evidence.readers.reader import ConditionalObservation, ReaderOutput
from supportable.facts.fact import Observation

SERVER_LABEL = "server"
"""The records with this label's source are about one of several servers, which its value names."""
ONLY_SERVER_LABEL = "only server"
"""The records with this label's source are about the server that was asked for. That selects its Exchange group, but makes it no node."""
AGENT_LABEL = "agent"
"""The next record was reported by the agent with this id."""


def label_with_server(name: str, observations: Iterable[Observation]) -> Iterator[Observation | ConditionalObservation]:
    """Yield observations about the application on one of several servers, which may not be a member."""
    for observation in observations:
        yield observation
        if name:
            yield ConditionalObservation(SERVER_LABEL, name, observation.source)


def label_with_agent(agent: str, records: Iterable[ReaderOutput]) -> Iterator[ReaderOutput]:
    """Yield what a Trento agent has reported, each entry after a label with the agent's id."""
    for entry in records:
        yield ConditionalObservation(AGENT_LABEL, agent, entry.source)
        yield entry
