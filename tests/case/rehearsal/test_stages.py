"""The diagram of a rehearsal shows exactly the possible transitions, is legible, and is valid in Mermaid."""

import re
from itertools import combinations
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from judgements import HOSTILE, clause
from supportable.case.duties.actions import ACTS
from supportable.case.duties.rules import Duty
from supportable.case.output import reports
from supportable.case.output.mermaid import mermaid_text
from supportable.case.rehearsal import rehearsal_setup
from supportable.case.rehearsal.exploration import END_ORDER
from supportable.case.rehearsal.rehearsal import rehearse
from supportable.case.rehearsal.stage_edges import STAGES, list_diagram_edges
from supportable.case.rehearsal.stage_map import draw
from supportable.case.rehearsal.stages import END_STAGES, GROUPS, Diagram, diagram, stages_in_group
from supportable.facts.truth import TRUE
from supportable.policy.question import PolicyQuery
from two_packs import circle

DAY = "2026-11-25"
MAIL = Path(__file__).parents[3] / "examples" / "contoso-mail"
WORKLOAD = 'workload: {product: exchange-server, release: "2003"}\n'
FILES = {
    "third-party": "cluster: {service: lifekeeper}\n" + WORKLOAD,
    "own": "cluster: {service: mscs}\n" + WORKLOAD,
    "not-known": WORKLOAD,
    "unlisted": 'cluster: {service: mscs}\nhardware: {catalog_listing: none}\nnodes: [{os: {release: "windows-nt-4.0"}}]\n' + WORKLOAD,
}


@pytest.fixture(scope="module", params=["mail", "circle", *FILES])
def rehearsed(request, tmp_path_factory):
    """Return each rehearsal: third-party, first-party and unknown cluster service, unlisted hardware, and circular referrals."""
    if request.param == "mail":
        return rehearsal_setup.rehearse_evidence([MAIL], PolicyQuery(documents=("KB810986",), as_of=DAY, known=DAY))
    folder = tmp_path_factory.mktemp("file")
    file = folder / "d.yaml"
    if request.param == "circle":
        file.write_text(FILES["third-party"])
        return rehearsal_setup.rehearse_evidence([file], PolicyQuery(packs=tuple(circle(folder)), as_of=DAY, known=DAY), "alpha")
    file.write_text(FILES[request.param])
    return rehearsal_setup.rehearse_evidence([file], PolicyQuery(as_of=DAY, known=DAY), "microsoft")


@pytest.mark.sampled(one_in=3)
def test_the_arrows_are_exactly_the_possible_transitions(rehearsed):
    """Every transition has an arrow, from its stage or from a group whose stages all have it, and there are no other arrows."""
    shown = diagram(rehearsed.rehearsal)
    drawn = {
        (stage, way.target, number) for way in shown.ways for stage in stages_in_group(way.origin, shown.stages) for number in way.numbers
    }
    numbers = {(entry.party, entry.words, entry.clause, entry.kind): entry.number for entry in shown.entries}
    edges = {
        (edge.origin, edge.target, numbers[edge.party, edge.words, edge.clause, edge.kind])
        for edge in list_diagram_edges(rehearsed.rehearsal.exploration)
    }

    assert drawn == edges


@pytest.mark.sampled(one_in=3)
def test_stages_that_cannot_be_reached_are_left_out(rehearsed):
    """Every drawn stage is the first or has an incoming arrow, and appears once with a unique label."""
    shown = diagram(rehearsed.rehearsal)

    assert set(shown.stages) == {"open", *(way.target for way in shown.ways)}
    assert len(set(shown.stages)) == len(shown.stages)
    labels = {Diagram((), (), (), (), ()).label(stage) for stage in STAGES}
    assert len(labels) == len(STAGES) and len(END_STAGES) == len(END_ORDER)


@pytest.mark.sampled(one_in=3)
def test_each_number_has_one_legend_entry(rehearsed):
    """Numbers start at 1, each is explained once, and an arrow is marked as based on a clause if its event is."""
    shown = diagram(rehearsed.rehearsal)
    entries = {entry.number: entry for entry in shown.entries}

    assert list(entries) == list(range(1, len(shown.entries) + 1))
    assert all(way.by_clause == any(entries[number].clause for number in way.numbers) for way in shown.ways)


@pytest.mark.sampled(one_in=3)
def test_the_highlighted_path_leads_to_the_request(rehearsed):
    """Where removal can be requested, the marked arrows lead from the first stage to that one; elsewhere nothing is marked."""
    shown = diagram(rehearsed.rehearsal)
    marked = [(way.origin, way.target) for way in shown.ways if way.marked]

    if "removal requested" in shown.stages:
        assert shown.marked[0] == "open" and shown.marked[-1] == "removal requested" and len(marked) >= len(shown.marked) - 1
    else:
        assert shown.marked == () and marked == []


