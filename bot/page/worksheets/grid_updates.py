"""Tells an open worksheet what has changed, and holds its request while nothing has."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial

from starlette.requests import Request
from starlette.responses import JSONResponse, Response

from bot.page.channel import PageChannel
from bot.page.chat_history import count_new_letters
from bot.page.endpoints import FOLLOW
from bot.page.long_polling import WAIT_SECONDS, Changes
from bot.page.polling_tickets import Watch
from bot.page.read_only_requests import PageReader
from bot.page.screens import find_ballot_url
from bot.page.signing_in.visitor_cookies import Visits
from bot.page.worksheets.grid_transactions import (
    WorksheetSnapshot,
    open_grid,
    read_route,
    save_edits,
    take_snapshot,
)
from handlers.toolkit.grid import Edit
from handlers.toolkit.turn import Turn
from models.meetings.queries.next_meeting import find_next_start
from models.shared.dates import compute_day_end
from models.shared.topic_names import make_cluster_topic, make_person_topic
from models.shared.topic_versions import count_by_topic, make_chat_topic
from models.voting.queries.conferences.vote_auto_open import make_opening_topic

TICKET = "X-Ticket"
UNREAD = "X-Unread"
BALLOT_SECONDS = 3.0
"""Between checks while a ballot waits: it may stop waiting for many reasons, the clock included."""
TRUSTED_SECONDS = 300.0
"""A worksheet is read at least this often, in case a change has invalidated none of its topics."""
_JUST_AFTER = timedelta(milliseconds=50)
"""A deadline's own instant is still in time."""


@dataclass(frozen=True, slots=True, kw_only=True)
class GridState:
    """A worksheet as it was last read, and what would outdate that."""

    revision: str
    ballot_url: str
    watch: Watch
    ticket: str = ""
    stamps: dict[str, str] | None = None
    new_letters: int

    @property
    def shown(self) -> tuple[str, str, str]:
        """What a browser must be told if it changes, as its requests name it."""
        return self.revision, self.ballot_url, str(self.new_letters)


class GridNews:
    """Answers `/bang/ROUTE/moi`."""

    def __init__(self, reader: PageReader, visits: Visits, page: PageChannel) -> None:
        self._reader = reader
        self._visits = visits
        self._page = page

    async def answer(self, request: Request) -> Response:
        """Send a stamp for each row, unless the browser shows the present revision.

        Either way, headers name the ballot that waits for the person, the number of her new
        messages, and the next request's ticket, if there is one. If the browser names that ballot
        and number too, the empty answer is held until there is a reason to ask again.
        """
        asked = request.query_params
        route = request.path_params["route"]
        headers = {}
        state = self._redeem(request) or await self.read(request, route, asked.get("seen", ""))
        count = str(state.new_letters)
        is_current = state.ballot_url == asked.get("ballot") and count == asked.get("unread")
        if state.stamps is None and is_current:
            if latest := await self._hold(request, self._page.changes, state):
                state = latest
            else:
                headers["Retry-After"] = "3"
        headers |= {FOLLOW: state.ballot_url, TICKET: state.ticket, UNREAD: str(state.new_letters)}
        if state.stamps is None:
            return Response(status_code=204, headers=headers)
        return JSONResponse({"revision": state.revision, "stamps": state.stamps}, headers=headers)

    async def read(self, request: Request, route: str, seen: str | None = None) -> GridState:
        """Read a worksheet's state; its rows only if `seen` is an outdated revision."""
        state = await self._reader.read(request, partial(_read_state, route=route, seen=seen))
        return replace(state, ticket=self.issue_ticket(request, route, state))

    def issue_ticket(self, request: Request, route: str, state: GridState) -> str:
        """Return the ticket with which a browser that shows this state can wait."""
        subject = self._visits.read_token(request), route, *state.shown
        return self._page.tickets.issue(state.watch, subject)

    def _redeem(self, request: Request) -> GridState | None:
        """Return the state that the request's ticket vouches for."""
        asked = request.query_params
        if not {"seen", "ballot", "unread", "ticket"} <= asked.keys():
            return None
        revision = asked["seen"]
        ballot_url = asked["ballot"]
        ticket = asked["ticket"]
        count = asked["unread"]
        route = request.path_params["route"]
        subject = self._visits.read_token(request), route, revision, ballot_url, count
        watch = self._page.tickets.redeem(ticket, subject)
        if watch is None:
            return None
        return GridState(
            revision=revision,
            ballot_url=ballot_url,
            watch=watch,
            ticket=ticket,
            new_letters=int(count),
        )

    async def _hold(self, request: Request, changes: Changes, first: GridState) -> GridState | None:
        """Wait for a change or the time limit, and return the last state; None if turned away."""
        now = asyncio.get_running_loop().time
        until = now() + WAIT_SECONDS
        state = first
        unchecked = self._visits.read_token(request) if "ticket" in request.query_params else None
        while state.shown == first.shown:
            left = until - now()
            (topics, count, lasts, own) = state.watch
            try:
                async with asyncio.timeout(min(left, lasts)):
                    counts = await changes.wait_for_counts(topics, count, request, unchecked)
            except TimeoutError:
                if left <= lasts:
                    break
            else:
                if counts is None:
                    return None
                # Mostly the person's own cell. The browser knows whether it is, so nothing is read.
                if any(counts[topic] != seen for topic, seen in own.items()):
                    return replace(state, ticket="")
            state = await self.read(request, request.path_params["route"])
            unchecked = None
        return state


