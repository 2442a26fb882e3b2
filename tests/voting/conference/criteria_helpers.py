"""Draft next year's criteria and put them to the vote."""

from models.criteria.actions import save_edit
from models.criteria.tables import CriteriaSet
from models.voting.rules.motion import MotionKind, VotingForm
from tests.criteria.rules.criteria_tables import sample_document


def make_table(title):
    return sample_document() | {"year": 2027, "title_vi": title}


def list_versions(stage):
    return sorted(stage.rows(CriteriaSet, year=2027), key=lambda row: row.version)


def list_states(stage):
    return [row.state.value for row in list_versions(stage)]


def open_vote(votes, *, is_revote=False):
    motion_id = votes.add(MotionKind.DOCUMENT, VotingForm.OPEN, subject={"criteria": 2027})
    if is_revote:
        votes.declare_revote(motion_id)
    votes.open(motion_id)
    return motion_id


def edit_newest(votes):
    row = list_versions(votes.stage)[-1]
    return votes.by(lambda *args: save_edit(*args).id, row.id, row.stamp, make_table("Bảng sửa"))


def pack_adoption(stage, set_id):
    """Return the payload of the button that adopts a draft as it stands."""
    (row,) = stage.rows(CriteriaSet, id=set_id)
    return f"criteria.adopt:{row.id}:{row.stamp}"


def decide_criteria(votes, marks, *, is_revote=False):
    motion_id = open_vote(votes, is_revote=is_revote)
    votes.cast_all(motion_id, *marks)
    votes.close_early(motion_id)
    return motion_id
