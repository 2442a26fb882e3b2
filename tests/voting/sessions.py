"""A scoring session that is prepared, opened, voted on and counted by the actions themselves."""

from datetime import timedelta

import pytest
from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from bot.jobs.vote_counting import VoteCounter
from models.people import access
from models.people.queries.members import list_member_units, list_representatives
from models.people.refusals import ConsentNeeded
from models.people.tables import Account, Cluster, Mandate, Person, Role
from models.shared.dates import get_local_date
from models.voting.actions import casting, counting, opening, witnessing
from models.voting.actions.corrections.revoting import declare_revote
from models.voting.actions.open_votes import declare_void
from models.voting.rules.motion import PRESETS, MotionKind, MotionTerms, Option, VotingForm
from models.voting.tables import (
    Ballot,
    Elector,
    Envelope,
    Motion,
    MotionState,
    OpenVote,
    ReviewSession,
)
from tests.databases import CLUSTER
from tests.voting.consent_helpers import store_consent

__all__ = ["SessionDriver", "declare_void"]

USUAL = MotionTerms((PRESETS["70"].threshold,), preset="70")
FIRST_USER = 910_000_000
"""Telegram ids of the people that `everybody_joins` gives accounts to."""
_CLUSTER_ID = select(Cluster.id).where(Cluster.code == bindparam("code"))


