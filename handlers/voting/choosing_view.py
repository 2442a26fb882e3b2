"""The casting card: a choice is made, read back, and confirmed.

`words` are a button's words for what it means: opaque ones for a secret ballot.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import page_of
from handlers.route import pack
from handlers.screen import Button, Screen, blocks, button, compose, lines, to_plain_text
from handlers.voting.ballot_view import (
    ON_A_PAGE,
    Rows,
    cut,
    describe_ballot,
    marks_words,
    option_name,
    ways,
)
from handlers.words import bold, quote
from models.voting.queries.ballot import BallotState, Line
from models.voting.rules.motion import Method

_SIGN = "☑️"
"""Before an option that is chosen."""
_FEW_OPTIONS, _SHORT_NAME, _SHORT_TITLE = 3, 24, 80
NONE = ""
"""What the button means that chooses nobody."""
Words = Mapping[str, str]
Marks = Sequence[str]


def toggled(key: str, *, on: bool) -> str:
    """What a toggle means: the option as it is to be after the press."""
    return f"{key}={int(on)}"


def ranked(place: int, key: str) -> str:
    """What an option's button means while a ranking grows: it at that place."""
    return f"{place}={key}"


def shortened(length: int) -> str:
    """What undo means: only so many are ranked."""
    return f"undo={length}"


def _args(state: BallotState, line: Line) -> tuple[int, int]:
    return state.motion_id, line.unit_id


def _card(state: BallotState, line: Line, asked: Markup, rows: Rows, t: Translator) -> Screen:
    layout = replace(describe_ballot(state, line, t), question=asked)
    if state.method is Method.COMMENT:  # it needs the composer, which a ballot lacks
        layout = replace(layout, kind="question")
    return compose(layout, (*rows, *ways(state, t, line)))


def list_cut_names(screen: Screen) -> Screen:
    """Add the options' whole names to a chat's message, if its buttons cut any of them."""
    options = [each for row in screen.rows for each in row if each.role == "option"]
    if not any(each.full_label for each in options):
        return screen
    names = lines(*(each.full_label or each.label for each in options))
    return replace(screen, text=blocks(screen.text, names))


# -- one of a few ---------------------------------------------------------------------------------


def picking(state: BallotState, line: Line, words: Words, page: int, t: Translator) -> Screen:
    """One answer, one option, or nobody: each one press away."""
    shown, turns = _page(state, line, words, page, t)
    rows = _list_picks(state, line, words, shown, t)
    return _card(state, line, _ask_for_one(state, t), (*rows, *turns), t)


def _list_picks(
    state: BallotState, line: Line, words: Words, keys: Marks, t: Translator, chosen: Marks = ()
) -> Rows:
    return tuple(
        (
            _make_option(
                state,
                key,
                pack("ballot.pick", *_args(state, line), words[key]),
                t,
                selected=key in chosen,
            ),
        )
        for key in (*keys, NONE)
        if key in words
    )


def _ask_for_one(state: BallotState, t: Translator) -> Markup:
    if state.method is not Method.APPROVE:
        return t("Choose 1 of %(count)s", count=len(state.keys))
    # A single candidate is approved or not: the buttons do not say who it is.
    return lines(*(t("Candidate: <b>%(name)s</b>", name=each.label) for each in state.options))


def _make_option(
    state: BallotState, key: str, to: str, t: Translator, *, selected: bool = False, sign: str = ""
) -> Button:
    name = _name_option(state, key, t)
    if key != NONE and state.method is not Method.APPROVE:
        name = f"{state.keys.index(key) + 1}. {name}"
    label = cut(_SIGN if selected else sign, name)
    whole = "" if label.endswith(name) else name
    return Button(label, to, role="option", selected=selected, full_label=whole)


def _name_option(state: BallotState, key: str, t: Translator) -> str:
    if key != NONE:
        return option_name(state, key, t).unescape()
    # A named vote uses the words in which the chair enters a raised hand.
    return (t("Blank ballot") if state.secret else t("No opinion")).unescape()


def turned(page: int) -> str:
    """What a way to a page means; its button says so in an opaque word, as a choice follows it."""
    return f"page={page}"


