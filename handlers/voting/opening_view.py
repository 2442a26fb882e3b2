"""Before a vote is opened: which motions, until when, who votes, what is missing."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any
from zlib import crc32

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Details, Entry, Figure, Layout, Status
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    blocks,
    button,
    compose,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.voting.voters_view import list_voter_lines
from handlers.voting.words import (
    cast_line,
    describe_span,
    draw_choice,
    form_words,
    list_exits,
    need_words,
    presence_line,
    titled,
    vote_number,
)
from handlers.words import bold, home_button, small
from models.shared.days import local_date
from models.voting.queries.opening import MotionToOpen, Opening
from models.voting.rules.motion import FEW, PRESETS, Absent, Form, MotionKind, QuorumOn
from models.voting.rules.tally import quorum_met

# -- voting opening -------------------------------------------------------------------------------
# What the head should know before opening a vote: what is missing, what may go wrong.


SHORT = 40
NAMED = 8


def needs_roll(state: Opening, chosen: Iterable[MotionToOpen]) -> bool:
    """Whether units have to be noted as present before these motions can be opened."""
    return any(_lacks_presence(state, each) for each in chosen)


def _lacks_presence(state: Opening, draft: MotionToOpen) -> bool:
    terms = draft.terms
    if terms.quorum_on is QuorumOn.CAST and terms.absent is Absent.CAST:
        return False
    if not state.roll_called:
        return True
    on_presence = terms.quorum_on is QuorumOn.PRESENCE
    return on_presence and not quorum_met(terms.quorum, len(state.units), state.present)


def warnings_of(
    state: Opening, chosen: Sequence[MotionToOpen], now: datetime, t: Translator
) -> list[Markup]:
    """A sentence for each thing that the head should know; none is a reason to refuse by itself."""
    return [
        *_incomplete(state, t),
        *_no_roll(state, chosen, t),
        *_no_voter(state, chosen, t),
        *_ask_for_proxies(state, t),
        *_few(state, chosen, t),
        *_both_offices(chosen, t),
        *_out_of_force(chosen, now, t),
    ]


def _is_all_paper(chosen: Sequence[MotionToOpen]) -> bool:
    return {each.form for each in chosen} == {Form.PAPER}


def _incomplete(state: Opening, t: Translator) -> list[Markup]:
    return [
        t(
            "⚠️ Motion %(place)s (%(title)s) is not complete: %(why)s",
            place=vote_number(each),
            title=to_plain_text(each.title, SHORT),
            why=each.missing.said(t),
        )
        for each in state.drafts
        if each.missing is not None
    ]


def _no_roll(state: Opening, chosen: Sequence[MotionToOpen], t: Translator) -> list[Markup]:
    if not needs_roll(state, chosen):
        return []
    if state.meeting_id is None:
        return [
            t(
                "⚠️ These motions count the units present, but the session belongs to no meeting: "
                "%(places)s. Please change their quorum or their rule for absent units, or leave "
                "them out.",
                places=t.joined(
                    [vote_number(each) for each in chosen if _lacks_presence(state, each)]
                ),
            )
        ]
    if not state.roll_called:
        return [t("⚠️ Roll has not been called; please open the roll call first.")]
    return [t("⚠️ Too few units are present; please continue the roll call.")]


def _no_voter(state: Opening, chosen: Sequence[MotionToOpen], t: Translator) -> list[Markup]:
    missing = [
        unit.short_name
        for unit in state.units
        if unit.person_id is None and not all(state.can_vote(each, unit) for each in chosen)
    ]
    if not missing:
        return []
    named, more = missing[:NAMED], len(missing) - NAMED
    rest = [t.n("%(count)s more unit", "%(count)s more units", more)] if more > 0 else []
    return [t("⚠️ Nobody votes yet for: %(units)s.", units=t.joined([*named, *rest]))]


def _ask_for_proxies(state: Opening, t: Translator) -> list[Markup]:
    units = [unit.short_name for unit in state.units if unit.needs_proxy][:NAMED]
    warning = t(
        "⚠️ One person casts one vote. The leader of %(units)s votes for another unit: register a "
        "proxy in the session first.",
        units=t.joined(units),
    )
    return [warning] if units else []


def _few(state: Opening, chosen: Sequence[MotionToOpen], t: Translator) -> list[Markup]:
    secret = any(each.form is not Form.OPEN for each in chosen)
    if not secret or len(state.units) >= FEW:
        return []
    return [
        t.n(
            "⚠️ With only %(count)s unit it may be possible to infer who chose what.",
            "⚠️ With only %(count)s units it may be possible to infer who chose what.",
            len(state.units),
        )
    ]


def _both_offices(chosen: Sequence[MotionToOpen], t: Translator) -> list[Markup]:
    """Opened together, both elections may choose the same unit, which cannot hold both offices."""
    heads, deputies = (
        {unit_id for each in chosen if each.kind is kind for unit_id in each.units}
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


def _out_of_force(chosen: Sequence[MotionToOpen], now: datetime, t: Translator) -> list[Markup]:
    today = local_date(now)
    said = []
    for each in chosen:
        preset = PRESETS.get(each.terms.preset)
        if preset is not None and not preset.holds(today):
            said.append(
                t(
                    "⚠️ Motion %(place)s: the rule behind its majority (%(source)s) is not in force "
                    "today. Please confirm the majority.",
                    place=vote_number(each),
                    source=preset.source,
                )
            )
    return said


# -- voting ---------------------------------------------------------------------------------------
# Before a vote is opened: which motions, until when, who votes, what is needed.


MINUTES = (15, 30, 60)
"""How long a vote at a meeting may be open, from its opening."""
LISTED = 10
"""Motions that are read back one by one; a long agenda goes on in the list."""
TITLE = 90


@dataclass(frozen=True, slots=True)
class Plan:
    """What the head has chosen so far; it rests in the card until it is opened."""

    session_id: int
    versions: Mapping[int, int]
    """The chosen motions, and the versions of them that are on screen."""
    minutes: int = 0
    """How long, from the opening; 0 where there is a moment instead."""
    until: datetime | None = None
    usual: bool = False
    """The time is the usual one, which nobody has chosen: it follows the roll call."""

    def kept(self) -> Mapping[str, Any]:
        """As the card keeps it."""
        return {
            "opening": self.session_id,
            "versions": {str(each): version for each, version in self.versions.items()},
            "minutes": self.minutes,
            "until": self.until.isoformat() if self.until else "",
            "usual": self.usual,
        }

    @property
    def stamp(self) -> str:
        """Short for all that is on screen: a button opens this and nothing else."""
        said = repr((sorted(self.versions.items()), self.minutes, self.until))
        return f"{crc32(said.encode()):08x}"

    def list_chosen(self, state: Opening) -> list[MotionToOpen]:
        """List the drafts that this plan opens."""
        return [each for each in state.drafts if each.motion_id in self.versions]

    def closes_at(self, now: datetime) -> datetime:
        """When it would close if it were opened now: a whole minute, as it is shown."""
        if self.until is not None:
            return self.until
        return next_minute(now + timedelta(minutes=self.minutes))


def next_minute(moment: datetime) -> datetime:
    """The moment itself if it is a whole minute, or else the next one."""
    whole = moment.replace(second=0, microsecond=0)
    return whole if whole == moment else whole + timedelta(minutes=1)


def read_plan(kept: Mapping[str, Any], session_id: int) -> Plan | None:
    """The plan that a card keeps; none if it keeps another session's, or something else."""
    if kept.get("opening") != session_id or "versions" not in kept:
        return None
    versions = {int(each): version for each, version in kept["versions"].items()}
    until = datetime.fromisoformat(kept["until"]) if kept["until"] else None
    return Plan(session_id, versions, kept["minutes"], until, kept["usual"])


