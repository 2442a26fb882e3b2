"""What was read in somebody's own table, and the one question that comes next."""

from collections.abc import Mapping
from decimal import Decimal

from markupsafe import Markup

from handlers.i18n import N_, Translator
from handlers.route import pack
from handlers.screen import Button, Screen, blocks, button, lines, to_plain_text
from handlers.words import bold, small
from models.criteria.queries import OpenTranscript
from models.criteria.rules.transcript.doubts import Doubt, Draft, Open, Said, Say
from models.criteria.rules.transcript.lines import Line
from models.shared.points import ZERO

MOST = Decimal(100_000)
NAME_SHOWN = 100
MOST_LISTED = 30
NAMES_SHOWN, LISTED = 600, 12
"""Characters that the lines of a group share in a question about its sum, from so many lines on."""


def question(found: OpenTranscript, t: Translator) -> Screen:
    """How far the table is understood, and what is to be settled next."""
    here = (found.id, found.version)
    year = found.tables[0].sent_for
    place = (found.cluster_id, year) if year else (found.cluster_id,)
    doubt = found.doubt
    typed = doubt is not None and doubt.kind in (Open.NO_POINTS, Open.SUM)
    text = blocks(
        bold(t("📄 Table read from “%(name)s”", name=found.file_name)),
        found.draft and summary(found, found.draft, t),
        doubt
        and found.draft
        and t.n(
            "%(count)s place to settle:", "%(count)s places to settle:", len(found.draft.doubts)
        ),
        doubt and asked(found, doubt, t),
    )
    rows: list[tuple[Button, ...]] = []
    if doubt:
        offers = enumerate(offer(found, doubt, each, t) for each in doubt.offers)
        rows += [(button(words, "transcript.say", *here, at),) for at, words in offers]
    if doubt is None or doubt.kind in _OF_A_LINE:
        rows.append((button(t("⏭ Skip, show the table"), "transcript.skip", *here),))
    ways = []
    if found.answers:
        ways.append(button(t("↩️ Last answer"), "transcript.back", *here))
    if found.draft:
        ways.append(button(t("📄 Correct in Excel"), "transcript.file", found.id))
    rows += [tuple(ways)] if ways else []
    rows.append((button(t("◀️ Back"), "criteria.show", *place),))
    return Screen(
        text,
        tuple(rows),
        route=pack("transcript.show", found.id),
        asks=pack("transcript.number", *here) if typed else "",
        takes=pack("criteria.take", *place),
    )


def summary(found: OpenTranscript, draft: Draft, t: Translator) -> Markup:
    """Lines read, and the sum beside the file's own."""
    total = found.table.total if found.table else None
    read = t.n(
        "%(count)s line read, %(points)s points in all.",
        "%(count)s lines read, %(points)s points in all.",
        len(found.table.lines) if found.table else 0,
        points=t.points(draft.total),
    )
    if total is None:
        return read
    return lines(read, t("The file itself says %(points)s.", points=t.points(total)))


def done(found: OpenTranscript, t: Translator) -> Markup:
    """Say which file the draft comes from. Whether its sums agree is for the preview to say."""
    named = found.table.year if found.table else None
    year = found.draft.year if found.draft else None
    return lines(
        t("“%(name)s” has been read.", name=found.file_name),
        named not in (None, year)
        and t("The file names %(named)s; this draft is for %(year)s.", named=named, year=year),
    )


# -- questions ------------------------------------------------------------------------------------


_OF_ALL: Mapping[Open, str] = {
    Open.TABLE: N_("The file has several tables. Which one is it?"),
    Open.YEAR: N_("Which year is the table for?"),
    Open.TOTAL: N_("The file says %(given)s points in all, but its parts come to %(found)s."),
}
_OF_A_LINE: Mapping[Open, str] = {
    Open.NO_POINTS: N_("How many points is it worth? Please type the number, or press."),
    Open.SUM: N_(
        "It says %(given)s points, but what is inside comes to %(found)s. Which is right?"
    ),
}


def asked(found: OpenTranscript, doubt: Doubt, t: Translator) -> Markup:
    """A doubt as a question."""
    sums = {"given": t.points(doubt.given or ZERO), "found": t.points(doubt.found or ZERO)}
    if doubt.kind in _OF_ALL:
        return t(_OF_ALL[doubt.kind], **sums)
    if doubt.kind is not Open.SUM:
        return lines(bold(_name(found, doubt.line)), t(_OF_A_LINE[doubt.kind], **sums))
    offered = any(each.what is Say.POINTS for each in doubt.offers)
    return lines(
        bold(_name(found, doubt.line)),
        *_inside(found, doubt.line, t),
        t(_OF_A_LINE[doubt.kind], **sums),
        not offered and t("To correct a line, please type its number and points, such as 3=12."),
    )


def _line(found: OpenTranscript, at: int) -> Line:
    if found.table is None:
        raise ValueError("no table has been chosen")
    return found.table.lines[at]


def _name(found: OpenTranscript, at: int) -> Markup:
    line = _line(found, at)
    number = f"{line.number}. " if line.number else ""
    return Markup("{}").format(to_plain_text(f"{number}{line.name}", NAME_SHOWN))


def below(found: OpenTranscript, at: int) -> list[int]:
    """The places of the lines right below a group."""
    places: list[int] = []
    for place in range(at + 1, len(found.table.lines) if found.table else 0):
        if _line(found, place).level <= _line(found, at).level:
            break
        if _line(found, place).level == _line(found, at).level + 1:
            places.append(place)
    return places


def _inside(found: OpenTranscript, at: int, t: Translator) -> list[Markup]:
    """The lines right below a group, with their points."""
    typed = {each.line: each.value for each in found.answers if each.what is Say.POINTS}
    room, shown = NAMES_SHOWN // max(len(below(found, at)[:MOST_LISTED]), LISTED), []
    for place in below(found, at)[:MOST_LISTED]:
        points = typed.get(place, _line(found, place).points)
        if points is not None:
            name = to_plain_text(str(_name(found, place)), room)
            shown.append(small(Markup("{}: {}").format(name, t.points(points))))
    return [*shown, Markup("…")] if below(found, at)[MOST_LISTED:] else shown


_ANSWERS: Mapping[Say, str] = {
    Say.YEAR: N_("Year %(year)s"),
    Say.PART_OF: N_("It explains the line above"),
    Say.LEAVE_OUT: N_("Leave it out"),
    Say.LEVELS: N_("Only one of these lines is chosen"),
    Say.ADD_UP: N_("In all %(points)s points"),
    Say.POINTS: N_("%(points)s points"),
}


def offer(found: OpenTranscript, doubt: Doubt, said: Said, t: Translator) -> Markup:
    """An answer in few words."""
    value = said.value or doubt.found or ZERO
    if said.what is Say.TABLE:
        table = found.tables[int(said.value or 0)]
        name = to_plain_text(table.title or table.lines[0].name, NAME_SHOWN // 2)
        return t.n(
            "%(name)s (%(count)s line)", "%(name)s (%(count)s lines)", len(table.lines), name=name
        )
    if said.what is Say.POINTS and said.line != doubt.line:
        name = to_plain_text(str(_name(found, said.line)), NAME_SHOWN // 4)
        return t("%(name)s: %(points)s points", name=name, points=t.points(value))
    if said.what is Say.ONE_ITEM:
        return t("Score as one item, at most %(points)s", points=t.points(doubt.given or ZERO))
    if doubt.kind is Open.TOTAL:
        return t("The sum is %(points)s points", points=t.points(value))
    return t(_ANSWERS[said.what], points=t.points(value), year=int(value))
