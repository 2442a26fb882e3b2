"""Reword the abbreviations, regional words and idioms of an answer in one standard way."""

import re
from collections.abc import Iterable
from unicodedata import normalize

from models.shared.grammar.vocabulary import CLOSING, OK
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
        # Example: “thu được 850tr” (we collected 850 million).
        (r"([0-9][0-9.,]*) ?(?:tr|trđ|củ)", r"\1 triệu"),
        # Example: “vận động được hai chục củ” (we raised twenty million, in slang).
        (r"(chục|mươi|trăm) củ", r"\1 triệu"),
        # Example: “thu được 2 tỏi” (we collected 2 billion, in slang).
        ("tỏi", "tỷ"),
        # Example: “vượt 2 điểm phần trăm” (we are 2 percentage points above).
        ("[đd]i[ểe]m (ph[ầa]n tr[ăa]m|%)", r"\1"),
        # Example: “tám điểm rưỡi” (eight and a half points).
        ("[đd]i[ểe]m r[ưu][ỡo]i", "phẩy năm điểm"),
        # Example: “có nửa chục sáng kiến” (there are five initiatives, or half of ten).
        ("nửa chục", "5"),
        # Example: “được nửa trăm hồ sơ” (we did half a hundred files).
        ("nửa trăm", "50"),
        # Example: “thu được nửa tỷ” (we collected half a billion).
        ("nửa t[ỷỉ]", "500 triệu"),
        # Example: “có một số hồ sơ trễ hạn” (some files were late).
        ("m[ộo]t (?:s[ốo] ít|số|vài|vai|ít|chút|tí|xíu|phần(?! (?:ba|tư|năm|mười|trăm)))", "vài"),
        # Example: “thực hiện một cách nghiêm túc” (it was done in a serious way).
        ("m[ộo]t c[áa]ch|thứ (?:bảy|hai) tuần", " "),
        # Example: “được ba phần tư” (three quarters are done).
        ("ph[ầa]n t[ưu]", "phần 4"),
        # Example: “đạt hạng nhất” (we took first place).
        ("(th[ứu]|h[ạa]ng|m[ứu]c|lo[ạa]i) nh[ấa]t", r"\1 1"),
        # Example: “đạt hạng nhì” (we took second place).
        ("(th[ứu]|h[ạa]ng|m[ứu]c|lo[ạa]i) nh[ìi]", r"\1 2"),
        # Example: “đứng thứ tư” (we stand fourth).
        ("(th[ứu]|h[ạa]ng|m[ứu]c) t[ưu](?! [0-9])", r"\1 4"),
        # Example: “được một giải ba” (we won one third prize).
        ("(gi[ảa]i) (?:ba|tư)", r"\1"),  # a prize's rank is no count
        # Example: “bên em về nhì” (we came second).
        ("(?:về|đứng|xếp) nhì", "thứ 2"),
        # Example: “bên em đứng nhất” (we came first).
        ("(?:về|đứng|xếp) nhất", "thứ 1"),
        # Example: “sang năm mới làm” (we will not do it until next year).
        ("n[ăa]m sau|sang n[ăa]m|n[ăa]m t[ớo]i", "kỳ tới"),
        # Example: “đạt gấp rưỡi kế hoạch” (we reached one and a half times the plan).
        ("g[ấa]p r[ưu][ỡo]i", "gấp 1,5"),
        # Example: “đạt gấp đôi kế hoạch” (we reached twice the plan).
        ("g[ấa]p [đd][ôo]i", "gấp 2"),
        # These would become other words without their diacritics.
        # Example: “vâng, có rồi” (yes, we have it).
        (f"{OK}|vâng|ừm|okie", "ok"),
        # Example: “tự chấm 8 điểm” (we give ourselves 8 points).
        ("chấm", "ghi"),
        # Example: “chờ tôi đã nhé” (wait for me a moment).
        (rf"tôi đã(?=(?: (?:{CLOSING}))?\W*$)", "mình đã"),
        # Example: “được tặng 2 bằng khen” (we were awarded 2 certificates of merit).
        ("tặng", "trao"),
        # Example: “có những 5 sáng kiến” (there are as many as 5 initiatives).
        ("những", " "),
        # Example: “3 chớ không phải 4” (it is 3 and not 4, in southern speech).
        ("chớ", "chứ"),
        # Example: “lỡ một buổi họp” (we missed one meeting).
        ("lỡ(?= (?:\\w+ ){1,2}họp)", "vắng"),
        # Example: “còn 2 hồ sơ nữa” (there are 2 more files to go).
        ("nữa", "thêm"),
        # Example: “tôi muốn ghi 8 điểm” (I want to enter 8 points).
        ("muốn", "xin"),
        # Example: “mỗi loại 1 lần” (once for each kind).
        ("mỗi", "từng"),
        # Example: “được tặng cờ thi đua” (we were awarded the emulation flag).
        ("cờ", "láco"),
        # Example: “1 người vi phạm nồng độ cồn” (1 person broke the alcohol limit).
        ("cồn", "rượu"),
        # Example: “dự đủ 4 buổi” (we attended all 4 meetings).
        ("(?:tham )?dự(?! (?:toán|kiến|án))", "tham gia"),
        # Example: “chẳng có vụ nào” (there was not a single case).
        ("hổng|hông|hok|nỏ|chả|chẳng", "không"),
    )
)
_FROM_ENGLISH = compile_rewrites(
    (
        # Example: “we get full marks” (in English).
        ("(?:full|top|max(?:imum)?) (?:marks|points|score)", "điểm tối đa"),
        # Example: “we get 8 points” (in English).
        ("(?<=[0-9] )(?:points?|marks?|pts?)", "điểm"),
        # Example: “we get 8 out of 10” (in English).
        ("out of(?= [0-9])", "trên"),
        # Example: “change it from 7 to 8” (in English).
        ("from [0-9.]+ to(?= [0-9])", " "),
        # Example: “we lost 2 points” (in English).
        ("(?:lost|lose|deduct|minus|take off)(?= [0-9])", "trừ"),
        # Example: “take 2 points off” (in English).
        ("([0-9.]+(?: điểm)?) off", r"trừ \1"),
        # Example: “8 for this item, please” (in English).
        ("(?:for|on) (?:this(?: one| item)?|us)|here|please|i think", " "),
    )
)
_WITHOUT_DIACRITICS = compile_rewrites(
    (
        # Example: “ko có vi phạm” (there was no violation).
        ("ko|k|kg|khg|hong|hok|(?<!y )chang|no(?= (?:co|bi|dat|violations?))", "khong"),
        # Example: “đc 95%” (we got 95%).
        ("dc|dk", "duoc"),
        # Example: “ban hành rùi” (it has already been issued).
        ("r|roi do|rui|goi(?=$| ,)", "roi"),
        # Example: “bên e đạt 95%” (we reached 95%).
        ("e", "em"),
        # Example: “đạt 95% KH” (we reached 95% of the plan).
        ("kh", "ke hoach"),
        # Example: “thu đạt 102% DT” (revenue reached 102% of the estimate).
        ("dt", "du toan"),
        # Example: “đã TH 18 nhiệm vụ” (18 tasks were carried out).
        ("th", "thuc hien"),
        # Example: “đã GN 95%” (95% has been disbursed).
        ("gn", "giai ngan"),
        # Example: “gửi chậm 2 BC” (2 reports were sent late).
        ("bc", "bao cao"),
        # Example: “đã ban hành 3 VB” (3 documents were issued).
        ("vb|cv|cong van", "van ban"),
        # Example: “đã có QĐ công nhận” (there is a decision that recognises it).
        ("qd", "quyet dinh"),
        # Example: “đã giải quyết 120 HS” (120 files were dealt with).
        ("hs", "ho so"),
        # Example: “được 2 BK” (we got 2 certificates of merit).
        ("bk", "bang khen"),
        # Example: “có 3 SK” (there are 3 initiatives).
        ("sk", "sang kien"),
        # Example: “được TW khen 1 lần” (the central level commended us once).
        ("tw", "trung uong"),
        # Example: “xếp loại HTXS” (our rating is excellent completion).
        ("htxs", "hoan thanh xuat sac"),
        # Example: “đơn vị HTXSNV” (the unit completed its tasks excellently).
        ("htxsnv", "hoan thanh xuat sac nhiem vu"),
        # Example: “đơn vị HTTNV” (the unit completed its tasks well).
        ("httnv", "hoan thanh tot nhiem vu"),
        # Example: “đơn vị HTNV” (the unit completed its tasks).
        ("htnv", "hoan thanh nhiem vu"),
        # Example: “có 1 người KHTNV” (1 person did not complete their tasks).
        ("khtnv", "khong hoan thanh nhiem vu"),
        # Example: “xếp loại HTT” (our rating is good completion).
        ("htt", "hoan thanh tot"),
        # Example: “đã HT 95%” (95% is completed).
        ("ht", "hoan thanh"),
        # Example: “đạt loại XS” (we are rated excellent).
        ("xs|suat sac|xuat xac", "xuat sac"),
        # Example: “hoàn thành 18 NV” (18 tasks are completed).
        ("nv", "nhiem vu"),
        # Example: “xếp loại TB” (we are rated average).
        ("tb", "trung binh"),
        # Example: “90% hồ sơ nộp trên mạng” (90% of the files were handed in online).
        ("tren moi truong dien tu|tren mang|online", "truc tuyen"),
        # Example: “2 báo cáo không đúng hạn” (2 reports were not on time).
        ("(?:khong|chua) (?:dung (?:han|hen)|kip (?:thoi|han))", "cham"),
        # Example: “có 3 hồ sơ quá hạn” (3 files are overdue).
        ("(?:cham tre|tre|muon|cham)(?: han| hen)?|qua (?:han|hen)|lo hen", "cham"),
        # Example: “nghỉ họp 1 lần” (we stayed away from a meeting once).
        ("(?:nghi|bo|khong di|khong tham gia|khong du) hop", "vang hop"),
        # Example: “không đi 2 buổi” (we did not go to 2 meetings).
        ("(?<!de )(?:nghi|bo|khong di|khong tham gia)(?= [0-9]+ (?:buoi|cuoc|bua|lan))", "vang"),
        # Example: “1 lần cử người họp thay” (once we sent a stand-in to a meeting).
        ("(?:khong|chua) dung thanh phan|(?:di|hop) thay", "sai thanh phan"),
        # Example: “1 báo cáo chưa đầy đủ nội dung” (1 report was incomplete).
        ("(?:chua|khong) (?:[a-z]+ )?(?:day )?du(?= noi dung)", "thieu"),
        # Example: “1 báo cáo bị trả lại” (1 report was sent back).
        ("(?:bi )?tra (?:ve|lai)(?: lam lai)?", "lam lai"),
        # Example: “vắng 2 bữa” (we were absent twice, in southern speech).
        ("bua", "buoi"),
        # Example: “chọn mức dưới cùng” (choose the bottom level).
        ("duoi cung", "cuoi cung"),
        # Example: “báo cáo sót 1 nội dung” (the report left out 1 point).
        ("sot(?= (?:[0-9]+ |vai |may )?noi dung)", "thieu"),
        # Example: “có mặt đủ 4 buổi” (we were present at all 4 meetings).
        ("co mat", "tham gia"),
        # Example: “phải sửa số liệu 1 lần” (we had to correct our figures once).
        ("sua(?: lai)? so lieu", "dinh chinh"),
        # Example: “tình hình yên ổn” (all has been calm).
        ("yen on|binh yen|yen binh", "on dinh"),
        # Example: “làm gì có vi phạm” (of course there was no violation).
        ("mo co|trang tay|(?:co )?dau co|co dau(?= ma|$)|lam gi co", "khong co"),
        # Example: “đạt đúng như cam kết” (we reached just what we had pledged).
        ("(?:nhu|theo) (?:nghi quyet|cam ket|giao uoc)(?: de ra)?", "ke hoach"),
        # Example: “giao bao nhiêu làm bấy nhiêu” (we did as much as was assigned).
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
