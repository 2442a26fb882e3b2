"""The head and the foot of an official paper: who issues it, where, when, and who signs.

Source: Nghị định 30/2020/NĐ-CP, Phụ lục I (format of administrative documents).
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlmodel import Session

from handlers.documents.paper.typesetting import Data, unescape_text
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from models.dossier.rules.paper_details import complete_number
from models.people.tables import ClusterKind, Office
from models.shared.text import fold_text, is_placeholder_name
from models.voting.queries.outcome.minutes import Issuing, load_issuer

BLANK = "……"
LONGEST_LINE = 22
"""Capital letters that fit the narrower column of a letterhead."""
LINKS = frozenset({"và", "các", "của", "thuộc"})
PLACES = frozenset(
    {"tỉnh", "thành phố", "phường", "xã", "đặc khu", "khu vực", "huyện", "quận"}
    | {"vùng", "miền", "phía", "sông"}
)
"""What a place is, before its name: “phường Tây Hoa Lư”."""
WORDS = re.compile(
    r"hội đồng|thi đua(?: [-–])?|khen thưởng|ủy ban|nhân dân|trung ương|thành phố|mặt trận|tổ quốc"
    r"|đoàn thể|cơ quan|đơn vị|tổ chức|chính trị|xã hội|doanh nghiệp|tham mưu|tổng hợp|việt nam",
    re.IGNORECASE,
)
"""Frequent words of letterheads, which stay whole in a phrase that is too long for a line."""
ROMAN = ((10, "X"), (9, "IX"), (5, "V"), (4, "IV"), (1, "I"))
ABBREVIATED = {"UBND": "Ủy ban nhân dân", "HĐND": "Hội đồng nhân dân"}


@dataclass(frozen=True, slots=True)
class Letterhead:
    """What a paper's head and foot say; whatever is empty is left to be written in by hand.

    `parent` is the body above the issuer, `number` the whole number and sign ("05/BB-CTĐ10"),
    `sign` the issuer's abbreviation alone ("CTĐ10"), used while there is no number. `head` and
    `secretary` are the names of who signs.
    """

    issuer: str
    parent: str = ""
    kind: ClusterKind | str = ClusterKind.CUM
    place: str = ""
    number: str = ""
    sign: str = ""
    dated: date | None = None
    head: str = ""
    secretary: str = ""
    head_post: str = ""
    has_number: bool = True
    """False for a paper that is not numbered, such as a score table or an agreement."""


def build_letterhead(issuing: Issuing, dated: date, code: str = "", number: str = "") -> Letterhead:
    """Build the letterhead of a cluster's paper of that day.

    `code`: the type of the paper in its sign, “BC-CTĐ10”; without one it needs no number.
    `number`: as the head gave it, bare or with a sign.
    """
    sign = "-".join(filter(None, (code, issuing.sign)))
    return Letterhead(
        issuing.issuer,
        parent=issuing.parent,
        kind=issuing.kind,
        place=issuing.place,
        number=complete_number(number, sign),
        sign=sign,
        dated=dated,
        head=issuing.head,
        secretary=issuing.secretary,
        head_post=format_job_title(issuing.head_title, issuing.head_unit),
        has_number=bool(code),
    )


def load_letterhead(
    session: Session, cluster_id: int, day: date, code: str = "", year: int | None = None
) -> Letterhead:
    """Load the letterhead of a cluster's paper; the offices of `year` sign, else the day's."""
    return build_letterhead(load_issuer(session, cluster_id, day, year), day, code)


def format_letterhead(head: Letterhead, t: Translator) -> Data:
    """Return a template's data for the two top columns: issuer and number, motto and date."""
    is_numbered = head.number or head.has_number
    return {
        "parent": prevent_breaks_in_phrases(head.parent).upper(),
        "issuer": prevent_breaks_in_phrases(head.issuer).upper(),
        "number": t("No. %(number)s", number=format_paper_number(head)) if is_numbered else "",
        "state": t("SOCIALIST REPUBLIC OF VIET NAM"),
        "motto": t("Independence - Freedom - Happiness"),
        "dated": t(
            "%(place)s, %(date)s", place=head.place or BLANK, date=_format_date(head.dated, t)
        ),
    }


