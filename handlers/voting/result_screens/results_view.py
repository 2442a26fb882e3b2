"""Screens with the results of one vote or of a whole session."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, ProgressBar, Status
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.paging import Page, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from handlers.toolkit.shortening import shorten_among
from handlers.voting.wording import results_words
from handlers.voting.wording.correction_words import describe_corrections
from handlers.voting.wording.hands_words import (
    describe_entered_vote_count,
    describe_hands,
    describe_who_counted_ballots,
)
from handlers.voting.wording.missed_quorum_words import (
    name_silent_units,
    name_units_by_answer,
)
from handlers.voting.wording.motion_words import (
    as_links,
    format_vote_number,
    name_empty_vote,
    shorten_title,
)
from handlers.voting.wording.result_sentence import state_result_and_sequel
from models.elections.queries.election import OFFICE_OF
from models.shared.topic_names import make_ballot_topic
from models.voting.queries.outcome.minutes import NumberedPaper
from models.voting.queries.outcome.results import Named, NamedVote, Result, SessionResults
from models.voting.rules.further_round import calls_for_round
from models.voting.rules.motion import BallotReceipt, Method, MotionKind, VotingForm
from models.voting.rules.tally import Count
from models.voting.tables import MotionState

# -- results session ------------------------------------------------------------------------------


PER_PAGE = 10
TITLE = 90


@dataclass(frozen=True, slots=True)
class ResultsReader:
    """What a reader may do about results, and the fingerprints of their own units."""

    runs: bool = False
    prepares: bool = False
    prints: tuple[tuple[str, str], ...] = ()
    has_hand: bool = False
    revote: Button | None = None


def render_results(
    results: SessionResults,
    page: int,
    reader: ResultsReader,
    t: Translator,
    scores: str = "",
    ranking: Button | None = None,
) -> Screen:
    """Render the list of a session's results, with the `scores` that its last vote was on.

    `ranking` leads to the published score table.
    """
    current_page = select_page(results.results, page, PER_PAGE, "results.list", results.session_id)
    entries = [_link_result(result, reader, t) for result in current_page.rows]
    if len(results.results) == 1 and results.results[0].programme_no:
        # The programme's number tells it from no other vote, and Zalo adds a number of its own.
        entries = [replace(entries[0], label=_shorten_result_title(results.results[0], t))]
    layout = Layout(
        t("Results: %(title)s", title=results.title),
        body=scores if results.results else t("Nothing has been opened yet."),
        entries=tuple(entries),
        section=results.cluster_name,
    )
    rows = (
        *current_page.turning,
        *make_rows(ranking),
        *_list_export_buttons(results, reader, t),
        list_ways_back(button(t("◀️ List of votes"), "agenda.show", results.session_id), t),
    )
    table = _tabulate_results(results.results, reader, t)
    route = pack("results.latest", results.session_id) if scores or ranking else current_page.route
    return compose(layout, rows, route=route, page=PageParts(table=table))


def describe_result(result: Result, t: Translator) -> Entry:
    """Return a result as a row: its number and title, and the outcome in a few words."""
    title = _shorten_result_title(result, t)
    outcome = to_plain_text(results_words.abbreviate_outcome(result, t), TITLE)
    note = Markup("{}{}").format(bold(outcome), describe_entered_vote_count(result, t))
    return Entry(f"{format_vote_number(result)}. {title}", note=note)


def _shorten_result_title(result: Result, t: Translator) -> str:
    return shorten_title(results_words.format_result_title(result, t), TITLE)


def _link_result(result: Result, reader: ResultsReader, t: Translator) -> Entry:
    to = pack("results.show", result.motion_id)
    if result.state is MotionState.OPEN:
        to = pack("voting.show", result.motion_id) if reader.runs else ""
    return replace(describe_result(result, t), to=to)


def _tabulate_results(results: Sequence[Result], reader: ResultsReader, t: Translator) -> WideTable:
    rows = []
    for result in results:
        entry = _link_result(result, reader, t)
        is_open = result.state is MotionState.OPEN
        verdict = Status(t("Voting is open"), "waiting") if is_open else name_verdict(result, t)
        cells = (
            entry.label,
            results_words.name_voting_form(result.form, t),
            verdict.to_text(),
            entry.note,
        )
        rows.append(WideRow(tuple(to_plain_text(cell, SENTENCE) for cell in cells), entry.to))
    columns = (t("Wording"), t("Method"), t("State"), t("Result of the vote"))
    return WideTable(tuple(map(to_plain_text, columns)), tuple(rows))


def _list_export_buttons(results: SessionResults, reader: ResultsReader, t: Translator) -> Rows:
    if not results.ended:
        return ()
    minutes = button(t("📄 Voting minutes"), "results.papers", results.session_id)
    links = (
        button(t("🖼 Picture"), "results.picture", results.session_id),
        make_share_button(results, t) if reader.prepares else None,
    )
    if reader.prepares and len(results.ended) == len(results.results):
        return ((replace(minutes, style="primary"),), *as_links(*links))
    return as_links(minutes, *links)


def make_share_button(results: SessionResults, t: Translator) -> Button:
    """Make the button that gives the results as a text to paste into a group."""
    return button(t("📋 Text for the group chat"), "results.share", results.session_id)


def offer_minutes(result: Result, t: Translator) -> Rows:
    """Offer the count minutes of a decided vote. A meeting's are made when it closes."""
    if result.has_meeting or result.count is None or result.count.further:
        return ()
    return as_links(button(t("📄 Voting minutes"), "results.minutes", result.motion_id))


