"""Drafts as the units read them: the list, a draft, an article, its comments."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import neighbours, paged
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
from handlers.words import bold, deadline, home_button, quote, small
from handlers.year.consultation.words import (
    LEAF,
    about_words,
    article_line,
    called,
    choose_change_route,
    document,
    is_in_table,
    is_taken,
    leaves,
    short,
    title,
    topic,
    verdict_words,
)
from models.shared.duties import key_of
from models.voting.queries.consulted import Outcome
from models.year.queries.consultation import (
    CommentState,
    ConsultationState,
    ListedConsultation,
)
from models.year.rules.consultation import WHOLE, Article, Piece, Verdict, pieces

SHOWN = 6
"""Articles on a page of the card; as many buttons."""
LISTED = 6
COMMENTS = 5
FIRST_WORDS = 70
NAMED = 8
"""Articles that a letter names."""


@dataclass(frozen=True, slots=True)
class Reader:
    """What decides which buttons somebody has. `units`: theirs, (id, short name)."""

    units: Sequence[tuple[int, str]]
    runs: bool
    """They are the head: they write the draft and answer the comments."""


def back_to(found: ConsultationState, t: Translator) -> tuple[Button, ...]:
    """The way back to the draft."""
    return (button(t("◀️ Back to the draft"), "consult.show", found.consultation_id),)


# -- the list ---------------------------------------------------------------------------------


def listing(
    cluster_id: int,
    name: str,
    rows: Sequence[ListedConsultation],
    page: int,
    t: Translator,
    *,
    runs: bool,
) -> Screen:
    """The cluster's drafts, the newest first."""
    here = paged(rows, page, LISTED, "consult.list", cluster_id)
    text = blocks(
        lines(bold(t("💬 Comments on drafts")), Markup("{}").format(name)),
        lines(*(_listed(each, t) for each in here.rows))
        if rows
        else t("No draft has been put up yet."),
    )
    new = button(t("✏️ New draft"), "consult.new", cluster_id, style="primary")
    opened = (
        (
            button(
                document(each.kind, each.year, t),
                "consult.show" if each.number else "consult.write",  # nobody has it yet
                each.consultation_id,
            ),
        )
        for each in here.rows
    )
    return Screen(
        text,
        (*((new,),) * runs, *opened, *here.turning, (home_button(t),)),
        route=here.route,
        topic=f"cluster:{cluster_id}",
    )


def _listed(each: ListedConsultation, t: Translator) -> Markup:
    named = document(each.kind, each.year, t)
    if each.ended_at is not None:
        return t("• %(document)s: ended", document=named)
    if each.comment_by is None:
        return t("• %(document)s: being written", document=named)
    return t(
        "• %(document)s: draft %(number)s, comments until %(when)s",
        document=named,
        number=each.number,
        when=t.moment(each.comment_by),
    )


# -- a draft ----------------------------------------------------------------------------------


def show(
    found: ConsultationState, reader: Reader, page: int, now: datetime, t: Translator
) -> Screen:
    """The newest draft: its articles, what is new in them, how many have said something."""
    number = found.consultation_id
    here = paged(found.draft.articles, page, SHOWN, "consult.show", number)
    text = blocks(
        title(found, found.draft.number, t),
        lines(*(_row(found, each, t) for each in here.rows)),
        _legend(found, here.rows, t),
        found.draft.file_name and t("📎 The whole as a file: %(name)s", name=found.draft.file_name),
        lines(standing(found, now, t), *(_own(found, each, t) for each in reader.units)),
        found.takes(now)
        and not reader.runs
        and here.rows
        and bold(t("Press an article to read it, or type a comment: “Điều 5: …”.")),
    )
    read = [button(short(each, t), "consult.read", number, each.key) for each in here.rows]
    acts = _head_rows(found, now, t) if reader.runs else _unit_rows(found, reader, now, t)
    aside = (
        button(t("📋 Comments (%(count)s)", count=len(found.comments)), "consult.comments", number),
        button(t("📄 Papers"), "consult.papers", number),
    )
    turning = (*here.back, home_button(t), *here.on)
    asks = found.takes(now) and not reader.runs
    return Screen(
        text,
        (*split_into_rows(read, 3), *acts, aside, turning),
        route=here.route,
        topic=topic(number),
        asks=pack("consult.typed", number, WHOLE) if asks else "",
    )


def _row(found: ConsultationState, each: Article, t: Translator) -> Markup:
    said = len(found.about(each.key))
    signs = [_change(found, each), f"💬{said}" if said else ""]
    return Markup(" ").join(
        [article_line(each, FIRST_WORDS, t), *(Markup("{}").format(sign) for sign in signs if sign)]
    )


