"""Majorities and quorums in words: the shares that a motion needs, and of whom."""

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import (
    join_lines,
)
from models.voting.queries.preparing.agenda import MotionItem
from models.voting.queries.running.open_votes import VoteProgress
from models.voting.rules.motion import (
    Base,
    Method,
    MotionTerms,
    Op,
    QuorumOn,
    Threshold,
    VotingForm,
)
from models.voting.rules.tally import compute_quorum, is_quorum_met

HUNDRED = 100
_OF_PER_CENTS = (10, 20, 25, 50, HUNDRED)
"""Nobody writes 7/10 or 33/50: that is how the first version has kept 70 % and 66 %."""
_WITHOUT_MAJORITY = (Method.COMMENT, Method.RANK)


# -- majorities -------------------------------------------------------------------------------


def format_share(num: int, den: int) -> str:
    """Format a share as it was written, such as 2/3 or 70%."""
    return f"{num * HUNDRED // den}%" if den in _OF_PER_CENTS else f"{num}/{den}"


def format_of_base(base: Base, t: Translator) -> Markup:
    """Name a majority's base as it follows a share, beginning with “of”."""
    return {
        Base.ENTITLED: t("of the units entitled to vote"),
        Base.PRESENT: t("of the units present"),
        Base.CAST: t("of the ballots collected"),
        Base.VALID: t("of the valid ballots"),
        Base.YES_NO: t("of the votes for and against"),
    }[base]


def format_bare_share(threshold: Threshold) -> str:
    """Format a threshold's sign and share without its base, such as ≥ 70%."""
    sign = ">" if threshold.op is Op.MORE_THAN else "≥"
    return f"{sign} {format_share(threshold.num, threshold.den)}"


def format_majority(threshold: Threshold, t: Translator) -> Markup:
    """Format a threshold's sign, share and base."""
    return Markup("{} {}").format(format_bare_share(threshold), format_of_base(threshold.base, t))


def _count_needed_votes(terms: MotionTerms, units: int) -> int:
    """Count the votes that the majority comes to if every unit votes."""
    return max(1, terms.min_yes, *(threshold.count_needed(units) for threshold in terms.thresholds))


def _is_fixed_majority(terms: MotionTerms) -> bool:
    """Say whether the votes needed are the same at any turnout."""
    return all(threshold.base is Base.ENTITLED for threshold in terms.thresholds)


def describe_majority_rules(item: MotionItem, units: int, t: Translator) -> Markup:
    """Name the majority that is set for a motion, what it takes to pass, and its basis."""
    terms = item.terms
    if item.method in _WITHOUT_MAJORITY:
        return Markup("")
    shares = t.joined([format_majority(threshold, t) for threshold in terms.thresholds])
    if terms.is_plurality:
        shares = name_plurality(t)
    return join_lines(
        t("Majority: %(shares)s", shares=shares or t("(none yet)")),
        terms.min_yes and t("and at least %(count)s votes in favour", count=terms.min_yes),
        units and shares and describe_passing(item.method, terms, units, t),
        terms.source and t("Basis: %(source)s", source=terms.source),
    )


def name_quorum(terms: MotionTerms, t: Translator) -> Markup:
    """Name the quorum that is set for a motion: its share, and how that is measured."""
    if terms.is_poll:
        return say_no_quorum_needed(t)
    share = format_share(*terms.quorum)
    if terms.quorum_on is QuorumOn.PRESENCE:
        return t("%(share)s of the units are present", share=share)
    return t("%(share)s of the units vote", share=share)


# -- what is needed -------------------------------------------------------------------------------


def describe_passing(method: Method, terms: MotionTerms, units: int, t: Translator) -> Markup:
    """Say what a vote takes: its majority, and a quorum that asks more."""
    if terms.is_poll:
        return describe_poll_rule(t)

    votes = _count_needed_votes(terms, units)
    quorum = compute_quorum(terms.quorum, units)
    is_fixed = _is_fixed_majority(terms)
    majority = _describe_majority(method, terms, units, t)
    if is_fixed and quorum <= votes and method not in _WITHOUT_MAJORITY:
        return majority

    if terms.quorum_on is QuorumOn.PRESENCE:
        turnout = t(
            "At least %(quorum)s of %(units)s units must be present.", quorum=quorum, units=units
        )
    elif is_fixed and method is Method.APPROVE:
        return t(
            "It passes if at least %(quorum)s of %(units)s units vote and %(votes)s agree.",
            quorum=quorum,
            units=units,
            votes=votes,
        )
    else:
        turnout = t("At least %(quorum)s of %(units)s units must vote.", quorum=quorum, units=units)
    return majority + " " + turnout


def _describe_majority(method: Method, terms: MotionTerms, units: int, t: Translator) -> Markup:
    has_minimum = terms.is_plurality and terms.min_yes > 1
    if method in _WITHOUT_MAJORITY or has_minimum or not _is_fixed_majority(terms):
        shares = describe_required_majority(method, terms, units, t)
        if method is not Method.APPROVE:
            return shares.capitalize() + "."
        return t("It needs %(majority)s.", majority=shares)

    votes = _count_needed_votes(terms, units)
    if method is Method.APPROVE:
        return t("It passes if %(votes)s of %(units)s units agree.", votes=votes, units=units)
    return _describe_choice(terms, votes, units, t)


