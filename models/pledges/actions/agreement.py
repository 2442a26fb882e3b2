"""The year's agreement: put up by the head, signed by the leader of each unit."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from sqlalchemy import update
from sqlmodel import Session, col, select

from models.consultation.queries import find_open_consultation
from models.consultation.rules.consultation import ConsultedKind
from models.people import access
from models.people.access import Actor, Right, make_draft_key
from models.people.queries.year_kind import load_year_kind
from models.people.tables import Cluster, Role
from models.pledges.queries.agreement import (
    AgreementState,
    find_agreement_by_key,
    find_current_agreement_id,
    list_asked_units,
    load_agreement,
    require_signing_leader,
)
from models.pledges.queries.ceremony import list_joint_signers
from models.pledges.refusals import (
    AgreementReplaced,
    CommentsBeforeSigning,
    LeaderSigns,
    SignedAlready,
)
from models.pledges.rules.agreement import AgreementItem, serialize_contents
from models.pledges.tables import Agreement, AgreementWord
from models.record.rules import hash_value
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast, UnknownButton
from models.shared.text import clean_lines, require_reason
from models.year.actions.calendar import store_step_mark
from models.year.actions.change_log import log_duty_change, tell_others
from models.year.rules.steps import YearStep

SIGNERS = (Role.LEADER, Role.SUBSTITUTE)
FORMAT = "thidua-agreement-1"


def publish_agreement(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    idempotency_key: str,
    contents: Sequence[AgreementItem],
    sign_by: datetime,
    now: datetime,
) -> int:
    """Put up a text of the agreement for the units to sign, and return its id.

    Who: the cluster's head. When: it has contents, and the deadline lies ahead. Does: replaces the
    year's earlier text, whose signatures no longer count, and tells everybody else. Repeating the
    same draft changes nothing. Refuses: NotForYou, NotYourCluster, DateInPast, UnknownButton;
    CommentsBeforeSigning while the units comment on its draft.
    """
    require_signing_leader(me, cluster_id, year)
    key = make_draft_key(me, idempotency_key)
    if (before := find_agreement_by_key(session, key)) is not None:
        return before
    if not contents:
        raise UnknownButton
    if sign_by <= now:
        raise DateInPast(sign_by)
    if open_ := find_open_consultation(session, cluster_id, year, ConsultedKind.AGREEMENT, now):
        raise CommentsBeforeSigning(open_[1])
    cluster = session.get_one(Cluster, cluster_id, with_for_update=True)
    if find_current_agreement_id(session, cluster_id, year):  # only the head in office replaces it
        access.require_right(me, cluster_id, Right.RUN)
    rows = serialize_contents(contents)
    named = {"format": FORMAT, "cluster": cluster.code, "year": year, "contents": rows}
    session.execute(
        update(Agreement)
        .where(
            col(Agreement.cluster_id) == cluster_id,
            col(Agreement.year) == year,
            col(Agreement.replaced_at).is_(None),
        )
        .values(replaced_at=now)
    )
    row = Agreement(
        cluster_id=cluster_id,
        year=year,
        draft=key,
        contents=rows,
        text_hash=hash_value(named),
        sign_by=sign_by,
        by=me.person_id,
        at=now,
    )
    session.add(row)
    session.flush()  # letters and cards need its id
    agreement_id = row.id
    tell_others(session, me, cluster_id, "agreement", agreement_id, now, agreement=agreement_id)
    facts = {"year": year, "contents": len(rows), "text": row.text_hash}
    log_duty_change(session, me, cluster_id, f"agreement:{agreement_id}", "put up", now, new=facts)
    return agreement_id


def sign_or_decline(
    session: Session,
    me: Actor,
    agreement_id: int,
    unit_id: int,
    text_hash: str,
    now: datetime,
    *,
    signed: bool,
    text: str = "",
) -> None:
    """Sign the agreement for a unit, with an optional reservation, or decline with a reason.

    Who: the unit's leader or substitute. When: `text_hash`, or a prefix of it, is that of the
    current text; also after the deadline. Does: stores the answer; a unit that declined may sign
    later. Once all have signed, the calendar's step is done and everybody is told. Repeating it
    changes nothing. Refuses: NotYourCluster, LeaderSigns, AgreementReplaced, SignedAlready,
    ReasonNeeded, TextTooLong.
    """
    agreement = load_agreement(session, me, agreement_id, get_local_date(now))
    mine = [seat for seat in me.seats if seat.unit_id == unit_id and seat.role in SIGNERS]
    if not any(seat.cluster_id == agreement.cluster_id for seat in mine):
        agreement.get_unit(unit_id)
        raise LeaderSigns
    if len(text_hash) < len("12345678") or not agreement.text_hash.startswith(text_hash):
        raise AgreementReplaced
    words = ""
    if not signed:
        words = require_reason(text)
    elif text.strip():
        words = clean_lines(text)
    _store_words(session, me, agreement, [unit_id], now, signed=signed, text=words)


def record_paper_signature(
    session: Session,
    me: Actor,
    agreement_id: int,
    unit_id: int,
    sha256: str,
    file_name: str,
    now: datetime,
) -> None:
    """Record that a unit has signed on paper, with the scanned page.

    Who: the cluster's head. When: the unit has not signed. Does: stores a signature; with `unit_id`
    0, one for each of `list_joint_signers`. Refuses: NotForYou, NotYourCluster, AgreementReplaced,
    SignedAlready.
    """
    agreement = load_agreement(session, me, agreement_id, get_local_date(now))
    require_signing_leader(me, agreement.cluster_id, agreement.year)
    joint = () if unit_id else list_joint_signers(session, agreement, get_local_date(now))
    signer_ids = [unit_id] if unit_id else [unit.unit_id for unit in joint]
    record_signed_page(session, me, agreement, signer_ids, sha256, file_name, now)


def record_signed_page(
    session: Session,
    me: Actor,
    agreement: AgreementState,
    unit_ids: Sequence[int],
    sha256: str,
    file_name: str,
    now: datetime,
) -> None:
    """Record that these units have signed one page; otherwise like `record_paper_signature`."""
    require_signing_leader(me, agreement.cluster_id, agreement.year)
    if unit_ids:
        _store_words(
            session, me, agreement, unit_ids, now, signed=True, sha256=sha256, file_name=file_name
        )


def delete_paper_signatures(
    session: Session, me: Actor, agreement_id: int, unit_ids: Iterable[int], now: datetime
) -> None:
    """Remove these units' signatures on paper, which were recorded by mistake.

    Who: the cluster's head. When: the text has not been replaced. Does: each unit is asked to sign
    again; a signature that it gave in the bot stays. Repeating it changes nothing. Refuses:
    NotForYou, NotYourCluster, AgreementReplaced.
    """
    agreement = load_agreement(session, me, agreement_id, get_local_date(now))
    require_signing_leader(me, agreement.cluster_id, agreement.year)
    _lock_current(session, agreement_id)
    words = _map_words(session, agreement_id)
    thing = f"agreement:{agreement_id}"
    for unit_id in unit_ids:
        word = words.pop(unit_id, None)
        if word is not None and word.sha256:
            session.delete(word)
            facts = {"unit_id": unit_id, "old": word.sha256}
            log_duty_change(
                session, me, agreement.cluster_id, thing, "paper taken back", now, **facts
            )


def _lock_current(session: Session, agreement_id: int) -> Agreement:
    # The lock keeps out a simultaneous new text, and a second signer of the same unit.
    row = session.get_one(Agreement, agreement_id, with_for_update=True, populate_existing=True)
    if row.replaced_at is not None:
        raise AgreementReplaced
    return row


def _map_words(session: Session, agreement_id: int) -> dict[int, AgreementWord]:
    """Read each unit's answer anew, as the agreement's lock may have been waited for."""
    query = select(AgreementWord).filter_by(agreement_id=agreement_id)
    return {x.unit_id: x for x in session.exec(query.execution_options(populate_existing=True))}


def _store_words(
    session: Session,
    me: Actor,
    agreement: AgreementState,
    unit_ids: Sequence[int],
    now: datetime,
    *,
    signed: bool,
    text: str = "",
    sha256: str = "",
    file_name: str = "",
) -> None:
    row = _lock_current(session, agreement.agreement_id)
    words = _map_words(session, row.id)
    asked = list_asked_units(session, row, get_local_date(now))
    verb = "signed" if signed else "declined"
    for unit_id in unit_ids:
        agreement.get_unit(unit_id)
        before = words.get(unit_id)
        if before is not None and before.signed:
            if signed and (before.said, before.sha256) == (text, sha256):
                continue
            raise SignedAlready
        word = before or AgreementWord(
            agreement_id=row.id, unit_id=unit_id, signed=signed, person_id=me.person_id, at=now
        )
        word.signed = signed
        word.said = text
        word.person_id = me.person_id
        word.at = now
        word.sha256 = sha256
        word.file_name = file_name
        session.add(word)
        words[unit_id] = word
        if asked and all(x in words and words[x].signed for x in asked):
            _complete_signing(session, me, agreement, unit_id, now)
        thing = f"agreement:{row.id}"
        log_duty_change(session, me, row.cluster_id, thing, verb, now, unit_id=unit_id)


def settle_agreement(session: Session, me: Actor, cluster_id: int, now: datetime) -> None:
    """Complete this year's agreement if the last unit that had not signed has left the cluster.

    Called by actions that change the membership. It has the effect of the last signature, once.
    """
    today = get_local_date(now)
    year = load_year_kind(session, cluster_id).get_year(today)
    if agreement_id := find_current_agreement_id(session, cluster_id, year):
        agreement = load_agreement(session, me, agreement_id, today)
        if agreement.complete:
            _complete_signing(session, me, agreement, agreement.units[0].unit_id, now)


def _complete_signing(
    session: Session, me: Actor, agreement: AgreementState, unit_id: int, now: datetime
) -> None:
    """Mark the calendar's signing step as done, and tell everybody that all units have signed."""
    cluster_id = agreement.cluster_id
    key = agreement.agreement_id
    step = (cluster_id, agreement.year, YearStep.SIGNING, unit_id)
    store_step_mark(session, me, step, done=True, now=now)
    tell_others(session, me, cluster_id, "agreement-signed", key, now, agreement=key)
