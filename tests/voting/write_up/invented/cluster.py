"""An invented conference's cluster, three days after it, and its people on one channel."""

from datetime import datetime
from decimal import Decimal

import yaml

from bot.files import import_export
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.people.tables import AddressKind
from models.shared.dates import ZONE
from tests.meetings.meetings import STARTS, Gathering
from tests.scoring.way import PeriodDriver
from tests.stage import EVERYBODY
from tests.voting.write_up.invented.facts import SECOND_ITEM
from tests.voting.write_up.telling_helpers import Teller, ZaloTeller
from tests.voting.write_up.write_up_helpers import ENTERED
from tests.zalo.platforms import Zalo

CODE = "cum-3"
CHANNELS = ("zalo", "telegram", "page")
CRITERIA = f"""
id: tieu-chi-2026
title_vi: Tiêu chí thi đua
year: 2026
scale: {{base_max: 100}}
periods: [{{code: TK, name_vi: Tổng kết năm, scored: true, ranked: true}}]
grades:
  bands: [{{code: HT, vi: Hoàn thành nhiệm vụ, min_total: 0}}]
sections:
  - code: I
    name_vi: Nhiệm vụ năm
    kind: group
    max: 100
    children:
      - {{code: I.1, name_vi: Chuyên môn, kind: points, max: {100 - SECOND_ITEM}}}
      - {{code: I.2, name_vi: Phong trào, kind: points, max: {SECOND_ITEM}}}
"""


def prepare_conference(stage, notes, folder):
    """Import the cluster, appraise its sheets, and call the conference for the noted hour."""
    _import_cluster(stage, notes.units, folder)
    period = PeriodDriver(stage, cluster=CODE)
    points = [notes.points[unit] for unit in notes.units]
    period.submit_all({place: {"I.1": Answer(Decimal(x))} for place, x in enumerate(points)})
    period.close()
    period.appraise_all()
    start = datetime.combine(STARTS.date(), notes.hour, ZONE)
    meeting = Gathering(stage, cluster=CODE, head=notes.units[0], starts_at=start)
    stage.clock.set(ENTERED)
    return meeting


def _import_cluster(stage, units, folder):
    roster = {
        "cluster": {"code": CODE, "name": "Cụm thi đua số 3", "next": "review"},
        "units": [{"name": f"Xã {unit}", "short_name": unit} for unit in units],
        "head": units[0],
        "deputy": units[1],
        "people": [{"name": f"Lê {unit}", "unit": unit, "role": "leader"} for unit in units],
    }
    (folder / "roster.yaml").write_text(yaml.safe_dump(roster, allow_unicode=True), "utf-8")
    (folder / "criteria.yaml").write_text(CRITERIA, "utf-8")
    now = stage.clock()
    t = translator("vi")
    defaults = import_export.make_roster_defaults(t, now.date())
    cluster = import_export.read_cluster(folder / "roster.yaml", t, defaults)
    table = import_export.read_criteria(folder / "criteria.yaml", t)

    def import_files(session):
        import_export.import_cluster(session, cluster, now)
        import_export.import_criteria(session, CODE, table, now, adopted=True)

    stage.do(import_files)


async def join_units(stage, units, channel):
    """Let these units' leaders join, and return them by unit."""
    if channel != "zalo":
        stage.by_page = EVERYBODY if channel == "page" else ""
        return {unit: Teller(await stage.joins(unit, cluster=CODE)) for unit in units}

    zalo = Zalo(stage, AddressKind.ZALO_BOT)
    await zalo.restart()
    return {
        unit: ZaloTeller(await zalo.accept_invitation(stage.code_for(unit, cluster=CODE), unit))
        for unit in units
    }
