"""The year's agreement on screen: its text, who has signed, and how the head puts one up."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import (
    Button,
    Screen,
    blocks,
    button,
    compose,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.words import bold, comrade, deadline, home_button, quote, small
from models.shared.duties import key_of
from models.year.queries.agreement import AgreementState, UnitWord
from models.year.refusals import CommentsBeforeSigning
from models.year.rules.agreement import Content, as_contents, stored

SHOWN = 20
"""The most contents in one chat message; the editor has a button for each."""
ROOM, ZALO_ROOM = 2800, 1200
"""Characters of contents that leave room for the rest of a message."""
LABEL = 20
UNITS_SHOWN = 12
SHORT = 10
"""Characters of the text's hash that a button carries and a person reads."""
Rows = tuple[tuple[Button, ...], ...]


def topic(agreement_id: int) -> str:
    """What the cards about an agreement are about."""
    return f"agreement:{agreement_id}"


def content_line(number: int, each: Content) -> Markup:
    """A content as it is read: numbered, a target with what is planned."""
    target = ""
    if each.planned:
        target = Markup(": <b>{}</b>").format(each.planned)
    return Markup("{}. {}{}").format(number, each.text, target)


def count_fitting(contents: Sequence[Content], room: int | None) -> int:
    """Return how many contents a page holds: all, unless a message has only this much `room`."""
    if room is None:
        return max(len(contents), 1)
    lengths = [len(content_line(0, content)) for content in contents]
    sizes = range(SHOWN, 1, -1)
    return next((n for n in sizes if all(sum(x) <= room for x in split_into_rows(lengths, n))), 1)


def _title(year: int, cluster_name: str, t: Translator) -> Markup:
    return lines(
        bold(t("✍️ Emulation agreement %(year)s", year=year)), Markup("{}").format(cluster_name)
    )


# -- the agreement ----------------------------------------------------------------------------


def none_yet(
    cluster_id: int, cluster_name: str, year: int, last: int | None, t: Translator, *, runs: bool
) -> Screen:
    """There is no text to sign. `last`: the agreement of the year before."""
    text = blocks(
        _title(year, cluster_name, t),
        t("There is no text yet.")
        if runs
        else t("There is no text yet. Every unit is told when the head puts one up."),
    )
    rows = [(home_button(t),)]
    if last is not None:
        words = t("✍️ Emulation agreement %(year)s", year=year - 1)
        rows.insert(0, (button(words, "agreement.show", last),))
    if runs:
        write = button(
            t("✏️ Write the agreement"), "agreement.new", cluster_id, year, style="primary"
        )
        rows.insert(0, (write,))
    return Screen(text, tuple(rows), route=pack("agreement.year", cluster_id, year))


def show(
    found: AgreementState,
    mine: Sequence[UnitWord],
    page: int,
    now: datetime,
    t: Translator,
    *,
    signs: bool,
    runs: bool,
    room: int | None = ROOM,
) -> Screen:
    """The text, how many have signed, and the reader's own signature. `signs`: they may."""
    per_page = count_fitting(found.contents, room)
    here = paged(found.contents, page, per_page, "agreement.show", found.agreement_id)
    waiting = [each for each in mine if not each.signed and not found.replaced]
    sign_by = min((each.sign_by for each in waiting), default=found.sign_by)
    text = blocks(
        _title(found.year, found.cluster_name, t),
        lines(*(content_line(n, each) for n, each in enumerate(here.rows, here.first))),
        found.replaced and bold(t("⚠️ Another text has been put in the place of this one.")),
        lines(
            t("Signed: %(signed)s/%(all)s units", signed=found.signed, all=len(found.units)),
            not found.complete and deadline(sign_by, now, t),
        ),
        not found.replaced and lines(*(_own_line(each, t) for each in mine)),
        waiting and not signs and t("The unit's leader signs it."),
    )
    rows: list[tuple[Button, ...]] = [
        (
            button(
                t("✍️ Sign for %(unit)s", unit=each.short_name) if mine[1:] else t("✍️ Sign"),
                "agreement.signing",
                found.agreement_id,
                each.unit_id,
                style="primary",
            ),
        )
        for each in waiting
        if signs and not here.on
    ]
    turning = here.turning
    if signs and waiting and here.on:
        words = t(
            "▶️ Read on (%(page)s/%(pages)s), then sign", page=here.number + 2, pages=here.last + 1
        )
        rows.append(
            (button(words, "agreement.show", found.agreement_id, here.number + 1, style="primary"),)
        )
        turning = split_into_rows(here.back, 1)
    if found.replaced:
        rows.append((_to_new_text(found, t),))
    rows.append((button(t("👥 Who has signed"), "agreement.units", found.agreement_id),))
    rows.append(
        (
            button(t("📄 PDF"), "agreement.paper", found.agreement_id, "pdf"),
            button(t("📝 Word"), "agreement.paper", found.agreement_id, "docx"),
        )
    )
    if runs and not found.replaced:
        change = button(t("✏️ Another text"), "agreement.new", found.cluster_id, found.year)
        rows.append((change,))
    return Screen(
        text,
        (*rows, *turning, (home_button(t),)),
        route=here.route,
        topic=topic(found.agreement_id),
    )


