"""Reads one host's Ansible facts (`ansible -m setup`): name, operating system, architecture, hypervisor or hardware, domain and packages.

    db1 | SUCCESS => {"ansible_facts": {"ansible_hostname": "db1", "ansible_distribution": "RedHat",
                                        "ansible_distribution_version": "9.4"}}

This gives the node db1 with RHEL 9, minor release 4.

It accepts JSON with or without the `host | SUCCESS =>` prefix, fact cache files, and `ansible_facts` rendered by a template, whose names
have no prefix. The real sample is a Windows host from ansible-cmdb; other fact names come from Ansible's `setup` modules. Virtualization
facts are used only for guests, not for hosts.
"""

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.linux.package_lines import Package
from supportable.evidence.readers.linux.package_list import read_packages
from supportable.evidence.readers.naming import windows_releases
from supportable.evidence.readers.naming.hypervisors import cloud_of_chassis, observe_platform
from supportable.evidence.readers.naming.kernel_releases import observe_kernel
from supportable.evidence.readers.naming.linux_releases import ARCHITECTURES, DISTRIBUTIONS, observe_linux_id
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.naming.names import observe_by_name
from supportable.evidence.readers.naming.other_systems import release_or_unknown_os
from supportable.evidence.readers.parsing.json_files import (
    line_of,
    node_at,
    objects_in,
    opens_object,
    read_json,
    scalar_at,
    text_at,
    with_source,
)
from supportable.evidence.readers.parsing.texts import SourcedText, observe_by_table
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.evidence.readers.unread_lists import describe_unread_list, doubt_unread_list
from supportable.facts.fact import ABSENT, THIS_MACHINE, Observation, Source, UnclearInput
from supportable.files.yaml_nodes import YamlMapping, YamlNode, YamlScalar

# `db1 | SUCCESS => ` before the JSON.
_PREFIX = re.compile(r"\A\s{0,80}[^\n{}\"]{1,300}(?:\|[^\n{}\"]{1,40})=>[ \t]*(?=\{)")
_FACT = re.compile(r'"ansible_(?:os_family|distribution|hostname|system|system_vendor|architecture|facts|facts\.packages|os_name)"\s{0,4}:')
# `{{ ansible_facts | to_nice_json }}` drops the prefix. Other programs may use one of these names, so two are required.
_UNPREFIXED = re.compile(
    r'"(all_ipv[46]_addresses|os_family|distribution_version|distribution_major_version|virtualization_role|gather_subset)"\s{0,4}:'
)
_TEXT_FACT = re.compile(r'"(ansible_\w{1,60})": "([^"\\\n]{0,300})"')
_BUILD = re.compile(r"([0-9]{1,2}\.[0-9]{1,2}\.[0-9]{3,6})(?:\.[0-9]{1,8})?")


