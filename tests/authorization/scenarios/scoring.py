"""A period, from its opening to the published table."""

from bot.files.import_export import import_criteria
from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from models.people.access import load_person_as_actor
from models.people.tables import Cluster, Mandate, Membership, PointsVisible, Role
from models.scoring.queries.sheets.sheet import load_own_sheet_details
from tests.authorization.cast import NEW_YEAR, make_criteria
from tests.authorization.play import WORDS
from tests.criteria.own_tables import word_file
from tests.databases import CLUSTER
from tests.documents.office_files import make_xlsx
from tests.documents.sample_files import picture

DUE, LATER = "20261120T1659Z", "20261125T1659Z"
ANSWERS = "I.1=100\nI.2=30\nI.3=20"
CHANGE = f"25 vì {WORDS}"


def adopt(play, table):
    play.database.do(lambda s: import_criteria(s, CLUSTER, table, play.now, adopted=True))


def open_period(play, code="TK"):
    with play.preparing():
        play.head.press(f"period.open:1:2026:{code}:{DUE}:3")


def submit_sheets(play, units=range(1, 7)):
    with play.preparing():
        for unit in units:
            leader = play.leaders[unit]
            for code, answer in (("I.1", 101 - unit), ("I.2", 30), ("I.3", 20)):
                leader.type(f"sheet.typed:{unit}:{code}:0", str(answer))
            leader.press(f"sheet.check:{unit}", "sheet.submit:*")


def play_accepting(play):
    open_period(play)
    submit_sheets(play)
    play.head.press("appraisal.begin:1")


def appraise_sheets(play):
    with play.preparing():
        play.head.press("agreeing.closed:1")
        for unit in play.leaders:
            play.outside_body.press(f"appraisal.agree:{unit}:3:0")
            appraiser = play.deputy if unit == 1 else play.head
            appraiser.press(f"appraisal.whole:{unit}", "appraisal.accept:*")
    play.wait(days=7)


def read_stamp(play):
    """Return the stamp of sheet 2, which only the button of a letter carries."""

    def work(session):
        leader = load_person_as_actor(session, 2, play.now.date())
        return compute_sheet_stamp(load_own_sheet_details(session, leader, 2, play.now))

    return play.database.do(work)


def play_period(play):
    head, leader = play.head, play.leader
    head.type("period.due:1:2026:TK", "20/11/2026")
    head.press("period.open:*", "period.cancelled:1", "period.restore:1", "board.remind:1:0")
    play.attempt("period.new:1", "period.manage:1", "period.cancel:1")
    play.attempt("ranking.excel:1", case="scoring")
    head.type("period.move:1", "23/11/2026")
    moved = head.find("period.moved:*")
    head.press(moved.replace("moved", "extend"), keep=False)
    head.press(moved)
    leader.type("extension.ask:2")
    leader.press("extension.send:2")
    head.press("extension.decline:2", keep=False)
    head.type("extension.date:2", "25/11/2026")
    head.type(f"extension.confirm:2:{LATER}")
    head.press("extension.grant:*", keep=False)
    submit_sheets(play, [2])
    head.type("board.reason:2")
    head.type("board.due:2", "25/11/2026")
    head.press("board.returned:*", "board.unreturn:2")
    head.type("timer.show:1:sheets", "27/11/2026")
    head.press("timer.set:*", "timer.end:1:sheets", keep=False)
    adopt(play, make_criteria(title_vi="Bảng tiêu chí sửa đổi"))
    head.press("swap.show:1", "swap.apply:*")
    draft = make_criteria(title_vi="Bảng tiêu chí sửa lần nữa")
    play.database.do(lambda s: import_criteria(s, CLUSTER, draft, play.now, adopted=False))
    head.press("swap.draft:3", "swap.adopt:*")


