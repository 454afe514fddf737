"""Whether a member can be fenced, on plain records. Each row is about `b`, in a cluster of `a`, `b` and `c`."""

import pytest

from supportable.evidence.concluding.fencing_facts import with_fenced_members
from supportable.evidence.fencing.decide import decide_fencing
from supportable.evidence.fencing.records import (
    INFINITY,
    UNREAD_CONSTRAINT,
    Device,
    FencingDetail,
    FencingObstacle,
    FencingSetup,
    Level,
    LocationScore,
    Sbd,
    TargetKind,
)
from supportable.evidence.readers.reader import FencingEvidence
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import ABSENT, Observation, Source, UnclearInput
from supportable.facts.field_names import CAN_BE_FENCED, FENCING_OBSTACLE

pytestmark = pytest.mark.quick

MEMBERS = ("a", "b", "c")
NO_SBD = Sbd(runs=False, fences_by_watchdog=False)
WITH_DISK = Sbd(runs=True, has_disk=True, fences_by_watchdog=False)
DISKLESS = Sbd(runs=True, has_disk=False, fences_by_watchdog=True)
POWER = Device("power", "fence_apc", host_list="a b c")
KDUMP = Device("kdump", "fence_kdump", host_list="a b c")
PILL = Device("pill", "fence_sbd", host_list="a b c")
WATCHDOG = Device("watchdog", "fence_watchdog", host_list="a c")


def decide(*devices, sbd=NO_SBD, members=MEMBERS, **setup):
    """Return True, the obstacle, or None for "not shown"."""
    result = decide_fencing(FencingSetup(devices, members, **setup), sbd, MEMBERS)["b"]
    return result.obstacle or result.can_fence


@pytest.mark.parametrize(
    ("hosts", "expected"),
    [
        ({"host_list": "a,B;c"}, True),
        ({"host_list": "a", "host_map": "b=2,3 c:4"}, True),
        ({"host_map": "vm2:b"}, True),
        ({"host_list": "a", "host_check": "none"}, True),
        ({"own_hosts": "a:vm1,b:vm2"}, True),
        ({"host_map": "A:1;B:2", "host_check": "Static-List"}, True),
        ({"host_list": "b:domain"}, True),
        ({"host_list": ""}, FencingObstacle.NOT_LISTED),
        ({"host_map": "a:1"}, FencingObstacle.NOT_LISTED),
        ({"host_list": "a c"}, FencingObstacle.NOT_LISTED),
        ({"host_check": "static-list"}, FencingObstacle.NOT_LISTED),
        ({"own_hosts": "a"}, FencingObstacle.NOT_LISTED),
        ({"own_hosts": "b", "host_list": "a"}, FencingObstacle.NOT_LISTED),
        ({"host_list": "a b.example.org"}, FencingObstacle.MISNAMED),
        ({"host_map": "a:1,b:2"}, FencingObstacle.MISNAMED),
        ({"host_list": "b", "host_check": "static"}, FencingObstacle.INVALID_CHECK),
        ({}, None),
        ({"host_list": "a", "host_check": "status"}, None),
        ({"host_list": "b", "host_check": "dynamic-list"}, None),
        ({"host_list": "b", "host_check": "***"}, None),
        ({"own_hosts": "a", "host_map": "b:a", "host_check": "dynamic-list"}, None),
        ({"host_map": "b:1,a:2"}, None),
        ({"host_list": "a ******"}, None),
        ({"host_map": "[secret]"}, None),
        ({"host_list": "host1.obfuscateddomain0.com"}, None),
    ],
)
def test_host_lists_and_maps(hosts, expected):
    assert decide(Device("power", "fence_apc", **hosts)) is expected


def ban(*nodes, resource="power", score=-INFINITY, **more):
    return tuple(LocationScore(resource, score, node, **more) for node in nodes)


@pytest.mark.parametrize(
    ("placements", "expected"),
    [
        (ban("a", "b"), True),
        (ban("a", "c", score=-5) + ban("a", score=5), True),
        (ban(None, score=100), True),
        (ban("a", "c", resource="other"), True),
        (ban("a", on_other_nodes=True), True),
        (ban("a", score=None), True),
        (ban("A", "C"), FencingObstacle.BANNED),
        (ban("a", "c"), FencingObstacle.BANNED),
        (ban("a", "c", score=-1), FencingObstacle.BANNED),
        (ban("a", "c") + ban("a", score=INFINITY), FencingObstacle.BANNED),
        (ban("b", on_other_nodes=True), FencingObstacle.BANNED),
        (ban("a", "c", resource="group"), FencingObstacle.BANNED),
        (ban("a", "c", resource="^gr.*", is_pattern=True), FencingObstacle.BANNED),
        (ban("a", "c", resource="!^gr", is_pattern=True), True),
        (ban("a", "c", resource="(g+)+", is_pattern=True), None),
        (ban("a") + ban("c", score=None), None),
        (ban("a", "c", score=-5) + ban(None, score=5), None),
        (ban(None), None),
        ((UNREAD_CONSTRAINT,), None),
    ],
)
def test_another_member_must_be_allowed_to_execute_the_device(placements, expected):
    assert decide(POWER._replace(parents=("group",)), placements=placements) is expected


