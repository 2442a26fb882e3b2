"""The minutes of a count (*biên bản kiểm phiếu*), as a Word file and as a PDF."""

from collections.abc import Sequence
from dataclasses import replace

from handlers.documents.paper.letterhead import (
    BLANK,
    build_letterhead,
    format_letterhead,
    make_secretary_signer,
)
from handlers.documents.paper_content import (
    Column,
    Official,
    add_audit_annex,
    to_paper_text,
)
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.corrections import add_corrections, add_table_corrections
from handlers.voting.papers.resolution import (
    NO_NAMES,
    NamedVotes,
    add_hand_count_caveats,
    cite_checkpoint,
    describe_last_calls,
    describe_option,
    drop_table_versions,
    format_question_heading,
    format_votes,
    is_unanimous,
    list_vote_notes,
    name_round,
    name_voting_form_in_sentence,
    number_questions,
)
from handlers.voting.papers.signers import (
    describe_member,
    get_real_name,
    list_recipients,
    make_signer,
)
from handlers.voting.wording import results_words
from handlers.voting.wording.majority_words import describe_poll_rule, format_share, name_plurality
from handlers.voting.wording.motion_words import describe_tie_steps
from models.people.tables import Office
from models.record.rules import SHORT
from models.shared.dates import get_local_date
from models.voting.queries.hall.tellers import TELLERS
from models.voting.queries.outcome.minutes import CountMinutes
from models.voting.queries.outcome.results import NamedVote, Result
from models.voting.rules.motion import ABSTAIN, NO, YES, Base, Method, Op, VotingForm

# -- one question ---------------------------------------------------------------------------------


def add_question_counts(
    paper: Official,
    number: int | str,
    votes: Sequence[Result],
    t: Translator,
    named: NamedVotes = NO_NAMES,
) -> None:
    """Add a question to the count minutes, with the count of every vote on it."""
    paper.add_heading(format_question_heading(number, votes[0], t))
    for index, vote in enumerate(votes):
        if len(votes) > 1:
            paper.add_point(name_round(votes, index, t), sticky=True)
        _add_count(paper, vote, named.get(vote.motion_id, ()), t)
        add_corrections(paper, t, vote)
        add_table_corrections(paper, vote, t)


def _add_count(paper: Official, result: Result, named: Sequence[NamedVote], t: Translator) -> None:
    """Add a vote's figures, rules and conclusion; what all units agreed to needs no table."""
    count = result.count
    unanimous = is_unanimous(result)
    if count is not None:
        form = name_voting_form_in_sentence(result, t)
        paper.say(t("Voting method: %(form)s.", form=form), italic=True)
        paper.add_point(t("Numbers:"), _format_turnout(result, t), sticky=True)
        for note in filter(None, (_explain_presence(result, t), *_explain_issued(result, t))):
            paper.say(note)
        if unanimous:
            paper.add_point(t("Result:"), _format_unanimous_votes(result, t))
        else:
            _add_votes_table(paper, result, named, t)
        by_all = unanimous and count.sizes.cast == count.sizes.entitled
        if not by_all:
            _add_terms(paper, result, t)
    if (count is None or result.few) and (nominees := results_words.name_nominees(result, t)):
        paper.say(f"{to_paper_text(nominees)}.")
    for sentence in describe_last_calls(result, t):
        paper.say(sentence)
    outcome = to_paper_text(results_words.describe_outcome(result, t))
    paper.add_point(t("Conclusion:"), add_hand_count_caveats(outcome, result, t))


def _join_figures(figures: Sequence[str]) -> str:
    first, *rest = figures
    return "; ".join([first, *(figure[:1].lower() + figure[1:] for figure in rest)]) + "."


def _format_turnout(result: Result, t: Translator) -> str:
    """Give the units that took part, and of a secret vote also the valid and invalid ballots."""
    numbers = dict(results_words.list_turnout(result, t))
    if result.is_remote:
        numbers.pop(t("Units present"), None)
    if result.form is VotingForm.OPEN:
        numbers.pop(t("Valid"), None)
        numbers.pop(t("Invalid"), None)
    if result.method is Method.APPROVE or not numbers.get(t("No opinion")):
        numbers.pop(t("No opinion"), None)  # a vote for or against has it among its answers
    return _join_figures([f"{to_paper_text(label)}: {number}" for label, number in numbers.items()])


