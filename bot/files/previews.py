"""Draw a stored picture, or a page of a PDF, as a JPEG. It runs in a worker process."""

import io
from contextlib import closing
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from PIL.Image import Image

JPEG_QUALITY = 80


def render_page_preview(content: bytes, page: int, side: int) -> bytes | None:
    """Return the page, counted from 1, within a square of `side` pixels; None if there is none."""
    is_picture = content.startswith((b"\xff\xd8", b"\x89PNG"))
    image = (_shrink_picture if is_picture else _render_pdf_page)(content, page, side)
    if image is None:
        return None
    jpeg = io.BytesIO()
    image.convert("RGB").save(jpeg, "JPEG", quality=JPEG_QUALITY)
    return jpeg.getvalue()


def count_pages(content: bytes) -> int:
    """Return the number of pages of a PDF; 0 if it is damaged or needs a password."""
    import pypdfium2  # large, and needed by the worker alone

    try:
        with closing(pypdfium2.PdfDocument(content)) as document:
            return len(document)
    except pypdfium2.PdfiumError:
        return 0


def _shrink_picture(content: bytes, page: int, side: int) -> Image | None:
    from PIL import Image

    if page != 1:
        return None
    image = Image.open(io.BytesIO(content), formats=["JPEG", "PNG"])
    image.thumbnail((side, side))
    return image


def _render_pdf_page(content: bytes, page: int, side: int) -> Image | None:
    import pypdfium2

    try:
        with closing(pypdfium2.PdfDocument(content)) as document:
            document.init_forms()  # without it, a visible digital signature is left out
            sheet = document[page - 1]
            image: Image = sheet.render(scale=side / max(sheet.get_size())).to_pil().copy()
    except pypdfium2.PdfiumError:
        return None
    return image
