"""Deployment files: what a user writes, right and wrong."""

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from supportable.errors import DeploymentFileError
from supportable.evidence.file_text import text_of
from supportable.evidence.read import read_files
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.readers.written.deployment_file import READER
from supportable.facts.assembly import assemble
from supportable.facts.fact import ABSENT, Absent, Known, Unknown

pytestmark = pytest.mark.quick

SAMPLE = b"""\
deployment: contoso
workload: {product: exchange-server, release: 2003, edition: enterprise, service_pack: none}
cluster: {service: mscs, geographically_dispersed: false}
nodes:
  - {name: EXN1, os: {release: windows-server-2003, edition: enterprise}}
  - {name: EXN2}
hardware: none
contracts: {partial: true, items: [{party: cluster-vendor, until: 2027-01-31}]}
"""


def read(text: bytes | str):
    return assemble("d", READER.read(Evidence("d.yaml", text_of(text.encode() if isinstance(text, str) else text))))


def problems(text: str) -> list[str]:
    with pytest.raises(DeploymentFileError) as caught:
        read(text)
    return [str(problem) for problem in caught.value.problems]


def test_what_is_written_is_known_absent_or_unknown():
    """A value is known with its line, `none` is absent (0 for a service pack), and what is not written is unknown."""
    made = read(SAMPLE)

    release = made.fact("workload.release")
    assert isinstance(release, Known) and (release.value, release.sources[0].line) == ("2003", 2)
    assert made.fact("workload.service_pack").value == 0
    assert made.fact("cluster.geographically_dispersed").value is False
    assert isinstance(made.fact("hardware.catalog_listing"), Absent)
    assert isinstance(made.fact("cluster.version"), Unknown)


def test_a_list_is_complete_unless_it_says_partial():
    """`nodes:` lists all nodes; `partial: true` leaves the list open."""
    made = read(SAMPLE)

    assert made.listing("nodes").complete
    assert [item.name for item in made.listing("nodes").items] == ["EXN1", "EXN2"]
    assert not made.listing("contracts").complete
    assert read("nodes: none").listing("nodes").complete
    assert read("nodes: []").listing("nodes").items == ()


def test_json_is_read_like_yaml():
    """A deployment file may be JSON, indented with tabs too."""
    made = read('{\n\t"workload": {"product": "exchange-server", "service_pack": 2},\n\t"nodes": [{"name": "A"}]}')

    assert made.fact("workload.service_pack").value == 2
    assert made.listing("nodes").complete


@pytest.mark.parametrize(
    ("text", "place", "part"),
    [
        ("cluster: {servise: mscs}", "d.yaml:1:11", "did you mean `cluster.service`?"),
        ("cluster: {stonit: off}", "d.yaml:1:11", "did you mean `cluster.fencing_enabled`?"),
        ("nodes: [{name: a, hypervizor: kvm}]", "d.yaml:1:19", "did you mean `nodes.hypervisor`?"),
        ("cluster:\n  service: veritas-cluster-servr", "d.yaml:2:12", "did you mean `veritas-cluster-server`?"),
        ("workload: {service_pack: -1}", "d.yaml:1:26", "`-1` is not a whole number"),
        ("clster: {service: mscs}\ncluster: none", "d.yaml:1:1", "did you mean `cluster`?"),
        ("cluster: {service: mscs}\ncluster: none", "d.yaml:2:1", "duplicate key `cluster`"),
        ("nodes: {name: a}", "d.yaml:1:9", "`nodes` must be a list"),
        ("nodes: [{name: a}, {name: A}]", "d.yaml:1:20", "`A` appears twice"),
        ("cluster: &a {service: mscs}", "d.yaml:1:10", "anchors and tags are not allowed"),
        ("cluster: {service: mscs", "d.yaml:2:1", "invalid YAML or JSON"),
        ("contracts: [{until: 2027-02-30}]", "d.yaml:1:21", "is not a date"),
        ("contracts: [{until: 20270131}]", "d.yaml:1:21", "is not a date"),
        ("deployment: a\ncomponents.model: x", "d.yaml:2:1", "must be set on an item of `components`"),
        ("deployment: a\n---\ncluster: none", "d.yaml:2:1", "a second document"),
        ("- cluster", "d.yaml:1:1", "a deployment file must be a mapping"),
    ],
)
def test_an_error_is_reported_with_its_location_and_a_hint(text, place, part):
    """Each mistake gives one problem with file, line and column, and a hint on a second line."""
    found = problems(text)

    assert len(found) == 1
    assert found[0].startswith(place)
    assert part in found[0]
    assert "\nhint: " in found[0]


def test_all_errors_are_reported_at_once():
    """Three mistakes give three problems, in the order of the file."""
    found = problems("cluster: {servise: mscs}\nworkload: {service_pack: -1}\nnodes: 0")

    assert [problem.split(":")[1] for problem in found] == ["1", "2", "3"]


