"""The list of units and totals that files would enter, and the question whose a file is."""

from collections.abc import Mapping, Sequence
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
from handlers.toolkit.formatting import period_of
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Rows, Screen, button, compose, to_plain_text
from models.scoring.queries.period import PeriodState

LINES_PER_PAGE = 10
NAME_LENGTH = 60
RECEIPT_LENGTH = 1000


def keep_batch(period_id: int, files: Sequence[BatchFile]) -> dict[str, Any]:
    """Return the waiting files as a card keeps them."""
    stored = [file.model_dump_json(exclude_defaults=True) for file in files]
    return {"batch": period_id, "batch_files": stored} if files else {}


def render_list(
    period: PeriodState,
    files: Sequence[BatchFile],
    outcomes: Sequence[Outcome],
    page: int,
    t: Translator,
) -> Screen:
    """List each file's unit and total, beginning with those that need a look."""
    period_id = period.period_id
    entries = [
        _describe_file(period_id, file, outcome, t)
        for file, outcome in zip(files, outcomes, strict=True)
    ]
    entries.sort(key=lambda entry: not entry.warns)
    listed = select_page(entries, page, LINES_PER_PAGE, "batch.show", period_id)
    footnote = (
        t("Choose a line to change its unit or leave it out. You can send more files.")
        if files
        else t("You can send the files of all units here at once.")
    )
    layout = Layout(
        t("The units' files"),
        context=period_of(period, t),
        status=Status(t("Not saved yet"), "waiting") if files else None,
        entries=tuple(listed.rows),
        footnote=footnote,
        confirms_list=True,
    )

    saving: Rows = ()
    if count := sum(outcome.save is not None for outcome in outcomes):
        label = t.n("✅ Save %(count)s sheet", "✅ Save %(count)s sheets", count)
        style = "" if entries[0].warns else "primary"
        checksum = compute_checksum(files, outcomes)
        saving = ((button(label, "batch.save", period_id, checksum, style=style),),)
    return compose(
        layout,
        (*listed.turning, *saving, make_back_row(t, "home.show")),
        route=listed.route,
        takes=pack("batch.take", period_id),
        kept=keep_batch(period_id, files),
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


def write_receipt(outcomes: Sequence[Outcome], t: Translator) -> Markup:
    """Name the units whose sheets were saved, with their totals."""
    saved = "; ".join(
        f"{outcome.unit} ({t.points(outcome.total)})"
        for outcome in outcomes
        if outcome.total is not None
    )
    return t("✅ Saved for %(units)s.", units=to_plain_text(saved, RECEIPT_LENGTH))
