"""The warning that tellers have more ballots than the roll has units, and the way to the roll."""

from collections.abc import Mapping

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button, join_lines
from handlers.voting.wording.motion_words import join_unit_names
from models.voting.queries.hall.tellers import PaperCounts, PaperRoll
from models.voting.rules.paper_count_and_lots import count_ballots_in_room


def describe_surplus(ballots: int, roll: PaperRoll, t: Translator) -> Markup:
    """Say that there are more ballots than units present, and which units are absent."""
    return join_lines(
        t(
            "⚠️ There are %(ballots)s ballots, but only %(present)s units are present to vote.",
            ballots=ballots,
            present=roll.present,
        ),
        roll.absent and t("Not here: %(units)s", units=join_unit_names(roll.absent, t)),
        roll.is_final
        and t("The meeting has ended, so its attendance list stays. Check the figures."),
    )


def warn_of_surplus(state: PaperCounts, numbers: Mapping[str, int] | None, t: Translator) -> Markup:
    """Describe how a count outnumbers the roll; nothing if it does not."""
    if state.roll is None or numbers is None or not state.outnumbers_roll(numbers):
        return Markup()
    return describe_surplus(count_ballots_in_room(state.terms.absent, numbers), state.roll, t)


def offer_roll(state: PaperCounts, t: Translator) -> Button | None:
    """Return the button that records a late arrival, if the reader keeps the roll."""
    if not (state.may_print and state.roll and state.roll.absent) or state.roll.is_final:
        return None
    return button(t("Record a late arrival"), "tellers.roll", state.motion_id, style="primary")
