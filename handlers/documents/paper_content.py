"""An official paper as its contents alone; the same contents become a Word file or a PDF.

A paper is written from top to bottom by the methods of `word_file.Paper`, which it is replayed to;
the template of the PDF is given the same blocks.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime
from io import BytesIO
from typing import Any

from markupsafe import Markup

from handlers.documents.paper.typesetting import Data, convert_to_json_value, typeset_pdf
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import File, to_plain_text
from models.shared.issued_papers import Wording

SUFFIXES = ("docx", "pdf")
TEMPLATE = "official_paper.typ"
PICTURE_PIXELS = (980, 630)
PIXELS_PER_CM = 70
PARTY_HEIGHT = 4.3
"""Centimetres for a party's name and its seal, which is 3.6 across."""
LONGEST = 10_000
"""Characters of a paragraph."""


@dataclass(frozen=True, slots=True)
class Column:
    """A column of a table: its heading, its width in centimetres, whether it is centred."""

    title: str
    width: float
    centred: bool = False


@dataclass(slots=True)
class Official:
    """A paper that is being written, block by block. It strips translated texts of their markup."""

    name: str
    author: str
    blocks: list[tuple[str, dict[str, Any]]] = field(default_factory=list)
    optional_blanks: int = 0
    """How many of its dotted places the paper is ready without, since only a pen can fill them."""

    def add_letterhead(self, data: Data) -> None:
        """Add the letterhead: issuer and number at left; state, motto, place and date at right."""
        self._add("head", data=convert_to_json_value(data))

    def set_compact(self) -> None:
        """Set what follows tightly, so that a short paper fits one page; a PDF is set so anyway."""
        self._add("compact")

    def add_title(self, kind: str, subject: str) -> None:
        """Add the title: the kind of paper, and its subject."""
        self._add("title", kind=kind, subject=subject)

    def add_heading(self, text: str) -> None:
        """Add the heading of a part."""
        self._add("heading", text=text)

    def add_point(
        self, text: str, value: str = "", *, bold: bool = True, sticky: bool = False
    ) -> None:
        """Add a numbered point with its value; `sticky` keeps it with what follows."""
        self._add("point", text=text, value=value, bold=bold, sticky=sticky)

    def say(self, text: str, *, before_signing: bool = False, italic: bool = False) -> None:
        """Add a paragraph; the last one stays with the signatures and the block before it."""
        if before_signing and self.blocks and self.blocks[-1][0] in ("point", "say", "table"):
            self.blocks[-1][1]["sticky"] = True
        self._add("say", text=text, before_signing=before_signing, italic=italic)

    def add_basis(self, texts: Sequence[str], t: Translator) -> None:
        """Add the legal texts that the paper is based on (*căn cứ*)."""
        for number, text in enumerate(texts, start=1):
            end = ";" if number < len(texts) else "."
            self.say(to_paper_text(t("Pursuant to %(text)s", text=text)) + end, italic=True)

    def add_blank_lines(self, lines: int) -> None:
        """Add dotted lines to be filled in by hand."""
        self._add("blank", lines=lines)

    def add_table(
        self, columns: Sequence[Column], rows: Sequence[Sequence[str]], *, may_break: bool = False
    ) -> None:
        """Add a table with borders; a few rows stay on one page unless it `may_break`."""
        cells = [list(row) for row in rows]
        titled = [replace(column, title=to_paper_text(column.title)) for column in columns]
        self._add("table", columns=titled, rows=cells, may_break=may_break)

    def add_picture(self, sha256: str) -> None:
        """Add a picture of the file store."""
        self._add("picture", sha256=sha256)

    def add_signatures(self, signers: Sequence[Mapping[str, Any]]) -> None:
        """Add the signers, two side by side, all on one page."""
        self._add("signatures", signers=[dict(signer) for signer in signers])

    def add_joint_signatures(
        self, parties: Sequence[tuple[str, str]], signers: Sequence[Mapping[str, Any]]
    ) -> None:
        """Add blocks to sign and seal, two abreast, and up to two signers below, all on one page.

        A party is its name, and a note that stands in place of its signature.
        """
        self._add(
            "joint_signatures",
            parties=[{"name": name, "note": note} for name, note in parties],
            signers=[dict(signer) for signer in signers],
            height=PARTY_HEIGHT,
        )

    def add_recipients(self, title: str, lines: Sequence[str]) -> None:
        """Add the list of recipients (*nơi nhận*)."""
        self._add("recipients", title=title, lines=list(lines))

    def add_closing(self, title: str, lines: Sequence[str], signer: Mapping[str, Any]) -> None:
        """Add the recipients at left and the one signer at right."""
        self._add("closing", title=title, lines=list(lines), signer=dict(signer))

    def add_centred_line(self, text: str) -> None:
        """Add a centred line, such as *Kính gửi*."""
        self._add("centred", text=text)

    def begin_annex(self, title: str, subject: str) -> None:
        """Begin an annex (*phụ lục*) on a new page; its pages are counted on their own."""
        self._add("annex", title=title, subject=subject)

    def add_facts(self, facts: Sequence[tuple[str, str]]) -> None:
        """Add numbered points of a label and a value; one without a value is left out."""
        known = [(label, value) for label, value in facts if value]
        for number, (label, value) in enumerate(known, start=1):
            self.add_point(f"{number}. {to_paper_text(label)}:", f"{value.removesuffix('.')}.")

    def add_footer(self, text: str) -> None:
        """Add a line in small letters at the foot of every page."""
        self._add("foot", text=text)

    def _add(self, kind: str, /, **given: Any) -> None:
        self.blocks.append((kind, {name: _unescape(value) for name, value in given.items()}))


