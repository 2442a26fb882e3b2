"""The home screen of a unit that has left the cluster, and still takes part in its last review."""

from collections.abc import Iterator
from dataclasses import replace

from handlers.home.tasks.unit_tasks import offer_scoring
from handlers.scoring.wording.approval_words import make_stage_status
from handlers.toolkit.formatting import period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from models.people.access import Seat
from models.people.visibility import KeptPlace
from models.reminders.queries import load_own_duties
from models.scoring.access import load_own_sheet
from models.scoring.queries.sheet_deadlines import get_sheet_deadline, is_sheet_closed
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.duties import DutyKind
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.deciding.score_table_votes import awaits_new_vote


def show_former_member_home(turn: Turn, seat: Seat) -> Screen:
    """Show the unit's latest period with the ways to its sheet and result."""
    t = turn.t
    place = seat.places[-1]
    opened = load_own_sheet(turn.session, turn.me, place.sheet_id, turn.today)
    period = opened.period
    sheet = opened.sheet
    is_awaited = sheet.state != SheetState.SUBMITTED and not is_sheet_closed(
        sheet, period, turn.now
    )
    stage = make_stage_status(
        period.stage, t, awaits_new_vote=awaits_new_vote(turn.session, period)
    )
    layout = Layout(
        t("Points, %(period)s", period=period_name(period.code, period.year, t)),
        context=f"{seat.cluster_name} · {seat.unit_name}",
        status=Status(t("Not submitted") if is_awaited else stage.label, "waiting"),
        body=join_lines(
            is_awaited and t("Due: %(when)s", when=t.moment(get_sheet_deadline(sheet, period))),
            t(
                "Your unit has not been a member since %(day)s. It is still scored for this "
                "period, but has no vote.",
                day=t.date(place.left_on),
            ),
        ),
    )
    ways = (
        [replace(offer_scoring(sheet, t), style="primary")]
        if is_awaited
        else list(_list_results(period, sheet, t))
    )
    if _has_other_duties(turn, place):
        ways.append(button(t("To-do list"), "reminders.mine"))
    menu = (
        button(t("Settings"), "settings.show", role="menu"),
        button(t("Help"), "help.show", role="menu"),
    )
    rows = (*((way,) for way in ways), menu)
    return compose(layout, rows, route="home.show", topic=make_cluster_topic(seat.cluster_id))


def _list_results(period: Period, sheet: Sheet, t: Translator) -> Iterator[Button]:
    if period.stage.is_open:
        yield button(t("Our result"), "ranking.own", period.id, style="primary")
    if period.stage is Stage.APPRAISAL and sheet.appraised_at is not None:
        yield button(t("Appraisal and explanations"), "explaining.show", sheet.id, style="primary")
    yield button(t("📋 Our self-assessment"), "sheet.show", sheet.id)


def _has_other_duties(turn: Turn, place: KeptPlace) -> bool:
    """Say whether the reader owes anything besides this sheet, such as cross-scores or a reply."""
    return any(
        (duty.kind, duty.ref) != (DutyKind.SHEET, str(place.sheet_id))
        for duty in load_own_duties(turn.session, turn.me, turn.now)
    )
