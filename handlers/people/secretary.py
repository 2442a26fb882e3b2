"""The head adds her secretary: an officer of her own unit, named and invited in one step."""

from markupsafe import Markup

from handlers.people.representatives import invite_person, show_person
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnValue, is_name
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, compose
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.people.actions.mandates import add_speaker
from models.people.actions.person_names import read_name
from models.people.queries.members import Speaker, list_member_units, list_representatives
from models.people.refusals import NotForYou
from models.people.tables import Office, Role
from models.shared.text import fold_text


def _load_officers(turn: Turn, cluster_id: int) -> tuple[int, list[Speaker]]:
    """Return the head's unit and its officers."""
    unit_id = access.require_right(turn.me, cluster_id, Right.INVITE).unit_id
    if unit_id is None:
        raise NotForYou
    people = list_representatives(turn.session, cluster_id, turn.today, unit_id=unit_id)
    return unit_id, [person for person in people if person.role == Role.OFFICER]


@on.show("secretary.ask")
def ask_secretary(turn: Turn, cluster_id: int) -> Screen:
    """Ask for the secretary's name, and list who does this work already."""
    t = turn.t
    unit_id, officers = _load_officers(turn, cluster_id)
    states = {True: Status(t("has joined"), "good"), False: Status(t("has not joined"), "waiting")}
    layout = Layout(
        t("Add a secretary"),
        body=t(
            "The secretary is an officer of your unit, and can do everything here that you can."
        ),
        entries=tuple(
            Entry(
                officer.name,
                status=states[officer.joined],
                to=pack("people.person", officer.mandate_id),
            )
            for officer in officers
        ),
        footnote=_say_who_signs(turn, cluster_id, unit_id, has_officer=bool(officers)),
        question=t("Please type the person's full name."),
        placeholder=t("Name"),
    )
    return compose(
        layout,
        (make_home_row(t),),
        route=pack("secretary.ask", cluster_id),
        asks=pack("secretary.named", cluster_id),
    )


def _say_who_signs(turn: Turn, cluster_id: int, unit_id: int, *, has_officer: bool) -> Markup:
    for unit in list_member_units(turn.session, cluster_id, turn.today):
        if Office.SECRETARY in unit.offices and unit.unit_id != unit_id:
            return turn.t("%(unit)s is the secretary unit and signs the minutes.", unit=unit.name)
    if has_officer:
        return turn.t("With several officers, the minutes leave the secretary's name blank.")
    return turn.t("Once the secretary has joined, their name will appear in the minutes.")


@on.text("secretary.named", kind=OwnValue(is_name))
def add_secretary(turn: Turn, cluster_id: int) -> Screen:
    """Add the officer and make the invitation. An officer of that name is shown instead."""
    unit_id, officers = _load_officers(turn, cluster_id)
    name = read_name(require_name(turn.text))
    for officer in officers:
        if fold_text(officer.name) == fold_text(name):
            return show_person(turn, officer.mandate_id)
    mandate_id = add_speaker(
        turn.session, turn.me, cluster_id, unit_id, name, Role.OFFICER, turn.now, turn.today
    )
    return invite_person(turn, mandate_id)