def _to_new_text(found: AgreementState, t: Translator) -> Button:
    words = t("▶️ Read the new text")
    return button(words, "agreement.year", found.cluster_id, found.year, style="primary")


def _own_line(each: UnitWord, t: Translator) -> Markup:
    if each.signed is None:
        return t("⬜ %(unit)s has not signed yet.", unit=each.short_name)
    return _word_line(each, t)


def _word_line(each: UnitWord, t: Translator) -> Markup:
    if each.signed is None:
        return Markup("⬜ {}").format(each.short_name)
    if not each.signed:
        return lines(t("❌ %(unit)s does not sign:", unit=each.short_name), quote(each.said))
    when = t.moment(each.at) if each.at else ""
    how = t("on paper") if each.sha256 else comrade(each.by, t)
    signed = t("✅ %(unit)s: %(how)s, %(when)s", unit=each.short_name, how=how, when=when)
    return lines(signed, each.said and t("With a reservation: %(said)s", said=each.said))


# -- signing ----------------------------------------------------------------------------------


def signing(found: AgreementState, unit: UnitWord, t: Translator) -> Screen:
    """Before it is signed: for whom, and which text."""
    args = (found.agreement_id, unit.unit_id)
    count = len(found.contents)
    text = blocks(
        small(
            t(
                "The signature stands for exactly this text, code %(code)s. If the head changes "
                "it, every unit signs anew.",
                code=found.text_hash[:SHORT],
            )
        ),
        lines(
            bold(t("✍️ Emulation agreement %(year)s", year=found.year)),
            t.n("%(count)s content", "%(count)s contents", count),
            t("Signing for: <b>%(unit)s</b>", unit=unit.name),
        ),
        bold(t("Sign it?")),
    )
    rows = (
        (button(t("✅ Sign"), "agreement.sign", *args, found.text_hash[:SHORT], style="primary"),),
        (button(t("✍️ Sign with a reservation"), "agreement.say", *args, 1),),
        (button(t("❌ Not sign, and say why"), "agreement.say", *args, 0),),
        (button(t("◀️ Back to the text"), "agreement.show", found.agreement_id),),
    )
    return Screen(text, rows, route=pack("agreement.signing", *args), topic=topic(args[0]))


def ask_word(found: AgreementState, unit: UnitWord, t: Translator, *, signed: bool) -> Screen:
    """A reservation, or the reason for not signing."""
    args = (found.agreement_id, unit.unit_id, int(signed))
    asked = (
        t("Please type the reservation with which the unit signs.")
        if signed
        else t("Please type why the unit does not sign. The head and all units read it.")
    )
    text = blocks(Markup("{}").format(unit.name), bold(asked))
    back = (button(t("◀️ Back"), "agreement.signing", *args[:2]),)
    return Screen(
        text, (back,), route=pack("agreement.say", *args), asks=pack("agreement.said", *args)
    )


