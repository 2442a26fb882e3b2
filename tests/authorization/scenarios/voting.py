"""Agendas, votes and what follows from them."""

import json
from datetime import date, timedelta
from random import SystemRandom

import pytest
from sqlmodel import select

from handlers.toolkit.route import pack
from models.dossier.tables import Dossier
from models.people.access import find_actor, load_person_as_actor
from models.people.actions.outside_bodies import insert_unit
from models.people.tables import Cluster, Mandate, Membership, Office, OfficeTerm
from models.scoring.tables import TableVersion
from models.shared.hearing import PROGRAM
from models.voting.actions import casting
from models.voting.actions.interruptions import DEAD_AFTER, settle_deadline
from models.voting.actions.restored_votes import stop_restored_votes
from models.voting.refusals import NotAnElector
from models.voting.tables import Motion
from tests.authorization.cast import ACCOUNTS, REMOVED_ON
from tests.authorization.scenarios import scoring
from tests.authorization.scenarios.scoring import DUE, LATER
from tests.authorization.scenarios.year import open_roll
from tests.documents.sample_files import docx
from tests.honours.honour_years import edit_honours


def list_motions(play):
    return play.database.do(lambda session: session.exec(select(Motion).order_by(Motion.id)).all())


def name_draft(play):
    """Return `id:version` of the newest motion, as its buttons carry them."""
    motion = list_motions(play)[-1]
    return f"{motion.id}:{motion.version}"


def add_motion(play, kind, *, about="", lines="", **terms):
    head = play.head
    with play.preparing():
        head.press("agenda.kinds:1", f"agenda.add:1:{kind}:*")
        if about:
            head.press(f"agenda.about:{name_draft(play)}:{about}")
        head.type(f"agenda.typed:{name_draft(play)}:title")
        if lines:
            head.type(f"agenda.lines:{name_draft(play)}", lines)
        for part, value in terms.items():
            head.press(f"agenda.set:{name_draft(play)}:{part}:{value}")


def open_votes(play):
    with play.preparing():
        play.head.press("voting.all:1:1:0", "voting.open:1", "voting.opened:*")


def cast_votes(play, motion, choose=lambda _unit: 0, but=()):
    """Every unit `but` these picks the button at the place that `choose` gives."""
    with play.preparing():
        for unit, leader in play.leaders.items():
            if unit in but:
                continue
            leader.press(f"ballot.vote:{motion}:{unit}")
            leader.press(leader.list_buttons()[choose(unit)])
            leader.press(*(to for to in leader.list_buttons() if to.startswith("ballot.cast")))


def cast_directly(session, now):
    casting.cast_vote(
        session, load_person_as_actor(session, 2, now.date()), 1, 2, ("yes",), now, SystemRandom()
    )


def play_agenda(play):
    head = play.head
    head.press("agenda.make:1:0:0:1", "agenda.stand:1:2:7")
    play.attempt("agenda.new:1:0")
    play.attempt("agenda.drop:1")
    play.attempt("agenda.stand:1:2:3", case="foreign-person")
    head.type("agenda.named:1")
    head.press("agenda.levels:1", "agenda.level:1:central", keep=False)
    head.press("agenda.fill:1", "agenda.way:1:rotation")
    head.press("agenda.kinds:1", "agenda.add:1:honour:*")
    head.press(f"agenda.about:{name_draft(play)}:2:1")
    head.press(f"agenda.set:{name_draft(play)}:form:open")
    add_motion(play, "choice")
    head.type(f"agenda.typed:{name_draft(play)}:title", "Nơi họp")
    head.press(f"agenda.mark:{name_draft(play)}:2:1:0", keep=False)
    head.type(f"agenda.lines:{name_draft(play)}", "Sầm Sơn\nBỉm Sơn")
    head.press("agenda.others:*", "agenda.out:*")
    add_motion(play, "document")
    head.upload(f"agenda.take:{name_draft(play)}")
    head.press(f"agenda.move:{name_draft(play)}:1")
    head.press(f"agenda.deleted:1:{name_draft(play)}", "agenda.dropped:1")