def test_an_opt_in_cluster_needs_a_constraint():
    assert decide(POWER, is_opt_in=True) is FencingObstacle.BANNED
    assert decide(POWER, is_opt_in=True, placements=ban("a", score=0)) is True


@pytest.mark.parametrize(
    ("levels", "expected"),
    [
        ([Level("b", ("kdump",)), Level("b", ("power",))], True),
        ([Level("b", ("kdump", "power"))], True),
        ([Level("a", ("kdump",))], True),
        ([Level(".*", ("kdump",), TargetKind.PATTERN), Level("b", ("power",))], True),
        ([Level("rack=1", ("kdump",), TargetKind.ATTRIBUTE)], True),
        ([Level("rack=2", ("kdump",), TargetKind.ATTRIBUTE)], FencingObstacle.LEVELS),
        ([Level("B", ("kdump",))], FencingObstacle.LEVELS),
        ([Level("[a-c]", ("kdump",), TargetKind.PATTERN)], FencingObstacle.LEVELS),
        ([Level("b", ("power", "gone"))], FencingObstacle.LEVELS),
        ([Level("b", ("kdump",)), Level(".*", ("power",), TargetKind.PATTERN)], FencingObstacle.LEVELS),
        ([Level("b", ("watchdog",))], FencingObstacle.LEVELS),
        ([Level("b", ("power", "***"))], None),
        ([Level("(b+)+", ("kdump",), TargetKind.PATTERN)], None),
        ([Level("b", ("power", "off"))], FencingObstacle.DISABLED),
        ([Level(".*", ("kdump",), TargetKind.PATTERN), Level("^b", ("power",), TargetKind.PATTERN)], None),
    ],
)
def test_only_the_devices_in_its_levels_fence_a_member(levels, expected):
    disabled = POWER._replace(name="off", disabled=True)

    assert decide(KDUMP, POWER, disabled, levels=tuple(levels), attributes=(("b", "rack=2"),)) is expected


@pytest.mark.parametrize(
    ("devices", "sbd", "expected"),
    [
        ((), NO_SBD, FencingObstacle.NO_DEVICE),
        ((KDUMP,), NO_SBD, FencingObstacle.ONLY_ASSISTS),
        ((POWER._replace(agent="external/ssh"),), NO_SBD, FencingObstacle.FOR_TESTING),
        ((POWER._replace(disabled=True), KDUMP), NO_SBD, FencingObstacle.DISABLED),
        ((KDUMP, Device("hidden", "")), NO_SBD, None),
        ((Device("hidden", ""), POWER), NO_SBD, True),
        ((POWER._replace(host_list="a", disabled=True),), NO_SBD, FencingObstacle.DISABLED),
        ((POWER._replace(host_list="a"), PILL), NO_SBD, FencingObstacle.SBD_NOT_RUNNING),
        ((KDUMP, POWER._replace(agent="fence_dummy")), NO_SBD, FencingObstacle.FOR_TESTING),
        ((POWER._replace(agent="fence_heuristics_ping"),), NO_SBD, FencingObstacle.ONLY_ASSISTS),
        ((PILL._replace(agent="external/sbd"),), NO_SBD, FencingObstacle.SBD_NOT_RUNNING),
        ((PILL,), Sbd(), True),
        ((PILL,), WITH_DISK, True),
        ((PILL,), NO_SBD, FencingObstacle.SBD_NOT_RUNNING),
        ((PILL, POWER), NO_SBD, True),
        ((PILL,), WITH_DISK._replace(has_disk=False), FencingObstacle.SBD_WITHOUT_DISK),
        ((), WITH_DISK, FencingObstacle.SBD_UNUSED),
        ((), Sbd(runs=True), None),
        ((), DISKLESS, True),
        ((WATCHDOG,), DISKLESS, FencingObstacle.NOT_LISTED),
        ((WATCHDOG._replace(disabled=True),), DISKLESS, True),
        ((WATCHDOG._replace(host_list="b"),), NO_SBD, FencingObstacle.SBD_NOT_RUNNING),
        ((WATCHDOG._replace(host_list=None),), Sbd(), None),
        ((WATCHDOG._replace(name="ignored"),), DISKLESS, True),
        ((WATCHDOG._replace(host_list=None),), WITH_DISK, FencingObstacle.SBD_UNUSED),
    ],
)
def test_agents_and_sbd(devices, sbd, expected):
    assert decide(*devices, sbd=sbd) is expected


