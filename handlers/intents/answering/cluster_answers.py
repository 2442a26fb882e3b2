"""Answer questions about the cluster: its vote, its meeting and its people."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.home.overview import describe_next_calendar_step
from handlers.home.reader_facts import Situation
from handlers.intents.commands.command import name_units
from handlers.intents.facts import Facts
from handlers.intents.parsing.periods import split_period_key
from handlers.toolkit.formatting import address_as_comrade, office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button, join_lines, to_plain_text
from handlers.year.calendar_words import format_short_date, name_calendar_step
from models.elections.queries.election import OFFICE_OF, find_elected_unit, list_coming_terms
from models.meetings.queries.meeting import load_meeting
from models.people.queries.members import list_representatives
from models.people.tables import Office, Role
from models.scoring.tables import REVIEWS, PeriodCode
from models.voting.queries.conferences.conference import find_unrecorded_election
from models.year.queries.calendar import load_year_calendar
from models.year.queries.current_review import find_closing_year
from models.year.queries.named_reviews import find_coming_review
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import DateSource, YearStep

Answer = tuple[Markup, Button]
MAX_NAMED = 8


def tell_turnout(facts: Facts) -> Answer:
    """Describe the open vote, and name the units that have not voted."""
    t = facts.turn.t
    if not facts.votes:
        return t("No vote is open now."), button(
            t("Scoring, ballots"), "agenda.list", facts.cluster
        )
    vote = facts.votes[0]
    sees_board = facts.look_up("see_board")
    waiting = [voter.short_name for voter in vote.waiting]
    own = next((voter for voter in vote.roll if voter.unit_id == facts.unit), None)
    sentence = join_lines(
        t(
            "“%(title)s” is open until <b>%(when)s</b>.",
            title=to_plain_text(vote.title, 120),
            when=t.moment(vote.closes_at),
        ),
        t("%(count)s/%(all)s units have voted.", count=vote.voted, all=len(vote.roll)),
        waiting and t("Not voted yet: %(names)s.", names=join_first_names(waiting, t)),
        own
        and not (sees_board or own.excluded)
        and (t("Your unit has voted.") if own.voted else t("Your unit has not voted yet.")),
    )
    if sees_board:
        return sentence, button(t("Follow the vote"), "voting.show", vote.motion_id)
    return sentence, button(t("Open the ballot"), "ballot.list", vote.session_id)


def tell_of_stand_in(facts: Facts) -> Answer:
    """Say how somebody who has come in a leader's place gets the unit's vote."""
    t = facts.turn.t
    meeting_id = facts.sitting
    if meeting_id is None:
        return tell_meeting(facts)
    if facts.look_up("run"):
        sentence = t(
            "Choose the unit and the substitute's name. He or she scans the code, a delegate of "
            "another unit confirms, and you hand over the vote."
        )
        return sentence, button(t("A substitute has come"), "standin.units", meeting_id)
    sentence = t(
        "The meeting has begun, so please tell the chair who has come. The chair shows that person "
        "a code and hands over the unit's vote; the leader is told."
    )
    return sentence, button(t("Roll call"), "rollcall.show", meeting_id)


def tell_meeting(facts: Facts) -> Answer:
    """Say when and where the conference that was named is held, or else the coming meeting."""
    year, code = split_period_key(facts.named_period)
    if code in REVIEWS:
        return _tell_conference(facts, PeriodCode(code), year)
    return _tell_called_meeting(facts, facts.meeting) if facts.meeting else _tell_plans(facts)


def _tell_conference(facts: Facts, code: PeriodCode, year: int) -> Answer:
    """Say when a review's conference is held: in a year of the calendar, or else next."""
    turn = facts.turn
    t = turn.t
    step = REVIEW_OF[code].conference
    if abs(year - turn.get_current_year(facts.cluster)) > 1:
        year = find_coming_review(turn.session, facts.cluster, step, turn.now).year
    state = load_year_calendar(turn.session, facts.cluster, year, turn.now).get_state(step)
    if state.link is not None:
        return _tell_called_meeting(facts, state.link.ref)

    link = button(t("Calendar"), "calendar.show", facts.cluster, year)
    if state.is_called_off:
        return _say_undated(step, year, t), link

    sentence = t(
        "Planned: %(what)s, <b>%(when)s</b>",
        what=t("%(conference)s %(year)s", conference=name_calendar_step(step, t), year=year),
        when=format_short_date(state.at, t, turn.now),
    )
    caveat = state.is_suggested and t("This date is provisional; the invitation will confirm it.")
    return join_lines(sentence, caveat), link


def _say_undated(step: YearStep, year: int, t: Translator) -> Markup:
    name = name_calendar_step(step, t)
    return t("%(conference)s %(year)s has no date yet", conference=name, year=year)


