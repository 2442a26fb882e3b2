"""Find a whole phrase of time, such as “vào lúc 8h sáng mai”, and a text that is nothing else."""

from handlers.toolkit.grammar import dates_and_times as times
from handlers.toolkit.grammar.courtesies import PREAMBLE
from handlers.toolkit.grammar.review_distances import mark_other_distances, mark_review_distances
from handlers.toolkit.grammar.rhythms import mark_rhythms
from handlers.toolkit.grammar.sentence import Sentence

TIME = "|".join(times.REMINDER_TIMES)
LINK = r"vào|hồi|lúc|khoảng|tầm|đúng|đến|ngày|hôm|sau|độ|chừng|at|on|in|for(?= xday| xhour)"
JOINT = f"{LINK}|,|và|and|hoặc|hay"
TIME_PHRASE = rf"(?:(?:{LINK}) )*(?:{TIME})(?: (?:(?:{JOINT}) )*(?:{TIME}))*(?: nữa| sau)?"


def mark_all_times(sentence: Sentence) -> Sentence:
    """Mark rhythms and distances first, whose “2 tuần” would otherwise be counted from today."""
    marked = mark_rhythms(mark_review_distances(sentence))
    return mark_other_distances(times.mark_reminder_times(marked))


def read_time_alone(text: str) -> Sentence | None:
    """Read a text that only gives or corrects a time: “à nhầm, 10h”; None for any other."""
    sentence = mark_all_times(Sentence.read(text).drop("(?:đổi|chuyển|dời|lùi) sang"))
    return sentence if is_time_alone(sentence) else None


def is_time_alone(words: Sentence) -> bool:
    """Say whether marked words hold a time, and otherwise only courtesies and fillers."""
    fillers = rf"{PREAMBLE}|nhầm|quên|đổi|sửa|(?:lặp )?lại|thành|chứ|cơ|mà|không|vậy|cũng được"
    return bool(words.find(TIME)) and not words.drop(TIME_PHRASE).drop(fillers).tokens
