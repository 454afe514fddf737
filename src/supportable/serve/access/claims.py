"""Turns the claims of an OpenID provider into a person, and describes them to an operator if the sign-in fails.

Claims are the provider's statements about whoever signed in. `groups_claims` names those that list the person's groups:

>>> person_of({"iss": "https://id.example", "sub": "17", "name": "Eva", "roles": ["dba"]}, ["roles"])
Person(account='https://id.example 17', name='Eva', email='', groups=('dba',), seen_at='')
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from supportable.serve.access.signing_in import person_from
from supportable.serve.refusals import Refusal
from supportable.serve.storage.people import Person

Claims = Mapping[str, Any]
QUOTED_MAX = 600
"""How much of a provider's error is logged."""
TRY_AGAIN = "sign in again; if it fails again, the operator finds the cause in the server's log"


class SignInClaims(NamedTuple):
    """The claims of a sign-in. They are not complete if UserInfo failed, which leaves the mail address unknown."""

    claims: Claims
    is_complete: bool


def person_of(claims: Claims, groups_claims: Sequence[str]) -> Person:
    """Return the person whom verified claims name. An address that the provider calls unverified counts for nothing."""
    trusted = {**claims, "email": None} if _is_email_unverified(claims) else claims
    # AD FS has only `upn` and `unique_name`.
    names = (trusted.get(claim) for claim in ("preferred_username", "email", "name", "upn", "unique_name", "sub"))
    groups = [group for claim in groups_claims for group in _texts(trusted.get(claim))]
    account = f"{claims['iss']} {claims['sub']}"
    name = str(next(filter(None, names)))
    return person_from(account, name, str(trusted.get("email") or ""), groups)


def _is_email_unverified(claims: Claims) -> bool:
    return claims.get("email_verified") in (False, "false")


def _texts(value: object) -> list[str]:
    items = value if isinstance(value, list) else [value]
    return [item for item in items if isinstance(item, str)]


def require_groups(claims: Claims, groups_claims: Sequence[str]) -> None:
    """Refuse a person whose groups the provider left out. They are unknown, which is not the same as none.

    Entra ID does so above 200 groups, with `_claim_names` (OpenID Connect Core 1.0, 5.6.2) or `hasgroups`.
    """
    elsewhere = claims.get("_claim_names")
    withheld = set(elsewhere) if isinstance(elsewhere, Mapping) else set()
    if claims.get("hasgroups"):
        withheld.add("groups")
    for claim in groups_claims:
        if claim in withheld and claim not in claims:
            diagnosis = (
                f"the provider sent a reference in place of the claim `{claim}`, as Entra ID does above 200 groups; "
                "use app roles (`groups_claim: roles`), or send only the groups assigned to the application"
            )
            hint = "you may be in too many groups; ask the operator of this server, whose log says what to change"
            raise Refusal(403, "the sign-in provider did not send your groups", hint, diagnosis=diagnosis)


def describe_claims(claims: Claims, groups_claims: Sequence[str]) -> str:
    """Return which of the configured claims gave no group, and the names of all claims. Their values may be personal or secret.

    >>> describe_claims({"sub": "1", "roles": [{"id": 2}]}, ["groups", "roles"])
    'claim `groups` is absent; claim `roles` has no text; claims seen: roles, sub'
    """
    faults = []
    for claim in groups_claims:
        if claim not in claims:
            faults.append(f"claim `{claim}` is absent")
        elif claim == "email" and _is_email_unverified(claims):
            faults.append("claim `email` is not verified")
        elif not _texts(claims[claim]):
            faults.append(f"claim `{claim}` has no text")
    return "; ".join([*faults, f"claims seen: {', '.join(sorted(claims))}"])
