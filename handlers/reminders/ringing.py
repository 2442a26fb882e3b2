"""What a bell says: cluster, what, until when, and where to read it. No names, points, choices."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from markupsafe import Markup

from handlers.i18n import N_, Translator
from handlers.record.record_view import describe_checkpoint
from handlers.reminders.duty_view import link_to_duty, thing_name
from handlers.screen import plain
from handlers.turn import Turn
from models.people.access import Actor
from models.reminders.queries import own_duties
from models.shared.duties import Duty, DutyKind
from models.voting.queries.record import find_head_for_letter

RINGS_AT_MOST = 300
"""Characters: what a phone shows of a notification, and what one short message may cost."""

_SHEET = N_("Self-score sheet")
_APPRAISAL = N_("Appraisal of the scores")
_CROSS = N_("Cross-scoring")
_TABLE = N_("Score table")
_YEAR = N_("The year's calendar")
_MEETING = N_("Meeting")
_AGREEMENT = N_("Emulation agreement")
_DRAFT = N_("Comments on drafts")
_NEWS = N_("Announcement")
_MOVEMENT = N_("Emulation movement")
_VOTING = N_("Voting")
_HONOURS = N_("Honours")
_HANDOVER = N_("Handover of the head's office")
_PEOPLE = N_("Representatives of the units")
_TO_DO = N_("Things to do")

ABOUT = {
    "joined": _PEOPLE,
    "seat-taken": _PEOPLE,
    "seat-ended": _PEOPLE,
    "seat-changed": _PEOPLE,
    "seat-given": _PEOPLE,
    "consent-asked": _PEOPLE,
    "consent-answered": _PEOPLE,
    "unit-changed": _PEOPLE,
    "units-changed": _PEOPLE,
    "new-way": N_("Devices"),
    "unreachable": _PEOPLE,
    "missing": _PEOPLE,
    "barred": N_("The cluster's group"),
    "receipt": _SHEET,
    "withdrawn": _SHEET,
    "approval": _SHEET,
    "handed-back": _SHEET,
    "opened": _SHEET,
    "moved": _SHEET,
    "reminder": _SHEET,
    "returned": _SHEET,
    "return-undone": _SHEET,
    "proxy-entered": _SHEET,
    "proxy-replaced": _SHEET,
    "proxy-removed": _SHEET,
    "period-cancelled": _SHEET,
    "period-restored": _SHEET,
    "table-swapped": _SHEET,
    "time-asked": _SHEET,
    "time-granted": _SHEET,
    "time-declined": _SHEET,
    "replied": _APPRAISAL,
    "explained": _APPRAISAL,
    "appointed": _APPRAISAL,
    "appraised": _APPRAISAL,
    "charged": _APPRAISAL,
    "asked": _APPRAISAL,
    "explanation-answered": _APPRAISAL,
    "cross-opened": _CROSS,
    "cross-reminder": _CROSS,
    "cross-moved": _CROSS,
    "cross-closed": _CROSS,
    "cross-ended": _CROSS,
    "criteria-adopted": N_("Criteria table"),
    "criteria-offered": N_("Criteria table"),
    "conference-offered": _YEAR,
    "standing-notice": _NEWS,
    "stage": _TABLE,
    "reopening": _TABLE,
    "reopening-declined": _TABLE,
    "objected": _TABLE,
    "objection-answered": _TABLE,
    "points-agreed": _TABLE,
    "table-changed": _TABLE,
    "plan-made": _YEAR,
    "plan-moved": _YEAR,
    "schedule": _YEAR,
    "timer-set": _YEAR,
    "invitation": _MEETING,
    "invitation-soon": _MEETING,
    "invitation-reminder": _MEETING,
    "meeting-changed": _MEETING,
    "meeting-changed-soon": _MEETING,
    "meeting-papers": _MEETING,
    "meeting-cancelled": _MEETING,
    "meeting-cancelled-soon": _MEETING,
    "meeting-observed": _MEETING,
    "meeting-observed-soon": _MEETING,
    "delegate-named": _MEETING,
    "delegate-released": _MEETING,
    "roll-open": _MEETING,
    "announcement": _NEWS,
    "announcement-again": _NEWS,
    "agreement": _AGREEMENT,
    "agreement-signed": _AGREEMENT,
    "registration": N_("Registration for the year"),
    "practice": N_("Good practices"),
    "consultation": _DRAFT,
    "consultation-ended": _DRAFT,
    "movement": _MOVEMENT,
    "movement-ended": _MOVEMENT,
    "movement-proposed": _MOVEMENT,
    "goals": N_("Emulation targets"),
    "voter-registered": _VOTING,
    "voter-named": _VOTING,
    "voter-released": _VOTING,
    "ballot-remind": _VOTING,
    "ballot-open": _VOTING,
    "hand-entered": _VOTING,
    "tellers-called": _VOTING,
    "ballot-results": _VOTING,
    "lot-drawn": _VOTING,
    "lot-confirm": _VOTING,
    "honour": _HONOURS,
    "elected": _HANDOVER,
    "handover-given": _HANDOVER,
    "handover-done": _HANDOVER,
    "remind": _TO_DO,
    "pass-on": _TO_DO,
    "week": _TO_DO,
}
"""What a letter of each kind is about, in words that name nobody."""
URGENT = {
    "seat-taken": N_("Somebody else has taken your place as the unit's representative"),
    "seat-ended": N_("Your place as the unit's representative ends"),
    "consent-asked": N_("A change of representatives waits for confirmation"),
    "seat-changed": N_("Your unit's representatives have changed"),
}
"""Letters that are named outright, before any deadline; the gravest first."""
ASKED = {
    _SHEET: (DutyKind.SHEET,),
    _APPRAISAL: (DutyKind.APPRAISAL, DutyKind.ANSWER),
    _CROSS: (DutyKind.CROSS,),
    _MEETING: (DutyKind.INVITATION, DutyKind.MEETING),
    _MOVEMENT: (DutyKind.MOVEMENT,),
    _VOTING: (DutyKind.BALLOT,),
    _TO_DO: tuple(DutyKind),
}
"""What may be owed about it: the nearest of these is named with its deadline."""
TITLED = {
    DutyKind.INVITATION: _MEETING,
    DutyKind.MEETING: _MEETING,
    DutyKind.MOVEMENT: _MOVEMENT,
    DutyKind.BALLOT: _VOTING,
}
"""Duties whose own names were typed by people, who may have put anybody's name into them."""


