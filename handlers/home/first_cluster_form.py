"""The questions by which the first cluster is described in a chat."""

from dataclasses import dataclass, replace
from datetime import date, datetime

from sqlmodel import Session

from handlers.people.listed_units import complete_units
from handlers.toolkit.forms import Field, Form, make_line_reader
from handlers.toolkit.i18n import N_, Translator, choose_translator
from handlers.toolkit.steering import require_name
from models.admin.actions.clusters import NewCluster, check_units
from models.admin.refusals import NoSuchOption
from models.admin.rules.unit_list import ListedRow, ListedUnit, read_list, split_pasted
from models.people.actions.person_names import read_name
from models.people.actions.signing_in.start_codes import find_answers
from models.people.rules.beginning import list_beginnings, read_beginning
from models.people.rules.unit_change import NAME_LIMIT
from models.shared.text import fold_text, make_spelling_key

NO_DEPUTY = "-"


@dataclass(frozen=True, slots=True)
class ClusterDraft:
    """The answers so far. `units` is the list as it was sent; the offices hold units' names."""

    name: str = ""
    units: str = ""
    head: str = ""
    deputy: str = ""
    beginning: str = ""
    person: str = ""

    def read_rows(self) -> list[ListedRow]:
        """Read the list, as the browser's set-up does."""
        return read_list(split_pasted(self.units))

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


def read_choice(text: str, choices: dict[str, str]) -> str:
    """Return the offered answer whose name or label was typed. Raises NoSuchOption.

    Without diacritics, the text must fit only one.
    """
    for make_key in (make_spelling_key, fold_text):
        fitting = [
            answer
            for answer, label in choices.items()
            if make_key(text) in (make_key(answer), make_key(label))
        ]
        if len(fitting) == 1:
            return fitting[0]
    raise NoSuchOption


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


def _read_units(text: str, _draft: ClusterDraft, _now: datetime) -> str:
    check_units(complete_units(ClusterDraft(units=text).list_units(), choose_translator()))
    return text


def _keep_choice(answer: str, _draft: ClusterDraft, _now: datetime) -> str:
    return answer


FIRST_CLUSTER = Form[ClusterDraft](
    Field("name", N_("What is the cluster called?"), make_line_reader(NAME_LIMIT), N_("Cluster")),
    Field(
        "units",
        N_("Please send all its units in one message: one per line, or separated by semicolons."),
        _read_units,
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