def _describe_choice(terms: MotionTerms, votes: int, units: int, t: Translator) -> Markup:
    if terms.is_plurality and terms.seats > 1:
        return t("The %(seats)s options with the most votes win.", seats=terms.seats)
    if terms.is_plurality:
        return t("Each unit chooses one option; the most votes win.")
    if terms.seats > 1:
        return t(
            "%(seats)s options are chosen; each needs %(votes)s/%(units)s votes.",
            seats=terms.seats,
            votes=votes,
            units=units,
        )
    return t(
        "One option is chosen; it needs %(votes)s of %(units)s votes.", votes=votes, units=units
    )


def describe_poll_rule(t: Translator) -> Markup:
    """Say what a poll takes and gives, in place of a majority."""
    return t("Each unit can choose several options. The result shows how many chose each.")


def name_plurality(t: Translator) -> Markup:
    """Name what an option needs in a choice without a majority."""
    return t("the most votes")


def say_no_quorum_needed(t: Translator) -> Markup:
    """Say that a poll has no quorum."""
    return t("The answers are counted however many units reply.")


def describe_threshold(threshold: Threshold, t: Translator) -> Markup:
    """Spell out a threshold and its base in words."""
    share = format_share(threshold.num, threshold.den)
    base = name_majority_base(threshold.base, t)
    if threshold.op is Op.MORE_THAN:
        return t("more than %(share)s of %(base)s", share=share, base=base)
    return t("at least %(share)s of %(base)s", share=share, base=base)


def name_majority_base(base: Base, t: Translator) -> Markup:
    """Name the units or ballots of which a majority is a share."""
    return {
        Base.ENTITLED: t("the units entitled to vote"),
        Base.PRESENT: t("the units present"),
        Base.CAST: t("the ballots collected"),
        Base.VALID: t("the valid ballots"),
        Base.YES_NO: t("the votes for and against"),
    }[base]


def describe_required_majority(
    method: Method, terms: MotionTerms, entitled: int, t: Translator
) -> Markup:
    """Say what a vote must reach, with the number where it is known before the count."""
    if terms.is_poll:
        return describe_poll_rule(t)
    if method is Method.COMMENT:
        return t("written answers, no majority needed")
    if method is Method.RANK:
        return t("all options are ranked")
    conditions = [
        _describe_threshold_with_count(threshold, entitled, t) for threshold in terms.thresholds
    ]
    if terms.is_plurality:
        conditions.append(name_plurality(t))
    if terms.min_yes:
        conditions.append(t.n("at least %(count)s vote", "at least %(count)s votes", terms.min_yes))
    requirement = Markup("{}").format(t.joined(conditions))
    if method is not Method.CHOOSE:
        return requirement
    return t(
        "up to %(seats)s can be chosen; each needs %(needed)s",
        seats=terms.seats,
        needed=requirement,
    )


def _describe_threshold_with_count(threshold: Threshold, entitled: int, t: Translator) -> Markup:
    description = describe_threshold(threshold, t)
    if threshold.base is not Base.ENTITLED:
        return description
    return t(
        "%(share)s (%(needed)s of %(entitled)s votes)",
        share=description,
        needed=max(1, threshold.count_needed(entitled)),
        entitled=entitled,
    )


def describe_presence(terms: MotionTerms, present: int, entitled: int, t: Translator) -> Markup:
    """Say how many units are present and whether that is a quorum, as the roll call does."""
    params = {
        "present": present,
        "all": entitled,
        "share": format_share(*terms.quorum),
        "needed": compute_quorum(terms.quorum, entitled),
    }
    if is_quorum_met(terms.quorum, entitled, present):
        return t(
            "%(present)s of %(all)s units present, quorum reached (at least %(share)s = "
            "%(needed)s)",
            **params,
        )
    return t(
        "%(present)s of %(all)s units present, no quorum yet (at least %(share)s = %(needed)s)",
        **params,
    )


def describe_required_turnout(terms: MotionTerms, entitled: int, t: Translator) -> Markup:
    """Say how many units must vote for the ballots to be counted at all."""
    if terms.is_poll:
        return say_no_quorum_needed(t)
    return t(
        "Counted only if at least %(needed)s of %(all)s units vote (%(share)s).",
        needed=compute_quorum(terms.quorum, entitled),
        all=entitled,
        share=format_share(*terms.quorum),
    )


def describe_current_quorum(progress: VoteProgress, present: int, t: Translator) -> Markup:
    """Say whether a running vote has reached its quorum."""
    entitled = len(progress.roll)
    terms = progress.terms
    if terms.is_poll:
        return say_no_quorum_needed(t)
    if terms.quorum_on is QuorumOn.PRESENCE:
        return describe_presence(terms, present, entitled, t)
    if progress.form is VotingForm.PAPER:
        return describe_required_turnout(terms, entitled, t)
    params = {
        "needed": compute_quorum(terms.quorum, entitled),
        "share": format_share(*terms.quorum),
    }
    if is_quorum_met(terms.quorum, entitled, progress.voted):
        return t("Quorum reached (at least %(share)s = %(needed)s units)", **params)
    return t("No quorum yet (at least %(share)s = %(needed)s units)", **params)


def describe_votes_of(votes: int, size: int, base: Base, t: Translator) -> Markup:
    """Say of what some votes are a part: “6/7 phiếu” would claim seven ballots."""
    if base is Base.ENTITLED:
        return t("%(votes)s of all %(size)s units", votes=votes, size=size)
    if base is Base.PRESENT:
        return t("%(count)s of the %(present)s units present", count=votes, present=size)
    if base is Base.CAST:
        return t("%(count)s of the %(cast)s units that voted", count=votes, cast=size)
    return t("%(votes)s of %(base)s votes", votes=votes, base=size)
