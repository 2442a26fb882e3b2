"""The wording and buttons of duties, shared by the home screen, reminders and lists."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from markupsafe import Markup

from handlers.consultation.words import name_document
from handlers.people.seat_names import name_own_unit
from handlers.toolkit.formatting import (
    describe_late_cost,
    describe_time_left,
    format_deadline,
    name_report,
    period_name,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Figure, Layout, ProgressBar, Status
from handlers.toolkit.screen import LABEL_LIMIT, Button, button, join_lines, to_plain_text
from handlers.year.calendar_step_view import TASK_ROUTES
from handlers.year.calendar_words import format_short_date, name_calendar_step
from models.consultation.rules.consultation import ConsultedKind
from models.people.access import Seat
from models.people.rules.consent import ConsentKind
from models.reminders.duties.head_duties import StageToBegin
from models.scoring.tables import PeriodCode
from models.shared.dates import count_days_between
from models.shared.duties import Duty, DutyKind
from models.year.queries.calendar_state import PERIOD_OF
from models.year.queries.conferences import CONFERENCE_OF
from models.year.rules.steps import YearStep

QUESTION_SHOWN = 120
"""The characters of a vote's question that name its duty."""


@dataclass(frozen=True, slots=True)
class Names:
    """The names of units and clusters; `clusters` is empty unless the reader has several."""

    units: Mapping[int, str]
    clusters: Mapping[int, str] = field(default_factory=dict)
    short: Mapping[int, str] = field(default_factory=dict)
    """The clusters' short names, for buttons on which the full ones do not fit."""
    seats: Sequence[Seat] = ()
    """The reader's."""
    left_out: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """For each duty to close self-scoring, by its key: the units that have no sheet."""

    def name_owner(self, duty: Duty) -> str:
        """Name the unit and the cluster that a duty is of, as far as the reader has several."""
        unit = name_own_unit(self.seats, duty.cluster_id, duty.unit_id)
        return " · ".join(filter(None, (unit, self.clusters.get(duty.cluster_id))))

    def adapt_translator(self, duty: Duty, t: Translator) -> Translator:
        """Return the translator that names years as the duty's cluster does."""
        kinds = (seat.year_kind for seat in self.seats if seat.cluster_id == duty.cluster_id)
        return t.for_years(next(kinds, t.year_kind))


NO_NAMES = Names({})
"""For texts that name no unit or cluster."""


def name_duty(duty: Duty, names: Names, t: Translator) -> Markup:
    """Name a duty by a noun phrase."""
    return {
        DutyKind.SHEET: _name_sheet,
        DutyKind.APPRAISAL: _name_appraisal,
        DutyKind.ANSWER: _name_answer,
        DutyKind.CROSS: _name_cross_scoring,
        DutyKind.MEETING: _name_meeting,
        DutyKind.DOCUMENT: _name_year_step,
        DutyKind.MOVEMENT: _name_movement,
        DutyKind.BALLOT: _name_ballot,
    }[duty.kind](duty, names, names.adapt_translator(duty, t))


def name_shared_duty(duty: Duty, t: Translator) -> Markup:
    """Name a duty that several units have, leaving out what differs between them."""
    if duty.kind is DutyKind.CROSS:
        return t("Cross-scoring, %(period)s", period=_name_period(duty, t))
    if duty.kind is DutyKind.APPRAISAL:
        return t("Appraisal, %(period)s", period=_name_period(duty, t))
    is_exchange = duty.kind is DutyKind.ANSWER and not (duty.is_optional or duty.is_inquiry)
    if is_exchange and duty.subject_unit_id is not None:
        return t("Unanswered questions and explanations")
    if duty.kind is DutyKind.BALLOT and duty.about["all"] > 1:
        return t("Votes of “%(title)s”", title=duty.about["title"])
    return name_duty(duty, NO_NAMES, t)


def _name_period(duty: Duty, t: Translator) -> Markup:
    return period_name(duty.about["code"], duty.about["year"], t)


CODES_SHOWN = 6


