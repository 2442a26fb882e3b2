"""What a meeting has resolved, in the words that its minutes and the count minutes share."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from types import MappingProxyType

from markupsafe import Markup

from handlers.criteria.version_words import introduce_changes_in_minutes, list_criteria_changes
from handlers.documents.paper_content import Official, to_paper_text
from handlers.toolkit.formatting import explain_extension
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.corrections import add_corrections
from handlers.voting.wording import results_words
from handlers.voting.wording.hands_words import describe_who_witnessed, list_reservations
from handlers.voting.wording.majority_words import describe_poll_rule
from handlers.voting.wording.motion_words import name_empty_vote
from handlers.voting.wording.voters_view import describe_voter_exceptions
from models.record.rules import SHORT
from models.voting.queries.outcome.minutes import Checkpoint
from models.voting.queries.outcome.results import NamedVote, Result
from models.voting.rules.motion import ABSTAIN, NO, YES, Base, Method, MotionKind, VotingForm

NamedVotes = Mapping[int, Sequence[NamedVote]]
"""Who voted how, by motion; a secret ballot has no entry."""
NO_NAMES: NamedVotes = MappingProxyType({})


def group_by_question(results: Sequence[Result]) -> list[list[Result]]:
    """Group votes by question: the first vote, then its further rounds and repetitions."""
    by_id = {result.motion_id: result for result in results}
    later = {result.next_round for result in results}
    questions = []
    for first in (result for result in results if result.motion_id not in later):
        votes = [first]
        while votes[-1].next_round in by_id:
            votes.append(by_id[votes[-1].next_round])
        questions.append(votes)
    return questions


def number_questions(results: Sequence[Result]) -> list[tuple[int, list[Result]]]:
    """Number the questions from 1, in the order of their first votes."""
    return list(enumerate(group_by_question(results), start=1))


def make_programme_sort_key(number: str) -> tuple[int, ...]:
    """Return a number of the programme in a form that sorts: “3.10” comes after “3.9”."""
    return tuple(int(part) for part in number.split("."))


def drop_table_versions(results: Sequence[Result], current: int, t: Translator) -> list[Result]:
    """Name the version in each vote on a table that was changed since, as a question of its own."""
    versions = {result.motion_id: result.table_version for result in results}
    plain = []
    for result in results:
        title = result.title
        version = result.table_version
        if 0 < version < max(current, *versions.values()):
            named = t("%(title)s (table No. %(n)s, changed)", title=title.rstrip("."), n=version)
            title = to_paper_text(named)
        repeats = result.next_round if versions.get(result.next_round, version) == version else 0
        plain.append(replace(result, title=title, table_version=0, next_round=repeats))
    return plain


def number_criteria_votes(results: Sequence[Result], t: Translator) -> list[Result]:
    """Add “lần thứ 2” to the title of a vote on criteria that follows a rejection."""
    rejections: Counter[int] = Counter()
    numbered = []
    for result in results:
        title = result.title
        if result.criteria and result.count:
            year = result.criteria.new.table.year
            if earlier := rejections[year]:
                which = t("Vote No. %(n)s", n=earlier + 1)
                title = f"{title.rstrip('.')} ({to_paper_text(which).lower()})"
            rejections[year] += not (result.passed or result.next_round)
        numbered.append(replace(result, title=title))
    return numbered


def name_round(votes: Sequence[Result], index: int, t: Translator) -> str:
    """Return “Lần thứ 2”, counted from the first vote, which earlier minutes may hold."""
    return to_paper_text(t("Vote No. %(n)s", n=votes[0].round + index))


def name_voting_form_in_sentence(result: Result, t: Translator) -> str:
    """Return the form of a vote as it stands inside a sentence."""
    if result.form is not VotingForm.OPEN:
        return to_paper_text(results_words.name_voting_form(result.form, t)).lower()
    is_by_hands = result.count is not None and 0 < result.count.sizes.cast == len(result.hands)
    return to_paper_text(t("vote by show of hands") if is_by_hands else t("open vote"))


def name_common_form(results: Sequence[Result], t: Translator) -> str:
    """Return the form that all counted votes had; nothing if they differ."""
    forms = {name_voting_form_in_sentence(result, t) for result in results if result.count}
    return forms.pop() if len(forms) == 1 else ""


def format_question_heading(number: int | str, result: Result, t: Translator) -> str:
    """Return a question's heading: its number and title."""
    return f"{number}. {to_paper_text(results_words.format_result_title(result, t))}"


