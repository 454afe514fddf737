"""A third-party component of a deployment: its kind, product and vendor, and how to refer to it in text."""

from collections.abc import Mapping
from typing import Any, NamedTuple


class Component(NamedTuple):
    """A third-party component. `product` and `maker` are empty if unknown.

    `kinds` are ids from `component_kinds`; the first determines the `noun` and the maker's role (`party`) in a case. `issuer` is the
    maker's id if it has a pack. `formerly` is the id that the component had in a case before evidence identified its product.
    """

    id: str
    kinds: tuple[str, ...]
    noun: str
    party: str
    product: str = ""
    maker: str = ""
    issuer: str = ""
    formerly: str = ""

    @property
    def name(self) -> str:
        return self.product or f"the {self.noun}"

    @property
    def vendor(self) -> str:
        return self.maker or f"the vendor of {self.name}"

    @property
    def referral(self) -> str:
        """The id of the action that refers the customer to the component's maker."""
        return f"refer-to-{self.party}"

    def has_id(self, name: str) -> bool:
        return name in (self.id, self.formerly)

    def fill(self, text: str) -> str:
        """Return the text with `{component}` and `{maker}` replaced by their names.

        >>> CLUSTER_SERVICE.fill("ask {maker}")
        'ask the vendor of the cluster service'
        """
        return self.vendor.join(part.replace("{component}", self.name) for part in text.split("{maker}"))

    def plain(self) -> dict[str, Any]:
        """Return the component as JSON-compatible values."""
        plain = {"id": self.id, "kinds": list(self.kinds), "noun": self.noun, "party": self.party}
        plain |= {"product": self.product, "maker": self.maker, "issuer": self.issuer}
        return {**plain, "formerly": self.formerly} if self.formerly else plain


def component_from(plain: Mapping[str, Any]) -> Component:
    """Rebuild a component from the output of `Component.plain`."""
    product, maker, issuer, formerly = (plain.get(key, "") for key in ("product", "maker", "issuer", "formerly"))
    return Component(plain["id"], tuple(plain["kinds"]), plain["noun"], plain["party"], product, maker, issuer, formerly)


CLUSTER_SERVICE = Component("cluster-service", ("cluster-service",), "cluster service", "cluster-vendor")
"""The default subject of a case. A deployment has one cluster service, so the id is the same for every product."""
