"""The screens of a quick vote."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from markupsafe import Markup

from handlers.toolkit.formatting import quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout
from handlers.toolkit.navigation import back_button, make_home_row
from handlers.toolkit.route import decode_moment, pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    shorten_names,
    split_into_rows,
)
from handlers.voting.preparing.motion_rules_view import QUORUMS
from handlers.voting.wording.majority_words import (
    describe_passing,
    describe_threshold,
    format_share,
    name_plurality,
    say_no_quorum_needed,
)
from handlers.voting.wording.motion_words import (
    as_links,
    describe_voting_duration,
    name_absent_rule,
)
from models.voting.rules.motion import Base, Op, Threshold, choose_method
from models.voting.rules.motion_edits import MotionContent
from models.voting.rules.quick_vote import asks_which
from models.voting.rules.stated_terms import (
    find_trailing_words,
    find_wanted_majority,
    find_wanted_seats,
    list_unbound_terms,
    names_deadline,
)

AT_MEETING: tuple[int, ...] = (5, 10, 30)
"""The minutes on offer; the middle one is preselected."""
REMOTE = (60, 24 * 60, 3 * 24 * 60)
"""For a remote vote only the first is offered, beside the ends of working days."""
DURATIONS = range(5, 7 * 24 * 60 + 1)
"""The minutes that can be typed with the question."""
MAJORITIES = (
    Threshold(Op.MORE_THAN, 1, 2, Base.ENTITLED),
    Threshold(Op.AT_LEAST, 2, 3, Base.ENTITLED),
    Threshold(Op.AT_LEAST, 3, 4, Base.ENTITLED),
)


class QuickQuestion(NamedTuple):
    """A typed question. The stamp ties the opening buttons to this very text."""

    cluster_id: int
    text: str
    stamp: str
    quorum: str = ""
    """A share such as `1-2` in place of the cluster's usual one."""
    is_secret: bool = False
    """A secret ballot was asked for, so the main button opens one."""
    until: str = ""
    """The typed deadline, encoded as in a payload. It holds while no minutes are chosen."""
    is_poll: bool = False
    """If it has options, each unit may choose several."""
    majority: str = ""
    """A typed share such as `2/3` in place of more than half."""
    seats: int = 1
    """How many of its options are to be chosen."""
    is_plurality: bool = False
    """Without a `majority`, the most votes win. A read-back of 0.8.0 has promised a majority."""
    is_proposal: bool = False
    """The head wants a yes or a no, even if the words sound like a choice."""
    doubted: int = 0
    """How many of its last lines could be options as well as terms."""

    @property
    def closes_at(self) -> datetime | None:
        """The typed deadline."""
        return decode_moment(self.until)


def render_question_prompt(cluster_id: int, t: Translator) -> Screen:
    """Ask for the question."""
    layout = Layout(
        t("What do you want to put to the vote?"),
        body=t("Type the question. To offer a choice, add each option on its own line."),
        footnote=t("For example: Where do we meet next?\nBy the sea\nIn the hills"),
        kind="question",
        section=t("Quick vote"),
        placeholder=t("Type the question"),
    )
    route = pack("quick.new", cluster_id)
    asks = pack("quick.typed", cluster_id)
    return compose(
        layout, (make_home_row(t),), route=route, asks=asks, page=PageParts(expects="text")
    )


def ask_for_options(
    question: QuickQuestion, minutes: int, t: Translator, *, may_be_proposal: bool
) -> Screen:
    """Ask for the options of a question in which they cannot be told apart."""
    layout = Layout(
        t("What are the options?"),
        body=quote(question.text),
        question=t("Send the options, each on its own line or in its own message."),
        section=t("Quick vote"),
    )
    proposal = button(t("Only agree or disagree"), "quick.options", question.cluster_id, minutes, 0)
    return compose(
        layout,
        ((proposal,), make_home_row(t)) if may_be_proposal else (make_home_row(t),),
        route=pack("quick.new", question.cluster_id, minutes),
        asks=pack("quick.typed", question.cluster_id, minutes, 1, 1),
        kept={"quick": list(question)},
        page=PageParts(expects="text"),
    )


