"""What a group and the head are told when a code was sent to the group, and so is spent."""

from collections.abc import Mapping
from typing import Any

from markupsafe import Markup

from handlers.people.invitation_view import format_invitee_name
from handlers.people.representatives_view import MAX_NAMED
from handlers.toolkit import on
from handlers.toolkit.formatting import role_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import home_button
from handlers.toolkit.screen import Button, Screen, button, compose
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.people.queries.members import list_representatives, map_unit_names


def say_code_spent(t: Translator) -> Markup:
    """Tell a group that a code in it is spent, without saying whose it was."""
    return t(
        "🔒 Everyone here can see that code, so it has been cancelled. Please ask the head for a "
        "new one, and do not send it to a group."
    )


@on.letter("code-exposed")
def write_exposed_codes_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head whose codes were spent, and lead her to the new invitations."""
    t = turn.t
    cluster_id = params["cluster"]
    access.require_right(turn.me, cluster_id, Right.INVITE)
    people = list_representatives(turn.session, cluster_id, turn.today, outside=True)
    units = map_unit_names(turn.session, [one.unit_id for one in people if one.unit_id], turn.today)
    kinds = {"invitations": t("invitation code"), "personal": t("code for a device or for Zalo")}
    entries = [
        Entry(
            units[person.unit_id][1] if person.unit_id else role_name(person.role, t),
            note=f"{format_invitee_name(person.name, t)}: {name.unescape()}",
        )
        for kind, name in kinds.items()
        for person in people
        if person.mandate_id in params.get(kind, ())
    ]
    if "links" in params:
        entries.insert(0, Entry(t("The code that links the Zalo group")))
    if not entries:
        return None
    layout = Layout(
        t("A code was sent to a group and has been cancelled"),
        body=t("Those who read it there cannot use it."),
        entries=tuple(entries[:MAX_NAMED]),
        footnote=t("Send each invitation only to the person it names."),
    )
    return compose(layout, ((_offer_remedy(params, t),),))


def _offer_remedy(params: Mapping[str, Any], t: Translator) -> Button:
    """Lead to where the head makes new codes; people get their personal ones themselves."""
    match params.get("invitations", []):
        case [mandate_id]:
            return button(t("Send a new code"), "people.person", mandate_id, style="primary")
        case [_, *_]:
            return button(t("Send a new code"), "people.show", params["cluster"], style="primary")
    if "links" in params:
        return button(t("Zalo group"), "zalo.show", params["cluster"], style="primary")
    return home_button(t)
