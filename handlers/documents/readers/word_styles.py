"""What a Word file says outside its text: inherited formatting and automatic numbering."""

import re
from collections import defaultdict
from dataclasses import dataclass, replace
from typing import Any

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
Element = Any
"""An element of lxml, which ships no types."""
Properties = dict[str, str]
"""Formatting by “element.attribute”, such as “ind.left”; the attribute `val` is “element” alone."""

_ROMAN = (
    *((100, "c"), (90, "xc"), (50, "l"), (40, "xl")),
    *((10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i")),
)
_LARGEST_SPELLED = 400


def read_properties(node: Element | None) -> Properties:
    """Flatten the children of a `pPr`, `rPr` or similar element."""
    properties: Properties = {}
    for child in () if node is None else node:
        name = child.tag.removeprefix(W)
        properties[name] = child.get(f"{W}val", "1")
        if name == "numPr":
            properties |= read_properties(child)
        elif name in ("ind", "rFonts"):
            properties |= {f"{name}.{key.removeprefix(W)}": value for key, value in child.items()}
    return properties


def is_style_property_on(properties: Properties, name: str) -> bool:
    """Whether a switch such as bold is set."""
    return properties.get(name, "0") not in ("0", "false", "off")


def read_integer(properties: Properties, name: str, default: int = 0) -> int:
    """Return a numeric property. Some programs write “720.0”."""
    match = re.match(r"-?[0-9]{1,9}", properties.get(name, ""))
    return int(match[0]) if match else default


class Styles:
    """The styles of a document, each with what it inherits."""

    def __init__(self, root: Element) -> None:
        self._nodes = {style.get(f"{W}styleId"): style for style in root.iter(f"{W}style")}
        self._resolved: dict[str, Properties] = {}
        self._defaults = read_properties(root.find(f".//{W}rPrDefault/{W}rPr"))
        normal = root.find(f"{W}style[@{W}type='paragraph'][@{W}default='1']")
        self._normal = "" if normal is None else normal.get(f"{W}styleId")

    def resolve(self, style: str) -> Properties:
        """Return the paragraph and character properties of a style."""
        if style not in self._resolved:
            self._resolved[style] = {}  # ends a style that is based on itself
            if (node := self._nodes.get(style)) is not None:
                self._resolved[style] = (
                    self.resolve(read_properties(node).get("basedOn", ""))
                    | read_properties(node.find(f"{W}pPr"))
                    | read_properties(node.find(f"{W}rPr"))
                )
        return self._resolved[style]

    def resolve_paragraph(self, paragraph: Element) -> Properties:
        """Return the properties in force for a paragraph."""
        own = read_properties(paragraph.find(f"{W}pPr"))
        return self._defaults | self.resolve(own.get("pStyle", self._normal)) | own

    def resolve_run(self, run: Element, paragraph: Properties) -> Properties:
        """Return the properties in force for a run of text."""
        own = read_properties(run.find(f"{W}rPr"))
        return paragraph | self.resolve(own.get("rStyle", "")) | own


@dataclass(frozen=True, slots=True)
class _Level:
    """How one level of a list is numbered; `text` is a pattern such as “Điều %1.”."""

    kind: str
    text: str
    start: int
    restart_above: int
    """A number on a level above this one makes it start again."""
    all_arabic: bool
    style: str | None
    indent: int


def _read_levels(node: Element) -> dict[int, _Level]:
    levels = {}
    for level in node.iter(f"{W}lvl"):
        depth = int(level.get(f"{W}ilvl", "0"))
        properties = read_properties(level)
        levels[depth] = _Level(
            kind=properties.get("numFmt", "decimal"),
            text=properties.get("lvlText", ""),
            start=read_integer(properties, "start"),
            restart_above=read_integer(properties, "lvlRestart", depth),
            all_arabic=is_style_property_on(properties, "isLgl"),
            style=properties.get("pStyle"),
            indent=read_integer(read_properties(level.find(f"{W}pPr")), "ind.left"),
        )
    return levels


class Numbering:
    """Counts the lists of a document from top to bottom, as Word does when it draws them."""

    def __init__(self, root: Element) -> None:
        nodes = {
            shape_node.get(f"{W}abstractNumId"): shape_node
            for shape_node in root.iter(f"{W}abstractNum")
        }
        shapes = {key: _read_levels(node) for key, node in nodes.items()}
        links = {key: read_properties(node) for key, node in nodes.items()}
        by_style = {link["styleLink"]: key for key, link in links.items() if "styleLink" in link}
        self._lists: dict[str, tuple[str, dict[int, _Level]]] = {}
        self._restarts: set[tuple[str, int]] = set()
        self._counts: dict[str, dict[int, int]] = defaultdict(dict)  # shared by lists of one shape
        for node in root.iter(f"{W}num"):
            list_id = node.get(f"{W}numId")
            shape = read_properties(node).get("abstractNumId", "")
            shape = by_style.get(links.get(shape, {}).get("numStyleLink", ""), shape)
            levels = shapes.get(shape, {}) | _read_levels(node)
            for override in node.iter(f"{W}startOverride"):
                if (depth := int(override.getparent().get(f"{W}ilvl", "0"))) in levels:
                    levels[depth] = replace(levels[depth], start=int(override.get(f"{W}val", "1")))
                    self._restarts.add((list_id, depth))
            self._lists[list_id] = shape, levels

    def advance(self, paragraph: Properties) -> tuple[str, int]:
        """Count a paragraph; return the label that Word shows before it, and the list's indent."""
        list_id = paragraph.get("numId", "")
        shape, levels = self._lists.get(list_id, ("", {}))
        styled = (at for at, other in levels.items() if other.style == paragraph.get("pStyle", ""))
        depth = read_integer(paragraph, "ilvl", next(styled, 0))
        if (level := levels.get(depth)) is None:
            return "", 0
        counts = self._counts[shape]
        if (list_id, depth) in self._restarts:
            self._restarts.remove((list_id, depth))
            counts.pop(depth, None)
        counts[depth] = counts.get(depth, level.start - 1) + 1
        label = level.text
        for at, other in levels.items():
            if at <= depth:
                kind = "decimal" if level.all_arabic else other.kind
                label = label.replace(
                    f"%{at + 1}", _spell(counts.setdefault(at, other.start), kind)
                )
            elif depth < other.restart_above:
                counts.pop(at, None)
        if level.kind == "bullet":
            label = "+" if label in ("+", "\uf02b") else "-"
        return label, level.indent


def _spell(number: int, kind: str) -> str:
    if kind == "none":
        return ""
    if not (kind.endswith(("Letter", "Roman")) and 0 < number < _LARGEST_SPELLED):
        return f"{number:02}" if kind == "decimalZero" else str(number)
    if kind.endswith("Letter"):
        rounds, place = divmod(number - 1, 26)
        text = chr(ord("a") + place) * (rounds + 1)
    else:
        text = ""
        for value, sign in _ROMAN:
            times, number = divmod(number, value)
            text += sign * times
    return text.upper() if kind.startswith("upper") else text
