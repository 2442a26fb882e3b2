"""Screens on which the head writes the year's agreement and sends it for signing."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from handlers.pledges.agreement_view import (
    count_clauses_per_page,
    format_agreement_clause,
    format_clause_count,
    lay_out_heading,
)
from handlers.toolkit.formatting import format_deadline
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import back_button, home_button
from handlers.toolkit.paging import MENU_LIMIT, page_menu, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from models.pledges.refusals import CommentsBeforeSigning
from models.pledges.rules.agreement import AgreementItem, deserialize_contents, serialize_contents

LABEL_LENGTH = 20


@dataclass(frozen=True, slots=True)
class AgreementDraft:
    """The text that the head has written but not yet sent for signing."""

    cluster_id: int
    year: int
    draft_id: str
    contents: tuple[AgreementItem, ...] = ()
    sign_by: datetime | None = None
    place: str = ""
    """The place name for the letterhead, if the head was asked for it."""

    def to_kept(self) -> dict[str, Any]:
        """Serialize the draft for the screen to keep."""
        sign_by = self.sign_by.isoformat() if self.sign_by else ""
        header = [self.cluster_id, self.year, self.draft_id, sign_by]
        values: dict[str, Any] = {"at": header, "contents": serialize_contents(self.contents)}
        if self.place:
            values["place"] = self.place
        return {"agreement": values}


def read_draft(kept: Any, cluster_id: int, year: int) -> AgreementDraft | None:
    """Return the draft that a screen keeps, or None if it is not for this cluster and year."""
    values = kept.get("agreement")
    if not values or values["at"][:2] != [cluster_id, year]:
        return None
    draft_id, sign_by_text = values["at"][2:]
    sign_by = datetime.fromisoformat(sign_by_text) if sign_by_text else None
    contents = deserialize_contents(values["contents"])
    return AgreementDraft(
        cluster_id=cluster_id,
        year=year,
        draft_id=draft_id,
        contents=contents,
        sign_by=sign_by,
        place=values.get("place", ""),
    )


def render_draft(
    draft: AgreementDraft,
    name: str,
    page: int,
    now: datetime,
    t: Translator,
    room: int | None,
    *,
    is_asking: bool,
) -> Screen:
    """List the draft's contents. In a short list, each leads to its editing.

    `is_asking`: the head has written nothing yet, so the screen itself asks for the contents.
    """
    args = (draft.cluster_id, draft.year)
    per_page = count_clauses_per_page(draft.contents, room)
    pager = select_page(draft.contents, page, per_page, "agreement.new", *args)
    is_long = len(pager.rows) > MENU_LIMIT
    layout = replace(
        lay_out_heading(draft.year, name, t),
        due=format_deadline(draft.sign_by, now, t) if draft.sign_by else "",
        entries=tuple(
            Entry(format_agreement_clause(number, content))
            if is_long
            else make_clause_entry(number, content, pack("agreement.content", *args, number), t)
            for number, content in enumerate(pager.rows, pager.first)
        ),
    )
    rows = make_rows(
        *pager.turning,
        bool(draft.contents) and button(t("▶️ Continue"), "agreement.place", *args, style="primary"),
        not is_asking and button(t("Add contents"), "agreement.more", *args),
        is_long and button(t("Edit a content"), "agreement.pick", *args, role="link"),
        bool(draft.contents) and button(t("Sign by"), "agreement.date", *args, role="link"),
        home_button(t),
    )
    return compose(
        _add_question(layout, t) if is_asking else layout,
        rows,
        route=pager.route,
        asks=pack("agreement.typed", *args) if is_asking else "",
        takes=pack("agreement.word", *args),
        kept=draft.to_kept(),
    )


def ask_further_contents(draft: AgreementDraft, t: Translator) -> Screen:
    """Ask for one text or file, whose contents are added to the draft."""
    args = (draft.cluster_id, draft.year)
    return compose(
        _add_question(lay_out_heading(draft.year, format_clause_count(draft.contents, t), t), t),
        make_rows(back_button(t, "agreement.new", *args)),
        route=pack("agreement.more", *args),
        asks=pack("agreement.typed", *args),
        takes=pack("agreement.word", *args),
        kept=draft.to_kept(),
    )


def _add_question(layout: Layout, t: Translator) -> Layout:
    return replace(
        layout,
        footnote=t(
            "A target is typed as “Trees planted: 500 trees”. A table may be copied from Word or "
            "Excel."
        ),
        question=join_lines(
            t("Please type the contents, each on a line of its own."),
            t("Or send the agreement as a Word file."),
        ),
        placeholder=t("Contents of the agreement"),
    )


def announce_replacement(screen: Screen, replaced: AgreementDraft, t: Translator) -> Screen:
    """Say above a draft that a pasted list has replaced the suggestion, and offer to keep both."""
    args = (replaced.cluster_id, replaced.year)
    keep = button(t("Keep the earlier contents too"), "agreement.keep", *args, role="notice")
    notice = t("✓ Your list replaces the earlier contents.")
    return replace(screen, rows=((keep,), *screen.rows)).with_notice(notice)


def ask_clause_to_edit(draft: AgreementDraft, page: int, t: Translator) -> Screen:
    """List the beginnings of a long draft's contents, each leading to its editing."""
    args = (draft.cluster_id, draft.year)
    pager = page_menu(draft.contents, page, "agreement.pick", *args)
    entries = tuple(
        Entry(
            to_plain_text(format_agreement_clause(number, content)),
            to=pack("agreement.content", *args, number),
        )
        for number, content in enumerate(pager.rows, pager.first)
    )
    layout = Layout(t("Which content is to be edited?"), entries=entries)
    rows = make_rows(*pager.turning, back_button(t, "agreement.new", *args))
    return compose(layout, rows, route=pager.route, kept=draft.to_kept())