def play_vote(play):
    head, leader = play.head, play.leader
    head.press("agenda.make:1:0:0:1")
    add_motion(play, "document", form="secret")
    head.upload(f"agenda.take:{name_draft(play)}")
    add_motion(play, "choice", lines="Sầm Sơn\nBỉm Sơn\nNghi Sơn", form="open", seats=2)
    add_motion(play, "ranking", lines="Sầm Sơn\nBỉm Sơn\nNghi Sơn")
    add_motion(play, "question")
    head.press("voting.pick:1:1:0:0", "voting.all:1:1:0")
    head.type("voting.typed:1", "18/11/2026")
    head.press(f"voting.until:1:{DUE}", "voting.opened:*")
    play.wait(hours=1)
    play.attempt("voting.run:1")
    head.type("voting.later:1", "25/11/2026")
    head.press(f"voting.extend:1:{LATER}", "voting.remind:1")

    leader.press("ballot.paper:1")
    leader.press("ballot.vote:1:2", "ballot.pick:*")
    play.edit(Mandate, 2, unit_id=3)
    leader.press("ballot.cast:*", case="unseated", keep=False)
    with pytest.raises(NotAnElector):
        play.database.do(lambda session: cast_directly(session, play.now))
    play.edit(Mandate, 2, unit_id=2)
    leader.press("ballot.cast:*")
    leader.press("ballot.vote:2:2", "ballot.toggle:*", "ballot.sure:*")
    leader.press("ballot.cast:*", case="open")
    leader.press("ballot.vote:3:2", "ballot.rank:*")
    leader.type("ballot.said:4:2")
    leader.press("ballot.cast:*", case="question")
    for motion in (2, 3):
        head.type(f"voting.why:{motion}")
        head.press(f"voting.void:{motion}")
    with play.preparing():  # the one vote that is in could decide the question
        head.type("voting.why:4")
        head.press("voting.void:4")
        play.deputy.press("consent.give:1")
    cast_votes(play, 1)
    head.press("voting.ending_all:1")
    head.press("voting.end_all:1", keep=False)
    head.press("voting.count:1", keep=False)
    head.press("voting.end:1", "results.picture:1")
    head.press("results.minutes:1", keep=False)
    head.press("results.number:1")
    head.press("results.minutes:1", case="numbered")
    head.press("results.docx:1", "results.pdf:1", "results.again:4", "agenda.stand:1:2:7")

    open_votes(play)
    with play.preparing():
        play.officer.type("ballot.said:5:2")
    play.officer.press("ballot.cast:*", case="by-proxy")
    press_in_group(play)
    play.officer.press("ballot.vote:6:2", "ballot.tap:*")
    play.officer.type("ask.reason_typed:6:2")
    play.officer.press("ask.send_reason:*")
    decide_on_interrupted_vote(play)


def decide_on_interrupted_vote(play):
    motion = list_motions(play)[-1]
    play.now = motion.closes_at + DEAD_AFTER
    heard_until = {PROGRAM: motion.opened_at}
    play.database.do(
        lambda session: settle_deadline(session, motion.id, heard_until, motion.opened_at, play.now)
    )
    for route in ("voting.resume", "voting.count_held"):
        play.head.press(pack(route, motion.id, motion.closes_at), keep=False)
    play.head.press(f"voting.decide:{motion.id}")
    play.database.do(lambda session: stop_restored_votes(session, play.now))
    play.head.press(f"voting.drop:{motion.id}:1", keep=False)


def press_in_group(play):
    add_motion(play, "choice", lines="Sầm Sơn\nBỉm Sơn", form="open")
    open_votes(play)
    play.edit(Cluster, 1, group_chat_id=-1)
    motion = list_motions(play)[-1]
    payload = f"group.vote:{motion.id}:{motion.manifest_hash[:8]}:0"
    play.step(play.officer, "IDEMPOTENT_ACTS", payload, {"chat_id": -1}, keep=False)


