"""Reads the forms of a page, to send them as a browser without scripts would."""

from html.parser import HTMLParser
from typing import NamedTuple


class Form(NamedTuple):
    """`buttons` has the values that each button adds, by its text. `boxes` are the names of the fields to type in."""

    method: str
    action: str
    hidden: dict[str, str]
    buttons: dict[str, dict[str, str]]
    boxes: list[str]


class _Forms(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.forms: list[Form] = []
        self._button = None

    def handle_starttag(self, tag, attrs):
        given = dict(attrs)
        if tag == "form":
            self.forms.append(Form(given.get("method", "get").upper(), given.get("action", ""), {}, {}, []))
        elif tag == "button":
            self._button = {given["name"]: given["value"]} if "name" in given else {}
        elif given.get("type") == "hidden":
            self.forms[-1].hidden[given["name"]] = given["value"]
        elif tag in ("input", "textarea", "select") and "name" in given:
            self.forms[-1].boxes.append(given["name"])

    def handle_data(self, data):
        if self._button is not None and self.forms:
            self.forms[-1].buttons[data] = self._button
        self._button = None


def find_form(page: str, button: str) -> Form | None:
    """Return the first form that has a button."""
    parser = _Forms()
    parser.feed(page)
    return next((form for form in parser.forms if button in form.buttons), None)