def make_clause_entry(number: int, content: AgreementItem, to: str, t: Translator) -> Entry:
    """Return the row of a content or target that leads to its editing."""
    short = to_plain_text(f"{number}. {content.text}", LABEL_LENGTH)
    return Entry(format_agreement_clause(number, content), to=to, action=t("Edit"), short=short)


def lay_out_rewording(number: int, content: AgreementItem, t: Translator) -> Layout:
    """Lay out the question for the new wording of a content or target."""
    return Layout(
        t("Change content %(number)s", number=number),
        body=format_agreement_clause(number, content),
        question=t("Please type what is to stand there instead."),
        placeholder=t("The new wording"),
    )


def ask_clause_wording(draft: AgreementDraft, number: int, t: Translator) -> Screen:
    """Ask for a content's new wording, with a button that removes it."""
    args = (draft.cluster_id, draft.year)
    rows = make_rows(
        button(t("Remove this content"), "agreement.drop", *args, number, role="link"),
        back_button(t, "agreement.new", *args),
    )
    return compose(
        lay_out_rewording(number, draft.contents[number - 1], t),
        rows,
        route=pack("agreement.content", *args, number),
        asks=pack("agreement.changed", *args, number),
        kept=draft.to_kept(),
    )


def ask_signing_deadline(
    draft: AgreementDraft, offers: Sequence[datetime], t: Translator
) -> Screen:
    """Ask for the deadline for signing."""
    args = (draft.cluster_id, draft.year)
    layout = replace(
        lay_out_heading(draft.year, "", t),
        question=t("Until when are the units to sign? Press a day, or type it: 15/03."),
        placeholder="15/03",
    )
    days = [
        button(t.day(day), "agreement.day", *args, f"{day:%Y-%m-%d}", role="choice")
        for day in offers
    ]
    rows = make_rows(*split_into_rows(days, 2), back_button(t, "agreement.new", *args))
    route = pack("agreement.date", *args)
    asks = pack("agreement.dated", *args)
    return compose(layout, rows, route=route, asks=asks, kept=draft.to_kept())


def ask_place(draft: AgreementDraft, t: Translator) -> Screen:
    """Ask for the place name that stands before the paper's date."""
    args = (draft.cluster_id, draft.year)
    layout = replace(
        lay_out_heading(draft.year, "", t),
        body=_describe_place(draft, t),
        question=t("Please type the place name, such as your province or ward."),
        footnote=t("The place name stands before the date on all of the cluster's papers."),
        placeholder=t("Place name"),
    )
    onward = (
        button(t("▶️ Continue"), "agreement.sending", *args, style="primary")
        if draft.place
        else button(t("Skip"), "agreement.sending", *args, role="link")
    )
    rows = make_rows(onward, back_button(t, "agreement.new", *args))
    route = pack("agreement.place", *args)
    asks = pack("agreement.placed", *args)
    return compose(layout, rows, route=route, asks=asks, kept=draft.to_kept())


def _describe_place(draft: AgreementDraft, t: Translator) -> str:
    return t("Place name: <b>%(place)s</b>", place=draft.place) if draft.place else ""


def confirm_sending(
    draft: AgreementDraft, units: int, now: datetime, t: Translator, *, signed: int
) -> Screen:
    """Ask before the units are asked to sign.

    `signed` is the number of signatures under the present text, which the new one voids.
    """
    voided = t.n(
        "%(count)s unit has signed the present text and will have to sign anew.",
        "%(count)s units have signed the present text and will have to sign anew.",
        signed,
    )
    layout = replace(
        lay_out_heading(draft.year, format_clause_count(draft.contents, t), t),
        due=format_deadline(draft.sign_by, now, t) if draft.sign_by else "",
        body=_describe_place(draft, t),
        entries=list_warnings([voided] if signed else []),
        question=t.n(
            "%(count)s unit is asked to sign.", "%(count)s units are asked to sign.", units
        ),
    )
    send = button(
        t("📤 Have it signed"),
        "agreement.put",
        draft.cluster_id,
        draft.year,
        draft.draft_id,
        style="primary",
    )
    return _compose_sending(draft, layout, send, t)


def _compose_sending(draft: AgreementDraft, layout: Layout, main: Button, t: Translator) -> Screen:
    args = (draft.cluster_id, draft.year)
    rows = make_rows(
        main,
        bool(draft.place)
        and button(t("Change the place name"), "agreement.place", *args, role="link"),
        button(t("◀️ Back to the text"), "agreement.new", *args, role="back"),
    )
    return compose(layout, rows, route=pack("agreement.sending", *args), kept=draft.to_kept())


def render_still_consulted(
    draft: AgreementDraft, consultation_id: int, until: datetime, t: Translator
) -> Screen:
    """Explain that the agreement cannot be signed while the units comment on its draft."""
    layout = replace(
        lay_out_heading(draft.year, "", t), body=CommentsBeforeSigning(until).describe(t)
    )
    label = t("To the draft and its comments")
    return _compose_sending(
        draft, layout, button(label, "consult.show", consultation_id, style="primary"), t
    )
