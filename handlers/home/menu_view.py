"""The menus behind the home screen, grouped by what people do."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from markupsafe import Markup

from handlers.consultation.words import name_document
from handlers.formatting import name_report, period_name
from handlers.home.recent_decisions import offer_repairs
from handlers.home.tasks.task import strip_leading_emoji
from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.navigation import make_home_row
from handlers.paging import page_menu
from handlers.scoring.appraising.explanations_view import list_appraisal_buttons
from handlers.scoring.cross_scoring.cross_view import list_menu_rows as cross_rows
from handlers.screen import Button, Role, Screen, button, compose
from models.consultation.queries import ListedConsultation
from models.meetings.queries.meeting import ListedMeeting
from models.meetings.tables import MeetingKind
from models.people.access import Right, Seat, has_right
from models.people.rules.features import Feature
from models.scoring.queries.appraisal_overview import AppraisalSummary
from models.scoring.queries.cross_scores import Crossing
from models.scoring.queries.progress_board import Board
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode
from models.shared.topic_names import cluster_topic
from models.voting.queries.agenda import ListedSession


@dataclass(frozen=True, slots=True)
class MenuFacts:
    """The facts that decide which menu items a person has in a cluster."""

    seat: Seat
    year: int
    """The year under review, whose honours, record and handover the menus open."""
    features: frozenset[Feature]
    page: int
    board: Board | None = None
    sheet_id: int | None = None
    """The unit's own sheet of the last period."""
    crossing: Crossing | None = None
    told: AppraisalSummary | None = None
    """What the unit has been told of its appraisal."""
    unread: int = 0
    several: bool = False
    """Quarters or months are scored too, so there are more periods than the last to see."""

    @property
    def cluster_id(self) -> int:
        """The id of the seat's cluster."""
        return self.seat.cluster_id


@dataclass(frozen=True, slots=True)
class Papers:
    """The papers of a cluster that its menu lists."""

    sheets: Sequence[tuple[int, PeriodCode, int]] = ()
    """The unit's own sheets: (id, code, year)."""
    tables: Sequence[tuple[int, PeriodCode, int]] = ()
    """Periods whose score table the reader may see."""
    sessions: Sequence[ListedSession] = ()
    meetings: Sequence[ListedMeeting] = ()
    reports: Sequence[tuple[int, PeriodCode]] = ()
    """The reviews that have unit reports: (year, which half)."""
    dossiers: Sequence[tuple[int, date, str]] = ()
    """The dossiers that were sent: (year, day, number of the receipt)."""
    agreements: Sequence[tuple[int, int]] = ()
    """The years' agreements: (id, year)."""
    drafts: Sequence[ListedConsultation] = ()
    """What the units were asked to comment on."""
    planned: bool = False
    """The calendar is in force."""


def restyle_button(way: Button, role: Role = "menu") -> Button:
    """Return a button in that role, without its emoji and its emphasis."""
    labels = strip_leading_emoji(way.label), strip_leading_emoji(way.full_label)
    return replace(way, label=labels[0], full_label=labels[1], style="", role=role)


def _render_menu(
    title: Markup, menu: MenuFacts, name: str, choices: Sequence[Button], t: Translator
) -> Screen:
    page = page_menu(choices, menu.page, f"menu.{name}", menu.cluster_id)
    rows = (
        *((restyle_button(choice),) for choice in page.rows),
        *page.turning,
        make_home_row(t),
    )
    body = "" if choices else t("Nothing is here yet.")
    layout = Layout(title, section=menu.seat.cluster_name, body=body)
    return compose(layout, rows, route=page.route, topic=cluster_topic(menu.cluster_id))


def render_more_menu(ways: MenuFacts, t: Translator) -> Screen:
    """Draw the menu of what the home screen has no room for."""
    cluster_id, activities = ways.cluster_id, _list_activities(ways, t)
    unread = t("Announcements (%(count)s)", count=ways.unread)
    grouped = button(t("Emulation activities"), "menu.news", cluster_id)
    buttons = [
        button(t("What is to be done"), "reminders.mine"),
        button(unread if ways.unread else t("Announcements"), "announce.list", cluster_id),
        button(t("Calendar"), "calendar.show", cluster_id),
        button(t("Papers, files"), "menu.papers", cluster_id),
        grouped if len(activities) > 1 else activities[0],
        button(t("The cluster"), "menu.cluster", cluster_id),
        button(t("Settings"), "settings.show"),
        button(t("Help"), "help.show"),
    ]
    return _render_menu(t("Other sections"), ways, "all", buttons, t)


