"""A part's list: what each item has or would claim, and the one press that confirms the rest."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.scoring.buttons import set_button_role
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.sheets.attachments.unassigned_files_view import pack_file_route
from handlers.scoring.sheets.importing.pasting.paste_view import offer_pasting
from handlers.scoring.sheets.next_step import (
    PartPage,
    Step,
    find_first_step,
    find_page,
    find_step_after_page,
    has_one_part,
    is_extra,
    list_part_items,
    number_page,
    pack_step,
)
from handlers.scoring.sheets.typed_example import suggest_typing
from handlers.scoring.wording.item_view import (
    ITEMS_PER_PAGE,
    format_answer,
    is_in_points,
)
from handlers.toolkit.formatting import (
    cite_item,
    format_deadline,
    format_highest_points,
    format_standard_points,
    format_with_code,
    part_name,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import Page, list_neighbour_buttons, select_page
from handlers.toolkit.reply_words import Word, name_order
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NAMES_SHOWN,
    NO_WORDS,
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    shorten_names,
    to_plain_text,
)
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import Group, Item
from models.scoring.queries.sheets.claims import (
    Claim,
    find_latest_batch,
    identify_batch,
    list_claims,
)
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.shared.topic_names import make_sheet_topic

NAMES_IN_ZALO = 600
"""Characters that the names share in Zalo, where a longer message would lose its last rows."""
NOTE_LENGTH = 70
NOTE_IN_ZALO = 32
TITLE_IN_ZALO = 80
NAME_ON_BUTTON = 32


def render_part(
    view: SheetDetails,
    number: int,
    page: int,
    t: Translator,
    *,
    by_zalo: bool,
    now: datetime,
) -> Screen:
    """List a page of a part's items; `number` is the part's position. `now` adds the deadline.

    In Zalo a row is opened by its item's number, which leaves the letters to the buttons.
    """
    status = view.status
    items = list_part_items(view, number)
    listed = select_page(items, page, ITEMS_PER_PAGE, "sheet.part", status.sheet_id, number)
    claims = list_claims(view, listed.rows)
    if is_extra(view, number):
        layout, rows = _ask_for_extras(view, listed, t, by_zalo=by_zalo)
    else:
        place = PartPage(number, listed.number)
        part = view.loaded.table.parts[number]
        has_claims = bool(claims)
        layout = (
            _lay_out_part_in_zalo(
                part, listed.rows, _number_confirmation(view, place), t, has_claims=has_claims
            )
            if by_zalo
            else _lay_out_part(view, number, t, has_claims=has_claims)
        )
        if has_one_part(view) or not by_zalo:
            layout = _name_sheet(layout, view, now, t)
        layout = replace(layout, footnote=_explain_ways(view, listed.rows, t, by_zalo=by_zalo))
        rows = _offer_part_steps(view, place, listed, claims, t)
    pages = listed.last and t("page %(page)s/%(all)s", page=listed.number + 1, all=listed.last + 1)
    layout = replace(
        layout,
        context=join_with_dots(layout.context, pages),
        entries=_list_rows(view, listed.rows, claims, t, by_zalo=by_zalo),
        section=t("Self-assessment"),
    )
    # With the batch in it, a text that was typed below other claims counts as an old answer.
    batch = identify_batch(claims) if claims else 0
    first = listed.rows[0].number if items else 0
    asks = (
        pack("sheet.typed", status.sheet_id, "", batch, 0, "", 0, first) if status.editable else ""
    )
    back = t("More options") if has_one_part(view) and not by_zalo else t("📋 Sheet")
    return compose(
        layout,
        (*rows, make_back_row(t, "sheet.show", status.sheet_id, label=back)),
        route=listed.route,
        topic=make_sheet_topic(status.sheet_id),
        asks=asks,
        takes=pack_file_route(view, number, None) if status.editable else "",
    )


def _lay_out_part(view: SheetDetails, number: int, t: Translator, *, has_claims: bool) -> Layout:
    sections = view.loaded.table.sections
    return Layout(
        format_with_code(sections[number], t),
        context=t(
            "Part %(number)s of %(all)s · up to %(max)s points",
            number=number + 1,
            all=len(sections),
            max=format_standard_points(sections[number], t),
        ),
        confirms_list=has_claims,
        keeps_list=has_one_part(view),
        placeholder=t("Ask or type a message…"),
    )


def _name_sheet(layout: Layout, view: SheetDetails, now: datetime | None, t: Translator) -> Layout:
    """Add the period, the unit and the deadline. They replace the heading of an only part."""
    status = view.status
    name = join_with_dots(period_of(status.period, t), status.unit_name)
    is_due = status.editable and not status.replaces
    due = format_deadline(status.due_at, now, t) if now and is_due else ""
    if has_one_part(view):
        return replace(layout, title=name, context="", due=due)
    return replace(layout, body=join_lines(name, due))


def _explain_ways(
    view: SheetDetails, states: Sequence[ItemState], t: Translator, *, by_zalo: bool
) -> Markup:
    """Say how a list is filled in. Zalo, whose lists have a question, says it only at first."""
    is_needed = view.status.editable and not (by_zalo and view.status.answered)
    return join_lines(
        is_needed and suggest_typing(view, states, t, has_buttons=not by_zalo),
        offer_pasting(view, t, takes_files=not by_zalo),
    )


def _number_confirmation(view: SheetDetails, place: PartPage) -> int:
    """Return the number that tells a list's ĐẠT HẾT from the one before; the first has none."""
    return 0 if place == PartPage(0) else number_page(view, place)


