"""Honours of a year, one proposal, and a unit's history."""

from collections.abc import Iterable
from datetime import date

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    blocks,
    button,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.voting.dossier_view import paper_name
from handlers.words import bold, home_button, quote, small
from models.voting.queries.dossier import DossierState
from models.voting.queries.honours import HonourCard, LeftOut, Proposal, Vote, YearHonours
from models.voting.rules.honours import BARRING, UNVOTED, Why
from models.voting.tables import HonourState
from models.year.rules.dossier import PaperKind

# -- honours --------------------------------------------------------------------------------------
# Honours of a year: places, who is proposed, who is left out and why.


LABEL = 36
SAID = 200
"""Characters of a reason in a list."""


def topic(cluster_id: int, year: int) -> str:
    """What the cards about a year's honours are about."""
    return f"honours:{cluster_id}:{year}"


# -- words ------------------------------------------------------------------------------------


def honour_name(each: HonourCard | Proposal, t: Translator) -> str:
    """The honour as the reader's language has it, without "propose"."""
    return t.pick(each.vi, each.en)


def vote_words(vote: Vote | None, t: Translator) -> Markup:
    """How the vote went."""
    if vote is None:
        return Markup()
    if vote.votes is None:
        return t("vote passed") if vote.passed else t("vote not passed")
    return t("%(votes)s/%(base)s votes", votes=vote.votes, base=vote.base)


def _facts(rank: int | None, vote: Vote | None, t: Translator) -> str:
    said = [t("rank %(rank)s", rank=rank) if rank else Markup(), vote_words(vote, t)]
    found = Markup(", ").join(each for each in said if each)
    return Markup(" ({})").format(found) if found else Markup()


def state_words(each: Proposal, t: Translator) -> Markup:
    """Where a proposal stands. Only a recorded decision says that the unit was given it."""
    day = t.date(each.decided_on) if each.decided_on else ""
    if each.state is HonourState.AWARDED:
        facts = {"number": each.decision_no, "day": day, "issuer": each.decided_by}
        return t("awarded by Decision %(number)s of %(day)s, %(issuer)s", **facts)
    return {
        HonourState.PROPOSED: t("proposed"),
        HonourState.FORWARDED: t("proposed; dossier sent on %(day)s", day=day),
        HonourState.NOT_AWARDED: t(
            "proposed, not awarded: %(why)s", why=to_plain_text(each.why, SAID)
        ),
        HonourState.WITHDRAWN: t("proposal withdrawn: %(why)s", why=to_plain_text(each.why, SAID)),
    }[each.state]


def why_words(each: LeftOut, t: Translator) -> Markup:
    """Why a unit is not proposed."""
    if each.why is Why.GROUND:
        return t("ineligible: %(ground)s", ground=t.pick(each.ground_vi, each.ground_en))
    if each.why is Why.NOT_PASSED and each.vote is not None:
        return _lost_words(each.vote, t)
    return {
        None: Markup(),
        Why.UNRANKED: t("not ranked"),
        Why.GRADE: t("the grade is too low"),
        Why.NO_BALLOT: t("no vote has been counted"),
        Why.NOT_PASSED: t("the vote did not pass"),
        Why.LOWER: t("the honour goes to others in the ranking"),
        Why.TIED: t("equal rank, not enough places: the conference has to decide"),
        Why.QUOTA: t("all places are taken"),
    }[each.why]


def _lost_words(vote: Vote, t: Translator) -> Markup:
    """Why votes that stand beside it were not enough: 8 of 9 can be too few, or behind others."""
    if vote.waits:
        return t("equal votes; the next step of the vote decides")
    if vote.votes is None:
        return t("the vote did not pass")
    if vote.votes >= vote.needed:
        return t("others had more votes")
    return t("the vote did not pass, %(needed)s votes were needed", needed=vote.needed)


def _proposed(each: Proposal, t: Translator) -> Markup:
    facts = _facts(each.rank, each.vote, t)
    return Markup("• {}{}: {}").format(each.unit_name, facts, state_words(each, t))


def _left_out(each: LeftOut, t: Translator) -> Markup:
    facts = _facts(each.rank, each.vote, t)
    return Markup("• {}{}: {}").format(each.unit_name, facts, why_words(each, t))


