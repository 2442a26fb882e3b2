"""A table's method and its typed results, in Zalo and in the worksheet."""

from tests.page.scoring.worksheet import Worksheet
from tests.page.visitor import Visitor, served
from tests.scoring.short_table_helpers import start_appraisal
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def test_a_head_in_zalo_is_led_from_the_vote_to_the_missing_cross_scoring(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    start_appraisal(stage, final_score={"method": "mean_cross"})
    await notified(stage)
    await head.send("/bieuquyet")
    await head.choose("Thông qua bảng điểm")

    assert "Chưa tổ chức chấm chéo, trong khi bảng tiêu chí quy định" in head.last

    await head.choose("Chấm chéo trước")
    await head.choose("mở chấm chéo")

    assert "Đã mở chấm chéo" in head.last


async def test_the_worksheet_gives_a_result_with_its_unit_and_its_points(stage):
    way = start_appraisal(stage)
    async with served(stage) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        grid = await Worksheet(head, f"grid.appraisal:{way.sheet_of('Hải quan')}").load()
        await grid.save("2", points="120", note="theo số liệu quyết toán")
        await grid.load()

    # 120% is half of the leader's excess: 30 + 15 points, beside the other item's 40.
    assert "đạt 120% chỉ tiêu, được 45 điểm" in grid.row("2").text_content()
    assert grid.total == "85"