def _unescape(value: object) -> object:
    return to_paper_text(value) if isinstance(value, Markup) else value


def add_audit_annex(
    paper: Official, parts: Sequence[tuple[str, Sequence[str]]], t: Translator
) -> None:
    """Append what serves checking, not signing: (heading, notes). Empty parts are left out."""
    filled = [(heading, notes) for heading, notes in parts if notes]
    if filled:
        paper.begin_annex(t("Annex"), t("INFORMATION FOR CHECKING"))
    for number, (heading, notes) in enumerate(filled, start=1):
        paper.add_heading(f"{number}. {to_paper_text(heading)}")
        for note in notes:
            paper.say(f"- {note}" if len(notes) > 1 else note)


def to_paper_text(words: str) -> str:
    """Strip a text's markup for a paper, without cutting it to a label's length."""
    return to_plain_text(words, LONGEST)


def render_file(made: Official, suffix: str, t: Translator, now: datetime) -> bytes:
    """Render the paper as a Word file if the suffix is `docx`, else as a PDF."""
    return render_docx(made, t) if suffix == "docx" else render_pdf(made, t, now)


def render_docx(made: Official, t: Translator) -> bytes:
    """Render the paper as a Word file."""
    return _write_docx(_as_data(made, t))


def render_pdf(made: Official, t: Translator, now: datetime) -> bytes:
    """Render the paper as a PDF."""
    return typeset_pdf(TEMPLATE, _as_data(made, t), now)


def make_deferred_paper_file(name: str, made: Official, t: Translator, now: datetime) -> File:
    """Return the paper as a file that is rendered later: Word or PDF, as its name says."""
    return make_deferred_template_pdf(
        name, "" if name.endswith(".docx") else TEMPLATE, _as_data(made, t), now
    )


def make_deferred_template_pdf(name: str, template: str, data: Data, now: datetime) -> File:
    """Return a file that is rendered later from a PDF template, or without one as Word."""
    return File(
        name,
        wording={"template": template, "data": convert_to_json_value(data), "at": now.isoformat()},
    )


def add_footnote(wording: Wording, note: str) -> Wording:
    """Return the wording with one more line at the foot of every page."""
    return {**wording, "data": {**wording["data"], "footnote": note}}


def render_file_from_wording(wording: Wording, load: Callable[[str], bytes]) -> bytes:
    """Make the file that the wording describes; `load` reads a picture from the file store."""
    data = wording["data"]
    if "blocks" in data:
        data = {**data, "blocks": [_load_picture(block, load) for block in data["blocks"]]}
    if not wording["template"]:
        return _write_docx(data)
    return typeset_pdf(wording["template"], data, datetime.fromisoformat(wording["at"]))


def _load_picture(block: dict[str, Any], load: Callable[[str], bytes]) -> dict[str, Any]:
    """Give a picture's block its content, scaled down for print, and its width in centimetres."""
    if block["block"] != "picture":
        return block
    from PIL import Image  # large, and most papers have no picture

    scaled = BytesIO()
    with Image.open(BytesIO(load(block["sha256"]))) as image:
        image.thumbnail(PICTURE_PIXELS)
        image.convert("RGB").save(scaled, "JPEG")
        width = image.width / PIXELS_PER_CM
    return {"block": "picture", "content": scaled.getvalue(), "width": width}


def _as_data(made: Official, t: Translator) -> Data:
    blocks = [{"block": kind, **_convert_columns(given)} for kind, given in made.blocks]
    data = {"lang": t.locale, "name": made.name, "author": made.author, "blocks": blocks}
    # Left out when there are none, so that a stored paper's wording still equals its new draft.
    return {**data, "optional_blanks": made.optional_blanks} if made.optional_blanks else data


def _write_docx(data: Mapping[str, Any]) -> bytes:
    from handlers.documents.docx_writer import Paper  # see there

    written = Paper(data["name"], data["author"], data["lang"])
    for block in data["blocks"]:
        given = dict(block)
        getattr(written, given.pop("block"))(**given)
    if "footnote" in data:
        written.foot(data["footnote"])
    return written.to_bytes()


def _convert_columns(given: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a block's columns to the dictionaries that both renderers read."""
    return {
        key: [asdict(column) for column in value] if key == "columns" else value
        for key, value in given.items()
    }
