"""Extracts the facts about one server from an exported Exchange Health Checker result.

The result is one object that embeds the output of other commands. `ExchangeInformation.GetExchangeServer`, for example, holds
what `Get-ExchangeServer` returned, and goes to the same function as that command's own output.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.exchange.clixml_exchange import exchange_server_facts, mailbox_server_facts, server_name, setup_file_facts
from supportable.evidence.readers.exchange.health_checker_memory import compare_counter
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.reader import ReaderOutput
from supportable.evidence.readers.windows.clixml_windows import computer_system_facts, operating_system_facts
from supportable.evidence.readers.windows.windows_settings import read_object_signs
from supportable.evidence.readers.windows.windows_software_objects import software_facts

SERVER_CORE = "(Server Core)"
"""What newer versions of the script add to the name of Windows. Its absence shows nothing."""


def health_checker_facts(result: PowerShellObject) -> Iterator[ReaderOutput]:
    """Yield the facts of one Health Checker result."""
    name = result.get("ServerName")
    server = result.at("ExchangeInformation", "GetExchangeServer")
    machine = machine_name(name.text if name is not None else None, server_name(server) if server is not None else None)
    yield from _exchange_facts(result, machine)
    yield from _machine_facts(result, machine)


def _exchange_facts(result: PowerShellObject, machine: str) -> Iterator[ReaderOutput]:
    server = result.at("ExchangeInformation", "GetExchangeServer")
    if server is not None and not server.is_nil:
        yield from exchange_server_facts(server, "ExchangeInformation.GetExchangeServer", machine)
    mailbox = result.at("ExchangeInformation", "GetMailboxServer")
    if mailbox is not None:
        yield from mailbox_server_facts(mailbox, "ExchangeInformation.GetMailboxServer")
    build = "ExchangeInformation.BuildInformation"
    setup = result.at(*build.split("."), "ExchangeSetup")
    if setup is not None:
        yield from setup_file_facts(setup, f"{build}.ExchangeSetup", machine)
    update = result.at(*build.split("."), "CU")
    if update is not None:
        if number := re.fullmatch(r"CU([0-9]{1,2})", update.text or ""):
            yield observe_at("workload.cumulative_update", int(number[1]), update, f"{build}.CU")


def _machine_facts(result: PowerShellObject, machine: str) -> Iterator[ReaderOutput]:
    place = "OSInformation.BuildInformation.OperatingSystem"
    os_object = result.at(*place.split("."))
    if os_object is not None:
        yield from operating_system_facts(os_object, place, machine)
    computer = result.at("HardwareInformation", "System")
    if computer is not None:
        yield from computer_system_facts(computer, "HardwareInformation.System", machine)
        yield from read_object_signs({"computer-system": [computer]})
    services = result.at("ExchangeInformation", "DependentServices", "Services")
    if services is not None:
        yield from software_facts(list(services.items()), ())
    yield from compare_counter(result, machine)
    yield from _credential_guard(result, machine)
    place = "OSInformation.BuildInformation.FriendlyName"
    caption = result.at(*place.split("."))
    if caption is not None and SERVER_CORE in (caption.text or ""):
        yield observe_at("nodes.os.server_core", True, caption, place, machine)
    place = "OSInformation.NETFramework.FriendlyName"
    framework = result.at(*place.split("."))
    if framework is not None and re.fullmatch(r"[0-9](\.[0-9]{1,2}){1,2}", framework.text or ""):
        yield observe_at("nodes.dotnet", framework.text or "", framework, place, machine)


def _credential_guard(result: PowerShellObject, machine: str) -> Iterator[ReaderOutput]:
    """Yield whether Credential Guard is configured or running, as the script decides it. Its older versions export that result."""
    script_result = result.at("OSInformation", "CredentialGuardEnabled")
    registry_value = result.at("OSInformation", "RegistryValues", "CredentialGuard")
    running_services = result.at("OSInformation", "CredentialGuardCimInstance")
    if script_result is not None and script_result.truth is not None:
        yield observe_at("nodes.credential_guard", script_result.truth, script_result, "OSInformation.CredentialGuardEnabled", machine)
    elif registry_value is not None and registry_value.number:
        yield observe_at("nodes.credential_guard", True, registry_value, "OSInformation.RegistryValues.CredentialGuard", machine)
    elif running_services is not None:
        # One number or a list of them, in which 1 stands for Credential Guard.
        services = [service.number for service in running_services.items()] or [running_services.number]
        if None not in services:
            yield observe_at("nodes.credential_guard", 1 in services, running_services, "OSInformation.CredentialGuardCimInstance", machine)
