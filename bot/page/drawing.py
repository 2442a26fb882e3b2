"""The page as HTML: complete without scripts, every name and title as text."""

import re
from collections.abc import Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from urllib.parse import quote

from markupsafe import Markup, escape

from bot.page import fields, tables
from bot.page.channel import Aside, Handed
from bot.page.templating import render
from handlers.i18n import Translator

FEW = 3
"""Letters that stand open above the card; earlier ones are folded."""
ONE_LENGTH = 32 * 1024
"""Bytes of a card with a choice that is not cast yet: encryption hides words, not lengths."""
_TAG = re.compile(r"<[^<>]*>")
_KNOWN = re.compile(
    r'</?(?:b|i|u|s|code|pre|blockquote)>|<blockquote expandable>|<a href="https?://[^"<>]*">|</a>'
)


@dataclass(frozen=True, slots=True)
class Letter:
    """A letter that stands above the card."""

    id: int
    screen: Mapping[str, Any] = field(repr=False)
    at: datetime


@dataclass(frozen=True, slots=True)
class View:
    """All that a person's page shows."""

    text: str = field(repr=False)
    rows: Sequence[Sequence[Mapping[str, str]]] = field(repr=False)
    route: str
    asks: bool
    takes: bool
    veiled: bool
    letters: Sequence[Letter]
    fields: Sequence[Mapping[str, Any]]
    """What is asked all at once."""
    expects: str
    """What a picker gives as the answer, if one does."""
    table: Mapping[str, Any] | None
    listed: str
    """A table for wide screens, and the part of the text that it replaces there."""
    version: str
    """Changes when anything of this does."""
    question: str = ""
    """The route that takes a typed answer."""

    @property
    def draft_key(self) -> str:
        """The key under which the browser keeps unsent text; empty where it must keep none."""
        if self.veiled or self.route.startswith("ballot."):
            return ""
        # Without the question's numbers: a colleague's change raises the version among them.
        words = [each for each in self.question.split(":") if not each.isdecimal()]
        return " ".join([self.route, *words])

    @property
    def leads(self) -> bool:
        """Whether a button is the next step; else it is what is written, or any button."""
        return any(each.get("style") == "primary" for row in self.rows for each in row)


def formatted(text: str) -> Markup:
    """What a screen says; a tag that no screen has is shown as text."""
    # Screens are made of Markup: the names in them are escaped already.
    known = _TAG.sub(lambda tag: tag[0] if _KNOWN.fullmatch(tag[0]) else str(escape(tag[0])), text)
    return Markup(known)  # noqa: S704


def page(title: str, body: Markup, t: Translator) -> str:
    """A whole document."""
    return str(
        Markup(
            '<!doctype html><html lang="{locale}"><head><meta charset="utf-8">'
            '<meta name="viewport" content="width=device-width, initial-scale=1">'
            '<meta name="color-scheme" content="light dark"><title>{title}</title>'
            '<link rel="icon" href="/look/icon.svg">'
            '<link rel="apple-touch-icon" href="/look/icon-192.png">'
            '<link rel="manifest" href="/look/app.webmanifest">'
            '<link rel="stylesheet" href="/look/ground.css"><link rel="stylesheet" '
            'href="/look/page.css"><script src="/look/page.js" defer></script></head>'
            "<body>{body}</body></html>"
        ).format(locale=t.locale, title=title, body=body)
    )


_NAME = Markup('<img src="/look/icon.svg" alt="" width="34" height="34">{}')


def _header(t: Translator, more: str = "", home: str = "") -> Markup:
    """`home`: the way to the home card; else to the page as it is."""
    name = _NAME.format(t("Emulation cluster"))
    return Markup('<header class="top">{}{}</header>').format(
        home or Markup('<a href="/" class="name">{}</a>').format(name), more
    )


