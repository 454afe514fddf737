"""Rewriting deployment files: the requested changes are made, and nothing else changes."""

import json
import re
import subprocess
from collections import Counter
from functools import partial

import pytest
import yaml
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from prerequisites import program
from supportable.errors import DeploymentFileError, SupportableError, UsageError
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.readers.written.deployment_file import READER
from supportable.facts.assembly import assemble
from supportable.facts.fact import ABSENT, INFERRED, Known, NameList, Observation, Source
from supportable.facts.fields import FIELDS
from supportable.facts.item_names import item_key
from supportable.plan.apply import rewrite, save
from supportable.plan.rewrite.edits import remove_list_item
from supportable.plan.rewrite.offsets import apply_text_edits, find_comments, parse_spans
from supportable.plan.rewrite.rewriting import FieldEdit, make_diff, rewrite_text
from text_encodings import ENCODINGS

WHOLE = (
    "workload.product",
    "workload.service_pack",
    "workload.release",
    "cluster.service",
    "cluster.version",
    "cluster.geographically_dispersed",
    "cluster.witness.os.release",
    "hardware.catalog_listing",
)
OF_ITEMS = {
    "nodes": ("nodes.os.release", "nodes.os.service_pack", "nodes.virtual", "nodes.hba", "nodes.dotnet"),
    "contracts": ("contracts.party", "contracts.until", "contracts.premier"),
}
TEXTS = [
    "Emulex",
    "it's",
    'say "x"',
    "a: b # c",
    "é 漢 😀",
    " before",
    "",
    "yes",
    "- x",
    "{",
    "tab\there",
    "two\nlines",
    "5.0",
    "a\u2028b",
    "#",
]
NAMES = ["EXN1", "EXN2", "b.contoso.local", "node 3", "0x1", "é n", "a: #b"]


def values(field: str) -> st.SearchStrategy:
    kind = FIELDS[field]
    of_kind = {
        "name": st.sampled_from(kind.values or ("-",)),
        "boolean": st.booleans(),
        "integer": st.integers(0, 12),
        "version": st.sampled_from(["5.2", "10", "15.1.2375.7"]),
        "date": st.sampled_from(["2027-01-31", "2007-11-09"]),
        "text": st.sampled_from(TEXTS),
    }[kind.kind]
    return of_kind if kind.none_is is not None or kind.kind == "boolean" else of_kind | st.just(ABSENT)


class Writer:
    """Writes a deployment file in drawn styles, with a comment wherever one may stand."""

    def __init__(self, draw) -> None:
        self.draw = draw
        self.number = 0
        self.lines: list[str] = []
        self.spans: dict[tuple[str, str], int] = {}

    def often(self, times: int = 3) -> bool:
        return self.draw(st.integers(0, times)) == 0

    def note(self, before: str = "") -> str:
        if not self.often():
            return ""
        self.number += 1
        return f"{before}# note {self.number} é: 'x"

    def line(self, text: str, indent: int) -> None:
        if self.often(5):
            self.lines += [""]
        if note := self.note():
            self.lines += [" " * indent + note]
        self.lines += [" " * indent + text + self.note("  ")]

    def scalar(self, value) -> str:
        if value is ABSENT:
            return "none"
        text = str(value).lower() if isinstance(value, bool) else str(value)
        style = self.draw(st.sampled_from(["plain", "'", '"']))
        if style == "plain" and re.fullmatch(r"[A-Za-z0-9][\w.-]*", text):
            return text
        if style == "'" and not re.search("[\t\n\u2028]", text):
            return "'" + text.replace("'", "''") + "'"
        return json.dumps(text, ensure_ascii="\u2028" in text)

    def flow(self, tree, indent: int) -> str:
        if not isinstance(tree, dict | list):
            return self.scalar(tree)
        begin, end = "{}" if isinstance(tree, dict) else "[]"
        parts = (
            [f"{key}: {self.flow(child, indent + 2)}" for key, child in tree.items()]
            if end == "}"
            else [self.flow(child, indent + 2) for child in tree]
        )
        if parts and self.often():
            gap = "\n" + " " * (indent + 2)
            inner = "".join(
                f"{gap}{part}{',' if more or self.often() else ''}{self.note('  ')}"
                for part, more in zip(parts, [1] * (len(parts) - 1) + [0], strict=True)
            )
            return f"{begin}{inner}\n{' ' * (indent + 2)}{end}"
        blank = self.draw(st.sampled_from(["", " "]))
        return begin + blank + f",{blank or ' '}".join(parts) + blank + end

    def block(self, tree: dict, indent: int) -> None:
        for key, child in tree.items():
            if isinstance(child, dict) and child and not self.often():
                if self.often() and not any(isinstance(two, dict) for two in child.values()):
                    for name, two in child.items():
                        self.line(f"{key}.{name}: {self.scalar(two)}", indent)
                else:
                    self.line(f"{key}:", indent)
                    self.block(child, indent + self.draw(st.sampled_from([1, 2, 4])))
            elif isinstance(child, str) and re.fullmatch(r"[A-Za-z]\w*", child) and key == "hba" and self.often(1):
                self.line(f"{key}: {self.draw(st.sampled_from(['>-', '|', '|+']))}", indent)
                self.lines += [" " * (indent + 3) + child, ""]
            elif isinstance(child, list) and child and not self.often():
                self.line(f"{key}:", indent)
                self.items(key, child, indent + self.draw(st.sampled_from([0, 2, 3])))
            else:
                text = self.flow(child, indent)
                self.lines += (
                    [f"{' ' * indent}{key}: {text}{self.note('  ')}"] if "\n" not in text else f"{' ' * indent}{key}: {text}".split("\n")
                )

    def items(self, key: str, many: list, indent: int) -> None:
        for child in many:
            if self.often() or not child:
                self.lines += f"{' ' * indent}- {self.flow(child, indent + 2)}".split("\n")
                continue
            start = len(self.lines)
            gap = self.draw(st.sampled_from([1, 3]))
            self.block(child, indent + 1 + gap)
            first = next(
                number for number in range(start, len(self.lines)) if self.lines[number].strip() and self.lines[number].strip()[0] != "#"
            )
            self.lines[first] = " " * indent + "-" + self.lines[first][indent + 1 :]


