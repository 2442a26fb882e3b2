"""Part by part and item by item give the same sheet, also beside a colleague."""

import asyncio
from dataclasses import replace
from io import BytesIO
from random import Random

import pytest
from pypdf import PdfReader
from sqlmodel import select

from handlers.scoring.papers.sheet_paper import build_sheet_pdf
from handlers.toolkit.i18n import translator
from models.criteria.rules.partial_answers import write_answer
from models.people.access import load_actor
from models.people.queries.members import list_representatives
from models.people.tables import Role
from models.scoring.access import forget_sheets
from models.scoring.actions.sheets import parts, submission
from models.scoring.actions.sheets import sheet as act
from models.scoring.queries.sheets.claims import identify_batch, list_claims
from models.scoring.queries.sheets.sheet import load_own_sheet_details
from models.scoring.tables import Entry, Sheet, Submission
from models.shared.dates import get_local_date
from models.shared.savepoint import open_savepoint
from tests.scoring.sheets.parts_helpers import FIRST_PART, UNIT, at_first_part, read_answers
from tests.scoring.way import PeriodDriver

BELOW = {"tiered": "2", "binary": "0"}


class Unit:
    """Two people of one unit at their sheet, within one transaction."""

    def __init__(self, session, sheet_id, now):
        self.session, self.sheet_id, self.now = session, sheet_id, now
        unit_id, today = session.get_one(Sheet, sheet_id).unit_id, get_local_date(now)
        people = [one for one in list_representatives(session, 1, today) if one.unit_id == unit_id]
        self.me, self.colleague = (load_actor(session, one.person_id, today) for one in people[:2])

    def look(self):
        return load_own_sheet_details(self.session, self.me, self.sheet_id, self.now)

    def answer(self, who, code, text):
        act.record_answer(self.session, who, self.sheet_id, code, text, None, self.now)

    def empty(self, code):
        desk = act.lock_sheet_for_editing(self.session, self.colleague, self.sheet_id, self.now)
        act.enter_answer(desk, desk.loaded.items[code], "")
        act.finish_entering(desk)

    def hand_in(self):
        """Return all that others get of the sheet: what was submitted, its total and its paper."""
        submission.submit_sheet(self.session, self.me, self.sheet_id, self.now)
        row, sheet = self.session.exec(select(Submission)).one(), self.look()
        sheet = replace(sheet, receipt=replace(sheet.receipt, receipt=""))
        paper = PdfReader(BytesIO(build_sheet_pdf(sheet, translator("vi"), self.now)))
        return row.entries, row.points, [page.extract_text() for page in paper.pages]


def make_up_truth(sheet, rng):
    """Return each item's answer as it is typed, and the codes of those that fall short."""
    truth, short = {}, set()
    for code in sheet.totals.missing:
        item = sheet.items[code].item
        truth[code] = write_answer(item, item.rule.make_best_answer(item, None))
        if rng.random() < 0.25 and (item.kind in BELOW or item.kind == "subtract"):
            truth[code] = BELOW.get(item.kind) or " ".join("1" * len(item.counted))
            short.add(code)
    return truth, short


def confirm_beside_colleague(unit, part, truth, short, rng):
    """Look at a part, let the colleague work in it, press, and check what the press has stored."""
    sheet = unit.look()
    for state in sheet.list_in_part(part):
        if state.item.code in short and state.answer is None:
            unit.answer(unit.me, state.item.code, truth[state.item.code])
    sheet = unit.look()
    seen = {claim.code: claim for claim in list_claims(sheet, sheet.list_in_part(part))}
    touched = rng.sample([state.item.code for state in sheet.list_in_part(part)], 3)
    unit.answer(unit.colleague, touched[0], truth[touched[0]])
    for code in touched[1:]:  # an emptied item has a claim again, but not the one that was seen
        unit.answer(unit.colleague, code, truth[code])
        unit.empty(code)
    before = {code: (state.answer, state.version) for code, state in unit.look().items.items()}

    stamps = [claim.stamp for claim in seen.values()]
    stored = parts.confirm_together(unit.session, unit.me, unit.sheet_id, stamps, unit.now)

    after = unit.look().items
    changed = {code for code in after if (after[code].answer, after[code].version) != before[code]}
    assert changed == seen.keys() - set(touched)
    assert all(after[code].answer == seen[code].answer for code in changed)
    assert parts.confirm_together(unit.session, unit.me, unit.sheet_id, stamps, unit.now) == []
    if stored and rng.random() < 0.3:
        parts.undo_batch(unit.session, unit.me, unit.sheet_id, identify_batch(stored), unit.now)
        assert all(unit.look().items[code].answer is None for code in changed)
        confirm_beside_colleague(unit, part, truth, short, rng)


def go_by_parts(unit, truth, short, rng):
    for part in unit.look().loaded.table.sections:
        confirm_beside_colleague(unit, part.code, truth, short, rng)
    assert any(state.batch for state in unit.look().items.values())
    for state in unit.look().list_missing_items():
        unit.answer(unit.me, state.item.code, truth[state.item.code])


def go_by_items(unit, truth, _short, rng):
    for code, text in truth.items():
        unit.answer(rng.choice((unit.me, unit.colleague)), code, text)


@pytest.mark.parametrize("seed", range(6))
async def test_both_ways_give_the_same_sheet_points_and_paper(stage, seed):
    await stage.joins(UNIT)
    await stage.joins(UNIT, Role.OFFICER)
    sheet_id, rng = PeriodDriver(stage).sheet_of(UNIT), Random(seed)  # noqa: S311

    def work(session):
        unit = Unit(session, sheet_id, stage.clock())
        truth, short = make_up_truth(unit.look(), rng)
        outcomes = []
        for go in (go_by_parts, go_by_items):
            with open_savepoint(session) as savepoint:
                go(unit, truth, short, rng)
                outcomes.append(unit.hand_in())
                savepoint.undo()
            forget_sheets(session)
        return outcomes

    by_parts, by_items = stage.do(work)

    assert by_parts == by_items
    assert by_parts[1] > 0


@pytest.mark.race
async def test_a_colleagues_answer_survives_a_press_at_the_same_moment(either_stage):
    phone = await at_first_part(either_stage)
    colleague = await at_first_part(either_stage, Role.OFFICER)
    await colleague.tap("I.2.1")
    await asyncio.gather(
        colleague.tap("Hoàn thành tốt", settle=False), phone.tap(FIRST_PART, settle=False)
    )
    await either_stage.settle()

    # Whoever comes second is told so; nobody's answer is replaced unseen.
    is_refused = "vừa sửa nội dung I.2.1" in colleague.toast
    assert read_answers(either_stage)["I.2.1"] == {"tier": 1 if is_refused else 2}
    assert either_stage.rows(Entry, code="I.2.1")[0].version == 1
