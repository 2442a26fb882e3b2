"""Tell from a heading's words that it stands above other figures than her self-scores."""

import re

from models.criteria.rules.transcript.vocabulary import (
    BONUS,
    DEDUCTION,
    EXTRA_SCORE_COLUMN,
    NUMBER_COLUMN,
    SELF_SCORE_COLUMN,
)
from models.shared.text import fold_text

_ADJUSTMENTS = re.compile(
    rf"\btru\b|\b(?<!tong )(diem|muc) (cong|thuong|phat)\b|\bcong diem\b"
    rf"|\b({DEDUCTION.en}|{BONUS.en})\b"
)
"""Points that are taken off or added: “điểm trừ”, “điểm thưởng”."""
_APPRAISALS = re.compile(
    r"tham dinh|cham cheo|phuc tra|thong nhat|\b(cum|khoi|hoi dong|to|doan|cap tren)( \S+)? cham\b"
    r"|apprais|assessor|reviewer|verified|agreed"
)
"""Points that others give: “cụm chấm”, “điểm thẩm định”."""
_OTHER_FIGURES = re.compile(
    r"diem (chuan|toi da|quy dinh)|(thang|khung) diem|\bmax(imum)?\b|standard points"
    r"|nam (truoc|ngoai)"
    r"|^(ket qua|chi tieu|ke hoach|thuc hien|t[yi] le|so luong|trong so|results?|targets?)\b"
)
"""The standard points, and figures that are no points: “điểm chuẩn”, “kết quả”."""


def mentions_self_scores(text: str) -> bool:
    """Return whether a text has the words with which a column of self-scores is headed."""
    return bool(SELF_SCORE_COLUMN.search(fold_text(text)))


def names_adjustments(headings: str) -> bool:
    """Return whether headings name a column of deductions or bonuses."""
    return bool(_ADJUSTMENTS.search(fold_text(headings)))


def names_appraisals(headings: str) -> bool:
    """Return whether headings name a column of the points that others give."""
    return bool(_APPRAISALS.search(fold_text(headings)))


def names_other_column(heading: str) -> bool:
    """Return whether the words above a lone column say that it holds no self-scores."""
    text = fold_text(heading)
    last_line = fold_text(heading.rpartition("\n")[2])
    if SELF_SCORE_COLUMN.search(text):
        return bool(EXTRA_SCORE_COLUMN.match(text))
    others = (_ADJUSTMENTS, _APPRAISALS, _OTHER_FIGURES)
    is_other = any(other.search(words) for other in others for words in (text, last_line))
    return is_other or bool(NUMBER_COLUMN.fullmatch(last_line))
