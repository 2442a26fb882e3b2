"""Before a vote is opened: which motions, until when, who votes, what is missing."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any
from zlib import crc32

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Details, Entry, Figure, Layout, Status
from handlers.paging import select_page
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from handlers.voting.absent_voters_view import list_absent_voter_rows, list_handover_buttons
from handlers.voting.voters_view import list_voter_lines
from handlers.voting.words import (
    as_links,
    describe_presence,
    describe_required_majority,
    describe_required_turnout,
    describe_voting_duration,
    format_numbered_title,
    format_title,
    format_vote_number,
    list_agenda_and_home_links,
    list_ways_back,
    make_choice_button,
    name_form_in_sentence,
)
from models.shared.days import local_date
from models.voting.queries.motion import RollUnit
from models.voting.queries.opening import MotionToOpen, Opening
from models.voting.rules.motion import FEW, PRESETS, Absent, Form, MotionKind, QuorumOn
from models.voting.rules.tally import quorum_met

# -- warnings --------------------------------------------------------------------------------------


SHORT_TITLE = 40
UNITS_SHOWN = 8


def needs_roll_call(state: Opening, chosen: Iterable[MotionToOpen]) -> bool:
    """Return whether units must be noted as present before these motions can be opened."""
    return any(_lacks_presence(state, draft) for draft in chosen)


def _lacks_presence(state: Opening, draft: MotionToOpen) -> bool:
    terms = draft.terms
    if terms.quorum_on is QuorumOn.CAST and terms.absent is Absent.CAST:
        return False
    if not state.roll_called:
        return True
    on_presence = terms.quorum_on is QuorumOn.PRESENCE
    return on_presence and not quorum_met(terms.quorum, len(state.units), state.present)


def list_warnings(
    state: Opening, chosen: Sequence[MotionToOpen], now: datetime, t: Translator
) -> list[Markup]:
    """List what the head should know before opening; no warning is a refusal by itself."""
    return [
        *_warn_of_incomplete(state, t),
        *_warn_of_roll_call(state, chosen, t),
        *_warn_of_missing_voters(state, chosen, t),
        *_ask_for_proxies(state, t),
        *_warn_of_few_units(state, chosen, t),
        *_warn_of_both_offices(chosen, t),
        *_warn_of_expired_rules(chosen, now, t),
    ]


def _list_warning_rows(
    state: Opening, chosen: Sequence[MotionToOpen], now: datetime, t: Translator
) -> list[Entry]:
    """Return the warnings as rows; those that can be repaired lead there."""
    agenda, voters = (
        pack("agenda.show", state.session_id, 0),
        pack("agenda.voters", state.session_id, 0),
    )
    rows = list_absent_voter_rows(state.absent_voters, t)
    for sentence in list_warnings(state, chosen, now, t):
        row = Entry(sentence.removeprefix("⚠️ "), warns=True)
        if sentence in (*_warn_of_incomplete(state, t), *_warn_of_expired_rules(chosen, now, t)):
            row = replace(row, to=agenda, action=t("Correct"), short=t("Correct the item"))
        elif sentence in _ask_for_proxies(state, t):
            row = replace(row, to=voters, action=t("Correct"), short=t("Register a proxy"))
        rows.append(row)
    return rows


def _is_all_paper(chosen: Sequence[MotionToOpen]) -> bool:
    return {draft.form for draft in chosen} == {Form.PAPER}


def _warn_of_incomplete(state: Opening, t: Translator) -> list[Markup]:
    return [
        t(
            "⚠️ Motion %(place)s (%(title)s) is not complete: %(why)s",
            place=format_vote_number(draft),
            title=to_plain_text(draft.title, SHORT_TITLE),
            why=draft.missing.said(t),
        )
        for draft in state.drafts
        if draft.missing is not None
    ]


def _warn_of_roll_call(
    state: Opening, chosen: Sequence[MotionToOpen], t: Translator
) -> list[Markup]:
    if not needs_roll_call(state, chosen):
        return []
    if state.meeting_id is None:
        return [
            t(
                "⚠️ These motions count the units present, but the session belongs to no meeting: "
                "%(places)s. Please change their quorum or their rule for absent units, or leave "
                "them out.",
                places=t.joined(
                    [format_vote_number(draft) for draft in chosen if _lacks_presence(state, draft)]
                ),
            )
        ]
    if not state.roll_called:
        return [t("⚠️ Roll has not been called; please open the roll call first.")]
    return [t("⚠️ Too few units are present; please continue the roll call.")]


def _warn_of_missing_voters(
    state: Opening, chosen: Sequence[MotionToOpen], t: Translator
) -> list[Markup]:
    missing = [
        unit.short_name
        for unit in state.units
        if unit.person_id is None and not all(state.can_vote(draft, unit) for draft in chosen)
    ]
    if not missing:
        return []
    named, hidden = missing[:UNITS_SHOWN], len(missing) - UNITS_SHOWN
    overflow = [t.n("%(count)s more unit", "%(count)s more units", hidden)] if hidden > 0 else []
    return [t("⚠️ Nobody votes yet for: %(units)s.", units=t.joined([*named, *overflow]))]


def _ask_for_proxies(state: Opening, t: Translator) -> list[Markup]:
    units = [unit.short_name for unit in state.units if unit.needs_proxy][:UNITS_SHOWN]
    warning = t(
        "⚠️ One person casts one vote. The leader of %(units)s votes for another unit: register a "
        "proxy in the session first.",
        units=t.joined(units),
    )
    return [warning] if units else []


def _warn_of_few_units(
    state: Opening, chosen: Sequence[MotionToOpen], t: Translator
) -> list[Markup]:
    secret = any(draft.form is not Form.OPEN for draft in chosen)
    if not secret or len(state.units) >= FEW:
        return []
    return [
        t.n(
            "⚠️ With only %(count)s unit it may be possible to infer who chose what.",
            "⚠️ With only %(count)s units it may be possible to infer who chose what.",
            len(state.units),
        )
    ]


def _warn_of_both_offices(chosen: Sequence[MotionToOpen], t: Translator) -> list[Markup]:
    """Warn that two elections opened together may give one unit both offices."""
    heads, deputies = (
        {unit_id for draft in chosen if draft.kind is kind for unit_id in draft.units}
        for kind in (MotionKind.HEAD, MotionKind.DEPUTY)
    )
    if not heads & deputies:
        return []
    return [
        t(
            "⚠️ Units stand for head and for deputy: the deputy is best elected once the head has "
            "been."
        )
    ]


def _warn_of_expired_rules(
    chosen: Sequence[MotionToOpen], now: datetime, t: Translator
) -> list[Markup]:
    today = local_date(now)
    warnings = []
    for draft in chosen:
        preset = PRESETS.get(draft.terms.preset)
        if preset is not None and not preset.holds(today):
            warnings.append(
                t(
                    "⚠️ Motion %(place)s: the rule behind its majority (%(source)s) is not in force "
                    "today. Please confirm the majority.",
                    place=format_vote_number(draft),
                    source=preset.source,
                )
            )
    return warnings


# -- the plan --------------------------------------------------------------------------------------


MINUTES = (15, 30, 60)
"""How long a vote at a meeting may be open, from its opening."""
MOTIONS_SHOWN = 10
"""Motions that are read back one by one; the others are only counted."""
TITLE = 90


@dataclass(frozen=True, slots=True)
class Plan:
    """What the head has chosen so far; the card keeps it until the votes are opened."""

    session_id: int
    versions: Mapping[int, int]
    """The chosen motions, and the versions of them that are on screen."""
    minutes: int = 0
    """How long the votes stay open; 0 if `until` gives the closing time."""
    until: datetime | None = None
    usual: bool = False
    """Nobody has chosen a time, so the default applies, which depends on the roll call."""

    def kept(self) -> Mapping[str, Any]:
        """Return the plan in the form that the card stores."""
        return {
            "opening": self.session_id,
            "versions": {str(motion_id): version for motion_id, version in self.versions.items()},
            "minutes": self.minutes,
            "until": self.until.isoformat() if self.until else "",
            "usual": self.usual,
        }

    @property
    def stamp(self) -> str:
        """A checksum of the plan on screen, so that a button opens this plan and no other."""
        content = repr((sorted(self.versions.items()), self.minutes, self.until))
        return f"{crc32(content.encode()):08x}"

    def list_chosen(self, state: Opening) -> list[MotionToOpen]:
        """List the drafts that this plan opens."""
        return [draft for draft in state.drafts if draft.motion_id in self.versions]

    def closes_at(self, now: datetime) -> datetime:
        """Return the closing time if opened now; a duration ends on a full minute, as shown."""
        if self.until is not None:
            return self.until
        return round_up_to_minute(now + timedelta(minutes=self.minutes))


def round_up_to_minute(moment: datetime) -> datetime:
    """Round a moment up to a full minute."""
    truncated = moment.replace(second=0, microsecond=0)
    return truncated if truncated == moment else truncated + timedelta(minutes=1)


def get_vote_opening_plan(kept: Mapping[str, Any], session_id: int) -> Plan | None:
    """Return the plan that a card keeps for this session, if it keeps one."""
    if kept.get("opening") != session_id or "versions" not in kept:
        return None
    versions = {int(motion_id): version for motion_id, version in kept["versions"].items()}
    until = datetime.fromisoformat(kept["until"]) if kept["until"] else None
    return Plan(session_id, versions, kept["minutes"], until, kept["usual"])


# -- the preview ----------------------------------------------------------------------------------


def render_preview(
    state: Opening, plan: Plan, offers: Sequence[tuple[str, datetime]], now: datetime, t: Translator
) -> Screen:
    """Show what would be opened; if units cannot vote on it, say so first and offer remedies."""
    chosen, session_id = plan.list_chosen(state), state.session_id
    short = (
        []
        if needs_roll_call(state, chosen)
        else [draft for draft in chosen if state.is_short(draft)]
    )
    layout = _lay_out_plan(state, plan, now, t, is_short=bool(short))
    if short:
        layout, rows = _add_warning(layout, state, short, t), _list_remedies(state, plan, short, t)
    else:
        rows = (
            *_offer_closing_times(state, plan, offers, t),
            *_offer_opening(state, plan, chosen, t),
        )
    return compose(
        layout,
        (*rows, _list_detail_links(state, t), list_agenda_and_home_links(session_id, t)),
        route=pack("voting.open", session_id),
        # A warning follows the cluster, so that it lifts as soon as the missing units have joined.
        topic=f"cluster:{state.cluster_id}" if short else f"session:{session_id}",
        asks=pack("voting.typed", session_id),
        expects="" if short else "moment",
        kept=plan.kept(),
    )


def _lay_out_plan(
    state: Opening, plan: Plan, now: datetime, t: Translator, *, is_short: bool
) -> Layout:
    chosen, entitled = plan.list_chosen(state), len(state.units)
    listed, hidden = chosen[:MOTIONS_SHOWN], len(chosen) - MOTIONS_SHOWN
    entries = [
        Entry(
            Markup("{}. {}").format(
                format_vote_number(draft), format_title(draft.title, draft.round, t, TITLE)
            ),
            note=name_form_in_sentence(draft.form, t),
        )
        for draft in listed
    ]
    if hidden > 0:
        entries.append(
            Entry(t.n("… and %(count)s more motion", "… and %(count)s more motions", hidden))
        )
    rules = join_lines(
        *(
            Markup("{}. {}").format(
                format_vote_number(draft),
                describe_required_majority(draft.method, draft.terms, entitled, t),
            )
            for draft in listed
        ),
        *_describe_quorums(state, chosen, t),
        not (is_short or _is_all_paper(chosen)) and _count_voters(state, t),
    )
    return Layout(
        t("To be opened: %(count)s/%(all)s motions", count=len(chosen), all=len(state.drafts))
        if state.drafts
        else t("Nothing waits to be opened in this session."),
        context=state.title,
        body=list_voter_lines(state.voter_notes, t),
        entries=(*_list_warning_rows(state, chosen, now, t), *entries),
        details=Details(t("Voting rules"), rules),
        question="" if _is_all_paper(chosen) else _describe_closing(plan, now, t),
        footnote=t("A closing time can be typed, too: 17:00, or 17:00 28/11."),
    )


def _add_warning(
    layout: Layout, state: Opening, short: Sequence[MotionToOpen], t: Translator
) -> Layout:
    """Put the shortage of voters on top, and the motions below the remedies."""
    worst = max(short, key=state.count_missing_voters)
    able, missing = state.count_able(worst), state.count_missing_voters(worst)
    if missing:
        title = t("Opened now, there will be too few votes: %(count)s needed", count=able + missing)
    else:
        title = t("Some units in the room cannot vote")
    listed = join_lines(*(entry.to_text() for entry in layout.entries if not entry.warns))
    return Layout(
        title,
        status=Status(t("Not opened yet"), "bad"),
        figure=Figure(str(able), t("/%(all)s units can vote", all=len(state.units))),
        body=layout.body,
        entries=tuple(entry for entry in layout.entries if entry.warns),
        footnote=join_lines(layout.title, listed, layout.question),
        details=layout.details,
    )


def _list_remedies(
    state: Opening, plan: Plan, short: Sequence[MotionToOpen], t: Translator
) -> Rows:
    session_id = state.session_id
    handovers = [x for absent in state.absent_voters for x in list_handover_buttons(absent, t)]
    remedies = handovers[:1]
    if any(map(state.needs_paper, short)):
        remedies.append(button(t("Change to paper and open"), "voting.paper", session_id, 1))
    if all(map(state.needs_hands, short)):
        remedies.append(
            button(t("Change to hands and open"), "voting.hands", session_id, plan.stamp)
        )
    # One remedy for attendance at a time keeps the menu short.
    if state.meeting_id and state.present < len(state.units) and not handovers:
        remedies.append(button(t("📝 Roll call"), "rollcall.show", state.meeting_id))
    if any(unit.must_join for unit in state.units):
        remedies.append(button(t("Invite the rest by QR code"), "voting.missing", session_id))
    args = (session_id, state.openings, plan.stamp, 1)
    anyway = button(t("Open anyway"), "voting.opened", *args, role="link")
    return split_into_rows(
        [*(replace(remedy, style="primary") for remedy in remedies[:1]), *remedies[1:], anyway], 1
    )


def _describe_closing(plan: Plan, now: datetime, t: Translator) -> Markup:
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


def _describe_quorums(
    state: Opening, chosen: Sequence[MotionToOpen], t: Translator
) -> list[Markup]:
    """Describe the quorums, once for all motions that have the same."""
    entitled = len(state.units)
    sentences: dict[str, Markup] = {}
    for draft in chosen:
        on_presence = draft.terms.quorum_on is QuorumOn.PRESENCE
        line = (
            describe_presence(draft.terms, state.present, entitled, t)
            if on_presence
            else describe_required_turnout(draft.terms, entitled, t)
        )
        sentences.setdefault(str(line), line)
    return list(sentences.values())


def _count_voters(state: Opening, t: Translator) -> Markup:
    return t(
        "%(voting)s/%(all)s units have somebody who votes",
        voting=state.voters,
        all=len(state.units),
    )


# -- its buttons ----------------------------------------------------------------------------------


def _offer_opening(
    state: Opening, plan: Plan, chosen: Sequence[MotionToOpen], t: Translator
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
    args = (state.session_id, state.openings, plan.stamp)
    return ((button(label, "voting.opened", *args, style="primary"),),)


def _offer_closing_times(
    state: Opening, plan: Plan, offers: Sequence[tuple[str, datetime]], t: Translator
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
    # The rows about absent voters stand in for the link, which keeps the menu short.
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


# -- choosing motions, listing voters --------------------------------------------------------------


PER_PAGE = 8
VOTERS_PER_PAGE = 15
LABEL = 28
LONGEST_TITLE = 120


def ask_motions(state: Opening, plan: Plan, page: int, t: Translator) -> Screen:
    """Ask which motions are opened together; a press marks or unmarks one."""
    session_id = state.session_id
    current_page = select_page(state.drafts, page, PER_PAGE, "voting.choose", session_id)
    layout = Layout(
        t("Which motions are opened now?"),
        context=t(
            "Chosen: %(count)s/%(all)s motions", count=len(plan.versions), all=len(state.drafts)
        ),
        entries=tuple(
            _describe_draft(state, plan, draft, current_page.number, t)
            for draft in current_page.rows
        ),
        footnote=t(
            "The others stay in preparation and can be opened later, one by one or together."
        ),
    )
    rows = (
        *current_page.turning,
        *as_links(
            button(t("All motions"), "voting.all", session_id, 1, current_page.number),
            button(t("No motion"), "voting.all", session_id, 0, current_page.number),
        ),
        (button(t("➡️ Continue"), "voting.open", session_id, style="primary"),),
        list_agenda_and_home_links(session_id, t),
    )
    topic = f"session:{session_id}"
    return compose(layout, rows, route=current_page.route, topic=topic, kept=plan.kept())


def _describe_draft(
    state: Opening, plan: Plan, draft: MotionToOpen, page: int, t: Translator
) -> Entry:
    is_chosen = draft.motion_id in plan.versions
    return Entry(
        format_numbered_title(draft, draft.title, draft.round, t, LONGEST_TITLE),
        status=Status(t("incomplete"), "bad") if draft.missing else None,
        to=pack("voting.pick", state.session_id, draft.motion_id, int(not is_chosen), page),
        short=f"{format_vote_number(draft)}. {to_plain_text(draft.title, LABEL)}",
        selected=is_chosen,
    )


def _make_voter_row(unit: RollUnit, session_id: int, t: Translator, *, can_change: bool) -> Entry:
    row = Entry(unit.short_name, note=unit.person_name)
    if unit.person_id is None:
        row = replace(row, status=Status(t("nobody yet"), "bad"))
    elif unit.substitute:
        row = replace(row, note=t("%(name)s (substitute)", name=unit.person_name))
    if not can_change:
        return row
    action, to = t("Hand over the vote"), pack("agenda.voter", session_id, unit.unit_id)
    return replace(row, to=to, action=action, short=Markup("{}: {}").format(action, row.label))


def render_voters(
    state: Opening, plan: Plan, page: int, t: Translator, changeable: Collection[int] = ()
) -> Screen:
    """List who would vote for each unit now. The `changeable` units have somebody else who can."""
    current_page = select_page(
        state.units, page, VOTERS_PER_PAGE, "voting.voters", state.session_id
    )
    layout = Layout(
        t("Who votes for each unit"),
        entries=tuple(
            _make_voter_row(unit, state.session_id, t, can_change=unit.unit_id in changeable)
            for unit in current_page.rows
        ),
        footnote=t("The list is fixed when voting is opened. Units without anybody stay on it."),
    )
    exits = list_ways_back(button(t("◀️ Back"), "voting.open", state.session_id), t)
    return compose(
        layout, (*current_page.turning, exits), route=current_page.route, kept=plan.kept()
    )
