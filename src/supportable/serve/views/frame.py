"""What all pages of the console share: rendering a template, embedding a report, redirects, static files and the health check.

A handler ends with `show(call, "people", people=...)`, which renders `people.html.jinja`, or after a form with `go_to("access", "people")`,
which redirects to `/access/people`. A *report* is a standalone document, such as a plan, as a mapping from each format to its text.
"""

from functools import cache
from hashlib import sha256
from pathlib import Path
from secrets import token_hex
from tempfile import TemporaryFile
from typing import Any
from urllib.parse import urlencode

from jinja2 import Environment
from starlette.responses import HTMLResponse, RedirectResponse, Response

from supportable.answer.age import age_warnings, installed_life_cycles_date
from supportable.answer.groups import SOON_DAYS, Group
from supportable.case.duties.actions import act_words
from supportable.case.log.date_input import local_time
from supportable.case.words import MODAL_VERBS, provider_name
from supportable.formatting.html import csp_hash
from supportable.formatting.words import day_in_words
from supportable.serve import clock
from supportable.serve.clock import day_of, days_left
from supportable.serve.refusals import not_found
from supportable.serve.storage import replies
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.summaries import CHANGE_KINDS, STATUS_TONES, STATUSES
from supportable.serve.use_cases.systems import path_of
from supportable.serve.views.templates import environment, report_parts
from supportable.serve.web.calls import MEDIA, Call, Route, address, download
from supportable.serve.web.inputs import Input
from supportable.serve.web.origins import CONTENT_POLICY
from supportable.serve.work.tasks import ReportTexts

SAVE_FORMAT = Input("save", "Format", choices={form: form for form in MEDIA})
PAGE = Input("page", "Page", "number", default=1)
CONFIRM_DELETION = Input("sure", "Yes, delete it; this cannot be undone", "flag", required=True)
ROWS_PER_PAGE = 50
_STATIC = {"console.css": "text/css", "htmx.min.js": "text/javascript", "search.js": "text/javascript", "icon.svg": "image/svg+xml"}
NOTICE_RECEIPT = Input("done", "Receipt", maximum=40)


@cache
def _templates() -> Environment:
    jinja = environment()
    jinja.filters |= {"local": local_time, "day_of": day_of, "party": provider_name, "act": act_words}
    jinja.filters["moment"] = _moment_in_words
    jinja.globals |= {"address": address, "once": token_hex, "stamp": _stamp, "modals": MODAL_VERBS, "rows_a_page": ROWS_PER_PAGE}
    jinja.filters |= {"days_left": days_left, "system_path": path_of}
    jinja.globals |= {"system_statuses": STATUSES, "system_tones": STATUS_TONES, "no_owner": NO_OWNER, "soon_days": SOON_DAYS}
    jinja.globals["system_groups"] = tuple(Group)
    jinja.globals["change_tones"] = dict.fromkeys(CHANGE_KINDS, "silent") | {"worse": "unsupported", "open": "open", "better": "full"}
    return jinja


def _moment_in_words(moment: str) -> str:
    day = day_in_words(day_of(moment))
    _, _, time = local_time(moment).partition(" ")
    return f"{day}, {time}"


def render(template: str, /, **values: Any) -> str:
    """Render a page, by default for a visitor who is not signed in."""
    variables = {"who": None, "refused": None, "sent": {}, "site": False, "style": "", "here": "", "allowed": lambda *_: False, **values}
    return _templates().get_template(f"serve/views/{template}.html.jinja").render(variables)


def show(call: Call, template: str, /, **values: Any) -> Response:
    """Render a page for a call. After an invalid form, it shows the problems and the entered values."""
    here = call.request.scope["raw_path"].decode("latin-1")
    values |= {"dates_as_of": installed_life_cycles_date(), "old_data": age_warnings(clock.today())}
    text = render(template, who=call.who, refused=call.refused, sent=call.sent, here=here, allowed=cache(call.allowed), **values)
    return HTMLResponse(text, call.refused.status if call.refused else 200)