def introduce_prior_vote(result: Result, t: Translator) -> Markup:
    """Give the subject and day of a vote that was counted before the meeting."""
    return t(
        "“%(title)s”, voted on outside the meeting and counted on %(day)s:",
        title=to_paper_text(results_words.format_result_title(result, t)).removesuffix("."),
        day=t.date(result.closed_at) if result.closed_at else "",
    )


def format_votes(result: Result, votes: int | str, t: Translator) -> str:
    """Return a number of votes: an open vote counts units, and only a secret one has ballots."""
    if result.form is VotingForm.OPEN:
        return to_paper_text(t("%(number)s of the units", number=votes))
    # A fraction such as “1/8” takes the plural, as zero does.
    count = votes if isinstance(votes, int) else 0
    return to_paper_text(t.n("%(number)s vote", "%(number)s votes", count, number=votes))


# -- the body -------------------------------------------------------------------------------------


def add_resolutions(
    paper: Official, results: Sequence[Result], t: Translator, named: NamedVotes = NO_NAMES
) -> None:
    """Add a paragraph for each question: what was decided, and by how many votes."""
    if form := name_common_form(results, t):
        paper.say(t("Voting method: %(form)s.", form=form))
    for number, votes in number_questions(results):
        texts = [
            describe_votes(vote, named.get(vote.motion_id, ()), t, with_form=not form)
            for vote in votes
        ]
        title = format_question_heading(number, votes[0], t)
        heading = results_words.punctuate_title(title).unescape()
        if len(votes) > 1:
            paper.add_point(heading)
            for index, text in enumerate(texts):
                paper.say(f"- {name_round(votes, index, t)}: {text}")
                add_criteria_changes(paper, votes[index], t, "+")
                add_corrections(paper, t, votes[index])
        else:
            paper.add_point(f"{number}." if _names_its_subject(votes[0]) else heading, texts[0])
            add_criteria_changes(paper, votes[0], t, "-")
            add_corrections(paper, t, votes[0])


def add_criteria_changes(paper: Official, result: Result, t: Translator, bullet: str) -> None:
    """Add what a counted vote on criteria changes; nothing for any other vote."""
    if result.criteria and result.count:
        paper.say(to_paper_text(introduce_changes_in_minutes(result.criteria, t)))
        for change in list_criteria_changes(result.criteria, t)[1:]:
            paper.say(f"{bullet} {to_paper_text(change)}")


def _names_its_subject(result: Result) -> bool:
    """Return whether the outcome names the subject, so that the title would only repeat it."""
    if result.count is None or not result.passed or result.round > 1 or result.count.seats_left:
        return False
    is_election = result.kind in (MotionKind.HEAD, MotionKind.DEPUTY)
    is_honour = result.method is Method.CHOOSE and result.honour is not None
    return result.method is Method.APPROVE or is_election or is_honour


def is_unanimous(result: Result) -> bool:
    """Return whether a proposal passed with the votes of all units in its majority's base."""
    count = result.count
    if count is None or result.few or not result.passed or result.method is not Method.APPROVE:
        return False
    return count.votes.get(YES) == count.sizes.cast == results_words.get_base_size(result)


def describe_votes(
    result: Result, named: Sequence[NamedVote], t: Translator, *, with_form: bool = False
) -> str:
    """Word a vote's outcome and its figures, leaving out every zero but a poll's or nominee's."""
    figures = _describe_count(result, named, t, with_form=with_form)
    return " ".join([figures, *describe_last_calls(result, t)])


