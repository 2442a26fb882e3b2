"""Reading, editing and adopting a criteria table."""

from tests.criteria.own_tables import word_file

WITH_GAPS = """TT\tNội dung\tĐiểm chuẩn
I\tNHIỆM VỤ\t60
1\tThu ngân sách\t30
2\tCải cách hành chính\t20
II\tĐOÀN THỂ\t40
1\tChi bộ\t20
2\tCông đoàn\t10"""


def play_criteria(play):
    head = play.head
    head.press("criteria.paper:1", "criteria.file:1:2026")
    head.upload("criteria.take:1:2026", word_file(), "docx")
    head.press("transcript.confirm:1:1", keep=False)
    head.type("transcript.paste:1:2026", WITH_GAPS)
    head.press("transcript.file:1", keep=False)
    head.press("transcript.choose:1:2:0:0:1", keep=False)
    head.type("transcript.points:1:2:0", "50", keep=False)
    head.press("transcript.skip:1:2", keep=False)
    head.type("transcript.number:1:2", "30", keep=False)
    head.press("transcript.say:1:2:0")
    head.fill("transcript.correct:1", {"points.3": "30"})
    head.press("transcript.back:*")

    head.press("period.sample:1:2027:TK", keep=False)
    head.press("criteria.reuse:1:2027", "criteria.drafted:2")
    head.press("criteria.vote:1:2027", keep=False)
    play.attempt("criteria.faults:1:2026")
    play.attempt("criteria.table:1")
    play.attempt("criteria.paper:2", case="draft")
    head.type("outline.find:2", "I.2")
    row = head.card.route.partition(":")[2]
    head.type(f"outline.typed:{row}:wording", keep=False)
    head.type(f"outline.corrected:{row}", "25", keep=False)
    head.fill(f"outline.typed:{row}:wording", {"text": "Chuyển đổi số"}, keep=False)
    head.press(f"outline.edit:{row}:binary", "outline.undo:*", "rules.one:2:ballot_defaults")
    head.type("rules.typed:*", "80%", keep=False)
    head.fill("rules.typed:*", {"text": "80%"}, keep=False)
    head.press("rules.set:*", keep=False)  # adopting this lower rule would need a second office
    head.press("rules.one:2:honours", "rules.remove:*", "rules.undo:*")
    head.press("criteria.adopting:2", "criteria.adopt:*")
