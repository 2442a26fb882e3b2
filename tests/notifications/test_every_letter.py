"""Every kind of letter says its matter and its date on every channel, and mail names nobody."""

import re
from contextlib import suppress
from dataclasses import dataclass, replace

import pytest
from sqlalchemy import update
from sqlalchemy.exc import NoResultFound
from sqlmodel import col, select

from bot.notifications.push_queue import write_push_body
from bot.sending.retired_letters import is_watched, render_retired_call, watch_call
from handlers.reminders.letters import find_letter_subject, write_letter
from handlers.reminders.notification_text import sum_up_letters
from handlers.routing_tables import on
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import LoginMoved
from models.dossier.tables import Dossier
from models.meetings.tables import Meeting
from models.people.queries.members import map_unit_names
from models.people.tables import Account, Invitation, Mandate, Person, Pin
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.audit import Audit
from models.shared.channel_status import NEARLY_FULL
from models.shared.messaging_tables import Letter
from models.shared.refusals import Refusal
from models.voting.tables import Motion, MotionState
from tests.authorization.play import WORDS
from tests.authorization.scenarios import SCENARIOS
from tests.authorization.scenarios.scoring import open_period
from tests.authorization.scenarios.voting import cast_votes
from tests.notifications.letters_helpers import DAY, QuickPlay, make_template, write_for_zalo

DATED = """
    agreement appointed approval asked ballot-open ballot-remind charged conference-offered
    consent-asked consultation cross-moved cross-opened cross-reminder delegate-named
    delegate-released delegate-votes explained handed-back invitation invitation-reminder
    invitation-soon meeting-cancelled meeting-cancelled-soon meeting-changed meeting-changed-soon
    meeting-observed meeting-observed-soon meeting-papers moved movement objected opened pass-on
    period-restored plan-moved registration remind reminder returned roll-open schedule
    stage:opened-table stage:reopened time-asked time-declined time-granted timer-set withdrawn
    calendar-question opening-planned conference-cancelled
    own-reminder units-reminder absence backup-restored ballot-again meeting-reminder
"""
"""The letters that tell of a deadline or a meeting."""
UNDATED = """
    admin-code-used agreement-signed announcement announcement-again appraised ballot-complete
    ballot-results barred channel-silent code-exposed consent-answered consultation-ended
    counts-agreed criteria-adopted criteria-offered cross-closed cross-ended dossier-answered
    dossier-sent elected election-replaced explanation-answered goals hand-disputed hand-entered
    handover-done handover-given hands-counted hands-entered head-named head-unnamed honour inquiry
    inquiry-reply invitations-asked joined lot-confirm lot-drawn missing movement-ended
    movement-proposed new-way objection-answered paper-opened past-votes period-cancelled
    points-agreed practice proxy-entered proxy-removed proxy-replaced receipt reopening
    paper-unsent
    reopening-declined replied restarted return-undone seat-changed seat-ended seat-given seat-taken
    stage:agreed stage:closed stage:published standing-notice table-changed table-corrected
    table-swapped tellers-called unit-changed unit-respelled units-changed unreachable
    voter-admitted voter-named voter-registered voter-released witness-asked wrong-pins
    head-acts-on head-appointed meeting-checkpoint consent-overdue consent-lapsed vote-interrupted
    ballots-outnumber chair-taken chair-taken-back counts-differ
    head-lost successor-waits began-anew honours-added sheets-complete way-moved
    ballot-results:undecided written-up write-up-closed write-up-news write-up-sent write-up-waits
"""
"""The letters that need not name a date."""

NEWS = """
    code-exposed dossier-answered dossier-sent lot-drawn moved movement-proposed objection-answered
    plan-moved points-agreed proxy-entered proxy-removed proxy-replaced reopening-declined replied
    seat-given stage:agreed stage:opened-table stage:published stage:reopened table-corrected
    table-swapped time-declined time-granted withdrawn write-up-closed write-up-waits
"""
"""The letters whose main button only shows what they tell, and so is never out of date."""
ACTS = {*on.ACTS, *on.IDEMPOTENT_ACTS}

