"""A structured screen as chat text, and as the page receives it."""

from dataclasses import replace
from itertools import product

from markupsafe import Markup, escape

from bot.sending.screen_json import serialize_screen
from handlers.toolkit.layout import Entry, Figure, Layout, ProgressBar, Status, to_html, warn
from handlers.toolkit.screen import Screen, button, compose, join_paragraphs

SHEET = Layout(
    "Sở <A> & B",
    status=Status("Chưa nộp", "waiting"),
    due="còn 6 ngày",
    figure=Figure("0", "/32 mục"),
    progress=ProgressBar(0, 32),
    entries=(Entry("Phần I", "412"),),
    question=Markup("Chấm <b>tiếp</b>?"),
)


def test_a_chat_gets_the_parts_as_text():
    assert compose(SHEET).text == (
        "<b>Sở &lt;A&gt; &amp; B</b>\n⏳ Chưa nộp · còn 6 ngày\n<b>0</b>/32 mục\n\n"
        "Phần I: <b>412</b>\n\nChấm <b>tiếp</b>?"
    )


def test_text_is_escaped_as_markupsafe_does_it():
    texts = ["".join(pair) for pair in product([*map(chr, range(128)), "ở"], ("", "a", "<"))]
    texts += [Markup("<b>A &amp; B</b>"), ""]

    assert [to_html(text) for text in texts] == [escape(text) for text in texts]


def test_each_part_of_an_entry_is_escaped_once():
    entry = Entry("<a>", "<b>", Status("<c>", "good"), "&", mine=True)

    assert entry.to_text() == "👉 &lt;a&gt;: <b>&lt;b&gt;</b> · ✅ &lt;c&gt; · &amp;"


def test_the_page_gets_the_parts_with_names_escaped():
    stored = serialize_screen(compose(SHEET))["layout"]

    assert stored["title"] == "Sở &lt;A&gt; &amp; B"
    assert stored["question"] == "Chấm <b>tiếp</b>?"
    assert stored["progress"] == {"done": 0, "total": 32}


def test_a_notice_and_added_paragraphs_reach_the_page():
    screen = compose(SHEET)
    screen = replace(screen, text=join_paragraphs("Trước", screen.text, "Sau")).with_notice(
        Markup("Đã lưu")
    )

    stored = serialize_screen(screen)

    assert stored["notice"] == "Đã lưu"
    assert (stored["layout"]["before"], stored["layout"]["after"]) == ("Trước", "Sau")


def test_a_replaced_text_is_not_hidden_by_its_old_layout():
    assert "layout" not in serialize_screen(replace(compose(SHEET), text=Markup("Khác")))


def list_labels(screen):
    return [[button.label for button in row] for row in screen.rows]


def test_only_the_first_main_action_stays_one():
    first, second = (button(name, name, style="primary") for name in ("a.show", "b.show"))

    screen = Screen(Markup(), ((first,), (second,)))

    assert [row[0].style for row in screen.rows] == ["primary", ""]


def test_a_short_list_is_only_its_buttons_in_a_chat():
    entries = (Entry("Thuế", "98", to="a.show:1"), warn("Bản đã ký", "Gửi", "b.show"))
    rows = ((button("Nộp", "c.do", style="primary"),), (button("Thuế", "a.show", 1),))

    screen = compose(Layout("Bảng", entries=entries), rows)

    assert screen.text == "<b>Bảng</b>"
    assert list_labels(screen) == [["Nộp"], ["Thuế: 98", "⚠️ Bản đã ký"]]


def test_a_list_that_buttons_cannot_hold_is_text_with_short_buttons():
    entries = (
        Entry("Sở <A>", "98", note="Hai văn bản trả lời chậm", to="a.show:1", heading="Đã nộp"),
        Entry("Kho bạc", heading="Chưa nộp", mine=True),
    )
    layout = Layout("", entries=entries)

    screen = compose(layout)

    missing = "<b>Chưa nộp</b>\n👉 Kho bạc"
    line = "Sở &lt;A&gt;: <b>98</b> · Hai văn bản trả lời chậm"
    assert screen.text == f"<b>Đã nộp</b>\n{line}\n\n{missing}"
    assert list_labels(screen) == [["Sở <A>"]]
    assert screen.rows[0][0].full_label == "Sở <A>: 98 · Hai văn bản trả lời chậm"
    assert layout.to_text(with_links=False) == f"<b>Đã nộp</b>\n\n{missing}"


def test_the_page_gets_a_long_label_whole():
    name = "Trung tâm Kiểm soát bệnh tật " * 3 + "tỉnh"

    assert button(name, "home.show").full_label == name
    assert not button("Ngắn", "home.show").full_label
