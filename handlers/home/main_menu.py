"""The one main menu, which the home screen, the page's ☰ and its sidebar all show."""

from typing import NamedTuple

from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.screen import Button, button


class MenuLine(NamedTuple):
    """A line of the main menu."""

    label_id: str
    route: str
    """Opens the section of the reader's current cluster."""
    menu: str = ""
    """Opens it for a given cluster: a chat's message outlives a change of cluster."""
    subjects: tuple[str, ...] = ()
    """The routes that belong to it, by their first word."""

    def translate(self, t: Translator) -> str:
        """Return the line's label."""
        return t(self.label_id)


SCORING = MenuLine(
    N_("Scoring"),
    "section.scoring",
    "menu.scoring",
    ("sheet", "workbook", "cross", "evidence", "board", "appraisal", "proxy", "criteria", "period"),
)
SECTIONS = (
    SCORING,
    MenuLine(
        N_("Meetings, votes"),
        "section.meeting",
        "menu.meetings",
        (
            "meeting",
            "invited",
            "rollcall",
            "chair",
            "voting",
            "quick",
            "ballot",
            "results",
            "revote",
            "agreement",
        ),
    ),
    MenuLine(N_("Results"), "section.results", subjects=("ranking", "objections")),
    MenuLine(
        N_("More sections"),
        "section.more",
        "menu.all",
        ("menu", "announce", "calendar", "report", "consult", "people", "settings"),
    ),
)


def list_section_buttons(cluster_id: int, t: Translator) -> list[Button]:
    """Return the main menu of a cluster as buttons."""
    return [
        button(section.translate(t), section.menu, cluster_id, role="menu")
        if section.menu
        else button(section.translate(t), section.route, role="menu")
        for section in SECTIONS
    ]


def find_section(route: str) -> MenuLine | None:
    """Return the section to which a screen belongs."""
    name = route.partition(":")[0]
    for section in SECTIONS:
        if name in (section.route, section.menu) or name.partition(".")[0] in section.subjects:
            return section
    return None
