"""Scoring sessions: the list, the agenda, who stands for the offices, who votes."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import Button, Screen, blocks, button, lines, split_into_rows, to_plain_text
from handlers.voting.words import (
    form_name,
    missing_words,
    state_name,
    titled,
    vote_number,
    warning_lines,
)
from handlers.words import bold, comrade, home_button, role_name, small
from handlers.year.meetings.meeting_view import to_session
from models.people.tables import Role
from models.voting.queries.agenda import Agenda, Candidate, ListedSession, MotionItem, Warnings
from models.voting.queries.motion import RollUnit
from models.voting.rules.motion import MotionKind
from models.voting.rules.templates import Way
from models.voting.tables import MotionState

# -- agenda ---------------------------------------------------------------------------------------
# Scoring sessions: the list with everything around it, a new one, the agenda.


LISTED = 4
PER_PAGE = 8
LABEL = 36
TITLE_SHOWN = 120


def topic(session_id: int) -> str:
    """What the cards about a session are about."""
    return f"session:{session_id}"


# -- the list ---------------------------------------------------------------------------------


def listing(
    cluster_id: int,
    cluster_name: str,
    year: int,
    found: Sequence[ListedSession],
    page: int,
    t: Translator,
    *,
    prepares: bool,
) -> Screen:
    """The cluster's sessions, and the ways to what comes of them."""
    here = paged(found, page, LISTED, "agenda.list", cluster_id)
    busy = next((each for each in here.rows if each.voting), None)
    new = button(t("➕ Vote without a meeting"), "agenda.new", cluster_id, 0)
    text = blocks(
        lines(bold(t("🗳 Votes and results")), Markup("{}").format(cluster_name)),
        lines(*(_listed(each, t) for each in here.rows)) or t("There is no scoring session yet."),
    )
    return Screen(
        text,
        (
            *((_open(each, primary=each is busy),) for each in here.rows),
            *here.turning,
            *(((new,),) if prepares else ()),
            (
                button(t("🏅 Honours"), "honours.show", cluster_id, year),
                button(t("📖 Record"), "record.show", cluster_id, year),
            ),
            (button(t("🤝 Handover"), "handover.show", cluster_id, year), home_button(t)),
        ),
        route=here.route,
        topic=f"cluster:{cluster_id}",
    )


def _open(each: ListedSession, *, primary: bool) -> Button:
    style = "primary" if primary else ""
    return button(to_plain_text(each.title, LABEL), "agenda.show", each.session_id, style=style)


def _listed(each: ListedSession, t: Translator) -> Markup:
    if each.voting:
        state = t("%(count)s being voted on", count=each.voting)
    elif each.opened:
        state = t("%(count)s voted on", count=each.opened)
    else:
        state = t("being prepared")
    return t("• %(title)s (%(state)s)", title=each.title, state=state)


# -- a new one --------------------------------------------------------------------------------


def new(cluster_id: int, meeting_id: int, about: str, stamp: str, t: Translator) -> Screen:
    """A usual session, or an empty one; both are prepared first."""
    usual = button(
        t("📋 Usual session"), "agenda.make", cluster_id, meeting_id, 1, stamp, style="primary"
    )
    empty = button(t("✍️ Motion by motion"), "agenda.make", cluster_id, meeting_id, 0, stamp)
    text = blocks(
        lines(bold(t("🗳 New scoring session")), about and Markup("{}").format(about)),
        t(
            "A usual session takes everything from the agreed score table: its approval, each "
            "proposal of an honour, a choice among equals, and the election of the head and the "
            "deputy of the next year."
        ),
        small(t("Nothing is put to the vote before it is checked and opened.")),
    )
    back = button(t("◀️ All sessions"), "agenda.list", cluster_id)
    return Screen(
        text,
        ((usual,), (empty,), (back, home_button(t))),
        route=pack("agenda.new", cluster_id, meeting_id),
    )


# -- the agenda -------------------------------------------------------------------------------


