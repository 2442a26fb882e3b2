"""An election's screens: who was elected, for which term, and what recording it does."""

from dataclasses import replace
from datetime import date

from markupsafe import Markup

from handlers.toolkit.formatting import bold, office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
)
from handlers.voting.wording.motion_words import as_links
from models.elections.queries.election import Election, TermState, get_day_before
from models.people.tables import Office


def encode_day(day: date) -> str:
    """Encode a day for a button, such as 20270101."""
    return day.strftime("%Y%m%d")


def format_term(from_on: date, to_on: date, t: Translator) -> Markup:
    """Format the first and the last day of a term."""
    return t("from %(first)s to %(last)s", first=t.date(from_on), last=t.date(to_on))


def render_election(
    election: Election, tomorrow: date, t: Translator, revote: Button | None
) -> Screen:
    """Show who was elected and, to the head, the term that is to be recorded."""
    return compose(
        _add_term(_describe_winner(election, t), election, t),
        (*_list_term_buttons(election, tomorrow, t), *as_links(revote), *_list_exits(election, t)),
        route=_make_route(election),
    )


def _describe_winner(election: Election, t: Translator) -> Layout:
    office = office_name(election.office, election.kind, t)
    votes = t("Votes: %(votes)s of %(cast)s valid", votes=election.votes, cast=election.cast)
    return Layout(
        t("Elected as %(office)s: %(unit)s", office=office, unit=election.unit_name),
        context="" if election.votes is None else votes,
        section=t("Result of the election"),
    )


def _add_term(layout: Layout, election: Election, t: Translator) -> Layout:
    term = election.recorded or election
    days = t("Term: %(days)s", days=format_term(term.from_on, term.to_on, t))
    if election.recorded:
        footnote = t("The term is recorded. The office begins and ends by itself on these days.")
        return replace(layout, body=days, footnote=footnote)
    if not election.may_run:
        return replace(layout, body=t("The head of the cluster has not recorded the term yet."))
    body = join_lines(
        bold(days),
        election.secretary and t("Secretary unit: %(unit)s", unit=election.secretary),
        _describe_handover(election, t),
    )
    entries = list_warnings(
        (_warn_of_shortened_term(other, election, t) for other in election.shortened),
        t("🗓 Type other days"),
        pack("election.other", election.motion_id),
    )
    footnote = t("All units are told once the term is recorded.")
    rows = tuple(replace(entry, action=t("Correct")) if entry.to else entry for entry in entries)
    return replace(layout, body=body, entries=rows, footnote=footnote)


def _make_route(election: Election) -> str:
    if election.recorded:
        return pack("election.show", election.motion_id)
    return pack(
        "election.days",
        election.motion_id,
        encode_day(election.from_on),
        encode_day(election.to_on),
    )


def _warn_of_shortened_term(term: TermState, election: Election, t: Translator) -> Markup:
    return t(
        "⚠️ The term of %(unit)s (%(office)s) ends on %(day)s.",
        unit=term.unit_name,
        office=office_name(term.office, election.kind, t),
        day=t.date(get_day_before(election.from_on)),
    )


def _describe_handover(election: Election, t: Translator) -> Markup:
    present = election.present
    if election.office is not Office.HEAD or present is None or present.unit_id == election.unit_id:
        return Markup()
    return t("%(unit)s hands over to the elected unit.", unit=present.unit_name)


def _list_term_buttons(election: Election, tomorrow: date, t: Translator) -> Rows:
    if election.recorded or not election.may_run:
        return ()
    first, last = encode_day(election.from_on), encode_day(election.to_on)
    shorten = int(bool(election.shortened))
    label = t("✅ Record the term from %(day)s", day=t.date(election.from_on))
    at_once = button(
        t("⏩ Take office at once"), "election.days", election.motion_id, encode_day(tomorrow), last
    )
    other = button(t("🗓 Type other days"), "election.other", election.motion_id)
    links = as_links(at_once if election.from_on != tomorrow else None, other)
    return (
        (
            button(
                label, "election.record", election.motion_id, first, last, shorten, style="primary"
            ),
        ),
        *links,
    )


def _list_exits(election: Election, t: Translator) -> Rows:
    has_handover = election.recorded and election.office is Office.HEAD
    handover = button(t("🤝 Handover list"), "handover.show", election.cluster_id, election.year)
    back = button(t("◀️ Result of the vote"), "results.show", election.motion_id)
    return make_rows(handover if has_handover else None, list_ways_back(back, t))


def ask_term(election: Election, t: Translator) -> Screen:
    """Ask for the first and the last day of the term."""
    example = t(
        "For example: %(first)s - %(last)s",
        first=t.date(election.from_on),
        last=t.date(election.to_on),
    )
    question = t("Please type the first and the last day of the term.")
    layout = replace(
        _describe_winner(election, t), question=question, footnote=example, placeholder=example
    )
    exits = list_ways_back(button(t("◀️ Back"), "election.show", election.motion_id), t)
    return compose(
        layout,
        (exits,),
        route=pack("election.other", election.motion_id),
        asks=pack("election.typed", election.motion_id),
    )


def render_election_letter(election: Election, term: TermState, t: Translator) -> Screen:
    """Announce the elected unit and its recorded term."""
    body = t(
        "The units have elected %(unit)s as %(office)s, %(days)s.",
        unit=term.unit_name,
        office=office_name(election.office, election.kind, t),
        days=format_term(term.from_on, term.to_on, t),
    )
    layout = Layout(t("Result of the election"), context=election.cluster_name, body=body)
    return compose(
        layout,
        ((button(t("See the election"), "election.show", election.motion_id),),),
        letter=LetterParts(matter=layout.title),
    )