def _lay_out_part_in_zalo(
    part: Group, states: Sequence[ItemState], number: int, t: Translator, *, has_claims: bool
) -> Layout:
    title = to_plain_text(t("Part %(code)s", code=format_with_code(part, t)), TITLE_IN_ZALO)
    highest = t("%(points)s points", points=format_standard_points(part, t))
    verb = name_order(Word.ALL_MET, number, t)
    if not has_claims:
        question = t("To open an item, reply with its number.")
    elif any(state.complete for state in states):
        question = t(
            "If another item falls short, send its number; if not, send <b>%(verb)s</b>.", verb=verb
        )
    else:
        question = t(
            "If all have full marks, send <b>%(verb)s</b>. If one falls short, send its number.",
            verb=verb,
        )
    return Layout(f"{title} ({highest})", question=question, confirms_list=has_claims)


def _offer_part_steps(
    view: SheetDetails,
    place: PartPage,
    listed: Page[ItemState],
    claims: Sequence[Claim],
    t: Translator,
) -> Rows:
    sheet_id = view.status.sheet_id
    elsewhere = (*listed.turning, _offer_adjacent_parts(view, place.part_index, t))
    if not view.status.editable:
        return set_button_role("link", elsewhere)
    links = []
    if claims:
        label = name_confirmation(claims, t, is_whole=len(claims) == len(listed.rows))
        main = button(
            label,
            "sheet.rest",
            sheet_id,
            *place,
            identify_batch(claims),
            number=_number_confirmation(view, place),
        )
        links.append(button(t("Score item by item"), "sheet.singly", sheet_id, *place))
    else:
        main = offer_step(view, find_step_after_page(view, place), t)
    last = view.undo
    if last and not last.batch and find_page(view, last.code) == place:
        links.append(button(t("Undo"), "sheet.undo", sheet_id, last.audit_id))
    batch = find_latest_batch(listed.rows)
    undo = [offer_undoing_batch(view, batch, t)] if batch else []
    return ((replace(main, style="primary"),), *set_button_role("link", (links, undo, *elsewhere)))


def offer_undoing_batch(view: SheetDetails, batch: int, t: Translator) -> Button:
    """Return the button that takes a confirmation back, and says so."""
    count = sum(state.batch == batch for state in view.items.values())
    label = t("Undo the %(count)s confirmed items", count=count)
    return button(label, "sheet.unrest", view.status.sheet_id, batch)


