"""The minutes of a handover (*biên bản bàn giao*): both parties, the list, two signatures."""

from dataclasses import replace

from handlers.documents.paper.letterhead import (
    BLANK,
    build_letterhead,
    format_letterhead,
)
from handlers.documents.paper_content import Column, Official, to_paper_text
from handlers.elections.handover_view import name_item
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.signers import add_elected_name, describe_member, make_signer
from models.elections.queries.handover_minutes import HandoverMinutes
from models.elections.rules.handover import HandoverLine
from models.people.tables import Office
from models.shared.dates import get_local_date

EMPTY_ROWS = 2
"""For what the program does not hold, such as the pennant and money."""


def draft_handover_minutes(state: HandoverMinutes, t: Translator) -> Official:
    """Word the minutes, dated on the day of the second confirmation unless that was on paper."""
    head = build_letterhead(state.issuing, get_local_date(state.completed_at))
    if state.is_taken_on_paper:
        head = replace(head, dated=None)
    params = {"office": office_name(Office.HEAD, state.issuing.kind, t), "cluster": head.issuer}
    subject = to_paper_text(
        t("Handover of the duties of %(office)s, %(year)s", year=state.year, **params)
    )
    paper = Official(subject, head.issuer)
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(t("MINUTES"), subject)
    opening = t(
        "On %(day)s the two parties confirmed the handover of the duties of %(office)s of "
        "%(cluster)s, as follows:",
        day=t.date(head.dated) if head.dated else "/".join([BLANK] * 3),
        **params,
    )
    paper.say(opening)
    paper.add_heading(t("I. THE PARTIES"))
    paper.add_facts(
        [
            (t("Handing over"), describe_member(state.giver, t)),
            (
                t("Taking over"),
                add_elected_name(describe_member(state.taker, t), state.elected_name, t),
            ),
        ]
    )
    paper.add_heading(t("II. WHAT IS HANDED OVER"))
    columns = [
        Column(t("No."), 1.3, centred=True),
        Column(t("Content"), 9.7),
        Column(t("State of the handover"), 5),
    ]
    rows = [
        [str(number), to_paper_text(name_item(line.code, line.title, t)), _describe_state(line, t)]
        for number, line in enumerate(state.lines, start=1)
    ]
    for _ in range(EMPTY_ROWS):
        rows.append([str(len(rows) + 1), "", ""])
    paper.add_table(columns, rows, may_break=True)
    closing = t(
        "Both parties have checked and confirmed the above. These minutes are made in two copies, "
        "one for each party./."
    )
    paper.say(closing, before_signing=True)
    paper.add_signatures(
        [
            make_signer(t("THE PARTY HANDING OVER"), state.giver),
            make_signer(t("THE PARTY TAKING OVER"), state.taker),
        ]
    )
    return paper


def _describe_state(line: HandoverLine, t: Translator) -> str:
    if not line.is_stated:
        return ""
    state = to_paper_text(t("Was handed over") if line.given else t("Was not handed over"))
    return f"{state} ({line.note})" if line.note else state
