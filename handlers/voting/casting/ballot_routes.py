"""What general code may ask about a route of a ballot, so that it need not know their names."""

from handlers.toolkit.route import get_route_name

BALLOT_SCREEN = "ballot.show"
"""A vote as its voter sees it: the call, her receipt, or that voting has ended."""


def is_ballot_screen(route: str) -> bool:
    """Say whether a route shows a vote to its voter, before or after she has cast it."""
    return get_route_name(route) == BALLOT_SCREEN


def is_result_screen(route: str) -> bool:
    """Say whether a route shows the result of a counted vote."""
    return get_route_name(route) == "results.show"


def opens_blank_ballot(route: str) -> bool:
    """Say whether a route opens a ballot paper to be marked, also to vote again."""
    return get_route_name(route) == "ballot.vote"


def is_ballot_paper(route: str) -> bool:
    """Say whether a route shows a ballot paper, either blank or marked and read back."""
    return opens_blank_ballot(route) or get_route_name(route) == "ballot.sure"


def is_part_of_voting(route: str) -> bool:
    """Say whether a route shows a ballot paper, or the explanation that is opened from it."""
    return is_ballot_paper(route) or get_route_name(route) == "ballot.about"


def picks_choice(route: str) -> bool:
    """Say whether a button is a choice on a ballot that takes only one."""
    return get_route_name(route) in ("ballot.tap", "ballot.pick")


def marks_or_casts(route: str) -> bool:
    """Say whether a button marks a choice on any kind of ballot, or casts the marked ballot."""
    name = get_route_name(route)
    return picks_choice(route) or name in ("ballot.toggle", "ballot.rank", "ballot.cast")
