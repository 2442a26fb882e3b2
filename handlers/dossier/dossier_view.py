"""The year's dossier on screen: its papers, what they lack, when it went and was received."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from markupsafe import Markup

from handlers.dossier import dossier_steps as steps
from handlers.dossier.dossier_details_view import name_detail
from handlers.dossier.dossier_differences_view import warn_of_differences
from handlers.dossier.dossier_progress import DossierProgress, PaperCheck
from handlers.dossier.signer_name import warn_of_unnamed_signer
from handlers.people.representatives_view import offer_name_correction
from handlers.scoring.score_table.doubtful_honours import describe_doubtful_honours
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import home_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from models.dossier.queries.dossier import DossierPaperState, DossierState
from models.dossier.queries.dossier_facts import FactDifference
from models.dossier.rules.dossier import PaperKind
from models.scoring.tables import PeriodCode
from models.shared.issued_papers import Edition
from models.shared.topic_names import make_cluster_topic
from models.year.queries.conferences import ConferenceStatus

YEAR_END = PeriodCode.YEAR_END.value
EDITIONS = 20
"""How many of the last editions fit on the screen."""
LINKS_PER_ROW = 2
"""Secondary buttons in one row."""
_CELL_LIMIT = 200


def name_paper(kind: PaperKind, t: Translator) -> Markup:
    """Return a paper's name as officials call it."""
    return {
        PaperKind.SUBMISSION: t("Submission"),
        PaperKind.REPORT: t("Report of the cluster"),
        PaperKind.SCORES: t("Summary table of points"),
        PaperKind.MINUTES: t("Minutes of the review"),
        PaperKind.COUNT: t("Voting minutes"),
        PaperKind.PROPOSALS: t("List of proposals"),
    }[kind]


def name_dossier(year: int, t: Translator) -> Markup:
    """Return the title of a year's dossier."""
    return t("Dossier of proposals for honours %(year)s", year=year)


def describe_sending(
    sent_on: date, receipt_no: str, received_on: date | None, t: Translator
) -> Markup:
    """Say when the dossier was sent, and under which number it was received."""
    return join_lines(
        t("📨 Sent on %(day)s", day=t.date(sent_on)),
        received_on
        and t("📬 Received on %(day)s, No. %(number)s", day=t.date(received_on), number=receipt_no),
    )


def explain_why_dossier_returned(why: str, t: Translator) -> Markup:
    """Say why the standing body has returned a dossier; nothing if it has not."""
    return t("↩️ The standing body has returned the dossier: %(why)s", why=why) if why else Markup()


def state_unnumbered_minutes(dossier: DossierState, t: Translator) -> Markup:
    """Say how many count minutes a download lacks."""
    return t.n(
        "%(count)s set of voting minutes is missing: it has no number yet.",
        "%(count)s sets of voting minutes are missing: they have no number yet.",
        dossier.unnumbered,
    )


def warn_of_unnumbered_minutes(screen: Screen, dossier: DossierState, t: Translator) -> Screen:
    """Say beside a downloaded draft that it lacks count minutes, and offer to number them."""
    if not dossier.unnumbered:
        return screen
    number = steps.offer_numbering(dossier, t)
    if all(offered.to != number.to for row in screen.rows for offered in row):
        screen = replace(screen, rows=((replace(number, role="notice"),), *screen.rows))
    return screen.with_notice(Markup("⚠️ {}").format(state_unnumbered_minutes(dossier, t)))


def _arrange_buttons(main: Button | None, links: Iterable[Button | None], back: Button) -> Rows:
    """Arrange the main button, the others as links, and the back button."""
    others = [
        replace(link, role="link")
        for link in links
        if link and (main is None or link.to != main.to)
    ]
    primary = replace(main, style="primary") if main else None
    return make_rows(primary, *split_into_rows(others, LINKS_PER_ROW), replace(back, role="back"))


def _offer_back(dossier: DossierState, t: Translator, route: str = "dossier.show") -> Button:
    return button(t("◀️ Back to the dossier"), route, dossier.cluster_id, dossier.year)


# -- before it is sent ----------------------------------------------------------------------------


