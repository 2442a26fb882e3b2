"""Move a sheet that was entered for the wrong unit to the right one."""

from markupsafe import Markup

from handlers.scoring.sheets.on_behalf.proxy import show_units
from handlers.toolkit import on
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose
from handlers.toolkit.turn import Turn
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.sheets.proxy import move_entry
from models.scoring.queries.progress_board import load_board
from models.scoring.refusals import ProxyChanged
from models.scoring.rules.stages import Stage

UNITS_SHOWN = 16


def _load_entered_sheet(turn: Turn, sheet_id: int) -> OpenSheet:
    opened = access.load_proxy_sheet(turn.session, turn.me, sheet_id, turn.today)
    if opened.entry is None:
        raise ProxyChanged
    return opened


@on.show("proxy.whose")
def ask_right_unit(turn: Turn, sheet_id: int, page: int = 0) -> Screen:
    """Ask which unit the entered sheet came from."""
    opened = _load_entered_sheet(turn, sheet_id)
    t = turn.t
    rows = load_board(turn.session, opened.period, turn.me, turn.now, turn.today).rows
    others = [row for row in rows if row.may_enter and row.sheet_id != sheet_id]
    others.sort(key=lambda row: bool(row.proxy))
    listed = select_page(others, page, UNITS_SHOWN, "proxy.whose", sheet_id)
    layout = Layout(
        t("Whose sheet is it?"),
        context=t(
            "Entered for %(unit)s: %(points)s points",
            unit=opened.unit_name,
            points=t.points(opened.sheet.points),
        ),
        body="" if others else t("Every other unit has submitted its own sheet."),
        entries=tuple(
            Entry(
                row.short_name,
                note=t("has an entry; the two are exchanged") if row.proxy else "",
                to=pack("proxy.moving", sheet_id, row.sheet_id),
            )
            for row in listed.rows
        ),
        section=t("Enter for a unit"),
    )
    return compose(
        layout,
        (*listed.turning, make_back_row(t, "proxy.show", sheet_id)),
        route=listed.route,
        is_dialog=True,
    )


@on.show("proxy.moving")
def preview_move(turn: Turn, sheet_id: int, target_id: int) -> Screen:
    """Show what moving the entry to another unit's sheet entails."""
    source = _load_entered_sheet(turn, sheet_id)
    t = turn.t
    target = access.load_proxy_sheet(turn.session, turn.me, target_id, turn.today)
    stage = source.period.stage
    nothing = t("Not submitted")
    moved = t.points(source.sheet.points)
    other = t.points(target.sheet.points) if target.entry else nothing
    open_table_note = (
        t("The score table is open: these points go into it at once, as a new version.")
        if stage is Stage.REVIEW
        else None
    )
    correction = Correction(
        section=t("Move the sheet"),
        change=Markup("{} → {}").format(source.unit_name, target.unit_name),
        consequences=[
            Entry(target.unit_name, Markup("{} → {}").format(other, moved)),
            Entry(source.unit_name, Markup("{} → {}").format(moved, other)),
            None if stage is Stage.SCORING else t("What was appraised of it is dropped"),
            open_table_note,
            t("Both units are told"),
        ],
        stays=t("The points, the day received and the original go with the sheet."),
    )
    return preview_correction(
        correction,
        button(
            t("Move the sheet"),
            "proxy.move",
            sheet_id,
            source.entry_number,
            target_id,
            target.entry_number,
        ),
        pack("proxy.show", sheet_id),
        t,
        route=pack("proxy.moving", sheet_id, target_id),
    )


@on.act("proxy.move")
def move_sheet(
    turn: Turn, sheet_id: int, entry_number: int, target_id: int, target_number: int
) -> Screen:
    """Move the entry as it was shown."""
    move_entry(
        turn.session, turn.me, (sheet_id, entry_number), (target_id, target_number), turn.now
    )
    target = access.load_proxy_sheet(turn.session, turn.me, target_id, turn.today)
    notice = turn.t(
        "✅ Entered for %(unit)s: %(points)s points.",
        unit=target.unit_name,
        points=turn.t.points(target.sheet.points),
    )
    return show_units(turn, target.period.id).with_notice(notice)
