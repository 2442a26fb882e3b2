"""Paper ballots to print and cut: one for each unit and slip, all alike and unnumbered."""

from collections.abc import Sequence
from datetime import datetime

from handlers.documents.paper.typesetting import Data, typeset_pdf
from handlers.toolkit.i18n import Translator
from handlers.voting.wording.motion_words import format_title
from handlers.voting.wording.round_words import describe_last_round
from models.voting.queries.preparing.agenda import Agenda, MotionItem
from models.voting.rules.motion import Method


def print_ballots(
    agenda: Agenda,
    motions: Sequence[MotionItem],
    now: datetime,
    t: Translator,
    together: Sequence[Sequence[int]],
) -> bytes:
    """Return a PDF in which each kind of slip begins on a new page.

    `together` lists the ids of motions that share a slip; every other motion has its own.
    """
    slips: dict[int, list[Data]] = {}
    for motion in motions:
        first = next((ids[0] for ids in together if motion.motion_id in ids), motion.motion_id)
        slips.setdefault(first, []).append(_describe_ballot(motion, t))
    data = {
        "lang": t.locale,
        "title": t("BALLOT PAPER"),
        "cluster": agenda.cluster_name,
        "foot": t("Do not write your name or unit, and do not sign."),
        "copies": len(agenda.units),
        "slips": [*slips.values()],
        "how": t("In each line, mark one box with an X."),
    }
    return typeset_pdf("ballots.typ", data, now)


def _describe_ballot(motion: MotionItem, t: Translator) -> Data:
    labels = [option.label for option in motion.options]
    is_choice = motion.method is Method.CHOOSE
    last_round = describe_last_round(motion.method, motion.terms, motion.round, t)
    return {
        "question": format_title(motion.title, motion.round, t).unescape(),
        "is_choice": is_choice,
        "nominees": [] if is_choice else labels,
        "how": t("Mark at most %(count)s with an X.", count=motion.terms.seats)
        if is_choice and motion.terms.seats > 1
        else t("Mark one box with an X."),
        "rules": last_round.unescape().splitlines(),
        "boxes": labels if is_choice else [t("Agree"), t("Disagree"), t("No opinion")],
    }
