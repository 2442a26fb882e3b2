"""A cluster of schools reads of school years and terms, wherever others read of calendar years."""

import pickle
import re
from datetime import date
from io import BytesIO
from pathlib import Path

import pytest
from babel.messages.pofile import read_po
from openpyxl import Workbook
from sqlmodel import update

import handlers
from bot.files.import_export import read_sample_criteria
from handlers.intents.parsing.periods import mark_periods, read_period_key
from handlers.reminders.public_wording import PublicTranslator
from handlers.toolkit.formatting import period_name
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.i18n import translator
from models.criteria.rules.default_names import fit_default_title, translate_default_name
from models.criteria.rules.editing.settings import move_to_year
from models.people.tables import Cluster
from models.shared.years import YearKind
from tests.autopilot.calendar_helpers import change_cluster
from tests.autopilot.years_helpers import TABLE, create_cluster
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.journeys.installation_helpers import install
from tests.people.consents import accept
from tests.scoring.way import PeriodDriver

HANDLERS = Path(handlers.__file__).parent


@pytest.mark.parametrize(
    ("locale", "code", "calendar", "school"),
    [
        ("vi", "SK6", "Sơ kết 6 tháng đầu năm 2026", "Sơ kết học kỳ I năm học 2026–2027"),
        ("vi", "TK", "Tổng kết năm 2026", "Tổng kết năm học 2026–2027"),
        ("vi", "T3", "Tháng 3/2026", "Tháng 3 năm học 2026–2027"),
        ("en", "SK6", "Mid-year review 2026", "First-term review 2026–2027"),
        ("en", "W12", "Week 12/2026", "Week 12 of 2026–2027"),
    ],
)
def test_a_period_is_named_by_its_kind_of_year(locale, code, calendar, school):
    t = translator(locale, YearKind.SCHOOL)
    in_worker = pickle.loads(pickle.dumps(t))  # noqa: S301 - our own bytes

    assert period_name(code, 2026, t) == school
    assert period_name(code, 2026, in_worker) == school
    assert period_name(code, 2026, PublicTranslator.wrap(t, {})) == school
    assert period_name(code, 2026, t.for_years(YearKind.CALENDAR)) == calendar


def test_what_a_user_typed_keeps_its_words():
    t = translator("vi", YearKind.SCHOOL)

    text = t("%(document)s of %(year)s", document="Quỹ 6 tháng đầu năm", year=2026)

    assert text == "Quỹ 6 tháng đầu năm năm học 2026–2027"


def test_no_message_tells_a_school_of_half_years_or_calendar_years():
    with (HANDLERS / "locales/vi/messages.po").open("rb") as file:
        messages = [str(message.string) for message in read_po(file)]
    calendar_term = re.compile(r"(6|sáu) tháng|năm (<b>)?%\(\w*year|học học", re.IGNORECASE)

    adapted = map(YearKind.SCHOOL.adapt_wording, messages)

    assert any(map(calendar_term.search, messages))
    assert list(filter(calendar_term.search, adapted)) == []


def test_no_handler_takes_a_clusters_language_without_its_kind_of_year():
    language_alone = re.compile(r"\btranslator\([\w.]*cluster\.locale\)")
    paths = (path for path in HANDLERS.rglob("*.py") if path.name != "i18n.py")

    assert [path.name for path in paths if language_alone.search(path.read_text("utf-8"))] == []


def test_only_a_default_title_is_fitted_to_the_school_year():
    default = {"year": 2026, "title_vi": "Bảng tiêu chí năm 2026"}
    own = {"year": 2026, "title_vi": "Thang điểm năm 2026"}

    fitted = fit_default_title(default, YearKind.SCHOOL)

    assert fitted["title_vi"] == "Bảng tiêu chí năm học 2026–2027"
    assert translate_default_name(fitted["title_vi"]) == "Criteria table for 2026–2027"
    assert fit_default_title(fitted, YearKind.CALENDAR) == default
    assert fit_default_title(own, YearKind.SCHOOL) == own


async def test_somebody_in_both_kinds_of_cluster_reads_each_in_its_own_terms(either_stage):
    stage = either_stage
    to_school = update(Cluster).filter_by(code=CLUSTER).values(year_kind=YearKind.SCHOOL)
    stage.do(lambda session: session.execute(to_school))
    phone = await stage.joins("Kho bạc")
    await phone.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(phone)

    names = []
    for code in (CLUSTER, OTHER_CLUSTER):
        await phone.tap_data(f"sheet.show:{PeriodDriver(stage, code).sheet_of('Kho bạc')}")
        names.append(re.search(r"Tổng kết năm (học )?[\d–]+", phone.card)[0])

    assert names == ["Tổng kết năm học 2026–2027", "Tổng kết năm 2026"]


@pytest.mark.parametrize(
    ("typed", "key"),
    [
        ("điểm học kỳ I", "0-SK6"),
        ("kết quả năm học 2025-2026", "2025-"),
        ("kết quả năm học 2025–2026", "2025-"),
        ("kết quả năm học trước", "2025-"),
    ],
)
def test_the_names_that_a_school_reads_can_be_typed(typed, key):
    sentence = mark_periods(Sentence.read(typed), date(2027, 3, 1), YearKind.SCHOOL)

    assert read_period_key(sentence) == key


def test_a_table_that_is_kept_for_the_next_school_year_names_it():
    table = read_sample_criteria() | {"year": 2026, "title_vi": "TIÊU CHÍ NĂM HỌC 2026 - 2027"}

    assert move_to_year(table, 2027)["title_vi"] == "TIÊU CHÍ NĂM HỌC 2027 - 2028"


async def test_the_calendar_turns_to_school_years(stage):
    change_cluster(stage, year_kind=YearKind.SCHOOL)
    head = await stage.head()
    await head.tap_data("calendar.show:1:2026")

    assert {"◀️ 2025–2026", "2027–2028 ▶️"} <= set(head.buttons)


async def test_set_up_previews_an_untitled_table_by_school_year(empty_url, tmp_path, monkeypatch):
    book = Workbook()
    for row in (("TT", "Nội dung", "Điểm chuẩn"), *TABLE):
        book.active.append(row)
    file = BytesIO()
    book.save(file)

    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        pc = await create_cluster(stage, has_table=False, beginning="school-2026-start")
        await pc.choose("Tiếp theo")
        await pc.press(pc.main_button, file=("bang-diem.xlsx", file.getvalue()))
        await pc.choose("Đúng, tiếp tục")

    assert "Bảng tiêu chí năm học 2026–2027" in pc.text
