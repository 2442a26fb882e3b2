"""The screen for a show of hands, and the notice to a unit whose hand was entered."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import back_button, make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    LABEL_LIMIT,
    Button,
    Screen,
    button,
    compose,
    join_lines,
    shorten_names,
    split_into_rows,
)
from handlers.toolkit.shortening import shorten_among
from handlers.voting.wording.hands_words import NO_OPTION, map_answers_to_labels
from handlers.voting.wording.motion_words import (
    as_links,
    format_title,
    join_unit_names,
    make_choice_button,
)
from handlers.voting.wording.unit_numbers import decode_numbers, number_voting_units
from models.shared.topic_names import make_turnout_topic
from models.voting.queries.hall.show_of_hands import ShowOfHands
from models.voting.queries.running.open_votes import OnRoll
from models.voting.rules.motion import NO, YES

_ANSWER_SHOWN = 30
_ANSWER_ON_BUTTON = 40
_SHORTEST_ANSWER = 15
_UNITS_NAMED = 3


def list_answers_as_asked(answers: Iterable[str]) -> list[str]:
    """Put “disagree” first, since those who agree are then entered with one press."""
    return sorted(answers, key=lambda answer: answer != NO)


def describe_raised_hand_choice(marks: Sequence[str], answers: Mapping[str, str]) -> str:
    """Name the answers for which a hand was raised."""
    return "; ".join(answers[key] for key in marks or [NO_OPTION])


def shorten_hand_choice(
    marks: Sequence[str], answers: Mapping[str, str], limit: int = LABEL_LIMIT
) -> str:
    """Name the answers for which a hand was raised, in about `limit` characters."""
    whole = describe_raised_hand_choice(marks, answers)
    if len(whole) <= limit:
        return whole
    keys = marks or [NO_OPTION]
    room = max(limit // len(keys), _SHORTEST_ANSWER)
    return "; ".join(shorten_among(answers[key], answers.values(), room) for key in keys)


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
        names = ", ".join(shorten_names(units[key][:_UNITS_NAMED], _UNITS_NAMED * LABEL_LIMIT))
        named = f" ({names})" if len(units[key]) <= _UNITS_NAMED else ""
        answer = shorten_hand_choice([key], answers, _ANSWER_SHOWN)
        counts.append(f"{answer} {len(units[key])}{named}")
    return t("All hands: %(counts)s.", counts="; ".join(counts))


def number_units(state: ShowOfHands) -> dict[int, OnRoll]:
    """Number the listed units by their place on the roll, which stays when one comes or leaves."""
    listed = set(state.listed)
    units = number_voting_units(state.board.progress)
    return {number: unit for number, unit in units.items() if unit in listed}


def decode_units(state: ShowOfHands, typed: str) -> list[OnRoll]:
    """Return the listed units among encoded numbers. Raises UnknownButton."""
    numbers = decode_numbers(typed)
    return [unit for number, unit in number_units(state).items() if number in numbers]


def is_raised(state: ShowOfHands, unit: OnRoll, answer: str) -> bool:
    """Say whether a hand for this answer is entered for a unit."""
    hand = state.hands.get(unit.unit_id)
    return hand is not None and answer in (hand.marks or [NO_OPTION])


def render_hands(
    state: ShowOfHands,
    answers: Mapping[str, str],
    answer: str,
    t: Translator,
    *,
    takes_numbers: bool,
    has_taps: bool,
) -> Screen:
    """Ask for the units that raise a hand for one answer, by a tap on each or by their numbers."""
    progress = state.board.progress
    motion_id = progress.motion_id
    remaining = state.board.remaining_hands
    has_units = bool(state.units)
    chosen = shorten_hand_choice([answer], answers, _ANSWER_SHOWN if has_taps else LABEL_LIMIT)
    question = (
        t("Which units raised a hand for “%(answer)s”?", answer=chosen)
        if has_units
        else t("There are no more units present to record.")
    )
    footnote = (
        t("Choose a unit again to remove its hand. A unit's own vote replaces its hand.")
        if has_taps
        else ""
    )
    layout = Layout(
        format_title(progress.title, progress.round, t),
        context=t(
            "%(hands)s by hand · %(own)s voted themselves",
            hands=len(state.hands),
            own=progress.voted - len(state.hands),
        ),
        question=question,
        footnote=footnote,
        section=t("Show of hands"),
        ends_at=progress.closes_at,
    )
    switches = [
        make_choice_button(label, "hands.show", motion_id, key, selected=key == answer)
        for key, label in answers.items()
        if has_units
    ]
    units = [_render_unit(state, unit, answers, answer, t) for unit in state.listed if has_units]
    asks = pack("hands.typed", motion_id, answer) if takes_numbers and has_units else ""
    if asks:
        lines = (f"{n}. {x.label}" for n, x in zip(number_units(state), units, strict=True))
        hint = t("Send names, numbers, ALL or NOBODY.")
        layout = replace(layout, question=join_lines(layout.question, *lines, hint))
        switches = [replace(switch, role="link") for switch in switches]
    # The few who do not agree are usually entered first. Without taps, the word ALL does this.
    likely = dict.fromkeys(
        key for key in (YES, answer) if key in answers and remaining and has_taps
    )
    enter_remaining = [
        button(
            t(
                "The other %(count)s: %(answer)s",
                count=remaining,
                answer=shorten_hand_choice([key], answers, _ANSWER_ON_BUTTON),
            ),
            "hands.all",
            motion_id,
            key,
        )
        for key in likely
    ]
    done = button(t("Done"), "voting.follow", motion_id, style="" if enter_remaining else "primary")
    back = back_button(t, "voting.follow", motion_id)
    departure = state.meeting_id and button(
        t("A unit has left"), "rollcall.there", state.meeting_id, 0
    )
    rows = (
        *split_into_rows(switches, 3),
        *split_into_rows([*(units if has_taps else ()), *enter_remaining, done], 1),
        *as_links(departure or None),
        (back,),
    )
    route = pack("hands.show", motion_id, answer)
    return compose(layout, rows, route=route, asks=asks, topic=make_turnout_topic(motion_id))


def read_hands_back(
    state: ShowOfHands, answers: Mapping[str, str], answer: str, typed: str, t: Translator
) -> Screen:
    """Name the typed units and whatever else would change, before their hands are entered."""
    progress = state.board.progress
    named = decode_units(state, typed)
    args = (progress.motion_id, answer)
    lines = [_describe_typed_unit(state, unit, answers, answer, t) for unit in named]
    lowered = [x for x in state.units if x not in named and is_raised(state, x, answer)]
    body = join_lines(
        bold(t("Hands for “%(answer)s”:", answer=answers[answer])),
        *(lines or [t("No unit.")]),
        lowered and t("Removed: %(units)s.", units=join_unit_names(lowered, t)),
    )
    title = format_title(progress.title, progress.round, t)
    number = list_answers_as_asked(answers).index(answer) + 1
    enter = button(
        t("Record as above"), "hands.enter", *args, typed, style="primary", number=number
    )
    return compose(
        Layout("", context=title, body=body, section=t("Show of hands")),
        ((enter,), make_back_row(t, "hands.show", *args)),
        route=pack("hands.show", *args, typed),
        asks=pack("hands.typed", *args),
        kept={"hands": typed},  # so that a remark leaves the read-back in place
        topic=make_turnout_topic(progress.motion_id),
    )


def _describe_typed_unit(
    state: ShowOfHands, unit: OnRoll, answers: Mapping[str, str], answer: str, t: Translator
) -> str:
    hand = state.hands.get(unit.unit_id)
    name = unit.short_name
    if hand is None or is_raised(state, unit, answer):
        return t("%(unit)s: cast its own vote", unit=name) if unit.voted and not hand else name
    earlier = shorten_hand_choice(hand.marks, answers)
    return t("%(unit)s (previously: %(answer)s)", unit=name, answer=earlier)


def _render_unit(
    state: ShowOfHands, unit: OnRoll, answers: Mapping[str, str], answer: str, t: Translator
) -> Button:
    hand = state.hands.get(unit.unit_id)
    label = unit.short_name
    if unit.voted and hand is None:
        label = t("%(unit)s: cast its own vote", unit=label)
        return button(label, "hands.show", state.board.progress.motion_id, answer, role="option")
    if hand and unit.unit_id not in state.there:  # its hand can only be removed
        label = t("%(unit)s has left: remove its hand", unit=label)
        return button(
            label,
            "hands.set",
            state.board.progress.motion_id,
            (*hand.marks, NO_OPTION)[0],
            unit.unit_id,
            0,
            role="option",
        )
    if unit.unit_id in state.board.marking:
        label = t("%(unit)s: casting its own vote", unit=label)
    is_up = is_raised(state, unit, answer)
    if hand and not is_up:  # a label that grew with the tap would move the rows below it
        label = f"{label}: {shorten_hand_choice(hand.marks, answers, _ANSWER_SHOWN)}"
    return button(
        "✅ " * is_up + label,
        "hands.set",
        state.board.progress.motion_id,
        answer,
        unit.unit_id,
        int(not is_up),
        role="option",
        selected=is_up,
    )


def render_hand_notice(motion_id: int, title: str, entered: str, t: Translator) -> Screen:
    """Draw the notice about a hand; `entered` is empty if it was removed."""
    change = (
        t("Your unit's raised hand was recorded: <b>%(answer)s</b>.", answer=entered)
        if entered
        else t("The hand recorded for your unit was removed.")
    )
    layout = Layout(
        t("The hand recorded for your unit has changed: please check it"),
        context=title,
        body=change,
        footnote=t("If that is wrong, tell the chair, or vote yourself before the count."),
    )
    return compose(layout, ((button(t("See the vote"), "ballot.show", motion_id),),))