# -- the preview ----------------------------------------------------------------------------------


def preview(
    state: Opening, plan: Plan, offers: Sequence[tuple[str, datetime]], now: datetime, t: Translator
) -> Screen:
    """Show what would be opened; if units cannot vote on it, say so first and offer ways out."""
    chosen, session_id = plan.list_chosen(state), state.session_id
    short = [] if needs_roll(state, chosen) else [each for each in chosen if state.is_short(each)]
    layout = _lay_out(state, plan, now, t)
    if short:
        layout, rows = _add_warning(layout, state, short, t), _list_remedies(state, plan, short, t)
    else:
        rows = (*_times(state, plan, offers, t), *_opening(state, plan, chosen, t))
    return compose(
        layout,
        (*rows, _details(state, t), list_exits(session_id, t)),
        route=pack("voting.open", session_id),
        # A warning follows the cluster, so that it lifts as soon as the missing units have joined.
        topic=f"cluster:{state.cluster_id}" if short else f"session:{session_id}",
        asks=pack("voting.typed", session_id),
        expects="" if short else "moment",
        kept=plan.kept(),
    )


def _lay_out(state: Opening, plan: Plan, now: datetime, t: Translator) -> Layout:
    chosen, entitled = plan.list_chosen(state), len(state.units)
    listed, more = chosen[:LISTED], len(chosen) - LISTED
    entries = [
        Entry(
            Markup("{}. {}").format(vote_number(each), titled(each.title, each.round, t, TITLE)),
            note=form_words(each.form, t),
        )
        for each in listed
    ]
    if more > 0:
        entries.append(
            Entry(t.n("… and %(count)s more motion", "… and %(count)s more motions", more))
        )
    rules = lines(
        *(
            Markup("{}. {}").format(vote_number(x), need_words(x.method, x.terms, entitled, t))
            for x in listed
        ),
        *_quorum(state, chosen, t),
        not _is_all_paper(chosen) and _voters(state, t),
    )
    return Layout(
        t("To be opened: %(count)s/%(all)s motions", count=len(chosen), all=len(state.drafts))
        if state.drafts
        else t("Nothing waits to be opened in this session."),
        context=state.title,
        body=lines(*warnings_of(state, chosen, now, t), list_voter_lines(state.voter_notes, t)),
        entries=tuple(entries),
        details=Details(t("Voting rules"), rules),
        question="" if _is_all_paper(chosen) else _closing(plan, now, t),
        footnote=t("A closing time can be typed, too: 17:00, or 17:00 28/11."),
    )


