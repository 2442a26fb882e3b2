"""A task of cross-scoring before its rater: the list, its sections, one item, handing in."""

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import neighbours, page_with, paged
from handlers.route import pack
from handlers.scoring.sheets.item_view import (
    declared_lines,
)
from handlers.scoring.sheets.proxy_words import name_proxy
from handlers.screen import (
    NO_WORDS,
    Button,
    Rows,
    Screen,
    blocks,
    button,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.words import (
    PART_SHOWN,
    bar,
    bold,
    comrade,
    deadline,
    home_button,
    most,
    part_name,
    period_of,
    small,
    standard,
    with_code,
)
from models.criteria.rules.table import Group
from models.scoring.queries.cross import Crossing, CrossItem, TaskView

# -- cross ----------------------------------------------------------------------------------------
# One task of cross-scoring before its rater: how far it is, its sections, handing in.


NAMED = 12
"""Missing items that a card names."""
SAID = 80
"""Characters of a name in a list."""


def topic(task_id: int) -> str:
    """What the cards about a task are about."""
    return f"cross-task:{task_id}"


def heading(task: TaskView, t: Translator) -> Markup:
    """A task's heading: period, the scored unit, who scores."""
    return lines(
        bold(t("🔎 Cross-scoring · %(period)s", period=period_of(task.period, t))),
        Markup("{}").format(task.unit_name),
        name_proxy(task.proxy, t),
        small(t("Scored by %(unit)s", unit=task.rater_name)),
    )


def front(task: TaskView, t: Translator) -> Screen:
    """A task's front page: how far it is, its sections, the next step."""
    text = blocks(
        heading(task, t),
        lines(_standing(task, t), deadline(task.due_at, task.now, t)),
        _state(task, t),
        lines(*(_part_line(task, part, t) for part in _parts(task))),
        task.editable and small(several_at_once(t)),
    )
    return Screen(
        text,
        (*_steps(task, t), *_part_buttons(task, t), _last(task, t)),
        route=pack("cross.task", task.task_id),
        topic=topic(task.task_id),
        asks=pack("cross.typed", task.task_id) if task.editable else "",
    )


def _standing(task: TaskView, t: Translator) -> Markup:
    return t(
        "%(bar)s %(done)s/%(all)s items scored",
        bar=bar(task.done, len(task.items)),
        done=task.done,
        all=len(task.items),
    )


def _state(task: TaskView, t: Translator) -> Markup:
    """The receipt, and why nothing can be scored now, if so."""
    stale = sum(item.stale for item in task.items.values())
    return lines(
        receipt(task, t),
        not task.readable
        and t("⚠️ The sheet is with its unit for correction. Please score it when it is back."),
        stale
        and t.n(
            "⚠️ The unit has changed %(count)s item since it was scored.",
            "⚠️ The unit has changed %(count)s items since they were scored.",
            stale,
        ),
        not task.is_open and t("Cross-scoring is over."),
    )


def receipt(task: TaskView, t: Translator) -> Markup:
    """That the scores have been received: of whom, for whom, how many, when, by whom."""
    if task.submitted_at is None:
        return Markup("")
    return lines(
        t.n(
            "✅ Received: cross-scores of %(rater)s for %(unit)s, %(count)s item.",
            "✅ Received: cross-scores of %(rater)s for %(unit)s, %(count)s items.",
            len(task.items),
            rater=task.rater_name,
            unit=task.unit_name,
        ),
        small(
            t(
                "%(who)s, %(when)s",
                who=comrade(task.submitted_by, t),
                when=t.moment(task.submitted_at),
            )
        ),
    )


def several_at_once(t: Translator) -> Markup:
    """How several items are scored at once."""
    return t("Items may be typed here, a line each: 3=80 vì chưa đủ minh chứng")


def _parts(task: TaskView) -> list[Group]:
    return [part for part in task.loaded.table.parts if task.in_part(part.code)]


def _place(task: TaskView, part: Group) -> int:
    """Where the part stands in the whole table: what buttons call it."""
    return [each.code for each in task.loaded.table.parts].index(part.code)


def _part_line(task: TaskView, part: Group, t: Translator) -> Markup:
    items = task.in_part(part.code)
    return t(
        "<b>%(code)s.</b> %(name)s: %(done)s/%(all)s items",
        code=part.code,
        name=part_name(part, task.loaded.table, t),
        done=sum(item.done for item in items),
        all=len(items),
    )


def _steps(task: TaskView, t: Translator) -> Rows:
    if task.submitted_at is not None:
        if not task.is_open:
            return ()
        return ((button(t("↩️ Withdraw to change"), "cross.withdraw", task.task_id),),)
    if not task.editable:
        return ()
    if not task.missing:
        words = t("📤 Submit the cross-scores")
        return ((button(words, "cross.submit", task.task_id, task.seal, style="primary"),),)
    first = task.missing[0]
    go_on = button(
        t("▶️ Continue with %(code)s", code=first.code)
        if task.done
        else t("▶️ Begin with %(code)s", code=first.code),
        "cross.item",
        task.task_id,
        first.state.number,
        style="primary",
    )
    return ((go_on,), (rest_button(task, t),))


def rest_button(task: TaskView, t: Translator) -> Button:
    """The declared points for all that is not scored yet; a confirmation follows."""
    words = t.n(
        "✅ As declared: %(count)s item left",
        "✅ As declared: %(count)s items left",
        len(task.missing),
    )
    return button(words, "cross.sure", task.task_id)


def _part_buttons(task: TaskView, t: Translator) -> Rows:
    buttons = [
        button(t("Part %(code)s", code=part.code), "cross.task", task.task_id, _place(task, part))
        for part in _parts(task)
    ]
    return split_into_rows(buttons, 3)


def _last(task: TaskView, t: Translator) -> tuple[Button, ...]:
    others = button(t("🔎 All assigned"), "cross.mine", task.period.period_id)
    return (others, home_button(t))


def part(task: TaskView, number: int, page: int, t: Translator) -> Screen:
    """A section: each asked item with declared and own points, a button each."""
    here = task.loaded.table.parts[number]
    items = paged(task.in_part(here.code), page, PART_SHOWN, "cross.task", task.task_id, number)
    text = blocks(
        lines(
            bold(with_code(here, t)),
            small(t("Cross-scoring › %(unit)s", unit=task.unit_name)),
        ),
        lines(*(_item_line(item, t) for item in items.rows)),
        task.editable and small(several_at_once(t)),
    )
    buttons = [
        button(f"{_mark(item)} {item.code}", "cross.item", task.task_id, item.state.number)
        for item in items.rows
    ]
    return Screen(
        text,
        (*split_into_rows(buttons, 3), *items.turning, _turning(task, here, t)),
        route=items.route,
        topic=topic(task.task_id),
        asks=pack("cross.typed", task.task_id) if task.editable else "",
    )


def _mark(item: CrossItem) -> str:
    return "✅" if item.done else "⬜"


def _item_line(item: CrossItem, t: Translator) -> Markup:
    pieces = item.state.proof.pieces
    return t(
        "%(mark)s %(number)s) %(code)s %(name)s: %(points)s/%(max)s%(hung)s",
        mark=_mark(item),
        number=item.state.number,
        code=item.code,
        name=to_plain_text(t.pick(item.state.item.name_vi, item.state.item.name_en), SAID),
        points=pair(item, t),
        max=standard(item.state.item, t),
        hung=f" 📎{pieces}" if pieces else "",
    )


def pair(item: CrossItem, t: Translator) -> Markup:
    """Declared, and what the rater gives."""
    declared = t.points(item.declared)
    if item.given is None:
        return Markup("{}").format(declared)
    given = t.points(item.given.points)
    return t("%(declared)s → <b>%(given)s</b>", declared=declared, given=given)


def _turning(task: TaskView, here: Group, t: Translator) -> tuple[Button, ...]:
    parts = _parts(task)
    ways = [(each.code, pack("cross.task", task.task_id, _place(task, each))) for each in parts]
    whole = button(t("🔎 The whole"), "cross.task", task.task_id)
    return neighbours(ways, parts.index(here), whole)


def sure(task: TaskView, t: Translator) -> Screen:
    """Before the declared points are given for all that is not scored yet."""
    waiting = len(task.missing)
    text = blocks(
        heading(task, t),
        t.n(
            "Give %(count)s item the points that the unit declared?",
            "Give %(count)s items the points that the unit declared?",
            waiting,
        ),
        lines(
            Markup(", ").join(Markup("{}").format(item.code) for item in task.missing[:NAMED])
            + (Markup(", …") if waiting > NAMED else Markup("")),
            t("What is scored already stays as it is."),
        ),
    )
    yes = button(
        t.n("✅ As declared: %(count)s item", "✅ As declared: %(count)s items", waiting),
        "cross.rest",
        task.task_id,
        waiting,
        style="primary",
    )
    return Screen(
        text,
        ((yes,), (button(t("◀️ Back"), "cross.task", task.task_id),)),
        route=pack("cross.sure", task.task_id),
        topic=topic(task.task_id),
    )


# -- crossed item ---------------------------------------------------------------------------------
# One item before its rater: what is declared, what proves it, the rater's own points.


def item(task: TaskView, found: CrossItem, t: Translator) -> Screen:
    """An item: give it the declared points, or type others."""
    where = (task.task_id, found.state.number)
    text = blocks(
        lines(Markup("{}").format(task.unit_name), title(task, found, t)),
        declared_lines(found.state, found.working, NO_WORDS, t),
        _given(found, t),
        task.editable and _how(found, t),
    )
    return Screen(
        text,
        _rows(task, found, t),
        route=pack("cross.item", *where),
        topic=topic(task.task_id),
        asks=pack("cross.typed", *where, found.version) if task.editable else "",
        kept={"task": task.task_id},  # the way back from the evidence
    )


def title(task: TaskView, found: CrossItem, t: Translator) -> Markup:
    """An item's heading: code, name, which of the asked items it is, its maximum."""
    item = found.state.item
    return lines(
        bold(with_code(item, t)),
        small(
            t(
                "Part %(part)s · item %(number)s of %(all)s · at most %(max)s points",
                part=found.state.part,
                number=list(task.items).index(item.code) + 1,
                all=len(task.items),
                max=most(item, t),
            )
        ),
    )


def _given(found: CrossItem, t: Translator) -> Markup:
    given = found.given
    if given is None:
        return t("⬜ Not scored yet.")
    return lines(
        t(
            "%(mark)s Scored: <b>%(points)s points</b>",
            mark="✅" if found.done else "⚠️",
            points=t.points(given.points),
        ),
        given.comment and t("Comment: %(comment)s", comment=given.comment),
        small(t("%(who)s, %(when)s", who=comrade(given.by, t), when=t.moment(given.at))),
        found.stale and t("⚠️ The unit has changed its answer since; please score it again."),
    )


def _how(found: CrossItem, t: Translator) -> Markup:
    return lines(
        bold(t("Press the button, or type the points, 0 to %(max)s.", max=_most(found, t))),
        small(
            t(
                "More than a tenth of the maximum above or below the declared points needs a "
                "comment: 80 vì chưa đủ minh chứng"
            )
        ),
    )


def _most(found: CrossItem, t: Translator) -> str:
    return most(found.state.item, t)


def _rows(task: TaskView, found: CrossItem, t: Translator) -> Rows:
    where = (task.task_id, found.state.number)
    rows: list[tuple[Button, ...]] = []
    same = found.done and found.given is not None and found.given.points == found.declared
    if task.editable and not same:
        words = t("✅ As the unit declared: %(points)s", points=t.points(found.declared))
        style = "" if found.done else "primary"
        rows.append((button(words, "cross.agree", *where, found.version, style=style),))
    if found.state.proof.pieces:
        words = t("📎 Evidence (%(count)s)", count=found.state.proof.pieces)
        rows.append((button(words, "evidence.of", task.sheet_id, found.state.number),))
    return (*rows, _to_neighbours(task, found, t))


def _to_neighbours(task: TaskView, found: CrossItem, t: Translator) -> tuple[Button, ...]:
    numbers = [each.state.number for each in task.items.values()]
    part = [each.code for each in task.loaded.table.parts].index(found.state.part)
    page = page_with(found, task.in_part(found.state.part), PART_SHOWN)
    return neighbours(
        [("", pack("cross.item", task.task_id, number)) for number in numbers],
        numbers.index(found.state.number),
        button(t("Part %(code)s", code=found.state.part), "cross.task", task.task_id, part, page),
        button(t("🔎 The whole"), "cross.task", task.task_id),
    )


def because(task: TaskView, found: CrossItem, typed: str, version: int, t: Translator) -> Screen:
    """The points were typed without the comment that they need: asks for it."""
    where = (task.task_id, found.state.number)
    text = blocks(
        lines(Markup("{}").format(task.unit_name), title(task, found, t)),
        t(
            "Declared %(declared)s points, scored <b>%(typed)s</b>.",
            declared=t.points(found.declared),
            typed=typed,
        ),
        bold(t("Please type a comment: why do the points differ?")),
    )
    return Screen(
        text,
        ((button(t("◀️ Back"), "cross.item", *where),),),
        route=pack("cross.why", *where, version),
        topic=topic(task.task_id),
        asks=pack("cross.because", *where, version),
        kept={"typed": typed},
    )


# -- cross tasks ----------------------------------------------------------------------------------
# What a unit has been given to cross-score, on its home card and as a list.


ON_HOME = 3
"""Tasks that a home card lists one by one."""
STANDING = 30
"""Characters of a unit's name in a button."""


def ways(state: Crossing, *, appraises: bool, t: Translator) -> list[tuple[Button, ...]]:
    """What is mine to score first, then the head's way to the round."""
    period_id = state.period.period_id
    waiting = [task for task in state.tasks if task.submitted_at is None]
    rows: list[tuple[Button, ...]] = [(_task_button(task, t),) for task in waiting[:ON_HOME]]
    if len(state.tasks) > len(rows):
        done, whole = len(state.tasks) - len(waiting), len(state.tasks)
        words = t("🔎 Cross-scoring: %(done)s/%(all)s submitted", done=done, all=whole)
        rows.append((button(words, "cross.mine", period_id),))
    if state.may_set_up:
        rows.append((button(t("🔎 Set up cross-scoring"), "cross.setup", period_id),))
    elif state.may_run and state.opened:
        rows.append((button(t("🔎 Progress of cross-scoring"), "cross.progress", period_id),))
    if appraises and state.closed and not state.may_run:
        rows.append((button(t("🔎 Results of cross-scoring"), "cross.sheets", period_id),))
    return rows


def _task_button(task: TaskView, t: Translator) -> Button:
    words = t(
        "🔎 Cross-scoring: %(unit)s (%(done)s/%(all)s)",
        unit=to_plain_text(task.short_name, STANDING),
        done=task.done,
        all=len(task.items),
    )
    style = "primary" if task.editable else ""
    return button(words, "cross.task", task.task_id, style=style)


def mine(period_id: int, tasks: tuple[TaskView, ...], t: Translator) -> Screen:
    """All that my unit has been given."""
    text = blocks(
        bold(t("🔎 Cross-scoring assigned to the unit")),
        lines(*(_task_line(task, t) for task in tasks))
        if tasks
        else t("No cross-scoring is assigned to the unit."),
    )
    rows = tuple((_task_button(task, t),) for task in tasks)
    return Screen(
        text,
        (*rows, (home_button(t),)),
        route=pack("cross.mine", period_id),
        topic=f"cross:{period_id}",
    )


def _task_line(task: TaskView, t: Translator) -> Markup:
    if task.submitted_at is not None:
        return t("✅ %(unit)s – submitted", unit=task.unit_name)
    return t(
        "⬜ %(unit)s – %(done)s/%(all)s items",
        unit=task.unit_name,
        done=task.done,
        all=len(task.items),
    )