def _format_unanimous_votes(result: Result, t: Translator) -> str:
    others = [f"{results_words.name_choice(result, key, t)}: 0" for key in (NO, ABSTAIN)]
    return _join_figures([describe_option(result, YES, t), *others])


def _explain_issued(result: Result, t: Translator) -> list[str]:
    """Say why more or fewer ballots were issued than units were present."""
    is_untold = result.form is VotingForm.OPEN or result.are_slips_confirmed
    if result.count is None or is_untold or result.is_remote:
        return []

    notes: list[str] = []
    voters = result.count.sizes.present
    if result.is_excluded_unit_present:
        notes.append(t("The unit that was voted on may not vote, and got no ballot."))
        voters -= 1
    if result.issued > voters:
        notes.append(t("Ballots were also issued to units that are not counted as present."))
    elif result.issued < voters and result.form is VotingForm.SECRET:
        notes.append(t("Ballots were issued only to units that could vote electronically."))
    return notes


def _explain_presence(result: Result, t: Translator) -> str:
    """Say why more units count as present than the meeting's minutes list, if they do."""
    listed = result.by_roll_call
    if result.count is None or listed is None or result.count.sizes.present <= listed:
        return ""
    return t(
        "Of the units present, %(listed)s are in the roll call; %(others)s more took part in the "
        "vote and therefore count as present.",
        listed=listed,
        others=result.count.sizes.present - listed,
    )


def _add_votes_table(
    paper: Official, result: Result, named: Sequence[NamedVote], t: Translator
) -> None:
    if result.few:
        paper.say(
            t(
                "Fewer than five ballots were valid: only the result is given, so that the "
                "ballot stays secret."
            )
        )
        return
    if result.method is Method.COMMENT:
        return
    ranked = result.method is Method.RANK
    counted = t("Number of units") if result.form is VotingForm.OPEN else t("Votes")
    columns = [
        Column(t("No."), 1.3, centred=True),
        Column(t("Voted for"), 8.7),
        Column(t("Points") if ranked else counted, 3.0, centred=True),
        Column(t("Place") if ranked else t("Share"), 3.0, centred=True),
    ]
    keys = results_words.sort_option_keys(result)
    rows = [_format_option_row(place, result, key, t) for place, key in enumerate(keys, start=1)]
    paper.add_table(columns, rows)
    for key in () if ranked else keys:
        units = "; ".join(vote.unit.name for vote in named if key in vote.marks)
        if units and (key != YES or result.method is not Method.APPROVE):
            answer = results_words.name_choice(result, key, t)
            paper.say(t("Voted “%(answer)s”: %(units)s.", answer=answer, units=units))


def _format_option_row(place: int, result: Result, key: str, t: Translator) -> list[str]:
    count = result.count
    votes = count.votes.get(key, 0) if count else 0
    last = results_words.format_percentage(votes, results_words.get_base_size(result), t)
    if result.method is Method.RANK:
        last = str(count.places.get(key, "–")) if count else "–"
    return [str(place), results_words.name_choice(result, key, t), str(votes), last]


def _add_terms(paper: Official, result: Result, t: Translator) -> None:
    """Add the declared terms: the quorum, the majority with its source, and the tie-break."""
    if result.terms.is_poll:
        paper.say(describe_poll_rule(t))
        return
    paper.add_point(t("Quorum:"), _describe_quorum(result, t))
    needed = _list_majorities(result, t)
    if needed and result.method not in (Method.RANK, Method.COMMENT):
        source = result.terms.source
        by = to_paper_text(t("by %(source)s", source=source)) if source else ""
        majority = "; ".join(needed) + (f" ({by})" if by else "")
        paper.add_point(t("Needed to pass:"), f"{majority}.")
    if tie := to_paper_text(results_words.describe_tie_break(result, t)):
        paper.add_point(t("Equal votes:"), f"{tie} {_describe_lot(result, t)}".strip())
    elif result.few and result.terms.is_plurality and result.terms.ties:
        # Whether there was a tie is withheld, so "the most votes" alone could be false.
        paper.say(f"{to_paper_text(describe_tie_steps(result.terms, t))}.")


