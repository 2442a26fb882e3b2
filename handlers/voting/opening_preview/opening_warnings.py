"""What the head should know before votes are opened."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    to_plain_text,
)
from handlers.voting.opening_preview.absent_voters_view import (
    list_absent_voter_rows,
    make_absent_units_row,
)
from handlers.voting.wording.motion_words import (
    format_vote_number,
)
from models.shared.dates import get_local_date
from models.voting.queries.preparing.electorate import Electorate, PlannedBallot
from models.voting.queries.preparing.opening import MotionToOpen, Opening
from models.voting.rules.motion import FEW, PRESETS, Absent, MotionKind, QuorumOn, VotingForm
from models.voting.rules.tally import is_quorum_met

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
    return on_presence and not is_quorum_met(terms.quorum, len(state.units), state.present)


def list_voter_warnings(
    electorate: Electorate, ballots: Sequence[PlannedBallot], t: Translator
) -> list[Entry]:
    """List who is missing from these ballots, and what follows. Every way to open shows this."""
    return [
        *list_absent_voter_rows(electorate.absent_voters, t),
        *_warn_of_absent_units(electorate, t),
        *map(_make_row, _warn_of_missing_voters(electorate, ballots, t)),
        *_ask_for_proxies(electorate, t),
        *map(_make_row, _warn_of_few_units(electorate, ballots, t)),
    ]


def list_warning_rows(
    state: Opening, chosen: Sequence[MotionToOpen], now: datetime, t: Translator
) -> list[Entry]:
    """Add what is amiss in stored drafts to the voters' warnings; none is a refusal by itself."""
    agenda = pack("agenda.show", state.session_id, 0)
    faults = (*_warn_of_incomplete(state, t), *_warn_of_expired_rules(chosen, now, t))
    remarks = (
        *_warn_of_paper(chosen, t),
        *_warn_of_roll_call(state, chosen, t),
        *_warn_of_both_offices(chosen, t),
    )
    return [
        *list_voter_warnings(state, chosen, t),
        *(
            replace(_make_row(fault), to=agenda, action=t("Correct"), short=t("Correct the motion"))
            for fault in faults
        ),
        *map(_make_row, remarks),
    ]


def _make_row(warning: Markup) -> Entry:
    return Entry(warning.removeprefix("⚠️ "), warns=True)


def _warn_of_absent_units(electorate: Electorate, t: Translator) -> list[Entry]:
    names = [unit.short_name for unit in electorate.units if not unit.present]
    if not (names and electorate.at_meeting and electorate.meeting_id):
        return []
    return [make_absent_units_row(electorate.meeting_id, names, t)]


def _warn_of_incomplete(state: Opening, t: Translator) -> list[Markup]:
    return [
        t(
            "⚠️ Motion %(place)s (%(title)s) is not complete: %(why)s",
            place=format_vote_number(draft),
            title=to_plain_text(draft.title, SHORT_TITLE),
            why=draft.missing.describe(t),
        )
        for draft in state.drafts
        if draft.missing is not None
    ]


def _warn_of_paper(chosen: Sequence[MotionToOpen], t: Translator) -> list[Markup]:
    warning = t(
        "⚠️ Some units only have Zalo, so this secret ballot will be on paper. The tellers enter "
        "their counts afterwards, which they can do in Zalo."
    )
    return [warning] if any(draft.is_moved_to_paper for draft in chosen) else []


def _warn_of_roll_call(
    state: Opening, chosen: Sequence[MotionToOpen], t: Translator
) -> Iterator[Markup]:
    places = [format_vote_number(draft) for draft in chosen if _lacks_presence(state, draft)]
    if not places:
        return
    if state.meeting_id is None:
        yield t(
            "⚠️ These motions depend on who is present, but this session is not part of a "
            "meeting: %(places)s. Please change their quorum or their rule for absent units, or "
            "leave them out.",
            places=t.joined(places),
        )
    elif not state.roll_called:
        yield t("⚠️ The roll has not been called. Please open the roll call first.")
    else:
        yield t("⚠️ Too few units are present; please continue the roll call.")


def _warn_of_missing_voters(
    electorate: Electorate, ballots: Sequence[PlannedBallot], t: Translator
) -> list[Markup]:
    missing = [
        unit.short_name
        for unit in electorate.units
        if unit.person_id is None and (unit.present or not electorate.at_meeting)
        if not all(electorate.can_vote(ballot, unit) for ballot in ballots)
    ]
    if not missing:
        return []
    named = missing[:UNITS_SHOWN]
    hidden = len(missing) - UNITS_SHOWN
    overflow = [t.n("%(count)s more unit", "%(count)s more units", hidden)] if hidden > 0 else []
    return [t("⚠️ No voter yet for: %(units)s.", units=t.joined([*named, *overflow]))]


def _ask_for_proxies(electorate: Electorate, t: Translator) -> list[Entry]:
    units = [unit.short_name for unit in electorate.units if unit.needs_proxy][:UNITS_SHOWN]
    if not units:
        return []
    warning = t(
        "⚠️ Each person can cast only one vote. The leader of %(units)s already votes for another "
        "unit, so register a proxy in the session first.",
        units=t.joined(units),
    )
    voters = pack("agenda.voters", electorate.session_id, 0) if electorate.session_id else ""
    return [
        replace(_make_row(warning), to=voters, action=t("Correct"), short=t("Register a proxy"))
    ]


def _warn_of_few_units(
    electorate: Electorate, ballots: Sequence[PlannedBallot], t: Translator
) -> Iterator[Markup]:
    secret = (ballot for ballot in ballots if ballot.form is not VotingForm.OPEN)
    fewest = min(map(electorate.count_able, secret), default=FEW)
    if 0 < fewest < FEW:
        yield t.n(
            "⚠️ With only %(count)s unit it may be possible to infer who chose what.",
            "⚠️ With only %(count)s units it may be possible to infer who chose what.",
            fewest,
        )


def _warn_of_both_offices(chosen: Sequence[MotionToOpen], t: Translator) -> Iterator[Markup]:
    """Warn that two elections opened together may give one unit both offices."""
    heads, deputies = (
        {unit_id for draft in chosen if draft.kind is kind for unit_id in draft.units}
        for kind in (MotionKind.HEAD, MotionKind.DEPUTY)
    )
    if heads & deputies:
        yield t(
            "⚠️ Some units are standing for both head and deputy, so it is best to elect the head "
            "first."
        )


def _warn_of_expired_rules(
    chosen: Sequence[MotionToOpen], now: datetime, t: Translator
) -> Iterator[Markup]:
    for draft in chosen:
        preset = PRESETS.get(draft.terms.preset)
        if preset is not None and not preset.is_in_force(get_local_date(now)):
            yield t(
                "⚠️ Motion %(place)s: the rule behind its majority (%(source)s) is not in force "
                "today. Please confirm the majority.",
                place=format_vote_number(draft),
                source=preset.source,
            )
