"""The outcome of a vote in words and numbers, the same on screens and papers."""

from collections.abc import Sequence
from decimal import Decimal

from markupsafe import Markup

from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.voting.wording.correction_words import name_standing_correction
from handlers.voting.wording.majority_words import describe_votes_of, format_share, name_plurality
from handlers.voting.wording.motion_words import (
    explain_missing_ballots,
    join_short_names,
    name_empty_vote,
)
from models.criteria.rules.settings import Honour
from models.elections.queries.election import OFFICE_OF
from models.people.tables import Office
from models.voting.queries.outcome.results import Result
from models.voting.rules.motion import (
    ABSTAIN,
    NO,
    YES,
    Base,
    Method,
    Op,
    QuorumOn,
    Threshold,
    TieStep,
    VotingForm,
)
from models.voting.rules.tally import Count, Need, compute_quorum, count_votes_needed
from models.voting.tables import (
    BY_HEAD,
    DENIED,
    DEPENDED,
    NO_QUORUM,
    NO_WITNESS,
    RESTORED,
    MotionState,
)

# -- results numbers ------------------------------------------------------------------------------
# The basis of a result: turnout, thresholds and tie-breaks.


def name_choice(result: Result, key: str, t: Translator, *, short: bool = False) -> str:
    """Return the name of an answer or option on the ballot."""
    answers = {YES: t("Agree"), NO: t("Disagree"), ABSTAIN: t("No opinion")}
    if result.method is Method.APPROVE and key in answers:
        return str(answers[key])
    named = result.names.get(key)
    if named is None:
        return key
    return named.short_name if short else named.name


def sort_option_keys(result: Result) -> Sequence[str]:
    """Return the options' keys, most votes first. Ties keep their order on the ballot."""
    if result.method is Method.APPROVE:
        return (YES, NO, ABSTAIN)
    votes = result.count.votes if result.count else {}
    return sorted((option.key for option in result.options), key=lambda key: -votes.get(key, 0))


def get_base_size(result: Result) -> int:
    """Return the denominator of shares: the first threshold's base, else the valid ballots."""
    if result.count is None:
        return 0
    return result.count.needs[0].size if result.count.needs else result.count.valid


def describe_share(result: Result, votes: int, t: Translator) -> Markup:
    """Give some of a result's votes as a part of its base."""
    base = result.count.named_base if result.count else Base.VALID
    return describe_votes_of(votes, get_base_size(result), base, t)


def name_missed_majority(result: Result, t: Translator) -> Markup:
    """Say how many votes were needed, if too few have failed a motion or left a seat empty."""
    count = result.count
    if count is None or result.few or not count.needs or (count.elected and not count.seats_left):
        return Markup()
    needed = count_votes_needed(result.terms, count)
    is_tie = any(count.votes[key] >= needed for key in count.tied)
    return Markup() if is_tie else t("%(votes)s needed", votes=needed)


def format_percentage(votes: int, size: int, t: Translator) -> str:
    """Format a share with one decimal, rounded half up. It is for display and decides nothing."""
    tenths = (2 * votes * 1000 + size) // (2 * size) if size else 0
    return f"{t.points(Decimal(tenths) / 10)}%"


def list_turnout(result: Result, t: Translator) -> list[tuple[Markup, int]]:
    """List the labelled numbers of units and ballots that every count must report."""
    count = result.count
    if count is None:
        return []
    figures = [
        (t("Units entitled to vote"), count.sizes.entitled),
        (t("Units present"), count.sizes.present),
    ]
    if result.form is VotingForm.OPEN:
        figures.append((t("Units that voted"), count.sizes.cast))
    elif not result.are_slips_confirmed:  # a write-up tells only what the slips said
        figures.append((t("Ballots issued"), result.issued))
        figures.append((t("Ballots collected"), count.sizes.cast))
    if not result.few:
        figures += [(t("Valid"), count.valid), (t("Invalid"), count.invalid)]
        if result.method in (Method.APPROVE, Method.CHOOSE):
            figures.append((name_empty_vote(t, is_poll=result.terms.is_poll), count.abstain))
    return figures


def describe_thresholds(result: Result, t: Translator) -> list[Markup]:
    """Describe how many votes each threshold required."""
    count = result.count
    if count is None:
        return []
    phrases = [
        describe_threshold(threshold, need, t)
        for threshold, need in zip(result.terms.thresholds, count.needs, strict=False)
    ]
    if result.terms.is_plurality:
        phrases.append(name_plurality(t))
    if result.terms.min_yes:
        phrases.append(t("and at least %(count)s votes in favour", count=result.terms.min_yes))
    return phrases