def ring(turn: Turn, letters: Sequence[tuple[str, Mapping[str, Any]]]) -> tuple[str, str]:
    """Subject and text for letters (kind and parameters) that have come to the reader's page."""
    t, me = turn.t, turn.person
    about = list(dict.fromkeys(ABOUT[kind] for kind, _ in letters))
    kinds = {kind for each in about for kind in ASKED.get(each, ())}
    owed = own_duties(turn.session, turn.me, turn.now) if kinds else ()
    duty = next((each for each in owed if each.kind in kinds), None)
    urgent = next((words for kind, words in URGENT.items() if kind in dict(letters)), None)
    if urgent:
        what, duty = t(urgent), None
    elif duty is not None:
        what = _owed(duty, turn.now, t)
    else:
        what = t("%(what)s: something new", what=t(about[0])) if about else _new(t)
    cluster = _cluster(me, duty, [params for _, params in letters]) if me else ""
    heads = (find_head_for_letter(turn.session, *letter) for letter in reversed(letters))
    checkpoint = describe_checkpoint(next(filter(None, heads), None), t)
    link = link_to_duty(duty, turn.page) if duty else turn.page
    return _fitted(cluster, what, checkpoint, link, t)


def _new(t: Translator) -> Markup:
    return t("A new message")


def _owed(duty: Duty, now: datetime, t: Translator) -> Markup:
    """What, and until when: by the date alone, as nobody knows when it is read."""
    titled, when = TITLED.get(duty.kind), t.moment(duty.due_at)
    at = t("at %(when)s", when=when) if duty.kind is DutyKind.MEETING else None
    what = t(titled) if titled else thing_name(duty, t)
    if now > duty.due_at:
        at = t("overdue since %(when)s", when=when)
    return Markup("{}, {}").format(what, at or t("until %(when)s", when=when))


def _cluster(me: Actor, duty: Duty | None, params: Sequence[Mapping[str, Any]]) -> str:
    """Which cluster it is about; nothing, where the reader has several and nobody can tell."""
    names = {seat.cluster_id: seat.cluster_name for seat in me.everywhere}
    if duty is not None:
        return names.get(duty.cluster_id, "")
    told = {each["cluster"] for each in params if each.get("cluster") in names}
    found = told or set(names)
    return names[found.pop()] if len(found) == 1 else ""


def _fitted(
    cluster: str, what: Markup, checkpoint: str, page: str, t: Translator
) -> tuple[str, str]:
    """The cluster's name gives way, never the deadline, the checkpoint or the address."""
    opens = t("Open: %(page)s", page=page) if page else Markup()
    said = plain(what, RINGS_AT_MOST)
    where = ". ".join(filter(None, (checkpoint, plain(opens, RINGS_AT_MOST))))
    room = RINGS_AT_MOST - len(said) - len(where) - len(": . ")
    name = plain(cluster, max(room, 1)) if cluster and room > 1 else ""
    subject = f"{name}: {said}" if name else said
    return subject, f"{subject}. {where}".strip()