def nested(facts: dict) -> dict:
    top: dict = {}
    for name, value in facts.items():
        *path, last = name.split(".")
        tree = top
        for part in path:
            tree = tree.setdefault(part, {})
        tree[last] = value
    return top


@st.composite
def files(draw) -> str:
    """Draw the text of a deployment file."""
    whole = {field: draw(values(field)) for field in draw(st.lists(st.sampled_from(WHOLE), unique=True, max_size=6))}
    tree = {"deployment": draw(st.sampled_from(["a", "é's"])), **nested(whole)}
    if draw(st.booleans()) and "hardware" not in tree:
        tree["hardware"] = ABSENT
    for listing, fields in OF_ITEMS.items():
        names = draw(st.lists(st.sampled_from(NAMES), unique=True, max_size=4))
        items = []
        for name in names:
            own = {
                field.partition(".")[2]: draw(values(field)) for field in draw(st.lists(st.sampled_from(fields), unique=True, max_size=3))
            }
            named = draw(st.integers(0, 3)) > 0
            items.append({**({"name": name} if named else {}), **nested(own)})
        form = draw(st.sampled_from(["list", "list", "list", "partial", "not there"]))
        if form == "list":
            tree[listing] = items or draw(st.sampled_from([ABSENT, []]))
        elif form == "partial":
            tree[listing] = {"partial": True, "items": items}
    if draw(st.integers(0, 3)) == 0:
        plain = json.loads(json.dumps(tree, default=lambda _: "none"))
        return json.dumps(plain, indent=draw(st.sampled_from([None, 2, "\t"])), ensure_ascii=draw(st.booleans()))
    writer = Writer(draw)
    if writer.often(5):
        text = writer.flow(tree, 0)
    else:
        writer.block(tree, 0)
        if note := writer.note():
            writer.lines += [note]
        text = "\n".join(writer.lines)
    text += draw(st.sampled_from(["\n", ""]))
    text = draw(st.sampled_from(["", "", "---\n"])) + text
    return text.replace("\n", draw(st.sampled_from(["\n", "\r\n"])))


def observations(text: str) -> list[Observation | NameList]:
    """Return what a text states, without what the reader infers from it."""
    return [entry for entry in READER.read(Evidence("d.yaml", text)) if entry.source is not INFERRED]