def render_count_minutes(
    results: SessionResults,
    made: Sequence[NumberedPaper],
    reader: ResultsReader,
    t: Translator,
    *,
    more: bool,
    obstacle: str,
) -> Screen:
    """List the numbered count minutes.

    `more`: some results are in none of them yet. `obstacle`: why they cannot be numbered now.
    """
    is_wanted = more and reader.prepares
    may_number = is_wanted and not obstacle
    footnote = (
        t("When you create the minutes, they get the year's next number and keep it.")
        if may_number
        else ""
    )
    layout = Layout(
        t("Voting minutes: %(title)s", title=results.title),
        body=join_lines(
            not made and t("No minutes have been numbered yet."), is_wanted and obstacle
        ),
        entries=tuple(
            Entry(t("No. %(n)s, created at %(when)s", n=paper.full, when=t.moment(paper.at)))
            for paper in made
        ),
        footnote=footnote,
    )
    rows: list[tuple[Button, ...]] = []
    if may_number:
        label = t("📄 Create the minutes")
        rows.append((button(label, "results.number", results.session_id, style="primary"),))
    for paper in made[-3:]:
        word = button(
            t("⬇️ No. %(n)s (Word)", n=f"{paper.number:02}"), "results.docx", paper.paper_id
        )
        rows += as_links(word, button(t("⬇️ PDF"), "results.pdf", paper.paper_id))
    rows.append(
        list_ways_back(button(t("📊 All results"), "results.list", results.session_id, 0), t)
    )
    route = pack("results.papers", results.session_id)
    return compose(layout, tuple(rows), route=route)


NAME = 60
MANY = 15
"""With more options than this, names are shortened to fit on one screen."""
OUTCOME = 1000
_CORRECTIONS_SHOWN = 2
ROOM = 3000
"""The characters of named votes on one page. An opinion is never cut."""
PRINT = 10
"""The hexadecimal digits of a fingerprint that a voter was shown."""


# -- one vote -------------------------------------------------------------------------------------


def render_result(result: Result, reader: ResultsReader, t: Translator) -> Screen:
    """Render a result: the outcome first, then the numbers, then the next step."""
    details = join_paragraphs(
        result.count and _format_turnout(result, t),
        result.count and _describe_terms(result, t),
        _has_marks(result) and _format_own_fingerprints(reader, t),
        result.closed_at and t("Ended at %(when)s", when=t.moment(result.closed_at)),
    )
    return compose(
        replace(summarize_result(result, t), details=Details(t("Details of the count"), details)),
        _list_buttons(result, reader, t),
        route=pack("results.show", result.motion_id),
        topic=make_ballot_topic(result.motion_id),
    )


