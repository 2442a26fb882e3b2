"""The screen of the cluster's own mid-year or annual report."""

from dataclasses import replace

from handlers.dossier.signer_name import warn_of_unnamed_signer
from handlers.toolkit.formatting import name_cluster_report
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.navigation import home_button, make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines
from handlers.voting.wording.motion_words import as_links
from models.dossier.queries.cluster_report import ClusterReport
from models.dossier.queries.paper_details import PaperDetails
from models.scoring.tables import PeriodCode


def render_report(
    report: ClusterReport,
    details: PaperDetails,
    t: Translator,
    *,
    has_gaps: bool,
    has_points: bool,
    units_report: bool,
    is_downloaded: bool,
    naming_route: str,
) -> Screen:
    """Draw the report's state. The main button leads to its details, its file, and then on."""
    cluster_id, year, code = report.half
    args = (cluster_id, year, code.value)
    count = len(details.unasked)
    if details.coming_id and not details.is_report_due:
        count = 0  # the other details are asked for after the meeting
    download = button(t("📝 Download the report"), "report.draft", *args)
    edit = button(t("✏️ Place, numbers, conclusion"), "dossier.details", *args, 1)
    main = download
    links = [edit]
    if count:
        label = t.n("✏️ Fill in %(count)s detail", "✏️ Fill in %(count)s details", count)
        main = button(label, "dossier.details", *args)
        links = [download]
    elif details.coming_id and details.coming_id == details.meeting_id:
        main = button(t("Back to the meeting"), "chair.show", details.coming_id)
        links = [download, edit]
    elif is_downloaded:
        dossier = button(t("🗂 Dossier"), "dossier.show", cluster_id, year)
        is_next = code is PeriodCode.YEAR_END and not details.coming_id
        main = dossier if is_next else home_button(t)
        links = [download, edit]
    if details.meeting_id:
        links.append(button(t("The meeting's minutes"), "rollcall.minutes", details.meeting_id))
    if units_report:
        links.append(button(t("👥 Reports of the units"), "report.list", *args))
    status = Status(t("Has gaps"), "waiting") if has_gaps else Status(t("Ready"), "good")
    late = sum(unit.is_missing for unit in report.units) if units_report else 0
    layout = Layout(
        name_cluster_report(code, year, t),
        section=report.cluster_name,
        status=status if has_points else Status(t("Points not agreed yet"), "waiting"),
        entries=warn_of_unnamed_signer(naming_route, t),
        body=join_lines(
            has_gaps
            and t("The year's data are filled in. Achievements, shortcomings and tasks are yours."),
            late
            and t.n("%(count)s unit has not reported", "%(count)s units have not reported", late),
        ),
    )
    rows = (
        (replace(main, style="primary"),),
        *as_links(*links),
        *([] if main == home_button(t) else [make_home_row(t)]),
    )
    return compose(layout, rows, route=pack("report.review", *args))
