"""Lead the outgoing and the incoming head through the handover."""

from collections.abc import Iterator

from markupsafe import Markup

from handlers.home.reader_facts import Situation
from handlers.home.tasks.dossier_tasks import is_conference_ahead
from handlers.home.tasks.task import Task, make_task_from_button
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import button
from handlers.year.calendar_words import announce_next_head_term
from models.elections.queries.handover import build_handover_state, build_outlook, find_handover
from models.scoring.tables import PeriodCode
from models.year.queries.progress import find_coming_term, list_done_steps
from models.year.rules.steps import YearStep


def list_handover_tasks(here: Situation) -> Iterator[Task]:
    """List the handover while it waits for the reader, with or without a calendar."""
    turn = here.turn
    today = here.turn.today
    year = here.review.year if here.review.code is PeriodCode.YEAR_END else here.review.year - 1
    row = find_handover(turn.session, here.cluster_id, year) if here.survey.has.handover else None
    if row is None:
        label = _name_first_step(here, year)
    elif row.incoming_at is None and here.seat.unit_id in (row.outgoing_id, row.incoming_id):
        state = build_handover_state(turn.session, turn.me, row, today)
        # The handover ends the outgoing head's rights, which she needs for her conference.
        is_early = not state.takes and is_conference_ahead(here, year, PeriodCode.YEAR_END)
        is_due = state.is_my_turn and not is_early
        label = _name_side(here, year, takes=state.takes) if is_due else None
    else:
        label = None
    if row and not label and row.incoming_id == here.seat.unit_id and not here.is_head:
        yield from _list_coming_term(here, row.incoming_id, year)
    if label:
        yield make_task_from_button(button(label, "handover.show", here.cluster_id, year))


def _list_coming_term(situation: Situation, unit_id: int, year: int) -> Iterator[Task]:
    """Say when the elected unit's term begins; until then it has no right of a head."""
    t = situation.t
    if first_day := find_coming_term(situation.get_records(year), [unit_id], situation.turn.today):
        layout = Layout(
            t("Your unit is the head in %(year)s", year=year + 1),
            body=announce_next_head_term(first_day, year + 1, t),
        )
        yield Task(
            layout, button(t("🤝 Handover list"), "handover.show", situation.cluster_id, year)
        )


def _name_side(situation: Situation, year: int, *, takes: bool) -> Markup:
    if takes:
        return situation.t("🤝 Take over from the head of %(year)s", year=year)
    return situation.t("🤝 Hand over to the head of %(year)s", year=year + 1)


def _name_first_step(situation: Situation, year: int) -> Markup | None:
    """Name what the reader has to do before there is a list, if anything."""
    if not situation.leads(year):
        return None
    outlook = build_outlook(situation.survey.records, situation.cluster_id, year, situation.now)
    succession = outlook.succession
    records = situation.get_records(year)
    if outlook.needs_successor and situation.is_head:
        return situation.t("🏛 Record the head for %(year)s", year=year + 1)
    if succession is None or succession.incoming_id is None or not outlook.is_over:
        return None
    # A successor from the roster: a year that was not run here, or long ago, leaves no list.
    is_due = records.periods and situation.closing_year == year
    if not is_due or YearStep.HANDOVER in list_done_steps(records, year):
        return None
    return _name_side(situation, year, takes=situation.seat.unit_id == succession.incoming_id)
