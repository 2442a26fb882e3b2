"""The notice that tells the head what was taken from a Word file, and what was not."""

from handlers.documents.docx_draft_text import WordText
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import File, Screen

QUOTED_AT_MOST = 500
"""Characters of left-out text that the card quotes; more than that is sent as a file."""
LEFT_OUT_FILE = "phan-khong-dua-vao-du-thao.txt"


def prepend_import_summary(screen: Screen, text: WordText, articles: int, t: Translator) -> Screen:
    """Put on top of `screen` how many articles were read, and every word that was left out."""
    notice = t.n(
        "📝 %(count)s article has been read from the file.",
        "📝 %(count)s articles have been read from the file.",
        articles,
    )
    quoted = " · ".join(" ".join(line.split()) for line in text.left_out)
    if len(quoted) > QUOTED_AT_MOST:
        listing = "\ufeff" + "\r\n".join(text.left_out)  # as Notepad expects it
        screen = screen.with_files(File(LEFT_OUT_FILE, listing.encode))
        notice += "\n" + t(
            "What was left out (letterhead, signatures, notes, hidden or struck-out text) is "
            "listed in the file %(name)s.",
            name=LEFT_OUT_FILE,
        )
    elif quoted:
        notice += "\n" + t("Left out of the draft: “%(words)s”", words=quoted)
    if text.has_pictures:
        notice += "\n" + t("Pictures, charts and embedded objects were not read.")
    return screen.with_notice(notice)
