"""Reads the text report of the Exchange Health Checker (`HealthChecker-SERVER-TIME.txt`).

    Exchange Information
    --------------------
        Name: EX1
        Build Number: 15.02.2562.029
        DAG Name: DAG01

This gives the node EX1, its build of Exchange, and the topology. Other sections give its operating system and hardware.

No sample was available; labels and sections follow the script (microsoft/CSS-Exchange, Diagnostics/HealthChecker/Analyzer). The script also
reports unknown hypervisors as `Physical` (Get-ServerType.ps1), so the manufacturer and model decide that instead.
"""

import re
from collections.abc import Iterator
from itertools import pairwise

from supportable.evidence.readers.exchange.clixml_exchange import EDITIONS, setup_file_facts
from supportable.evidence.readers.exchange.health_checker_memory import observe_dynamic_memory
from supportable.evidence.readers.exchange.health_checker_objects import SERVER_CORE
from supportable.evidence.readers.naming.hypervisors import observe_platform
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.naming.windows_releases import observe_caption, windows_release_in
from supportable.evidence.readers.parsing.clixml_objects import printed_object
from supportable.evidence.readers.parsing.texts import SourcedText, lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput, head_has
from supportable.facts.fact import ABSENT, THIS_MACHINE, Absence, Observation, Source, Value

