"""Honours, their votes and their states in words."""

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.screen import (
    to_plain_text,
)
from models.criteria.rules.settings import Honour
from models.voting.queries.honours import HonourCard, LeftOut, Proposal, Vote
from models.voting.rules.honours import Why, bare_name
from models.voting.tables import HonourState

SAID = 200
"""Characters of a reason in a list."""


def topic(cluster_id: int, year: int) -> str:
    """What the cards about a year's honours are about."""
    return f"honours:{cluster_id}:{year}"


def honour_name(each: HonourCard | Proposal, t: Translator) -> str:
    """The honour as the reader's language has it, without "propose"."""
    return t.pick(each.vi, each.en)


def name_honour(honour: Honour, t: Translator) -> str:
    """Return an honour's name without the "propose" with which tables begin it."""
    return bare_name(t.pick(honour.vi, honour.en))


def describe_vote(vote: Vote | None, t: Translator) -> Markup:
    """Give a vote's numbers and, if it was lost, the reason."""
    if vote is None:
        return t("without a vote here")
    if vote.passed or vote.votes is None:
        return vote_words(vote, t)
    return Markup("{}: {}").format(vote_words(vote, t), _lost_words(vote, t))


def vote_words(vote: Vote | None, t: Translator) -> Markup:
    """How the vote went."""
    if vote is None:
        return Markup()
    if vote.votes is None:
        return t("vote passed") if vote.passed else t("vote not passed")
    return t("%(votes)s/%(base)s votes", votes=vote.votes, base=vote.base)


def state_words(each: Proposal, t: Translator) -> Markup:
    """Where a proposal stands. Only a recorded decision says that the unit was given it."""
    day = t.date(each.decided_on) if each.decided_on else ""
    if each.state is HonourState.WITHDRAWN and not each.why:
        return t("proposal withdrawn: a new vote did not pass")
    if each.state is HonourState.AWARDED:
        facts = {"number": each.decision_no, "day": day, "issuer": each.decided_by}
        return t("awarded by Decision %(number)s of %(day)s, %(issuer)s", **facts)
    return {
        HonourState.PROPOSED: t("proposed"),
        HonourState.FORWARDED: t("proposed; dossier sent on %(day)s", day=day),
        HonourState.NOT_AWARDED: t(
            "proposed, not awarded: %(why)s", why=to_plain_text(each.why, SAID)
        ),
        HonourState.WITHDRAWN: t("proposal withdrawn: %(why)s", why=to_plain_text(each.why, SAID)),
    }[each.state]


def why_words(each: LeftOut, t: Translator) -> Markup:
    """Why a unit is not proposed."""
    if each.why is Why.GROUND:
        return t("ineligible: %(ground)s", ground=t.pick(each.ground_vi, each.ground_en))
    if each.why is Why.NOT_PASSED and each.vote is not None:
        return _lost_words(each.vote, t)
    return {
        None: Markup(),
        Why.UNRANKED: t("not ranked"),
        Why.GRADE: t("the grade is too low"),
        Why.NO_BALLOT: t("no vote has been counted"),
        Why.NOT_PASSED: t("the vote did not pass"),
        Why.LOWER: t("the honour goes to others in the ranking"),
        Why.TIED: t("equal rank, not enough places: the conference has to decide"),
        Why.QUOTA: t("all places are taken"),
    }[each.why]


def _lost_words(vote: Vote, t: Translator) -> Markup:
    """Why votes that stand beside it were not enough: 8 of 9 can be too few, or behind others."""
    if vote.waits:
        return t("equal votes; the next step of the vote decides")
    if vote.votes is None:
        return t("the vote did not pass")
    if vote.votes >= vote.needed:
        return t("others had more votes")
    return t("the vote did not pass, %(needed)s votes were needed", needed=vote.needed)
