"""A head who holds only her notes, and answers whatever the screen asks."""

import re

from tests.voting.write_up import telling_helpers as labels
from tests.voting.write_up.invented import facts as f
from tests.voting.write_up.write_up_helpers import PHOTO

WAY_LABELS = {
    f.UNANIMOUS: labels.UNANIMOUS,
    f.HANDS: labels.DISSENT,
    f.SLIPS: labels.SLIPS,
    f.AGREED: labels.AGREED,
}
MARK_WORDS = {f.YES: "đồng ý", f.NO: "không đồng ý", f.ABSTAIN: "không ý kiến"}
SEQUEL_LABELS = {
    f.DECLARED: ("Công nhận",),
    f.ANOTHER_ROUND: ("Bầu tiếp vòng 2",),
    f.NOBODY: ("Chưa bầu được ai", "Không thông qua"),
}
MOST_QUESTIONS = 60


class Head:
    """Tells her `notes` through a `Teller`. No question may come twice in one telling."""

    def __init__(self, teller, notes, rng):
        self.teller, self.notes, self.rng = teller, notes, rng
        self._replies = {
            "Họp lúc nào": self._tell_start,
            "Họp ở đâu": lambda: [self.notes.place],
            "Ai chủ trì": lambda: ["Nguyễn Văn An, Chủ tịch"],
            "Đơn vị nào vắng": lambda: [", ".join(sorted(self.notes.absent)) or "không"],
            "Trình khen lên cấp nào": lambda: ["[UBND tỉnh]"],
            "Đổi khen thưởng thì nhắn": self._tell_ranking,
            "là đơn vị nào": self._tell_nominees,
            "Biểu quyết thế nào": self._tell_way,
            "Bầu thế nào": self._tell_way,
            "Mỗi đơn vị được mấy phiếu": self._tell_figures,
            "Ví dụ: 6 đồng ý": self._tell_figures,
            "Đơn vị nào không đồng ý": self._tell_dissent,
            "Đơn vị nào giơ tay chọn": self._tell_supporters,
            "phiếu còn lại là phiếu gì": self._tell_figures,
            "Cuộc họp đã xử lý thế nào": self._tell_sequel,
            "Có ký giao ước không": self._tell_contents,
            "gửi ảnh trang chữ ký": lambda: [*self.notes.unsigned, PHOTO],
        }

    async def reach_read_back(self):
        asked = []
        while labels.READ_BACK not in (text := self.teller.text):
            reply = next((x for words, x in self._replies.items() if words in text), None)
            assert reply, f"an unknown question:\n{text}"
            assert text not in asked, f"asked twice:\n{text}"
            assert len(asked) < MOST_QUESTIONS
            asked.append(text)
            for answer in reply():
                await self.teller.tell(answer)
                assert "⚠️" not in self.teller.text, f"{answer!r} at:\n{text}\n{self.teller.text}"

    async def correct(self, line, text, facts):
        """Correct a line of the read-back, and answer what follows from the right facts."""
        self.notes = facts
        number = re.search(rf"(\d+)\. {line}", self.teller.text)[1]
        await self.teller.tell(
            *([f"{number} {text}"] if self.rng.random() < 0.7 else [number, text])
        )
        assert "⚠️" not in self.teller.text, f"{text!r}:\n{self.teller.text}"
        await self.reach_read_back()

    def _tell_start(self):
        return [f"{self.notes.hour:%H:%M} 15/12"]

    def _tell_ranking(self):
        notes = self.notes
        changes = [f.write_change(unit, points) for unit, points in notes.changes.items()]
        honours = []
        if {*notes.honours} != notes.suggestion:
            honours = ["\n".join([*self._write_honours(), "còn lại không"])]
        return [*changes, *honours, self._choose_way([f.TABLE, f.HONOURS])]

    def _write_honours(self):
        honours = self.notes.honours
        if self.rng.random() < 0.5:
            return [f"{unit} {name}" for unit, name in honours]
        names = dict.fromkeys(name for _, name in honours)
        return [f"{name}: {', '.join(x for x, own in honours if own == name)}" for name in names]

    def _tell_nominees(self):
        notes = self.notes
        if f.HEAD not in self.teller.text:
            return [self._write_nominees(f.DEPUTY) if notes.find_winner(f.HEAD) else "chưa"]
        head = f"trưởng {self._write_nominees(f.HEAD)}"
        return [
            f"{head}; phó {self._write_nominees(f.DEPUTY)}" if notes.find_winner(f.HEAD) else head
        ]

    def _write_nominees(self, office):
        nominees = self.notes.nominees[office]
        if len(nominees) == 1 or self.rng.random() < 0.3:
            return ", ".join(nominees)
        count = self.notes.count(office)
        return ", ".join(f"{unit} {count[unit]}" for unit in nominees)

    def _tell_way(self):
        return [
            self._choose_way([matter for matter in self.notes.ways if matter in self.teller.text])
        ]

    def _choose_way(self, matters):
        way, *others = {self.notes.ways[matter] for matter in matters}
        if others:
            return "[mỗi việc một cách]"
        return (
            "[Giơ tay]"
            if way == f.HANDS and self.notes.list_rivals(matters[0])
            else f"[{WAY_LABELS[way]}]"
        )

    def _find_vote(self):
        return max((vote for vote in self.notes.marks if vote in self.teller.text), key=len)

    def _tell_figures(self):
        return [self._write_figures(self._find_vote())]

    def _write_figures(self, vote):
        count = self.notes.count(vote)
        if rivals := self.notes.list_rivals(vote):
            invalid = [f"{count[f.INVALID]} không hợp lệ"] if count[f.INVALID] else []
            return ", ".join([*(f"{unit} {count[unit]}" for unit in rivals), *invalid])
        if count.keys() == {f.YES}:
            return f"{count[f.YES]}/{count[f.YES]} phiếu"
        words = MARK_WORDS | {f.INVALID: "không hợp lệ"}
        return ", ".join(f"{votes} {words[mark]}" for mark, votes in count.items())

    def _tell_dissent(self):
        marks = self.notes.get_marks(self._find_vote())
        dissent = [f"{unit} {MARK_WORDS[mark]}" for unit, mark in marks.items() if mark != f.YES]
        return [", ".join(dissent) or "không ai"]

    def _tell_supporters(self):
        candidate = re.search(r"giơ tay chọn (.+) \(", self.teller.text)[1]
        marks = self.notes.get_marks(self._find_vote())
        return [", ".join(unit for unit, mark in marks.items() if mark == candidate) or "không ai"]

    def _tell_sequel(self):
        sequel = self.notes.find_sequel(self._find_vote())
        return [f"[{label}]" for label in SEQUEL_LABELS[sequel] if self.teller.is_offered(label)]

    def _tell_contents(self):
        lines = [f"{number}. {text}" for number, text in enumerate(self.notes.contents, 1)]
        cut = self.rng.randint(2, len(lines))
        return ["\n".join(part) for part in (lines[:cut], lines[cut:]) if part]
