"""What papers are based on: the laws of their day, or what the cluster has typed."""

import re
from datetime import date

import pytest

from models.people.tables import Cluster, EmulationYear, Person
from models.shared.dates import compute_day_end
from models.year.rules.legal_basis import (
    LAWS,
    Expired,
    find_expired_laws,
    list_usual_basis,
    read_basis,
)
from models.year.tables import CalendarStep
from tests.databases import CLUSTER
from tests.pledges.agreement_helpers import put_up
from tests.year.basis_helpers import words_of

OLD, NEW = "152/2025/NĐ-CP", "368/2026/NĐ-CP"


@pytest.mark.parametrize(
    ("day", "decree"),
    [
        (date(2025, 6, 30), "98/2023/NĐ-CP"),
        (date(2025, 7, 1), OLD),
        (date(2026, 9, 30), OLD),
        (date(2026, 10, 1), NEW),
    ],
)
def test_a_paper_names_the_decree_of_its_day(day, decree):
    [citation] = [line for line in list_usual_basis(day) if line.startswith("Nghị định")]

    assert decree in citation


def test_no_day_has_two_decrees_or_names_what_is_out_of_force():
    for law in LAWS:
        for day in (law.from_on, law.to_on):
            if day.year in (2024, 2025, 2026):
                assert find_expired_laws(list_usual_basis(day), day) == ()
                assert sum(line.startswith("Nghị định") for line in list_usual_basis(day)) == 1


@pytest.mark.parametrize("law", [law for law in LAWS if law.words], ids=lambda law: law.number)
def test_a_law_is_cited_by_its_date_and_any_other_text_also_by_number_and_issuer(law):
    dated = r"ngày \d\d tháng \d+ năm \d{4}"
    if "/QH" in law.number:
        assert re.fullmatch(rf"Luật \D+ {dated}", law.words)
    else:
        subject = "" if law.number == NEW else " quy định .+"
        issuer = "(Chính phủ|Bộ trưởng Bộ Nội vụ)"
        assert re.fullmatch(rf"\D+ số {law.number} {dated} của {issuer}{subject}", law.words)


async def test_the_plan_has_no_dotted_theme_and_no_meeting_that_nobody_planned(stage):
    head, cluster = await stage.head(), stage.rows(Cluster, code=CLUSTER)[0].id

    async def read_plan():
        await head.tap_data(f"basis.plan:{cluster}:2026")
        return words_of(head.files[-1][1])

    words = await read_plan()
    assert "I. NỘI DUNG VÀ THỜI GIAN" in words
    assert not re.search("CHỦ ĐỀ|trù bị", words)

    day = compute_day_end(date(2026, 12, 8))
    author = {"by": stage.rows(Person)[0].id, "set_at": stage.clock()}
    chosen = CalendarStep(cluster_id=cluster, year=2026, code="preparatory", at=day, **author)
    stage.do(lambda session: session.add(chosen))
    assert "trù bị" in await read_plan()


def test_a_text_out_of_force_is_found_however_it_is_written():
    lines = ("Nghị định số 152 / 2025/nđ-cp", "Quyết định 27/2016/QĐ-UBND", "Luật 06/2022/QH15")

    assert find_expired_laws(lines, date(2026, 11, 9)) == (Expired(OLD, date(2026, 10, 1)),)
    assert find_expired_laws(lines, date(2026, 9, 30)) == ()


def test_lines_as_they_stand_in_a_paper_are_understood():
    typed = "Căn cứ Luật A;\r\n- căn cứ  Quyết định B.\n\nLuật A;\n"

    assert read_basis(typed) == ("Luật A", "Quyết định B")


async def test_the_head_types_the_basis_and_papers_begin_with_it(stage):
    head = await put_up(stage)
    cluster = stage.rows(Cluster, code=CLUSTER)[0].id
    await head.tap_data(f"calendar.show:{cluster}:2026")
    await head.tap("Căn cứ pháp lý")

    assert NEW in head.card
    assert OLD not in head.card

    await head.enter(f"Căn cứ Nghị định {OLD};\nQuy chế hoạt động của Cụm.")

    assert f"⚠️ {OLD} đã hết hiệu lực từ ngày 01/10/2026" in head.card

    await head.tap_data(f"basis.plan:{cluster}:2026")
    words = words_of(head.files[-1][1])

    assert f"Căn cứ Nghị định {OLD};\nCăn cứ Quy chế hoạt động của Cụm." in words
    assert "Các đơn vị ký kết giao ước thi đua" in words

    await head.tap_data(f"calendar.show:{cluster}:2026")
    await head.tap("Căn cứ pháp lý")
    await head.tap("Dùng văn bản đang có hiệu lực")
    await head.send("\n".join(f"Quyết định {n}" for n in range(21)))

    assert "tối đa 20 căn cứ" in head.card
    assert {row.basis for row in stage.rows(EmulationYear, cluster_id=cluster)} == {""}


async def test_members_read_the_plan_and_never_change_it(stage):
    member = await stage.joins("Kho bạc")
    cluster = stage.rows(Cluster, code=CLUSTER)[0].id
    await member.tap_data(f"basis.show:{cluster}:2026")
    assert "do Cụm trưởng" in member.card + member.toast

    await member.tap_data(f"basis.plan:{cluster}:2027")
    assert len(member.files) == 1