def render_draft(progress: DossierProgress, t: Translator, *, refers_to_form: bool) -> Screen:
    """Draw the unsent dossier for its head: each paper's state, and the next step.

    `refers_to_form`: lacking details are asked for on the page rather than in this chat.
    """
    dossier = progress.dossier
    key = (dossier.cluster_id, dossier.year)
    main = steps.offer_next_step(progress, t)
    links = (
        button(t("📦 Download (ZIP)"), "dossier.download", *key),
        _offer_editing(progress, main, t),
        offer_name_correction(progress.dossier.cluster_id, t),
        button(t("🏅 Proposals for honours"), "honours.show", *key),
        button(t("📨 The dossier has been sent"), "honours.sending", *key),
    )
    if main.to == pack("honours.sent", *key):
        links = (*links[:-1], button(t("Sent on another day"), "honours.sending", *key))
    layout = Layout(
        name_dossier(dossier.year, t),
        status=Status(t("Not sent yet"), "waiting"),
        due=_count_ready(progress, t),
        footnote=t("Sign and send the papers, then record it here. The handover follows."),
    )
    rows = _arrange_buttons(main, links, home_button(t))
    if refers_to_form and main == steps.offer_details(progress, t):
        layout, rows = _refer_to_form(progress, layout, rows, t)
    return _compose_papers(progress, layout, rows, t, route=pack("dossier.show", *key))


def _refer_to_form(
    progress: DossierProgress, layout: Layout, rows: Rows, t: Translator
) -> tuple[Layout, Rows]:
    """Make the page the next step, and the questions, which are the first row, the second choice.

    The download becomes the main button, which a chat without files turns into the way to the page.
    """
    key = (progress.dossier.cluster_id, progress.dossier.year)
    advice = t.n(
        "Fill in the %(count)s lacking detail on a computer, and download the dossier there.",
        "Fill in the %(count)s lacking details in one form on a computer, and download the dossier "
        "there.",
        len(progress.details.unasked),
    )
    page = button(t("Fill in and download"), "dossier.download", *key, style="primary")
    questions = button(t("✏️ Answer one by one here"), "dossier.details", *key)
    others = (tuple(other for other in row if other.to != page.to) for row in rows[1:])
    footnote = join_lines(progress.dossier.sent_on and layout.footnote, advice)
    return replace(layout, footnote=footnote), ((page,), (questions,), *filter(None, others))


def _offer_editing(progress: DossierProgress, main: Button, t: Translator) -> Button | None:
    if main == steps.offer_details(progress, t):
        return None
    return button(
        t("✏️ Place, numbers, conclusion"),
        "dossier.details",
        progress.dossier.cluster_id,
        progress.dossier.year,
        YEAR_END,
        1,
    )


def _count_ready(progress: DossierProgress, t: Translator) -> Markup:
    papers = sum(not progress.dossier.can_omit(check.paper.kind) for check in progress.checks)
    ready = papers - len(progress.unfinished)
    return t("%(ready)s/%(all)s papers ready to sign", ready=ready, all=papers)


def _compose_papers(
    progress: DossierProgress, layout: Layout, rows: Rows, t: Translator, **fields: Any
) -> Screen:
    """Add the papers to a screen: as a list whose rows are buttons, and as a table for a PC."""
    key = (progress.dossier.cluster_id, progress.dossier.year)
    entries = tuple(
        replace(
            describe_paper(progress, check, t),
            to=pack("dossier.paper", *key, check.paper.kind.value),
        )
        for check in progress.checks
    )
    columns = tuple(to_plain_text(title) for title in (t("Paper"), t("State"), t("Remarks")))
    return compose(
        replace(
            layout,
            entries=(
                *_warn_of_doubtful_honours(progress, t),
                *_warn_of_waiting_correction(progress, t),
                *warn_of_unnamed_signer(progress.naming_route, t),
                *entries,
            ),
            section=progress.dossier.cluster_name,
        ),
        rows,
        topic=make_cluster_topic(key[0]),
        page=PageParts(table=WideTable(columns, tuple(map(_tabulate_entry, entries)))),
        **fields,
    )


def _warn_of_waiting_correction(progress: DossierProgress, t: Translator) -> tuple[Entry, ...]:
    warning = t(
        "Your correction of the meeting's write-up is not confirmed yet, so the papers lack it. It "
        "lapses once the dossier is recorded as sent."
    )
    route = progress.write_up_route
    return list_warnings([warning] if route else [], t("See the write-up"), route)


