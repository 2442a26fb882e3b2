"""Elections: who was elected by a counted vote, and the head's recording of the term."""

import re
from collections.abc import Mapping
from datetime import date, datetime, timedelta
from typing import Any

from handlers.elections import election_view as view
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.casting.witnessing import write_counted_hands
from handlers.voting.result_screens.revote_buttons import offer_revote
from handlers.voting.wording.motion_words import extend_letter
from models.elections.actions.election import record_elected_term
from models.elections.queries.election import Election, load_election
from models.elections.refusals import TermDays, TwoDaysNeeded
from models.elections.rules.terms_of_office import MONTHS_AT_MOST, check_term
from models.people import access
from models.people.access import Right
from models.shared.dates import ZONE, get_local_date, parse_moment, parse_next_moment
from models.shared.refusals import DateInPast, UnknownButton
from models.voting.tables import Motion, is_set_aside

Days = tuple[date, date]
_BETWEEN = re.compile(r"\s+(?:-|–|—|đến|den|to)\s+|\s*[;\n]\s*", re.IGNORECASE)
_FULL_DATE = re.compile(r"[0-9]{1,2}\s?[/.\-]\s?[0-9]{1,2}\s?[/.\-]\s?[0-9]{4}")
"""A day with its year, whatever stands around it: "từ ngày 01/01/2027 đến hết ngày 31/12/2027"."""
MAX_TYPED_LENGTH = 80


def _get_tomorrow(turn: Turn) -> date:
    return turn.today + timedelta(days=1)


def _load_election(turn: Turn, motion_id: int, days: Days | None = None) -> Election:
    return load_election(turn.session, turn.me, motion_id, turn.now, days)


def _read_day(text: str) -> date:
    try:
        return datetime.strptime(text, "%Y%m%d").replace(tzinfo=ZONE).date()
    except ValueError:
        raise UnknownButton from None


@on.show("election.show")
def show_election(turn: Turn, motion_id: int) -> Screen:
    """Show who was elected, with the recorded term or else the usual one."""
    return _render_election(turn, _load_election(turn, motion_id))


@on.show("election.days")
def preview_term(turn: Turn, motion_id: int, first_day: str, last_day: str) -> Screen:
    """Show who was elected, with these days as the term to be recorded."""
    state = _load_election(turn, motion_id, (_read_day(first_day), _read_day(last_day)))
    return _render_election(turn, state)


def _render_election(turn: Turn, state: Election) -> Screen:
    revote = offer_revote(turn, turn.session.get_one(Motion, state.motion_id))
    return view.render_election(state, _get_tomorrow(turn), turn.t, revote)


def _load_for_head(turn: Turn, motion_id: int) -> Election:
    state = _load_election(turn, motion_id)
    access.require_right(turn.me, state.cluster_id, Right.RUN)
    return state


@on.show("election.other")
def ask_term(turn: Turn, motion_id: int) -> Screen:
    """Ask for the first and the last day of the term."""
    return view.ask_term(_load_for_head(turn, motion_id), turn.t)


@on.text("election.typed", kind=ForOthers())
def take_typed_term(turn: Turn, motion_id: int) -> Screen:
    """Read the two typed days back; the next press records them."""
    usual = _load_for_head(turn, motion_id)
    text = turn.text.strip()[:MAX_TYPED_LENGTH]
    dates = _FULL_DATE.findall(text)
    parts = dates if len(dates) > 1 else [part for part in _BETWEEN.split(text) if part.strip()]
    if len(parts) != len(("first", "last")):
        raise TwoDaysNeeded(usual.from_on, usual.to_on)
    first = parse_moment(parts[0], turn.written)
    try:
        last = parse_next_moment(parts[1], first)
    except DateInPast:  # the last day is before the first
        raise TermDays(_get_tomorrow(turn), MONTHS_AT_MOST) from None
    days = (get_local_date(first), get_local_date(last))
    check_term(*days, turn.today)
    return _render_election(turn, _load_election(turn, motion_id, days))


@on.act("election.record", returns_to="chair")
def record_term(turn: Turn, motion_id: int, first_day: str, last_day: str, shorten: bool) -> Screen:
    """Record the term on screen. `shorten`: the head has seen that it ends other terms early."""
    days = (_read_day(first_day), _read_day(last_day))
    is_new = record_elected_term(turn.session, turn.me, motion_id, days, turn.now, shorten=shorten)
    notice = turn.t("✅ The term has been recorded. All units are being told.")
    if not is_new:
        notice = turn.t("The term of this election is recorded already.")
    return show_election(turn, motion_id).with_notice(notice)


@on.letter("elected", daytime=True)
def write_election_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a member which unit was elected, if its term is recorded."""
    if is_set_aside(turn.session.get_one(Motion, params["motion"])):
        return None
    state = load_election(turn.session, turn.me, params["motion"], turn.now)
    term = state.recorded
    t = turn.t
    if term is None:
        return None
    if "thread" in params and (result := write_counted_hands(turn, params)):
        days = view.format_term(term.from_on, term.to_on, t)
        letter = extend_letter(result, footnote=t("Term: %(days)s", days=days))
        return letter.with_letter(silent=True)  # the result has been told
    return view.render_election_letter(state, term, t)
