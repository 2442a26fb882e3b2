"""Screens of the written opinions of absent units: which unit, what it chose, and its paper."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from markupsafe import Markup

from handlers.toolkit import layout as parts
from handlers.toolkit.formatting import quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    File,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
    to_uncut_text,
)
from handlers.toolkit.shortening import shorten_among
from handlers.voting.wording.motion_words import as_links, format_title
from models.shared.topic_names import make_turnout_topic
from models.voting.queries.hall.tellers import Opinion, WrittenVoting
from models.voting.queries.running.open_votes import OnRoll
from models.voting.rules.motion import ABSTAIN, NO, YES, Method, is_valid

PER_PAGE = 8
WRITTEN_LABEL = 34
SAID_SHOWN = 300


@dataclass(frozen=True, slots=True)
class OpinionDraft:
    """The draft of a written opinion. The screen keeps it until the office confirms it."""

    motion_id: int
    unit_id: int
    marks: tuple[str, ...] = ()
    said: str = ""
    file: tuple[str, str, str, int] = ("", "", "", 0)
    """Hash, name, kind and size of the paper."""

    def to_kept(self) -> Mapping[str, Any]:
        """Return the draft in the form in which the screen keeps it."""
        return {
            "written": self.motion_id,
            "unit": self.unit_id,
            "marks": list(self.marks),
            "said": self.said,
            "file": list(self.file),
        }


def read_opinion_draft(
    kept: Mapping[str, Any], motion_id: int, unit_id: int
) -> OpinionDraft | None:
    """Return the draft that a screen keeps, or None unless it is for this motion and unit."""
    if kept.get("written") != motion_id or kept.get("unit") != unit_id:
        return None
    sha256, name, kind, size = kept["file"]
    return OpinionDraft(
        motion_id, unit_id, tuple(kept["marks"]), kept["said"], (sha256, name, kind, size)
    )


def label_choices(state: WrittenVoting, t: Translator) -> dict[str, Markup]:
    """Return the label of each answer or option, by its key."""
    if state.method is Method.APPROVE:
        return {YES: t("Agree"), NO: t("Disagree"), ABSTAIN: t("No opinion")}
    return {option.key: Markup("{}").format(option.label) for option in state.options}


# -- all units ------------------------------------------------------------------------------------


def render_written_opinions(state: WrittenVoting, page: int, t: Translator) -> Screen:
    """List the absent units that have given a written opinion, and those that still can."""
    units = [*(opinion.unit for opinion in state.opinions), *state.waiting]
    current_page = select_page(units, page, PER_PAGE, "tellers.written", state.motion_id)
    footnote = (
        t(
            "An absent unit that has not voted can give its opinion in writing. Its document must "
            "be attached."
        )
        if state.is_open
        else t("The vote is over; nothing can be entered any more.")
    )
    layout = Layout(
        t("Written opinions"),
        context=format_title(state.title, state.round, t),
        body=join_lines(
            t("Written opinions received: %(count)s", count=len(state.opinions)),
            t("No vote or written opinion: %(count)s", count=len(state.waiting)),
        ),
        entries=tuple(
            parts.Entry(
                unit.short_name,
                status=Status(t("recorded"), "good") if state.find_opinion(unit.unit_id) else None,
                to=pack("tellers.opinion", state.motion_id, unit.unit_id),
            )
            for unit in current_page.rows
        ),
        footnote=footnote,
    )
    rows = (
        *current_page.turning,
        list_ways_back(button(t("◀️ Back"), "voting.show", state.motion_id), t),
    )
    return compose(
        layout, rows, route=current_page.route, topic=make_turnout_topic(state.motion_id)
    )


def _describe_unit(state: WrittenVoting, unit: OnRoll, t: Translator) -> Layout:
    return Layout(
        unit.name, context=format_title(state.title, state.round, t), section=t("Written opinions")
    )


# -- one unit -------------------------------------------------------------------------------------


def render_opinion(state: WrittenVoting, opinion: Opinion, t: Translator) -> Screen:
    """Render the written opinion that was entered for a unit."""
    args = (state.motion_id, opinion.unit.unit_id)
    layout = replace(
        _describe_unit(state, opinion.unit, t),
        body=join_lines(
            t("Written opinion:"), quote(_format_choices(state, opinion.marks, opinion.said, t))
        ),
        footnote=t("Document: %(name)s", name=opinion.paper_name),
    )
    links = as_links(
        button(t("📎 See the document"), "tellers.paper", *args),
        button(t("✏️ Type it again"), "tellers.fill", *args, 0) if state.is_open else None,
    )
    return compose(
        layout, (*links, _list_opinion_exits(state, t)), route=pack("tellers.opinion", *args)
    )


def make_opinion_file(opinion: Opinion) -> File:
    """Return the paper of a written opinion as a file to send."""
    return File(opinion.paper_name or "van-ban", stored=opinion.paper)


def _format_choices(
    state: WrittenVoting, marks: Sequence[str], comment: str, t: Translator
) -> Markup:
    if state.method is Method.COMMENT:
        return Markup("{}").format(to_plain_text(comment, SAID_SHOWN))
    names = label_choices(state, t)
    chosen = [names.get(mark, Markup("{}").format(mark)) for mark in marks]
    if state.method is Method.RANK:
        return join_lines(
            *(Markup("{}. {}").format(place, name) for place, name in enumerate(chosen, 1))
        )
    return join_lines(*chosen) if chosen else t("no option chosen")


def render_opinion_form(
    state: WrittenVoting, unit: OnRoll, entry: OpinionDraft, page: int, t: Translator
) -> Screen:
    """Ask what the unit has written and for its paper. One button saves both."""
    args = (state.motion_id, entry.unit_id)
    choices, paging = _list_choices(state, entry, page, t)
    document_line = (
        t("📎 Document: %(name)s", name=entry.file[1])
        if entry.file[0]
        else t("📎 Please send a photo or file of the document.")
    )
    layout = replace(
        _describe_unit(state, unit, t),
        body=_ask_choices(state, entry, t),
        entries=choices,
        question=document_line,
    )
    enter = button(t("✅ Enter the opinion"), "tellers.heard", *args, style="primary")
    is_ready = is_complete(state, entry) and entry.file[0]
    return compose(
        layout,
        (*paging, *(((enter,),) if is_ready else ()), _list_opinion_exits(state, t)),
        route=pack("tellers.fill", *args, page),
        asks=pack("tellers.words", *args) if state.method is Method.COMMENT else "",
        takes=pack("tellers.take", *args),
        kept=entry.to_kept(),
    )


def _ask_choices(state: WrittenVoting, entry: OpinionDraft, t: Translator) -> Markup:
    if state.method is Method.COMMENT:
        question = t("Please type what the unit has written.")
        return join_paragraphs(
            question, entry.said and quote(to_plain_text(entry.said, SAID_SHOWN))
        )
    question = {
        Method.APPROVE: t("What has the unit chosen?"),
        Method.CHOOSE: t("Whom has the unit chosen? At most %(seats)s.", seats=state.seats),
        Method.RANK: t("How did the unit rank them? Choose the best first."),
    }[state.method]
    ranked = state.method is Method.RANK and entry.marks
    return join_paragraphs(question, ranked and _format_choices(state, entry.marks, "", t))


def _list_choices(
    state: WrittenVoting, entry: OpinionDraft, page: int, t: Translator
) -> tuple[tuple[parts.Entry, ...], Rows]:
    """Return a page of the answers to tick or to rank, and the buttons below it."""
    if state.method is Method.COMMENT:
        return (), ()
    names = label_choices(state, t)
    labels = {key: to_uncut_text(name) for key, name in names.items()}
    ranks = state.method is Method.RANK
    keys = [key for key in names if not (ranks and key in entry.marks)]
    args = (state.motion_id, entry.unit_id)
    current_page = select_page(keys, page, PER_PAGE, "tellers.fill", *args)
    choices = tuple(
        parts.Entry(
            names[key],
            to=pack("tellers.mark", *args, key, int(key not in entry.marks), current_page.number),
            short=shorten_among(labels[key], labels.values(), WRITTEN_LABEL),
            selected=None if ranks else key in entry.marks,
        )
        for key in current_page.rows
    )
    undo = button(t("↩️ Take the last one back"), "tellers.mark", *args, "-", 0, current_page.number)
    return choices, (*current_page.turning, *as_links(undo if ranks and entry.marks else None))


def is_complete(state: WrittenVoting, entry: OpinionDraft) -> bool:
    """Return whether the draft's choices make a valid vote."""
    if state.method is Method.COMMENT:
        return bool(entry.said)
    keys = (YES, NO, ABSTAIN) if state.method is Method.APPROVE else [o.key for o in state.options]
    return is_valid(state.method, keys, state.seats, entry.marks)


def _list_opinion_exits(state: WrittenVoting, t: Translator) -> tuple[Button, ...]:
    return list_ways_back(button(t("◀️ Back"), "tellers.written", state.motion_id, 0), t)