def _change(found: ConsultationState, each: Article) -> str:
    """What the newest draft has made of an article."""
    if not found.drafts[1:]:
        return ""
    before = found.earlier(each.key)
    if before is None:
        return "🆕"
    return "" if before.text == each.text else "✏️"


def _legend(found: ConsultationState, rows: Sequence[Article], t: Translator) -> Markup:
    """What the signs mean, where there are any; and what is no longer in the draft."""
    signs = {_change(found, each) for each in rows}
    before = found.drafts[1].articles if found.drafts[1:] else ()
    gone = [called(each, t) for each in before if found.draft.article(each.key) is None]
    meant = [t("✏️ changed")] * ("✏️" in signs) + [t("🆕 new")] * ("🆕" in signs)
    return lines(
        meant and small(t("%(signs)s since the draft before", signs=t.joined(meant))),
        gone and small(t("No longer in it: %(articles)s", articles=t.joined(gone))),
    )


def standing(found: ConsultationState, now: datetime, t: Translator) -> Markup:
    """How many have said something, and until when one can."""
    if found.ended_at is not None:
        return t("🏁 Ended at %(when)s.", when=t.moment(found.ended_at))
    spoke = len(found.units) - len(found.silent)
    until = found.draft.comment_by
    return lines(
        t("Heard: %(done)s/%(all)s units", done=spoke, all=len(found.units)),
        until and deadline(until, now, t),
    )


def _own(found: ConsultationState, unit: tuple[int, str], t: Translator) -> Markup:
    unit_id, name = unit
    if found.ended_at is not None or all(each.unit_id != unit_id for each in found.units):
        return Markup("")
    said = sum(each.unit_id == unit_id for each in found.comments)
    if unit_id not in found.spoke:
        return t("⬜ %(unit)s has said nothing to this draft yet.", unit=name)
    if said:
        return t.n(
            "💬 %(unit)s: %(count)s comment", "💬 %(unit)s: %(count)s comments", said, unit=name
        )
    if unit_id in found.agreed:
        return t("✅ %(unit)s agrees to all of it.", unit=name)
    return t("👍 %(unit)s seconds what others say.", unit=name)


def _unit_rows(found: ConsultationState, reader: Reader, now: datetime, t: Translator) -> Rows:
    if not found.takes(now):
        return ()
    number = found.consultation_id
    whole = button(t("💬 On the whole"), "consult.read", number, WHOLE)
    own = {unit_id for unit_id, _ in reader.units}
    if not own:
        return ((whole,),)
    if own <= found.agreed:
        taken = button(t("↩️ Agree no more"), "consult.disagree", number, found.draft.number)
        return ((taken, whole),)
    agree = button(
        t("✅ Agree to all"), "consult.agree", number, found.draft.number, style="primary"
    )
    return ((agree, whole),)


def _head_rows(found: ConsultationState, now: datetime, t: Translator) -> Rows:
    """The head's one next step stands out: to answer, else to end it or go on."""
    number, waiting = found.consultation_id, len(found.unanswered)
    write = button(t("✏️ Next draft"), "consult.next", number)
    if found.ended_at is not None:
        if found.followed_table and found.followed_table.is_draft:
            label, set_id = t("📑 Review and adopt the table"), found.followed_table.set_id
            return ((button(label, "criteria.preview", set_id, style="primary"),), (write,))
        return ((write,),)
    if waiting:
        words = t("⚖️ Answer comments (%(count)s)", count=waiting)
        return ((button(words, "consult.waiting", number, style="primary"), write),)
    style = "" if found.takes(now) and found.silent else "primary"
    return ((button(t("🏁 End it"), "consult.ending", number, style=style), write),)


# -- an article -------------------------------------------------------------------------------


