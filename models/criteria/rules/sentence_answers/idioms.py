"""Reword the abbreviations, regional words and idioms of an answer in one standard way."""

import re
from collections.abc import Iterable
from unicodedata import normalize

from models.shared.text import fold_text

Rewrites = tuple[tuple[re.Pattern[str], str], ...]


def compile_rewrites(pairs: Iterable[tuple[str, str]]) -> Rewrites:
    """Compile patterns of whole words, each with its replacement."""
    return tuple((re.compile(rf"(?<!\w)(?:{old})(?!\w)"), new) for old, new in pairs)


def apply_rewrites(rewrites: Rewrites, text: str) -> str:
    """Apply the rewrites in order, and leave single spaces."""
    for pattern, replacement in rewrites:
        text = pattern.sub(replacement, text)
    return " ".join(text.split())


_WITH_DIACRITICS = compile_rewrites(
    (
        (r"([0-9][0-9.,]*) ?(?:tr|trđ|củ)", r"\1 triệu"),
        (r"(chục|mươi|trăm) củ", r"\1 triệu"),
        ("tỏi", "tỷ"),
        ("[đd]i[ểe]m (ph[ầa]n tr[ăa]m|%)", r"\1"),
        ("[đd]i[ểe]m r[ưu][ỡo]i", "phẩy năm điểm"),
        ("nửa chục", "5"),
        ("nửa trăm", "50"),
        ("nửa t[ỷỉ]", "500 triệu"),
        ("m[ộo]t (?:s[ốo] ít|số|vài|vai|ít|chút|tí|xíu|phần(?! (?:ba|tư|năm|mười|trăm)))", "vài"),
        ("m[ộo]t c[áa]ch|thứ (?:bảy|hai) tuần", " "),
        ("ph[ầa]n t[ưu]", "phần 4"),
        ("(th[ứu]|h[ạa]ng|m[ứu]c|lo[ạa]i) nh[ấa]t", r"\1 1"),
        ("(th[ứu]|h[ạa]ng|m[ứu]c|lo[ạa]i) nh[ìi]", r"\1 2"),
        ("(th[ứu]|h[ạa]ng|m[ứu]c) t[ưu](?! [0-9])", r"\1 4"),
        ("(gi[ảa]i) (?:ba|tư)", r"\1"),  # a prize's rank is no count
        ("(?:về|đứng|xếp) nhì", "thứ 2"),
        ("(?:về|đứng|xếp) nhất", "thứ 1"),
        ("n[ăa]m sau|sang n[ăa]m|n[ăa]m t[ớo]i", "kỳ tới"),
        ("g[ấa]p r[ưu][ỡo]i", "gấp 1,5"),
        ("g[ấa]p [đd][ôo]i", "gấp 2"),
        # These would become other words without their diacritics.
        ("vâng|ừ|ừm|oke|okie", "ok"),
        ("chấm", "ghi"),
        (r"tôi đã(?=(?: nhé| nha| ạ)?\W*$)", "mình đã"),
        ("tặng", "trao"),
        ("những", " "),
        ("chớ", "chứ"),
        ("lỡ(?= (?:\\w+ ){1,2}họp)", "vắng"),
        ("nữa", "thêm"),
        ("muốn", "xin"),
        ("mỗi", "từng"),
        ("cờ", "láco"),
        ("cồn", "rượu"),
        ("(?:tham )?dự(?! (?:toán|kiến|án))", "tham gia"),
        ("hổng|hông|hok|nỏ|chả|chẳng", "không"),
    )
)
_FROM_ENGLISH = compile_rewrites(
    (
        ("(?:full|top|max(?:imum)?) (?:marks|points|score)", "điểm tối đa"),
        ("(?<=[0-9] )(?:points?|marks?|pts?)", "điểm"),
        ("out of(?= [0-9])", "trên"),
        ("from [0-9.]+ to(?= [0-9])", " "),
        ("(?:lost|lose|deduct|minus|take off)(?= [0-9])", "trừ"),
        ("([0-9.]+(?: điểm)?) off", r"trừ \1"),
        ("(?:for|on) (?:this(?: one| item)?|us)|here|please|i think", " "),
    )
)
_WITHOUT_DIACRITICS = compile_rewrites(
    (
        ("ko|k|kg|khg|hong|hok|(?<!y )chang|no(?= (?:co|bi|dat|violations?))", "khong"),
        ("dc|dk", "duoc"),
        ("r|roi do|rui|goi(?=$| ,)", "roi"),
        ("e", "em"),
        ("kh", "ke hoach"),
        ("dt", "du toan"),
        ("th", "thuc hien"),
        ("gn", "giai ngan"),
        ("bc", "bao cao"),
        ("vb|cv|cong van", "van ban"),
        ("qd", "quyet dinh"),
        ("hs", "ho so"),
        ("bk", "bang khen"),
        ("sk", "sang kien"),
        ("tw", "trung uong"),
        ("htxs", "hoan thanh xuat sac"),
        ("htxsnv", "hoan thanh xuat sac nhiem vu"),
        ("httnv", "hoan thanh tot nhiem vu"),
        ("htnv", "hoan thanh nhiem vu"),
        ("khtnv", "khong hoan thanh nhiem vu"),
        ("htt", "hoan thanh tot"),
        ("ht", "hoan thanh"),
        ("xs|suat sac|xuat xac", "xuat sac"),
        ("nv", "nhiem vu"),
        ("tb", "trung binh"),
        ("tren moi truong dien tu|tren mang|online", "truc tuyen"),
        ("(?:khong|chua) (?:dung (?:han|hen)|kip (?:thoi|han))", "cham"),
        ("(?:cham tre|tre|muon|cham)(?: han| hen)?|qua (?:han|hen)|lo hen", "cham"),
        ("(?:nghi|bo|khong di|khong tham gia|khong du) hop", "vang hop"),
        ("(?<!de )(?:nghi|bo|khong di|khong tham gia)(?= [0-9]+ (?:buoi|cuoc|bua|lan))", "vang"),
        ("(?:khong|chua) dung thanh phan|(?:di|hop) thay", "sai thanh phan"),
        ("(?:chua|khong) (?:[a-z]+ )?(?:day )?du(?= noi dung)", "thieu"),
        ("(?:bi )?tra (?:ve|lai)(?: lam lai)?", "lam lai"),
        ("bua", "buoi"),
        ("duoi cung", "cuoi cung"),
        ("sot(?= (?:[0-9]+ |vai |may )?noi dung)", "thieu"),
        ("co mat", "tham gia"),
        ("sua(?: lai)? so lieu", "dinh chinh"),
        ("yen on|binh yen|yen binh", "on dinh"),
        ("mo co|trang tay|(?:co )?dau co|co dau(?= ma|$)|lam gi co", "khong co"),
        ("(?:nhu|theo) (?:nghi quyet|cam ket|giao uoc)(?: de ra)?", "ke hoach"),
        ("bao nhieu(?: [a-z]+){1,4} bay nhieu", "du ke hoach"),
    )
)


def standardize_spelling(text: str) -> str:
    """Return a text in lower case, with the idioms of numbers and lookalike words replaced."""
    plain = " ".join(normalize("NFC", text).lower().split())
    return apply_rewrites(_FROM_ENGLISH + _WITH_DIACRITICS, plain)


def standardize_words(text: str) -> str:
    """Return words without diacritics, with one word for each set of synonyms."""
    return apply_rewrites(_WITHOUT_DIACRITICS, fold_text(text))


def standardize_name(name: str) -> str:
    """Return the words of a name from the table, as they appear in a standardized sentence."""
    words = re.findall(r"[^\W\d_]+|[0-9]+(?:[.,][0-9]+)?%?", standardize_spelling(name))
    return standardize_words(" ".join(words))
