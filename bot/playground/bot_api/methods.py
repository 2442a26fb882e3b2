"""The table of Bot API methods."""

from collections.abc import Awaitable, Callable
from typing import Any

from bot.playground.bot_api import chat_methods, edit_methods, send_methods, update_methods
from bot.playground.bot_api.params import Json, Params
from bot.playground.errors import ApiError
from bot.playground.telegram.state import World

Method = Callable[[World, Params], Any | Awaitable[Any]]


def get_me(world: World, _: Params) -> Json:
    """Return the bot as a Bot API User, with its abilities."""
    return {
        **world.bot,
        "can_join_groups": True,
        "can_read_all_group_messages": not world.privacy,
        "supports_inline_queries": False,
        "can_connect_to_business": False,
        "has_main_web_app": False,
        "supports_guest_queries": False,
        "needs_inline_query_location": False,
        "has_topics_enabled": False,
        "allows_users_to_create_topics": False,
        "has_topic_sidebar": False,
        "can_manage_bots": False,
        "supports_join_request_queries": False,
    }


def log_out(world: World, _: Params) -> bool:
    """Log the bot out, which here only deletes the webhook."""
    return update_methods.delete_webhook(world, Params({}))


def close(_: World, __: Params) -> bool:
    """Close the bot instance; here there is nothing to close."""
    return True


PROFILE: dict[str, Method] = {
    "setMyCommands": lambda world, params: world.profile.set_commands(params),
    "getMyCommands": lambda world, params: world.profile.get_commands(params),
    "deleteMyCommands": lambda world, params: world.profile.delete_commands(params),
    "setMyName": lambda world, params: world.profile.set_text("name", params),
    "getMyName": lambda world, params: world.profile.get_text(
        "name", params, world.bot["first_name"]
    ),
    "setMyDescription": lambda world, params: world.profile.set_text("description", params),
    "getMyDescription": lambda world, params: world.profile.get_text("description", params),
    "setMyShortDescription": lambda world, params: world.profile.set_text(
        "short_description", params
    ),
    "getMyShortDescription": lambda world, params: world.profile.get_text(
        "short_description", params
    ),
    "setChatMenuButton": lambda world, params: world.profile.set_menu_button(params),
    "getChatMenuButton": lambda world, params: world.profile.get_menu_button(params),
}

METHODS: dict[str, Method] = {
    "getMe": get_me,
    "logOut": log_out,
    "close": close,
    **update_methods.METHODS,
    **send_methods.METHODS,
    **edit_methods.METHODS,
    **chat_methods.METHODS,
    **PROFILE,
}
_BY_LOWER_NAME = {name.lower(): (name, method) for name, method in METHODS.items()}


def find_method(name: str) -> tuple[str, Method]:
    """Look up a method, ignoring case; return its proper name and its function.

    Raises:
        ApiError: 404 for a method that is not here.
    """
    method = _BY_LOWER_NAME.get(name.lower())
    if method is None:
        raise ApiError(404, "Not Found")
    return method
