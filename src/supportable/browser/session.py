"""The entry point of the page that runs in a browser without a server: it answers each request of the page's web worker.

The page has one box, into which the user types words or drops a cluster's files. A request holds that box and the inputs of the form or
link that was used, such as `{"view": "plan"}`. The reply is HTML to show, or a file to save.

All that the user has answered so far comes back in the inputs. `subject` decides what the box holds, and `views` fills each tab.
"""

import gc
import json
from collections.abc import Callable, Mapping
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import Any

from jinja2 import FileSystemBytecodeCache

from supportable.advisor import Advisor
from supportable.answer.status import VERDICT
from supportable.browser import views
from supportable.browser.subject import BoxContent, ChosenFile, subject_of
from supportable.errors import SupportableError
from supportable.evidence.plain_values import Answers
from supportable.serve.storage.knowledge import has_facts
from supportable.serve.use_cases import questions
from supportable.serve.views.planned_change import PLANNED
from supportable.serve.views.templates import environment
from supportable.serve.web.inputs import Input, check_inputs, label_choices


class SavedFile(StrEnum):
    """The files that can be saved, by their names."""

    REPORT = "supportable-report.html"
    PLAN = "supportable-plan.html"
    FACTS = "cluster.yaml"
    CHANGE = "supportable-change.txt"
    ADVICE = "supportable-advice.txt"


_SCREEN_INPUTS = (
    Input("view", "View", choices=label_choices(list(views.View)), default=views.View.ANSWER),
    Input("part", "Part of the box"),
    questions.ANSWERS,
    questions.RULE,
)
"""The inputs that say what was on the screen; they are all that remains of a form with a mistake."""
_INPUTS = (
    *_SCREEN_INPUTS,
    *questions.TICK_BOXES,
    questions.FREE_TEXT_ANSWER,
    questions.FIELD,
    questions.VALUE,
    questions.OUTPUT,
    PLANNED,
    *views.PLAN_INPUTS,
    *views.DEMAND_INPUTS,
    Input("save", "File", choices=label_choices(list(SavedFile))),
)


class Session:
    """One for each worker. It keeps the subject of the latest box, so that files are read once. `templates` caches compiled templates."""

    def __init__(self, templates: Path | None = None) -> None:
        self._advisor = Advisor()
        self._templates = environment(FileSystemBytecodeCache(str(templates)) if templates else None)
        self._templates.globals |= {"address": views.address, "View": views.View, "Saved": SavedFile}
        self._box_number: int | None = None
        self._subject = BoxContent("")

    def reply(self, request: str, read: Callable[[int], bytes | None]) -> str:
        """Reply to a JSON request with `box` and `inputs`, in JSON with `html` and `style`, or with `file` and `text`.

        The box has a `number` that changes with its contents, `text`, `as_of`, and `files` with `name` and `size`. `read` returns the
        contents of a file, by its place in that list. `inputs` is null for a box that was just submitted.
        """
        message = json.loads(request)
        try:
            subject, inputs = self._subject_of(message["box"], read), message["inputs"] or {}
            if inputs.get("part"):
                subject = subject.part(self._advisor, inputs["part"])
            elif subject.systems:
                html = self._render(sent={}, refused=None, view=None, **views.overview(self._advisor, subject))
                return json.dumps({"html": html, "style": ""})
            if inputs.keys() <= {"part"}:
                # No form was used yet, so open the tab that the text asks for.
                inputs = {**subject.opening, **inputs}
            return json.dumps(self._reply_to(subject, inputs))
        except SupportableError as error:
            return json.dumps({"html": self._render(sent={}, refused=error, view=None), "style": ""})

    def _subject_of(self, box: Mapping[str, Any], read: Callable[[int], bytes | None]) -> BoxContent:
        if box["number"] != self._box_number:
            as_of = check_inputs(box, (questions.AS_OF,), strict=False)["as_of"]
            files = [ChosenFile(file["name"], file["size"], partial(read, index)) for index, file in enumerate(box["files"])]
            self._subject = subject_of(self._advisor, box["text"], files, as_of)
            self._box_number = box["number"]
        return self._subject

    def _reply_to(self, subject: BoxContent, inputs: Mapping[str, str]) -> dict[str, str]:
        try:
            request = self._read_step(subject, inputs)
            if request.given["save"]:
                return {"file": request.given["save"], "text": _file_text(request)}
            return self._show(request, inputs, refused=None, values=views.VALUES_BY_VIEW[views.View(request.given["view"])](request))
        except SupportableError as error:
            request = self._read_step(subject, {field.name: inputs.get(field.name, "") for field in _SCREEN_INPUTS})
            # The answer stays on the screen with its forms. Any other view would fail again, so only its form is shown.
            values = views.VALUES_BY_VIEW[views.View.ANSWER](request) if request.given["view"] == views.View.ANSWER else {}
            return self._show(request, inputs, error, values)

    def _read_step(self, subject: BoxContent, inputs: Mapping[str, str]) -> views.PageRequest:
        """Validate the inputs, and answer for the system, with any answer that the user has just typed or pasted as a command's output."""
        given = check_inputs(inputs, _INPUTS, strict=False)
        advice = subject.advice(self._advisor, questions.answers_of(given), given["rule"])
        if given["output"]:
            typed: Answers = questions.read_pasted_output(given, advice, lambda read: read()).require_answers()
        else:
            typed = questions.typed_answer(given, advice)
        if typed:
            advice = subject.advice(self._advisor, questions.with_later_answers(advice.answers, typed), given["rule"])
        return views.PageRequest(self._advisor, subject, advice, given)

    def _show(
        self, request: views.PageRequest, inputs: Mapping[str, str], refused: SupportableError | None, values: dict[str, Any]
    ) -> dict[str, str]:
        view, advice = views.View(request.given["view"]), request.advice
        # The other tabs are offered only for a system that got a verdict: the facts of any other text may have been misread.
        is_system = advice.answer.kind == VERDICT and not request.given["rule"] and has_facts(advice.judgement.deployment)
        shared = {"view": view, "subject": request.subject, "advice": advice, "kept": request.kept, "fields": views.form_fields(view)}
        shared |= views.about_the_box(request)
        html = self._render(**{**shared, **values}, has_tabs=is_system or view != views.View.ANSWER, sent=inputs, refused=refused)
        return {"html": html, "style": values.get("style", "")}

    def _render(self, **values: Any) -> str:
        return self._templates.get_template("browser/result.html.jinja").render(values)


def _file_text(request: views.PageRequest) -> str:
    match SavedFile(request.given["save"]):
        case SavedFile.REPORT:
            return request.advice.render("html")
        case SavedFile.PLAN:
            return views.plan_report(request)["html"]
        case SavedFile.CHANGE:
            return views.change_report(request)
        case SavedFile.ADVICE:
            return views.demand_report(request)
        case SavedFile.FACTS:
            return request.advice.deployment_file(SavedFile.FACTS)


def start(templates: str) -> Callable[[str, Callable[[int], Any]], str]:
    """Return the function that the worker calls for each request. Its second argument returns a file as a JavaScript array."""
    # Packs are many small objects that live as long as the worker: collect garbage as seldom as the command does.
    gc.set_threshold(200_000, 50, 50)
    session = Session(Path(templates))

    def reply(request: str, read_array: Callable[[int], Any]) -> str:
        def read(index: int) -> bytes | None:
            array = read_array(index)
            return None if array is None else bytes(array.to_bytes())

        return session.reply(request, read)

    return reply