def summarize_result(result: Result, t: Translator) -> Layout:
    """Return what every member may read of a result: the verdict, and a bar for each option."""
    withheld = result.few and t(
        "There are fewer than five valid ballots, so the totals are hidden to keep each vote "
        "secret."
    )
    entered = describe_hands(result, t) or describe_who_counted_ballots(result, t)
    is_plain = result.kind is MotionKind.QUICK and not result.standing_correction
    # A poll's figures would only repeat its bars.
    if result.missed_quorum or (is_plain and not result.terms.is_poll):
        outcome = state_result_and_sequel(result, t)
    else:
        outcome = results_words.describe_outcome(result, t)
    return Layout(
        results_words.format_result_title(result, t),
        context=result.cluster_name if is_plain else "",
        status=name_verdict(result, t),
        due=results_words.name_voting_form(result.form, t),
        body=join_paragraphs(
            join_lines(_shorten_outcome(outcome), results_words.describe_tie_break(result, t)),
            join_lines(name_silent_units(result, t), name_units_by_answer(result, t)),
            *map(_shorten_outcome, describe_corrections(result, t)[-_CORRECTIONS_SHOWN:]),
            withheld,
            entered,
            results_words.describe_unheard_units([result], t),
        ),
        entries=list_votes(result, NAME if len(result.options) <= MANY else NAME // 2, t),
        section=t("Result of the vote"),
    )


def name_verdict(result: Result, t: Translator) -> Status:
    """Return the outcome in a word or two."""
    if result.count is None:
        return Status(t("No result"), "bad")
    if result.standing_correction:
        return Status(t("No longer stands"), "bad")
    verdict = _name_counted_verdict(result, result.count, t)
    if result.is_provisional:
        return Status(t("%(verdict)s (provisional)", verdict=verdict.label), "waiting")
    return verdict


def _name_counted_verdict(result: Result, count: Count, t: Translator) -> Status:
    if result.is_unapplied:
        return Status(t("Passed, but not applied"), "bad")
    if count.further:
        return Status(t("Not decided in this round"), "waiting")
    if result.method is Method.APPROVE:
        return Status(t("Passed"), "good") if result.passed else Status(t("Not passed"), "bad")
    if result.passed or result.is_consultative:
        return Status(t("The result is in"), "good")
    return Status(t("Nothing chosen"), "bad")


def _shorten_outcome(outcome: Markup) -> Markup | str:
    """Shorten the outcome, so that thirty long names do not push the numbers off screen."""
    return outcome if len(outcome.striptags()) <= OUTCOME else to_plain_text(outcome, OUTCOME)


def _format_turnout(result: Result, t: Translator) -> Markup:
    """Format the numbers of units, of ballots and of kinds of ballots, a line for each."""
    figures = [
        t("%(what)s: %(n)s", what=label, n=number)
        for label, number in results_words.list_turnout(result, t)
    ]
    rows = (figures[:2], figures[2:4] if result.form is not VotingForm.OPEN else figures[2:3])
    validity = figures[sum(map(len, rows)) :]
    return join_lines(*(Markup(" · ").join(row) for row in (*rows, validity) if row))


def list_votes(result: Result, room: int, t: Translator) -> tuple[Entry, ...]:
    """List the options as bars, names cut to `room`; none if the votes are withheld."""
    if result.count is None or result.few or result.method is Method.COMMENT:
        return ()
    keys = results_words.sort_option_keys(result)
    names = _shorten_choices(result, keys, room, t)
    return tuple(
        _describe_option(result, result.count, key, name, t)
        for key, name in zip(keys, names, strict=True)
    )


def _shorten_choices(result: Result, keys: Sequence[str], room: int, t: Translator) -> list[str]:
    """Name the choices with these keys in `room` characters each, distinct from all options."""
    names = [results_words.name_choice(result, key, t, short=True) for key in keys]
    options = [named.short_name for named in result.names.values()]
    return [shorten_among(name, options, room) for name in names]


def _describe_option(result: Result, count: Count, key: str, name: str, t: Translator) -> Entry:
    votes = count.votes.get(key, 0)
    size = results_words.get_base_size(result)
    if result.method is Method.RANK:
        return Entry(
            f"{count.places.get(key, '–')}. {name}",
            t("%(points)s points", points=votes),
            progress=ProgressBar(votes, max(count.votes.values(), default=0)),
        )
    chosen = "✔ " if key in result.elected or key in count.elected else ""
    share = results_words.format_percentage(votes, size, t)
    return Entry(f"{chosen}{name}", f"{votes} · {share}", progress=ProgressBar(votes, size))


def _describe_terms(result: Result, t: Translator) -> Markup:
    """Describe the quorum, thresholds and tie-break that were declared, with their numbers."""
    has_threshold = result.method not in (Method.RANK, Method.COMMENT)
    needed = results_words.describe_thresholds(result, t) if has_threshold else []
    return join_lines(
        results_words.describe_quorum(result, t),
        *(t("Needed: %(what)s", what=need) for need in needed),
        result.terms.source and t("Source: %(source)s", source=result.terms.source),
    )


def _format_own_fingerprints(reader: ResultsReader, t: Translator) -> Markup:
    return join_lines(
        *(
            t("Check code for %(unit)s: <code>%(mark)s</code>", unit=unit, mark=mark[:PRINT])
            for unit, mark in reader.prints
        )
    )


def _list_buttons(result: Result, reader: ResultsReader, t: Translator) -> Rows:
    step = _make_next_step_button(result, t) if reader.runs else None
    if step and result.keeps_earlier_result:
        step = replace(step, style="", role="link")
    correction = result.standing_correction
    new_id = correction.new_motion_id if correction else None
    all_results = button(t("📊 All results"), "results.list", result.session_id, 0)
    return make_rows(
        step,
        _make_lot_button(result, t),
        button(t("See the new result"), "results.show", new_id, role="link") if new_id else None,
        *(offer_minutes(result, t) if reader.prepares else ()),
        *as_links(reader.revote),
        *(replace(detail, role="menu") for detail in _list_detail_buttons(result, reader, t)),
        list_ways_back(all_results, t),
    )


def _list_detail_buttons(result: Result, reader: ResultsReader, t: Translator) -> Iterator[Button]:
    if result.shows_named_votes:
        comment = result.method is Method.COMMENT
        label = t("💬 Opinions by unit") if comment else t("👥 How each unit voted")
        yield button(label, "results.votes", result.motion_id, 0)
    if reader.has_hand:
        yield button(t("How my unit was counted"), "hands.counted", result.session_id)
    if result.count and result.form is VotingForm.SECRET and _has_marks(result):
        yield button(t("🔎 All units' check codes"), "results.prints", result.motion_id, 0)


def _has_marks(result: Result) -> bool:
    """Return whether voters were shown a fingerprint with which to check the count."""
    return result.terms.receipt is BallotReceipt.FINGERPRINT


def _make_next_step_button(result: Result, t: Translator) -> Button | None:
    """Make the button for the head's next step after this result, if there is one."""
    further = result.count.further if result.count else ""
    if result.state is MotionState.VOID:
        return _make_repeat_button(result, t)
    if result.is_provisional and further in ("", "lot"):
        return button(t("See the hands to be witnessed"), "hands.check", result.session_id)
    if result.next_round and not result.next_drafted:
        return button(t("▶️ The next round"), "results.show", result.next_round)
    if result.count and calls_for_round(result.count):
        label = t("▶️ Open the next round")
        return button(label, "results.round", result.motion_id, style="primary")
    stands = result.passed and not further and not result.standing_correction
    return _make_follow_up_button(result, t) if stands else None


def _make_repeat_button(result: Result, t: Translator) -> Button:
    """Make the button that leads to repeating a void vote."""
    if result.next_drafted:
        label = t("▶️ Check and open the vote")
        return button(label, "voting.open", result.session_id, style="primary")
    if result.next_round:
        return button(t("▶️ The new vote"), "agenda.motion", result.next_round)
    return button(t("🔁 Put to the vote again"), "results.again", result.motion_id, style="primary")


def _make_follow_up_button(result: Result, t: Translator) -> Button | None:
    if result.kind in OFFICE_OF:
        label = t("See the election") if result.has_term else t("🏛 Record the term of office")
        return button(label, "election.show", result.motion_id, style="primary")
    if result.honour is not None:
        return button(
            t("🏅 See the proposals"),
            "honours.show",
            result.cluster_id,
            result.year,
            style="primary",
        )
    return None


def _make_lot_button(result: Result, t: Translator) -> Button | None:
    needs_lot = result.count is not None and result.count.further == "lot"
    if not needs_lot and result.lot is None:
        return None
    style = "primary" if needs_lot else ""
    return button(t("🎲 Drawing of lots"), "lots.show", result.motion_id, style=style)


# -- who voted how, and which envelope was whose --------------------------------------------------


def render_named_votes(
    result: Result, cast: Sequence[NamedVote], page: int, t: Translator
) -> Screen:
    """Render a page of the named votes, by unit."""
    pages = _split_into_pages([_describe_named_vote(result, vote, t) for vote in cast])
    current_page = select_page(pages, page, 1, "results.votes", result.motion_id)
    layout = Layout(
        t("Votes by unit: %(title)s", title=results_words.format_result_title(result, t)),
        body="" if cast else t("No unit has voted."),
        entries=tuple(current_page.rows[0]),
    )
    return _render_detail_page(result, layout, current_page, t)


def _split_into_pages(votes: Sequence[Entry]) -> list[list[Entry]]:
    """Split votes into pages of ten, or fewer if they are long. There is always one page."""
    pages: list[list[Entry]] = [[]]
    for vote in votes:
        length = sum(len(entry.to_text().striptags()) for entry in (*pages[-1], vote))
        if len(pages[-1]) == PER_PAGE or (pages[-1] and length > ROOM):
            pages.append([])
        pages[-1].append(vote)
    return pages


def _describe_named_vote(result: Result, vote: NamedVote, t: Translator) -> Entry:
    how = t("in writing") if vote.written else Markup()
    if vote.hand_by:
        how = t("by hand, recorded by %(name)s", name=vote.hand_by)
    if result.method is Method.COMMENT:
        return Entry(vote.unit.short_name, note=join_lines(how, vote.said))
    room = NAME if len(vote.marks) <= MANY else NAME // 2
    names = _shorten_choices(result, vote.marks, room, t)
    if result.method is Method.RANK:
        names = [f"{place}. {name}" for place, name in enumerate(names, 1)]
    if len(names) > 1:
        return Entry(vote.unit.short_name, note=join_lines(", ".join(names), how))
    return Entry(
        vote.unit.short_name,
        names[0] if names else name_empty_vote(t, is_poll=result.terms.is_poll),
        note=how,
    )


def render_fingerprints(
    result: Result, fingerprints: Sequence[tuple[int, Named, str]], page: int, t: Translator
) -> Screen:
    """Render a page with the fingerprint of each unit's opened envelope."""
    current_page = select_page(fingerprints, page, PER_PAGE, "results.prints", result.motion_id)
    layout = Layout(
        t("Check codes: %(title)s", title=results_words.format_result_title(result, t)),
        entries=tuple(Entry(unit.short_name, mark[:PRINT]) for _, unit, mark in current_page.rows),
        footnote=t(
            "Each unit can compare its line with the code it was shown when it voted. A matching "
            "code proves that the ballot was counted unchanged, and reveals nothing about the "
            "choice."
        ),
    )
    return _render_detail_page(result, layout, current_page, t)


def _render_detail_page(result: Result, layout: Layout, page: Page[Any], t: Translator) -> Screen:
    exits = list_ways_back(button(t("◀️ The result"), "results.show", result.motion_id), t)
    return compose(layout, (*page.turning, exits), route=page.route)


SENTENCE = 260
