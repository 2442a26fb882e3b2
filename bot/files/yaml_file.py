"""Reads users' YAML documents safely, keeping the line number of each fault.

Plain values follow YAML 1.2, so that none changes unexpectedly: `010` and `17:00` stay strings
(YAML 1.1 makes them 8 and 1020), and only `true` and `false` are booleans. 2026-11-15 becomes a
date; an impossible date stays a string, which validation then refuses.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from handlers.documents.list_workbook.layout import DAY
from handlers.documents.text_files import decode_text
from models.shared.document_validation import Fault
from models.shared.document_validation import Path as Place
from models.shared.text import fold_text

LARGEST = 4 * 2**20
"""The size limit in bytes. A roster or criteria table takes less than a tenth of it."""

DEEPEST = 40
_NO_BREAK = "\u00a0"
_FENCED = re.compile(
    r"^[ \t]*(```|~~~)[ \t]*\w*[ \t]*\n(.*?)^[ \t]*\1[ \t]*$", re.MULTILINE | re.DOTALL
)
"""A fenced code block of Markdown."""


@dataclass(frozen=True, slots=True)
class Document:
    """A parsed YAML file: its data, the faults of the file itself, and its line numbers."""

    data: Any
    faults: tuple[Fault, ...] = ()
    _root: yaml.Node | None = None
    _first_line: int = 1

    def find_line(self, path: Place) -> int:
        """Return the line, from 1, of the value at `path`, or of its nearest ancestor."""
        line = self._first_line
        node = self._root
        for step in path:
            node, line = _find_child(node, step, line)
        return line


def load_yaml(source: Path | str | bytes) -> Document:
    """Parse a document from a file, a string or bytes.

    Bad content never raises: it becomes one of the document's faults, and `data` is None if nothing
    could be parsed. Raises OSError if the file cannot be read.
    """
    try:
        text = _read_text(source)
        faulty = _refuse_bomb(text)
        return faulty or _parse_document(text)
    except UnicodeError:
        return _make_unreadable_document("yaml_not_utf8")
    except _TooLarge:
        return _make_unreadable_document("yaml_too_large", limit=str(LARGEST // 1024))
    except yaml.MarkedYAMLError as error:
        if plain := _strip_web_marks(text):
            return load_yaml(plain)
        mark = error.problem_mark or error.context_mark
        line = mark.line + 1 if mark else 1
        return _make_unreadable_document("yaml_syntax", line, problem=error.problem or "")
    except yaml.reader.ReaderError as error:
        line = text.encode()[: error.position].count(b"\n") + 1
        return _make_unreadable_document("yaml_syntax", line, problem=error.reason)


def _strip_web_marks(text: str) -> str:
    """Remove no-break spaces or code fences from pasted text; return "" if it has neither."""
    if _NO_BREAK in text:  # YAML does not count it as white space
        return text.replace(_NO_BREAK, " ")
    fenced = _FENCED.search(text)
    return "\n" * text[: fenced.start(2)].count("\n") + fenced[2] if fenced else ""


class _TooLarge(Exception):  # noqa: N818 - it never leaves this module
    """The document is larger than LARGEST."""


def _read_text(source: Path | str | bytes) -> str:
    if isinstance(source, Path):
        with source.open("rb") as file:
            source = file.read(LARGEST + 1)
    raw = source.encode() if isinstance(source, str) else source
    if len(raw) > LARGEST:
        raise _TooLarge
    decoded = decode_text(raw)
    if decoded is None:
        raise UnicodeError
    return decoded.text


def _make_unreadable_document(code: str, line: int | None = None, **params: str) -> Document:
    if line is not None:
        params["line"] = str(line)
    return Document(None, (Fault((), code, params),), _first_line=line or 1)


# -- reading ----------------------------------------------------------------------------------


class _Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """A safe loader that keeps a scalar as a string if it is invalid for its type."""

    yaml_implicit_resolvers: dict[str, list[tuple[str, re.Pattern[str]]]] = {}  # noqa: RUF012

    def construct_object(self, node: yaml.Node, deep: bool = False) -> Any:
        try:
            return super().construct_object(node, deep)
        except ValueError, LookupError, AttributeError, ArithmeticError:
            if isinstance(node, yaml.ScalarNode):
                return node.value
            raise


for _tag, _shape, _beginnings in (
    ("null", r"~|null|Null|NULL|", ["~", "n", "N", ""]),
    ("bool", r"true|True|TRUE|false|False|FALSE", list("tTfF")),
    ("int", r"[-+]?(?:0|[1-9][0-9]*)", list("-+0123456789")),
    ("float", r"[-+]?(?:[0-9]+\.[0-9]*|\.[0-9]+)(?:[eE][-+]?[0-9]+)?", list("-+0123456789.")),
    ("timestamp", r"[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}", list("0123456789")),
):
    _Loader.add_implicit_resolver(
        f"tag:yaml.org,2002:{_tag}", re.compile(rf"^(?:{_shape})\Z"), _beginnings
    )


def _refuse_bomb(text: str) -> Document | None:
    """Return a faulty document if the text has aliases or is nested too deeply, else None."""
    depth = 0
    for event in yaml.parse(text, Loader=_Loader):
        line = event.start_mark.line + 1 if event.start_mark else 1
        if isinstance(event, yaml.AliasEvent):
            return _make_unreadable_document("yaml_alias", line)
        if isinstance(event, yaml.CollectionStartEvent):
            depth += 1
        elif isinstance(event, yaml.CollectionEndEvent):
            depth -= 1
        if depth > DEEPEST:
            return _make_unreadable_document("yaml_too_deep", line, limit=str(DEEPEST))
    return None


def _parse_document(text: str) -> Document:
    loader = _Loader(text)
    try:
        root = loader.get_single_node()
        data = None if root is None else loader.construct_document(root)
    finally:
        loader.dispose()
    return Document(_convert_strings(data), tuple(_find_repeated_keys(root, ())), root)


_DAYS = frozenset({"from", "to", "until", "due"})
_WHOLE = frozenset(
    {"year", "number", "schema_version", "decimals", "rank", "count"}
    | {"reviewers_per_unit", "trim_extremes_from", "min_received"}
)


_CHOSEN = frozenset({"kind", "status", "office", "role", "effect", "verifier", "from_periods"})
"""Keys whose value is one of a few words, and is normalized: “Khối” and “khoi.” become khoi."""


def _convert_strings(data: Any) -> Any:
    """Convert strings to the dates, integers or fixed words that their keys expect.

    Programs that write YAML quote them, and people also write dates as in a workbook: 31/12/2026.
    """
    if isinstance(data, list):
        return [_convert_strings(child) for child in data]
    if not isinstance(data, dict):
        return data
    return {key: _convert_string(key, _convert_strings(value)) for key, value in data.items()}


def _convert_string(key: object, value: Any) -> Any:
    if not isinstance(value, str):
        return value
    if key in _DAYS:
        return DAY.read(value.strip())
    if key in _CHOSEN:
        return fold_text(value).rstrip(".")
    digits = value.strip()
    return int(digits) if key in _WHOLE and re.fullmatch(r"[0-9]{1,9}", digits) else value


def _find_repeated_keys(node: yaml.Node | None, path: Place) -> Iterator[Fault]:
    """Yield a fault for each duplicate key, which would silently replace the earlier one."""
    if isinstance(node, yaml.SequenceNode):
        for index, child in enumerate(node.value):
            yield from _find_repeated_keys(child, (*path, index))
    elif isinstance(node, yaml.MappingNode):
        seen = set()
        for key, value in node.value:
            if key.value in seen:
                yield Fault((*path, key.value), "yaml_duplicate_key", {"key": key.value})
            seen.add(key.value)
            yield from _find_repeated_keys(value, (*path, key.value))


def _find_child(node: yaml.Node | None, step: str | int, line: int) -> tuple[yaml.Node | None, int]:
    """Return the child node at `step` and its line, or None and `line` if there is none."""
    if isinstance(node, yaml.SequenceNode) and step in range(len(node.value)):
        child = node.value[int(step)]
        return child, child.start_mark.line + 1
    if isinstance(node, yaml.MappingNode):
        for key, value in reversed(node.value):
            if key.value == step:
                return value, key.start_mark.line + 1
    return None, line
