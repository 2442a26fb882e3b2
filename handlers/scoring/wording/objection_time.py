"""How a letter tells the units until when they can object to a score table."""

from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator


def announce_objection_time(until: datetime, t: Translator, *, until_count: bool = False) -> Markup:
    """Say what ends the objections; `until_count` if the table is being voted on.

    A letter is not redrawn, so its words must still hold if such a vote is opened later.
    """
    if until_count:
        return t("Units can object until the votes are counted.")
    return t(
        "Objections close at %(when)s, unless a vote approves the table sooner.",
        when=t.moment(until),
    )
