"""The reminder of a running vote."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import (
    Screen,
    button,
    compose,
)
from handlers.voting.wording.motion_words import (
    format_deadline,
)
from models.voting.queries.running.open_votes import VoteProgress


def render_reminder(
    session_id: int,
    title: str,
    cluster: str,
    votes: Sequence[VoteProgress],
    now: datetime,
    t: Translator,
    *,
    is_extended: bool,
) -> Screen:
    """Remind a voter of the motions that still wait for their unit's vote."""
    layout = Layout(
        t.n(
            "%(count)s vote is waiting for you",
            "%(count)s votes are waiting for you",
            len(votes),
        ),
        context=f"{title} · {cluster}",
        due=format_deadline(min(vote.closes_at for vote in votes), now, t),
    )
    if is_extended:
        title = t("Voting has been extended until %(when)s", when=t.moment(votes[0].closes_at))
        layout = replace(layout, title=title, body=layout.title, due="")
    cast = button(t("🗳 Vote"), "ballot.list", session_id, style="primary")
    return compose(layout, ((cast,),))