def render_scoring_menu(ways: MenuFacts, t: Translator) -> Screen:
    """Draw the menu of periods, sheets and score tables."""
    return _render_menu(t("Scoring"), ways, "scoring", _list_scoring_buttons(ways, t), t)


def render_meetings_menu(ways: MenuFacts, t: Translator) -> Screen:
    """Draw the menu of meetings, votes, honours and the handover."""
    buttons = _list_meeting_buttons(ways, t)
    if has_right(ways.seat, Right.RUN):
        buttons.append(button(t("Quick vote"), "quick.new", ways.cluster_id))
        buttons.append(button(t("Calendar"), "calendar.show", ways.cluster_id))
    return _render_menu(t("Conferences, votes"), ways, "meetings", buttons, t)


def render_activities_menu(ways: MenuFacts, t: Translator) -> Screen:
    """Draw the menu of the agreement and the optional features that are switched on."""
    return _render_menu(t("Emulation activities"), ways, "news", _list_activities(ways, t), t)


def _list_activities(menu: MenuFacts, t: Translator) -> list[Button]:
    optional = {
        Feature.MOVEMENTS: (t("🚩 Movements"), "movement.list"),
        Feature.REGISTRATION: (t("📝 Registration"), "registration.year"),
        Feature.CONSULTATION: (t("💬 Comments on drafts"), "consult.list"),
        Feature.PRACTICES: (t("💡 Good practices"), "practice.list"),
    }
    return [
        button(t("✍️ Emulation agreement"), "agreement.year", menu.cluster_id),
        *(
            button(*target, menu.cluster_id)
            for feature, target in optional.items()
            if feature in menu.features
        ),
    ]


def render_cluster_menu(ways: MenuFacts, t: Translator) -> Screen:
    """Draw the menu of the cluster's people, reminders and record."""
    return _render_menu(t("The cluster"), ways, "cluster", _list_cluster_buttons(ways, t), t)


def _list_scoring_buttons(menu: MenuFacts, t: Translator) -> list[Button]:
    buttons, board = [], menu.board
    if menu.sheet_id is not None:
        buttons.append(button(t("📋 The unit's sheet"), "sheet.show", menu.sheet_id))
    if board is not None:
        period = board.period
        label = t("📊 Progress board") if board.may_read else t("📊 Progress of the cluster")
        buttons.append(button(label, "board.show", period.period_id))
        if period.stage is not Stage.SCORING and (board.may_read or period.stage.is_open):
            buttons.append(button(t("🏆 Score table"), "ranking.show", period.period_id, 0))
        if board.may_appraise:
            buttons.append(button(t("⚖️ Appraisal"), "appraisal.show", period.period_id))
        if menu.told is not None:
            buttons += [
                choice for row in list_appraisal_buttons(menu.told, t)[:1] for choice in row
            ]
        if menu.crossing is not None:
            rows = cross_rows(menu.crossing, appraises=board.may_appraise, t=t)
            buttons += [choice for row in rows for choice in row]
    if menu.several:
        buttons.append(button(t("🗂 All periods"), "period.all", menu.cluster_id))
    if has_right(menu.seat, Right.RUN):
        buttons.append(button(t("🗓 Open a self-scoring period"), "period.new", menu.cluster_id))
    criteria = "criteria.show" if has_right(menu.seat, Right.RUN) else "criteria.table"
    return [*buttons, button(t("📑 Criteria table"), criteria, menu.cluster_id)]


def _list_meeting_buttons(menu: MenuFacts, t: Translator) -> list[Button]:
    honours = button(t("🏅 Honours"), "honours.show", menu.cluster_id, menu.year)
    return [
        button(t("🤝 Meetings"), "meeting.list", menu.cluster_id),
        button(t("🗳 Votes and results"), "agenda.list", menu.cluster_id),
        _offer_dossier(menu, t) if has_right(menu.seat, Right.RUN, menu.year) else honours,
        button(t("🤝 Handover"), "handover.show", menu.cluster_id, menu.year),
    ]


