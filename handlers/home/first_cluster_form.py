"""The questions by which the first cluster is described in a chat."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date, datetime
from operator import eq

from sqlmodel import Session

from handlers.people.listed_units import complete_units
from handlers.toolkit.forms import Field, Form, make_line_reader
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.normalization import split_words
from handlers.toolkit.i18n import N_, Translator, choose_translator
from handlers.toolkit.steering import require_name
from models.admin.actions.clusters import NewCluster, check_units
from models.admin.refusals import SeveralOptionsFit
from models.admin.rules.unit_list import ListedRow, ListedUnit, read_list, split_pasted
from models.people.actions.person_names import read_name
from models.people.actions.signing_in.start_codes import find_answers
from models.people.rules.beginning import list_beginnings, read_beginning
from models.people.rules.unit_change import NAME_LIMIT
from models.shared.grammar.vocabulary import (
    BARE_NO,
    BARE_OPENINGS,
    is_acknowledgement,
    strip_courtesies,
)
from models.shared.text import fold_text, make_spelling_key

NO_DEPUTY = "-"
_NEXT_MESSAGE = "\f"
"""Stands between the messages of a list, since each may have a form of its own."""
_SALUTATION = re.compile(
    r"(?:(?:xin|kinh) chao|hello|good (?:morning|afternoon|evening)|(?:hi|hey) there)\b"
    r"|(?:hi|hey|alo|chao(?: \w+)?)[,!]"
)
_NOBODY = BARE_NO | {"none", "nobody"}
_BESIDE_NOBODY = frozenset(
    split_words("có cần ai đơn vị nào cụm khối phó there is we have one deputy head yet")
)


@dataclass(frozen=True, slots=True)
class ClusterDraft:
    """The answers so far. `units` is the list as it was sent; the offices hold units' names."""

    name: str = ""
    units: str = ""
    head: str = ""
    deputy: str = ""
    beginning: str = ""
    person: str = ""
    unlisted: str = ""
    """Her last message, if it may name units that are not in the list."""

    def read_rows(self) -> list[ListedRow]:
        """Read the list, as the browser's set-up does. A later message may repeat units."""
        rows: list[ListedRow] = []
        for message in self.units.split(_NEXT_MESSAGE):
            known = {make_spelling_key(row.unit.name) for row in rows if row.is_unit}
            listed = read_list(split_pasted(message))
            rows += [row for row in listed if make_spelling_key(row.unit.name) not in known]
        return rows

    def list_new_units(self, text: str) -> list[str]:
        """List the names of the units that a further message would add."""
        longer = replace(self, units=self.units + _NEXT_MESSAGE + text)
        return [unit.name for unit in longer.list_units()[len(self.list_units()) :]]

    def add_units(self, text: str) -> ClusterDraft:
        """Return the draft with a further message of units. Raises what `check_units` raises."""
        return replace(self, units=_check_list(self.units + _NEXT_MESSAGE + text))

    def list_units(self) -> list[ListedUnit]:
        """List the units with the offices that were chosen, whatever the list says of those."""
        offices = {self.head: "head", self.deputy: "deputy"}
        units = (row.unit for row in self.read_rows() if row.is_unit)
        return [
            replace(
                unit,
                office=offices.get(unit.name, ""),
                person=self.person if unit.name == self.head else unit.person,
            )
            for unit in units
        ]


def load_draft(session: Session, chat_id: int, today: date) -> ClusterDraft | None:
    """Return the chat's draft; None unless it has used a start code."""
    answers = find_answers(session, chat_id)
    if answers is None:
        return None
    draft = ClusterDraft(**answers)
    is_offered = any(choice.key == draft.beginning for choice in list_beginnings(today))
    return draft if is_offered else replace(draft, beginning="")  # she may have paused for months


