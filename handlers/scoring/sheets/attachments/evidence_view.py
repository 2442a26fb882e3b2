"""The screens of evidence: an item's list, a single file or link, and the list for reviewers."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Literal

from markupsafe import Markup

from handlers.scoring.buttons import set_button_role
from handlers.scoring.sheets.attachments.evidence_words import (
    MAX_NAME_LENGTH,
    describe_evidence,
    format_decision_reference,
    format_size,
    list_reuse_warnings,
    name_evidence,
    name_sender,
)
from handlers.scoring.sheets.next_step import find_step_after_evidence, pack_step
from handlers.scoring.wording.item_view import (
    explain_late_evidence,
    lay_out_item,
    name_file_target,
    name_required_evidence,
    warn_no_evidence,
)
from handlers.toolkit.formatting import cite_item, format_with_code
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Attachment, Details, Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    File,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.partial_answers import lacks_counts
from models.criteria.rules.table import CriteriaTable
from models.scoring.queries.sheets.evidence import Piece, Use, Uses
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.scoring.rules.evidence import asks_decision, is_public_link, list_asked_formats
from models.scoring.tables import EvidenceKind
from models.shared.topic_names import make_sheet_topic

FORMATS = {
    EvidenceKind.PDF: "pdf",
    EvidenceKind.DOCX: "docx",
    EvidenceKind.XLSX: "xlsx",
    EvidenceKind.IMAGE: "image",
    EvidenceKind.LINK: "url",
}
"""The criteria table's name for each kind of evidence."""
PREVIEWS: dict[EvidenceKind, Literal["picture", "pdf"]] = {
    EvidenceKind.IMAGE: "picture",
    EvidenceKind.PDF: "pdf",
}
DESTINATIONS_OFFERED = 6
"""How many items are offered when evidence is moved; any other one is typed."""
MAX_CAPTION_LENGTH = 500
"""Characters of a description below a file; Telegram allows 1,024 for the whole caption."""


def _make_entry(number: int, piece: Piece, uses: Uses, route: str, t: Translator) -> Entry:
    warnings = list_reuse_warnings(piece, uses.get(piece.evidence_id, ()), t)
    return Entry(
        f"{number}. {to_plain_text(name_evidence(piece), MAX_NAME_LENGTH)}",
        note=join_lines(
            format_decision_reference(piece, t, MAX_NAME_LENGTH),
            to_plain_text(piece.caption or "", 2 * MAX_NAME_LENGTH),
            piece.later and t("added later"),
            *warnings,
        ),
        to=route and pack(route, piece.evidence_id),
        short=f"{number}. {name_evidence(piece)}",
    )


def preview_files(pieces: Sequence[Piece]) -> tuple[Attachment, ...]:
    """Return the files among `pieces`, for the page's small previews."""
    return tuple(
        Attachment(piece.name, piece.sha256, PREVIEWS.get(piece.kind, "other"))
        for piece in pieces
        if piece.is_file
    )


def _name_senders(shown: Sequence[tuple[int, Piece]], t: Translator) -> Markup:
    senders = (
        f"{number}. "
        + name_sender(piece, t)
        + (f" ({format_size(piece.size, t)})" if piece.is_file else "")
        for number, piece in shown
    )
    return join_lines(*senders)


def make_file(piece: Piece, view: SheetDetails, t: Translator) -> File:
    """Return the evidence as a file to send: a picture as a photo, anything else as a document."""
    return File(
        piece.name,
        stored=piece.sha256,
        kind="photo" if piece.kind is EvidenceKind.IMAGE else "document",
        caption=join_lines(
            Markup("{}. {}").format(view.loaded.table.get_label(piece.code), piece.name),
            format_decision_reference(piece, t),
            to_plain_text(piece.caption or "", MAX_CAPTION_LENGTH),
        ),
    )


# -- evidence -------------------------------------------------------------------------------------