def _tell_plans(facts: Facts) -> Answer:
    turn = facts.turn
    t = turn.t
    here = Situation(turn)
    calendar = here.calendar
    planned = [
        t(
            "Planned: %(what)s, <b>%(when)s</b>",
            what=name_calendar_step(state.step, t),
            when=format_short_date(state.at, t, turn.now),
        )
        for state in calendar.conferences
        if state.source is not DateSource.USUAL
        if calendar.is_ahead(state.step, turn.now)
    ]
    undated = [
        _say_undated(state.step, calendar.year, t)
        for state in calendar.conferences
        if state.is_called_off and not state.is_settled
    ]
    plans = join_lines(*planned, *undated) or describe_next_calendar_step(here)
    sentence = join_lines(t("No meeting has been called."), plans)
    return sentence, button(t("Calendar"), "calendar.show", facts.cluster)


def _tell_called_meeting(facts: Facts, meeting_id: int) -> Answer:
    turn = facts.turn
    t = turn.t
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    sentence = join_lines(
        t(
            "%(title)s: <b>%(time)s %(day)s</b>.",
            title=meeting.title,
            time=t.time(meeting.starts_at),
            day=t.day(meeting.starts_at, turn.now),
        ),
        meeting.place and t("It will be held at %(place)s.", place=meeting.place),
    )
    return sentence, button(t("Open the invitation"), "meeting.show", meeting_id)


def tell_offices(facts: Facts) -> Answer:
    """Name the units that hold an office, and all members."""
    turn = facts.turn
    t = facts.turn.t
    people = list_representatives(turn.session, facts.cluster, turn.today)
    leaders = {
        person.unit_id: address_as_comrade(person.name, t)
        for person in people
        if person.role is Role.LEADER and person.joined
    }
    holders = (
        Markup("{}: <b>{}</b>").format(office_name(office, turn.seat.cluster_kind, t), unit.name)
        + (Markup(", {}").format(leaders[unit.unit_id]) if unit.unit_id in leaders else "")
        for office in Office
        for unit in facts.units
        if office in unit.offices
    )
    names = ", ".join(member.short_name for member in facts.members)
    members = t(
        "Units (%(count)s): %(names)s.", count=len(facts.members), names=to_plain_text(names, 900)
    )
    link = button(t("Calendar"), "calendar.show", facts.cluster)
    return join_lines(*holders, *_name_successors(facts), *_name_elected(facts), members), link


def _name_elected(facts: Facts) -> list[Markup]:
    """Name a unit that has won an election, while its term is not recorded."""
    turn = facts.turn
    year = find_closing_year(turn.session, facts.cluster, turn.today)
    election = find_unrecorded_election(turn.session, facts.cluster, year)
    if election is None:
        return []
    return [
        turn.t(
            "Elected as %(office)s for %(year)s: <b>%(unit)s</b>",
            office=office_name(OFFICE_OF[election.kind], turn.seat.cluster_kind, turn.t),
            year=year + 1,
            unit=unit.name,
        )
        for unit in facts.units
        if unit.unit_id == find_elected_unit(election)
    ]


def _name_successors(facts: Facts) -> list[Markup]:
    """Name the units whose term of office is decided but has not begun."""
    turn = facts.turn
    return [
        turn.t(
            "%(office)s from %(day)s: <b>%(unit)s</b>",
            office=office_name(term.office, turn.seat.cluster_kind, turn.t),
            day=turn.t.date(term.from_on),
            unit=unit.name,
        )
        for term in list_coming_terms(turn.session, facts.cluster, turn.today)
        for unit in facts.units
        if unit.unit_id == term.unit_id
    ]


def tell_contacts(facts: Facts) -> Answer:
    """Name whom to turn to: the leaders of the named units, or the office holders."""
    t = facts.turn.t
    offices, link = tell_offices(facts)
    holders = offices.splitlines()[:-1]
    if facts.named_units:
        people = list_representatives(facts.session, facts.cluster, facts.turn.today)
        holders = [
            Markup("{}: {}").format(
                name_units(facts, (person.unit_id,)), address_as_comrade(person.name, t)
            )
            for person in people
            if person.unit_id and person.unit_id in facts.named_units and person.role is Role.LEADER
        ]
    if not facts.look_up("run"):
        head = office_name(Office.HEAD, facts.turn.seat.cluster_kind, t)
        link = button(t("Ask the %(head)s", head=head), "ask.head", facts.cluster)
    return join_lines(*holders, t("I keep no phone numbers, but I can pass a question on.")), link


def join_first_names(names: Sequence[str], t: Translator) -> str:
    """List the first few names, and count the rest."""
    more = len(names) - MAX_NAMED
    rest = t("… and %(more)s more", more=more).unescape() if more > 0 else ""
    return ", ".join(names[:MAX_NAMED]) + rest
