"""Reads deployment files (YAML or JSON).

Every field is optional. An omitted or `null` field is unknown, `none` means absent or no, and a list is complete unless it has
`partial: true`. Keys and values can be identifiers or common names. All problems in a file are reported together.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import chain

from supportable.errors import DeploymentFileError, ErrorDetail, Place, nearest
from supportable.evidence.names.own_names import Named, names_in_file
from supportable.evidence.names.typed_secrets import redact_typed
from supportable.evidence.names.written import PRODUCT_FIELDS, Unread, identifier_value, read_value, read_values
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.evidence.readers.written.deployment_facts import Line, WrittenFacts
from supportable.evidence.readers.written.deployment_keys import (
    MAIN_FIELD,
    NOTES,
    REMARKS,
    USUAL_AT_TOP,
    Rewritten,
    full_name,
    has_usual_keys,
    is_null,
)
from supportable.evidence.readers.written.deployment_recognition import recognises
from supportable.evidence.readers.written.deployment_shorthand import Shorthand, record_witness_server
from supportable.facts.asides import KeyNotes
from supportable.facts.fact import ABSENT, Interpretation, Listed, Observation, Source, Value
from supportable.facts.field_names import HYPERVISOR, HYPERVISOR_VERSION, PRODUCT, SERVICE, TOPOLOGY, VIRTUAL
from supportable.facts.fields import ASSUMED, FIELDS, LISTINGS, THIRD_PARTY, TOPIC_LIST, TOPICS, USES, Field, topic_called
from supportable.facts.patterns import lazy_pattern
from supportable.facts.vocabulary import per_catalogue
from supportable.files.yaml_nodes import Items, Node, Scalar, Table

_YEAR = lazy_pattern(r"(?:19|20)[0-9]{2}(?:[ -]?[Rr]2)?$")
_COUNT = lazy_pattern(r"[1-9][0-9]{0,2}")
_KIND_KEYS = ("type", "kind", "name", "protocol")
_SYSTEMS = ("nodes.os", "cluster.witness.os")
_FIELDS_HINT = "What has no key can go under `notes:`, which is not checked. All keys: `supportable facts --fields`"
_VALID_FILE = """A valid file:
  deployment: orders
  application: SQL Server 2022 Enterprise
  os: Windows Server 2022
  cluster: Windows Failover Clustering
  nodes: 2"""
_VALUES_LISTED = 12
"""A hint lists the values of a key only if there are no more than these."""
_TOPICS_HINT = "All topics: `supportable facts --topics`"
_NEAR_KEY = 0.75
_MISSPELT = 0.85
"""How similar a name must be to a topic's id to be taken for a typo."""


def read(evidence: Evidence) -> list[Observation | Listed | Interpretation]:
    """Return the observations of one deployment file; raise `DeploymentFileError` with all problems."""
    written, syntax_problems = _parsed(evidence)
    problems = list(syntax_problems)
    observations = list(_observe(written, problems, in_pack=False)) if written else []
    if problems:
        raise DeploymentFileError(problems)
    return [*observations, *infer_unstated(written, observations)] if written else []


def infer_unstated(written: Rewritten, found: Sequence[Observation | Listed | Interpretation]) -> list[Observation | Interpretation]:
    """Return what the observations of a whole file imply, if they name no cluster software and are not about hosts."""
    if any(type(entry) is Observation and entry.field in (SERVICE, "nodes.hypervisor_host") and entry.value for entry in found):
        return []
    # Imported lazily for fast startup: most files name their cluster software.
    from supportable.evidence.readers.written.deployment_inference import infer

    return list(infer(found, counts_nodes=isinstance(written.tree.get("nodes"), Scalar)))


def deployment_name(evidence: Evidence) -> str | None:
    """Return the name that a file gives its deployment, or `None`."""
    written, _ = _parsed(evidence)
    return name_in(written) if written else None


