"""Re-encodes uploaded pictures, and checks whether Telegram accepts one as a photo.

Pillow is large, so this module is imported only when the first picture arrives.
"""

import io

from PIL import Image, ImageOps

from models.shared.refusals import FileDamaged, ImageTooLarge

JPEG_MEGAPIXELS = 200
"""The largest phone cameras. A JPEG can be decoded at as little as an eighth of its width."""
MEGAPIXELS = 36
"""An A4 page at 600 dpi. The other formats are decoded whole, at four bytes a pixel."""
DECODED_SIDE = 3000
"""A JPEG is decoded at the smallest size whose longer side has this many pixels."""
SIDE_LIMIT = 4096
"""The limit in pixels of a stored picture's longer side; a photographed page stays legible."""
JPEG_QUALITY = 88
PNG_LIMIT = 8 * 2**20
"""The size in bytes above which a lossless picture is stored as JPEG instead."""

Image.MAX_IMAGE_PIXELS = JPEG_MEGAPIXELS * 1_000_000


def clean_picture(content: bytes, decoder: str) -> tuple[str, bytes]:
    """Re-encode a picture upright, scaled down and without metadata; return format and bytes."""
    limit = JPEG_MEGAPIXELS if decoder == "JPEG" else MEGAPIXELS
    try:
        with Image.open(io.BytesIO(content), formats=[decoder]) as image:
            if image.width * image.height > limit * 1_000_000:
                raise ImageTooLarge(limit)
            image.draft(
                None, (DECODED_SIDE, 1) if image.width > image.height else (1, DECODED_SIDE)
            )
            # Before it is turned: that takes a copy.
            image.thumbnail((SIDE_LIMIT, SIDE_LIMIT), Image.Resampling.LANCZOS)
            upright = ImageOps.exif_transpose(image)
            return _encode(_flatten_on_white(upright), lossless=decoder in ("PNG", "GIF"))
    except Image.DecompressionBombError, Image.DecompressionBombWarning:
        raise ImageTooLarge(limit) from None
    except OSError, SyntaxError, ValueError, EOFError:
        raise FileDamaged from None


def _flatten_on_white(image: Image.Image) -> Image.Image:
    """Flatten the first frame of a picture onto a white background."""
    if not image.has_transparency_data:
        return image.convert("L" if image.mode in ("1", "L") else "RGB")
    clear = image.convert("RGBA")
    paper = Image.new("RGB", clear.size, "white")
    paper.paste(clear, mask=clear.getchannel("A"))
    return paper


def _encode(image: Image.Image, *, lossless: bool) -> tuple[str, bytes]:
    image.info.clear()
    if lossless:
        png = io.BytesIO()
        image.save(png, "PNG")
        if png.tell() <= PNG_LIMIT:
            return "PNG", png.getvalue()
    jpeg = io.BytesIO()
    image.save(jpeg, "JPEG", quality=JPEG_QUALITY, optimize=True)
    return "JPEG", jpeg.getvalue()


PHOTO_BYTES = 10 * 2**20
PHOTO_SIDES = 10_000
PHOTO_RATIO = 20


def fits_photo(content: bytes) -> bool:
    """Tell whether a picture is within Telegram's limits on a photo's size and proportions."""
    try:
        with Image.open(io.BytesIO(content)) as image:
            short, long = sorted(image.size)
    except OSError, SyntaxError, ValueError, Image.DecompressionBombError:
        return False
    return (
        len(content) <= PHOTO_BYTES and short + long <= PHOTO_SIDES and long <= PHOTO_RATIO * short
    )
