"""What the bot tells Telegram about itself: commands, names, menu buttons."""

import json
import re
from typing import Any

from bot.playground.bot_api.params import Json, Params
from bot.playground.errors import make_bad_request

MAX_COMMANDS = 100
MAX_DESCRIPTION = 256
TEXT_LIMITS = {"name": 64, "description": 512, "short_description": 120}
_COMMAND = re.compile(r"[a-z0-9_]{1,32}")


class Profile:
    """Commands per scope and language, texts per language, menu buttons per chat."""

    def __init__(self) -> None:
        self.commands: dict[tuple[str, str], list[Json]] = {}
        self.texts: dict[tuple[str, str], str] = {}
        self.menu_buttons: dict[int, Json] = {}

    def set_commands(self, params: Params) -> bool:
        """Store the commands for a scope and language."""
        commands = params.read_structure("commands")
        if not isinstance(commands, list):
            raise make_bad_request("can't parse commands JSON object")
        if len(commands) > MAX_COMMANDS:
            raise make_bad_request("BOT_COMMANDS_TOO_MUCH")
        self.commands[_place(params)] = [_parse_command(command) for command in commands]
        return True

    def get_commands(self, params: Params) -> list[Json]:
        """Return the commands of exactly this scope and language."""
        return self.commands.get(_place(params), [])

    def delete_commands(self, params: Params) -> bool:
        """Delete the commands of a scope and language."""
        self.commands.pop(_place(params), None)
        return True

    def set_text(self, field: str, params: Params) -> bool:
        """Keep a name or description for its language."""
        text = params.read_text(field)
        if len(text) > TEXT_LIMITS[field]:
            raise make_bad_request(f"bot {field.replace('_', ' ')} is too long")
        self.texts[field, params.read_text("language_code")] = text
        return True

    def get_text(self, field: str, params: Params, default: str = "") -> Json:
        """Return a name or description in the requested language, or the default one."""
        language = params.read_text("language_code")
        fallback = self.texts.get((field, ""), default)
        return {field: self.texts.get((field, language)) or fallback}

    def set_menu_button(self, params: Params) -> bool:
        """Store a chat's menu button, or the default one (chat 0)."""
        button = params.record("menu_button") or {"type": "default"}
        if button.get("type") not in ("commands", "web_app", "default"):
            raise make_bad_request("MENU_BUTTON_INVALID")
        self.menu_buttons[params.read_integer("chat_id")] = button
        return True

    def get_menu_button(self, params: Params) -> Json:
        """Return a chat's menu button, or the default one."""
        default = self.menu_buttons.get(0, {"type": "commands"})
        return self.menu_buttons.get(params.read_integer("chat_id"), default)

    def list_commands(self, chat_id: int, private: bool, language: str) -> list[Json]:
        """Return the commands shown after "/": those of the narrowest scope that has any."""
        wide = "all_private_chats" if private else "all_group_chats"
        scopes = [{"type": "chat", "chat_id": chat_id}, {"type": wide}, {"type": "default"}]
        for scope in scopes:
            for spoken in (language, ""):
                commands = self.commands.get((json.dumps(scope, sort_keys=True), spoken))
                if commands:
                    return commands
        return []


def _place(params: Params) -> tuple[str, str]:
    scope = params.record("scope") or {"type": "default"}
    if "chat_id" in scope:
        scope = {**scope, "chat_id": Params(scope).read_integer("chat_id")}
    return json.dumps(scope, sort_keys=True), params.read_text("language_code")


def _parse_command(command: Any) -> Json:
    if not isinstance(command, dict) or not isinstance(command.get("command"), str):
        raise make_bad_request("can't parse BotCommand: expected an Object")
    name = command["command"].removeprefix("/")
    description = Params(command).read_text("description")
    if not _COMMAND.fullmatch(name):
        raise make_bad_request("BOT_COMMAND_INVALID")
    if not description.strip() or len(description) > MAX_DESCRIPTION:
        raise make_bad_request("BOT_COMMAND_DESCRIPTION_INVALID")
    return {"command": name, "description": description}
