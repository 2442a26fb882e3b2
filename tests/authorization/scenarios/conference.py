"""A conference that is run from the chair's screen."""

from sqlmodel import delete, select

from handlers.voting.opening_preview.stand_ins_view import hash_person_name
from models.meetings.tables import Presence
from models.people.tables import Charge, Mandate, Person, Role
from models.scoring.tables import Period
from tests.authorization.scenarios import scoring
from tests.authorization.scenarios.voting import cast_votes, list_motions
from tests.honours.honour_years import edit_honours, tie_all_units
from tests.meetings.signer_helpers import let_leaders_sign

STRANGER = "Lê Văn An"


def hold_vote(play):
    with play.preparing():
        play.head.press("chair.open:*")
        for motion in list_motions(play):
            if motion.state == "open":
                cast_votes(play, motion.id)
        play.head.press("chair.show:1", "chair.count:*")


def waive_votes(honours):
    return [{**honour, "needs_ballot": False} for honour in honours]


def send_officer(session):
    """Put the unit's officer on the roll call in its leader's place; return the person's id."""
    query = select(Person).join(Mandate, Mandate.person_id == Person.id)
    officer = session.exec(query.filter_by(unit_id=2, role=Role.OFFICER, to_on=None)).first()
    session.exec(select(Presence).filter_by(unit_id=2)).one().name = officer.name
    return officer.id


def send_stranger(session):
    session.exec(select(Presence).filter_by(unit_id=2)).one().name = STRANGER


def play_spoken_steps(play):
    periods = [{"code": code, "name_vi": code, "ranked": True} for code in ("SK6", "TK")]
    scoring.adopt(play, scoring.make_criteria(periods=periods))
    scoring.open_period(play, "SK6")
    scoring.submit_sheets(play)
    play.database.do(lambda session: session.execute(delete(Charge)))
    play.head.press("agreeing.summed:1")
    with play.preparing():
        play.head.press("chair.begin:1:mid_year", "chair.all:*")
    play.head.press("chair.held:*")
    play.head.type("chair.said:1")


def play_acting_chair(play):
    head = play.head
    with play.preparing():
        head.press("meeting.make:1:year_end:20261116T0100Z", "meeting.call:1")
    play.wait(days=7)
    play.deputy.press("chair.stand_in:1")
    head.press("chair.resume:1", "chair.who:1", "chair.name:*")
    head.type("chair.signer:1:0", "Nguyễn Văn An, Giám đốc")


def play_chair(play):
    head = play.head
    play.database.do(lambda session: edit_honours(session, waive_votes))
    scoring.open_period(play)
    scoring.submit_sheets(play)
    scoring.appraise_sheets(play)
    play.attempt("chair.new:1:year_end", "chair.begin:1:year_end")
    with play.preparing():
        head.press("meeting.make:1:year_end:20261215T0100Z", "meeting.call:1")
    head.press("chair.steps:1")
    head.press("chair.add:*", keep=False)
    head.press("chair.criteria:1", keep=False)
    head.press("chair.show:1", "chair.start:*")
    head.press("hall.link:1", "hall.make:1", "hall.revoke:1", "chair.show:1")
    head.press("chair.tick:*", keep=False)
    head.press("chair.absent:1:4")
    head.press("chair.roll:*", keep=False)
    head.press("chair.show:1", "chair.all:*")
    officer = play.database.do(send_officer)
    head.press(f"absent.give:1:2:{officer}", "absent.here:1:2", keep=False)
    head.type("standin.named:1:2", STRANGER, keep=False)
    play.database.do(send_stranger)
    head.type(f"standin.renamed:1:2:{hash_person_name(STRANGER)}", "Lê Thị Hạnh", keep=False)
    head.press(f"standin.invite:1:2:{hash_person_name(STRANGER)}", keep=False)
    with play.preparing():
        head.press("absent.here:1:2")
    head.press("chair.present:*")
    with play.preparing():
        head.type("agreeing.corrected:2:2", "20 vì thiếu minh chứng")
    head.press("scores.vote:2:2", keep=False)
    head.press("chair.show:1")
    head.press("chair.manner:*", keep=False)
    head.press("chair.rules:*", keep=False)
    head.press("chair.lock:*", keep=False)
    head.press("chair.open:*")
    with play.preparing():
        head.type("agreeing.corrected:2:2", "20 vì thiếu minh chứng")
    head.press("scores.restart:2:2", keep=False)
    play.edit(Period, 1, version=2)
    head.press("chair.show:1")
    head.press("chair.restart:*", keep=False)
    play.edit(Period, 1, version=1)
    cast_votes(play, 1, but=(2,))
    head.press("voting.last_call:1", keep=False)
    cast_votes(play, 1)
    head.press("chair.show:1", "chair.count:*")
    play.database.do(tie_all_units)
    head.press("chair.show:1", "honours.share:*")
    head.press("chair.propose:*", keep=False)
    head.press("chair.show:1:election", "chair.take:*")
    for office, unit in (("head", 3), ("deputy", 4)):
        head.press("chair.nominees:1", f"chair.nominate:1:{office}:{unit}:1")
        hold_vote(play)
    play.database.do(let_leaders_sign)
    head.press("chair.skip:*", "chair.show:1:close", "chair.close:*")
    head.press("chair.papers:1", "chair.bundle:1", "chair.reopening:1", "chair.reopen:1")


def play_write_up(play):
    head = play.head
    occasion = "1:year_end:2026:1"
    scoring.open_period(play)
    scoring.submit_sheets(play)
    scoring.appraise_sheets(play)
    with play.preparing():
        head.press("meeting.make:1:year_end:20261215T0100Z", "meeting.call:1")
    play.database.do(let_leaders_sign)
    play.wait(days=30)
    head.press(f"writeup.show:{occasion}")
    head.fill(f"writeup.filled:{occasion}", {}, keep=False)
    head.type(f"writeup.answer:{occasion}:place:-", "Hội trường tầng 2")
    head.press("writeup.pick:*:nobody")
    with play.preparing():
        head.press(f"writeup.pick:{occasion}:way:honours:later", "writeup.pick:*:all")
        head.press("writeup.pick:*:later")
    head.type("writeup.contents:*", "Hoàn thành tốt nhiệm vụ\nGiữ gìn đoàn kết")
    head.upload("writeup.page:*")
    head.press(f"writeup.again:{occasion}:place:-", keep=False)
    head.type("writeup.line:*", "2 Hội trường tầng 3")
    head.press("writeup.record:*")
    play.leader.press("writeup.confirm:1:0", keep=False)
    play.leader.press("writeup.right:1", keep=False)
    play.leader.press("writeup.wrong:1")
    play.leader.type("writeup.why:1")
    play.leader.press("writeup.object:1")
