"""Reads Puppet facts (`facter --json`, `puppet facts show`): host name, operating system, architecture, and hypervisor or hardware.

    {"is_virtual": true, "networking": {"hostname": "db1"}, "os": {"name": "RedHat", "release": {"full": "9.4"}}}

This gives the virtual machine db1 with RHEL 9, minor release 4.

The real samples are facterdb's Windows servers. `networking.domain` is ignored, because it is a DNS suffix and not domain membership.
Hardware is reported only for physical machines, because a virtual machine's manufacturer is that of its firmware.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.hypervisors import observe_platform
from supportable.evidence.readers.naming.kernel_releases import observe_kernel
from supportable.evidence.readers.naming.linux_releases import ARCHITECTURES, DISTRIBUTIONS, observe_linux_id
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.naming.names import observe_by_name
from supportable.evidence.readers.naming.other_systems import release_or_unknown_os
from supportable.evidence.readers.naming.windows_releases import IS_SERVER_CORE, observe_caption, server_builds, windows_release_in
from supportable.evidence.readers.parsing.json_files import node_at, opens_object, read_document, scalar_at, text_at, with_source
from supportable.evidence.readers.parsing.texts import SourcedText, observe_by_table
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import THIS_MACHINE, Observation, UnclearInput
from supportable.files.yaml_nodes import YamlNode

_FACT = re.compile(r'"(?:facterversion|aio_agent_version|is_virtual)"\s{0,4}:')
# EditionID of HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion, which `os.windows.edition_id` repeats.
_EDITIONS = {"ServerStandard": "standard", "ServerDatacenter": "datacenter", "ServerEnterprise": "enterprise"}
# lib/facter/facts/linux/cloud/provider.rb.
_CLOUDS = {"azure": "azure", "aws": "aws", "gce": "google-cloud"}
# Azure's DHCP server address, which Microsoft owns and only the Azure platform uses
# (learn.microsoft.com/azure/virtual-network/what-is-ip-address-168-63-129-16).
_AZURE_DHCP = "168.63.129.16"


def recognises(evidence: Evidence) -> bool:
    """Match JSON with a fact of Facter near its start."""
    head = evidence.head
    return opens_object(head) and _FACT.search(head) is not None


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the observations; raise `UnreadableEvidence` for invalid JSON."""
    return read_document(evidence, _host_facts, again="run `facter --json` again and save its output")


def _host_facts(tree: YamlNode, _file: str) -> Iterator[Observation | UnclearInput]:
    facts = node_at(tree, "values") or tree
    name = _read_fact(facts, "networking.hostname") or _read_fact(facts, "hostname", cited_as="networking.hostname")
    machine = machine_name(name.text) if name is not None else THIS_MACHINE
    if name is not None and machine:
        yield Observation("nodes", machine, name.source, machine)

    os_name, version = _read_fact(facts, "os.name"), _read_fact(facts, "os.release.full")
    release: Iterator[Observation] = iter(())
    if os_name is not None and os_name.text == "windows":
        release = _windows_facts(facts, machine)
    elif os_name is not None and version is not None and os_name.text in DISTRIBUTIONS:
        display_name = text_at(facts, "os", "distro", "description")
        release = observe_linux_id(DISTRIBUTIONS[os_name.text], version.text, version.source, machine, called=display_name)
    if os_name is not None:
        words = os_name.text if version is None else f"{os_name.text} {version.text}"
        yield from release_or_unknown_os(release, words, source=os_name.source, machine=machine)

    if kernel := _read_fact(facts, "kernelrelease"):
        yield from observe_kernel(kernel.text, kernel.source, machine)
    kind = _read_fact(facts, "os.hardware") or _read_fact(facts, "os.architecture", cited_as="os.hardware")
    yield from observe_by_table("nodes.os.architecture", ARCHITECTURES, kind, machine)
    yield from _platform_facts(facts, machine)


def _windows_facts(facts: YamlNode, machine: str) -> Iterator[Observation]:
    caption = _read_fact(facts, "os.windows.product_name")
    release = windows_release_in(caption.text) if caption is not None else None
    if caption is not None and release is not None:
        yield from observe_caption(caption.text, caption.source, machine)
    elif full_release := _read_fact(facts, "os.release.full"):
        release = windows_release_in(f"Windows Server {full_release.text}")
        if release:
            yield full_release.observe("nodes.os.release", release, machine)
    yield from observe_by_table("nodes.os.edition", _EDITIONS, _read_fact(facts, "os.windows.edition_id"), machine)

    installation_type = _read_fact(facts, "os.windows.installation_type")
    if installation_type is not None and installation_type.text in IS_SERVER_CORE:
        yield Observation("nodes.os.server_core", IS_SERVER_CORE[installation_type.text], installation_type.source, machine)

    version = _read_fact(facts, "kernelversion")
    number = re.fullmatch(r"[0-9]{1,2}\.[0-9]{1,2}\.([0-9]{4,6})", version.text) if version is not None else None
    # Windows 2012 R2 reports 6.2.9200 to old programs, so a build is used only if it matches the release.
    build = server_builds().get(int(number[1])) if number is not None else None
    if version is not None and build is not None and build.release == release:
        yield Observation("nodes.os.build", version.text, version.source, machine)


def _platform_facts(facts: YamlNode, machine: str) -> Iterator[Observation]:
    virtual = _read_fact(facts, "is_virtual")
    if virtual is not None and virtual.text in ("true", "false"):
        yield Observation("nodes.virtual", virtual.text == "true", virtual.source, machine)
    if kind := _read_fact(facts, "virtual"):
        yield from observe_by_name("evidence/virtualisation", kind.text, kind.source, machine)
    yield from observe_by_table("nodes.cloud", _CLOUDS, _read_fact(facts, "cloud.provider"), machine)
    yield from observe_by_table("nodes.cloud", {_AZURE_DHCP: "azure"}, _read_fact(facts, "networking.dhcp"), machine)

    count = _read_fact(facts, "processors.count")
    is_virtual = virtual is not None and virtual.text == "true"
    if is_virtual and count is not None and re.fullmatch("[1-9][0-9]{0,3}", count.text):
        yield Observation("nodes.virtual_processors", int(count.text), count.source, machine)
    if virtual is not None and virtual.text == "false":
        yield from observe_platform(_read_fact(facts, "dmi.manufacturer"), _read_fact(facts, "dmi.product.name"), machine)


def _read_fact(facts: YamlNode, dotted_name: str, *, cited_as: str = "") -> SourcedText | None:
    return with_source(scalar_at(facts, *dotted_name.split(".")), cited_as or dotted_name)


READER = Reader(name="puppet-facts", reads="Puppet facts of one machine (`facter --json`)", recognises=recognises, read=read)
