"""A cross-scoring task as its rater sees it: the overview, the parts and each item."""

from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button, offer_evidence, set_button_role
from handlers.scoring.layouts import join_with_dots, list_warnings, name_author, name_row
from handlers.scoring.rulings.offered_points import list_choice_buttons, offer_points
from handlers.scoring.rulings.typed_points_view import (
    ask_for_points,
    explain_quick_entry,
    lay_out_proposal,
    store_ruling,
)
from handlers.scoring.wording.item_points import format_item_points, format_maximum, sign_figure
from handlers.scoring.wording.item_view import (
    describe_declaration,
)
from handlers.scoring.wording.proxy_words import format_who_entered_sheet
from handlers.toolkit.formatting import (
    PART_SHOWN,
    cite_item,
    format_deadline,
    format_highest_points,
    format_with_code,
    part_name,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout, ProgressBar, Status
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import find_page_number, list_neighbour_buttons, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from handlers.toolkit.shortening import cut_middle
from models.criteria.rules.table import Group
from models.scoring.queries.cross_scores import Crossing, CrossItem, TaskDetails
from models.scoring.rules.typed_points import Ruling
from models.shared.points import round_points
from models.shared.topic_names import make_cross_task_topic

NAMED = 12
"""At most this many unscored items are named in the confirmation."""


def _lay_out_task(task: TaskDetails, t: Translator) -> Layout:
    context = join_with_dots(
        t("Cross-scoring · %(period)s", period=period_of(task.period, t)),
        t("Scored by %(unit)s", unit=task.rater_name),
        format_who_entered_sheet(task.proxy, t),
    )
    return Layout(task.unit_name, context=context, section=t("Cross-scoring"))


def render_cross_scoring_task(task: TaskDetails, t: Translator) -> Screen:
    """Show a task's overview: its progress, its parts and the next step."""
    layout = replace(
        _lay_out_task(task, t),
        due=format_deadline(task.due_at, task.now, t),
        figure=Figure(str(task.done), t("/%(all)s items cross-scored", all=len(task.items))),
        progress=ProgressBar(task.done, len(task.items)),
        body=_describe_state(task, t),
        entries=(
            *_warn_of_changed_items(task, t),
            *(_list_part(task, part, t) for part in _list_parts(task)),
        ),
        details=_offer_quick_entry(task, t),
    )
    others = make_secondary_button(t("🔎 All assigned"), "cross.mine", task.period.period_id)
    return compose(
        layout,
        (*_offer_next_step(task, t), (others,), make_home_row(t)),
        route=pack("cross.task", task.task_id),
        topic=make_cross_task_topic(task.task_id),
        asks=pack("cross.typed", task.task_id) if task.editable else "",
    )


def _offer_quick_entry(task: TaskDetails, t: Translator) -> Details | None:
    hint = explain_quick_entry(t, next(iter(task.items), ""), "0")
    return Details(t("Quick entry"), hint) if task.editable else None


def _list_part(task: TaskDetails, part: Group, t: Translator) -> Entry:
    items = task.list_in_part(part.code)
    return Entry(
        f"{part.label}. {part_name(part, task.loaded.table, t)}",
        f"{sum(item.done for item in items)}/{len(items)}",
        to=pack("cross.task", task.task_id, _find_position(task, part)),
        short=t("Part %(code)s", code=part.label),
    )


def _warn_of_changed_items(task: TaskDetails, t: Translator) -> tuple[Entry, ...]:
    """Return the row that leads to the first item which the unit changed after it was scored."""
    stale = [item for item in task.items.values() if item.stale]
    if not stale:
        return ()
    label = t.n(
        "The unit has changed %(count)s item since it was scored.",
        "The unit has changed %(count)s items since they were scored.",
        len(stale),
    )
    if not task.editable:
        return (Entry(label),)
    to = pack("cross.item", task.task_id, stale[0].state.number)
    return list_warnings(label, action=t("Score again"), to=to)


def _describe_state(task: TaskDetails, t: Translator) -> Markup:
    """Give the receipt, and any reason why items cannot be scored."""
    return join_lines(
        format_receipt(task, t),
        not task.readable
        and t("The sheet is with its unit for correction. Please score it when it is back."),
        not task.is_open and t("Cross-scoring is over."),
    )


def format_receipt(task: TaskDetails, t: Translator) -> Markup:
    """Format the receipt for submitted cross-scores; empty before they are submitted."""
    if task.submitted_at is None:
        return Markup("")
    return join_lines(
        t.n(
            "✅ Received: cross-scores of %(rater)s for %(unit)s, %(count)s item.",
            "✅ Received: cross-scores of %(rater)s for %(unit)s, %(count)s items.",
            len(task.items),
            rater=task.rater_name,
            unit=task.unit_name,
        ),
        name_author(task.submitted_by, task.submitted_at, t),
    )


def _list_parts(task: TaskDetails) -> list[Group]:
    return [part for part in task.loaded.table.parts if task.list_in_part(part.code)]


def _find_position(task: TaskDetails, part: Group) -> int:
    """Return the part's position in the whole table, by which buttons name it."""
    return [other.code for other in task.loaded.table.parts].index(part.code)


def _offer_next_step(task: TaskDetails, t: Translator) -> Rows:
    if task.submitted_at is not None:
        if not task.is_open:
            return ()
        return ((button(t("↩️ Withdraw to edit"), "cross.withdraw", task.task_id),),)
    if not task.editable:
        return ()
    if not task.missing:
        label = t("📤 Submit the cross-scores")
        return ((button(label, "cross.submit", task.task_id, task.seal, style="primary"),),)
    first = task.missing[0]
    label = t("▶️ Start with %(code)s", code=cite_item(first.label, t))
    if task.done:
        label = t("▶️ Continue with %(code)s", code=cite_item(first.label, t))
    resume = button(label, "cross.item", task.task_id, first.state.number, style="primary")
    return ((resume,), (offer_rest_as_declared(task, t),))


def offer_rest_as_declared(task: TaskDetails, t: Translator) -> Button:
    """Offer to give the declared points to all unscored items; a confirmation follows."""
    label = t.n(
        "✅ As declared: %(count)s item left",
        "✅ As declared: %(count)s items left",
        len(task.missing),
    )
    return button(label, "cross.sure", task.task_id)


def render_cross_scoring_part(task: TaskDetails, number: int, page: int, t: Translator) -> Screen:
    """Show one page of a part's items with the declared points and the rater's own."""
    part = task.loaded.table.parts[number]
    items = select_page(
        task.list_in_part(part.code), page, PART_SHOWN, "cross.task", task.task_id, number
    )
    layout = Layout(
        format_with_code(part, t),
        context=task.unit_name,
        entries=tuple(_list_item(task, item, t) for item in items.rows),
        details=_offer_quick_entry(task, t),
        section=t("Cross-scoring"),
    )
    links = set_button_role("link", (*items.turning, _offer_neighbours(task, part, t)))
    asks = (
        pack("cross.typed", task.task_id, 0, 0, items.rows[0].state.number) if task.editable else ""
    )
    return compose(
        layout,
        (*links, make_back_row(t, "cross.task", task.task_id, label=t("🔎 The whole"))),
        route=items.route,
        topic=make_cross_task_topic(task.task_id),
        asks=asks,
    )


def _list_item(task: TaskDetails, item: CrossItem, t: Translator) -> Entry:
    """Return an item's row, under the number by which it is typed."""
    state = item.state
    pieces = item.state.proof.pieces
    return Entry(
        name_row(task.loaded, state.item, t),
        format_points(item, t).striptags() + format_maximum(state.item, t),
        status=Status(t("cross-scored already"), "good") if item.done else None,
        note=t("Evidence: %(count)s", count=pieces) if pieces else "",
        to=pack("cross.item", task.task_id, state.number),
        short=f"{'✅' if item.done else '⬜'} {item.label}",
    )


def format_points(item: CrossItem, t: Translator) -> Markup:
    """Format the declared points and, once they are given, the rater's."""
    declared = format_item_points(item.state.item, item.declared, t)
    if item.given is None:
        return Markup("{}").format(declared)
    given = format_item_points(item.state.item, item.given.points, t)
    return t("%(declared)s → <b>%(recognised)s</b>", declared=declared, recognised=given)


def _offer_neighbours(task: TaskDetails, part: Group, t: Translator) -> tuple[Button, ...]:
    parts = _list_parts(task)
    routes = [
        (
            to_plain_text(t("Part %(code)s", code=other.label)),
            pack("cross.task", task.task_id, _find_position(task, other)),
        )
        for other in parts
    ]
    return list_neighbour_buttons(routes, parts.index(part))


def confirm_accept_remaining_items(task: TaskDetails, t: Translator) -> Screen:
    """Ask before the declared points are given to all unscored items."""
    waiting = len(task.missing)
    layout = replace(
        _lay_out_task(task, t),
        body=", ".join(item.label for item in task.missing[:NAMED])
        + (", …" if waiting > NAMED else ""),
        question=t.n(
            "Give %(count)s item the points that the unit declared?",
            "Give %(count)s items the points that the unit declared?",
            waiting,
        ),
        footnote=t("What is scored already stays as it is."),
    )
    label = t.n("✅ As declared: %(count)s item", "✅ As declared: %(count)s items", waiting)
    confirm = button(label, "cross.rest", task.task_id, waiting, style="primary")
    return compose(
        layout,
        ((confirm,), make_back_row(t, "cross.task", task.task_id)),
        route=pack("cross.sure", task.task_id),
        topic=make_cross_task_topic(task.task_id),
    )


# -- one item -------------------------------------------------------------------------------------


def render_item(task: TaskDetails, cross_item: CrossItem, t: Translator) -> Screen:
    """Show an item; the rater gives it the declared points or types others."""
    args = (task.task_id, cross_item.state.number)
    layout = replace(
        _lay_out_item(task, cross_item, t),
        status=None if cross_item.given else Status(t("Not scored yet"), "waiting"),
        body=describe_declaration(cross_item.state, cross_item.working, NO_WORDS, t),
        entries=_list_score(cross_item, t),
    )
    if task.editable:
        layout = replace(
            layout,
            question=t(
                "Press the button, or type the points, 0 to %(max)s.",
                max=format_highest_points(cross_item.state.item, t),
            ),
            footnote=t(
                "More than a tenth of the maximum above or below the declared points needs a "
                "comment: %(points)s because evidence is missing",
                points=t.points(round_points(cross_item.state.item.max * 4 / 5)),
            ),
            placeholder=t("Correction and reason"),
        )
    return compose(
        layout,
        _list_item_buttons(task, cross_item, t),
        route=pack("cross.item", *args),
        topic=make_cross_task_topic(task.task_id),
        asks=pack("cross.typed", *args, cross_item.version) if task.editable else "",
        kept={"task": task.task_id},  # the way back from the evidence
    )


def _lay_out_item(task: TaskDetails, scored: CrossItem, t: Translator) -> Layout:
    item = scored.state.item
    position = t(
        "Part %(part)s · item %(number)s of %(all)s · at most %(max)s points",
        part=task.loaded.table.get_label(scored.state.part),
        number=list(task.items).index(item.code) + 1,
        all=len(task.items),
        max=format_highest_points(item, t),
    )
    context = join_lines(task.unit_name, position)
    return Layout(format_with_code(item, t), context=context, section=t("Cross-scoring"))


def _list_score(item: CrossItem, t: Translator) -> tuple[Entry, ...]:
    given = item.given
    if given is None:
        return ()
    note = join_lines(
        given.comment and t("Comment: %(comment)s", comment=given.comment),
        name_author(given.by, given.at, t),
    )
    stale = item.stale and t("The unit has changed its answer since; please score it again.")
    points = t("%(points)s points", points=format_item_points(item.state.item, given.points, t))
    return (Entry(t("Cross-score"), points, note=note), *list_warnings(stale))


def _list_item_buttons(task: TaskDetails, item: CrossItem, t: Translator) -> Rows:
    rows: list[tuple[Button, ...]] = []
    is_as_declared = item.done and item.given is not None and item.given.points == item.declared
    if task.editable and not is_as_declared:
        declared = format_item_points(item.state.item, item.declared, t)
        label = t("✅ As the unit declared: %(points)s", points=declared)
        style = "" if item.done else "primary"
        rows.append(
            (
                button(
                    label, "cross.agree", task.task_id, item.state.number, item.version, style=style
                ),
            )
        )
    return (
        *rows,
        *offer_evidence(task.sheet_id, item.state, t),
        *set_button_role("link", (_offer_neighbour_items(task, item, t),)),
        make_back_row(t, "cross.task", task.task_id, label=t("🔎 The whole")),
    )


def _offer_neighbour_items(task: TaskDetails, item: CrossItem, t: Translator) -> tuple[Button, ...]:
    numbers = [other.state.number for other in task.items.values()]
    part = [other.code for other in task.loaded.table.parts].index(item.state.part)
    page = find_page_number(item, task.list_in_part(item.state.part), PART_SHOWN)
    label = t("Part %(code)s", code=task.loaded.table.parts[part].label)
    return list_neighbour_buttons(
        [("", pack("cross.item", task.task_id, number)) for number in numbers],
        numbers.index(item.state.number),
        button(label, "cross.task", task.task_id, part, page),
    )


def propose_points(
    task: TaskDetails,
    item: CrossItem,
    ruling: Ruling,
    version: int,
    t: Translator,
    *,
    needs_comment: bool,
) -> Screen:
    """Show typed points and their comment above the button that saves them, or ask for it."""
    args = (task.task_id, item.state.number, version)
    is_complete = bool(ruling.value and (ruling.reason or not needs_comment))
    question = "" if is_complete else t("Please type a comment: why do the points differ?")
    if ruling.lacks_points:
        question = ask_for_points(item.state.item, t)
    value = sign_figure(item.state.item, ruling.value)
    entries = (
        Entry(t("Scored by the unit"), format_item_points(item.state.item, item.declared, t)),
        Entry(t("Cross-score"), value or "?", note=ruling.reason),
    )
    label = t("✅ Save %(code)s: %(value)s", code=item.label, value=value)
    save = button(label, "cross.save", *args, ruling.stamp, style="primary")
    back = make_back_row(t, "cross.item", *args[:2])
    screen = compose(
        lay_out_proposal(_lay_out_item(task, item, t), entries, question, t),
        ((save,), back) if is_complete else (back,),
        route=pack("cross.why", *args),
        topic=make_cross_task_topic(task.task_id),
        asks=pack("cross.because", *args),
        kept=store_ruling(ruling),
    )
    return offer_points(screen, list_choice_buttons(ruling.choices, t))


# -- the unit's tasks, on its home screen and as a list -------------------------------------------


ON_HOME = 3
"""At most this many tasks get their own button on the home screen."""
STANDING = 30
"""Characters of a unit's name in a button."""


def list_menu_rows(state: Crossing, *, appraises: bool, t: Translator) -> list[tuple[Button, ...]]:
    """Offer the unit's open tasks first, then the round's set-up, progress or results."""
    period_id = state.period.period_id
    waiting = [task for task in state.tasks if task.submitted_at is None]
    rows: list[tuple[Button, ...]] = [(_offer_task(task, t),) for task in waiting[:ON_HOME]]
    if len(state.tasks) > len(rows):
        done = len(state.tasks) - len(waiting)
        task_count = len(state.tasks)
        label = t("🔎 Cross-scoring: %(done)s/%(all)s submitted", done=done, all=task_count)
        rows.append((button(label, "cross.mine", period_id),))
    if state.may_set_up:
        rows.append((button(t("🔎 Set up cross-scoring"), "cross.setup", period_id),))
    elif state.may_run and state.opened:
        rows.append((button(t("🔎 Progress of cross-scoring"), "cross.progress", period_id),))
    if appraises and state.closed and not state.may_run:
        rows.append((button(t("🔎 Results of cross-scoring"), "cross.sheets", period_id),))
    return rows


def _offer_task(task: TaskDetails, t: Translator) -> Button:
    label = t(
        "🔎 Cross-scoring: %(unit)s (%(done)s/%(all)s)",
        unit=cut_middle(task.short_name, STANDING),
        done=task.done,
        all=len(task.items),
    )
    style = "primary" if task.editable else ""
    return button(label, "cross.task", task.task_id, style=style)


def _make_task_status(task: TaskDetails, t: Translator) -> Status:
    if task.submitted_at:
        return Status(t("submitted"), "good")
    return Status(t("%(done)s/%(all)s items", done=task.done, all=len(task.items)), "waiting")


def render_cross_scoring_tasks(
    period_id: int, tasks: tuple[TaskDetails, ...], t: Translator
) -> Screen:
    """List all tasks that are assigned to the reader's unit."""
    layout = Layout(
        t("Cross-scoring assigned to the unit"),
        body="" if tasks else t("No cross-scoring is assigned to the unit."),
        entries=tuple(
            Entry(
                task.unit_name,
                status=_make_task_status(task, t),
                to=pack("cross.task", task.task_id),
                short=task.short_name,
            )
            for task in tasks
        ),
    )
    upcoming = [(_offer_task(task, t),) for task in tasks if task.editable]
    rows = (*upcoming[:1], make_home_row(t))
    return compose(layout, rows, route=pack("cross.mine", period_id))
