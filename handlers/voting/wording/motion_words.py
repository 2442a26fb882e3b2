"""Motions and votes in words: kinds, titles, rules, and what is missing or unwise."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Protocol

from markupsafe import Markup

from handlers.toolkit.formatting import bold, office_name
from handlers.toolkit.i18n import Translator, translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    join_lines,
    join_paragraphs,
    split_into_rows,
    to_uncut_text,
)
from handlers.toolkit.shortening import cut_middle
from models.people.tables import Cluster, ClusterKind, Office
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.years import YearKind
from models.voting.queries.preparing.agenda import MotionItem, Warnings
from models.voting.queries.running.open_votes import OnRoll, VoteProgress
from models.voting.refusals import OptionsNeeded, SeatsBeyond, ShareNeeded, SubjectNeeded
from models.voting.rules.motion import (
    Absent,
    MotionKind,
    MotionTerms,
    OwnUnitRule,
    TieStep,
    VotingForm,
)
from models.voting.rules.usual_motions import MotionDraft
from models.voting.tables import MotionState

# -- kinds, titles and states ----------------------------------------------------------------------


Wording = Callable[[MotionDraft], str]


def describe_motion_kind(kind: MotionKind, cluster: ClusterKind, t: Translator) -> Markup:
    """Say what a kind of motion asks, as the list of kinds shows it."""
    return {
        MotionKind.SCORE_TABLE: t("Approve the score table"),
        MotionKind.HONOUR: t("Propose a unit for an honour"),
        MotionKind.CHOICE: t("Choose from several options"),
        MotionKind.RANKING: t("Rank all options"),
        MotionKind.HEAD: t("Elect: %(office)s", office=office_name(Office.HEAD, cluster, t)),
        MotionKind.DEPUTY: t("Elect: %(office)s", office=office_name(Office.DEPUTY, cluster, t)),
        MotionKind.DOCUMENT: t("Adopt a document"),
        MotionKind.QUESTION: t("Ask for written opinions"),
        MotionKind.QUICK: t("Quick vote"),
    }[kind]


def label_motion_kind(kind: MotionKind, cluster: ClusterKind, t: Translator) -> Markup:
    """Name a kind of motion in a word or two, for a button."""
    return {
        MotionKind.SCORE_TABLE: t("Score table"),
        MotionKind.HONOUR: t("Honour"),
        MotionKind.CHOICE: t("Choice"),
        MotionKind.RANKING: t("Ranking"),
        MotionKind.HEAD: office_name(Office.HEAD, cluster, t),
        MotionKind.DEPUTY: office_name(Office.DEPUTY, cluster, t),
        MotionKind.DOCUMENT: t("Document"),
        MotionKind.QUESTION: t("Ask for opinions"),
        MotionKind.QUICK: t("Quick vote"),
    }[kind]


def make_motion_wording(
    locale: str, cluster: ClusterKind, year: int, year_kind: YearKind
) -> tuple[Wording, str]:
    """Return a writer of titles and the default source of majorities, in the cluster's language."""
    t = translator(locale, year_kind)

    def write_title(draft: MotionDraft) -> str:
        return make_usual_title(draft, cluster, year, t)

    return write_title, t("The %(year)s criteria table", year=year).unescape()


def make_cluster_wording(cluster: Cluster, year: int) -> tuple[Wording, str]:
    """Return `make_motion_wording` for a cluster's row."""
    return make_motion_wording(cluster.locale, cluster.kind, year, cluster.year_kind)


def make_session_title(locale: str, year: int, year_kind: YearKind) -> str:
    """Return a session's default title in the given language."""
    t = translator(locale, year_kind)
    return t("Voting session %(year)s", year=year).unescape()


def make_usual_title(draft: MotionDraft, cluster: ClusterKind, year: int, t: Translator) -> str:
    """Return a motion's default title; empty if its subject has yet to be chosen."""
    return _format_usual_title(draft, cluster, year, t).unescape()