def _warn_of_doubtful_honours(progress: DossierProgress, t: Translator) -> tuple[Entry, ...]:
    may_vote_again = not (progress.needs_new_vote or progress.open_revote)
    key = (progress.dossier.cluster_id, progress.dossier.year)
    doubts = progress.doubtful_honours
    return describe_doubtful_honours(doubts, key, t, may_vote_again=may_vote_again)


def _tabulate_entry(entry: Entry) -> WideRow:
    """Return an entry as a row; the page colours a state that begins with a small letter."""
    state = entry.status or Status("")
    state = replace(state, label=state.label[:1].lower() + state.label[1:])
    cells = (entry.label, state.to_text(), entry.note)
    return WideRow(tuple(to_plain_text(cell, _CELL_LIMIT) for cell in cells), entry.to)


def describe_paper(progress: DossierProgress, check: PaperCheck, t: Translator) -> Entry:
    """Return a paper's line: its name, whether it can be signed, and what it lacks."""
    kind = check.paper.kind
    name = name_paper(kind, t)
    if check.paper.sha256:
        return Entry(name, status=Status(t("Own file"), "good"), note=check.paper.file_name)
    if progress.dossier.can_omit(kind):
        return Entry(
            name, status=Status(t("No longer needed")), note=t("Replaced by the voting minutes")
        )
    status = Status(t("Ready"), "good")
    notes = [_remark_on_paper(progress, kind, t)]
    if not check.is_final:
        status = Status(_describe_waiting(progress, check, t), "waiting")
    elif check.gaps is None:
        status = Status(t("Issued"))
    elif check.gaps:
        lacking = [name_detail(detail, t).lower() for detail in progress.list_lacking(kind)]
        status = Status(_name_gaps(lacking, t), "waiting")
        notes.insert(0, ", ".join(lacking) if len(lacking) > 1 else "")
    return Entry(name, status=status, note=Markup(" · ").join(filter(None, notes)))


def _name_gaps(lacking: Sequence[str], t: Translator) -> Markup:
    """Name the one detail that a paper lacks, or count them."""
    if len(lacking) > 1:
        return t("Lacks %(count)s details", count=len(lacking))
    return t("Lacks: %(details)s", details=lacking[0]) if lacking else t("Has gaps")


def _describe_waiting(progress: DossierProgress, check: PaperCheck, t: Translator) -> Markup:
    match check.paper.kind:
        case PaperKind.MINUTES if check.paper.drafted:
            return t("Meeting not closed")
        case PaperKind.MINUTES:
            is_held = progress.dossier.conference is ConferenceStatus.HELD
            return t("Not enclosed") if is_held else t("No meeting yet")
        case PaperKind.COUNT:
            return t("No number yet") if check.paper.missing else t("No vote yet")
        case PaperKind.SUBMISSION | PaperKind.PROPOSALS if not check.paper.drafted:
            return t("No proposal yet")
        case _:
            return t("Needs a new vote") if progress.needs_new_vote else t("Points not agreed yet")


def _remark_on_paper(progress: DossierProgress, kind: PaperKind, t: Translator) -> str:
    if kind is PaperKind.SUBMISSION and progress.proposals:
        return t.n("%(count)s proposal", "%(count)s proposals", progress.proposals)
    return _count_late_units(progress.dossier.get_paper(kind), t)


def _count_late_units(state: DossierPaperState, t: Translator) -> str:
    if state.kind is not PaperKind.REPORT or not state.missing:
        return ""
    late = state.missing
    return t.n("%(count)s unit has not reported", "%(count)s units have not reported", late)