@st.composite
def changes_of(draw, text: str) -> tuple[list[FieldEdit], list[str]]:
    """Generate changes that are valid for a file, and the nodes that they add."""
    names: dict[str, list[str]] = {listing: [] for listing in OF_ITEMS}
    for observation in observations(text):
        if isinstance(observation, Observation) and observation.item is not None and observation.field in names:
            names[observation.field].append(observation.item)
    made = {field: FieldEdit(field, None, draw(values(field))) for field in draw(st.lists(st.sampled_from(WHOLE), unique=True, max_size=3))}
    keys = {item_key("nodes", name) for name in names["nodes"]}
    added = [name for name in draw(st.lists(st.sampled_from(NAMES), unique=True, max_size=1)) if item_key("nodes", name) not in keys]
    names["nodes"] += added
    for listing, fields in OF_ITEMS.items():
        for name in names[listing]:
            for field in draw(st.lists(st.sampled_from(fields), unique=True, max_size=2)):
                made[field, name] = FieldEdit(field, name, draw(values(field)))
    return draw(st.permutations(list(made.values()))), added


def changed(old: list[Observation | NameList], changes: list[FieldEdit], added=()) -> list[Observation | NameList]:
    """Return the observations expected after the changes, computed without any text."""
    made = [one._replace(names=(*one.names, *added)) if isinstance(one, NameList) and one.listing == "nodes" else one for one in old]
    made += [Observation("nodes", name, Source("d.yaml"), name) for name in added]
    for change in changes:
        listing = change.field.partition(".")[0]
        key = item_key(listing, change.item) if change.item is not None else None
        for number, two in reversed(list(enumerate(made))):
            is_same_field = isinstance(two, Observation) and two.field == change.field
            if is_same_field and (None if two.item is None else item_key(listing, two.item)) == key:
                del made[number]
        made.append(Observation(change.field, change.value, Source("d.yaml"), change.item))
    return made


def plain(found: list[Observation | NameList]):
    """Return the deployment without its sources, for comparison; the order of items matters, but not that of fields.

    A yes/no field is absent only as part of a group that is `none`, which a file cannot say of the field alone.
    """
    absent = [entry for entry in found if isinstance(entry, Observation) and entry.value is ABSENT]
    made = assemble("d", [entry for entry in found if entry not in absent or FIELDS[entry.field].kind != "boolean"])
    bare = lambda facts: {name: fact.value if isinstance(fact, Known) else type(fact).__name__ for name, fact in facts.items()}  # noqa: E731
    return bare(made.facts), {
        name: (listing.complete, [(item.name, bare(item.facts)) for item in listing.items]) for name, listing in made.listings.items()
    }


def lines_lost(old: str, new: str) -> int:
    """Return how many lines of the old text are missing from the new one."""
    return (Counter(old.splitlines(keepends=True)) - Counter(new.splitlines(keepends=True))).total()


@pytest.mark.swept(sample=60)
@pytest.mark.sampled(one_in=10)
@settings(max_examples=150, deadline=None)
@given(st.data())
def test_a_rewrite_makes_exactly_the_requested_changes(data):
    """For any file and valid changes, the new text has the changed facts and preserves comments, line endings and other lines."""
    text = data.draw(files())
    try:
        before = observations(text)
    except DeploymentFileError:
        assume(False)
    # Some generated values have the wrong kind, and stay unread.
    assume(all(isinstance(entry, Observation | NameList) for entry in before))
    changes, added = data.draw(changes_of(text))
    # An empty value is read as an omitted one.
    assume(all(change.value != "" for change in changes))
    new = rewrite_text(text, "d.yaml", changes, added)
    # A product, or `none`, beside another product's release stays unread.
    facts, _ = plain(changed(before, changes, added))
    product, release = facts.get("workload.product"), facts.get("workload.release")
    if product is not None and release in FIELDS["workload.release"].values:
        assume(product in FIELDS["workload.release"].family_names and release in FIELDS["workload.release"].family(product))

    assert plain(observations(new)) == plain(changed(before, changes, added))
    assert Counter(find_comments(text)) == Counter(find_comments(new))
    assert not (set(re.findall("\r?\n", new)) - set(re.findall("\r?\n", text))) or "\n" not in text
    if text.startswith('{"'):
        json.loads(new)
    # A field costs the line it stands on (three where it is a block), an insertion a comma, or a last line its missing end.
    assert lines_lost(text, new) <= 1 + len(added) + sum(3 if change.field == "nodes.hba" else 1 for change in changes)
    assert text.endswith("\n") == new.endswith("\n")
    assert rewrite_text(new, "d.yaml", changes) == new


