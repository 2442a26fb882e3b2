"""What was done to a vote afterwards, in the same sentences on screens and papers."""

from collections.abc import Iterator

from markupsafe import Markup

from handlers.honours.honour_words import format_honour_name
from handlers.toolkit.i18n import Translator
from models.elections.queries.election import OFFICE_OF
from models.shared.text import lower_article
from models.voting.queries.outcome.results import NamedCorrection, ReplacedVote, Result
from models.voting.queries.preparing.agenda import MotionItem
from models.voting.rules.corrections import CorrectionKind
from models.voting.tables import MotionState


def describe_corrections(result: Result, t: Translator) -> list[Markup]:
    """Say why a vote was held again, if it was, and what became of it; a paragraph for each."""
    paragraphs = [
        Markup(" ").join(_list_sentences(result, named, t)) for named in result.corrections
    ]
    if result.is_unapplied:
        paragraphs.append(
            t(
                "This change has passed, but was not applied: the unit's sheet had changed or no "
                "longer counted."
            )
        )
    if result.rule_confirmed_by is not None:
        who = result.rule_confirmed_by or t("The administrator")
        consent = t("%(who)s has agreed to a lower quorum or majority than the usual one.", who=who)
        if result.is_by_those_present:
            consent = t("%(who)s has confirmed that the majority of those present counts.", who=who)
        paragraphs.insert(0, consent)
    if result.replaces_why:
        again = _cite_replaced_vote(result.replaced, t)
        reason = state_reason(result.replaces_why, t)
        if result.state is MotionState.VOID:  # the units have not borne the reason out
            reason = t("The chair gave this reason: “%(why)s”.", why=result.replaces_why)
        paragraphs.insert(0, Markup(" ").join((again, reason)))
    if result.keeps_earlier_result:
        stands = t("The result of the earlier vote still stands.")
        paragraphs[:1] = [Markup(" ").join((stands, *paragraphs[:1]))]
    return [paragraph for paragraph in paragraphs if paragraph]


def _cite_replaced_vote(earlier: ReplacedVote | None, t: Translator) -> Markup:
    if earlier is None:
        return t("This question was put to the vote again.")
    params = {"title": earlier.title.rstrip("."), "day": t.date(earlier.closed_at)}
    if not earlier.minutes_no:
        return t("This repeats the vote of %(day)s on “%(title)s”.", **params)
    return t(
        "This repeats the vote of %(day)s on “%(title)s” (voting minutes No. %(number)s).",
        number=earlier.minutes_no,
        **params,
    )


def name_standing_correction(vote: Result | MotionItem, t: Translator) -> Markup:
    """Say in a few words that a counted vote no longer stands; empty while it does."""
    correction = vote.standing_correction
    if correction is None or correction.kind is CorrectionKind.CANCELLED:
        return Markup()
    if correction.kind is CorrectionKind.REPLACED:
        return t("replaced by a new vote")
    if correction.is_struck:
        return t("struck from the write-up")
    return t("the proposal was withdrawn")


def state_reason(why: str, t: Translator) -> Markup:
    """Return a reason as a sentence of one line."""
    reason = " ".join(why.split())
    return t(
        "Reason: %(reason)s", reason=reason if reason.endswith((".", "!", "?")) else f"{reason}."
    )


def _list_sentences(result: Result, named: NamedCorrection, t: Translator) -> Iterator[Markup]:
    correction = named.correction
    params = {"unit": named.unit, "day": t.date(correction.at) if correction.at else ""}
    if correction.is_struck:
        yield t("This vote was struck on %(day)s, when the write-up was corrected.", **params)
        return
    match correction.kind:
        case CorrectionKind.REPLACED if named.unit:
            yield t("%(unit)s is no longer proposed: a new vote on %(day)s did not pass.", **params)
        case CorrectionKind.REPLACED:
            yield t("This result no longer stands: the vote was held again on %(day)s.", **params)
            yield from _state_new_result(result, named, t)
        case CorrectionKind.WITHDRAWN if correction.at:
            yield t("On %(day)s the proposal for %(unit)s was withdrawn.", **params)
        case CorrectionKind.WITHDRAWN:
            yield t("The proposal for %(unit)s was later withdrawn.", **params)
        case CorrectionKind.RESTORED:
            yield t("On %(day)s %(unit)s was proposed again, as this vote had decided.", **params)
    # The outcome of a cancelled vote gives its reason already.
    if correction.why and correction.kind is not CorrectionKind.CANCELLED:
        yield state_reason(correction.why, t)
    if named.confirmed_by or correction.by_operator:
        who = named.confirmed_by or t("The administrator")
        if correction.kind is CorrectionKind.CANCELLED:
            yield t("%(who)s has confirmed the cancellation of the vote.", who=who)
        else:
            yield t("%(who)s has confirmed the withdrawal of the proposal.", who=who)


def _state_new_result(result: Result, named: NamedCorrection, t: Translator) -> Iterator[Markup]:
    if not named.new_winners:
        return
    units = t.joined(named.new_winners)
    if result.kind in OFFICE_OF:
        yield t("That vote elected %(units)s.", units=units)
    elif named.new_honour:
        honour = lower_article(format_honour_name(named.new_honour, t))
        yield t("That vote proposes %(honour)s for %(units)s.", honour=honour, units=units)
