"""Screens and letters of good practices: the list, one practice, and its draft."""

from collections.abc import Mapping, Sequence
from dataclasses import astuple, replace
from datetime import date
from typing import Any

from markupsafe import Markup

from handlers.practices.practice_form import PRACTICE, PracticeDraft
from handlers.toolkit.formatting import bold
from handlers.toolkit.forms import Field
from handlers.toolkit.forms_view import fact, list_change_links, list_page_fields
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import group, join_parts, make_rows
from handlers.toolkit.navigation import back_button, home_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    File,
    PageParts,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.practices.queries import PracticeState

PRACTICES_PER_PAGE = 6
FOLLOWERS_PER_PAGE = 3
"""Followers on one page of a practice, with their results."""
NAME_LENGTH = 60


# -- the list ---------------------------------------------------------------------------------


def render_list(
    cluster_id: int,
    name: str,
    rows: Sequence[PracticeState],
    page: int,
    t: Translator,
    *,
    shares: bool,
    scored_in: int | None = None,
) -> Screen:
    """List the practices, the newest first.

    `scored_in` is the year in whose sheets the reader, as its head, may have them counted.
    """
    pager = select_page(rows, page, PRACTICES_PER_PAGE, "practice.list", cluster_id)
    layout = Layout(
        t("New models, good practices"),
        context=name,
        body="" if rows else t("Nobody has told of one yet."),
        entries=tuple(_make_entry(practice, t) for practice in pager.rows),
    )
    buttons = make_rows(
        shares and button(t("💡 Tell of one"), "practice.new", cluster_id, style="primary"),
        *pager.turning,
        any(practice.commended_at for practice in rows)
        and (
            button(t("Commended, PDF"), "practice.paper", cluster_id, "pdf", role="link"),
            button(t("Commended, Word"), "practice.paper", cluster_id, "docx", role="link"),
        ),
        scored_in is not None
        and button(
            t("Count them in the self-assessment"),
            "goal.items",
            cluster_id,
            scored_in,
            role="link",
        ),
        home_button(t),
    )
    return compose(layout, buttons, route=pager.route)


def _make_entry(practice: PracticeState, t: Translator) -> Entry:
    followers = bool(practice.followers) and _count_followers(practice, t)
    return Entry(
        to_plain_text(practice.name, NAME_LENGTH),
        status=_find_status(practice, t),
        note=join_parts(practice.short_name, followers),
        to=pack("practice.show", practice.practice_id),
    )


def _find_status(practice: PracticeState, t: Translator) -> Status | None:
    return Status(t("It is commended"), "good") if practice.commended_at else None


def _count_followers(practice: PracticeState, t: Translator) -> Markup:
    return t.n("%(count)s unit follows", "%(count)s units follow", len(practice.followers))


# -- one practice ----------------------------------------------------------------------------------


def _lay_out_practice(practice: PracticeState | PracticeDraft, unit: str, t: Translator) -> Layout:
    results = join_lines(bold(t("What came of it:")), practice.results)
    return Layout(practice.name, context=unit, body=join_paragraphs(practice.said, results))


def render_practice(
    practice: PracticeState, mine: frozenset[int], page: int, t: Translator, *, runs: bool
) -> Screen:
    """Show a practice and its followers' results. `mine` are the reader's units."""
    practice_id = practice.practice_id
    pager = select_page(practice.followers, page, FOLLOWERS_PER_PAGE, "practice.show", practice_id)
    followers = (Entry(follower.name, note=follower.said) for follower in pager.rows)
    layout = replace(
        _lay_out_practice(practice, practice.unit_name, t),
        status=_find_status(practice, t),
        entries=group(_count_followers(practice, t), followers),
    )
    commend = t("Commend it no more") if practice.commended_at else t("Commend it to all units")
    rows = make_rows(
        *pager.turning,
        *_list_unit_actions(practice, mine, t),
        runs
        and button(
            commend, "practice.commend", practice_id, int(not practice.commended_at), role="link"
        ),
        bool(practice.sha256)
        and button(t("Open the file"), "practice.file", practice_id, role="link"),
        (_make_list_button(practice.cluster_id, t), home_button(t)),
    )
    return compose(layout, rows, route=pager.route)


def _make_list_button(cluster_id: int, t: Translator) -> Button:
    return button(t("◀️ All good practices"), "practice.list", cluster_id, role="back")


def _list_unit_actions(
    practice: PracticeState, my_units: frozenset[int], t: Translator
) -> list[Button]:
    practice_id = practice.practice_id
    if practice.unit_id in my_units:
        return [button(t("Withdraw this practice"), "practice.leave", practice_id, role="link")]
    if any(practice.find_follower(unit_id) for unit_id in my_units):
        return [
            button(t("Say how it went"), "practice.say", practice_id, style="primary"),
            button(t("Follow no more"), "practice.unfollow", practice_id, role="link"),
        ]
    follow = button(t("Follow it"), "practice.follow", practice_id, style="primary")
    return [follow] if my_units else []


def make_attachment(practice: PracticeState) -> File:
    """Return the practice's file for sending: a picture as a photo, anything else as a document."""
    return File(
        practice.file_name,
        stored=practice.sha256,
        kind="photo" if practice.file_kind == "image" else "document",
        caption=Markup("💡 {}").format(practice.name),
    )


