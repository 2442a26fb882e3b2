"""How screens become HTML: components for a layout, and the default rendering for plain text."""

from dataclasses import replace
from datetime import UTC, datetime
from random import Random

import pytest
from lxml.html import fromstring
from markupsafe import Markup

from bot.page.rendering import chat_html
from bot.page.rendering.tab_view import Bubble, Download, LetterView, View
from bot.sending.screen_json import serialize_screen
from handlers.toolkit.i18n import translator
from handlers.toolkit.layout import Attachment, Details, Entry, Figure, Layout, ProgressBar, Status
from handlers.toolkit.screen import Button, InputField, Screen, WideRow, WideTable, compose
from tests.page.reading import assert_shows, label_of
from tests.words import in_template

NOW = datetime(2026, 11, 9, 2, tzinfo=UTC)
WORDS = Markup("Nội dung")


def draw(screen, route="a.b", **view):
    stored = serialize_screen(screen)
    hidden = {"form": "1", "drawn": "1"}
    tab = View(screen=stored, route=route, hidden=hidden, has_encrypted_choice=False)
    page = fromstring(chat_html.render_tab(replace(tab, **view), translator("vi")))
    assert_shows(page.get_element_by_id("card"), stored, "press")
    assert len(page.xpath("//h1")) == 1
    return page


def texts(page, path):
    return [label_of(node) for node in page.xpath(path)]


def column(*labels, **options):
    return tuple((Button(label, f"a.b{at}", **options),) for at, label in enumerate(labels))


@pytest.mark.parametrize(
    ("text", "heading"),
    [
        (Markup("<b>Lịch năm</b>\nCụm 10"), "Lịch năm"),
        (Markup("📅 <b>Lịch năm</b> · 2026"), "Lịch năm"),
        (Markup("<b>Kho bạc</b> đã nộp."), "Cụm thi đua"),
    ],
)
def test_a_bold_first_line_is_the_heading_but_a_bold_first_word_is_not(text, heading):
    page = draw(Screen(text).with_notice(Markup("<b>Đã lưu</b>")), cluster="Cụm thi đua")

    assert texts(page, "//h1") == [heading]
    assert texts(page, "//*[@class='bubble notice']") == ["Đã lưu"]


def test_the_lines_of_a_list_hang_beside_their_markers():
    page = draw(Screen(Markup("<b>Lịch</b>\nCụm 10\n1. Họp\n  8 giờ\n⬜ Nộp")), cluster="Cụm 10")

    assert texts(page, "//*[@class='point ']/*") == ["1.", "Họp 8 giờ", "⬜", "Nộp"]
    assert page.text_content().count("Cụm 10") == 1


def test_a_bar_of_characters_becomes_a_real_one():
    page = draw(Screen(Markup("▰▰▰▱▱▱▱▱▱▱ 3/10")))

    assert page.xpath("//progress/@value | //progress/@max") == ["3", "10"]
    assert "▰" not in page.text_content()


@pytest.mark.parametrize(("words", "folds"), [(3, 0), (80, 1)])
def test_only_a_long_quotation_is_folded(words, folds):
    text = Markup("<blockquote expandable>{}\n\nhết</blockquote>").format("điểm " * words)

    assert len(draw(Screen(text)).find_class("fold")) == folds


@pytest.mark.parametrize(("kind", "folds"), [("question", 1), ("ballot", 0)])
def test_a_long_item_is_folded_but_not_what_is_put_to_a_vote(kind, folds):
    assert len(draw(compose(Layout("điểm " * 80, kind=kind))).find_class("fold")) == folds


def test_commands_become_a_list_that_keeps_only_the_signs_with_a_meaning():
    page = draw(Screen(WORDS, column("📅 Lịch", "🗑 a.pdf", "⬜ Thuế", "✅ Kho bạc")))

    assert texts(page, "//*[@class='list']/button") == ["Lịch", "🗑 a.pdf", "⬜ Thuế", "✅ Kho bạc"]


@pytest.mark.parametrize(("label", "on_card"), [("◀️ Quay lại", []), ("◀️ Không", ["‹ Không"])])
def test_the_way_back_moves_to_the_header_unless_it_is_an_answer(label, on_card):
    page = draw(Screen(WORDS, ((Button(label, "a.back"), Button("🏠 Trang chính", "home.show")),)))

    assert page.xpath("//header/button/@value") == ["a.back"]
    assert texts(page, "//section//button") == on_card


def test_one_button_is_filled_at_most_even_below_a_letter():
    screen = Screen(WORDS, column("Một", "Hai", style="primary"))
    page = draw(
        screen,
        letters=[
            LetterView(
                1,
                serialize_screen(screen),
                NOW,
                unread=True,
                is_open=True,
                is_new_echo=False,
                is_missed=False,
            )
        ],
    )

    assert [button.get("form") for button in page.find_class("primary")] == ["press"]


