"""Tell from a heading's words that it stands above other figures than her self-scores."""

import re
from collections.abc import Sequence
from itertools import dropwhile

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
    r"|\b(bi|diem) mat\b|\bmat diem\b|\bbi (giam|phat)\b|\blost\b"
    r"|\bdiem (con |bi )?((chua|khong) (dat|duoc)|thieu|hut|giam)\b|\b(missed|missing) points\b"
    rf"|\b({DEDUCTION.en}|{BONUS.en})\b"
)
"""Points that are taken off, missed or added: “điểm trừ”, “điểm chưa đạt”, “điểm thưởng”."""
_APPRAISER = r"(cum|khoi|hoi dong|to|doan|cap tren|thuong truc|ban tdkt|^so(?= cham))"
_APPRAISALS = re.compile(
    r"tham dinh|cham cheo|phuc tra|thong nhat|\bdiem (td|chinh thuc|(duoc )?(phe )?duyet)\b"
    rf"|\b{_APPRAISER}( (?!tu )\S+)? cham\b|\b{_APPRAISER}( truong| tdkt)? danh gia\b"
    rf"|\bdiem (cham |danh gia )?cua {_APPRAISER}\b"
    r"|apprais|assessor|reviewer|verified|agreed"
)
"""Points that others give: “cụm chấm”, “điểm thẩm định”."""
_ADDRESS = re.compile(r"\b(gui|nho|xin|de nghi|please)\b")
"""Words of a message to somebody, which no heading has."""
_OTHER_FIGURES = re.compile(
    r"diem (chuan|toi da|quy dinh)|(thang|khung) diem|\bmax(imum)?\b|standard points"
    r"|^(chi tieu|ke hoach|trong so|targets?)\b"
)
"""What the criteria state: “điểm chuẩn”, “chỉ tiêu”."""
_OWN_HEADING = re.compile(
    r"(diem (do |cua )?(don vi |co quan |co so |dia phuong |(?!cum |khoi |cham |dat )\S+ )?)?"
    r"\btu (cham|danh gia|cho|nhan)\b( diem(?=$| (ghi chu|ly do|giai trinh|minh chung|tai lieu)))?",
    re.MULTILINE,
)
"""The whole heading of her column: “điểm do xã tự chấm”."""
_ABOUT_SCORING = re.compile(
    r"\b(cach( thuc)?|phuong phap|huong dan|quy dinh|can cu|ho so|tai lieu) (cham|tinh|cho)"
    r"( diem)?\b|\bdiem (bi )?(tru|cong(?! nhan)|thuong(?! truc)|phat)\b"
    r"|\b(tru|cong|mat|thoi) diem\b|\(diem\)"
)
"""Headings that speak of points, above a column without whole scores: “cách chấm điểm”."""
_POINTS = re.compile(r"\b(diem|cham)\b")
_GIVEN_POINTS = re.compile(r"(?<!tong )\bdiem (cham|dat|thuc hien)\b")
"""Scores, wherever they stand: these words never head the maxima."""
_RESULTS = re.compile(r"^(ket qua|thuc hien|t[yi] le|so luong|results?)\b")
_BARE_RESULT = re.compile(r"ket qua( thuc hien| dat duoc)?")
_LAST_YEAR = re.compile(r"\b(nam|ky) (truoc|ngoai)\b|\b(last|previous) (year|period)\b")
_YEAR = re.compile(r"(?:^|(?<!cham )\bdiem )(?:nam )?(20[0-9]{2})\b(?! ?[-–/] ?[0-9])")
"""A year that heads a column, as in “Điểm năm 2025”. A school year has two, and is not meant."""
_TITLE = re.compile(r"\W*(bang|phieu|bieu|bao cao|phu luc)\b|.*\b(sheet|form|report)\b")


def mentions_self_scores(text: str) -> bool:
    """Return whether a text has the words with which a column of self-scores is headed."""
    return bool(SELF_SCORE_COLUMN.search(fold_text(text)))