def recognises(evidence: Evidence) -> bool:
    """Match JSON, or an excerpt of it, with an Ansible fact near the start."""
    head = evidence.head
    if not opens_object(head) and _PREFIX.match(head) is None:
        return head.lstrip().startswith('"') and _FACT.search(head) is not None
    return _FACT.search(head) is not None or len(set(_UNPREFIXED.findall(head))) > 1


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the observations; raise `UnreadableEvidence` for invalid JSON."""
    document = evidence._replace(text=_PREFIX.sub("", evidence.text))
    try:
        tree = read_json(document, "run `ansible HOST -m setup --tree DIRECTORY` and use the host's file")
    except UnreadableEvidence:
        # Report what the damaged file still shows, but no absence.
        for entry in _host_facts(_intact_facts(document)):
            if isinstance(entry, UnclearInput) or entry.value is not ABSENT:
                yield entry
        if 'packages": {' in document.text:
            yield describe_unread_list(Source(document.name, 1))
        raise
    facts = node_at(tree, "ansible_facts") or tree
    host_facts = list(_host_facts(facts))
    yield from host_facts
    # The second key is what the module `debug` prints.
    packages = node_at(facts, "packages") or node_at(facts, "ansible_facts.packages")
    if isinstance(packages, YamlMapping):
        yield from read_packages(_list_packages(packages), document.name)
    elif not host_facts:
        yield from doubt_unread_list(document)


def _list_packages(packages: YamlMapping) -> Iterator[Package]:
    """Yield the result of `ansible.builtin.package_facts`, which has a list of installed versions for each name."""
    for name, versions in packages.pairs:
        for entry in objects_in(versions):
            version = "-".join(filter(None, (text_at(entry, "version"), text_at(entry, "release"))))
            # `origin` is that of apt's repository, such as `Ubuntu`.
            yield Package(line_of(name), name.text, version, text_at(entry, "arch") or None, text_at(entry, "origin") or None)


def _intact_facts(document: Evidence) -> YamlMapping:
    """Recover the intact facts from truncated JSON. Return none if they may come from several hosts."""
    pairs: list[tuple[YamlScalar, YamlNode]] = [
        (YamlScalar(name, Place(document.name, number)), YamlScalar(text, Place(document.name, number), quoted=True))
        for number, line in enumerate(document.text.split("\n"), 1)
        for name, text in _TEXT_FACT.findall(line)
    ]
    has_second_host = document.text.rfind('"ansible_facts"') > document.text.find('"ansible_')
    has_repeated_fact = len({key.text for key, _ in pairs}) < len(pairs)
    return YamlMapping([] if has_second_host or has_repeated_fact else pairs, Place(document.name))


def _host_facts(facts: YamlNode) -> Iterator[Observation | UnclearInput]:
    name = _read_fact(facts, "ansible_hostname") or _read_fact(facts, "ansible_fqdn", cited_as="ansible_hostname")
    machine = machine_name(name.text) if name is not None else THIS_MACHINE
    if name is not None and machine:
        yield Observation("nodes", machine, name.source, machine)
    family = _read_fact(facts, "ansible_os_family")
    is_windows = family is not None and family.text == "Windows"
    os_facts = _windows_facts(facts, machine) if is_windows else _linux_facts(facts, machine)
    distribution, version = _read_fact(facts, "ansible_distribution"), _read_fact(facts, "ansible_distribution_version")
    if distribution is not None and version is not None:
        yield from release_or_unknown_os(os_facts, f"{distribution.text} {version.text}", source=distribution.source, machine=machine)
    else:
        yield from os_facts
    yield from _hardware_facts(facts, machine)


def _linux_facts(facts: YamlNode, machine: str) -> Iterator[Observation]:
    distribution, version = _read_fact(facts, "ansible_distribution"), _read_fact(facts, "ansible_distribution_version")
    if distribution is not None and version is not None and distribution.text in DISTRIBUTIONS:
        variant = _read_fact(facts, "ansible_distribution_release")
        display_name = f"{distribution.text} {variant.text}" if variant is not None else ""
        yield from observe_linux_id(DISTRIBUTIONS[distribution.text], version.text, version.source, machine, called=display_name)
    if kernel := _read_fact(facts, "ansible_kernel"):
        yield from observe_kernel(kernel.text, kernel.source, machine)
    yield from observe_by_table("nodes.os.architecture", ARCHITECTURES, _read_fact(facts, "ansible_architecture"), machine)


def _windows_facts(facts: YamlNode, machine: str) -> Iterator[Observation]:
    # A caption is the full name, such as `Microsoft Windows Server 2019 Standard`.
    names = (_read_fact(facts, name, cited_as="operating system name") for name in ("ansible_os_name", "ansible_distribution"))
    captions = list(filter(None, names))
    caption = next((candidate for candidate in captions if windows_releases.windows_release_in(candidate.text)), None)
    if caption is not None:
        yield from windows_releases.observe_caption(caption.text, caption.source, machine)
        kind = _read_fact(facts, "ansible_architecture")
        if kind is not None and (architecture := windows_releases.architecture_of(kind.text, caption.text)):
            yield kind.observe("nodes.os.architecture", architecture, machine)

    version = _read_fact(facts, "ansible_distribution_version")
    if version is not None and (build := _BUILD.fullmatch(version.text)):
        yield Observation("nodes.os.build", build[1], version.source, machine)
    for candidate in captions:
        if pack := re.search(r" Service Pack ([0-9])$", candidate.text):
            yield candidate.observe("nodes.os.service_pack", int(pack[1]), machine)
    installation_type = _read_fact(facts, "ansible_os_installation_type")
    if installation_type is not None and installation_type.text in windows_releases.IS_SERVER_CORE:
        yield Observation(
            "nodes.os.server_core", windows_releases.IS_SERVER_CORE[installation_type.text], installation_type.source, machine
        )
    yield from _windows_domain(facts, machine)


def _windows_domain(facts: YamlNode, machine: str) -> Iterator[Observation]:
    role = _read_fact(facts, "ansible_windows_domain_role")
    if role is not None and role.text.casefold() in windows_releases.DOMAIN_ROLE_WORDS:
        yield role.observe("nodes.domain_role", windows_releases.DOMAIN_ROLE_WORDS[role.text.casefold()], machine)

    member, domain = _read_fact(facts, "ansible_windows_domain_member"), _read_fact(facts, "ansible_windows_domain")
    if member is None:
        return
    if member.text == "false":
        yield Observation("nodes.domain", ABSENT, member.source, machine)
    elif member.text == "true" and domain is not None:
        if domain_name := short_printable_text(domain.text):
            yield Observation("nodes.domain", domain_name.casefold(), domain.source, machine)


def _hardware_facts(facts: YamlNode, machine: str) -> Iterator[Observation]:
    role, kind = _read_fact(facts, "ansible_virtualization_role"), _read_fact(facts, "ansible_virtualization_type")
    if role is not None and role.text == "guest" and kind is not None:
        yield from observe_by_name("evidence/virtualisation", kind.text, kind.source, machine)
    yield from observe_platform(_read_fact(facts, "ansible_system_vendor"), _read_fact(facts, "ansible_product_name"), machine)
    yield from cloud_of_chassis(_read_fact(facts, "ansible_chassis_asset_tag"), machine)


def _read_fact(facts: YamlNode, name: str, *, cited_as: str = "") -> SourcedText | None:
    return with_source(scalar_at(facts, name) or scalar_at(facts, name.removeprefix("ansible_")), cited_as or name)


READER = Reader(name="ansible-facts", reads="Ansible facts of one host (`ansible -m setup`), as JSON", recognises=recognises, read=read)
