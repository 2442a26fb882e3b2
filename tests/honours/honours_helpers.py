"""Helpers and values that `test_honours.py` shares with other tests."""

import json
from datetime import date

from models.honours.actions import honours as act
from models.honours.queries.honours import load_year_honours
from models.honours.tables import HonourProposal
from models.scoring.rules.evidence import Decision
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, TableVersion
from models.voting.rules.motion import (
    MotionKind,
    VotingForm,
)
from tests.voting.sessions import SessionDriver

FLAG, PROVINCE, MERIT = "CTD_CP", "CTD_TINH", "BK_CTUBND"
DECISION = Decision("231/QĐ-TTg", date(2026, 11, 9), "Thủ tướng Chính phủ")


class Honours(SessionDriver):
    """A cluster whose year's table is agreed; `ranks`: unit -> (rank, the honour it is given)."""

    def __init__(self, stage, ranks, *, grades=None, grounds=None, **how):
        super().__init__(stage, **how)
        self.ranks = ranks
        self.period_id = stage.open_period(cluster=self.cluster)
        content = self._content(grades or {}, grounds or {})
        stage.do(lambda session: self._agree(session, content))

    def _content(self, grades, grounds):
        def of(name, table, otherwise):
            return next((table[key] for key in table if key in name), otherwise)

        units = []
        for unit_id, name in self.units():
            rank, honour = of(name, self.ranks, (len(self.ranks) + 1, ""))
            units.append(
                {
                    "unit": unit_id,
                    "rank": rank,
                    "final": None if rank is None else str(1000 - rank),
                    "honour": honour,
                    "grade": of(name, grades, "HTXSNV"),
                    "grounds": of(name, grounds, []),
                }
            )
        return {"units": units, "undecided": []}

    def _agree(self, session, content):
        row = session.get_one(Period, self.period_id)
        row.stage = Stage.LOCKED
        content["criteria"] = row.criteria_set_id
        me = self.actor(session, self.head)
        version = {"period_id": row.id, "version": 1, "at": self.stage.clock()}
        version |= {"by": me.person_id, "content": json.dumps(content)}
        session.add(TableVersion(**version))

    def votes(self, unit, code, yes=8, *, form=VotingForm.OPEN, cast=8, again=False):
        """A counted vote on a unit for an honour: so many of `cast` say yes."""
        about = {"unit": self.unit(unit), "honour": code, "period": self.period_id}
        motion = self.add(MotionKind.HONOUR, form, title=f"{unit}: {code}", subject=about)
        if again:
            self.declare_revote(motion)
        self.open(motion)
        self.cast_all(motion, *["yes"] * yes, *["no"] * (cast - yes))
        return motion

    def voted(self, unit, code, yes=8, **how):
        motion = self.votes(unit, code, yes, **how)
        self.close_early(motion)
        return motion

    def all_voted(self):
        units = len(self.units())
        for name, (_, code) in self.ranks.items():
            if code:
                self.voted(name, code, units, cast=units)
        return self

    def picks(self, *names):
        return [(self.unit(name), self.ranks[name][1]) for name in names]

    def proposes(self, *names, who=None, code=None):
        picks = [(unit, code or usual) for unit, usual in self.picks(*names)]
        return self.by(act.propose_units, self.cluster_id, 2026, picks, who=who)

    def load_card(self, code):
        return next(card for card in self.year().honours if card.code == code)

    def year(self, who=None):
        today = date(2026, 11, 9)
        return self.stage.do(
            lambda s: load_year_honours(
                s, self.actor(s, who or self.head), self.cluster_id_in(s), 2026, today
            )
        )

    def proposal(self, name):
        return self.stage.rows(HonourProposal, unit_id=self.unit(name))[0]

    def why(self, code):
        """Unit name -> why it is left out of that honour."""
        return {unit.unit_name: unit.why for unit in self.load_card(code).left_out}


TWO = {"Cục Thuế": (1, FLAG), "Kho bạc": (2, PROVINCE), "Ngân hàng": (3, MERIT)}
