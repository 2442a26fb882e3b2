"""Accept the waiting sheets at once, as declared wherever no appraiser has changed them."""

from dataclasses import dataclass
from decimal import Decimal

from handlers import on
from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.navigation import back_button
from handlers.route import pack
from handlers.scoring.appraising.appraisal import send_result
from handlers.scoring.appraising.appraisal_overview import read_overview, show_overview
from handlers.scoring.layouts import keep_to_notice
from handlers.screen import Screen, button, compose, join_lines
from handlers.turn import Turn
from models.record.rules import hash_value
from models.scoring.actions.appraisal import agree_rest
from models.scoring.actions.stage_changes import close_scoring
from models.scoring.queries.appraisal import AppraisalView, load_appraisal
from models.scoring.queries.appraisal_overview import UnitAppraisal
from models.scoring.queries.appraised_total import sum_appraised


@dataclass(frozen=True, slots=True)
class _WaitingSheet:
    unit: UnitAppraisal
    appraisal: AppraisalView
    total: Decimal


def _list_acceptable(turn: Turn, period_id: int) -> list[_WaitingSheet]:
    sheets = []
    for unit in read_overview(turn, period_id).acceptable:
        appraisal = load_appraisal(turn.session, turn.me, unit.sheet_id, turn.now)
        sheets.append(_WaitingSheet(unit, appraisal, sum_appraised(turn.session, appraisal).total))
    return sheets


def _take_fingerprint(sheets: list[_WaitingSheet]) -> str:
    return hash_value([[sheet.unit.sheet_id, str(sheet.total)] for sheet in sheets])[:8]


def _note_exceptions(view: AppraisalView, t: Translator) -> str:
    unproven = sum(item.unproven for item in view.sheet.items.values())
    changed = len(view.differing)
    notes = (
        unproven
        and t.n("%(count)s item lacks evidence", "%(count)s items lack evidence", unproven),
        changed
        and t.n("%(count)s changed item stays so", "%(count)s changed items stay so", changed),
    )
    return "; ".join(note for note in notes if isinstance(note, str))


@on.show("appraisal.acceptable")
def show_sheets_to_accept(turn: Turn, period_id: int) -> Screen:
    """List the sheets with their totals and missing evidence, before they are accepted."""
    t, sheets = turn.t, _list_acceptable(turn, period_id)
    if not sheets:
        return show_overview(turn, period_id)
    entries = tuple(
        Entry(
            sheet.unit.short_name,
            t.points(sheet.total),
            note=_note_exceptions(sheet.appraisal, t),
            to=pack("appraisal.sheet", sheet.unit.sheet_id),
        )
        for sheet in sheets
    )
    footnote = t("Units that have joined are told at once. Points can still be changed afterwards.")
    layout = Layout(t("Accept as declared"), entries=entries, footnote=footnote)
    label = t.n("Accept this %(count)s sheet", "Accept these %(count)s sheets", len(sheets))
    accept = button(
        label, "appraisal.accept_all", period_id, _take_fingerprint(sheets), style="primary"
    )
    singly = button(
        t("Look at each sheet"), "appraisal.whole", sheets[0].unit.sheet_id, role="link"
    )
    back = back_button(t, "appraisal.show", period_id)
    rows = ((accept,), (singly,), (back,))
    return compose(layout, rows, route=pack("appraisal.acceptable", period_id))


@on.act("appraisal.accept_all")
def accept_listed_sheets(turn: Turn, period_id: int, fingerprint: str) -> Screen:
    """Accept exactly the sheets and totals that were on screen, and tell their units."""
    sheets = _list_acceptable(turn, period_id)
    if sheets and fingerprint != _take_fingerprint(sheets):
        notice = turn.t("⚠️ The sheet has changed meanwhile. Please look at it again.")
        return show_sheets_to_accept(turn, period_id).with_notice(notice)
    for sheet in sheets:
        agree_rest(turn.session, turn.me, sheet.unit.sheet_id, "", turn.now)
        send_result(turn, sheet.unit.sheet_id)
    t, screen = turn.t, show_overview(turn, period_id)
    if not sheets:
        return screen
    names = t.joined([sheet.unit.short_name for sheet in sheets if sheet.unit.unreachable])
    notice = join_lines(
        t.n("✅ %(count)s sheet is accepted.", "✅ %(count)s sheets are accepted.", len(sheets)),
        names and t("Please tell these units their result yourself: %(units)s.", units=names),
    )
    screen = screen.with_notice(notice)
    return keep_to_notice(screen) if turn.by_zalo else screen


@on.act("appraisal.begin")
def begin_appraisal(turn: Turn, period_id: int) -> Screen:
    """Close self-scoring, and list the sheets that wait."""
    close_scoring(turn.session, turn.me, period_id, turn.now)
    notice = turn.t("✅ Self-scoring is closed; appraisal begins.")
    return show_sheets_to_accept(turn, period_id).with_notice(notice)
