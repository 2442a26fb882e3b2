"""The preview of votes that are about to be opened, with the remedies for missing voters."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout, Status
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
)
from handlers.voting.opening_preview.absent_voters_view import list_handover_buttons
from handlers.voting.opening_preview.opening_plan import OpeningPlan
from handlers.voting.opening_preview.opening_warnings import list_warning_rows, needs_roll_call
from handlers.voting.wording.majority_words import (
    describe_passing,
    describe_presence,
)
from handlers.voting.wording.motion_words import (
    describe_voting_duration,
    format_numbered_title,
    format_vote_number,
    list_agenda_and_home_links,
    make_choice_button,
    name_form_in_sentence,
)
from handlers.voting.wording.voters_view import list_voter_lines
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.preparing.opening import MotionToOpen, Opening
from models.voting.rules.motion import MotionKind, QuorumOn, VotingForm

MINUTES = (15, 30, 60)
"""How long a vote at a meeting may be open, from its opening."""
MOTIONS_SHOWN = 10
"""Motions that are read back one by one; the others are only counted."""
TITLE = 90


def render_preview(
    state: Opening,
    plan: OpeningPlan,
    offers: Sequence[tuple[str, datetime]],
    now: datetime,
    t: Translator,
) -> Screen:
    """Show what would be opened; if units cannot vote on it, say so first and offer remedies."""
    chosen = plan.list_chosen(state)
    session_id = state.session_id
    short = [] if needs_roll_call(state, chosen) else list(filter(state.is_short, chosen))
    layout = _lay_out_plan(state, plan, now, t, is_short=bool(short))
    if short:
        layout = _add_warning(layout, state, short, t)
        rows = _list_remedies(state, plan, short, t)
    else:
        rows = (
            *_offer_closing_times(state, plan, offers, t),
            *_offer_opening(state, plan, chosen, t),
        )
    if state.absent_voters:
        voters = Entry(t("👥 Who votes"), to=pack("voting.voters", session_id, 0))
        layout = replace(layout, entries=(*layout.entries, voters))
    return compose(
        layout,
        (*rows, _list_detail_links(state, t), list_agenda_and_home_links(session_id, t)),
        route=pack("voting.open", session_id),
        # A warning follows the cluster, so that it lifts as soon as the missing units have joined.
        topic=make_cluster_topic(state.cluster_id),
        asks=pack("voting.typed", session_id),
        kept=plan.to_kept(),
        page=PageParts(expects="" if short else "moment"),
    )


def _is_all_paper(chosen: Sequence[MotionToOpen]) -> bool:
    return {draft.form for draft in chosen} == {VotingForm.PAPER}


def _lay_out_plan(
    state: Opening, plan: OpeningPlan, now: datetime, t: Translator, *, is_short: bool
) -> Layout:
    chosen = plan.list_chosen(state)
    entitled = len(state.units)
    listed = chosen[:MOTIONS_SHOWN]
    hidden = len(chosen) - MOTIONS_SHOWN
    entries = [
        Entry(
            format_numbered_title(draft, draft.title, draft.round, t, TITLE),
            note=name_form_in_sentence(draft.form, t),
        )
        for draft in listed
    ]
    if hidden > 0:
        entries.append(
            Entry(t.n("… and %(count)s more motion", "… and %(count)s more motions", hidden))
        )
    voters = t("%(voting)s of %(all)s units have a voter", voting=state.voters, all=entitled)
    rules = join_lines(
        *(
            Markup("{}. {}").format(
                format_vote_number(draft),
                describe_passing(draft.method, draft.terms, entitled, t),
            )
            for draft in listed
        ),
        *dict.fromkeys(
            describe_presence(draft.terms, state.present, entitled, t)
            for draft in chosen
            if draft.terms.quorum_on is QuorumOn.PRESENCE
        ),
        not (is_short or _is_all_paper(chosen)) and voters,
    )
    title = (
        t("Motions to open: %(count)s of %(all)s", count=len(chosen), all=len(state.drafts))
        if state.drafts
        else t("This session has no motions waiting to be opened.")
    )
    return Layout(
        title,
        context=state.title,
        body=list_voter_lines(state.voter_notes, t),
        entries=(*list_warning_rows(state, chosen, now, t), *entries),
        details=Details(t("Voting rules"), rules),
        question="" if _is_all_paper(chosen) else _describe_closing(plan, now, t),
        footnote=t("You can also type a closing time: 17:00, or 17:00 28/11."),
    )


def lay_out_shortage(state: Opening, short: Sequence[MotionToOpen], t: Translator) -> Layout:
    """Say how many units can vote on the motion that lacks the most voters."""
    worst = max(short, key=state.count_missing_voters)
    able = state.count_able(worst)
    missing = state.count_missing_voters(worst)
    if missing:
        title = t(
            "If you open it now, there will be too few votes: %(count)s needed",
            count=able + missing,
        )
    elif state.needs_absent_voter(worst):
        title = t("Some delegates in the room do not hold their unit's vote")
    else:
        title = t("Some units in the room cannot vote")
    return Layout(
        title,
        status=Status(t("Not opened yet"), "bad"),
        figure=Figure(str(able), t("/%(all)s units can vote", all=len(state.units))),
    )


def _add_warning(
    layout: Layout, state: Opening, short: Sequence[MotionToOpen], t: Translator
) -> Layout:
    """Put the shortage of voters on top, and the motions below the remedies."""
    listed = join_lines(*(entry.to_text() for entry in layout.entries if not entry.warns))
    return replace(
        lay_out_shortage(state, short, t),
        body=layout.body,
        entries=tuple(entry for entry in layout.entries if entry.warns),
        footnote=join_lines(layout.title, listed, layout.question),
        details=layout.details,
    )


def _list_remedies(
    state: Opening, plan: OpeningPlan, short: Sequence[MotionToOpen], t: Translator
) -> Rows:
    session_id = state.session_id
    handovers = [x for absent in state.absent_voters for x in list_handover_buttons(absent, t)]
    remedies = handovers[:1]
    if any(map(state.needs_paper, short)):
        remedies.append(button(t("Switch to paper and open"), "voting.paper", session_id, 1))
    if all(map(state.needs_hands, short)):
        remedies.append(
            button(t("Switch to hands and open"), "voting.hands", session_id, plan.checksum)
        )
    # One remedy for attendance at a time keeps the menu short.
    if state.meeting_id and state.present < len(state.units) and not handovers:
        remedies.append(button(t("📝 Roll call"), "rollcall.show", state.meeting_id))
    if state.may_invite and any(unit.must_join for unit in state.units):
        remedies.append(button(t("Invite the rest by QR code"), "voting.missing", session_id))
    anyway = button(
        t("Open anyway"), "voting.opened", session_id, state.openings, plan.checksum, 1, role="link"
    )
    return split_into_rows(
        [*(replace(remedy, style="primary") for remedy in remedies[:1]), *remedies[1:], anyway], 1
    )


def _describe_closing(plan: OpeningPlan, now: datetime, t: Translator) -> Markup:
    closes_at = t.moment(plan.closes_at(now))
    if plan.until is None and plan.minutes <= max(MINUTES):
        return t.n(
            "⏰ Open for <b>%(count)s minute</b> (until about %(when)s)",
            "⏰ Open for <b>%(count)s minutes</b> (until about %(when)s)",
            plan.minutes,
            when=closes_at,
        )
    if plan.until is not None and plan.until <= now:
        return t("⚠️ %(when)s has passed. Please choose another closing time.", when=closes_at)
    return t("⏰ Open until <b>%(when)s</b>", when=closes_at)


# -- its buttons ----------------------------------------------------------------------------------


def _offer_opening(
    state: Opening, plan: OpeningPlan, chosen: Sequence[MotionToOpen], t: Translator
) -> Rows:
    """Return the button that opens the votes, or to the roll call if that must come first."""
    if needs_roll_call(state, chosen):
        if state.meeting_id is None:
            return ()
        call = button(t("📝 Roll call"), "rollcall.show", state.meeting_id, style="primary")
        return ((call, button(t("🔄 Check again"), "voting.open", state.session_id)),)
    if not chosen:
        return ()
    label = t.n("🗳 Open voting: %(count)s motion", "🗳 Open voting: %(count)s motions", len(chosen))
    return (
        (
            button(
                label,
                "voting.opened",
                state.session_id,
                state.openings,
                plan.checksum,
                style="primary",
            ),
        ),
    )


def _offer_closing_times(
    state: Opening, plan: OpeningPlan, offers: Sequence[tuple[str, datetime]], t: Translator
) -> Rows:
    if not state.drafts or _is_all_paper(plan.list_chosen(state)):
        return ()
    route = ("voting.until", state.session_id)
    return (
        tuple(
            make_choice_button(
                describe_voting_duration(span, t), *route, span, selected=plan.minutes == span
            )
            for span in MINUTES
        ),
        tuple(
            make_choice_button(label, *route, at, selected=plan.until == at) for label, at in offers
        ),
    )


def _list_detail_links(state: Opening, t: Translator) -> tuple[Button, ...]:
    voters_link = button(t("👥 Who votes"), "voting.voters", state.session_id, 0, role="link")
    choice = button(t("☑️ Choose motions"), "voting.choose", state.session_id, 0, role="link")
    # Beside the remedies for absent voters it is a row, which keeps the menu short.
    voters = () if state.absent_voters else (voters_link,)
    if len(state.drafts) > 1:
        return choice, *voters
    quick = [draft.motion_id for draft in state.drafts if draft.kind is MotionKind.QUICK]
    return *voters, *(
        link
        for motion_id in quick
        for link in (
            button(t("👥 Quorum"), "agenda.part", motion_id, "quorum", role="link"),
            button(t("🗑 Delete"), "agenda.delete", motion_id, role="link"),
        )
    )
