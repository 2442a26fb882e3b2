"""The screens of a period's appraisal: the list of its sheets, explanations, appraisers."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.buttons import lead_with_primary, set_button_role
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.rulings.typed_points_view import write_fewer_points
from handlers.toolkit.formatting import (
    cite_item,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout, ProgressBar, Status, Tone
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import Page, find_page_number, page_menu, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.people.queries.members import MemberUnit
from models.scoring.queries.appraisal import get_declared_points
from models.scoring.queries.appraisal_overview import AppraisalOverview, BodyProgress, UnitAppraisal
from models.scoring.queries.waiting_sheets import WaitingSheet
from models.scoring.rules.stages import Stage

PER_PAGE = 12
_ITEMS_NAMED = 3
"""Of a sheet's changes or bonuses, more than this many are only counted."""


def _select_units(state: AppraisalOverview, page: int) -> Page[UnitAppraisal]:
    return select_page(state.rows, page, PER_PAGE, "appraisal.show", state.period.period_id)


def list_acceptable(state: AppraisalOverview, page: int) -> list[UnitAppraisal]:
    """List the sheets of a page that one act accepts. An outside body scores sheet by sheet."""
    if state.period.stage is not Stage.APPRAISAL or state.from_outside:
        return []
    return [row for row in _select_units(state, page).rows if row in state.to_accept]


def find_waiting_page(state: AppraisalOverview, sheet_id: int = 0) -> int:
    """Return the page of this sheet if it waits for the reader, or else of the first that does."""
    rows = [row for row in state.to_accept if row.sheet_id == sheet_id] or state.to_accept
    return find_page_number(rows[0], state.rows, PER_PAGE) if rows else 0


def render_overview(
    state: AppraisalOverview,
    page: int,
    waiting: Mapping[int, WaitingSheet],
    checksum: int,
    t: Translator,
) -> Screen:
    """List a page of the sheets, above the button that accepts those that are `waiting`."""
    listed = _select_units(state, page)
    entries = (
        _list_waiting_sheet(row, waiting[row.sheet_id], t)
        if row.sheet_id in waiting
        else _list_unit(state, row, t)
        for row in listed.rows
    )
    layout = Layout(
        t("Appraisal · %(period)s", period=period_of(state.period, t)),
        figure=_show_progress(state, t),
        progress=ProgressBar(_count_done(state), state.submitted),
        entries=tuple(entries),
        footnote=_describe_appraisers(state, t),
        section=t("Appraising"),
    )
    one_by_one = offer_waiting_sheets(state, t)
    others = _list_period_actions(state, t)
    if not waiting:
        actions = lead_with_primary((*one_by_one, *others))
        return compose(layout, (*listed.turning, *actions, make_home_row(t)), route=listed.route)

    question = join_lines(
        _explain_changing(listed.rows, waiting, t),
        t("Choose a sheet to open it. Accepting keeps your changes, and each unit may explain."),
    )
    rows = (
        (_offer_accepting(state, listed.number, len(waiting), checksum, t),),
        *listed.turning,
        *set_button_role("", one_by_one),
        *set_button_role("menu", others),
        make_home_row(t),
    )
    layout = replace(layout, question=question, confirms_list=True)
    return compose(layout, rows, route=listed.route)


def _explain_changing(
    rows: Sequence[UnitAppraisal], waiting: Mapping[int, WaitingSheet], t: Translator
) -> Markup:
    """Say how to change points, with an item of the first sheet that has one as the example."""
    for row in rows:
        sheet = waiting.get(row.sheet_id)
        if sheet and sheet.example and not sheet.totals_only:
            item = sheet.example
            return t(
                "To change points, write something like: %(unit)s item %(code)s to %(points)s "
                "because …",
                unit=row.name,
                code=item.label,
                points=write_fewer_points(item.state.item, item.declared, t),
            )
    return Markup()


def _offer_accepting(
    state: AppraisalOverview, page: int, count: int, checksum: int, t: Translator
) -> Button:
    if count < len(state.to_accept):
        label = t.n(
            "✅ Accept %(count)s sheet on this page",
            "✅ Accept %(count)s sheets on this page",
            count,
        )
    else:
        label = t.n("✅ Accept %(count)s waiting sheet", "✅ Accept all %(count)s sheets", count)
    return button(label, "appraisal.all", state.period.period_id, page, checksum, style="primary")


def _list_waiting_sheet(row: UnitAppraisal, sheet: WaitingSheet, t: Translator) -> Entry:
    total = t.points(sheet.declared)
    if sheet.appraised != sheet.declared:
        total = f"{total} → {t.points(sheet.appraised)}"
    return Entry(
        row.short_name,
        total,
        note=join_with_dots(*_list_doubts(sheet, t), *_list_exchanges_and_waits(row, t)),
        to=pack("appraisal.sheet", row.sheet_id),
    )


