"""What a unit has to do or may want to read."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from decimal import Decimal

from markupsafe import Markup

from handlers.home.reader_facts import Situation
from handlers.home.tasks.task import Task, make_duty_task, make_task_from_button
from handlers.people.consent_summary import describe_change
from handlers.scoring.buttons import list_appraisal_buttons
from handlers.scoring.wording.approval_words import make_stage_status
from handlers.scoring.wording.proxy_words import describe_proxy
from handlers.toolkit.formatting import describe_time_left, period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Figure, Layout, ProgressBar, Status
from handlers.toolkit.screen import Button, button, join_lines
from models.announcements.queries import count_unconfirmed_announcements
from models.people.access import Right, has_right
from models.people.queries.consent import find_approvers, list_hall_people, list_waiting
from models.scoring.queries.appraisal_overview import AppraisalSummary
from models.scoring.queries.latest_period import Glance
from models.scoring.queries.period import is_of_periods
from models.scoring.queries.sheet_deadlines import get_sheet_deadline, is_sheet_closed
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.voting.queries.conferences.scoring_session import takes_objections_until_count

CHANGES_SHOWN = 2


def list_consent_requests(here: Situation) -> Iterator[Task]:
    """List what others have asked the reader to consent to."""
    turn = here.turn
    t = here.t
    if here.survey.has.seat_request and (
        requests := [
            request
            for request in list_waiting(turn.session, here.cluster_id, here.now)
            if not request.kind.is_about_vote
            and turn.me.person_id not in list_hall_people(request, turn.today)
            and turn.me.person_id in find_approvers(turn.session, request, turn.today)
        ]
    ):
        body = describe_change(turn.session, requests[0], t)
        action = button(
            t("👤 See the request (%(count)s)", count=len(requests)), "consent.show", requests[0].id
        )
        status = Status(t("New"), "waiting")
        yield Task(
            Layout(t("A request is waiting for your reply"), status=status, body=body), action
        )


def _list_sheet_follow_ups(here: Situation) -> Iterator[Task]:
    """List what the unit may do about a sheet that was appraised, entered for it, or missed."""
    appraisal = here.appraisal
    period = here.period
    sheet = here.sheet
    t = here.t
    if appraisal and (appraisal.questions or appraisal.differing):
        yield make_task_from_button(
            list_appraisal_buttons(appraisal, t)[0][0], body=describe_appraisal(appraisal, t)
        )
    if period and sheet and period.stage.is_running:
        unconfirmed = here.proxy and not here.proxy.confirmed_by
        missed = sheet.state != SheetState.SUBMITTED and is_sheet_closed(sheet, period, here.now)
        if unconfirmed or missed:
            yield make_sheet_task(here, period, sheet)


def list_left_over_tasks(here: Situation) -> Iterator[Task]:
    """List what can still be done in a review that has ended. None of it is the main task."""
    period = here.period
    if period is None or not here.is_period_left_over:
        return
    for duty in here.open_duties:
        if duty.is_left_over and not duty.is_report:
            yield make_duty_task(here, duty)
    yield from _list_sheet_follow_ups(here)
    if period.stage is not Stage.SCORING:
        yield next(list_results(here))


def list_unit_tasks(here: Situation) -> Iterator[Task]:
    """List the unit's pressing work, the most pressing first."""
    appraisal = here.appraisal
    period = here.period
    sheet = here.sheet
    may_explain = appraisal and appraisal.explain_until and here.now <= appraisal.explain_until
    if may_explain or (appraisal and appraisal.questions) or not here.is_period_left_over:
        yield from _list_sheet_follow_ups(here)
    for duty in here.duties:
        if period and sheet and (duty.thing, duty.ref) == (f"sheet:{period.id}", str(sheet.id)):
            yield replace(make_sheet_task(here, period, sheet), duty=duty)
        elif _is_later_meeting(here, duty):
            continue
        elif here.is_soon(duty) and not here.is_for_cluster(duty):
            is_listed = appraisal and appraisal.questions and duty.about.get("what") == "question"
            if not is_listed:
                yield make_duty_task(here, duty)


