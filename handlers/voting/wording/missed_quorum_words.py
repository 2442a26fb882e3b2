"""A vote in which too few units took part: how many did, who did not, and who voted how."""

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, shorten_names
from handlers.voting.wording.results_words import explain_void, name_choice
from models.voting.queries.outcome.results import MissedQuorum, Result
from models.voting.rules.motion import ABSTAIN, NO, YES, Method, QuorumOn
from models.voting.rules.tally import compute_quorum

_NAMES_LENGTH = 600
"""The characters that the names of one line share."""


def state_missed_quorum(result: Result, missed: MissedQuorum, t: Translator) -> Markup:
    """Say how many units voted and how many had to, unless attendance was what fell short."""
    if result.has_meeting and result.terms.quorum_on is QuorumOn.PRESENCE:
        return explain_void(result, t)
    return t(
        "No result: %(voted)s of %(all)s units voted, %(least)s needed.",
        voted=missed.voted,
        all=missed.entitled,
        least=compute_quorum(result.terms.quorum, missed.entitled),
    )


def name_silent_units(result: Result, t: Translator) -> Markup:
    """Name the units that did not vote; empty unless the quorum was missed."""
    silent = result.missed_quorum.silent if result.missed_quorum else ()
    names = shorten_names([unit.short_name for unit in silent], _NAMES_LENGTH)
    return t("Did not vote: %(units)s.", units=", ".join(names)) if names else Markup()


def name_units_by_answer(result: Result, t: Translator) -> Markup:
    """Name who was for and who against; empty unless a named vote has missed its quorum."""
    missed = result.missed_quorum
    if missed is None or result.method is not Method.APPROVE:
        return Markup()

    lines = []
    for answer in (YES, NO, ABSTAIN):
        names = [unit.short_name for unit, marks in missed.marks if answer in (marks or [ABSTAIN])]
        if names:
            units = ", ".join(shorten_names(names, _NAMES_LENGTH))
            lines.append(Markup("{}: {}.").format(name_choice(result, answer, t), units))
    return join_lines(*lines)