def ask_option_or_term(question: QuickQuestion, minutes: int, t: Translator) -> Screen:
    """Ask whether the last lines are options, or terms of this very vote."""
    args = (question.cluster_id, minutes)
    doubted = question.text.splitlines()[-question.doubted :]
    layout = Layout(
        t("Is “%(words)s” an option, or a rule of this vote?", words="”, “".join(doubted)),
        body=quote(question.text),
        section=t("Quick vote"),
    )
    answers = (
        button(t("An option"), "quick.lines", *args, 0),
        button(t("A rule of this vote"), "quick.lines", *args, 1),
    )
    return compose(
        layout,
        (answers, make_home_row(t)),
        route=pack("quick.new", *args),
        asks=pack("quick.typed", *args, 0, 1),
        kept={"quick": list(question)},
    )


def name_closing_terms(lines: Sequence[str], t: Translator) -> Markup:
    """Say which lines below the options were taken as terms."""
    return t("“%(words)s” is a rule of this vote, not an option.", words="”, “".join(lines))


def ask_next_option(
    question: QuickQuestion, content: MotionContent, minutes: int, t: Translator
) -> Screen:
    """Show a question with its only option, and ask for the second."""
    args = (question.cluster_id, minutes)
    layout = Layout(
        content.title,
        body=join_lines(f"1. {content.options[0].label}"),
        question=t("What is the next option?"),
        section=t("Quick vote"),
    )
    changes = (
        button(t("Remove the last option"), "quick.options", *args, 0),
        button(t("Change the question"), "quick.edit", *args, 1),
    )
    return compose(
        layout,
        (changes, make_home_row(t)),
        route=pack("quick.new", *args),
        asks=pack("quick.typed", *args, 0, 1),
        kept={"quick": list(question)},
        page=PageParts(expects="text"),
    )


def render_question_preview(
    question: QuickQuestion,
    content: MotionContent,
    meeting: str,
    minutes: int,
    t: Translator,
    warnings: Sequence[Entry] = (),
    *,
    needs_paper: bool,
    units: int,
    now: datetime,
    is_in_review: bool,
    outlasts_meeting: bool,
) -> Screen:
    """Read the question back; one press opens it, by name or in secret."""
    cluster_id = question.cluster_id
    terms = content.terms
    if 0 < minutes < DURATIONS[0]:
        too_short = t("A vote stays open for at least %(count)s minutes.", count=DURATIONS[0])
        warnings = (Entry(too_short, warns=True), *warnings)
    if not minutes and (until := question.closes_at):
        deadline = t("Open until %(time)s %(day)s.", time=t.time(until), day=t.day(until))
    else:
        minutes = max(minutes or (AT_MEETING if meeting else REMOTE)[1], DURATIONS[0])
        deadline = t("Open for %(span)s.", span=describe_voting_duration(minutes, t))
    labels = shorten_names([option.label for option in content.options])
    rules = join_lines(
        terms.is_poll and say_no_quorum_needed(t), meeting and name_absent_rule(terms.absent, t)
    )
    lacks_options = not labels and asks_which(content.title) and not question.is_proposal
    warnings = (*_warn_of_unmet_wishes(question, content, t), *warnings)
    method = choose_method(content.kind, content.options)
    answers = [f"{number}. {label}" for number, label in enumerate(labels, 1)]
    layout = Layout(
        content.title,
        context=meeting,
        body=join_lines(
            *(answers or [" · ".join([t("Agree"), t("Disagree"), t("No opinion")])]),
            deadline + " " + describe_passing(method, terms, units, t) if units else deadline,
            outlasts_meeting
            and t("It outlasts the meeting, so it is a remote vote, outside the minutes."),
            is_in_review and t("This vote changes no score, honour or office."),
        ),
        entries=tuple(warnings),
        details=Details(t("Voting rules"), rules) if rules else None,
        section=t("Quick vote"),
        footnote=t("To offer a choice, send the options one by one.") if lacks_options else "",
        placeholder=t("Type another option") if labels else t("To correct it, type it again"),
    )
    rows = _list_preview_buttons(question, content, minutes, t, needs_paper=needs_paper)
    route = pack("quick.new", cluster_id, minutes)
    asks = pack("quick.typed", cluster_id, minutes, 0, 1)
    kept = {"quick": list(question), "quick_minutes": minutes}
    stated = list_unbound_terms(content, is_secret=question.is_secret, units=units)
    unbound = [
        words for words in stated if not names_deadline(words, minutes, question.closes_at, now)
    ]
    if offer := _offer_wanted_term(question, content, minutes, units, t):
        layout = replace(layout, question=_ask_to_apply_terms(unbound, t))
        rows = _make_main_button(((offer,), *rows), offer.to)
    elif doubt := _ask_about_words(unbound, "" if stated else find_trailing_words(content), t):
        layout = replace(layout, question=doubt)
        rows = _make_main_button(rows, pack("quick.edit", cluster_id, minutes, 1))
    return compose(layout, rows, route=route, asks=asks, kept=kept)