def describe_threshold(threshold: Threshold, need: Need, t: Translator) -> Markup:
    """Describe a threshold with the number of votes that it required."""
    params = {
        "votes": need.votes,
        "share": format_share(threshold.num, threshold.den),
        "size": need.size,
        "base": name_threshold_base(need.base, t),
    }
    if threshold.op is Op.AT_LEAST:
        return t("at least %(votes)s votes: %(share)s or more of %(size)s %(base)s", **params)
    return t("at least %(votes)s votes: more than %(share)s of %(size)s %(base)s", **params)


def name_threshold_base(base: Base, t: Translator) -> Markup:
    """Name the units or ballots of which a threshold is a share."""
    return {
        Base.ENTITLED: t("units entitled to vote"),
        Base.PRESENT: t("units present"),
        Base.CAST: t("ballots collected"),
        Base.VALID: t("valid ballots"),
        Base.YES_NO: t("ballots that agree or disagree"),
    }[base]


def describe_tie_break(result: Result, t: Translator) -> Markup:
    """Say which declared step broke a tie; empty if there was none."""
    step = result.count.decided_by if result.count else ""
    return {
        TieStep.CRITERIA.value: t(
            "The tie was broken by the agreed score table, as announced beforehand."
        ),
        TieStep.SHARE.value: t("The tied options share the place, as announced beforehand."),
        TieStep.LOT.value: t("The tie was broken by drawing lots in public."),
    }.get(step, Markup())


def describe_quorum(result: Result, t: Translator) -> Markup:
    """Say how many units were present or voted, and how many the quorum required."""
    count = result.count
    if count is None or result.terms.is_poll:
        return Markup()
    least = compute_quorum(result.terms.quorum, count.sizes.entitled)
    turnout = (
        count.sizes.present if result.terms.quorum_on is QuorumOn.PRESENCE else count.sizes.cast
    )
    return t(
        "Quorum: %(took)s of %(all)s units, at least %(least)s needed",
        took=turnout,
        all=count.sizes.entitled,
        least=least,
    )


# -- results words --------------------------------------------------------------------------------
# The outcome of a vote in words, on screens and papers alike.


PROPOSING = ("đề nghị tặng ", "đề nghị ", "propose ")
_RESOLVING = ("thông qua ", "đề nghị ", "bầu ", "suy tôn ")
"""Verbs with which a motion's title can follow the cluster's name as it is."""


def name_voting_form(form: VotingForm, t: Translator) -> Markup:
    """Name the form of a vote: open, secret or on paper."""
    return {
        VotingForm.OPEN: t("Named vote, not secret"),
        VotingForm.SECRET: t("Secret ballot"),
        VotingForm.PAPER: t("Secret ballot on paper"),
    }[form]


def format_result_title(result: Result, t: Translator) -> Markup:
    """Format the title, with the number of a later round or of a table that has changed since."""
    if result.table_version and result.is_table_changed:
        return t("%(title)s (version %(number)s)", title=result.title, number=result.table_version)
    if result.round == 1:
        return Markup("{}").format(result.title)
    return t("%(title)s (round %(n)s)", title=result.title, n=result.round)


# -- the outcome ----------------------------------------------------------------------------------


def describe_outcome(result: Result, t: Translator) -> Markup:
    """Describe the outcome of a vote in a sentence or two."""
    if result.state is MotionState.VOID:
        return explain_void(result, t)
    if result.state is not MotionState.CLOSED or result.count is None:
        return t("Voting is still open.")
    if result.method is Method.COMMENT:
        return t.n(
            "%(count)s unit has given its opinion.",
            "%(count)s units have given their opinions.",
            result.count.sizes.cast,
        )
    if result.terms.is_poll:
        return _count_respondents(result.count, t) + "."
    verdict = _describe_success(result, t) if result.passed else _describe_failure(result, t)
    return Markup(" ").join(filter(None, (verdict, describe_undecided(result, t))))


def _count_respondents(count: Count, t: Translator) -> Markup:
    return t(
        "%(voted)s of %(all)s units answered", voted=count.sizes.cast, all=count.sizes.entitled
    )


