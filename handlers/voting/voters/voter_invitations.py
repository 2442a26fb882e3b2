"""Invite units without a voter by QR code, just before a vote is opened."""

from dataclasses import replace
from functools import partial

from markupsafe import escape

from handlers.people.invitation_files import find_ways_in, format_plain_invitation
from handlers.people.invitation_slips import build_invitation_slips, render_qr_picture
from handlers.people.representatives_view import make_placeholder_name
from handlers.toolkit import on
from handlers.toolkit.layout import Layout
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import File, Screen, button, compose, split_into_rows
from handlers.toolkit.turn import Turn
from handlers.voting.open_votes import opening
from handlers.voting.opening_preview.opening_plan import get_vote_opening_plan
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.voters.missing_voters import invite_missing_voters
from models.voting.queries.preparing.opening import load_opening

_PER_PAGE = 6


@on.show("voting.missing")
def list_missing_units(turn: Turn, session_id: int, page: int = 0) -> Screen:
    """List the units that still have to join; once all have, go back to opening the vote."""
    state = load_opening(turn.session, turn.me, session_id, turn.now)
    t = turn.t
    missing = [unit for unit in state.units if unit.must_join]
    if not missing:
        return opening.preview_motions_to_open(turn, session_id)
    current_page = select_page(missing, page, _PER_PAGE, "voting.missing", session_id)
    layout = Layout(
        t("Invite the rest by QR code"),
        body=t("Show each code to that unit's leader only. Open the vote once they have joined."),
    )
    route = ("voting.slips", session_id, current_page.number)
    rows = (
        *split_into_rows(
            [button(unit.short_name, *route, unit.unit_id) for unit in current_page.rows], 1
        ),
        *current_page.turning,
        (
            button(t("Print all slips"), *route, role="link"),
            button(t("◀️ Back"), "voting.open", session_id, role="link"),
        ),
    )
    plan = get_vote_opening_plan(turn.kept, session_id)
    topic = make_cluster_topic(state.cluster_id)
    return compose(
        layout, rows, route=current_page.route, topic=topic, kept=plan.to_kept() if plan else {}
    )


@on.show("voting.code")
def follow_unit_code(turn: Turn, session_id: int, page: int, unit_id: int) -> Screen:
    """List the missing units beside one unit's QR code, and say when that unit has joined.

    The web app shows the picture for as long as the route stays, so the route names the unit.
    """
    screen = list_missing_units(turn, session_id, page)
    units = load_opening(turn.session, turn.me, session_id, turn.now).units
    unit = next((unit for unit in units if unit.unit_id == unit_id), None)
    if unit is None:
        return screen
    if unit.must_join:
        return replace(screen, route=pack("voting.code", session_id, page, unit_id))
    return screen.with_notice(turn.t("✅ %(unit)s has joined.", unit=unit.short_name))


@on.act("voting.slips")
def issue_voter_invitation_codes(
    turn: Turn, session_id: int, page: int = 0, unit_id: int = 0
) -> Screen:
    """Show one unit's code, so that nobody scans another's; without a unit, print them all."""
    invitations = invite_missing_voters(
        turn.session,
        turn.me,
        session_id,
        unit_id,
        partial(make_placeholder_name, t=turn.t),
        turn.now,
        turn.rng,
    )
    screen = list_missing_units(turn, session_id, page)
    entrances = find_ways_in(turn)
    if not invitations:
        return screen
    messages = tuple(escape(format_plain_invitation(person, entrances)) for person in invitations)
    if turn.by_zalo:  # it carries no files
        return replace(screen, secrets=messages)
    if unit_id and (links := entrances.make_links(invitations[0].code)):
        draw = partial(render_qr_picture, links[0])
        caption = escape(invitations[0].place)
        screen = follow_unit_code(turn, session_id, page, unit_id)
        if links[0] == entrances.zalo:  # this QR code only opens the chat
            screen = replace(screen, secrets=messages)
        return screen.with_files(File("ma-qr.png", draw, kind="photo", caption=caption))
    return screen.with_files(
        File("phieu-moi.pdf", partial(build_invitation_slips, invitations, entrances, turn.now))
    )