def describe_last_calls(result: Result, t: Translator) -> Iterator[str]:
    """Say which deadline the chair has cut short, and which units had not voted by then."""
    for call in result.last_calls:
        sentence = t(
            "The vote was to close at %(deadline)s; at %(when)s the chair announced its last five "
            "minutes. Units that had not voted by then: %(units)s.",
            deadline=t.moment(call.deadline),
            when=t.moment(call.at),
            units="; ".join(call.silent),
        )
        yield to_paper_text(sentence)


def _describe_count(
    result: Result, named: Sequence[NamedVote], t: Translator, *, with_form: bool
) -> str:
    outcome = to_paper_text(results_words.describe_outcome(result, t))
    form = f" ({name_voting_form_in_sentence(result, t)})" if with_form and result.count else ""
    tie_break = to_paper_text(results_words.describe_tie_break(result, t))
    if result.count is None or result.few or result.method is Method.COMMENT:
        # A lot is drawn in public, so it is stated even where the figures are withheld.
        others = (
            results_words.name_nominees(result, t),
            results_words.describe_absentees(result, t),
        )
        sentences = (
            f"{outcome.removesuffix('.')}{form}.",
            tie_break,
            *(f"{to_paper_text(other)}." for other in others if other),
        )
        return " ".join(filter(None, sentences))
    if result.method is Method.APPROVE and result.passed:
        sentence = t(
            "%(outcome)s, with %(votes)s in favour (%(share)s)",
            outcome=outcome.removesuffix("."),
            **_measure_votes(result, YES, t),
        )
        outcome = f"{to_paper_text(sentence)}{form}."
        keys = []
    elif result.method is Method.APPROVE:
        outcome = f"{outcome.removesuffix('.')}{form}."
        keys = [YES]
    elif result.terms.is_poll:
        outcome = f"{outcome.removesuffix('.')}{form}. {to_paper_text(describe_poll_rule(t))}"
        keys = [*results_words.sort_option_keys(result)]
    else:
        outcome = f"{outcome.removesuffix('.')}{form}." if form else outcome
        keys = [*results_words.sort_option_keys(result)]
        if not results_words.has_nominees(result):
            keys = [key for key in keys if result.count.votes.get(key)]
    figures = [describe_option(result, key, t) for key in keys]
    figures += _list_other_ballots(result, named, t)
    text = f"{outcome} {'; '.join(figures)}.".strip() if figures else outcome
    if tie_break:
        text = f"{text} {tie_break}"
    return add_hand_count_caveats(text, result, t)


def add_hand_count_caveats(text: str, result: Result, t: Translator) -> str:
    """Add that a vote's hands were not witnessed or are disputed, which no annex may hide."""
    return " ".join([text, *map(to_paper_text, list_reservations(result, t))])


def _measure_votes(result: Result, key: str, t: Translator) -> dict[str, object]:
    count = result.count
    votes = count.votes.get(key, 0) if count else 0
    size = results_words.get_base_size(result)
    share = results_words.format_percentage(votes, size, t)
    if count and count.named_base is not Base.VALID:
        base = results_words.name_threshold_base(count.named_base, t)
        of_base = t("%(share)s of all %(size)s %(base)s", share=share, size=size, base=base)
        # “6/7 phiếu” would claim a ballot that nobody cast.
        part = f"{votes}/{size}" if result.form is VotingForm.OPEN else votes
        return {"votes": format_votes(result, part, t), "share": of_base}
    return {"votes": format_votes(result, f"{votes}/{size}", t), "share": share}


def describe_option(result: Result, key: str, t: Translator) -> str:
    """Give an option's votes and their share, or its points in a ranking."""
    name = results_words.name_choice(result, key, t)
    if result.method is Method.RANK and result.count:
        points = result.count.votes.get(key, 0)
        return to_paper_text(t("%(name)s: %(points)s points", name=name, points=points))
    figures = _measure_votes(result, key, t)
    return to_paper_text(t("%(name)s: %(votes)s (%(share)s)", name=name, **figures))


