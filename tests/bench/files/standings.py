"""What the score table costs: from the database for one reader, and ranking alone, in bulk."""

import json
import subprocess
import sys
import time
from datetime import timedelta
from decimal import Decimal
from pathlib import Path
from random import Random
from statistics import median
from tempfile import TemporaryDirectory

from tests.bench.memory import read_peak_mib
from tests.scoring.rules.unit_scores_helpers import make_unit_scores

UNITS, ITEMS, CLUSTERS, MEMBERS = 30, 60, 3000, 8


def measure(times):
    """What is measured -> (ms, peak MiB of its process, peak MiB of an empty one)."""
    bare = _alone("nothing", 0)["peak"]
    measurements = {}
    for kind in ("table", "ranking"):
        one = _alone(kind, times)
        measurements[kind] = (one["ms"], one["peak"], bare)
        print(f"  {kind}:", measurements[kind], flush=True)
    return measurements


def _alone(kind, times):
    done = subprocess.run(
        [sys.executable, "-m", "tests.bench.files.standings", kind, str(times)],
        capture_output=True,
        text=True,
        check=True,
    )
    return json.loads(done.stdout)


def table(times):
    """A head opens the table of 30 units × 60 items, all layers filled: median ms on SQLite."""
    with TemporaryDirectory() as folder:
        database, period_id = _filled(Path(folder))
        took = []
        for _ in range(times):
            began = time.perf_counter()
            database.do(lambda session: _open(session, period_id))
            took.append((time.perf_counter() - began) * 1000)
        database.close()
    return median(took)


def _filled(folder):
    """A cluster of thirty, submitted, cross-scored by two and appraised, by rows and actions."""
    from bot.database import Database
    from bot.files.import_export import import_cluster, import_criteria
    from bot.timing.clock import read_system_clock
    from models.scoring.actions import period
    from models.scoring.tables import PeriodCode
    from models.shared.dates import compute_day_end, get_local_date
    from tests.bench import clusters as bench_clusters

    database = Database(f"sqlite:///{folder / 'bench.db'}")
    database.upgrade()
    now = read_system_clock()
    year = get_local_date(now).year
    bench_clusters.UNITS = UNITS

    def work(session):
        import_cluster(session, bench_clusters.roster(1, year), now)
        import_criteria(
            session, "cum-1", sample_document(ITEMS) | {"year": year}, now, adopted=True
        )
        session.flush()
        me = _head(session, now)
        due = compute_day_end(get_local_date(now) + timedelta(days=7))
        code = PeriodCode.YEAR_END
        return period.open_period(session, me, 1, year, code, due, 10, now)

    period_id = database.do(work)
    database.do(lambda session: _rows(session, period_id, now))
    return database, period_id


def sample_document(items):
    """The sample criteria as a document; part II grows until there are `items` items."""
    from bot.files.import_export import SAMPLES, read_criteria
    from handlers.toolkit.i18n import translator
    from models.criteria.rules.table import read_table

    document = read_criteria(SAMPLES / "criteria" / "co-quan-trung-uong.yaml", translator("vi"))
    missing = items - len(read_table(document).items)
    extra = [
        {"code": f"II.9.{number}", "name_vi": f"Nội dung {number}", "kind": "binary", "max": 5,
         "evidence": ["M20"], "verifier": "peer"}
        for number in range(1, missing + 1)
    ]  # fmt: skip
    worth = 5 * missing
    second = document["sections"][1]
    second["children"].append(
        {"code": "II.9", "name_vi": "Bổ sung", "kind": "group", "max": worth, "children": extra}
    )
    second["max"] += worth
    document["scale"]["base_max"] += worth
    return document


def _head(session, now):
    from models.people import access as people_access
    from models.people.queries.members import list_representatives
    from models.shared.dates import get_local_date

    for speaker in list_representatives(session, 1, get_local_date(now)):
        me = people_access.load_person_as_actor(session, speaker.person_id, get_local_date(now))
        if any(people_access.has_right(seat, people_access.Right.RUN) for seat in me.seats):
            return me
    raise LookupError("no head")


