"""Results of votes as official papers: the minutes of a count, a meeting's resolution."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from handlers.documents.paper.letterhead import BLANK, Letterhead, head_of_paper, letterhead, post
from handlers.documents.word import Column, Official, as_docx, as_pdf, said
from handlers.i18n import Translator
from handlers.voting.outcome import results_words
from handlers.voting.voters_view import describe_voters
from models.record.rules import SHORT
from models.shared.days import local_date
from models.voting.queries.hands import Hand
from models.voting.queries.minutes import Checkpoint, CountMinutes, Member
from models.voting.queries.results import Result
from models.voting.rules.motion import Form, Method

# -- resolution -----------------------------------------------------------------------------------
# Results of votes as parts of official papers: each in full, or as a meeting's resolution.


def resolution(paper: Official, results: Sequence[Result], t: Translator) -> None:
    """What a meeting has resolved, question by question: the outcome, the votes in a sentence."""
    for number, votes in enumerate(questions(results), start=1):
        told = [_summarise(each, t) for each in votes]
        if len(votes) > 1:
            labels = [_which_vote(votes, at, t) for at in range(len(votes))]
            told = [f"{label}: {each}" for label, each in zip(labels, told, strict=True)]
        told += dict.fromkeys(
            said(s) for each in votes for s in describe_voters(each.voter_notes, t)
        )
        paper.point(_headline(number, votes[0], t), "\n".join(told))


def _summarise(result: Result, t: Translator) -> str:
    outcome = said(results_words.outcome(result, t))
    return " ".join([outcome, _in_a_sentence(result, t), *_describe_hands(result, t)]).strip()


def _describe_hands(result: Result, t: Translator) -> list[str]:
    """Name the units by the answer that was entered for them, so that each can check its own."""
    units = defaultdict[Hand, list[str]](list)
    for unit, hand in result.hands:
        units[hand].append(unit)
    sentences = []
    for hand, names in units.items():
        answers = [results_words.choice_name(result, key, t) for key in hand.marks]
        sentence = t(
            "By show of hands for “%(answer)s”, entered by %(name)s: %(units)s.",
            answer="; ".join(answers) or t("No opinion"),
            name=hand.entered_by,
            units="; ".join(names),
        )
        sentences.append(said(sentence))
    return sentences


def questions(results: Sequence[Result]) -> list[list[Result]]:
    """The votes of each question together: the first one, its further rounds, its repetitions."""
    by_id = {each.motion_id: each for each in results}
    later = {each.next_round for each in results}
    found = []
    for first in (each for each in results if each.motion_id not in later):
        votes = [first]
        while votes[-1].next_round in by_id:
            votes.append(by_id[votes[-1].next_round])
        found.append(votes)
    return found


def _which_vote(votes: Sequence[Result], at: int, t: Translator) -> str:
    """“Lần bỏ phiếu thứ 2”, counted from the first one, which earlier minutes may hold."""
    return said(t("Vote No. %(n)s", n=votes[0].round + at))


def _headline(number: int, result: Result, t: Translator) -> str:
    form = said(results_words.form_name(result.form, t)).lower()
    title = said(results_words.title_of(result, t))
    return said(t("%(n)s. %(title)s (%(form)s):", n=number, title=title, form=form))


def _in_a_sentence(result: Result, t: Translator) -> str:
    """“Đồng ý: 7/8 phiếu (87,5%); …”, where votes may be told."""
    count = result.count
    if count is None or result.few or result.method is Method.COMMENT:
        return ""
    told = [_one_vote(result, key, t) for key in results_words.listed_keys(result)]
    return f"{'; '.join(told)}."


def _one_vote(result: Result, key: str, t: Translator) -> str:
    name = results_words.choice_name(result, key, t)
    votes = result.count.votes.get(key, 0) if result.count else 0
    if result.method is Method.RANK:
        return said(t("%(name)s: %(count)s points", name=name, count=votes))
    size = results_words.base_size(result)
    share = results_words.share(votes, size, t)
    return said(
        t("%(name)s: %(votes)s/%(size)s votes (%(share)s)", name=name, votes=votes, size=size,
          share=share)
    )  # fmt: skip


def checkpoint_words(each: Checkpoint, t: Translator) -> str:
    """Where the record of these results can be checked; for the foot, as it holds a long code."""
    return said(
        t(
            "These results stand in the record of %(year)s up to entry No. %(seq)s; head of the "
            "chain: %(mark)s. Anyone who holds the record can check them by it.",
            year=each.year,
            seq=each.seq,
            mark=each.hash[:SHORT],
        )
    )


# -- in full --------------------------------------------------------------------------------------


def in_full(paper: Official, number: int, votes: Sequence[Result], t: Translator) -> None:
    """A question as minutes of a count tell it: every vote on it, one below the other."""
    paper.heading(_headline(number, votes[0], t).rstrip(":"))
    for at, each in enumerate(votes):
        if len(votes) > 1:
            form = said(results_words.form_name(each.form, t)).lower()
            paper.point(f"{_which_vote(votes, at, t)} ({form})")
        _counted(paper, each, t)


def _counted(paper: Official, result: Result, t: Translator) -> None:
    """All numbers of a vote, the table of marks, the conclusion."""
    if result.count is not None:
        paper.point(said(t("Numbers:")), _numbers(result, t), sticky=True)
        if note := _explain_presence(result, t):
            paper.say(note)
        _table(paper, result, t)
        for title, value in _declared(result, t):
            paper.point(title, value)
    voters = map(said, describe_voters(result.voter_notes, t))
    for sentence in (*_describe_hands(result, t), *voters):
        paper.say(sentence)
    paper.point(said(t("Conclusion:")), said(results_words.outcome(result, t)))


def _numbers(result: Result, t: Translator) -> str:
    told = [f"{said(what)}: {n}" for what, n in results_words.numbers(result, t)]
    first, *rest = told
    return "; ".join([first, *(each[:1].lower() + each[1:] for each in rest)]) + "."


def _explain_presence(result: Result, t: Translator) -> str:
    """Say why more units count as present than the meeting's minutes list, if they do."""
    listed = result.by_roll_call
    if result.count is None or listed is None or result.count.sizes.present <= listed:
        return ""
    words = t(
        "Of the units present, %(listed)s are in the roll call; %(others)s more took part in the "
        "vote and therefore count as present.",
        listed=listed,
        others=result.count.sizes.present - listed,
    )
    return said(words)