def describe_unheard_units(
    results: Sequence[Result], t: Translator, *, in_full: bool = False
) -> Markup:
    """Name the units that these votes ended without, because they could not reach the bot."""
    units = dict.fromkeys(unit for result in results for unit in result.unheard)
    if not units:
        return Markup()
    if in_full:
        return explain_missing_ballots(t.joined([unit.name for unit in units]), t)
    return explain_missing_ballots(join_short_names([unit.short_name for unit in units], t), t)


def explain_void(result: Result, t: Translator) -> Markup:
    """Explain why a vote has no result."""
    reason = result.void_why
    if reason.startswith(DENIED):
        return t(
            "The provisional result has been annulled, because %(units)s disputed the list of "
            "hands. This vote, and any that depended on it, must be held again.",
            units=t.joined(result.objections),
        )
    if reason.startswith(DEPENDED):
        return t(
            "The vote is void, because it depended on a show of hands that was annulled. It must "
            "be held again."
        )
    if result.shows_named_votes:
        return t(
            "The vote is void, because fewer than %(share)s of the units took part.",
            share=format_share(*result.terms.quorum),
        )
    explanations = {
        NO_QUORUM: t(
            "The vote is void, because fewer than %(share)s of the units took part. No ballots "
            "were opened.",
            share=format_share(*result.terms.quorum),
        ),
        NO_WITNESS: t("The new vote is void, because no other unit confirmed the recorded votes."),
        "key_lost": t(
            "The vote is void, because the key to the sealed ballots has been lost. It must be "
            "held again."
        ),
        RESTORED: t(
            "The vote is void, because the bot's data was restored from a backup, and backups "
            "never contain the keys to secret ballots. It must be held again."
        ),
    }
    if reason in explanations:
        return explanations[reason]
    head_reason = reason.removeprefix(BY_HEAD)
    head = office_name(Office.HEAD, result.cluster_kind, t)
    return t("%(head)s declared the vote void. Reason: %(why)s", head=head, why=head_reason)


def _describe_success(result: Result, t: Translator) -> Markup:
    cluster = result.cluster_name
    names = result.list_full_names(result.elected)
    if result.method is Method.RANK:
        return _describe_order(result, t)
    if result.kind in OFFICE_OF:
        return _describe_election(result, t)
    own_unit = [result.unit.name] if result.unit else []
    units = names if result.method is Method.CHOOSE else own_unit
    if result.honour is not None and units:
        honour = name_honour(result.honour, t)
        params = {"cluster": cluster, "honour": honour, "units": t.joined(units)}
        if result.is_unanimous:
            return t("%(cluster)s unanimously proposes %(honour)s for %(units)s.", **params)
        return t("%(cluster)s proposes %(honour)s for %(units)s.", **params)
    if result.method is Method.CHOOSE:
        return t("%(cluster)s chooses %(units)s.", cluster=cluster, units=t.joined(names))
    return _describe_adoption(result, t)


def _describe_order(result: Result, t: Translator) -> Markup:
    order = format_ranking(result, t)
    if result.is_remote or result.is_preparatory or result.is_after_meeting:
        return t("The units' ranking: %(order)s.", order=order)
    return t("The meeting's ranking: %(order)s.", order=order)


def _describe_election(result: Result, t: Translator) -> Markup:
    params = {
        "units": t.joined(result.list_full_names(result.elected)),
        "office": office_name(OFFICE_OF[result.kind], result.cluster_kind, t),
        "year": result.office_year,
    }
    if result.is_remote or result.is_preparatory or result.is_after_meeting:
        return t("The units elect %(units)s as %(office)s for %(year)s.", **params)
    return t("The meeting elects %(units)s as %(office)s for %(year)s.", **params)


def _describe_adoption(result: Result, t: Translator) -> Markup:
    cluster = result.cluster_name
    if result.title.endswith("?"):
        return t("%(cluster)s votes yes on “%(title)s”.", cluster=cluster, title=result.title)
    title = format_result_title(result, t) if result.table_version else result.title.rstrip(".")
    if title.casefold().startswith(_RESOLVING):
        action = title[:1].lower() + title[1:]
        if result.is_unanimous:
            return t(
                "%(cluster)s unanimously resolves: %(action)s.", cluster=cluster, action=action
            )
        return t("%(cluster)s resolves: %(action)s.", cluster=cluster, action=action)
    if result.is_unanimous:
        return t("%(cluster)s unanimously adopts “%(title)s”.", cluster=cluster, title=title)
    return t("%(cluster)s adopts “%(title)s”.", cluster=cluster, title=title)


