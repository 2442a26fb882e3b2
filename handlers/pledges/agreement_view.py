"""Screens and letters of the year's agreement: its text and the signatures."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.formatting import address_as_comrade, format_deadline, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar, Status
from handlers.toolkit.layout_parts import count_units, join_parts, list_warnings, make_rows
from handlers.toolkit.navigation import back_button, home_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Screen,
    button,
    compose,
    join_lines,
    shorten_names,
    split_into_rows,
)
from models.pledges.queries.agreement import AgreementState, UnitWord
from models.pledges.rules.agreement import AgreementItem
from models.shared.duties import make_duty_key

MAX_CONTENTS_PER_PAGE = 20
"""The most contents in one chat message."""
ROOM, ZALO_ROOM = 2800, 1200
"""Characters of contents that leave room for the rest of a message."""
UNITS_PER_PAGE = 12
HASH_LENGTH = 10
"""Characters of the text's hash that a button carries and a person reads."""


def format_agreement_clause(number: int, clause: AgreementItem) -> Markup:
    """Format a content with its number and, for a target, the planned amount."""
    target = ""
    if clause.planned:
        target = Markup(": <b>{}</b>").format(clause.planned)
    return Markup("{}. {}{}").format(number, clause.text, target)


def count_clauses_per_page(contents: Sequence[AgreementItem], room: int | None) -> int:
    """Return how many contents a page holds: all, unless a message has only this much `room`."""
    if room is None:
        return max(len(contents), 1)
    lengths = [len(format_agreement_clause(0, content)) for content in contents]
    sizes = range(MAX_CONTENTS_PER_PAGE, 1, -1)
    return next((n for n in sizes if all(sum(x) <= room for x in split_into_rows(lengths, n))), 1)


# -- the agreement ----------------------------------------------------------------------------


def render_no_agreement(
    cluster_id: int, cluster_name: str, year: int, last: int | None, t: Translator, *, runs: bool
) -> Screen:
    """Say that there is no text to sign yet. `last` is the id of the previous year's agreement."""
    body = (
        t("There is no text yet.")
        if runs
        else t("There is no text yet. Every unit is told when the head puts one up.")
    )
    earlier = t("Emulation agreement %(year)s", year=year - 1)
    rows = make_rows(
        runs
        and button(t("Write the agreement"), "agreement.new", cluster_id, year, style="primary"),
        last is not None and button(earlier, "agreement.show", last, role="link"),
        home_button(t),
    )
    layout = replace(lay_out_heading(year, cluster_name, t), body=body)
    return compose(layout, rows, route=pack("agreement.year", cluster_id, year))


def render_agreement(
    agreement: AgreementState,
    mine: Sequence[UnitWord],
    page: int,
    now: datetime,
    t: Translator,
    *,
    signs: bool,
    runs: bool,
    room: int | None = ROOM,
) -> Screen:
    """Show the text, how many units have signed, and the signatures of the reader's units.

    `signs` means that the reader may sign.
    """
    agreement_id = agreement.agreement_id
    per_page = count_clauses_per_page(agreement.contents, room)
    pager = select_page(agreement.contents, page, per_page, "agreement.show", agreement_id)
    waiting = [unit for unit in mine if not unit.signed and not agreement.replaced]
    sign_by = min((unit.sign_by for unit in waiting), default=agreement.sign_by)
    clauses = (format_agreement_clause(*pair) for pair in enumerate(pager.rows, pager.first))
    layout = replace(
        _lay_out_progress(agreement, t),
        due="" if agreement.complete else format_deadline(sign_by, now, t),
        body=join_lines(*clauses),
        entries=_list_own_answers(agreement, mine, t),
        footnote=t("The unit's leader signs it.") if waiting and not signs else "",
    )
    reads_on = signs and bool(waiting) and bool(pager.on)
    read_on = t(
        "▶️ Read on (%(page)s/%(pages)s), then sign", page=pager.number + 2, pages=pager.last + 1
    )
    rows = make_rows(
        *(
            button(
                t("✍️ Sign for %(unit)s", unit=unit.short_name) if len(mine) > 1 else t("✍️ Sign"),
                "agreement.signing",
                agreement_id,
                unit.unit_id,
                style="primary",
            )
            for unit in waiting
            if signs and not pager.on
        ),
        reads_on
        and button(read_on, "agreement.show", agreement_id, pager.number + 1, style="primary"),
        bool(agreement.replaced) and _make_new_text_button(agreement, t),
        pager.back if reads_on else (*pager.back, *pager.on),
        button(t("Who has signed"), "agreement.units", agreement_id, role="link"),
        (
            button(t("Download as PDF"), "agreement.paper", agreement_id, "pdf", role="link"),
            button(t("Download as Word"), "agreement.paper", agreement_id, "docx", role="link"),
        ),
        runs
        and not agreement.replaced
        and button(
            t("Write another text"),
            "agreement.new",
            agreement.cluster_id,
            agreement.year,
            role="link",
        ),
        home_button(t),
    )
    return compose(layout, rows, route=pager.route)