TOLD = r"Địa điểm: .+|Đơn vị mình đạt [\d,.]+ điểm, xếp hạng \d+"
NOON = "2026-11-09T05:00:00+00:00"
MEETING, VOTE = {"meeting": 1, "unit": 2}, {"agenda": 1, "opening": 1, "motion": 1, "unit": 2}
SEAT = {"cluster": 1, "mandate": 2, "by": 1, "request": 0, "day": "2026-11-09", "at": NOON}
UNQUEUED = {
    "seats": [
        (1, "admin-code-used code-exposed", {"cluster": 1, "mandates": [2], "invitations": [2]}),
        (1, "invitations-asked joined", SEAT),
        (2, "seat-ended seat-given seat-taken", SEAT),
        (1, "conference-offered", {"cluster": 1, "code": "TK", "at": "2027-01-15T01:00+00:00"}),
        (2, "way-moved", {"channel": "zalo"}),
        (1, "backup-restored", {"since": NOON}),
        (1, "standing-notice", {"text": WORDS}),
        (
            1,
            "own-reminder units-reminder",
            {"text": WORDS, "promised": NOON, "cluster": 1, "things": [], "reminded": [2]},
        ),
        (1, "head-appointed", {"cluster": 1, "year": 2026, "unit": 2}),
        (
            1,
            "calendar-question",
            {"cluster": 1, "year": 2026, "code": "TK", "question": "conference"},
        ),
    ],
    "troubles": [
        (1, "barred channel-silent", {"cluster": 1, "chat": -1, "limit": NEARLY_FULL}),
        (1, "missing unreachable wrong-pins", {"cluster": 1, "mandate": 3}),
        (1, "pass-on", {"cluster": 1, "people": [], "meant": "2026-11-17T01:00+00:00"}),
        (1, "dossier-answered", {"cluster": 1, "year": 2026, "why": WORDS, "number": ""}),
    ],
    "period": [
        (2, "paper-unsent", {"paper": "sheet", "subject": 2}),
        (1, "criteria-offered", {"set": 3}),
        (1, "absence", {"period": 1, "since": NOON, "until": NOON, "due": NOON}),
        (1, "cross-ended proxy-replaced", {"period": 1, "sheet": 2, "unit": 2}),
    ],
    "agreement": [(2, "agreement-signed", {"agreement": 1})],
    "meeting": [
        (2, "invitation-soon meeting-cancelled-soon meeting-observed-soon meeting-papers", MEETING),
        (2, "delegate-released delegate-votes", {**MEETING, "name": "Lê Thị Cúc"}),
        (2, "meeting-reminder", {**MEETING, "cluster": 1, "of_meeting": "meeting:1", "by": "head"}),
        (2, "meeting-changed-soon", {**MEETING, "was": "", "changed": ["place"]}),
    ],
    "honours": [(3, "honours-added", {"proposals": [1]})],
    "agenda": [(2, "voter-released", {"about": 1, "unit": 2})],
    "tellers": [(1, "counts-agreed paper-opened voter-admitted", VOTE)],
    "hands": [
        (
            2,
            "hand-entered hands-entered",
            {**VOTE, "marks": ["no"], "at": "2027-01-01T00:00+00:00"},
        ),
        (2, "ballot-again", {**VOTE, "since": NOON, "until": NOON}),
        (1, "meeting-checkpoint", {**MEETING, **VOTE}),
    ],
    "corrections": [
        (1, "ballot-complete", VOTE),
        (7, "past-votes", {"cluster": 1, "unit": 2}),
    ],
}
"""Letters that no step queues, as (reader, kinds, parameters), by where they become true."""


def play_troubles(play):
    """Three days before a deadline, all goes wrong of which the head is told."""

    def spoil(session):
        now = play.now
        session.exec(select(Account).filter_by(person_id=3)).one().unreachable_at = now
        session.add(Audit(at=now, verb="barred", thing="chat:-1", new="write"))
        session.add(Pin(person_id=1, hashed="", made_at=now, browser_tries=5))
        session.add(
            Dossier(cluster_id=1, year=2026, sent_on=now.date(), by=1, at=now, returned_why=WORDS)
        )
        play.inspect(session)

    open_period(play)
    play.wait(days=8, minutes=30)
    play.database.do(spoil)


def play_year_without_successor(play):
    play.unqueued = [(2, "head-acts-on", {"cluster": 1})]
    play.wait(days=500)
    play.database.do(play.inspect)


def play_lost_head(play):
    def block_all(session):
        head_unit = session.get_one(Mandate, 1).unit_id
        people = select(Mandate.person_id).filter_by(unit_id=head_unit)
        for account in session.exec(select(Account).where(col(Account.person_id).in_(people))):
            account.unreachable_at = play.now
        play.inspect(session)

    open_period(play)
    play.wait(days=8, minutes=30)
    play.unqueued = [(3, "head-lost", {"cluster": 1})]
    play.database.do(block_all)