def _changes(cards: Iterable[HonourCard], t: Translator) -> Markup:
    """Proposals that are to be looked at again, for the offices."""
    return _block(
        t("⚠️ Changed since it was proposed:"),
        (_changed(was, now, t) for card in cards for was, now in card.changed),
    )


def _warn_of_old_ranks(found: YearHonours, t: Translator) -> Markup | bool:
    """Tell every reader when the ranks beside the proposals may not be the table's."""
    if found.agreed:
        moved = any(was.rank != now.rank for card in found.honours for was, now in card.changed)
        return moved and t("⚠️ The ranking has changed. Each proposal shows the rank of its day.")
    return any(each.rank for card in found.honours for each in card.proposals) and t(
        "⚠️ The score table has been reopened. Ranks and votes below are those of the day of the "
        "proposal; the present ranks may differ."
    )


def _changed(was: Proposal, now: LeftOut, t: Translator) -> Markup:
    said = why_words(now, t) if now.why in BARRING | UNVOTED else None
    then = t("rank %(rank)s when it was proposed", rank=was.rank or "–")
    return Markup("• {}{}: {}").format(now.unit_name, _facts(now.rank, now.vote, t), said or then)


def _open(each: LeftOut, t: Translator) -> Markup:
    return Markup("• {}{}").format(each.unit_name, _facts(each.rank, each.vote, t))


def _voted(each: LeftOut, t: Translator) -> Markup:
    return Markup("{}: {}").format(_open(each, t), t("vote passed, not yet proposed"))


def _places(card: HonourCard, t: Translator) -> Markup:
    return t("%(part)s/%(all)s places", part=len(card.proposals), all=card.quota)


# -- the year ---------------------------------------------------------------------------------


def show(found: YearHonours, t: Translator) -> Screen:
    """All honours of the year."""
    text = blocks(
        lines(bold(t("🏅 Proposals for honours %(year)s", year=found.year)),
              small(found.cluster_name)),
        _warn_of_old_ranks(found, t),
        *(_summary(found, card, t) for card in found.honours),
        found.may_see and _changes(found.honours, t),
        not found.honours and t("No unit has been proposed for this year yet."),
        not found.agreed
        and small(t("Proposals are made once the score table of the year is agreed.")),
    )  # fmt: skip
    return Screen(
        text,
        _rows(found, t),
        route=pack("honours.show", found.cluster_id, found.year),
        topic=topic(found.cluster_id, found.year),
    )


def _summary(found: YearHonours, card: HonourCard, t: Translator) -> Markup:
    return lines(
        Markup("<b>{}</b> ({})").format(honour_name(card, t), _places(card, t)),
        *(_proposed(each, t) for each in card.proposals),
        *(_voted(each, t) for each in found.voted(card)),
    )


def _rows(found: YearHonours, t: Translator) -> Rows:
    key = (found.cluster_id, found.year)
    rows: list[tuple[Button, ...]] = []
    if found.may_run and found.open:
        words = t("🏅 Make the proposals (%(count)s)", count=len(found.open))
        rows.append((button(words, "honours.making", *key, style="primary"),))
    sends = found.may_run and found.to_forward and not found.open
    dossier = button(t("🗂 Dossier"), "dossier.show", *key, style="primary" if sends else "")
    if sends:  # it is looked through, then it goes
        sent = button(t("📨 The dossier has been sent"), "honours.sending", *key)
        rows += [(dossier,), (sent,)]
    rows += [
        (button(to_plain_text(honour_name(card, t), LABEL), "honours.one", *key, card.code),)
        for card in found.honours
    ]
    if not sends:
        rows.append((dossier,))
    years = [
        button(t("🏅 Year %(year)s", year=year), "honours.show", found.cluster_id, year)
        for year in found.other_years
    ]
    rows += split_into_rows(years, 2)
    agenda = button(t("🗳 Scoring sessions"), "agenda.list", found.cluster_id)
    return (*rows, (agenda, home_button(t)))