def _add_warning(
    layout: Layout, state: Opening, short: Sequence[MotionToOpen], t: Translator
) -> Layout:
    """Put the shortage on top, and the motions below the ways out of it."""
    worst = max(short, key=state.count_missing_voters)
    able, missing = state.count_able(worst), state.count_missing_voters(worst)
    if missing:
        title = t("Opened now, there will be too few votes: %(count)s needed", count=able + missing)
    else:
        title = t("Some units in the room cannot vote")
    listed = lines(*(each.to_text() for each in layout.entries))
    return Layout(
        title,
        status=Status(t("Not opened yet"), "bad"),
        figure=Figure(str(able), t("/%(all)s units can vote", all=len(state.units))),
        body=layout.body,
        footnote=lines(layout.title, listed, layout.question),
        details=layout.details,
    )


def _list_remedies(
    state: Opening, plan: Plan, short: Sequence[MotionToOpen], t: Translator
) -> Rows:
    session_id, ways = state.session_id, []
    if any(map(state.needs_paper, short)):
        ways.append(button(t("Change to paper and open"), "voting.paper", session_id, 1))
    if all(map(state.needs_hands, short)):
        ways.append(button(t("Change to hands and open"), "voting.hands", session_id, plan.stamp))
    if state.meeting_id and state.present < len(state.units):
        ways.append(button(t("📝 Roll call"), "rollcall.show", state.meeting_id))
    if any(unit.must_join for unit in state.units):
        ways.append(button(t("Invite the rest by QR code"), "voting.missing", session_id))
    args = (session_id, state.openings, plan.stamp, 1)
    anyway = button(t("Open anyway"), "voting.opened", *args, role="link")
    return split_into_rows(
        [*(replace(each, style="primary") for each in ways[:1]), *ways[1:], anyway], 1
    )


def _closing(plan: Plan, now: datetime, t: Translator) -> Markup:
    closes_at = t.moment(plan.closes_at(now))
    if plan.until is None:
        return t.n(
            "⏰ Open for <b>%(count)s minute</b> (until about %(when)s)",
            "⏰ Open for <b>%(count)s minutes</b> (until about %(when)s)",
            plan.minutes,
            when=closes_at,
        )
    if plan.until <= now:
        return t("⚠️ %(when)s has passed. Please choose another closing time.", when=closes_at)
    return t("⏰ Open until <b>%(when)s</b>", when=closes_at)


def _quorum(state: Opening, chosen: Sequence[MotionToOpen], t: Translator) -> list[Markup]:
    """What the quorum is measured on, once for all motions that say the same."""
    entitled = len(state.units)
    said: dict[str, Markup] = {}
    for each in chosen:
        on_presence = each.terms.quorum_on is QuorumOn.PRESENCE
        line = (
            presence_line(each.terms, state.present, entitled, t)
            if on_presence
            else cast_line(each.terms, entitled, t)
        )
        said.setdefault(str(line), line)
    return list(said.values())


def _voters(state: Opening, t: Translator) -> Markup:
    return t(
        "%(voting)s/%(all)s units have somebody who votes",
        voting=state.voters,
        all=len(state.units),
    )


# -- its buttons ----------------------------------------------------------------------------------