PER_PAGE = 8
SENT_AT_ONCE = 10
"""How many files one press sends: the most that an album holds."""


def render_list(
    view: SheetDetails,
    code: str,
    pieces: Sequence[Piece],
    uses: Uses,
    page: int,
    t: Translator,
    fresh: Sequence[Piece],
    other: int,
    *,
    folds: bool,
) -> Screen:
    """List an item's evidence, with the ways to add more and to go on.

    The `fresh` pieces were just sent. One press removes them, or moves them to item `other`.
    Who sent each piece, and when, is said only on a channel that `folds` details away.
    """
    state = view.items[code]
    status = view.status
    item_args = (status.sheet_id, state.number)
    current_page = select_page(pieces, page, PER_PAGE, "evidence.show", *item_args)
    shown = list(enumerate(current_page.rows, current_page.first))
    is_open = view.takes_evidence(code)
    other = 0 if other == state.number else other
    layout = replace(
        lay_out_item(
            view,
            state,
            t,
            not pieces and name_required_evidence(view, state, t),
            not pieces and name_required_formats(view, state, t),
            warn_no_evidence(state, t),
            explain_late_evidence(view, code, t),
        ),
        status=_count_pieces(pieces, t),
        entries=tuple(
            _make_entry(number, piece, uses, "evidence.piece", t) for number, piece in shown
        ),
        attachments=preview_files(current_page.rows),
        details=Details(t("Details"), _name_senders(shown, t)) if shown and folds else None,
        footnote=explain_adding_evidence(t) if is_open and not pieces else "",
        section=t("Evidence for %(code)s", code=cite_item(state.item.label, t)),
        file_hint=name_file_target(state, t) if is_open else "",
        file_buttons="photo" if is_open else "",
        placeholder=t("Or paste a link") if is_open else "",
    )
    layout = replace(layout, due=layout.context, context="")  # leaves room for the photos
    links = []
    if waiting := find_evidence_lacking_decision(view, state, pieces):
        label = t("Add the decision's number and date")
        links.append(button(label, "evidence.describe", waiting.evidence_id))
    route = current_page.route
    take_args: tuple[object, ...] = item_args
    if other:
        route = pack("evidence.show", *item_args, current_page.number, other)
        take_args = (*item_args, 0, 0, "", other)
    return compose(
        layout,
        (
            *current_page.turning,
            *offer_mending(view, fresh, other, t),
            *set_button_role("link", [links]),
            *_offer_continuing(view, state, t, has_evidence=bool(pieces)),
            make_back_row(t, "sheet.item", *item_args, label=t("◀️ Back to the item")),
        ),
        route=route,
        topic=make_sheet_topic(status.sheet_id),
        asks=pack("evidence.typed", *item_args) if is_open else "",
        takes=pack("evidence.take", *take_args) if is_open else "",
    )


def offer_mending(view: SheetDetails, fresh: Sequence[Piece], other: int, t: Translator) -> Rows:
    """Offer to move or remove all that was just sent."""
    if not fresh:
        return ()
    first_id, last_id = fresh[0].evidence_id, fresh[-1].evidence_id
    label = (
        t("Remove the %(count)s just sent", count=len(fresh))
        if len(fresh) > 1
        else t("Remove the one just sent")
    )
    remove = button(label, "evidence.remove", last_id, first_id)
    if not view.status.editable:
        return set_button_role("notice", [[remove]])
    return set_button_role("notice", [[offer_move(view, fresh, other, t), remove]])


def offer_move(view: SheetDetails, pieces: Sequence[Piece], number: int, t: Translator) -> Button:
    """Offer to move pieces that were sent together to an item; with `number` 0, to any other."""
    first_id = pieces[0].evidence_id
    last_id = pieces[-1].evidence_id
    item = view.loaded.find_item_by_number(number)
    label = _name_move(pieces, t, cite_item(item.label, t) if item else "")
    if len(pieces) > 1:  # she may be thinking of the last one alone
        label = t("%(move)s (all %(count)s)", move=label, count=len(pieces))
    if item:
        return button(label, "evidence.move", last_id, number, first_id)
    return button(label, "evidence.where", last_id, first_id)


