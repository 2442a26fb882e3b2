"""How each kind of mistake is made, mended from the screen that shows it, and checked afterwards.

A repair names the words that the head looks for. It knows no address and calls no action.
"""

import re
from abc import ABC, abstractmethod
from datetime import timedelta

from models.honours.tables import HonourProposal
from models.scoring.tables import Reopening
from tests.meetings.signer_helpers import let_leaders_sign
from tests.newcomer.browser import read_text
from tests.newcomer.checks import COUNT_MINUTES, MINUTES, REPORT, SUBMISSION, read_archive
from tests.newcomer.mind import CLAIMS_FIFTEEN, Mind, misspell
from tests.newcomer.mishaps import Kind, Moment
from tests.newcomer.user import IfOffered, Typed, log

FLAG, STATE_FLAG = "Cờ thi đua của UBND tỉnh", "Cờ thi đua của Chính phủ"


class Mistake(ABC):
    """Interrupts a newcomer twice: to make the mistake, and to mend it at its moment."""

    reason = ""
    """What the minutes must say of it."""
    papers = (MINUTES, COUNT_MINUTES)
    """The papers that give the reason."""
    is_made = is_mended = False

    def __init__(self, mishap, cluster):
        self.mishap, self.cluster, self.plan = mishap, cluster, cluster.plan

    async def interrupt(self, user):
        """Make or mend the mistake if the user's screen is the place for it; say whether it was."""
        if self.is_mended:
            return False
        if not self.is_made:
            self.is_made = await self.make(user)
            return self.is_made
        if not self.is_noticed(user):
            return False
        log.debug("!! %s notices %s", user.mind.unit, self.mishap)
        await self.mend(user)
        self.is_mended = True
        await user.go_home()
        return True

    def is_at(self, user, moment):
        """Say whether the head has that screen before her, at the end of the mishap's year."""
        today = self.cluster.today
        is_year_end = today.month in (12, 1) and (today - timedelta(31)).year == self.mishap.year
        return is_year_end and bool(re.search(moment.value, user.browser.text))

    def is_noticed(self, user):
        return self.is_at(user, self.mishap.moment)

    @abstractmethod
    async def make(self, user):
        """Make the mistake if this screen is the place for it, and say whether it was."""

    @abstractmethod
    async def mend(self, user):
        """Find the repair from the screen that shows the mistake, and make it."""

    def check(self, papers):
        """Check the year's latest dossier."""
        for number in self.papers:
            assert self.reason in papers[number].text, papers[number].text


class Misspelling(Mistake):
    """A name is typed with a wrong accent."""

    @property
    @abstractmethod
    def right(self):
        """The name as it should be spelt."""

    @property
    def wrong(self):
        return misspell(self.right)

    def read_in_dossier(self, user):
        papers = read_archive(self.cluster.archives[self.mishap.year])
        assert self.wrong in papers[MINUTES].text, str(user)

    def check(self, papers):
        (word,) = set(self.wrong.split()) - set(self.right.split())
        assert [paper.name for paper in papers.values() if word in paper.text] == []
        assert self.right in papers[MINUTES].text


class MisspeltUnit(Misspelling):
    @property
    def right(self):
        return self.mishap.unit

    async def make(self, user):
        main = user.browser.main_button
        typed, _ = user.fill_in(main)
        if not any(self.right in text for text in typed.values()):
            return False
        await user.press(
            main, {x: text.replace(self.right, self.wrong) for x, text in typed.items()}
        )
        return True

    def is_noticed(self, user):
        if self.mishap.moment is Moment.REVIEW:  # the table may be opened in any month
            return bool(re.search(f"{Moment.REVIEW.value} ?Tổng kết", user.browser.text))
        return super().is_noticed(user)

    async def mend(self, user):
        if self.mishap.moment is Moment.REVIEW:
            way = (shorten(self.wrong), "Sửa đơn vị")
        else:
            self.read_in_dossier(user)
            way = ("Sửa tên đơn vị, tên người", shorten(self.wrong))
        await user.repair(*way, "Sửa tên đơn vị", Typed(self.right), prefer="Sửa lỗi viết sai")


class MisspeltPerson(Misspelling):
    @property
    def right(self):
        return Mind(self.plan, self.mishap.unit).name

    async def make(self, user):
        if user.mind.answer(user.browser.text) != self.right:
            return False
        await user.send(self.wrong)
        return True

    async def mend(self, user):
        self.read_in_dossier(user)
        way = (
            "Sửa tên đơn vị, tên người",
            shorten(self.mishap.unit),
            self.wrong,
            IfOffered("Sửa họ tên"),
        )
        await user.repair(*way, Typed(self.right), prefer="Đúng, sửa họ tên")


class WrongScore(Mistake):
    """A unit's points are typed too low, in its own sheet or from its paper."""

    reason, papers = "gõ nhầm điểm khi nhập", (MINUTES,)
    TOO_LOW_BY = 5
    is_in_period = False

    async def make(self, user):
        text, unit = user.browser.text, self.mishap.unit
        if period := re.search(r"(?:[Tt]ự chấm điểm|Nhập thay:).*?((Sơ|Tổng) kết.*?\d{4})", text):
            self.is_in_period = period[1] == f"Tổng kết năm {self.mishap.year}"
        if self.is_in_period and user.mind.unit == unit:
            for row in user.browser.rows_to_confirm:  # even if the item has full marks
                if re.match(CLAIMS_FIFTEEN, read_text(row)):
                    await user.press(row)
                    text = user.browser.text
        is_own = user.mind.unit == unit and re.search("tối đa 15 điểm.*bao nhiêu điểm", text)
        is_on_paper = re.search(f"Nhập thay: ({unit}|{misspell(unit)}) .*Tổng điểm của đơn", text)
        if not (self.is_in_period and (is_own or is_on_paper)):
            return False
        self.part, self.right = "II." if is_own else "Điểm cả bảng", user.mind.answer(text)
        await user.send(str(int(self.right) - self.TOO_LOW_BY))
        return True

    async def mend(self, user):
        await user.tap("Kết quả", in_menu=True)
        unit = self.mishap.unit
        total = 100 - self.plan.lost_points[self.plan.units.index(unit)] - self.TOO_LOW_BY
        await user.repair(
            re.compile(rf"{shorten(unit)}\D* {total}\b"),
            self.part,
            Typed(f"{self.right} vì {self.reason}"),
        )

    def check(self, papers):
        super().check(papers)
        if self.mishap.moment is Moment.HONOURS:  # the hall has waited for the right ranks
            (request,) = self.cluster.stage.rows(Reopening)
            proposals = self.cluster.stage.rows(HonourProposal, year=self.mishap.year)
            assert min(proposal.at for proposal in proposals) > request.confirmed_at