@pytest.mark.swept(sample=60)
@pytest.mark.sampled(one_in=10)
@settings(max_examples=100, deadline=None)
@given(files(), st.integers(0, 11))
def test_removing_an_item_keeps_the_other_items_and_all_comments(text, drawn):
    """This is how a topic leaves the list below `uses:`, in any style."""
    load = json.loads if '"deployment"' in text else partial(yaml.load, Loader=yaml.BaseLoader)
    before = load(text)
    for key, value in parse_spans(text).pairs:
        if value.kind == "items" and value.children:
            number = drawn % len(value.children)
            new = apply_text_edits(text, remove_list_item(text, key, value, number))

            others = before[key.text][:number] + before[key.text][number + 1 :]
            left = load(new)[key.text]
            assert left == others or (left, others) == ("none", [])
            assert Counter(find_comments(text)) == Counter(find_comments(new))


BLOCK = """\
# about contoso
deployment: contoso

cluster:   # asked on Monday
  service:   'mscs'   # since 2003
  # nothing below
nodes:
  - name: EXN1   # oldest
    os: {release: windows-server-2003, edition: enterprise}
  # the second
  - name: EXN2
    os.release: "windows-server-2003"   # same
contracts:
- party: cluster-vendor
- until: 2027-01-31   # of 2024
# end"""


def hunks(old: str, changes: list[FieldEdit]) -> list[str]:
    """Return the lines that a rewrite removes and adds."""
    return [line for line in make_diff(old, rewrite_text(old, "d.yaml", changes), "d.yaml").splitlines()[2:] if line[0] in "+-"]


def test_only_the_affected_lines_change():
    """A value keeps its quotes, spaces and comment; a new field is inserted next to similar ones."""
    assert hunks(
        BLOCK,
        [FieldEdit("cluster.service", None, "veritas-cluster-server"), FieldEdit("nodes.os.release", "exn2.contoso.local", "windows-2000")],
    ) == [
        "-  service:   'mscs'   # since 2003",
        "+  service:   'veritas-cluster-server'   # since 2003",
        '-    os.release: "windows-server-2003"   # same',
        '+    os.release: "windows-2000"   # same',
    ]
    assert hunks(BLOCK, [FieldEdit("nodes.os.service_pack", "EXN1", 2), FieldEdit("nodes.os.service_pack", "EXN2", 2)]) == [
        "-    os: {release: windows-server-2003, edition: enterprise}",
        "+    os: {release: windows-server-2003, edition: enterprise, service_pack: 2}",
        "+    os.service_pack: 2",
    ]


def test_adding_an_item_to_a_missing_list_creates_a_partial_list():
    """A list that did not exist is marked as partial; an existing list keeps its completeness."""
    assert rewrite_text("deployment: a\n", "d.yaml", [], ["A"]) == "deployment: a\nnodes:\n  partial: true\n  items:\n    - name: A\n"
    assert rewrite_text("nodes: none  # yet", "d.yaml", [], ["A"]) == "nodes:  # yet\n  - name: A"


def test_a_group_set_to_none_is_expanded():
    """Setting one field of a `none` group writes `none` for the other fields, and fails if that would mean 0."""
    new = rewrite_text("cluster.witness: none  # c\n", "d.yaml", [FieldEdit("cluster.witness.os.release", None, "windows-server-2016")])

    old = observations("cluster.witness: none")
    assert plain(observations(new)) == plain(changed(old, [FieldEdit("cluster.witness.os.release", None, "windows-server-2016")]))
    assert new.startswith("cluster.witness:  # c\n")
    with pytest.raises(DeploymentFileError, match=r"none` for `workload.service_pack` means 0"):
        rewrite_text("workload: none", "d.yaml", [FieldEdit("workload.product", None, "exchange-server")])
    counted = [FieldEdit(f"cluster.{name}", None, 0) for name in ("quorum_devices", "sbd_devices")]
    also = [FieldEdit("cluster.service", None, "mscs"), *counted]
    assert plain(observations(rewrite_text("cluster: none", "d.yaml", also))) == plain(changed(observations("cluster: none"), also))