@pytest.mark.sampled(one_in=3)
@settings(max_examples=150)
@given(st.data())
def test_no_damage_gives_anything_but_a_deployment_or_problems(data):
    """Any damaged deployment file is either read or rejected with problems that have a location."""
    text = bytearray(SAMPLE)
    for _ in range(data.draw(st.integers(1, 4))):
        place = data.draw(st.integers(0, len(text) - 1))
        match data.draw(st.sampled_from(["flip", "cut", "insert", "truncate"])):
            case "flip":
                text[place] = data.draw(st.integers(0, 255))
            case "cut":
                del text[place : place + data.draw(st.integers(1, 9))]
            case "insert":
                text[place:place] = data.draw(
                    st.sampled_from(
                        [b"&a ", b"*a", b"{", b"[", b": ", b"\n---\n", b"!!python/object:os.system ", b"\0", b"\xff", b"- " * 60]
                    )
                )
            case _:
                del text[place:]
        text = text or bytearray(b" ")
    try:
        read(bytes(text))
    except DeploymentFileError as error:
        assert all(problem.place is not None for problem in error.problems)


@pytest.mark.parametrize("text", [b"{" * 100_000, b"[" * 100_000, b"- " * 100_000, b"a: &a [x]\nb: [*a, *a]\n", b"\0" * 1000, b"? " * 5000])
def test_nesting_and_aliases_do_not_grow(text):
    """A file made to exhaust the reader is refused with problems, quickly."""
    with pytest.raises(DeploymentFileError):
        read(text)


TYPED = """\
deployment: Mail
workload: {product: Exchange, release: Exchange 2019 CU15, edition: Standard}
cluster: {service: Database Availability Group, stonith: no}
Knoten:
  - {name: EX1, os: Windows Server 2019 Standard, domain role: Member Server, virtual: yes, hypervisor: VMware vSphere 8}
  - {name: EX2, os: {name: Red Hat Enterprise Linux, release: 9.10}, hypervisor: bare metal}
  - EX3
"""


def test_common_names_are_recognised_in_keys_and_values():
    """A text sets every field that it mentions, each with its line; spaces, hyphens and case in keys are ignored."""
    made = read(TYPED)
    nodes = {item.name: item.values for item in made.listing("nodes").items}

    assert (
        made.values.items()
        >= {
            "workload.product": "exchange-server",
            "workload.release": "2019",
            "workload.cumulative_update": 15,
            "workload.edition": "standard",
            "workload.topology": "database-availability-group",
            "cluster.service": "mscs",
            "cluster.fencing_enabled": False,
        }.items()
    )
    # What follows from these stands beside them.
    assert (
        nodes["EX1"].items()
        >= {
            "nodes.os.release": "windows-server-2019",
            "nodes.os.edition": "standard",
            "nodes.domain_role": "member-server",
            "nodes.virtual": True,
            "nodes.hypervisor": "vmware",
            "nodes.hypervisor_version": "8",
        }.items()
    )
    assert nodes["EX2"].items() >= {"nodes.os.release": "rhel-9", "nodes.os.minor_release": 10, "nodes.hypervisor": ABSENT}.items()
    assert nodes["EX3"] == {"nodes.unified_messaging": False}
    assert made.fact("workload.topology").sources[0].line == 3


def test_interpretations_are_recorded_with_the_typed_words():
    """Each typed text is recorded once with its interpretation; unrecognised words are recorded as typed."""
    made = read(
        "workload: Contoso Suite\nnodes: [{name: a, os: RHEL 9.4}, {name: b, os: RHEL 9.4}, {name: c, os: Windows Server 2016/2019}]"
    )

    assert [(entry.typed, entry.meaning, entry.source.line) for entry in made.parsed_phrases] == [
        ("RHEL 9.4", "Red Hat Enterprise Linux 9, minor release 4", 2),
        ("Contoso Suite", "", 1),
        ("Windows Server 2016/2019", "Microsoft Windows Server 2016 or Microsoft Windows Server 2019", 2),
    ]
    assert made.parsed_phrases[0].values == (("nodes.os.release", "rhel-9"), ("nodes.os.minor_release", 4))
    assert isinstance(made.listing("nodes").items[2].fact("nodes.os.release"), Unknown)


@pytest.mark.parametrize(
    "text",
    [
        '{"deployment": null, "cluster": {"name": null, "service": "mscs"}, "nodes": null, "workload": null}',
        "deployment: null\ncluster: {name: null, service: mscs}\nnodes: null\n",
    ],
)
def test_null_is_not_written(text: str):
    """Programs write `null` for what they were not given; a text in quotes is one."""
    made = read(text)

    assert made.values == {"cluster.service": "mscs"}
    assert not made.listing("nodes").complete
    assert read(text.replace("null", '"null"', 2)).values.get("cluster.name") == "null"


def test_json_has_every_character():
    """A character beyond the first 65,536 is written as two halves by `json.dumps`; half of one is none."""
    text = json.dumps({"cluster": {"name": "c \U0001f600 \\ud83d", "service": "mscs"}})

    assert read(text).values["cluster.name"] == "c \U0001f600 \\ud83d"
    assert read('{"cluster": {"name": "a \\ud83d b \\ude00"}}').values["cluster.name"] == "a \ufffd b \ufffd"


