"""Reminders as they are read: what is owed, until when, and a button to do it or put it off."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.paging import paged
from handlers.reminders.duty_view import (
    Names,
    duty_button,
    duty_lines,
    duty_name,
    duty_until,
    lay_out_duty,
    thing_name,
)
from handlers.screen import Button, Screen, blocks, button, compose, lines, to_plain_text
from handlers.words import bold, deadline, home_button, quote
from models.reminders.rules.ladder import Tone
from models.reminders.rules.plan import Item, loudest
from models.shared.duties import Duty

MOST_BUTTONS = 4
ON_A_PAGE = 6
LISTED = 12
"""Units that are named as being behind; of more, the number."""


@dataclass(frozen=True, slots=True)
class Reminder:
    """All that one person is reminded of at one time."""

    items: Sequence[Item]
    names: Names
    late: datetime | None = None
    """When it should have come, if it comes late."""

    @property
    def own(self) -> list[Duty]:
        """What the person's own units owe."""
        return [item.duty for item in self.items if item.own]

    @property
    def behind(self) -> Mapping[tuple[int, str], list[Duty]]:
        """What other units owe, by cluster and by what it is."""
        found: dict[tuple[int, str], list[Duty]] = {}
        for item in self.items:
            if not item.own:
                found.setdefault((item.duty.cluster_id, item.duty.thing), []).append(item.duty)
        return found


def reminder(state: Reminder, now: datetime, t: Translator) -> Screen:
    """Draw the nearest duty as a card and list the others. A calm reminder makes no sound."""
    own, late = state.own, state.late
    card = Layout(t("For the head's information: units that have not finished."))
    if own:
        card = lay_out_duty(own[0], state.names, now, t)
        card = replace(card, title=t("Reminder: %(what)s", what=card.title))
    others = (lay_out_duty(duty, state.names, now, t) for duty in own[1:MOST_BUTTONS])
    layout = replace(
        card,
        entries=(*map(_make_entry, others), *_behind(state, now, t)),
        footnote=lines(
            len(own) > MOST_BUTTONS and _more(len(own) - MOST_BUTTONS, t),
            late and t("Late reminder: it was to come at %(when)s.", when=t.moment(late)),
        ),
    )
    silent = loudest(state.items) is Tone.CALM
    return compose(layout, tuple(_rows(state, t)), silent=silent, tells=tuple(_tells(state, t)))


def _make_entry(card: Layout) -> Entry:
    note = _join(
        card.context, card.figure.to_text() if card.figure else "", *card.body.splitlines()
    )
    return Entry(
        card.title,
        status=card.status and replace(card.status, label=card.due or card.status.label),
        note=note,
    )


def _join(*parts: str | None) -> Markup:
    return Markup(" · ").join(filter(None, parts))


PASTED_AT_MOST = 300
"""Characters of a text for another messenger: it must fit a notification there."""
PEOPLE_SHOWN = 12


@dataclass(frozen=True, slots=True)
class Silent:
    """Units whom nothing tells that a reminder has come, and what they owe."""

    cluster_name: str
    people: Sequence[tuple[str, str]]
    """For each unit, the names of its people (empty if nobody has joined) and its own."""
    nearest: Duty
    page: str
    """The address of the page, if others can open it."""
    checkpoint: str = ""
    others: Sequence[Duty] = ()


def pass_on(state: Silent, now: datetime, t: Translator) -> Screen:
    """List the units, with a text without any name to put into the group that they do read."""
    named = [
        Markup("• {}: {}").format(unit, people or t("has not joined"))
        for people, unit in state.people[:PEOPLE_SHOWN]
    ]
    more = len(state.people) - len(named)
    layout = Layout(
        t.n(
            "📣 %(count)s unit must be told by hand",
            "📣 %(count)s units must be told by hand",
            len(state.people),
        ),
        body=blocks(
            lines(*named, more > 0 and t("… and %(more)s more", more=more)),
            t("No reminder reaches them. Please copy this into the cluster's Zalo group:"),
            quote(_pasted(state, now, t)),
        ),
    )
    return compose(layout, ((home_button(t),),))