def test_json_stays_json_with_its_indentation():
    """In a JSON file every string is quoted, and a new field is inserted below similar ones."""
    old = '{\n\t"cluster": {\n\t\t"service": "mscs"\n\t},\n\t"nodes": [\n\t\t{"name": "A"}\n\t]\n}\n'
    new = rewrite_text(old, "d.json", [FieldEdit("cluster.version", None, "5.2"), FieldEdit("nodes.virtual", "B", True)], ["B"])

    assert new == old.replace('"mscs"', '"mscs",\n\t\t"version": "5.2"').replace(
        '{"name": "A"}', '{"name": "A"},\n\t\t{"name": "B", "virtual": true}'
    )


@pytest.mark.parametrize(
    ("text", "change", "told"),
    [
        ("[a", FieldEdit("cluster.service", None, "mscs"), "d.yaml:2:1: invalid YAML or JSON"),
        ("", FieldEdit("cluster.service", None, "mscs"), "d.yaml: not a deployment file"),
        ("a: b", FieldEdit("cluster.service", None, "mscs"), "d.yaml: not a deployment file"),
        ("- a", FieldEdit("cluster.service", None, "mscs"), "d.yaml: not a deployment file"),
        ("cluster: {service: mscs, service: mscs}", FieldEdit("cluster.version", None, "5.2"), "d.yaml:1:26: duplicate key `service`"),
        (
            "cluster: {service: mscs}\ncluster.service: x",
            FieldEdit("cluster.service", None, ABSENT),
            "d.yaml:2:1: `cluster.service` is set ",
        ),
        ("cluster: {service: [mscs]}", FieldEdit("cluster.service", None, ABSENT), "d.yaml:1:20: `cluster.service` takes one value"),
        ("nodes: [{name: A}]", FieldEdit("nodes.virtual", "B", True), "d.yaml:1:8: `B` is not in `nodes`"),
        ("deployment: a", FieldEdit("nodes.virtual", "B", True), "d.yaml: `B` is not in `nodes`"),
        ("nodes: [{name: A.x}, {name: a}]", FieldEdit("nodes.virtual", "A", True), "d.yaml:1:22: `A.x` and `a` in `nodes` are"),
        ("nodes: some", FieldEdit("nodes.virtual", "A", True), "d.yaml:1:8: `nodes` must be a list"),
        ("? cluster\n: service: mscs\n? hardware\n", FieldEdit("hardware.catalog_listing", None, ABSENT), "d.yaml: the changes cannot"),
    ],
)  # fmt: skip
def test_a_file_that_cannot_be_rewritten_is_reported_with_its_location(text, change, told):
    """One sentence locates the problem in the file, and a second line says what to do."""
    with pytest.raises(DeploymentFileError) as caught:
        rewrite_text(text, "d.yaml", [change])

    assert str(caught.value).startswith(told)
    assert str(caught.value).count("\nhint: ") == 1


@pytest.mark.parametrize(
    ("changes", "told"),
    [
        ([FieldEdit("cluster.servise", None, "mscs")], "`cluster.servise` is not a field\nhint: did you mean `cluster.service`?"),
        ([FieldEdit("nodes", "A", "B")], "`nodes` of `A` is a list, not a field"),
        ([FieldEdit("nodes.virtual", None, True)], "`nodes.virtual` belongs to each of the nodes"),
        ([FieldEdit("cluster.service", "A", "mscs")], "`cluster.service` of `A` belongs to the whole deployment"),
        ([FieldEdit("cluster.service", None, "mcsc")], "`cluster.service` cannot be `mcsc` in a deployment file"),
        ([FieldEdit("nodes.virtual", "A", 1)], "`nodes.virtual` of `A` cannot be `1` in a deployment file"),
        ([FieldEdit("nodes.hba", "A", "none")], "`nodes.hba` of `A` cannot be `none` in a deployment file"),
        ([FieldEdit("workload.service_pack", None, ABSENT)], "`workload.service_pack` cannot be `none` in a deployment file"),
        ([FieldEdit("nodes.virtual", "A", True), FieldEdit("nodes.virtual", "a.b", False)], "`nodes.virtual` of `a.b` is changed twice"),
    ],
)
def test_invalid_changes_are_refused(changes, told):
    """A change with an invalid field, item or value is a usage error of one sentence."""
    with pytest.raises(UsageError) as caught:
        rewrite_text("nodes: [{name: A}]\n", "d.yaml", changes)

    assert str(caught.value).startswith(told)
    assert "\nhint: " in str(caught.value)


