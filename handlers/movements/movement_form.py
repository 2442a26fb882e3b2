"""The form of a new movement, and how its dates follow from each other."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from handlers.toolkit.deadlines import rewrite_deadline
from handlers.toolkit.forms import Field, Form, Offer, make_line_reader
from handlers.toolkit.i18n import N_
from models.movements import actions as act
from models.movements.rules import MovementPlan, list_quarter_ends, parse_day, parse_days
from models.shared.dates import find_working_day_from, get_local_date
from models.shared.refusals import UnknownButton
from models.shared.text import clean_lines

REGISTER_DAYS = 14
OFFERED_DAYS = (7, 14, 30)


@dataclass(frozen=True, slots=True)
class MovementDraft:
    """A movement that is not launched yet; `draft_id` tells a person's drafts apart."""

    cluster_id: int
    draft_id: str
    theme: str = ""
    name: str = ""
    goal: str = ""
    starts: date | None = None
    ends: date | None = None
    register: date | None = None
    reports: tuple[date, ...] = ()

    def plan(self) -> MovementPlan:
        """Return the plan to launch. Raises UnknownButton while a date is missing."""
        if not (self.starts and self.ends and self.register):
            raise UnknownButton
        return MovementPlan(
            stamp=self.draft_id,
            name=self.name,
            goal=self.goal,
            theme=self.theme,
            starts_on=self.starts,
            ends_on=self.ends,
            register_by=self.register,
            report_on=self.reports,
        )


# -- offered dates ---------------------------------------------------------------------------------


def _offer_first_days(_draft: MovementDraft, today: date) -> Sequence[date]:
    return today, find_working_day_from(today + timedelta(days=7 - today.weekday()))


def _offer_last_days(draft: MovementDraft, today: date) -> Sequence[date]:
    first = draft.starts or today
    halves = (date(first.year, 6, 30), date(first.year, 12, 31), date(first.year + 1, 6, 30))
    return [day for day in halves if day > first][:2]


def _offer_register_days(draft: MovementDraft, today: date) -> Sequence[date]:
    days = [find_working_day_from(today + timedelta(days=ahead)) for ahead in OFFERED_DAYS]
    return [day for day in days if day <= draft.plan().ends_on]


def _offer_report_days(draft: MovementDraft, _today: date) -> Sequence[Offer]:
    plan = draft.plan()
    days = [str(day) for day in list_quarter_ends(plan.starts_on, plan.ends_on)]
    once = Offer(N_("Once, on the last day"), days[-1])
    return (
        [Offer(N_("At the end of each quarter"), ", ".join(days)), once]
        if len(days) > 1
        else [once]
    )


def _parse_day(text: str, now: datetime, not_before: date) -> date:
    return parse_day(rewrite_deadline(text, now), now, not_before)


def _parse_report_days(text: str, draft: MovementDraft, now: datetime) -> Sequence[date]:
    plan = draft.plan()
    return parse_days(text, now, plan.starts_on, plan.ends_on)


# -- dependent dates -------------------------------------------------------------------------------


def _propose_days_between(draft: MovementDraft, today: date) -> MovementDraft:
    """Propose the dates for registering and reporting again for a new first or last day."""
    if draft.starts is None or draft.ends is None or draft.ends < draft.starts:
        return replace(draft, ends=None, register=None, reports=())
    register_by = min(find_working_day_from(today + timedelta(days=REGISTER_DAYS)), draft.ends)
    reports = list_quarter_ends(draft.starts, draft.ends)
    return _check_days(replace(draft, register=register_by, reports=reports), today)


def _check_days(draft: MovementDraft, today: date) -> MovementDraft:
    act.check_days(draft.plan(), today)
    return draft


MOVEMENT = Form[MovementDraft](
    Field(
        "name",
        N_("What is the movement called?"),
        make_line_reader(act.NAME_AT_MOST),
        N_("Name of the movement"),
        hint=N_("Nobody is told before the last screen is confirmed."),
    ),
    Field(
        "goal",
        N_("What is its goal? Please type the contents and targets."),
        lambda text, _draft, _now: clean_lines(text),
        N_("Goal of the movement"),
        long=True,
    ),
    Field(
        "theme",
        N_("What is its theme?"),
        make_line_reader(act.THEME_AT_MOST),
        N_("Theme of the movement"),
        needed=False,
    ),
    Field(
        "starts",
        N_("On which day does it start? Press a day, or type it: 15/11."),
        lambda text, _draft, now: _parse_day(text, now, get_local_date(now)),
        N_("It starts on"),
        offers=_offer_first_days,
        follows=_propose_days_between,
    ),
    Field(
        "ends",
        N_("On which day does it end? Press a day, or type it: 15/11."),
        lambda text, draft, now: _parse_day(text, now, draft.starts or get_local_date(now)),
        N_("It ends on"),
        offers=_offer_last_days,
        follows=_propose_days_between,
    ),
    Field(
        "register",
        N_("Until which day are units to register? Press a day, or type it: 15/11."),
        lambda text, _draft, now: _parse_day(text, now, get_local_date(now)),
        N_("Deadline for registering"),
        offers=_offer_register_days,
        follows=_check_days,
        needed=False,
    ),
    Field(
        "reports",
        N_("On which days do units report? Type them, for example: 30/06, 30/09."),
        _parse_report_days,
        N_("Reporting days"),
        offers=_offer_report_days,
        needed=False,
    ),
)