def _pasted(state: Silent, now: datetime, t: Translator) -> str:
    """Say what is owed and until when, as many things as fit; no names, points or choices."""
    opens = t("Open: %(page)s", page=state.page) if state.page else ""
    ending = ". ".join(filter(None, (state.checkpoint, to_plain_text(opens, PASTED_AT_MOST))))
    room = PASTED_AT_MOST - len(ending) - 1
    first, *others = (
        Markup("{}. {}.").format(thing_name(duty, t), duty_until(duty, now, t)).striptags()
        for duty in (state.nearest, *state.others)
    )
    text = f"{state.cluster_name}: {first}"
    for sentence in others:
        if len(text) + len(sentence) < room:
            text = f"{text} {sentence}"
    return f"{to_plain_text(text, room)} {ending}".strip()


def followed_up(
    state: Reminder, done: Sequence[str], missed: Sequence[str], now: datetime, t: Translator
) -> Screen:
    """An old reminder: what is done is said to be done, what is left is still there.

    `missed` are sheets that were never handed in: that is no “done”, and has consequences.
    """
    told = lines(
        *(t("✅ Done, or no longer asked: %(what)s", what=words) for words in done),
        *(t("❌ <b>NOT SUBMITTED</b>: %(what)s", what=words) for words in missed),
        missed
        and t(
            "It is not taken any more. Without it the unit is neither ranked nor proposed for "
            "honours. The unit is asked to contact the head of the cluster at once."
        ),
    )
    if not state.items:
        return Screen(told, ((home_button(t),),))
    left = reminder(state, now, t)
    return left.with_notice(told) if told else left


def overtaken(slot: datetime, told: Sequence[str], t: Translator) -> Screen:
    """A reminder after which another one came: one line, so that no two say the same."""
    what = Markup("; ").join(told)
    said = t("Reminded on %(day)s: %(what)s. See the later reminder.", day=t.day(slot), what=what)
    return Screen(said, ((home_button(t),),))


def _more(count: int, t: Translator) -> Markup:
    return t.n("And %(count)s more thing.", "And %(count)s more things.", count)


def _behind(state: Reminder, now: datetime, t: Translator) -> Iterable[Entry]:
    for duties in state.behind.values():
        units = sorted({state.names.units.get(duty.unit_id, "") for duty in duties})
        who = t.n(
            "%(count)s unit has not finished: %(units)s.",
            "%(count)s units have not finished: %(units)s.",
            len(units),
            units=_named(units, t),
        )
        cluster = state.names.clusters.get(duties[0].cluster_id)
        yield Entry(
            thing_name(duties[0], t), note=_join(cluster, deadline(duties[0].due_at, now, t), who)
        )


def _named(units: Sequence[str], t: Translator) -> str:
    return t.joined(units) if len(units) <= LISTED else f"{', '.join(units[:LISTED])}, …"


def _rows(state: Reminder, t: Translator) -> Iterable[tuple[Button, ...]]:
    for number, duty in enumerate(state.own[:MOST_BUTTONS]):
        yield (duty_button(duty, state.names, t, first=number == 0),)
    if state.behind:
        cluster_id = next(iter(state.behind.values()))[0].cluster_id
        style = "" if state.own else "primary"
        yield (button(t("📨 The cluster's reminders"), "reminders.plan", cluster_id, style=style),)
    if not all(duty.is_expected for duty in state.own):
        yield (
            button(t("⏰ In 3 hours"), "reminders.snooze", "hours", role="link"),
            button(t("⏰ Tomorrow morning"), "reminders.snooze", "morning", role="link"),
        )


def _tells(state: Reminder, t: Translator) -> Iterable[tuple[str, str]]:
    for item in state.items:
        words = duty_name(item.duty, state.names, t)
        if not item.own:
            unit = state.names.units.get(item.duty.unit_id, "")
            words = Markup("{}: {}").format(unit, thing_name(item.duty, t))
        yield item.duty.key, str(words.striptags())


def snoozed(until: datetime, t: Translator) -> Markup:
    """The reminder will come again."""
    return t("⏰ The reminder will come again at %(when)s.", when=t.moment(until))


def mine(duties: Sequence[Duty], names: Names, page: int, now: datetime, t: Translator) -> Screen:
    """Everything that my units owe, the nearest first."""
    here = paged(duties, page, ON_A_PAGE, "reminders.mine")
    nothing = t("Nothing is waiting for the unit just now. A message will come when something is.")
    text = blocks(
        bold(t("🗂 What is to be done")),
        *(duty_lines(duty, names, now, t) for duty in here.rows),
        not duties and nothing,
    )
    rows = [
        (duty_button(duty, names, t, first=number == 1),)
        for number, duty in enumerate(here.rows, here.first)
    ]
    home = (home_button(t),)
    return Screen(text, (*rows, *here.turning, home), route="reminders.mine")