def _list_own_answers(
    agreement: AgreementState, mine: Sequence[UnitWord], t: Translator
) -> tuple[Entry, ...]:
    if agreement.replaced:
        return list_warnings([t("Another text has been put in the place of this one.")])
    return tuple(_make_answer_entry(unit, t) for unit in mine)


def _make_answer_entry(unit: UnitWord, t: Translator) -> Entry:
    if unit.signed is None:
        return Entry(unit.short_name, status=Status(t("Has not signed"), "waiting"))
    if not unit.signed:
        return Entry(unit.short_name, status=Status(t("Does not sign"), "bad"), note=unit.said)
    when = t.moment(unit.at) if unit.at else ""
    note = join_parts(
        t("on paper, noted at %(when)s", when=when)
        if unit.sha256
        else t("%(who)s, %(when)s", who=address_as_comrade(unit.by, t), when=when),
        bool(unit.said) and t("With a reservation: %(said)s", said=unit.said),
    )
    return Entry(unit.short_name, status=Status(t("Has signed"), "good"), note=note)


def format_clause_count(contents: Sequence[AgreementItem], t: Translator) -> Markup:
    """Say how many contents there are."""
    return t.n("%(count)s content", "%(count)s contents", len(contents))


def _make_new_text_button(agreement: AgreementState, t: Translator) -> Button:
    label = t("▶️ Read the new text")
    return button(label, "agreement.year", agreement.cluster_id, agreement.year, style="primary")


# -- signing ----------------------------------------------------------------------------------


def confirm_signing(agreement: AgreementState, unit: UnitWord, t: Translator) -> Screen:
    """Ask before signing, naming the unit and the text's code."""
    args = (agreement.agreement_id, unit.unit_id)
    code = agreement.text_hash[:HASH_LENGTH]
    layout = replace(
        lay_out_heading(agreement.year, format_clause_count(agreement.contents, t), t),
        body=t("Signing for: <b>%(unit)s</b>", unit=unit.name),
        question=t("Sign it?"),
        footnote=t(
            "The signature stands for exactly this text, code %(code)s. If the head changes it, "
            "every unit signs anew.",
            code=code,
        ),
    )
    rows = make_rows(
        button(t("✅ Sign"), "agreement.sign", *args, code, style="primary"),
        button(t("Sign with a reservation"), "agreement.say", *args, 1, role="link"),
        button(t("Not sign, and say why"), "agreement.say", *args, 0, role="link"),
        button(t("◀️ Back to the text"), "agreement.show", agreement.agreement_id, role="back"),
    )
    return compose(layout, rows, route=pack("agreement.signing", *args))


def ask_reservation_or_refusal(
    agreement: AgreementState, unit: UnitWord, t: Translator, *, signed: bool
) -> Screen:
    """Ask for a reservation if the unit signs, otherwise for its reason not to sign."""
    args = (agreement.agreement_id, unit.unit_id, int(signed))
    question = (
        t("Please type the reservation with which the unit signs.")
        if signed
        else t("Please type why the unit does not sign. The head and all units read it.")
    )
    layout = replace(
        lay_out_heading(agreement.year, unit.name, t),
        question=question,
        placeholder=t("The reservation") if signed else t("Reason"),
    )
    rows = make_rows(back_button(t, "agreement.signing", *args[:2]))
    return compose(
        layout, rows, route=pack("agreement.say", *args), asks=pack("agreement.said", *args)
    )


def confirm_reservation_or_refusal(
    agreement: AgreementState, unit: UnitWord, text: str, t: Translator, *, signed: bool
) -> Screen:
    """Show the typed reservation or reason for confirmation."""
    args = (agreement.agreement_id, unit.unit_id, int(signed))
    question = (
        t("Sign with this reservation?") if signed else t("Tell everybody this and not sign?")
    )
    label = t("✅ Sign") if signed else t("❌ Not sign")
    rows = make_rows(
        button(label, "agreement.speak", *args, agreement.text_hash[:HASH_LENGTH], style="primary"),
        button(t("Other words"), "agreement.say", *args, role="link"),
        back_button(t, "agreement.signing", *args[:2]),
    )
    layout = replace(
        lay_out_heading(agreement.year, unit.name, t), body=quote(text), question=question
    )
    if agreement.replaced:  # the typed text stays on screen, but cannot be sent
        layout = replace(layout, entries=_list_own_answers(agreement, (), t), question="")
        rows = ((_make_new_text_button(agreement, t),),)
    return compose(
        layout, rows, route=pack("agreement.spoken", *args), kept={"agreement-word": text}
    )


