"""Reduce a typed sentence to words that compare equal however they were spelt."""

import re
from collections.abc import Container, Iterable

from models.shared.grammar.vocabulary import BARE_ENDINGS, BARE_OPENINGS, PLEASE
from models.shared.text import fold_text, is_syllable

Words = tuple[str, ...]

_WORD = re.compile(r"[a-z0-9]+")
_KEYS = (
    (re.compile(r"[0-9]"), ""),  # VNI: ha5n
    (re.compile(r"^d(?:d(.+)|(.+)d)$"), r"d\1\2"),  # ddieemr, diemd
    (re.compile(r"^([^aeiouy]+)w"), r"\1u"),  # tw for tư
    (re.compile(r"(?<=[aeiouy]).*"), lambda tail: re.sub(r"[sfrxjwz]", "", tail[0])),
    (re.compile(r"([aeo])(.*)\1"), r"\1\2"),  # noop, nopo
)
_SHORT_FORMS = """
    k=khong ko=khong kg=khong kh=khong hok=khong hk=khong khg=khong dc=duoc dk=dang_ky dky=dang_ky
    j=gi ji=gi z=vay v=vay r=roi ch=chua cx=cung vs=voi ns=noi lm=lam mk=minh mik=minh e=em ng=nguoi
    bn=bao_nhieu bnh=bao_nhieu bnhieu=bao_nhieu nhiu=nhieu bh=bao_gio bjo=bao_gio h=gio hnay=hom_nay
    ntn=the_nao bc=bao_cao bcao=bao_cao tb=thong_bao tbao=thong_bao dv=don_vi dvi=don_vi
    kq=ket_qua kqua=ket_qua hn=hoi_nghi bb=bien_ban td=thi_dua tdkt=thi_dua_khen_thuong
    kt=khen_thuong mc=minh_chung tc=tieu_chi ds=danh_sach hd=huong_dan hdsd=huong_dan_su_dung
    vb=van_ban hs=ho_so bq=bieu_quyet bp=bo_phieu bxh=bang_xep_hang xh=xep_hang tk=tai_khoan
    cq=co_quan nd=noi_dung tg=thoi_gian tgian=thoi_gian sd=su_dung dt=dien_thoai qd=quyet_dinh
    ct=cum_truong gm=giay_moi yk=y_kien tl=tai_lieu ld=lanh_dao dl=deadline ki=ky li=ly
    gh=gia_han sk=so_ket db=dai_bieu nx=nua lun=luon sdt=so_dien_thoai hnao=hom_nao trc=truoc
    bik=biet bit=biet mn=moi_nguoi mng=moi_nguoi lh=lien_he gt=giay_to hnghi=hoi_nghi ctac=cong_tac
    dg=danh_gia tdg=tu_danh_gia thx=thanks xn=xac_nhan uq=uy_quyen nv=nhiem_vu
    coi=xem mail=email gmail=email xls=excel xlsx=excel exel=excel docx=word
"""
_SPELT_OUT = {
    short: tuple(long.split("_")) for short, long in (x.split("=") for x in _SHORT_FORMS.split())
}
_POLITE = re.compile(
    r"\b(?:(?:xin |vui long |lam on )?cho (?:toi |minh |em |anh |chi |tui )?(?:hoi|biet)|xin hoi"
    r"|(?:bot|ad|admin|em|anh|chi|ban|dong chi) oi|(?<=. )cam on(?: nhieu)?"
    r"|(?<=. )(?:giup|gium|dum)(?: toi| minh(?! chung)| em| anh| chi| tui)?"
    rf"|{fold_text(PLEASE)}|pls|plz|could you|can you|would you|tell me)\b"
)
_SYNONYMS = {
    "khoi truong": "cum truong",
    "truong khoi": "cum truong",
    "truong cum": "cum truong",
    "co quan": "don vi",
    "chung toi": "toi",
    "chung ta": "toi",
    "ben minh": "don vi toi",
    "ben em": "don vi toi",
    "ben toi": "don vi toi",
    "don vi minh": "don vi toi",
    "don vi em": "don vi toi",
    "cua minh": "cua toi",
    "cua em": "cua toi",
    "tui": "toi",
    "bao gio": "khi nao",
    "luc nao": "khi nao",
    "chung nao": "khi nao",
    "hom nao": "ngay nao",
    "bua nao": "ngay nao",
    "nhu the nao": "the nao",
    "ra sao": "the nao",
    "kieu gi": "the nao",
    "lam the nao": "lam sao",
    "lam cach nao": "lam sao",
    "tu danh gia": "tu cham",
    "tu cham diem": "tu cham",
    "bang chung": "minh chung",
    "kiem chung": "minh chung",
    "tep": "file",
}
_SYNONYM = re.compile(rf"\b(?:{'|'.join(sorted(_SYNONYMS, key=len, reverse=True))})\b")


def split_words(text: str, known: Container[str] | None = None) -> Words:
    """Return the words without marks, with short forms spelt out.

    Raw Telex and VNI keys are removed from words that are not `known`, which spares English ones.
    Without `known`, the text is taken as correctly spelt.
    """
    words: list[str] = []
    for typed in _WORD.findall(fold_text(text).replace("'", "").replace("’", "")):
        word = typed if known is None or typed in known else strip_telex_vni_keys(typed)
        words += _SPELT_OUT.get(typed) or (word,)
    return tuple(words)


def strip_telex_vni_keys(word: str) -> str:
    """Return the syllable that raw Telex or VNI keys spell; any other word as it is."""
    if word == "yes":  # no syllable is “yé”
        return word
    bare = word
    for pattern, replacement in _KEYS:
        bare = pattern.sub(replacement, bare)
    return bare if word[0].isalpha() and is_syllable(bare) else word


def drop_courtesies(words: Iterable[str]) -> Words:
    """Return the words without greetings and particles, and with one word for each synonym."""
    text = " ".join(words)
    text = _SYNONYM.sub(lambda match: _SYNONYMS[match[0]], _POLITE.sub("", text).strip() or text)
    remaining = text.split()
    while (
        len(remaining) > 1
        and remaining[0] in BARE_OPENINGS
        and remaining[1] not in ("nop", "gui", "cham", "bo")
    ):
        del remaining[0]  # “dạ”, unless it is the “đã” of “đã nộp”
    while len(remaining) > 1 and remaining[-1] in BARE_ENDINGS:
        del remaining[-1]
    return tuple(remaining)