def play_midyear(play):
    periods = [{"code": code, "name_vi": code, "ranked": True} for code in ("SK6", "TK")]
    adopt(play, make_criteria(periods=periods))
    open_period(play, "SK6")
    with play.preparing():
        play.leader.type("sheet.noted:2:2")
    submit_sheets(play, [2])
    open_period(play)
    play.leader.press("sheet.midyear:8:2:0", "sheet.reuse:8:2", keep=False)


def play_sheet(play):
    leader, officer = play.leader, play.officer
    open_period(play)
    play.database.do(share_unit)
    leader.press("sheet.set:2:2:10:0", "sheet.step:2:2:10:0", "workbook.get:2", keep=False)
    leader.fill("sheet.filled:2", {"I.2": "30"}, keep=False)
    leader.fill("sheet.entered:2:1", {"result-0": "90"}, keep=False)
    leader.press("sheet.none:2", "sheet.later:2:2", "sheet.singly:2:0:0", keep=False)
    play.head.press("features.singly:1:1", keep=False)
    leader.press("sheet.part:2:0", "sheet.rest:*", "sheet.unrest:*")
    leader.press("sheet.check:2")
    leader.press("sheet.full:*", keep=False)
    leader.type("sheet.typed:2:2:2", "30")
    leader.press("sheet.item:2:2")
    leader.press("sheet.undo:*", keep=False)
    with play.preparing():
        leader.type("sheet.typed:2:1:0", "950")
    leader.press("sheet.meant:2:1:0:1", keep=False)
    with play.preparing():
        leader.type("sheet.typed:2", "I.1=10%\nI.2=1\nI.3=1")
    leader.press("sheet.sure:2")
    with play.preparing():
        leader.type("sheet.typed:2", "I.1=40")
    leader.press("sheet.mean:2:points", keep=False)
    leader.type("sheet.noted:2:2")
    leader.press("sheet.unnote:2:2")
    leader.type("workbook.paste:2", "TT\tNội dung\tTự chấm")
    leader.upload("workbook.take:2", make_filled_table(), "xlsx")
    leader.press("filing.instead:2", keep=False)
    leader.press("workbook.column:2:0")
    leader.fill("workbook.correct:2", {"points.1": "1"})
    leader.press("workbook.apply:*")

    with play.preparing():
        play.head.upload("workbook.take", word_file(), "docx")
    play.head.press("filing.criteria:1", keep=False)
    leader.upload("filing.take:2")
    leader.press("filing.put:2:2", "filing.signed:2", "filing.report:2", keep=False)
    leader.type("filing.typed:2", "2", keep=False)
    for caption in ("lễ ra quân", "đường hoa"):
        leader.upload("filing.take:2", caption=caption)
    leader.press("filing.drop:*", keep=False)
    leader.upload("evidence.named:2:2", keep=False)
    leader.upload("evidence.follow:2:2", keep=False)
    leader.upload("evidence.take:2:2")
    leader.type("evidence.typed:2:2", "https://example.org/bao-cao")
    leader.type("evidence.described:1", "12/QĐ-UBND ngày 05/10/2026 của UBND tỉnh")
    leader.press("evidence.move:1:3:0", "evidence.signed:1:0", keep=False)
    leader.type("evidence.moved:1::0", "I.3", keep=False)
    leader.press("evidence.see:1", "evidence.send:1", "evidence.all:2:2", "evidence.remove:1")
    leader.upload("sheetfiles.take:2")
    play.edit(Cluster, 1, points_visible=PointsVisible.ALWAYS)
    play.attempt("sheet.paper:2", "sheetfiles.send:2:1", case="points-public")
    play.edit(Cluster, 1, points_visible=PointsVisible.PUBLISHED)
    leader.press("sheetfiles.send:2:1", "sheetfiles.remove:2:1", "sheet.paper:2", "sheet.picture:2")
    play.head.press("board.bundle:1")
    leader.press("mailing.ask:sheet:2")
    leader.type("mailing.typed:sheet:2", "an@example.org")
    leader.press("mailing.send:sheet:2")

    leader.press("sheet.check:2", "sheet.submit:*", "sheet.withdraw:2")
    play.head.press("approval.choose:1:1")
    officer.press("sheet.check:2", "approval.hand:*")
    leader.type("approval.why:2", keep=False)
    leader.press("sheet.check:2")
    leader.press("sheet.submit:*", case="leaders-approve", keep=False)
    leader.press(f"approval.submit:2:{read_stamp(play)}")


