"""Helpers and values that `test_record.py` shares with other tests."""

from sqlmodel import select

from bot import verify
from handlers.record.record import serialize_export
from models.people.tables import Cluster
from models.record.actions import append_entry
from models.voting.queries.outcome.record import export_record
from tests.databases import CLUSTER

FACTS = {"outgoing": "cuc-thue", "incoming": "kho-bac", "items": ["Con dấu"]}


def cluster_of(session, code=CLUSTER):
    return session.exec(select(Cluster).where(Cluster.code == code)).one()


def adding(stage, kind="handover", facts=FACTS, *, year=2026, code=CLUSTER, me=None):
    """An entry, as a transaction's work."""

    def work(session):
        cluster = cluster_of(session, code)
        append_entry(session, cluster.id, year, kind, facts, stage.clock(), me)

    return work


def add(stage, *args, **others):
    stage.do(adding(stage, *args, **others))


def exported(stage, year=2026, code=CLUSTER):
    """The record as a file."""

    def work(session):
        return export_record(session, cluster_of(session, code), year, stage.clock())

    return serialize_export(stage.do(work))


def checked(stage, *checkpoints, year=2026, code=CLUSTER):
    """What the verifier says of a good record."""
    return "\n".join(verify.report(verify.verify(exported(stage, year, code)), checkpoints, []))
