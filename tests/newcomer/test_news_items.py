"""Four conferences that the press reported, played by newcomers up to the reported outcome."""

from datetime import date

from models.elections.tables import Handover
from models.people.queries.members import map_unit_names
from models.people.tables import Office, OfficeTerm
from tests.newcomer.checks import (
    MINUTES,
    REPORT,
    check_year,
    read_dossier,
    read_honours,
    read_ranking,
)
from tests.newcomer.cluster import open_cluster
from tests.newcomer.plan import PAPER, Plan

DECEMBER, FEBRUARY = date(2026, 12, 21), date(2027, 2, 1)


def read_offices(cluster):
    """Return the head and the deputy of 2027."""
    terms = [row for row in cluster.stage.rows(OfficeTerm) if row.to_on == date(2027, 12, 31)]
    ids = [row.unit_id for row in terms]
    names = cluster.stage.do(lambda session: map_unit_names(session, ids, cluster.today))
    holders = {row.office: names[row.unit_id][0] for row in terms}
    return holders[Office.HEAD], holders[Office.DEPUTY]


async def test_cluster_11_signs_an_agreement_of_nine_contents(empty_url, tmp_path):
    contents = (
        "Thực hiện tốt các văn bản chỉ đạo về thi đua, khen thưởng",
        "Hưởng ứng các phong trào do Trung ương và tỉnh phát động",
        "Đổi mới phương thức hoạt động",
        "Hoàn thành nhiệm vụ được giao",
        "Củng cố tổ chức bộ máy",
        "Nâng cao năng lực quản lý, chỉ đạo",
        "Triển khai các phong trào trọng tâm",
        "Tham gia hoạt động an sinh xã hội",
        "Nhân rộng điển hình tiên tiến",
    )
    units = ("Hội Chữ thập đỏ", "Hội Khuyến học", "Hội Luật gia", "Hội Nhà báo", "Hội Đông y")
    plan = Plan(
        units, 2, DECEMBER, (0, 1, 2, 3, 4),
        name="Cụm thi đua số 11", conference="31/12/2026", agreement=contents,
    )  # fmt: skip
    async with open_cluster(plan, empty_url, tmp_path) as cluster:
        await cluster.live_until(FEBRUARY)

        await check_year(cluster, 2026)
        papers = read_dossier(cluster, 2026)
        assert "5/5 đơn vị đã ký giao ước thi đua năm 2027" in papers[MINUTES].text
        assert [text for text in contents if f"- {text}" not in papers[REPORT].text] == []


async def test_a_bloc_of_ten_proposes_two_flags_and_both_third_units(empty_url, tmp_path):
    first, second, *thirds = "Liên minh Hợp tác xã", "Cục Thống kê", "Cục Thuế", "Kho bạc Nhà nước"
    others = (
        "Sở Tài chính",
        "Sở Nội vụ",
        "Sở Tư pháp",
        "Sở Ngoại vụ",
        "Thanh tra tỉnh",
        "Cục Hải quan",
    )
    flags = {first: "Cờ thi đua của Chính phủ", second: "Cờ thi đua của UBND tỉnh"}
    plan = Plan(
        (first, second, *thirds, *others), 2, DECEMBER, (0, 1, 2, 2, 3, 4, 5, 6, 7, 8), PAPER,
        name="Khối thi đua các sở, ngành tổng hợp", honours=tuple(flags.items()),
    )  # fmt: skip
    async with open_cluster(plan, empty_url, tmp_path) as cluster:
        await cluster.live_until(FEBRUARY)

        await check_year(cluster, 2026)
        ranking = await read_ranking(cluster, 2026)
        assert [ranking[unit][0] for unit in (first, second, *thirds)] == [1, 2, 3, 3]
        certificates = dict.fromkeys(thirds, "Bằng khen của Chủ tịch UBND tỉnh")
        assert await read_honours(cluster, 2026) == flags | certificates
        assert read_offices(cluster) == (second, first)


async def test_the_fatherland_front_hands_over_to_the_womens_union(empty_url, tmp_path):
    units = (
        "Ủy ban Mặt trận Tổ quốc",
        "Hội Liên hiệp Phụ nữ",
        "Liên đoàn Lao động",
        "Hội Nông dân",
        "Tỉnh đoàn",
        "Hội Cựu chiến binh",
    )
    plan = Plan(
        units, 2, date(2026, 11, 9), (1, 0, 2, 3, 4, 5),
        name="Khối Mặt trận - Đoàn thể", conference="26/11/2026",
    )  # fmt: skip
    async with open_cluster(plan, empty_url, tmp_path) as cluster:
        await cluster.live_until(date(2026, 11, 27))

        await check_year(cluster, 2026)
        assert read_offices(cluster)[0] == "Hội Liên hiệp Phụ nữ"
        (handover,) = cluster.stage.rows(Handover)
        assert handover.outgoing_at
        assert handover.incoming_at


async def test_cluster_10_elects_the_tax_office_and_the_market_surveillance(empty_url, tmp_path):
    elected = ("Cục Thuế", "Cục Quản lý thị trường")
    others = (
        "Cục Thống kê",
        "Kho bạc Nhà nước",
        "Ngân hàng Nhà nước",
        "Cục Hải quan",
        "Cục Dự trữ",
    )
    plan = Plan(
        ("Bảo hiểm xã hội", *elected, *others), 2, DECEMBER, (2, 0, 1, 3, 4, 5, 6, 7),
        successors=elected,
    )  # fmt: skip
    async with open_cluster(plan, empty_url, tmp_path) as cluster:
        await cluster.live_until(FEBRUARY)

        await check_year(cluster, 2026)
        assert read_offices(cluster) == elected
        assert "8/8 đơn vị đã ký giao ước" in read_dossier(cluster, 2026)[MINUTES].text
