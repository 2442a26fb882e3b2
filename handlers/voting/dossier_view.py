"""The year's dossier on screen: its papers, what is missing, when it went and was received."""

from datetime import date

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.route import pack
from handlers.screen import Button, Screen, blocks, button, lines, split_into_rows, to_plain_text
from handlers.words import bold, home_button, small
from models.scoring.tables import PeriodCode
from models.shared.papers import Edition
from models.voting.queries.dossier import DossierState, PaperState
from models.year.rules.dossier import PaperKind

YEAR_END = PeriodCode.YEAR_END.value
WORK = (
    PaperKind.SCORES,
    PaperKind.REPORT,
    PaperKind.MINUTES,
    PaperKind.COUNT,
    PaperKind.PROPOSALS,
    PaperKind.SUBMISSION,
)
"""The order in which the papers come about."""
EDITIONS = 20
"""How many of the last editions fit on the screen."""
WAYS_SHOWN = 2
"""What is missing first leads there from the dossier; the rest from its own paper."""


def topic(cluster_id: int, year: int) -> str:
    """What the cards about a dossier are about; whatever happens in the cluster may complete it."""
    return f"dossier:{cluster_id}:{year}"


def paper_name(kind: PaperKind, t: Translator) -> Markup:
    """A paper of the dossier as officials call it."""
    return {
        PaperKind.SUBMISSION: t("Submission"),
        PaperKind.REPORT: t("Report of the cluster"),
        PaperKind.SCORES: t("Summary table of points"),
        PaperKind.MINUTES: t("Minutes of the review"),
        PaperKind.COUNT: t("Minutes of the vote count"),
        PaperKind.PROPOSALS: t("List of proposals"),
    }[kind]


def _title(found: DossierState, t: Translator) -> Markup:
    title = t("🗂 Dossier of proposals for honours %(year)s", year=found.year)
    return lines(bold(title), Markup("{}").format(found.cluster_name))


def sent_words(sent_on: date, receipt_no: str, received_on: date | None, t: Translator) -> Markup:
    """When it went, and under which number it was received."""
    return lines(
        t("📨 Sent on %(day)s", day=t.date(sent_on)),
        received_on
        and t("📬 Received on %(day)s, No. %(number)s", day=t.date(received_on), number=receipt_no),
    )


def describe_return(why: str, t: Translator) -> Markup:
    """Say why the standing body has returned a dossier; nothing if it has not."""
    return t("↩️ The standing body has returned the dossier: %(why)s", why=why) if why else Markup()


def show(found: DossierState, t: Translator, propose: Button | None = None) -> Screen:
    """Its papers; for the head, the way to each that is missing, and the whole as a ZIP.

    `propose` leads to honours that have passed their vote and are not in the dossier yet.
    """
    key = (found.cluster_id, found.year)
    if found.sent_on:
        text = blocks(
            _title(found, t),
            describe_return(found.returned_why, t),
            _list_sent(found, t),
            sent_words(found.sent_on, found.receipt_no, found.received_on, t),
            lines(*(_describe_edition(found, each, t) for each in found.editions[-EDITIONS:])),
        )
        rows = _sent_rows(found, t)
    else:
        text = blocks(
            _title(found, t),
            _list_papers(found, t),
            t("It has not been sent yet."),
            found.may_run and small(t("Press a number to read a paper or to replace the draft.")),
        )
        rows = _head_rows(found, t, propose)
    shown = (*(rows if found.may_run else ()), (home_button(t),))
    return Screen(text, shown, route=pack("dossier.show", *key), topic=topic(*key))


def correction(found: DossierState, t: Translator) -> Screen:
    """Show the papers that a correction would hold."""
    key, number = (found.cluster_id, found.year), len(found.editions) + 1
    text = blocks(
        _title(found, t),
        bold(t("Draft of a correction (edition %(number)s)", number=number)),
        describe_return(found.returned_why, t),
        _list_papers(found, t),
        t("The sent dossier stays as it is. The correction names the edition that it replaces."),
        small(t("Press a number to read a paper or to replace the draft.")),
    )
    rows = (
        _number_buttons(found),
        (button(t("📦 Draft of the correction (ZIP)"), "dossier.preview", *key, style="primary"),),
        (button(t("📨 The correction was sent today"), "dossier.correct", *key, 1),),
        (button(t("◀️ Back to the dossier"), "dossier.show", *key),),
    )
    return Screen(text, rows, route=pack("dossier.correct", *key), topic=topic(*key))