def _opening(state: Opening, plan: Plan, chosen: Sequence[MotionToOpen], t: Translator) -> Rows:
    """The one next step: open, or first what is missing for it."""
    if needs_roll(state, chosen):
        if state.meeting_id is None:
            return ()
        call = button(t("📝 Roll call"), "rollcall.show", state.meeting_id, style="primary")
        return ((call, button(t("🔄 Check again"), "voting.open", state.session_id)),)
    if not chosen:
        return ()
    label = t.n("🗳 Open voting: %(count)s motion", "🗳 Open voting: %(count)s motions", len(chosen))
    args = (state.session_id, state.openings, plan.stamp)
    return ((button(label, "voting.opened", *args, style="primary"),),)


def _times(
    state: Opening, plan: Plan, offers: Sequence[tuple[str, datetime]], t: Translator
) -> Rows:
    if not state.drafts or _is_all_paper(plan.list_chosen(state)):
        return ()
    route = ("voting.until", state.session_id)
    return (
        tuple(
            draw_choice(describe_span(x, t), *route, x, selected=plan.minutes == x) for x in MINUTES
        ),
        tuple(draw_choice(words, *route, at, selected=plan.until == at) for words, at in offers),
    )


def _details(state: Opening, t: Translator) -> tuple[Button, ...]:
    who = button(t("👥 Who votes"), "voting.voters", state.session_id, 0, role="link")
    choice = button(t("☑️ Choose motions"), "voting.choose", state.session_id, 0, role="link")
    if len(state.drafts) > 1:
        return choice, who
    quick = [each.motion_id for each in state.drafts if each.kind is MotionKind.QUICK]
    return who, *(button(t("🗑 Delete"), "agenda.delete", each, role="link") for each in quick)


# -- voting choosing ------------------------------------------------------------------------------
# Choosing what is opened together, and the list of those who vote.


PER_PAGE = 8
VOTERS_PER_PAGE = 15
LABEL = 28
LONGEST_TITLE = 120


def choose(state: Opening, plan: Plan, page: int, t: Translator) -> Screen:
    """Which motions are opened together: a press marks one or takes its mark away."""
    args = (state.session_id,)
    here = paged(state.drafts, page, PER_PAGE, "voting.choose", *args)
    text = blocks(
        bold(t("Which motions are opened now?")),
        t("Chosen: %(count)s/%(all)s motions", count=len(plan.versions), all=len(state.drafts)),
        lines(*(_listed(each, t) for each in here.rows)),
        small(t("The others stay in preparation and can be opened later, one by one or together.")),
    )
    rows = (
        *((_toggle(state, plan, each, here.number),) for each in here.rows),
        (
            button(t("All motions"), "voting.all", *args, 1, here.number),
            button(t("No motion"), "voting.all", *args, 0, here.number),
        ),
        *here.turning,
        (
            button(t("➡️ Continue"), "voting.open", *args, style="primary"),
            home_button(t),
        ),
    )
    topic = f"session:{state.session_id}"
    return Screen(text, rows, route=here.route, topic=topic, kept=plan.kept())


def _listed(draft: MotionToOpen, t: Translator) -> Markup:
    """The title, of which a label shows the beginning only."""
    return Markup("{}. {}").format(
        vote_number(draft), titled(draft.title, draft.round, t, LONGEST_TITLE)
    )


def _toggle(state: Opening, plan: Plan, draft: MotionToOpen, page: int) -> Button:
    on = draft.motion_id in plan.versions
    mark = "✅" if on else "⚠️" if draft.missing else "⬜"
    label = f"{mark} {vote_number(draft)}. {to_plain_text(draft.title, LABEL)}"
    return button(label, "voting.pick", state.session_id, draft.motion_id, int(not on), page)


def voters(state: Opening, plan: Plan, page: int, t: Translator) -> Screen:
    """Who votes for each unit, as of now."""
    here = paged(state.units, page, VOTERS_PER_PAGE, "voting.voters", state.session_id)
    told = []
    for number, unit in enumerate(here.rows, here.first):
        words = {"number": number, "unit": unit.short_name}
        if unit.person_id is None:
            told.append(t("%(number)s. %(unit)s – <b>nobody yet</b>", **words))
        elif unit.substitute:
            told.append(
                t("%(number)s. %(unit)s – %(who)s (authorised)", who=unit.person_name, **words)
            )
        else:
            told.append(t("%(number)s. %(unit)s – %(who)s", who=unit.person_name, **words))
    text = blocks(
        bold(t("Who votes for each unit")),
        lines(*told),
        small(t("The list is fixed when voting is opened. Units without anybody stay on it.")),
    )
    rows = (
        *here.turning,
        (
            button(t("◀️ Back"), "voting.open", state.session_id),
            home_button(t),
        ),
    )
    return Screen(text, rows, route=here.route, kept=plan.kept())