def prevent_breaks_in_phrases(name: str) -> str:
    """Let an office's name break into lines between its phrases, never inside a word.

    Vietnamese words have several syllables: “KHEN” and “THƯỞNG” are one. A phrase begins with a
    capital after a small letter, with a link, or with what a place is: “Hội đồng | Thi đua - Khen
    thưởng | tỉnh Thanh Hóa”. One that is longer than a line may break outside the `WORDS`.
    """
    syllables = name.split()
    phrases: list[list[str]] = []
    for at, syllable in enumerate(syllables):
        if at == 0 or _begins_phrase(syllables, at):
            phrases.append([])
        phrases[-1].append(syllable)
    return " ".join(_bind_words(" ".join(phrase)) for phrase in phrases)


def _begins_phrase(syllables: Sequence[str], at: int) -> bool:
    """Say whether a phrase begins at this syllable."""
    before = syllables[at - 1]
    current = syllables[at]
    if before in LINKS or _is_place(syllables, at - 1) or _is_place(syllables, at - 2):
        return False
    named = current[0].isupper() and before[0].islower()
    return named or current in LINKS or _is_place(syllables, at)


def _is_place(syllables: Sequence[str], at: int) -> bool:
    """Say whether a kind of place precedes a name, unlike the “xã” of “Hợp tác xã tỉnh”."""
    if at < 0:
        return False
    one, two, three = [*syllables[at : at + 3], "", ""][:3]
    return (one in PLACES and two[:1].isupper()) or (
        f"{one} {two}" in PLACES and three[:1].isupper()
    )


def _bind_words(phrase: str) -> str:
    if len(phrase) <= LONGEST_LINE:
        return phrase.replace(" ", "\N{NO-BREAK SPACE}")
    return WORDS.sub(lambda word: _bind_words(word[0]), phrase)


def format_job_title(title: str, unit: str) -> str:
    """Join a title and its unit without repeating: “Chủ tịch Ủy ban nhân dân phường Hoa Lư”.

    Titles often name the unit already, whole, in part or abbreviated.
    """
    for short, full in ABBREVIATED.items():
        title = title.replace(short, full)
    held = title.split()
    named = unit.split()
    if fold_text(unit) in fold_text(title):
        return title
    for many in range(min(len(held), len(named)), 0, -1):
        if fold_text(" ".join(held[-many:])) == fold_text(" ".join(named[:many])):
            return " ".join([*held[:-many], *named])
    return ", ".join(filter(None, (title, unit)))


def format_paper_number(head: Letterhead) -> str:
    """Return the paper's number and sign, with dots for a number that is not known."""
    return head.number or (f"{BLANK}/{head.sign}" if head.sign else BLANK)


def _format_date(day: date | None, t: Translator) -> str:
    return t.long_date(day) if day else t("…… / …… / ……")


def format_signer_name(name: str) -> str:
    """Return the name below a signature; dots, which count as a gap, for a mere placeholder."""
    return BLANK * 3 if is_placeholder_name(name) else name


def make_secretary_signer(name: str, t: Translator) -> dict[str, str]:
    """Return the secretary's place among the signers; it stays empty if nobody is secretary."""
    return {"for": "", "as": unescape_text(t("SECRETARY")) if name else "", "name": name}


def list_signers(head: Letterhead, t: Translator) -> list[Data]:
    """List the signers: the secretary at left, the head for the cluster at right."""
    signer = office_name(Office.HEAD, head.kind, t)
    return [
        make_secretary_signer(head.secretary, t),
        {
            "for": t(
                "FOR %(issuer)s", issuer=prevent_breaks_in_phrases(head.issuer).upper()
            ).unescape(),
            "as": signer.striptags().upper(),
            "name": format_signer_name(head.head),
            "post": head.head_post,
        },
    ]


def list_recipients(head: Letterhead, t: Translator) -> list[str]:
    """List the recipients of a paper that goes to the council."""
    lines = [
        t("- %(council)s (for reporting);", council=head.parent) if head.parent else "",
        t("- The units of the cluster;"),
        t("- Kept: registry."),
    ]
    return [unescape_text(line) for line in lines if line]


def format_roman(number: int) -> str:
    """Format a positive number in Roman figures: 4 -> "IV"."""
    figures = ""
    for worth, letters in ROMAN:
        while number >= worth:
            figures += letters
            number -= worth
    return figures