def one(found: YearHonours, card: HonourCard, t: Translator) -> Screen:
    """One honour: its places, everybody proposed, everybody left out."""
    key = (found.cluster_id, found.year, card.code)
    show_open = found.may_run and card.open
    left_out = card.left_out if found.may_see else ()
    text = blocks(
        lines(
            bold(honour_name(card, t)),
            small(t("%(cluster)s · %(year)s", cluster=found.cluster_name, year=found.year)),
        ),
        lines(
            _places(card, t),
            card.source and t("By: %(source)s", source=card.source),
            card.needs_ballot
            and not card.any_passed
            and small(t("No vote for it has passed yet; without one nobody is proposed.")),
        ),
        _warn_of_old_ranks(found, t),
        _block(t("Proposed:"), (_proposed(each, t) for each in card.proposals)),
        not show_open and lines(*(_voted(each, t) for each in found.voted(card))),
        found.may_see and _changes([card], t),
        _block(t("Can be proposed:"), (_open(each, t) for each in card.open))
        if show_open
        else None,
        _block(t("Not proposed:"), (_left_out(each, t) for each in left_out)),
    )
    return Screen(
        text,
        (*_one_rows(found, card, t), (_back(found.cluster_id, found.year, t), home_button(t))),
        route=pack("honours.one", *key),
        topic=topic(found.cluster_id, found.year),
    )


def _block(heading: Markup, found: Iterable[Markup]) -> Markup:
    said = list(found)
    return lines(heading, *said) if said else Markup()


def _one_rows(found: YearHonours, card: HonourCard, t: Translator) -> Rows:
    key = (found.cluster_id, found.year, card.code)
    rows = [
        (button(to_plain_text(each.unit_name, LABEL), "honours.proposal", each.proposal_id),)
        for each in card.proposals
    ]
    if not (found.may_run and found.agreed):
        return tuple(rows)
    tied = [each for each in card.left_out if each.why in {Why.TIED, Why.LOWER}]
    rows += [
        (
            button(
                to_plain_text(t("➕ Propose %(unit)s", unit=each.unit_name), LABEL),
                "honours.pick",
                *key,
                each.unit_id,
            ),
        )
        for each in (*card.open, *tied)
    ]
    return (*rows, (button(t("🔢 Change the number of places"), "honours.quota", *key),))


def _back(cluster_id: int, year: int, t: Translator) -> Button:
    return button(t("◀️ All honours"), "honours.show", cluster_id, year)


# -- confirmations ----------------------------------------------------------------------------


def making(found: YearHonours, t: Translator) -> Screen:
    """Before the proposals are made."""
    text = blocks(
        bold(t("🏅 Proposals for honours %(year)s", year=found.year)),
        t("%(cluster)s proposes:", cluster=found.cluster_name),
        *(
            lines(bold(honour_name(card, t)), *(_open(each, t) for each in card.open))
            for card in found.honours
            if card.open
        ),
        small(t("The proposals become part of the record; each unit is told.")),
    )
    key = (found.cluster_id, found.year)
    yes = button(t("✅ Propose"), "honours.made", *key, style="primary")
    return Screen(
        text, ((yes,), (_back(*key, t), home_button(t))), route=pack("honours.making", *key),
        kept={"picks": [list(pick) for pick in found.open]},
        topic="",
    )  # fmt: skip


def _lacking(found: DossierState, t: Translator) -> Markup | bool:
    """What would go without, and what ends with it."""
    names = [paper_name(each.kind, t) for each in found.papers if not each.whole]
    late = sum(each.missing for each in found.papers if each.kind is PaperKind.REPORT)
    return bool(names) and lines(
        t("⚠️ Not finished yet: %(names)s.", names=t.joined(names)),
        late
        and t.n(
            "%(count)s unit has not reported, and no longer can afterwards.",
            "%(count)s units have not reported, and no longer can afterwards.",
            late,
        ),
    )