def names_adjustments(headings: str) -> bool:
    """Return whether headings name a column of deductions or bonuses."""
    return bool(_ADJUSTMENTS.search(fold_text(headings)))


def names_appraisals(headings: str) -> bool:
    """Return whether headings name a column of the points that others give."""
    return bool(_APPRAISALS.search(fold_text(headings)))


def may_head_appraisal(words: str) -> bool:
    """Return whether a column that has lost its place below these lines may be an appraisal.

    That holds even if they name self-scores too, unless they only ask for these to be appraised.
    """
    if not mentions_self_scores(words):
        return names_appraisals(" ".join(words.splitlines()))
    typed = [line for line in words.splitlines() if _may_be_heading(fold_text(line))]
    headings = "\n".join(map(fold_text, typed))
    return (
        names_appraisals(headings)
        or _names_second_score_column(headings)
        or _has_bare_score_heading(typed)
    )


def _may_be_heading(line: str) -> bool:
    return bool(_OTHER_FIGURES.search(line)) or not (_ADDRESS.search(line) or is_title(line))


def _names_second_score_column(headings: str) -> bool:
    """Return whether headings name her points and others; after the maxima, by any name."""
    if _OWN_HEADING.search(headings) and _GIVEN_POINTS.search(headings):
        return True
    start = max((match.end() for match in _OTHER_FIGURES.finditer(headings)), default=len(headings))
    others, own_count = _OWN_HEADING.subn("|", headings[start:])
    others = _ABOUT_SCORING.sub("|", others)
    return own_count > 0 and bool(_POINTS.search(others))


def _has_bare_score_heading(lines: Sequence[str]) -> bool:
    """Return whether “Kết quả”, or “Điểm” after the maxima, heads a column other than hers."""
    names = [fold_text(name) for line in lines for name in _split_at_capitals(line)]
    others = [name for name in names if not _OWN_HEADING.search(name)]
    if len(others) in (1, len(names)):  # one other may be the upper row of her own heading
        return False
    from_maxima = dropwhile(lambda name: not _OTHER_FIGURES.search(name), others)
    return any(map(_BARE_RESULT.fullmatch, others)) or "diem" in from_maxima


def _split_at_capitals(line: str) -> list[str]:
    """Split a line into its headings: “Điểm Tự chấm” holds two, and “Điểm tự chấm” one."""
    if line.isupper() or line.istitle():
        return [line]
    words = (f"\n{word}" if word[0].isupper() else word for word in line.split())
    return [name.strip() for name in " ".join(words).strip().splitlines()]


def names_results(heading: str) -> bool:
    """Return whether a heading names the results from which points are computed."""
    return bool(_RESULTS.search(fold_text(heading)))


def names_earlier_year(headings: str, year: int) -> bool:
    """Return whether headings name a column of the points of a year before this one."""
    text = fold_text(headings)
    return bool(_LAST_YEAR.search(text)) or any(int(x) < year for x in _YEAR.findall(text))


def is_title(line: str) -> bool:
    """Return whether a line names the whole table, as “Bảng tự chấm điểm” does, and no column."""
    return bool(_TITLE.match(fold_text(line)))


def names_other_points(heading: str, year: int) -> bool:
    """Return whether a column's heading names deductions, an appraisal or an earlier year."""
    if names_earlier_year(heading, year):
        return True
    if mentions_self_scores(heading):
        return bool(EXTRA_SCORE_COLUMN.match(fold_text(heading)))
    return names_adjustments(heading) or names_appraisals(heading)


def names_other_column(words: str, year: int) -> bool:
    """Return whether the words beside a lone column say that it holds no self-scores."""
    last_line = words.rpartition("\n")[2]
    if names_other_points(words, year) or may_head_appraisal(words):
        return True
    if mentions_self_scores(words):
        return False
    is_stated = any(_OTHER_FIGURES.search(fold_text(text)) for text in (words, last_line))
    is_result = names_results(words) or names_results(last_line)
    return is_stated or is_result or bool(NUMBER_COLUMN.fullmatch(fold_text(last_line)))
