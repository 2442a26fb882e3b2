"""The calendar, meetings, news, pledges and reports of a year."""

from sqlmodel import update

from models.meetings.tables import Meeting
from models.shared.messaging_tables import Letter, LetterState
from tests.authorization.play import WORDS
from tests.authorization.scenarios.scoring import DUE, open_period
from tests.documents.office_files import make_docx, paragraph, run

STARTS = "20261116T0130Z"
TARGETS = "Thu ngân sách | tỷ đồng | 500\nHưởng ứng các phong trào thi đua"
ARTICLES = "Điều 1. Phạm vi\nÁp dụng cho cụm.\nĐiều 2. Hội nghị\nHọp hai lần mỗi năm."


def play_calendar(play):
    head = play.head
    head.press("calendar.file:1:2026", "basis.plan:1:2026")
    head.type("calendar.theme:1:2026")
    head.type("basis.show:1:2026")
    head.press("basis.usual:1:2026", "calendar.done:1:2026:guidance:1")
    head.press("autopilot.held:1:2026:SK6:1")
    head.type("calendar.dates:1:2026:year_review", "28/12/2026")
    head.press("calendar.moved:*")
    head.type("schedule.day:1", "18/12/2026 8:00")
    head.press("schedule.adopt:*")
    head.type("calendar.move:1:2026:preparatory", "17/12/2026 14:00")
    head.press("calendar.moved:*", "calendar.undate:1:2026")
    head.press("autopilot.opening:1:0", "autopilot.opening:1:1")
    head.press("autopilot.show:1", "autopilot.postpone:*")
    head.press("calendar.cancel:1:2026:year_review", "calendar.cancelled:*")
    head.press("autopilot.scoring:1:none", "autopilot.reminders:1:0")
    head.press("beginning.set:1:school-2026-start")


def play_meeting(play):
    head, leader = play.head, play.leader
    play.attempt("meeting.new:1")
    head.type("meeting.when:1:thematic", "16/11/2026 8:30", keep=False)
    head.press(f"meeting.make:1:thematic:{STARTS}")
    head.type("meeting.place:1", "Hội trường tầng 3")
    head.type("meeting.typed:1:programme")
    head.press("meeting.blank:1:programme", "meeting.share:1:1/2", "meeting.part:1:place")
    head.fill("meeting.filled:1", {"place": "Hội trường", "programme": WORDS})
    head.press("meeting.pick:1:3:0:0", "meeting.everyone:1:1")
    head.upload("meeting.paper:1")
    head.press("invited.papers:1", case="draft", keep=False)
    head.press("meeting.remove:1", "meeting.dropped:1", keep=False)
    head.press("meeting.call:1", "meeting.letter:1", "meeting.fetch:1", "meeting.remind:1")

    leader.press("invited.papers:1", "invited.ics:1")
    invitation = f"1:{leader.find('invited.comes:*').split(':')[2]}:2"
    leader.press(f"invited.comes:{invitation}")
    leader.type(f"invited.excused:{invitation}")
    leader.fill(f"invited.filled:{invitation}", {"name": "Lê Văn An"})
    leader.type(f"invited.named:{invitation}", "Lê Văn An")
    leader.type(f"invited.titled:{invitation}", "Phó Cục trưởng")
    leader.press(f"invited.send:{invitation}")
    leader.upload(f"invited.proof:{invitation}")
    leader.press("invited.code:1:2")
    leader.type("invited.renamed:1:2", "Lê Văn Ân")
    leader.press("invited.vote:1:2:1")
    head.press("meeting.proof:1:2")
    leader.press(f"invited.instead:{invitation}")

    with play.preparing():
        head.type("meeting.typed:1:place", "Phòng họp số 2")
    head.press("meeting.changed:*", "meeting.like:1:20261216T0130Z")
    head.type("meeting.why:1")
    head.press("meeting.cancelled:1")


def open_roll(play):
    with play.preparing():
        play.head.press(f"meeting.make:1:thematic:{STARTS}")
        play.head.type("meeting.typed:1:place")
        play.head.type("meeting.typed:1:programme")
        play.head.press("meeting.call:1")
    play.wait(days=7)
    play.head.type("rollcall.until:1", "10")
    play.head.press("rollcall.opened:1:20261116T0200Z")