class MistakeOfTheHall(Mistake):
    """Made at its moment, and seen on the very next screen."""

    def is_noticed(self, _):
        return True


class StrayVote(MistakeOfTheHall):
    """A vote is opened before the hall is ready for it."""

    reason = "Lý do: Mở nhầm biểu quyết"

    async def make(self, user):
        if not self.is_at(user, self.mishap.moment):
            return False
        if self.mishap.moment is Moment.ELECTION:
            await user.tap(shorten(user.mind.list_candidates()[-1]))
        await user.press(user.browser.main_button)
        if user.find_controls("Vẫn mở bỏ phiếu"):  # she overlooks that too few units can vote
            await user.tap("Vẫn mở bỏ phiếu")
        return True

    async def mend(self, user):
        await user.repair("Hủy biểu quyết", "Mở nhầm", prefer="Hủy cả")


class EarlyClosing(MistakeOfTheHall):
    reason, papers = "chủ trì mở lại hội nghị để họp tiếp", (MINUTES,)

    async def make(self, user):
        if not self.is_at(user, self.mishap.moment):
            return False
        user.cluster.stage.do(let_leaders_sign)
        await user.tap("Cả chương trình", "Bế mạc")
        if "Mời xác nhận kết quả giơ tay" in user.browser.text:
            await user.tap("Mời xác nhận kết quả giơ tay")
            closing = user.browser.tree.base_url
            await user.cluster.stage.later(seconds=5)
            for other in (x for x in user.cluster.users if x is not user):
                await other.run_errands(is_in_meeting=True)
            await user.browser.open(closing)
        await user.tap("Bế mạc dù còn")
        return True

    async def mend(self, user):
        assert "Chưa xong" in user.browser.text
        await user.repair("Mở lại cuộc họp")


class WrongHonour(Mistake):
    """The best unit is put up for the government's flag instead of the province's."""

    reason = "Lý do: Đưa nhầm hình thức"

    async def make(self, user):
        if not self.is_at(user, Moment.HONOURS):
            return False
        await user.tap(shorten(self.unit), STATE_FLAG)
        return True

    @property
    def unit(self):
        return self.plan.units[self.plan.lost_points.index(0)]

    async def mend(self, user):
        await user.repair("Biểu quyết lại", STATE_FLAG, "Nhầm hình thức", FLAG)

    def check(self, papers):
        super().check(papers)
        assert f"- {FLAG}: {self.unit} (" in papers[SUBMISSION].text
        assert STATE_FLAG not in papers[SUBMISSION].text + papers[REPORT].text


class UndeservedHonour(Mistake):
    """An honour has passed for a unit that turns out to be barred from it."""

    reason = "Đơn vị có cán bộ bị kỷ luật"
    is_made = True  # by the hall, which passes what is suggested

    async def make(self, _):
        return True

    async def mend(self, user):
        await user.tap("khen thưởng" if self.mishap.moment is Moment.SENT else "Các đề nghị")
        rows = [read_text(row) for row in user.browser.buttons]
        last = [row for row in rows if "đã đề nghị" in row][-1]
        await user.repair(last, "Rút đề nghị", Typed(self.reason))

    def check(self, papers):
        super().check(papers)
        (unit,) = re.findall(r"đã rút đề nghị đối với (.+?)\. Lý do", papers[MINUTES].text)
        assert f"{unit} (" not in papers[SUBMISSION].text


class WrongElection(Mistake):
    """The head taps another unit than the hall has named, and it is elected."""

    reason = "Lý do: Đưa nhầm đơn vị ra biểu quyết"

    async def make(self, user):
        if not self.is_at(user, Moment.ELECTION):
            return False
        await user.tap(shorten(user.mind.list_candidates()[-1]))
        return True

    async def mend(self, user):
        right, *_, wrong = map(shorten, user.mind.list_candidates())
        assert re.search(f"Cụm trưởng[^:]*: {wrong}", user.read_screen())
        which = ("Cụm trưởng",) if self.mishap.moment is Moment.CLOSING else ()
        await user.repair("Bầu lại", *which, "Nhầm đơn vị", right)


MISTAKES = {
    Kind.MISSPELT_UNIT: MisspeltUnit,
    Kind.MISSPELT_PERSON: MisspeltPerson,
    Kind.UNDESERVED_HONOUR: UndeservedHonour,
    Kind.WRONG_SCORE: WrongScore,
    Kind.EARLY_CLOSING: EarlyClosing,
    Kind.STRAY_VOTE: StrayVote,
    Kind.WRONG_HONOUR: WrongHonour,
    Kind.WRONG_ELECTION: WrongElection,
}


def shorten(unit):
    """Return the words by which people find a unit in a list."""
    return " ".join(unit.split()[:3])