def _format_usual_title(
    draft: MotionDraft, cluster: ClusterKind, year: int, t: Translator
) -> Markup:
    if criteria_year := draft.subject.get("criteria"):
        return t("Adoption of the %(year)s criteria table", year=criteria_year)
    if draft.kind is MotionKind.HONOUR:
        return _format_honour_title(draft, t)
    if draft.kind is MotionKind.CHOICE and draft.honour is not None:
        return t(
            "%(honour)s: choose %(seats)s of %(count)s tied units",
            honour=t.pick(draft.honour.vi, draft.honour.en),
            seats=draft.terms.seats,
            count=len(draft.options),
        )
    if draft.kind in (MotionKind.HEAD, MotionKind.DEPUTY):
        office = Office.HEAD if draft.kind is MotionKind.HEAD else Office.DEPUTY
        office_label = office_name(office, cluster, t)
        return t("Election of the %(office)s for %(year)s", office=office_label, year=year + 1)
    return {
        MotionKind.SCORE_TABLE: name_table_motion(year, t, is_mid_year=draft.is_mid_year),
        MotionKind.CHOICE: t("Choice of outstanding units for %(year)s", year=year),
        MotionKind.RANKING: t("Ranking of the units for %(year)s", year=year),
        MotionKind.DOCUMENT: t("Adoption of the cluster's %(year)s document", year=year + 1),
        MotionKind.QUESTION: t("Opinions on the work for %(year)s", year=year + 1),
        MotionKind.QUICK: Markup(),
    }[draft.kind]


def name_table_motion(year: int, t: Translator, *, is_mid_year: bool) -> Markup:
    """Name the approval of a review's score table."""
    if is_mid_year:
        return t("Approval of the %(year)s mid-year scores", year=year)
    return t("Approval of the %(year)s score table", year=year)


def _format_honour_title(draft: MotionDraft, t: Translator) -> Markup:
    if not draft.unit_name:
        return Markup("")
    if draft.honour is None:
        return t("Propose a commendation for %(unit)s", unit=draft.unit_name)
    honour = t.pick(draft.honour.vi, draft.honour.en)
    return t("%(honour)s for %(unit)s", honour=honour, unit=draft.unit_name)


def name_voting_form(form: VotingForm, t: Translator) -> Markup:
    """Name a form of voting, as a label."""
    return {
        VotingForm.OPEN: t("Named vote, not secret"),
        VotingForm.SECRET: t("Secret ballot"),
        VotingForm.PAPER: t("Paper ballots"),
    }[form]


def name_motion_state(item: MotionItem, t: Translator) -> Markup:
    """Name a motion's state."""
    if item.state is MotionState.DRAFT:
        return t("incomplete") if item.missing else t("being prepared")
    if item.standing_correction:
        return t("no longer stands")
    return {
        MotionState.OPEN: t("being voted on"),
        MotionState.CLOSED: t("counted"),
        MotionState.VOID: t("void"),
    }[item.state]


def name_own_unit_rule(own: OwnUnitRule, t: Translator) -> Markup:
    """Say whether a unit votes on a motion about itself."""
    return {
        OwnUnitRule.ALLOWED: t("The unit concerned votes, too"),
        OwnUnitRule.EXCLUDED: t("The unit concerned does not vote"),
        OwnUnitRule.SHOWN: t("It votes, and the minutes say so"),
    }[own]


def name_absent_rule(absent: Absent, t: Translator) -> Markup:
    """Say how units that are not at the meeting take part."""
    return {
        Absent.CAST: t("Absent units vote here, too"),
        Absent.WRITTEN: t("Absent units send written opinions"),
        Absent.NONE: t("Absent units do not vote"),
    }[absent]


def name_tie_step(step: TieStep, t: Translator) -> Markup:
    """Name a step that breaks a tie."""
    return {
        TieStep.RUN_OFF: t("A run-off vote"),
        TieStep.CRITERIA: t("Points in the agreed score table"),
        TieStep.LOT: t("Drawing lots in public"),
        TieStep.SHARE: t("They share the place"),
    }[step]