def name_in(written: Rewritten) -> str | None:
    """Return the value of `deployment:`, or `None`."""
    name = written.tree.get("deployment")
    return name.text if isinstance(name, Scalar) and not is_null(name) else None


def own_names(evidence: Evidence) -> tuple[Named, ...]:
    """Return the names of the machines, shares and the like in a file."""
    written, _ = _parsed(evidence)
    return written.names if written else ()


def key_notes(evidence: Evidence) -> KeyNotes:
    """Return what the answer is to say about the keys of a file. Its author may expect notes to count."""
    written, _ = _parsed(evidence)
    if written is None:
        return KeyNotes()
    # In the rewritten file, other keys are called `notes` too.
    tree, _ = _read_tree(evidence) if written.unread_keys else (written.tree, ())
    return KeyNotes(tuple(dict.fromkeys((*_remark_keys(tree), *written.unread_keys))), written.guesses)


def _remark_keys(node: Node | None) -> Iterator[str]:
    for item in node.items if isinstance(node, Items) else ():
        yield from _remark_keys(item)
    for key, child in node.pairs if isinstance(node, Table) else ():
        if key.text.casefold() not in REMARKS:
            yield from _remark_keys(child)
        elif not is_null(child):
            yield key.text


def aliases_in(evidence: Evidence) -> dict[str, str]:
    """Return the keys of a file that stand for others, each with the usual one."""
    written, _ = _parsed(evidence)
    return dict(written.aliases) if written else {}


@partial(per_catalogue, maxsize=1)
def _parsed(evidence: Evidence) -> tuple[Rewritten | None, tuple[ErrorDetail, ...]]:
    """Parse a file once for its name and its observations."""
    tree, problems = _read_tree(evidence)
    if isinstance(tree, Table):
        return with_usual_keys(tree), tuple(problems)
    if tree is None:
        return None, tuple(problems)
    return None, (*problems, ErrorDetail("a deployment file must be a mapping", tree.place, "start with `deployment: NAME`"))


def _read_tree(evidence: Evidence) -> tuple[Node | None, list[ErrorDetail]]:
    # Imported lazily for fast startup: this reader is offered every file, and most evidence is no YAML.
    from supportable.files.strict_yaml import read_marked

    return read_marked(evidence.data, evidence.name)


def with_usual_keys(tree: Table) -> Rewritten:
    """Return a parsed file without its passwords, and with the usual keys in place of their aliases."""
    cleaned = _cleaned_table(tree)
    names = tuple(names_in_file(cleaned))
    if has_usual_keys(cleaned):
        return Rewritten(cleaned, names=names)
    # Imported lazily for fast startup: most files have the usual keys.
    from supportable.evidence.readers.written.deployment_aliases import rewrite_aliases

    return rewrite_aliases(cleaned)._replace(names=names)


def observe(tree: Table, problems: list[ErrorDetail], *, in_pack: bool = False) -> Iterator[Observation | Listed | Interpretation]:
    """Yield the observations in a parsed deployment file, and append any problems to `problems`.

    For a rule's example, `in_pack` gives `none` the meaning that it has in the rule's conditions: absent, also for a yes/no field.
    An example has no aliases.
    """
    return _observe(Rewritten(_cleaned_table(tree)) if in_pack else with_usual_keys(tree), problems, in_pack=in_pack)


def _observe(written: Rewritten, problems: list[ErrorDetail], *, in_pack: bool) -> Iterator[Observation | Listed | Interpretation]:
    found = _File(problems, in_pack=in_pack).read(written.tree)
    problems += written.problems
    # The reading of a whole line says all that the reading of its value would.
    lines = {(reading.source[:2], reading.fields) for reading in written.readings}
    kept = (entry for entry in found if not (isinstance(entry, Interpretation) and (entry.source[:2], entry.fields) in lines))
    return chain(written.readings, kept)


def _cleaned_table(table: Table) -> Table:
    """Remove passwords from keys and values. Once a text is split into words, they can no longer be recognised."""
    return table._replace(pairs=[(key._replace(text=redact_typed(key.text)), _cleaned(node)) for key, node in table.pairs])


