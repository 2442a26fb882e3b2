"""Nine provinces meet at mid-year, decide in January, and hold their conference days later."""

from datetime import date

from tests.newcomer.checks import check_offices, check_year
from tests.newcomer.cluster import open_cluster
from tests.newcomer.plan import Plan

UNITS = (
    "Quảng Ninh", "Hải Dương", "Bắc Ninh", "Vĩnh Phúc", "Hưng Yên",
    "Thái Bình", "Nam Định", "Hà Nam", "Ninh Bình",
)  # fmt: skip
PLAN = Plan(
    UNITS, 2, date(2026, 5, 18), tuple(range(9)),
    name="Cụm thi đua đồng bằng sông Hồng", preparatory="17/01/2027 14:00", conference="21/01/2027",
)  # fmt: skip


async def test_a_year_with_three_meetings(empty_url, tmp_path):
    async with open_cluster(PLAN, empty_url, tmp_path) as cluster:
        await cluster.live_until(date(2027, 2, 1))
        papers = await check_year(cluster, 2026)
        await check_offices(cluster, 2026, papers)