def _table(paper: Official, result: Result, t: Translator) -> None:
    if result.few:
        paper.say(
            said(
                t(
                    "Fewer than five ballots were valid: only the outcome is told, so that the "
                    "ballot stays secret."
                )
            )
        )
        return
    if result.method is Method.COMMENT:
        return
    ranked = result.method is Method.RANK
    titles = [
        (said(t("No.")), 1.3, True),
        (said(t("Voted for")), 8.7, False),
        (said(t("Points")) if ranked else said(t("Votes")), 3.0, True),
        (said(t("Place")) if ranked else said(t("Share")), 3.0, True),
    ]
    keys = results_words.listed_keys(result)
    rows = [_row(place, result, key, t) for place, key in enumerate(keys, start=1)]
    paper.table([Column(*each) for each in titles], rows)


def _row(place: int, result: Result, key: str, t: Translator) -> list[str]:
    count = result.count
    votes = count.votes.get(key, 0) if count else 0
    last = results_words.share(votes, results_words.base_size(result), t)
    if result.method is Method.RANK:
        last = str(count.places.get(key, "–")) if count else "–"
    return [str(place), results_words.choice_name(result, key, t), str(votes), last]


def _declared(result: Result, t: Translator) -> list[tuple[str, str]]:
    """What was declared beforehand: quorum, majority and its source, how ties are decided."""
    found = [(said(t("Quorum:")), _quorum(result, t))]
    needed = [said(each) for each in results_words.needs(result, t)]
    if needed and result.method not in (Method.RANK, Method.COMMENT):
        source = result.terms.source
        by = said(t("by %(source)s", source=source)) if source else ""
        told = "; ".join(needed) + (f" ({by})" if by else "")
        found.append((said(t("Needed to pass:")), f"{told}."))
    tie = said(results_words.tie_words(result, t))
    if tie:
        found.append((said(t("Equal votes:")), f"{tie} {_lot(result, t)}".strip()))
    return found


def _quorum(result: Result, t: Translator) -> str:
    told = said(results_words.quorum_words(result, t))
    return f"{told.partition(': ')[2] or told}."


def _lot(result: Result, t: Translator) -> str:
    lot = result.lot
    if lot is None or not lot.confirmed:
        return ""
    return said(t("Source: %(source)s; drawn: %(drawn)s.", source=lot.source, drawn=lot.drawn))


def _commitments(results: Sequence[Result], t: Translator) -> list[str]:
    """By what the lots can be checked, for the foot."""
    return [
        said(
            t(
                "Lot for “%(title)s”: commitment %(mark)s.",
                title=each.title,
                mark=each.lot.commitment[:SHORT],
            )
        )
        for each in results
        if each.lot is not None and each.lot.confirmed
    ]


def how_counted(results: Sequence[Result], t: Translator) -> list[str]:
    """How the votes of each form were counted, of the forms that there were."""
    forms = {each.form for each in results}
    told = {
        Form.SECRET: t(
            "Secret ballots were sealed (encrypted) as they were cast. The system opened all of "
            "them once, after the end of the vote, and counted them; nobody could read any before, "
            "and the key was destroyed afterwards."
        ),
        Form.OPEN: t("Votes by name were added up by the system; the last vote of a unit counts."),
        Form.PAPER: t(
            "Ballots on paper were counted by two people of two different units, each by "
            "themselves; their numbers agree."
        ),
    }
    return [said(words_) for form, words_ in told.items() if form in forms]


