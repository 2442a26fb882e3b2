"""Honours, their votes and their states in words."""

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import (
    to_plain_text,
)
from handlers.voting.wording.majority_words import describe_votes_of
from models.criteria.rules.settings import Honour
from models.honours.queries.honours import HonourCard, ProposedHonour, UnproposedUnit, Vote
from models.honours.rules.honours import HonourObstacle, strip_honour_prefix
from models.honours.tables import HonourState

REASON_LENGTH = 200
"""Characters of a reason in a list."""


def name_proposed_honour(proposal: HonourCard | ProposedHonour, t: Translator) -> str:
    """Return the name of a proposal's or card's honour in the reader's language."""
    return t.pick(proposal.vi, proposal.en)


def format_honour_name(honour: Honour, t: Translator) -> str:
    """Return an honour's name without the "propose" with which tables begin it."""
    return strip_honour_prefix(t.pick(honour.vi, honour.en))


def describe_vote(vote: Vote | None, t: Translator) -> Markup:
    """Give a vote's numbers and, if it was lost, the reason."""
    if vote is None:
        return t("without a vote here")
    if vote.passed or vote.votes is None:
        return format_vote_count(vote, t)
    return Markup("{}: {}").format(format_vote_count(vote, t), _explain_lost_vote(vote, t))


def format_vote_count(vote: Vote | None, t: Translator) -> Markup:
    """Give a vote's numbers or, if it has none, whether it passed."""
    if vote is None:
        return Markup()
    if vote.votes is None:
        return t("vote passed") if vote.passed else t("vote not passed")
    return describe_votes_of(vote.votes, vote.base, vote.named_base, t)


def cite_vote(vote: Vote | None, t: Translator) -> str:
    """Give a vote's numbers for a paper, which speaks only of ballots that were cast."""
    if vote and vote.votes is not None and vote.is_base_of_units:
        return to_plain_text(
            t("%(votes)s/%(base)s units in favour", votes=vote.votes, base=vote.base)
        )
    return to_plain_text(format_vote_count(vote, t))


def describe_state(proposal: ProposedHonour, t: Translator) -> Markup:
    """Say where a proposal stands. Only a recorded decision counts as an award."""
    day = t.date(proposal.decided_on) if proposal.decided_on else ""
    if proposal.state is HonourState.WITHDRAWN and not proposal.why:
        return t("proposal withdrawn: a new vote did not pass")
    if proposal.state is HonourState.AWARDED:
        return t(
            "awarded by Decision %(number)s of %(day)s, %(issuer)s",
            number=proposal.decision_no,
            day=day,
            issuer=proposal.decided_by,
        )
    return {
        HonourState.PROPOSED: t("proposed"),
        HonourState.FORWARDED: t("proposed; dossier sent on %(day)s", day=day),
        HonourState.NOT_AWARDED: t(
            "proposed, not awarded: %(why)s", why=to_plain_text(proposal.why, REASON_LENGTH)
        ),
        HonourState.WITHDRAWN: t(
            "proposal withdrawn: %(why)s", why=to_plain_text(proposal.why, REASON_LENGTH)
        ),
    }[proposal.state]


def explain_omission(unit: UnproposedUnit, t: Translator) -> Markup:
    """Say why a unit is not proposed."""
    if unit.why is HonourObstacle.GROUND:
        return t("ineligible: %(ground)s", ground=t.pick(unit.ground_vi, unit.ground_en))
    if unit.why is HonourObstacle.NOT_PASSED and unit.vote is not None:
        return _explain_lost_vote(unit.vote, t)
    return {
        None: Markup(),
        HonourObstacle.UNRANKED: t("not ranked"),
        HonourObstacle.GRADE: t("the grade is too low"),
        HonourObstacle.NO_BALLOT: t("no vote has been counted"),
        HonourObstacle.NOT_PASSED: t("the vote did not pass"),
        HonourObstacle.LOWER: t("the honour goes to others in the ranking"),
        HonourObstacle.TIED: t("equal rank, not enough places: the meeting has to decide"),
        HonourObstacle.QUOTA: t("all places are taken"),
    }[unit.why]


def _explain_lost_vote(vote: Vote, t: Translator) -> Markup:
    """Say why the votes were not enough: 8 of 9 can be too few, or fewer than others had."""
    if vote.is_replaced:
        return t("replaced by a new vote")
    if vote.waits:
        return t("equal votes; the next step of the vote decides")
    if vote.votes is None:
        return t("the vote did not pass")
    if vote.has_lost_tie:
        return t("equal votes; not chosen in the tie-break")
    if vote.votes >= vote.needed:
        return t("others had more votes")
    return t("the vote did not pass, %(needed)s votes were needed", needed=vote.needed)


def name_proposed_unit(proposal: ProposedHonour, t: Translator) -> str:
    """Name a proposed unit on paper, with the name under which it was voted on if that differs."""
    if not proposal.voted_name:
        return proposal.unit_name
    return t(
        "%(unit)s, voted on as %(former)s", unit=proposal.unit_name, former=proposal.voted_name
    ).unescape()
