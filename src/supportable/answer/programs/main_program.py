"""Makes programs of the names in a deployment that gave no fact, so that they get their end dates.

No pack has rules on `application: Tomcat 8.5` or `os: FortiOS 7.2`, so each is only an *unread phrase*. If the catalogue knows its
name, it becomes a program, and the answer no longer lists it as not recognised.
"""

from supportable.answer.problems.what_if import suppose_values
from supportable.facts.builds import VERSION
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, ParsedPhrase
from supportable.facts.field_names import CLUSTER_SOFTWARE, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import TOPIC_PREFIX
from supportable.facts.programs import Presence, Program
from supportable.names import name_of
from supportable.names.written import OTHER
from supportable.policy.tables.release_dates import dated_releases
from supportable.products.applications import read_application
from supportable.products.catalogue import Kind, find_hidden_release, find_listed_program, find_role, is_appliance
from supportable.products.ends import has_shipped_date
from supportable.products.undated import Undated, classify_undated
from supportable.program_dates.own_lists import is_listed_product


def with_named_programs(deployment: Deployment) -> Deployment:
    """Return the deployment with a program for each unread application or operating system that the catalogue knows.

    An installer's name gives way to that of its release.
    """
    if any(program.presence is Presence.INSTALLED for program in deployment.programs):
        # Imported lazily for fast startup: most input has no such list.
        from supportable.products.installer_names import with_whole_name

        deployment = deployment.with_programs(map(with_whole_name, deployment.programs))
    for phrase in deployment.parsed_phrases:
        is_unknown_application = phrase.field == WORKLOAD_PRODUCT and phrase.is_unread and not phrase.disputed
        is_role = phrase.values == ((WORKLOAD_PRODUCT, OTHER),)  # `IIS` is read as "some other application".
        if phrase.field == OS_RELEASE and phrase.is_unread:
            deployment = _take_appliance(deployment, phrase) or deployment
        elif is_unknown_application or is_role:
            deployment = _take_application(deployment, phrase) or deployment
    if is_listed_product(deployment.values.get(WORKLOAD_PRODUCT)):
        return _take_own_product(deployment) or deployment
    return deployment


def _take_appliance(deployment: Deployment, phrase: ParsedPhrase) -> Deployment | None:
    """Turn a phrase into a program; `None` unless it names an appliance, and no node has an operating system."""
    if not is_appliance(phrase.typed) or any(isinstance(node.values.get(OS_RELEASE), str) for node in deployment.nodes):
        return None
    deployment = _replace_phrases(deployment, [phrase], Program(phrase.typed, phrase.source))
    # An appliance has no operating system, application or cluster software beside its own.
    unstated = [field for field in (WORKLOAD_PRODUCT, CLUSTER_SOFTWARE) if field not in deployment.facts]
    return suppose_values(deployment, dict.fromkeys((OS_RELEASE, *unstated), ABSENT), source=phrase.source)


def _take_application(deployment: Deployment, phrase: ParsedPhrase) -> Deployment | None:
    """Turn a phrase into a program; `None` unless it names a known application without rules, or one that is marked as in-house."""
    # Under a key that names no field, the phrase includes the key: `role: RDS`.
    program = Program(phrase.typed.rpartition(": ")[2] if phrase.values else phrase.typed, phrase.source)
    has_main = deployment.values.get(WORKLOAD_PRODUCT, OTHER) != OTHER
    version_phrases = []
    if not has_main:
        # A version under a key of its own is then this program's.
        version_phrases = _list_unread(deployment, WORKLOAD_RELEASE)
        version = deployment.values.get(VERSION) or " ".join(other.typed for other in version_phrases)
        program = program._replace(version=str(version))

    release = find_listed_program(program)
    is_dated = release is not None and not release.product.has_rules
    # In a question, a role or a second application may run on another machine.
    may_be_elsewhere = deployment.from_question and (has_main or find_role(program.name))
    if not is_dated and (may_be_elsewhere or classify_undated(program.full_name) is Undated.UNKNOWN):
        return None

    deployment = _replace_phrases(deployment, [phrase, *version_phrases], program)
    if has_main or _list_unread(deployment, WORKLOAD_PRODUCT):
        return deployment
    # Each name is now a program, so the system has no application with rules.
    return suppose_values(deployment.without((WORKLOAD_RELEASE, VERSION)), {WORKLOAD_PRODUCT: OTHER}, source=phrase.source)


def _take_own_product(deployment: Deployment) -> Deployment | None:
    """Turn a main application from a user's list of dates into a program; `None` if that list is to judge it."""
    field = WORKLOAD_RELEASE if WORKLOAD_RELEASE in deployment.values else WORKLOAD_PRODUCT
    phrase = ParsedPhrase(name_of(field, deployment.values[field]), meaning="", values=(), source=deployment.find_source(field))
    other_phrases = [other for other in deployment.parsed_phrases if {WORKLOAD_PRODUCT, WORKLOAD_RELEASE}.isdisjoint(dict(other.values))]
    without_product = deployment.without((WORKLOAD_PRODUCT, WORKLOAD_RELEASE)).with_phrases(other_phrases)
    if field == WORKLOAD_RELEASE:
        return _take_appliance(without_product, phrase)
    # The list lacks this release: it has Tomcat 9, and this is Tomcat 7. Unless we have a date, the answer says to add it there.
    with_program = _take_application(without_product, phrase)
    release = find_listed_program(with_program.programs[-1]) if with_program else None
    return with_program if release and has_shipped_date(release) else None


def _list_unread(deployment: Deployment, field: str) -> list[ParsedPhrase]:
    return [phrase for phrase in deployment.parsed_phrases if phrase.field == field and phrase.is_unread]


def _replace_phrases(deployment: Deployment, phrases: list[ParsedPhrase], program: Program) -> Deployment:
    remaining = [phrase for phrase in deployment.parsed_phrases if phrase not in phrases]
    return deployment.with_phrases(remaining).with_programs([*deployment.programs, program])


def add_hidden_releases(deployment: Deployment) -> Deployment:
    """Keep the vendor's end of an application whose name a user's pack of rules has taken. The built-in release becomes a program."""
    main = Program(deployment.name, deployment.find_source(WORKLOAD_RELEASE))
    releases = {program: read_application(program.full_name).get(WORKLOAD_RELEASE) for program in deployment.programs}
    programs = list(deployment.programs)
    for program, release in [(main, deployment.values.get(WORKLOAD_RELEASE)), *releases.items()]:
        hidden = find_hidden_release(release)
        # A user's own dates outrank ours.
        if hidden and all(entry.value != release for entry in dated_releases()):
            programs.append(program._replace(name=hidden, version=""))
    return deployment.with_programs(list(dict.fromkeys(programs)))


def with_features_of_roles(cluster: Deployment) -> Deployment:
    """Return a cluster that also uses those roles of its operating system that rules are about, such as `DFS Replication`."""
    for program in cluster.list_running_programs():
        role = find_role(program.name)
        if role and Kind.ROLE in role.kinds:
            # Imported lazily for fast startup: few clusters have a role.
            from supportable.evidence.phrases.features import read_words

            stated = read_words(program.name, cluster.values).stated
            topics = {field: value for field, value in stated.items() if field.startswith(TOPIC_PREFIX) and field not in cluster.facts}
            cluster = suppose_values(cluster, topics, source=program.source)
    return cluster
