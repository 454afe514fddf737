"""Lists of modules and drivers give the same products wherever they stand, and a vendor's own modules raise no alarm."""

from itertools import permutations
from pathlib import Path

import pytest

from supportable import Advisor, read_evidence
from supportable.evidence.read import read_files

INPUTS = Path(__file__).parent / "listings"
ADVISOR = Advisor()
FILTER_RULE = "  ".join("-" * width for width in (30, 13, 12, 5))
DRIVER_RULE = " ".join("=" * width for width in (12, 22, 22, 13, 10, 10))
LINUX, WINDOWS = "[root@a ~]# {} | grep -i x\n", "C:\\>{} | findstr /i x\n"
# The prompt, the titles, a row, and the product in it.
LISTINGS = [
    (
        LINUX.format("lsmod"),
        "Module  Size  Used by\nxfs 20480 1\n",
        "oracleoks   762371  2 oracleacfs,oracleadvm\n",
        "Oracle ACFS kernel module",
    ),
    ("$ lsmod | grep -n x\n", "", "17:lustre 1048576 3\n", "Lustre"),
    (LINUX.format("cat /proc/modules"), "", "acme 16384 0 - Live 0x0000 (POE)\n", "acme"),
    (
        LINUX.format("dmesg"),
        "",
        "[ 5.100001] Modules linked in: xfs emcp(P)(U) [last unloaded: drbd]\n",
        "Dell PowerPath",
    ),
    (
        LINUX.format("dmesg"),
        "",
        "May  1 10:00:00 a kernel: Modules linked in: xfs\nnfs lockd\nMay  1 10:00:00 a kernel: dm_mod spy(OE)\n",
        "spy",
    ),
    (WINDOWS.format("fltmc"), f"Filtername  Anzahl  Höhe  Frame\n{FILTER_RULE}\n", "CSAgent      4   321410    0\n", "CrowdStrike"),
    (WINDOWS.format("fltmc instances"), "", "eamonm   C:    328700   AmonMinifilter Instance   0   00000003\n", "ESET"),
    (
        WINDOWS.format("driverquery /v"),
        f"模块名 显示名称\n{DRIVER_RULE}\n",
        "SentinelMoni A   B   File System   Boot   Running\n",
        "SentinelOne",
    ),
    (WINDOWS.format("driverquery /v /fo csv"), '"Nom","Titre"\n', '"Mon","A","B","Kernel ","Auto","Running","D:\\A\\m.sys"\n', "Mon"),
]
OTHER_OUTPUTS = ["Red Hat Enterprise Linux release 9.6 (Plow)\n", 'NAME="SLES"\nID="sles"\nVERSION_ID="15.7"\n']


def read(text: str):
    return read_files({"a.txt": text.encode()}).deployment


def loaded(deployment) -> set[str]:
    return {item.name for item in deployment.listing("third_party").items if item.values["third_party.loaded"]}


def cluster_with(system: str, modules: str):
    stated = f"cluster: {{service: Pacemaker, stonith: on}}\nos: {system}\nvirtual: no\nnodes: [{{name: a}}, {{name: b}}]\n"
    return read_files({"d.yaml": stated.encode(), "a/modules": modules.encode()})


def rows(letters: str, *names: str) -> str:
    return "xfs 20480 1 - Live 0x0\n" + "".join(f"{name} 16384 0 - Live 0x0 ({letters})\n" for name in names)


def answer_to(reading):
    return ADVISOR.check(reading, as_of="2026-12-28").answer


@pytest.mark.parametrize("file", ["lsmod-grep.txt", "fltmc-titled.txt", "driverquery-de.csv"])
def test_a_filtered_titled_or_translated_list_is_read(file):
    """None of them says that there is no other product."""
    reading = read_evidence([INPUTS / file])

    assert (loaded(reading.deployment), reading.unread) == ({"CrowdStrike"}, ())
    assert not reading.deployment.listing("third_party").complete


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(("prompt", "titles", "row", "product"), LISTINGS)
def test_what_stands_around_a_list_changes_nothing(prompt, titles, row, product):
    """With or without its titles, and the other output keeps its facts."""
    for listing in (row, titles + row):
        for above in ("", prompt, "-- drivers --\n", "[ 5.100000] Oops\n", "Hello,\n\nhere it is:\n", "a line of something else\n" * 400):
            for below in ("", "please try without drbd\n"):
                assert loaded(read(above + listing + below)) == {product}, above[:60] + listing + below
        for other in OTHER_OUTPUTS:
            for text in (other + listing, listing + other):
                assert loaded(read(text)) == {product} and "nodes.os.release" in read(text).nodes[0].values, text


def test_two_lists_in_one_text_are_both_read():
    """No prompt or empty line has to stand between them."""
    for first, second in permutations(LISTINGS, 2):
        text = "".join([*first[1:3], *second[1:3]])

        assert loaded(read(text)) == {first[3], second[3]}, text


