"""Decides whether a number after a hypervisor's name is its version, that of a suite around it, or counts what follows."""

import re

from supportable.facts.derived import derivation_rules
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import HYPERVISOR, HYPERVISOR_VERSION, OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.scopes import fits
from supportable.facts.vocabulary import table
from supportable.names.atoms import squash_name
from supportable.names.index import name_index

_USUAL_HOSTS_MAX, _USUAL_COUNT_MAX = 4, 5
"""Clusters of these sizes are far more common than releases with such low numbers."""

_VCF_VERSION = "nodes.vcf_version"
SUITE_VERSIONS = {"nodes.nutanix_aos_version": "Nutanix AOS", _VCF_VERSION: "VMware Cloud Foundation"}
"""The fields for the versions of suites that contain a hypervisor, with their names."""
RELEASE_FIELDS = (WORKLOAD_RELEASE, OS_RELEASE, HYPERVISOR_VERSION, *SUITE_VERSIONS)

_VMWARE_SUITES = ("vcf", "cloudfoundation", "vvf", "vspherefoundation")
_NAME_AND_VERSION = re.compile(r"(?i)(?P<name>[a-z ]+?)(?P<version> (?:version )?(?:\d+(?:\.\d+)+|[6-9]$))")
"""Other whole numbers are no versions: `AOS 2` and `AOS 2012` are servers of Dynamics AX."""


def with_usual_host_name(text: str) -> str:
    """Return a text with the usual name for the release of hosts with which it begins.

    >>> [with_usual_host_name(text) for text in ("AOS 6.5 LTS", "vSAN 6.6", "vSAN 6 nodes")]
    ['Nutanix AOS 6.5 LTS', 'vSphere 6.5', 'vSAN 6 nodes']
    """
    usual_names = name_index().word_lists["host_names"]
    match = _NAME_AND_VERSION.match(text)
    for written in (match[0], match["name"]) if match else ():
        if usual_name := usual_names.get(squash_name(written)):
            return usual_name + text.removeprefix(written)
    return text


def read_vmware_version(name: str, number: str) -> dict[str, Value | Absence]:
    """Return the versions that a number states after a name of VMware's platform. The pack says which numbers are a suite's own.

    >>> read_vmware_version("vcf", "5.2")
    {'nodes.vcf_version': '5.2', 'nodes.hypervisor_version': '8.0.3'}
    >>> read_vmware_version("vcf", "9.0")
    {'nodes.hypervisor_version': '9.0'}
    """
    if name.endswith(_VMWARE_SUITES):
        # Questions and requests look for the hypervisor's version before any fact is derived.
        for rule in derivation_rules():
            if rule.field == HYPERVISOR_VERSION and all(fits(test, {_VCF_VERSION: number}) for _, test in rule.when):
                return {_VCF_VERSION: number, HYPERVISOR_VERSION: rule.value}
    return {HYPERVISOR_VERSION: number}


def is_host_version(hypervisor: str, number: str, following: str) -> bool:
    """Return whether the number is that of a known release, and no usual count of the `following` word.

    >>> is_host_version("vmware", "7", "hosts"), is_host_version("vmware", "16", "hosts")
    (True, False)
    >>> is_host_version("proxmox-ve", "3", "nodes")
    False
    """
    for product in table("numbered_releases"):
        if product.field != HYPERVISOR_VERSION or not fits(product.when, {HYPERVISOR: hypervisor}):
            continue
        if any(release.value.partition(".")[0] == number for release in product.releases):
            return int(number) > (_USUAL_HOSTS_MAX if following == "hosts" else _USUAL_COUNT_MAX)
    return False