def test_a_value_for_all_nodes_applies_to_each():
    """A system that is named with the product is that of every node, unless the node says another: then both lines are shown."""
    text = "workload: SQL Server 2022 on Windows Server 2022\nnodes:\n  - a\n  - b\n"

    assert [item.values for item in read(text).listing("nodes").items] == [
        {"nodes.os.release": "windows-server-2022", "nodes.os.service_pack": 0}
    ] * 2
    assert problems(text + "  - {name: c, os: RHEL 9}\n") == [
        "d.yaml:1:11: operating system: Windows Server 2022 here, RHEL 9 on line 5\nhint: these two values conflict; correct one of them"
    ]
    assert "the file lists none" in problems("workload: SQL Server 2022 on Windows Server 2022\nnodes: []")[0]


@pytest.mark.parametrize(
    ("text", "line", "part"),
    [
        ("workload:\n  product: Exchange 2019\n  release: 2016", 3, "Exchange Server 2016 here, Exchange Server 2019 on line 2"),
        ("workload:\n  topology: AG\ncluster:\n  service: DAG", 4, "DAG here, availability group on line 2"),
        ("nodes:\n  - name: a\n    os: RHEL 9.4\n    os release: RHEL 8", 4, "RHEL 8 here, RHEL 9 on line 3"),
    ],
)
def test_two_lines_that_disagree_are_a_mistake_with_both_lines(text, line, part):
    """A file says one thing of each field; what only follows from a name gives way."""
    (found,) = problems(text)

    assert found.startswith(f"d.yaml:{line}:") and part in found
    assert read("cluster: {service: Pacemaker}\nworkload: {topology: Oracle RAC}").values["cluster.service"] == "pacemaker"


@pytest.mark.parametrize(
    ("product", "release"), [("SQL Server", "sql-server-2019"), ("Exchange", "2019"), ("sql-server", "sql-server-2019")]
)
def test_a_bare_release_is_one_of_the_product_beside_it(product, release):
    """`2019` is SQL Server 2019 where SQL Server is the product, whether it is called release or version."""
    for key in ("release", "version"):
        assert read(f"workload: {{{key}: 2019, product: {product}}}").values["workload.release"] == release


def test_flow_style_gives_the_same_facts_as_block_style():
    """A file that is one YAML flow mapping is a deployment file, whichever key comes first."""
    entries = ["deployment: x", "nodes: [{name: a}, {name: b}]", "os: RHEL 9.4", "cluster: {service: pacemaker}"]

    def facts(text: str):
        reading = read_files({"d.yaml": text.encode()})
        nodes = reading.deployment.listing("nodes")
        assert (reading.read, nodes.complete) == ((("d.yaml", "deployment-file"),), True), text
        return reading.deployment.name, reading.deployment.values, [(node.name, node.values) for node in nodes.items]

    expected = facts("\n".join(entries))
    assert expected[1]["cluster.service"] == "pacemaker" and expected[2][1][1]["nodes.os.release"] == "rhel-9"
    for first in range(len(entries)):
        line = ", ".join(entries[first:] + entries[:first])
        for layout in ("{%s}", "{ %s }\n", "# a comment\n---\n{%s}\n", "--- {%s}\n", "{\n  # a comment\n  %s\n}\n"):
            assert facts(layout % line) == expected


def test_other_text_in_braces_is_not_a_deployment_file():
    """Keys of a deployment file do not count when they are nested, inside a string, or not the first key of JSON."""
    texts = [b"{a: {nodes: []}}", b'{a: "x, nodes: y"}', b"{a: b} nodes: c", b'{"a": 1, "nodes": []}', b"{code:yaml}, nodes: a", b"{a, b}"]

    assert [text for text in texts if READER.recognises(Evidence("d", text_of(text)))] == []


def test_kubernetes_files_are_not_deployment_files():
    """They can have a top-level `nodes` or `components`, which must not make a folder of evidence unreadable."""
    files = {
        "kind.yaml": b"kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n- role: worker\n",
        "kustomization.yaml": b"apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\ncomponents: [../a]\n",
        "d.yaml": b"# not a file with apiVersion: v1\nthird_party:\n  - kind: backup agent\n",
    }

    reading = read_files(files)

    assert reading.read == (("d.yaml", "deployment-file"),)
    assert [skipped.file for skipped in reading.unread] == ["kind.yaml", "kustomization.yaml"]


@pytest.mark.parametrize(("edition", "of_application", "of_system"), [("Standard", "standard", None), ("Datacenter", None, "datacenter")])
def test_a_bare_edition_is_that_of_the_nodes_application_if_it_fits(edition, of_application, of_system):
    text = f"os: Windows Server 2022\nnodes: [{{sql_server: 2019}}, {{sql_server: 2022}}]\nedition: {edition}\n"

    deployment = read_files({"system.yaml": text}).deployment

    assert deployment.values.get("workload.edition") == of_application
    assert deployment.nodes[0].values.get("nodes.os.edition") == of_system
