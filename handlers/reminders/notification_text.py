"""The text of a notification by mail, Zalo or push.

It says what has happened or is due, by when, and where to answer; never a person's name, a typed
title, points or a choice.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from markupsafe import Markup

from handlers.i18n import N_, Translator
from handlers.record.record_view import describe_checkpoint
from handlers.reminders.duty_view import find_duty_route, format_duty_deadline, name_shared_duty
from handlers.reminders.headlines import CALLS, HEADLINES, TABLE_STEPS
from handlers.route import pack, url_of
from handlers.screen import to_plain_text
from handlers.turn import Turn
from handlers.voting.outcome.headline import sum_up_results
from handlers.year.calendar_view import find_next_step
from handlers.year.calendar_words import name_calendar_step
from models.people.access import Actor
from models.reminders.queries import load_snapshots, own_duties
from models.scoring.tables import PeriodCode
from models.shared.dates import local_date
from models.shared.duties import Duty, DutyKind
from models.voting.queries.record import find_head_for_letter
from models.year.queries.calendar import year_calendar
from models.year.queries.review_deadlines import load_current_schedule
from models.year.rules.steps import YearStep

MAX_ALERT_LENGTH = 300
"""In characters: what a phone shows of a notification, and what a short message may cost."""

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
_REGISTRATION = N_("Registration for the year")
_TO_DO = N_("Things to do")

ABOUT = {
    "joined": _PEOPLE,
    "admin-code-used": _PEOPLE,
    "invitations-asked": _PEOPLE,
    "seat-taken": _PEOPLE,
    "seat-ended": _PEOPLE,
    "seat-changed": _PEOPLE,
    "seat-given": _PEOPLE,
    "consent-asked": _PEOPLE,
    "consent-answered": _PEOPLE,
    "unit-changed": _PEOPLE,
    "unit-respelled": _PEOPLE,
    "units-changed": _PEOPLE,
    "new-way": N_("Devices"),
    "wrong-pins": N_("Devices"),
    "unreachable": _PEOPLE,
    "missing": _PEOPLE,
    "barred": N_("The cluster's group"),
    "code-exposed": N_("The cluster's group"),
    "channel-silent": N_("Connections"),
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
    "inquiry": N_("A question from a unit"),
    "inquiry-reply": N_("The reply to your question"),
    "stage": _TABLE,
    "reopening": _TABLE,
    "reopening-declined": _TABLE,
    "objected": _TABLE,
    "objection-answered": _TABLE,
    "points-agreed": _TABLE,
    "table-changed": _TABLE,
    "table-corrected": _TABLE,
    "restarted": _YEAR,
    "year-to-begin": _YEAR,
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
    "delegate-votes": _MEETING,
    "roll-open": _MEETING,
    "announcement": _NEWS,
    "announcement-again": _NEWS,
    "agreement": _AGREEMENT,
    "agreement-signed": _AGREEMENT,
    "registration": _REGISTRATION,
    "practice": N_("Good practices"),
    "consultation": _DRAFT,
    "consultation-ended": _DRAFT,
    "movement": _MOVEMENT,
    "movement-ended": _MOVEMENT,
    "movement-proposed": _MOVEMENT,
    "goals": N_("Emulation targets"),
    "voter-registered": _VOTING,
    "voter-named": _VOTING,
    "voter-admitted": _VOTING,
    "past-votes": _VOTING,
    "voter-released": _VOTING,
    "ballot-remind": _VOTING,
    "ballot-open": _VOTING,
    "hand-entered": _VOTING,
    "hands-entered": _VOTING,
    "witness-asked": _VOTING,
    "hands-counted": _VOTING,
    "hand-disputed": _VOTING,
    "tellers-called": _VOTING,
    "paper-opened": _VOTING,
    "counts-agreed": _VOTING,
    "ballot-results": _VOTING,
    "ballot-complete": _VOTING,
    "lot-drawn": _VOTING,
    "lot-confirm": _VOTING,
    "honour": _HONOURS,
    "dossier-answered": _HONOURS,
    "dossier-sent": _HONOURS,
    "elected": _HANDOVER,
    "election-replaced": _HANDOVER,
    "head-named": _HANDOVER,
    "head-unnamed": _HANDOVER,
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
    "wrong-pins": N_("Somebody has entered your PIN wrongly several times"),
    "consent-asked": N_("A change of representatives waits for confirmation"),
    "seat-changed": N_("Your unit's representatives have changed"),
    "hands-counted": N_("A vote entered for your unit was counted: please check it"),
    "witness-asked": N_("Please confirm the results of the show of hands"),
    "hands-entered": N_("A vote was entered for your unit: please check it"),
    "hand-disputed": N_("A unit disputes the vote entered for it"),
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
"""The kinds of duty that belong to a subject; the nearest is named with its deadline."""
_CANCELLED = N_("A meeting has been cancelled")
_CHANGED = N_("A meeting has been changed")
_ANNOUNCED = N_("An announcement waits to be read")
EVENTS = {
    "roll-open": N_("Roll call is open: please check in"),
    "tellers-called": N_("Ballots wait for the tellers to count them"),
    "paper-opened": N_("A vote on paper has been opened"),
    "counts-agreed": N_("The tellers' counts agree"),
    "approval": N_("The unit's self-score sheet waits for approval"),
    "time-asked": N_("A unit asks for more time"),
    "meeting-cancelled": _CANCELLED,
    "meeting-cancelled-soon": _CANCELLED,
    "meeting-changed": _CHANGED,
    "meeting-changed-soon": _CHANGED,
    "period-cancelled": N_("The self-scoring period has been cancelled"),
    "head-named": N_("The next head was recorded without an election"),
    "year-to-begin": N_("Please begin the new emulation year"),
    "ballot-results": N_("The results of the vote are out"),
    "ballot-complete": N_("All have voted, and the votes can be counted"),
    "announcement": _ANNOUNCED,
    "announcement-again": _ANNOUNCED,
    "code-exposed": N_("A code was sent to a group and has been cancelled"),
    "channel-silent": N_("Messages to the bot may not be arriving"),
    "pass-on": N_("Some people get no reminders and must be told by hand"),
    "week": N_("The cluster has deadlines this week"),
}
"""Letters that are about no duty with a deadline, and what they mean; the most pressing first."""
_RESULTS = ("ballot-results", "hands-counted")
_LONGEST_MATTER = 185


def is_told_in_full(kind: str) -> bool:
    """Say whether Zalo carries a letter itself to whoever works there, and not its summary.

    A mere call to a duty is summed up, because the summary names the deadline and leads to it.
    """
    return kind not in CALLS or ABOUT[kind] in (_VOTING, _MEETING)


@dataclass(frozen=True, slots=True)
class Alert:
    """What a mail, a Zalo text or a notification says, as plain text."""

    cluster: str
    what: str
    checkpoint: str
    link: str
    also: str = ""
    """The sentence that names what else is due on the same day."""
    route: str = ""
    """The screen that it is about, to which a chat leads even without a link."""

    def to_text(self, t: Translator) -> tuple[str, str]:
        """Return subject and text. Only the cluster's name is cut, and `also` comes on top."""
        link = t("Open: %(page)s", page=self.link) if self.link else Markup()
        ending = [*filter(None, (self.checkpoint, to_plain_text(link, MAX_ALERT_LENGTH)))]
        what = self.what if self.what.endswith((".", "…")) else f"{self.what}."
        room = MAX_ALERT_LENGTH - len("\n".join(["", what, *ending]))
        name = to_plain_text(self.cluster, room) if self.cluster and room > 1 else ""
        subject = f"{self.what} ({name})" if name else self.what
        return subject, "\n".join(filter(None, (name, what, self.also, *ending)))