def name_honour(honour: Honour, t: Translator) -> str:
    """Name an honour without the prefix “đề nghị tặng” that criteria tables give it."""
    name = t.pick(honour.vi, honour.en).strip()
    for prefix in PROPOSING:
        if name.casefold().startswith(prefix.casefold()):
            return name[len(prefix) :]
    return name


def format_ranking(result: Result, t: Translator) -> str:
    """Format a ranking as places and names. Tied options share a place."""
    places = result.count.places if result.count else {}
    entries = [f"{places.get(key, '–')}. {result.names[key].name}" for key in result.elected]
    del t
    return "; ".join(entries)


def _describe_failure(result: Result, t: Translator) -> Markup:
    if result.method is Method.RANK:
        return t("There were no valid ballots, so there is no ranking.")
    if result.method is Method.CHOOSE:
        if result.count is not None and result.count.tied:
            return Markup()
        if result.terms.is_plurality and not result.terms.min_yes:
            return t("All ballots were blank or invalid.")
        if _is_among_units(result):
            return t("No candidate reached the required majority.")
        return t("No option reached the required majority.")
    return _describe_rejection(result, t)


def _describe_rejection(result: Result, t: Translator) -> Markup:
    """Say that a vote for or against has failed, and name whoever stood alone in it."""
    if not result.options:
        return t("The motion did not reach the required majority, and has not passed.")
    name = result.names[result.options[0].key].name
    if result.kind not in OFFICE_OF:
        return t("%(name)s did not reach the required majority, and is not chosen.", name=name)
    return t(
        "%(unit)s did not reach the required majority, and is not elected as %(office)s for "
        "%(year)s.",
        unit=name,
        office=office_name(OFFICE_OF[result.kind], result.cluster_kind, t),
        year=result.office_year,
    )


def has_nominees(result: Result) -> bool:
    """Say whether some units stood in a vote, unlike a free ballot that lists nearly all."""
    if result.method is Method.RANK or not _is_among_units(result):
        return False
    if result.count is None:
        return len(result.options) == 1
    # A free ballot for the deputy leaves out the new head.
    return len(result.options) < result.count.sizes.entitled - 1


def name_nominees(result: Result, t: Translator) -> Markup:
    """Name who stood in a vote whose figures are not given, unless its outcome names them."""
    if not has_nominees(result) or (result.count and result.method is Method.APPROVE):
        return Markup()
    names = result.list_full_names([option.key for option in result.options])
    return t("On the ballot: %(names)s", names="; ".join(names))


def describe_absentees(result: Result, t: Translator) -> Markup:
    """Say how many units were away from a meeting's vote; nothing if none was."""
    if not result.absent_count:
        return Markup()
    return t.n(
        "Absent from the vote: %(count)s unit",
        "Absent from the vote: %(count)s units",
        result.absent_count,
    )


def _is_among_units(result: Result) -> bool:
    return any(option.unit_id for option in result.options)


def describe_undecided(result: Result, t: Translator) -> Markup:
    """Describe the places that the count could not fill, and what follows."""
    count = result.count
    if count is None or result.method is not Method.CHOOSE:
        return Markup()
    names = t.joined(result.list_full_names(count.candidates or count.tied))
    if count.further and len(count.candidates) == 1:
        return (
            t("%(name)s alone was voted on again: see the next round.", name=names)
            if result.next_counted
            else t("Only %(name)s is left: the next round is a vote for or against.", name=names)
        )
    if not _is_among_units(result):
        return _describe_undecided_options(result, count, names, t)
    return _describe_undecided_places(result, count, names, t)


def _describe_undecided_options(result: Result, count: Count, names: str, t: Translator) -> Markup:
    """Describe what follows an undecided choice between things that are no units."""
    if count.further and result.next_counted:
        return t("%(names)s were voted on again: see the next round.", names=names)
    if count.further == "second_round":
        return t("A second round between %(names)s follows.", names=names)
    if not count.tied:
        if count.seats_left and result.elected:
            return t("Options left to choose: %(count)s.", count=count.seats_left)
        return Markup()
    consequence = {
        TieStep.RUN_OFF.value: t("there will be another vote between them."),
        TieStep.LOT.value: t("lots will be drawn in public."),
    }.get(count.further, t("no further tie-break was set."))
    return Markup("{} {}").format(t("%(names)s are tied;", names=names), consequence)