def _list_doubts(sheet: WaitingSheet, t: Translator) -> list[Markup]:
    doubts = []
    if sheet.changed:
        labels = [item.label for item in sheet.changed]
        doubts.append(t("changed: %(items)s", items=_name_items(labels, t)))
    if sheet.bonuses:
        claims = [f"{item.label} +{t.points(get_declared_points(item))}" for item in sheet.bonuses]
        doubts.append(t("bonus: %(items)s", items=_name_items(claims, t)))
    if sheet.unproven:
        doubts.append(
            t.n("%(count)s item lacks evidence", "%(count)s items lack evidence", sheet.unproven)
        )
    if sheet.amended:
        doubts.append(
            t.n(
                "%(count)s item edited by the unit",
                "%(count)s items edited by the unit",
                sheet.amended,
            )
        )
    if sheet.totals_only:
        doubts.append(t("totals only"))
    if sheet.needs_resending:
        doubts.append(t("to be sent again"))
    return doubts


def _name_items(names: Sequence[str], t: Translator) -> str:
    if len(names) > _ITEMS_NAMED:
        return t.n("%(count)s item", "%(count)s items", len(names))
    return ", ".join(names)


def describe_accepted_sheets(
    rows: Sequence[UnitAppraisal], held_back: Collection[int], t: Translator
) -> Markup:
    """Say how many sheets are accepted, and which units no message tells their result.

    `held_back` has the ids of the sheets that still wait for an outside body.
    """
    sent = [row for row in rows if row.sheet_id not in held_back]
    unreached = [row.short_name for row in sent if row.unreachable]
    notified = len(sent) - len(unreached)
    return join_lines(
        t.n("✅ Accepted: %(count)s sheet.", "✅ Accepted: %(count)s sheets.", len(rows)),
        notified
        and t.n(
            "%(count)s unit is being notified.", "%(count)s units are being notified.", notified
        ),
        unreached
        and t(
            "No message reaches %(units)s. Please tell them the result yourself.",
            units=t.joined(unreached),
        ),
        len(held_back)
        and t.n(
            "%(count)s result can be sent once the outside bodies have scored their parts.",
            "%(count)s results can be sent once the outside bodies have scored their parts.",
            len(held_back),
        ),
    )


def tabulate_appraisal(state: AppraisalOverview, t: Translator) -> WideTable:
    """Return all units as one table, for the page."""
    rows = []
    for entry in (_list_unit(state, row, t) for row in state.rows):
        if entry.status:
            status = to_plain_text(entry.status.to_text())
            note = to_plain_text(entry.note, 300)
            rows.append(WideRow((entry.label, status, note), entry.to))
    return WideTable(tuple(map(to_plain_text, (t("Unit"), t("State"), t("Note")))), tuple(rows))


def format_progress(state: AppraisalOverview, t: Translator) -> Markup:
    """Say how many units have a result, or how many sheets an outside body has scored."""
    return _show_progress(state, t).to_text()


def _count_done(state: AppraisalOverview) -> int:
    return state.submitted - len(state.to_accept) if state.from_outside else state.told


def _show_progress(state: AppraisalOverview, t: Translator) -> Figure:
    caption = (
        t("/%(all)s sheets scored", all=state.submitted)
        if state.from_outside
        else t("/%(all)s units have a result", all=state.submitted)
    )
    return Figure(str(_count_done(state)), caption)


def _list_unit(state: AppraisalOverview, row: UnitAppraisal, t: Translator) -> Entry:
    opens = state.period.stage is Stage.APPRAISAL and row.mine and row.submitted
    progress, *remarks = _list_remarks(row, t)
    tone: Tone = "neutral"
    if row.own and row.nobody:
        tone = "bad"
    elif row.told:
        tone = "good"
    elif row.submitted and not row.own:
        tone = "waiting"
    return Entry(
        row.short_name,
        status=Status(progress, tone),
        note=Markup(", ").join(remarks),
        to=pack("appraisal.sheet", row.sheet_id) if opens else "",
    )


def _list_remarks(row: UnitAppraisal, t: Translator) -> list[Markup]:
    if row.own and not row.told:
        # A unit is not even told how far others have come with it.
        remark = t("nobody can appraise it") if row.nobody else t("appraised by another unit")
        return [remark]
    return [_describe_progress(row, t), *_list_exchanges_and_waits(row, t)]


def _list_exchanges_and_waits(row: UnitAppraisal, t: Translator) -> list[Markup]:
    remarks = []
    if row.accepted:
        remarks.append(t("the unit agrees"))
    if row.explanations:
        remarks.append(
            t.n("%(count)s explanation waiting", "%(count)s explanations waiting", row.explanations)
        )
    if row.questions:
        remarks.append(
            t.n("%(count)s question to the unit", "%(count)s questions to the unit", row.questions)
        )
    if row.nobody:
        remarks.append(t("nobody can appraise it"))
    if row.awaited and row.submitted and not row.told:
        remarks.append(t("waiting for %(bodies)s", bodies=t.joined(row.awaited)))
    return remarks