def office(
    found: Agenda,
    warned: Warnings,
    page: int,
    t: Translator,
    *,
    runs: bool,
    votes: bool,
) -> Screen:
    """The agenda for those who prepare it."""
    number = found.session_id
    here = paged(found.motions, page, PER_PAGE, "agenda.show", number)
    text = blocks(
        _heading(found, t),
        _listed_motions(here.rows, t)
        or t("Nothing is on the agenda yet. Please take the usual items, or add one."),
        found.drafts and warning_lines(warned, t),
        not runs and small(t("The cluster's head opens the votes.")),
    )
    rows = (
        *_first_rows(found, t, runs=runs, votes=votes),
        *((_to_motion(each),) for each in here.rows),
        *here.turning,
        (
            button(t("➕ Add an item"), "agenda.kinds", number),
            button(t("👤 Who votes"), "agenda.voters", number, 0),
        ),
        *_more_rows(found, t, runs=runs),
        (button(t("◀️ All sessions"), "agenda.list", found.cluster_id), home_button(t)),
    )
    return Screen(text, rows, route=here.route, topic=topic(number))


def _heading(found: Agenda, t: Translator) -> Markup:
    return lines(
        bold(Markup("🗳 {}").format(found.title)),
        Markup("{}").format(found.cluster_name),
        found.meeting_at
        and small(t("At the meeting of %(when)s", when=t.moment(found.meeting_at))),
    )


def _listed_motions(shown: Sequence[MotionItem], t: Translator) -> Markup:
    return lines(*(_motion_line(each, t) for each in shown))


def _motion_line(each: MotionItem, t: Translator) -> Markup:
    title = titled(each.title, each.round, t, TITLE_SHOWN) or t("(no title yet)")
    return lines(
        t(
            "%(place)s. %(title)s (%(form)s; %(state)s)",
            place=vote_number(each),
            title=title,
            form=form_name(each.form, t),
            state=state_name(each, t),
        ),
        each.state is MotionState.OPEN
        and each.closes_at
        and t("   until %(when)s", when=t.moment(each.closes_at)),
        missing_words(each, t),
    )


def _first_rows(
    found: Agenda, t: Translator, *, runs: bool, votes: bool
) -> tuple[tuple[Button, ...], ...]:
    number, rows = found.session_id, []
    if not found.motions:
        fill = button(t("📋 Take the usual items"), "agenda.fill", number, style="primary")
        rows.append((fill,))
    elif found.is_open and votes:
        rows.append((button(t("🗳 Vote"), "ballot.list", number, style="primary"),))
    if found.drafts and runs:
        style = "" if rows else "primary"
        go = button(t("▶️ Check and open the vote"), "voting.open", number, style=style)
        rows.append((go,))
    return tuple(rows)


def _to_motion(each: MotionItem) -> Button:
    """Return the way to a motion's draft, or to where it stands."""
    sign, route = {
        MotionState.DRAFT: ("✏️", "agenda.motion"),
        MotionState.OPEN: ("📊", "voting.show"),
        MotionState.CLOSED: ("✅", "results.show"),
        MotionState.VOID: ("✖️", "results.show"),
    }[each.state]
    return button(f"{sign} {vote_number(each)}. {each.title}", route, each.motion_id)


def _more_rows(found: Agenda, t: Translator, *, runs: bool) -> tuple[tuple[Button, ...], ...]:
    number = found.session_id
    offices = any(
        each.kind in (MotionKind.HEAD, MotionKind.DEPUTY) and each.round == 1
        for each in found.drafts
    )
    row = [button(t("✏️ Name of the session"), "agenda.name", number)]
    if offices:
        row.insert(0, button(t("🧭 Who stands"), "agenda.ways", number))
    if found.openings:
        row.append(button(t("📊 Results"), "results.list", number))
    elif runs:
        row.append(button(t("🗑 Give up"), "agenda.drop", number))
    if found.motions:
        row.append(button(t("📋 Take the usual items"), "agenda.fill", number))
    return split_into_rows(row, 2)


