"""Third-party software in package lists, module lists and filter drivers: what is found, and what it does to the answer."""

import pytest

from supportable.advisor import Advisor
from supportable.evidence.exported_values import values_from
from supportable.evidence.plain_values import deployment_from
from supportable.evidence.read import read_files
from supportable.facts.third_party import components_of

ADVISOR = Advisor()
CLUSTER = "cluster: {service: Pacemaker, stonith: on}\nnodes: [{name: a, os: %s, virtual: no}, {name: b, os: %s, virtual: no}]\n"
RHEL, SLES = (CLUSTER % (name, name) for name in ("RHEL 9.6", "SLES 15 SP7"))
PACKAGES = "bash-5.1.8-9.el9.x86_64\nfalcon-sensor-7.20.0-17306.el9.x86_64\nkmod-drbd9x-9.1.23-1.el9.x86_64\nveeam-6.3.0.73-1.el9.x86_64\n"
LSMOD = (
    "Module  Size  Used by\nfalcon_lsm_serviceable 753664  1\nfalcon_kal 81920  1 falcon_lsm_serviceable\ndrbd 643072  2\nxfs 2510848  3\n"
)
FILTERS = """
Filter Name                     Num Instances    Altitude    Frame
------------------------------  -------------  ------------  -----
AcmeOld                                                     <Legacy>
WdFilter                                4       328010         0
CSAgent                                 9       321410         0
vsepflt                                 3       328200         0
RsFx0600                                1        41006.00      0
"""


def modules(**taints: str) -> str:
    return "".join(f"{name} 16384 0 - Live 0xffffffffc0a14000{f' ({letters})' if letters else ''}\n" for name, letters in taints.items())


def read(system: str, **files: str):
    return read_files({"d.yaml": system.encode(), **{f"a/{name}": text.encode() for name, text in files.items()}})


def answer(system: str, **files: str):
    return ADVISOR.check(read(system, **files), as_of="2026-12-01").answer


def rows(found) -> dict[str, tuple]:
    return {row.product: (row.vendor, row.loaded, *row.where[0][:2]) for row in found.stack if row.layer == "component" and row.where}


def test_loaded_agents_are_in_the_stack_and_not_assumed_away():
    """With the modules of CrowdStrike and DRBD loaded, the answer is that of the typed names, with file and line."""
    found = answer(RHEL, rpms=PACKAGES, lsmod=LSMOD)

    assert rows(found) == {
        "DRBD": ("LINBIT", True, "a/lsmod", 4),
        "CrowdStrike": ("CrowdStrike", True, "a/lsmod", 2),
        "Veeam Agent": ("Veeam", False, "a/rpms", 4),
    }
    assert (found.status, [check.issuer for check in found.other_checks], found.other_advice) == ("supported", ["linbit"], ())
    assert [note.component.product for note in found.third_party] == ["DRBD", "CrowdStrike", "Veeam Agent"]
    assert found.headline == answer(RHEL + "third_party: [CrowdStrike, DRBD]").headline
    assert not any("only the distribution's" in assumption.text for assumption in found.assumed)


@pytest.mark.parametrize("name", ["falcon_kal", "drbd", "acme_watch"])
def test_no_loaded_component_is_assumed_away(name):
    """Any third-party module ends the assumption that the kernel has only the distribution's."""

    def assumes_stock(found) -> bool:
        return any("only the distribution's" in assumption.text for assumption in found.assumed)

    assert assumes_stock(answer(RHEL, modules=modules(xfs="")))
    assert not assumes_stock(answer(RHEL, modules=modules(**{name: "OE"})))


def test_an_installed_product_is_only_a_row_unless_it_is_named():
    """A package changes no status, also after saving the facts, and does not hide that the user named the product."""
    deployment = read(RHEL, rpms=PACKAGES).deployment

    assert answer(RHEL, rpms=PACKAGES).headline == answer(RHEL).headline
    assert deployment_from(values_from(deployment)).values == deployment.values == read(RHEL).deployment.values
    assert read(RHEL + "third_party: [DRBD]", rpms=PACKAGES).deployment.values["uses.drbd"] is True


