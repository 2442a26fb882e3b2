"""Reply to remarks that neither ask for anything nor answer anything."""

from enum import StrEnum

from markupsafe import Markup

from handlers.toolkit.i18n import Translator


class Remark(StrEnum):
    """A kind of small talk."""

    LATER = "later"
    THANKS = "thanks"
    NOTED = "noted"
    GREETING = "greeting"
    CHAT = "chat"


def reply_to_remark(remark: Remark, t: Translator) -> Markup:
    """Say a polite word."""
    return {
        Remark.LATER: t("Of course, whenever it suits you."),
        Remark.THANKS: t("You are welcome."),
        Remark.NOTED: t("Just write if you need anything else."),
        Remark.GREETING: t("Good day! What can I do for you?"),
        Remark.CHAT: t("I can only help with the cluster's work. Just write if you need anything."),
    }[remark]
