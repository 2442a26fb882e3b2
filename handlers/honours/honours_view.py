"""One proposal, the letters about it, and a unit's history."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.honours.honour_words import describe_state, format_vote_count, name_proposed_honour
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.formatting import bold, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import home_button, list_ways_back
from handlers.toolkit.paging import select_page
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
from models.honours.queries.honours import ProposedHonour
from models.honours.tables import HonourState
from models.shared.text import lower_article


def _back(cluster_id: int, year: int, t: Translator) -> Button:
    return button(t("◀️ All honours"), "honours.show", cluster_id, year)


# -- one proposal ----------------------------------------------------------------------------------


PER_PAGE = 8
LIVE = frozenset({HonourState.PROPOSED, HonourState.FORWARDED})


def render_proposal(
    proposal: ProposedHonour,
    t: Translator,
    *,
    may_run: bool,
    revote: Button | None = None,
    may_undo: bool,
) -> Screen:
    """Show a proposal; the head also gets the buttons that record its outcome."""
    proposal_id = proposal.proposal_id
    links = [revote] if revote else []
    main: Rows = ()
    if may_run and proposal.state in LIVE:
        label = t("🏅 Record the decision")
        main = ((button(label, "honours.decision", proposal_id, style="primary"),),)
        if proposal.state is HonourState.FORWARDED:
            links.append(button(t("✖️ Not awarded"), "honours.refused", proposal_id))
        links.append(button(t("↩️ Withdraw the proposal"), "honours.back", proposal_id))
    if may_run and proposal.state is HonourState.AWARDED:
        links.append(button(t("✏️ Correct the decision"), "honours.decision", proposal_id))
    if may_undo:
        links.append(button(t("Undo the recorded award"), "honours.undoing", proposal_id))
    if may_run:
        links.append(
            button(
                t("Add another honour"),
                "honours.row",
                proposal.cluster_id,
                proposal.year,
                proposal.unit_id,
                0,
            )
        )
    links.append(button(t("📖 Honours of this unit"), "honours.unit", proposal.unit_id))
    return compose(
        replace(
            _describe_proposal(proposal, t),
            body=t("State: %(state)s", state=describe_state(proposal, t)),
        ),
        (*main, *as_links(*links), list_ways_back(_back(proposal.cluster_id, proposal.year, t), t)),
        route=pack("honours.proposal", proposal_id),
    )


def _describe_proposal(proposal: ProposedHonour, t: Translator) -> Layout:
    vote = format_vote_count(proposal.vote, t)
    context = join_lines(
        proposal.unit_name,
        proposal.rank and t("Rank %(rank)s, year %(year)s", rank=proposal.rank, year=proposal.year),
        vote and t("Vote: %(vote)s", vote=vote),
    )
    return Layout(name_proposed_honour(proposal, t), context=context, section=t("Honours"))


def _list_ways_to_proposal(proposal: ProposedHonour, t: Translator) -> tuple[Button, ...]:
    return list_ways_back(button(t("◀️ Back"), "honours.proposal", proposal.proposal_id), t)


# -- what the head types ----------------------------------------------------------------------


def _compose_question(
    proposal: ProposedHonour,
    question: Markup,
    route: str,
    asks: str,
    t: Translator,
    example: str = "",
) -> Screen:
    layout = replace(
        _describe_proposal(proposal, t),
        question=question,
        footnote=example,
        placeholder=example or t("Type the reason"),
    )
    return compose(
        layout,
        (_list_ways_to_proposal(proposal, t),),
        route=pack(route, proposal.proposal_id),
        asks=pack(asks, proposal.proposal_id),
    )


def ask_award_decision_reference(proposal: ProposedHonour, t: Translator) -> Screen:
    """Ask for the number, the day and the issuer of the awarding decision."""
    question = t("Please type the decision: number, day, issuer.")
    example = t("For example: 231/QĐ-TTg, 14/03/2027, Thủ tướng Chính phủ")
    return _compose_question(proposal, question, "honours.decision", "honours.decided", t, example)


def confirm_decision(
    proposal: ProposedHonour, number: str, day: str, issuer: str, t: Translator
) -> Screen:
    """Read the typed decision back before it is recorded."""
    layout = replace(
        _describe_proposal(proposal, t),
        body=t(
            "Decision %(number)s of %(day)s, %(issuer)s",
            number=bold(number),
            day=day,
            issuer=issuer,
        ),
        footnote=t("To change it, type it again. The unit is told."),
    )
    yes = button(
        t("✅ Record the decision"), "honours.award", proposal.proposal_id, style="primary"
    )
    return compose(
        layout,
        ((yes,), _list_ways_to_proposal(proposal, t)),
        route=pack("honours.deciding", proposal.proposal_id),
        asks=pack("honours.decided", proposal.proposal_id),
        kept={"decision": f"{number}; {day}; {issuer}"},
    )


def preview_award_undoing(proposal: ProposedHonour, t: Translator) -> Screen:
    """Show what follows from taking back a recorded award."""
    proposal_id = proposal.proposal_id
    label = t("Undo the recorded award")
    outcome = t(
        "Decision %(number)s is taken off, and the unit is told", number=proposal.decision_no
    )
    correction = Correction(
        section=label,
        change=name_proposed_honour(proposal, t),
        consequences=[outcome],
        stays=t("The proposal stands, and the record keeps both entries."),
        context=proposal.unit_name,
    )
    return preview_correction(
        correction,
        button(label, "honours.undo", proposal_id),
        pack("honours.proposal", proposal_id),
        t,
        route=pack("honours.undoing", proposal_id),
    )


def ask_rejection_reason(proposal: ProposedHonour, t: Translator) -> Screen:
    """Ask why the honour was not awarded."""
    question = t("Please type why the unit is not given the honour. The unit is told.")
    return _compose_question(proposal, question, "honours.refused", "honours.not_awarded", t)


def ask_withdrawal_reason(proposal: ProposedHonour, t: Translator) -> Screen:
    """Ask why the proposal is withdrawn."""
    question = t("Please type why the proposal is withdrawn. The unit is told.")
    return _compose_question(proposal, question, "honours.back", "honours.withdrawn", t)


def preview_withdrawal(
    proposal: ProposedHonour, reason: str, t: Translator, *, needs_consent: bool
) -> Screen:
    """Show what follows from withdrawing a proposal."""
    proposal_id = proposal.proposal_id
    is_sent = proposal.state is HonourState.FORWARDED
    correction = Correction(
        section=t("Withdraw the proposal"),
        change=name_proposed_honour(proposal, t),
        reason=reason,
        consequences=[
            t("The units voted for it, so another unit must confirm") if needs_consent else None,
            t("%(unit)s is told the reason", unit=proposal.unit_name),
            t("The minutes give the reason below the vote") if proposal.vote else None,
            t("The dossier that was sent will need a correction") if is_sent else None,
        ],
        stays=t("To change the reason, type it again."),
        context=proposal.unit_name,
    )
    label = t("Withdraw and ask for confirmation") if needs_consent else t("Withdraw the proposal")
    return preview_correction(
        correction,
        button(label, "honours.withdraw", proposal_id),
        pack("honours.proposal", proposal_id),
        t,
        route=pack("honours.back", proposal_id),
        asks=pack("honours.withdrawn", proposal_id),
        kept={"withdraw": proposal_id, "why": reason},
    )


# -- letters and history ----------------------------------------------------------------------


def render_honour_letter(
    proposal: ProposedHonour,
    cluster_name: str,
    t: Translator,
    *,
    has_left: bool,
    corrects: str,
) -> Screen:
    """Tell a unit that its proposal was made, sent on, decided or withdrawn.

    `corrects` is the number of an awarding decision that was recorded wrongly.
    """
    correction = corrects and t(
        "Correction: Decision %(number)s was recorded wrongly.", number=corrects
    )
    layout = Layout(
        t("Honours of %(year)s", year=proposal.year),
        context=proposal.unit_name,
        body=join_lines(correction, _describe_news(proposal, cluster_name, t)),
    )
    see_proposals = button(
        t("See the proposals"), "honours.show", proposal.cluster_id, proposal.year
    )
    way = home_button(t) if has_left else see_proposals  # the others' proposals are for members
    return compose(
        layout,
        ((way,),),
        letter=LetterParts(matter=t("The proposal to honour your unit has a new state")),
    )


def render_added_honours_letter(proposals: Sequence[ProposedHonour], t: Translator) -> Screen:
    """Tell all units which honours were proposed without a passed vote."""
    first = proposals[0]
    title = t("Honours of %(year)s were added without a vote", year=first.year)
    lines = (
        Markup("{}: {}").format(proposal.unit_name, name_proposed_honour(proposal, t))
        for proposal in proposals
    )
    see_proposals = button(t("See the proposals"), "honours.show", first.cluster_id, first.year)
    return compose(
        Layout(title, body=join_lines(*lines)),
        ((see_proposals,),),
        letter=LetterParts(matter=title),
    )


def _describe_news(proposal: ProposedHonour, cluster_name: str, t: Translator) -> Markup:
    name = lower_article(name_proposed_honour(proposal, t))
    day = t.date(proposal.decided_on) if proposal.decided_on else ""
    if proposal.state is HonourState.AWARDED:
        return t(
            "The unit has been awarded %(honour)s by Decision %(number)s of %(day)s, %(issuer)s.",
            honour=name,
            number=proposal.decision_no,
            day=day,
            issuer=proposal.decided_by,
        )
    if proposal.state is HonourState.PROPOSED:
        return t(
            "%(cluster)s proposes the unit for: <b>%(honour)s</b>.",
            cluster=cluster_name,
            honour=name,
        )
    if proposal.state is HonourState.FORWARDED:
        return t(
            "The dossier that proposes the unit for %(honour)s was sent on %(day)s.",
            honour=name,
            day=day,
        )
    outcome = {
        HonourState.NOT_AWARDED: t("The proposal for %(honour)s was not accepted.", honour=name),
        HonourState.WITHDRAWN: t("The proposal for %(honour)s has been withdrawn.", honour=name),
    }[proposal.state]
    return join_lines(outcome, quote(proposal.why or t("the vote did not pass")))


def render_history(
    name: str, unit_id: int, rows: tuple[ProposedHonour, ...], page: int, t: Translator
) -> Screen:
    """List a unit's proposals and honours over the years."""
    current_page = select_page(rows, page, PER_PAGE, "honours.unit", unit_id)
    layout = Layout(
        t("Honours of this unit"),
        context=name,
        body="" if rows else t("No proposal has been recorded for this unit."),
        entries=tuple(
            Entry(
                name_proposed_honour(proposal, t),
                t.year(proposal.year),
                note=describe_state(proposal, t),
            )
            for proposal in current_page.rows
        ),
    )
    exits = (
        list_ways_back(_back(rows[0].cluster_id, rows[0].year, t), t) if rows else (home_button(t),)
    )
    return compose(layout, (*current_page.turning, exits), route=current_page.route)