def _name_move(pieces: Sequence[Piece], t: Translator, code: str = "") -> Markup:
    """Say what moves: without that, the Vietnamese label also means "go to"."""
    place = code or t("another item")
    if all(piece.kind is EvidenceKind.IMAGE for piece in pieces):
        return t("Move the photo to %(place)s", place=place)
    if any(piece.is_file for piece in pieces):
        return t("Move the file to %(place)s", place=place)
    return t("Move the link to %(place)s", place=place)


def _count_pieces(pieces: Sequence[Piece], t: Translator) -> Status:
    if not pieces:
        return Status(t("No evidence yet"))
    return Status(t("Evidence: %(count)s", count=len(pieces)), "good")


def find_evidence_lacking_decision(
    view: SheetDetails, state: ItemState, pieces: Sequence[Piece]
) -> Piece | None:
    """Return the evidence whose decision is to be asked for, if the item requires one.

    That is the newest piece if it has no issuer yet. Once any piece has one, a link or a photo is
    taken for a further page of the same decision.
    """
    if not pieces or pieces[-1].issuer or not asks_decision(view.loaded.table, state.item):
        return None
    if not view.may_change(pieces[-1]):
        return None
    any_named = any(piece.issuer for piece in pieces)
    is_page = pieces[-1].kind in (EvidenceKind.IMAGE, EvidenceKind.LINK)
    return None if any_named and is_page else pieces[-1]


def explain_adding_evidence(t: Translator) -> Markup:
    """Say how evidence is added."""
    return t("To add evidence, send a file or photo (up to 20 MB), or paste a link.")


def name_required_formats(view: SheetDetails, state: ItemState, t: Translator) -> Markup:
    """Name the formats that the criteria table requires for the evidence; otherwise empty."""
    formats = list(list_asked_formats(view.loaded.table, state.item))
    if "pdf" in formats and "image" not in formats:
        formats[formats.index("pdf")] = t("pdf or a photo")
    return (
        t("Required format: %(formats)s.", formats=_join_formats(formats, t))
        if formats
        else NO_WORDS
    )


def warn_other_format(table: CriteriaTable, piece: Piece, t: Translator) -> Markup:
    """Mention that another format is required. A photo of a paper is as good as its PDF."""
    formats = list_asked_formats(table, table.get_item(piece.code))
    is_scan = piece.kind is EvidenceKind.IMAGE and "pdf" in formats
    if not formats or is_scan or FORMATS[piece.kind] in formats:
        return NO_WORDS
    return t(
        "The criteria table asks for %(formats)s; add that too if you have it.",
        formats=_join_formats(formats, t),
    )


def _join_formats(formats: Sequence[str], t: Translator) -> str:
    labels = {"image": t("picture"), "url": t("link")}
    return ", ".join(labels.get(name, name) for name in formats)


def ask_decision_reference(number: int, t: Translator) -> Markup:
    """Ask for a decision's number, date and issuer, with an example."""
    return join_lines(
        t("Document %(number)s: what are its number, date and issuer?", number=number),
        format_decision_example(t),
    )


def format_decision_example(t: Translator) -> Markup:
    """Return an example of a decision in the form that the parser understands."""
    return t("For example: Số 123/QĐ-UBND ngày 12/03/2026 của UBND tỉnh")