def _describe_progress(row: UnitAppraisal, t: Translator) -> Markup:
    if row.returned:
        return t("returned for correction")
    if not row.submitted:
        return t("not submitted")
    if row.told:
        return (
            t("appraised; please tell the unit yourself") if row.unreachable else t("result sent")
        )
    if not row.done:
        return t("not appraised")
    done, whole = row.progress
    return t("%(done)s/%(all)s items", done=done, all=whole)


def _describe_appraisers(state: AppraisalOverview, t: Translator) -> Markup:
    nobody = any(row.nobody for row in state.rows)
    return join_lines(
        state.deputies
        and t("The head's sheet is appraised by: %(units)s.", units=t.joined(state.deputies)),
        state.appointed and t("Appointed to appraise: %(units)s.", units=t.joined(state.appointed)),
        nobody and t("Nobody can appraise the head's own sheet. Please appoint a unit."),
        *(_format_body(body, state.submitted, t) for body in state.bodies),
    )


def _format_body(body: BodyProgress, sheets: int, t: Translator) -> Markup:
    if not body.joined:
        return t("%(body)s: nobody has joined yet", body=body.short_name)
    return t(
        "%(body)s: %(done)s/%(all)s sheets scored",
        body=body.short_name,
        done=body.done,
        all=sheets,
    )


def offer_waiting_sheets(state: AppraisalOverview, t: Translator) -> Rows:
    """Offer to go through the sheets that wait for the reader."""
    if not state.to_accept or state.period.stage is not Stage.APPRAISAL:
        return ()
    label = t.n(
        "📋 Review %(count)s sheet",
        "📋 Review %(count)s sheets one by one",
        len(state.to_accept),
    )
    style = "" if state.waiting else "primary"
    return ((button(label, "appraisal.whole", state.to_accept[0].sheet_id, style=style),),)


def _list_period_actions(state: AppraisalOverview, t: Translator) -> Rows:
    period_id = state.period.period_id
    rows = []
    if state.waiting:
        count = len(state.waiting)
        label = t.n("💬 Answer %(count)s explanation", "💬 Answer %(count)s explanations", count)
        rows.append((button(label, "appraisal.answers", period_id, style="primary"),))
    if state.may_run and not state.period.stage.is_fixed:
        style = "primary" if any(row.nobody for row in state.rows) else ""
        label = t("👥 Appoint appraisers")
        rows.append((button(label, "appraisal.team", period_id, style=style),))
    if state.from_outside:
        return tuple(rows)
    return (*rows, (button(t("📊 Progress board"), "board.show", period_id),))


def render_explanations(state: AppraisalOverview, t: Translator, page: int = 0) -> Screen:
    """List the explanations that wait for the reader's answer, the oldest first."""
    period_id = state.period.period_id
    listed = page_menu(state.waiting, page, "appraisal.answers", period_id)
    layout = Layout(
        t("Explanations awaiting a reply"),
        body="" if state.waiting else t("All explanations have been answered."),
        entries=tuple(
            Entry(
                f"{explanation.short_name} · {cite_item(explanation.label, t)}",
                to=pack("appraisal.exchange", explanation.exchange_id),
            )
            for explanation in listed.rows
        ),
        section=t("Appraising"),
    )
    rows = (*listed.turning, make_back_row(t, "appraisal.show", period_id))
    return compose(layout, rows, route=listed.route)


def render_appraisers(
    state: AppraisalOverview,
    units: tuple[MemberUnit, ...],
    appointed: frozenset[int],
    t: Translator,
) -> Screen:
    """List the units to tick: a ticked one is appointed to appraise."""
    period_id = state.period.period_id
    rules = t(
        "An appointed unit can appraise any sheet except its own. The head appraises all the "
        "other units, and the deputy and the appointed units appraise the head's sheet."
    )
    layout = Layout(
        t("Appoint appraisers"),
        body=_describe_appraisers(state, t),
        entries=tuple(
            Entry(
                unit.short_name,
                to=pack(
                    "appraisal.dismiss" if unit.unit_id in appointed else "appraisal.appoint",
                    period_id,
                    unit.unit_id,
                ),
                selected=unit.unit_id in appointed,
            )
            for unit in units
        ),
        details=Details(t("Who appraises whom"), rules),
        section=t("Appraising"),
    )
    outside = button(
        t("🏛 Outside bodies"),
        "outside.show",
        state.period.cluster_id,
        state.period.year,
        role="menu",
    )
    rows = ((outside,), make_back_row(t, "appraisal.show", period_id))
    route = pack("appraisal.team", period_id)
    return compose(layout, rows, route=route)
