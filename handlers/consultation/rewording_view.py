"""A row's present and new wording, side by side, before the head confirms the change."""

from dataclasses import dataclass
from hashlib import sha256

from markupsafe import Markup

from handlers.consultation.words import name_document
from handlers.toolkit.formatting import bold, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.consultation.queries import CommentState, ConsultationState, ConsultedTable
from models.consultation.rules.consulted_table import ConsultedRow
from models.criteria.rules.editing.values import LONG_NAME
from models.shared.topic_names import make_cluster_topic

OFFERED_COMMENTS = 3


@dataclass(frozen=True, slots=True)
class Rewording:
    """A row of the draft table, and the comment or typed text that is to replace its wording."""

    state: ConsultationState
    table: ConsultedTable
    key: int
    row: ConsultedRow
    comment: CommentState | None
    typed: str

    @property
    def wording(self) -> str:
        """The new wording; empty while there is none."""
        return self.typed or (self.state.read_proposal(self.comment) if self.comment else "")

    @property
    def place(self) -> tuple[int, int, int]:
        """The arguments of its routes."""
        return self.state.consultation_id, self.key, self.comment.comment_id if self.comment else 0

    @property
    def seal(self) -> str:
        """A hash of table and wording, so that a button confirms only what was shown."""
        return sha256(f"{self.table.stamp}{self.wording}".encode()).hexdigest()[:8]


def render_rewording(rewording: Rewording, t: Translator) -> Screen:
    """Show old and new wording with the button that confirms; typed text replaces the new one."""
    state = rewording.state
    table = rewording.table
    row = rewording.row
    wording = to_plain_text(rewording.wording, LONG_NAME)
    can_confirm = 0 < len(rewording.wording) <= LONG_NAME
    footnote = t("Points and scoring rule stay. For other words, type them.") if can_confirm else ""
    layout = Layout(
        t("Change the wording of %(code)s", code=row.number),
        context=name_document(state.kind, state.year, t),
        body=join_paragraphs(
            join_lines(bold(t("It reads now")), quote(to_plain_text(row.wording, LONG_NAME))),
            wording and join_lines(bold(t("It will read")), quote(wording)),
            not table.is_draft and t("The adopted table stays as it is; this begins a new draft."),
        ),
        footnote=footnote,
        question="" if can_confirm else _ask_wording(too_long=bool(wording), t=t),
    )
    actions = [_make_confirm_button(rewording, t)] if can_confirm else _offer_comments(rewording, t)
    points = button(
        t("Change points or rule"), "outline.row", table.set_id, table.stamp, row.index, role="link"
    )
    return compose(
        layout,
        make_rows(*actions, points, _make_back_button(rewording, t)),
        route=pack("consult.wording", *rewording.place),
        topic=make_cluster_topic(state.cluster_id),
        asks=pack("consult.worded", *rewording.place),
        kept={"wording": [*rewording.place, rewording.typed]} if rewording.typed else {},
    )


def _ask_wording(*, too_long: bool, t: Translator) -> Markup:
    if too_long:
        return t("A row holds %(limit)s characters. Please type it shorter.", limit=LONG_NAME)
    return t("Please type what is to stand there instead.")


def _make_confirm_button(rewording: Rewording, t: Translator) -> Button:
    is_open = rewording.comment is not None and rewording.comment.verdict is None
    label = t("✅ Accept it and change the table") if is_open else t("✅ Change the table")
    return button(label, "consult.reword", *rewording.place, rewording.seal, style="primary")


def _offer_comments(rewording: Rewording, t: Translator) -> list[Button]:
    state = rewording.state
    accepted = [
        comment for comment in state.list_comments_on(rewording.key) if state.is_accepted(comment)
    ]
    return [
        button(
            t("📥 Put in the words of %(unit)s", unit=comment.short_name),
            "consult.wording",
            state.consultation_id,
            rewording.key,
            comment.comment_id,
        )
        for comment in accepted[-OFFERED_COMMENTS:]
        if comment != rewording.comment
    ]


def _make_back_button(rewording: Rewording, t: Translator) -> Button:
    if rewording.comment:
        return back_button(t, "consult.comment", rewording.comment.comment_id)
    consultation_id = rewording.state.consultation_id
    return button(t("◀️ Back to the draft"), "consult.write", consultation_id, role="back")
