"""A voter's cards: the motions, one of them, what a secret ballot promises."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Details, Layout, Status
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import Button, Screen, blocks, button, compose, lines, to_plain_text
from handlers.voting.words import titled, vote_number
from handlers.words import bold, home_button, small
from models.voting.queries.ballot import BallotState, Line, Vote
from models.voting.rules.motion import ABSTAIN, NO, YES, Form, Method, Receipt
from models.voting.tables import MotionState

# -- ballot words ---------------------------------------------------------------------------------
# What the cards of a voter share: the motion, the unit, a choice in words, the ways on.


ON_A_PAGE = 8
LABEL = 30
"""Characters of a label that a small phone with large letters shows whole."""
NAMES = 2400
"""Characters of all the names of a choice that is read back; what follows them is never cut off."""
Rows = tuple[tuple[Button, ...], ...]


def topic_of(state: BallotState) -> str:
    """Marked when votes are opened, given more time, ended."""
    return f"ballot:{state.motion_id}"


def form_words(form: Form, t: Translator) -> Markup:
    """How it is voted on."""
    return {
        Form.OPEN: t("Named vote: each unit's choice is recorded with its name"),
        Form.SECRET: t("Secret ballot"),
        Form.PAPER: t("Paper ballots, at the meeting"),
    }[form]


def describe_motion(state: BallotState, t: Translator) -> Layout:
    """Return what every screen of a motion begins with: its title, and how it is voted on."""
    section = t("Named vote") if state.form is Form.OPEN else form_words(state.form, t)
    return Layout(titled(state.title, state.round, t, len(state.title)), section=section)


def describe_ballot(state: BallotState, line: Line, t: Translator) -> Layout:
    """Return a ballot without its options: whose it is, who can see it, and until when."""
    privacy = (
        t("Secret ballot: the head and the other units cannot see this choice.")
        if state.secret
        else t("A named vote: the choice is recorded with the unit's name.")
    )
    until = state.closes_at and t("Votes are taken until %(when)s.", when=t.moment(state.closes_at))
    return replace(
        describe_motion(state, t),
        kind="ballot",
        context=t("Ballot of %(unit)s", unit=line.name),
        footnote=lines(privacy, until),
        ends_at=state.closes_at,
    )


def option_name(state: BallotState, key: str, t: Translator) -> Markup:
    """A mark in words."""
    if state.method is Method.APPROVE:
        return {YES: t("Agree"), NO: t("Disagree"), ABSTAIN: t("No opinion")}[key]
    labels = {each.key: each.label or each.key for each in state.options}
    return Markup("{}").format(labels[key])


def marks_words(state: BallotState, marks: Sequence[str], t: Translator) -> Markup:
    """A whole choice in words."""
    room = NAMES // max(len(marks), 1)
    names = [bold(to_plain_text(option_name(state, key, t), room)) for key in marks]
    if not names:
        return bold(t("Blank ballot (no opinion)") if state.secret else t("No opinion"))
    if state.method is Method.RANK:
        return lines(*(Markup("{}. {}").format(*each) for each in enumerate(names, start=1)))
    if len(names) == 1:
        return names[0]
    return lines(*(Markup("• {}").format(each) for each in names))


def ways(state: BallotState, t: Translator, line: Line | None = None) -> Rows:
    """Return the secondary actions: what is voted on, what secrecy means, other motions, home."""
    where = (state.motion_id, *((line.unit_id,) if line else ()))
    links = []
    if state.comment_id:
        links.append(button(t("💬 Read the comment"), "consult.comment", state.comment_id))
    if state.sha256:
        links.append(button(t("📎 See the paper"), "ballot.paper", *where))
    if state.secret and line is not None:
        links.append(button(t("ℹ️ What a secret ballot means"), "ballot.about", *where))
    back = button(t("◀️ All motions"), "ballot.list", state.session_id, role="back")
    return (*((replace(each, role="link"),) for each in links), (back, home_button(t)))


def public(state: BallotState, line: Line, t: Translator) -> Screen:
    """All that is stored of a screen on which somebody is choosing: nothing of the choice."""
    again = button(t("↩️ Open the ballot"), "ballot.show", state.motion_id, line.unit_id)
    layout = replace(describe_ballot(state, line, t), body=t("Choosing …"))
    return compose(layout, ((again,), *ways(state, t)))


def count_words(done: int, whole: int, t: Translator) -> Markup:
    """How many of one's votes are in."""
    return t("Voted on %(done)s/%(all)s motions.", done=done, all=whole)


def cut(sign: str, words: str) -> str:
    """A label that a small phone shows whole."""
    return to_plain_text(f"{sign} {words}".strip(), LABEL)


