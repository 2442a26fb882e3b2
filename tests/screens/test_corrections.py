"""The screen that shows a correction's consequences."""

from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.i18n import translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import button

CONFIRM = button("Sửa", "thing.change", 7)


def test_a_correction_shows_its_reason_what_follows_and_what_stays():
    correction = Correction(
        section="Sửa điểm",
        change="I.2.3: 24 → 30",
        reason="cộng <nhầm>",
        consequences=[None, Entry("Kho bạc lên hạng 2", "3 → 2"), "", "Cụm phó xác nhận"],
        stays="Nhật ký giữ nguyên.",
    )
    screen = preview_correction(correction, CONFIRM, "thing.show:7", translator("vi"))

    assert screen.text == (
        "<b>I.2.3: 24 → 30</b>\n\nLý do: cộng &lt;nhầm&gt;\n\n<b>Việc này kéo theo</b>\n"
        "Kho bạc lên hạng 2: <b>3 → 2</b>\nCụm phó xác nhận\n\nNhật ký giữ nguyên."
    )
    assert [(b.to, b.style, b.role) for row in screen.rows for b in row] == [
        ("thing.change:7", "primary", ""),
        ("thing.show:7", "", "back"),
    ]


def test_a_correction_without_consequences_has_no_heading_for_them():
    screen = preview_correction(
        Correction(section="Sửa", change="A → B", consequences=(), stays=""),
        CONFIRM,
        "home.show",
        translator("vi"),
    )

    assert screen.text == "<b>A → B</b>"
