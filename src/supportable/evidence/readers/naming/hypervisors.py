"""Classifies a machine from its firmware's manufacturer and model (SMBIOS type 1, Win32_ComputerSystem, /sys/class/dmi/id).

>>> from supportable.facts.fact import Source
>>> source = Source("dmidecode.txt")
>>> facts = observe_platform(SourcedText("VMware, Inc.", source), SourcedText("VMware7,1", source), "db1")
>>> [(fact.field, fact.value) for fact in facts]
[('nodes.virtual', True), ('nodes.hypervisor', 'vmware')]

Either value can be missing. No hardware facts are reported for a virtual machine. Vendors such as Microsoft make both hardware and a
hypervisor, so their name without a model is ignored. A machine is physical if it has a model from a known server manufacturer.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.evidence.readers.parsing.texts import SourcedText
from supportable.facts.fact import Observation

# Manufacturer or model prefixes that hypervisors give their guests, from the DMI vendor table in systemd's src/basic/virt.c; `rhev` and
# `ovirt` map to KVM, as in Salt and Facter. `None` means a virtual machine with an unknown hypervisor.
_HYPERVISOR_BY_PREFIX = (
    ("vmware", "vmware"),
    ("vmw", "vmware"),
    ("kvm", "kvm"),
    ("kubevirt", "kvm"),
    ("rhev hypervisor", "kvm"),
    ("ovirt", "kvm"),
    ("xen", "xen"),
    ("hvm domu", "xen"),
    ("innotek gmbh", "virtualbox"),
    ("virtualbox", "virtualbox"),
    ("hyper-v", "hyper-v"),
    # The model of Nutanix' virtual machines (Facter, windows/virtualization.rb; Ansible, facts/virtual/linux.py).
    ("ahv", "nutanix-ahv"),
    # Ansible treats Google's machines as KVM guests (facts/virtual/linux.py, KVM_SYS_VENDORS).
    ("google compute engine", "kvm"),
    ("parallels", "other"),
    ("bochs", "other"),
    ("bhyve", "other"),
    ("qemu", None),
    ("openstack", None),
    ("amazon ec2", None),
    ("alibaba cloud ecs", None),
    # The names of QEMU and DigitalOcean machines in published hostnamectl output.
    ("standard pc (", None),
    ("digitalocean", None),
    ("droplet", None),
)
# The product of a machine of Amazon EC2 is the type of its instance, and ends with `.metal` where the machine is not virtual
# (systemd, src/basic/virt.c).
_EC2_INSTANCE_TYPE = re.compile(r"[a-z0-9-]{2,30}\.(?:nano|micro|small|medium|[0-9]{0,3}x?large)")
# These vendors make no hardware, or also provide virtual machines, so their name without a model is ignored.
_NO_HARDWARE_ALONE = ("microsoft", "red hat", "google", "alibaba cloud", "nutanix", "openstack")
# Clouds name themselves: cloud-init, tools/ds-identify (OpenStack, Google, Alibaba); systemd, src/basic/virt.c (Amazon EC2).
_CLOUDS = (
    ("amazon ec2", "aws"),
    ("google compute engine", "google-cloud"),
    ("alibaba cloud", "alibaba-cloud"),
    ("openstack", "openstack"),
)
# Manufacturer names of the servers in linuxhw/DMI, a collection of dmidecode output. Vendors that also run clouds are omitted.
_SERVER_MAKERS = (
    "cisco systems inc", "cisco systems inc.", "dell", "dell computer corporation", "dell inc.", "fujitsu", "fujitsu siemens",
    "hewlett packard", "hp", "hpe", "lenovo", "nec", "supermicro",
)  # fmt: skip
_NO_SERVER = re.compile(r"virtual|\bvm\b|cloud", re.IGNORECASE)
AZURE_CHASSIS = "7783-7084-3265-9085-8269-3286-77"
"""The asset tag of the chassis of every machine in Azure: cloud-init, sources/azure/identity.py."""

_PLACEHOLDERS = re.compile(
    r"to be filled by o\.?e\.?m\.?|system manufacturer|system product name|default string|not (?:specified|applicable)|unknown|none",
    re.IGNORECASE,
)
_NUMBERED = re.compile(r"\s*(?:[0-9]{1,6}[:.)]?(?:\s{2,}|\t)|[0-9]{4}-[0-9]{2}-[0-9]{2}[T ])")
"""A line number or timestamp at the start of a pasted line."""
_BARE_METAL_SUFFIX = ".metal"
# The model of Microsoft's virtual machines, whose manufacturer is `Microsoft Corporation`.
_MICROSOFT_VM_MODEL = "virtual machine"


def observe_platform(vendor: SourcedText | None, model: SourcedText | None, item: str) -> Iterator[Observation]:
    """Yield whether the machine `item` is virtual, its hypervisor and cloud, or else its manufacturer and model."""
    vendor_name, model_name = _usable_text(vendor), _usable_text(model)
    hypervisor = find_hypervisor(vendor_name.casefold(), model_name.casefold())
    cloud = _cloud_in(model_name) or _cloud_in(vendor_name)
    cited_text = model if model_name else vendor
    if cloud is not None and cited_text is not None:
        yield Observation(field="nodes.cloud", value=cloud, source=cited_text.source, item=item)
    if hypervisor is not None and cited_text is not None:
        yield Observation(field="nodes.virtual", value=True, source=cited_text.source, item=item)
        if hypervisor:  # It is empty for a virtual machine with an unknown hypervisor.
            yield Observation(field="nodes.hypervisor", value=hypervisor, source=cited_text.source, item=item)
        return
    if not model_name and vendor_name.casefold().startswith(_NO_HARDWARE_ALONE):
        return
    is_physical_server = model_name and vendor_name.casefold() in _SERVER_MAKERS and not _NO_SERVER.search(model_name)
    if vendor is not None and is_physical_server:
        yield Observation(field="nodes.virtual", value=False, source=vendor.source, item=item, written=f"{vendor_name} {model_name}")
    for field, value, text in (("hardware.vendor", vendor, vendor_name), ("hardware.model", model, model_name)):
        if value is not None and text and not _PLACEHOLDERS.fullmatch(text):
            yield Observation(field, text, value.source)


def _cloud_in(name: str) -> str | None:
    return next((cloud for beginning, cloud in _CLOUDS if name.casefold().startswith(beginning)), None)


def cloud_of_chassis(tag: SourcedText | None, item: str) -> Iterator[Observation]:
    """Yield the cloud that the chassis asset tag identifies. Other tags are owner-assigned and are ignored."""
    if tag is not None and tag.text == AZURE_CHASSIS:
        citation = "cloud-init, sources/azure/identity.py"
        yield Observation(field="nodes.cloud", value="azure", source=tag.source, item=item, written=tag.text, named_by=citation)


def vsphere_version(version: str) -> str:
    """Return a host version as policies write it. Before 7.0, the third number is always 0 and is dropped.

    >>> vsphere_version("6.7.0"), vsphere_version("8.0.3")
    ('6.7', '8.0.3')
    """
    return version if int(version.partition(".")[0]) >= 7 else version.rpartition(".")[0]


def find_hypervisor(vendor: str, model: str) -> str | None:
    """Return the hypervisor, `""` if it is unknown, or `None` if nothing indicates a virtual machine. Pass lower-case text.

    >>> find_hypervisor("qemu", "kvm"), find_hypervisor("amazon ec2", "m5.metal")
    ('kvm', None)
    """
    if model == _MICROSOFT_VM_MODEL:
        return "hyper-v" if vendor.startswith("microsoft") else ""
    if model.endswith(_BARE_METAL_SUFFIX):
        return None
    if _EC2_INSTANCE_TYPE.fullmatch(model):
        return ""
    # Check the model first: it can show KVM when the manufacturer is only QEMU (systemd, src/basic/virt.c).
    for text in (model, vendor):
        for beginning, hypervisor in _HYPERVISOR_BY_PREFIX:
            if text.startswith(beginning):
                return hypervisor or ""
    return None


def _usable_text(value: SourcedText | None) -> str:
    """Return a value on one line, or an empty string if it is missing or is no plain name."""
    if value is None or _NUMBERED.match(value.text):
        return ""
    return short_printable_text(value.text) or ""