def render_paper(progress: DossierProgress, kind: PaperKind, t: Translator) -> Screen:
    """Draw one paper: its draft, what it waits for, and a file that takes its place."""
    dossier = progress.dossier
    check = progress.check(kind)
    key = (dossier.cluster_id, dossier.year)
    entry = describe_paper(progress, check, t)
    buttons = [steps.offer_unfinished_work_for_paper(progress, kind, t)]
    if check.gaps and progress.list_lacking(kind):
        buttons.append(button(t("✏️ Fill in what is lacking"), "dossier.details", *key, YEAR_END, 1))
    buttons += list_file_buttons(dossier, check.paper, t)
    if kind in (PaperKind.SUBMISSION, PaperKind.PROPOSALS):
        buttons.append(button(t("🏅 Add or change proposals"), "honours.show", *key))
    if kind is PaperKind.SUBMISSION and progress.bare_decrees and not check.paper.sha256:
        buttons.append(button(t("✏️ Change the legal basis"), "basis.show", *key))
        warning = t(
            "Decree %(numbers)s is cited without its subject. You can add it from the decree "
            "itself.",
            numbers=t.joined(progress.bare_decrees),
        )
        entry = replace(entry, note=join_lines(entry.note, warning))
    if kind is PaperKind.REPORT and progress.late_units:
        buttons.append(button(t("👥 Reports of the units"), "report.list", *key, YEAR_END))
    return compose_paper(dossier, kind, entry, buttons, t)


def list_file_buttons(
    dossier: DossierState, paper: DossierPaperState, t: Translator
) -> list[Button]:
    """List the buttons for the head's own file of a paper, and for its draft."""
    args = (dossier.cluster_id, dossier.year, paper.kind.value)
    own = [
        button(t("📎 Open the file"), "dossier.finished", *args),
        button(t("↩️ Use the draft again"), "dossier.again", *args),
    ]
    draft = button(t("📝 Draft as a file"), "dossier.draft", *args)
    return [*(own if paper.sha256 else ()), *([draft] if paper.drafted else ())]


def compose_paper(
    dossier: DossierState,
    kind: PaperKind,
    entry: Entry,
    buttons: Sequence[Button | None],
    t: Translator,
) -> Screen:
    """Make a paper's line its screen, which takes a file; the first button is the main one."""
    args = (dossier.cluster_id, dossier.year, kind.value)
    route = pack("dossier.paper", *args)
    offered = [offer for offer in buttons if offer and offer.to != route]
    layout = Layout(
        entry.label,
        context=_name_correction(dossier, t) if dossier.sent_on else name_dossier(dossier.year, t),
        status=entry.status,
        body=entry.note,
        footnote=t("To use a paper of your own instead of the draft, send its file here."),
    )
    back = _offer_back(dossier, t, "dossier.correct" if dossier.sent_on else "dossier.show")
    rows = _arrange_buttons(next(iter(offered), None), offered, back)
    return compose(layout, rows, route=route, takes=pack("dossier.file", *args))


def _list_unfinished(progress: DossierProgress, t: Translator) -> tuple[Entry, ...]:
    """List what is wrong with the papers that are about to be stored."""
    heading = t("These papers are not finished")
    changed = t("The dossier has changed since you downloaded it. The new papers will be kept.")
    is_outdated = progress.details.downloaded and not progress.is_downloaded
    return list_warnings([changed] if is_outdated else []) + tuple(
        replace(describe_paper(progress, check, t), heading="" if position else heading)
        for position, check in enumerate(progress.unfinished)
    )


def confirm_sending(
    progress: DossierProgress, day: date | None, warning: str, t: Translator
) -> Screen:
    """Ask for the day of sending, or read a typed one back, below every unfinished paper."""
    dossier = progress.dossier
    late = progress.late_units
    unreported = t.n(
        "%(count)s unit has not reported, and no longer can afterwards.",
        "%(count)s units have not reported, and no longer can afterwards.",
        late,
    )
    entries = (
        *_warn_of_waiting_correction(progress, t),
        *list_warnings(
            [warning], t("View"), pack("honours.show", dossier.cluster_id, dossier.year)
        ),
        *list_warnings([unreported] if late else []),
        *_list_unfinished(progress, t),
    )
    return ask_sending_day(dossier, day, entries, t)