def test_a_new_node_needs_a_name_of_its_own():
    with pytest.raises(DeploymentFileError, match=r"d.yaml:1:9: `A` already exists in `nodes`.*\nhint: "):
        rewrite_text("nodes: [{name: A}]", "d.yaml", [], ["a.b"])
    with pytest.raises(UsageError, match=r"an item of `nodes` needs a name.*\nhint: "):
        rewrite_text("nodes: [{name: A}]", "d.yaml", [], [""])


@pytest.mark.system("needs patch")
def test_the_diff_can_be_applied_with_patch(tmp_path):
    """`patch` turns the old text into the new one, and colours appear only on request."""
    new = rewrite_text(BLOCK, "d.yaml", [FieldEdit("contracts.until", "contract 2", "2007-11-09")], ["EXN3"])
    told = make_diff(BLOCK, new, "d.yaml")
    (tmp_path / "d.yaml").write_text(BLOCK, newline="")
    subprocess.run([program("patch"), "--binary", "-s", "d.yaml"], input=told.encode(), cwd=tmp_path, check=True)

    assert (tmp_path / "d.yaml").read_bytes().decode() == new
    assert "\x1b" not in told
    coloured = make_diff(BLOCK, new, "d.yaml", colour=True)
    assert "\x1b[32m+  - name: EXN3\x1b[0m\n" in coloured
    assert re.sub("\x1b\\[[0-9]*m", "", coloured) == told
    assert make_diff(new, new, "d.yaml") == ""


@pytest.fixture
def file(tmp_path):
    path = tmp_path / "d.yaml"
    path.write_bytes(BLOCK.replace("\n", "\r\n").encode())
    path.chmod(0o640)
    return path


NEW_VALUES = {("cluster.service", None): "veritas-cluster-server"}


def test_saving_preserves_the_file_mode_and_symlink(file):
    """Saving through a symlink updates its target, preserves line endings and mode, and leaves the link in place."""
    link = file.with_name("link.yaml")
    link.symlink_to(file.name)
    made = rewrite(link, NEW_VALUES)
    assert file.read_bytes().decode() == made.old
    save(made)

    assert link.is_symlink()
    assert file.read_bytes().decode() == made.new == made.old.replace("'mscs'", "'veritas-cluster-server'")
    assert file.stat().st_mode & 0o777 == 0o640
    assert sorted(path.name for path in file.parent.iterdir()) == ["d.yaml", "link.yaml"]


@pytest.mark.parametrize(("mark", "encoding"), ENCODINGS)
def test_a_rewritten_file_keeps_its_encoding_and_mark(file, mark, encoding):
    text = f"{mark}# Büro Köln, 5 €\n{BLOCK}".replace("\n", "\r\n")
    file.write_bytes(text.encode(encoding))
    made = rewrite(file, NEW_VALUES)
    save(made)

    assert made.old == text.removeprefix(mark)
    assert file.read_bytes() == text.replace("'mscs'", "'veritas-cluster-server'").encode(encoding)


def test_a_file_modified_since_it_was_read_is_not_overwritten(file):
    """A concurrent change is preserved, and saving fails with a clear error."""
    made = rewrite(file, NEW_VALUES)
    file.write_text("deployment: other\n")
    with pytest.raises(SupportableError, match="has changed since it was read"):
        save(made)

    assert file.read_text() == "deployment: other\n"


def test_another_kind_of_file_is_refused_in_one_sentence(tmp_path):
    """A missing file, a folder, binary data, another format and an invalid deployment file each give a clear error."""
    (tmp_path / "bytes").write_bytes(b"\x7fELF\2\1\1\xff\0\0\0")
    (tmp_path / "other").write_text("Cluster name: a\n")
    (tmp_path / "wrong").write_text("cluster: {servise: mscs}\nworkload: {service_pack: -1}\n")
    told = {}
    for name in ("missing", "", "bytes", "other", "wrong"):
        with pytest.raises(SupportableError) as caught:
            rewrite(tmp_path / name, NEW_VALUES)
        told[name] = str(caught.value).splitlines()

    assert "cannot be read: no such file or directory" in told["missing"][0]
    assert "is not a file" in told[""][0]
    assert told["bytes"][0] == "bytes: not a deployment file"
    assert told["other"][0] == "other: not a deployment file"
    assert [line.split(" ")[0] for line in told["wrong"] if not line.startswith(("hint", " "))] == ["wrong:1:11:", "wrong:2:26:"]