def test_unread_letters_are_open_and_announced_in_the_header():
    stored = serialize_screen(Screen(WORDS))
    page = draw(
        Screen(WORDS),
        letters=[
            LetterView(
                1, stored, NOW, unread=False, is_open=False, is_new_echo=False, is_missed=False
            ),
            LetterView(2, stored, NOW, True, is_open=True, is_new_echo=False, is_missed=False),
        ],
    )

    assert page.xpath("//details//article/@id") == ["letter-1"]
    assert texts(page, "//header/a[@href='#letter-2']") == ["1 tin mới"]


def test_an_unread_letter_stands_below_what_was_said_before_it():
    letter = LetterView(
        1,
        serialize_screen(Screen(WORDS)),
        NOW,
        unread=True,
        is_open=True,
        is_new_echo=False,
        is_missed=False,
    )
    page = draw(Screen(WORDS), letters=[letter], bubbles=[Bubble("Xin chào", True)])

    assert texts(page, "//*[@id='letter-1']/preceding-sibling::p") == ["Xin chào", "Tin mới"]
    assert page.xpath("//*[@id='card']/following-sibling::*/@id") == ["unread", "letter-1"]


def test_earlier_letters_and_answers_stand_in_the_order_of_their_time():
    letter = LetterView(
        1,
        serialize_screen(Screen(WORDS)),
        NOW,
        unread=False,
        is_open=False,
        is_new_echo=False,
        is_missed=False,
    )
    answers = [Bubble("92", True, NOW.replace(hour=hour)) for hour in (1, 3)]
    page = draw(Screen(WORDS), letters=[letter], folded_bubbles=answers)

    assert [node.tag for node in page.get_element_by_id("earlier")][1:] == ["p", "article", "p"]


@pytest.mark.parametrize(
    ("title", "heading"), [("Lập hồ sơ", "Việc tiếp theo"), ("Hồ sơ 2026", "Hồ sơ 2026")]
)
def test_the_title_of_home_does_not_repeat_its_button(title, heading):
    page = draw(compose(Layout(title), column("Lập hồ sơ", style="primary")), route="home.show")

    assert texts(page, "//h1") == [heading]


@pytest.mark.parametrize(("count", "said"), [(3, []), (9, ["Bên dưới có 9 lựa chọn"])])
def test_a_ballot_has_equal_options_and_neither_composer_nor_bubbles(count, said):
    rows = column(*(f"Đơn vị {at}" for at in range(count)), role="option", style="primary")
    page = draw(compose(Layout("Bầu", kind="ballot"), rows), bubbles=[Bubble("Đơn vị 1", True)])

    assert {classes.strip() for classes in page.xpath("//section//button/@class")} == {"option"}
    assert [label_of(node) for node in page.find_class("count")] == said
    assert not page.xpath("//textarea") + page.find_class("bubble")


def test_user_text_is_escaped_in_every_part():
    rng = Random(1)  # noqa: S311 - seeded test data
    pieces = [
        "<em>",
        "</b>",
        '" x="',
        "'",
        "&lt;",
        "{{ 7 }}",
        "\n\n",
        "✅",
        "ạ",
        "<blockquote>",
        "%s",
    ]
    for _ in range(60):
        text = " ".join(rng.choices(pieces, k=rng.randrange(6)))
        status = Status(text)
        layout = Layout(
            **dict.fromkeys(("title", "context", "due", "body", "question", "footnote"), text),
            status=status,
            figure=Figure(text, text),
            entries=(Entry(text, text, status, text, ProgressBar(0, 0)),),
            details=Details(text, text),
            attachments=(Attachment(text, "ab", "picture"),),
            section=text,
            placeholder=text,
        )
        rows = column(f"a {text}", role="menu", badge=status)
        more = {
            "fields": (InputField("a", text, value=text),),
            "table": WideTable((text,), (WideRow((text,)),)),
        }
        for screen in (compose(layout, rows).with_page(**more), Screen(layout.to_text(), rows)):
            page = draw(screen, typed=text, toast=text, bubbles=[Bubble(text, True)])

            assert not page.xpath("//em | //@x | //@style")


def test_messages_are_found_in_templates():
    source = '{{ t("a", b=t("b")) }}{{ t.n("one", "many", 2) }}{{ t(name) }}{{ t.date(day) }}'

    assert [finding.id for finding in in_template(source, "")] == ["a", "b", ("one", "many"), None]


def test_options_are_counted_only_on_a_ballot():
    rows = column(*(f"Đơn vị {at}" for at in range(9)), role="option")
    assert not draw(compose(Layout("Giơ tay"), rows)).find_class("count")


def test_a_bold_caption_stands_in_place_of_the_files_name():
    captions = ("<b>Biên bản</b>", "Bản <b>sao</b>")
    page = draw(Screen(WORDS), files=[Download("/a", "a.pdf", 1, False, x) for x in captions])

    assert texts(page, "//p[@class='file']/a") == [
        "Biên bản Bấm để lưu về máy",
        "a.pdf Bấm để lưu về máy",
    ]
