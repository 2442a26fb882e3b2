"""The steps with which a year in chat begins, and the waiting between its steps."""

import re
from datetime import timedelta

from bot.admin.links import ROOT, SIGN_IN
from bot.jobs.calendar_run import CalendarJob
from bot.playground.zalo.bot_platform import BOT_NAME
from models.shared.dates import convert_to_local
from tests.admin.clerk import new_secret
from tests.criteria.own_tables import word_file
from tests.journeys.people_helpers import OfficePC
from tests.reminders.reminding_helpers import find_next_work
from tests.zalo.zalo_bot_helpers import sees

SAMPLE_TABLE = object()


async def set_up(
    installation, bot, token, units, table, day="27/11/2026", beginning="calendar-2026-review"
):
    """Go through the set-up pages at the PC, and return the texts of the invitations."""
    pc = OfficePC(installation.stage)
    await pc.open(ROOT + SIGN_IN)
    await pc.press(pc.main_button, {"line.link": new_secret(installation.stage)})
    roster = "\n".join([f"{units[0]} (Cụm trưởng)", f"{units[1]} (Cụm phó)", *units[2:]])
    await pc.choose(
        "Tiếp tục",
        {"Tên cụm": "Cụm thi đua số 3", "mỗi dòng": roster, "Sắp tới": beginning},
    )
    await pc.choose("Tạo cụm")
    await pc.choose("Tiếp theo")
    if table is SAMPLE_TABLE:
        await pc.choose("Dùng bảng mẫu")
    else:
        await pc.press(pc.main_button, file=("bang-diem.docx", word_file(table)))
        await pc.choose("Đúng, tiếp tục")
    await pc.choose("Dùng bảng này")
    await pc.choose("Tiếp theo")
    await pc.choose("Tiếp tục", {"Ngày": day})
    await pc.choose("Chọn ngày này")
    await pc.choose("Cách tham gia")
    await pc.choose(bot)
    await pc.choose("Thử và lưu", {"oken": token})
    await installation.load_settings()
    await pc.choose("Tiếp tục")
    await pc.choose("Mời các đại diện")
    return [text.text_content() for text in pc.tree.xpath("//section[button]/p")]


async def join(people, invitations):
    for person, invitation in zip(people, invitations, strict=True):
        await person.send(re.search(r"^\w{5}-\w{5}$", invitation, re.MULTILINE)[0])
        await person.choose("Đúng")
        await person.send(person.name)


async def post_code_in_group(head, address):
    """Add the bot to a Zalo group, and send it there the code that the head has just got."""
    zalo = head.installation.zalo
    received = head.installation.door.received
    code = re.findall(r"\b\w{4}-\w{4}\b", "\n".join(head.texts))[-1]
    zalo.groups.add(address)
    await sees(lambda: zalo.open_polls)
    zalo.write_in_group(address, head.name, f"@{BOT_NAME} {code}")
    await sees(received.qsize)
    received.get_nowait()


async def wait_for_news(stage):
    """Let the letters be sent, and then the notifications that gather them."""
    await stage.later(seconds=10)
    await stage.later(seconds=35)


async def let_days_pass(stage, days):
    for _ in range(days):
        await stage.later(days=1)
    await wait_for_news(stage)


async def let_bot_work_until(stage, moment):
    """Let the bot work alone, up to the last morning before a moment. Idle days are skipped."""
    calendar_job = CalendarJob(stage.database, stage.clock)
    morning = convert_to_local(stage.clock()).replace(hour=8, minute=0, second=0)
    while (morning := morning + timedelta(days=1)) < moment:
        await send_what_is_due(stage, morning)
        await calendar_job.run_calendars()


async def send_what_is_due(stage, moment):
    """Move the clock to a moment, and stop wherever a reminder or a letter is due before it."""
    while (at := stage.do(find_next_work)) < moment:
        stage.clock.set(max(at, stage.clock()))
        await stage.later(seconds=1)
        await stage.later(seconds=45)
    stage.clock.set(moment)


async def take_task(stage, person, *labels):
    await wait_for_news(stage)
    await person.go_home()
    await person.choose(*labels)


async def chair(stage, head, *labels):
    """Take the conference's next steps, going back to its screen if news has covered it."""
    for label in labels:
        if not head.is_offered(label):
            await take_task(stage, head, "Điều hành")
        await head.choose(label)


async def open_review_and_call_conference(stage, head, members):
    await take_task(stage, head, "Mở đợt", "Mở đợt")
    await take_task(stage, head, "Mời họp", "Theo lịch năm")
    await head.send("Hội trường tầng 3")
    await head.choose("Triệu tập")
    await wait_for_news(stage)
    for member in members:
        await member.choose("Dự họp")