def show_report(call: Call, report: ReportTexts | None, *, template: str, name: str, **values: Any) -> Response:
    """Return a report inside a page, or as a download with the base name `name`.

    `report` is `None` after an error, or while it is being computed; in the second case the page reloads itself.
    """
    file_format = call.given.get("save")
    if file_format and (report is None or file_format in report):
        return show_download(call, report[file_format] if report else None, f"{name}.{file_format}")
    if report is None:
        reply = show(call, template, **values, formats=[], parts=None)
        if call.refused is None:
            reply.status_code = 202
            reply.headers["refresh"] = "1"
        return reply
    formats = [offered for offered in report if offered in MEDIA]
    style, parts = report_parts(report["html"])
    reply = show(call, template, **values, formats=formats, style=style, parts=parts)
    # The policy forbids inline styles, except those whose hash it lists.
    reply.headers["content-security-policy"] = f"{CONTENT_POLICY} '{csp_hash(style)}'"
    return reply


def show_download(call: Call, content: str | bytes | None, name: str, *, progress: str = "", back: str = "") -> Response:
    """Return a file, or a page that reloads while `content` is `None`. `back` is where it leads, by default to the address without `save`.

    A browser that saves a file keeps its last page on the screen. So after waiting, it first gets a page which says that the file is ready.
    """
    if content is not None and "waited" not in call.sent:
        return download(content, name)
    back = back or _own_address(call, save="", waited="")
    if content is None:
        reply = show(call, "download", name=name, back=back, file="", progress=progress)
        reply.status_code, reply.headers["refresh"] = 202, f"1; url={_own_address(call, waited='true')}"
    else:
        file = _own_address(call, waited="")
        reply = show(call, "download", name=name, back=back, file=file)
        reply.headers["refresh"] = f"0; url={file}"
    return reply


def _own_address(call: Call, **changes: str) -> str:
    """Return the requested address with other values in its query; an empty one is left out."""
    query = {name: value for name, value in {**call.request.query_params, **changes}.items() if value}
    return f"{call.request.scope['raw_path'].decode('latin-1')}?{urlencode(query)}".removesuffix("?")


def go_to(*parts: object, **query: object) -> Response:
    """Return the redirect that follows a successful form."""
    return RedirectResponse(address(*parts, **query), 303)


@cache
def static_file(name: str) -> bytes:
    """Return a static file. The console's style sheet extends that of the reports."""
    folder = Path(__file__).parent / "static"
    if name != "console.css":
        return (folder / name).read_bytes()
    shared_sheets = ("formatting/style.css.jinja", "formatting/checklist.css.jinja")
    shared = "".join(_templates().get_template(template).render() for template in shared_sheets)
    return shared.encode() + b"".join((folder / file).read_bytes() for file in (name, "facts.css", "systems.css"))


@cache
def _stamp() -> str:
    """Return a hash of the static files, which makes browsers reload them when one changes."""
    return sha256(b"".join(map(static_file, _STATIC))).hexdigest()[:10]


def _static(call: Call) -> Response:
    name = call.part("name")
    if name not in _STATIC:
        raise not_found("file")
    return Response(static_file(name), headers={"cache-control": "max-age=31536000"}, media_type=_STATIC[name])


def _health(call: Call) -> Response:
    call.database.check_writable()
    with TemporaryFile(buffering=0, dir=call.console.folder.scratch) as upload:
        upload.write(b"ok")
    return Response("ok\n", media_type="text/plain")


ROUTES = (Route("GET /static/{name}", _static, needs="nothing"), Route("GET /healthz", _health, needs="nothing"))


def go_to_with_notice(call: Call, *parts: str, notice: str) -> Response:
    """Return the redirect to a page that takes `NOTICE_RECEIPT`, and shows a notice such as "Revoked the token “nightly”."

    The address has only a receipt, so that a link from somebody else cannot put words on the page.
    """
    receipt = token_hex(8)
    replies.save_notice(call.database, _notice_subject(call), receipt=receipt, lines=[notice])
    return go_to(*parts, done=receipt)


def notices_for(call: Call) -> list[str]:
    """Return what the page is to say about the form that led to it."""
    receipt = call.given.get(NOTICE_RECEIPT.name)
    return replies.notice_of(call.database, _notice_subject(call), receipt=receipt) if receipt else []


def _notice_subject(call: Call) -> str:
    # Cases are subjects too, but their ids have no line break.
    return f"person\n{call.who.person}"