def _rows(session, period_id, now):
    """What thirty units, sixty raters and the appraisers would have left behind."""
    from sqlmodel import select

    from models.criteria.rules.answers import serialize_answer
    from models.criteria.rules.kinds import RuleKind
    from models.scoring.queries.progress_board import load_period_criteria
    from models.scoring.rules.stages import Stage
    from models.scoring.tables import (
        Appraisal,
        CrossRound,
        CrossScore,
        CrossTask,
        Entry,
        Period,
        Sheet,
        SheetState,
    )
    from tests.scoring.way import full_marks

    period = session.get(Period, period_id)
    period.stage = Stage.APPRAISAL
    loaded = load_period_criteria(session, period)
    rng = Random(5)  # noqa: S311 - points of nobody
    sheets = session.exec(select(Sheet).order_by(Sheet.id)).all()
    person = _head(session, now).person_id
    session.add(CrossRound(period_id=period_id, per_unit=2, due_at=now, opened_at=now,
                           opened_by=person, closed_at=now))  # fmt: skip
    for place, sheet in enumerate(sheets):
        sheet.state = SheetState.SUBMITTED
        for code, item in loaded.items.items():
            answer = serialize_answer(full_marks(item))
            session.add(Entry(sheet_id=sheet.id, code=code, answer=answer,
                              by=person, at=now, version=1))  # fmt: skip
            points = None if item.kind is RuleKind.TARGET_LEADER else item.max
            session.add(Appraisal(sheet_id=sheet.id, code=code, points=points, by=person,
                                  unit_id=sheet.unit_id, at=now))  # fmt: skip
        for step in (1, 2):
            rater = sheets[(place + step) % len(sheets)].unit_id
            task = CrossTask(period_id=period_id, rater_unit_id=rater, sheet_id=sheet.id,
                             submitted_at=now)  # fmt: skip
            session.add(task)
            session.flush()
            for code, item in loaded.items.items():
                if item.verifier == "peer":
                    given = item.max - Decimal(rng.choice(("0", "0.5", "1")))
                    session.add(CrossScore(task_id=task.id, code=code, points=given, by=person,
                                           at=now))  # fmt: skip


def _open(session, period_id):
    from bot.timing.clock import read_system_clock
    from models.scoring.queries.score_table.ranking import load_score_table
    from models.scoring.tables import Period
    from models.scoring.visibility import build_reader
    from models.shared.dates import get_local_date

    now = read_system_clock()
    period = session.get(Period, period_id)
    reader = build_reader(session, _head(session, now), period, get_local_date(now))
    table_state = load_score_table(session, period, reader, now, get_local_date(now))
    if len(table_state.rows) != UNITS or len(table_state.table.items) < ITEMS:
        raise RuntimeError("not the table that was meant")


def ranking(_times):
    """3,000 clusters of eight units ranked one after the other: ms for all of them."""
    from models.criteria.rules.settings import Layer
    from models.scoring.rules.ranking import rank_cluster
    from tests.scoring.score_tables import sample_table

    table = sample_table()
    rng = Random(7)  # noqa: S311 - points of nobody
    clusters = [
        [make_unit_scores(unit, {Layer.SELF: _points(table, rng)}) for unit in range(MEMBERS)]
        for _ in range(100)
    ]
    began = time.perf_counter()
    for number in range(CLUSTERS):
        rank_cluster(table, clusters[number % len(clusters)])
    return (time.perf_counter() - began) * 1000


def _points(table, rng):
    return {
        item.code: (item.max * rng.randrange(50, 101) / 100).quantize(Decimal("0.01"))
        for item in table.items
    }


if __name__ == "__main__":
    kind, times = sys.argv[1], int(sys.argv[2])
    took = {"table": table, "ranking": ranking}[kind](times) if kind != "nothing" else 0
    peak = read_peak_mib()
    print(json.dumps({"ms": took, "peak": peak}))
