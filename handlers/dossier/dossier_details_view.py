"""The form for what papers lack: all fields on the page, one question at a time in a chat."""

from collections.abc import Mapping, Sequence

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import back_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    InputField,
    PageParts,
    Screen,
    button,
    compose,
    to_plain_text,
)
from models.dossier.queries.paper_details import PaperDetails
from models.dossier.rules.paper_details import LONG_TEXTS, NUMBERS, PaperDetail
from models.scoring.tables import PeriodCode
from models.year.queries.half_years import HalfYear

_HINT_LIMIT = 200


def name_detail(detail: PaperDetail, t: Translator) -> Markup:
    """Return a detail's name."""
    return {
        PaperDetail.PLACE: t("Place name"),
        PaperDetail.COUNCIL: t("Council that receives the papers"),
        PaperDetail.SUBMISSION_NO: t("Number of the submission"),
        PaperDetail.REPORT_NO: t("Number of the report"),
        PaperDetail.MID_REPORT_NO: t("Number of the report"),
        PaperDetail.MINUTES_NO: t("Number of the minutes"),
        PaperDetail.PREPARATORY_NO: t("Number of the preparatory meeting's minutes"),
        PaperDetail.PREPARATORY_CONCLUSION: t("Conclusion of the preparatory meeting"),
        PaperDetail.ACHIEVEMENTS: t("Main achievements"),
        PaperDetail.VENUE: t("Venue of the meeting"),
        PaperDetail.CONCLUSION: t("Conclusion of the meeting"),
        PaperDetail.SECRETARY: t("The secretary's full name"),
        PaperDetail.SHORTCOMINGS: t("Shortcomings"),
        PaperDetail.CAUSES: t("Their causes"),
        PaperDetail.TASKS: t("Tasks ahead"),
    }[detail]


def _explain_detail(details: PaperDetails, detail: PaperDetail, t: Translator) -> Markup:
    if sent := details.sent_numbers.get(detail):
        return t("A correction takes a new number. The sent paper has %(number)s", number=sent)
    if detail is PaperDetail.TASKS and details.half.code is PeriodCode.MID_YEAR:
        return t("For the report: the main tasks of the second half-year")
    if detail in NUMBERS:
        return t("As in the register, with or without its sign")
    return {
        PaperDetail.PLACE: t("Stands before the date on every paper, also in later years"),
        PaperDetail.COUNCIL: t("For example: Hội đồng Thi đua - Khen thưởng tỉnh Thanh Hóa"),
        PaperDetail.SECRETARY: t("Optional. Without a name, you sign the papers alone"),
        PaperDetail.ACHIEVEMENTS: t("For the report: what the cluster has done well"),
        PaperDetail.SHORTCOMINGS: t("For the report: what was not done well"),
        PaperDetail.CAUSES: t("For the report: why these shortcomings arose"),
        PaperDetail.TASKS: t(
            "For the report: the main tasks of %(year)s", year=details.half.year + 1
        ),
    }.get(detail, Markup())


def suggest_conclusion(
    half: HalfYear, t: Translator, *, is_preparatory: bool = False, only_announces: bool = False
) -> str:
    """Return a usual conclusion, for the head to confirm or rewrite."""
    if is_preparatory:
        conclusion = t("The meeting agreed to report the results above to the year-end meeting.")
    elif only_announces:
        conclusion = t(
            "The meeting took note of the preparatory meeting's results. The head unit "
            "completes the dossier of %(year)s and submits it for consideration.",
            year=half.year,
        )
    elif half.code is PeriodCode.MID_YEAR:
        conclusion = t(
            "The meeting agreed on the above. The units go on with their emulation tasks in the "
            "second half of %(year)s.",
            year=half.year,
        )
    else:
        conclusion = t(
            "The meeting agreed on the results above. The head unit completes the dossier of "
            "%(year)s and submits it for consideration.",
            year=half.year,
        )
    return to_plain_text(conclusion, len(conclusion))


def _offer_back(details: PaperDetails, t: Translator) -> Button:
    half = details.half
    if half.code is PeriodCode.MID_YEAR or details.is_report_due:
        return back_button(t, "report.review", *half)
    label = t("◀️ Back to the dossier")
    return button(label, "dossier.show", half.cluster_id, half.year, role="back")


def render_form(
    details: PaperDetails,
    shown: Sequence[PaperDetail],
    suggestions: Mapping[PaperDetail, str],
    t: Translator,
    *,
    everything: bool,
) -> Screen:
    """Draw the page's form. What is asked for the first time comes with a suggested answer."""
    args = (*details.half, int(everything))
    suggested = {detail: suggestions.get(detail, "") for detail in details.unasked}
    fields = tuple(
        InputField(
            detail.value,
            to_plain_text(name_detail(detail, t)),
            to_plain_text(_explain_detail(details, detail, t), _HINT_LIMIT),
            kind="lines" if detail in LONG_TEXTS else "line",
            value=details.values[detail] or suggested.get(detail, ""),
        )
        for detail in shown
    )
    suggestions_note = (
        t("Some are filled in as suggestions: please check them.")
        if any(suggested.values())
        else ""
    )
    layout = Layout(
        t("Details for the papers"),
        body=suggestions_note,
        footnote=t("What is left empty stays dotted, to be written in by hand."),
    )
    return compose(
        layout,
        ((_offer_back(details, t),),),
        route=pack("dossier.details", *args),
        page=PageParts(fields=fields, fills=pack("dossier.filled", *args)),
    )


def render_overview(details: PaperDetails, t: Translator) -> Screen:
    """List all details for a chat, each leading to its question."""
    entries = tuple(
        Entry(
            to_plain_text(name_detail(detail, t)),
            note=to_plain_text(value, _HINT_LIMIT),
            to=pack("dossier.detail", *details.half, detail.value),
        )
        for detail, value in details.values.items()
    )
    layout = Layout(t("Details for the papers"), entries=entries)
    return compose(
        layout, ((_offer_back(details, t),),), route=pack("dossier.details", *details.half, 1)
    )


def ask_detail(
    details: PaperDetails, detail: PaperDetail, suggestion: str, t: Translator
) -> Screen:
    """Ask for one detail in a chat."""
    args = (*details.half, detail.value)
    value = details.values[detail]
    rows = []
    body = t("Saved: %(answer)s", answer=value) if value else Markup()
    if suggestion and not value:
        body = t("Suggestion: %(answer)s", answer=suggestion)
        rows.append((button(t("Use the suggestion"), "dossier.answer", *args, 1, style="primary"),))
    rows.append((button(t("Leave it empty"), "dossier.answer", *args, 0, role="link"),))
    layout = Layout(
        name_detail(detail, t),
        context=_explain_detail(details, detail, t),
        body=body,
        question=t("Please type it as the papers should say it."),
    )
    return compose(
        layout,
        (*rows, (_offer_back(details, t),)),
        route=pack("dossier.detail", *args),
        asks=pack(
            "dossier.written" if detail in LONG_TEXTS and not value else "dossier.typed", *args
        ),
    )