def play_rollcall(play):
    head = play.head
    open_roll(play)
    play.leader.press("rollcall.here:1:2:0", keep=False)
    head.press("rollcall.in:1:2:0:0", "rollcall.who:1:2:1:7")
    play.attempt("rollcall.ending:1")
    play.attempt("rollcall.leaving:1:2")
    play.attempt("rollcall.in:1:9:0:0", case="foreign-unit")
    head.type("rollcall.name:1:2:1", "Lê Văn An")
    head.press("rollcall.leave:1:2:1", "rollcall.strike:1:2:1", keep=False)
    head.type("rollcall.said:1")
    head.press("rollcall.notes:1", "rollcall.unsaid:*", "rollcall.closed:1", "rollcall.minutes:1")
    head.press("mailing.ask:minutes:1", case="minutes")
    head.press("rollcall.decisions:1")
    play.edit(Meeting, 1, closed_at=play.now)
    head.press("rollcall.minutes:1", "rollcall.decisions:1", case="closed")


def play_announcement(play):
    head = play.head
    head.type("announce.typed:1")
    head.upload("announce.take:1")
    head.press("announce.nofile:1", keep=False)
    head.press(
        "announce.all:1:0:0", "announce.pick:1:2:1:0", "announce.preview:1", "announce.send:*"
    )
    play.database.do(lambda session: session.exec(update(Letter).values(state=LetterState.SENT)))
    play.wait(days=1)
    head.press("announce.remind:1")
    play.leader.press("announce.file:1", "announce.seen:1")
    head.type("announce.corrected:1", "Họp lúc 9 giờ")
    head.press("announce.amend:1:0")
    head.type("announce.why:1")
    head.press("announce.withdrawn:1")


def play_movement(play):
    head, leader = play.head, play.leader
    head.type("movement.typed:1:name")
    head.fill("movement.filled:1", {"goal": WORDS, "starts": "09/11/2026"})
    head.press("movement.day:1:ends:2026-12-20", "movement.reports:1:1")
    head.press(head.find("movement.launch:*").replace("launch", "propose"), keep=False)
    head.press("movement.launch:*")
    leader.type("movement.pledged:1:2")
    leader.press("movement.register:1:2", "movement.bare:1:2:10")
    leader.type("movement.percent:1:2", f"20% {WORDS}")
    leader.type("movement.said:1:2:30")
    play.attempt("movement.board:1")
    head.type("movement.why:1")
    head.press("movement.ended:1")


def play_agreement(play):
    head, leader = play.head, play.leader
    head.type("agreement.typed:1:2026", TARGETS)
    head.upload("agreement.word:1:2026", make_docx(paragraph(run(f"1. {WORDS}"))), "docx")
    play.attempt("draft.discard:agreement.new:1:2026")
    head.type("agreement.changed:1:2026:1")
    head.type("agreement.dated:1:2026", "20/11/2026")
    head.type("agreement.placed:1:2026", "Sầm Sơn")
    head.press("agreement.keep:1:2026")
    head.press("agreement.drop:1:2026:1", "agreement.day:1:2026:2026-11-25")
    head.press("agreement.sending:1:2026", "agreement.put:*")
    play.attempt("agreement.unit:1:2")
    head.upload("agreement.page:1:2")
    head.press("agreement.signed:1:2", "agreement.forget:1:2", "agreement.paper:1:docx")
    leader.type("agreement.said:1:2:0")
    leader.press("agreement.speak:*", keep=False)
    leader.press("agreement.signing:1:2", "agreement.sign:*")


def play_registration(play):
    head, officer, place = play.head, play.officer, "1:2026:2"
    head.type("calendar.move:1:2026:registration", "12/11/2026")
    head.press("calendar.moved:*", "registration.remind:1:2026")
    officer.press(f"registration.titles:{place}", "registration.title:*")
    officer.type(f"registration.titled:{place}")
    officer.type(f"registration.typed:{place}", TARGETS)
    officer.type(f"registration.changed:{place}:2")
    officer.press(f"registration.drop:{place}:2")
    officer.type(f"registration.reason:{place}")
    officer.press("registration.put:*")
    play.leader.press("registration.confirm:1", "registration.again:1:2027:2")
    play.attempt("registration.missing:1:2026", "registration.on:1:2026:3")
    head.upload("registration.take:1:2027:2")
    head.type("registration.titled:1:2027:2", case="on-paper")
    head.press("registration.page:1:2027:2", "registration.paper:1:2026:docx")


