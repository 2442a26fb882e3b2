"""A screen tells the channels what its notice means."""

import pytest
from markupsafe import Markup, escape

from bot.page.rendering.screen_content import read_content
from bot.sending.screen_json import restore_notice, serialize_screen
from handlers.toolkit.notice_tone import NoticeTone, find_tones
from handlers.toolkit.screen import InputField, PageParts, Screen

SHEET = Screen(Markup("✅ Submitted"))


@pytest.mark.parametrize(
    ("notice", "tone", "confirms", "warns"),
    [
        ("⚠️ At most 5 points.", NoticeTone.WARNING, False, True),
        ("✅ Vote recorded.", NoticeTone.RECEIPT, True, False),
        ("✓ I.1: 5 points", NoticeTone.PROGRESS, True, False),
        ("You wrote: ⚠️ urgent", NoticeTone.PLAIN, False, False),
    ],
)
def test_a_notice_keeps_its_tone_when_it_is_stored(notice, tone, confirms, warns):
    stored = serialize_screen(SHEET.with_notice(escape(notice)))
    screen = restore_notice(SHEET, stored)

    assert screen.notice_tone is tone
    assert tone.confirms is confirms
    assert screen.warns is warns
    assert read_content(stored).warns is warns


def test_the_newest_of_several_notices_sets_the_tone():
    screen = SHEET.with_notice(Markup("⚠️ Line 2 is unclear.")).with_notice(Markup("✓ I.1"))

    assert screen.notice_tone is NoticeTone.PROGRESS
    assert find_tones(screen.notice) == {NoticeTone.PROGRESS, NoticeTone.WARNING}


def test_a_screen_may_warn_without_a_notice():
    refusal = Screen(Markup("⚠️ The file cannot be read."))
    form = Screen(
        Markup("Dates"), page=PageParts(fields=(InputField("day", "Day", wrong="It has passed."),))
    )

    assert [screen.warns for screen in (refusal, form, SHEET)] == [True, True, False]
    assert refusal.notice_tone is NoticeTone.PLAIN