def _format_item_codes(duty: Duty, t: Translator) -> str:
    """List the codes of the items with their own deadline; a long list is cut."""
    codes: Sequence[str] = duty.about["items"]
    return t.joined(codes) if len(codes) <= CODES_SHOWN else f"{', '.join(codes[:CODES_SHOWN])}…"


def _name_sheet(duty: Duty, _names: Names, t: Translator) -> Markup:
    if duty.is_for_early_items:
        return t(
            "Items with an earlier deadline, %(period)s: %(items)s",
            period=_name_period(duty, t),
            items=_format_item_codes(duty, t),
        )
    return t("Self-assessment, %(period)s", period=_name_period(duty, t))


def _name_appraisal(duty: Duty, _names: Names, t: Translator) -> Markup:
    return t.n(
        "Appraisal, %(period)s: %(count)s sheet waiting",
        "Appraisal, %(period)s: %(count)s sheets waiting",
        duty.about["count"],
        period=_name_period(duty, t),
    )


def _name_answer(duty: Duty, names: Names, t: Translator) -> Markup:
    if duty.about["what"] == "consent":
        return _name_consent(duty, t)
    if duty.about["what"] == "restored":
        return t("Repeat or cancel the vote “%(title)s”", title=duty.about["question"])
    if duty.about["what"] == "explain":
        return t("Explain the changed points, %(period)s", period=_name_period(duty, t))
    if duty.about["what"] == "object":
        return t("Check the score table, %(period)s", period=_name_period(duty, t))
    return _name_exchange(duty, names, t)


def _name_consent(duty: Duty, t: Translator) -> Markup:
    """Name a request without any person or unit, so that every channel may carry it."""
    number = duty.about["request"]
    if duty.about.get("change") == ConsentKind.UNITS:
        return t("Reply to request No. %(number)s to change the member units", number=number)
    return t("Reply to confirmation request No. %(number)s", number=number)


def _name_exchange(duty: Duty, names: Names, t: Translator) -> Markup:
    unit = names.units.get(duty.about["unit"], "")
    if duty.is_inquiry:
        return (
            t("Reply to the question from %(unit)s", unit=unit)
            if unit
            else t("Reply to a question")
        )
    if duty.about["what"] == "question":
        return t("Reply to the appraiser's question")
    if duty.about["what"] == "explanation":
        return t("Reply to the explanation from %(unit)s", unit=unit)
    if _needs_appraiser(duty):
        return t("Appoint a unit to answer the objection about %(unit)s", unit=unit)
    return t("Reply to the objection about %(unit)s", unit=unit)


def _needs_appraiser(duty: Duty) -> bool:
    """Say whether an objection is owed by the head whose own points it disputes."""
    return bool(duty.about["what"] == "objection" and duty.about["unit"] == duty.unit_id)


def _name_cross_scoring(duty: Duty, names: Names, t: Translator) -> Markup:
    unit = names.units.get(duty.about["unit"], "")
    return t("Cross-scoring of %(unit)s, %(period)s", unit=unit, period=_name_period(duty, t))


def _name_meeting(duty: Duty, _names: Names, t: Translator) -> Markup:
    if duty.is_expected:
        name = name_calendar_step(duty.about["conference"], t)
        return t("%(conference)s %(year)s", conference=name, year=duty.about["year"])
    return t("Attend “%(title)s”", title=duty.about["title"])


def _name_comments(duty: Duty, t: Translator) -> Markup:
    """Name the units' duty to comment on a draft, or the head's duty to answer them."""
    document = name_document(ConsultedKind(duty.about["consultation"]), duty.about["year"], t)
    if duty.is_answering_comments:
        return t("Answers to the comments: %(document)s", document=document)
    return t("Comments on the draft: %(document)s", document=document)