# -- ballot ---------------------------------------------------------------------------------------
# A voter's cards of one motion: what was recorded, for which unit, how it ended.


def recorded(
    state: BallotState, line: Line, votes: Sequence[Vote], now: datetime, t: Translator
) -> Screen:
    """A vote is in. The same card after a secret vote was cast anew: nothing shows that it was."""
    done = sum(each.voted for _, each in votes)
    layout = replace(
        describe_motion(state, t),
        kind="success",
        status=Status(t("Vote cast"), "good"),
        body=lines(
            _recorded_words(state, line, t),
            _mark(state, line, t),
            len(votes) > 1 and _count_votes(votes, t),
        ),
        footnote=_again_words(state, t),
    )
    rows = [*_next_row(state, line, votes, done, t)]
    if state.takes(now):
        anew = t("↩️ Vote again")
        rows.append((button(anew, "ballot.vote", state.motion_id, line.unit_id, role="link"),))
    return compose(
        layout,
        (*rows, *ways(state, t, line)),
        route=pack("ballot.show", state.motion_id, line.unit_id),
        topic=topic_of(state),
    )


def _recorded_words(state: BallotState, line: Line, t: Translator) -> Markup:
    if state.secret:
        return t("The ballot of %(unit)s has been recorded.", unit=line.name)
    if line.by_hand:
        return t("The raised hand of %(unit)s has been entered.", unit=line.name)
    if line.written:
        return t("The written opinion of %(unit)s has been recorded.", unit=line.name)
    return t("The vote of %(unit)s has been recorded.", unit=line.name)


def _mark(state: BallotState, line: Line, t: Translator) -> Markup:
    """Of a secret ballot its envelope's fingerprint; of a named vote what it says."""
    if state.secret:
        return _print_words(state, line, t)
    if state.method is Method.COMMENT:
        return Markup("<blockquote>{}</blockquote>").format(line.said)
    return lines(t("Present choice:"), marks_words(state, line.marks or (), t))


def _print_words(state: BallotState, line: Line, t: Translator) -> Markup:
    if state.receipt is Receipt.NOTHING or not line.fingerprint:
        return Markup("")
    return t(
        "Check code: <code>%(code)s</code> (it does not reveal the choice)", code=line.fingerprint
    )


def _again_words(state: BallotState, t: Translator) -> Markup:
    if state.closes_at is None:
        return Markup("")
    when = t.moment(state.closes_at)
    return t("The unit may vote again until %(when)s; the last ballot counts.", when=when)


def next_of(state: BallotState, line: Line, votes: Sequence[Vote]) -> Vote | None:
    """The next vote to cast after this one, in the agenda's order; from the top at its end."""
    at = (state.place, state.motion_id, line.unit_id)
    left = [each for each in votes if not each[1].voted]
    after = [each for each in left if (each[0].place, each[0].motion_id, each[1].unit_id) > at]
    return next(iter(after or left), None)


def _next_row(
    state: BallotState, line: Line, votes: Sequence[Vote], done: int, t: Translator
) -> Rows:
    following = next_of(state, line, votes)
    if following is None:
        return ()
    label = t("▶️ Next motion (%(number)s/%(all)s)", number=done + 1, all=len(votes))
    at, its = following
    return ((button(label, "ballot.show", at.motion_id, its.unit_id, style="primary"),),)


def which_unit(state: BallotState, votes: Sequence[Line], t: Translator) -> Screen:
    """Somebody votes for several units: for which one?"""
    first = next((each for each in votes if not each.voted), None)
    rows = tuple(
        (
            button(
                cut("✅" if each.voted else "⬜", each.name),
                "ballot.show",
                state.motion_id,
                each.unit_id,
                style="primary" if each is first else "",
            ),
        )
        for each in votes
    )
    question = t("Each unit has a vote of its own. Please choose the unit.")
    return compose(
        replace(describe_motion(state, t), question=question),
        (*rows, *_counting(state, t), *ways(state, t)),
        route=pack("ballot.show", state.motion_id),
        topic=topic_of(state),
    )


def _counting(state: BallotState, t: Translator) -> Rows:
    """Whoever counts paper ballots finds the way there."""
    if state.form is not Form.PAPER or state.state is not MotionState.OPEN:
        return ()
    return ((button(t("🧮 Counts of the tellers"), "tellers.show", state.motion_id),),)


def not_mine(state: BallotState, why: Sequence[Markup], t: Translator) -> Screen:
    """Nothing for this reader to cast here, and why, for each of their units."""
    return compose(
        replace(describe_motion(state, t), body=blocks(*why)),
        (*_counting(state, t), *ways(state, t)),
        route=pack("ballot.show", state.motion_id),
        topic=topic_of(state),
    )


