"""Interprets the Exchange Health Checker's test for dynamic memory, for its text and its XML.

The script compares a guest's memory with a performance counter (Invoke-AnalyzerHardwareInformation.ps1): on Hyper-V with the most that the
guest may get, but on VMware only with its reservation.
"""

from collections.abc import Iterator

from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject
from supportable.facts.fact import Observation, Source, UnclearInput

_FIELD = "nodes.dynamic_memory"
_HYPER_V = "hyperv"
_COUNTERS = {
    _HYPER_V: r"\Hyper-V Dynamic Memory Integration Service\Maximum Memory, MBytes",
    "vmware": r"\VM Memory\Memory Reservation in MB",
}
_MEGABYTE, _GIGABYTE = 1024**2, 1024**3


def observe_dynamic_memory(is_detected: bool, server_type: str, source: Source, machine: str) -> Observation | UnclearInput:
    """Return whether a machine has dynamic memory, given the script's result.

    Outside Hyper-V, "detected" means only that not all memory is reserved, so the question is left open (`UnclearInput`).
    """
    if not is_detected or server_type.casefold() == _HYPER_V:
        return Observation(_FIELD, is_detected, source, machine)
    reason = "the Health Checker found memory that is not reserved, so the host may take it back"
    return UnclearInput((_FIELD,), reason, source, possible_values=((_FIELD, True),))


def compare_counter(result: PowerShellObject, machine: str) -> Iterator[Observation | UnclearInput]:
    """Repeat the test on an exported result, which has the counters."""
    hardware = result.get("HardwareInformation")
    counters = result.at("OSInformation", "PerformanceCounters")
    memory = result.at("HardwareInformation", "TotalMemory")
    if hardware is None or counters is None:
        return
    if memory is None or not memory.number:
        return
    server_type = hardware.word("ServerType")
    counter_name = _COUNTERS.get(server_type.casefold())
    # The firmware reserves a little of the memory, so the counter may also have the size in whole gigabytes.
    full_sizes = (memory.number, round(memory.number / _GIGABYTE) * _GIGABYTE)
    for counter in counters.items():
        value = counter.get("CookedValue")
        if value is None or value.number is None or counter.word("OriginalCounterLookup") != counter_name:
            continue
        source = Source(value.file, value.line, "OSInformation.PerformanceCounters")
        yield observe_dynamic_memory(value.number * _MEGABYTE not in full_sizes, server_type, source, machine)