def test_an_agent_or_an_unknown_module_is_only_a_row_on_rhel():
    """Red Hat's text leaves the status as it is. The unknown module counts under its own name."""
    found = answer(RHEL, modules=modules(falcon_kal="E", acme_watch="POE"))

    assert rows(found) == {"CrowdStrike": ("CrowdStrike", True, "a/modules", 1), "acme_watch": (None, True, "a/modules", 2)}
    assert found.status == answer(RHEL).status


@pytest.mark.parametrize("system", [RHEL, SLES])
def test_a_stock_node_raises_no_alarm(system):
    """Hardware drivers, guest tools and modules that the distribution builds separately change nothing."""
    found = answer(system, modules=modules(xfs="", mlx5_core="OEX", lpfc="OEX", vboxguest="OX", dlm="O", aesni_intel="X"))

    assert (found.headline, rows(found), found.third_party) == (answer(system).headline, {}, answer(system).third_party)


@pytest.mark.parametrize(
    ("system", "letters", "flag"), [(SLES, "POEN", "not-set"), (SLES, "POEX", "external"), (SLES, "OE", None), (RHEL, "POEX", None)]
)
def test_taint_letters_give_the_support_flag_on_sles_only(system, letters, flag):
    """Only a module without SUSE's flag ends support."""
    files = {"modules": modules(xfs="", emcp=letters)}

    assert read(system, **files).deployment.listing("nodes").items[0].values.get("nodes.kernel_module_support") == flag
    assert (answer(system, **files).status == "not-supported") == (flag == "not-set")


@pytest.mark.parametrize(
    ("release", "number", "flag"),
    [
        ("SLES 15 SP7", 0, "supported"),
        ("SLES 15 SP7", 2**31 + 2**12, "not-set"),
        ("SLES 15 SP7", 2**16, None),
        ("SLES 15 SP1", 2**31, None),
        ("SLES 15 SP1", 2**30, "not-set"),
        ("RHEL 9.6", 2**31, None),
    ],
)
def test_the_taint_of_the_kernel_is_read_by_the_bits_of_its_release(release, number, flag):
    """The bit that now means "unsupported" meant "external" up to SLES 15 SP1, and means neither on RHEL."""
    node = read(CLUSTER % (release, release), tainted=f"{number}\n").deployment.listing("nodes").items[0]

    assert node.values.get("nodes.kernel_module_support") == flag


def test_filter_drivers_show_products_and_unknown_filters():
    """Microsoft's filters and guest tools are left out, and PowerShell's encoding is read."""
    deployment = read_files({"fltmc.txt": FILTERS.encode("utf-16")}).deployment

    assert [component.product for component in components_of(deployment)] == ["AcmeOld", "CrowdStrike"]


def test_package_lists_are_read_with_the_oddities_of_real_ones():
    """A version may begin with a letter, a key has no architecture, and a sos report adds dates or further columns."""
    stock = [f"{name}-1.0-1.el9.x86_64" for name in ("bash", "coreutils", "glibc", *(f"z{number}" for number in range(100)))]
    lines = [*stock, "lshw-B.02.19.2-6.el9.x86_64", "gpg-pubkey-95a43f54-5284415a.(none)", "TaniumClient-7.4.9-1.x86_64"]

    for rest in ("", "   Wed May  6 01:00:26 2015", "\tWed May  6 2015\tRed Hat, Inc.\t" + "89" * 400):
        reading = read_files({"rpms": "".join(f"{line}{rest}\n" for line in lines).encode()})
        assert (reading.unread, [component.product for component in components_of(reading.deployment)]) == ((), ["Tanium"])


def test_a_list_with_more_modules_than_a_machine_has_is_refused():
    """Each unknown module would be a component of its own."""
    reading = read_files({"modules": modules(**{f"m{number}": "OE" for number in range(2001)}).encode()})

    assert "more than 2,000 modules" in reading.unread[0].reason and not components_of(reading.deployment)