def list_coming_meetings(here: Situation) -> Iterator[Task]:
    """List the meetings of the next days. Until its day, a meeting gives way to work."""
    for duty in here.duties:
        if _is_later_meeting(here, duty) and here.is_soon(duty):
            yield make_duty_task(here, duty)


def _is_later_meeting(here: Situation, duty: Duty) -> bool:
    return duty.kind is DutyKind.MEETING and get_local_date(duty.due_at) > here.turn.today


def find_announcement_task(here: Situation) -> Task | None:
    """Return the task of reading the announcements that the unit has not confirmed."""
    if here.seat.unit_id is None or not here.survey.has.announcement:
        return None
    unread, _ = count_unconfirmed_announcements(
        here.turn.session, here.cluster_id, here.seat.unit_id
    )
    action = button(
        here.t("Announcements (%(count)s)", count=unread), "announce.list", here.cluster_id
    )
    return (
        make_task_from_button(action, status=Status(here.t("New"), "waiting")) if unread else None
    )


def list_results(here: Situation) -> Iterator[Task]:
    """List what there is to read of the latest period."""
    if here.glance is None:
        return
    period = here.glance.period
    t = here.t
    if period.stage.is_open or (
        period.stage is Stage.APPRAISAL and has_right(here.seat, Right.SEE_POINTS, period.year)
    ):
        layout = Layout(
            t("Points, %(period)s", period=period_name(period.code, period.year, t)),
            status=make_stage_status(period.stage, t, awaits_new_vote=here.awaits_new_vote),
            figure=None if here.final is None else Figure(t.points(here.final), t("final points")),
            body=describe_objection_time(here, period),
        )
        yield Task(layout, _make_result_button(here, period))
    if here.sheet:
        yield make_sheet_task(here, period, here.sheet)
    else:
        yield make_board_task(here, here.glance)


def _make_result_button(here: Situation, period: Period) -> Button:
    """Lead a ranked unit to its own result; the head, and anybody without one, to the table."""
    is_ranked = here.sheet is not None and here.sheet.state == SheetState.SUBMITTED
    if is_ranked and period.stage.is_open and not here.leads(period.year):
        return button(here.t("Our result"), "ranking.own", period.id)
    return button(here.t("🏆 Score table"), "ranking.show", period.id, 0)


def make_board_task(here: Situation, glance: Glance) -> Task:
    """Make the task of following how many units have handed in."""
    period = glance.period
    t = here.t
    layout = Layout(
        t("Progress, %(period)s", period=period_name(period.code, period.year, t)),
        figure=Figure(str(glance.submitted), t("/%(all)s units have submitted", all=glance.units)),
        progress=ProgressBar(glance.submitted, glance.units),
    )
    if period.stage is Stage.SCORING:
        left = describe_time_left(period.due_at, here.now, t)
        layout = replace(layout, due=left, body=t("Due: %(when)s", when=t.moment(period.due_at)))
    return Task(layout, button(t("📊 Progress board"), "board.show", period.id))


