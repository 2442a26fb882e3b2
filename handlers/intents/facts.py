"""What decides where a request leads for this person now. Each fact is read at most once."""

from dataclasses import replace
from functools import cached_property

from handlers.intents.answering.pending_work import Waiting
from handlers.intents.definitions import IntentTarget, load_intents
from handlers.intents.parsing.periods import choose_period, split_period_key
from handlers.toolkit.screen import Button, button
from handlers.toolkit.turn import Turn
from models.criteria.queries import LoadedCriteria
from models.criteria.rules.table import Item
from models.meetings.queries.meeting import (
    ListedMeeting,
    list_cluster_meetings,
    list_invited_ids,
    load_meeting,
)
from models.meetings.tables import MeetingKind
from models.people.access import Right, get_led_year, has_right
from models.people.queries.features import load_features
from models.people.queries.members import MemberUnit, list_leavers, list_member_units
from models.people.rules.features import Feature
from models.scoring import access
from models.scoring.queries.progress_board import (
    Board,
    UnitRow,
    find_latest_period,
    find_sheet_id,
    list_cluster_periods,
    load_board,
    load_period_criteria,
)
from models.scoring.queries.sheets.sheet import (
    SheetStatus,
    load_own_sheet_details,
    load_sheet_status,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import REVIEWS, Period, PeriodCode, SheetState
from models.shared.dates import get_local_date
from models.shared.years import YearKind
from models.voting.queries.motion import has_roll
from models.voting.queries.preparing.agenda import find_running_meeting, list_cluster_sessions
from models.voting.queries.running.group_votes import find_last_ended_motion
from models.voting.queries.running.open_votes import VoteProgress, list_open_vote_progress
from models.year.queries.current_review import (
    WAITS_FOR_HEAD,
    find_closing_year,
    find_current_review,
)
from models.year.queries.half_years import HalfYear

RIGHTS = {right.name.lower(): right for right in Right} | {"in_office": Right.RUN}
"""They hold for the year at hand, which an outgoing head may lead; `in_office` is about today."""
FEATURES = {feature.value: feature for feature in Feature}
STAGES = {stage.value: stage for stage in Stage}
UNITS_IN_ANSWER = 6
"""So many ids fit into a button."""
_OF_PERIOD = ("latest", "table", "sheet", "named_sheet", "status", "board", "criteria", "waiting")


class Facts:
    """The names that `requests.toml` may use: these attributes, rights, features and stages."""

    def __init__(self, turn: Turn) -> None:
        self.turn = turn
        self.session = turn.session
        self.seat = None if turn.me.body else turn.me.seat
        self.cluster = self.seat.cluster_id if self.seat else 0
        self.unit = self.seat.unit_id if self.seat else None
        self.places = turn.me.body.places if turn.me.body else ()
        """A former member has no seat and no cluster here, but only these periods."""
        if self.places:
            self.unit = self.places[0].unit_id
        self.offers_notifications = turn.by_page and bool(turn.installation.notifier_contacts)
        self.may_name_leavers = True
        """False once the request is known to be about something else than sheets and scores."""
        self.named_unit = self.named_item = 0
        """The id of the unit and the number of the item that the request names."""
        self.named_units: tuple[int, ...] = ()
        self.named_period = ""
        """The key of the period that the request names; see `periods.py`."""
        self.named_meeting = ""
        self.is_about_own_unit = self.withdraws_objection = self.asks_if_done = False
        """What the request's words say beyond its intent."""

    def renew(self) -> Facts:
        """Return the facts for another request of the same turn."""
        fresh = Facts(self.turn)
        shared = ["members", "leavers", "_features", "_periods", "_meetings", "_review", "votes"]
        if not self.named_period and self.criteria:  # read once here, and not for each guess
            shared += ["latest", "criteria", "waiting"]
        vars(fresh).update({name: vars(self)[name] for name in shared if name in vars(self)})
        return fresh

    def focus(self, unit_ids: tuple[int, ...], period_key: str) -> None:
        """Make the facts those of these units and of that period, in place of the latest."""
        self.named_units = unit_ids[:UNITS_IN_ANSWER]
        self.named_unit = unit_ids[0] if unit_ids else 0
        if period_key != self.named_period:
            for name in _OF_PERIOD:
                vars(self).pop(name, None)
            self.named_period = period_key

    def look_up(self, name: str) -> object:
        """Return a fact; it is false where the thing does not exist or is not allowed."""
        if name in RIGHTS:
            return self._has_right(name)
        if name in FEATURES:
            return FEATURES[name] in self._features
        if name in STAGES:
            return self.latest is not None and self.latest.stage is STAGES[name]
        return getattr(self, name)

    def _has_right(self, name: str) -> bool:
        if self.seat is None:
            return False
        led_year = get_led_year(self.turn.me, self.cluster)
        year = None if name in ("in_office", "invite") else self._named_year or led_year
        # An order only leads to a screen, which checks whether the matter is her meeting's.
        return has_right(replace(self.seat, has_chair_rights=True), RIGHTS[name], year)

    def find_lack(self, target: IntentTarget) -> str:
        """Return the first of a target's needs that is not met; empty if all are."""
        return next((name for name in target.needs if not self.look_up(name)), "")

    def find_target(self, intent: str) -> IntentTarget | None:
        """Return the first of an intent's targets whose needs are met."""
        targets = load_intents()[intent].targets
        return next((target for target in targets if not self.find_lack(target)), None)

    def make_button(self, target: IntentTarget) -> Button:
        """Return the button to a target whose needs are met."""
        route = target.to.format_map({name: self.look_up(name) for name in target.needs})
        if route.startswith("ask.answer:") and (self.named_units or self.named_period):
            first, *others = self.named_units or (0,)
            scope = (first, self.named_period, *others) if others or self.named_period else (first,)
            route = ":".join((*route.split(":")[:2], *map(str, scope)))
        label = self.turn.t.pick(target.vi, target.en)
        item = self.named_item and self.get_item(self.named_item)
        return button(label.replace("{item}", item.label if item else ""), *route.split(":"))

    @property
    def _named_year(self) -> int:
        return split_period_key(self.named_period)[0]

    @property
    def this_year(self) -> int:
        """The year to which today belongs."""
        return (self.seat.year_kind if self.seat else YearKind.CALENDAR).get_year(self.turn.today)

    @cached_property
    def _review(self) -> HalfYear:
        if self.seat is None:
            return HalfYear(self.cluster, self.this_year, PeriodCode.YEAR_END)
        return find_current_review(self.session, self.cluster, self.turn.today)

    @property
    def year(self) -> int:
        """The year that the request names, or else the one under review."""
        return self._named_year or self._review.year

    @property
    def closing_year(self) -> int:
        """The year that the request names, or else the one whose honours and papers are at hand."""
        if self._named_year or self.seat is None:
            return self.year
        if self.seat.finishes and not has_right(self.seat, Right.RUN):
            return self.seat.finishes
        return find_closing_year(self.session, self.cluster, self.turn.today)

    @cached_property
    def _features(self) -> frozenset[Feature]:
        return load_features(self.session, self.cluster) if self.cluster else frozenset()

    @property
    def units(self) -> tuple[MemberUnit, ...]:
        """The units that the request can name."""
        return (*self.members, *self.leavers) if self.may_name_leavers else self.members

    @cached_property
    def leavers(self) -> tuple[MemberUnit, ...]:
        """The units that have left but are still scored, unless a member has taken their name."""
        taken = {unit.name for unit in self.members}
        leavers = list_leavers(self.session, self.cluster, self.turn.today)
        return tuple(unit for unit in leavers if unit.name not in taken)

    @cached_property
    def members(self) -> tuple[MemberUnit, ...]:
        """The cluster's units."""
        return list_member_units(self.session, self.cluster, self.turn.today)

    @cached_property
    def latest(self) -> Period | None:
        """The period that the request names, or else the one that was opened last."""
        if self.named_period:
            return choose_period(self.named_period, self._periods)
        return self._periods[0] if self.places else find_latest_period(self.session, self.cluster)

    @cached_property
    def _periods(self) -> list[Period]:
        if self.places:
            return [self.session.get_one(Period, x.period_id) for x in reversed(self.places)]
        return list_cluster_periods(self.session, self.cluster)

    @cached_property
    def board(self) -> Board | None:
        """The period's progress as this person may see it."""
        turn = self.turn
        if self.latest is None:
            return None
        return load_board(self.session, self.latest, turn.me, turn.now, turn.today)

    @property
    def rows(self) -> tuple[UnitRow, ...]:
        """The units on the progress board."""
        return self.board.rows if self.board else ()

    @property
    def owing(self) -> list[int]:
        """The ids of the units that have not handed in."""
        return [row.unit_id for row in self.board.owing] if self.board else []

    @property
    def may_ask_time(self) -> bool:
        """Whether no request of the own unit for more time is waiting."""
        return not any(row.asks_time for row in self.rows if row.unit_id == self.unit)

    @cached_property
    def criteria(self) -> LoadedCriteria | None:
        """The period's criteria table."""
        return load_period_criteria(self.session, self.latest) if self.latest else None

    @property
    def _items(self) -> list[Item]:
        return list(self.criteria.items.values()) if self.criteria else []

    def get_item(self, number: int) -> Item | None:
        """Return the item with this number, counted from 1."""
        return next(iter(self._items[number - 1 : number]), None) if number > 0 else None

    def find_item(self, code: str, beside: int = 0) -> int:
        """Return the number of the one item that is printed with this code or number, or 0."""
        if (loaded := self.criteria) is None:
            return 0
        items = loaded.list_meant(code, beside)
        return loaded.number_of[items[0].code] if len(items) == 1 else 0

    @property
    def period(self) -> int | None:
        """The id of the latest period."""
        return self.latest.id if self.latest else None

    @property
    def running(self) -> bool:
        """Whether the latest period's sheets may still change."""
        return self.latest is not None and self.latest.stage.is_running

    @property
    def opened(self) -> bool:
        """Whether the latest period's score table is open to all units."""
        return self.latest is not None and self.latest.stage.is_open

    @property
    def fixed(self) -> bool:
        """Whether the latest period's score table is agreed."""
        return self.latest is not None and self.latest.stage.is_fixed

    @cached_property
    def table(self) -> int | None:
        """The id of the latest period whose score table the person may read."""
        early = Stage.APPRAISAL if self.look_up("see_points") else None
        periods = list(filter(None, [self.latest])) if self.named_period else self._periods
        return next(
            (period.id for period in periods if period.stage.is_open or period.stage is early), None
        )

    @cached_property
    def sheet(self) -> int | None:
        """The id of the own unit's sheet in the latest period, or else of her former unit's."""
        if not (self.period and self.unit):
            return None
        places = (place for seat in self.turn.me.former for place in seat.places)
        former = (place.sheet_id for place in places if place.period_id == self.period)
        return find_sheet_id(self.session, self.period, self.unit) or next(former, None)

    @cached_property
    def named_sheet(self) -> int | None:
        """The id of the named unit's sheet in the latest period."""
        wanted = self.period and self.named_unit
        return find_sheet_id(self.session, self.period or 0, self.named_unit) if wanted else None

    @cached_property
    def status(self) -> SheetStatus | None:
        """The status of the own unit's sheet."""
        turn = self.turn
        if not self.sheet:
            return None
        return load_sheet_status(
            access.load_own_sheet(self.session, turn.me, self.sheet, turn.today), turn.now
        )

    @property
    def last_answered(self) -> int:
        """The number of the item that this person has just changed; 0 if there is none."""
        if not self.sheet:
            return 0
        sheet = load_own_sheet_details(self.session, self.turn.me, self.sheet, self.turn.now)
        return sheet.items[sheet.undo.code].number if sheet.undo else 0

    @property
    def unsent(self) -> bool:
        """Whether the own sheet exists and has not been handed in."""
        return self.status is not None and self.status.state != SheetState.SUBMITTED

    @property
    def subordinate(self) -> bool:
        """Whether the person needs the head's consent, which the head herself never does."""
        return not self.look_up("run")

    @property
    def sent(self) -> bool:
        """Whether the own sheet has been handed in."""
        return self.status is not None and not self.unsent

    @property
    def told(self) -> bool:
        """Whether the own unit has been sent its appraisal, and the score table is not open yet."""
        if not (self.sheet and self.look_up("appraisal")):
            return False
        opened = access.load_own_sheet(self.session, self.turn.me, self.sheet, self.turn.today)
        return opened.sheet.appraised_at is not None

    @cached_property
    def waiting(self) -> Waiting:
        """The period's sheets, explanations and objections that wait."""
        return Waiting(self.turn, self.latest)

    @property
    def appraises(self) -> bool:
        """Whether the person appraises sheets now, and does not speak of her own unit."""
        return not self.is_about_own_unit and bool(self.waiting.sheets)

    @property
    def answers_explanations(self) -> bool:
        """Whether “giải trình” means other units' explanations: for the head, or if one waits."""
        is_of_own_item = self.named_item and not self.named_unit
        is_expected = self.look_up("run") or self.waiting.explanations
        return bool(is_expected) and self.appraises and not is_of_own_item

    @property
    def appraised_sheet(self) -> int | None:
        """The id of the named unit's sheet, if the person appraises it now."""
        sheet = self.waiting.find_sheet(self.named_unit) if self.named_unit else None
        return sheet.sheet_id if sheet else None

    @property
    def named_explanation(self) -> int | None:
        """The id of the named unit's explanation, if just one waits for this person."""
        sheet = self.waiting.find_sheet(self.named_unit) if self.named_unit else None
        ids = [
            explanation.exchange_id
            for explanation in (self.waiting.explanations if sheet else ())
            if sheet and explanation.short_name == sheet.short_name
            if self._may_be_named(explanation.code)
        ]
        return ids[0] if len(ids) == 1 else None

    @property
    def named_objection(self) -> int | None:
        """The id of the named unit's objection, if just one waits."""
        objections = self.waiting.list_objections_by(self.named_unit) if self.named_unit else []
        ids = [
            objection.exchange_id for objection in objections if self._may_be_named(objection.code)
        ]
        return ids[0] if len(ids) == 1 else None

    def _may_be_named(self, code: str) -> bool:
        return not self.named_item or self.find_item(code) == self.named_item

    @cached_property
    def _meetings(self) -> list[ListedMeeting]:
        if not self.cluster:
            return []
        meetings = list_cluster_meetings(self.session, self.cluster, self.turn.now, runs=False)
        return [meeting for meeting in meetings if not meeting.is_cancelled]

    @cached_property
    def coming(self) -> ListedMeeting | None:
        """Today's meeting, or else the next that has been called."""
        return self.find_coming("")

    def find_coming(self, kind: str) -> ListedMeeting | None:
        """Return the `coming` meeting among those of a kind. A thematic one stands for any."""
        ahead = (
            meeting
            for meeting in self._meetings
            if get_local_date(meeting.starts_at) >= self.turn.today
            and kind in ("", MeetingKind.THEMATIC, meeting.kind)
        )
        return min(ahead, key=lambda meeting: meeting.starts_at, default=None)

    def find_meeting_to_move(self, kind: str) -> ListedMeeting | None:
        """Return the coming meeting of a kind, or else a recent conference that was not held."""
        coming = self.find_coming(kind)
        if coming or kind == MeetingKind.THEMATIC:
            return coming

        since = self.turn.now - WAITS_FOR_HEAD
        recent = (x for x in self._meetings if x.kind == kind and x.starts_at >= since)
        last = max(recent, key=lambda meeting: meeting.starts_at, default=None)
        return last if last and not last.is_settled else None

    @property
    def meeting(self) -> int | None:
        """The id of the coming meeting."""
        return self.coming.meeting_id if self.coming else None

    @property
    def chaired(self) -> int | None:
        """The id of today's meeting, or else of the last if it is not closed, or of the next."""
        is_today = self.coming and get_local_date(self.coming.starts_at) == self.turn.today
        last = load_meeting(self.session, self.turn.me, self.held) if self.held else None
        is_left_open = last and has_roll(last) and last.closed_at is None
        return self.held if is_left_open and not is_today else self.meeting

    @property
    def ahead(self) -> bool:
        """Whether the coming meeting has not begun."""
        return self.coming is not None and self.coming.starts_at > self.turn.now

    @cached_property
    def sitting(self) -> int | None:
        """The id of the meeting that is being held."""
        meeting = find_running_meeting(self.session, self.cluster, self.turn.now)
        return meeting.id if meeting else None

    @property
    def invited(self) -> bool:
        """Whether the own unit is invited to the coming meeting."""
        meeting = self.meeting and load_meeting(self.session, self.turn.me, self.meeting)
        return self.unit in list_invited_ids(self.session, meeting) if meeting else False

    @property
    def held(self) -> int | None:
        """The id of the meeting that began last, among those of the named kind if there are any."""
        past = (meeting for meeting in self._meetings if meeting.starts_at <= self.turn.now)
        last = max(past, key=lambda x: (x.kind == self.named_meeting, x.starts_at), default=None)
        return last.meeting_id if last else None

    @property
    def closed(self) -> bool:
        """Whether the `held` meeting is closed."""
        return bool(self.held and load_meeting(self.session, self.turn.me, self.held).closed_at)

    @cached_property
    def votes(self) -> list[VoteProgress]:
        """The open votes, in the order in which they close."""
        return list_open_vote_progress(self.session, self.cluster, self.turn.now)

    @property
    def vote(self) -> int | None:
        """The id of the open vote that closes first."""
        return self.votes[0].motion_id if self.votes else None

    @property
    def vote_to_run(self) -> int | None:
        """The id of an open vote in which all have voted, or else of the one that closes first."""
        return next((vote.motion_id for vote in self.votes if not vote.waiting), self.vote)

    @property
    def voting(self) -> int | None:
        """The id of the session of the open vote that closes first."""
        return self.votes[0].session_id if self.votes else None

    @cached_property
    def voted(self) -> int | None:
        """The id of the session of the latest count; before any count, of the latest vote."""
        if counted := find_last_ended_motion(self.session, self.cluster):
            return counted.session_id
        return next(
            (
                session.session_id
                for session in list_cluster_sessions(self.session, self.cluster)
                if session.opened
            ),
            None,
        )

    @property
    def half(self) -> str:
        """The code of the half of the year on which units report next."""
        if (code := split_period_key(self.named_period)[1]) in REVIEWS:
            return code
        return (PeriodCode.YEAR_END if self.year < self._review.year else self._review.code).value
