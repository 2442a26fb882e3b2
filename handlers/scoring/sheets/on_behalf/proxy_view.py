"""The screens on which a sheet is entered on a unit's behalf."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta

from markupsafe import Markup

from handlers.scoring.buttons import set_button_role
from handlers.scoring.sheets.importing.filled_table_view import (
    count_notes,
    describe_mismatched_totals,
    name_column,
    name_total,
    say_points_rounded,
    say_what_is_left_out,
)
from handlers.scoring.sheets.on_behalf.proxy_draft import ProxyDraft
from handlers.scoring.sheets.sheet_view import make_part_entry
from handlers.scoring.sheets.submitting.submission_view import (
    describe_lateness,
    describe_receipt,
    name_sheet,
)
from handlers.scoring.wording.item_view import format_answer, format_scored_answer
from handlers.toolkit.formatting import format_highest_points, format_with_code, period_of
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    InputField,
    LetterParts,
    PageParts,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    split_into_rows,
    to_plain_text,
)
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds import ADDED
from models.criteria.rules.table import CriteriaTable
from models.scoring.queries.progress_board import Board
from models.scoring.queries.sheets.sheet import SheetDetails, SheetStatus
from models.scoring.rules.stages import Stage
from models.scoring.rules.totals_only import collapse_parts, list_scorable
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.topic_names import make_board_topic

UNITS_SHOWN = 12
LINES_SHOWN = 10
DAYS_OFFERED = 3


def list_units(
    state: Board,
    page: int,
    t: Translator,
    own_unit_id: int | None,
    example_points: int,
    *,
    takes_files: bool,
) -> Screen:
    """Offer the units without a sheet, then those whose entry can be corrected."""
    period_id = state.period.period_id
    rows = sorted((row for row in state.rows if row.may_enter), key=lambda row: bool(row.proxy))
    current_page = select_page(rows, page, UNITS_SHOWN, "proxy.units", period_id)
    missing = [row.short_name for row in rows if row.proxy is None]
    waiting = bool(missing)
    is_complete = state.may_run and not state.owing and state.period.stage is Stage.SCORING
    own_rows = [row for row in state.owing if row.unit_id == own_unit_id]
    entered = Status(t("Entered"), "good")
    not_submitted = Status(t("Not submitted"), "waiting")
    footnote = (
        t("Once self-scoring is closed, no unit can change its sheet.") if is_complete else ""
    )
    layout = Layout(
        t("Enter for a unit"),
        context=period_of(state.period, t),
        body=join_lines(
            not waiting and t("No other unit is left to enter."),
            own_rows and t("Your own unit scores itself, and has not submitted its sheet yet."),
            takes_files and waiting and t("You can send the files of all units here at once."),
        ),
        entries=tuple(
            Entry(
                row.short_name,
                status=entered if row.proxy else not_submitted,
                to=pack("proxy.show", row.sheet_id),
                action=t("Correct") if row.proxy else "",
            )
            for row in current_page.rows
        ),
        question=_ask_for_totals(missing, example_points, t) if rows else "",
        footnote=footnote,
    )
    onward = []
    if is_complete and state.period.code is PeriodCode.MID_YEAR:
        onward = [button(t("Close self-scoring"), "agreeing.close", period_id)]
    elif is_complete:
        onward = [button(t("Close self-scoring and appraise"), "appraisal.begin", period_id)]
    elif own_rows and not waiting:
        onward = [button(t("📋 Our self-assessment"), "sheet.show", own_rows[0].sheet_id)]
    back = button(t("◀️ Back to the board"), "board.show", period_id)
    back = replace(back, role="back") if waiting or onward else replace(back, style="primary")
    main = [(replace(step, style="primary"),) for step in onward]
    return compose(
        layout,
        (*main, *current_page.turning, (back,)),
        route=current_page.route,
        topic=make_board_topic(period_id),
        asks=pack("batch.typed", period_id) if rows else "",
        takes=pack("batch.take", period_id) if takes_files else "",
    )


def _ask_for_totals(names: Sequence[str], points: int, t: Translator) -> Markup:
    if not names:
        return t("To correct a total, type the unit's name and the right total.")
    example = ", ".join(f"{name} {points - place}" for place, name in enumerate(names[:2]))
    return t(
        "Choose a unit, or type names and totals at once, such as: %(example)s", example=example
    )


def suggest_total(table: CriteriaTable) -> int:
    """Return a likely total, for an example."""
    return int(table.scale.base_max * 95 / 100)


def _lay_out_entry(status: SheetStatus, t: Translator) -> Layout:
    return Layout(
        t("Entering for: %(unit)s", unit=status.unit_name), context=period_of(status.period, t)
    )


def render_draft(
    view: SheetDetails,
    table: CriteriaTable,
    draft: ProxyDraft,
    page: int,
    t: Translator,
    *,
    by_page: bool,
    is_saved: bool,
) -> Screen:
    """Show what saving the draft would submit: warnings first, then parts, then items."""
    status = view.status
    has_points = bool(draft.answers or draft.totals)
    warnings = list(_list_warnings(view, table, draft, t))
    entries = [*warnings, *(_list_points(view, draft, t) if has_points else ())]
    current_page = select_page(entries, page, LINES_SHOWN, "proxy.show", status.sheet_id)
    layout = replace(_lay_out_entry(status, t), entries=tuple(current_page.rows))
    original = draft.files and t(
        "📎 Original: %(names)s", names=to_plain_text(", ".join(draft.files.values()), 200)
    )
    if has_points:
        pages = current_page.last + 1
        entry_status = (
            Status(t("Entered"), "good") if is_saved else Status(t("Not saved yet"), "waiting")
        )
        layout = replace(
            layout,
            status=entry_status,
            due=t("Received on %(day)s", day=t.date(draft.received_on)),
            figure=Figure(t.points(view.points), t("self-scored points")),
            body=join_lines(
                name_column(draft.heading, t),
                draft.is_rounded and say_points_rounded(t),
                count_notes(draft.notes, t),
                say_what_is_left_out(draft.unread_columns, draft.lost_notes, t),
                describe_lateness(status, t),
                not is_saved
                and warn_of_saving(status.period.stage, t, is_correction=bool(draft.seen)),
            ),
            footnote=join_lines(
                pages > 1
                and t("Page %(page)s of %(pages)s", page=current_page.number + 1, pages=pages),
                original or t("📎 No original yet: send its file or a photo here."),
                t(
                    "To correct points, type for example %(example)s",
                    example=_format_example(
                        table if draft.answers else collapse_parts(table, draft.totals)
                    ),
                ),
            ),
        )
    else:
        layout = replace(
            layout,
            body=join_lines(original),
            question=t(
                "What is the unit's total? Or send the Word or Excel table that it filled in."
            ),
            placeholder=t("For example %(points)s", points=suggest_total(table)),
            details=_explain_typing(table, t),
            file_buttons="photo",
        )
    form = (
        [button(t("📝 Fill in the whole table"), "proxy.form", status.sheet_id)] if by_page else []
    )
    save = button(
        t("✅ Save %(points)s points", points=t.points(view.points)),
        "proxy.save",
        status.sheet_id,
        draft.checksum,
        style="" if warnings else "primary",
    )
    return compose(
        layout,
        (
            *(((save,),) if has_points and not is_saved else ()),
            *current_page.turning,
            *set_button_role(
                "menu", split_into_rows([*form, *_offer_changes(status, draft, t)], 2)
            ),
            make_back_row(t, "proxy.units", status.period.period_id),
        ),
        route=current_page.route,
        asks=pack("proxy.typed", status.sheet_id),
        takes=pack("proxy.take", status.sheet_id),
        kept={} if is_saved else draft.kept,
    )


def _explain_typing(table: CriteriaTable, t: Translator) -> Details:
    parts = "; ".join(
        f"{section.label}={section.max.normalize():f}" for section in table.sections[:3]
    )
    text = join_lines(
        len(table.parts) > 1 and t("Each part: <code>%(example)s</code>", example=parts),
        t("Each item, a line each: <code>%(example)s</code>", example=_format_example(table)),
    )
    return Details(t("Type parts or items"), text)


def _format_example(table: CriteriaTable) -> str:
    return f"{table.items[0].label}={table.items[0].max.normalize():f}"


def warn_of_saving(stage: Stage, t: Translator, *, is_correction: bool) -> Markup:
    """Say what else saving an entry changes once self-scoring is closed."""
    return join_lines(
        is_correction
        and stage is not Stage.SCORING
        and t("Changed items lose their appraised and agreed points."),
        stage is Stage.REVIEW
        and t("The score table is open: these points go into it at once, as a new version."),
    )


def _list_warnings(
    view: SheetDetails, table: CriteriaTable, draft: ProxyDraft, t: Translator
) -> Iterator[Entry]:
    answers = {code: state.answer for code, state in view.items.items() if state.answer}
    for label, reason in (
        *draft.warnings.items(),
        *describe_mismatched_totals(table, answers, draft.totals, t),
    ):
        yield Entry(
            Markup("{}: {}").format(name_total(table.get_label(label), t), reason), warns=True
        )
    if answers and (missing := view.totals.missing):
        heading = t.n(
            "%(count)s item is unanswered and scores 0.",
            "%(count)s items are unanswered and score 0.",
            len(missing),
        )
        yield Entry(
            heading, note=to_plain_text(", ".join(map(table.get_label, missing)), 120), warns=True
        )


def _list_points(view: SheetDetails, draft: ProxyDraft, t: Translator) -> Iterator[Entry]:
    parts = view.loaded.table.parts
    if len(parts) > 1:  # an only part would repeat the total
        for part in parts:
            yield make_part_entry(view, part, t)
    # Of a long table, only what is not full points is worth a look.
    full = _find_full_items(view, draft) if len(draft.answers) > LINES_SHOWN else set()
    if full:
        yield Entry(
            t.n("%(count)s item has full points.", "%(count)s items have full points.", len(full))
        )
    for code, state in view.items.items():
        if code in draft.answers and code not in full:
            answer = format_scored_answer(
                state.item, draft.answers[code], state.target, t, view.status.late_days
            )
            yield Entry(to_plain_text(format_with_code(state.item, t)), note=answer)


def _find_full_items(view: SheetDetails, draft: ProxyDraft) -> set[str]:
    return {
        code
        for code, state in view.items.items()
        if code in draft.answers
        and state.item.kind not in ADDED
        and view.totals.workings[code].points == state.item.max
    }


def _offer_changes(status: SheetStatus, draft: ProxyDraft, t: Translator) -> Iterator[Button]:
    sheet_id = status.sheet_id
    if draft.answers or draft.totals:
        yield button(t("🗓 Day received"), "proxy.day", sheet_id)
        yield button(t("Enter the points anew"), "proxy.clear", sheet_id, 0)
    else:
        yield button(t("📄 Blank workbook"), "proxy.workbook", sheet_id)
    if draft.files:
        yield button(t("Detach the original"), "proxy.clear", sheet_id, 1)
    if draft.seen:
        yield button(t("Wrong unit: move it"), "proxy.whose", sheet_id)
        yield button(t("🗑 Remove the entry"), "proxy.drop", sheet_id)


def render_form(
    status: SheetStatus, table: CriteriaTable, draft: ProxyDraft, t: Translator
) -> Screen:
    """Offer a field for the total, for each part and for each item."""
    answers = draft.answers | {code: Answer(points) for code, points in draft.totals.items()}
    fields = tuple(
        InputField(
            code,
            to_plain_text(format_with_code(item, t), 300),
            to_plain_text(t("up to %(points)s", points=format_highest_points(item, t))),
            to_plain_text(format_answer(item, answers[code], t)) if code in answers else "",
            wrong=draft.warnings.get(code, ""),
        )
        for code, item in list_scorable(table).items()
    )
    return compose(
        replace(
            _lay_out_entry(status, t), body=t("Fill in the total, or the parts, or the items.")
        ),
        (make_back_row(t, "proxy.show", status.sheet_id),),
        route=pack("proxy.form", status.sheet_id),
        kept=draft.kept,
        page=PageParts(
            fields=fields,
            fills=pack("proxy.filled", status.sheet_id),
            grid=pack("grid.proxy", status.sheet_id),
        ),
    )


def ask_day_sheet_received(
    status: SheetStatus, draft: ProxyDraft, today: date, t: Translator
) -> Screen:
    """Ask for the day received; offer the last days, and the deadline's if that has passed."""
    days = {today - timedelta(days=back) for back in range(DAYS_OFFERED)}
    days.add(min(today, get_local_date(status.due_at)))
    offers = [button(t.date(day), "proxy.dated", status.sheet_id, day) for day in sorted(days)]
    layout = replace(
        _lay_out_entry(status, t),
        question=t("On which day was the unit's sheet received?"),
        footnote=t("Up to and including %(day)s it is in time.", day=t.date(status.due_at)),
    )
    return compose(
        layout,
        (
            *set_button_role("choice", split_into_rows(offers, 2)),
            make_back_row(t, "proxy.show", status.sheet_id),
        ),
        route=pack("proxy.day", status.sheet_id),
        asks=pack("proxy.dated", status.sheet_id),
        kept=draft.kept,
        page=PageParts(expects="date"),
    )