def sending(found: YearHonours, day: date | None, papers: DossierState, t: Translator) -> Screen:
    """When did the dossier go? A typed day is read back. `papers`: what is in it."""
    key = (found.cluster_id, found.year)
    asked = bold(t("Press “Today”, or type the day on which the dossier was sent."))
    yes = button(t("✅ Today"), "honours.sent", *key, style="primary")
    if day is not None:
        asked = lines(
            bold(t("The dossier was sent on %(day)s.", day=t.date(day))),
            small(t("To change the day, type it again. The units are told.")),
        )
        words = t("✅ Record %(day)s", day=t.date(day))
        yes = button(words, "honours.sent", *key, day.isoformat(), style="primary")
    text = blocks(
        bold(t("📨 When was the dossier sent?")),
        lines(
            *(Markup("• {}: {}").format(x.unit_name, honour_name(x, t)) for x in found.to_forward)
        ),
        _lacking(papers, t),
        small(t("Once sent, the dossier is kept as it is; a change needs a correction.")),
        asked,
    )
    shown = (*key, day.isoformat()) if day else key
    return Screen(
        text,
        ((yes,), (_back(*key, t), home_button(t))),
        route=pack("honours.sending", *shown),
        asks=pack("honours.sent_on", *key),
    )


# -- honours proposal -----------------------------------------------------------------------------
# One proposal: what came of it; what the head types about it; letters; a unit's history.


PER_PAGE = 8
LIVE = frozenset({HonourState.PROPOSED, HonourState.FORWARDED})


def _heading(each: Proposal, t: Translator) -> Markup:
    vote = vote_words(each.vote, t)
    return lines(
        bold(honour_name(each, t)),
        Markup("{}").format(each.unit_name),
        each.rank and t("Rank %(rank)s, year %(year)s", rank=each.rank, year=each.year),
        vote and t("Vote: %(vote)s", vote=vote),
    )


def _standing(each: Proposal, t: Translator) -> Markup:
    return t("State: %(state)s", state=state_words(each, t))


def show_proposal(each: Proposal, t: Translator, *, may_run: bool) -> Screen:
    """A proposal; for the head, what can come of it."""
    number = each.proposal_id
    rows: list[tuple[Button, ...]] = []
    if may_run and each.state in LIVE:
        words = t("🏅 Record the decision")
        rows.append((button(words, "honours.decision", number, style="primary"),))
        rows.append((button(t("✖️ Not awarded"), "honours.refused", number),))
        rows.append((button(t("↩️ Withdraw the proposal"), "honours.back", number),))
    rows.append((button(t("📖 Honours of this unit"), "honours.unit", each.unit_id),))
    back = button(t("◀️ All honours"), "honours.show", each.cluster_id, each.year)
    return Screen(
        blocks(_heading(each, t), _standing(each, t)),
        (*rows, (back, home_button(t))),
        route=pack("honours.proposal", number),
        topic=topic(each.cluster_id, each.year),
    )


# -- what the head types ----------------------------------------------------------------------


def _asking(each: Proposal, asked: Markup, route: str, asks: str, t: Translator) -> Screen:
    back = button(t("◀️ Back"), "honours.proposal", each.proposal_id)
    return Screen(
        blocks(_heading(each, t), asked),
        ((back, home_button(t)),),
        route=pack(route, each.proposal_id),
        asks=pack(asks, each.proposal_id),
    )


def decision(each: Proposal, t: Translator) -> Screen:
    """Asks for number, day and issuer."""
    asked = lines(
        bold(t("Please type the decision: number, day, issuer.")),
        small(t("For example: 231/QĐ-TTg, 14/03/2027, Thủ tướng Chính phủ")),
    )
    return _asking(each, asked, "honours.decision", "honours.decided", t)


def confirm_decision(each: Proposal, number: str, day: str, issuer: str, t: Translator) -> Screen:
    """The decision read back."""
    text = blocks(
        _heading(each, t),
        t(
            "Decision %(number)s of %(day)s, %(issuer)s",
            number=bold(number),
            day=day,
            issuer=issuer,
        ),
        small(t("To change it, type it again. The unit is told.")),
    )
    yes = button(t("✅ Record the decision"), "honours.award", each.proposal_id, style="primary")
    back = button(t("◀️ Back"), "honours.proposal", each.proposal_id)
    return Screen(
        text,
        ((yes,), (back, home_button(t))),
        route=pack("honours.deciding", each.proposal_id),
        asks=pack("honours.decided", each.proposal_id),
        kept={"decision": f"{number}; {day}; {issuer}"},
    )


def why_not(each: Proposal, t: Translator) -> Screen:
    """Asks why it is not awarded."""
    asked = bold(t("Please type why the unit is not given the honour. The unit is told."))
    return _asking(each, asked, "honours.refused", "honours.not_awarded", t)