def _name_year_step(duty: Duty, _names: Names, t: Translator) -> Markup:
    begin = duty.to_begin
    if duty.is_report:
        return name_report(duty.about["report"], duty.about["year"], t)
    if duty.is_consultation:
        return _name_comments(duty, t)
    if begin is None:
        return name_calendar_step(duty.about["code"], t)
    if begin == StageToBegin.PERIOD:
        code = _find_period_to_open(duty)
        return t(
            "Open self-scoring for %(period)s", period=period_name(code, duty.about["year"], t)
        )
    if begin == StageToBegin.MEETING:
        return t("Call the meeting: %(step)s", step=name_calendar_step(duty.about["code"], t))
    return {
        StageToBegin.CLOSE: t("Close self-scoring for %(period)s", period=_name_period(duty, t)),
        StageToBegin.OPEN: t(
            "Show the units the score table for %(period)s", period=_name_period(duty, t)
        ),
        StageToBegin.AGREE: t(
            "Agree on the score table for %(period)s", period=_name_period(duty, t)
        ),
    }[StageToBegin(begin)]


def _find_period_to_open(duty: Duty) -> PeriodCode:
    """Return the period that a calendar step opens; a quarter or month is its own code."""
    code = duty.about["code"]
    return PERIOD_OF[YearStep(code)] if code in {*YearStep} else PeriodCode(code)


def _name_movement(duty: Duty, _names: Names, t: Translator) -> Markup:
    if duty.about["what"] == "join":
        return t("Registration for the movement “%(name)s”", name=duty.about["name"])
    return t("Progress report of the movement “%(name)s”", name=duty.about["name"])


def _name_ballot(duty: Duty, _names: Names, t: Translator) -> Markup:
    if duty.about["all"] == 1:
        question = to_plain_text(duty.about["question"], QUESTION_SHOWN)
        return t("Vote on “%(question)s”", question=question)
    return t(
        "Cast your votes (%(left)s of %(all)s left)",
        left=duty.about["left"],
        all=duty.about["all"],
    )


def lay_out_duty(duty: Duty, names: Names, now: datetime, t: Translator) -> Layout:
    """Lay a duty out as a card: what, how far, by when, and whether it is overdue."""
    status = Status(t("To do"), "waiting")
    when = t("Due: %(when)s", when=t.moment(duty.due_at))
    if duty.kind is DutyKind.MEETING:
        status = Status(t("Upcoming meeting"))
        when = format_duty_deadline(duty, now, t)
    elif duty.is_optional:
        status = Status(t("If the unit wishes"))
    elif duty.is_suggested:
        when = format_duty_deadline(duty, now, t)
    elif duty.is_overdue(now):
        status = Status(t("Not finished"), "bad")
        when = t("Overdue since %(when)s", when=t.moment(duty.due_at))
    has_lapsed = now > duty.due_at and not duty.is_overdue(now)
    layout = Layout(
        name_duty(duty, names, t),
        context=names.name_owner(duty),
        status=status,
        due="" if has_lapsed or duty.is_inquiry else describe_time_left(duty.due_at, now, t),
        body=join_lines(when, describe_cutoff(duty, now, t)),
    )
    if not duty.has_progress:
        return layout
    done = duty.about["done"]
    countable = duty.about["all"]
    return replace(
        layout,
        status=Status(t("Not submitted"), status.tone),
        due=t("due today") if layout.due == t("today") else layout.due,
        figure=Figure(str(done), t("/%(all)s items", all=countable)),
        progress=ProgressBar(done, countable),
        body=join_lines(warn_of_unsubmitted_sheet(duty, t), layout.body),
    )


def warn_of_unsubmitted_sheet(duty: Duty, t: Translator) -> str:
    """Warn that a fully scored sheet still has to be submitted; empty for any other duty."""
    is_scored = duty.has_progress and 0 < duty.about["all"] <= duty.about["done"]
    return (
        t("<b>All items are scored, but the sheet is NOT SUBMITTED yet.</b>") if is_scored else ""
    )


def describe_cutoff(duty: Duty, now: datetime, t: Translator) -> Markup | str:
    """Say what ends a duty, such as the last moment for a sheet from its due day on.

    One reminder may join several duties, so each sentence names what it is about.
    """
    if duty.is_optional:
        return _describe_right(duty, t)
    if duty.is_expected and duty.is_suggested:
        return t("The meeting's date is provisional; the invitation will confirm it.")
    if duty.is_expected and not duty.is_hosting:
        return t("If you have no invitation, ask the head for the venue.")
    if (
        duty.kind is not DutyKind.SHEET
        or duty.until is None
        or count_days_between(now, duty.due_at) > 0
    ):
        return ""
    return _describe_sheet_cutoff(duty, duty.until, t)