def ended(state: BallotState, t: Translator) -> Screen:
    """Votes are not taken any more."""
    rows = []
    if state.state is not MotionState.OPEN:
        label = t("📊 See the result")
        rows.append((button(label, "results.show", state.motion_id, style="primary"),))
    if state.state is MotionState.CLOSED and any(x.by_hand or x.written for x in state.lines):
        rows.append((button(t("That is not how we voted"), "hands.counted", state.session_id),))
    body = blocks(_ended_words(state, t), *(_own(state, each, t) for each in state.lines))
    return compose(
        replace(describe_motion(state, t), status=Status(t("Voting has ended")), body=body),
        (*rows, *ways(state, t)),
        route=pack("ballot.show", state.motion_id),
        topic=topic_of(state),
    )


def _ended_words(state: BallotState, t: Translator) -> Markup:
    at = state.closed_at or state.closes_at
    when = t.moment(at) if at else ""
    if state.state is MotionState.VOID:
        return t("The vote ended without a result at %(when)s.", when=when)
    if state.state is MotionState.CLOSED:
        return t("The votes were counted at %(when)s.", when=when)
    return t("Votes were taken until %(when)s. The result comes after the count.", when=when)


def _own(state: BallotState, line: Line, t: Translator) -> Markup:
    if not (line.mine or line.voted) or state.state is MotionState.VOID:
        return Markup("")  # what was cast on a void vote was destroyed unread
    if not line.voted:
        return t("%(unit)s: no vote recorded", unit=line.name)
    if line.by_hand:
        answer = marks_words(state, line.marks or (), t)
        return t("%(unit)s: entered by raised hand, %(answer)s", unit=line.name, answer=answer)
    if line.written:
        return t("The written opinion of %(unit)s has been recorded.", unit=line.name)
    code = line.fingerprint if state.receipt is not Receipt.NOTHING else ""
    if not code:
        return t("%(unit)s: vote recorded", unit=line.name)
    return t("%(unit)s: vote recorded, check code <code>%(code)s</code>", unit=line.name, code=code)


# -- ballot about ---------------------------------------------------------------------------------
# What a secret ballot here promises, and what it does not.


def about(state: BallotState, unit_id: int, t: Translator, *, by_page: bool = False) -> Screen:
    """Explain what a secret ballot promises, and what it does not."""
    args = (state.motion_id, unit_id)
    promise = t(
        "🔒 The other units, the head of the cluster and the secretary cannot see what a "
        "unit has chosen."
    )
    body = blocks(promise, *_promises(t), *_limits(t, by_page=by_page))
    back = button(t("Back to the ballot"), "ballot.show", *args, style="primary")
    return compose(
        Layout(t("Secret ballot"), body=body),
        ((back,), *ways(state, t)),
        route=pack("ballot.about", *args),
        topic=topic_of(state),
    )


def _promises(t: Translator) -> tuple[Markup, ...]:
    return (
        t(
            "• Each ballot is sealed (encrypted) at once. Nobody sees any result before the vote "
            "ends. Until then a unit may vote again; the last ballot counts."
        ),
        t(
            "• When the vote ends, all ballots are opened together, mixed and counted, and the key "
            "is destroyed. After that, nothing that is stored connects a ballot with a unit."
        ),
    )


def _limits(t: Translator, *, by_page: bool) -> tuple[Markup, ...]:
    return (
        bold(t("Limits that should be known")),
        t(
            "• At the moment of a press, the server knows whose browser it is. If this page was "
            "opened inside Zalo, Zalo could read it, too: please open it in a browser. Whoever has "
            "full control of the server while the vote is under way could interfere."
        )
        if by_page
        else t(
            "• At the moment of a press, the bot's server and the messaging platform (Telegram) "
            "know which account presses. Whoever has full control of the server while the vote is "
            "under way could interfere."
        ),
        t(
            "• With few units, or where all vote alike, the choices may be inferred from the "
            "result."
        ),
        t(
            "• Which units have voted and which have not is known to the whole cluster. Please "
            "take no pictures of the ballot on the screen."
        ),
    )


# -- ballot list ----------------------------------------------------------------------------------
# A session's motions as a voter sees them, and the letter that says that they were opened.


