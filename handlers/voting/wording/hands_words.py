"""Votes that the office entered for units, in words: answers, number, witness and disputes."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, to_plain_text
from handlers.voting.wording.results_words import name_choice
from models.voting.queries.outcome.results import Result
from models.voting.rules.motion import ABSTAIN, NO, YES, Method, Option

NO_OPTION = "-"
"""Stands for abstaining in a choice between options, which is a vote without marks."""


def map_answers_to_labels(
    method: Method, options: Sequence[Option], t: Translator
) -> dict[str, str]:
    """Map everything that a hand can be raised for to its label."""
    abstain = to_plain_text(t("No opinion"))
    if method is Method.APPROVE:
        return {YES: to_plain_text(t("Agree")), NO: to_plain_text(t("Disagree")), ABSTAIN: abstain}
    return {option.key: option.label for option in options} | {NO_OPTION: abstain}


def describe_entered_vote_count(result: Result, t: Translator) -> Markup:
    """Say in a few words that votes were entered, for a list; nothing if none was.

    It gives no number, which beside an outcome would be read as the winner's votes.
    """
    if not (result.hands or result.written):
        return Markup()
    parts = (
        result.hands and t("includes raised hands"),
        result.written and t("includes written opinions"),
        result.is_provisional and t("provisional"),
        result.is_unwitnessed and t("not witnessed"),
        (result.objections or result.disputes) and t("disputed"),
    )
    return Markup(" ({})").format(Markup(", ").join(part for part in parts if part))


def describe_hands(result: Result, t: Translator) -> Markup:
    """Describe the entered votes, their witness and disputes, one sentence to a line."""
    if not (result.hands or result.written) or result.count is None:
        return Markup()
    hands = len(result.hands)
    written = len(result.written)
    cast = result.count.sizes.cast
    return join_lines(
        hands and t("%(hands)s of %(all)s votes were raised hands.", hands=hands, all=cast),
        written and t("%(count)s of %(all)s votes were written opinions.", count=written, all=cast),
        result.witness and describe_who_witnessed(result, t),
        *list_reservations(result, t),
    )


def describe_who_witnessed(result: Result, t: Translator) -> Markup:
    """Say which unit confirmed what the office entered, and the day if minutes must give it."""
    if result.witnessed_on:
        params = {"unit": result.witness, "day": t.date(result.witnessed_on)}
        if result.written:
            return t("On %(day)s, %(unit)s confirmed the votes recorded for others.", **params)
        return t("On %(day)s, %(unit)s confirmed the list of hands.", **params)
    if result.written:
        return t("%(unit)s confirmed the votes recorded for others.", unit=result.witness)
    return t("%(unit)s confirmed the list of hands.", unit=result.witness)


def describe_who_counted_ballots(result: Result, t: Translator) -> Markup:
    """Say which units counted the paper ballots; nothing for any other vote."""
    if not result.tellers:
        return Markup()
    if result.are_slips_confirmed:
        return t("Figures confirmed by: %(units)s.", units=t.joined(result.tellers))
    return t("Counted by: %(units)s.", units=t.joined(result.tellers))


def list_reservations(result: Result, t: Translator) -> list[Markup]:
    """List the reservations about entered votes: no witness so far, objections and denials."""
    objectors = t.joined(result.objections)
    if result.written:
        unwitnessed = t("No other unit confirmed the votes recorded for others.")
        objected = t("%(units)s disputed the votes recorded for others.", units=objectors)
    else:
        unwitnessed = t("No other unit confirmed the list of hands.")
        objected = t("%(units)s disputed the list of hands.", units=objectors)
    sentences = (
        result.is_provisional
        and t("The result is provisional until the chair asks another unit to confirm it."),
        result.is_unwitnessed and unwitnessed,
        result.objections and objected,
        result.disputes
        and t("%(units)s denied having voted as recorded.", units=t.joined(result.disputes)),
        *(
            t(
                "%(unit)s says that it voted: %(answer)s.",
                unit=unit,
                answer=name_choice(result, key, t),
            )
            for unit, key in result.real_answers
        ),
    )
    return [sentence for sentence in sentences if sentence]
