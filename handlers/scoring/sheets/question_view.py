"""The screen that asks for one item."""

from dataclasses import replace
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.kinds import get_kind_view
from handlers.criteria.kinds.view import Offers, SuggestedAnswer, format_unit_suffix, get_target
from handlers.criteria.kinds.wording import name_fault
from handlers.criteria.scoring_words import explain_scoring
from handlers.scoring.buttons import set_button_role
from handlers.scoring.sheets.importing.pasting.paste_view import offer_pasting
from handlers.scoring.sheets.item_fields import list_item_fields
from handlers.scoring.sheets.item_hints_view import (
    KnownTarget,
    describe_known_target,
    describe_midyear,
    find_known_target,
    offer_midyear,
)
from handlers.scoring.sheets.next_step import (
    find_page,
    find_step_after_item,
    list_missing,
    pack_step,
)
from handlers.scoring.wording.item_view import (
    explain_late_evidence,
    explain_stating_points,
    format_answer,
    format_calculation,
    lay_out_item,
    list_note_lines,
    mark_confirmed_together,
    name_file_target,
    name_required_evidence,
    warn_no_evidence,
)
from handlers.toolkit.formatting import (
    address_as_comrade,
    cite_item,
    describe_highest_points,
    name_with_number,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Layout, ProgressBar
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import Item
from models.pledges.queries.goal_items import GoalOffer
from models.scoring.queries.sheets.claims import find_claim
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, explain_item_points
from models.scoring.rules.stages import Stage
from models.shared.topic_names import make_sheet_topic

GUARDED = ("0", "", "1")
"""The last arguments of `sheet.typed` where a saved answer is not replaced unasked."""
ONE_LINE = 120
"""Characters of a heading that its question may still follow."""
PRACTICES_LIMIT = 200
"""Characters of the good practices that an item names."""


def ask_item(
    view: SheetDetails,
    code: str,
    t: Translator,
    answered: int,
    goal: GoalOffer | None,
    *,
    by_page: bool,
    is_edit: bool,
    by_zalo: bool,
    listed: int,
) -> Screen:
    """Show an item's question and choices, with its rules folded.

    `goal` is the target or the good practices from which an answer can be taken over. `answered`
    is the number of the item answered just before: a photo sent now proves that one. Unless
    `is_edit`, a text that would replace the saved answer is read back first. `listed` is the
    first number of the list from which the item was opened.
    """
    state = view.items[code]
    status = view.status
    kind = get_kind_view(state.item)
    item_args = (status.sheet_id, state.number)
    previous = view.loaded.find_item_by_number(answered)
    rules = join_lines(
        explain_scoring(state, t),
        status.editable and (by_page or is_edit) and explain_stating_points(state.item, t),
        name_required_evidence(view, state, t),
        goal and goal.name and _name_goal(goal, t),
        _name_author(state, t),
        mark_confirmed_together(state, t).capitalize(),
    )
    known = find_known_target(view, state, goal, t) if status.editable else None
    fields = list_item_fields(state, known, t) if by_page and status.editable else ()
    appraisal_note = (
        t("Self-scoring is closed, and the sheets are being appraised.")
        if status.period.stage is Stage.APPRAISAL
        else Markup()
    )
    layout = replace(
        lay_out_item(
            view,
            state,
            t,
            describe_present_answer(view, state, t),
            describe_midyear(view, state, t),
            _name_target(state, known, t, has_fields=bool(fields)),
            *list_note_lines(state, t),
            warn_no_evidence(state, t),
            appraisal_note,
            explain_late_evidence(view, code, t),
        ),
        kind="question",
        details=Details(t("Rules"), rules) if rules else None,
        file_hint=_explain_file_target(state, previous, t) if view.takes_evidence(code) else "",
    )
    choices: Rows = ()
    if status.editable:
        question, offers = _pose_question(state, t, by_zalo=by_zalo)
        choices = _offer_choices(view, state, offers, goal, listed, t)
        hint = kind.word_hint(state, t)
        layout = replace(
            layout,
            progress=ProgressBar(status.answered, status.countable),
            question=join_lines(question, not (by_page or by_zalo) and hint),
            placeholder=t("Ask or type a message…") if fields else hint,
        )
    file_target = (status.sheet_id, answered) if previous else item_args
    origin: tuple[int, ...] = ()
    if is_edit:
        origin = (answered, 1)
    elif previous:
        origin = (answered,)
    guard: tuple[object, ...] = GUARDED if state.complete and state.answer and not is_edit else ()
    if listed:
        origin = (answered, 1, listed)
        guard = (0, "", 0, listed)
    links = _offer_links(view, state, t)
    takes = (
        pack("evidence.take", *file_target, state.number, state.version)
        if view.takes_evidence(code)
        else ""
    )
    if by_zalo:
        layout = _join_heading(layout, state.item, t)
    if state.number == 1 and not listed:
        offer = offer_pasting(view, t, takes_files=not by_zalo)
        layout = replace(layout, body=join_lines(layout.body, offer))
    return compose(
        layout,
        # The fields bring the main button with them.
        (
            *choices,
            *(set_button_role("link", links) if fields else links),
            offer_way_back(view, state, t),
        ),
        route=pack("sheet.item", *item_args, *origin),
        topic=make_sheet_topic(status.sheet_id),
        asks=pack("sheet.typed", *item_args, state.version, *guard) if status.editable else "",
        takes=takes,
        page=PageParts(fields=fields, fills=pack("sheet.entered", *item_args) if fields else ""),
    )


def _join_heading(layout: Layout, item: Item, t: Translator) -> Layout:
    """Put an item's code, name and maximum on one line, and the question too if it follows."""
    heading = f"{name_with_number(item, layout.title)} ({describe_highest_points(item, t)})"
    if layout.body or not layout.question or len(heading) > ONE_LINE:
        return replace(layout, title=heading, context="")
    question = layout.question[:1].lower() + layout.question[1:]
    return replace(
        layout, title="", context="", question=Markup("<b>{}</b>: {}").format(heading, question)
    )


def _name_target(
    state: ItemState, known: KnownTarget | None, t: Translator, *, has_fields: bool
) -> Markup:
    """Name the target that a result is set against, unless the screen says it already."""
    if known:
        is_said = not known.source or (has_fields and state.answer is not None)
        return NO_WORDS if is_said else describe_known_target(state, known, t)
    given = get_target(state) if has_fields else None
    return describe_known_target(state, KnownTarget(given), t) if given else NO_WORDS


def _pose_question(state: ItemState, t: Translator, *, by_zalo: bool) -> tuple[Markup, Offers]:
    """Return an item's question and its suggested answers.

    Zalo gets no counters. It letters each message anew, so the letter that has counted a fault
    would next count another, or erase them all.
    """
    item = state.item
    kind = get_kind_view(item)
    offers = kind.list_offers(state, t)
    if not (by_zalo and item.kind is RuleKind.SUBTRACT and item.counted):
        return kind.word_question(state, t), offers

    faults = (f"• {name_fault(t.pick(fault.vi, fault.en))}" for fault in item.counted)
    question = join_lines(
        t("How many times did it happen? Send the number, or 0 for none."),
        *faults,
        len(item.counted) > 1 and t("Send one number at a time; I will ask which fault it is for."),
    )
    if state.answer:
        return question, ()
    return question, tuple(row for row in offers if not any(offer.stays for offer in row))


def _offer_choices(
    view: SheetDetails,
    state: ItemState,
    offers: Offers,
    goal: GoalOffer | None,
    listed: int,
    t: Translator,
) -> Rows:
    """Offer what is known and the likely answers. Alone, "not assigned" would look like the way."""
    answers = (tuple(_offer_answer(view, state, offer, listed) for offer in row) for row in offers)
    rows = (
        *offer_midyear(view, state, t),
        *set_button_role("choice", (*_offer_goal(view, state, goal, t), *answers)),
    )
    if not state.item.na_allowed:
        return rows
    chosen = state.answer is not None and state.answer.not_assigned
    unassigned = _offer_answer(
        view, state, SuggestedAnswer(t("Not assigned"), "na", chosen=chosen), listed
    )
    return (*rows, *set_button_role("choice" if offers else "link", [[unassigned]]))


def _explain_file_target(state: ItemState, previous: Item | None, t: Translator) -> Markup:
    if previous is None:
        return name_file_target(state, t)
    return t(
        "A file sent now is evidence for %(previous)s. If you send it with a result, it goes to "
        "%(code)s.",
        previous=cite_item(previous.label, t),
        code=cite_item(state.item.label, t),
    )


def _name_goal(goal: GoalOffer, t: Translator) -> Markup:
    if goal.practices:
        return t("💡 Good practices: %(names)s", names=to_plain_text(goal.name, PRACTICES_LIMIT))
    return t("🎯 Target: %(name)s", name=goal.name)


def _name_author(state: ItemState, t: Translator) -> Markup:
    if state.answer is None or state.at is None:
        return NO_WORDS
    return t(
        "Entered by %(who)s, %(when)s", who=address_as_comrade(state.by, t), when=t.moment(state.at)
    )


def describe_present_answer(view: SheetDetails, state: ItemState, t: Translator) -> Markup:
    """Describe an item's saved answer with its calculation; nothing if it has none."""
    if state.answer is None:
        return NO_WORDS
    working = explain_item_points(view, state.item.code)
    saved = t("Saved: <b>%(answer)s</b>", answer=format_answer(state.item, state.answer, t))
    calculation = working and format_calculation(state.item, working, t, state.answer)
    return saved + " " + calculation if calculation else saved


def _offer_goal(
    view: SheetDetails, state: ItemState, goal: GoalOffer | None, t: Translator
) -> Rows:
    """Offer to copy the goal's result or the count of practices, or to report one first."""
    if goal is None:
        return ()
    status = view.status
    if goal.typed is None and goal.practices:
        return ((button(t("💡 Tell of one"), "practice.new", status.period.cluster_id),),)
    if goal.typed is None:
        return (
            (
                button(
                    t("🎯 Tell the target first"),
                    "goal.one",
                    status.period.cluster_id,
                    status.period.year,
                    status.unit_id,
                    goal.untold,
                ),
            ),
        )
    result = "/".join(t.points(Decimal(figure)) for figure in goal.typed.split("/"))
    if goal.practices:
        label = t("💡 Take from the good practices: %(count)s", count=result)
    else:
        points = t("%(points)s points", points=result)
        shown = points if state.item.is_given else f"{result}{format_unit_suffix(state.item)}"
        label = t("🎯 Take from the target: %(result)s", result=shown)
    is_chosen = _get_stated_number(state.answer) == Decimal(goal.typed.partition("/")[0])
    sign = Markup("● ") if is_chosen else NO_WORDS
    return (
        (
            button(
                sign + label,
                "sheet.goal",
                status.sheet_id,
                state.number,
                goal.typed,
                state.version,
                selected=is_chosen,
            ),
        ),
    )


def _get_stated_number(answer: Answer | None) -> Decimal | int | None:
    """Return the number that an answer states, whatever the item's kind."""
    values = (answer.actual, answer.count, answer.met) if answer else ()
    return next((value for value in values if value is not None), None)


def _offer_answer(
    view: SheetDetails, state: ItemState, offer: SuggestedAnswer, listed: int
) -> Button:
    label = Markup("{}{}").format("● " if offer.chosen else "", offer.label)
    args = (view.status.sheet_id, state.number, offer.typed, state.version)
    if offer.stays:
        return button(label, "sheet.step", *args, selected=offer.chosen)
    return button(
        label, "sheet.set", *args, *((0, 0, listed) if listed else ()), selected=offer.chosen
    )


def _offer_links(view: SheetDetails, state: ItemState, t: Translator) -> Rows:
    sheet_id = view.status.sheet_id
    code = state.item.code
    count = state.proof.pieces
    usual = []
    rare = []
    onward = _offer_next(view, state, t)
    if count or view.takes_evidence(code):
        label = t("Evidence") + (f" ({count})" if count else "")
        usual.append(button(label, "evidence.show", sheet_id, state.number))
    if not view.status.editable:
        if view.status.withdrawable:
            rare.append(button(t("↩️ Withdraw to edit"), "sheet.recall", sheet_id))
        return set_button_role("link", (rare, (*usual, onward)))
    usual.append(button(t("Note"), "sheet.note", sheet_id, state.number))
    if state.item.counted and state.answer and state.answer.actual is not None:
        rare.append(button(t("Change deductions"), "sheet.faults", sheet_id, state.number))
    if view.undo and view.undo.code == code and not view.undo.batch:
        rare.append(button(t("Undo"), "sheet.undo", sheet_id, view.undo.audit_id))
    if state.version:
        rare.append(button(t("History"), "sheet.history", sheet_id, state.number))
    main = ((replace(onward, style="primary"),),)
    if state.item.kind is RuleKind.SUBTRACT:
        # Always two rows: one more after the first count would move the counters under the finger.
        last = main if state.complete else ((onward,),)
        return (*set_button_role("link", [(*usual, *rare[:1])]), *last)
    if state.complete:
        return (*set_button_role("link", (rare, usual)), *main)
    return set_button_role("link", (rare, (*usual, onward)))


def _offer_next(view: SheetDetails, state: ItemState, t: Translator) -> Button:
    """Skip to the next unanswered item; from an answered or optional one, go on in order."""
    sheet_id = view.status.sheet_id
    code = state.item.code
    if view.status.editable and code in view.totals.missing:
        skip = replace(offer_next_unanswered(view, code, t("Skip for now")), word=Word.SKIP)
        postpone = replace(skip, to=pack("sheet.later", sheet_id, state.number))
        return postpone if find_claim(view, state) else skip
    place = find_page(view, code)
    if view.goes_by_parts and not list_missing(view, place):
        return Button(to_plain_text(t("Finished")), pack_step(view, place))
    if view.goes_by_parts:
        return offer_next_unanswered(view, code, t("Finished"))
    if view.status.editable and state.number >= len(view.loaded.table.standard_codes):
        return replace(offer_next_unanswered(view, code, t("Next item")), word=Word.NEXT)
    if state.number < len(view.items):
        following = button(t("Next item"), "sheet.item", sheet_id, state.number + 1)
        return replace(following, word=Word.NEXT)
    return button(t("Finished"), "sheet.check", sheet_id)


def offer_next_unanswered(view: SheetDetails, code: str, label: str) -> Button:
    """Return a button to the next open item or list, or towards the check if none is left."""
    return Button(to_plain_text(label), pack_step(view, find_step_after_item(view, code)))


def offer_way_back(view: SheetDetails, state: ItemState, t: Translator) -> tuple[Button]:
    """Make the row that leads back to the item's page of its part."""
    label = "◀️ " + t("Part %(code)s", code=view.loaded.table.get_label(state.part))
    return make_back_row(
        t, "sheet.part", view.status.sheet_id, *find_page(view, state.item.code), label=label
    )
