"""Give a write-up's actions the words and papers that only handlers have."""

from functools import partial

from handlers.meetings.meeting_letters_view import propose_title
from handlers.pledges.agreement import suggest_deadline
from handlers.pledges.agreement_files import store_written_up_edition
from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.turn import Turn
from handlers.voting.wording.motion_words import make_cluster_wording
from models.meetings.queries.past_meeting import Occasion, find_occasion_meeting
from models.people.access import load_own_cluster
from models.voting.actions.write_up.recorder import Recorder


def make_recorder(turn: Turn, occasion: Occasion) -> Recorder:
    """Return the context in which the actor rehearses, sends or confirms a meeting's write-up."""
    cluster = load_own_cluster(turn.session, turn.me, occasion.cluster_id)
    meeting = find_occasion_meeting(turn.session, occasion)
    usual_title = propose_title(occasion.kind, occasion.year, load_cluster_translator(cluster))
    words, source = make_cluster_wording(cluster, occasion.year)
    return Recorder(
        session=turn.session,
        me=turn.me,
        now=turn.now,
        rng=turn.rng,
        title=meeting.title if meeting else usual_title,
        words=words,
        source=source,
        sign_by=suggest_deadline(turn, cluster.id, occasion.agreement_year),
        store_agreement=partial(store_written_up_edition, turn),
    )
