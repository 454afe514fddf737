"""Reads the version after the name of a hypervisor, of cluster software or of an application: `ESXi 7.0 Update 3` is 7.0.3.

Many numbers in that place are no version: they count nodes, or belong to a host's name. Positions count the words and numbers (*atoms*)
of the text. Numbers that are releases, as in `RHEL 9`, are read by `release_pieces.py`.
"""

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.names.host_versions import is_host_version, read_vmware_version
from supportable.names.index import Sense
from supportable.names.pieces import AtomText

_VERSION_FIELDS = {
    "nodes.hypervisor": "nodes.hypervisor_version",
    "cluster.service": "cluster.version",
    "workload.product": "workload.version",
}
_PRODUCTS_WITHOUT_VERSION = ("mscs", "exchange-server", "hyper-v", "sql-server", "other")
_MACHINE_WORDS = frozenset({"nodes", "knoten", "server", "servers", "members", "machines", "hosts", "vms"})

_Version = tuple[dict[str, Value | Absence], int]
"""The facts that a version states, and the position after it."""


def read_version(text: AtomText, sense: Sense, name: str, at: int) -> _Version:
    """Read the version at `at`; return no facts and `at` if there is none.

    `name` is what stands before it (`esxi`), and `sense` the field and value which that means (`nodes.hypervisor`, `vmware`).
    """
    field, product = sense
    if sense == ("nodes.hypervisor", "hyper-v") and text.field == field:
        return _read_hyper_v_year(text, at)
    if sense == ("nodes.hypervisor", "nutanix-ahv") and (aos := _read_aos_version(text, name, at)):
        return aos
    if field not in _VERSION_FIELDS or at >= len(text.atoms) or not text.atoms[at].is_number:
        return {}, at

    number, last = text.atoms[at].text, at + 1
    following = text.join(last, last + 1)
    if field == "nodes.hypervisor" and number.isdecimal() and number.startswith("0"):
        return {}, at  # It numbers a host: `esx01`.
    if text.is_counted(last) and not (following in _MACHINE_WORDS and is_host_version(product, number, following)):
        return {}, at  # `VMware 16 hosts` counts them, but `VMware 7 hosts` has a version.
    if product in _PRODUCTS_WITHOUT_VERSION or (product == "pacemaker" and name != "pacemaker"):
        return {}, at
    # In a sentence, a number that is not a known release stays unrecognised. Treated as a version, it would match any release.
    if text.field is None and field == "workload.product" and not _is_padded_release(text, name, number):
        return {}, at
    if product == "azure-local" and text.join(last, last + 2) in ("h1", "h2"):
        return {_VERSION_FIELDS[field]: text.join(at, last + 2).upper()}, last + 2  # `23H2`

    # In `Pacemaker 36 big nodes`, the number is a quantity.
    too_high = 10 if product == "pacemaker" else 1000
    is_named_by_year = field == "workload.product" and name not in text.index.series_by_head
    if "." not in number and int(number) >= too_high and not is_named_by_year:
        return {}, at
    if product == "oracle-clusterware" and following in ("c", "g", "ai"):
        return {_VERSION_FIELDS[field]: number}, last + 1  # `19c`
    if product != "vmware":
        return {_VERSION_FIELDS[field]: number}, last

    update = text.join(last + 1, last + 2)
    if text.index.word_lists["numbered"].get(following) == "update" and update.isdigit():
        release = number if "." in number else f"{number}.0"
        return read_vmware_version(name, f"{release}.{update}"), last + 2
    return read_vmware_version(name, number), last


def _is_padded_release(text: AtomText, product: str, number: str) -> bool:
    """Whether a version begins with a known release but for leading zeros: `2.00.070` is of 2.0."""
    release = ".".join(part.lstrip("0") or "0" for part in number.split(".")[:2])
    return any(release in text.index.releases[series] for series in text.index.series_by_head.get(product, ()))


def _read_aos_version(text: AtomText, name: str, at: int) -> _Version | None:
    """Match `Nutanix 7.3`, or `AOS 7.3` after the name of Nutanix or its hypervisor, which has version numbers of its own."""
    if name == "nutanix" and "." in text.join(at, at + 1):
        return {"nodes.nutanix_aos_version": text.atoms[at].text}, at + 1
    position = at + 1 if text.join(at, at + 1) in ("with", "on") else at
    if text.join(position, position + 1) != "aos" or not text.join(position + 1, position + 2)[:1].isdigit():
        return None
    return {"nodes.nutanix_aos_version": text.atoms[position + 1].text}, position + 2


def _read_hyper_v_year(text: AtomText, at: int) -> _Version:
    """Match the year in `Hyper-V 2016`. Used only for the hypervisor field, because in a sentence it may refer to the nodes."""
    position = at
    while text.join(position, position + 1) in ("on", "windows", "server"):
        position += 1
    year = text.join(position, position + 1)
    if f"windows-server-{year}" not in FIELDS["nodes.os.release"].values:
        return {}, at
    if text.join(position + 1, position + 3) == "r2" and f"windows-server-{year}-r2" in FIELDS["nodes.os.release"].values:
        return {"nodes.hypervisor_version": f"{year} R2"}, position + 3
    return {"nodes.hypervisor_version": year}, position + 1