def read(
    found: ConsultationState, key: int, page: int, reader: Reader, now: datetime, t: Translator
) -> Screen:
    """An article with what has changed in it; what is typed is a comment on it."""
    number, (article, draft) = found.consultation_id, found.article(key)
    here = paged(_text(found, article), page, 1, "consult.read", number, key)
    comments = found.about(key)
    takes = found.takes(now) and not reader.runs and draft == found.draft
    changed = draft == found.draft and article is not None and _change(found, article) == "✏️"
    text = blocks(
        title(found, draft.number, t),
        draft != found.draft
        and bold(t("⚠️ This article is not in draft %(number)s.", number=found.draft.number)),
        lines(bold(called(article, t)), *here.rows),
        changed
        and small(
            t(
                "Struck out: left out since draft %(number)s; underlined: new.",
                number=found.drafts[1].number,
            )
        ),
        takes and bold(_asked(article, t)),
    )
    rows: list[tuple[Button, ...]] = [*here.turning]
    if comments:
        words = t("💬 What was said about it (%(count)s)", count=len(comments))
        rows.append((button(words, "consult.comments", number, key),))
    if reader.runs and found.ended_at is None and article is not None:
        words = t("✏️ Change it in the next draft")
        rows.append((button(words, choose_change_route(found), number, key),))
    rows += [_beside(found, key, t), back_to(found, t)]
    return Screen(
        text,
        tuple(row for row in rows if row),
        route=here.route,
        topic=topic(number),
        asks=pack("consult.typed", number, key) if takes else "",
    )


def _text(found: ConsultationState, article: Article | None) -> list[Markup]:
    """Its words; where the newest draft has changed them, what was there before, too."""
    if article is None:
        return [Markup("")]
    before = found.earlier(article.key)
    if before is not None and found.draft.article(article.key) is not None:
        return leaves(pieces(before.text, article.text))
    return leaves([Piece("", article.text)])


def _asked(article: Article | None, t: Translator) -> Markup:
    if article is None:
        return t("Please type what the unit has to say about the draft as a whole.")
    return t("Please type a comment, or how it should read.")


def _beside(found: ConsultationState, key: int, t: Translator) -> tuple[Button, ...]:
    """The articles before and behind it."""
    keys = [each.key for each in found.draft.articles]
    if key not in keys:
        return ()
    named = [
        (to_plain_text(called(each, t)), pack("consult.read", found.consultation_id, each.key))
        for each in found.draft.articles
    ]
    return neighbours(named, keys.index(key))


# -- comments ---------------------------------------------------------------------------------


def comments(found: ConsultationState, key: int | None, page: int, t: Translator) -> Screen:
    """What was said: about an article (0: the whole draft), or all of it."""
    number = found.consultation_id
    rows = found.in_order if key is None else found.about(key)
    args = (number, "all" if key is None else key)
    here = paged(rows, page, COMMENTS, "consult.comments", *args)
    numbered = list(enumerate(here.rows, here.first))
    article = found.article(key)[0] if key is not None else None
    text = blocks(
        title(found, found.draft.number, t),
        bold(t("All comments") if key is None else called(article, t)),
        *(_comment_lines(at, each, found, t) for at, each in numbered),
        not rows and t("Nobody has commented yet."),
        rows and t("Press a number to read the comment, its answer, and to second it."),
    )
    opened = [button(f"💬 {at}", "consult.comment", each.comment_id) for at, each in numbered]
    return Screen(
        text,
        (*split_into_rows(opened, COMMENTS), *here.turning, back_to(found, t)),
        route=here.route,
        topic=topic(number),
    )


def _comment_lines(at: int, each: CommentState, found: ConsultationState, t: Translator) -> Markup:
    seconds = f" 👍{len(each.seconds)}" if each.seconds else ""
    head = Markup("{}. {} · {}{}").format(
        at, bold(about_words(each, found, t)), each.short_name, seconds
    )
    words = to_plain_text(" ".join(each.said.split()), FIRST_WORDS * 2)
    return lines(head, Markup("“{}”").format(words), verdict_words(each.verdict, t))


def comment(
    found: ConsultationState,
    each: CommentState,
    page: int,
    acts: Sequence[tuple[Button, ...]],
    t: Translator,
    *,
    voted: Markup | str = "",
) -> Screen:
    """One comment, who seconds it, what became of it. `acts`: what its reader can do about it."""
    here = paged(leaves([Piece("", each.said)]), page, 1, "consult.comment", each.comment_id)
    row = found.find_row(each.article)
    kind = t("proposes to write:") if each.proposes else t("says:")
    text = blocks(
        title(found, each.draft, t),
        lines(
            bold(about_words(each, found, t)),
            row and to_plain_text(row.wording, FIRST_WORDS * 4),
            _since(found, each, t),
        ),
        lines(Markup("{} {}").format(bold(each.name), kind), quote(here.rows[0])),
        each.seconds
        and t("👍 Seconded by %(units)s", units=t.joined(name for _, name in each.seconds)),
        lines(bold(verdict_words(each.verdict, t)), voted, each.why and quote(each.why)),
        each in found.unapplied and t("⚠️ The draft has not been changed accordingly yet."),
        each.verdict is Verdict.DECLINED
        and is_in_table(found, each)
        and t("⚠️ The draft table still has this wording."),
    )
    about = button(
        t("📄 See %(article)s", article=about_words(each, found, t)),
        "consult.read",
        found.consultation_id,
        each.article,
    )
    seen = (about,) if each.article != WHOLE else ()
    listed = button(t("📋 All comments"), "consult.comments", found.consultation_id)
    return Screen(
        text,
        (*here.turning, *acts, (*seen, listed), back_to(found, t)),
        route=here.route,
        topic=topic(found.consultation_id),
    )