def save_and_watch(
    turn: Turn, route: str, edits: Sequence[Edit]
) -> tuple[WorksheetSnapshot, GridState | None]:
    """Save as `save_edits` does. For a stored sheet, also return the state that this leaves."""
    kind, subject_id = read_route(turn, route)
    if kind.draft_route or kind.may_move:
        return save_edits(turn, route, edits), None
    counts = _count_each(turn, _list_person_topics(turn))
    snapshot = save_edits(turn, route, edits)
    own = _count_each(turn, kind.list_topics(turn, subject_id))  # nobody else's: it is locked
    return snapshot, _build_state(turn, snapshot.revision, snapshot.deadlines, counts | own, own)


def _read_state(turn: Turn, route: str, seen: str | None) -> GridState:
    kind, subject_id = read_route(turn, route)
    own_topics = kind.list_topics(turn, subject_id)
    # Counted first: a change that comes while reading is then noticed once more, never missed.
    counts = _count_each(turn, own_topics | _list_person_topics(turn))
    grid = open_grid(turn, route)
    own = {topic: counts[topic] for topic in own_topics}
    state = _build_state(turn, grid.read_revision(), grid.list_deadlines(), counts, own)
    if seen in (None, state.revision):
        return state
    return replace(state, stamps={row.key: row.stamp for row in take_snapshot(grid, route).rows})


def _build_state(
    turn: Turn,
    revision: str,
    deadlines: Iterable[datetime],
    counts: Mapping[str, int],
    own: Mapping[str, int],
) -> GridState:
    ballot_url = find_ballot_url(turn)
    longest = BALLOT_SECONDS if ballot_url else TRUSTED_SECONDS
    lasts = min(_count_quiet_seconds(turn, deadlines), longest)
    watch = Watch(counts.keys(), sum(counts.values()), lasts, own)
    new_letters = count_new_letters(turn.session, turn.chat_id, turn.device)
    return GridState(revision=revision, ballot_url=ballot_url, watch=watch, new_letters=new_letters)


def _count_each(turn: Turn, topics: set[str]) -> dict[str, int]:
    counts = count_by_topic(turn.session, topics)
    return {topic: counts[topic] for topic in topics}


def _list_person_topics(turn: Turn) -> set[str]:
    """Return the topics that change with the person's browsers, rights and votes."""
    topics = {make_chat_topic(turn.chat_id), make_person_topic(turn.me.person_id)}
    for seat in turn.me.everywhere:
        cluster = seat.cluster_id
        topics |= {make_cluster_topic(cluster), make_opening_topic(cluster)}
    return topics


def _count_quiet_seconds(turn: Turn, deadlines: Iterable[datetime]) -> float:
    """Return the time until a deadline, a meeting's start, or the day on which a seat may end."""
    clusters = [seat.cluster_id for seat in turn.me.seats]
    moments = (
        *deadlines,
        find_next_start(turn.session, clusters, turn.now),
        compute_day_end(turn.today) + timedelta(seconds=1),
    )
    first = min(moment for moment in moments if moment and moment >= turn.now)
    return (first + _JUST_AFTER - turn.now).total_seconds()
