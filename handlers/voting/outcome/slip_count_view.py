"""A teller enters the count of all honours on a slip: line by line, then read back."""

from collections.abc import Mapping, Sequence

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, shorten_names
from handlers.voting.outcome.tellers_view import name_count_line
from handlers.voting.progress.surplus_view import offer_roll, warn_of_surplus
from handlers.voting.wording.motion_words import list_agenda_and_home_links
from models.shared.topic_names import make_turnout_topic
from models.voting.queries.hall.tellers import PaperCounts
from models.voting.rules.motion import Method
from models.voting.rules.paper_count_and_lots import COLLECTED
from models.voting.rules.slip_count import split_count

Lines = Sequence[Mapping[str, int]]
"""What has been entered: the numbers about the slips, then those of each motion."""
_TITLES_ROOM = 1500


def render_slip_count(counts: Sequence[PaperCounts], lines: Lines, t: Translator) -> Screen:
    """Ask for the next line of the count, or read all of them back."""
    first = counts[0]
    is_complete = len(lines) > len(counts)
    titles = [t("Ballots"), *shorten_names([count.title for count in counts], _TITLES_ROOM)]
    entries = tuple(
        Entry(title, note=_describe_line(count, line, t))
        for title, count, line in zip(titles, (first, *counts), lines, strict=False)
    )
    surplus = is_complete and warn_of_surplus(first, lines[0], t)
    if is_complete:
        confirm = button(
            t("✅ Confirm my count"), "tellers.slip_put", first.motion_id, style="primary"
        )
        question = t("Are all the numbers right?")
        hint = Markup()
        offers = [(offer_roll(first, t) if surplus else None) or confirm]
    elif lines:
        question, hint, offers = _ask_votes(counts, lines, t)
    else:
        question, hint, offers = _ask_slips(counts, t)
    layout = Layout(
        t("Paper ballot count"),
        context=t.n(
            "%(count)s motion on one ballot", "%(count)s motions on one ballot", len(counts)
        ),
        body=surplus or "",
        # Until the end only the last line is repeated, so that the question stays in sight.
        entries=entries if is_complete else entries[-1:],
        question=question,
        footnote=hint,
    )
    undo = button(
        t("↩️ Previous line"), "tellers.slip_undo", first.motion_id, len(lines) - 1, role="link"
    )
    ballots = button(t("Print the ballots"), "voting.ballots", first.session_id, role="link")
    links = []
    if lines:
        links.append(undo)
    elif first.may_print:
        links.append(ballots)
    return compose(
        layout,
        (
            *((offer,) for offer in (*offers, *links)),
            list_agenda_and_home_links(first.session_id, t),
        ),
        route=pack("tellers.slip", first.motion_id),
        asks=pack("tellers.slip_typed", first.motion_id),
        kept={"slip": [count.motion_id for count in counts], "lines": [dict(x) for x in lines]},
        topic=make_turnout_topic(first.motion_id),
    )


def _describe_line(count: PaperCounts, line: Mapping[str, int], t: Translator) -> Markup:
    names = [name for name in count.lines if line.get(name)] or [*line][:1]
    return Markup(" · ").join(
        Markup("{}: {}").format(name_count_line(x, count, t), line[x]) for x in names
    )


def _describe_order(count: PaperCounts, names: Sequence[str], t: Translator) -> Markup:
    order = Markup(", ").join(name_count_line(name, count, t) for name in names)
    return t("Type the numbers with spaces: %(order)s", order=order)


def _ask_slips(counts: Sequence[PaperCounts], t: Translator) -> tuple[Markup, Markup, list[Button]]:
    first = counts[0]
    offers = []
    if first.expected:
        label = t("%(count)s issued, %(count)s collected", count=first.expected)
        offers.append(
            button(label, "tellers.slip_say", first.motion_id, 0, first.expected, role="choice")
        )
    if first.expected and all(count.method is Method.APPROVE for count in counts):
        label = t("All %(count)s ballots in favour of everything", count=first.expected)
        offers.append(button(label, "tellers.slip_all", first.motion_id, first.expected))
    hint = _describe_order(first, split_count(first.lines)[0], t)
    return t("How many ballots were issued, and how many collected?"), hint, offers


def _ask_votes(
    counts: Sequence[PaperCounts], lines: Lines, t: Translator
) -> tuple[Markup, Markup, list[Button]]:
    count = counts[len(lines) - 1]
    collected = lines[0][COLLECTED]
    label = t("All %(count)s ballots in favour", count=collected)
    offers = [
        button(label, "tellers.slip_say", counts[0].motion_id, len(lines), collected, role="choice")
    ]
    question = Markup("{}/{}. {}").format(len(lines), len(counts), count.title)
    hint = _describe_order(count, split_count(count.lines)[1], t)
    return question, hint, offers if count.method is Method.APPROVE else []