def make_filled_table():
    items = make_criteria()["sections"][0]["children"]
    rows = [(item["code"], item["name_vi"], *[item["max"]] * 3) for item in items]
    return make_xlsx([("TT", "Nội dung", "Điểm chuẩn", "Tự chấm 6 tháng", "Tự chấm cả năm"), *rows])


def play_batch(play):
    open_period(play)
    items = make_criteria()["sections"][0]["children"]
    rows = [(item["code"], item["name_vi"], item["max"], item["max"]) for item in items]
    table = make_xlsx([("TT", "Nội dung", "Điểm chuẩn", "Tự chấm"), *rows])
    play.head.upload("batch.take:1", table, "xlsx")
    play.head.press("batch.assign:1:*:2", "batch.save:*")
    play.head.type("batch.typed:1", "Kho bạc 95")


def play_proxy(play):
    head = play.head
    open_period(play)
    play.secretary.type("proxy.typed:1", ANSWERS, case="heads-sheet")
    with play.preparing():
        head.upload("proxy.take:2", make_filled_table(), "xlsx")
    head.press("proxy.column:2:0")
    head.fill("proxy.correct:2", {"points.1": "1"})
    head.fill("proxy.filled:2", {"I.2": "30"})
    head.press("proxy.workbook:2", "proxy.clear:2:0", "proxy.dated:2:2026-11-09")
    head.type("proxy.dated:2", "09/11/2026")
    head.type("proxy.typed:2", ANSWERS)
    head.upload("proxy.take:2")
    head.press("proxy.save:*")
    head.press("proxy.move:2:1:6:0", "proxy.remove:2:1", "proxy.confirm:2:1", keep=False)
    play.leader.press("proxy.replace:2", "proxy.keep:2")
    head.press("approval.choose:1:1")
    play.leader.press("proxy.confirm:2:1", case="leaders-approve")


def play_appraisal(play):
    head, leader = play.head, play.leader
    open_period(play)
    for payload in ("evidence.take:2:2", "evidence.take:2:3", "sheetfiles.take:2"):
        leader.upload(payload)
    submit_sheets(play)
    head.press("agreeing.closed:1", "appraisal.appoint:1:3")
    head.press("appraisal.agree:2:1:0", case="appointed", keep=False)
    head.press("appraisal.dismiss:1:3", "appraisal.agree:2:1:0")
    head.press("evidence.send:1", "sheetfiles.send:2:1", case="submitted")
    play.deputy.press("appraisal.agree:1:1:0", case="heads-sheet")
    head.press("appraisal.rest:2:0:1", keep=False)
    play.outside_body.press("evidence.send:2", "appraisal.agree:2:3:0", case="outside-item")
    play.attempt("ranking.excel:1", case="appraisal")
    play.attempt("evidence.all:2:2", case="submitted")
    play.attempt("appraisal.appoint:1:9", case="foreign-unit")
    play.attempt("appraisal.show:1")
    play.attempt("appraisal.accept:2:1:9950")
    head.press("appraisal.show:1")
    head.press("appraisal.all:*", keep=False)
    play.attempt("evidence.of:2:2")
    head.type("appraisal.asked:2:2")
    leader.upload("explaining.enclose:1", picture(size=(61, 40)))
    leader.type("explaining.replied:1")
    head.type("appraisal.typed:2:2:0", CHANGE, keep=False)
    with play.preparing():
        head.type("appraisal.typed:2:2:0", "20")
    head.type("appraisal.because:*")
    head.press("appraisal.save:*")
    head.press("appraisal.tell:2")

    leader.press("explaining.accept:2", keep=False)
    leader.type("explaining.typed:2:2")
    leader.upload("explaining.take:2:2", picture(size=(62, 40)))
    leader.press("explaining.send:2:2")
    head.type("appraisal.kept:2", keep=False)
    head.type("appraisal.conceded:2", CHANGE, keep=False)
    with play.preparing():
        head.type("appraisal.conceded:2", "25")
    head.type("appraisal.granted:2")
    head.press("appraisal.reply:*")