def play_lapsed_request(play):
    play.head.press("people.end:7")
    play.wait(days=8)
    play.unqueued = [(1, "consent-lapsed", {"request": 1, "cluster": 1})]
    play.database.do(play.inspect)


def play_waiting_successor(play):
    play.head.type("quick.typed:1", "Góp quỹ cụm?")
    play.head.press("quick.open:*")
    play.leader.type("moving.other:2", "Lê Thị Cúc")
    play.leader.press("moving.replace:2")
    invitation = play.database.do(lambda session: max(session.exec(select(Invitation.id))))
    play.unqueued = [(2, "successor-waits", {"invitation": invitation})]
    play.database.do(play.inspect)


def play_earlier_write_up(play):
    """Release 0.10.0 has left its letters waiting."""

    def close_meeting(session):
        session.get_one(Meeting, 1).closed_at = play.now
        play.inspect(session)

    open_period(play)
    play.head.press("meeting.make:1:year_end:20261215T0100Z", "meeting.call:1")
    play.wait(days=40)
    params = {"meeting": 1}
    play.unqueued = [(2, "written-up", params), (1, "write-up-closed write-up-waits", params)]
    play.database.do(close_meeting)


def play_second_election(play):
    SCENARIOS["corrections"](play)
    cast_votes(play, 2, lambda _unit: 1)
    play.unqueued = [(2, "election-replaced", VOTE)]
    play.head.press("voting.end:2")


PLAYED = {
    name: scenario
    for name, scenario in {
        **SCENARIOS,
        "troubles": play_troubles,
        "successor": play_waiting_successor,
        "lost_head": play_lost_head,
        "earlier_write_up": play_earlier_write_up,
        "lapse": play_lapsed_request,
        "acting_head": play_year_without_successor,
        "corrections": play_second_election,
    }.items()
    if name not in ("chair", "mid_year", "midyear")  # long, and without a letter of their own
}


@dataclass(frozen=True)
class Wording:
    chat: str
    """On the page and in Telegram."""
    zalo: str
    mail: str
    push: str
    names: tuple[str, ...]
    """Of all people and units."""
    has_call: bool
    """It has a main button, or one that acts."""
    retired: Screen | None = None
    """What its retirement gave, once a later step had ended its matter."""


class LetterPlay(QuickPlay):
    """Words the first letter of each kind that a step queues, also if the step is not kept."""

    def __init__(self, template, folder, wordings):
        super().__init__(template, folder)
        self.wordings, self.unqueued = wordings, UNQUEUED.get(folder.name, ())
        self.calls = {}

    def compare(self, row, handler):
        """Rights are not the subject here."""

    def attempt(self, *payloads, case=""):
        """Rights are not the subject here."""

    def step(self, player, table, payload, sent, *, case="", keep=True):
        if keep:
            super().step(player, table, payload, sent, case=case)
            return
        route, args = (payload, ()) if table == "COMMANDS" else unpack(payload)
        request = {**sent, "args": args, "kept": player.card.kept}
        with suppress(Refusal, LoginMoved):
            self._send(player.role, getattr(on, table)[route], request)

    def inspect(self, session):
        session.flush()
        self.retire_calls(session)
        new = select(Letter).where(Letter.made_at == self.now, col(Letter.person_id).is_not(None))
        for letter in session.exec(new.where(Letter.kind != "units-reminder")).all():
            self.word(session, letter)
        for reader, kinds, params in self.unqueued:
            for kind in kinds.split():
                self.word(session, Letter(kind=kind, person_id=reader, params=params))

    def retire_calls(self, session):
        for name, letter in [*self.calls.items()]:
            turn = self.make_reader_turn(session, letter.person_id)
            with suppress(NoResultFound):  # the step that queued it was not kept
                if retired := render_retired_call(turn, letter):
                    self.wordings[name] = replace(self.wordings[name], retired=retired)
                    del self.calls[name]

    def end_matters(self, session):
        """End whatever the scenario has left running, two months later."""
        self.wait(days=60)
        session.execute(update(Motion).values(state=MotionState.VOID))
        session.execute(update(Period).values(stage=Stage.REVIEW))
        session.execute(update(Meeting).values(closed_at=self.now))
        self.retire_calls(session)

    def word(self, session, letter):
        name = f"stage:{letter.params['step']}" if letter.kind == "stage" else letter.kind
        if name == "ballot-results" and "checkpoint" not in letter.params:
            name = "ballot-results:undecided"  # of a poll, or of a cancelled vote
        if name in self.wordings:
            return
        turn = self.make_reader_turn(session, letter.person_id)
        chat = write_letter(replace(turn, chat_id=letter.person_id), letter.kind, letter.params)
        if chat is None:
            return
        alert = sum_up_letters(turn, [(letter.kind, letter.params)], dict(chat.letter.tells))
        units = map_unit_names(session, [*self.leaders], turn.today).values()
        self.wordings[name] = Wording(
            chat.text.striptags(),
            write_for_zalo(turn, [letter]) if turn.person and turn.person.everywhere else "",
            alert.to_text(turn.t)[1],
            write_push_body(alert),
            (*session.exec(select(Person.name)), *(name for unit in units for name in unit)),
            any(x.style == "primary" or get_route_name(x.to) in ACTS for x in chat.buttons),
        )
        sent = Letter(kind=letter.kind, person_id=letter.person_id, params=letter.params)
        watch_call(sent, chat)
        if is_watched(sent):
            self.calls[name] = sent


