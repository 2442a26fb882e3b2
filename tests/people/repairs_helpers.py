"""Follow a repair by the labels on screen, counting the taps."""

from io import BytesIO
from zipfile import ZipFile

from pypdf import PdfReader

from tests.year.basis_helpers import words_of


class Typed(str):
    """A step that is typed, and so is no tap."""

    __slots__ = ()


async def count_taps(phone, *steps):
    """Tap each label on the present screen, or type a `Typed` text; return the number of taps."""
    for step in steps:
        if isinstance(step, Typed):
            await phone.send(str(step))
        else:
            await phone.tap(step, message_id=phone.card_id)
    return sum(not isinstance(step, Typed) for step in steps)


async def confirm_as(phone):
    """Answer the newest request for consent from its message."""
    await phone.stage.later(seconds=2)
    await phone.tap("Tôi xác nhận")
    await phone.stage.later(seconds=2)


def read_papers(archive):
    """Map the papers of a dossier's ZIP, by the stem of their names, to their words."""
    with ZipFile(BytesIO(archive)) as files:
        return {name.split("_")[1]: _read(name, files.read(name)) for name in files.namelist()}


def _read(name, content):
    if name.endswith(".docx"):
        return " ".join(words_of(content).split())
    pages = PdfReader(BytesIO(content)).pages
    return " ".join(word for page in pages for word in page.extract_text().split())
