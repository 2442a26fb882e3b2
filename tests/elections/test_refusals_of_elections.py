"""What recording an election, naming a successor and handing over refuse."""

from datetime import date

import pytest

from models.elections.actions.succession import begin_list, invite_successor, name_successor
from models.elections.refusals import ElectionFirst, SameUnitTwice, TermTaken, WinnerLeft
from models.elections.tables import Handover
from models.people.refusals import NotForYou
from models.people.tables import Office, OfficeTerm
from models.shared.refusals import StaleCard
from models.voting.rules.motion import MotionKind
from tests.elections.election_helpers import USUAL, Elections
from tests.meetings.meetings import Gathering
from tests.voting.refusing import refused
from tests.voting.room import SparseSitting
from tests.year.following import jump_to
from tests.year.next_year_helpers import MEMBER, NEW, OLD, finish_year, pass_office_to


def enter_next_term(sitting, name, office):
    """Give a unit an office for 2027, as a roster does."""
    holder = {"cluster_id": sitting.cluster_id, "unit_id": sitting.unit(name), "office": office}
    sitting.stage.do(lambda s: s.add(OfficeTerm(**holder, from_on=USUAL[0], to_on=USUAL[1])))


def invite_next_head(sitting, who):
    stage = sitting.stage
    [handover] = stage.rows(Handover)

    def invite(session, me, now):
        return invite_successor(session, me, handover.id, str, now, stage.rng)

    return sitting.by(invite, who=who)


def test_a_winner_that_leaves_before_the_term_gets_none(flat):
    votes = Elections(flat)
    election = votes.elected(MotionKind.HEAD, NEW)
    Gathering(flat, called=False).leaves(NEW, date(2026, 12, 31))

    with refused(flat, WinnerLeft):
        votes.records(election)


@pytest.mark.parametrize(
    ("holder", "office", "refusal"),
    [(NEW, Office.DEPUTY, SameUnitTwice), (MEMBER, Office.HEAD, TermTaken)],
)
def test_an_election_does_not_displace_a_term_of_the_same_days(flat, holder, office, refusal):
    votes = Elections(flat)
    election = votes.elected(MotionKind.HEAD, NEW)
    enter_next_term(votes, holder, office)

    for shorten in (False, True):
        with refused(flat, refusal):
            votes.records(election, shorten=shorten)


def test_neither_a_former_member_nor_the_next_deputy_is_named_head(flat):
    finish_year(flat, elected=None)
    sitting = SparseSitting(flat)
    enter_next_term(sitting, MEMBER, Office.DEPUTY)
    former = Gathering(flat, called=False).leaves("Hải quan", date(2025, 12, 31))

    with refused(flat, WinnerLeft):
        sitting.by(name_successor, 1, 2026, former, None)
    with refused(flat, SameUnitTwice):
        sitting.by(name_successor, 1, 2026, sitting.unit(MEMBER), None)

    sitting.by(name_successor, 1, 2026, sitting.unit(NEW), None)
    assert [row.incoming_id for row in flat.rows(Handover)] == [sitting.unit(NEW)]


def test_one_unit_is_not_named_both_head_and_deputy(flat):
    finish_year(flat, elected=None)
    sitting = SparseSitting(flat)

    with refused(flat, SameUnitTwice):
        sitting.by(name_successor, 1, 2026, sitting.unit(NEW), sitting.unit(NEW))

    sitting.by(name_successor, 1, 2026, sitting.unit(NEW), sitting.unit(MEMBER))
    assert [row.incoming_id for row in flat.rows(Handover)] == [sitting.unit(NEW)]


def test_a_handover_list_needs_a_successor(flat):
    sitting = SparseSitting(flat)

    with refused(flat, ElectionFirst):
        sitting.by(begin_list, 1, 2026)

    enter_next_term(sitting, NEW, Office.HEAD)
    sitting.by(begin_list, 1, 2026)
    assert [row.incoming_id for row in flat.rows(Handover)] == [sitting.unit(NEW)]


def test_only_the_outgoing_head_invites_the_successor(flat):
    pass_office_to(flat, NEW)
    sitting = Elections(flat)
    jump_to(flat, 2027, 1, 8)

    with refused(flat, NotForYou):
        invite_next_head(sitting, NEW)


def test_a_successor_who_has_joined_is_not_invited(flat):
    pass_office_to(flat, NEW)
    sitting = Elections(flat)

    with refused(flat, StaleCard):
        invite_next_head(sitting, OLD)