def confirm_word(
    found: AgreementState, unit: UnitWord, said: str, t: Translator, *, signed: bool
) -> Screen:
    """What was typed, read back."""
    args = (found.agreement_id, unit.unit_id, int(signed))
    asked = t("Sign with this reservation?") if signed else t("Tell everybody this and not sign?")
    words = t("✅ Sign") if signed else t("❌ Not sign")
    rows: Rows = (
        (button(words, "agreement.speak", *args, found.text_hash[:SHORT], style="primary"),),
        (button(t("✏️ Other words"), "agreement.say", *args),),
        (button(t("◀️ Back"), "agreement.signing", *args[:2]),),
    )
    if found.replaced:  # meanwhile: what was typed can still be read
        asked = t("⚠️ Another text has been put in the place of this one.")
        rows = ((_to_new_text(found, t),),)
    text = blocks(Markup("{}").format(unit.name), quote(said), bold(asked))
    route = pack("agreement.spoken", *args)
    return Screen(text, rows, route=route, kept={"agreement-word": said})


def units(found: AgreementState, page: int, t: Translator, *, runs: bool) -> Screen:
    """Each unit's word, with the page that it signed; the head notes a signature on paper."""
    here = paged(found.units, page, UNITS_SHOWN, "agreement.units", found.agreement_id)
    pages = [each for each in here.rows if each.sha256]
    text = blocks(
        _title(found.year, found.cluster_name, t),
        t("Signed: %(signed)s/%(all)s units", signed=found.signed, all=len(found.units)),
        lines(*(_word_line(each, t) for each in here.rows)),
        pages and t("Press 📄 to see the signed page."),
        runs and not found.complete and t("Signed on paper? Press the unit and send the page."),
    )
    waiting = [each for each in here.rows if runs and not each.signed and not found.replaced]
    rows = split_into_rows(
        [
            button(f"📎 {each.short_name}", "agreement.unit", found.agreement_id, each.unit_id)
            for each in waiting
        ]
        + [
            button(f"📄 {each.short_name}", "agreement.signed", found.agreement_id, each.unit_id)
            for each in pages
        ],
        2,
    )
    if waiting and len(_silent(found)) > 1:
        words = t("📎 All others signed one page")
        rows = (*rows, (button(words, "agreement.unit", found.agreement_id, 0),))
    back = (button(t("◀️ Back to the text"), "agreement.show", found.agreement_id),)
    return Screen(
        text, (*rows, *here.turning, back), route=here.route, topic=topic(found.agreement_id)
    )


def _silent(found: AgreementState) -> list[UnitWord]:
    """Those that have neither signed nor said why not."""
    return [each for each in found.units if each.signed is None]


def on_paper(found: AgreementState, unit_id: int, t: Translator) -> Screen:
    """The page that a unit has signed by hand; 0: that all have signed who have said nothing."""
    args = (found.agreement_id, unit_id)
    asked = t("Please send a photo or scan of the page that the unit's leader has signed.")
    if not unit_id:
        asked = t("Please send a photo or scan of the page that all these units have signed.")
    units = [found.unit(unit_id)] if unit_id else _silent(found)
    names = lines(*(Markup("• {}").format(each.name) for each in units))
    text = blocks(_title(found.year, found.cluster_name, t), names, bold(asked))
    back = (button(t("◀️ Back"), "agreement.units", found.agreement_id),)
    return Screen(
        text, (back,), route=pack("agreement.unit", *args), takes=pack("agreement.page", *args)
    )


