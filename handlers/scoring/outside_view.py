"""Bodies from outside the cluster, as the head sees them, and as their people see their work."""

from collections.abc import Iterator

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.route import pack
from handlers.scoring.appraisal_view import how_far, one_by_one
from handlers.screen import (
    Button,
    Rows,
    Screen,
    blocks,
    button,
    compose,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.words import bold, comrade, home_button, period_of, role_name, small
from models.criteria.rules.parts import items_under
from models.criteria.rules.table import Group
from models.people.access import Actor, Seat
from models.people.queries.members import Speaker
from models.scoring.queries.appraising import Overview
from models.scoring.queries.outside import Known, Outside
from models.scoring.rules.stages import Stage

CODES_SHOWN = 100


def codes_below(group: Group) -> Iterator[str]:
    """The codes of everything in a part."""
    for child in group.children:
        yield child.code
        if isinstance(child, Group):
            yield from codes_below(child)


def _topic(state: Outside) -> str:
    return f"people:{state.cluster_id}"


# -- the head -------------------------------------------------------------------------------------


def bodies(state: Outside, t: Translator) -> Screen:
    """Who scores a part from outside; a typed name adds one."""
    where = (state.cluster_id, state.year)
    text = blocks(
        bold(t("🏛 Bodies from outside · %(year)s", year=state.year)),
        t(
            "A department, for example, scores the items of its own field for all units. It sees "
            "these items and their evidence, and nothing else of the cluster."
        ),
        lines(*(_line(each, t) for each in state.bodies)),
        t("The year has no criteria table in force yet. Parts can be chosen once it has.")
        if state.loaded is None
        else bold(t("To add one, please type its name, for example: Sở Tài chính")),
    )
    buttons = [
        button(f"🏛 {each.short_name}", "outside.body", *where, each.unit_id)
        for each in state.bodies
    ]
    back = (button(t("👥 Units and people"), "people.show", state.cluster_id),)
    return Screen(
        text,
        (*split_into_rows(buttons, 2), (*back, home_button(t))),
        route=pack("outside.show", *where),
        topic=_topic(state),
        asks="" if state.loaded is None else pack("outside.named", *where),
    )


def _line(each: Known, t: Translator) -> Markup:
    return t(
        "%(mark)s %(body)s: %(part)s",
        mark="✅" if each.joined else "⬜",
        body=each.name,
        part=_part(each.codes, t),
    )


def _part(codes: tuple[str, ...], t: Translator) -> Markup:
    if not codes:
        return t("no part yet")
    return Markup("{}").format(to_plain_text(", ".join(codes), CODES_SHOWN))


def body(state: Outside, here: Known, t: Translator) -> Screen:
    """A body: its part, ticked or typed, and its people with their codes."""
    where = (state.cluster_id, state.year, here.unit_id)
    table = state.loaded.table if state.loaded else None
    items = len(items_under(table, here.codes)) if table else 0
    text = blocks(
        bold(here.name),
        lines(
            t("Scores: %(part)s", part=_part(here.codes, t)),
            items and t.n("%(count)s item of each unit", "%(count)s items of each unit", items),
        ),
        lines(*(_person(each, here, t) for each in here.people)),
        table
        and lines(
            bold(t("Tick the parts that it scores.")),
            small(t("Or type codes of groups and items, for example: II.1, III.2")),
        ),
    )
    parts = [
        button(
            f"{_mark(part, here)} {t('Part %(code)s', code=part.code)}",
            "outside.choose",
            *where,
            number,
            int(_mark(part, here) != "✅"),
        )
        for number, part in enumerate(table.parts if table else ())
    ]
    people = [
        (button(f"👤 {each.name}", "people.person", each.mandate_id),) for each in here.people
    ]
    fresh = items and not here.people
    words = t("➕ Another person") if here.people else t("🎟 Make an invitation code")
    last: tuple[Button, ...] = (
        button(t("◀️ Back"), "outside.show", *where[:2]),
        button(t("✖️ Take the part away"), "outside.releasing", *where),
    )
    return Screen(
        text,
        (
            *split_into_rows(parts, 3),
            *people,
            (button(words, "outside.invite", *where, style="primary" if fresh else ""),),
            last,
        ),
        route=pack("outside.body", *where),
        topic=_topic(state),
        asks=pack("outside.typed", *where) if table else "",
    )


def _mark(part: Group, here: Known) -> str:
    if part.code in here.codes:
        return "✅"
    return "◐" if set(codes_below(part)) & set(here.codes) else "⬜"


def _person(each: Speaker, here: Known, t: Translator) -> Markup:
    state = (
        t("has joined")
        if each.joined
        else t("has a code")
        if each.mandate_id in here.invited
        else t("has not joined")
    )
    mark = "🟢" if each.joined else "⚪"
    return t("%(mark)s %(name)s – %(state)s", mark=mark, name=each.name, state=state)


def releasing(state: Outside, here: Known, t: Translator) -> Screen:
    """Before a body's part is taken away."""
    where = (state.cluster_id, state.year, here.unit_id)
    text = t(
        "%(body)s scores nothing any more, and its people see nothing of the cluster. What it has "
        "scored stays; the rest is the head's to appraise. Take the part away?",
        body=here.name,
    )
    rows = (
        (button(t("◀️ No"), "outside.body", *where, style="primary"),),
        (button(t("✖️ Take the part away"), "outside.release", *where, style="danger"),),
    )
    return Screen(text, rows, route=pack("outside.releasing", *where))


# -- who comes of a body --------------------------------------------------------------------------


def desk(me: Actor, seat: Seat, body_name: str, state: Overview | None, t: Translator) -> Screen:
    """What there is to score, and the one next step."""
    layout = Layout(
        t("Appraisal, %(period)s", period=period_of(state.period, t)) if state else t("Appraisal"),
        context=f"{seat.cluster_name} · {body_name}",
        body=_work(state, t),
        footnote=Markup(" · ").join([comrade(me.name, t), role_name(seat.role, t)]),
    )
    menu = (
        button(t("Settings"), "settings.show", role="menu"),
        button(t("Help"), "help.show", role="menu"),
    )
    rows = (*_steps(state, t), menu)
    return compose(layout, rows, route="home.show", topic=f"cluster:{seat.cluster_id}")


def _work(state: Overview | None, t: Translator) -> Markup:
    if state is None:
        return t("Just now there is nothing to score. A message comes when there is.")
    if state.period.stage is Stage.SCORING:
        return t(
            "The units are still scoring themselves, until %(when)s. A message comes when "
            "their sheets can be scored.",
            when=t.moment(state.period.due_at),
        )
    if state.period.stage is not Stage.APPRAISAL:
        return t("The appraisal is over. Thank you.")
    return lines(
        how_far(state, t),
        t("➡️ Please score your part of each sheet.") if state.to_accept else t("✅ All is scored."),
    )


def _steps(state: Overview | None, t: Translator) -> Rows:
    if state is None or state.period.stage is not Stage.APPRAISAL:
        return ()
    period_id, count = state.period.period_id, len(state.waiting)
    words = t.n("💬 Answer %(count)s explanation", "💬 Answer %(count)s explanations", count)
    answers = (button(words, "appraisal.answers", period_id, style="primary"),)
    every = (button(t("⚖️ All units"), "appraisal.show", period_id),)
    return (*((answers,) if count else ()), *one_by_one(state, t), every)


def charged(state: Overview, t: Translator) -> Screen:
    """The letter to a body's people once the sheets are in."""
    text = blocks(
        lines(
            bold(t("⚖️ Appraisal · %(period)s", period=period_of(state.period, t))),
            Markup("{}").format(state.period.cluster_name),
        ),
        t.n(
            "The sheet of %(count)s unit is in. Please score your part of it.",
            "The sheets of %(count)s units are in. Please score your part of them.",
            len(state.to_accept),
        ),
    )
    return Screen(text, one_by_one(state, t))