def _list_majorities(result: Result, t: Translator) -> list[str]:
    """Describe how many votes each threshold required."""
    phrases = [name_plurality(t)] if result.terms.is_plurality else []
    needs = result.count.needs if result.count else ()
    for threshold, need in zip(result.terms.thresholds, needs, strict=False):
        base = results_words.name_threshold_base(need.base, t)
        if result.is_remote and need.base is Base.PRESENT:
            base = t("units that took part")
        params = {
            "votes": format_votes(result, need.votes, t),
            "share": format_share(threshold.num, threshold.den),
            "size": need.size,
            "base": base,
        }
        if threshold.op is Op.AT_LEAST:
            phrases.append(
                t("at least %(votes)s: %(share)s or more of %(size)s %(base)s", **params)
            )
        else:
            phrases.append(t("at least %(votes)s: over %(share)s of %(size)s %(base)s", **params))
    if least := result.terms.min_yes:
        phrases.append(t("and at least %(votes)s in favour", votes=format_votes(result, least, t)))
    return [to_paper_text(phrase) for phrase in phrases]


def _describe_quorum(result: Result, t: Translator) -> str:
    sentence = to_paper_text(results_words.describe_quorum(result, t))
    return f"{sentence.partition(': ')[2] or sentence}."


def _describe_lot(result: Result, t: Translator) -> str:
    lot = result.lot
    if lot is None or not lot.confirmed:
        return ""
    return to_paper_text(
        t("Source: %(source)s; drawn: %(drawn)s.", source=lot.source, drawn=lot.drawn)
    )


def _list_lot_commitments(results: Sequence[Result], t: Translator) -> list[str]:
    """List the commitments by which the confirmed lots can be checked."""
    return [
        to_paper_text(
            t(
                "Lot for “%(title)s”: commitment %(mark)s.",
                title=result.title,
                mark=result.lot.commitment[:SHORT],
            )
        )
        for result in results
        if result.lot is not None and result.lot.confirmed
    ]


def explain_counting(
    results: Sequence[Result], t: Translator, *, one_teller: bool = False
) -> list[str]:
    """Explain how the votes were counted, for each form that was used."""
    forms = {result.form for result in results}
    explanations = {
        VotingForm.SECRET: t(
            "Electronic secret ballots were sealed as they were cast. All of them were opened "
            "once, after the end of the vote, and counted. Until then, the bot showed none."
        ),
        VotingForm.OPEN: t("In an open vote each unit has one voice; its last answer counts."),
        VotingForm.PAPER: t(
            "Ballots on paper were counted by two people of two different units, each by "
            "themselves; their numbers agree."
        ),
    }
    if one_teller:
        explanations[VotingForm.PAPER] = t("Ballots on paper were counted by one teller.")
    if any(result.are_slips_confirmed for result in results):
        explanations[VotingForm.PAPER] = t(
            "The figures of the ballots on paper were entered after the meeting, and then "
            "confirmed by units of the cluster."
        )
    return [to_paper_text(text) for form, text in explanations.items() if form in forms]


# -- count minutes --------------------------------------------------------------------------------


def build_count_minutes_paper(state: CountMinutes, t: Translator) -> Official:
    """Write the count minutes: who counted, each vote's result, and the record's checkpoint."""
    head = build_letterhead(state.issuing, get_local_date(state.paper.at))
    title = to_paper_text(t("on the count of votes: %(session)s", session=state.session_title))
    paper = Official(title, head.issuer)
    paper.add_letterhead(format_letterhead(replace(head, number=state.paper.full), t))
    paper.add_title(t("MINUTES"), title)
    paper.add_heading(t("I. TIME, PLACE AND PARTICIPANTS"))
    paper.add_facts(_list_details(state, t))
    paper.add_heading(t("II. RESULTS"))
    for earlier in state.earlier:
        paper.say(
            t(
                "These minutes supplement minutes No. %(number)s of %(day)s.",
                number=earlier.full,
                day=t.date(earlier.at),
            )
        )
    for struck in state.struck:
        paper.say(
            t(
                "The meeting's write-up was corrected, so these minutes replace minutes No. "
                "%(number)s of %(day)s.",
                number=struck.full,
                day=t.date(struck.at),
            )
        )
    if state.supplement and not state.earlier:
        paper.say(t("Results that earlier minutes hold are not repeated here."))
    for number, votes in number_questions(drop_table_versions(state.results, 0, t)):
        add_question_counts(paper, number, votes, t, state.named)
    paper.say(_format_closing(state, t), before_signing=True)
    _add_signatures(paper, state, t)
    marks = [cite_checkpoint(state.checkpoint, t), *_list_lot_commitments(state.results, t)]
    methods = explain_counting(state.results, t, one_teller=len(state.tellers) == 1)
    parts = [
        (t("How the votes were counted"), methods),
        (t("How the votes were entered"), list_vote_notes(state.results, t)),
        (t("Codes for checking"), marks),
    ]
    add_audit_annex(paper, parts, t)
    return paper