def _offer_continuing(
    view: SheetDetails, state: ItemState, t: Translator, *, has_evidence: bool
) -> Rows:
    """Offer to go on: with what the item itself still lacks, or else with the next one."""
    code = state.item.code
    item_args = (view.status.sheet_id, state.number)
    if not view.status.editable:
        onward = button(t("Finished"), "sheet.show", view.status.sheet_id)
    elif not state.complete:
        onward = button(t("Done, score this item"), "sheet.item", *item_args)
    elif lacks_counts(state.item, state.answer):
        onward = button(t("Done, score this item"), "sheet.faults", *item_args)
    else:
        step = find_step_after_evidence(view, code)
        label = t("Done, on to the next item") if step else t("Finished")
        onward = Button(to_plain_text(label), pack_step(view, step))
    if not view.takes_evidence(code):
        return ()
    if has_evidence:
        return ((replace(onward, style="primary"),),)
    return ((Button(to_plain_text(t("Add it later")), onward.to, role="link", word=Word.SKIP),),)


# -- one piece --------------------------------------------------------------------------------


def render_evidence(
    view: SheetDetails, piece: Piece, number: int, uses: Sequence[Use], t: Translator
) -> Screen:
    """Show one of the unit's files or links, with buttons to see, describe, move or remove it."""
    state = view.items[piece.code]
    status = view.status
    unnamed = (
        view.may_change(piece)
        and not piece.number
        and t("The decision's number, date and issuer are missing.")
    )
    layout = lay_out_item(
        view, state, t, describe_evidence(number, piece, uses, t), piece.url, unnamed
    )
    layout = replace(layout, attachments=preview_files([piece]))
    takes = (
        pack("evidence.take", status.sheet_id, state.number)
        if view.takes_evidence(piece.code)
        else ""
    )
    return compose(
        layout,
        (
            *_offer_viewing(piece, t),
            *_offer_changes(view, piece, t),
            make_back_row(t, "evidence.show", status.sheet_id, state.number),
        ),
        route=pack("evidence.piece", piece.evidence_id),
        topic=make_sheet_topic(status.sheet_id),
        takes=takes,
    )


def _offer_viewing(piece: Piece, t: Translator) -> Rows:
    if piece.is_file:
        return ((button(t("📥 See the file"), "evidence.see", piece.evidence_id),),)
    return (offer_link(piece, t),) if is_public_link(piece.url) else ()


def offer_link(piece: Piece, t: Translator) -> tuple[Button, ...]:
    """Return a row with a button that opens the evidence's link."""
    label = t("🔗 Open %(link)s", link=to_plain_text(piece.url, MAX_NAME_LENGTH))
    return (Button(to_plain_text(label), url=piece.url),)


def _offer_changes(view: SheetDetails, piece: Piece, t: Translator) -> Rows:
    if not view.may_change(piece):
        return ()
    name = button(t("✏️ Number, date, issuer"), "evidence.describe", piece.evidence_id)
    drop = button(t("🗑 Delete"), "evidence.drop", piece.evidence_id)
    move = button(_name_move([piece], t), "evidence.where", piece.evidence_id)
    return set_button_role("menu", ([name], [move] if view.status.editable else [], [drop]))


