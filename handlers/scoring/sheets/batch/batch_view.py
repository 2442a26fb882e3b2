"""The list of units and totals that a batch would enter, and the question whose a file is."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.scoring.layouts import join_with_dots
from handlers.scoring.sheets.batch.files import BatchFile, Outcome, compute_checksum
from handlers.scoring.sheets.importing.filled_table_view import (
    count_notes,
    say_points_rounded,
    say_what_is_left_out,
)
from handlers.scoring.sheets.on_behalf.proxy_draft import ProxyDraft
from handlers.scoring.sheets.on_behalf.proxy_view import warn_of_saving
from handlers.toolkit.formatting import period_of
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Rows, Screen, button, compose, to_plain_text
from models.scoring.queries.period import PeriodState
from models.scoring.rules.totals_only import WHOLE

LINES_PER_PAGE = 10
TOTALS_PER_PAGE = 30
"""A typed total has a short line, so those of a large cluster are read back together."""
NAME_LENGTH = 60
RECEIPT_LENGTH = 1000


def keep_batch(period_id: int, files: Sequence[BatchFile]) -> dict[str, Any]:
    """Return the waiting files as a card keeps them."""
    stored = [file.model_dump_json(exclude_defaults=True) for file in files]
    return {"batch": period_id, "batch_files": stored} if files else {}


def name_batch(files: Sequence[BatchFile], t: Translator) -> Markup:
    """Return what a sentence calls the waiting files or totals."""
    if any(file.is_typed for file in files):
        return t.n("the points of %(count)s unit", "the points of %(count)s units", len(files))
    return t.n("%(count)s file that you sent", "%(count)s files that you sent", len(files))


def render_list(
    period: PeriodState,
    files: Sequence[BatchFile],
    outcomes: Sequence[Outcome],
    page: int,
    t: Translator,
    *,
    takes_totals: bool,
) -> Screen:
    """List each unit and total: the files that need a look, the other files, the typed totals."""
    period_id = period.period_id
    lines = list(zip(files, outcomes, strict=True))
    sent = [_describe_file(period_id, *line, t) for line in lines if not line[0].is_typed]
    sent.sort(key=lambda entry: not entry.warns)
    typed = _list_totals(period_id, [line for line in lines if line[0].is_typed], t)
    page_size = LINES_PER_PAGE if sent else TOTALS_PER_PAGE
    listed = select_page([*sent, *typed], page, page_size, "batch.show", period_id)
    is_correction = any(outcome.is_correction for outcome in outcomes)
    layout = Layout(
        t("Enter for a unit") if typed else t("The units' files"),
        context=period_of(period, t),
        status=Status(t("Not saved yet"), "waiting") if files else None,
        body=warn_of_saving(period.stage, t, is_correction=is_correction) if files else "",
        entries=_drop_repeated_headings(listed.rows),
        footnote=_explain_changes(files, t),
        confirms_list=True,
        keeps_list=bool(typed),
    )

    saving: Rows = ()
    if count := sum(outcome.save is not None for outcome in outcomes):
        label = t.n("✅ Save %(count)s sheet", "✅ Save %(count)s sheets", count)
        style = "" if any(entry.warns for entry in sent) else "primary"
        checksum = compute_checksum(files, outcomes)
        saving = ((button(label, "batch.save", period_id, checksum, style=style),),)
    return compose(
        layout,
        (*listed.turning, *saving, make_back_row(t, "home.show")),
        route=listed.route,
        asks=pack("batch.typed", period_id) if takes_totals else "",
        takes=pack("batch.take", period_id),
        kept=keep_batch(period_id, files),
    )


def _explain_changes(files: Sequence[BatchFile], t: Translator) -> Markup:
    if any(file.is_typed for file in files):
        return t(
            "To add or correct a total, type the name and the total. If the sheets came earlier, "
            "type for example “received yesterday”. Choose a line to leave it out."
        )
    if files:
        return t("Choose a line to change its unit or leave it out. You can send more files.")
    return t("You can send the files of all units here at once.")


def _list_totals(
    period_id: int, lines: Sequence[tuple[BatchFile, Outcome]], t: Translator
) -> list[Entry]:
    """Group the typed totals by their day and lateness, below those that cannot be saved."""
    entries = [_describe_total(period_id, file, outcome, t) for file, outcome in lines]
    headings = [entry.heading for entry in entries]
    return sorted(entries, key=lambda entry: (not entry.warns, headings.index(entry.heading)))


def _describe_total(period_id: int, file: BatchFile, outcome: Outcome, t: Translator) -> Entry:
    day = outcome.received_on and t("Received on %(day)s", day=t.date(outcome.received_on))
    return Entry(
        to_plain_text(file.name, NAME_LENGTH),
        _format_total(file, outcome, t),
        note=outcome.note,
        to=pack("batch.whose", period_id, file.key),
        heading=join_with_dots(day, outcome.lateness),
        warns=outcome.save is None,
    )


def _format_total(file: BatchFile, outcome: Outcome, t: Translator) -> str:
    """Return the total as she typed it, and what lateness leaves of it."""
    if file.points is None or outcome.total is None:
        return ""
    typed = file.points.totals[WHOLE]
    if typed == outcome.total:
        return t.points(typed)
    return f"{t.points(typed)} → {t.points(outcome.total)}"


def _drop_repeated_headings(entries: Sequence[Entry]) -> tuple[Entry, ...]:
    above = ["", *(entry.heading for entry in entries)]
    return tuple(
        replace(entry, heading="") if entry.heading == heading else entry
        for entry, heading in zip(entries, above, strict=False)
    )


def _describe_file(period_id: int, file: BatchFile, outcome: Outcome, t: Translator) -> Entry:
    name = to_plain_text(file.name, NAME_LENGTH)
    doubts = to_plain_text(", ".join(dict.fromkeys(outcome.doubts)), NAME_LENGTH)
    return Entry(
        outcome.unit or name,
        "" if outcome.total is None else t.points(outcome.total),
        note=join_with_dots(
            outcome.unit and name,
            outcome.note,
            outcome.lateness,
            outcome.save and file.points and _describe_other_columns(file.points, t),
            doubts and t("Points missing or not adding up: %(codes)s", codes=doubts),
        ),
        to=pack("batch.whose", period_id, file.key),
        short=name,
        warns=bool(doubts) or outcome.save is None,
    )


def _describe_other_columns(points: ProxyDraft, t: Translator) -> Markup:
    left_out = say_what_is_left_out(points.unread_columns, points.lost_notes, t)
    rounded = points.is_rounded and say_points_rounded(t)
    return join_with_dots(rounded, count_notes(points.notes, t), left_out)


def ask_unit(
    period_id: int,
    files: Sequence[BatchFile],
    file: BatchFile,
    sheets: Mapping[int, str],
    page: int,
    t: Translator,
) -> Screen:
    """Offer these sheets for one of the files, beginning with those that it may be."""
    likely = [sheet_id for sheet_id in file.sheets if sheet_id in sheets]
    entries = [
        Entry(sheets[sheet_id], to=pack("batch.assign", period_id, file.key, sheet_id))
        for sheet_id in dict.fromkeys([*likely, *sheets])
    ]
    listed = select_page(entries, page, LINES_PER_PAGE, "batch.whose", period_id, file.key)
    layout = Layout(
        t("Whose sheet is this?") if sheets else t("The units' files"),
        context=to_plain_text(file.name, NAME_LENGTH),
        body=t("The file names %(unit)s.", unit=sheets[likely[0]]) if len(likely) > 1 else "",
        entries=tuple(listed.rows),
    )
    drop = button(t("✖️ Leave this file out"), "batch.assign", period_id, file.key, 0)
    return compose(
        layout,
        (*listed.turning, (drop,), make_back_row(t, "batch.show", period_id)),
        route=listed.route,
        takes=pack("batch.take", period_id),
        kept=keep_batch(period_id, files),
    )


def ask_about_total(
    period_id: int, files: Sequence[BatchFile], file: BatchFile, t: Translator
) -> Screen:
    """Offer to leave a typed total out, or to type it again."""
    layout = Layout(
        t("Entering for: %(unit)s", unit=file.name),
        question=t("To correct the total, type the name and the total again."),
    )
    drop = button(t("✖️ Leave this unit out"), "batch.assign", period_id, file.key, 0)
    return compose(
        layout,
        ((drop,), make_back_row(t, "batch.show", period_id)),
        route=pack("batch.whose", period_id, file.key),
        asks=pack("batch.typed", period_id),
        kept=keep_batch(period_id, files),
    )


def write_receipt(outcomes: Sequence[Outcome], t: Translator) -> Markup:
    """Name the units whose sheets were saved, with their totals."""
    saved = "; ".join(
        f"{outcome.unit} ({t.points(outcome.total)})"
        for outcome in outcomes
        if outcome.total is not None
    )
    return t("✅ Saved for %(units)s.", units=to_plain_text(saved, RECEIPT_LENGTH))