def ask_sending_day(
    dossier: DossierState, day: date | None, entries: tuple[Entry, ...], t: Translator
) -> Screen:
    """Ask for the day of sending, or read a typed one back, below these rows."""
    key = (dossier.cluster_id, dossier.year)
    args = (*key, day.isoformat()) if day else key
    label = t("✅ Record %(day)s", day=t.date(day)) if day else t("✅ Today")
    question = t("Press “Today”, or type the day on which the dossier was sent.")
    if day:
        question = join_lines(
            t("The dossier was sent on %(day)s.", day=t.date(day)),
            t("To change the day, type it again. The units are told."),
        )
    layout = Layout(
        t("When was the dossier sent?"),
        context=name_dossier(dossier.year, t),
        entries=entries,
        question=question,
        footnote=t("Once sent, the dossier is kept as it is; a change needs a correction."),
    )
    return compose(
        layout,
        _arrange_buttons(button(label, "honours.sent", *args), (), _offer_back(dossier, t)),
        route=pack("honours.sending", *args),
        asks=pack("honours.sent_on", *key),
    )


# -- for every reader, and once it is sent --------------------------------------------------------


def render_dossier(
    dossier: DossierState,
    t: Translator,
    handover: Button | None = None,
    *,
    differences: Sequence[FactDifference],
) -> Screen:
    """Draw what was sent and what came of it; `handover` is offered while that is still to do."""
    key = (dossier.cluster_id, dossier.year)
    layout = Layout(name_dossier(dossier.year, t), section=dossier.cluster_name)
    if dossier.sent_on is None:
        layout = replace(layout, status=Status(t("Not sent yet"), "waiting"))
    else:
        layout = replace(
            layout,
            body=join_lines(
                explain_why_dossier_returned(dossier.returned_why, t),
                describe_sending(dossier.sent_on, dossier.receipt_no, dossier.received_on, t),
            ),
            entries=(*warn_of_differences(differences, t), *_list_sent(dossier, t)),
            footnote=join_lines(
                *(
                    _describe_edition(dossier, edition, t)
                    for edition in dossier.editions[-EDITIONS:]
                )
            ),
        )
    main, *links = (
        _list_buttons_after_sending(dossier, handover, t, is_outdated=bool(differences))
        if dossier.may_run
        else [button(t("🏅 Proposals for honours"), "honours.show", *key)]
    )
    names = offer_name_correction(dossier.cluster_id, t) if dossier.may_run else None
    rows = _arrange_buttons(main, (*links, names), home_button(t))
    return compose(layout, rows, route=pack("dossier.show", *key))


def _list_sent(dossier: DossierState, t: Translator) -> tuple[Entry, ...]:
    """List what the stored dossier holds, whatever has been done since."""
    if not dossier.sent_editions:  # an earlier version sent it, and it is not redrawn yet
        return tuple(
            Entry(name_paper(state.kind, t), note=_count_late_units(state, t))
            for state in dossier.papers
            if state.there or _count_late_units(state, t)
        )
    enclosed = {int(name.partition("_")[0]) for name in dossier.sent_files}
    unfinished = {state.kind for state in dossier.sent_unfinished}
    entries = []
    for number, state in enumerate(dossier.papers, start=1):
        status = Status(t("Enclosed"), "good") if number in enclosed else Status(t("Not enclosed"))
        if state.kind in unfinished:
            status = Status(t("Sent unfinished"), "bad")
        # The number is the one that the paper's file has in the archive.
        label = Markup("{}. {}").format(number, name_paper(state.kind, t))
        entries.append(Entry(label, status=status, note=_count_late_units(state, t)))
    return tuple(entries)


def _describe_edition(dossier: DossierState, edition: Edition, t: Translator) -> Markup:
    params = {"number": edition.number, "day": t.date(edition.dated)}
    if edition not in dossier.sent_editions:
        return t("Edition %(number)s of %(day)s: not sent after all", **params)
    if edition.redrawn:
        return t("🔒 Edition %(number)s of %(day)s: redrawn from the data of that day", **params)
    return t("🔒 Edition %(number)s of %(day)s: kept unchanged", **params)


def _list_buttons_after_sending(
    dossier: DossierState, handover: Button | None, t: Translator, *, is_outdated: bool
) -> Sequence[Button]:
    """List the head's buttons, the next step first."""
    key = (dossier.cluster_id, dossier.year)
    correct = button(t("✏️ Correct the dossier"), "dossier.correct", *key)
    files = [button(t("📦 Download (ZIP)"), "dossier.zip", *key)] + [
        button(t("Edition %(number)s", number=edition.number), "dossier.zip", *key, edition.number)
        for edition in dossier.editions[-EDITIONS:-1]
    ]
    if dossier.returned_why:
        return [correct, *files]
    answers = [
        button(t("📬 Receipt: number, day"), "dossier.receipt", *key),
        button(t("🏅 Record the decisions"), "honours.show", *key),
    ]
    if dossier.received_on:
        answers.reverse()
    onward = [*([handover] if handover else []), *answers]
    return [correct, *onward, *files] if is_outdated else [*onward, correct, *files]


