"""A parsed HTML page, for tests of reports."""

from html.parser import HTMLParser

VOID = {"meta", "br", "line", "circle"}


def _is_plain_link(tag, attributes) -> bool:
    is_to_web = set(attributes) == {"href", "rel"} and attributes["href"].startswith(("https://", "http://"))
    is_within_page = set(attributes) - {"class"} == {"href"} and attributes["href"].startswith("#")
    return tag == "a" and (is_to_web or is_within_page)


class Page(HTMLParser):
    """A parsed page: its elements in order, its text, and every end tag that does not match."""

    def __init__(self, page: str) -> None:
        super().__init__()
        self.elements: list[tuple[str, dict[str, str | None]]] = []
        self.words: list[str] = []
        self.stack: list[str] = []
        self.mismatched: list[str] = []
        self.feed(page)
        self.close()

    def handle_starttag(self, tag, attrs):
        self.elements.append((tag, dict(attrs)))
        if tag not in VOID:
            self.stack.append(tag)

    def handle_startendtag(self, tag, attrs):
        self.elements.append((tag, dict(attrs)))

    def handle_endtag(self, tag):
        if not self.stack or self.stack.pop() != tag:
            self.mismatched.append(tag)

    def handle_data(self, data):
        if "style" not in self.stack:
            self.words.append(data)

    @property
    def text(self) -> str:
        return " ".join(" ".join(self.words).split())

    @property
    def besides_links(self) -> list[tuple[str, dict[str, str | None]]]:
        """The elements without plain links to web pages, which load nothing until they are followed."""
        return [(tag, attributes) for tag, attributes in self.elements if not _is_plain_link(tag, attributes)]

    def count(self, tag: str) -> int:
        return sum(name == tag for name, _ in self.elements)
