"""The contents of an agreement in a Word file, apart from its title, preamble and signatures."""

import re
from dataclasses import replace
from textwrap import wrap

from handlers.documents.docx_draft_text import WordText, read_word_text
from handlers.toolkit.i18n import LOCALES, Translator, translator
from models.pledges.rules.agreement import CONTENT_AT_MOST
from models.shared.text import fold_text

_LISTED = re.compile(r"\s*(?:(?:điều )?\d{1,3}[.)/:]|[-•*+–])|[^\t]*\t", re.IGNORECASE)
_BASIS = re.compile(r"\W*can cu\b")
_APPENDIX = re.compile(r"(?:phu luc|appendix|annex)\b")
_SIGNATURE_COLUMNS = {"chu ky", "ky ket", "ky ten", "ky xac nhan", "ky ten, dong dau", "signature"}
_SENTENCE_END = re.compile(r"(?<=\D[.;])\s+")


def parse_agreement_file(content: bytes) -> WordText:
    """Read a line for each content: from the first listed line to the last, else each paragraph.

    Everything else is in `left_out`. Raises as `read_text` does.
    """
    text = read_word_text(content)
    lines = text.lines
    body = [index for index in range(_find_end(lines)) if not _is_heading_or_basis(lines[index])]
    listed = [index for index in body if _LISTED.match(lines[index])] or body
    taken = {index for index in body if listed[0] <= index <= listed[-1]}
    return replace(
        text,
        lines=[part for index in sorted(taken) for part in _split_long(lines[index])],
        left_out=[line for index, line in enumerate(lines) if index not in taken] + text.left_out,
    )


def write_closing_sentence(t: Translator) -> str:
    """Write the sentence that stands between an agreement's contents and its signatures."""
    return t("The units will carry out what they have agreed to.")


def _find_end(lines: list[str]) -> int:
    """Return where the signatures or an appendix begin. A file may also be an appendix alone."""
    has_contents = False
    for index, line in enumerate(lines):
        if _ends_contents(line) or (has_contents and _APPENDIX.match(fold_text(line))):
            return index
        has_contents = has_contents or bool(_LISTED.match(line))
    return len(lines)


def _ends_contents(line: str) -> bool:
    """Say whether the signatures follow. Those of our own paper have no heading."""
    closings = (write_closing_sentence(translator(locale)) for locale in LOCALES)
    return line.strip() in closings or _begins_signatures(line)


def _begins_signatures(line: str) -> bool:
    return "\t" in line and any(fold_text(cell) in _SIGNATURE_COLUMNS for cell in line.split("\t"))


def _is_heading_or_basis(line: str) -> bool:
    return (line.isupper() and not _LISTED.match(line)) or bool(_BASIS.match(fold_text(line)))


def _split_long(line: str) -> list[str]:
    """Make a content of each sentence where the paragraph is too long to be one."""
    if len(line) <= CONTENT_AT_MOST or "\t" in line:
        return [line]
    return [
        part for sentence in _SENTENCE_END.split(line) for part in wrap(sentence, CONTENT_AT_MOST)
    ]
