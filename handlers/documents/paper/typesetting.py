"""Papers and pictures, set by Typst from the templates beside this module.

A template never holds words or data of its own: everything comes as one JSON document through
`sys.inputs`, so that no name can be taken for markup. Fonts are the ones shipped here (their
licences lie beside them); what the machine has installed changes nothing.

Stored papers refer to their template by file name, so all templates stay in this folder and keep
their names.
"""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any
from unicodedata import normalize

from markupsafe import Markup

if TYPE_CHECKING:
    from typst import Fonts

HERE = Path(__file__).parent
FONTS = HERE / "fonts"
BREAK = "\u200b"
LONGEST_WORD = 22
"""Characters that fit the narrowest line of running text."""
REMEMBERED = 10
"""Compilations for which Typst keeps what they have used."""
PICTURE_PPI = 144
"""Two pixels a point: a page 540 pt wide is a picture of 1080 pixels."""

Data = Mapping[str, object]


def unescape_text(words: str) -> str:
    """Return a translated text as plain text: no markup, nothing escaped."""
    return str(words.striptags()) if isinstance(words, Markup) else words


def break_long_words(words: str, longest: int) -> str:
    """Let any word of more than `longest` characters break anywhere.

    Names of 200 characters without a space must not run over what stands beside them; breaks are
    put only where they are needed, for they stay in the text of a PDF.
    """
    return re.sub(rf"\S{{{longest + 1},}}", lambda word: BREAK.join(word[0]), words)


def typeset_pdf(template: str, data: Data, now: datetime) -> bytes:
    """Render a template with its data as a PDF that says it was made at `now`.

    The same data at the same moment are the same bytes.
    """
    content = _compile(
        template,
        data,
        format="pdf",
        timestamp=now.astimezone(UTC).replace(microsecond=0),  # Typst takes no parts of a second
    )
    _evict_typst_cache()
    return content


def typeset_png(template: str, data: Data) -> bytes:
    """Render a template with its data as a PNG."""
    return _compile(template, data, format="png", ppi=PICTURE_PPI)


def _compile(template: str, data: Data, **wanted: Any) -> bytes:
    import typst  # large: a bot that nobody asks for papers does without it

    content = typst.compile(
        HERE / template,
        root=HERE,
        font_paths=_load_fonts(),
        sys_inputs={"data": _as_json(data)},
        **wanted,
    )
    if not isinstance(content, bytes):
        raise TypeError("a template of a picture makes one page")
    return content


def _evict_typst_cache() -> None:
    """Free Typst's cache of the last papers, a gigabyte after ten long ones.

    It keeps what one of the last ten compilations has used; ten empty ones (a millisecond each)
    push all of it out.
    """
    import typst  # as above

    for _ in range(REMEMBERED):
        typst.compile(b"", font_paths=_load_fonts(), format="svg")


@cache
def _load_fonts() -> Fonts:
    import typst  # as above

    return typst.Fonts(
        include_system_fonts=False, include_embedded_fonts=False, font_paths=[str(FONTS)]
    )


def convert_to_json_value(value: object, convert: Callable[[str], str] = unescape_text) -> object:
    """Return the value as JSON holds it; by default, nothing in its texts is still escaped."""
    if isinstance(value, str):
        return convert(value)
    if isinstance(value, bytes):
        return list(value)
    if isinstance(value, int):  # before the abstract classes, which are slow to test for
        return value
    if isinstance(value, dict | Mapping):
        return {key: convert_to_json_value(element, convert) for key, element in value.items()}
    if isinstance(value, Sequence):
        return [convert_to_json_value(element, convert) for element in value]
    return value


def _as_json(data: Data) -> str:
    return json.dumps(convert_to_json_value(data, _prepare_text), ensure_ascii=False)


def _prepare_text(words: str) -> str:
    """Compose accents (NFC), unescape, and let overlong words break."""
    return break_long_words(normalize("NFC", unescape_text(words)), LONGEST_WORD)