def _describe_undecided_places(result: Result, count: Count, names: str, t: Translator) -> Markup:
    seats = count.seats_left
    if count.further and result.next_counted:
        return t.n(
            "%(count)s place was voted on again among %(names)s: see the next round.",
            "%(count)s places were voted on again among %(names)s: see the next round.",
            seats,
            names=names,
        )
    if count.further == "second_round":
        return t.n(
            "%(count)s place is left: a second round among %(names)s follows.",
            "%(count)s places are left: a second round among %(names)s follows.",
            seats,
            names=names,
        )
    if not count.tied:
        return t("Places left empty: %(count)s.", count=seats) if seats else Markup()
    tie = t.n(
        "%(names)s are tied for %(count)s place;",
        "%(names)s are tied for %(count)s places;",
        seats,
        names=names,
    )
    consequence = {
        TieStep.RUN_OFF.value: t("there will be another vote between these units."),
        TieStep.LOT.value: t("lots will be drawn in public."),
    }.get(count.further, t("no further tie-break was set."))
    return Markup("{} {}").format(tie, consequence)


def abbreviate_outcome(result: Result, t: Translator) -> Markup:
    """Describe the outcome in a few words, for lists."""
    if result.state is MotionState.VOID:
        return _abbreviate_void(result, t)
    if result.state is not MotionState.CLOSED or result.count is None:
        return t("still open")
    if set_aside := name_standing_correction(result, t):
        return set_aside
    if result.method is Method.COMMENT:
        return t.n("%(count)s opinion", "%(count)s opinions", result.count.sizes.cast)
    if result.method is Method.APPROVE:
        return _abbreviate_approval(result, result.count, t)
    return _abbreviate_choice(result, result.count, t)


def _abbreviate_poll(result: Result, count: Count, t: Translator) -> Markup:
    figures = (f"{result.names[key].name}: {count.votes[key]}" for key in sort_option_keys(result))
    return Markup("; ").join([_count_respondents(count, t), *figures])


def _abbreviate_choice(result: Result, count: Count, t: Translator) -> Markup:
    if result.terms.is_poll:
        return _abbreviate_poll(result, count, t)
    winners = t.joined([result.names[key].short_name for key in result.elected])
    if winners and result.kind in OFFICE_OF:
        winners = t("%(unit)s is elected", unit=winners)
    further = {
        "run_off": t("run-off needed"),
        "second_round": t("second round needed"),
        "lot": t("lots must be drawn"),
    }.get(count.further)
    if further and result.next_counted:
        further = t("voted on again in the next round")
    outcome = Markup("; ").join(filter(None, (winners, further))) or t("nobody chosen")
    if needed := name_missed_majority(result, t):
        others = (votes for key, votes in count.votes.items() if key not in result.elected)
        return t(
            "%(outcome)s (highest: %(share)s, %(needed)s)",
            outcome=outcome,
            share=describe_share(result, max(others, default=0), t),
            needed=needed,
        )
    return outcome


def punctuate_title(title: str) -> Markup:
    """Return a title as it stands before its outcome: with a colon, unless it is a question."""
    return Markup("{}{}").format(title, "" if title.endswith(("?", "!", ":")) else ":")


def _name_verdict(result: Result, t: Translator) -> Markup:
    if result.kind in OFFICE_OF and result.options:
        unit = result.names[result.options[0].key].short_name
        if result.passed:
            return t("%(unit)s is elected", unit=unit)
        return t("%(unit)s is not elected", unit=unit)
    if result.is_unapplied:
        return t("passed, but not applied")
    verdict = t("passed") if result.passed else t("not passed")
    if result.options:
        return Markup("{}: {}").format(result.names[result.options[0].key].short_name, verdict)
    return verdict


def _abbreviate_void(result: Result, t: Translator) -> Markup:
    if result.keeps_earlier_result:
        return t("void; the earlier result stands")
    return t("no result, too few units took part") if result.void_why == NO_QUORUM else t("void")


def _abbreviate_approval(result: Result, count: Count, t: Translator) -> Markup:
    verdict = _name_verdict(result, t)
    if result.few:
        return verdict
    share = describe_share(result, count.votes.get(YES, 0), t)
    return Markup(", ").join(filter(None, (verdict, share, name_missed_majority(result, t))))