def signed_page(found: AgreementState, unit: UnitWord, t: Translator, *, runs: bool) -> Screen:
    """Beside the page that a unit has signed; the head may have noted it by mistake."""
    args = (found.agreement_id, unit.unit_id)
    text = blocks(_title(found.year, found.cluster_name, t), _word_line(unit, t))
    mistaken = button(t("↩️ Noted by mistake"), "agreement.forget", *args)
    back = button(t("◀️ Back"), "agreement.units", found.agreement_id)
    rows = ((mistaken,), (back,)) if runs and not found.replaced else ((back,),)
    return Screen(text, rows, route=pack("agreement.signed", *args), topic=topic(args[0]))


# -- a new text -------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class AgreementDraft:
    """What the head has written so far."""

    cluster_id: int
    year: int
    stamp: str
    contents: tuple[Content, ...] = ()
    sign_by: datetime | None = None

    def kept(self) -> dict[str, Any]:
        """As the card keeps it."""
        by = self.sign_by.isoformat() if self.sign_by else ""
        at = [self.cluster_id, self.year, self.stamp, by]
        return {"agreement": {"at": at, "contents": stored(self.contents)}}


def read_draft(kept: Any, cluster_id: int, year: int) -> AgreementDraft | None:
    """The draft on the card, if it is that one."""
    found = kept.get("agreement")
    if not found or found["at"][:2] != [cluster_id, year]:
        return None
    stamp, by = found["at"][2:]
    sign_by = datetime.fromisoformat(by) if by else None
    return AgreementDraft(cluster_id, year, stamp, as_contents(found["contents"]), sign_by)


def draft(
    each: AgreementDraft,
    name: str,
    page: int,
    now: datetime,
    t: Translator,
    room: int | None = ROOM,
) -> Screen:
    """The text so far, each content leading to its editor; more is typed, a line each."""
    place = (each.cluster_id, each.year)
    here = paged(each.contents, page, count_fitting(each.contents, room), "agreement.new", *place)
    numbered = list(enumerate(here.rows, here.first))
    edits = [
        button(
            to_plain_text(f"✏️ {number}. {content.text}", LABEL), "agreement.content", *place, number
        )
        for number, content in numbered
    ]
    layout = Layout(
        t("✍️ Emulation agreement %(year)s", year=each.year),
        context=name,
        body=deadline(each.sign_by, now, t) if each.sign_by else "",
        entries=tuple(
            Entry(content_line(*pair), to=edit.to)
            for pair, edit in zip(numbered, edits, strict=True)
        ),
        footnote=t(
            "A target is typed as “Trees planted: 500 trees”. A table may be copied from Word "
            "or Excel."
        ),
        question=lines(
            t("Please type the contents, each on a line of its own."),
            t("Or send the agreement as a Word file."),
        ),
    )
    rows: list[tuple[Button, ...]] = [*split_into_rows(edits, 2), *here.turning]
    if each.contents:
        rows += [
            (button(t("🗓 Sign by"), "agreement.date", *place),),
            (button(t("▶️ Continue"), "agreement.sending", *place, style="primary"),),
        ]
    rows.append((home_button(t),))
    return compose(
        layout,
        tuple(rows),
        route=here.route,
        asks=pack("agreement.typed", *place),
        takes=pack("agreement.word", *place),
        kept=each.kept(),
    )


def ask_content(each: AgreementDraft, number: int, t: Translator) -> Screen:
    """One of them, to be written anew or left out."""
    place = (each.cluster_id, each.year)
    text = blocks(
        content_line(number, each.contents[number - 1]),
        bold(t("Please type what is to stand there instead.")),
    )
    rows = (
        (button(t("🗑 Leave it out"), "agreement.drop", *place, number),),
        (button(t("◀️ Back"), "agreement.new", *place),),
    )
    args = (*place, number)
    return Screen(
        text,
        rows,
        route=pack("agreement.content", *args),
        asks=pack("agreement.changed", *args),
        kept=each.kept(),
    )