def member(
    found: Agenda, own: Sequence[int], page: int, t: Translator, *, votes: bool = True
) -> Screen:
    """The agenda for a unit: what was opened, and who votes for it. `own`: units that I lead.

    Without `votes` it is an observer's, who follows and casts nothing.
    """
    number = found.session_id
    here = paged(found.motions, page, PER_PAGE, "agenda.show", number)
    rows: list[tuple[Button, ...]] = []
    if found.is_open and votes:
        rows.append((button(t("🗳 Vote"), "ballot.list", number, style="primary"),))
    if found.openings:
        rows.append((button(t("📊 Results"), "results.list", number),))
    rows += [(_own_voter(found, unit_id, t),) for unit_id in own]
    text = blocks(
        _heading(found, t),
        _listed_motions(here.rows, t) or t("Nothing has been put to the vote yet."),
        lines(*(_who_votes(found, unit_id, t) for unit_id in own)),
    )
    back = (button(t("◀️ All sessions"), "agenda.list", found.cluster_id), home_button(t))
    return Screen(
        text,
        (*rows, *here.turning, back),
        route=here.route,
        topic=topic(number),
    )


def _own_voter(found: Agenda, unit_id: int, t: Translator) -> Button:
    name = next((each.short_name for each in found.units if each.unit_id == unit_id), "")
    words = t("👤 Who votes for %(unit)s", unit=name)
    return button(words, "agenda.voter", found.session_id, unit_id)


def _who_votes(found: Agenda, unit_id: int, t: Translator) -> Markup:
    for each in found.units:
        if each.unit_id == unit_id and each.person_id is not None:
            return t("%(unit)s votes through: %(name)s", unit=each.name, name=each.person_name)
    return Markup("")


# -- agenda session -------------------------------------------------------------------------------
# A session as a whole: who stands for the offices, its title, giving it up.


NAMED = 8


def ways(found: Agenda, t: Translator) -> Screen:
    """How those are found who stand for head and deputy."""
    number = found.session_id
    names = {
        Way.FREE: t("Free: all but the present head"),
        Way.ROTATION: t("Rotation"),
        Way.DEPUTY: t("The deputy moves up"),
        Way.LEADER: t("The best of the ranking"),
    }
    text = blocks(
        bold(t("Who stands for head and deputy?")),
        lines(
            t("• Free: every unit can be elected but the one that is head now."),
            t(
                "• Rotation: the unit that has not been head for the longest time, in the order of "
                "the list of units; for deputy the one after it."
            ),
            t("• The deputy moves up: it stands for head; for deputy the next by rotation."),
            t(
                "• The best of the ranking: the first stands for head, the next for deputy; equals "
                "stand together."
            ),
        ),
        lines(*(_standing(each, t) for each in _elections(found))),
        small(t("With one unit only, the question is yes or no.")),
    )
    rows = [(button(names[way], "agenda.way", number, way.value),) for way in Way]
    return Screen(
        text,
        (*rows, (to_session(number, t), home_button(t))),
        route=pack("agenda.ways", number),
        topic=topic(number),
    )


def _elections(found: Agenda) -> list[MotionItem]:
    return [each for each in found.drafts if each.kind in (MotionKind.HEAD, MotionKind.DEPUTY)]


def _standing(each: MotionItem, t: Translator) -> Markup:
    more = len(each.options) - NAMED
    rest = [t("… and %(count)s more", count=more)] if more > 0 else []
    names = t.joined([*(option.label for option in each.options[:NAMED]), *rest])
    return t("Now: %(title)s: %(names)s", title=each.title, names=names or t("(none yet)"))


def ask_name(found: Agenda, t: Translator) -> Screen:
    """What the session is called."""
    text = blocks(
        bold(Markup("{}").format(found.title)), t("Please type the new title of the session.")
    )
    number = found.session_id
    return Screen(
        text,
        ((to_session(number, t), home_button(t)),),
        route=pack("agenda.name", number),
        asks=pack("agenda.named", number),
        topic=topic(number),
    )


def confirm_drop(found: Agenda, t: Translator) -> Screen:
    """Before a session is given up."""
    number = found.session_id
    text = blocks(
        bold(t("🗑 Give up the session “%(title)s”?", title=found.title)),
        t.n(
            "Its %(count)s item goes with it. Nothing of it was opened.",
            "Its %(count)s items go with it. Nothing of it was opened.",
            len(found.motions),
        ),
    )
    yes = Button(str(t("🗑 Give up")), pack("agenda.dropped", number), style="danger")
    return Screen(
        text,
        ((yes,), (to_session(number, t), home_button(t))),
        route=pack("agenda.drop", number),
        topic=topic(number),
    )


