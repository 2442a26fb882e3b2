"""What general code may ask about the chair's routes, so that it need not know their names."""

from handlers.toolkit.route import get_route_name


def is_chair_route(route: str) -> bool:
    """Say whether a route is any of the screens or buttons with which a meeting is chaired."""
    return route.startswith("chair.")


def is_chair_step(route: str) -> bool:
    """Say whether a route is the chair's main screen, which shows one step of the meeting."""
    return get_route_name(route) == "chair.show"