@pytest.mark.sampled(one_in=5)
def test_nothing_overlaps(rehearsed):
    """Boxes and numbers do not overlap, and everything is inside the diagram."""
    drawn = draw(diagram(rehearsed.rehearsal))
    boxes = [(box.x - drawn.half_wide, box.y - drawn.half_high, box.x + drawn.half_wide, box.y + drawn.half_high) for box in drawn.boxes]
    badges = [(arrow.x - 9, arrow.y - 9, arrow.x + 9, arrow.y + 9) for arrow in drawn.arrows]

    for first, other in combinations([*boxes, *badges], 2):
        assert first[2] <= other[0] or other[2] <= first[0] or first[3] <= other[1] or other[3] <= first[1], (first, other)
    for left, top, right, bottom in [*boxes, *badges]:
        assert left >= 0 and top >= 0 and right <= drawn.width and bottom <= drawn.height
    for frame in drawn.frames:
        assert frame.x >= 0 and frame.y >= 0 and frame.x + frame.width <= drawn.width and frame.y + frame.height <= drawn.height
    for box in drawn.boxes:
        assert all(len(line) <= 22 for line in box.lines) and len(box.lines) <= 2


CONDITIONS = ["case-open", "reasonable-basis", "not-reproduced-in-full-environment", "vendor-involved", "removal-not-done"]


@st.composite
def policies(draw):
    """Generate duties for arbitrary parties and actions, each under a reachable condition."""
    acts = draw(st.lists(st.sampled_from(sorted(ACTS)), min_size=1, max_size=3, unique=True))
    made = []
    for act in acts:
        party, when = draw(st.sampled_from(ACTS[act].parties)), draw(st.sampled_from(CONDITIONS))
        made.append(Duty(clause(f"x.{act}", "duty", party=party, modality="may", act=act, when=(when,)), TRUE))
    return tuple(made)


@settings(max_examples=30)
@given(policies())
def test_any_policy_has_a_valid_diagram(duties):
    """For any policy, the arrows match the possible transitions, boxes do not overlap, and all arrows are within the diagram."""
    made = rehearse(duties)
    shown = diagram(made)
    drawn = draw(shown)
    ways = {(stage, way.target) for way in shown.ways for stage in stages_in_group(way.origin, shown.stages)}

    assert ways == {(edge.origin, edge.target) for edge in list_diagram_edges(made.exploration)}
    assert len({(box.x, box.y) for box in drawn.boxes}) == len(shown.stages)
    for arrow in drawn.arrows:
        numbers = [float(number) for number in re.findall(r"-?\d+", arrow.path)]
        assert all(0 <= x <= drawn.width for x in numbers[::2]) and all(0 <= y <= drawn.height for y in numbers[1::2])


LINE = re.compile(
    r"""stateDiagram-v2
    |\ +%%\ [\w\s.,()/-]*
    |\ +direction\ TB
    |\ +state\ "[\w\s.,()/-]+"\ as\ \w+(\ \{)?
    |\ +\}
    |\ +(\[\*\]|\w+)\ -->\ (\[\*\]|\w+)(\ :\ [\w\s.,()/-]+)?
    |\ +classDef\ \w+\ [\w:#,-]+
    |\ +class\ \w+\ \w+""",
    re.VERBOSE,
)


def mermaid(rehearsed) -> list[str]:
    """The lines of the Mermaid report."""
    return reports.reporter("mermaid", 80, str).rehearsal(rehearsed).splitlines()


@pytest.mark.sampled(one_in=3)
def test_the_mermaid_form_is_a_state_diagram(rehearsed):
    """Each line is valid `stateDiagram-v2` syntax, braces match, and every referenced state is declared exactly once."""
    lines = mermaid(rehearsed)
    declared = [found[1] for line in lines if (found := re.search(r'^ +state ".*" as (\w+)', line))]
    used = {name for line in lines if (found := re.match(r" +(\S+) --> (\S+)", line)) for name in found.groups()} - {"[*]"}
    used |= {found[1] for line in lines if (found := re.match(r" +class (\w+) ", line))}

    assert [line for line in lines if not LINE.fullmatch(line)] == []
    assert sum(line.endswith("{") for line in lines) == sum(line.strip() == "}" for line in lines) == len(GROUPS)
    assert used <= set(declared) and len(declared) == len(set(declared))


@pytest.mark.sampled(one_in=5)
def test_the_mermaid_form_has_every_arrow(rehearsed):
    """The Mermaid output has all arrows of the diagram, plus one from the initial state and one to the final state per outcome."""
    shown = diagram(rehearsed.rehearsal)
    ends = sum(stage in END_STAGES for stage in shown.stages)

    assert sum(" --> " in line for line in mermaid(rehearsed)) == len(shown.ways) + 1 + ends


@pytest.mark.system("rehearses every course of a case")
def test_a_hostile_name_cannot_inject_mermaid_syntax(tmp_path):
    """The name of a deployment cannot end its line, begin a directive or close a label."""
    for name in (HOSTILE, "%%{init: {'securityLevel': 'loose'}}%%", "a\nstate b", '" as x {'):
        file = tmp_path / "d.yaml"
        file.write_text(f"deployment: {__import__('json').dumps(name)}\n{FILES['third-party']}")
        lines = mermaid(rehearsal_setup.rehearse_evidence([file], PolicyQuery(documents=("KB810986",), as_of=DAY, known=DAY), "microsoft"))
        assert [line for line in lines if not LINE.fullmatch(line)] == []
        assert not set(mermaid_text(name)) & set(";:#%{}\"'`<>")


@pytest.mark.system("starts slow processes")
def test_the_command_prints_the_mermaid_diagram(process):
    """`case rehearse --format mermaid` prints the report, identically each time."""
    first, second = (process("case", "rehearse", MAIL, "--document", "KB810986", "--format", "mermaid") for _ in range(2))

    assert first.stdout.startswith("stateDiagram-v2\n") and first.stdout == second.stdout and first.returncode == 0
