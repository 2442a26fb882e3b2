"""Warn the head before she adopts a table on which the consultation is not finished."""

from markupsafe import Markup

from handlers.toolkit.screen import Button, Rows, button, join_lines
from handlers.toolkit.turn import Turn
from models.consultation.queries import find_consultation, link_to_table
from models.consultation.rules.consultation import ConsultedKind
from models.criteria.tables import CriteriaSet
from models.voting.queries.preparing.comment_motions import add_votes


def warn_of_consultation(turn: Turn, version: CriteriaSet) -> tuple[Markup, Rows]:
    """Return the warnings for adopting this version, and the buttons that settle them.

    Both are empty unless the consultation is open or accepted wording is not in the version.
    """
    session = turn.session
    t = turn.t
    state = find_consultation(
        session, version.cluster_id, version.year, ConsultedKind.CRITERIA, turn.today
    )
    if state is None or not state.drafts:
        return Markup(), ()
    state = link_to_table(add_votes(session, state), version)
    missing = state.missing_wording
    is_open = state.ended_at is None
    labels = [state.find_article(comment).label for comment in missing]
    text = join_lines(
        missing and t("⚠️ Accepted, but not in this table yet: %(rows)s.", rows=t.joined(labels)),
        is_open and t("⚠️ The consultation on this table has not ended yet."),
    )
    repairs: list[Button] = [
        button(
            t("✏️ Change %(article)s", article=label),
            "consult.wording",
            state.consultation_id,
            comment.article,
            comment.comment_id,
            style="primary",
        )
        for comment, label in zip(missing, labels, strict=True)
        if state.find_row(comment.article)
    ][:1]
    if is_open:
        label = t("🏁 End the consultation")
        style = "" if repairs else "primary"
        repairs.append(button(label, "consult.ending", state.consultation_id, style=style))
    return text, tuple((repair,) for repair in repairs)
