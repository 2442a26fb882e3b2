"""The dossier's screens for callers of 0.3.0, who pass a `DossierState`.

Today's screens of the drafts also need each paper's gaps, which only a turn can count. These say
what the state alone tells, and their buttons lead to today's screens.
"""

from dataclasses import replace
from datetime import date

from handlers.dossier import dossier_view as view
from handlers.dossier.dossier_progress import DossierProgress
from handlers.honours.honour_words import name_proposed_honour
from handlers.i18n import Translator
from handlers.layout import Entry, Layout, Status
from handlers.navigation import home_button
from handlers.route import get_route_name, pack
from handlers.screen import Button, Screen, button, compose, split_into_rows
from models.dossier.queries.dossier import DossierPaperState, DossierState
from models.dossier.rules.dossier import PaperKind
from models.honours.queries.honours import YearHonours
from models.released import also_accepts


def _describe_paper(paper: DossierPaperState, t: Translator) -> Entry:
    name = view.name_paper(paper.kind, t)
    if paper.sha256:
        return Entry(name, status=Status(t("Own file"), "good"), note=paper.file_name)
    if paper.whole:
        return Entry(name, status=Status(t("Drafted"), "good"))
    late = paper.missing if paper.kind is PaperKind.REPORT else 0
    note = t.n("%(count)s unit has not reported", "%(count)s units have not reported", late)
    return Entry(name, status=Status(t("Not finished"), "waiting"), note=note if late else "")


def _list_papers(dossier: DossierState, t: Translator, *, linked: bool) -> tuple[Entry, ...]:
    entries = []
    for paper in dossier.papers:
        route = pack("dossier.paper", dossier.cluster_id, dossier.year, paper.kind.value)
        entries.append(replace(_describe_paper(paper, t), to=route if linked else ""))
    return tuple(entries)


@also_accepts(view.render_dossier)
def show_dossier(found: DossierState, t: Translator, propose: Button | None = None) -> Screen:
    """Draw the dossier. `propose` leads to honours that are not in it yet."""
    if found.sent_on:
        # In 0.4.0 the third argument was the way to the handover.
        leads_on = propose is not None and get_route_name(propose.to) == "handover.show"
        return view.render_dossier(found, t, propose if leads_on else None)
    key = (found.cluster_id, found.year)
    layout = Layout(
        view.name_dossier(found.year, t),
        context=found.cluster_name,
        status=Status(t("Not sent yet"), "waiting"),
        entries=_list_papers(found, t, linked=found.may_run),
    )
    actions = [
        *([propose] if propose else []),
        button(t("📦 Download (ZIP)"), "dossier.zip", *key),
        button(t("📨 The dossier has been sent"), "honours.sending", *key),
    ]
    rows = split_into_rows([*(actions if found.may_run else ()), home_button(t)], 1)
    return compose(layout, rows, route=pack("dossier.show", *key))


def _render_dated_paper(
    progress: DossierProgress,
    kind: PaperKind,
    today: date,  # noqa: ARG001 - a released parameter
    t: Translator,
) -> Screen:
    """Draw one paper for callers of 0.4.0 to 0.8.0, who also pass the day."""
    return view.render_paper(progress, kind, t)


@also_accepts(_render_dated_paper)
def show_paper(found: DossierState, each: DossierPaperState, t: Translator) -> Screen:
    """Draw one paper: its draft, and the file that takes its place."""
    buttons = view.list_file_buttons(found, each, t)
    return view.compose_paper(found, each.kind, _describe_paper(each, t), buttons, t)


def _render_dated_correction(
    progress: DossierProgress,
    t: Translator,
    today: date,  # noqa: ARG001 - a released parameter
) -> Screen:
    """Draw a correction for callers of 0.4.0 to 0.8.0, who also pass the day."""
    return view.render_correction(progress, t)


@also_accepts(_render_dated_correction)
def show_correction(found: DossierState, t: Translator) -> Screen:
    """Draw the papers that a correction would hold."""
    key = (found.cluster_id, found.year)
    layout = Layout(
        t("Draft of a correction (edition %(number)s)", number=len(found.editions) + 1),
        context=view.name_dossier(found.year, t),
        body=view.explain_why_dossier_returned(found.returned_why, t),
        entries=_list_papers(found, t, linked=True),
    )
    rows = (
        (button(t("📦 Draft of the correction (ZIP)"), "dossier.preview", *key, style="primary"),),
        (button(t("📨 The correction was sent today"), "dossier.correct", *key, 1),),
        (button(t("◀️ Back to the dossier"), "dossier.show", *key, role="back"),),
    )
    return compose(layout, rows, route=pack("dossier.correct", *key))


@also_accepts(view.ask_to_record_correction)
def confirm_correction(found: DossierState, t: Translator) -> Screen:
    """Ask before an edition is stored for good."""
    return view.confirm_edition(found, _list_papers(found, t, linked=False), t)


@also_accepts(view.confirm_sending)
def confirm_sending(
    found: YearHonours, day: date | None, papers: DossierState, t: Translator
) -> Screen:
    """Ask for the day of sending, or read a typed one back, below what would be sent."""
    proposals = (
        Entry(proposal.unit_name, note=name_proposed_honour(proposal, t))
        for proposal in found.to_forward
    )
    unfinished = (_describe_paper(paper, t) for paper in papers.papers if not paper.whole)
    return view.ask_sending_day(papers, day, (*proposals, *unfinished), t)