# -- agenda voters --------------------------------------------------------------------------------
# Who votes for each unit of a session: the leader, or a registered substitute.


VOTERS_PER_PAGE = 6


def voters(found: Agenda, page: int, t: Translator, *, chooses: bool) -> Screen:
    """Every unit and who votes for it."""
    number = found.session_id
    here = paged(found.units, page, VOTERS_PER_PAGE, "agenda.voters", number)
    text = blocks(
        bold(t("👤 Who votes for each unit")),
        lines(*(Markup("• {}: {}").format(each.short_name, _who(each, t)) for each in here.rows)),
        small(_explained(found, t)),
    )
    rows = [
        (button(each.short_name, "agenda.voter", number, each.unit_id),)
        for each in here.rows
        if chooses
    ]
    return Screen(
        text,
        (
            *rows,
            *here.turning,
            (to_session(number, t), home_button(t)),
        ),
        route=here.route,
        topic=topic(number),
    )


def _who(each: RollUnit, t: Translator) -> Markup:
    if each.needs_proxy:
        return t("⚠️ its leader votes for another unit; a proxy has to be registered")
    if each.person_id is None:
        return t("⚠️ nobody has joined")
    if each.substitute:
        return t("%(name)s (substitute)", name=each.person_name)
    return Markup("{}").format(each.person_name)


def _explained(found: Agenda, t: Translator) -> Markup:
    if found.is_open:
        return t("A vote is open: who votes cannot be changed until it has ended.")
    return t(
        "The leader votes, unless somebody else of the unit is registered before the vote opens."
    )


def voter(found: Agenda, unit: RollUnit, people: Sequence[Candidate], t: Translator) -> Screen:
    """Who of the unit casts its vote."""
    number = found.session_id
    text = blocks(
        bold(t("👤 Who votes for %(unit)s?", unit=unit.name)),
        t("Now: %(who)s", who=_who(unit, t)),
        small(_explained(found, t))
        if people
        else t("Nobody of the unit has joined yet; please send invitations first."),
    )
    rows = [(_person(number, unit, each, t),) for each in people if not found.is_open]
    return Screen(
        text,
        (*rows, (to_session(number, t), home_button(t))),
        route=pack("agenda.voter", number, unit.unit_id),
        topic=topic(number),
    )


def _person(number: int, unit: RollUnit, each: Candidate, t: Translator) -> Button:
    mark = "✅ " if each.person_id == unit.person_id else ""
    role = t("leader") if each.role is Role.LEADER else role_name(each.role, t)
    words = Markup("{}{} ({})").format(mark, each.name, role)
    return button(words, "agenda.stand", number, unit.unit_id, each.person_id)


def voter_letter(found: Agenda, unit: RollUnit, t: Translator, *, votes: bool) -> Screen:
    """To who votes for a unit in its leader's place, or does so no more."""
    said = (
        t("You vote for %(unit)s in its leader's place:", unit=unit.name)
        if votes
        else t("You no longer vote for %(unit)s:", unit=unit.name)
    )
    text = blocks(
        lines(said, bold(Markup("{}").format(found.title))),
        votes and t("When a vote is opened, the ballot comes to you here."),
        not votes and t("Now: %(who)s", who=_who(unit, t)),
    )
    return Screen(text, ((button(t("🗳 See the session"), "agenda.show", found.session_id),),))


def draw_voter_notice(found: Agenda, unit: RollUnit, by: str, t: Translator) -> Screen:
    """Tell a unit's people of a proxy that was registered or withdrawn."""
    text = lines(
        bold(found.title),
        t("👤 Voting for %(unit)s: %(who)s", unit=unit.name, who=_who(unit, t)),
        t("Arranged by %(who)s.", who=comrade(by, t)),
    )
    return Screen(text, ((button(t("🗳 See the session"), "agenda.show", found.session_id),),))