def name_confirmation(claims: Sequence[Claim], t: Translator, *, is_whole: bool) -> Markup:
    """Word the button that confirms these claims; `is_whole` if they are the whole list."""
    if any(claim.answer.not_assigned for claim in claims):
        return t("Confirm %(count)s items as shown", count=len(claims))
    if is_whole and len(claims) > 1:
        return t("All %(count)s items have full marks", count=len(claims))
    return t.n(
        "The remaining item has full marks",
        "The other %(count)s items have full marks",
        len(claims),
    )


def offer_step(view: SheetDetails, step: Step, t: Translator) -> Button:
    """Return a button that names the step to which it leads."""
    if step is None:
        label = t("📤 Check and submit")
    elif isinstance(step, PartPage) and is_extra(view, step.part_index):
        label = t("Bonuses, penalties")
    else:
        name = (
            t("part %(code)s", code=view.loaded.table.parts[step.part_index].label)
            if isinstance(step, PartPage)
            else cite_item(step.item.label, t)
        )
        label = (
            t("▶️ Continue with %(code)s", code=name)
            if view.status.answered
            else t("▶️ Start with %(code)s", code=name)
        )
    return Button(to_plain_text(label), pack_step(view, step))


def _offer_adjacent_parts(view: SheetDetails, number: int, t: Translator) -> tuple[Button, ...]:
    table = view.loaded.table
    links = [
        (to_plain_text(t("Part %(code)s", code=part.label)), pack_step(view, PartPage(index)))
        for index, part in enumerate(table.parts[: len(table.sections) + 1])
    ]
    return list_neighbour_buttons(links, number)


def _ask_for_extras(
    view: SheetDetails, listed: Page[ItemState], t: Translator, *, by_zalo: bool
) -> tuple[Layout, Rows]:
    """Ask for bonuses and penalties at once; "none" is offered below the last of them."""
    table = view.loaded.table
    extras = table.parts[len(table.sections) :]
    title = t("Bonuses, penalties") if len(extras) > 1 else part_name(extras[0], table, t)
    layout = Layout(
        title, placeholder=t("Ask or type a message…"), confirms_list=view.status.editable
    )
    if not view.status.editable:
        return layout, set_button_role("link", listed.turning)
    if by_zalo:
        example = view.loaded.write_row_number(listed.rows[0].item.code) if listed.rows else ""
        question = t("If one of these applies, send its number, such as %(code)s.", code=example)
        layout = replace(layout, question=question)
    else:
        layout = replace(layout, body=t("Do any of these apply? If so, open it and fill it in."))
    if listed.on:
        main = replace(listed.on[0], label=to_plain_text(t("See the others")))
    elif view.extras_declared:
        main = offer_step(view, find_first_step(view), t)
    else:
        stated = list_part_items(view, len(table.sections))
        has_any = any(state.points or state.unproven for state in stated)
        label = t("That is all, continue") if has_any else t("None, continue")
        main = button(label, "sheet.none", view.status.sheet_id)
    return layout, ((replace(main, style="primary"),), *set_button_role("link", [listed.back]))


def _list_rows(
    view: SheetDetails,
    states: Sequence[ItemState],
    claims: Sequence[Claim],
    t: Translator,
    *,
    by_zalo: bool,
) -> tuple[Entry, ...]:
    by_code = {claim.code: claim for claim in claims}
    headings = _find_headings(view, states, t)
    names = [t.pick(state.item.name_vi, state.item.name_en) for state in states]
    cut = shorten_names([*names, *headings.values()], NAMES_IN_ZALO if by_zalo else NAMES_SHOWN)
    headings = dict(zip(headings, cut[len(names) :], strict=True))
    asked_next = {*view.totals.missing} - view.postponed - by_code.keys()
    rows = []
    is_begun = any(state.complete for state in states)
    fits_buttons = has_one_part(view) and all(len(name) <= NAME_ON_BUTTON for name in names)
    for state, name in zip(states, cut, strict=False):
        code = state.item.code
        tick = "✓ " if state.complete else ""
        claim = by_code.get(code)
        value, note = _describe_row(view, state, claim, t)
        if claims and view.goes_by_parts and code in asked_next:
            note = t("you score this next")
        brief = to_plain_text(note, NOTE_IN_ZALO if by_zalo else NOTE_LENGTH)
        # A row that only shows what it would claim must not pass for a saved one.
        waiting = ""
        if claim and claim.points and claim.points == state.item.max and not by_zalo:
            value = t("up to %(points)s", points=value)
        elif claim and is_begun:
            waiting = to_plain_text(t("Not saved yet")).lower()
        label = f"{view.loaded.write_row_number(code)}. {tick}{name}"
        row = Entry(
            label,
            value,
            note=" · ".join(filter(None, (brief, waiting))),
            to="" if by_zalo else pack("sheet.item", view.status.sheet_id, state.number),
            heading=headings.get(code, ""),
            short=label if fits_buttons else f"{tick}{state.item.label}",
            falls_short=_falls_short(view, state),
        )
        rows.append(row)
    return tuple(rows)


