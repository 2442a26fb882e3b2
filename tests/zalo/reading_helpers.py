"""How somebody finds what to send in a Zalo message, knowing only what it says."""

import re

KEY = r"[A-Z]+\d*|\d+"
VERB = (
    "(?:NỘP|MỞ|GỬI|CHỐT|LƯU|DUYỆT HẾT|DUYỆT|NHẮC|ĐIỂM DANH|CÓ ĐỦ|ĐỒNG Ý HẾT|GHI|TRÌNH|BẾ MẠC)"
    "(?: [0-9]+)?"
)


def find_verb(message):
    """Return the verb for which a message asks; None if it asks for none."""
    match = re.search(f"Nhắn ({VERB}) để", message)
    return match and match[1]


def find_key(message, label):
    """Return the verb, letter, number or code that a message names for a label; else None."""
    verb = re.search(rf"Nhắn ({VERB}) để .*(?i:{re.escape(label)})", message)
    line = re.search(rf"^({KEY})\. .*{re.escape(label)}", message, re.MULTILINE)
    recalled = re.search(rf" · ([A-Z])\. [^·\n]*{re.escape(label)}", message)
    return next((match[1] for match in (verb, line, recalled) if match), None)


def find_label(message, key):
    """Return what a message says that a verb, letter, number or code does; else None."""
    key = re.escape(key)
    match = re.search(rf"(?:^{key}\.|Nhắn {key} để) (.+)", message, re.MULTILINE)
    return match and match[1]


def list_keys(message):
    """Return a message's letters, codes and words, and the first and last of its numbers."""
    keys = re.findall(rf"^({KEY})\. ", message, re.MULTILINE)
    inner_numbers = [key for key in keys if key.isdecimal()][1:-1]
    words = re.findall(rf"\b(?:{VERB}|ĐẠT HẾT(?: [0-9]+)?|THÊM|BỎ QUA|CHẤM)\b", message)
    return [*dict.fromkeys(key for key in (*keys, *words) if key not in inner_numbers)]


def find_more(message):
    match = re.search(r"^([A-Z])\. Thêm$", message, re.MULTILINE)
    return match[1] if match else "THÊM" if "THÊM" in message else None


async def choose(label, read, send):
    """Choose a label, also behind “Thêm”, and give the verb if the act is only read back."""
    if not find_key(read(), label) and (more := find_more(read())):
        await send(more)
    key = find_key(read(), label)
    assert key, f"no choice {label!r} in:\n{read()}"
    await send(key)
    if read().startswith("Bot chưa làm gì. Đồng chí xem lại") and (key := find_key(read(), label)):
        await send(key)
    verb = re.search(rf"Nhắn ({VERB}) để (nộp|mở|gửi|nhắc|lưu|xác nhận)\.$", read())
    if verb and label in read():
        await send(verb[1])


def list_bold_parts(message):
    """Return the parts of a message that are shown in bold."""
    units = message.text.encode("utf-16-le")
    return [units[2 * at : 2 * (at + size)].decode("utf-16-le") for at, size in message.bold]
