"""Bring the catalogues in line with the code: `python -m tests.words`.

Finds the message ids in handlers/, bot/ and models/, keeps the translations there are, drops the
entries that nothing asks for any more (and prints them). What is left to do by hand is the empty
`msgstr`s of handlers/locales/vi/messages.po, counted.

A message is what `t(…)` is given, what `N_(…)` marks, the `words` of a refusal, and what the
command line says of its commands (their docstrings) and options (`help=`). The code is read as a
tree, as Babel's own extractor loses a message inside another one's arguments:
`t("%(who)s is late", who=name(t("The unit")))`.
"""

import ast
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path

from babel.messages.catalog import Catalog, Message
from babel.messages.pofile import read_po, write_po
from jinja2 import Environment, nodes

from handlers.toolkit.i18n import LOCALES, SOURCE_LOCALE

TRANSLATED = [locale for locale in LOCALES if locale != SOURCE_LOCALE]
ROOT = Path(__file__).parent.parent
PLACES = ("handlers", "bot", "models")
ELSEWHERE = ("bot/playground",)
TEMPLATES = "bot/page/templates"
HEADER = """\
msgid ""
msgstr ""
"Language: {locale}\\n"
"MIME-Version: 1.0\\n"
"Content-Type: text/plain; charset=utf-8\\n"
"Content-Transfer-Encoding: 8bit\\n"
"Plural-Forms: {plurals};\\n"
"""

Id = str | tuple[str, str]


@dataclass(frozen=True)
class Finding:
    """A message id in the code, or (with `id` None) a call in which none can be found."""

    id: Id | None
    file: str
    line: int


def in_the_code(root: Path = ROOT) -> list[Finding]:
    """Every message of the code, and every call that hides one, file by file."""
    findings = []
    for path in sorted(path for place in PLACES for path in (root / place).rglob("*.py")):
        file = path.relative_to(root).as_posix()
        if not file.startswith(ELSEWHERE):
            findings += in_source(path.read_text("utf-8"), file)
    for path in sorted((root / TEMPLATES).rglob("*.html")):
        findings += in_template(path.read_text("utf-8"), path.relative_to(root).as_posix())
    return findings


def in_template(source: str, file: str) -> list[Finding]:
    """Find the messages of a Jinja template, where they must be written out as literals."""
    findings = []
    for call in Environment(autoescape=True).parse(source).find_all(nodes.Call):
        texts = [
            argument.value if isinstance(argument, nodes.Const) else None
            for argument in call.args[:2]
        ]
        match call.node:
            case nodes.Name(name="t"):
                findings.append(Finding(texts[0], file, call.lineno))
            case nodes.Getattr(node=nodes.Name(name="t"), attr="n"):
                findings.append(Finding(tuple(texts) if all(texts) else None, file, call.lineno))
    return findings


def in_source(source: str, file: str) -> list[Finding]:
    """The messages of one file."""
    return [
        Finding(message, file, node.lineno)
        for node in ast.walk(ast.parse(source, file))
        for message in _ids(node)
    ]


def _ids(node: ast.AST) -> Iterator[Id | None]:
    match node:
        case ast.Call(ast.Name("t" | "N_") | ast.Attribute(attr="t"), [first, *_]):
            yield from _texts(first)
        case ast.Call(
            ast.Attribute(ast.Name("t") | ast.Attribute(attr="t"), "n"), [first, *others]
        ):
            if not isinstance(first, ast.Starred):  # the `words` of some refusal
                yield _pair([first, *others])
        case ast.keyword(arg="help", value=ast.Constant(str(text))):
            yield text
        case ast.FunctionDef(decorator_list=[ast.Call(ast.Attribute(attr="command"))]):
            yield ast.get_docstring(node)
        case ast.ClassDef(body=body):
            for statement in body:
                yield from _words(statement)


