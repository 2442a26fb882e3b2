"""Units' reports on screen: one unit's, its parts, and who has handed in."""

from collections.abc import Iterable
from datetime import date, datetime
from textwrap import wrap

from markupsafe import Markup

from handlers.forms import Field
from handlers.forms_view import PENCIL, page_fields
from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import Button, Screen, blocks, button, lines, split_into_rows, to_plain_text
from handlers.words import bold, deadline, home_button, small
from handlers.year.report_form import REPORT
from models.scoring.tables import PeriodCode, SheetState
from models.year.queries.goal import Goal
from models.year.queries.report import Half, Known, Reports, ReportState
from models.year.rules.report import PART_AT_MOST, Words

LEAF = 3000
"""Characters of a part on one screen."""
SHORT = 100
"""Characters of a part in the overview; its button shows all of it."""
MOVEMENTS_SHOWN = 4
UNITS_SHOWN = 12


def report_name(code: PeriodCode | str, year: int, t: Translator) -> Markup:
    """The report as officials call it."""
    if code == PeriodCode.MID_YEAR:
        return t("Mid-year report %(year)s", year=year)
    return t("Year-end report %(year)s", year=year)


def topic(half: Half) -> str:
    """What the cards about these reports are about."""
    return f"reports:{half.cluster_id}:{half.year}:{half.code.value}"


def _key(half: Half) -> tuple[int, int, str]:
    return half.cluster_id, half.year, half.code.value


def _title(each: ReportState, t: Translator) -> Markup:
    name = report_name(each.half.code, each.half.year, t)
    return lines(bold(Markup("📝 {}").format(name)), Markup("{}").format(each.unit_name))


def known_lines(known: Known, t: Translator) -> list[Markup]:
    """What the bot knows of the unit, a line each."""
    found = []
    if known.points is not None:
        found.append(t("Self-scoring: %(points)s points", points=t.points(known.points)))
    elif known.state is not None:
        done, all_ = known.answered, known.countable
        said = t("Self-scoring: not handed in, %(done)s/%(all)s contents", done=done, all=all_)
        returned = t("Self-scoring: returned, to be completed")
        found.append(returned if known.state is SheetState.RETURNED else said)
    if known.signed is not None:
        found.append(
            t("Emulation agreement: signed")
            if known.signed
            else t("Emulation agreement: not signed yet")
        )
    return [*found, *(_movement(name, percent, t) for name, percent in known.movements)]


def _movement(name: str, percent: int | None, t: Translator) -> Markup:
    if percent is None:
        return t("Movement “%(name)s”: registered", name=name)
    return t("Movement “%(name)s”: %(percent)s%%", name=name, percent=percent)


# -- one unit's -------------------------------------------------------------------------------


def show(
    found: Reports,
    each: ReportState,
    due_at: datetime,
    now: datetime,
    t: Translator,
    *,
    last: str = "",
    untold: int = 0,
    told: bool = False,
) -> Screen:
    """A report: what is known, what has been written, and, for the unit, what comes next.

    `last`: the part that was just written, to which more may be typed. `untold`: of how many of the
    year's targets the unit is to tell. `told`: the results can begin with what it has told.
    """
    args = (*_key(found.half), each.unit_id)
    mine = each.unit_id in found.mine and found.sent_on is None
    missing = REPORT.missing(each.words) if mine and not each.sha256 else None
    known = known_lines(each.known, t)
    text = blocks(
        _title(each, t),
        _standing(found, each, due_at, now, t),
        known
        and lines(
            t("Known to the bot already:"),
            *(Markup("• {}").format(line) for line in known[: MOVEMENTS_SHOWN + 2]),
            len(known) > MOVEMENTS_SHOWN + 2
            and t("… and %(more)s more", more=len(known) - MOVEMENTS_SHOWN - 2),
        ),
        lines(
            *(_part(field, each.words, t) for field in REPORT.fields.values()),
            each.sha256 and Markup("📎 {}").format(each.file_name),
        ),
        missing and bold(t(missing.question)),
        missing and small(t("Or send the finished report as a file: Word, PDF or Excel.")),
        mine
        and not missing
        and each.handed_in_at is None
        and bold(t("Please hand in the report, or add to it first.")),
    )
    words = t("📋 Take over the targets' results")
    fill = ((button(words, "report.goals", *args, "results"),),) if told else ()
    return Screen(
        text,
        (*fill, *_rows(found, each, t, mine=mine), *_targets(each, untold, t), _ways(found, t)),
        route=pack("report.show", *args, *([last] if last else [])),
        topic=topic(found.half),
        asks=pack("report.typed", *args, missing.name)
        if missing
        else pack("report.more", *args, last)
        if mine and last
        else "",
        takes=pack("report.file", *args) if mine else "",
    )