def name_empty_vote(t: Translator, *, is_poll: bool) -> Markup:
    """Name a vote that marks no option. In a poll that is an answer: none of them suits."""
    return t("None of these") if is_poll else t("No opinion")


def describe_tie_steps(terms: MotionTerms, t: Translator) -> Markup:
    """List a motion's steps for breaking a tie, in their order."""
    steps = [f"{place}) {name_tie_step(step, t)}" for place, step in enumerate(terms.ties, 1)]
    return t("In a tie: %(steps)s", steps="; ".join(steps) or t("(none)"))


# -- votes -----------------------------------------------------------------------------------------


NAMED = 30
"""Units that are named one by one: all of the largest clusters."""


def name_form_in_sentence(form: VotingForm, t: Translator) -> Markup:
    """Name a form of voting in lower case, for use inside a sentence."""
    return {
        VotingForm.OPEN: t("named vote"),
        VotingForm.SECRET: t("secret ballot"),
        VotingForm.PAPER: t("paper ballot"),
    }[form]


def shorten_title(title: str, limit: int) -> str:
    """Shorten a motion's title as plain text. Its end stays, which names the unit or the year."""
    return cut_middle(to_uncut_text(title), limit)


def format_title(title: str, round_: int, t: Translator, limit: int = 300) -> Markup:
    """Format a motion's title, with the round if it is not the first."""
    shown = shorten_title(title, limit)
    return (
        t("%(title)s (round %(n)s)", title=shown, n=round_)
        if round_ > 1
        else Markup("{}").format(shown)
    )


# -- how far it is --------------------------------------------------------------------------------


def format_turnout(progress: VoteProgress, t: Translator) -> Markup:
    """Say how many units have voted."""
    voted = progress.voted
    entitled = len(progress.roll)
    return bold(t("%(voted)s of %(all)s units have voted", voted=voted, all=entitled))


def format_deadline(closes_at: datetime, now: datetime, t: Translator) -> Markup:
    """Say until when votes are taken; only the time if that is today."""
    if get_local_date(closes_at) == get_local_date(now):
        return t("until %(when)s today", when=t.time(closes_at))
    return t("until %(when)s", when=t.moment(closes_at))