# -- count minutes --------------------------------------------------------------------------------
# The minutes of a count (*biên bản kiểm phiếu*), as a Word file and as a PDF.


def count_minutes_docx(state: CountMinutes, t: Translator) -> bytes:
    """The minutes as a Word file."""
    return as_docx(count_minutes_paper(state, t), t)


def count_minutes_pdf(state: CountMinutes, t: Translator) -> bytes:
    """The minutes as a PDF: the same bytes whenever they are made."""
    return as_pdf(count_minutes_paper(state, t), t, state.paper.at)


def count_minutes_paper(state: CountMinutes, t: Translator) -> Official:
    """Who counted, what came of each vote, where the record stands."""
    head = _letterhead(state)
    title = said(t("on the count of votes: %(session)s", session=state.session_title))
    paper = Official(title, head.issuer)
    paper.head(head_of_paper(head, t))
    paper.title(said(t("MINUTES")), title)
    paper.heading(said(t("I. TIME, PLACE AND COUNTING TEAM")))
    for name, value in _facts(state, t):
        paper.point(name, value)
    paper.heading(said(t("II. RESULTS")))
    for each in state.earlier:
        facts = {"number": each.full, "day": t.date(each.at)}
        paper.say(said(t("These minutes supplement minutes No. %(number)s of %(day)s.", **facts)))
    if state.supplement:
        paper.say(said(t("Results that earlier minutes hold are not repeated here.")))
    for number, votes in enumerate(questions(state.results), start=1):
        in_full(paper, number, votes, t)
    paper.say(_closing(state, t), before_signing=True)
    _signed(paper, state, t)
    marks = [checkpoint_words(state.checkpoint, t), *_commitments(state.results, t)]
    paper.foot("\n".join(marks))
    return paper


def _letterhead(state: CountMinutes) -> Letterhead:
    found = letterhead(state.issuing, local_date(state.paper.at))
    return replace(found, number=state.paper.full)


def _facts(state: CountMinutes, t: Translator) -> list[tuple[str, str]]:
    begun, ended = t.moment(state.begun_at), t.moment(state.ended_at)
    when = said(t("from %(since)s to %(until)s", since=begun, until=ended))
    place = state.place or (BLANK * 3 if state.meeting_title else "")
    where = ", ".join(filter(None, (state.meeting_title, place)))
    role = t("3. Chair of the meeting:") if state.tellers else t("3. Head of the counting team:")
    told = [
        (said(t("1. Time of the votes:")), f"{when}."),
        (said(t("2. Place:")), f"{where or said(t('in the chats of those who vote'))}."),
        (said(role), f"{_member(state.head, t)}."),
        (said(t("4. Secretary:")), f"{_member(state.secretary, t)}."),
    ]
    if state.tellers:
        named = "; ".join(_member(each, t) for each in state.tellers)
        told.append((said(t("5. Tellers of the ballots on paper:")), f"{named}."))
    how = " ".join(how_counted(state.results, t))
    return [*told, (said(t("%(n)s. How it was counted:", n=len(told) + 1)), how)]


def _member(found: Member, t: Translator) -> str:
    if not found.name:
        return ", ".join(filter(None, (BLANK * 4, found.unit)))
    name = said(t("Mr/Ms %(name)s", name=found.name))
    return f"{name}, {post(found.title, found.unit)}"


def _closing(state: CountMinutes, t: Translator) -> str:
    return said(
        t(
            "These minutes were made at %(when)s, read to the counting team and approved by it./.",
            when=t.moment(state.paper.at),
        )
    )


def _signed(paper: Official, state: CountMinutes, t: Translator) -> None:
    head = (
        _signer("", t("CHAIR OF THE MEETING"), state.head.name)
        if state.tellers  # they are the counting team
        else _signer(t("FOR THE COUNTING TEAM"), t("HEAD OF THE TEAM"), state.head.name)
    )
    paper.signatures(
        [
            _signer("", t("SECRETARY"), state.secretary.name),
            head | {"post": post(state.head.title, state.head.unit)},
            *(
                _signer("", t("TELLER"), each.name)
                for each in state.tellers
                if each not in (state.head, state.secretary)
            ),
        ]
    )
    council = state.issuing.parent
    told = [
        t("- %(council)s (for information);", council=council) if council else "",
        t("- The units of the cluster;"),
        t("- Kept: registry, file of the meeting."),
    ]
    paper.recipients(said(t("Recipients:")), [said(each) for each in told if each])


def _signer(for_whom: str, as_what: str, name: str) -> dict[str, str]:
    return {"for": said(for_whom), "as": said(as_what), "name": name}
