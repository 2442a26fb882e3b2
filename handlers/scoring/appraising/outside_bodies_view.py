"""Bodies from outside the cluster: the head's screens, and the home screen of their people."""

from collections.abc import Iterator
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.appraising.appraisal_overview_view import (
    format_progress,
    offer_waiting_sheets,
)
from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.layouts import lay_out_news
from handlers.toolkit.formatting import (
    address_as_comrade,
    format_with_code,
    period_of,
    role_name,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    LetterParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.parts import collect_item_codes
from models.criteria.rules.table import Group
from models.people.access import Actor, Seat
from models.people.queries.members import Speaker
from models.scoring.queries.appraisal_overview import AppraisalOverview
from models.scoring.queries.outside_bodies import BodySummary, OutsideScoring
from models.scoring.rules.stages import Stage
from models.shared.topic_names import make_cluster_topic

CODES_SHOWN = 100


def list_codes_below(group: Group) -> Iterator[str]:
    """Yield the codes of all groups and items in a part."""
    for child in group.children:
        yield child.code
        if isinstance(child, Group):
            yield from list_codes_below(child)


# -- the head -------------------------------------------------------------------------------------


def render_outside_bodies(state: OutsideScoring, t: Translator) -> Screen:
    """List the outside bodies with their parts; a typed name adds one."""
    args = (state.cluster_id, state.year)
    joined = Status(t("has joined"), "good")
    not_joined = Status(t("has not joined"), "waiting")
    layout = Layout(
        t("Outside bodies · %(year)s", year=state.year),
        body=t(
            "A department, for example, scores the items of its own field for all units. It sees "
            "these items and their evidence, and nothing else of the cluster."
        ),
        entries=tuple(
            Entry(
                body.name,
                status=joined if body.joined else not_joined,
                note=_format_codes(state, body.codes, t),
                to=pack("outside.body", *args, body.unit_id),
                short=body.short_name,
            )
            for body in state.bodies
        ),
    )
    if state.loaded is None:
        hint = t("The year has no criteria table in force yet. Parts can be chosen once it has.")
        layout = replace(layout, footnote=hint)
    else:
        question = t("To add one, please type its name, for example: Sở Tài chính")
        layout = replace(layout, question=question, placeholder=t("Name of the body"))
    return compose(
        layout,
        (make_back_row(t, "people.show", state.cluster_id, label=t("👥 Units and people")),),
        route=pack("outside.show", *args),
        topic=make_cluster_topic(state.cluster_id),
        asks="" if state.loaded is None else pack("outside.named", *args),
    )


def _format_codes(state: OutsideScoring, codes: tuple[str, ...], t: Translator) -> Markup:
    if not codes:
        return t("no part yet")
    labels = map(state.loaded.table.get_label, codes) if state.loaded else codes
    return Markup("{}").format(to_plain_text(", ".join(labels), CODES_SHOWN))


def render_outside_body(state: OutsideScoring, here: BodySummary, t: Translator) -> Screen:
    """Show a body with its people, and let the head tick or type the parts that it scores."""
    args = (state.cluster_id, state.year, here.unit_id)
    table = state.loaded.table if state.loaded else None
    item_count = len(collect_item_codes(table, here.codes)) if table else 0
    parts = [
        Entry(
            to_plain_text(format_with_code(part, t), CODES_SHOWN),
            note=t("in part") if set(list_codes_below(part)) & set(here.codes) else "",
            to=pack("outside.choose", *args, number, int(part.code not in here.codes)),
            heading="" if number else t("Tick the parts that it scores"),
            short=t("Part %(code)s", code=part.label),
            selected=part.code in here.codes,
        )
        for number, part in enumerate(table.parts if table else ())
    ]
    layout = Layout(
        here.name,
        body=join_lines(
            t("Scores: %(part)s", part=_format_codes(state, here.codes, t)),
            item_count
            and t.n("%(count)s item of each unit", "%(count)s items of each unit", item_count),
        ),
        entries=(*(_list_person(person, here, t) for person in here.people), *parts),
        footnote=t("Or type codes of groups and items, with commas between them.") if table else "",
    )
    label = t("➕ Another person") if here.people else t("🎟 Create an invitation code")
    style = "primary" if item_count and not here.people else ""
    rows = (
        (button(label, "outside.invite", *args, style=style),),
        (make_secondary_button(t("✖️ Take the part away"), "outside.releasing", *args),),
        make_back_row(t, "outside.show", *args[:2]),
    )
    return compose(
        layout,
        rows,
        route=pack("outside.body", *args),
        topic=make_cluster_topic(state.cluster_id),
        asks=pack("outside.typed", *args) if table else "",
    )


def _list_person(person: Speaker, body: BodySummary, t: Translator) -> Entry:
    waiting = t("has a code") if person.mandate_id in body.invited else t("has not joined")
    status = Status(t("has joined"), "good") if person.joined else Status(waiting, "waiting")
    return Entry(person.name, status=status, to=pack("people.person", person.mandate_id))


def confirm_unassigning_body(state: OutsideScoring, here: BodySummary, t: Translator) -> Screen:
    """Ask before a body's part is taken away."""
    args = (state.cluster_id, state.year, here.unit_id)
    text = t(
        "%(body)s scores nothing any more, and its people see nothing of the cluster. What it has "
        "scored stays; the rest is the head's to appraise. Take the part away?",
        body=here.name,
    )
    rows = (
        (button(t("◀️ No"), "outside.body", *args),),
        (button(t("✖️ Take the part away"), "outside.release", *args, style="danger"),),
    )
    layout = Layout(t("Take the part away"), body=text)
    return compose(layout, rows, route=pack("outside.releasing", *args), is_dialog=True)


# -- the people of a body -------------------------------------------------------------------------


def render_outside_scorer_home(
    me: Actor, seat: Seat, body_name: str, state: AppraisalOverview | None, t: Translator
) -> Screen:
    """Show a person of an outside body what there is to score, and the next step."""
    layout = Layout(
        t("Appraisal, %(period)s", period=period_of(state.period, t)) if state else t("Appraisal"),
        context=f"{seat.cluster_name} · {body_name}",
        body=_describe_work(state, t),
        footnote=Markup(" · ").join([address_as_comrade(me.name, t), role_name(seat.role, t)]),
    )
    menu = (
        button(t("Settings"), "settings.show", role="menu"),
        button(t("Help"), "help.show", role="menu"),
    )
    rows = (*_list_steps(state, t), menu)
    return compose(layout, rows, route="home.show", topic=make_cluster_topic(seat.cluster_id))


def _describe_work(state: AppraisalOverview | None, t: Translator) -> Markup:
    if state is None:
        return t("There is nothing to score right now. You will get a message when there is.")
    if state.period.stage is Stage.SCORING:
        return t(
            "The units are still scoring themselves, until %(when)s. A message comes when "
            "their sheets can be scored.",
            when=t.moment(state.period.due_at),
        )
    if state.period.stage is not Stage.APPRAISAL:
        return t("The appraisal is over. Thank you.")
    next_step = (
        t("➡️ Please score your part of each sheet.")
        if state.to_accept
        else t("✅ Everything is scored.")
    )
    return join_lines(format_progress(state, t), next_step)


def _list_steps(state: AppraisalOverview | None, t: Translator) -> Rows:
    if state is None or state.period.stage is not Stage.APPRAISAL:
        return ()
    period_id = state.period.period_id
    count = len(state.waiting)
    label = t.n("💬 Answer %(count)s explanation", "💬 Answer %(count)s explanations", count)
    answers = (button(label, "appraisal.answers", period_id, style="primary"),)
    all_units = (button(t("⚖️ All units"), "appraisal.show", period_id),)
    return (*((answers,) if count else ()), *offer_waiting_sheets(state, t), all_units)


def render_charged_letter(state: AppraisalOverview, t: Translator) -> Screen:
    """Tell a body's people that the sheets are ready to be scored."""
    body = t.n(
        "The sheet of %(count)s unit is in. Please score your part of it.",
        "The sheets of %(count)s units are in. Please score your part of them.",
        len(state.to_accept),
    )
    layout = lay_out_news(t("Appraisal"), state.period, t, body=body)
    return compose(
        layout,
        offer_waiting_sheets(state, t),
        letter=LetterParts(duty=f"appraisal:{state.period.period_id}"),
    )
