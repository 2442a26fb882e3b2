"""The handover on screen: what is handed over, and who has confirmed it."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from markupsafe import Markup

from handlers.dossier.dossier_view import name_dossier
from handlers.elections.election_view import format_term
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import home_button, make_home_row
from handlers.toolkit.paging import page_menu
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    split_into_rows,
    to_plain_text,
)
from handlers.voting.wording.motion_words import as_links
from handlers.year.calendar_words import announce_next_head_term
from models.elections.queries.handover import HandoverState, Outlook
from models.elections.refusals import ElectionOpen
from models.elections.rules.handover import HandoverLine
from models.people.access import Seat
from models.people.tables import Office
from models.shared.topic_names import make_cluster_topic

TEXT_LENGTH = 80
"""Characters of a line and of a note: twenty of each fit on one screen."""


def name_item(code: str, title: str, t: Translator) -> Markup:
    """Return the name of a line of the handover list: its own title, or the usual one."""
    if title:
        return Markup("{}").format(title)
    return {
        "criteria": t("Criteria table of the year"),
        "agreement_text": t("Text of the emulation agreement"),
        "self_scores": t("Submitted score sheets"),
        "meetings": t("Minutes of the meetings recorded here"),
        "sent_dossier": t("Dossier of proposals, as it was sent"),
        "regulation": t("Regulation, criteria and plan of the year, with comments"),
        "agreement": t("Signed agreement, registered titles and targets"),
        "sheets": t("Score sheets with evidence"),
        "summary": t("Summary table of points"),
        "minutes": t("Minutes of the meetings, voting minutes"),
        "submission": t("Reports, submission and the standing body's reply"),
        "dossier": t("Reports and submission"),
        "contacts": t("Contact list of the units"),
        "questions": t("Open questions"),
        "pennant": t("Rotating pennant of the head"),
        "money": t("Money and receipts"),
    }[code]


def render_handover(
    handover: HandoverState,
    t: Translator,
    onward: Button | None = None,
    first_day: date | None = None,
    undo: Button | None = None,
) -> Screen:
    """Show the list and who has confirmed it.

    `onward` leads the new head into her year; `first_day` is that of her term, while it lies ahead.
    """
    footnote = join_lines(
        t("Add the pennant and any money to the minutes by hand."),
        _warn_of_unsent_dossier(handover, t),
    )
    layout = Layout(
        _name_handover(handover.year, t),
        context=handover.cluster_name,
        status=Status(t("Done"), "good") if handover.done else Status(t("Not finished"), "waiting"),
        body=join_paragraphs(
            first_day and announce_next_head_term(first_day, handover.year + 1, t),
            join_lines(_name_sides(handover, t), _describe_confirmations(handover, t)),
        ),
        entries=tuple(_describe_line(handover, line, t) for line in handover.lines),
        footnote=footnote if handover.gives or handover.takes else "",
    )
    main = _find_main_button(handover, t) or onward
    record, home = list_record_and_home_buttons(handover, t)
    links = as_links(*_list_other_buttons(handover, t), undo, record)
    return compose(
        layout,
        (*([(main,)] if main else []), *links, (replace(home, role="back"),)),
        route=pack("handover.show", handover.cluster_id, handover.year),
    )


def list_record_and_home_buttons(handover: HandoverState, t: Translator) -> tuple[Button, ...]:
    """Return the buttons to the record and to the home screen."""
    record = button(t("📖 Record"), "record.show", handover.cluster_id, handover.year)
    return (record, home_button(t))


def _name_handover(year: int, t: Translator) -> Markup:
    return t("Handover of the year %(year)s", year=year)


def _name_sides(state: HandoverState, t: Translator) -> Markup:
    office = office_name(Office.HEAD, state.kind, t)
    return join_lines(
        t("Hands over (%(office)s): <b>%(unit)s</b>", office=office, unit=state.outgoing),
        t("Takes over: <b>%(unit)s</b>", unit=state.incoming),
    )


def _warn_of_unsent_dossier(state: HandoverState, t: Translator) -> Markup:
    if state.is_dossier_sent or state.done:
        return Markup()
    return t(
        "⚠️ The dossier of %(year)s is not recorded as sent. After the handover, it is left to the "
        "new head.",
        year=state.year,
    )


def _describe_line(state: HandoverState, line: HandoverLine, t: Translator) -> Entry:
    name = to_plain_text(name_item(line.code, line.title, t), TEXT_LENGTH)
    status = None
    if not line.is_stated:
        status = Status(t("To be filled in by hand"))
    elif not line.given:
        status = Status(t("Not handed over"))
    elif state.outgoing_at:
        status = Status(t("Handed over"), "good")
    return Entry(name, status=status, note=to_plain_text(line.note, TEXT_LENGTH))


def _describe_confirmations(state: HandoverState, t: Translator) -> Markup:
    given_at, taken_at = state.outgoing_at, state.incoming_at
    handed_over = (
        t("Handed over: %(unit)s, %(when)s", unit=state.outgoing, when=t.moment(given_at))
        if given_at
        else t("%(unit)s has not confirmed yet.", unit=state.outgoing)
    )
    taken_over = (
        t("Taken over: %(unit)s, %(when)s", unit=state.incoming, when=t.moment(taken_at))
        if taken_at
        else given_at and t("%(unit)s has not confirmed yet.", unit=state.incoming)
    )
    return join_lines(
        handed_over,
        taken_over,
        state.stands_in
        and t(
            "Nobody of %(unit)s has joined. What it has signed on paper can be noted here.",
            unit=state.outgoing if state.takes else state.incoming,
        ),
        (state.given_on_paper or state.taken_on_paper)
        and t(
            "%(unit)s signed on paper; the other unit has noted it.",
            unit=state.outgoing if state.given_on_paper else state.incoming,
        ),
    )


def _find_main_button(state: HandoverState, t: Translator) -> Button | None:
    if not state.is_my_turn:
        return None
    args = (state.handover_id, state.version)
    if state.outgoing_at is None and state.stands_in and state.takes:
        main = button(t("✅ The other unit has signed on paper"), "handover.give", *args)
    elif state.outgoing_at is None:
        main = button(t("✅ Confirm: handed over"), "handover.give", *args)
    elif state.takes:
        main = button(t("✅ Confirm: taken over"), "handover.take", *args)
    else:
        main = _offer_invitation(state, t)
    return replace(main, style="primary")


def _offer_invitation(state: HandoverState, t: Translator) -> Button:
    return button(t("👥 Invite the next head"), "handover.invite", state.handover_id)


def _list_other_buttons(state: HandoverState, t: Translator) -> Iterator[Button]:
    if state.done:
        yield button(t("📄 Handover minutes"), "handover.minutes", state.cluster_id, state.year)
    if state.done or not state.gives:
        return
    if not (state.is_dossier_sent or state.takes):
        yield button(name_dossier(state.year, t), "dossier.show", state.cluster_id, state.year)
    if state.stands_in and not state.takes and state.outgoing_at is not None:
        if not state.invites:  # the first code may have been lost
            yield _offer_invitation(state, t)
        label = t("✅ The other unit has signed on paper")
        yield button(label, "handover.take", state.handover_id, state.version)


def _compose_letter(state: HandoverState, body: str, style: str, t: Translator) -> Screen:
    layout = Layout(
        _name_handover(state.year, t),
        context=state.cluster_name,
        body=join_paragraphs(_name_sides(state, t), body),
    )
    label = t("🤝 Handover list")
    return compose(
        layout,
        ((button(label, "handover.show", state.cluster_id, state.year, style=style),),),
        letter=LetterParts(duty=f"{state.cluster_id}/step:{state.year}:handover"),
    )


# -- before there is a list -------------------------------------------------------------------


def _render_before_list(
    cluster_id: int, year: int, body: str, t: Translator, *buttons: Button | None
) -> Screen:
    rows = split_into_rows([*filter(None, buttons), home_button(t)], 1)
    route = pack("handover.show", cluster_id, year)
    topic = make_cluster_topic(cluster_id)
    return compose(Layout(_name_handover(year, t), body=body), rows, route=route, topic=topic)


def render_no_handover(
    cluster_id: int, year: int, t: Translator, record: Button | None = None
) -> Screen:
    """Say that there is no handover yet; `record` leads to a term that is still to be recorded."""
    body = t(
        "The list is made once another unit's term as head is recorded. If the same unit goes "
        "on, nothing is handed over."
    )
    return _render_before_list(cluster_id, year, body, t, record)


def render_same_head_continues(
    cluster_id: int,
    year: int,
    outlook: Outlook,
    onward: Button | None,
    t: Translator,
    undo: Button | None = None,
) -> Screen:
    """Say that the same unit goes on."""
    body = t(
        "%(unit)s goes on in %(year)s, so nothing is handed over.",
        unit=outlook.incoming_name,
        year=year + 1,
    )
    return _render_before_list(cluster_id, year, body, t, onward, undo)


def render_successor_without_checklist(
    cluster_id: int, year: int, outlook: Outlook, t: Translator, *, is_mine: bool
) -> Screen:
    """Name the successor whom the roster has; either unit can begin the list."""
    body = t("Takes over: <b>%(unit)s</b>", unit=outlook.incoming_name)
    label = t("🤝 Begin the handover list")
    begin = button(label, "handover.begin", cluster_id, year, style="primary")
    return _render_before_list(cluster_id, year, body, t, begin if is_mine else None)


def render_open_election(cluster_id: int, year: int, t: Translator) -> Screen:
    """Say that the handover waits for an election."""
    return _render_before_list(cluster_id, year, ElectionOpen().describe(t), t)


def ask_successor(
    cluster_id: int,
    year: int,
    outlook: Outlook,
    t: Translator,
    *,
    after_vote: bool = False,
    page: int = 0,
) -> Screen:
    """Ask which unit heads the next year, as no election has been recorded."""
    current_page = page_menu([*outlook.units.items()], page, "handover.show", cluster_id, year)
    explanation = (
        t("The election chose nobody. Hold it again, or choose the unit that was assigned.")
        if after_vote
        else t("No election is recorded. Choose the unit that was agreed on or assigned.")
    )
    layout = Layout(
        _name_handover(year, t),
        body=explanation,
        context=t("Which unit is the head in %(year)s?", year=year + 1),
        entries=tuple(
            Entry(name, to=pack("handover.successor", cluster_id, year, unit_id))
            for unit_id, name in current_page.rows
        ),
    )
    rows = (*current_page.turning, make_home_row(t))
    return compose(layout, rows, route=current_page.route, topic=make_cluster_topic(cluster_id))


def confirm_successor(
    cluster_id: int,
    year: int,
    unit: tuple[int, str],
    days: tuple[date, date],
    t: Translator,
    deputy: str,
) -> Screen:
    """Show the term that is about to be recorded, and the deputy unit if one stays."""
    unit_id, name = unit
    layout = Layout(
        t("Head in %(year)s: %(unit)s", year=year + 1, unit=name),
        body=join_lines(
            t("Term: %(days)s", days=format_term(*days, t)),
            deputy and t("%(unit)s stays deputy until another unit is elected.", unit=deputy),
            t("All units are told, and the record says that the unit was not elected."),
        ),
    )
    args = (cluster_id, year, unit_id)
    record = button(t("🏛 Record the term of office"), "handover.name", *args, style="primary")
    back = button(t("◀️ Back"), "handover.show", cluster_id, year)
    return compose(
        layout, ((record,), (back,)), route=pack("handover.successor", *args), is_dialog=True
    )


def confirm_withdrawal(cluster_id: int, year: int, unit: str, t: Translator) -> Screen:
    """Say what taking back the naming does."""
    layout = Layout(
        t("Head in %(year)s: %(unit)s", year=year + 1, unit=unit),
        body=t("Its term and the handover list are removed, and all units are told."),
        question=t("Withdraw this and choose again?"),
    )
    withdraw = button(t("Withdraw and choose again"), "handover.unname", cluster_id, year)
    back = button(t("◀️ Back"), "handover.show", cluster_id, year)
    return compose(
        layout, ((withdraw,), (back,)), route=pack("handover.unnaming", cluster_id, year)
    )


# -- letters ----------------------------------------------------------------------------------


def render_next_head_notice(
    seat: Seat, year: int, unit: str, t: Translator, *, after_vote: bool = False
) -> Screen:
    """Tell a member of the next head, who was recorded without a vote."""
    layout = Layout(
        t("Head in %(year)s: %(unit)s", year=year + 1, unit=unit),
        context=seat.cluster_name,
        body=join_lines(
            after_vote and t("The election chose nobody."),
            t("The present head has recorded this, without a vote here."),
        ),
        footnote=t("If that was not agreed or assigned, ask the head to withdraw it."),
    )
    label = t("🤝 Handover list")
    return compose(layout, ((button(label, "handover.show", seat.cluster_id, year),),))


def render_head_withdrawn_notice(seat: Seat, year: int, unit: str, t: Translator) -> Screen:
    """Tell a member that the unit named as the next head no longer is."""
    title = t("Naming of the next head withdrawn: %(unit)s", unit=unit)
    record = button(t("📖 Record"), "record.show", seat.cluster_id, year)
    return compose(Layout(title, context=seat.cluster_name), ((record,),))


def render_given_letter(handover: HandoverState, t: Translator) -> Screen:
    """Ask the incoming head to confirm, now that the outgoing one has."""
    body = t(
        "%(outgoing)s has confirmed the handover. %(incoming)s is kindly asked to check the "
        "list and to confirm.",
        outgoing=handover.outgoing,
        incoming=handover.incoming,
    )
    return _compose_letter(handover, body, "primary", t)


def render_done_letter(handover: HandoverState, t: Translator) -> Screen:
    """Tell a member that both units have confirmed the handover."""
    return _compose_letter(handover, t("Both units have confirmed the handover."), "", t)
