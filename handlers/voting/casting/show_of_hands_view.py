"""The screen for a show of hands, and the notice to a unit whose hand was entered."""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.route import pack
from handlers.screen import Button, Screen, button, compose, split_into_rows, to_plain_text
from handlers.voting.words import as_links, format_title, make_choice_button
from models.shared.topic_names import turnout_topic
from models.voting.queries.open_votes import OnRoll
from models.voting.queries.show_of_hands import ShowOfHands
from models.voting.rules.motion import ABSTAIN, NO, YES, Method, Option

NO_OPTION = "-"
"""Stands for abstaining in a choice between options, which is a vote without marks."""
_ANSWER_SHOWN = 30
_UNITS_NAMED = 3


def map_answers_to_labels(
    method: Method, options: Sequence[Option], t: Translator
) -> dict[str, str]:
    """Map everything that a hand can be raised for to its label."""
    abstain = to_plain_text(t("No opinion"))
    if method is Method.APPROVE:
        return {YES: to_plain_text(t("Agree")), NO: to_plain_text(t("Disagree")), ABSTAIN: abstain}
    return {option.key: option.label for option in options} | {NO_OPTION: abstain}


def describe_raised_hand_choice(marks: Sequence[str], answers: Mapping[str, str]) -> str:
    """Name the answers for which a hand was raised."""
    return "; ".join(answers[key] for key in marks or [NO_OPTION])


def summarise_hands(state: ShowOfHands, t: Translator) -> Markup:
    """Count the entered hands by answer, so that a slip shows before the votes are counted."""
    answers = map_answers_to_labels(state.board.progress.method, state.options, t)
    units = defaultdict[str, list[str]](list)
    for unit in state.board.progress.roll:
        if hand := state.hands.get(unit.unit_id):
            for key in hand.marks or [NO_OPTION]:
                units[key].append(unit.short_name)
    counts = []
    for key in filter(units.get, answers):
        names = to_plain_text(", ".join(units[key]))
        named = f" ({names})" if len(units[key]) <= _UNITS_NAMED else ""
        counts.append(f"{to_plain_text(answers[key], _ANSWER_SHOWN)} {len(units[key])}{named}")
    return t("All hands: %(counts)s.", counts="; ".join(counts))


def render_hands(
    state: ShowOfHands, answers: Mapping[str, str], answer: str, t: Translator
) -> Screen:
    """Draw the answers, and below them the units to mark for the chosen one."""
    progress = state.board.progress
    motion_id, remaining = progress.motion_id, state.board.remaining_hands
    has_units = bool(state.units)
    counts = {"hands": len(state.hands), "own": progress.voted - len(state.hands)}
    chosen = to_plain_text(answers[answer], _ANSWER_SHOWN)
    layout = Layout(
        format_title(progress.title, progress.round, t),
        context=t("%(hands)s by hand · %(own)s voted themselves", **counts),
        question=t("Which units raise a hand for “%(answer)s”?", answer=chosen)
        if has_units
        else t("No unit in the roll call is left to enter."),
        footnote=t("Press again to remove a hand. A unit's own vote replaces its hand."),
        section=t("Show of hands"),
        ends_at=progress.closes_at,
    )
    switches = [
        make_choice_button(label, "hands.show", motion_id, key, selected=key == answer)
        for key, label in answers.items()
        if has_units
    ]
    units = [_render_unit(state, unit, answers, answer, t) for unit in state.listed if has_units]
    # The few who do not agree are usually entered first.
    likely = dict.fromkeys(key for key in (YES, answer) if key in answers and remaining)
    enter_remaining = [
        button(
            t("The other %(count)s: %(answer)s", count=remaining, answer=answers[key]),
            "hands.all",
            motion_id,
            key,
        )
        for key in likely
    ]
    done = button(t("Done"), "voting.follow", motion_id, style="" if enter_remaining else "primary")
    back = button(t("◀️ Back"), "voting.follow", motion_id, role="back")
    departure = state.meeting_id and button(
        t("A unit has left"), "rollcall.there", state.meeting_id, 0
    )
    rows = (
        *split_into_rows(switches, 3),
        *split_into_rows([*units, *enter_remaining, done], 1),
        *as_links(departure or None),
        (back,),
    )
    route = pack("hands.show", motion_id, answer)
    return compose(layout, rows, route=route, topic=turnout_topic(motion_id))


def _render_unit(
    state: ShowOfHands, unit: OnRoll, answers: Mapping[str, str], answer: str, t: Translator
) -> Button:
    hand, label = state.hands.get(unit.unit_id), unit.short_name
    if unit.voted and hand is None:
        label = t("%(unit)s: voted itself", unit=label)
        return button(label, "hands.show", state.board.progress.motion_id, answer, role="option")
    if hand and unit.unit_id not in state.there:  # its hand can only be removed
        label = t("%(unit)s has left: remove its hand", unit=label)
        args = (state.board.progress.motion_id, (*hand.marks, NO_OPTION)[0], unit.unit_id, 0)
        return button(label, "hands.set", *args, role="option")
    if unit.unit_id in state.board.marking:
        label = t("%(unit)s: is voting itself", unit=label)
    is_raised = hand is not None and answer in (hand.marks or [NO_OPTION])
    if hand and not is_raised:  # a label that grew with the tap would move the rows below it
        choice = describe_raised_hand_choice(hand.marks, answers)
        label = f"{label}: {to_plain_text(choice, _ANSWER_SHOWN)}"
    args = (state.board.progress.motion_id, answer, unit.unit_id, int(not is_raised))
    return button("✅ " * is_raised + label, "hands.set", *args, role="option", selected=is_raised)


def render_hand_notice(motion_id: int, title: str, entered: str, t: Translator) -> Screen:
    """Draw the notice about a hand; `entered` is empty if it was removed."""
    layout = Layout(
        t("The hand that was entered for your unit has changed: please check it"),
        context=title,
        body=t("Your unit's raised hand was entered: <b>%(answer)s</b>.", answer=entered)
        if entered
        else t("The hand entered for your unit was removed."),
        footnote=t("If that is wrong, tell the chair, or vote yourself before the count."),
    )
    return compose(layout, ((button(t("See the vote"), "ballot.show", motion_id),),))