def make_sheet_task(here: Situation, period: Period, sheet: Sheet) -> Task:
    """Make the task of the unit's sheet, in whatever state it is."""
    t = here.t
    name = period_name(period.code, period.year, t)
    if is_of_periods(period):
        figure = Figure(t.points(sheet.points), t("points, from the year's other periods"))
        layout = Layout(name, figure=figure)
        return Task(layout, button(t("📋 Our self-assessment"), "sheet.show", sheet.id))
    if sheet.state == SheetState.SUBMITTED:
        status = (
            Status(t("Entered on the unit's behalf"))
            if here.proxy
            else Status(t("Submitted"), "good")
        )
        layout = Layout(
            t("Self-assessment, %(period)s", period=name),
            status=status,
            figure=Figure(t.points(sheet.points), t("self-scored points")),
            body=describe_proxy(here.proxy, t) if here.proxy else "",
        )
        return Task(layout, button(t("📋 See the submitted sheet"), "sheet.show", sheet.id))
    due_at = get_sheet_deadline(sheet, period)
    has_lapsed = here.now > due_at and here.is_period_left_over
    returned = sheet.state == SheetState.RETURNED
    state = t("Returned for correction") if returned else t("Not submitted")
    caption = t(
        "/%(all)s items · %(points)s points", all=sheet.countable, points=t.points(sheet.points)
    )
    layout = Layout(
        t("Fill in the self-assessment for %(period)s", period=name),
        status=Status(state, "bad" if returned or here.now > due_at else "waiting"),
        due="" if has_lapsed else describe_time_left(due_at, here.now, t),
        figure=Figure(str(sheet.answered), caption),
        progress=ProgressBar(sheet.answered, sheet.countable),
        body=join_lines(
            not returned
            and 0 < sheet.countable <= sheet.answered
            and t("All items are scored, but the sheet is NOT SUBMITTED yet."),
            t("Due: %(when)s", when=t.moment(due_at)),
        ),
    )
    return Task(layout, _make_scoring_button(here, period, sheet))


def _make_scoring_button(situation: Situation, period: Period, sheet: Sheet) -> Button:
    t = situation.t
    if is_sheet_closed(sheet, period, situation.now):
        if period.stage.is_running and situation.leads(period.year):
            return button(t("⏳ Give more time"), "extension.date", sheet.id)
        if period.stage.is_running:
            return button(t("⏳ Ask for more time"), "extension.ask", sheet.id)
        return button(t("📋 Our self-assessment"), "sheet.show", sheet.id)
    return offer_scoring(sheet, t)


def offer_scoring(sheet: Sheet, t: Translator) -> Button:
    """Lead to the next work on a sheet that can be changed; a returned one opens on its reason."""
    if sheet.state == SheetState.RETURNED:
        return button(t("✏️ Correct the sheet"), "sheet.next", sheet.id)
    if 0 < sheet.countable <= sheet.answered:
        return button(t("📤 Check and submit"), "sheet.check", sheet.id)
    words = t("📋 Continue self-scoring") if sheet.answered else t("📋 Start self-scoring")
    return button(words, "sheet.next", sheet.id)


def describe_objection_time(here: Situation, period: Period) -> str:
    """Say what ends the objections to the open table: a count, or their deadline."""
    is_voting = here.survey.has.open_vote
    if is_voting and takes_objections_until_count(here.turn.session, period, here.now):
        return here.t("Units can object until the votes are counted.")
    return describe_objection_deadline(period, here.t, here.now)


def describe_objection_deadline(period: Period, t: Translator, now: datetime) -> str:
    """Say until when the units may object to the open table, unless that time is past."""
    due_at = period.review_due_at
    if period.stage is not Stage.REVIEW or due_at is None or now > due_at:
        return ""
    return t("Objections close at %(when)s.", when=t.moment(due_at))


def describe_appraisal(told: AppraisalSummary | None, t: Translator) -> Markup | str:
    """Say what the appraisal has taken or given, and until when the unit may say something."""
    if told is None or not told.told:
        return ""
    if not told.differing:
        return t("⚖️ Appraisal: all self-scores were accepted.")
    if not told.changes:
        return ""
    shown = [
        f"{code}: {t.points(before)} → {t.points(after)}"
        for code, before, after in told.changes[:CHANGES_SHOWN]
    ]
    if len(told.changes) > CHANGES_SHOWN:
        shown.append("…")
    change = sum((after - before for _, before, after in told.changes), Decimal(0))
    params = {"points": t.points(abs(change)), "items": "; ".join(shown)}
    changed_total = (
        t("⚖️ Appraisal: total lowered by %(points)s (%(items)s).", **params)
        if change < 0
        else t("⚖️ Appraisal: total raised by %(points)s (%(items)s).", **params)
    )
    return join_lines(
        changed_total,
        told.explain_until
        and t(
            "Explanations are accepted until <b>%(when)s</b>.", when=t.moment(told.explain_until)
        ),
    )