def _home(view: View, form: str, t: Translator) -> Markup:
    return Markup(
        '<form method="post" action="/bam"><input type="hidden" name="form" value="{}"><input '
        'type="hidden" name="seen" value="{}"><button class="name" name="to" value="home.show" '
        'title="{}">{}</button></form>'
    ).format(form, view.route, t("🏠 Home"), _NAME.format(t("Emulation cluster")))


def talk(view: View, aside: Aside, form: str, t: Translator, above: str = "") -> str:
    """Letters, the card below them (`above` it what the way in has to say), and where to write."""
    more = Markup('<a class="quiet" href="/may">{}</a>').format(t("Devices"))
    body = Markup(
        '{header}<main id="talk" data-seen="{seen}" data-draft="{draft}">'
        "{letters}{above}{card}{table}{composer}</main>"
    ).format(
        header=_header(t, more, _home(view, form, t)),
        seen=view.version,
        draft=view.draft_key,
        letters=_letters(view.letters, form, t),
        above=above,
        card=_card(view, aside, form, t),
        table=_form(view, aside, form, t, inside=False),
        composer=_composer(view, aside, form, t),
    )
    return page(str(t("Emulation cluster").striptags()), body, t)


def _letters(letters: Sequence[Letter], form: str, t: Translator) -> Markup:
    drawn = [
        Markup(
            '<article class="letter" id="letter-{id}"><div class="words">{words}</div><time>{at}'
            "</time>{keys}</article>"
        ).format(
            id=each.id,
            words=formatted(each.screen["text"]),
            at=t.moment(each.at),
            keys=_keys(each.screen["rows"], form, each.id, "", sticks=False),
        )
        for each in letters
    ]
    earlier, last = drawn[:-FEW], drawn[-FEW:]
    folded = Markup("<details><summary>{}</summary>{}</details>").format(
        t.n("%(count)s earlier message", "%(count)s earlier messages", len(earlier)),
        Markup().join(earlier),
    )
    return (folded if earlier else Markup()) + Markup().join(last)


def _card(view: View, aside: Aside, form: str, t: Translator) -> Markup:
    words = formatted(view.text)
    card = Markup(
        '<section id="card" class="card" aria-label="{label}" tabindex="-1">{files}{toast}'
        '<div class="words">{words}</div>{table}{secrets}{form}{keys}</section>'
    ).format(
        label=t("What is to be done now"),
        files=Markup().join(_file(each, t) for each in aside.files),
        toast=_toast(aside, words),
        words=tables.without(words, view.listed) if view.table else words,
        table=_wide(view, form),
        secrets=Markup().join(
            Markup('<div class="secret"><div class="words">{}</div>{}</div>').format(
                formatted(str(each)),
                Markup('<button type="button" class="copy key" hidden>{}</button>').format(
                    t("Copy this message")
                ),
            )
            for each in aside.secrets
        ),
        form=_form(view, aside, form, t, inside=True),
        keys=_keys(
            view.rows,
            form,
            0,
            view.route,
            sticks=True,
            there={to for _, to in view.table["rows"]} if view.table else frozenset(),
        ),
    )
    if not view.veiled:
        return card
    short = -len(card.encode()) % ONE_LENGTH
    return card + " " * short


def _toast(aside: Aside, words: Markup) -> Markup:
    """What a press has led to, unless the card says so itself."""
    said = " ".join(aside.toast.removesuffix("…").split())
    if not said or said in " ".join(words.striptags().split()):
        return Markup()
    role = "alert" if aside.loud else "status"
    return Markup('<p class="toast" role="{}">{}</p>').format(role, aside.toast)


def _file(each: Handed, t: Translator) -> Markup:
    address = f"/f/{each.key}/{quote(each.name or 'anh.jpg', safe='')}"
    shown = (
        Markup('<img src="{}" alt="{}">').format(address, each.name or t("Picture"))
        if each.photo
        else Markup("<b>📄 {}</b><small>{}</small>").format(each.name, t("Press to save"))
    )
    caption = formatted(str(each.caption))
    return Markup('<p class="file"><a href="{}" download>{}</a>{}</p>').format(
        address, shown, caption
    )