def _cleaned(node: Node) -> Node:
    if isinstance(node, Table):
        return _cleaned_table(node)
    if isinstance(node, Items):
        return node._replace(items=[_cleaned(item) for item in node.items])
    return node._replace(text=redact_typed(node.text))


class _File:
    """The state of reading one deployment file: its facts and problems so far."""

    def __init__(self, problems: list[ErrorDetail], *, in_pack: bool) -> None:
        self.problems = problems
        self.in_pack = in_pack
        self.facts = WrittenFacts(problems)
        self.shorthand = Shorthand()
        self.features: list[Scalar] = []
        """The names under `uses` whose meaning depends on the rest of the file."""
        self.witnesses: list[tuple[str, Line]] = []
        """Likewise for a witness that is named after its device."""
        self.designs: list[tuple[str, Line]] = []
        """Likewise for a kind of cluster that has no name of its own, such as `Always On`."""
        self.shows_valid_file = False

    def add_problem(self, message: str, place: Place, hint: str) -> None:
        self.problems.append(ErrorDetail(message, place, hint))

    def read(self, tree: Table) -> Iterator[Observation | Listed | Interpretation]:
        """Return all observations in the file."""
        for key, node in tree.pairs:
            if key.text == "deployment":
                if not is_null(node) and (not isinstance(node, Scalar) or not node.text):
                    self.add_problem("`deployment` must be a name", node.place, "write `deployment: NAME`")
                continue
            if key.text == ASSUMED:
                continue
            name = full_name("", key.text) if key.text != "uses" else None
            if key.text == "uses":
                self._topics(node)
            elif name and name in LISTINGS:
                self._listing(name, node)
            else:
                self._entry(key, node, "", None, beside=tree)
        self.shorthand.record(self.facts)
        if self.features or self.witnesses or self.designs or tree.get(ASSUMED):
            self._in_context(tree.get(ASSUMED))
        self._check_physical(tree)
        return self.facts.observations()

    def _check_physical(self, tree: Table) -> None:
        """Report the version of a hypervisor beside physical machines that run none themselves."""
        values = self.facts.values()
        is_physical = values.get(VIRTUAL) is False and values.keys().isdisjoint((HYPERVISOR, "nodes.hypervisor_host"))
        if is_physical and isinstance(values.get(HYPERVISOR_VERSION), str) and values.get(PRODUCT) != "hyper-v":
            version = f"hypervisor version {values[HYPERVISOR_VERSION]}"
            self.facts.add(Interpretation(version, "of physical machines", (), _source(tree.place, HYPERVISOR_VERSION)))

    def _in_context(self, assumed: Node | None) -> None:
        """Read what depends on the other facts of the file."""
        # Imported lazily for fast startup: most files need no phrases.
        from supportable.evidence.readers.written.deployment_features import record_assumed, record_design, record_feature

        for design, line in self.designs:
            if not record_design(design, line, self.facts):
                self.facts.add(Interpretation(" ".join(design.split()), "", (), line.source, field=line.key))
        for name in self.features:
            if not record_feature(name.text, Line(name.place, TOPIC_LIST), self.facts):
                self._unknown_topic(name)
        for device, line in self.witnesses:
            if not record_feature(f"{device} witness", line, self.facts) and not record_witness_server(device, line, self.facts):
                self.facts.add(Interpretation(device, "", (), line.source, field=line.key))
        if assumed is not None and not is_null(assumed):
            record_assumed(assumed, self.facts)

    def _topics(self, node: Node) -> None:
        """Read `uses`: a list of topics, some of them with a value, or a mapping of topics to their values."""
        for item in node.items if isinstance(node, Items) else [node]:
            if isinstance(item, Items):
                self.add_problem("`uses` must be a list of topics", item.place, "write `uses: [TOPIC, {TOPIC: VALUE}]`")
            elif isinstance(item, Table):
                for key, value in item.pairs:
                    self._topic(key, value)
            elif not is_null(item) and item.text not in ("", "none"):
                self._topic(item, None)

    def _topic(self, key: Scalar, value: Node | None) -> None:
        name = topic_called(key.text) or _feature_called(key.text)
        if name is None and value is None and not self.in_pack:
            self.features.append(key)
        elif name is None:
            self._unknown_topic(key)
        elif value is None and FIELDS[name].kind != "boolean":
            self.add_problem(f"the topic `{key.text}` needs a value", key.place, f"write `{{{key.text}: VALUE}}` ({TOPICS[name].meaning})")
        else:
            self._field(FIELDS[name], value or Scalar("true", key.place), None, key)

    def _unknown_topic(self, key: Scalar) -> None:
        """Report a misspelt topic. Any other name is listed as not recognised, because no list of features is complete."""
        from supportable.evidence.phrases.features import has_phrase

        near = nearest(key.text.lower(), [topic.removeprefix(USES) for topic in TOPICS], _MISSPELT)
        if self.in_pack or (near is not None and not has_phrase(key.text)):
            hint = f"did you mean `{near}`? {_TOPICS_HINT}" if near else _TOPICS_HINT
            self.add_problem(f"unknown topic `{key.text}`", key.place, hint)
        else:
            self.facts.add(Interpretation(key.text, near or "", (), _source(key.place, TOPIC_LIST), field=TOPIC_LIST))

    def _entry(self, key: Scalar, node: Node, prefix: str, item: str | None, *, beside: Node) -> None:
        """Read one key of a group. `beside` is the mapping that contains it."""
        if key.text.casefold() in NOTES or self.shorthand.takes(prefix, key, node, item):
            return
        name: str | None = prefix + key.text
        field = FIELDS.get(name or "")
        if field is None:
            name = full_name(prefix, key.text)
            field = FIELDS.get(name or "")
        if name is None and key.text == "uses":
            self._topics(node)
        elif name is None and isinstance(node, Scalar) and topic_called(key.text):
            self._topic(key, node)
        elif name is None:
            self._unknown(key, node, prefix)
        elif field is not None and item is None and field.listing not in (None, "nodes") and name == prefix + key.text:
            hint = f"write it under an item: `{field.listing}:` and `- {{{name.partition('.')[2]}: ...}}`"
            self.add_problem(f"`{name}` must be set on an item of `{field.listing}`", key.place, hint)
        elif field is not None and _names_a_maker(field, prefix + key.text, node):
            hint = "write the maker with its product, as in `platform: VMware vSphere 8`, or move it under `notes:`, which is not checked"
            self.add_problem(f"`{key.text}` is not a key here", key.place, hint)
        elif field is not None:
            self._field(field, node, item, beside)
        elif not is_null(node):
            self._group(name, node, item)

    def _unknown(self, key: Scalar, node: Node, prefix: str) -> None:
        """Report an unknown key as an error. A known key in the wrong group gives no fact and is mentioned in the answer instead."""
        from supportable.evidence.names.keys import misplaced

        full, right = prefix + key.text, misplaced(prefix, key.text)
        if full.casefold() in ("waiver", "waivers"):
            hint = "move `waivers:` to a file of its own, and check both: `supportable check FILE waivers.yaml`"
            self.add_problem("a deployment file cannot have waivers", key.place, hint)
        elif right is None:
            near = [known[len(prefix) :].partition(".")[0] for known in FIELDS if known.startswith(prefix)]
            candidates = sorted({*near, *(() if prefix else (*LISTINGS, *USUAL_AT_TOP, "deployment", "uses"))})
            hint = _nearest_field(key.text, candidates, prefix)
            # Plain values have no lines, and their sender writes no file.
            if key.place.line and not self.shows_valid_file and not self.in_pack:
                hint, self.shows_valid_file = f"{hint}. {_VALID_FILE}", True
            self.add_problem(f"unknown field `{full}`", key.place, hint)
        elif not is_null(node):
            self.facts.add(
                Interpretation(words=full, text=f"unknown key; did you mean {right}", fields=(), source=_source(key.place, full))
            )

    def _field(self, field: Field, node: Node, item: str | None, beside: Node) -> None:
        name = field.name
        if is_null(node):
            return
        texts = _texts(node) if field.or_else or name == "workload.file_system" else None
        if isinstance(node, Items) and texts:
            self._names(texts, Line(node.place, name), item, {}, f"`{', '.join(texts)}` is not a value of `{name}`")
            return
        if isinstance(node, Table) and field.kind == "name":
            self._described(field, node, item)
            return
        if not isinstance(node, Scalar):
            self.add_problem(f"`{name}` takes a single value", node.place, field.meaning)
            return
        known: dict[str, Value] = {}
        if (name == "workload.release" and node.text[:1].isdigit()) or (name == "workload.version" and _YEAR.match(node.text)):
            # `2019` is a release of Exchange and of SQL Server, and people call it a version. `16` needs its product too.
            known = _product_beside(beside)
            name = "workload.release" if known else name
        line = Line(node.place, name)
        if name == "workload.edition" and _is_of_another_product(node.text, beside):
            self.facts.add(Interpretation(node.text, "", (), line.source, field=name))
            return
        try:
            if known and known != {"workload.product": "exchange-server"}:
                raise ValueError(f"`{node.text}` is not a value of `{name}`")
            value = FIELDS[name].parse(node.text) if self.in_pack and node.text == "none" else identifier_value(node.text, name)
            self.facts.record(name, item, value, line)
        except ValueError as error:
            self._names([node.text], line, item, known, str(error))

    def _described(self, field: Field, table: Table, item: str | None) -> None:
        """Read a mapping where one name is expected: `storage: {type: iSCSI, file system: XFS}`."""
        for key, node in table.pairs:
            if key.text.casefold() in _KIND_KEYS:
                self._field(field, node, item, table)
            elif key.text.casefold() == "version":
                self._version_of(field, key, node, item)
            else:
                self._entry(key, node, field.name.partition(".")[0] + ".", item, beside=table)

    def _version_of(self, field: Field, key: Scalar, node: Node, item: str | None) -> None:
        version = FIELDS.get(f"{field.name}_version") or FIELDS.get(f"{field.name.rpartition('.')[0]}.version")
        if version is not None and (version.name.startswith(field.name) or field.name in MAIN_FIELD.values()):
            self._field(version, node, item, node)
        else:
            self.add_problem(f"`{field.name}` has no version", key.place, _FIELDS_HINT)

    def _names(self, texts: list[str], line: Line, item: str | None, known: dict[str, Value], error: str) -> None:
        """Read values that are no identifiers, and report `error` if they cannot be meant."""
        # Imported lazily for fast startup: a file of identifiers needs no names.
        from supportable.evidence.readers.written.deployment_components import record_products
        from supportable.evidence.readers.written.deployment_text import is_mistake, record_value

        field = FIELDS[line.key]
        rest = [left for text in texts if (left := record_products(text, field.name, line, self.facts)) is not None]
        if not rest:
            return
        text = ", ".join(rest)
        value = read_value(text, field.name, known) if len(rest) == 1 else read_values(rest, field.name)
        if is_mistake(value, text, field.name):
            self.add_problem(error, line.place, _nearest(text, field.values, _values_hint(field)))
        elif field.name == "cluster.witness.kind" and not value.facts and value.unread == (Unread(text),):
            if not self.shorthand.takes_witness(Scalar(text, line.place), self.facts):
                self.witnesses.append((text, line))
        elif field.name in (SERVICE, TOPOLOGY) and not value.facts and value.unread == (Unread(text),):
            self.designs.append((text, line))
        else:
            record_value(value, text, line, item=item, facts=self.facts)

    def _group(self, name: str, node: Node, item: str | None) -> None:
        if isinstance(node, Scalar) and node.text == "none":
            for field in FIELDS:
                if field.startswith(name + "."):
                    self.facts.record(field, item, ABSENT, Line(node.place, name))
        elif isinstance(node, Scalar) and name in MAIN_FIELD and node.text.strip():
            self._field(FIELDS[MAIN_FIELD[name]], node, item, node)
        elif isinstance(node, Table):
            for key, child in _joined_release(name, node):
                self._entry(key, child, name + ".", item, beside=node)
        else:
            self.add_problem(f"`{name}` must be a group of fields", node.place, f"write its fields under it, or `{name}: none`")

    def _listing(self, listing: str, node: Node) -> None:
        if is_null(node):
            return
        complete = True
        items = node
        if isinstance(node, Table):
            partial, inner = node.get("partial"), node.get("items")
            unknown = [key for key, _ in node.pairs if key.text not in ("partial", "items")]
            if unknown or not isinstance(inner, Items) or not isinstance(partial, Scalar) or partial.text not in ("true", "false"):
                where = (unknown[0] if unknown else node).place
                self.add_problem(
                    f"`{listing}` must be a list, or `partial: true` with `items:`",
                    where,
                    f"write `{listing}:` with one `- name: ...` per item",
                )
                return
            complete, items = partial.text == "false", inner
        if isinstance(items, Scalar) and items.text in ("none", "[]"):
            self.facts.add(Listed(listing, (), _source(items.place, listing)))
            return
        if listing == THIRD_PARTY:
            from supportable.evidence.readers.written.deployment_components import record_components

            every = record_components(items.items if isinstance(items, Items) else [items], self.facts)
            if complete:
                self.facts.add(Listed(listing, every, _source(items.place, listing)))
            return
        if listing == "nodes" and isinstance(items, Scalar) and _COUNT.fullmatch(items.text):
            items = Items([Table([], items.place) for _ in range(int(items.text))], items.place)
        if not isinstance(items, Items):
            short_form = "`nodes: 2`" if listing == "nodes" else f"`{listing}: none`"
            hint = f"write `{listing}:` with one `- name: ...` per item, or {short_form}"
            self.add_problem(f"`{listing}` must be a list", node.place, hint)
            return
        names: dict[str, Place] = {}
        for number, entry in enumerate(items.items, 1):
            self._item(listing, number, entry, names)
        if complete:
            every = tuple(_name(listing, number, entry) for number, entry in enumerate(items.items, 1))
            self.facts.add(Listed(listing, every, _source(items.place, listing)))

    def _item(self, listing: str, number: int, entry: Node, names: dict[str, Place]) -> None:
        if not isinstance(entry, Table) and not (isinstance(entry, Scalar) and entry.text.strip() and listing == "nodes"):
            self.add_problem(f"an item of `{listing}` must be a group of fields", entry.place, "write `- name: ...`")
            return
        name = _name(listing, number, entry)
        if name.casefold() in names:
            self.add_problem(
                f"`{name}` appears twice in `{listing}`", entry.place, f"it first appears on line {names[name.casefold()].line}"
            )
        names.setdefault(name.casefold(), entry.place)
        # Record the item even if it has no fields.
        self.facts.add(Observation(field=listing, value=name, source=_source(entry.place, listing), item=name))
        for key, child in entry.pairs if isinstance(entry, Table) else ():
            if key.text == "name":
                if not is_null(child) and (not isinstance(child, Scalar) or not child.text):
                    self.add_problem("`name` must be a non-empty string", child.place, "write `name: ...`")
            else:
                self._entry(key, child, listing + ".", name, beside=entry)


