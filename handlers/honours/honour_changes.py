"""After a corrected score, vote at once on all honours that differ from the new ranks."""

from collections.abc import Sequence

from handlers.honours.honour_plan import show_honours
from handlers.toolkit import on
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.roll_first import ask_roll
from handlers.voting.corrections.revote_plan import Mistake, state_usual_reason
from handlers.voting.due_decisions.words import name_review_session, say_changed_meanwhile
from handlers.voting.next_screen import follow_opened_votes, follow_session
from handlers.voting.open_votes.opening import open_or_warn
from handlers.voting.open_votes.paper_ballots import send_ballots
from handlers.voting.opening_preview.ordered_terms import amend_ordered_terms
from handlers.voting.wording.motion_words import make_cluster_wording
from models.honours.actions.honour_changes import PlannedChange, draft_honour_changes
from models.honours.queries.honour_changes import HonourChange, list_honour_changes
from models.honours.queries.honours import require_honour_planner
from models.honours.rules.honour_plan import INSTEAD_OF
from models.people.queries.members import map_unit_names
from models.record.rules import hash_value
from models.scoring.tables import PeriodCode
from models.voting.actions.review_votes import ensure_review_session
from models.voting.actions.score_table_votes import refuse_outdated
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.conferences.conference_plan import fit_to_hall
from models.voting.queries.deciding.decision_obstacles import find_running_vote
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    find_meeting_without_roll,
    load_review,
)
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.motion import (
    MotionKind,
    VotingForm,
    build_usual_terms,
    get_default_voting_form,
)
from models.voting.rules.usual_motions import MotionDraft
from models.voting.rules.voting_method import Manner
from models.voting.tables import Motion
from models.year.queries.half_years import HalfYear, find_dossier_sent_day


def _load_review(turn: Turn, cluster_id: int, year: int) -> ReviewState:
    require_honour_planner(turn.me, cluster_id, year)
    review = load_review(turn.session, HalfYear(cluster_id, year, PeriodCode.YEAR_END), turn.now)
    refuse_outdated(turn.session, review.period)
    return review


def _plan_changes(turn: Turn, review: ReviewState) -> list[PlannedChange]:
    """Plan a motion for each difference that names a new unit; none while honours are voted on."""
    if find_running_vote(turn.session, review, Decision.HONOURS):
        return []
    changes = list_honour_changes(turn.session, review.cluster.id, review.year)
    return [
        _plan_change(turn, review, change, change.successor.unit_id)
        for change in changes
        if change.successor
    ]


def _plan_change(
    turn: Turn, review: ReviewState, change: HonourChange, unit_id: int
) -> PlannedChange:
    session = turn.session
    write_title, source = make_cluster_wording(review.cluster, review.year)
    ballot = load_voting_rules(session, review.cluster.id, review.year)
    holder_id = change.holder.unit_id if change.holder else 0
    names = map_unit_names(session, [unit_id, holder_id], turn.today)
    subject = {"unit": unit_id, "honour": change.honour.code, INSTEAD_OF: holder_id}
    if review.period:
        subject["period"] = review.period.id

    draft = MotionDraft(
        kind=MotionKind.HONOUR,
        form=_choose_form(turn, change, get_default_voting_form(MotionKind.HONOUR, ballot)),
        terms=build_usual_terms(MotionKind.HONOUR, ballot, source),
        subject=subject,
        unit_name=names[unit_id][0],
        honour=change.honour,
    )
    if review.meeting:
        conference = load_conference(
            session, review.meeting, turn.now, has_page=bool(turn.installation.page)
        )
        draft = fit_to_hall(draft, conference)

    title = write_title(draft)
    if holder_id:  # the ballot must tell the units what their yes takes away
        t = load_cluster_translator(review.cluster)
        earlier = names[holder_id][0]
        title = t("%(title)s (in place of %(earlier)s)", title=title, earlier=earlier).unescape()
    return PlannedChange(change, draft, title)


def _choose_form(turn: Turn, change: HonourChange, usual: VotingForm) -> VotingForm:
    """Keep a named vote named, since its units may be unable to cast secret ballots."""
    motion_id = change.proposal.motion_id if change.proposal else None
    was_named = motion_id and turn.session.get_one(Motion, motion_id).form is VotingForm.OPEN
    return VotingForm.OPEN if was_named else usual


def _make_stamp(changes: Sequence[PlannedChange]) -> str:
    return hash_value([change.title for change in changes])[:8]


@on.show("honours.changes")
def preview_changes(turn: Turn, cluster_id: int, year: int, is_remote: bool = False) -> Screen:
    """Read back the votes that would bring the honours in line with the new ranks."""
    t = turn.t
    review = _load_review(turn, cluster_id, year)
    changes = _plan_changes(turn, review)
    if not changes:
        return show_honours(turn, cluster_id, year)

    route = pack("honours.changes", cluster_id, year, int(is_remote))
    meeting = find_meeting_without_roll(turn.session, review, turn.now)
    if meeting and not is_remote:
        return ask_roll(turn, meeting.id, route, pack("honours.changes", cluster_id, year, 1))

    when = t("The units vote now, in the meeting")
    if review.meeting is None:
        until = t.moment(choose_closing_time(turn.now))
        when = t("The units vote on their phones until %(when)s", when=until)
    is_sent = find_dossier_sent_day(turn.session, cluster_id, year) is not None
    correction = Correction(
        section=t("Hold the vote again"),
        change=t("Honours by the new ranks"),
        reason=state_usual_reason(Mistake.SCORE, t),
        consequences=[
            *(change.title for change in changes),
            when,
            t("The dossier that was sent will need a correction") if is_sent else None,
        ],
        stays=t("Each earlier proposal stands unless its replacement passes."),
    )
    args = (cluster_id, year, _make_stamp(changes), int(is_remote))
    confirm = button(t("Open the new vote"), "honours.change", *args)
    return preview_correction(
        correction, confirm, pack("honours.show", cluster_id, year), t, route=route
    )


@on.act("honours.change", word=Word.OPEN)
def open_changes(turn: Turn, cluster_id: int, year: int, stamp: str, is_remote: bool) -> Screen:
    """Open the votes that were read back; a second press shows them."""
    session = turn.session
    review = _load_review(turn, cluster_id, year)
    if running := find_running_vote(session, review, Decision.HONOURS):
        return follow_session(turn, running.session_id)
    changes = _plan_changes(turn, review)
    if _make_stamp(changes) != stamp:
        preview = preview_changes(turn, cluster_id, year, is_remote)
        return preview.with_notice(say_changed_meanwhile(turn.t))

    session_id = ensure_review_session(
        session, turn.me, review, name_review_session(review), turn.now
    )
    why = state_usual_reason(Mistake.SCORE, load_cluster_translator(review.cluster))
    drafts = draft_honour_changes(session, turn.me, session_id, changes, why, turn.now)

    is_in_hall = review.meeting is not None
    warning = open_or_warn(
        amend_ordered_terms(turn, is_remote=is_remote),
        session_id,
        [draft.id for draft in drafts],
        by_hands=is_in_hall and review.cluster.voting_manner == Manner.HANDS,
        until=None if is_in_hall else choose_closing_time(turn.now),
    )
    if warning:
        return warning
    if any(draft.form is VotingForm.PAPER for draft in drafts):
        return send_ballots(turn, session_id)
    return follow_opened_votes(turn, session_id)
