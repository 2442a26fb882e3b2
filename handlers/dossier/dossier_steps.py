"""The dossier's main button: whatever is missing, then the details, the download, the sending."""

from handlers.dossier.dossier_progress import DossierProgress
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button
from models.dossier.queries.dossier import DossierState
from models.dossier.rules.dossier import PaperKind
from models.meetings.tables import MeetingKind
from models.scoring.rules.stages import Stage
from models.year.queries.conferences import ConferenceStatus

WORK_ORDER = (
    PaperKind.SCORES,
    PaperKind.REPORT,
    PaperKind.MINUTES,
    PaperKind.COUNT,
    PaperKind.PROPOSALS,
    PaperKind.SUBMISSION,
)
"""The order in which the papers are completed."""


def offer_next_step(progress: DossierProgress, t: Translator) -> Button:
    """Return the button that brings an unsent dossier one step nearer to being sent."""
    key = (progress.dossier.cluster_id, progress.dossier.year)
    if preparation := offer_next_dossier_task(progress, t):
        return preparation
    if not progress.is_downloaded:
        return button(t("📦 Download the dossier to sign"), "dossier.download", *key)
    if progress.unfinished or progress.late_units or progress.write_up_route:
        return button(t("📨 Record as sent"), "honours.sending", *key)
    return button(t("📨 Record as sent today"), "honours.sent", *key)


def offer_next_dossier_task(progress: DossierProgress, t: Translator) -> Button | None:
    """Return the button to the first thing that the papers still wait for, if there is any."""
    if revote := _offer_open_revote(progress, t):
        return revote
    repairs = {kind: offer_unfinished_work_for_paper(progress, kind, t) for kind in WORK_ORDER}
    if not progress.open_session:
        del repairs[PaperKind.COUNT]  # the download numbers them
    minutes = progress.dossier.get_paper(PaperKind.MINUTES)
    if minutes.drafted and not progress.needs_new_vote:
        # The hall settles the rest.
        repairs = {PaperKind.MINUTES: repairs[PaperKind.MINUTES]} | repairs
    return next(filter(None, (*repairs.values(), offer_details(progress, t))), None)


def _offer_open_revote(progress: DossierProgress, t: Translator) -> Button | None:
    if not progress.open_revote:
        return None
    return button(t("🗳 Finish the open vote"), "voting.show", progress.open_revote)


def offer_details(progress: DossierProgress, t: Translator) -> Button | None:
    """Return the button to the form of details while it has something new to ask."""
    if not progress.to_ask:
        return None
    count = len(progress.details.unasked)
    label = t.n("✏️ Fill in %(count)s detail", "✏️ Fill in %(count)s details", count)
    return button(label, "dossier.details", progress.dossier.cluster_id, progress.dossier.year)


def offer_unfinished_work_for_paper(
    progress: DossierProgress, kind: PaperKind, t: Translator
) -> Button | None:
    """Return the button to the work that a paper reports, while that work is not done."""
    check = progress.check(kind)
    blocks_sending = kind is PaperKind.SCORES and progress.needs_new_vote  # even with an own file
    if (check.is_final or check.paper.sha256) and not blocks_sending:
        return None
    match kind:
        case PaperKind.SCORES:
            return _offer_table(progress, t)
        case PaperKind.MINUTES:
            return _offer_meeting(progress, t)
        case PaperKind.COUNT if check.paper.missing:
            return _offer_count(progress, t)
        case PaperKind.SUBMISSION if not progress.proposals:
            return button(
                t("🏅 Propose honours"),
                "honours.show",
                progress.dossier.cluster_id,
                progress.dossier.year,
            )
        case _:
            return None


def _offer_table(progress: DossierProgress, t: Translator) -> Button:
    dossier = progress.dossier
    stage = progress.stage
    if stage is None:
        if progress.may_open_scoring:
            return button(t("🗓 Open a self-scoring period"), "period.new", dossier.cluster_id)
        return _offer_upload(progress, PaperKind.SCORES, t("📎 Enclose the score table"))
    period_id = dossier.get_paper(PaperKind.SCORES).refs[0]
    if stage is Stage.SCORING:
        return button(t("📊 Progress board"), "board.show", period_id)
    if not stage.is_fixed:
        return button(t("🏆 Agree on the score table"), "agreeing.next", period_id)
    again = button(t("🗳 Vote on the table again"), "agreeing.revote", period_id)
    return _offer_open_revote(progress, t) or again


def _offer_meeting(progress: DossierProgress, t: Translator) -> Button:
    dossier = progress.dossier
    held = dossier.get_paper(PaperKind.MINUTES).refs
    if held:
        return button(t("🤝 Go on with the meeting"), "chair.show", held[0])
    if progress.is_closing_year and dossier.conference is not ConferenceStatus.HELD:
        label = t("🤝 Hold the year-end meeting")
        return button(label, "chair.new", dossier.cluster_id, MeetingKind.YEAR_END.value)
    return _offer_upload(progress, PaperKind.MINUTES, t("📎 Enclose the meeting's minutes"))


def _offer_count(progress: DossierProgress, t: Translator) -> Button:
    if progress.open_session:
        return button(t("🗳 Finish the open vote"), "agenda.show", progress.open_session)
    return offer_numbering(progress.dossier, t)


def offer_numbering(dossier: DossierState, t: Translator) -> Button:
    """Return the button that numbers the count minutes which have no number yet."""
    return button(
        t("🗳 Number the voting minutes"), "dossier.number", dossier.cluster_id, dossier.year
    )


def _offer_upload(progress: DossierProgress, kind: PaperKind, label: str) -> Button:
    dossier = progress.dossier
    return button(label, "dossier.paper", dossier.cluster_id, dossier.year, kind.value)
