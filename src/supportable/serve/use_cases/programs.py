"""Carries out a request to add, change or remove a program of a saved system, or to make one its main application.

A form is about one program, which it names by its `number` in the list of one `reading`. The API sends the whole list.
"""

from supportable.answer.programs.main_instance import list_instances
from supportable.errors import unknown_word
from supportable.facts.deployment import Deployment
from supportable.facts.fact import USER_INPUT, Source
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.facts.programs import NAME_MAX, Presence, Program
from supportable.products.applications import PROGRAM_FIELDS
from supportable.products.lists import split_list
from supportable.products.main_application import can_be_main, is_main, make_main
from supportable.serve.refusals import Refusal
from supportable.serve.sources.combining import with_deployment
from supportable.serve.sources.program_changes import identify_program, list_missing
from supportable.serve.sources.program_edits import set_programs
from supportable.serve.storage.knowledge import StoredEvidence
from supportable.serve.storage.readings import SavedDeployment
from supportable.serve.use_cases import deployments
from supportable.serve.web.calls import Call
from supportable.serve.web.inputs import Input

_NAME = Input("program", "Name and release", maximum=NAME_MAX, is_redacted=True)
_PRESENCE = Input("presence", "Presence", choices={presence.value: presence.words for presence in Presence}, default=Presence.RUNNING.value)
_NODE = Input("node", "Node")
_NUMBER = Input("number", "Program", "number", default=0)
_READING = Input("reading", "Reading", "number", required=True)
_SAVE, _REMOVE, _MAKE_MAIN = "save", "remove", "make-main"
_ACTION = Input("action", "Action", choices={action: action for action in (_SAVE, _REMOVE, _MAKE_MAIN)}, default=_SAVE)
FORM = (_NAME, _PRESENCE, _NODE, _NUMBER, _READING, _ACTION)


def list_fields(deployment: Deployment, program: Program | None = None) -> list[Input]:
    """Return the fields of the form that changes a program, or without one adds a program."""
    node = program.node if program else ""
    fields = [_NAME._replace(required=True, help="Such as PostgreSQL 16. Separate several with commas."), _PRESENCE]
    if program:
        fields = [_NAME._replace(required=True, default=program.full_name), _PRESENCE._replace(default=program.presence.value)]
    if node or len(deployment.nodes) > 1:
        names = filter(None, (*(member.name for member in deployment.nodes), node))
        fields.append(_NODE._replace(choices={"": "all nodes", **{name: name for name in names}}, default=node))
    return fields


def edit(call: Call) -> SavedDeployment:
    """Save what the form of one program asks for, as one step."""
    stored = deployments.load_for_change(call)
    deployment = stored.known.reading.deployment
    chosen = dict(enumerate(deployment.programs, 1)).get(call["number"])
    is_addition = call["action"] == _SAVE and not call["number"]
    if chosen is None and not is_addition:
        raise Refusal(422, "the deployment has no such program", "choose one under Facts")

    outgoing = [chosen] if chosen else []
    others = list_missing(deployment.programs, among=outgoing)
    if chosen and call["action"] == _MAKE_MAIN:
        # The form has the program's name too, which may have been changed.
        edited = _read_form(call, deployment, chosen) if call["program"] else outgoing
        known = set_programs(stored.known, [*others, *edited])
        saved = next(program for program in known.reading.deployment.programs if identify_program(program) == identify_program(edited[0]))
        known = _make_main(call, stored._replace(known=known), saved)
    elif call["action"] == _REMOVE:
        known = set_programs(stored.known, others)
        remaining = list_missing(list_instances(deployment), among=outgoing)
        if len(remaining) == 1:
            # With one instance left, the release of the application is no longer open.
            known = _make_main(call, stored._replace(known=known), remaining[0])
    else:
        typed_programs = _read_form(call, deployment, chosen)
        known = set_programs(stored.known, [*others, *typed_programs])
        lacks_application = WORKLOAD_PRODUCT not in deployment.facts and WORKLOAD_PRODUCT not in known.marked_unknown
        if is_addition and lacks_application and can_be_main(typed_programs[0], deployment):
            # The only application of a system is its main one, as in a file.
            known = _make_main(call, stored._replace(known=known), typed_programs[0])
    return deployments.save_changed(call, stored, stored._replace(known=known), how="corrected")


def _read_form(call: Call, deployment: Deployment, changed: Program | None) -> list[Program]:
    """Return the programs that the form names. `changed` is the one that it was opened for."""
    if not any(map(str.isalnum, call["program"])):
        raise Refusal(422, "the program has no name", "write its name and release, such as `PostgreSQL 16`")
    nodes = [node.name for node in deployment.nodes]
    if call["node"] not in ("", *nodes, changed.node if changed else ""):
        raise unknown_word(call["node"], nodes, "node of this deployment")
    template = Program("", Source(USER_INPUT), Presence(call["presence"]), node=call["node"])
    if changed and call["program"] == changed.full_name:
        # A stored name may have a comma in it, and that of a package needs its version apart.
        return [template._replace(name=changed.name, version=changed.version)]
    programs = [template._replace(name=name) for name in split_list(call["program"])]
    for program in programs:
        if is_main(program, deployment):
            raise Refusal(422, f"`{program.name}` is already the main application", "name a program that is there beside it")
    return programs


def _make_main(call: Call, stored: SavedDeployment, program: Program) -> StoredEvidence:
    known = stored.known
    if not can_be_main(program, known.reading.deployment):
        hint = "that is a release with rules here, such as `PostgreSQL 16`, which runs on all nodes"
        raise Refusal(422, f"`{program.full_name}` cannot be the main application", hint)
    changed = make_main(known.reading.deployment, program)
    unknown = tuple(field for field in known.marked_unknown if field not in PROGRAM_FIELDS)
    known = with_deployment(known, changed)._replace(chosen_main=program, marked_unknown=unknown)
    # A live source may name the former application without what people have corrected about it.
    combined = deployments.with_live_sources(call, stored._replace(known=known)).known
    return set_programs(combined, list_missing(changed.programs, among=[program]))