def _find_headings(
    view: SheetDetails, states: Sequence[ItemState], t: Translator
) -> Mapping[str, str]:
    """Name the group that begins at an item, by the item's code: a row may mean nothing alone."""
    table = view.loaded.table
    parents = {item.code: group for part in table.parts for group, item in _pair_with_parents(part)}
    headings = {}
    # The screen's title names a section, but not where bonuses end and penalties begin.
    is_named = states and (
        states[0].item.code in table.standard_codes or len(table.parts) <= len(table.sections) + 1
    )
    previous = states[0].part if is_named else ""
    for state in states:
        parent = parents[state.item.code]
        if parent.code != previous:
            headings[state.item.code] = t.pick(parent.name_vi, parent.name_en)
        previous = parent.code
    return headings


def _pair_with_parents(group: Group) -> Iterator[tuple[Group, Item]]:
    for child in group.children:
        if isinstance(child, Group):
            yield from _pair_with_parents(child)
        else:
            yield group, child


def _falls_short(view: SheetDetails, state: ItemState) -> bool:
    if state.item.code not in view.loaded.table.standard_codes or state.answer is None:
        return False
    return (
        not state.answer.not_assigned and state.points is not None and state.points < state.item.max
    )


def _describe_row(
    view: SheetDetails, state: ItemState, claim: Claim | None, t: Translator
) -> tuple[str, Markup]:
    """Return the points that an item has or would claim, and the words that go with them."""
    item = state.item
    answer = claim.answer if claim else state.answer
    points = claim.points if claim else state.points
    if answer and answer.not_assigned:
        return "", t("not assigned")
    if state.unproven:
        return "0", t("no evidence yet")
    if answer is None or not (claim or state.complete):
        return "", _describe_open_item(view, state, t)
    if points is None:
        return "", join_with_dots(format_answer(item, answer, t), t("points calculated later"))
    table = view.loaded.table
    value = t.points(points)
    if item.code not in table.standard_codes:
        is_bonus = table.bonus is not None and state.part == table.bonus.code
        if points:
            value = ("+" if is_bonus else "−") + value
    elif points < item.max:
        value += f"/{format_standard_points(item, t)}"
    midyear = claim and _recall_midyear(view, state, t, unless=answer)
    # Beside an item that nobody has answered, “met” would read like her answer.
    is_self_evident = is_in_points(item, answer) or (claim and item.kind is RuleKind.BINARY)
    return value, join_with_dots(not is_self_evident and format_answer(item, answer, t), midyear)


def _describe_open_item(view: SheetDetails, state: ItemState, t: Translator) -> Markup:
    highest = t("up to %(points)s", points=format_highest_points(state.item, t))
    is_needed = state.item.code in view.loaded.table.standard_codes
    mark = t("left for later") if state.item.code in view.postponed else t("no answer")
    return join_with_dots(
        mark + ", " + highest if is_needed else highest, _recall_midyear(view, state, t)
    )


def _recall_midyear(
    view: SheetDetails, state: ItemState, t: Translator, unless: Answer | None = None
) -> Markup:
    midyear = view.midyear.get(state.item.code)
    if midyear is None or midyear.answer == unless:
        return NO_WORDS
    return t("mid-year: %(answer)s", answer=format_answer(state.item, midyear.answer, t))