def render_correction(progress: DossierProgress, t: Translator, *, refers_to_form: bool) -> Screen:
    """Draw the papers that a correction would hold; `refers_to_form` is as in `render_draft`."""
    dossier = progress.dossier
    key = (dossier.cluster_id, dossier.year)
    layout = Layout(
        _name_correction(dossier, t),
        context=name_dossier(dossier.year, t),
        due=_count_ready(progress, t),
        body=join_lines(
            explain_why_dossier_returned(dossier.returned_why, t),
            *(warning.label for warning in warn_of_differences(progress.differences, t)),
        ),
        footnote=t(
            "The sent dossier stays as it is. The correction names the edition that it replaces."
        ),
    )
    download = button(t("📦 Draft of the correction (ZIP)"), "dossier.download", *key)
    send = button(t("📨 The correction was sent today"), "dossier.correct", *key, 1)
    main = steps.offer_next_dossier_task(progress, t)
    main = main or (send if progress.is_downloaded else download)
    is_spelling = progress.differences and all(
        difference.kind.is_name for difference in progress.differences
    )
    leave = button(t("No correction is needed"), "dossier.spelt", *key) if is_spelling else None
    links = (
        download,
        _offer_editing(progress, main, t),
        offer_name_correction(progress.dossier.cluster_id, t),
        send,
        leave,
    )
    rows = _arrange_buttons(main, links, _offer_back(dossier, t))
    if refers_to_form and main == steps.offer_details(progress, t):
        layout, rows = _refer_to_form(progress, layout, rows, t)
    return _compose_papers(progress, layout, rows, t, route=pack("dossier.correct", *key))


def _name_correction(dossier: DossierState, t: Translator) -> Markup:
    return t("Draft of a correction (edition %(number)s)", number=len(dossier.editions) + 1)


def ask_to_record_correction(progress: DossierProgress, t: Translator) -> Screen:
    """Ask before an edition is stored for good, below what is doubtful in it."""
    entries = (*_warn_of_doubtful_honours(progress, t), *_list_unfinished(progress, t))
    return confirm_edition(progress.dossier, entries, t)


def confirm_edition(dossier: DossierState, entries: tuple[Entry, ...], t: Translator) -> Screen:
    """Ask whether the next edition was sent today, below these rows."""
    key = (dossier.cluster_id, dossier.year)
    number = len(dossier.editions) + 1
    warning = t(
        "It replaces edition %(old)s and cannot be deleted. If nothing has changed, no "
        "correction is needed.",
        old=number - 1,
    )
    layout = Layout(
        t("Record edition %(number)s as sent today?", number=number),
        context=name_dossier(dossier.year, t),
        body=warning,
        entries=entries,
    )
    yes = button(
        t("✅ Record edition %(number)s", number=number), "dossier.corrected", *key, number
    )
    rows = _arrange_buttons(yes, (), _offer_back(dossier, t, "dossier.correct"))
    return compose(layout, rows, route=pack("dossier.correct", *key, 1), is_dialog=True)


def ask_receipt(dossier: DossierState, t: Translator) -> Screen:
    """Ask for the number and the day of the receipt."""
    key = (dossier.cluster_id, dossier.year)
    sent_on = dossier.sent_on
    sending = (
        describe_sending(sent_on, dossier.receipt_no, dossier.received_on, t) if sent_on else ""
    )
    layout = Layout(
        name_dossier(dossier.year, t),
        body=sending,
        question=t("Please type number and day of the receipt."),
        footnote=t("For example: 125/BN-SNV, 22/12/2026"),
    )
    undo = button(t("↩️ It has not been sent after all"), "dossier.unsent", *key)
    links = [undo] if sent_on and not dossier.received_on else []
    route = pack("dossier.receipt", *key)
    asks = pack("dossier.received", *key)
    return compose(
        layout, _arrange_buttons(None, links, _offer_back(dossier, t)), route=route, asks=asks
    )
