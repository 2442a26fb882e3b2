"""The home screen: the most pressing task as a card, then a short menu."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from math import ceil

from markupsafe import Markup

from handlers.home.groups.zalo_group import warn_of_unreached_units
from handlers.home.main_menu import SCORING, SECTIONS, list_section_buttons
from handlers.home.menu_view import restyle_button
from handlers.home.overview import describe_next_calendar_step, write_overview
from handlers.home.reader_facts import Situation
from handlers.home.recent_decisions import offer_repairs
from handlers.home.tasks.correction_tasks import list_correction_tasks, warn_of_overtaken_honours
from handlers.home.tasks.decision_tasks import list_decision_tasks, list_next_rounds
from handlers.home.tasks.dossier_tasks import (
    list_agreement_tasks,
    list_report_tasks,
    list_review_wrap_up_tasks,
    list_unsent_dossier,
)
from handlers.home.tasks.handover_tasks import list_handover_tasks
from handlers.home.tasks.head_tasks import (
    find_upcoming_review,
    is_after_own_work,
    list_head_tasks,
    list_inquiry_tasks,
    warn_of_contradicted_rules,
)
from handlers.home.tasks.meeting_tasks import list_hall_tasks, list_predecessors_meetings
from handlers.home.tasks.outcome_tasks import list_outcome_tasks, list_write_up_tasks
from handlers.home.tasks.setup_tasks import list_start_tasks, list_undated_reviews
from handlers.home.tasks.task import Task, make_duty_task
from handlers.home.tasks.unit_tasks import (
    find_announcement_task,
    list_coming_meetings,
    list_consent_requests,
    list_left_over_tasks,
    list_results,
    list_unit_tasks,
    make_board_task,
)
from handlers.reminders.duty_view import QUESTION_SHOWN
from handlers.scoring.sheets.sheet_routes import is_sheet_step
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Layout, Status
from handlers.toolkit.paging import MENU_LIMIT
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from handlers.voting.ballot_screens.ballot_call import fits_other_message, list_choice_buttons
from handlers.voting.wording.motion_words import name_voting_form
from handlers.year.review_deadlines_view import make_edit_button
from models.scoring.rules.stages import Stage
from models.scoring.tables import SheetState
from models.shared.duties import DutyKind
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.mending.recent_decisions import RECENT
from models.voting.queries.running.ballot import load_ballot
from models.voting.rules.motion import VotingForm

SEATS_LISTED = 1
UNIT_SHORTCUTS = 2
"""In a chat they share one row."""
UNIT_ROWS, HEAD_ROWS, CHAT_LINES = 4, 7, 14
"""What a phone shows of a chat's message at once: rows of buttons, and lines."""


