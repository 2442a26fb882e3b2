"""Patterns for the words around a request that ask for nothing: “làm ơn”, “giúp tôi nhé”."""

from handlers.toolkit.grammar.kinship_terms import KINSHIP_TERM
from models.shared.grammar.vocabulary import ENDING, OK, OPENING, PLEASE, THANKS

ME = (
    rf"tôi|mình|me|(?:{KINSHIP_TERM})(?! em| chị| ấy| ý)"
    r"|(?:đơn vị|bên|chúng) (?:tôi|mình|em)"
)
FINAL_THANKS = (
    f"cho (?:anh|chị|em)(?=$| nhé)|[,;:?]|{ENDING}|nhen|a|với|(?:giúp|hộ) (?:tôi|em|chị|anh|mình)"
    r"|được không|please|cảm ơn(?: em| nhiều| cháu| bạn)?|(?:nhé|nhen) (?:em|cháu|bạn|bot)"
    f"|kẻo (?:tôi |lại )?quên|{THANKS}"
)
CLOSING = f"{FINAL_THANKS}|nhớ|đi|giúp|hộ|bot"
"""The further ones may also end her own words: “văn bản đi”."""
COULD_YOU = "(?:can|could|would|will) you"
PREAMBLE = (
    rf"{CLOSING}|{ME}|ơi|à|{OPENING}|{OK}|thôi|thì|để|hãy|xin|nhờ|bạn|{PLEASE}|muốn|cần"
    r"|rồi|hẹn(?: giờ| lịch)?|đặt lịch|có thể|tự động|hệ thống|đừng quên|cho|đồng chí|chào|phiền"
    rf"|hẵng|nếu|mà|(?:kính )?đề nghị|{COULD_YOU}|hello|hi|id like to"
)
