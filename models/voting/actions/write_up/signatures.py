"""Enter the agreement that a meeting signed, and take it back for a correction."""

from collections import Counter

from sqlmodel import select

from models.meetings.queries.past_meeting import Occasion
from models.pledges.actions.agreement import (
    delete_paper_signatures,
    publish_agreement,
    record_signed_page,
)
from models.pledges.queries.agreement import AgreementState, load_agreement
from models.pledges.rules.agreement import read_contents, serialize_contents
from models.pledges.tables import Agreement, AgreementWord
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.sitting import Sitting
from models.voting.queries.write_up_plans import find_occasion_agreement
from models.voting.rules.write_up import WriteUp
from models.voting.rules.write_up_outcome import Entries


def enter_agreement(sitting: Sitting) -> AgreementState | None:
    """Enter the text if the bot has none, and the signatures; return the agreement if any."""
    recorder = sitting.recorder
    session = recorder.session
    me = recorder.me
    now = recorder.now
    draft = sitting.draft
    if not (draft.contents or draft.page):
        return None
    agreement_id = find_occasion_agreement(session, sitting.occasion)
    if agreement_id is None:
        if not draft.contents:
            raise UnknownButton
        key = (sitting.occasion.cluster_id, sitting.occasion.agreement_year)
        contents = read_contents(draft.contents)
        sign_by = recorder.sign_by
        agreement_id = publish_agreement(session, me, *key, draft.draft_id, contents, sign_by, now)
        sitting.entries.has_entered_agreement = True

    agreement = load_agreement(session, me, agreement_id, get_local_date(now))
    if draft.page is None:
        return agreement
    signing = {*sitting.present}.difference(draft.unsigned)
    unanswered = (unit.unit_id for unit in agreement.units if unit.signed is None)
    sitting.entries.signer_ids = tuple(unit_id for unit_id in unanswered if unit_id in signing)
    record_signed_page(session, me, agreement, sitting.entries.signer_ids, *draft.page, now)
    return load_agreement(session, me, agreement_id, get_local_date(now))


def strike_agreement(
    recorder: Recorder, occasion: Occasion, corrected: WriteUp, entries: Entries
) -> None:
    """Delete a write-up's signatures, and end its text unless the correction has the same.

    A unit that was absent after all also loses its place on a joint page that was sent later.
    """
    session = recorder.session
    agreement_id = find_occasion_agreement(session, occasion)
    if agreement_id is None or not occasion.signs_agreement:
        return
    words = session.exec(select(AgreementWord).filter_by(agreement_id=agreement_id)).all()
    pages = Counter(word.sha256 for word in words)
    on_joint_page = {word.unit_id for word in words if pages[word.sha256] > 1}
    if struck := {*entries.signer_ids, *on_joint_page.intersection(corrected.absent or ())}:
        delete_paper_signatures(session, recorder.me, agreement_id, struck, recorder.now)
    entries.signer_ids = ()

    agreement = session.get_one(Agreement, agreement_id)
    contents = serialize_contents(read_contents(corrected.contents)) if corrected.contents else []
    if entries.has_entered_agreement and contents != agreement.contents:
        agreement.replaced_at = recorder.now
        entries.has_entered_agreement = False