def format_alert(turn: Turn, letters: Sequence[tuple[str, Mapping[str, Any]]]) -> tuple[str, str]:
    """Return the subject and text that announce these letters (each a kind and parameters)."""
    return make_alert(turn, letters).to_text(turn.t)


def make_alert(
    turn: Turn, letters: Sequence[tuple[str, Mapping[str, Any]]], told: Collection[str] = ()
) -> Alert:
    """Sum up letters by the one thing that matters most; `told` are the keys of their duties."""
    # A letter that only edited a message gives its checkpoint, but must not hide a new one.
    news = [letter for letter in letters if "alerted_at" not in letter[1]] or letters
    what, duty, route = _choose_subject(turn, [kind for kind, _ in news], told)
    if duty is None:
        what = _add_particulars(turn, what, news)
    cluster = (
        _name_cluster(turn.person, duty, [params for _, params in letters]) if turn.person else ""
    )
    heads = (find_head_for_letter(turn.session, *letter) for letter in reversed(letters))
    checkpoint = describe_checkpoint(next(filter(None, heads), None), turn.t)
    also = _name_others_due(turn, duty) if duty else ""
    link = turn.page.rstrip("/") + url_of(route) if turn.page and route else turn.page
    return Alert(cluster, to_plain_text(what, _LONGEST_MATTER), checkpoint, link, also, route)