def _keys(
    rows: Iterable[Sequence[Mapping[str, str]]],
    form: str,
    message: int,
    route: str,
    *,
    sticks: bool,
    there: AbstractSet[str] = frozenset(),
) -> Markup:
    """Buttons; on a wide screen without those whose way is `there`, in a table."""
    rows = list(rows)
    if not rows:
        return Markup()
    primary = [any(each.get("style") == "primary" for each in row) for row in rows]
    following = primary.index(True) if True in primary else None
    drawn = [
        Markup('<div class="row{}{}">{}</div>').format(
            " next" if sticks and number == following else "",
            " narrow" if all(each.get("to") in there for each in row) else "",
            Markup().join(_key(each) for each in row),
        )
        for number, row in enumerate(rows)
    ]
    return Markup('<form method="post" action="/bam" class="keys">{}{}</form>').format(
        _marks(form, message, route), Markup().join(drawn)
    )


def _marks(form: str, message: int, route: str) -> Markup:
    """What goes with every press: the form's own number, and on what it was made."""
    return Markup(
        '<input type="hidden" name="form" value="{}"><input type="hidden" name="message" '
        'value="{}"><input type="hidden" name="seen" value="{}">'
    ).format(form, message, route)


def _key(each: Mapping[str, str]) -> Markup:
    style = f"key key-{each['style']}" if each.get("style") else "key"
    if address := each.get("url"):
        safe = address if address.startswith(("https://", "http://")) else "/"
        return Markup(
            '<a class="{}" href="{}" target="_blank" rel="noopener noreferrer">{} ↗</a>'
        ).format(style, safe, each["label"])
    return Markup('<button class="{}" name="to" value="{}">{}</button>').format(
        style, each.get("to", ""), each["label"]
    )


def _wide(view: View, form: str) -> Markup:
    if not view.table:
        return Markup()
    return Markup('<form method="post" action="/bam" class="wide">{}{}</form>').format(
        _marks(form, 0, view.route), tables.wide(view.table)
    )


def _form(view: View, aside: Aside, form: str, t: Translator, *, inside: bool) -> Markup:
    """What is asked together: in the card where nothing else leads on, else folded below it."""
    if not view.fields or inside is view.leads:
        return Markup()
    marks = Markup(
        '<input type="hidden" name="form" value="{}"><input type="hidden" name="seen" value="{}">'
    ).format(form, view.route)
    draw = fields.form if inside else fields.table
    return draw(list(view.fields), aside.filled, marks, t)


def _composer(view: View, aside: Aside, form: str, t: Translator) -> Markup:
    typed = "" if view.veiled else aside.typed  # all of a person's browsers share the aside
    if not view.fields and aside.filled:  # the form is gone that it was for
        typed = "\n".join(filter(None, aside.filled.values()))
    wanted = ((view.asks or view.takes) and not view.fields) or bool(typed)
    composer = Markup(
        '<form method="post" action="/gui" enctype="multipart/form-data" class="composer{sticks}">'
        '<input type="hidden" name="form" value="{form}"><input type="hidden" name="seen" '
        'value="{route}"><label for="text">{label}</label>{field}<div class="row"><label '
        'class="key attach">{attach}<input type="file" name="file"></label><button class="key '
        'key-primary">{send}</button></div></form>'
    ).format(
        sticks="" if view.leads or not view.asks else " next",
        form=form,
        route=view.route,
        label=t("Your answer") if view.asks else t("Write here"),
        field=fields.answer(view.expects, typed, t),
        attach=t("📎 File"),
        send=t("Send"),
    )
    if wanted:
        return composer
    return Markup('<details class="write"><summary>{}</summary>{}</details>').format(
        t("Write, or send a file"), composer
    )


def plain_notice(words: Markup, t: Translator) -> str:
    """Render an error page: a sentence, and the way back."""
    return render("notice.html", t, words=words)