def test_a_translated_list_of_drivers_is_read_by_position():
    """German has two labels `Status`."""
    text = "Rechner: a\nModulname: CSAgent\nAnzeigename: A\nBeschreibung: B\nTreibertyp: Kernel\nStartmodus: Boot\nStatus: {}\nStatus: OK\n"
    text += "Pfad: C:\\Windows\\system32\\a.sys\n"

    assert [loaded(read(text.format(state))) for state in ("Running", "Stopped")] == [{"CrowdStrike"}, set()]


def test_a_driver_in_another_state_is_still_installed():
    """Its row is not dropped."""
    (item,) = read((INPUTS / "driverquery-de.csv").read_text().replace("Running", "Start Pending", 1)).listing("third_party").items

    assert (item.name, item.values["third_party.loaded"]) == ("CrowdStrike", False)


def test_services_are_read_through_a_filter():
    """Their titles are gone."""
    services = "Running  CSFalconService    CrowdStrike Falcon Sensor Service\nStopped  Tanium Client      Tanium Client\n"

    assert loaded(read(WINDOWS.format("Get-Service") + services)) == {"CrowdStrike"}


def test_rows_of_other_tables_and_sentences_are_no_lists():
    """Only the command makes an unknown name with numbers a filter."""
    for text in ("Acme 4 321410 0\n", "ost 2026 3\n", "CSAgent is not in our kernel\n", "quota <size>\nAcme <name>\n"):
        assert read(text).listing("third_party").items == (), text
    assert loaded(read(WINDOWS.format("fltmc") + "Acme 4 321410 0\n")) == {"Acme"}


@pytest.mark.parametrize(
    ("text", "flag"),
    [
        (rows("POX", "oracleacfs"), "external"),
        (rows("POX", "emcp") + rows("PO", "oracleacfs"), None),
        (LINUX.format("cat /proc/modules") + rows("POX", "emcp"), None),
        (rows("POX", "emcp").partition("\n")[2], None),
        ("Modules linked in: xfs emcp(POX)\n", None),
        (LINUX.format("cat /proc/modules") + rows("PON", "emcp"), "not-set"),
    ],
)
def test_only_a_whole_list_shows_that_every_module_has_the_support_flag(text, flag):
    """One module without it shows the opposite in any list."""
    assert cluster_with("SLES 15 SP7", text).deployment.nodes[0].values.get("nodes.kernel_module_support") == flag


@pytest.mark.parametrize(
    ("system", "modules"),
    [
        ("SLES 15 SP7", rows("OK", "livepatch_7_150700_2_1", "kgraft_patch_3_2_1")),
        ("Ubuntu 24.04", rows("OEK", "lkp_Ubuntu_6_8_0_45_generic_105")),
        ("Oracle Linux 9.6", rows("POE", "oracleacfs", "oracleasm", "ksplice_abcd1234_vmlinux_new")),
        ("RHEL 9.6", rows("OE", "ena", "ice", "smartpqi")),
    ],
)
def test_a_vendors_own_modules_and_hardware_drivers_raise_no_alarm(system, modules):
    """The answer is that of a stock kernel."""
    found, stock = (answer_to(cluster_with(system, text)) for text in (modules, rows("")))

    assert (found.headline, found.third_party, found.questions) == (stock.headline, stock.third_party, stock.questions)


def test_whole_evidence_with_a_vendors_own_modules_gets_no_note():
    """Two supportconfigs and a session with SUSE's live patch, and Grid Infrastructure on Oracle Linux."""
    answers = [answer_to(read_evidence([INPUTS / name])) for name in ("scc-livepatch", "sles-live-patch.txt", "rac-acfs.txt")]

    assert [answer.status for answer in answers[:2]] == ["supported", "supported"]
    assert [answer.third_party for answer in answers] == [(), (), ()]


def test_oracles_modules_and_self_built_patches_are_third_party_for_other_vendors():
    """Red Hat says whom to ask, and does not support another's live patch. SUSE needs the flag."""
    (note,) = answer_to(cluster_with("RHEL 9.6", rows("POE", "oracleacfs", "oracleoks"))).third_party

    assert (note.issuer, note.component.product) == ("red-hat", "Oracle ACFS kernel module")
    assert answer_to(cluster_with("RHEL 9.6", rows("OE", "ksplice_abcd1234"))).status == "limited"
    for module in ("oracleacfs", "livepatch_0001_fix"):
        assert answer_to(cluster_with("SLES 15 SP7", rows("OE", module))).status == "open"


def test_the_file_system_in_a_question_is_not_taken_for_its_module():
    """Oracle has rules on what may be stored there."""
    advice = ADVISOR.ask("Oracle RAC 19c on Oracle Linux 8 with voting files on Oracle ACFS", as_of="2026-12-28")

    assert advice.answer.status == "not-supported"