def ask_date(each: AgreementDraft, offers: Sequence[datetime], t: Translator) -> Screen:
    """Until when the units sign."""
    place = (each.cluster_id, each.year)
    text = bold(t("Until when are the units to sign? Press a day, or type it: 15/03."))
    days = [button(t.day(day), "agreement.day", *place, f"{day:%Y-%m-%d}") for day in offers]
    rows = (*split_into_rows(days, 2), (button(t("◀️ Back"), "agreement.new", *place),))
    route, asks = pack("agreement.date", *place), pack("agreement.dated", *place)
    return Screen(text, rows, route=route, asks=asks, kept=each.kept())


def sending(
    each: AgreementDraft, units: int, now: datetime, t: Translator, *, signed: int
) -> Screen:
    """Before the units get it; `signed`: signatures under the present text, which end."""
    place, count = (each.cluster_id, each.year), len(each.contents)
    text = blocks(
        lines(
            bold(t("✍️ Emulation agreement %(year)s", year=each.year)),
            t.n("%(count)s content", "%(count)s contents", count),
            each.sign_by and deadline(each.sign_by, now, t),
        ),
        signed
        and bold(
            t.n(
                "⚠️ %(count)s unit has signed the present text and will have to sign anew.",
                "⚠️ %(count)s units have signed the present text and will have to sign anew.",
                signed,
            )
        ),
        t.n("%(count)s unit is asked to sign.", "%(count)s units are asked to sign.", units),
    )
    rows = (
        (button(t("📤 Have it signed"), "agreement.put", *place, each.stamp, style="primary"),),
        (button(t("◀️ Back to the text"), "agreement.new", *place),),
    )
    return Screen(text, rows, route=pack("agreement.sending", *place), kept=each.kept())


def still_consulted(
    each: AgreementDraft, consultation_id: int, until: datetime, t: Translator
) -> Screen:
    """It cannot be signed while the units comment on its draft."""
    place = (each.cluster_id, each.year)
    text = blocks(
        bold(t("✍️ Emulation agreement %(year)s", year=each.year)),
        CommentsBeforeSigning(until).said(t),
    )
    words = t("💬 To the draft and its comments")
    rows = (
        (button(words, "consult.show", consultation_id, style="primary"),),
        (button(t("◀️ Back to the text"), "agreement.new", *place),),
    )
    return Screen(text, rows, route=pack("agreement.sending", *place), kept=each.kept())


# -- letters ----------------------------------------------------------------------------------


def letter(found: AgreementState, mine: Sequence[UnitWord], now: datetime, t: Translator) -> Screen:
    """It waits for the reader's units, or is signed by them."""
    waiting = [each for each in mine if each.signed is None and not found.replaced]
    name = t("Signing of the emulation agreement")
    thing = f"agreement:{found.agreement_id}"
    tells = tuple(
        (key_of(found.cluster_id, thing, found.agreement_id, each.unit_id), str(name))
        for each in waiting
    )
    count = len(found.contents)
    text = blocks(
        t("%(cluster)s puts up its emulation agreement for signing.", cluster=found.cluster_name),
        lines(
            bold(t("✍️ Emulation agreement %(year)s", year=found.year)),
            t.n("%(count)s content", "%(count)s contents", count),
            deadline(found.sign_by, now, t),
        ),
        found.replaced and t("⚠️ Another text has been put in the place of this one."),
        waiting
        and found.renewed
        and bold(t("⚠️ The text has been changed. Please read it and sign anew.")),
        not found.replaced and lines(*(_own_line(each, t) for each in mine)),
    )
    words = (
        t("✍️ Read and sign") if waiting else t("✍️ Emulation agreement %(year)s", year=found.year)
    )
    look = button(words, "agreement.show", found.agreement_id, style="primary")
    if found.replaced:
        look = _to_new_text(found, t)
    return Screen(text, ((look,),), tells=tells)


def signed_letter(found: AgreementState, t: Translator) -> Screen:
    """Everybody has signed."""
    text = blocks(
        Markup("{}").format(found.cluster_name),
        bold(t("✅ All units have signed the emulation agreement %(year)s.", year=found.year)),
    )
    return Screen(text, ((button(t("📄 PDF"), "agreement.paper", found.agreement_id, "pdf"),),))
