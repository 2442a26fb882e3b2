"""Walk the screens that can be reached from home, without changing anything."""

from handlers.routing_tables import on
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import unpack
from handlers.toolkit.turn import Installation, Turn
from models.people.access import find_actor
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal


def draw(stage, phone, route):
    def work(session):
        now, (name, args) = stage.clock(), unpack(route)
        me = find_actor(session, phone.user_id, get_local_date(now))
        t = translator("vi")
        return on.ROUTES[name](
            Turn(
                session,
                now,
                t,
                stage.rng,
                phone.user_id,
                person=me,
                args=args,
                installation=Installation(bot_name="bot"),
            )
        )

    return stage.do(work)


def list_buttons(screen):
    return [button for row in screen.rows for button in row]


def walk(stage, phone):
    """Map routes to screens: every menu and step of this year, and one screen of any other kind."""
    routes, seen, screens = ["home.show"], {"home.show"}, {}
    for route in routes:
        try:
            screens[route] = draw(stage, phone, route)
        except Refusal:
            continue
        for way in list_buttons(screens[route]):
            name = way.to.partition(":")[0]
            key = way.to if name.startswith(("menu.", "calendar.step", "dossier.paper")) else name
            if name in on.ROUTES and key not in seen:
                seen.add(key)
                routes.append(way.to)
    return screens