def _offer_wanted_term(
    question: QuickQuestion, content: MotionContent, minutes: int, units: int, t: Translator
) -> Button | None:
    """Return the button that gives the vote a term which its title states."""
    if seats := find_wanted_seats(content):
        label = t("Apply: %(seats)s options are chosen", seats=seats)
        return button(label, "quick.seats", question.cluster_id, minutes, seats)
    if majority := find_wanted_majority(content, units):
        label = t(
            "Apply: %(votes)s/%(units)s votes", votes=majority.count_needed(units), units=units
        )
        return Button(label, _pack_majority(question, minutes, majority))
    return None


def _pack_majority(question: QuickQuestion, minutes: int, majority: Threshold) -> str:
    is_more = int(majority.op is Op.MORE_THAN)
    return pack("quick.needs", question.cluster_id, minutes, majority.num, majority.den, is_more)


def _ask_to_apply_terms(words: Sequence[str], t: Translator) -> Markup:
    return t(
        "⚠️ The question says “%(words)s”, but the vote does not follow that yet. Apply it, "
        "change the question, or open it as it is?",
        words="”, “".join(words),
    )


def _ask_about_words(terms: Sequence[str], trailing: str, t: Translator) -> Markup:
    """Ask about terms that do not bind, or else about words after the question; or nothing."""
    if terms:
        return t(
            "⚠️ The question says “%(words)s”, but the vote will not follow that rule. Change the "
            "question, or open it as it is?",
            words="”, “".join(terms),
        )
    if trailing:
        return t(
            "⚠️ “%(words)s” is only text on the ballot, and adds no option or rule. Change the "
            "question, or open it as it is?",
            words=trailing,
        )
    return Markup()


def _make_main_button(rows: Rows, route: str) -> Rows:
    """Make the button to `route` the main one, in place of that which opens the vote."""
    return tuple(
        tuple(replace(link, style="primary" if link.to == route else "") for link in row)
        for row in rows
    )


def _warn_of_unmet_wishes(
    question: QuickQuestion, content: MotionContent, t: Translator
) -> list[Entry]:
    """Say why a question will not take several answers, be secret or need its majority."""
    if question.is_poll and not content.options:
        warning = t("For several answers, the question needs options.")
    elif question.is_poll and question.is_secret:
        warning = t("A vote with several answers is a named vote, not a secret ballot.")
    elif question.is_poll and question.majority:
        warning = t("I could not use “%(words)s” here.", words=question.majority)
    else:
        return []
    return [Entry(warning, warns=True)]


