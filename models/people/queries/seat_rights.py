"""Who may change a seat: the head any, a unit's leader her staff's, and everybody their own."""

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right
from models.people.tables import Mandate, Role

_STAFF = (Role.OFFICER, Role.SUBSTITUTE)


def is_own_staff(me: Actor, cluster_id: int, unit_id: int | None, role: Role) -> bool:
    """Tell whether a seat of that role is below the actor, in a unit that she leads."""
    return role in _STAFF and any(
        seat.cluster_id == cluster_id and seat.unit_id == unit_id and seat.role == Role.LEADER
        for seat in me.seats
    )


def holds_seat(me: Actor, mandate_id: int | None) -> bool:
    """Tell whether this is the actor's own seat in a member unit."""
    return any(seat.mandate_id == mandate_id and seat.unit_id is not None for seat in me.seats)


def manages_within_unit(me: Actor, mandate: Mandate) -> bool:
    """Tell whether a seat belongs to the actor's staff, or to her successor who has yet to join."""
    is_staff = is_own_staff(me, mandate.cluster_id, mandate.unit_id, mandate.role)
    return is_staff or holds_seat(me, mandate.replaces_id)


def require_right_to_add(me: Actor, cluster_id: int, unit_id: int, role: Role) -> None:
    """Check that the actor may add such a seat. Raises NotYourCluster, NotForYou."""
    if not is_own_staff(me, cluster_id, unit_id, role):
        access.require_right(me, cluster_id, Right.INVITE)


def require_right_to_manage(me: Actor, mandate: Mandate) -> None:
    """Check that the actor may invite to a seat, or end it. Raises NotYourCluster, NotForYou."""
    if not manages_within_unit(me, mandate):
        access.require_right(me, mandate.cluster_id, Right.INVITE)


def load_mandate_to_hand_on(
    session: Session, me: Actor, mandate_id: int, *, lock: bool = False
) -> Mandate:
    """Return a seat whose successor the actor may name. Raises NotYourCluster, NotForYou."""
    mandate = access.load_row(session, me, Mandate, mandate_id, lock=lock)
    if not holds_seat(me, mandate_id):
        require_right_to_manage(me, mandate)
    return mandate
