"""Generates small evidence files for the demo, and stores them as uploads."""

import io

from PIL import Image, ImageDraw

from bot.files.inspection import inspect_upload
from bot.files.store import Store
from handlers.toolkit.turn import Upload

_SIDES = (420, 594)
_INK = (70, 74, 84)
_SEAL = (190, 30, 45)
_PAPER = (252, 251, 247)


def generate_scan(store: Store, name: str) -> Upload:
    """Generate and store a scanned page, as PDF or PNG by its name, which also varies its look."""
    image = _draw_page(sum(name.encode()))
    out = io.BytesIO()
    image.save(out, "PDF" if name.endswith(".pdf") else "PNG")
    file = inspect_upload(name, out.getvalue())
    store.put(file.content)
    return file


def _draw_page(seed: int) -> Image.Image:
    """Draw grey lines and a red seal that look like an official page."""
    image = Image.new("RGB", _SIDES, _PAPER)
    draw = ImageDraw.Draw(image)
    draw.rectangle((150, 40, 270, 48), fill=_INK)
    for line in range(18):
        length = 180 + (seed * (line + 3) * 37) % 170
        draw.rectangle((40, 90 + 22 * line, 40 + length, 96 + 22 * line), fill=(176, 178, 184))
    draw.ellipse((260, 470, 350, 560), outline=_SEAL, width=5)
    draw.ellipse((288, 498, 322, 532), fill=_SEAL)
    return image