def render_home_screen(here: Situation, seats: Mapping[int, str]) -> Screen:
    """Draw the home screen; `seats` are the reader's other seats by their ids."""
    t = here.t
    news = find_announcement_task(here)
    cluster = here.seat.cluster_name
    unique: dict[str, Task] = {}
    decisions = list_decision_tasks(here)
    for task in _list_tasks(here, news, decisions.begun):
        unique.setdefault(task.action.to, task)
    first, *others = [*unique.values()] or [_make_idle_task(here)]
    left_over = [task for task in list_left_over_tasks(here) if task.action.to not in unique]
    unsent = [task for task in list_unsent_dossier(here) if task.action.to not in unique]
    pressing = [*decisions.pressing, *list_next_rounds(here)]
    others = [*pressing, *others, *unsent, *decisions.possible, *left_over]
    others.sort(key=lambda task: task is not news)
    others = _name_like_tasks(first, others)
    links = [restyle_button(link, "link") for link in _list_links(here, first)]
    sections = list_section_buttons(here.cluster_id, t)
    shortcuts = [switch for row in offer_seat_switch(seats, t) for switch in row]
    room = (MENU_LIMIT - 1 - len(sections) if here.is_head else UNIT_SHORTCUTS) - len(shortcuts)
    links = links[:room]
    shown = {link.to for link in links} | {entry.to for entry in first.layout.entries}
    unlisted = [task for task in others if task.action.to not in shown]
    reserved = int(_has_lately_agreed(here) and len(links) < room)  # a line for the repairs
    listed = _list_other_tasks(here, unlisted, room - reserved - len(links))
    asks_for_day = first.action.to == pack("schedule.day", here.cluster_id)
    if here.is_head and not asks_for_day and len(links) + len(listed) < room - reserved:
        listed += _offer_other_conference_day(here, shown)
    may_repair = (here.is_head and here.period) or _has_lately_agreed(here)
    if may_repair and len(links) + len(listed) < room:
        listed.append(offer_repairs(here.cluster_id, t))
    if _is_submitted(here) and not any(is_sheet_step(way.to) for way in (first.action, *listed)):
        position = SECTIONS.index(SCORING)
        sections[position] = replace(sections[position], badge=Status(t("Submitted"), "good"))
    place = ("" if here.turn.by_page else cluster, here.unit_name)
    unreached = warn_of_unreached_units(here) if here.is_head else ()
    contradicted = warn_of_contradicted_rules(here) if here.is_head else ()
    layout = replace(
        first.layout,
        section=cluster,
        context=first.layout.context or " · ".join(filter(None, place)),
        entries=(
            *first.layout.entries,
            *warn_of_overtaken_honours(here),
            *unreached,
            *contradicted,
        ),
    )
    action = replace(restyle_button(first.action, ""), style="primary")
    choices = _list_quick_choices(here, first)
    above = (*(choices or [(action,)]), *split_into_rows(links, 2))
    below = split_into_rows(sections, 2)
    personal = [*listed, *shortcuts]
    taken = len(above) + sum(bool(entry.to) for entry in layout.entries) + len(below)
    free_rows = max((HEAD_ROWS if here.is_head else UNIT_ROWS) - taken, 1)
    rows = (*above, *split_into_rows(personal, ceil(len(personal) / free_rows) or 1), *below)
    if choices:
        layout = replace(layout, footnote=name_voting_form(VotingForm.OPEN, t))
    layout = _add_overview(here, layout, write_overview(here, first.layout, others))
    return compose(layout, rows, route="home.show", topic=make_cluster_topic(here.cluster_id))


def _name_like_tasks(first: Task, others: Sequence[Task]) -> list[Task]:
    """Put a task's title on its button where another one has the same label, as two votes do."""
    labels = Counter(task.action.label for task in (first, *others))
    return [_name_by_title(task) if labels[task.action.label] > 1 else task for task in others]


def _name_by_title(task: Task) -> Task:
    action = replace(task.action, label=to_plain_text(task.layout.title), full_label="")
    return replace(task, action=action)


def _list_quick_choices(situation: Situation, task: Task) -> Rows:
    """List a quick vote's choices for the page, where its call may be folded away."""
    turn = situation.turn
    duty = task.duty
    if not (turn.by_page and duty and duty.kind is DutyKind.BALLOT and duty.about["all"] == 1):
        return ()
    ballot = load_ballot(turn.session, turn.me, duty.about["motion"], turn.now)
    if ballot.score_motion:  # only its ballot gives the reason for the change
        return ()
    # The card cuts a long question, and does not say which option a later round is about.
    is_told = ballot.is_quick and ballot.round == 1 and len(ballot.title) <= QUESTION_SHOWN
    return list_choice_buttons(turn, ballot) if is_told and fits_other_message(ballot) else ()


def _has_lately_agreed(situation: Situation) -> bool:
    """Tell whether the reader leads a year whose table, and what was decided on it, is recent."""
    period = situation.period
    if not (period and period.stage.is_fixed and period.locked_at):
        return False
    return situation.leads(period.year) and situation.now - period.locked_at < RECENT


def _list_other_tasks(situation: Situation, tasks: Sequence[Task], room: int) -> list[Button]:
    """Fill the room with tasks; the last line is the to-do list if a duty would be left out."""
    lines = [
        replace(restyle_button(task.action), badge=task.layout.status) for task in tasks[:room]
    ]
    if room > 1 and any(task.duty for task in tasks[room:]):
        label = situation.t("To do (%(count)s)", count=len(situation.open_duties))
        lines[-1] = button(label, "reminders.mine", role="menu")
    return lines


