"""Screens of a paper count: its numbers one by one, read back, and the tellers' side by side."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from string import ascii_uppercase
from typing import Any

from markupsafe import Markup

from handlers.toolkit import layout as parts
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Layout, Status
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
)
from handlers.toolkit.shortening import shorten_among
from handlers.voting.progress.surplus_view import offer_roll, warn_of_surplus
from handlers.voting.wording.majority_words import describe_required_turnout
from handlers.voting.wording.motion_words import (
    as_links,
    format_title,
    list_agenda_and_home_links,
)
from models.shared.topic_names import make_turnout_topic
from models.voting.queries.hall.tellers import TELLERS, PaperCounts
from models.voting.refusals import CountsDoNotAddUp
from models.voting.rules.motion import ABSTAIN, NO, YES, Method
from models.voting.rules.paper_count_and_lots import (
    BLANK,
    COLLECTED,
    INVALID,
    ISSUED,
    OPTION,
    WRITTEN,
    check_numbers,
)
from models.voting.tables import MotionState

LABEL = 60
TELLERS_SHOWN = 6


def name_count_line(name: str, state: PaperCounts, t: Translator) -> Markup:
    """Return the label of one line of a count."""
    fixed = {
        ISSUED: t("Ballots issued"),
        COLLECTED: t("Ballots collected"),
        INVALID: t("Invalid ballots"),
        WRITTEN: t("Of these, written opinions"),
        BLANK: t("Valid ballots that name nobody"),
        OPTION + YES: t("Agree"),
        OPTION + NO: t("Disagree"),
        OPTION + ABSTAIN: t("No opinion"),
    }
    if name in state.labels and name not in fixed:
        return Markup("{}").format(shorten_among(state.labels[name], state.labels.values(), LABEL))
    return fixed.get(name, Markup("{}").format(name))


def find_count_error(state: PaperCounts, counts: Sequence[int]) -> CountsDoNotAddUp | None:
    """Return the error of a complete count whose numbers do not add up, or None."""
    numbers = {WRITTEN: 0, **dict(zip(state.lines, counts, strict=True))}
    try:
        check_numbers(state.method, state.terms.seats, state.entitled, numbers)
    except CountsDoNotAddUp as error:
        return error
    return None


# -- all counts -----------------------------------------------------------------------------------


def render_counts(state: PaperCounts, t: Translator) -> Screen:
    """Render who has counted, with the counts side by side once the reader may see them."""
    is_open = state.state is MotionState.OPEN
    motion_id = state.motion_id
    awaits_mine = is_open and state.may_count and state.mine is None and not state.agreed
    may_correct = is_open and state.mine is not None
    who_counts = (
        t(
            "Two people from different units count separately. The head of the cluster can only "
            "end the vote when both counts match."
        )
        if state.needed > 1
        else t(
            "No second unit has joined: enter the figures that the tellers in the hall give you."
        )
    )
    rules = join_lines(who_counts, describe_required_turnout(state.terms, state.entitled, t))
    tellers = t.joined([f"{teller.voter} ({teller.short_name})" for teller in state.proposed])
    layout = replace(
        _lay_out(state, t),
        status=_describe_state(state, t),
        body=join_paragraphs(
            is_open
            and state.units < state.needed
            and tellers
            and t("Tellers: %(names)s", names=tellers),
            _describe_counts(state, t),
            state.agreed and warn_of_surplus(state, state.counts[0].numbers, t),
            is_open
            and not state.may_count
            and t("Your unit may not count this motion: ask two units that are not on the ballot."),
        ),
        entries=_compare_counts(state, t),
        footnote=_describe_order(state, 0, t) if awaits_mine else "",
        details=Details(t("Voting rules"), rules),
    )
    result = button(t("📊 Results"), "results.show", motion_id, style="primary")
    rows = (
        *(_list_actions(state, t) if is_open else make_rows(result)),
        *_list_links(state, t),
        list_agenda_and_home_links(state.session_id, t),
    )
    route = pack("tellers.show", motion_id)
    asks = pack("tellers.typed", motion_id)
    return compose(
        layout,
        rows,
        route=route,
        asks=asks if awaits_mine or may_correct else "",
        topic=make_turnout_topic(motion_id),
    )


def _lay_out(state: PaperCounts, t: Translator) -> Layout:
    return Layout(format_title(state.title, state.round, t), context=t("Paper ballot count"))


def _describe_state(state: PaperCounts, t: Translator) -> Status:
    if state.state is MotionState.VOID:
        return Status(t("No result"), "bad")
    if state.units < state.needed:
        entered = t("%(count)s of 2 counts entered", count=state.units)
        return Status(entered if state.needed > 1 else t("No count entered yet"), "waiting")
    if state.lacks_quorum:
        return Status(t("Too few votes"), "bad")
    if state.agreed:
        return Status(t("The counts agree") if state.units > 1 else t("Ready to count"), "good")
    if state.counts[0].numbers is None:  # hidden from this reader
        return Status(t("%(count)s of 2 counts entered", count=TELLERS), "waiting")
    return Status(t("The counts differ"), "bad")


def _describe_order(state: PaperCounts, first: int, t: Translator) -> Markup:
    order = Markup(", ").join(name_count_line(name, state, t) for name in state.lines[first:])
    return t("Or type all numbers at once, with spaces: %(order)s", order=order)


def _list_links(state: PaperCounts, t: Translator) -> Rows:
    links = []
    if state.next_id:
        links.append(button(t("▶️ Count the next motion"), "tellers.show", state.next_id))
    if state.may_print and state.state is MotionState.OPEN:
        links.append(button(t("Print the ballots"), "voting.ballots", state.session_id))
    return as_links(*links)


def _describe_counts(state: PaperCounts, t: Translator) -> Markup:
    if not state.counts:
        return Markup()
    tellers = [
        t(
            "%(letter)s: %(name)s (%(unit)s)",
            letter=ascii_uppercase[number],
            name=count.name,
            unit=count.unit,
        )
        for number, count in enumerate(state.counts[:TELLERS_SHOWN])
    ]
    if all(count.numbers is None for count in state.counts):
        return join_lines(t("Counts have been entered by:"), *tellers)
    return join_paragraphs(join_lines(*tellers), _describe_next_step(state, t))


def _compare_counts(state: PaperCounts, t: Translator) -> tuple[parts.Entry, ...]:
    """List each line with the numbers that the reader may see, and mark those that differ."""
    counts = [count.numbers for count in state.counts if count.numbers is not None][:TELLERS_SHOWN]
    entries = []
    for name in state.lines if counts else ():
        values = [str(numbers.get(name, 0)) for numbers in counts]
        status = Status(t("differs"), "bad") if len(set(values)) > 1 else None
        entries.append(parts.Entry(name_count_line(name, state, t), " | ".join(values), status))
    return tuple(entries)


def _describe_next_step(state: PaperCounts, t: Translator) -> Markup:
    if state.units < state.needed:
        return t("A teller from a second unit has yet to count.")
    if state.agreed:
        return Markup()
    return t("Please count the marked lines again; each teller can correct their own count.")


def _list_actions(state: PaperCounts, t: Translator) -> Rows:
    rows: list[tuple[Button, ...]] = []
    if state.awaits_roll:
        rows += make_rows(offer_roll(state, t))
    elif state.may_run and state.agreed:
        close = t("⏹ End the vote with this count")
        rows.append((button(close, "tellers.close", state.motion_id, style="primary"),))
    if state.may_count and state.mine is None:
        label = t("✍️ Enter my count")
        style = "" if rows else "primary"
        rows.append((button(label, "tellers.enter", state.motion_id, style=style),))
        if state.method is Method.APPROVE and state.expected:
            label = t("All %(count)s ballots in favour", count=state.expected)
            rows.append((button(label, "tellers.unanimous", state.motion_id, state.expected),))
    elif state.mine is not None:
        correct = button(t("✏️ Correct my count"), "tellers.enter", state.motion_id)
        rows.append((correct, button(t("↩️ Withdraw my count"), "tellers.back", state.motion_id)))
    return tuple(rows)


# -- one's own ------------------------------------------------------------------------------------


def render_count_entry(state: PaperCounts, counts: Sequence[int], t: Translator) -> Screen:
    """Ask for the next number of a count, or read all of them back."""
    complete = len(counts) == len(state.lines)
    adds_up = complete and not find_count_error(state, counts)
    surplus = adds_up and warn_of_surplus(state, dict(zip(state.lines, counts, strict=True)), t)
    question = (
        _ask_confirmation(state, counts, t) if complete else _ask_next_number(state, counts, t)
    )
    footnote = (
        join_lines(
            t("To correct a line, type its number and the right number, for example 3=8."),
            _describe_order(state, 0, t),
        )
        if complete
        else _describe_order(state, len(counts), t)
    )
    layout = replace(
        _lay_out(state, t),
        body=surplus or "",
        entries=tuple(
            parts.Entry(Markup("{}. {}").format(line, name_count_line(name, state, t)), str(number))
            for line, (name, number) in enumerate(zip(state.lines, counts, strict=False), 1)
        ),
        question=question,
        footnote=footnote,
    )
    confirm = button(t("✅ Confirm my count"), "tellers.put", state.motion_id, style="primary")
    undo = (
        button(t("↩️ Previous line"), "tellers.undo", state.motion_id, len(counts) - 1),
        button(t("🔁 Start again"), "tellers.undo", state.motion_id, 0),
    )
    rows = make_rows(
        adds_up and ((surplus and offer_roll(state, t)) or confirm),
        not complete and _offer_numbers(state, counts),
        *(as_links(*undo) if counts else ()),
        list_ways_back(button(t("◀️ Back"), "tellers.show", state.motion_id), t),
    )
    return compose(
        layout,
        rows,
        route=pack("tellers.enter", state.motion_id),
        asks=pack("tellers.typed", state.motion_id),
        kept=serialize_count(state.motion_id, counts),
    )


def serialize_count(motion_id: int, counts: Sequence[int]) -> Mapping[str, Any]:
    """Return a count that is being entered in the form in which the screen keeps it."""
    return {"paper": motion_id, "said": list(counts)}


def _ask_next_number(state: PaperCounts, numbers: Sequence[int], t: Translator) -> Markup:
    return t(
        "Line %(number)s/%(all)s – %(name)s: how many?",
        number=len(numbers) + 1,
        all=len(state.lines),
        name=name_count_line(state.lines[len(numbers)], state, t),
    )


def _ask_confirmation(state: PaperCounts, numbers: Sequence[int], t: Translator) -> Markup:
    if error := find_count_error(state, numbers):
        return t("⚠️ The numbers do not add up: %(what)s.", what=error.explain_wrong_line(t))
    return t("Are all the numbers right?")


def _offer_numbers(state: PaperCounts, numbers: Sequence[int]) -> tuple[Button, ...]:
    """Offer the likely numbers for the next line as buttons."""
    line = len(numbers)
    likely = list[int]()
    name = state.lines[line]
    if name == ISSUED:
        likely = [number for number in (state.expected, state.entitled) if number]
    elif name == COLLECTED and numbers[0]:
        likely = [numbers[0]]
    elif name in (INVALID, WRITTEN, BLANK):
        likely = [0]
    return tuple(
        button(str(number), "tellers.say", state.motion_id, line, number, role="choice")
        for number in dict.fromkeys(likely)
    )