def why_back(each: Proposal, t: Translator) -> Screen:
    """Asks why it is withdrawn."""
    asked = bold(t("Please type why the proposal is withdrawn. The unit is told."))
    return _asking(each, asked, "honours.back", "honours.withdrawn", t)


# -- places -----------------------------------------------------------------------------------


def quota(found: YearHonours, card: HonourCard, t: Translator) -> Screen:
    """Asks how many."""
    key = (found.cluster_id, found.year, card.code)
    text = blocks(
        bold(honour_name(card, t)),
        t("Places so far: %(count)s", count=card.quota),
        card.source and t("By: %(source)s", source=card.source),
        bold(t("Please type how many units may be proposed.")),
    )
    return Screen(
        text,
        _to_honour(key, t),
        route=pack("honours.quota", *key),
        asks=pack("honours.counted", *key),
    )


def quota_source(found: YearHonours, card: HonourCard, count: int, t: Translator) -> Screen:
    """Asks what says so."""
    key = (found.cluster_id, found.year, card.code)
    text = blocks(
        bold(honour_name(card, t)),
        t("Places: %(count)s", count=count),
        bold(t("Please type the plan or letter that gives this number.")),
        small(t("For example: Plan No. 12/KH-HĐTĐKT of 10/01/2026")),
    )
    return Screen(
        text,
        _to_honour(key, t),
        route=pack("honours.source", *key, count),
        asks=pack("honours.sourced", *key, count),
    )


def _to_honour(key: tuple[int, int, str], t: Translator) -> Rows:
    return ((button(t("◀️ Back"), "honours.one", *key), home_button(t)),)


# -- letters and history ----------------------------------------------------------------------


def letter(each: Proposal, cluster_name: str, t: Translator) -> Screen:
    """To the unit: proposed, sent on, decided."""
    text = blocks(
        lines(bold(t("HONOURS %(year)s", year=each.year)), small(cluster_name)),
        t("To: %(unit)s", unit=each.unit_name),
        _letter_words(each, cluster_name, t),
    )
    go = button(t("See the proposals"), "honours.show", each.cluster_id, each.year)
    return Screen(text, ((go,),))


def _letter_words(each: Proposal, cluster_name: str, t: Translator) -> Markup:
    name, day = honour_name(each, t), t.date(each.decided_on) if each.decided_on else ""
    facts = {"cluster": cluster_name, "honour": name}
    if each.state is HonourState.AWARDED:
        decided = {"number": each.decision_no, "day": day, "issuer": each.decided_by}
        return t(
            "The unit has been awarded %(honour)s by Decision %(number)s of %(day)s, %(issuer)s.",
            honour=name,
            **decided,
        )
    if each.state is HonourState.PROPOSED:
        return t("%(cluster)s proposes the unit for: <b>%(honour)s</b>.", **facts)
    if each.state is HonourState.FORWARDED:
        return t(
            "The dossier that proposes the unit for %(honour)s was sent on %(day)s.",
            honour=name,
            day=day,
        )
    said = {
        HonourState.NOT_AWARDED: t("The proposal for %(honour)s was not accepted.", honour=name),
        HonourState.WITHDRAWN: t("The proposal for %(honour)s has been withdrawn.", honour=name),
    }[each.state]
    return lines(said, quote(each.why))


def history(
    name: str, unit_id: int, rows: tuple[Proposal, ...], page: int, t: Translator
) -> Screen:
    """A unit's proposals and honours over the years."""
    here = paged(rows, page, PER_PAGE, "honours.unit", unit_id)
    text = blocks(
        lines(bold(t("📖 Honours of this unit")), Markup("{}").format(name)),
        lines(*(_past(each, t) for each in here.rows))
        if rows
        else t("No proposal has been recorded for this unit."),
    )
    back = [
        button(t("◀️ All honours"), "honours.show", each.cluster_id, each.year) for each in rows[:1]
    ]
    return Screen(
        text,
        (*here.turning, (*back, home_button(t))),
        route=here.route,
    )


def _past(each: Proposal, t: Translator) -> Markup:
    facts = {"year": each.year, "honour": honour_name(each, t), "state": state_words(each, t)}
    return t("• %(year)s: %(honour)s, %(state)s", **facts)