def share_unit(session):
    """Make unit 2 a member of the other cluster too, where unit 3's leader speaks for it."""
    there = {"cluster_id": 2, "unit_id": 2, "from_on": NEW_YEAR}
    session.add_all([Membership(**there), Mandate(person_id=3, role=Role.LEADER, **there)])


def play_cross(play):
    head, leader = play.head, play.leader
    open_period(play)
    submit_sheets(play)
    head.press("agreeing.closed:1")
    head.type("cross.conflicted:1:2:3")
    head.press("cross.reconcile:1:2:3", "cross.setup:1")
    head.type("cross.due:1", "20/11/2026")
    head.press("cross.open:1", "cross.remind:1")
    head.type("cross.move:1", "25/11/2026")
    head.press("cross.moved:*")
    play.database.do(share_unit)
    leader.press("cross.mine:1")
    task = leader.find("cross.task:*").split(":")[1]
    leader.press(f"cross.agree:{task}:1:0", keep=False)
    leader.type(f"cross.typed:{task}:2:0", CHANGE, keep=False)
    with play.preparing():
        leader.type(f"cross.typed:{task}:2:0", "20")
    leader.type("cross.because:*")
    leader.press("cross.save:*")
    leader.press(f"cross.sure:{task}", "cross.rest:*", "cross.submit:*", f"cross.withdraw:{task}")
    play.attempt("cross.sheets:1", "cross.results:2:0", case="blind")
    head.press("cross.closed:1:1")


def play_table(play):
    head, deputy = play.head, play.deputy
    year = {"code": "TK", "name_vi": "Tổng kết năm", "from_periods": "mean"}
    adopt(play, make_criteria(periods=[{"code": "Q3", "name_vi": "Quý III", "ranked": True}, year]))
    open_period(play, "Q3")
    submit_sheets(play)
    appraise_sheets(play)
    head.type("agreeing.until:1", "20/11/2026")
    head.press("agreeing.opened:*", "ranking.picture:1", "ranking.pdf:1", "ranking.excel:1")
    head.press("sheet.paper:2", case="open")
    head.type("ranking.imagined:2:2", "25")
    head.type("agreeing.grounded:2:1")
    head.type("agreeing.grounded:2:1", case="lift")
    head.type("agreeing.grounded:1:1")
    head.type("agreeing.grounded:1:1", case="lift-heads", keep=False)
    play.leader.type("objections.said:2:2")
    play.leader.press("objections.objected:2:2")
    head.type("objections.answer:1", CHANGE)
    head.press("objections.send:1", case="cut", keep=False)
    head.type("objections.answer:1", f"giữ nguyên vì {WORDS}")
    head.press("objections.send:1")
    head.type("agreeing.corrected:2:2", CHANGE)
    head.press("objections.record:1:2", case="heads-sheet", keep=False)
    head.press("objections.record:2:2")
    play.wait(days=5)
    head.press("agreeing.agreed:1", "agreeing.published:1", "record.take:1:2026")
    head.press("period.taken:1:2026", keep=False)
    for sheet, case in ((2, ""), (1, "heads-sheet")):
        head.type(f"agreeing.corrected:{sheet}:2", f"20 vì {WORDS}")
        head.press(f"agreeing.request:{sheet}:2")
        deputy.press("agreeing.second:1")
        deputy.press("agreeing.confirm:*", case=case)
    head.type("agreeing.reason:1")
    head.press("agreeing.ask:1")
    play.attempt("agreeing.second:1")
    deputy.press("agreeing.dropped:1", f"agreeing.reopened:1:{LATER}", keep=False)