def play_slip(play):
    head, leader = play.head, play.leader
    with play.preparing():
        open_roll(play)
        head.press(*(f"rollcall.in:1:{unit}:0:0" for unit in play.leaders), "agenda.make:1:1:0:1")
    for honour in (1, 2):
        add_motion(play, "honour", about=f"3:{honour}", form="paper", absent="none")
    open_votes(play)
    leader.press("tellers.slip_all:1:6", keep=False)
    leader.press("tellers.slip:1", "tellers.slip_say:1:0:6", "tellers.slip_undo:1:0")
    leader.type("tellers.slip_typed:1", "6 6; 6; 5 1")
    leader.press("tellers.slip_put:1")


def play_late_arrival(play):
    head, leader = play.head, play.leader
    with play.preparing():
        open_roll(play)
        head.press(*(f"rollcall.in:1:{unit}:0:0" for unit in range(1, 6)), "agenda.make:1:1:0:1")
        add_motion(play, "honour", about="3:1", form="paper", absent="none")
        open_votes(play)
        leader.type("tellers.typed:1", "6 6 0 6 0 0")
        leader.press("tellers.put:1")
    head.press("tellers.roll:1", "tellers.arrived:1:6")
    with play.preparing():
        leader.press("tellers.put:1")
        play.deputy.type("tellers.typed:1", "6 6 0 5 1 0")
        play.deputy.press("tellers.put:1")


def play_tellers(play):
    head, leader = play.head, play.leader
    with play.preparing():
        open_roll(play)
        head.press(*(f"rollcall.in:1:{unit}:0:0" for unit in play.leaders), "agenda.make:1:1:0:1")
    add_motion(play, "honour", about="3:1", form="paper", absent="none")
    open_votes(play)
    head.press("voting.ballots:1")
    leader.press("tellers.unanimous:1:6", keep=False)
    leader.press("tellers.say:1:0:6", "tellers.undo:1:0")
    leader.type("tellers.typed:1", "6 6 0 6 0 0")
    leader.press("tellers.put:1")
    leader.press("tellers.back:1", keep=False)
    with play.preparing():
        play.deputy.type("tellers.typed:1", "6 6 0 6 0 0")
        play.deputy.press("tellers.put:1")
    play.attempt("tellers.close_all:1")
    head.press("tellers.close:1", "rollcall.leave:1:2:2")

    add_motion(play, "document", form="open", absent="written")
    add_motion(play, "question")
    open_votes(play)
    head.type("tellers.words:3:2")
    head.press("tellers.fill:2:2", "tellers.mark:*")
    head.upload("tellers.take:2:2")
    head.press("tellers.heard:2:2", "tellers.paper:2:2")

    for mandate in (3, 4):  # too few voters are left for a ballot by phone
        play.edit(Mandate, mandate, to_on=REMOVED_ON)
    add_motion(play, "document", form="secret")
    play.attempt("voting.slips:1")
    with play.preparing():
        head.press(*(f"rollcall.in:1:{unit}:0:0" for unit in play.leaders))
    head.press("voting.open:1")
    head.press("voting.hands:*", keep=False)
    head.press("voting.all:1:1:0", "voting.paper:1:1")


def play_hands(play):
    head = play.head
    with play.preparing():
        open_roll(play)
        head.press(*(f"rollcall.in:1:{unit}:0:0" for unit in play.leaders))
    head.type("quick.typed:1", "Nghỉ giải lao?")
    head.press("quick.open:*", "hands.set:1:no:2:1")
    play.edit(Motion, 1, is_by_hands=True)
    head.type("hands.typed:1:no", "tất cả")
    head.press("hands.show:1:no:c", "hands.enter:*")
    head.press("hands.divided:1:2:10")
    head.press("hands.record:*", keep=False)
    play.attempt("hands.all:1")
    with play.preparing():
        head.type("quick.typed:1", "Họp tiếp buổi chiều?")
        head.press("quick.open:*")
    play.edit(Motion, 2, is_by_hands=True)
    head.press("chair.show:1", "chair.hands:*")
    with play.preparing():
        head.press("chair.count:*")
    head.press("hands.ask:1")
    play.leader.press("hands.check:1")
    stamp = play.leader.find("hands.confirm:*").rpartition(":")[2]
    play.leader.press(f"hands.deny:1:{stamp}:2")
    with play.preparing():  # after a denial, a list is checked before its count
        head.type("quick.typed:1", "Họp tiếp ngày mai?")
        head.press("quick.open:*", "hands.all:3", "voting.end:3")
    play.leader.press("hands.check:1")
    play.leader.press(play.leader.find("hands.object:*") + ":3", keep=False)
    play.leader.press("hands.confirm:*", keep=False)
    play.wait(minutes=5)
    head.press("hands.final:1")
    play.leader.press("hands.dispute:1:2")


