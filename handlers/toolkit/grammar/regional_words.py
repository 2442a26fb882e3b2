"""Replace regional and chat spellings by standard words: “tui” by “tôi”, “hông” by “không”."""

import re

_VARIANTS = """
    tui=tôi tớ=tôi tụi=chúng bọn=chúng hông=không hổng=không hem=không nỏ=không khum=không
    hong=không hôg=không chửa=chưa rùi=rồi ròi=rồi rui=rồi gởi=gửi goi=gửi mần=làm răng=sao
    rứa=vậy rua=vậy dậy=vậy dzậy=vậy zậy=vậy ni=này nớ=đó nì=này chừ=giờ bữa=hôm bua=hôm
    giùm=giúp dùm=giúp gium=giúp nghen=nhé hen=nhé nghe=nhé nha=nhé nhá=nhé hỉ=nhỉ hè=nhỉ
    vầng=vâng í=đó vc=việc s=sao sl=số_liệu đk=đăng_ký mí=mấy ri=vậy nt=nhắn_tin t=tôi hổm=hôm
    giở=mở dìa=về chớ=chứ hén=nhỉ nhể=nhỉ ngó=xem vô=vào biểu=bảo nạp=nộp nhứt=nhất mô=nào
    chi=gì kì=kỳ lí=lý kí=ký đ/c=đồng_chí d/c=đồng_chí ổng=ông bả=bà bển=bên_đó trển=trên
"""
_STANDARD = {
    variant: tuple(words.split("_"))
    for variant, words in (entry.split("=") for entry in _VARIANTS.split())
}
_ONLY_WHERE = {
    "mô": r"mô(?! (hình|tả|hinh))",
    "chi": r"(cái|việc|làm|thiếu|có|những|tin|là|mục|mần|nộp) chi(?! (cục|nhánh|tiết|tiêu|bộ))",
    "nha": r"nha(?! nuoc| khach| van)",
    "hen": r"hen\W*$",
    "nghe": r"nghe\W*$",
    "biểu": r"(?<!đại )(?<!phát )(?<!tiêu )biểu (mấy|họ|tụi|bên|các)",
    "chớ": r"chớ(?! (nhắn|nhắc|gửi|báo))",
    "t": r"(?<![0-9] )(?<![0-9])\bt\b",
    "nạp": r"(?<!kết )nạp",
    "goi": r"goi (bang|bai|bao|minh|file|anh)",
    "hong": r"hong(?! [a-z]+ (di|du|pho))",
}
"""Variants that are also ordinary words, and the surroundings in which they are variants."""


def find_standard_words(match: re.Match[str]) -> tuple[str, ...]:
    """Return the standard words for a word of a sentence; none if it is meant as it stands."""
    word = match[0].lower()
    return _STANDARD[word] if word in _STANDARD and _is_variant(word, match) else ()


def _is_variant(word: str, match: re.Match[str]) -> bool:
    if match[0].istitle() and match.start():  # part of a name
        return False
    around = match.string[max(match.start() - 8, 0) : match.end() + 16].lower()
    return word not in _ONLY_WHERE or bool(re.search(_ONLY_WHERE[word], around))
