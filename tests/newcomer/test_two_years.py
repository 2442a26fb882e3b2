"""People who know nothing get from the set-up link through two years by the main button."""

from datetime import date

from models.people.tables import OfficeTerm
from tests.newcomer.checks import check_year
from tests.newcomer.cluster import open_cluster
from tests.newcomer.plan import draw_plan


async def test_newcomers_complete_two_years(empty_url, tmp_path, newcomer_seed):
    async with open_cluster(draw_plan(newcomer_seed), empty_url, tmp_path) as cluster:
        await cluster.live_until(date(2028, 2, 1))

        await check_year(cluster, 2026)
        await check_year(cluster, 2027)
        assert cluster.stage.rows(OfficeTerm, office="head")[-1].to_on == date(2028, 12, 31)