def _add_particulars(
    turn: Turn, what: Markup, letters: Sequence[tuple[str, Mapping[str, Any]]]
) -> Markup:
    """Add what the last letter of the named kind holds: its step, deadline or outcome."""
    t = turn.t
    sentences = {**HEADLINES, **EVENTS, **URGENT}
    for kind, params in reversed(letters):
        if kind not in sentences or what != t(sentences[kind]):
            continue
        if kind in _RESULTS and "agenda" in params and (outcome := sum_up_results(turn, params)):
            return Markup("{}. {}").format(what, outcome)
        if kind == "stage" and params.get("step") in TABLE_STEPS:
            what = t(TABLE_STEPS[params["step"]])
        if kind in ("roll-open", "stage", "timer-set") and "until" in params:
            when = t.moment(datetime.fromisoformat(params["until"]))
            return Markup("{}, {}").format(what, t("until %(when)s", when=when))
        if date := _name_date(turn, kind, params):
            return Markup("{}: {}").format(what, date)
        break
    return what


def _name_date(turn: Turn, kind: str, params: Mapping[str, Any]) -> str:
    """Name the first date that a letter about the calendar sets; empty for other letters."""
    t = turn.t
    if kind == "conference-offered" and "at" in params:
        return t.moment(datetime.fromisoformat(params["at"]))
    if kind == "plan-moved" and "steps" in params:
        dates = [
            (datetime.fromisoformat(at), name_calendar_step(code, t))
            for code, at in params["steps"]
        ]
    elif kind == "plan-made" and "year" in params:
        calendar = year_calendar(turn.session, params["cluster"], params["year"], turn.now)
        state = find_next_step(calendar, None, turn.now)
        dates = [(state.at, name_calendar_step(state.step, t))] if state else []
    elif kind == "schedule" and "code" in params:
        code = PeriodCode(params["code"])
        schedule = load_current_schedule(turn.session, params["cluster"], params["year"], code)
        dates = [(at, milestone.said(t)) for milestone, at in schedule.deadlines.items()]
    else:
        dates = []
    if not dates:
        return ""
    at, name = min(dates, key=lambda date: date[0])
    return Markup("{}, {}").format(name, t.moment(at))


def _name_others_due(turn: Turn, named: Duty) -> str:
    """Name the reader's other duties that fall due on the same day as the one named."""
    if named.is_expected:
        return ""
    names = dict.fromkeys(
        _name_without_titles(duty, turn.t)
        for duty in own_duties(turn.session, turn.me, turn.now)
        if duty.key != named.key
        and duty.kind is not DutyKind.MEETING
        and local_date(duty.due_at) == local_date(named.due_at)
    )
    if not names:
        return ""
    return turn.t("Due on the same day: %(tasks)s.", tasks=Markup("; ").join(names)).striptags()


def _choose_subject(
    turn: Turn, kinds: Sequence[str], duty_keys: Collection[str]
) -> tuple[Markup, Duty | None, str]:
    """Return the words, the duty that they name, and the route of its screen."""
    t = turn.t
    if urgent := next((text for kind, text in URGENT.items() if kind in kinds), None):
        return t(urgent), None, ""
    if duty := _find_own_duty(turn, kinds, duty_keys):
        what = Markup("{}, {}").format(
            _ask_for(duty, t, is_new="opened" in kinds), _format_due_date(duty, turn.now, t)
        )
        if news := [HEADLINES[kind] for kind in kinds if kind in HEADLINES.keys() - CALLS]:
            what = Markup("{}. {}").format(t(news[-1]), what)
        return what, duty, find_duty_route(duty)
    if behind := _list_behind(turn, duty_keys):
        return _sum_up_behind(turn, behind)
    sentences = (text for kind, text in (EVENTS | HEADLINES).items() if kind in kinds)
    if sentence := next(sentences, None):
        return t(sentence), None, ""
    if not kinds:
        return t("A new message"), None, ""
    return t("%(what)s: something new", what=t(ABOUT[kinds[0]])), None, ""


