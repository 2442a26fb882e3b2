"""Sends the chosen clusters a conference date or a notice, and shows the outcome for each."""

import hashlib
from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session, col, select
from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to
from handlers.year.calendar_words import warn_of_days_off
from handlers.year.review_deadlines_view import (
    describe_step_start,
    name_with_year,
)
from models.admin.actions.broadcasts import (
    OfferOutcome,
    Result,
    offer_date,
    send_notice,
)
from models.admin.refusals import (
    ConferenceDayPast,
    ConferenceDayUnread,
    NoClusterChosen,
    OtherKindOfYear,
)
from models.meetings.rules import read_start
from models.people.tables import Cluster
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast, NoSuchDay, NotADate, Refusal, UnknownButton
from models.shared.text import WORDS_AT_MOST, clean_lines, make_sort_key
from models.shared.years import find_common_kind
from models.year.queries.open_conferences import YearConference, list_open_conferences

ALL = "*"


async def load_chosen(visit: Visit) -> list[Cluster]:
    """Return the clusters that the address names as `cum`, leaving out archived ones.

    The visit then names years as these clusters do.
    """
    codes = set(visit.request.query_params.getlist("cum"))
    query = select(Cluster).where(col(Cluster.archived_at).is_(None))
    clusters = await visit.run(lambda session: session.exec(query).all())
    chosen = [cluster for cluster in clusters if cluster.code in codes or ALL in codes]
    if not chosen:
        raise NoClusterChosen

    visit.t = visit.t.for_years(find_common_kind(cluster.year_kind for cluster in chosen))
    return sorted(chosen, key=lambda cluster: make_sort_key(cluster.name))


async def apply_to_each(
    visit: Visit, clusters: Sequence[Cluster], act: Callable[[Session, int], Result]
) -> Response:
    """Act for each cluster in a transaction of its own, so that one refusal stops no other."""
    results: list[tuple[Cluster, Result | str]] = []
    for cluster in clusters:
        try:
            results.append(
                (cluster, await visit.run(partial(_act_for, act, cluster.id), cluster.code))
            )
        except Refusal as refusal:
            if len(clusters) == 1:
                raise
            results.append((cluster, refusal.describe(visit.t)))
    if [outcome for _, outcome in results] == [OfferOutcome.APPLIED]:
        return redirect_to(f"/cum/{clusters[0].code}")
    return visit.render_page("outcomes", results=results, Outcome=OfferOutcome)


def select_same_kind(clusters: Sequence[Cluster]) -> list[Cluster]:
    """Return the clusters whose kind of year the page speaks of: schools only among themselves."""
    kind = find_common_kind(cluster.year_kind for cluster in clusters)
    return [cluster for cluster in clusters if cluster.year_kind is kind]


async def offer_to_same_kind(
    visit: Visit, clusters: Sequence[Cluster], offer: Callable[[Session, int], Result]
) -> Response:
    """Make an offer that names a year, and name the clusters to which that year means another."""
    fitting = {cluster.id for cluster in select_same_kind(clusters)}

    def offer_if_fitting(session: Session, cluster_id: int) -> Result:
        if cluster_id not in fitting:
            raise OtherKindOfYear
        return offer(session, cluster_id)

    return await apply_to_each(visit, clusters, offer_if_fitting)


def _act_for(act: Callable[[Session, int], Result], cluster_id: int, session: Session) -> Result:
    return act(session, cluster_id)


async def ask_for_date(visit: Visit) -> Response:
    """Ask for the day of the conference."""
    return visit.render_page(
        "conference", clusters=await load_chosen(visit), shown="", conferences=()
    )


def _read_day(visit: Visit) -> datetime:
    """Read the conference's start. The usual refusals speak of a deadline's hour and month."""
    try:
        return read_start(visit.get("day"), visit.now)
    except DateInPast:
        raise ConferenceDayPast from None
    except NotADate, NoSuchDay:
        example = visit.t.date(get_local_date(visit.now) + timedelta(days=30))
        raise ConferenceDayUnread(str(example)) from None


async def take_date(visit: Visit) -> Response:
    """Ask which conference a date is for and show it; once confirmed, offer it to the clusters."""
    clusters = await load_chosen(visit)
    at = _read_day(visit).replace(second=0)  # the head's button holds whole minutes
    conferences = await visit.run(partial(_list_conferences, clusters, at, visit.now))

    is_confirmed = visit.get("confirmed") == at.isoformat()
    key = visit.get("shown" if is_confirmed else "conference")
    named = [conference for conference in conferences if _write_key(conference) == key]
    if is_confirmed and not key:
        raise UnknownButton
    if is_confirmed and named:
        offer = partial(offer_date, conference=named[0], at=at, now=visit.now)
        return await offer_to_same_kind(visit, clusters, offer)
    return _show_date(visit, clusters, named or conferences, at)


def _list_conferences(
    clusters: Sequence[Cluster], at: datetime, now: datetime, session: Session
) -> list[YearConference]:
    conferences = []
    for cluster in select_same_kind(clusters):
        conferences += list_open_conferences(session, cluster.id, get_local_date(at), now)
    return list(dict.fromkeys(conferences))


def _write_key(conference: YearConference) -> str:
    return f"{conference.year}-{conference.step}"


def _show_date(
    visit: Visit, clusters: Sequence[Cluster], conferences: Sequence[YearConference], at: datetime
) -> Response:
    """Ask which of several conferences is meant, or show the only one for confirmation."""
    page = partial(visit.render_page, "conference", clusters=clusters, write_key=_write_key)
    if len(conferences) > 1:
        return page(shown="", conferences=conferences, name_with_year=name_with_year)

    (conference,) = conferences
    return page(
        shown=describe_step_start(conference.step, at, visit.t),
        conference=conference,
        at=at,
        warnings=list(warn_of_days_off([(conference.step, at)], visit.t)),
    )


async def ask_for_notice(visit: Visit) -> Response:
    """Ask for the notice's text."""
    return visit.render_page("notice", clusters=await load_chosen(visit), limit=WORDS_AT_MOST)


async def take_notice(visit: Visit) -> Response:
    """Send the notice. Submitting the form again does not send it twice."""
    clusters = await load_chosen(visit)
    text = clean_lines(visit.get("text"))
    key = hashlib.sha256(f"{visit.get('form')}:{text}".encode()).hexdigest()[:24]
    return await apply_to_each(
        visit,
        clusters,
        lambda session, cluster: send_notice(session, cluster, text, key, visit.now),
    )
