"""A story's cluster, as an operator imports it, and its people on their channels."""

from contextlib import asynccontextmanager

import yaml

from bot.files import import_export
from bot.playground.telegram.state import DEFAULT_TOKEN
from handlers.toolkit.i18n import translator
from models.people.tables import Role
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import PageUser, TelegramUser, ZaloUser
from tests.journeys.troubled.model.hall import CLERK, name_leader
from tests.journeys.troubled.refusals import RefusalWatch
from tests.journeys.troubled.story import NAMES, Channel
from tests.zalo.platforms import TOKEN

CODE = "cum-3"
USERS = {Channel.ZALO: ZaloUser, Channel.TELEGRAM: TelegramUser, Channel.PAGE: PageUser}
CRITERIA = """
id: tieu-chi-2026
title_vi: Tiêu chí thi đua
year: 2026
scale: {base_max: 100}
periods: [{code: TK, name_vi: Tổng kết năm, scored: true, ranked: true}]
grades:
  bands: [{code: HT, vi: Hoàn thành nhiệm vụ, min_total: 0}]
honours:
  - {rank: 1, code: CTD_TINH, vi: Cờ thi đua của UBND tỉnh, count: 1, needs_ballot: true}
  - {rank: 2, code: BK_TINH, vi: Bằng khen của Chủ tịch UBND tỉnh, count: 1, needs_ballot: true}
sections:
  - code: I
    name_vi: Nhiệm vụ năm
    kind: group
    max: 100
    children:
      - {code: I.1, name_vi: Chuyên môn, kind: points, max: 90}
      - code: I.2
        name_vi: Nộp bảng đúng hạn
        kind: subtract
        max: 10
        violations:
          - {code: late_day, vi: Mỗi ngày nộp chậm, points: 1.5, auto_from: submission_log}
"""
COMPARED_ITEM = {
    "code": "I.3",
    "name_vi": "Vượt chỉ tiêu",
    "kind": "target_leader",
    "max": 20,
    "params": {"share_at_target": 0.5, "leader_by": "exceed_rate"},
}


@asynccontextmanager
async def install_cluster(story, url, folder, monkeypatch):
    """Run the program with both bots, and with the story's units and criteria."""
    monkeypatch.setenv("TELEGRAM_TOKEN", DEFAULT_TOKEN)
    monkeypatch.setenv("ZALO_BOT_TOKEN", TOKEN)
    async with install(url, folder, monkeypatch) as installation:
        stage = installation.stage
        now = stage.clock()
        t = translator("vi")
        defaults = import_export.make_roster_defaults(t, now.date())
        roster = import_export.read_cluster(_write_roster(story, folder), t, defaults)
        table = import_export.read_criteria(_write_criteria(story, folder), t)

        def import_files(session):
            import_export.import_cluster(session, roster, now)
            import_export.import_criteria(session, CODE, table, now, adopted=True)

        stage.do(import_files)
        installation.refusals = RefusalWatch(monkeypatch)
        yield installation


async def join_cluster(installation, story):
    """Let the units' leaders use their invitations, and return them by unit."""
    people = {}
    for unit in story.units:
        if unit.channel:
            code = installation.stage.code_for(unit.name, cluster=CODE)
            people[unit] = await use_invitation(installation, unit.channel, unit.name, code)
    return people


async def join_clerk(installation):
    """Let the head's clerk join in Telegram, since Zalo carries no files."""
    code = installation.stage.code_for(NAMES[0], Role.OFFICER, CODE)
    return await use_invitation(installation, Channel.TELEGRAM, CLERK, code)


async def use_invitation(installation, channel, name, code):
    person = USERS[channel](installation, name)
    installation.refusals.follow(person)
    await person.send(code)
    await person.choose("Đúng")
    return person


def _write_roster(story, folder):
    names = [unit.name for unit in story.units]
    people = [
        {"name": name_leader(unit), "unit": unit.name, "role": "leader"} for unit in story.units
    ]
    clerk = {"name": CLERK, "unit": names[0], "role": "officer"}
    roster = {
        "cluster": {"code": CODE, "name": "Cụm thi đua số 3", "next": "review"},
        "units": [{"name": f"Xã {name}", "short_name": name} for name in names],
        "head": names[0],
        "deputy": names[1],
        "people": [*people, clerk],
    }
    return _write_yaml(folder / "roster.yaml", roster)


def _write_criteria(story, folder):
    table = yaml.safe_load(CRITERIA)
    if story.compares_units:
        items = table["sections"][0]["children"]
        items[0]["max"] -= COMPARED_ITEM["max"]
        items.append(COMPARED_ITEM)
    if not story.lists_honours:
        del table["honours"]
    if story.sets_majority:
        table["ballot_defaults"] = {"pass": {"basis": "members_total", "min_share": 0.6}}
    return _write_yaml(folder / "criteria.yaml", table)


def _write_yaml(path, data):
    path.write_text(yaml.safe_dump(data, allow_unicode=True), "utf-8")
    return path