def test_the_watchdog_must_be_in_a_members_levels():
    dump = Level("b", ("kdump",))

    assert decide(KDUMP, sbd=DISKLESS, levels=(dump,)) is FencingObstacle.LEVELS
    assert decide(KDUMP, sbd=DISKLESS, levels=(dump, Level("b", ("watchdog",)))) is True


def test_what_an_output_lacks_is_no_fault():
    assert decide(POWER._replace(host_list="b.example.org"), members=()) is None
    assert decide(POWER._replace(host_list="a"), members=()) is FencingObstacle.NOT_LISTED
    assert decide(KDUMP, detail=FencingDetail.EXCERPT) is None
    assert decide(KDUMP, POWER, levels=(Level("rack=1", ("kdump",), TargetKind.ATTRIBUTE),)) is None
    assert decide(POWER, sbd=Sbd(), levels=(Level("b", ("watchdog",)),)) is None
    assert decide(POWER, Device("hidden", ""), levels=(Level("b", ("gone",)),)) is None


def test_a_watchdog_and_a_single_member_need_no_peer():
    assert decide(sbd=DISKLESS, is_opt_in=True) is True
    assert decide(POWER, members=("b",)) is True


def test_a_members_name_has_no_case_and_a_remote_node_is_no_misspelling():
    assert decide_fencing(FencingSetup((POWER,), ("A", "B")), NO_SBD)["B"].can_fence
    assert decide(POWER._replace(host_list="a r"), remote_nodes=("R",)) is FencingObstacle.NOT_LISTED


SOURCE = Source("cib.xml", 1)
RUNS, BY_WATCHDOG, COUNT = "cluster.sbd", "cluster.watchdog_fencing", "cluster.fencing_devices"


def shown(*devices, detail=FencingDetail.CONFIGURATION):
    return FencingEvidence(FencingSetup(devices, MEMBERS, detail=detail), SOURCE, (0,) * len(devices))


def seen(field, value):
    return Observation(field, value, SOURCE)


@pytest.mark.parametrize(
    ("found", "fenced", "obstacle", "doubted"),
    [
        ([shown(POWER, KDUMP)], [True], [ABSENT], []),
        ([shown(POWER._replace(host_list="a"))], [False], ["not-listed"], []),
        ([shown(POWER._replace(host_list=None))], [], [ABSENT], []),
        ([shown(POWER._replace(host_list=None), detail=FencingDetail.STATUS)], [], [], []),
        # The most detailed outputs decide.
        ([shown(KDUMP, detail=FencingDetail.STATUS), shown(POWER)], [True], [ABSENT], []),
        ([shown(KDUMP), shown(POWER)], [False, True], ["assisting-agent", ABSENT], []),
        # Without a usable device, all depends on the watchdog.
        ([shown(), seen(RUNS, False)], [], ["no-device"], []),
        ([shown(), seen(BY_WATCHDOG, True)], [], [ABSENT], []),
        ([shown(detail=FencingDetail.STATUS)], [], [], [BY_WATCHDOG]),
        ([shown(KDUMP)], [False], ["assisting-agent"], [BY_WATCHDOG]),
        ([shown(POWER._replace(disabled=True))], [False], ["device-disabled"], [BY_WATCHDOG]),
        ([shown(), seen(BY_WATCHDOG, True), seen(BY_WATCHDOG, False)], [], ["no-device"], [BY_WATCHDOG]),
        ([shown(PILL), seen("cluster.sbd_devices", ABSENT), seen(BY_WATCHDOG, False)], [False], ["sbd-without-disk"], []),
        # These may hide a device.
        ([shown(detail=FencingDetail.EXCERPT), seen(RUNS, False)], [], [], [COUNT]),
        ([shown(KDUMP, Device("hidden", ""), detail=FencingDetail.STATUS)], [], [], [COUNT]),
    ],
)
def test_the_facts_and_doubts_that_follow(found, fenced, obstacle, doubted):
    results = with_fenced_members(EvidenceRecords(found))
    of_member = [entry for entry in results if entry.item == "b"]

    assert [entry.value for entry in of_member if entry.field == CAN_BE_FENCED] == fenced
    assert [entry.value for entry in of_member if entry.field == FENCING_OBSTACLE] == obstacle
    assert [entry.field for entry in results if isinstance(entry, UnclearInput)] == doubted


def test_a_watchdog_that_misses_one_member_does_not_fence_the_cluster():
    results = with_fenced_members(EvidenceRecords([shown(WATCHDOG), seen(BY_WATCHDOG, True)]))

    assert [entry.value for entry in results if entry.field == BY_WATCHDOG] == [False]
    assert [entry.value for entry in results if entry.field == CAN_BE_FENCED] == [True, False, True]