def ask_removal(status: SheetStatus, draft: ProxyDraft, t: Translator) -> Screen:
    """Ask before an entry is removed; the main button keeps it."""
    question = t("Remove this entry with its appraisal? The unit then counts as not submitted.")
    back = button(t("◀️ Back"), "proxy.show", status.sheet_id, style="primary")
    remove = button(
        t("🗑 Remove the entry"), "proxy.remove", status.sheet_id, draft.seen, style="danger"
    )
    return compose(
        replace(_lay_out_entry(status, t), question=question),
        ((back,), (remove,)),
        route=pack("proxy.drop", status.sheet_id),
        kept=draft.kept,
    )


def describe_removal(status: SheetStatus, t: Translator) -> Markup:
    """Say that an entry was removed."""
    return t(
        "The sheet entered for %(unit)s was removed; the unit counts as not submitted.",
        unit=status.unit_name,
    )


def write_receipt(view: SheetDetails, t: Translator, *, own: bool) -> Screen:
    """Write the receipt of an entry, to the unit (`own`) or to the head."""
    text = join_paragraphs(
        t("The sheet was entered on the unit's behalf."),
        describe_receipt(view, t),
        t("<b>Total: %(points)s points</b>", points=t.points(view.points)),
        own and t("Please open the sheet and check it."),
    )
    return compose_sheet_notice(text, view.status, t, own=own)


def compose_sheet_notice(text: Markup, status: SheetStatus, t: Translator, *, own: bool) -> Screen:
    """Put a text below the sheet's heading, with a button that opens the sheet."""
    route = "sheet.show" if own else "board.unit"
    link = button(t("📋 Open the sheet"), route, status.sheet_id, style="primary")
    layout = Layout(t("Self-assessment sheet"), context=name_sheet(status, t), body=text)
    return compose(
        layout,
        ((link,),),
        letter=LetterParts(duty=f"sheet:{status.period.period_id}" if own else ""),
    )