# Recognises text with the name and version of the script, or with one of its own headings.
_TYPICAL_LINE = re.compile(
    r"(?:\A|\n)[ \t]*(?:Exchange Health Checker version [0-9]|(?:Exchange|Processor/Hardware) Information\r?\n-{5}"
    r"|Version: Exchange [^\n]{1,60}\n[ \t]*Build Number: 1)"
)
_PAIR = re.compile(r"[ \t]*([A-Z.][\w ./()-]{1,50}): (.{1,300})")
_EXCHANGE_SECTION, _OS_SECTION, _HARDWARE = "Exchange Information", "Operating System Information", "Processor/Hardware Information"
_ISSUES = "Frequent Configuration Issues"
_TRUTHS = {"True": True, "False": False}
_SERVER_TYPES: dict[str, tuple[tuple[str, Value], ...]] = {
    "vmware": (("nodes.virtual", True), ("nodes.hypervisor", "vmware")),
    "hyperv": (("nodes.virtual", True), ("nodes.hypervisor", "hyper-v")),
    "amazonec2": (("nodes.cloud", "aws"),),
}
"""The facts of each type of server. Older reports write `VMWare`."""
_Values = dict[tuple[str, str], SourcedText]
"""By section and label."""


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts about the server."""
    values = _parse_values(lines_of(evidence, "use the .xml file that the Health Checker wrote to the same folder"), evidence.name)
    name = values.get((_EXCHANGE_SECTION, "Name"))
    machine = machine_name(name.text) if name is not None else THIS_MACHINE
    if name is not None and machine:
        yield Observation(field="nodes", value=machine, source=name.source, item=machine)
    yield from _exchange_facts(values, evidence.name, machine)
    guard = values.get((_ISSUES, "Credential Guard Enabled"))
    if guard is not None and (is_enabled := _read_truth(guard)) is not None:
        yield Observation("nodes.credential_guard", is_enabled, guard.source, machine)
    yield from _os_facts(values, machine)
    yield from _hardware_facts(values, machine)
    yield from _memory_facts(values, evidence.name)


def _parse_values(lines: list[str], file: str) -> _Values:
    """Return the first value of each label in each section. Lines before any heading are taken to be in the first section."""
    values: _Values = {}
    section = _EXCHANGE_SECTION
    has_heading = False
    for number, (line, next_line) in enumerate(pairwise([*lines, ""]), 1):
        is_underlined = re.fullmatch(r"-{5,80}", next_line.strip())
        if is_underlined or line.strip() in (_EXCHANGE_SECTION, _OS_SECTION, _HARDWARE, _ISSUES):
            section, has_heading = line.strip(), True
        pair = _PAIR.fullmatch(line)
        if pair is None:
            continue
        label = pair[1]
        # Without a heading, `Name` is known to be the server's only if `Generation Time` follows it.
        if has_heading or label != "Name" or "Generation Time:" in next_line:
            values.setdefault((section, label), SourcedText(pair[2].strip(), Source(file, number, f"{section}, {label}")))
    return values


def _exchange_facts(values: _Values, file: str, machine: str) -> Iterator[Observation]:
    build = values.get((_EXCHANGE_SECTION, "Build Number"))
    if build is not None:
        setup = printed_object(file, {"FileVersion": (build.text, build.source.line or 1)})
        yield from setup_file_facts(setup, "Health Checker, Build Number", machine)
    group = values.get((_EXCHANGE_SECTION, "DAG Name"))
    if group is not None:
        topology: Value | Absence = ABSENT if group.text == "Standalone Server" else "database-availability-group"
        yield Observation("workload.topology", topology, group.source)
    edition = values.get((_EXCHANGE_SECTION, "Edition"))
    # Members may have different editions, and the product itself enforces their limits. Only a trial, which gets a warning, matters.
    if edition is not None and (trial := EDITIONS.get(edition.text.partition("Warning - ")[2])):
        yield Observation("workload.edition", trial, edition.source)


def _read_truth(result: SourcedText) -> bool | None:
    """Return the result of a test, which a remark may follow; `None` for `Unknown`."""
    return _TRUTHS.get(result.text.partition(" ")[0])


def _hardware_facts(values: _Values, machine: str) -> Iterator[ReaderOutput]:
    kind = values.get((_HARDWARE, "Type"))
    facts = []
    if kind is not None:
        facts += [Observation(field, value, kind.source, machine) for field, value in _SERVER_TYPES.get(kind.text.casefold(), ())]
    vendor, model = values.get((_HARDWARE, "Manufacturer")), values.get((_HARDWARE, "Model"))
    if vendor is not None and model is not None:
        facts += observe_platform(vendor, model, machine)
    yield from facts

    is_virtual = any(fact.field == "nodes.virtual" and fact.value is True for fact in facts)
    cores = values.get((_HARDWARE, "Number of Logical Cores"))
    if is_virtual and cores is not None:
        if count := re.match(r"[1-9][0-9]{0,3}\b", cores.text):
            yield Observation("nodes.virtual_processors", int(count[0]), cores.source, machine)
    dynamic = values.get((_HARDWARE, "Dynamic Memory Detected"))
    if dynamic is not None and (is_detected := _read_truth(dynamic)) is not None:
        yield observe_dynamic_memory(is_detected, kind.text if kind else "", dynamic.source, machine)


def _memory_facts(values: _Values, file: str) -> Iterator[ReaderOutput]:
    """Look up the memory and the page file in the packs' tables, as if they were properties of Win32_ComputerSystem."""
    memory, page_file = values.get((_HARDWARE, "Physical Memory")), values.get((_OS_SECTION, "PageFile"))
    settings: dict[str, tuple[str, int]] = {}
    if memory is not None and (size := re.match(r"([0-9]{1,5}) GB", memory.text)):
        settings["@memory-gb"] = (size[1], memory.source.line or 1)
    if page_file is not None and page_file.text.startswith("System is set to automatically manage"):
        settings["AutomaticManagedPagefile"] = ("true", page_file.source.line or 1)
    return read_setting_signs("Win32_ComputerSystem", settings, file)


def _os_facts(values: _Values, machine: str) -> Iterator[Observation]:
    # `Version` named the system before `Product Name` did.
    for title in ("Product Name", "Version"):
        os_name = values.get((_OS_SECTION, title))
        if os_name is not None and windows_release_in(os_name.text):
            yield from observe_caption(os_name.text, os_name.source, machine)
            if SERVER_CORE in os_name.text:
                yield Observation("nodes.os.server_core", True, os_name.source, machine)
            break
    framework = values.get((_OS_SECTION, ".NET Framework"))
    number = re.match(r"4\.[0-9](?:\.[0-9])?(?![0-9.])", framework.text) if framework is not None else None
    if framework is not None and number is not None:
        yield Observation(field="nodes.dotnet", value=number[0], source=framework.source, item=machine)


READER = Reader(
    name="health-checker-text", reads="the text report of the Exchange Health Checker", recognises=head_has(_TYPICAL_LINE), read=read
)
