"""Agreeing with all that is left of a sheet keeps what item by item would, and costs less."""

from datetime import timedelta

import pytest
from sqlalchemy import event, update

from models.scoring.actions import appraisal, cross_scores
from models.scoring.refusals import ChangeNeedsReason, CommentNeeded
from models.scoring.tables import Appraisal, CrossScore, Entry
from models.shared.audit import Audit
from models.shared.messaging_tables import Mark
from tests.scoring.cross_scoring.rounds import Round

CODE = "I.2.2"


class Scorer:
    """The head before another unit's sheet: as its appraiser, or as its peer."""

    def __init__(self, stage, actions):
        around = Round(stage)
        self.stage, self.actions, self.me = stage, actions, around.actor(0)
        if actions is appraisal:
            self.thing, self.table, self.verb = around.sheet_id(1), Appraisal, "appraised"
        else:
            self.thing, self.table, self.verb = around.task(0, 1).id, CrossScore, "cross-scored"

    def _do(self, action, *facts):
        return self.stage.do(lambda s: action(s, self.me, self.thing, *facts, self.stage.clock()))

    def agrees_with_one(self):
        is_appraiser = self.actions is appraisal
        accept = appraisal.accept_item if is_appraiser else cross_scores.accept_declared_points
        self._do(accept, CODE, None)

    def gives_no_points(self, why):
        give = appraisal.change_item if self.actions is appraisal else cross_scores.give_points
        self._do(give, CODE, "0", why, None)

    def agrees_with_the_rest(self):
        every_part = [""] if self.actions is appraisal else []
        return self._do(self.actions.agree_rest, *every_part)

    def marked_by(self, act):
        before = len(self.stage.rows(Mark))
        act()
        return [mark.topic for mark in self.stage.rows(Mark)[before:]]


@pytest.fixture(params=[appraisal, cross_scores], ids=["appraiser", "peer"])
def scorer(request, flat):
    return Scorer(flat, request.param)


@pytest.mark.in_ci
def test_a_cut_is_stored_only_with_its_reason(scorer, flat):
    with pytest.raises(ChangeNeedsReason if scorer.actions is appraisal else CommentNeeded):
        scorer.gives_no_points("")
    assert flat.rows(scorer.table) == []

    scorer.gives_no_points("chưa có minh chứng")

    assert [(row.code, row.points) for row in flat.rows(scorer.table)] == [(CODE, 0)]


@pytest.mark.in_ci
def test_cards_are_marked_as_for_one_item_and_not_again_by_a_second_press(scorer):
    for_one = scorer.marked_by(scorer.agrees_with_one)

    assert len(for_one) == 2
    assert scorer.marked_by(scorer.agrees_with_the_rest) == for_one
    assert scorer.marked_by(scorer.agrees_with_the_rest) == []


def test_new_evidence_or_a_note_keeps_a_cut_when_the_rest_is_accepted(flat):
    scorer = Scorer(flat, appraisal)
    scorer.gives_no_points("chưa có minh chứng")
    flat.clock.advance(timedelta(minutes=1))
    flat.do(lambda s: s.execute(update(Entry).where(Entry.code == CODE).values(at=flat.clock())))

    scorer.agrees_with_the_rest()

    assert [(row.points, row.version) for row in flat.rows(Appraisal, code=CODE)] == [(0, 1)]


def test_a_peers_item_that_the_unit_has_changed_since_gets_its_next_version(flat):
    scorer = Scorer(flat, cross_scores)
    scorer.agrees_with_one()
    flat.clock.advance(timedelta(minutes=1))
    flat.do(lambda s: s.execute(update(Entry).where(Entry.code == CODE).values(at=flat.clock())))

    many = scorer.agrees_with_the_rest()

    versions = {row.code: row.version for row in flat.rows(scorer.table)}
    lines = flat.rows(Audit, verb=scorer.verb)[1:]
    assert len(versions) == len(lines) == many
    assert {line.part: line.new["version"] for line in lines} == versions
    assert {code for code, version in versions.items() if version == 2} == {CODE}
    assert [(line.part, line.old["version"]) for line in lines if line.old] == [(CODE, 1)]


def test_the_rows_are_read_and_written_together(scorer, flat):
    statements = []
    event.listen(
        flat.database.engine, "before_cursor_execute", lambda *call: statements.append(call[2])
    )

    many = scorer.agrees_with_the_rest()

    assert sum(scorer.table.__tablename__ in statement for statement in statements) <= 3 < many