def ask_practice_result(practice: PracticeState, t: Translator) -> Screen:
    """Ask a follower how the practice worked in their unit."""
    practice_id = practice.practice_id
    layout = Layout(
        practice.name,
        context=practice.unit_name,
        question=t("How did it go in your unit? Please type it, with figures if there are any."),
        placeholder=t("Say how it went"),
    )
    return compose(
        layout,
        make_rows(back_button(t, "practice.show", practice_id)),
        route=pack("practice.say", practice_id),
        asks=pack("practice.said", practice_id),
    )


def confirm_withdrawal(practice: PracticeState, t: Translator) -> Screen:
    """Ask before the practice is withdrawn for everybody."""
    practice_id = practice.practice_id
    layout = Layout(
        practice.name,
        context=_count_followers(practice, t) if practice.followers else "",
        question=t("Withdraw it? It is then on no list and no paper any more."),
    )
    rows = make_rows(
        button(t("Take it back from the units"), "practice.withdraw", practice_id, style="danger"),
        back_button(t, "practice.show", practice_id),
    )
    return compose(layout, rows, route=pack("practice.leave", practice_id))


def _add_attachment(layout: Layout, draft: PracticeDraft, t: Translator) -> Layout:
    if draft.sha256:
        return replace(layout, entries=(fact(t("Attached"), draft.file_name),))
    return replace(layout, footnote=t("A picture or a file may be sent here, too."))


# -- the draft -------------------------------------------------------------------------------------


def serialize_draft(draft: PracticeDraft) -> Mapping[str, Any]:
    """Serialize the draft for the screen to keep until it is published."""
    return {"practice": list(astuple(draft))}


def read_draft(on_card: Mapping[str, Any], cluster_id: int) -> PracticeDraft | None:
    """Return the draft that a screen keeps, or None if it keeps none for this cluster."""
    values = on_card.get("practice")
    return PracticeDraft(*values) if values and values[0] == cluster_id else None


def ask_field(draft: PracticeDraft, field: Field[PracticeDraft], t: Translator) -> Screen:
    """Ask for one field of the draft."""
    args = (draft.cluster_id, field.name)
    back = (
        _make_list_button(draft.cluster_id, t)
        if PRACTICE.find_missing_field(draft)
        else button(t("◀️ Back to the overview"), "practice.new", draft.cluster_id, role="back")
    )
    layout = Layout(
        t("A good practice of our unit"),
        context=draft.name,
        question=t(field.question),
        placeholder=t(field.label),
    )
    return compose(
        _add_attachment(layout, draft, t),
        ((back,),),
        route=pack("practice.ask", *args),
        asks=pack("practice.typed", *args),
        takes=pack("practice.take", draft.cluster_id),
        kept=serialize_draft(draft),
    )


def render_form(draft: PracticeDraft, asked: str, today: date, t: Translator) -> Screen:
    """Render the draft's fields as a form for the page."""
    return compose(
        Layout(
            t("A good practice of our unit"),
            footnote=t("A picture or a file can be added before it is sent."),
        ),
        make_rows(_make_list_button(draft.cluster_id, t)),
        route=pack("practice.ask", draft.cluster_id, asked),
        kept=serialize_draft(draft),
        takes=pack("practice.take", draft.cluster_id),
        page=PageParts(
            fields=list_page_fields(PRACTICE, PRACTICE.fields, draft, asked, today, t),
            fills=pack("practice.filled", draft.cluster_id),
        ),
    )


def render_preview(draft: PracticeDraft, unit_name: str, t: Translator) -> Screen:
    """Show the draft as other units will read it, with the button that publishes it."""
    cluster_id = draft.cluster_id
    rows = make_rows(
        button(
            t("💡 Tell all units"), "practice.tell", cluster_id, draft.draft_id, style="primary"
        ),
        *list_change_links(PRACTICE, t, "practice.ask", cluster_id),
        _make_list_button(cluster_id, t),
    )
    return compose(
        _add_attachment(_lay_out_practice(draft, unit_name, t), draft, t),
        rows,
        route=pack("practice.new", cluster_id),
        takes=pack("practice.take", cluster_id),
        kept=serialize_draft(draft),
    )


# -- letters ----------------------------------------------------------------------------------


def render_commendation(practice: PracticeState, mine: frozenset[int], t: Translator) -> Screen:
    """Render the letter that commends a practice, or says that it is no longer commended."""
    if practice.commended_at is None:
        return compose(
            Layout("", body=t("The head no longer commends “%(name)s”.", name=practice.name))
        )
    layout = _lay_out_practice(practice, practice.unit_name, t)
    commended = t(
        "%(cluster)s commends a good practice to all units.", cluster=practice.cluster_name
    )
    may_follow = (
        bool(mine) and practice.unit_id not in mine and not any(map(practice.find_follower, mine))
    )
    rows = make_rows(
        button(t("See the practice"), "practice.show", practice.practice_id, style="primary"),
        may_follow and button(t("Follow it"), "practice.follow", practice.practice_id),
    )
    return compose(replace(layout, body=join_paragraphs(commended, layout.body)), rows)


def render_withdrawal(t: Translator) -> Screen:
    """Render the text that replaces the letter once the practice is withdrawn."""
    return compose(Layout("", body=t("The unit has withdrawn this good practice.")))
