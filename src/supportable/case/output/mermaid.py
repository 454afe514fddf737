"""Renders a rehearsal, which is every way in which a support case could go, as a Mermaid state diagram (`stateDiagram-v2`).

It has the same stages and arrows as the HTML report. The group `search` is nested in the group `case`, and the ends are outside.
All text is reduced to letters, digits and safe punctuation, so that it cannot end a Mermaid line or label.
"""

import re
from collections.abc import Iterator

from supportable.case.rehearsal.rehearsal_setup import RehearsalReport
from supportable.case.rehearsal.stages import END_STAGES, OPEN_STAGES, SEARCH_STAGES, TONES, Diagram, diagram, stages_in_group
from supportable.case.words import party_name

_COLOURS = {
    "full": "fill:#edf5f0,stroke:#1a6638,color:#1a6638",
    "limited": "fill:#fcf4e6,stroke:#7f4b00,color:#7f4b00",
    "unsupported": "fill:#fbeeee,stroke:#9c2328,color:#9c2328",
    "silent": "fill:#f3f4f6,stroke:#4f5762,color:#4f5762",
    "marked": "fill:#eef2fa,stroke:#2a4f8f,stroke-width:3px",
}


def mermaid_text(text: str) -> str:
    """Remove all characters that have a meaning in Mermaid.

    >>> mermaid_text("support provider: refer; `now` %%{init}")
    'support provider - refer now init'
    """
    return " ".join(re.sub(r"[^\w\s.,()/-]", "", text.replace(":", " -")).split())


def identifier(name: str) -> str:
    """Return the Mermaid identifier of a stage.

    >>> identifier("closed: referred, vendor engaged")
    'stage_closed_referred_vendor_engaged'
    """
    return "stage_" + re.sub(r"\W+", "_", name)


class Report:
    """The Mermaid report, for rehearsals only."""

    def rehearsal(self, report: RehearsalReport) -> str:
        return "\n".join(_diagram_lines(diagram(report.rehearsal), mermaid_text(report.deployment.name), report.verdict.issuer)) + "\n"


def _diagram_lines(chart: Diagram, name: str, issuer: str) -> Iterator[str]:
    yield "stateDiagram-v2"
    yield f"    %% every path that the policy allows for {name}"
    yield "    direction TB"
    yield from _group_lines("case", chart, "    ")
    for stage in chart.stages:
        if stage not in OPEN_STAGES:
            yield f"    {_declare_state(stage, chart)}"
    yield f"    [*] --> {identifier(chart.stages[0])}"
    entries = {entry.number: entry for entry in chart.entries}
    for arrow in chart.ways:
        labels = []
        for number in arrow.numbers:
            entry = entries[number]
            who = f"{party_name(entry.party, issuer, chart.component)} - " if entry.kind == "act" else ""
            clause = f" ({entry.clause})" if entry.clause else ""
            labels.append(mermaid_text(f"{number} {who}{entry.words}{clause}"))
        yield f"    {identifier(arrow.origin)} --> {identifier(arrow.target)} : {' / '.join(labels)}"
    for stage in chart.stages:
        if stage in END_STAGES:
            yield f"    {identifier(stage)} --> [*]"
    yield from (f"    classDef {tone} {colour}" for tone, colour in _COLOURS.items())
    yield from (f"    class {identifier(stage)} {TONES[END_STAGES.index(stage)]}" for stage in chart.stages if stage in END_STAGES)
    yield from (f"    class {identifier(stage)} marked" for stage in chart.marked if stage not in END_STAGES)


def _declare_state(stage: str, chart: Diagram) -> str:
    return f'state "{mermaid_text(chart.label(stage))}" as {identifier(stage)}'


def _group_lines(name: str, chart: Diagram, indent: str) -> Iterator[str]:
    stages = stages_in_group(name, chart.stages)
    yield f'{indent}state "{mermaid_text(chart.label(name))}" as {identifier(name)} {{'
    if name == "case":
        yield from _group_lines("search", chart, indent + "    ")
    for stage in stages:
        if name == "search" or stage not in SEARCH_STAGES:
            yield f"{indent}    {_declare_state(stage, chart)}"
    yield f"{indent}}}"