def render_signatures(
    agreement: AgreementState, joint: Sequence[UnitWord], page: int, t: Translator, *, runs: bool
) -> Screen:
    """List each unit's answer and signed page; the head can record a signature on paper.

    `joint` are the units for which one page would count.
    """
    agreement_id = agreement.agreement_id
    may_record = runs and not agreement.replaced
    pager = select_page(agreement.units, page, UNITS_PER_PAGE, "agreement.units", agreement_id)
    entries = []
    for unit in pager.rows:
        entry = _make_answer_entry(unit, t)
        args = (agreement_id, unit.unit_id)
        if unit.sha256:
            entry = replace(entry, to=pack("agreement.signed", *args), action=t("The signed page"))
        elif may_record and not unit.signed:
            entry = replace(entry, to=pack("agreement.unit", *args), action=t("Send its page"))
        entries.append(entry)
    footnote = (
        t("Signed on paper? Press the unit and send the page.")
        if may_record and not agreement.complete
        else ""
    )
    layout = replace(_lay_out_progress(agreement, t), entries=tuple(entries), footnote=footnote)
    rows = make_rows(
        *pager.turning,
        may_record
        and len(joint) > 1
        and button(t("All others signed one page"), "agreement.unit", agreement_id, 0, role="link"),
        button(t("◀️ Back to the text"), "agreement.show", agreement_id, role="back"),
    )
    return compose(layout, rows, route=pager.route)


def ask_signed_page(
    agreement: AgreementState, unit_id: int, joint: Sequence[UnitWord], t: Translator
) -> Screen:
    """Ask for the page that a unit has signed by hand; unit 0 stands for the `joint` signers."""
    args = (agreement.agreement_id, unit_id)
    units = [agreement.get_unit(unit_id)] if unit_id else joint
    instruction = (
        t("Please send a photo or scan of the page that the unit's leader has signed.")
        if unit_id
        else t("Please send a photo or scan of the page that all these units have signed.")
    )
    layout = replace(
        lay_out_heading(agreement.year, agreement.cluster_name, t),
        entries=tuple(Entry(name) for name in shorten_names([unit.name for unit in units])),
        file_buttons="photo",
        body=instruction,
    )
    rows = make_rows(back_button(t, "agreement.units", agreement.agreement_id))
    return compose(
        layout, rows, route=pack("agreement.unit", *args), takes=pack("agreement.page", *args)
    )


def render_signed_page(
    agreement: AgreementState, unit: UnitWord, t: Translator, *, runs: bool
) -> Screen:
    """Show the signature that goes with a signed page; the head can remove a mistaken one."""
    args = (agreement.agreement_id, unit.unit_id)
    layout = replace(
        lay_out_heading(agreement.year, agreement.cluster_name, t),
        entries=(_make_answer_entry(unit, t),),
    )
    rows = make_rows(
        runs
        and not agreement.replaced
        and button(t("Noted by mistake"), "agreement.forget", *args, role="link"),
        back_button(t, "agreement.units", agreement.agreement_id),
    )
    return compose(layout, rows, route=pack("agreement.signed", *args))


# -- letters ----------------------------------------------------------------------------------


def render_signing_letter(
    agreement: AgreementState, mine: Sequence[UnitWord], now: datetime, t: Translator
) -> Screen:
    """Render the letter that asks the reader's units to sign, or shows their answers."""
    waiting = [unit for unit in mine if unit.signed is None and not agreement.replaced]
    name = t("Signing of the emulation agreement")
    subject = f"agreement:{agreement.agreement_id}"
    tells = tuple(
        (
            make_duty_key(agreement.cluster_id, subject, agreement.agreement_id, unit.unit_id),
            str(name),
        )
        for unit in waiting
    )
    changed = t("The text has been changed. Please read it and sign anew.")
    layout = replace(
        lay_out_heading(agreement.year, format_clause_count(agreement.contents, t), t),
        due=format_deadline(agreement.sign_by, now, t),
        body=t(
            "%(cluster)s puts up its emulation agreement for signing.",
            cluster=agreement.cluster_name,
        ),
        entries=(
            *list_warnings([changed] if waiting and agreement.renewed else []),
            *_list_own_answers(agreement, mine, t),
        ),
    )
    label = t("✍️ Read and sign") if waiting else layout.title
    open_button = button(label, "agreement.show", agreement.agreement_id, style="primary")
    if agreement.replaced:
        open_button = _make_new_text_button(agreement, t)
    return compose(layout, ((open_button,),), letter=LetterParts(tells=tells))


def render_signed_letter(agreement: AgreementState, t: Translator) -> Screen:
    """Render the letter that says that all units have signed."""
    title = t("All units have signed the emulation agreement %(year)s.", year=agreement.year)
    pdf = button(t("Download as PDF"), "agreement.paper", agreement.agreement_id, "pdf")
    return compose(Layout(title, context=agreement.cluster_name, kind="success"), ((pdf,),))


def lay_out_heading(year: int, context: str, t: Translator) -> Layout:
    """Lay out the heading of the screens about the agreement of a year."""
    title = t("Emulation agreement %(year)s", year=year)
    return Layout(title, context=context, section=t("Emulation agreement"))


def _lay_out_progress(agreement: AgreementState, t: Translator) -> Layout:
    signed = agreement.signed
    units = len(agreement.units)
    return replace(
        lay_out_heading(agreement.year, agreement.cluster_name, t),
        figure=count_units(signed, units, t("units have signed")),
        progress=ProgressBar(signed, units),
    )