def _sum_up_behind(turn: Turn, behind: Sequence[Duty]) -> tuple[Markup, Duty, str]:
    t, duty = turn.t, behind[0]
    if duty.is_expected:  # the reader's own, but on no list
        what = Markup("{}. {}").format(
            name_shared_duty(duty, t), format_duty_deadline(duty, turn.now, t)
        )
        return what, duty, find_duty_route(duty)
    what = t.n(
        "%(what)s: %(count)s unit has not finished, %(when)s",
        "%(what)s: %(count)s units have not finished, %(when)s",
        len({other.unit_id for other in behind if other.thing == duty.thing}),
        what=_name_without_titles(duty, t),
        when=_format_due_date(duty, turn.now, t),
    )
    return what, duty, pack("reminders.plan", duty.cluster_id)


def _find_own_duty(turn: Turn, kinds: Sequence[str], duty_keys: Collection[str]) -> Duty | None:
    """Return the nearest duty that a reminder tells of, or that another letter is about."""
    subjects = {ABOUT[kind] for kind in kinds if kind not in EVENTS}
    if duty_keys:
        subjects.discard(_TO_DO)
    if not (subjects or duty_keys) or turn.person is None or not turn.person.everywhere:
        return None
    duties = own_duties(turn.session, turn.me, turn.now)
    return next(
        (duty for duty in duties if duty.key in duty_keys or _is_about(duty, subjects)), None
    )


def _is_about(duty: Duty, subjects: Collection[str]) -> bool:
    return (
        any(duty.kind in ASKED.get(subject, ()) for subject in subjects)
        or (_AGREEMENT in subjects and "agreement" in duty.about)
        or (_DRAFT in subjects and "consultation" in duty.about)
        or (_REGISTRATION in subjects and duty.about.get("code") == YearStep.REGISTRATION)
    )


def _list_behind(turn: Turn, duty_keys: Collection[str]) -> list[Duty]:
    """Return what the head was told of and others still owe, the nearest first."""
    if not duty_keys or turn.person is None:
        return []
    clusters = sorted({seat.cluster_id for seat in turn.me.everywhere})
    duty_books = load_snapshots(turn.session, clusters, turn.now).values()
    pending = (duty for book in duty_books for duty in book.duties if duty.key in duty_keys)
    return sorted(pending, key=lambda duty: duty.due_at)


def _name_without_titles(duty: Duty, t: Translator) -> Markup:
    """Name a duty without the titles that people typed, which may hold anybody's name."""
    untitled = {
        DutyKind.INVITATION: N_("Answer to a meeting's invitation"),
        DutyKind.MEETING: _MEETING,
        DutyKind.MOVEMENT: N_("Registration for a movement")
        if duty.about.get("what") == "join"
        else N_("Progress report of a movement"),
        DutyKind.BALLOT: _VOTING,
    }.get(duty.kind)
    return t(untitled) if untitled else name_shared_duty(duty, t)


def _ask_for(duty: Duty, t: Translator, *, is_new: bool) -> Markup:
    """Ask the reader for a duty; its date follows."""
    if duty.kind is DutyKind.MEETING:
        return t("A reminder to attend the meeting")
    if duty.kind is DutyKind.BALLOT:
        return t("You are invited to vote")
    if duty.kind is DutyKind.INVITATION:
        return t("Please answer the invitation to a meeting")
    what = _name_without_titles(duty, t)
    if duty.kind is not DutyKind.SHEET or "items" in duty.about:
        return t("Reminder: %(what)s", what=what)
    if is_new:
        return t("Your unit is invited to hand in: %(what)s", what=what)
    return t("Reminder: your unit has not handed in: %(what)s", what=what)


def _format_due_date(duty: Duty, now: datetime, t: Translator) -> Markup:
    """Give the date rather than the days left, as nobody knows when it is read."""
    when = t.moment(duty.due_at)
    if duty.kind is DutyKind.MEETING:
        return t("at %(when)s", when=when)
    if duty.is_suggested:
        return t("suggested for %(day)s", day=t.date(duty.due_at))
    if duty.is_overdue(now):
        return t("overdue since %(when)s", when=when)
    return t("until %(when)s", when=when)


def _name_cluster(me: Actor, duty: Duty | None, params: Sequence[Mapping[str, Any]]) -> str:
    """Name the cluster concerned; empty if the reader has several and it is unclear which."""
    names = {seat.cluster_id: seat.cluster_name for seat in me.everywhere}
    if duty is not None:
        return names.get(duty.cluster_id, "")
    mentioned = {letter["cluster"] for letter in params if letter.get("cluster") in names}
    candidates = mentioned or set(names)
    return names[candidates.pop()] if len(candidates) == 1 else ""
