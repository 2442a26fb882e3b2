"""From an opened period to a published table, by the actions themselves: where talks begin."""

from sqlmodel import select

from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from models.people import access
from models.people.queries.members import list_member_units, list_representatives
from models.people.tables import Cluster
from models.scoring import access as scoring_access
from models.scoring.actions import cross_round, cross_scores
from models.scoring.actions import stage_changes as stage_act
from models.scoring.actions.appraisal import agree_rest, change_item, send_appraisal
from models.scoring.actions.sheets import sheet as workbook
from models.scoring.actions.sheets import submission
from models.scoring.actions.sheets.sheet import WantedEntry
from models.scoring.queries.sheets.sheet import load_sheet_details
from models.scoring.rules.cross_assignment import assign_raters
from models.scoring.tables import CrossTask, Sheet
from models.shared.dates import compute_working_day_end, get_local_date
from tests.databases import CLUSTER
from tests.remembered import remembered


class PeriodDriver:
    """A period of a cluster, moved along by its people without their phones."""

    def __init__(self, stage, cluster=CLUSTER, **period):
        self.stage, self.cluster = stage, cluster
        self.period_id = stage.open_period(cluster=cluster, **period)

    def _in(self, work):
        return self.stage.do(work)

    def actors(self, session):
        """Unit id -> the actor who leads it."""
        row = session.exec(select(Cluster).where(Cluster.code == self.cluster)).one()
        today = get_local_date(self.stage.clock())
        actors_by_unit = {}
        for speaker in list_representatives(session, row.id, today):
            if speaker.unit_id is not None and speaker.unit_id not in actors_by_unit:
                actors_by_unit[speaker.unit_id] = access.load_person_as_actor(
                    session, speaker.person_id, today
                )
        return actors_by_unit

    def head(self, session):
        """The head's actor."""
        for actor in self.actors(session).values():
            if any(access.has_right(seat, access.Right.RUN) for seat in actor.seats):
                return actor
        raise LookupError("no head")

    def sheets(self, session):
        return session.exec(
            select(Sheet).where(Sheet.period_id == self.period_id).order_by(Sheet.id)
        ).all()

    def sheet_of(self, short_name):
        """The id of a unit's sheet."""

        def work(session):
            row = session.exec(select(Cluster).where(Cluster.code == self.cluster)).one()
            today = get_local_date(self.stage.clock())
            units = {u.unit_id: u for u in list_member_units(session, row.id, today)}
            for sheet in self.sheets(session):
                if short_name in units[sheet.unit_id].name:
                    return sheet.id
            raise LookupError(short_name)

        return self._in(work)

    @remembered
    def submit_all(self, answers=None, *, but=()):
        """Every unit answers everything well and hands in; `answers`: place -> code -> Answer."""

        def work(session):
            now, actors = self.stage.clock(), self.actors(session)
            for place, sheet in enumerate(self.sheets(session)):
                if place in but:
                    continue
                me = actors[sheet.unit_id]
                open_sheet = scoring_access.load_own_sheet(
                    session, me, sheet.id, get_local_date(now)
                )
                view = load_sheet_details(session, open_sheet, now)
                items = [state.item for state in view.items.values()]
                given = {item.code: full_marks(item) for item in items} | (answers or {}).get(
                    place, {}
                )
                wanted = {code: WantedEntry(answer, "") for code, answer in given.items() if answer}
                # As from a file: forty-two answers in one act are what makes this quick.
                workbook.apply_workbook(
                    session, me, sheet.id, wanted, compute_sheet_stamp(view), now
                )
                submission.submit_sheet(session, me, sheet.id, now)

        self._in(work)

    @remembered
    def close(self):
        self._in(
            lambda s: stage_act.close_scoring(s, self.head(s), self.period_id, self.stage.clock())
        )

    @remembered
    def appraise_all(self, changes=None, *, tell_but=(), parts=("",)):
        """Somebody of another unit agrees to everything (or changes as told) and tells the unit.

        `parts`: also those that a body from outside was to score.
        """

        def work(session):
            now, head = self.stage.clock(), self.head(session)
            deputy = self.deputy(session)
            heads = {seat.unit_id for seat in head.seats}
            for place, sheet in enumerate(self.sheets(session)):
                if sheet.state != "submitted":
                    continue
                me = deputy if sheet.unit_id in heads else head
                for code, (typed, why) in (changes or {}).get(place, {}).items():
                    change_item(session, me, sheet.id, code, typed, why, None, now)
                for part in parts:
                    agree_rest(session, me, sheet.id, part, now)
                if place not in tell_but:
                    send_appraisal(session, me, sheet.id, now)

        self._in(work)

    def tell(self, place):
        """The unit at that place is told its appraisal."""

        def work(session):
            head = self.head(session)
            sheet = self.sheets(session)[place]
            own = sheet.unit_id in {seat.unit_id for seat in head.seats}
            send_appraisal(
                session, self.deputy(session) if own else head, sheet.id, self.stage.clock()
            )

        self._in(work)

    @remembered
    def cross_score(self, *, per_unit=2, given=None):
        """A whole round: everybody agrees with what is declared, but for `given`.

        `given`: (rater's place, scored place) -> code -> (points, why).
        """
        self._in(lambda session: self._open_round(session, per_unit))
        self._in(lambda session: self._score(session, given or {}))
        self._in(
            lambda s: cross_round.close_round(s, self.head(s), self.period_id, self.stage.clock())
        )

    def _open_round(self, session, per_unit):
        now = self.stage.clock()
        units = [sheet.unit_id for sheet in self.sheets(session) if sheet.state == "submitted"]
        tasks = assign_raters(units, per_unit, frozenset(), self.stage.rng).tasks
        pairs = [(rater, scored) for rater, others in tasks.items() for scored in others]
        due = compute_working_day_end(now, 3)
        cross_round.open_round(
            session, self.head(session), self.period_id, per_unit, due, pairs, now
        )

    def _score(self, session, given):
        now, actors, sheets = self.stage.clock(), self.actors(session), self.sheets(session)
        place_of_unit = {sheet.unit_id: place for place, sheet in enumerate(sheets)}
        place_of = {sheet.id: place for place, sheet in enumerate(sheets)}
        tasks = session.exec(select(CrossTask).where(CrossTask.period_id == self.period_id)).all()
        for task in tasks:
            me = actors[task.rater_unit_id]
            pair = (place_of_unit[task.rater_unit_id], place_of[task.sheet_id])
            for code, (points, why) in given.get(pair, {}).items():
                cross_scores.give_points(session, me, task.id, code, points, why, None, now)
            cross_scores.agree_rest(session, me, task.id, now)
            cross_scores.submit_cross_scores(session, me, task.id, now)

    def deputy(self, session):
        """The deputy's actor."""
        for actor in self.actors(session).values():
            if any("deputy" in seat.offices for seat in actor.seats):
                return actor
        raise LookupError("no deputy")

    @remembered
    def open(self, days=3):
        def work(session):
            now = self.stage.clock()
            until = compute_working_day_end(now, days)
            stage_act.open_table(session, self.head(session), self.period_id, until, now)

        self._in(work)

    @remembered
    def agree(self):
        self._in(
            lambda s: stage_act.lock_agreed_table(
                s, self.head(s), self.period_id, self.stage.clock()
            )
        )

    @remembered
    def publish(self):
        self._in(
            lambda s: stage_act.publish_table(
                s,
                self.head(s),
                self.period_id,
                self.stage.clock(),
                delivery=None,
                is_approved=False,
            )
        )


def full_marks(item):
    """What a unit answers that has done everything; no bonus, no deduction."""
    return item.rule.make_best_answer(item, None)
