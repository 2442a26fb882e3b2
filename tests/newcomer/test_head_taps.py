"""A first-time head's whole December, with its side errands, stays within a budget of taps."""

from datetime import date

from tests.criteria.own_tables import word_file
from tests.documents.sample_files import picture
from tests.newcomer.checks import check_results
from tests.newcomer.cluster import open_cluster
from tests.newcomer.mind import TABLE
from tests.newcomer.plan import UNITS, Plan

PLAN = Plan(
    (*UNITS, "Bảo hiểm xã hội", "Cục Dự trữ", "Cục Quản lý thị trường"),
    joined=5,
    start=date(2026, 12, 25),
    lost_points=(1, 0, 2, 3, 4, 5, 6, 7),
)


async def let_others_act(cluster):
    """The members do what they are led to; the head's page follows by itself."""
    head, *members = cluster.users
    for member in members:
        await member.run_errands(is_in_meeting=True)
    await cluster.stage.later(seconds=5)
    await head.browser.open("/s/")


async def prepare(cluster):
    head = await cluster.join(PLAN.units[0])
    await head.tap("Đúng")
    await head.send(head.mind.name)
    await head.tap("Mở đợt", "Mở đợt")
    await head.go_home()
    await head.tap("Thêm", "Đơn vị, đại diện", "Thêm thư ký")
    await head.send("Lê Thị Hoa")
    await head.go_home()
    await head.tap("Mời họp", "Theo lịch năm")
    await head.send("Hội trường Cục Thuế")
    await head.tap("Triệu tập")
    # Her own unit's sheet is a member's work, not the head's.
    taps = head.taps
    await head.run_errands()
    head.taps = taps
    for unit in PLAN.units[1 : PLAN.joined]:
        await (await cluster.join(unit)).follow()
    return head


async def enter_and_appraise(cluster, head):
    await cluster.stage.later(days=5)
    await head.go_home()
    await head.tap("Nhập thay", "Bảo hiểm")
    scores = ("85", "85", "10", "10", "95")
    filled = [(*row, score) for row, score in zip(TABLE, scores, strict=True)]
    await head.send(("tu-cham.docx", word_file(filled)))
    await head.tap("Lưu", "Dự trữ")
    await head.send("94")
    await head.tap("Lưu", "Quản lý thị trường")
    await head.send("I=85; II=9")
    await head.tap("Lưu", "Chốt tự chấm", "Quản lý thị trường")
    await head.send("II=8 vì thiếu minh chứng")
    await head.tap("Lưu", *["Công nhận"] * 7)
    await let_others_act(cluster)


async def vote_by_hands(cluster, head, *labels):
    await head.tap(*labels, "giơ tay đồng ý", "Kiểm phiếu")
    await let_others_act(cluster)


async def hold_conference(cluster, head):
    await cluster.stage.later(days=8)
    await head.go_home()
    await head.tap("Điều hành", "Có mặt đủ", "Màn chiếu", "Mở màn chiếu")
    head.taps += 1  # the link opens the hall screen in another tab
    await head.tap("điều hành", "Trình bảng điểm")
    await vote_by_hands(cluster, head, "Mở biểu quyết thông qua")
    await head.tap("UBND tỉnh", "Phiếu giấy", "Mở bình xét")
    await let_others_act(cluster)
    await head.tap("Công bố kết quả")
    await vote_by_hands(cluster, head, "Cục Thống kê", "Giơ tay", "Mở bầu")
    await vote_by_hands(cluster, head, "Kho bạc", "Mở bầu")
    await head.tap("Biểu quyết nhanh")
    await head.send("Đi học tập kinh nghiệm trong quý II?")
    await head.tap("công khai", "Ghi giơ tay", "Không đồng ý", "Hải quan", "còn lại", "Kiểm phiếu")
    await let_others_act(cluster)
    await head.tap("Soạn giao ước")
    await head.send("Hoàn thành tốt nhiệm vụ được giao")
    await head.tap("Tiếp tục")
    await head.send("Thanh Hóa")
    await head.tap("Gửi các đơn vị ký", "bản ký giấy")
    await head.send(("ban-ky.png", picture()))
    await head.tap("Mời xác nhận")
    await let_others_act(cluster)
    await head.send("Nguyễn Văn An, Giám đốc")
    await head.tap("Bế mạc")


async def test_from_her_invitation_to_the_sent_dossier_in_few_taps(empty_url, tmp_path):
    async with open_cluster(PLAN, empty_url, tmp_path, joins=False) as cluster:
        head = await prepare(cluster)
        await enter_and_appraise(cluster, head)
        await hold_conference(cluster, head)
        await head.tap("hồ sơ", "Điền", "Tiếp tục", "Tải hồ sơ")
        await head.save_archives()
        await head.tap("đã gửi hôm nay")

        assert head.taps <= 75
        await check_results(cluster, 2026)
