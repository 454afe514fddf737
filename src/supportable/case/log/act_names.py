"""Finds the action that a user means in `supportable case act CASE PARTY ACTION`, and checks that the party can take it.

An action is built in (`ACTS`), or is named by a duty: a rule of the vendor's policy on what a party must, may or must not do.
The provider is the vendor whose support handles the case, and the component is the third-party product that the entry is about.

>>> act_named("Remove", PROVIDER, (), CLUSTER_SERVICE)
'request-removal'
"""

from collections.abc import Iterable, Sequence

from supportable.case.duties.actions import ACT_BY_DEMAND, ACTS, PROVIDER, act_for, act_words, applies_to, refers_to_vendor, word_for
from supportable.case.duties.rules import Duty
from supportable.errors import UsageError, require_choice, unknown_word
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.policy.engine.clauses import PARTIES


def acts_of(party: str, duties: Iterable[Duty], component: Component = CLUSTER_SERVICE) -> tuple[str, ...]:
    """Return the actions that can be recorded for a party and component: the built-in ones and those named by its duties."""
    from_duties = [duty.clause.act for duty in duties if duty.clause.party == party]
    built_in = [name for name, act in ACTS.items() if party in act.parties and applies_to(name, component)]
    return tuple(dict.fromkeys([*built_in, *from_duties]))


def act_named(typed: str, party: str, duties: Sequence[Duty], component: Component) -> str:
    """Resolve a typed action, including the words for demands and the aliases of duties. Unknown text is returned unchanged."""
    party_clauses = [duty.clause for duty in duties if duty.clause.party == party]
    aliases = {alias: clause.act for clause in party_clauses for alias in clause.act_aliases}
    known_names = (*acts_of(party, duties, component), *aliases, "refer-to-vendor", "remove-component")
    name = normalise_name(typed, known_names)
    # Short words for demands, such as `remove`, count only if the policy has no action of that name.
    if party == PROVIDER and name not in known_names:
        name = ACT_BY_DEMAND.get(normalise_name(typed, tuple(ACT_BY_DEMAND)), name)
    return aliases.get(name) or act_for(name, component)


def normalise_name(typed: str, known_names: Sequence[str]) -> str:
    """Normalise spaces and capitals if that gives a known name."""
    name = "-".join(typed.lower().split())
    return name if typed not in known_names and name in known_names else typed


def check_act(party: str, act: str, duties: tuple[Duty, ...], component: Component) -> None:
    """Raise `UsageError` unless this party can take this action. Whether the policy allows it now does not matter here."""
    require_choice(party, PARTIES, "party")
    party_acts = acts_of(party, duties, component)
    if act in party_acts:
        return
    if act in ACTS and party in ACTS[act].parties:
        if refers_to_vendor(act):
            return  # A referral to any vendor can be recorded, regardless of the components.
        hint = "`supportable case component CASE` lists the components of the case or adds one"
        raise UsageError(f"`{act}` does not apply to {component.name}", hint=hint)

    party_name = party.replace("-", " ")
    choices = [word_for(party, name, component) for name in party_acts]
    choices.sort(key=lambda word: word not in ACT_BY_DEMAND)  # The short words for demands first.
    if act not in ACTS:
        raise unknown_word(act, choices, f"known action of the {party_name}")
    allowed_parties = " or the ".join(other.replace("-", " ") for other in ACTS[act].parties)
    hint = f"actions of the {party_name}: {', '.join(choices)}" if choices else "specify another party"
    raise UsageError(f"only the {allowed_parties} can {act_words(act, component)}, not the {party_name}", hint=hint)
