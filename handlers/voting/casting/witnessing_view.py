"""The screens of a unit whose hand was entered, and of the witness who confirms the list."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, ProgressBar, Status
from handlers.toolkit.navigation import back_button, make_home_row
from handlers.toolkit.paging import page_menu
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    LetterParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    shorten_names,
    split_into_rows,
    to_plain_text,
)
from handlers.toolkit.shortening import shorten_among
from handlers.voting.casting.show_of_hands_view import (
    describe_raised_hand_choice,
    shorten_hand_choice,
)
from handlers.voting.result_screens.provisional_results_view import (
    explain_confirmation,
    offer_confirmation,
)
from handlers.voting.wording.hands_words import NO_OPTION, map_answers_to_labels
from handlers.voting.wording.motion_words import extend_letter, format_title, shorten_title
from models.shared.topic_names import make_group_topic
from models.voting.queries.hall.show_of_hands import OwnHand, list_other_answers
from models.voting.queries.hall.witnessing import HandList, hash_hand_lists
from models.voting.queries.outcome.results import Result
from models.voting.rules.motion import YES, Method, choose_method, read_options

_ROOM = 1200
"""Characters that the titles of a list share, and that its units share."""
_HANDS_IN_MESSAGE = 12
_ANSWER_SHOWN = 60
_TITLE_START, _TITLE_END = 22, 24
"""Characters of a long title's two ends that fit on a button."""


@dataclass(frozen=True, slots=True)
class WitnessReader:
    """Whose screen it is, in which session."""

    session_id: int
    cluster_id: int
    units: frozenset[int]
    names: Mapping[int, str]
    """The short names of all the cluster's units."""

    def name_own_unit(self, unit_id: int, t: Translator) -> str:
        """Return "your unit", or its name for somebody who has several."""
        return self.names.get(unit_id, "") if len(self.units) > 1 else t("Your unit")


def convert_to_message(screen: Screen) -> Screen:
    """Return a screen without what only a chat's current screen has."""
    rows = tuple(row for row in screen.rows if row[0].role != "back")
    return replace(screen, rows=rows, route="", topic="")


def _compose_screen(
    layout: Layout, rows: Rows, route: str, reader: WitnessReader, t: Translator
) -> Screen:
    layout = replace(layout, section=layout.section or t("Named vote"))
    rows = (*rows, make_home_row(t))
    # This topic changes with every vote, hand and count of the cluster.
    topic = make_group_topic(reader.cluster_id)
    return compose(layout, rows, route=pack(route, reader.session_id), topic=topic)


# -- the lists ------------------------------------------------------------------------------------


def name_witness_request(lists: Sequence[HandList], t: Translator) -> Markup:
    """Name what a witness is asked for."""
    has_written = any(hand_list.written for hand_list in lists)
    return t("Confirm the recorded votes") if has_written else t("Confirm the show of hands")


def render_witness_request(
    lists: Sequence[HandList], reader: WitnessReader, t: Translator, *, may_object: bool = True
) -> Screen:
    """Ask a witness whether the lists are what the hall saw."""
    layout = _lay_out_lists(lists, reader, t)
    notice = (
        t("If nobody answers within 5 minutes, the chair may make the results final.")
        if all(hand_list.is_counted for hand_list in lists)
        else t("If nobody confirms within 5 minutes, the chair may count without a witness.")
    )
    if all(hand_list.replaces_result for hand_list in lists):
        notice = t(
            "A new vote counts only once another unit confirms the list, or all vote themselves."
        )
    question = (
        t("Does that match what you saw in the hall and the written opinions?")
        if any(hand_list.written for hand_list in lists)
        else t("Is that what you saw in the hall?")
    )
    layout = replace(layout, question=question, footnote=join_paragraphs(layout.footnote, notice))
    args = (reader.session_id, hash_hand_lists(lists))
    rows = (
        (button(t("That is right"), "hands.confirm", *args, style="primary"),),
        (button(t("Not right"), "hands.object", *args),),
    )
    screen = _compose_screen(layout, rows if may_object else rows[:1], "hands.check", reader, t)
    return screen.with_letter(
        matter=Markup("{}. {}").format(name_witness_request(lists, t), notice)
    )


