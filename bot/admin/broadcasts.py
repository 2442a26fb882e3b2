"""Sends the chosen clusters a conference date or a notice, and shows the outcome for each."""

import hashlib
from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session, col, select
from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to
from handlers.year.calendar_words import warn_of_days_off
from handlers.year.review_deadlines import MID_YEAR_MONTHS
from handlers.year.review_deadlines_view import describe_conference_start
from models.admin.actions.broadcasts import OfferOutcome, Result, offer_conference, send_notice
from models.admin.refusals import ConferenceDayPast, ConferenceDayUnread, NoClusterChosen
from models.meetings.actions.meeting import find_meeting_year
from models.meetings.rules import read_start
from models.people.tables import Cluster
from models.scoring.tables import PeriodCode
from models.shared.dates import local_date
from models.shared.refusals import DateInPast, NoSuchDay, NotADate, Refusal
from models.shared.text import WORDS_AT_MOST, many_lines, sort_key
from models.year.queries.review_deadlines import REVIEW_OF

ALL = "*"


async def load_chosen(visit: Visit) -> list[Cluster]:
    """Return the clusters that the address names as `cum`, leaving out archived ones."""
    codes = set(visit.request.query_params.getlist("cum"))
    query = select(Cluster).where(col(Cluster.archived_at).is_(None))
    clusters = await visit.run(lambda session: session.exec(query).all())
    chosen = [cluster for cluster in clusters if cluster.code in codes or ALL in codes]
    if not chosen:
        raise NoClusterChosen
    return sorted(chosen, key=lambda cluster: sort_key(cluster.name))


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
            results.append((cluster, refusal.said(visit.t)))
    if [outcome for _, outcome in results] == [OfferOutcome.APPLIED]:
        return redirect_to(f"/cum/{clusters[0].code}")
    return visit.page("outcomes", results=results, Outcome=OfferOutcome)


def _act_for(act: Callable[[Session, int], Result], cluster_id: int, session: Session) -> Result:
    return act(session, cluster_id)


async def ask_for_date(visit: Visit) -> Response:
    """Ask for the day of the conference."""
    return visit.page("conference", clusters=await load_chosen(visit), shown="", warnings=())


def _read_day(visit: Visit) -> datetime:
    """Read the conference's start. The usual refusals speak of a deadline's hour and month."""
    try:
        return read_start(visit.get("day"), visit.now)
    except DateInPast:
        raise ConferenceDayPast from None
    except (NotADate, NoSuchDay):
        example = visit.t.date(local_date(visit.now) + timedelta(days=30))
        raise ConferenceDayUnread(str(example)) from None


async def take_date(visit: Visit) -> Response:
    """Show the typed date for confirmation; once confirmed, offer it to the clusters."""
    clusters = await load_chosen(visit)
    at = _read_day(visit)
    at = at.replace(second=0)  # the head's button holds whole minutes
    code = PeriodCode.MID_YEAR if local_date(at).month in MID_YEAR_MONTHS else PeriodCode.YEAR_END
    shown = describe_conference_start(at, visit.t, code)
    if visit.get("confirmed") != at.isoformat():
        warnings = list(warn_of_days_off([(REVIEW_OF[code].conference, at)], visit.t))
        year = find_meeting_year(REVIEW_OF[code].kind, at)
        return visit.page(
            "conference", clusters=clusters, shown=shown, at=at, year=year, warnings=warnings
        )
    return await apply_to_each(
        visit,
        clusters,
        lambda session, cluster: offer_conference(session, cluster, code, at, visit.now),
    )


async def ask_for_notice(visit: Visit) -> Response:
    """Ask for the notice's text."""
    return visit.page("notice", clusters=await load_chosen(visit), limit=WORDS_AT_MOST)


async def take_notice(visit: Visit) -> Response:
    """Send the notice. Submitting the form again does not send it twice."""
    clusters = await load_chosen(visit)
    text = many_lines(visit.get("text"))
    key = hashlib.sha256(f"{visit.get('form')}:{text}".encode()).hexdigest()[:24]
    return await apply_to_each(
        visit,
        clusters,
        lambda session, cluster: send_notice(session, cluster, text, key, visit.now),
    )
