"""Screens of an unsent announcement: its text, its recipients, and the preview."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from markupsafe import Markup

from handlers.announcements.announcement_view import lay_out_announcement, make_list_button
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import count_units, list_warnings, make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Rows, Screen, button, compose
from models.announcements.queries import Announced, AnnouncementAudience
from models.people.queries.members import MemberUnit

ADDRESSED_PER_PAGE = 8


ADDRESSED_NAMED = 6
"""Units that are named one by one; more would push the text off the screen."""


SAID_AT_MOST = 3000


@dataclass(frozen=True, slots=True)
class AnnouncementDraft:
    """An unsent announcement, which the head's screen keeps."""

    cluster_id: int
    draft_id: str
    said: str = ""
    sha256: str = ""
    file_name: str = ""
    file_kind: str = ""
    units: tuple[int, ...] | None = None
    """The recipients; None means all units."""

    @property
    def empty(self) -> bool:
        """Whether the draft has neither a text nor a file."""
        return not self.said and not self.sha256

    def to_kept(self) -> Mapping[str, Any]:
        """Serialize the draft for the screen to keep."""
        return {
            "cluster": self.cluster_id,
            "stamp": self.draft_id,
            "said": self.said,
            "file": [self.sha256, self.file_name, self.file_kind],
            "units": None if self.units is None else list(self.units),
        }


def read_draft(kept: Mapping[str, Any], cluster_id: int) -> AnnouncementDraft | None:
    """Return the draft that a screen keeps, or None if it keeps none for this cluster."""
    if kept.get("cluster") != cluster_id or "said" not in kept:
        return None
    units = kept["units"]
    (sha256, name, kind) = kept["file"]
    chosen = None if units is None else tuple(units)
    return AnnouncementDraft(
        cluster_id=cluster_id,
        draft_id=kept["stamp"],
        said=kept["said"],
        sha256=sha256,
        file_name=name,
        file_kind=kind,
        units=chosen,
    )


def _make_draft_screen(
    draft: AnnouncementDraft, layout: Layout, rows: Rows, route: str, *, asks: bool = True
) -> Screen:
    """Make a screen that keeps the draft and, with `asks`, takes a text or a file for it."""
    cluster_id = draft.cluster_id
    return compose(
        layout,
        rows,
        route=route,
        asks=pack("announce.typed", cluster_id) if asks else "",
        takes=pack("announce.take", cluster_id) if asks else "",
        kept=draft.to_kept(),
    )


def ask_text(draft: AnnouncementDraft, cluster_name: str, t: Translator) -> Screen:
    """Ask for the announcement's text, a file, or both."""
    layout = Layout(
        t("New announcement"),
        context=cluster_name,
        question=t(
            "Please type the text (at most %(limit)s characters), or send a file or a picture; "
            "what is written under it becomes the text.",
            limit=SAID_AT_MOST,
        ),
        footnote=t("Nothing is sent before it is confirmed on the next screen."),
        placeholder=t("Text of the announcement"),
    )
    rows = make_rows(make_list_button(draft.cluster_id, t))
    return _make_draft_screen(draft, layout, rows, pack("announce.new", draft.cluster_id))


def render_preview(
    draft: AnnouncementDraft, like: Announced, audience: AnnouncementAudience, t: Translator
) -> Screen:
    """Show the exact message, who gets it and when, with the button that sends it."""
    cluster_id = draft.cluster_id
    footnote = (
        t("Type on to add to it or replace it; a file can be sent, too.")
        if draft.said
        else t("To add a text, type it.")
    )
    layout = replace(
        lay_out_announcement(replace(like, said=draft.said), t, *_list_audience(audience, t)),
        status=Status(t("Not sent yet"), "waiting"),
        footnote=footnote,
    )
    choose = button(t("Choose the units"), "announce.units", cluster_id, 0, role="link")
    rows = make_rows(
        bool(audience.units)
        and button(
            t("📤 Send the announcement"),
            "announce.send",
            cluster_id,
            draft.draft_id,
            style="primary",
        ),
        choose if audience.units else replace(choose, style="primary", role=""),
        bool(draft.sha256)
        and button(t("Without the file"), "announce.nofile", cluster_id, role="link"),
        make_list_button(cluster_id, t),
    )
    return _make_draft_screen(draft, layout, rows, pack("announce.preview", cluster_id))


def _list_audience(audience: AnnouncementAudience, t: Translator) -> tuple[Entry, ...]:
    count = len(audience.units)
    if not count:
        return list_warnings([t("No unit has been chosen yet.")])
    names = _join_first_names([unit.short_name for unit in audience.units], t)
    label = (
        t.n("For all %(count)s unit", "For all %(count)s units", count)
        if count == audience.members
        else t.n(
            "For %(count)s unit: %(units)s", "For %(count)s units: %(units)s", count, units=names
        )
    )
    notes = [t.n("%(count)s person gets it now.", "%(count)s people get it now.", audience.at_once)]
    if audience.from_when:
        notes.append(
            t.n(
                "%(count)s person is in quiet hours and gets it from %(when)s.",
                "%(count)s people are in quiet hours and get it from %(when)s.",
                audience.later,
                when=t.moment(audience.from_when),
            )
        )
    unreached = t(
        "Nobody can be written to at: %(units)s.", units=_join_first_names(audience.silent, t)
    )
    return (
        Entry(label, note=Markup(" ").join(notes)),
        *list_warnings([unreached] if audience.silent else []),
    )


def _join_first_names(units: Sequence[str], t: Translator) -> str:
    """Join the first few names, and say how many more there are."""
    more = len(units) - ADDRESSED_NAMED
    rest = [t.n("%(count)s more unit", "%(count)s more units", more)] if more > 0 else []
    return t.joined([*units[:ADDRESSED_NAMED], *rest])


def render_recipients(
    draft: AnnouncementDraft, members: tuple[MemberUnit, ...], page: int, t: Translator
) -> Screen:
    """List the units; pressing one adds it to the recipients or removes it."""
    cluster_id = draft.cluster_id
    everybody = {unit.unit_id for unit in members}
    pager = select_page(members, page, ADDRESSED_PER_PAGE, "announce.units", cluster_id)
    chosen = everybody if draft.units is None else everybody & set(draft.units)
    layout = Layout(
        t("Which units receive the announcement?"),
        figure=count_units(len(chosen), len(members), t("units are chosen")),
        entries=tuple(
            Entry(
                unit.short_name,
                to=pack(
                    "announce.pick",
                    cluster_id,
                    unit.unit_id,
                    int(unit.unit_id not in chosen),
                    pager.number,
                ),
                selected=unit.unit_id in chosen,
            )
            for unit in pager.rows
        ),
    )
    rows = make_rows(
        *pager.turning,
        (
            button(t("All units"), "announce.all", cluster_id, 1, pager.number, role="link"),
            button(t("No unit"), "announce.all", cluster_id, 0, pager.number, role="link"),
        ),
        button(t("➡️ Continue"), "announce.preview", cluster_id, style="primary"),
        back_button(t, "announce.preview", cluster_id),
    )
    return _make_draft_screen(draft, layout, rows, pager.route, asks=False)
