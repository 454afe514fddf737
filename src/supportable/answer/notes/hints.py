"""Explains how to find a missing fact on the deployment's platform.

A hint is what follows "To find out:" in an answer, such as "Run `cat /etc/os-release`". A reader is the code that parses the output
of such a command; `read_by` names those that have had their input already.
"""

from collections.abc import Collection

from supportable.answer.coverage.other_systems import find_system_without_release
from supportable.answer.parts import OpenQuestion
from supportable.evidence.command_hints import reader_of_hint
from supportable.facts.collection_methods import ASK, CollectionMethod, describe_methods
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Unknown
from supportable.facts.field_names import NODE_FIELD_OF, NODES, OS_RELEASE
from supportable.facts.fields import FIELDS, collect_hint
from supportable.facts.scopes import truth_for
from supportable.facts.truth import FALSE
from supportable.facts.vocabulary import table
from supportable.formatting.words import capitalised

_NOT_IN_OUTPUT = CollectionMethod("the output you provided does not show it: add it to a deployment file")


def how_to_find(field: str, known: Deployment, *, read_by: Collection[str] = ()) -> str:
    """Return the hint for a field, omitting commands for other platforms and commands whose output was already `read_by` a reader.

    If sources disagree, no command helps, so the hint lists what each source says.
    """
    return capitalised(describe_methods(_list_methods(field, known, read_by)))


def open_question(text: str, fields: tuple[str, ...], known: Deployment, *, read_by: Collection[str] = ()) -> OpenQuestion:
    """Return a question with the hint for each field that its reply sets."""
    is_disputed = _find_dispute(fields[0], known) is not None
    if fields == (OS_RELEASE,) and not is_disputed:
        os_entry = find_system_without_release(known)
        if os_entry:
            text = f"Which release of {os_entry.name} is installed?"
            return OpenQuestion(text, fields, capitalised(os_entry.collect), bool(os_entry.collect))
    if is_disputed:
        reply_fields = [fields[0]]
    else:
        # What holds for the whole cluster comes before what is checked on each node.
        reply_fields = sorted(_fields_of_reply(fields), key=lambda field: field.startswith(NODES))
    methods_by_field = [_list_methods(field, known, read_by) for field in reply_fields]
    hint = capitalised("; ".join(dict.fromkeys(map(describe_methods, methods_by_field))))
    has_method = any(method.how != ASK for methods in methods_by_field for method in methods)
    return OpenQuestion(text, fields, hint, has_method, is_disputed=is_disputed)


def _fields_of_reply(fields: tuple[str, ...]) -> tuple[str, ...]:
    """Return the fields that one reply sets: only the first or, if that is a yes-or-no field, all yes-or-no fields."""
    in_catalogue = [field for field in fields if field in FIELDS]
    booleans = tuple(field for field in in_catalogue if FIELDS[field].kind == "boolean")
    return booleans if fields[0] in booleans else fields[:1]


def _find_dispute(field: str, known: Deployment) -> Unknown | None:
    facts = (known.fact(field), *(node.fact(NODE_FIELD_OF.get(field, field)) for node in known.nodes))
    for fact in facts:
        if isinstance(fact, Unknown) and fact.disputed:
            return fact
    return None


def _list_methods(field: str, known: Deployment, read_by: Collection[str]) -> list[CollectionMethod]:
    dispute = _find_dispute(field, known)
    if dispute is not None:
        return [CollectionMethod(f"{dispute.reason}. If these are separate systems, check them separately")]
    listed_methods = next((methods for name, methods in table("collect") if name == field), None)
    methods = listed_methods or (CollectionMethod(collect_hint(field)),)
    # A node whose system is unknown would keep the commands of every system.
    nodes = [values for values in known.node_views() if OS_RELEASE in values]
    platforms = nodes or [known.values]
    is_any_possible = False
    untried = []
    for method in methods:
        if all(truth_for(method.when, values) is FALSE for values in platforms):
            continue
        is_any_possible = True
        reader = method.read_by or reader_of_hint(method.how)
        if reader not in read_by:
            untried.append(method)
    return [_NOT_IN_OUTPUT] if is_any_possible and not untried else untried