def _cut_middle(title: str) -> str:
    """Shorten a title but keep its end, which names the unit that is proposed."""
    if len(title) <= _TITLE_START + _TITLE_END + 1:
        return title
    return f"{title[:_TITLE_START]}…{title[-_TITLE_END:]}"


def _tell_titles_apart(titles: Sequence[str]) -> list[str]:
    """Cut the middle out of the titles that would look alike on buttons."""
    starts = [title[: _TITLE_START + _TITLE_END] for title in titles]
    return [
        _cut_middle(title) if starts.count(start) > 1 else title
        for title, start in zip(titles, starts, strict=True)
    ]


def _map_titles(lists: Sequence[HandList], t: Translator) -> dict[int, str]:
    titles = _tell_titles_apart([_name_list(hand_list, t) for hand_list in lists])
    return {hand_list.motion_id: title for hand_list, title in zip(lists, titles, strict=True)}


def list_objections(
    lists: Sequence[HandList], checksum: str, reader: WitnessReader, t: Translator
) -> Rows:
    """Return a button for each list that says that this one is wrong."""
    return tuple(
        (
            button(
                t("Not right: %(title)s", title=title),
                "hands.object",
                reader.session_id,
                checksum,
                motion_id,
            ),
        )
        for motion_id, title in _map_titles(lists, t).items()
    )


def render_provisional_lists(
    lists: Sequence[HandList], reader: WitnessReader, now: datetime, t: Translator
) -> Screen:
    """Show the head the lists behind provisional results, and how to make them final."""
    is_asked = all(hand_list.asked_at for hand_list in lists)
    state = t("Waiting for a witness") if is_asked else t("No witness has been asked yet")
    layout = replace(
        _lay_out_lists(lists, reader, t),
        status=Status(state, "waiting"),
        question=explain_confirmation(lists, now, t),
    )
    action = offer_confirmation(lists, now, t)
    return _compose_screen(layout, ((action,),) if action else (), "hands.check", reader, t)


def confirm_denial(
    hand_list: HandList,
    checksum: str,
    dependents: Sequence[str],
    reader: WitnessReader,
    t: Translator,
) -> Screen:
    """Ask before a witness annuls a provisional result; `dependents` are the titles that follow."""
    layout = replace(
        _lay_out_lists([hand_list], reader, t), question=_explain_denial(dependents, t)
    )
    rows = (
        (
            button(
                t("Wrong: vote again"),
                "hands.deny",
                reader.session_id,
                checksum,
                hand_list.motion_id,
                style="danger",
            ),
        ),
        (button(t("◀️ Back"), "hands.check", reader.session_id, role="link"),),
    )
    return replace(_compose_screen(layout, rows, "hands.check", reader, t), is_dialog=True)


def _explain_denial(dependents: Sequence[str], t: Translator) -> Markup:
    return join_lines(
        t("The result will be annulled and the vote held again. The minutes will name your unit."),
        dependents
        and t(
            "These votes will also be repeated: %(titles)s",
            titles="; ".join(shorten_names(dependents)),
        ),
    )


def render_confirmed_results(count: int, reader: WitnessReader, t: Translator) -> Screen:
    """Thank the witness of several provisional results."""
    layout = Layout(
        t("Confirmed. Thank you."),
        body=t("The results of %(count)s shows of hands are now final.", count=count),
        kind="success",
    )
    results = button(t("See the results"), "results.list", reader.session_id)
    return _compose_screen(layout, ((results,),), "hands.counted", reader, t)


def render_unwitnessed_hands(
    lists: Sequence[HandList], reader: WitnessReader, t: Translator
) -> Screen:
    """Show the lists to somebody who may not confirm them."""
    status = Status(t("Waiting for a witness"), "waiting")
    layout = replace(_lay_out_lists(lists, reader, t), status=status)
    return _compose_screen(layout, (), "hands.check", reader, t)