@pytest.fixture(scope="module")
def wordings(tmp_path_factory):
    folder, wordings = tmp_path_factory.mktemp("letters"), {}
    template = make_template(folder)
    for name, scenario in PLAYED.items():
        play = LetterPlay(template, folder / name, wordings)
        scenario(play)
        play.database.do(play.end_matters)
        play.database.close()
    return wordings


def test_every_kind_of_letter_is_worded(wordings):
    assert {name.partition(":")[0] for name in wordings} == on.LETTERS.keys()


def test_every_kind_of_letter_is_declared_dated_or_undated(wordings):
    assert sorted(wordings) == sorted((DATED + UNDATED).split())


def test_every_letter_with_a_main_button_is_retired_or_rewritten_or_mere_news(wordings):
    kept_true = {*on.list_calling_letters(), *on.FOLLOW_UPS}
    with_call = {name for name, wording in wordings.items() if wording.has_call}

    assert sorted(with_call - kept_true - {"ballot-results:undecided"}) == NEWS.split()


def test_every_call_keeps_its_text_and_loses_its_buttons_when_its_matter_ends(wordings):
    calls = {name: wordings[name] for name in on.list_calling_letters()}
    retired = {name: call.retired for name, call in calls.items() if call.retired}

    assert [*retired] == [*calls]
    assert {x.to for screen in retired.values() for x in screen.buttons} == {"home.show"}
    assert all(x.text.striptags().endswith(calls[name].chat) for name, x in retired.items())


def test_a_deadline_or_meeting_has_its_date_on_every_channel(wordings):
    undated = [
        (name, channel)
        for name in DATED.split()
        for channel in ("chat", "zalo", "mail", "push")
        if not DAY.search(text := getattr(wordings[name], channel))
        and not (name == "roll-open" and "09:00" in text)
    ]

    assert undated == []


def test_a_notification_says_more_than_its_feature(wordings):
    t = translator("vi")
    vague = [name for name, texts in wordings.items() if texts.push == t(find_letter_subject(name))]

    assert vague == []


def test_mail_and_push_hold_no_name_typed_text_points_or_choice(wordings):
    leaks = [
        (name, match[0])
        for name, texts in wordings.items()
        for private in (*map(re.escape, texts.names), WORDS, r"\d điểm", "Sầm Sơn", ": Đồng ý")
        if (match := re.search(private, re.sub(TOLD, "", f"{texts.mail}\n{texts.push}")))
    ]

    assert leaks == []


def test_only_a_meetings_mail_has_its_venue_and_only_a_published_result_its_total(wordings):
    told = {name for name, texts in wordings.items() if re.search(TOLD, texts.mail)}

    assert {"invitation", "meeting-changed", "stage:published"} <= told
    assert told - set(DATED.split()) == {"stage:published"}


def test_a_checkpoint_comes_with_results_only(wordings):
    mails = {name: texts.mail for name, texts in wordings.items() if "Mã đối chiếu" in texts.mail}

    assert {"ballot-results", "meeting-checkpoint"} <= mails.keys()
    assert not mails.keys() & {"stage:closed", "stage:agreed", *DATED.split()}
    assert "ballot-results:undecided" not in mails
    assert all(mail.count("Mã đối chiếu") == 1 for mail in mails.values())
