"""A user who knows no route and no label: main button, typed answers and offered choices."""

import logging
import re

from tests.newcomer.browser import read_text
from tests.newcomer.mind import read_as_meant

LONGEST_ERRAND = 400
LONGEST_REPAIR = 5
"""Taps from the screen that shows a mistake; typing and other people's consent do not count."""
SKIPS = re.compile(r"bỏ qua|để sau|hủy|xóa", re.IGNORECASE)
"""What a main button must never say."""
log = logging.getLogger(__name__)


class Typed(str):
    """A step of a repair that is typed, not tapped."""

    __slots__ = ()


class IfOffered(str):
    """A step of a repair that an outgoing head is spared, since she has nothing else to choose."""

    __slots__ = ()


def is_file(answer):
    return isinstance(answer, tuple)


def _read_label(control):
    return read_as_meant(read_text(control))


class Newcomer:
    """Presses on until nothing is left to do. `mind` answers questions from what it knows."""

    def __init__(self, browser, mind, cluster):
        self.browser, self.mind, self.cluster = browser, mind, cluster
        self.taps = 0
        self._looked_at = set()
        self.messages = {}
        """Each message that was read, with the day on which it first stood on the page."""

    def __str__(self):
        return f"{self.mind.unit} on {self.cluster.today}"

    async def run_errands(self, *, is_in_meeting=False):
        """Follow the home screen's main button until that changes nothing; say whether any did.

        A button that has led only to something to read is not pressed again.
        """
        browser, start = self.browser, self.cluster.count_changes()
        for _ in range(LONGEST_ERRAND):
            before = self.cluster.count_changes()
            await browser.press(browser.home_button)
            self.messages = dict.fromkeys(browser.messages, self.cluster.today) | self.messages
            home, is_overdue = (browser.title, read_text(browser.main_button)), browser.is_overdue
            if home in self._looked_at and not (is_overdue or is_in_meeting):
                return before != start
            await self.follow()
            if self.cluster.count_changes() == before:
                self._looked_at.add(home)
                assert not is_overdue, f"{self} is led to a dead end: {browser.text}"
                return before != start
        raise AssertionError(f"{self} never comes to an end: {browser.text}")

    async def follow(self):
        """Take the obvious step on one screen after the other, as long as there is one."""
        browser, seen = self.browser, set()
        for _ in range(LONGEST_ERRAND):
            place = (browser.text, self.cluster.count_changes())
            if place in seen and browser.files:
                return  # the errand was to fetch them
            assert place not in seen, f"{self} is led in a circle to: {browser.text}"
            seen.add(place)
            log.debug("%s sees %s", self.mind.unit, browser.text[:700])
            if not await self.take_step():
                return
            assert not browser.refusal, f"{self} is refused: {browser.text}"
            await self.save_archives()
        raise AssertionError(f"{self} never comes to an end: {browser.text}")

    async def take_step(self):
        browser, mind = self.browser, self.mind
        main = browser.main_button
        if (wanted := mind.prefer(browser)) is not None:
            await self.press(wanted)
        elif await self.cluster.interrupt(self):
            pass
        elif main is not None:
            assert not SKIPS.search(read_text(main)), f"the main button skips: {browser.text}"
            await self.press(main, *self.fill_in(main))
        elif (answer := mind.answer(browser.text)) and (browser.asks_to_type or is_file(answer)):
            await self.send(answer)
        elif browser.options or (browser.asks_to_choose and browser.choices):
            await self.press(mind.choose(browser))
        else:
            return False
        return True

    def fill_in(self, button):
        """Return what is typed into the empty fields of the button's form, and a file."""
        typed, file = {}, None
        for label, field in self.browser.list_fields(button):
            if (field.value or "").strip():
                continue
            is_result = field.get("inputmode") == "decimal" and label == "Kết quả"
            answer = self.mind.achieved if is_result else self.mind.answer(label)
            if field.tag == "select":
                options = field.xpath("./option[@value != '']")
                named = [option for option in options if answer and answer in _read_label(option)]
                answer = named[0].get("value") if named else None
            if answer is None:
                assert field.get("required") is None, f"cannot answer: {label}"
            elif is_file(answer):
                file = answer
            else:
                typed[field.name] = answer
        return typed, file

    def read_screen(self):
        return read_as_meant(self.browser.text)

    def find_controls(self, label, *, in_menu=False):
        """List the buttons and links that have these words, or match this pattern."""
        on_card = "//*[@id='card']//*[self::a or self::button] | //header/button"
        pattern = label if isinstance(label, re.Pattern) else re.escape(read_as_meant(label))
        controls = self.browser.tree.xpath("//nav/a" if in_menu else on_card)
        return [x for x in controls if re.search(pattern, f"{_read_label(x)} {x.get('title')}")]

    async def repair(self, *steps, prefer=None):
        """Take these steps, and confirm by the main button unless one says `prefer`."""
        start = self.taps
        for step in steps:
            if isinstance(step, IfOffered) and not self.find_controls(step):
                continue
            await (self.send(step) if isinstance(step, Typed) else self.tap(step))
            log.debug("%s sees %s", self.mind.unit, self.browser.text[:700])
        confirm, *_ = *(self.find_controls(prefer) if prefer else ()), self.browser.main_button
        assert confirm is not None, f"{self} cannot confirm: {self.browser.text}"
        await self.press(confirm)
        assert not self.browser.refusal, f"{self} is refused: {self.browser.text}"
        assert self.taps - start <= LONGEST_REPAIR, steps

    async def tap(self, *labels, in_menu=False):
        """Press buttons by their words, for the errands that no main button leads to."""
        for label in labels:
            named = self.find_controls(label, in_menu=in_menu)
            assert named, f"no {label!r} on: {self.browser.text}"
            await self.press(named[0], *self.fill_in(named[0]))
            assert not self.browser.refusal, self.browser.text
            await self.cluster.stage.later(seconds=2)

    async def save_archives(self):
        for link in self.browser.files:
            if (name := link.get("href").rpartition("/")[2]).endswith(".zip"):
                self.taps += 1
                year = int(re.search(r"_(\d{4})", name)[1])
                self.cluster.archives[year] = await self.browser.download(link)

    async def go_home(self):
        await self.press(self.browser.home_button)

    async def press(self, control, typed=None, file=None):
        log.debug("    presses %s %s %s", read_text(control), control.get("value"), typed or "")
        self.taps += 1 + bool(file)
        await self.browser.press(control, typed, file)

    async def send(self, answer):
        button = self.browser.send_button
        if is_file(answer):
            log.debug("    sends %s", answer[0])
            self.taps += 1
            await self.browser.press(button, file=answer)
        else:
            log.debug("    types %s", answer)
            await self.browser.press(button, {"text": answer})