def _since(found: ConsultationState, each: CommentState, t: Translator) -> Markup:
    """What has become of the article since it was commented on."""
    if each.article == WHOLE:
        return Markup("")
    if found.draft.article(each.article) is None:
        return t("⚠️ This article is not in draft %(number)s.", number=found.draft.number)
    read_then = next(draft for draft in found.drafts if draft.number == each.draft)
    then, now = read_then.article(each.article), found.draft.article(each.article)
    if then is None or now is None or then.text == now.text:
        return Markup("")
    return t("✏️ It has been changed since, in draft %(number)s.", number=found.draft.number)


def to_vote(each: CommentState, t: Translator) -> tuple[Button, ...]:
    """While the units vote on it."""
    return (button(t("🗳 To the vote"), "ballot.show", each.motion_id, style="primary"),)


def unit_acts(
    found: ConsultationState, each: CommentState, reader: Reader, t: Translator, *, mine: bool
) -> Rows:
    """To second it, or to take one's own back; nothing once comments are over."""
    if mine:
        words = t("✏️ Take it back and change it")
        taken = button(words, "consult.withdraw", each.comment_id)
        return ((taken,),) if each.verdict is None else ()
    own = {unit_id for unit_id, _ in reader.units}
    if not own or found.ended_at is not None:
        return ()
    if own & {unit_id for unit_id, _ in each.seconds}:
        return ((button(t("↩️ Second it no more"), "consult.second", each.comment_id, 0),),)
    words = t("👍 Second it")
    return ((button(words, "consult.second", each.comment_id, 1, style="primary"),),)


# -- commenting -------------------------------------------------------------------------------


class Typed(NamedTuple):
    """A comment that was typed and not sent yet; `number`: of the draft that was read."""

    said: str
    stamp: str
    number: int


def confirm(
    found: ConsultationState, key: int, typed: Typed, now: datetime, t: Translator
) -> Screen:
    """What was typed, read back beside what the article says now."""
    number, (article, draft) = found.consultation_id, found.article(key)
    gone = draft != found.draft
    sent = (number, found.draft.number, WHOLE if gone else key)
    text = blocks(
        title(found, found.draft.number, t),
        gone and t("⚠️ %(article)s is no longer in this draft.", article=called(article, t)),
        typed.number != found.draft.number
        and not gone
        and t("⚠️ This draft has come since the comment was typed. The article now reads:"),
        _beside_comment(article, typed.number == found.draft.number, t),
        quote(typed.said),
        bold(t("Send it? Or type it anew."))
        if found.takes(now)
        else t("⚠️ Comments are no longer taken. What was typed stands here to be copied."),
    )
    rows: list[tuple[Button, ...]] = []
    if found.takes(now):
        words = t("💬 Send it as a comment on the whole") if gone else t("💬 Send the comment")
        rows.append((button(words, "consult.send", *sent, 0, typed.stamp, style="primary"),))
        if article is not None and not gone:
            words = t("✏️ Send it as the new text of %(article)s", article=called(article, t))
            rows.append((button(words, "consult.send", *sent, 1, typed.stamp),))
    return Screen(
        text,
        (*rows, back_to(found, t)),
        route=pack("consult.typing", number, key),
        topic=topic(number),
        asks=pack("consult.typed", number, key) if found.takes(now) else "",
        kept={"comment": list(typed)},
    )