def _offer_other_conference_day(situation: Situation, shown: Collection[str]) -> list[Button]:
    """Return the line that changes the conference's day, if the overview names one."""
    review = find_upcoming_review(situation)
    if review is None or review[1] <= situation.now:
        return []
    edit = make_edit_button(situation.cluster_id, situation.calendar.year, review[0], situation.t)
    return [] if edit.to in shown else [restyle_button(edit)]


def _add_overview(situation: Situation, layout: Layout, overview: Markup) -> Layout:
    """Fold the overview into the card; in a chat, as much of it as keeps the message short."""
    lines = overview.splitlines()
    if not situation.turn.by_page:
        blank_line = 1
        lines = lines[: max(CHAT_LINES - len(layout.to_text().splitlines()) - blank_line, 0)]
    return replace(layout, details=Details(situation.t("Overview"), join_lines(*lines)))


def _list_tasks(
    situation: Situation, news: Task | None, decisions: Sequence[Task]
) -> Iterator[Task]:
    """List everything by urgency. Work that is under way comes before beginning a new year."""
    corrections = list_correction_tasks(situation)
    if not situation.survey.has.open_vote:  # else everybody waits for a ballot
        yield from corrections.own
    yield from list_hall_tasks(situation)
    yield from corrections.own
    yield from list_consent_requests(situation)
    yield from list_write_up_tasks(situation)
    yield from decisions
    head_tasks: list[Task] = []
    if situation.is_head or (situation.seat.finishes and situation.leads(situation.calendar.year)):
        yield from list_undated_reviews(situation)
        head_tasks += list_head_tasks(situation)
    later = [task for task in head_tasks if is_after_own_work(situation, task)]
    yield from (task for task in head_tasks if task not in later)
    yield from list_report_tasks(situation)
    yield from list_unit_tasks(situation)
    yield from later
    yield from corrections.awaited
    yield from list_agreement_tasks(situation)
    yield from list_review_wrap_up_tasks(situation)
    yield from list_outcome_tasks(situation)
    yield from list_handover_tasks(situation)
    yield from list_inquiry_tasks(situation)
    glance = None if situation.is_period_left_over else situation.glance
    if situation.is_head and glance and glance.period.stage is Stage.SCORING:
        yield make_board_task(situation, glance)
    if glance and glance.period.stage is Stage.REVIEW:
        yield next(list_results(situation))
    yield from list_coming_meetings(situation)
    scheduled = situation.is_head and find_upcoming_review(situation)
    if situation.is_head and not scheduled:
        yield from list_start_tasks(situation)
    yield from list_predecessors_meetings(situation)
    if news:
        yield news
    for duty in situation.duties:
        if not situation.is_soon(duty) and not (scheduled and situation.is_for_cluster(duty)):
            yield make_duty_task(situation, duty)
    if not situation.is_period_outdated:
        yield from list_results(situation)


def _make_idle_task(situation: Situation) -> Task:
    layout = Layout(
        situation.t("Nothing to do right now"), body=describe_next_calendar_step(situation)
    )
    return Task(layout, button(situation.t("Calendar"), "calendar.show", situation.cluster_id))


def _list_links(situation: Situation, first: Task) -> list[Button]:
    """Add the criteria to the head's shortcuts while a wrong table is still easily replaced."""
    glance = situation.glance
    links = [*first.links]
    if (
        situation.is_head
        and glance
        and glance.period.stage is Stage.SCORING
        and not glance.submitted
    ):
        links.append(
            button(
                situation.t("Criteria table"),
                "criteria.show",
                situation.cluster_id,
                glance.period.year,
            )
        )
    return links


def _is_submitted(situation: Situation) -> bool:
    """Whether the unit itself has handed in its sheet of a period that is still running."""
    period = situation.period
    sheet = situation.sheet
    if not (period and sheet and period.stage.is_running):
        return False
    return sheet.state == SheetState.SUBMITTED and not situation.proxy


def offer_seat_switch(seats: Mapping[int, str], t: Translator) -> Rows:
    """Return the menu's line that leads to the reader's other seat, or to a choice of them."""
    if len(seats) > SEATS_LISTED:
        words = t("Other clusters (%(count)s)", count=len(seats))
        return ((button(words, "settings.seats", role="menu"),),)
    return tuple(
        (button(t("Go to %(place)s", place=name), "home.seat", mandate_id, role="menu"),)
        for mandate_id, name in seats.items()
    )