def listed(
    session_id: int,
    title: str,
    states: Sequence[BallotState],
    votes: Sequence[Vote],
    page: int,
    now: datetime,
    t: Translator,
) -> Screen:
    """All that was opened in a session: first what is still to be cast, by its buttons."""
    states = sorted(states, key=lambda each: not each.takes(now))
    here = paged(states, page, ON_A_PAGE, "ballot.list", session_id)
    first = next((state for state, line in votes if not line.voted), None)
    open_now = [each for each in here.rows if each.takes(now)]
    folded = [_listed_line(each, now, t) for each in here.rows if open_now and not each.takes(now)]
    shown = lines(*(_listed_line(each, now, t) for each in open_now or here.rows))
    label = t("Ended motions (%(count)s)", count=len(folded))
    layout = Layout(
        title,
        body=blocks(_how_far(states, votes, t), shown),
        details=Details(label, lines(*folded)) if folded else None,
    )
    rows = tuple((_listed_button(each, now, primary=each is first),) for each in open_now)
    results = button(t("📊 Results"), "results.list", session_id)
    return compose(
        layout,
        (
            *rows,
            *here.turning,
            *(((results,),) if len(open_now) < len(here.rows) else ()),
            (home_button(t),),
        ),
        route=here.route,
        topic=f"session:{session_id}",
    )


def _how_far(states: Sequence[BallotState], votes: Sequence[Vote], t: Translator) -> Markup:
    if votes:
        return bold(_count_votes(votes, t))
    if not states:
        return t("No motion of this session has been opened yet.")
    return t("There is nothing to vote on just now.")


def _count_votes(votes: Sequence[Vote], t: Translator) -> Markup:
    """Say how many votes the reader has cast, and apart from them how many were entered."""
    own, hands = sum(x.has_own_vote for _, x in votes), sum(x.by_hand for _, x in votes)
    by_hand = hands and t("Entered by raised hand: %(count)s.", count=hands)
    written = sum(x.written for _, x in votes)
    in_writing = written and t("Entered as a written opinion: %(count)s.", count=written)
    cast = (own or not (hands or written)) and count_words(own, len(votes), t)
    return lines(cast, by_hand, in_writing)


def _sign(state: BallotState, now: datetime) -> str:
    if not state.takes(now):
        return "🏁"
    if not state.mine or state.form is Form.PAPER:
        return "▫️"
    if not all(each.voted for each in state.mine):
        return "⬜"
    return "✋" if any(each.by_hand for each in state.mine) else "✅"


def _listed_line(state: BallotState, now: datetime, t: Translator) -> Markup:
    said = {
        "🏁": t("ended"),
        "▫️": t("voted on by others"),
        "✅": t("recorded"),
        "✋": t("entered by raised hand"),
        "⬜": t("not voted yet"),
    }[_sign(state, now)]
    if state.form is Form.PAPER and state.takes(now):
        said = t("paper ballots")
    sign, title = _sign(state, now), titled(state.title, state.round, t)
    return Markup("{} {}. {} – {}").format(sign, vote_number(state), title, small(said))


def _listed_button(state: BallotState, now: datetime, *, primary: bool) -> Button:
    words = cut(_sign(state, now), f"{vote_number(state)}. {state.title}")
    style = "primary" if primary else ""
    return button(words, "ballot.show", state.motion_id, style=style)


# -- the letter -----------------------------------------------------------------------------------


def opened(
    title: str,
    states: Sequence[BallotState],
    votes: Sequence[Vote],
    tells: Mapping[str, str],
    t: Translator,
) -> Screen:
    """Votes have been opened: which, until when, and the way to cast them."""
    ends = min(state.closes_at for state in states if state.closes_at)
    done = sum(line.voted for _, line in votes)
    body = lines(
        lines(*(_opened_line(each, t) for each in states[:ON_A_PAGE])),
        len(states) > ON_A_PAGE
        and t.n(
            "And %(count)s more motion.", "And %(count)s more motions.", len(states) - ON_A_PAGE
        ),
    )
    until = t("Votes are taken until %(when)s.", when=t.moment(ends))
    return compose(
        Layout(
            t("Voting has been opened: %(title)s", title=title),
            body=body,
            footnote=lines(until, _count_votes(votes, t)),
        ),
        ((_way(states, done == len(votes), t),),),
        tells=tuple(tells.items()),
    )


def _opened_line(state: BallotState, t: Translator) -> Markup:
    secret = Markup(" – {}").format(form_words(state.form, t)) if state.secret else ""
    return Markup("{}. {}{}").format(
        vote_number(state), titled(state.title, state.round, t), secret
    )


def _way(states: Sequence[BallotState], done: bool, t: Translator) -> Button:
    label = t("🗳 See the motions") if done else t("🗳 Vote")
    style = "" if done else "primary"
    if len(states) == 1:
        return button(label, "ballot.show", states[0].motion_id, style=style)
    return button(label, "ballot.list", states[0].session_id, style=style)


def over(title: str, session_id: int, t: Translator) -> Screen:
    """What the letter says once nothing of it is open any more."""
    text = t("The voting has ended: <b>%(title)s</b>.", title=title)
    label = t("🗳 See the motions")
    return Screen(text, ((button(label, "ballot.list", session_id),),))
