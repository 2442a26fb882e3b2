"""Record the details that papers state, and that the head has taken the dossier to be signed."""

from datetime import datetime

from sqlmodel import Session

from models.dossier.actions.dossier import lock_dossier, note_change
from models.dossier.queries.paper_details import MINUTES_CODE, PaperDetails, list_taken_serials
from models.dossier.refusals import MinutesNumberTaken, NumberAlreadySent
from models.dossier.rules.paper_details import (
    DOSSIER_NUMBERS,
    PaperDetail,
    find_serial,
    read_detail,
)
from models.dossier.tables import DossierDraft
from models.meetings.tables import Meeting
from models.people.access import Actor, Right, require_right
from models.people.outbox import invalidate_screens
from models.people.tables import Cluster
from models.shared.dates import get_local_date
from models.shared.issued_papers import list_editions
from models.shared.refusals import UnknownButton
from models.shared.topic_names import make_cluster_topic

_PREPARATORY_COLUMNS = {
    PaperDetail.PREPARATORY_NO: "minutes_no",
    PaperDetail.PREPARATORY_CONCLUSION: "conclusion",
}
_MEETING_COLUMNS = {
    PaperDetail.VENUE: "place",
    PaperDetail.MINUTES_NO: "minutes_no",
    PaperDetail.CONCLUSION: "conclusion",
    **_PREPARATORY_COLUMNS,
}


def set_detail(
    session: Session,
    me: Actor,
    details: PaperDetails,
    detail: PaperDetail,
    text: str,
    now: datetime,
) -> None:
    """Record a detail; without text, that the head will write it in by hand.

    Who: the head of that year. Does: papers that are drafted from now on state it; the same again
    changes nothing. Refuses, before anything is written: NotForYou, NotYourCluster, UnknownButton,
    MinutesNumberTaken, NumberAlreadySent, and what `read_detail` raises.
    """
    cluster_id, year, _ = details.half
    lock_dossier(session, me, cluster_id, year)
    if detail not in details.values:
        raise UnknownButton
    value = read_detail(detail, text)
    cluster = session.get_one(Cluster, cluster_id)
    meeting_id = details.preparatory_id if detail in _PREPARATORY_COLUMNS else details.meeting_id
    meeting = session.get(Meeting, meeting_id) if meeting_id else None
    if meeting and detail in (PaperDetail.MINUTES_NO, PaperDetail.PREPARATORY_NO):
        serial = find_serial(value, f"{MINUTES_CODE}-{cluster.short_name}")
        if serial in list_taken_serials(session, meeting):
            raise MinutesNumberTaken(value)
    thing = f"dossier:{cluster_id}:{year}"
    if _is_sent_number(session, thing, details.sent_numbers.get(detail, ""), value, now):
        raise NumberAlreadySent(value)
    draft = _load_draft(session, cluster_id, year)
    others = {*draft.left_blank} - {details.name_detail(detail)}
    draft.left_blank = sorted(others if value else {*others, details.name_detail(detail)})
    if value == details.values[detail]:
        return
    match detail:
        case PaperDetail.PLACE | PaperDetail.COUNCIL:
            setattr(cluster, detail, value)
        case _ if detail in _MEETING_COLUMNS:
            setattr(meeting, _MEETING_COLUMNS[detail], value)
        case PaperDetail.MID_REPORT_NO | PaperDetail.SECRETARY:
            setattr(draft, detail, value)
        case PaperDetail.SUBMISSION_NO | PaperDetail.REPORT_NO:
            setattr(draft, detail, value)
            draft.numbered_in = get_local_date(now).year
            draft.renumbered = sorted({*draft.renumbered, detail.value})
        case _:
            draft.report_texts = {**draft.report_texts, details.name_detail(detail): value}
    note_change(
        session,
        me,
        (cluster_id, year),
        "detail set",
        now,
        part=detail.value,
        old=details.values[detail],
        new=value,
    )


def set_missing_place(
    session: Session, me: Actor, cluster_id: int, year: int, text: str, now: datetime
) -> None:
    """Record the place name of a cluster that has none, for a paper outside the dossier.

    Who: the head of that year, or the deputy in the chair. Does: papers that are drafted from now
    on state it; a place that is recorded stays. Refuses: NotForYou, NotYourCluster, and what
    `read_detail` raises.
    """
    require_right(me.grant_chair_rights(), cluster_id, Right.RUN, year)
    cluster = session.get_one(Cluster, cluster_id, with_for_update={"key_share": True})
    if cluster.place:
        return
    detail = PaperDetail.PLACE
    cluster.place = read_detail(detail, text)
    note_change(
        session,
        me,
        (cluster_id, year),
        "detail set",
        now,
        part=detail.value,
        old="",
        new=cluster.place,
    )


def store_signer(
    session: Session, me: Actor, meeting: Meeting, unit_id: int, signer: str, now: datetime
) -> None:
    """Store who signs for the head's unit in a meeting's year. The caller has checked the right."""
    session.get_one(Cluster, meeting.cluster_id, with_for_update={"key_share": True})
    draft = _load_draft(session, meeting.cluster_id, meeting.year)
    old = draft.signer.get(str(unit_id))
    if signer == old:
        return
    draft.signer = {**draft.signer, str(unit_id): signer}
    key = (meeting.cluster_id, meeting.year)
    note_change(session, me, key, "detail set", now, part="signer", old=old or "", new=signer)


def _is_sent_number(session: Session, subject: str, sent: str, number: str, now: datetime) -> bool:
    """Say whether a number repeats the sent one; each calendar year begins a new series."""
    editions = list_editions(session, subject) if sent and number == sent else ()
    return bool(editions) and editions[-1].dated.year == get_local_date(now).year


def note_sent_numbers(session: Session, details: PaperDetails) -> None:
    """Remember the numbers that an edition's papers bear, so that a correction can cite them.

    Called by whoever stores the edition.
    """
    draft = _load_draft(session, details.half.cluster_id, details.half.year)
    numbers = {detail.value: details.values[detail] for detail in DOSSIER_NUMBERS}
    draft.sqlmodel_update(numbers)
    draft.sent_numbers = {name: number for name, number in numbers.items() if number}
    draft.renumbered = []


def note_download(
    session: Session, me: Actor, cluster_id: int, year: int, fingerprint: str
) -> None:
    """Remember which contents of the dossier the head has taken to be signed.

    Who: the head of that year. Refuses: NotForYou, NotYourCluster.
    """
    lock_dossier(session, me, cluster_id, year)
    _load_draft(session, cluster_id, year).downloaded = fingerprint
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)


def _load_draft(session: Session, cluster_id: int, year: int) -> DossierDraft:
    if draft := session.get(DossierDraft, (cluster_id, year)):
        return draft
    draft = DossierDraft(cluster_id=cluster_id, year=year)
    session.add(draft)
    session.flush()  # the next field of the same form must find it
    return draft