def _list_other_ballots(result: Result, named: Sequence[NamedVote], t: Translator) -> Iterator[str]:
    """Yield what makes up the rest of the total, with the units' names if the vote was open."""
    count = result.count
    if count is None:
        return
    against = count.votes.get(NO, 0) if result.method is Method.APPROVE else 0
    abstaining = (ABSTAIN,) if result.method is Method.APPROVE else ()
    for label, number, marks in (
        (t("Disagree"), against, (NO,)),
        (name_empty_vote(t, is_poll=result.terms.is_poll), count.abstain, abstaining),
        (t("Not valid"), count.invalid, None),
    ):
        if number:
            units = "; ".join(vote.unit.name for vote in named if vote.marks == marks)
            figure = f"{to_paper_text(label)}: {format_votes(result, number, t)}"
            yield f"{figure} ({units})" if units else figure
    if result.absent_count:
        yield to_paper_text(results_words.describe_absentees(result, t))
    expected = min(results_words.get_base_size(result), count.sizes.entitled - result.absent_count)
    silent = expected - count.sizes.cast
    if silent > 0:
        yield to_paper_text(
            t.n("Did not vote: %(count)s unit", "Did not vote: %(count)s units", silent)
        )


# -- the annex ------------------------------------------------------------------------------------


def list_vote_notes(results: Sequence[Result], t: Translator) -> list[str]:
    """List who entered hands and who voted for whom; a note on several questions comes once."""
    numbers = defaultdict[str, list[str]](list)
    for number, votes in number_questions(results):
        for index, result in enumerate(votes):
            which = f" ({name_round(votes, index, t).lower()})" if len(votes) > 1 else ""
            voters = describe_voter_exceptions(result.voter_notes, t, names_people=True)
            absences = [explain_extension(t, *times) for times in result.absences]
            if result.unheard:
                absences.append(results_words.describe_unheard_units([result], t, in_full=True))
            for note in map(to_paper_text, (*_describe_hands(result, t), *voters, *absences)):
                numbers[note].append(f"{number}{which}")
    notes = defaultdict[str, list[str]](list)
    for note, items in numbers.items():
        notes[t.joined(items)].append(note)
    return [
        to_paper_text(t("On item %(numbers)s: %(note)s", numbers=items, note=" ".join(sentences)))
        for items, sentences in notes.items()
    ]


def _describe_hands(result: Result, t: Translator) -> Iterator[str]:
    """Say who entered hands; unless all raised one alike, name the units, who can check it."""
    are_all_alike = is_unanimous(result) and len(result.hands) == results_words.get_base_size(
        result
    )
    units = defaultdict[tuple[tuple[str, ...], str], list[str]](list)
    for unit, hand in result.hands:
        units[hand.marks, hand.entered_by].append(unit)
    for (marks, entered_by), names in units.items():
        answers = [results_words.name_choice(result, key, t) for key in marks]
        counted = t.n("the %(count)s unit", "all %(count)s units", len(names))
        yield t(
            "Mr/Ms %(name)s noted a raised hand for “%(answer)s” from %(units)s.",
            answer="; ".join(answers) or name_empty_vote(t, is_poll=result.terms.is_poll),
            name=entered_by,
            units=counted if are_all_alike else "; ".join(names),
        )
    if result.written:
        yield t("Counted by a written opinion: %(units)s.", units="; ".join(result.written))
    if result.witness:
        yield describe_who_witnessed(result, t)


def cite_checkpoint(checkpoint: Checkpoint, t: Translator) -> str:
    """Say where in the record these results can be checked."""
    return to_paper_text(
        t(
            "These results stand in the record of %(year)s up to entry No. %(seq)s; code for "
            "checking: %(mark)s. Anyone who holds the record can check them by it.",
            year=checkpoint.year,
            seq=checkpoint.seq,
            mark=checkpoint.hash[:SHORT],
        )
    )
