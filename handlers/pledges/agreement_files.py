"""The agreement as files: a draft while units are signing, then stored editions."""

from dataclasses import replace
from datetime import timedelta

from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import Letterhead, load_letterhead
from handlers.documents.paper_content import SUFFIXES, make_deferred_paper_file, to_paper_text
from handlers.documents.stored_editions import (
    describe_correction,
    format_edition_suffix,
    in_cluster_language,
    store_edition,
)
from handlers.pledges.agreement_paper import build_agreement_paper
from handlers.toolkit.screen import File
from handlers.toolkit.turn import Turn
from models.dossier.rules.paper_details import suggest_place
from models.pledges.queries.agreement import AgreementState, build_agreement_state, load_agreement
from models.pledges.queries.ceremony import Ceremony, load_ceremony
from models.pledges.queries.signatures import find_replaced, list_signatures_and_refusals
from models.record.rules import hash_value
from models.shared.dates import get_local_date
from models.shared.issued_papers import Edition, list_editions
from models.year.queries.legal_basis import load_basis

IN_TIME = timedelta(days=1)
"""The daily job stores an agreement within this time after its deadline."""
_NO_PLACE = "without place"
_NO_HEAD = "without head"
_POSSIBLE_GAPS = ([_NO_PLACE], [_NO_HEAD], [_NO_PLACE, _NO_HEAD])
"""What an edition may lack. These words are part of its stored fingerprint."""


def store_signed_agreement_edition(turn: Turn, agreement_id: int) -> tuple[Edition, ...]:
    """Store the agreement if signing is over and its signatures are new; return its editions.

    Signing is over when every unit has answered or the deadline has passed. From then on each
    change of the signatures makes a new edition, and so does the place or the year's head, if the
    last one lacks it. Raises NotYourCluster.
    """
    subject = f"agreement:{agreement_id}"
    answers = list_signatures_and_refusals(turn.session, agreement_id)
    editions = list_editions(turn.session, subject)
    at = turn.now if editions else max((answer.at for answer in answers), default=turn.now)
    agreement = load_agreement(turn.session, turn.me, agreement_id, get_local_date(at))
    answered = all(unit.signed is not None for unit in agreement.units)
    over_at = at if answered else max(at, agreement.sign_by)
    if not editions and (not agreement.signed or over_at > turn.now):
        return ()
    fingerprint = hash_value(
        {str(answer.unit_id): [answer.signed, answer.said, answer.sha256] for answer in answers}
    )
    last = editions[-1] if editions else None
    if last and last.fingerprint == fingerprint:
        return editions

    gaps = _list_gaps(turn, agreement)
    mark = hash_value([fingerprint, *gaps]) if gaps else fingerprint
    if last and last.fingerprint == mark:
        return editions

    incomplete = {hash_value([fingerprint, *lacking]) for lacking in _POSSIBLE_GAPS}
    if last and last.fingerprint in incomplete:
        # The same signatures: it is the same paper with a gap filled in, not a correction.
        edition = replace(last, number=last.number + 1, fingerprint=mark)
        last = next((old for old in reversed(editions) if old.fingerprint not in incomplete), None)
    else:
        edition = Edition(
            subject, len(editions) + 1, get_local_date(at), turn.now - over_at > IN_TIME, mark
        )
    _store_files(turn, agreement, edition, last)
    return (*editions, edition)


def store_written_up_edition(turn: Turn, agreement_id: int, has_moved: bool) -> None:
    """Store the agreement of a written-up meeting; anew if its day or venue was corrected."""
    before = list_editions(turn.session, f"agreement:{agreement_id}")
    editions = store_signed_agreement_edition(turn, agreement_id)
    if has_moved and editions and len(editions) == len(before):
        last = editions[-1]
        edition = Edition(last.subject, last.number + 1, turn.today, False, last.fingerprint)
        agreement = load_agreement(turn.session, turn.me, agreement_id, turn.today)
        _store_files(turn, agreement, edition, last)


def _store_files(
    turn: Turn, agreement: AgreementState, edition: Edition, corrects: Edition | None
) -> None:
    turn = in_cluster_language(turn, agreement.cluster_id)
    files = [render_agreement_file(turn, agreement, suffix, corrects) for suffix in SUFFIXES]
    store_edition(turn, edition, files)


def _list_gaps(turn: Turn, agreement: AgreementState) -> list[str]:
    """List what the paper needs and the cluster has not stated yet."""
    gaps = []
    if not load_letterhead(turn.session, agreement.cluster_id, turn.today).place:
        gaps.append(_NO_PLACE)
    if load_ceremony(turn.session, agreement, turn.today).office_day is None:
        gaps.append(_NO_HEAD)
    return gaps


def _load_ceremony_letterhead(
    turn: Turn, agreement: AgreementState, ceremony: Ceremony
) -> Letterhead:
    """Load the letterhead of the ceremony's day, with the signers of the agreement's year."""
    office_day = ceremony.office_day or ceremony.day
    head = load_letterhead(turn.session, agreement.cluster_id, office_day, year=agreement.year)
    if ceremony.office_day is None:
        head = replace(head, head="", head_post="", secretary="")
    return replace(head, dated=ceremony.day, place=find_place(head))


def find_place(head: Letterhead) -> str:
    """Return the cluster's place name, else the one in its council's name, else nothing."""
    return head.place or suggest_place(head.parent)


def render_agreement_file(
    turn: Turn, agreement: AgreementState, suffix: str, corrects: Edition | None = None
) -> File:
    """Render the agreement as a file, naming the edition or the signed text that it replaces."""
    t = turn.t
    ceremony = load_ceremony(turn.session, agreement, turn.today)
    head = _load_ceremony_letterhead(turn, agreement, ceremony)
    basis = load_basis(turn.session, agreement.cluster_id, agreement.year, ceremony.day).lines
    notes = [describe_correction(corrects, t)] if corrects else []
    codes = []
    if old := find_replaced(turn.session, agreement):
        replaced = build_agreement_state(turn.session, old, turn.today)
        day = load_ceremony(turn.session, replaced, turn.today).day
        notes.append(
            to_paper_text(t("This text replaces the agreement of %(day)s.", day=t.date(day)))
        )
        codes.append(
            to_paper_text(t("Code of the replaced text: %(code)s.", code=old.text_hash[:16]))
        )
    edition_name = format_edition_suffix(agreement.year, corrects.number + 1 if corrects else 1)
    name = build_file_name("giao-uoc-thi-dua", agreement.cluster_name, edition_name, suffix)
    paper = build_agreement_paper(agreement, basis, head, t, notes, codes, ceremony.venue)
    return make_deferred_paper_file(name, paper, t, turn.now)
