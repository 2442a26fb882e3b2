"""The ballot's screens, on which a choice is made, read back and confirmed.

`words` maps what a button means to the token that it carries, which is opaque for a secret ballot.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.toolkit.formatting import bold, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.paging import select_page_by_route
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from handlers.voting.ballot_screens.vote_list_and_receipt_view import (
    PER_PAGE,
    describe_ballot,
    format_ballot_choice,
    list_secondary_ballot_buttons,
    name_joint_vote,
    name_option,
    shorten_label,
)
from handlers.voting.wording.motion_words import name_empty_vote
from models.voting.queries.running.ballot import BallotState, RollLine
from models.voting.rules.motion import Method

_SIGN = "☑️"
"""Marks a chosen option."""
_FEW_OPTIONS = 3
_SHORT_NAME = 24
_SHORT_TITLE = 80
NONE = ""
"""The choice of nobody."""
Words = Mapping[str, str]
Marks = Sequence[str]


def encode_toggle(key: str, *, on: bool) -> str:
    """Encode a toggle as the state that the option is to have after the press."""
    return f"{key}={int(on)}"


def encode_rank(place: int, key: str) -> str:
    """Encode the choice of an option for a place in the ranking."""
    return f"{place}={key}"


def encode_undo(length: int) -> str:
    """Encode an undo as the number of options that stay ranked."""
    return f"undo={length}"


def _compose_ballot(
    state: BallotState, line: RollLine, question: str, rows: Rows, t: Translator, **parts: Any
) -> Screen:
    layout = replace(describe_ballot(state, line, t), question=question, **parts)
    if state.method is Method.COMMENT:  # it needs the composer, which a ballot lacks
        layout = replace(layout, kind="question")
    return compose(layout, (*rows, *list_secondary_ballot_buttons(state, t, line)))


def list_cut_names(screen: Screen) -> Screen:
    """Add the options' whole names to a chat's message, if its buttons cut any of them."""
    return replace(screen, text=join_paragraphs(screen.text, list_long_names(screen.rows)))


def list_long_names(rows: Rows) -> Markup:
    """List the options' whole names; nothing unless a button cuts one."""
    options = [option for row in rows for option in row if option.role == "option"]
    if not any(option.full_label for option in options):
        return Markup()
    return join_lines(*(option.full_label or option.label for option in options))


# -- one of a few ---------------------------------------------------------------------------------


def render_single_choice(
    state: BallotState, line: RollLine, words: Words, page: int, t: Translator
) -> Screen:
    """Render a ballot on which one press picks an answer, an option or nobody."""
    keys, paging = _paginate_options(state, line, words, page, t)
    rows = list_picks(state, line, words, keys, t)
    return _compose_ballot(state, line, ask_for_one(state, t), (*rows, *paging), t)


def list_picks(
    state: BallotState, line: RollLine, words: Words, keys: Marks, t: Translator, chosen: Marks = ()
) -> Rows:
    """List a button for each choice. Beside a `chosen` one that is read back, none casts."""
    route = "ballot.tap" if state.is_one_tap and not chosen else "ballot.pick"
    return tuple(
        (
            _make_option(
                state,
                key,
                pack(route, state.motion_id, line.unit_id, words[key]),
                t,
                selected=key in chosen,
            ),
        )
        for key in (*keys, NONE)
        if key in words
    )


def ask_for_one(state: BallotState, t: Translator) -> Markup:
    """Say what the buttons choose among, or whom they approve."""
    if state.method is not Method.APPROVE:
        return t("Choose 1 of %(count)s", count=len(state.keys))
    # A single candidate is approved or not: the buttons do not say who it is.
    return join_lines(
        *(t("Candidate: <b>%(name)s</b>", name=option.label) for option in state.options)
    )


def _make_option(
    state: BallotState, key: str, to: str, t: Translator, *, selected: bool = False, sign: str = ""
) -> Button:
    name = label_choice(state, key, t)
    is_numbered = key != NONE and state.method is not Method.APPROVE
    number = f"{state.keys.index(key) + 1}. " if is_numbered else ""
    marker = f"{_SIGN if selected else sign} {number}".strip()
    names = [option.label for option in state.options]
    label = shorten_label(marker, name, names)
    full_label = "" if label.endswith(name) else number + name
    return Button(label, to, role="option", selected=selected, full_label=full_label)