def results_told(goals: Iterable[Goal], t: Translator) -> str:
    """Targets with what was told of them, a line each; empty where a part does not hold them."""
    text = "\n".join(_result(each, t) for each in goals if each.told)
    return text if len(text) <= PART_AT_MOST else ""


def _result(goal: Goal, t: Translator) -> str:
    said = [goal.told.amount, goal.told.said] if goal.told else []
    if goal.percent is not None:
        said.insert(1, to_plain_text(t("%(percent)s%% of the plan", percent=goal.percent)))
    elif goal.done or not any(said):
        said.insert(0, to_plain_text(t("done") if goal.done else t("under way")))
    return f"- {goal.content.text}: {'; '.join(filter(None, said))}"


def _standing(
    found: Reports, each: ReportState, due_at: datetime, now: datetime, t: Translator
) -> Markup:
    if each.handed_in_at is None:
        if found.sent_on is not None:
            return t("Not handed in. The dossier was sent on %(day)s.", day=t.date(found.sent_on))
        return lines(t("⬜ Not handed in yet"), deadline(due_at, now, t))
    given = t("✅ Handed in at %(when)s", when=t.moment(each.handed_in_at))
    if found.sent_on is not None:
        return lines(given, t("The dossier was sent on %(day)s.", day=t.date(found.sent_on)))
    changes = t("It can be changed until the head sends the dossier.")
    return lines(given, each.unit_id in found.mine and small(changes))


def _part(field: Field[Words], words: Words, t: Translator) -> Markup | str:
    said = getattr(words, field.name)
    name = to_plain_text(t(field.label)).removeprefix(PENCIL)
    return said and Markup("<b>{}</b>: {}").format(
        name, to_plain_text(" ".join(said.split()), SHORT)
    )


def _rows(
    found: Reports, each: ReportState, t: Translator, *, mine: bool
) -> list[tuple[Button, ...]]:
    args = (*_key(found.half), each.unit_id)
    rows: list[tuple[Button, ...]] = []
    if mine and each.handed_in_at is None and not each.empty:
        rows.append((button(t("📤 Hand in the report"), "report.given", *args, style="primary"),))
    parts = [
        button(_label(field, t, mine=mine), "report.part", *args, field.name)
        for field in REPORT.fields.values()
        if mine or getattr(each.words, field.name)
    ]
    rows += split_into_rows(parts, 2)
    files = []
    if each.words.results:
        files.append(button(t("📝 Word"), "report.word", *args))
    if each.sha256:
        files.append(button(t("📎 Open the file"), "report.open", *args))
        if mine:
            files.append(button(t("🗑 Remove the file"), "report.drop", *args))
    return [*rows, *([tuple(files)] if files else [])]


def _label(field: Field[Words], t: Translator, *, mine: bool) -> str:
    label = to_plain_text(t(field.label))
    return label if mine else label.replace(PENCIL, "📄 ")


def _targets(each: ReportState, untold: int, t: Translator) -> list[tuple[Button, ...]]:
    """The targets are told before the same scorings as the report is written."""
    words = t("🎯 Targets (%(count)s to tell)", count=untold)
    to = (each.half.cluster_id, each.half.year, each.unit_id)
    return [(button(words, "goal.list", *to),)] if untold else []


