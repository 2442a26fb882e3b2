"""Meetings and movements of the year: rows as the actions write them, and what is owed by them."""

from datetime import datetime, timedelta

from sqlalchemy import insert, update

from models.meetings.tables import Invitee, Meeting, MeetingKind, Reply
from models.movements.tables import Movement, MovementReport, MovementUnit
from tests.bench.reminding.year_world import day_end, local

YEAR = 2026


class Gatherings:
    """That part of a `Year`."""

    # -- meetings -----------------------------------------------------------------------------

    def _call(self, session, now, cluster, day):
        starts, answer = local(day, 8), day_end(day - timedelta(days=6))
        row = {"id": self._id(), "cluster_id": cluster.id, "year": YEAR, "title": "Sơ kết"}
        row |= {"kind": MeetingKind.MID_YEAR, "place": "", "map_url": "", "programme": ""}
        row |= {"starts_at": starts, "answer_by": answer, "made_by": self.by, "made_at": now}
        session.execute(insert(Meeting), [row | {"called_at": now, "quorum": "2/3"}])
        rows = [{"meeting_id": row["id"], "unit_id": unit.id} for unit in cluster.units]
        session.execute(insert(Invitee), rows)
        self._begun(now, cluster, "mid_review")
        meeting = {"id": row["id"], "starts": starts, "version": 1, "replied": set()}
        for unit in cluster.units:
            self._meeting(meeting, unit).born(now, starts, just_before(starts))
            self._later(self._reply, cluster, now, answer, meeting, unit)
        if self.rng.random() < 0.2:
            self.at(self._hour(day - timedelta(days=5)), self._postpone, cluster, meeting)

    def _meeting(self, meeting, unit):
        return self.country.debt("meeting", f"meeting:{meeting['id']}", str(meeting["id"]), unit)

    def _reply(self, session, now, _cluster, meeting, unit):
        if unit.id in meeting["replied"] or now >= meeting["starts"]:
            return
        reply = self.rng.choice((Reply.COMES, Reply.COMES, Reply.SUBSTITUTE, Reply.EXCUSED))
        session.execute(
            update(Invitee)
            .where(Invitee.meeting_id == meeting["id"], Invitee.unit_id == unit.id)
            .values(reply=reply, replied_at=now, seen_version=meeting["version"])
        )
        meeting["replied"].add(unit.id)
        coming = self._meeting(meeting, unit)
        coming.done(now)
        if reply != Reply.EXCUSED:
            coming.acceptances.append(now)
            coming.owe(now, meeting["starts"], just_before(meeting["starts"]))

    def _postpone(self, session, now, cluster, meeting):
        """To be answered again; an excuse for the earlier time does not count."""
        starts = meeting["starts"] = meeting["starts"] + timedelta(days=self.rng.randint(3, 6))
        answer = day_end((starts - timedelta(days=4)).date())
        meeting["version"] = 2
        meeting["replied"].clear()
        values = {"starts_at": starts, "answer_by": answer, "version": 2, "time_version": 2}
        session.execute(update(Meeting).where(Meeting.id == meeting["id"]).values(**values))
        for unit in cluster.units:
            self._meeting(meeting, unit).owe(now, starts, just_before(starts))
            self._later(self._reply, cluster, now, answer, meeting, unit)

    # -- movements ----------------------------------------------------------------------------

    def _launch(self, session, now, cluster, day):
        register, report, ends = (day + timedelta(days=offset) for offset in (20, 45, 70))
        row = {"id": self._id(), "cluster_id": cluster.id, "year": YEAR, "name": "Chuyển đổi số"}
        row |= {"draft": f"nam:{cluster.id}", "goal": "", "theme": "", "starts_on": day}
        row |= {"ends_on": ends, "register_by": register, "by": self.by, "at": now, "ended_why": ""}
        days = [report, ends]
        session.execute(insert(Movement), [row | {"report_on": [d.isoformat() for d in days]}])
        for unit in cluster.units:
            debt = self.country.debt("movement", f"join:{row['id']}", str(row["id"]), unit)
            debt.owe(now, day_end(register), day_end(ends))
            self._later(self._join, cluster, now, day_end(register), row["id"], unit, debt, days)

    def _join(self, session, now, cluster, movement, unit, debt, days):
        if not debt.at(now):
            return
        row = {"movement_id": movement, "unit_id": unit.id, "pledge": "", "by": self.by, "at": now}
        session.execute(insert(MovementUnit), [row])
        debt.done(now)
        for day in (report_day for report_day in days if report_day >= now.date()):
            thing = f"report:{movement}:{day.isoformat()}"
            report = self.country.debt("movement", thing, str(movement), unit)
            near = max(now, local(day - timedelta(days=14)))
            report.owe(near, day_end(day), day_end(day + timedelta(days=30)))
            nearer = [
                local(report_day - timedelta(days=14)) for report_day in days if report_day > day
            ]
            if nearer:
                report.done(nearer[0])  # the next report is asked for instead
            self._later(self._report, cluster, near, day_end(day), movement, unit, report, day)

    def _report(self, session, now, _cluster, movement, unit, debt, day):
        if not debt.at(now):
            return
        row = {"movement_id": movement, "unit_id": unit.id, "due_on": day, "percent": 50}
        session.execute(insert(MovementReport), [row | {"said": "", "by": self.by, "at": now}])
        debt.done(now)


def just_before(moment: datetime):
    """The last moment that is before it."""
    return moment - timedelta(microseconds=1)