def play_tie(play):
    head = play.head
    head.press("agenda.make:1:0:0:1")
    for ties in ("run_off", "lot"):
        add_motion(play, "choice", lines="Sầm Sơn\nBỉm Sơn", share="1/2", ties=ties)
    open_votes(play)
    for motion in (1, 2):
        cast_votes(play, motion, lambda unit: unit % 2)
        head.press(f"voting.end:{motion}")
    head.press("results.round:1")
    head.type("lots.source:2", "Giải đặc biệt xổ số miền Bắc ngày 10/11/2026")
    head.press("lots.commit:2")
    play.wait(days=2)
    head.type("lots.drawn:2", "12345")
    play.deputy.press("lots.show:2", "lots.confirm:*")


def open_table(play):
    scoring.open_period(play)
    scoring.submit_sheets(play)
    scoring.appraise_sheets(play)
    play.head.press(f"agreeing.opened:1:{DUE}")


def play_honours(play):
    head = play.head
    open_table(play)
    play.wait(days=5)
    head.press("agreeing.agreed:1", "agreeing.published:1")
    head.type("honours.named:1:2026:3:0", "Giấy khen")
    head.press("honours.making:1:2026")
    head.press("honours.made:*", keep=False)
    head.press("agenda.make:1:0:0:1")
    add_motion(play, "honour", about="2:2")
    open_votes(play)
    cast_votes(play, 1)
    head.press("voting.end:1")
    head.type("honours.counted:1:2026:CTD_TINH", "2")
    head.press("honours.units:1:2026:0", "honours.row:1:2026:3:0", "honours.quotas:1:2026")
    head.press("honours.levels:1:2026:0", "honours.level:1:2026:central:0")
    head.press("honours.plan:1:2026:3:none:0", "honours.set:1:2026:3:CTD_CP:0")
    head.press("honours.vote:1:2026", keep=False)
    with play.preparing():
        head.type("honours.named:1:2026:3:0", "Giấy khen")
    head.type("honours.withdrawn:1")
    head.press("honours.withdraw:1", keep=False)

    paper = "1:2026:submission"
    head.upload(f"dossier.file:{paper}", docx(), "docx")
    head.press(f"dossier.finished:{paper}", f"dossier.again:{paper}", f"dossier.draft:{paper}")
    head.press("dossier.details:1:2026", "dossier.detail:1:2026:TK:report_no")
    head.type("dossier.typed:1:2026:TK:report_no", "5")
    head.type("dossier.written:1:2026:TK:achievements", keep=False)
    head.press("dossier.answer:1:2026:TK:submission_no:1")
    head.fill("dossier.filled:1:2026:TK:1", {"report_no": "6"})
    head.press("dossier.number:1:2026", keep=False)
    head.press("dossier.zip:1:2026", "dossier.download:1:2026")
    head.press("honours.sending:1:2026")
    head.type("honours.sent_on:1:2026", "21/11/2026")
    head.press("honours.sent:1:2026", "dossier.zip:1:2026")
    head.press("dossier.unsent:1:2026", keep=False)
    head.press("dossier.show:1:2026", f"dossier.paper:{paper}", "dossier.receipt:1:2026")
    head.press("dossier.correct:1:2026", "dossier.correct:1:2026:1")
    head.press("dossier.corrected:*", "dossier.spelt:1:2026", keep=False)
    head.type("dossier.received:1:2026", "125 ngày 21/11/2026")
    head.press("dossier.unsent:1:2026", case="received", keep=False)
    play.attempt("honours.decision:1", "honours.refused:1", "honours.back:1")
    play.attempt("honours.quota:1:2026:CTD_TINH")
    head.type("honours.not_awarded:1", keep=False)
    head.type("honours.decided:1", "12/QĐ-UBND ngày 21/11/2026 của UBND tỉnh")
    head.press("honours.award:1")
    play.attempt("honours.undoing:1")
    head.press("honours.undo:1", keep=False)