def _list_preview_buttons(
    question: QuickQuestion,
    content: MotionContent,
    minutes: int,
    t: Translator,
    *,
    needs_paper: bool,
) -> Rows:
    cluster_id = question.cluster_id
    by_name = button(t("Open a named vote"), "quick.open", cluster_id, question.stamp, minutes, 0)
    changes = (
        button(t("Change the question"), "quick.edit", cluster_id, minutes, 1),
        button(t("Change the closing time"), "quick.edit", cluster_id, minutes, 0),
    )
    if content.terms.is_poll:
        only_one = button(t("Allow only one answer"), "quick.answers", cluster_id, minutes, 0)
        return (
            (replace(by_name, style="primary"),),
            changes,
            (only_one,),
            make_home_row(t),
        )

    in_secret = t("Open a secret ballot on paper") if needs_paper else t("Open a secret ballot")
    secretly = button(in_secret, "quick.open", cluster_id, question.stamp, minutes, 1)
    main = secretly if question.is_secret else by_name
    other = by_name if question.is_secret else secretly
    rows: Rows = ((replace(main, style="primary"),), changes)
    if content.options:
        rows += ((button(t("Allow several answers"), "quick.answers", cluster_id, minutes, 1),),)

    rules = button(t("Majority, quorum"), "quick.majority", cluster_id, minutes)
    return (*rows, *as_links(other, rules), make_home_row(t))


def ask_change(
    question: QuickQuestion,
    minutes: int,
    spans: Sequence[int],
    t: Translator,
    moments: Sequence[datetime] = (),
    *,
    options: int = 0,
) -> Screen:
    """Ask for the deadline and offer these times; without any, ask for the question again.

    The last of the question's `options` can be removed there.
    """
    cluster_id = question.cluster_id
    prompt = (
        t("When should voting close? Type a time or a duration: 17:00 Friday, 2 days.")
        if spans
        else t("Type the question. To offer a choice, add each option on its own line.")
    )
    choices = [
        button(describe_voting_duration(span, t), "quick.new", cluster_id, span, role="choice")
        for span in spans
    ]
    choices += [
        button(f"{t.time(at)} {t.day(at)}", "quick.new", cluster_id, 0, "", at, role="choice")
        for at in moments
    ]
    if options:
        label = t("Remove the last option")
        choices.append(button(label, "quick.options", cluster_id, minutes, options - 1))
    back = back_button(t, "quick.new", cluster_id, minutes)
    args = (cluster_id, minutes, int(not spans))
    return compose(
        Layout(question.text.partition("\n")[0], question=prompt, section=t("Quick vote")),
        (*split_into_rows(choices, 1 if moments else 3), (back,)),
        route=pack("quick.edit", *args),
        asks=pack("quick.typed", *args),
        kept={"quick": list(question)},
        page=PageParts(expects="" if spans else "text"),
    )


def ask_quorum(
    question: QuickQuestion, content: MotionContent, minutes: int, t: Translator
) -> Screen:
    """Offer the usual quorums; each leads back to the question."""
    args = (question.cluster_id, minutes)
    present = format_share(*content.terms.quorum)
    shares = {quorum: quorum.replace("-", "/") for quorum in QUORUMS}
    entries = tuple(
        Entry(
            t("At least %(share)s of the units must vote", share=share),
            to=pack("quick.new", *args, quorum),
            selected=share == present,
        )
        for quorum, share in shares.items()
    )
    layout = Layout(t("Quorum"), context=content.title, entries=entries, section=t("Quick vote"))
    back = back_button(t, "quick.new", *args)
    return compose(
        layout, ((back,),), route=pack("quick.quorum", *args), kept={"quick": list(question)}
    )


def ask_majority(
    question: QuickQuestion, content: MotionContent, minutes: int, t: Translator
) -> Screen:
    """Offer the usual majorities, each of which leads back to the question, and the quorum."""
    args = (question.cluster_id, minutes)
    entries = tuple(
        Entry(
            describe_threshold(majority, t).capitalize(),
            to=_pack_majority(question, minutes, majority),
            selected=majority in content.terms.thresholds,
        )
        for majority in MAJORITIES
    )
    if content.options:
        most = Entry(
            name_plurality(t).capitalize(),
            to=pack("quick.most", *args),
            selected=content.terms.is_plurality,
        )
        entries = (most, *entries)
    layout = Layout(t("Majority"), context=content.title, entries=entries, section=t("Quick vote"))
    quorum = t("Quorum: %(share)s", share=format_share(*content.terms.quorum))
    rows = ((button(quorum, "quick.quorum", *args),), (back_button(t, "quick.new", *args),))
    return compose(
        layout, rows, route=pack("quick.majority", *args), kept={"quick": list(question)}
    )
