"""Link criteria items to targets or practices, and copy a unit's results into its sheet."""

from contextlib import suppress
from datetime import datetime

from sqlmodel import Session

from models.criteria.tables import GoalItem
from models.people import access
from models.people.access import Actor, Right
from models.pledges.queries.goal import load_goals
from models.pledges.queries.goal_items import GoalOffer, get_linkable_item, list_linkable_items
from models.scoring.actions.sheets import evidence, sheet
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.actions.sheets.sheet import SavedAnswer
from models.scoring.refusals import EvidenceFull
from models.scoring.tables import Entry, EvidenceKind
from models.shared.refusals import UnknownButton
from models.shared.tables import insert_new
from models.year.actions.change_log import log_change


def link_item(
    session: Session, me: Actor, cluster_id: int, year: int, code: str, key: str, now: datetime
) -> None:
    """Link an item to a target or to good practices; an empty `key` removes the link.

    Who: the cluster's head, at any time. Does: units are offered their own result as the item's
    answer; existing answers stay. Repeating it changes nothing. Refuses: NotForYou, NotYourCluster,
    UnknownButton.
    """
    access.require_right(me, cluster_id, Right.RUN)
    goals = load_goals(session, me, cluster_id, year, now)
    item = get_linkable_item(list_linkable_items(session, goals), code)
    before = item.key
    if key and key not in item.fits:
        raise UnknownButton
    if key == before:
        return
    place = (cluster_id, year, code)
    if not key:
        session.delete(session.get_one(GoalItem, place))
    elif not insert_new(
        session,
        GoalItem,
        cluster_id=cluster_id,
        year=year,
        code=code,
        goal=key,
        by=me.person_id,
        at=now,
    ):
        kept = session.get_one(GoalItem, place, with_for_update=True, populate_existing=True)
        kept.goal = key
        kept.by = me.person_id
        kept.at = now
    thing = f"goals:{cluster_id}:{year}"
    log_change(session, me, cluster_id, thing, "bound", now, part=code, old=before, new=key)


def copy_result_to_item(
    session: Session,
    me: Actor,
    sheet_id: int,
    code: str,
    offer: GoalOffer,
    expected_version: int,
    now: datetime,
) -> SavedAnswer:
    """Answer an item with a target's result or a count of practices, with remark and files.

    Who: anybody who speaks for the unit. When: an answer could be typed. Does: attaches the files,
    saves the answer, and adds the remark unless the item has a note. Refuses: as `record_answer`;
    UnknownButton if the unit has reported nothing.
    """
    if offer.typed is None:
        raise UnknownButton
    for proof in offer.files:  # first, because attaching locks the period before the sheet
        file = NewEvidence(
            EvidenceKind(proof.file_kind), proof.sha256, proof.file_name, proof.file_size
        )
        with suppress(EvidenceFull):
            evidence.attach_file(session, me, sheet_id, code, file, "", now)
    saved = sheet.record_answer(session, me, sheet_id, code, offer.typed, expected_version, now)
    entry = session.get(Entry, (sheet_id, code))
    if offer.said and entry is not None and not entry.note:
        sheet.set_note(session, me, sheet_id, code, offer.said, now)
    return SavedAnswer(saved.code, saved.had_one)  # without its rows, which lack the note