def map_choices(name: str, draft: ClusterDraft, today: date, t: Translator) -> dict[str, str]:
    """Map the answers that a field offers to their labels; empty if its answer is typed."""
    if name == "beginning":
        return {choice.key: choice.describe(t).unescape() for choice in list_beginnings(today)}
    if name == "head":
        return {unit.name: unit.short_name for unit in draft.list_units()}
    if name == "deputy":
        others = {x.name: x.short_name for x in draft.list_units() if x.name != draft.head}
        return {**others, NO_DEPUTY: t("No deputy").unescape()}
    return {}


def find_choice(text: str, choices: dict[str, str]) -> str | None:
    """Find the offered answer whose name or label was typed, whole or in part: “tư pháp”.

    Raises SeveralOptionsFit.
    """
    if NO_DEPUTY in choices and _says_nobody(text):
        return NO_DEPUTY

    typed = strip_courtesies(text).strip(" .!")
    fitting = _list_fitting(text, choices, eq)
    if not fitting and any(map(str.isalpha, typed)):  # a bare number may mean a line
        named = {answer: label for answer, label in choices.items() if answer != NO_DEPUTY}
        fitting = _list_fitting(typed, named, lambda name, part: f" {part} " in f" {name} ")
    if len(fitting) > 1:
        raise SeveralOptionsFit(typed)
    return fitting[0] if fitting else None


def _list_fitting(
    text: str, choices: dict[str, str], fits: Callable[[str, str], bool]
) -> list[str]:
    """List the answers that fit a text with its diacritics, or else without them."""
    for make_key in (make_spelling_key, fold_text):
        fitting = [
            answer
            for answer, label in choices.items()
            if any(fits(make_key(name), make_key(text)) for name in (answer, label))
        ]
        if fitting:
            return fitting
    return []


def _says_nobody(text: str) -> bool:
    words = set(split_words(strip_courtesies(text))) - _BESIDE_NOBODY
    return bool(words) and words <= _NOBODY


def is_greeting(text: str) -> bool:
    """Say whether a text only greets, thanks or asks for the home screen."""
    matcher = load_matcher()
    words = tuple(word for word in matcher.split(text) if word not in BARE_OPENINGS)
    return not words or is_acknowledgement(text) or matcher.find_exact(words) == "home"


def opens_with_greeting(text: str) -> bool:
    """Say whether a text begins as no name does: “Xin chào các đồng chí”, “Hi, I'm Chloe”."""
    return bool(_SALUTATION.match(fold_text(text)))


def describe_new_cluster(draft: ClusterDraft, today: date) -> NewCluster:
    """Describe the cluster in the installation's language, since an app's is rarely chosen."""
    t = choose_translator()
    first = read_beginning(draft.beginning, today)
    return NewCluster(
        name=draft.name,
        council=t("Emulation and Commendation Council").unescape(),
        year=first.year,
        units=complete_units(draft.list_units(), t),
        locale=t.locale,
        year_kind=first.year_kind,
        first_step=first.step,
    )


def _check_list(text: str) -> str:
    check_units(complete_units(ClusterDraft(units=text).list_units(), choose_translator()))
    return text


def _keep_choice(answer: str, _draft: ClusterDraft, _now: datetime) -> str:
    return answer


FIRST_CLUSTER = Form[ClusterDraft](
    Field("name", N_("What is the cluster called?"), make_line_reader(NAME_LIMIT), N_("Cluster")),
    Field(
        "units",
        N_("Please send all its units in one message: one per line, or separated by semicolons."),
        lambda text, _draft, _now: _check_list(text),
        N_("Units"),
        follows=lambda draft, _today: replace(draft, head="", deputy=""),
    ),
    Field(
        "head",
        N_("Which unit is yours? It will head the cluster."),
        _keep_choice,
        N_("Your unit"),
        follows=lambda draft, _today: replace(draft, deputy=""),
    ),
    Field("deputy", N_("Which unit is the deputy head?"), _keep_choice, N_("Deputy head")),
    Field("beginning", N_("What comes next?"), _keep_choice, N_("What comes next")),
    Field(
        "person",
        N_("What is your full name?"),
        lambda text, _draft, _now: read_name(require_name(text)),
        N_("Your name"),
    ),
)