def confirm_correction(found: DossierState, t: Translator) -> Screen:
    """Ask before an edition is stored for good."""
    key, number = (found.cluster_id, found.year), len(found.editions) + 1
    text = blocks(
        bold(t("Record edition %(number)s as sent today?", number=number)),
        t(
            "It replaces edition %(old)s and cannot be deleted. If nothing has changed, no "
            "correction is needed.",
            old=number - 1,
        ),
        _list_papers(found, t),
    )
    yes = t("✅ Record edition %(number)s", number=number)
    rows = (
        (button(yes, "dossier.corrected", *key, number, style="danger"),),
        (button(t("◀️ Back to the dossier"), "dossier.correct", *key),),
    )
    return Screen(text, rows, route=pack("dossier.correct", *key, 1))


def _list_papers(found: DossierState, t: Translator) -> Markup:
    return lines(*(_line(number, each, t) for number, each in enumerate(found.papers, start=1)))


def _list_sent(found: DossierState, t: Translator) -> Markup:
    """List what the stored dossier holds, whatever has been done since."""
    if not found.sent_editions:
        return _list_papers(found, t)
    held = {int(name.partition("_")[0]) for name in found.sent_files}
    unfinished = {each.kind: each for each in found.sent_unfinished}
    return lines(
        *(
            t("%(paper)s (when it was sent)", paper=_line(n, unfinished[each.kind], t))
            if each.kind in unfinished
            else Markup("{} {}. {}").format(
                "✅" if n in held else "⬜", n, paper_name(each.kind, t)
            )
            for n, each in enumerate(found.papers, start=1)
        )
    )


def _describe_edition(found: DossierState, edition: Edition, t: Translator) -> Markup:
    facts = {"number": edition.number, "day": t.date(edition.dated)}
    if edition not in found.sent_editions:
        return t("Edition %(number)s of %(day)s: not sent after all", **facts)
    if edition.redrawn:
        return t("🔒 Edition %(number)s of %(day)s: redrawn from the data of that day", **facts)
    return t("🔒 Edition %(number)s of %(day)s: kept unchanged", **facts)


def _line(number: int, each: PaperState, t: Translator) -> Markup:
    mark = "✅" if each.whole else "⚠️" if each.there else "⬜"
    said = Markup("{} {}. {}").format(mark, number, paper_name(each.kind, t))
    why = "" if each.whole else _missing(each, t)
    if each.sha256:
        name = to_plain_text(each.file_name)
        why = Markup("{} ({})").format(t("finished file"), name) if name else t("finished file")
    return Markup("{}: {}").format(said, why) if why else said


def _missing(each: PaperState, t: Translator) -> Markup:
    if each.kind is PaperKind.REPORT:
        return t.n(
            "%(count)s unit has not reported",
            "%(count)s units have not reported",
            each.missing,
        )
    if each.kind is PaperKind.MINUTES and each.drafted:
        return t("the meeting has not been ended")
    if each.kind is PaperKind.COUNT and each.missing:
        return t("without a number yet")
    return {
        PaperKind.SUBMISSION: t("nobody is proposed yet"),
        PaperKind.PROPOSALS: t("nobody is proposed yet"),
        PaperKind.SCORES: t("the points are not agreed yet"),
        PaperKind.MINUTES: t("no review has been held yet"),
        PaperKind.COUNT: t("nothing has been voted on yet"),
    }[each.kind]


def _head_rows(
    found: DossierState, t: Translator, propose: Button | None
) -> list[tuple[Button, ...]]:
    key = (found.cluster_id, found.year)
    missing = [each for each in map(found.paper, WORK) if not each.whole]
    ways = dict.fromkeys(_way(found, each, t) for each in missing)
    style = "" if ways or propose else "primary"
    pack_ = button(t("📦 The whole dossier (ZIP)"), "dossier.zip", *key, style=style)
    last = button(t("📨 The dossier has been sent"), "honours.sending", *key)
    first = tuple(ways)[:WAYS_SHOWN]
    rows = [(propose,) if propose else (), first, _number_buttons(found), (pack_, last)]
    return [row for row in rows if row]