class SessionDriver:
    """A session of a cluster, without phones: `cast(unit, marks)` and the like are actions."""

    def __init__(self, stage, *, cluster=CLUSTER, head="Cục Thuế", meeting_id=None):
        self.stage, self.cluster, self.head = stage, cluster, head
        self.everybody_joins()

        def work(session):
            me = self.actor(session, head)
            agenda = ReviewSession(
                cluster_id=self.cluster_id_in(session),
                year=get_local_date(stage.clock()).year,
                meeting_id=meeting_id,
                title="Phiên bình xét năm 2026",
                draft=f"sitting-{stage.rng.getrandbits(64)}",
                made_by=me.person_id,
                made_at=stage.clock(),
            )
            session.add(agenda)
            session.flush()
            return agenda.id

        self.id = stage.do(work)

    # -- people -------------------------------------------------------------------------------

    def cluster_id_in(self, session):
        return session.scalars(_CLUSTER_ID, {"code": self.cluster}).one()

    @property
    def cluster_id(self):
        return self.stage.do(self.cluster_id_in)

    def everybody_joins(self):
        """Every leader without an account gets one, as if they had used an invitation."""

        def work(session):
            today = get_local_date(self.stage.clock())
            for speaker in list_representatives(session, self.cluster_id_in(session), today):
                if speaker.role == Role.LEADER and not speaker.joined:
                    session.add(
                        Account(
                            channel="telegram",
                            user_id=FIRST_USER + speaker.person_id,
                            person_id=speaker.person_id,
                        )
                    )

        self.stage.do(work)

    def actor(self, session, unit, role=Role.LEADER):
        today, cluster_id = get_local_date(self.stage.clock()), self.cluster_id_in(session)
        units = {unit.unit_id: unit.name for unit in list_member_units(session, cluster_id, today)}
        for speaker in list_representatives(session, cluster_id, today):
            if speaker.role == role and unit in units.get(speaker.unit_id, ""):
                return access.load_person_as_actor(session, speaker.person_id, today)
        raise LookupError(unit)

    def units(self):
        """The cluster's units: (id, name)."""
        today = get_local_date(self.stage.clock())
        members = self.stage.do(lambda s: list_member_units(s, self.cluster_id_in(s), today))
        return [(unit.unit_id, unit.name) for unit in members]

    def unit(self, name):
        return next(unit_id for unit_id, full in self.units() if name in full)

    # -- motions ------------------------------------------------------------------------------

    def add(
        self,
        kind=MotionKind.DOCUMENT,
        form=VotingForm.SECRET,
        *,
        title="",
        options=(),
        terms=USUAL,
        subject=None,
    ):
        """A draft motion at the end of the agenda; its id."""

        def work(session):
            motions = session.exec(select(Motion).where(Motion.session_id == self.id)).all()
            motion = Motion(
                session_id=self.id,
                cluster_id=self.cluster_id_in(session),
                place=len(motions) + 1,
                kind=kind,
                form=form,
                title=title or f"Nội dung {len(motions) + 1}",
                subject=subject or {},
                options=[option.serialize() for option in options],
                terms=terms.serialize(),
                state=MotionState.DRAFT,
                made_by=self.actor(session, self.head).person_id,
            )
            session.add(motion)
            session.flush()
            return motion.id

        return self.stage.do(work)

    def unit_options(self, *names):
        """Units as options, by their ids."""
        return [Option(f"u{self.unit(name)}", name, self.unit(name)) for name in names]

    def open(self, *motion_ids, minutes=60, keys=None, by_hands=False):
        """The head opens motions together (all drafts, if none is named)."""
        stage = self.stage

        def work(session: Session):
            rows = session.exec(
                select(Motion).where(Motion.session_id == self.id).order_by(col(Motion.place))
            ).all()
            chosen = {
                motion.id: motion.version
                for motion in rows
                if (motion.id in motion_ids if motion_ids else motion.state is MotionState.DRAFT)
            }
            me, now = self.actor(session, self.head), stage.clock()
            closes_at = now + timedelta(minutes=minutes)
            return opening.open_motions(
                session,
                keys or stage.keys,
                me,
                self.id,
                chosen,
                closes_at,
                now,
                stage.rng,
                by_hands=by_hands,
            )

        return stage.do(work)

    def open_below_rule(self, *motion_ids, **how):
        """Open motions whose terms are weaker than the cluster's, once a second office agrees."""
        with pytest.raises(ConsentNeeded) as needed:
            self.open(*motion_ids, **how)
        change = needed.value.change
        self.stage.do(lambda session: store_consent(session, change, self.stage.clock()))
        return self.open(*motion_ids, **how)

    def declare_revote(self, motion_id, why="Ghi nhầm phiếu"):
        """The head gives the reason that a draft about a decided matter needs."""
        self.by(declare_revote, motion_id, why)

    def cast(self, motion_id, unit, *marks, reads=True, as_unit=None, role=Role.LEADER):
        """The unit's leader casts; returns the fingerprint."""
        stage, unit_id = self.stage, self.unit(as_unit or unit)

        def work(session):
            me = self.actor(session, unit, role)
            if reads:
                casting.acknowledge_secrecy(session, me, stage.clock())
            return casting.cast_vote(
                session, me, motion_id, unit_id, marks, stage.clock(), stage.rng
            )

        return stage.do(work)

    def cast_all(self, motion_id, *choices):
        """Each unit in order casts its choice: a key, several keys, or nothing at all (None)."""
        for (_, name), choice in zip(self.units(), choices, strict=False):
            if choice is not None:
                marks = (choice,) if isinstance(choice, str) else choice
                self.cast(motion_id, name, *marks)

    def by(self, act, *args, who=None, role=Role.LEADER):
        """An action `act(session, me, *args, now)` of somebody (the head, if nobody is named)."""
        return self.stage.do(
            lambda session: act(
                session, self.actor(session, who or self.head, role), *args, self.stage.clock()
            )
        )

    def close_early(self, motion_id, who=None):
        return self.stage.do(
            lambda session: counting.close_early(
                session,
                self.stage.keys,
                self.actor(session, who or self.head),
                motion_id,
                self.stage.clock(),
            )
        )

    def count_or_ask(self, *motion_ids):
        """The head asks for the count, as her button does."""
        keys = self.stage.keys
        self.by(
            lambda session, me, now: witnessing.count_or_ask(session, keys, me, motion_ids, now)
        )

    async def count(self):
        """What the bot's clock does each second."""
        return await VoteCounter(
            self.stage.database, self.stage.keys, self.stage.clock, presence=None
        ).count_due_votes()

    async def run_out(self, motion_id):
        """Time passes until the motion's closing time, and it is counted; the motion."""
        closes_at = self.motion(motion_id).closes_at
        self.stage.clock.advance(max(closes_at - self.stage.clock(), timedelta(0)))
        await self.count()
        return self.motion(motion_id)

    # -- what came of it ------------------------------------------------------------------------

    def motion(self, motion_id):
        return self.stage.rows(Motion, id=motion_id)[0]

    def roll(self, motion_id):
        return self.stage.rows(Elector, motion_id=motion_id)

    def envelopes(self, motion_id):
        return self.stage.rows(Envelope, motion_id=motion_id)

    def ballots(self, motion_id):
        return self.stage.rows(Ballot, motion_id=motion_id)

    def open_votes(self, motion_id):
        return self.stage.rows(OpenVote, motion_id=motion_id)

    def voter(self, unit):
        """The person who votes for a unit: their row."""

        def work(session):
            me = self.actor(session, unit)
            return session.get_one(Person, me.person_id), session.exec(
                select(Mandate).where(Mandate.person_id == me.person_id)
            ).first()

        return self.stage.do(work)
