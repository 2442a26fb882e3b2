"""After a restore, no answer or form is stored that may have been meant for the lost time."""

from datetime import timedelta
from pathlib import Path

from models.people.tables import Cluster
from models.scoring.tables import Entry, Evidence, Submission
from tests.admin import clerk
from tests.documents.sample_files import pdf
from tests.kills.absence_helpers import MINUTE, make_backup, restore, run_for
from tests.page.scoring.grid_helpers import FIRST, Office
from tests.page.tab import IN_PLACE
from tests.page.visitor import served
from tests.scoring.sheets.sheet_helpers import at_item
from tests.zalo.sheet_call_helpers import be_called_to_sheet

NOT_USED = "dữ liệu đã được khôi phục"
TOO_OLD = "trước khi khôi phục dữ liệu"


async def begin_lost_time(stage, folder):
    make_backup(stage, folder)
    await run_for(stage, MINUTE)


async def end_lost_time(stage, folder):
    await run_for(stage, MINUTE)
    await restore(stage, folder)


async def test_a_verb_confirms_the_backups_read_back_only_once_it_was_shown_again(stage, tmp_path):
    chat = await be_called_to_sheet(stage)
    for text in ("chấm", "2", "7", "đạt hết", "đạt hết 2", "không có"):
        await chat.send(text)
    await begin_lost_time(stage, tmp_path)
    await run_for(stage, MINUTE)
    await restore(stage, tmp_path, is_announced=False)

    reply = await chat.send("nộp")

    assert NOT_USED in reply
    assert "NỘP" in reply
    assert not stage.rows(Submission)

    await chat.send("nộp")
    assert len(stage.rows(Submission)) == 1


async def test_the_backups_last_question_before_submitting_gives_way_to_the_sheet(stage, tmp_path):
    chat = await be_called_to_sheet(stage)
    for text in ("chấm", "2", "7", "nộp", "B"):
        await chat.send(text)
    await begin_lost_time(stage, tmp_path)
    await run_for(stage, MINUTE)
    await restore(stage, tmp_path, is_announced=False)

    reply = await chat.send("nộp")

    assert NOT_USED in reply
    assert "7 điểm tự chấm" in reply
    assert not stage.rows(Submission)


async def test_an_answer_to_a_lost_question_is_not_given_to_the_backups(stage, tmp_path):
    phone = await at_item(stage, 1)
    await begin_lost_time(stage, tmp_path)
    await phone.send("95")
    assert "I.1.2 · tối đa" in phone.card
    await end_lost_time(stage, tmp_path)

    await phone.send("80")

    assert NOT_USED in phone.card
    assert "I.1.1 · tối đa" in phone.card
    assert not stage.rows(Entry)

    await phone.send("95")
    assert [entry.code for entry in stage.rows(Entry)] == ["I.1.1"]


async def test_a_request_is_served_at_once_where_the_backup_has_no_question(stage, tmp_path):
    phone = await stage.joins("Kho bạc")
    stage.open_period()
    await phone.send("/start")
    await begin_lost_time(stage, tmp_path)
    await end_lost_time(stage, tmp_path)

    await phone.send("hạn nộp là khi nào?")

    assert NOT_USED not in phone.card
    assert "Hạn nộp là" in phone.card


async def test_a_worksheet_of_the_lost_time_saves_nothing(stage, tmp_path):
    async with served(stage) as url:
        office = Office(stage, url)
        await begin_lost_time(stage, tmp_path)
        held = (await office.open()).fields["drawn"]
    await end_lost_time(stage, tmp_path)

    async with served(stage) as url:
        office.url = url
        grid = await office.open()
        cell = grid.edit(FIRST, result="90")
        refused = await grid.post(cell | {"drawn": held})
        refused_file = await grid.wire.post(
            f"{grid.url}/muc/{grid.key(FIRST)}",
            data={"drawn": held},
            files={"file": ("a.pdf", pdf())},
            headers=IN_PLACE,
        )

        assert TOO_OLD in refused.text
        assert TOO_OLD in refused_file.text
        assert stage.rows(Entry) == stage.rows(Evidence) == []

        await grid.submit(cell)
        assert [entry.code for entry in stage.rows(Entry)] == [FIRST]


async def test_an_older_worksheet_is_made_to_reload_and_warns_for_some_days(stage, tmp_path):
    async with served(stage) as url:
        office = Office(stage, url)
        held = (await office.open()).fields["drawn"]
        await run_for(stage, MINUTE)
        await begin_lost_time(stage, tmp_path)
    await end_lost_time(stage, tmp_path)

    async with served(stage) as url:
        office.url = url
        grid = await office.open()
        for drawn, status in ((held, 403), (grid.fields["drawn"], 200)):
            query = {"seen": "outdated", "drawn": drawn}
            news = await grid.wire.get(f"{grid.url}/moi", params=query, headers=IN_PLACE)
            assert news.status_code == status
        assert "từ 08:31 ngày 09/11" in grid.tree.get_element_by_id("restored").text

        stage.clock.advance(timedelta(days=4))
        assert not (await grid.load()).tree.xpath("//*[@id='restored']")


async def test_an_admin_page_of_the_lost_time_removes_no_namesake(stage, tmp_path):
    async def open_removal(url):
        admin = await clerk.Clerk(stage, url).sign_in()
        await admin.create()
        await admin.open(f"/cum/{clerk.CODE}/xoa")
        return admin

    await begin_lost_time(stage, tmp_path)
    async with clerk.served(stage, tmp_path) as url:
        lost_page = (await open_removal(url)).tree
        [held] = lost_page.xpath("//input[@name='drawn']/@value")
    await end_lost_time(stage, tmp_path)

    async with clerk.served(stage, tmp_path) as url:
        admin = await open_removal(url)
        admin.tree.xpath("//input[@name='drawn']")[0].value = held
        await admin.press("Xóa")

        assert TOO_OLD in admin.words
        assert stage.rows(Cluster, code=clerk.CODE)

        await admin.press("Xóa")
        assert not stage.rows(Cluster, code=clerk.CODE)


def test_every_admin_form_but_those_of_the_sign_in_says_when_it_was_drawn():
    folder = Path(__file__).parents[2] / "bot/page/templates/admin"
    templates = {path.name: path.read_text("utf-8") for path in folder.glob("*.html")}

    unmarked = {
        name
        for name, text in templates.items()
        if text.count('method="post"') != text.count("form.mark_drawn()")
    }

    assert unmarked == {"entry.html", "frame.html"}