def list_destinations(view: SheetDetails, piece: Piece) -> list[ItemState]:
    """List the items that are offered for a piece, which most likely belongs to a neighbour."""
    others = [state for code, state in view.items.items() if code != piece.code]
    start = max(view.items[piece.code].number - 1 - DESTINATIONS_OFFERED // 2, 0)
    return others[start : start + DESTINATIONS_OFFERED]


def ask_item_to_move_evidence_to(
    view: SheetDetails, piece: Piece, t: Translator, first_id: int, count: int
) -> Screen:
    """Ask to which item a piece is to move, or the `count` pieces from `first_id` up to it."""
    entries = tuple(
        Entry(
            to_plain_text(format_with_code(state.item, t), 2 * MAX_NAME_LENGTH),
            to=pack("evidence.move", piece.evidence_id, state.number, first_id),
        )
        for state in list_destinations(view, piece)
    )
    moving = t("the %(count)s files just sent", count=count) if count > 1 else name_evidence(piece)
    name = to_plain_text(moving, MAX_NAME_LENGTH)
    layout = Layout(
        _name_move([piece], t),
        context=f"{cite_item(view.loaded.table.get_label(piece.code), t)} · {name}",
        entries=entries,
        question=t("Choose the item, or type its name or code."),
        section=t("Self-assessment"),
    )
    signed = button(t("📎 It is the signed sheet"), "evidence.signed", piece.evidence_id, first_id)
    return compose(
        layout,
        ((signed,) if piece.is_file else (), make_back_row(t, "evidence.piece", piece.evidence_id)),
        route=pack("evidence.where", piece.evidence_id, first_id),
        topic=make_sheet_topic(view.status.sheet_id),
        asks=pack("evidence.moved", piece.evidence_id, "", first_id),
    )


def render_decision_question(
    view: SheetDetails, piece: Piece, number: int, t: Translator
) -> Screen:
    """Ask for the number, date and issuer of one file or link."""
    layout = replace(
        lay_out_item(view, view.items[piece.code], t, describe_evidence(number, piece, (), t)),
        question=ask_decision_reference(number, t),
        placeholder=t("Number, date, issuer"),
    )
    return compose(
        layout,
        (make_back_row(t, "evidence.show", view.status.sheet_id, view.items[piece.code].number),),
        route=pack("evidence.describe", piece.evidence_id),
        topic=make_sheet_topic(view.status.sheet_id),
        asks=pack("evidence.described", piece.evidence_id),
    )


def confirm_removal(view: SheetDetails, piece: Piece, number: int, t: Translator) -> Screen:
    """Ask before evidence is removed; the main button keeps it."""
    layout = replace(
        lay_out_item(view, view.items[piece.code], t, describe_evidence(number, piece, (), t)),
        question=t("Remove this document from the item? It will still be listed in the history."),
    )
    rows = (
        (button(t("◀️ Keep it"), "evidence.piece", piece.evidence_id, style="primary"),),
        (button(t("🗑 Delete"), "evidence.remove", piece.evidence_id, style="danger"),),
    )
    return compose(
        layout,
        rows,
        route=pack("evidence.drop", piece.evidence_id),
        topic=make_sheet_topic(view.status.sheet_id),
    )


# -- for reviewers ----------------------------------------------------------------------------


def render_reviewer_list(
    view: SheetDetails,
    code: str,
    pieces: Sequence[Piece],
    uses: Uses,
    page: int,
    back: Button,
    t: Translator,
) -> Screen:
    """List an item's evidence for a reviewer, with a button that sends each file."""
    state = view.items[code]
    status = view.status
    item_args = (status.sheet_id, state.number)
    current_page = select_page(pieces, page, SENT_AT_ONCE, "evidence.of", *item_args)
    shown = list(enumerate(current_page.rows, current_page.first))
    layout = replace(
        lay_out_item(
            view,
            state,
            t,
            status.unit_name,
            name_required_evidence(view, state, t),
            warn_no_evidence(state, t),
        ),
        status=_count_pieces(pieces, t),
        entries=tuple(
            _make_entry(number, piece, uses, "evidence.send" if piece.is_file else "", t)
            for number, piece in shown
        ),
        attachments=preview_files(current_page.rows),
        details=Details(t("Details"), _name_senders(shown, t)) if shown else None,
        section=t("Evidence"),
    )
    files = [piece for piece in current_page.rows if piece.is_file]
    rows = [
        offer_link(piece, t)
        for piece in current_page.rows
        if not piece.is_file and is_public_link(piece.url)
    ]
    send_all = (button(t("📥 Send all"), "evidence.all", *item_args, current_page.number),)
    return compose(
        layout,
        (
            *rows,
            *((send_all,) if len(files) > 1 else ()),
            *current_page.turning,
            (replace(back, role="back"),),
        ),
        route=current_page.route,
        topic=make_sheet_topic(status.sheet_id),
    )