def label_choice(state: BallotState, key: str, t: Translator) -> str:
    """Return the plain words of an answer, an option or the choice of nobody."""
    if key != NONE:
        return name_option(state, key, t).unescape()
    # A named vote uses the words in which the chair enters a raised hand.
    return (
        t("Blank ballot") if state.secret else name_empty_vote(t, is_poll=state.is_poll)
    ).unescape()


def encode_page(page: int) -> str:
    """Encode a page turn. Its button carries a token too, because the page hints at the choice."""
    return f"page={page}"


def list_page_choices(state: BallotState) -> list[str]:
    """List the encoded turns to all pages of the ballot."""
    return [encode_page(page) for page in range(-(-len(state.keys) // PER_PAGE))]


def _paginate_options(
    state: BallotState,
    line: RollLine,
    words: Words,
    page: int,
    t: Translator,
    keys: Marks | None = None,
) -> tuple[Marks, Rows]:
    """Return the options on a page, and the buttons to the neighbouring pages, if there are any."""
    options = state.keys if keys is None else keys
    if encode_page(0) not in words:
        return options, ()
    current_page = select_page_by_route(
        options,
        page,
        PER_PAGE,
        lambda to: pack("ballot.page", state.motion_id, line.unit_id, words[encode_page(to)]),
    )
    remaining = len(options) - current_page.first - len(current_page.rows) + 1
    back = [(turner, t("◀️ Previous options")) for turner in current_page.back]
    on = [(turner, t("▶️ %(count)s more options", count=remaining)) for turner in current_page.on]
    turners = tuple(replace(x, label=to_plain_text(label), role="choice") for x, label in back + on)
    return current_page.rows, (turners,) if current_page.last else ()


# -- several --------------------------------------------------------------------------------------


def render_multiple_choice(
    state: BallotState, line: RollLine, words: Words, marks: Marks, page: int, t: Translator
) -> Screen:
    """Render a ballot on which each press marks or unmarks one of several options."""
    keys, paging = _paginate_options(state, line, words, page, t)
    rows: list[tuple[Button, ...]] = [
        (_make_toggle(state, line, words, key, t, on=key in marks),) for key in keys
    ]
    rows += paging
    if marks:
        label = t("▶️ Continue (%(count)s/%(most)s)", count=len(marks), most=state.seats)
        rows.append((button(label, "ballot.sure", state.motion_id, line.unit_id, style="primary"),))
    else:
        rows += list_picks(state, line, words, (), t)
    question = t(
        "Choose up to %(most)s of %(all)s. Chosen so far: %(count)s.",
        most=state.seats,
        all=len(state.keys),
        count=len(marks),
    )
    if state.is_poll:
        question = t("Choose as many options as you like.")
    return _compose_ballot(state, line, question, tuple(rows), t)


def _make_toggle(
    state: BallotState, line: RollLine, words: Words, key: str, t: Translator, *, on: bool
) -> Button:
    to = pack("ballot.toggle", state.motion_id, line.unit_id, words[encode_toggle(key, on=not on)])
    return _make_option(state, key, to, t, selected=on, sign="⬜")


def warn_of_choice_limit(state: BallotState, t: Translator) -> Markup:
    """Say that no further option can be marked."""
    return t(
        "⚠️ You can choose up to %(most)s. Please remove one before choosing another.",
        most=state.seats,
    )


# -- an order -------------------------------------------------------------------------------------


def render_ranking(
    state: BallotState, line: RollLine, words: Words, marks: Marks, page: int, t: Translator
) -> Screen:
    """Render a ballot on which each press puts an option at the next place, the best first."""
    unranked = [key for key in state.keys if key not in marks]
    keys, paging = _paginate_options(state, line, words, page, t, unranked)
    place = len(marks) + 1
    args = (state.motion_id, line.unit_id)
    rows: list[tuple[Button, ...]] = [
        (_make_option(state, key, pack("ballot.rank", *args, words[encode_rank(place, key)]), t),)
        for key in keys
    ]
    rows += paging
    if not unranked:
        label = t("▶️ Continue (%(count)s/%(most)s)", count=len(marks), most=len(state.keys))
        rows.append((button(label, "ballot.sure", *args, style="primary"),))
    if marks:
        back = t("↩️ Undo the last choice")
        rows.append(
            (button(back, "ballot.rank", *args, words[encode_undo(len(marks) - 1)], role="link"),)
        )
    question = t(
        "Please make your choice for place %(place)s of %(all)s.", place=place, all=len(state.keys)
    )
    text = join_paragraphs(
        marks and join_lines(t("Order so far:"), format_ballot_choice(state, marks, t)),
        unranked and question,
    )
    return _compose_ballot(state, line, text, tuple(rows), t)


# -- words ----------------------------------------------------------------------------------------


def ask_opinion(state: BallotState, line: RollLine, t: Translator) -> Screen:
    """Ask for the unit's typed answer to an open question."""
    present_answer = line.said and join_lines(t("Your answer:"), quote(line.said))
    question = bold(t("Please type your unit's opinion."))
    return _compose_ballot(state, line, join_paragraphs(present_answer, question), (), t)


# -- read back ------------------------------------------------------------------------------------


def fits_one_screen(state: BallotState) -> bool:
    """Return whether a small phone shows the question, every option and “Confirm” together.

    Otherwise the choice is read back alone: a voter who does not see the button would take a
    marked ballot for a cast one.
    """
    has_short_names = all(len(option.label) <= _SHORT_NAME for option in state.options)
    return has_short_names and len(state.keys) <= _FEW_OPTIONS and len(state.title) <= _SHORT_TITLE


def mark_choice(
    state: BallotState, line: RollLine, words: Words, marks: Marks, word: str, t: Translator
) -> Screen:
    """Return the ballot with one option marked, and below it the button that casts it."""
    rows = list_picks(state, line, words, state.keys, t, marks or (NONE,))
    rows += ((_make_confirm(state, line, marks, word, t),),)
    unsent = bold(t("Not sent yet. Press “Confirm” to send it."))
    footnote = join_lines(unsent, _mention_standing_vote(state, line, t))
    return _compose_ballot(state, line, ask_for_one(state, t), rows, t, footnote=footnote)


def confirm_choice(
    state: BallotState, line: RollLine, marks: Marks, text: str, word: str, t: Translator
) -> Screen:
    """Read the choice back; one more press casts it."""
    chosen = (
        quote(text)
        if state.method is Method.COMMENT
        else join_lines(t("Choice:"), format_ballot_choice(state, marks, t))
    )
    question = join_lines(
        state.method is Method.APPROVE and ask_for_one(state, t),
        chosen,
        t("Not sent yet. Press “Confirm” to send it."),
        _mention_standing_vote(state, line, t),
    )
    choose_again = button(
        t("Choose again"), "ballot.vote", state.motion_id, line.unit_id, role="link"
    )
    return _compose_ballot(
        state, line, question, ((_make_confirm(state, line, marks, word, t),), (choose_again,)), t
    )


def confirm_choices(
    state: BallotState,
    line: RollLine,
    choices: Sequence[tuple[BallotState, Marks]],
    word: str,
    t: Translator,
) -> Screen:
    """Read back the choice on each of a paper's motions; one more press casts them all."""
    entries = tuple(
        Entry(
            name_joint_vote(number, motion, t),
            note=format_ballot_choice(motion, marks, t),
            to=pack("ballot.vote", motion.motion_id, line.unit_id),
            short=f"{t('Choose again')} {number}",
        )
        for number, (motion, marks) in enumerate(choices, 1)
    )
    title = t("Vote on honours")
    unsent = bold(t("Not sent yet. Press “Confirm” to send it."))
    rows = (
        (
            button(
                t("✅ Confirm"), "ballot.cast", state.motion_id, line.unit_id, word, style="primary"
            ),
        ),
    )
    return _compose_ballot(state, line, "", rows, t, title=title, body=unsent, entries=entries)


def _mention_standing_vote(state: BallotState, line: RollLine, t: Translator) -> Markup:
    if not (state.is_one_tap and line.voted):
        return Markup()
    choice = format_ballot_choice(state, line.marks or (), t)
    return t("Until then, your earlier vote stands: %(choice)s.", choice=choice)


def _make_confirm(
    state: BallotState, line: RollLine, marks: Marks, word: str, t: Translator
) -> Button:
    label = t("✅ Confirm")
    if len(marks) <= 1 and state.method is not Method.COMMENT:
        name = label_choice(state, marks[0] if marks else NONE, t)
        if len(name) <= _SHORT_NAME:
            label = t("Confirm: %(choice)s", choice=name)
    return button(label, "ballot.cast", state.motion_id, line.unit_id, word, style="primary")