def play_deciding(play):
    head = play.head
    scoring.open_period(play)
    scoring.submit_sheets(play)
    scoring.appraise_sheets(play)
    head.press("decide.show:1:2026:TK:points", "decide.present:*")
    head.type("decide.typed:1:2026:TK:table", "17:00 ngày mai")
    head.press("decide.open:*")
    cast_votes(play, 1)
    head.press("voting.end:1", "decide.publish:1")


def reverse_ranks(session):
    """Add a version of the agreed table in which the last unit comes first."""
    first = session.exec(select(TableVersion)).one()
    content = json.loads(first.content)
    units = sorted(content["units"], key=lambda unit: -unit["unit"])
    content["units"] = [{**x, "rank": rank, "honour": ""} for rank, x in enumerate(units, 1)]
    at = first.at + timedelta(hours=1)
    session.add(TableVersion(period_id=1, version=2, at=at, by=1, content=json.dumps(content)))


def play_honour_changes(play):
    head = play.head
    with play.preparing():
        play.database.do(lambda session: edit_honours(session, lambda _honours: []))
        open_table(play)
        play.wait(days=5)
        head.press("agreeing.agreed:1", "honours.level:1:2026:province:0")
        head.type("honours.named:1:2026:2:0", "Cờ thi đua của UBND tỉnh")
        head.press("honours.making:1:2026", "honours.made:*")
    play.wait(days=1)
    play.database.do(reverse_ranks)
    head.press("honours.changes:1:2026", "honours.change:*")


def play_revote(play):
    head = play.head
    open_table(play)
    head.press("agenda.make:1:0:0:1")
    add_motion(play, "score_table")
    open_votes(play)
    head.type("agreeing.corrected:2:2", scoring.CHANGE)
    head.press("objections.record:2:2")
    cast_votes(play, 1)
    head.press("voting.end:1", "agreeing.revote:1")


def play_corrections(play):
    head = play.head
    with play.preparing():
        head.press("agenda.make:1:0:0:1")
        add_motion(play, "head")
        open_votes(play)
        cast_votes(play, 1)
        head.type("voting.why:1")
    head.press("voting.void:1", case="foreseeable")
    play.attempt("consent.give:1", case="cancelling")
    head.press("voting.end:1", "revote.ask:1", "revote.choose:1:unit", "revote.preview:1")
    head.type("revote.why:1")
    head.press("revote.timing:*", keep=False)
    head.press("revote.open:*")
    add_motion(play, "head")
    head.type("revote.reason:3")


def play_election(play):
    head = play.head
    head.press("agenda.make:1:0:0:1")
    add_motion(play, "head")
    open_votes(play)
    cast_votes(play, 1)
    head.press("voting.end:1")
    head.type("election.typed:1", "01/01/2027 - 31/12/2027")
    head.press("election.record:*", "handover.show:1:2026", "handover.give:*")
    play.leader.press("handover.show:1:2026", "handover.take:*")
    head.press("handover.minutes:1:2026")


def play_succession(play):
    def end_year(session):
        session.add(Dossier(cluster_id=1, year=2026, sent_on=play.now.date(), by=1, at=play.now))
        unit_id = insert_unit(session, "so-y-te", "Sở Y tế", "Y tế")  # nobody of it has joined
        session.add(Membership(cluster_id=1, unit_id=unit_id, from_on=date(2026, 1, 1)))
        return unit_id

    unit_id = play.database.do(end_year)
    play.head.press(f"handover.successor:1:2026:{unit_id}", "handover.name:*", "handover.invite:1")
    play.head.press("handover.unnaming:1:2026", "handover.unname:*")


def play_roster_successor(play):
    def add_term(session):
        unit_id = find_actor(session, ACCOUNTS["leader"], play.now.date()).seats[0].unit_id
        days = {"from_on": date(2027, 1, 1), "to_on": date(2027, 12, 31)}
        session.add(OfficeTerm(cluster_id=1, unit_id=unit_id, office=Office.HEAD, **days))

    play.database.do(add_term)
    play.head.press("handover.begin:1:2026")
