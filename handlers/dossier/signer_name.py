"""The warning that the head who signs the papers has only a placeholder for a name."""

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, warn
from handlers.toolkit.route import pack
from models.people.access import Actor
from models.shared.text import is_placeholder_name


def find_naming_route(me: Actor, cluster_id: int, signer: str) -> str:
    """Return the screen on which the reader can give the signer's name; nothing if it is known."""
    if not is_placeholder_name(signer):
        return ""
    return "settings.name" if me.name == signer else pack("people.show", cluster_id)


def warn_of_unnamed_signer(naming_route: str, t: Translator) -> tuple[Entry, ...]:
    """Return the row that leads to that screen, if there is one."""
    if not naming_route:
        return ()
    return (warn(t("The signer's full name is missing"), t("Edit"), naming_route),)