def _words(node: ast.stmt) -> Iterator[Id | None]:
    match node:
        case ast.Assign([ast.Name("words")], ast.Tuple(forms)):
            yield _pair(forms)
        case ast.Assign([ast.Name("words")], text):
            yield from _texts(text)


def _texts(node: ast.expr) -> Iterator[str | None]:
    """The texts an argument may stand for; a name stands for what `N_` has marked elsewhere."""
    match node:
        case ast.Constant(str(text)):
            yield text
        case ast.IfExp(body=body, orelse=orelse):
            yield from _texts(body)
            yield from _texts(orelse)
        case ast.JoinedStr() | ast.BinOp() | ast.Constant() | ast.Starred():
            yield None
        case ast.Call(ast.Attribute(attr="format" | "join")):
            yield None


def _pair(arguments: list[ast.expr]) -> tuple[str, str] | None:
    match arguments[:2]:
        case [ast.Constant(str(singular)), ast.Constant(str(plural))]:
            return singular, plural
    return None


def key(message: Id) -> str:
    """What a catalogue calls a message by: a plural pair goes by its singular."""
    return message if isinstance(message, str) else message[0]


def path_of(locale: str) -> Path:
    """Where a catalogue rests."""
    return ROOT / "handlers" / "locales" / locale / "messages.po"


def catalogue(locale: str) -> Catalog:
    """A catalogue as it rests in its file."""
    with path_of(locale).open("rb") as file:
        return read_po(file, locale)


def brought_in_line(old: Catalog, findings: list[Finding]) -> Catalog:
    """The catalogue of all `findings`, with the words that `old` has for them."""
    new = Catalog(old.locale)
    files: dict[Id, list[tuple[str, int]]] = {}
    for finding in findings:
        if finding.id is not None:
            files.setdefault(finding.id, []).append((finding.file, 0))
    for message in sorted(files, key=lambda message: (min(files[message]), key(message))):
        known = old.get(key(message)) or old.obsolete.get(key(message))
        new.add(
            message,
            _kept(known, message, new.num_plurals),
            locations=sorted(set(files[message])),
            flags=known.flags & {"fuzzy"} if known else (),
            user_comments=known.user_comments if known else (),
        )
    return new


def _kept(known: Message | None, message: Id, plurals: int) -> str | tuple[str, ...]:
    translation = known.string if known else ""
    forms = translation if isinstance(translation, tuple | list) else (translation,)
    return forms[0] if isinstance(message, str) else (*forms, *[""] * plurals)[:plurals]


def written(catalog: Catalog) -> str:
    """The text of a catalogue's file: no dates, no line numbers, one line a text."""
    entries = BytesIO()
    write_po(
        entries, catalog, width=0, omit_header=True, ignore_obsolete=True, include_lineno=False
    )
    header = HEADER.format(locale=catalog.locale, plurals=catalog.plural_forms.rstrip(";"))
    return f"{header}\n{entries.getvalue().decode()}".rstrip("\n") + "\n"


def main() -> None:
    """Rewrite the catalogues and say what is left to do."""
    findings = in_the_code()
    for finding in findings:
        if finding.id is None:
            print(f"{finding.file}:{finding.line}: write the message out, so that it can be found")
    for locale in TRANSLATED:
        old = catalogue(locale)
        new = brought_in_line(old, findings)
        draft = path_of(locale).with_suffix(".new")
        draft.write_text(written(new), "utf-8")
        draft.replace(path_of(locale))
        for message in old:
            if message.id and message.id not in new:
                print(f"{locale}: dropped {message.id!r}: {message.string!r}")
        empty = [message for message in new if message.id and not all(_forms(message))]
        print(f"{locale}: {len(new)} messages, {len(empty)} to translate")
    sys.exit(any(finding.id is None for finding in findings))


def _forms(message: Message) -> list[str]:
    translation = message.string
    return list(translation) if isinstance(translation, tuple | list) else [translation]


if __name__ == "__main__":
    main()