def _describe_right(duty: Duty, t: Translator) -> Markup:
    """Say when a unit has reason to object or to explain."""
    if duty.about["what"] == "object":
        return join_lines(
            t("Objections close sooner if a vote approves the table."),
            t("Send an objection only if a score needs correcting."),
        )
    return t("Send an explanation only if you dispute the changed points.")


def _describe_sheet_cutoff(duty: Duty, until: datetime, t: Translator) -> Markup:
    if duty.is_for_early_items:
        return t("⚠️ These items cannot be scored after their deadline.")
    if duty.is_returned_sheet:
        return t("After %(when)s, the sheet counts as last submitted.", when=t.moment(until))
    cutoff = t(
        "⚠️ After %(when)s, no sheet is accepted. A unit without one is not ranked.",
        when=t.moment(until),
    )
    per_day, cap = duty.about.get("late_cost", (None, None))
    return join_lines(per_day and describe_late_cost(per_day, cap, t), cutoff)


def format_duty_deadline(duty: Duty, now: datetime, t: Translator) -> Markup:
    """Format a duty's deadline and the time left; for a meeting, its start."""
    if duty.is_late_advice(now) and duty.to_begin == StageToBegin.CLOSE:
        return Markup()
    if duty.is_inquiry and duty.since:
        return t("Asked on %(day)s", day=t.day(duty.since, now))
    if duty.is_expected or duty.kind is DutyKind.MEETING:
        return _format_meeting_time(duty, now, t)
    if duty.is_suggested and duty.to_begin == StageToBegin.MEETING:
        return t("Send the invitation by %(day)s if you can", day=t.day(duty.due_at, now))
    if now > duty.due_at and not (duty.is_overdue(now) or duty.is_suggested):
        return t("Due: %(when)s", when=t.moment(duty.due_at))
    return format_deadline(duty.due_at, now, t, is_suggested=duty.is_suggested)


def _format_meeting_time(duty: Duty, now: datetime, t: Translator) -> Markup:
    if not duty.is_expected:
        return t("Begins at %(when)s", when=t.moment(duty.due_at))
    if duty.is_suggested:
        return format_deadline(duty.due_at, now, t, is_suggested=True)
    return t("Scheduled for %(day)s", day=format_short_date(duty.about["at"], t, now))