def _list_details(state: CountMinutes, t: Translator) -> list[tuple[str, str]]:
    """List when and where the votes were held, and who did what; nobody gets a new office."""
    head = t("Chair of the meeting") if state.meeting_title else _name_head(state, t)
    tellers = "; ".join(describe_member(teller, t) for teller in state.tellers)
    witnesses = dict.fromkeys(result.witness for result in state.results if result.witness)
    confirmers = dict.fromkeys(
        unit for result in state.results if result.are_slips_confirmed for unit in result.tellers
    )
    return [
        (t("Day of the meeting"), t.date(state.met_on))
        if state.met_on
        else (t("Time of the votes"), _format_duration(state, t)),
        (t("Venue"), _name_venue(state, t)),
        (head, describe_member(state.head, t) or BLANK * 4),
        (t("Secretary of the meeting"), describe_member(state.secretary, t)),
        (t("Tellers of the ballots on paper"), tellers),
        (t("Figures of the ballots on paper confirmed by"), "; ".join(confirmers)),
        (t("Units that confirmed the count"), "; ".join(witnesses)),
    ]


def _name_venue(state: CountMinutes, t: Translator) -> str:
    """Give the meeting's place only for the votes that were held there."""
    if not any(result.is_remote for result in state.results):
        return state.place
    if all(result.is_remote for result in state.results):
        if any(result.last_calls for result in state.results):
            return to_paper_text(t("the units voted remotely, and a meeting called the end"))
        return to_paper_text(t("no meeting was held; the units voted remotely"))
    remote = to_paper_text(t("questions outside the meeting were voted on remotely"))
    return "; ".join(filter(None, (state.place.removesuffix("."), remote)))


def _name_head(state: CountMinutes, t: Translator) -> str:
    return to_paper_text(office_name(Office.HEAD, state.issuing.kind, t))


def _format_duration(state: CountMinutes, t: Translator) -> str:
    begun = t.moment(state.begun_at)
    ended = t.moment(state.ended_at)
    if begun == ended:
        return ended
    if get_local_date(state.begun_at) == get_local_date(state.ended_at):
        begun = t.time(state.begun_at)
    return to_paper_text(t("from %(since)s to %(until)s", since=begun, until=ended))


def _format_closing(state: CountMinutes, t: Translator) -> str:
    when = t.moment(state.paper.at)
    if state.corrected_on:
        return t(
            "These minutes were first completed at %(when)s. This copy of %(day)s corrects and "
            "replaces the earlier one of minutes No. %(number)s./.",
            when=when,
            day=t.date(state.corrected_on),
            number=state.paper.full,
        )
    return t("These minutes were completed at %(when)s./.", when=when)


def _add_signatures(paper: Official, state: CountMinutes, t: Translator) -> None:
    office = t("CHAIR") if state.meeting_title else _name_head(state, t).upper()
    names = [
        get_real_name(teller)
        for teller in state.tellers
        if teller not in (state.head, state.secretary)
    ]
    # A write-up does not say who counted in the hall, so they write their names by hand.
    if any(result.are_slips_confirmed for result in state.results):
        names += [""] * TELLERS
    tellers = [{"for": "", "as": to_paper_text(t("TELLER")), "name": name} for name in names]
    secretary = make_secretary_signer(get_real_name(state.secretary), t)
    paper.add_signatures([secretary, make_signer(office, state.head), *tellers])
    paper.add_recipients(t("Recipients:"), list_recipients(state.issuing, t))