def _feature_called(text: str) -> str | None:
    from supportable.evidence.names.keys import feature_called

    return feature_called(text)


def _product_beside(table: Node) -> dict[str, Value]:
    """Return the product that the same mapping names."""
    for key, node in table.pairs if isinstance(table, Table) else ():
        if isinstance(node, Scalar) and full_name("workload.", key.text) == "workload.product":
            if node.text in FIELDS["workload.product"].values:
                return {"workload.product": node.text}
            from supportable.evidence.names import understand

            product = understand(node.text, field="workload.product").fields.get("workload.product")
            return {"workload.product": product} if isinstance(product, str) else {}
    return {}


def _is_of_another_product(edition: str, beside: Node) -> bool:
    """Return whether the only known meaning of an edition belongs to another product than the one stated beside it."""
    implied = read_value(edition, "workload.edition").implied.get("workload.product")
    return implied is not None and _product_beside(beside).get("workload.product", implied) != implied


def _joined_release(group: str, table: Table) -> Iterator[tuple[Scalar, Node]]:
    """Yield a group's entries, joining an operating system's name and release into one text: `{name: RHEL, release: 9.4}`."""
    if group not in _SYSTEMS or all(f"{group}.{key.text}" in FIELDS for key, _ in table.pairs):
        yield from table.pairs
        return
    names = [(key, node) for key, node in table.pairs if key.text != "release" and full_name(f"{group}.", key.text) == f"{group}.release"]
    release = table.get("release")
    parts = [node for _, node in names] + ([release] if release is not None else [])
    if not names or not all(isinstance(part, Scalar) for part in parts):
        yield from table.pairs
        return
    text = " ".join(part.text for part in parts if isinstance(part, Scalar))
    yield names[0][0]._replace(text="release"), Scalar(text, parts[0].place)
    yield from ((key, node) for key, node in table.pairs if node not in parts)