def ask_which_list(lists: Sequence[HandList], reader: WitnessReader, t: Translator) -> Screen:
    """Ask which of several lists is wrong."""
    args = (reader.session_id, hash_hand_lists(lists))
    wrong = [
        button(title, "hands.object", *args, motion_id)
        for motion_id, title in _map_titles(lists, t).items()
    ]
    back = button(t("◀️ Back"), "hands.check", reader.session_id, role="link")
    layout = Layout(t("Which vote was recorded wrongly?"), section=name_witness_request(lists, t))
    screen = _compose_screen(layout, split_into_rows([*wrong, back], 1), "hands.check", reader, t)
    return replace(screen, is_dialog=True)


def _lay_out_lists(lists: Sequence[HandList], reader: WitnessReader, t: Translator) -> Layout:
    if any(hand_list.written for hand_list in lists):
        title = t("%(count)s named votes", count=len(lists))
        context = t("The votes were recorded as follows")
    else:
        title = t("%(count)s votes by show of hands", count=len(lists))
        context = t("The hands were recorded as follows")
    layout = Layout(title, context=context, section=name_witness_request(lists, t))
    if len(lists) == 1:
        only = lists[0]
        nominee = len(only.options) == 1 and t("Nominated: %(names)s", names=only.options[0].label)
        body = join_lines(nominee, _describe_list(only, reader, _ROOM, t))
        figure, progress = _count_agreeing(only, t)
        return replace(
            layout,
            title=format_title(only.title, only.round, t),
            figure=figure,
            progress=progress,
            body=body,
        )
    titles = shorten_names([_name_list(hand_list, t) for hand_list in lists], _ROOM)
    divided = []
    unanimous = []
    for name, hand_list in zip(titles, lists, strict=True):
        figure, progress = _count_agreeing(hand_list, t)
        if progress and progress.done == progress.total and not hand_list.written:
            share = Markup("{}: {}/{}").format(name, progress.done, progress.total)
            if hand_list.own_votes:
                share += " " + t(
                    "(hands only, not counting %(count)s cast by phone)", count=hand_list.own_votes
                )
            unanimous.append(share)
        else:
            details = _describe_list(hand_list, reader, _ROOM // len(lists), t)
            divided.append(join_lines(bold(name), figure and figure.to_text(), details))
    if not unanimous:
        return replace(layout, body=join_paragraphs(*divided))
    summary = t(
        "<b>All hands were in favour</b> in the %(count)s votes below.", count=len(unanimous)
    )
    if any(reader.units & hand_list.hands.keys() for hand_list in lists) and not divided:
        summary = join_lines(summary, Markup("{}: <b>{}</b>").format(t("Your unit"), t("Agree")))
    # Their titles stand below the buttons, which four honours would push off a phone's screen.
    return replace(layout, body=join_paragraphs(*divided, summary), footnote=join_lines(*unanimous))


def _name_list(hand_list: HandList, t: Translator) -> str:
    """Return a vote's title with its sole nominee, whom the title of an election does not name."""
    title = format_title(hand_list.title, hand_list.round, t).unescape()
    return f"{title} ({hand_list.options[0].label})" if len(hand_list.options) == 1 else title


def _count_agreeing(hand_list: HandList, t: Translator) -> tuple[Figure | None, ProgressBar | None]:
    if hand_list.method is not Method.APPROVE or not hand_list.hands:
        return None, None
    agreeing = list(hand_list.hands.values()).count((YES,))
    total = len(hand_list.hands)
    return Figure(str(agreeing), t("/%(all)s hands in favour", all=total)), ProgressBar(
        agreeing, total
    )


def _describe_list(hand_list: HandList, reader: WitnessReader, room: int, t: Translator) -> Markup:
    """Name the units by answer, except those that agree: the figure counts them."""
    answers = map_answers_to_labels(hand_list.method, hand_list.options, t)
    hands = hand_list.hands
    by_answer = []
    for key in answers:
        units = [
            reader.names.get(unit_id, "")
            for unit_id in hands
            if key in (hands[unit_id] or (NO_OPTION,))
        ]
        if units and (key != YES or hand_list.method is not Method.APPROVE):
            names = t.joined(shorten_names(units, room * len(units) // len(hands)))
            answer = shorten_hand_choice([key], answers, _ANSWER_SHOWN)
            by_answer.append(Markup("{} ({}): {}").format(answer, len(units), names))
    own = [
        Markup("{}: <b>{}</b>").format(
            reader.name_own_unit(unit_id, t),
            shorten_hand_choice(marks, answers),
        )
        for unit_id, marks in hands.items()
        if unit_id in reader.units
    ]
    others = hand_list.own_votes and t("%(own)s voted themselves", own=hand_list.own_votes)
    return join_lines(*by_answer, *_list_written(hand_list, reader, room, t), *own, others)


def _list_written(
    hand_list: HandList, reader: WitnessReader, room: int, t: Translator
) -> list[Markup]:
    """Name every unit with a written opinion: nobody saw it vote."""
    answers = map_answers_to_labels(hand_list.method, hand_list.options, t)
    units = dict[str, list[str]]()
    for unit_id, opinion in hand_list.written.items():
        answer = opinion.said or describe_raised_hand_choice(opinion.marks, answers)
        units.setdefault(answer, []).append(reader.names.get(unit_id, ""))
    known = [*units, *answers.values()]
    return [
        t(
            "In writing, %(answer)s: %(units)s",
            answer=bold(shorten_among(answer, known, min(_ANSWER_SHOWN, room // len(units)))),
            units=t.joined(shorten_names(names, room * len(names) // len(hand_list.written))),
        )
        for answer, names in units.items()
    ]


# -- the unit's own hands -------------------------------------------------------------------------


def _describe_hand(hand: OwnHand, t: Translator) -> str:
    options = read_options(hand.motion.options)
    answers = map_answers_to_labels(choose_method(hand.motion.kind, options), options, t)
    if hand.said:
        return to_plain_text(hand.said, _ANSWER_SHOWN)
    return shorten_hand_choice(hand.marks, answers, _ANSWER_SHOWN)


def _has_written(hands: Sequence[OwnHand]) -> bool:
    return any(hand.is_written for hand in hands)


def _name_counted(hands: Sequence[OwnHand], t: Translator) -> Markup:
    if _has_written(hands):
        return t("Your unit's vote was counted as recorded on its behalf")
    return t("Your unit's raised hand was counted") if hands else t("Named vote")


def _state_counted(hand: OwnHand, t: Translator) -> Markup:
    answer = _describe_hand(hand, t)
    if hand.is_written:
        return t("Your unit's written opinion was counted: <b>%(answer)s</b>.", answer=answer)
    return t("Your unit's raised hand was counted: <b>%(answer)s</b>.", answer=answer)


def _list_entries(hands: Sequence[OwnHand], reader: WitnessReader, t: Translator) -> list[Entry]:
    titles = [format_title(hand.motion.title, hand.motion.round, t).unescape() for hand in hands]
    return [
        Entry(
            title,
            _describe_hand(hand, t),
            status=Status(t("Disputed"), "waiting") if hand.is_disputed else None,
            note=reader.names.get(hand.unit_id, "") if len(reader.units) > 1 else "",
        )
        for title, hand in zip(shorten_names(titles, _ROOM), hands, strict=True)
    ]


def render_entered_hands(hands: Sequence[OwnHand], reader: WitnessReader, t: Translator) -> Screen:
    """List a unit's hands in open votes, each leading to the ballot that replaces it."""
    linked = tuple(
        replace(
            _add_entry_time(entry, hand, t),
            to=pack("ballot.show", hand.motion.id),
            action=t("Vote yourself"),
            short=t("Vote yourself: %(title)s", title=entry.label),
        )
        for entry, hand in zip(_list_entries(hands, reader, t), hands, strict=True)
    )
    title = (
        t("A written opinion was recorded for your unit")
        if _has_written(hands)
        else t("Your unit's raised hand was recorded")
    )
    layout = Layout(
        title,
        entries=linked,
        footnote=t("If that is wrong, open the vote and cast your own, which replaces this."),
    )
    matter = Markup("{}. {}").format(layout.title, layout.footnote)
    return _compose_screen(layout, (), "hands.mine", reader, t).with_letter(matter=matter)


def render_counted_hands(
    hands: Sequence[OwnHand],
    disputable: Collection[int],
    reader: WitnessReader,
    t: Translator,
    *,
    can_vote: bool = False,
) -> Screen:
    """List a unit's counted hands; those in the motions `disputable` lead to their dispute."""
    entries = _list_entries(hands, reader, t)
    titles = _tell_titles_apart([entry.label for entry in entries])
    linked = tuple(
        replace(
            _add_entry_time(entry, hand, t),
            to=pack("hands.disputing", hand.motion.id, hand.unit_id),
            action=t("Report an error"),
            short=t("Not right: %(title)s", title=title),
        )
        if hand.motion.id in disputable and not hand.is_disputed
        else entry
        for entry, title, hand in zip(entries, titles, hands, strict=True)
    )
    footnote = (
        t("If one is wrong, choose it before the minutes are issued.")
        if any(entry.to for entry in linked)
        else ""
    )
    layout = Layout(
        _name_counted(hands, t),
        body="" if hands else t("There are no raised hands for your unit to check."),
        entries=linked,
        footnote=footnote,
    )
    if hands and not disputable:
        body = t("The minutes have been issued. If a hand is wrong, please tell the head.")
        layout = replace(layout, body=body)
    onward = button(t("See the results"), "results.list", reader.session_id, style="primary")
    if can_vote:
        onward = button(t("🗳 Vote"), "ballot.list", reader.session_id, style="primary")
    # An empty list gives way to whatever is entered next.
    route = "hands.counted" if hands else "hands.check"
    return _compose_screen(layout, ((onward,),), route, reader, t)


def add_own_hands(
    message: Screen,
    hands: Sequence[OwnHand],
    reader: WitnessReader,
    t: Translator,
    *,
    by_zalo: bool,
) -> Screen:
    """End a message about results with the reader's hands, and offer to dispute them."""
    lines = [_state_counted(hand, t) for hand in hands]
    if len(set(lines)) > 1:  # after its title, a hand would read as the vote's winner
        entries = _list_entries(hands[:_HANDS_IN_MESSAGE], reader, t)
        lines = [
            Markup("{} ({})").format(line, entry.label)
            for line, entry in zip(lines, entries, strict=False)
        ]
    results = message.layout or Layout("", body=message.text)
    layout = replace(results, footnote=join_lines(*dict.fromkeys(lines), results.footnote))
    dispute = button(t("That is not how we voted"), "hands.counted", reader.session_id)
    if len(hands) == 1:
        dispute = button(dispute.label, "hands.disputing", hands[0].motion.id, hands[0].unit_id)
        if by_zalo:  # where the buttons of several messages share one menu
            title = _cut_middle(_list_entries(hands, reader, t)[0].label)
            label = t("Our vote was recorded wrongly: %(title)s", title=title)
            dispute = replace(dispute, full_label=label.unescape())
    matter = Markup("{}. {}").format(
        t("A vote recorded for your unit was counted: please check it"), message.letter.matter
    )
    return compose(layout, (*message.rows, (dispute,)), letter=LetterParts(matter=matter))


def add_void_hands(message: Screen, hands: Sequence[OwnHand], t: Translator) -> Screen:
    """End a rewritten message with what was entered for the reader in votes that are void."""
    if not hands:
        return message
    lines = (
        Entry(shorten_title(hand.motion.title, _ANSWER_SHOWN), _describe_hand(hand, t)).to_text()
        for hand in hands[-_HANDS_IN_MESSAGE:]
    )
    heading = t("Recorded for your unit before the vote became void:")
    return extend_letter(message, footnote=join_lines(heading, *lines))


def _add_entry_time(entry: Entry, hand: OwnHand, t: Translator) -> Entry:
    entered = t("recorded at %(when)s", when=t.moment(hand.entered_at))
    return replace(entry, note=Markup(" · ").join(filter(None, (entry.note, entered))))


def confirm_denying_own_hand(
    hand: OwnHand, dependents: Sequence[str], reader: WitnessReader, t: Translator
) -> Screen:
    """Ask before a unit denies its hand in a provisional result, which annuls that."""
    layout = Layout(
        format_title(hand.motion.title, hand.motion.round, t),
        body=_state_counted(hand, t),
        question=_explain_denial(dependents, t),
        section=t("Named vote"),
    )
    args = (hand.motion.id, hand.unit_id)
    deny = button(t("Wrong: vote again"), "hands.dispute", *args, NO_OPTION, style="danger")
    back = back_button(t, "hands.counted", reader.session_id)
    return compose(layout, ((deny,), (back,)), route=pack("hands.disputing", *args))


def confirm_dispute(
    hand: OwnHand, reader: WitnessReader, t: Translator, answer: str = "", page: int = 0
) -> Screen:
    """Ask before a unit denies its hand, and let it say how it really voted."""
    args = (hand.motion.id, hand.unit_id)
    options = read_options(hand.motion.options)
    labels = map_answers_to_labels(choose_method(hand.motion.kind, options), options, t)
    others = list_other_answers(hand.motion, hand.marks)
    answer = answer if answer in others else ""
    current_page = page_menu(others, page, "hands.disputing", *args, answer or NO_OPTION)
    entries = tuple(
        Entry(
            labels[key],
            to=pack(
                "hands.disputing", *args, NO_OPTION if key == answer else key, current_page.number
            ),
            selected=key == answer,
        )
        for key in current_page.rows
    )
    question = (
        t("Tick how your unit voted, then put that on record.")
        if entries
        else t("Put on record that your unit did not vote that way?")
    )
    layout = Layout(
        format_title(hand.motion.title, hand.motion.round, t),
        body=_state_counted(hand, t),
        entries=entries,
        question=question,
        footnote=t("It will appear in the record and the minutes. The result does not change."),
        section=t("Named vote"),
    )
    record = button(
        t("Record the objection"), "hands.dispute", *args, answer or NO_OPTION, style="primary"
    )
    back = back_button(t, "hands.counted", reader.session_id)
    return compose(layout, (*current_page.turning, (record,), (back,)), route=current_page.route)


def render_last_call(hands: Sequence[OwnHand], reader: WitnessReader, t: Translator) -> Screen:
    """Tell a voter who cannot witness that the results with their hands are about to be final."""
    layout = Layout(
        t("The shows of hands are about to become final"),
        context=_name_counted(hands, t),
        entries=tuple(_list_entries(hands[:_HANDS_IN_MESSAGE], reader, t)),
        footnote=t("If that is right, there is nothing to do."),
    )
    dispute = button(t("That is not how we voted"), "hands.counted", reader.session_id)
    return compose(layout, ((dispute,),), letter=LetterParts(matter=layout.title))


def render_settled_request(reader: WitnessReader, t: Translator) -> Screen:
    """Return what stands in place of a request for a witness that is no longer needed."""
    motions = button(t("🗳 See the votes"), "ballot.list", reader.session_id)
    layout = Layout(t("Named vote"), body=t("There is nothing left for you to confirm."))
    return compose(layout, ((motions,),))


def render_dispute_notice(result: Result, reservations: Sequence[Markup], t: Translator) -> Screen:
    """Tell the office of a dispute."""
    layout = Layout(
        t("A unit disputes the vote recorded for it"),
        context=format_title(result.title, result.round, t),
        body=join_lines(*reservations),
    )
    return compose(
        layout,
        ((button(t("📊 See the results"), "results.show", result.motion_id),),),
        letter=LetterParts(matter=layout.title),
    )