def describe_voting_duration(minutes: int, t: Translator) -> Markup:
    """Say how long a vote is open, in the largest unit that fits."""
    if minutes % (24 * 60) == 0:
        return t.n("%(count)s day", "%(count)s days", minutes // (24 * 60))
    if minutes % 60 == 0:
        return t.n("%(count)s hour", "%(count)s hours", minutes // 60)
    return t.n("%(count)s min", "%(count)s min", minutes)


class Numbered(Protocol):
    """A vote as any query returns it."""

    @property
    def place(self) -> int:
        """Its place on its session's agenda."""

    @property
    def programme_no(self) -> str:
        """Its number in a meeting's programme; empty outside a meeting."""


def format_vote_number(vote: Numbered) -> str:
    """Return the number by which screens and papers call a vote."""
    return vote.programme_no or str(vote.place)


def make_choice_button(label: str, name: str, *args: object, selected: bool) -> Button:
    """Return one of a row of choices, ticked if it is the chosen one."""
    return button("✅ " * selected + label, name, *args, role="choice", selected=selected)


def format_numbered_title(
    vote: Numbered, title: str, round_: int, t: Translator, limit: int = 120
) -> Markup:
    """Format a vote's number and title for a row of a list."""
    return Markup("{}. {}").format(format_vote_number(vote), format_title(title, round_, t, limit))


def as_links(*buttons: Button | None) -> Rows:
    """Return buttons as light links, two in a row; None is skipped."""
    return split_into_rows([replace(link, role="link") for link in buttons if link], 2)


def list_agenda_and_home_links(session_id: int, t: Translator) -> tuple[Button, ...]:
    """Return the ways back to a session's agenda and home."""
    return list_ways_back(button(t("◀️ List of votes"), "agenda.show", session_id), t)


def join_unit_names(units: Sequence[OnRoll], t: Translator) -> str:
    """Join the units' short names; those beyond `NAMED` are only counted."""
    return join_short_names([unit.short_name for unit in units], t)


def join_short_names(names: Sequence[str], t: Translator) -> str:
    """Join names of units; those beyond `NAMED` are only counted."""
    named = names[:NAMED]
    hidden = len(names) - len(named)
    overflow = [t.n("%(count)s more unit", "%(count)s more units", hidden)] if hidden > 0 else []
    return t.joined([*named, *overflow])


def explain_missing_ballots(units: str, t: Translator) -> Markup:
    """Say that these units were cut off from the bot during a vote."""
    return t(
        "The connection was down during the vote, and no ballot has come from: %(units)s.",
        units=units,
    )


def explain_restored_vote(t: Translator) -> Markup:
    """Say why a vote that was open in a backup takes no ballots."""
    return t(
        "This vote was stopped: the data was restored from a backup, so ballots may be missing."
    )


# -- what is missing or unwise ---------------------------------------------------------------------


def describe_draft_gaps(item: MotionItem, t: Translator) -> Markup:
    """Say what a draft lacks before it can be opened."""
    if item.missing is None:
        return Markup("")
    return t("⚠️ Not complete: %(what)s", what=_name_missing_part(item, item.missing, t))


def _name_missing_part(item: MotionItem, missing: Refusal, t: Translator) -> Markup:
    if isinstance(missing, SubjectNeeded) and item.kind is MotionKind.HONOUR:
        return t("the unit and the honour have not been chosen.")
    sentences: dict[type[Refusal], Markup] = {
        ShareNeeded: t("no majority has been chosen."),
        SubjectNeeded: t("the title, or a suitable voting method."),
    }
    if isinstance(missing, OptionsNeeded):
        return t(
            "between %(least)s and %(most)s options are needed; there are %(count)s.",
            least=missing.least,
            most=missing.most,
            count=missing.count,
        )
    if isinstance(missing, SeatsBeyond):
        return t(
            "the number to choose (%(seats)s) must be less than the number of options "
            "(%(options)s).",
            seats=item.terms.seats,
            options=missing.options,
        )
    return sentences.get(type(missing)) or missing.describe(t)


def format_warnings(warnings: Warnings, t: Translator) -> Markup:
    """Format what those who prepare a session should know before opening its votes."""
    return join_lines(
        warnings.few
        and t(
            "⚠️ Only %(count)s units are voting, so the result may reveal how each voted, even in "
            "a secret ballot.",
            count=warnings.few,
        ),
        warnings.silent and t("⚠️ No voter for: %(units)s.", units=t.joined(warnings.silent)),
        *(
            t(
                "⚠️ Motion %(place)s: the rule behind its majority (%(source)s) is not in force.",
                place=place,
                source=source,
            )
            for place, source in warnings.out_of_force
        ),
        warnings.no_roll
        and t(
            "⚠️ These motions need a roll call, but this session is not part of a meeting: "
            "%(places)s.",
            places=t.joined([str(place) for place in warnings.no_roll]),
        ),
        warnings.both_offices
        and t(
            "⚠️ Some units are standing for both head and deputy, so it is best to elect the head "
            "first."
        ),
    )


def extend_letter(letter: Screen, *, footnote: str) -> Screen:
    """Return a letter with a last paragraph added."""
    layout = letter.layout or Layout("", body=letter.text)
    layout = replace(layout, footnote=join_paragraphs(layout.footnote, footnote))
    return replace(letter, layout=layout, text=layout.to_text())


def warn_of_printing(forms: Iterable[VotingForm], t: Translator) -> Markup:
    """Tell somebody in Zalo, before a vote on paper opens, that its ballots need a computer."""
    if VotingForm.PAPER not in forms:
        return Markup()
    return t("🖨 Print the ballots from the web app on a computer; Zalo cannot send them.")