def play_reports(play):
    head, leader, report = play.head, play.leader, "1:2026:TK:2"
    open_period(play)
    with play.preparing():
        head.type("agreement.typed:1:2026", TARGETS)
        head.press("agreement.sending:1:2026", "agreement.put:*")
        head.type("calendar.dates:1:2026:year_review", "28/12/2026")
        head.press("calendar.moved:*")
    head.press("goal.remind:1:2026", "report.remind:1:2026:TK")
    leader.press("goal.list:1:2026:2")
    goals = [payload for payload in leader.list_buttons() if payload.startswith("goal.one")]
    counted, worded = (payload.split(":")[4] for payload in goals[-2:])
    leader.type(f"goal.told:1:2026:2:{counted}", "480")
    leader.upload(f"goal.proof:1:2026:2:{counted}")
    leader.press(f"goal.file:1:2026:2:{counted}", f"goal.done:1:2026:2:{worded}:1")
    head.press(f"goal.bind:1:2026:I.1:{counted}")
    leader.press("sheet.item:2:1", "sheet.goal:*", f"report.goals:{report}")

    leader.type(f"report.typed:{report}:proposals")
    leader.type(f"report.more:{report}:proposals", "Tổ chức thêm tập huấn")
    leader.press(f"report.clear:{report}:proposals")
    leader.fill(f"report.filled:{report}", {"results": WORDS})
    leader.press(f"report.given:{report}")
    leader.upload(f"report.file:{report}")
    leader.press(f"report.open:{report}", f"report.word:{report}", f"report.drop:{report}")
    play.attempt("report.list:1:2026:TK")
    play.attempt("goal.items:1:2026")
    play.attempt("goal.board:1:2026")
    head.press("report.review:1:2026:TK", "report.draft:1:2026:TK")


def play_consultation(play):
    head, leader = play.head, play.leader
    head.press("consult.begin:1:2026:regulation")
    head.upload("consult.reread:1", make_docx(paragraph(run("Điều 1. Phạm vi"))), "docx")
    head.type("consult.replaced:1", ARTICLES)
    head.type("consult.more:1", "Điều 3. Hiệu lực\nTừ ngày ký.")
    head.upload("consult.enclose:1")
    head.press("consult.edit:*")
    head.type("consult.edited:*", keep=False)
    head.press("consult.drop:*", keep=False)
    head.type("consult.dated:1", "18/11/2026")
    head.press("consult.put:*", f"consult.extend:1:{DUE}")
    head.type("consult.extended:1", "25/11/2026")

    leader.press("consult.agree:1:1", "consult.disagree:1:1")
    for author in (leader, play.observer):
        author.type("consult.typed:1:1")
        author.press("consult.send:1:1:1:1:*")
    leader.press("consult.withdraw:1", "consult.second:1:1", keep=False)
    play.observer.press("consult.withdraw:2", case="observers")
    leader.press("consult.file:1", "consult.table:1:docx", "consult.text:1:docx")
    play.attempt("consult.new:1:2026", "consult.time:1", "consult.ending:1")
    head.press("consult.vote:1:1", keep=False)
    head.type("consult.because:1:declined")
    head.press("consult.anew:1", "consult.accept:1")
    play.wait(days=20)
    head.press("consult.end:1", "consult.next:1", keep=False)
    head.press("consult.change:1:1", "consult.take:*")

    head.press("consult.open:1:2027:criteria")
    head.type("consult.worded:2:1:0")
    head.press("consult.reword:*")


def play_practice(play):
    leader, other = play.leader, play.other_unit
    leader.type("practice.typed:1:name")
    leader.fill("practice.filled:1", {"said": WORDS, "results": WORDS})
    leader.upload("practice.take:1")
    leader.press("practice.tell:*", "practice.file:1")
    leader.press("practice.withdraw:1", keep=False)
    other.press("practice.follow:1")
    other.type("practice.said:1")
    other.press("practice.unfollow:1")
    play.head.press("practice.commend:1:1", "practice.paper:1:docx")