def _beside_comment(article: Article | None, same: bool, t: Translator) -> Markup:
    """The article's first words; all that a card holds of it, where it may have been changed."""
    if article is None:
        return bold(called(None, t))
    if same:
        return article_line(article, FIRST_WORDS * 2, t)
    return lines(bold(called(article, t)), leaves([Piece("", article.text)], LEAF // 2)[0])


# -- papers -----------------------------------------------------------------------------------


def papers(found: ConsultationState, t: Translator) -> Screen:
    """The draft, and the table of comments with their answers."""
    number = found.consultation_id
    text = blocks(title(found, found.draft.number, t), t("Press a paper to have it sent here."))
    rows: list[tuple[Button, ...]] = [
        (
            button(t("📋 Answers, PDF"), "consult.table", number, "pdf"),
            button(t("📋 Answers, Word"), "consult.table", number, "docx"),
        ),
        (
            button(t("📄 Text, PDF"), "consult.text", number, "pdf"),
            button(t("📄 Text, Word"), "consult.text", number, "docx"),
        ),
    ]
    if found.draft.sha256:
        words = Markup("📎 {}").format(found.draft.file_name)
        rows.append((button(words, "consult.file", number),))
    return Screen(
        text,
        (*rows, back_to(found, t)),
        route=pack("consult.papers", number),
        topic=topic(number),
    )


# -- letters ----------------------------------------------------------------------------------


def followed(found: ConsultationState, number: int, t: Translator) -> Screen:
    """The letter about a draft that another one has followed."""
    text = blocks(
        t("%(cluster)s asks for comments on a draft.", cluster=found.cluster_name),
        bold(
            t(
                "💬 %(document)s, draft %(number)s",
                document=document(found.kind, found.year, t),
                number=number,
            )
        ),
        t("Draft %(number)s has taken its place.", number=found.draft.number),
    )
    words = t("💬 See draft %(number)s", number=found.draft.number)
    return Screen(text, ((button(words, "consult.show", found.consultation_id),),))


def letter(found: ConsultationState, reader: Reader, now: datetime, t: Translator) -> Screen:
    """A draft waits for comments; or what the reader's units have said to it.

    It tells of nothing once nobody can comment any more: what it told then is never done.
    """
    number, draft = found.consultation_id, found.draft
    asked = {each.unit_id for each in found.silent}
    waiting = [unit_id for unit_id, _ in reader.units if unit_id in asked and found.takes(now)]
    name = document(found.kind, found.year, t)
    thing = f"consultation:{draft.draft_id}"
    tells = tuple(
        (key_of(found.cluster_id, thing, number, unit_id), to_plain_text(name))
        for unit_id in waiting
    )
    changed = [called(each, t) for each in draft.articles if _change(found, each)]
    more = [t("… and %(count)s more", count=len(changed) - NAMED)] * (len(changed) > NAMED)
    text = blocks(
        t("%(cluster)s asks for comments on a draft.", cluster=found.cluster_name),
        lines(
            bold(t("💬 %(document)s, draft %(number)s", document=name, number=draft.number)),
            t.n("%(count)s article", "%(count)s articles", len(draft.articles)),
            changed
            and t("Changed or new: %(articles)s", articles=t.joined([*changed[:NAMED], *more])),
            draft.comment_by and deadline(draft.comment_by, now, t),
        ),
        lines(*(_own(found, each, t) for each in reader.units)),
    )
    look = button(t("💬 Read and comment"), "consult.show", number, style="primary")
    agree = button(t("✅ Agree to all"), "consult.agree", number, draft.number)
    return Screen(text, ((look,), *((agree,),) * bool(waiting)), tells=tells)


def ended_letter(found: ConsultationState, votes: Mapping[int, Outcome], t: Translator) -> Screen:
    """What was taken over; the one letter at the end."""
    taken = [each for each in found.in_order if is_taken(each, votes.get(each.comment_id))]
    told = [
        Markup("• {}: {}{}").format(
            about_words(each, found, t),
            each.short_name,
            t(" (partly)") if each.verdict is Verdict.PARTLY else "",
        )
        for each in taken[:NAMED]
    ]
    more = len(taken) - len(told)
    text = blocks(
        Markup("{}").format(found.cluster_name),
        bold(
            t(
                "🏁 The comments on %(document)s have been answered.",
                document=document(found.kind, found.year, t),
            )
        ),
        counts(found, t),
        lines(
            told and t("Taken over:"),
            *told,
            more > 0 and t("… and %(count)s more", count=more),
        ),
    )
    rows = (
        (button(t("💬 See the text and the answers"), "consult.show", found.consultation_id),),
        (button(t("📋 Comments and answers, PDF"), "consult.table", found.consultation_id, "pdf"),),
    )
    return Screen(text, rows)


def counts(found: ConsultationState, t: Translator) -> Markup:
    """How many comments there were, and what became of them."""
    kinds = (*Verdict, None)
    many = {kind: sum(each.verdict is kind for each in found.comments) for kind in kinds}
    return lines(
        t.n("%(count)s comment", "%(count)s comments", len(found.comments)),
        *(
            Markup("{}: {}").format(verdict_words(kind, t), many[kind])
            for kind in kinds
            if many[kind]
        ),
    )