def pages(state: BallotState) -> list[str]:
    """All of them."""
    return [turned(page) for page in range(-(-len(state.keys) // ON_A_PAGE))]


def _page(
    state: BallotState,
    line: Line,
    words: Words,
    page: int,
    t: Translator,
    keys: Marks | None = None,
) -> tuple[Marks, Rows]:
    """The options of a page, and the ways to the others."""
    among = state.keys if keys is None else keys
    here = page_of(
        among,
        page,
        ON_A_PAGE,
        lambda to: pack("ballot.page", *_args(state, line), words[turned(to)]),
    )
    left = len(among) - here.first - len(here.rows) + 1
    back = (
        replace(each, label=to_plain_text(t("◀️ Earlier options")), role="choice")
        for each in here.back
    )
    on = (
        replace(each, label=to_plain_text(t("▶️ %(count)s more options", count=left)), role="choice")
        for each in here.on
    )
    return here.rows, ((*back, *on),) if here.last else ()


# -- several --------------------------------------------------------------------------------------


def marking(
    state: BallotState, line: Line, words: Words, marks: Marks, page: int, t: Translator
) -> Screen:
    """Several of many: each press sets or takes back one."""
    shown, turns = _page(state, line, words, page, t)
    rows: list[tuple[Button, ...]] = [
        (_toggle(state, line, words, key, t, on=key in marks),) for key in shown
    ]
    rows += turns
    if marks:
        go_on = t("▶️ Continue (%(count)s/%(most)s)", count=len(marks), most=state.seats)
        rows.append((button(go_on, "ballot.sure", *_args(state, line), style="primary"),))
    else:
        rows += _list_picks(state, line, words, (), t)
    asked = t(
        "Choose at most %(most)s of %(all)s; %(count)s chosen.",
        most=state.seats,
        all=len(state.keys),
        count=len(marks),
    )
    return _card(state, line, asked, tuple(rows), t)


def _toggle(
    state: BallotState, line: Line, words: Words, key: str, t: Translator, *, on: bool
) -> Button:
    to = pack("ballot.toggle", *_args(state, line), words[toggled(key, on=not on)])
    return _make_option(state, key, to, t, selected=on, sign="⬜")


def too_many(state: BallotState, t: Translator) -> Markup:
    """A further one is not taken."""
    return t(
        "⚠️ At most %(most)s may be chosen. Please take one back before choosing another.",
        most=state.seats,
    )


# -- an order -------------------------------------------------------------------------------------


def ranking(
    state: BallotState, line: Line, words: Words, marks: Marks, page: int, t: Translator
) -> Screen:
    """All options, the best first: each press puts one at the next place."""
    left = [key for key in state.keys if key not in marks]
    shown, turns = _page(state, line, words, page, t, left)
    place, args = len(marks) + 1, _args(state, line)
    rows: list[tuple[Button, ...]] = [
        (_make_option(state, key, pack("ballot.rank", *args, words[ranked(place, key)]), t),)
        for key in shown
    ]
    rows += turns
    if not left:
        go_on = t("▶️ Continue (%(count)s/%(most)s)", count=len(marks), most=len(state.keys))
        rows.append((button(go_on, "ballot.sure", *args, style="primary"),))
    if marks:
        back = t("↩️ Take back the last one")
        rows.append(
            (button(back, "ballot.rank", *args, words[shortened(len(marks) - 1)], role="link"),)
        )
    asked = t("Please choose place %(place)s of %(all)s.", place=place, all=len(state.keys))
    said = blocks(
        marks and lines(t("Order so far:"), marks_words(state, marks, t)),
        left and asked,
    )
    return _card(state, line, said, tuple(rows), t)


# -- words ----------------------------------------------------------------------------------------


def asking(state: BallotState, line: Line, t: Translator) -> Screen:
    """An open question: its answer is typed."""
    said = line.said and lines(t("Present answer:"), quote(line.said))
    asked = bold(t("Please type the unit's opinion and send it."))
    return _card(state, line, blocks(said, asked), (), t)


# -- read back ------------------------------------------------------------------------------------


def fits_one_screen(state: BallotState) -> bool:
    """Return whether a small phone shows the question, every option and “Confirm” together.

    Otherwise the choice is read back alone: a voter who does not see the button would take a
    marked ballot for a cast one.
    """
    short = all(len(each.label) <= _SHORT_NAME for each in state.options)
    return short and len(state.keys) <= _FEW_OPTIONS and len(state.title) <= _SHORT_TITLE


def mark_choice(
    state: BallotState, line: Line, words: Words, marks: Marks, word: str, t: Translator
) -> Screen:
    """Return the ballot with one option marked, and below it the button that casts it."""
    rows = _list_picks(state, line, words, state.keys, t, marks or (NONE,))
    ballot = describe_ballot(state, line, t)
    unsent = bold(t("Not sent yet. Press “Confirm” to send it."))
    layout = replace(
        ballot, question=_ask_for_one(state, t), footnote=lines(unsent, ballot.footnote)
    )
    return compose(
        layout, (*rows, (_make_confirm(state, line, marks, word, t),), *ways(state, t, line))
    )


def confirming(
    state: BallotState, line: Line, marks: Marks, said: str, word: str, t: Translator
) -> Screen:
    """The choice read back; one more press casts it."""
    chosen = (
        quote(said)
        if state.method is Method.COMMENT
        else lines(t("Choice:"), marks_words(state, marks, t))
    )
    asked = lines(
        state.method is Method.APPROVE and _ask_for_one(state, t),
        chosen,
        t("Not sent yet. Press “Confirm” to send it."),
    )
    again = button(t("Choose again"), "ballot.vote", *_args(state, line), role="link")
    return _card(state, line, asked, ((_make_confirm(state, line, marks, word, t),), (again,)), t)


def _make_confirm(state: BallotState, line: Line, marks: Marks, word: str, t: Translator) -> Button:
    label = t("✅ Confirm")
    if len(marks) <= 1 and state.method is not Method.COMMENT:
        name = _name_option(state, marks[0] if marks else NONE, t)
        if len(name) <= _SHORT_NAME:
            label = t("Confirm: %(choice)s", choice=name)
    return button(label, "ballot.cast", *_args(state, line), word, style="primary")
