"""What a voter is told in a chat without buttons, where a code casts her vote."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.screen import join_lines
from handlers.voting.casting.vote_list_and_receipt_view import describe_motion, format_ballot_choice
from models.voting.queries.ballot import BallotState, RollLine
from models.voting.rules.motion import Method


def write_receipt(
    state: BallotState, line: RollLine, marks: Sequence[str], t: Translator
) -> Markup:
    """Name the choice that was cast, then its question, and how to change it."""
    is_short = state.method is Method.CHOOSE and 0 < len(marks) < state.seats
    return join_lines(
        t(
            "✅ %(choice)s: the vote of %(unit)s is recorded.",
            choice=_name_choice(state, marks, t),
            unit=line.name,
        ),
        describe_motion(state, t).title,
        t(
            "That is %(count)s of %(most)s. To choose more, send all codes in one message.",
            count=len(marks),
            most=state.seats,
        )
        if is_short
        else t("To change it, send another code."),
    )


def advise_voter(
    state: BallotState,
    line: RollLine,
    codes: str,
    names: Sequence[str],
    t: Translator,
    *,
    has_condition: bool,
    names_vote: bool,
) -> Markup:
    """Say that a text has cast nothing, and that `codes` would cast the choices `names`."""
    choice = _name_choice(state, line.marks or (), t)
    sentences = (
        t("The vote is still %(choice)s.", choice=choice) if line.voted else t("Not counted yet."),
        has_condition and t("A vote cannot carry a condition."),
        codes
        and t("Send <b>%(codes)s</b> to choose %(names)s.", codes=codes, names=", ".join(names)),
        line.voted and not codes and t("To change it, send another code."),
    )
    advice = Markup(" ").join(sentence for sentence in sentences if isinstance(sentence, Markup))
    return join_lines(advice, names_vote and describe_motion(state, t).title)


def explain_replacing(codes: str, t: Translator) -> Markup:
    """Say how a vote with fewer marks than seats replaces an earlier one."""
    return t("For that one alone, send: change to %(codes)s", codes=codes)


def _name_choice(state: BallotState, marks: Sequence[str], t: Translator) -> Markup:
    return Markup(", ").join(format_ballot_choice(state, marks, t).split("\n"))