def _ways(found: Reports, t: Translator) -> tuple[Button, ...]:
    home = home_button(t)
    if not found.may_see:
        return (home,)
    return (button(t("👥 All units"), "report.list", *_key(found.half)), home)


def leaves(said: str) -> list[str]:
    """A text in pieces that a message holds, parted between lines, or else between words."""
    found = [""]
    for row in said.splitlines():
        for piece in wrap(row, LEAF) or [""]:
            if found[-1] and len(found[-1]) + len(piece) >= LEAF:
                found.append(piece)
            else:
                found[-1] = f"{found[-1]}\n{piece}" if found[-1] else piece
    return [each for each in found if each]


def part(found: Reports, each: ReportState, name: str, page: int, t: Translator) -> Screen:
    """A part as it stands, whole; the unit types it anew."""
    args, field = (*_key(found.half), each.unit_id), REPORT.field(name)
    mine = each.unit_id in found.mine and found.sent_on is None
    said = getattr(each.words, name)
    here = paged(leaves(said), page, 1, "report.part", *args, name)
    text = blocks(
        _title(each, t),
        lines(
            bold(_label(field, t, mine=False)), *(Markup("{}").format(leaf) for leaf in here.rows)
        ),
        mine and bold(t(field.question)),
        found.sent_on and t("The dossier was sent on %(day)s.", day=t.date(found.sent_on)),
        mine and said and small(t("What is typed takes the place of the text above.")),
    )
    back = (button(t("◀️ Back to the report"), "report.show", *args),)
    drop = (button(t("🗑 Leave this part out"), "report.clear", *args, name),)
    return Screen(
        text,
        (*here.turning, *((drop,) if mine and said and not field.needed else ()), back),
        route=here.route,
        asks=pack("report.typed", *args, name) if mine else "",
        topic=topic(found.half),
    )


def fill_in(each: ReportState, asked: str, today: date, t: Translator) -> Screen:
    """All parts as a page's form."""
    args = (*_key(each.half), each.unit_id)
    return Screen(
        _title(each, t),
        ((button(t("◀️ Back to the report"), "report.show", *args),),),
        route=pack("report.part", *args, asked),
        fields=page_fields(REPORT, REPORT.fields, each.words, asked, today, t),
        fills=pack("report.filled", *args),
    )


# -- all units' -------------------------------------------------------------------------------


def listing(
    found: Reports,
    page: int,
    due_at: datetime,
    now: datetime,
    t: Translator,
    *,
    runs: bool,
    late: int,
) -> Screen:
    """Who has handed in; each report opens; the head gets the draft of the cluster's own.

    `late`: so many units can be reminded now.
    """
    here = paged(found.units, page, UNITS_SHOWN, "report.list", *_key(found.half))
    name = report_name(found.half.code, found.half.year, t)
    text = blocks(
        lines(bold(Markup("📝 {}").format(name)), Markup("{}").format(found.cluster_name)),
        lines(
            t(
                "Handed in: %(done)s/%(all)s units",
                done=found.handed_in,
                all=len(found.units),
            ),
            found.sent_on is None and deadline(due_at, now, t),
        ),
        lines(
            *(
                Markup("{} {}. {}").format("✅" if each.handed_in_at else "⬜", n, each.short_name)
                for n, each in enumerate(here.rows, here.first)
            )
        ),
        t("Press a number to read that report."),
    )
    reports = split_into_rows(
        [
            button(f"📄 {n}", "report.show", *_key(found.half), each.unit_id)
            for n, each in enumerate(here.rows, here.first)
        ],
        4,
    )
    home = (home_button(t),)
    acts: list[tuple[Button, ...]] = []
    if late:
        words = t.n("📨 Remind %(count)s unit", "📨 Remind %(count)s units", late)
        acts.append((button(words, "report.remind", *_key(found.half), style="primary"),))
    if runs:
        words, style = t("📝 Draft of the cluster's report"), "" if late else "primary"
        acts.append((button(words, "report.draft", *_key(found.half), style=style),))
    return Screen(
        text, (*acts, *reports, *here.turning, home), route=here.route, topic=topic(found.half)
    )
