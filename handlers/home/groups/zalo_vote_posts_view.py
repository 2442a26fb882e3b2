"""The posts about votes in a cluster's Zalo group. Each can be read at a glance."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.formatting import bold
from handlers.i18n import Translator
from handlers.record.record_view import format_checkpoint
from handlers.reminders.public_duties_view import format_link
from handlers.route import pack
from handlers.screen import join_lines, to_plain_text
from handlers.voting.outcome import results_words
from handlers.voting.words import format_title
from models.people.rules.zalo_posts import VOTE_POST_LENGTH
from models.voting.queries.open_votes import VoteProgress
from models.voting.queries.record import RecordEntryView
from models.voting.queries.results import Result
from models.voting.rules.motion import VotingForm

_SHOWN, _OUTCOME = 3, 100
_SHORTEST_TITLE = 20


def render_opened_votes_post(votes: Sequence[VoteProgress], page: str, t: Translator) -> Markup:
    """Give the questions of votes that were opened together, their deadline and their link."""
    if not votes:
        return Markup()
    is_secret = all(vote.form is VotingForm.SECRET for vote in votes)
    route = pack("ballot.list", votes[0].session_id)
    until = t.moment(min(vote.closes_at for vote in votes))
    ending = join_lines(
        _count_others(votes, t),
        t("Votes are taken until %(when)s.", when=until),
        format_link(page, route if votes[1:] else pack("ballot.show", votes[0].motion_id), t),
    )
    heading = t("🗳 Please cast your secret ballot:") if is_secret else t("🗳 Please vote:")
    titles = [format_title(vote.title, vote.round, t, len(vote.title)) for vote in votes[:_SHOWN]]
    return _fit_titles(heading, [(title, "") for title in titles], ending)


def announce_results(results: Sequence[Result], page: str, t: Translator) -> Markup:
    """Give each question with its outcome; the link only where they are not all shown."""
    if not results:
        return Markup()
    room = _OUTCOME // len(results[:_SHOWN])
    lines = [
        (results_words.format_result_title(result, t), f" → {_name_outcome(result, room, t)}")
        for result in results[:_SHOWN]
    ]
    others = _count_others(results, t)
    link = format_link(page, pack("results.list", results[0].session_id), t)
    return _fit_titles(t("📊 Result of the vote:"), lines, join_lines(others, others and link))


def _name_outcome(result: Result, room: int, t: Translator) -> str:
    outcome = to_plain_text(results_words.abbreviate_outcome(result, t), room)
    if result.is_provisional:
        # A post is never edited, so it must stay true after the confirmation.
        return t("%(verdict)s (provisional until confirmed)", verdict=outcome).unescape()
    return outcome


def _count_others(votes: Sequence[object], t: Translator) -> Markup:
    more = len(votes[_SHOWN:])
    return (
        t.n("… and %(count)s more motion", "… and %(count)s more motions", more)
        if more
        else Markup()
    )


def _fit_titles(heading: Markup, lines: Sequence[tuple[Markup, str]], ending: Markup) -> Markup:
    """Join a post, with its titles cut evenly so that it fits. Each title has a text behind it."""

    def join(room: int) -> Markup:
        bullet = "• " if lines[1:] else ""
        listed = (
            bullet + bold(_cut_middle(title.striptags(), room)) + tail for title, tail in lines
        )
        return join_lines(heading, *listed, ending)

    rooms = range(VOTE_POST_LENGTH, _SHORTEST_TITLE, -2)
    fitting = (room for room in rooms if _measure(join(room)) <= VOTE_POST_LENGTH)
    return join(next(fitting, _SHORTEST_TITLE))


def _cut_middle(title: str, room: int) -> str:
    """Keep a title's end too, which names the unit or the year."""
    half = (room - 1) // 2
    return title if len(title) <= room else f"{title[:half].rstrip()}…{title[-half:].lstrip()}"


def _measure(post: Markup) -> int:
    """Count as Zalo does, to which a picture sign is two characters."""
    return sum(
        len(line.striptags().encode("utf-16-le", "replace")) // 2 + 1 for line in post.split("\n")
    )


def render_checkpoint_post(entry: RecordEntryView, year: int, t: Translator) -> Markup:
    """Give a checkpoint of the record, and say in one line what it is for."""
    mark = format_checkpoint(entry.seq, entry.hash)
    return join_lines(
        t("Checkpoint of %(year)s: %(mark)s", year=year, mark=mark),
        t("Please keep this message: it can show that no result was changed."),
    )