def _sent_rows(found: DossierState, t: Translator) -> list[tuple[Button, ...]]:
    key, style = (found.cluster_id, found.year), "" if found.received_on else "primary"
    decide = button(t("🏅 Record the decisions"), "honours.show", *key, style="primary")
    earlier = [
        button(t("Edition %(number)s", number=each.number), "dossier.zip", *key, each.number)
        for each in found.editions[-EDITIONS:-1]
    ]
    whole = button(t("📦 The whole dossier (ZIP)"), "dossier.zip", *key)
    correct = t("✏️ Correct the dossier")
    if found.returned_why:
        return [
            (button(correct, "dossier.correct", *key, style="primary"),),
            (whole,),
            *split_into_rows(earlier, 4),
        ]
    return [
        *([(decide,)] if found.received_on else []),
        (
            whole,
            button(t("📬 Receipt: number, day"), "dossier.receipt", *key, style=style),
        ),
        *split_into_rows(earlier, 4),
        (button(correct, "dossier.correct", *key),),
    ]


def _number_buttons(found: DossierState) -> tuple[Button, ...]:
    return tuple(
        button(str(number), "dossier.paper", found.cluster_id, found.year, each.kind.value)
        for number, each in enumerate(found.papers, start=1)
    )


def _way(found: DossierState, each: PaperState, t: Translator) -> Button:
    """Where what is missing is done: with what is there already, or by beginning it."""
    cluster_id, year, ref = found.cluster_id, found.year, next(iter(each.refs), None)
    reports = (t("👥 Reports of the units"), "report.list", cluster_id, year, YEAR_END)
    honours = (t("🏅 Honours"), "honours.show", cluster_id, year)
    begun = {
        PaperKind.SCORES: (t("📊 Progress board"), "board.show", ref),
        PaperKind.MINUTES: (t("👥 Open the meeting"), "meeting.show", ref),
        PaperKind.COUNT: (t("🗳 Number the minutes"), "results.papers", ref),
    }
    to_begin = {
        PaperKind.SCORES: (t("🗓 Open a self-scoring period"), "period.new", cluster_id),
        PaperKind.MINUTES: (t("🤝 Meetings"), "meeting.list", cluster_id),
        PaperKind.COUNT: (t("🗳 Scoring sessions"), "agenda.list", cluster_id),
    }
    usual = reports if each.kind is PaperKind.REPORT else honours
    words, name, *args = (to_begin if ref is None else begun).get(each.kind, usual)
    return button(words, name, *args)


# -- one paper --------------------------------------------------------------------------------


def paper(found: DossierState, each: PaperState, t: Translator) -> Screen:
    """The draft to be finished, and the finished file in its place."""
    args = (found.cluster_id, found.year, each.kind.value)
    text = blocks(
        _title(found, t),
        found.sent_on
        and t("Draft of a correction (edition %(number)s)", number=len(found.editions) + 1),
        bold(paper_name(each.kind, t)),
        not each.whole and _missing(each, t),
        each.sha256 and t("Finished file: %(name)s", name=each.file_name),
        bold(t("Please send the finished paper as a file. It takes the place of the draft.")),
    )
    rows: list[tuple[Button, ...]] = []
    if each.drafted:
        style = "" if each.sha256 else "primary"
        rows.append((button(t("📝 Draft as a file"), "dossier.draft", *args, style=style),))
    if each.sha256:
        rows += [
            (button(t("📎 Open the file"), "dossier.finished", *args),),
            (button(t("↩️ Use the draft again"), "dossier.again", *args),),
        ]
    if not each.whole:
        rows.append((_way(found, each, t),))
    came_from = "dossier.correct" if found.sent_on else "dossier.show"
    back = (button(t("◀️ Back to the dossier"), came_from, *args[:2]),)
    return Screen(
        text,
        (*rows, back),
        route=pack("dossier.paper", *args),
        takes=pack("dossier.file", *args),
        topic=topic(*args[:2]),
    )


# -- the receipt ------------------------------------------------------------------------------


def receipt(found: DossierState, t: Translator) -> Screen:
    """Under which number, and when?"""
    key = (found.cluster_id, found.year)
    text = blocks(
        _title(found, t),
        found.sent_on and sent_words(found.sent_on, found.receipt_no, found.received_on, t),
        bold(t("Please type number and day of the receipt.")),
        small(t("For example: 125/BN-SNV, 22/12/2026")),
    )
    rows = [(button(t("◀️ Back to the dossier"), "dossier.show", *key),)]
    if found.sent_on and not found.received_on:
        rows.insert(0, (button(t("↩️ It has not been sent after all"), "dossier.unsent", *key),))
    route, asks = pack("dossier.receipt", *key), pack("dossier.received", *key)
    return Screen(text, tuple(rows), route=route, asks=asks)
