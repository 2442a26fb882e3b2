"""Spare a test the question who chairs and signs, which the head is asked once a year."""

from sqlmodel import select

from models.dossier.tables import DossierDraft
from models.meetings.tables import Meeting
from models.voting.queries.outcome.signers import find_signing_unit


def let_leaders_sign(session):
    """Store for the year of each meeting that the leader of the head's unit chairs and signs."""
    for meeting in session.exec(select(Meeting)).all():
        draft = session.get(DossierDraft, (meeting.cluster_id, meeting.year))
        draft = draft or DossierDraft(cluster_id=meeting.cluster_id, year=meeting.year)
        draft.signer = {str(find_signing_unit(session, meeting)): "", **draft.signer}
        session.add(draft)
        session.flush()