def make_duty_button(duty: Duty, names: Names, t: Translator, *, first: bool) -> Button:
    """Make the button that opens a duty. It names the duty, so that no two are alike."""
    t = names.adapt_translator(duty, t)
    style = "primary" if first else ""
    owner = names.name_owner(duty)
    label = t("See the calendar") if duty.is_expected else _label_action(duty, names, t)
    if owner:
        if len(to_plain_text(label, 1000)) + len(owner) + 3 > LABEL_LIMIT:
            unit = name_own_unit(names.seats, duty.cluster_id, duty.unit_id)
            owner = unit or names.short.get(duty.cluster_id, owner)
        verb = to_plain_text(label, max(LABEL_LIMIT - len(owner) - 3, LABEL_LIMIT // 2))
        label = Markup("{} · {}").format(verb, owner)
    name, *args = find_duty_route(duty)
    return button(label, name, *args, style=style)


def _label_action(duty: Duty, names: Names, t: Translator) -> Markup:
    return {
        DutyKind.SHEET: lambda: _label_scoring(duty, t),
        DutyKind.APPRAISAL: lambda: t("Appraise the sheets (%(count)s)", count=duty.about["count"]),
        DutyKind.ANSWER: lambda: _name_answer(duty, names, t),
        DutyKind.CROSS: lambda: t("Score %(unit)s", unit=names.units.get(duty.about["unit"], "")),
        DutyKind.MEETING: lambda: _label_meeting(duty, t),
        DutyKind.DOCUMENT: lambda: _name_year_step(duty, names, t),
        DutyKind.MOVEMENT: lambda: t("Movement: %(name)s", name=duty.about["name"]),
        DutyKind.BALLOT: lambda: t("Vote"),
    }[duty.kind]()


def _label_meeting(duty: Duty, t: Translator) -> Markup:
    if duty.missing_reply:  # “Attend” would be taken for the reply itself
        return t("Invitation: %(title)s", title=duty.about["title"])
    return t("Attend “%(title)s”", title=duty.about["title"])


def _label_scoring(duty: Duty, t: Translator) -> Markup:
    if duty.is_for_early_items:
        return t("Score %(items)s", items=_format_item_codes(duty, t))
    return t("Fill in the self-assessment for %(period)s", period=_name_period(duty, t))


def find_duty_route(duty: Duty) -> tuple[str, ...]:
    """Return the route at which the duty is done, with its arguments."""
    if duty.is_for_early_items:
        return ("sheet.item", duty.ref, str(duty.about["number"]))
    if duty.kind is DutyKind.ANSWER:
        objections = "appraisal.team" if _needs_appraiser(duty) else "objections.objections"
        return {
            "question": ("explaining.question", str(duty.about.get("first"))),
            "explanation": ("appraisal.exchange", str(duty.about.get("first"))),
            "objection": (objections, duty.ref),
            "consent": ("consent.show", str(duty.about.get("request"))),
            "inquiry": ("ask.inquiry", duty.ref),
            "restored": ("voting.show", duty.ref),
            "explain": ("explaining.show", duty.ref),
            "object": ("ranking.own", duty.ref),
        }[duty.about["what"]]
    if duty.is_report:
        return ("report.show", str(duty.cluster_id), *duty.ref.split(":"), str(duty.unit_id))
    if duty.kind is DutyKind.DOCUMENT or duty.is_expected:
        return _find_step_route(duty)
    if duty.kind is DutyKind.MEETING:
        return ("invited.show", duty.ref, "0", str(duty.unit_id))  # at any version, for that unit
    motion = duty.about.get("motion") if duty.kind is DutyKind.BALLOT else None
    return ("ballot.show", str(motion)) if motion else (_ROUTES[duty.kind], duty.ref)


def _find_step_route(duty: Duty) -> tuple[str, ...]:
    begin = duty.to_begin
    cluster = str(duty.cluster_id)
    if duty.is_expected:
        return ("calendar.step", cluster, *duty.ref.split(":"))
    if duty.is_agreement:
        return ("agreement.show", duty.ref)
    if duty.is_consultation:
        return ("consult.show", duty.ref)
    if duty.about["code"] == YearStep.REGISTRATION:
        return ("registration.show", cluster, str(duty.about["year"]), str(duty.unit_id))
    if begin is None:
        year = str(duty.about["year"])
        code = duty.about["code"]
        task = TASK_ROUTES.get(YearStep(code))
        return (task, cluster, year) if task else ("calendar.step", cluster, year, code)
    return _find_beginning_route(duty, begin)


def _find_beginning_route(duty: Duty, begin: str) -> tuple[str, ...]:
    cluster = str(duty.cluster_id)
    if begin == StageToBegin.PERIOD:
        return ("period.due", cluster, str(duty.about["year"]), _find_period_to_open(duty).value)
    if begin == StageToBegin.MEETING:
        return ("meeting.new", cluster, CONFERENCE_OF[YearStep(duty.about["code"])].value)
    if begin == StageToBegin.CLOSE:
        return ("agreeing.close", duty.ref)
    if duty.about.get("must_close"):
        return ("agreeing.close", duty.ref, "1")  # and then on to the table
    return ("agreeing.next", duty.ref)


_ROUTES = {
    DutyKind.SHEET: "sheet.next",
    DutyKind.APPRAISAL: "appraisal.show",
    DutyKind.CROSS: "cross.task",
    DutyKind.MOVEMENT: "movement.show",
    DutyKind.BALLOT: "ballot.list",
}