def _name(listing: str, number: int, entry: Node) -> str:
    given = entry if isinstance(entry, Scalar) else entry.get("name") if isinstance(entry, Table) else None
    return given.text if isinstance(given, Scalar) and given.text and not is_null(given) else f"{listing.removesuffix('s')} {number}"


def _texts(node: Node) -> list[str] | None:
    """Return the texts of a list that holds nothing else."""
    items = node.items if isinstance(node, Items) else []
    texts = [item.text for item in items if isinstance(item, Scalar)]
    return texts if len(texts) == len(items) else None


def _names_a_maker(field: Field, key: str, node: Node) -> bool:
    """Return whether `vendor`, which is a key of a contract, stands elsewhere and has a company's name."""
    if field.name != "contracts.party" or key.startswith("contracts.") or not isinstance(node, Scalar) or is_null(node):
        return False
    from supportable.evidence.names.written import read_value

    return not read_value(node.text, field.name).facts


def _values_hint(field: Field) -> str:
    """Return what a key takes, including the values of the fields that it may also stand for."""
    if len(field.values) > _VALUES_LISTED and field.name in PRODUCT_FIELDS:
        return f"Write the name that its vendor uses. All values of `{field.name}`: `supportable facts --fields`"
    named = [FIELDS[name] for name in field.or_else if FIELDS[name].values and name not in PRODUCT_FIELDS]
    lists = [f"values of `{option.name}`: {', '.join(option.values) or option.kind}" for option in (field, *named)]
    return "; ".join(lists)


def _nearest(text: str, candidates: tuple[str, ...], otherwise: str) -> str:
    near = nearest(text, candidates)
    return f"did you mean `{near}`? {otherwise}" if near else otherwise


def _nearest_field(key: str, candidates: list[str], prefix: str) -> str:
    """Return the hint for an unknown key: the closest field name, or else the closest alias."""
    from supportable.evidence.names.aliases import closest_alias
    from supportable.evidence.names.keys import closest_field

    near = nearest(key.casefold(), candidates, _NEAR_KEY)
    meant = prefix + near if near else closest_field(prefix, key) or closest_alias(key)
    return f"did you mean `{meant}`? {_FIELDS_HINT}" if meant else _FIELDS_HINT


def _source(place: Place, name: str) -> Source:
    return Source(place.file, place.line, name)


READER = Reader(name="deployment-file", reads="deployment file (YAML or JSON)", recognises=recognises, read=read)