def _list_cluster_buttons(menu: MenuFacts, t: Translator) -> list[Button]:
    buttons = []
    if has_right(menu.seat, Right.INVITE):
        buttons.append(button(t("👥 Units, people"), "people.show", menu.cluster_id))
        buttons.append(button(t("Add a secretary"), "secretary.ask", menu.cluster_id))
    if unit_id := menu.seat.unit_id:
        buttons.append(button(t("Our representatives"), "seats.show", menu.cluster_id, unit_id))
    if has_right(menu.seat, Right.REMIND):
        buttons.append(button(t("📨 Reminders"), "reminders.plan", menu.cluster_id))
    buttons.append(button(t("Questions and replies"), "ask.list", menu.cluster_id))
    buttons.append(button(t("📖 Record"), "record.show", menu.cluster_id, menu.year))
    if has_right(menu.seat, Right.RUN):
        buttons.append(button(t("Optional features"), "features.list", menu.cluster_id))
    if has_right(menu.seat, Right.RUN) or menu.seat.finishes:
        buttons.append(offer_repairs(menu.cluster_id, t))
    return buttons


def render_papers_menu(ways: MenuFacts, papers: Papers, t: Translator) -> Screen:
    """List the papers of recent years. A button sends one, or opens the screen that has it."""
    return _render_menu(t("Papers, files"), ways, "papers", _list_paper_buttons(ways, papers, t), t)


def _offer_dossier(menu: MenuFacts, t: Translator) -> Button:
    label = t("🗂 Dossier of proposals for honours %(year)s", year=menu.year)
    return button(label, "dossier.show", menu.cluster_id, menu.year)


def _has_mid_year_review(menu: MenuFacts, papers: Papers) -> bool:
    return any(table[1:] == (PeriodCode.MID_YEAR, menu.year) for table in papers.tables) or any(
        meeting.kind is MeetingKind.MID_YEAR for meeting in papers.meetings
    )


def _list_paper_buttons(menu: MenuFacts, papers: Papers, t: Translator) -> list[Button]:
    buttons = []
    if has_right(menu.seat, Right.RUN, menu.year) and menu.year not in {
        year for year, _, _ in papers.dossiers
    }:
        buttons.append(_offer_dossier(menu, t))
    if has_right(menu.seat, Right.RUN, menu.year) and _has_mid_year_review(menu, papers):
        label = t("📝 The cluster's mid-year report %(year)s", year=menu.year)
        code = PeriodCode.MID_YEAR.value
        buttons.append(button(label, "report.review", menu.cluster_id, menu.year, code))
    buttons += [
        button(t("📋 Our sheet, %(period)s", period=period_name(code, year, t)), "sheet.paper", ref)
        for ref, code, year in papers.sheets
    ]
    buttons += [
        button(
            t("🏆 Score table, %(period)s", period=period_name(code, year, t)), "ranking.pdf", ref
        )
        for ref, code, year in papers.tables
    ]
    buttons += [
        button(
            t("🗳 Count minutes: %(title)s", title=session.title),
            "results.papers",
            session.session_id,
        )
        for session in papers.sessions
    ]
    buttons += [
        button(t("🤝 Meeting: %(title)s", title=meeting.title), "meeting.show", meeting.meeting_id)
        for meeting in papers.meetings
    ]
    buttons += [
        button(
            Markup("📝 {}").format(name_report(code, year, t)),
            "report.year",
            menu.cluster_id,
            year,
            code.value,
        )
        for year, code in papers.reports
    ]
    buttons += [
        button(_label_sent_dossier(year, sent_on, number, t), "dossier.show", menu.cluster_id, year)
        for year, sent_on, number in papers.dossiers
    ]
    buttons += [
        button(t("✍️ Emulation agreement %(year)s", year=year), "agreement.show", ref)
        for ref, year in papers.agreements
    ]
    buttons += [
        button(
            Markup("💬 {}").format(name_document(draft.kind, draft.year, t)),
            "consult.papers",
            draft.consultation_id,
        )
        for draft in papers.drafts
    ]
    if papers.planned:
        buttons.append(button(t("📄 The year's plan as a file"), "basis.plan", menu.cluster_id))
        buttons.append(button(t("🗓 Calendar as a file"), "calendar.file", menu.cluster_id))
    if has_right(menu.seat, Right.RUN, menu.year):
        buttons.append(button(t("📑 Criteria table as a file"), "criteria.file", menu.cluster_id))
    return buttons


def _label_sent_dossier(year: int, sent_on: date, number: str, t: Translator) -> Markup:
    params = {"year": year, "day": t.date(sent_on)}
    if number:
        return t("🗂 Dossier %(year)s: sent %(day)s, receipt %(number)s", number=number, **params)
    return t("🗂 Dossier %(year)s: sent %(day)s", **params)
