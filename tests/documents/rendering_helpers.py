"""Render a paper straight from its state, without storing or sending it."""

from handlers.documents.paper.typesetting import typeset_pdf
from handlers.documents.paper_content import render_docx, render_pdf
from handlers.scoring.papers.score_paper import TEMPLATE, build_score_paper_data
from handlers.voting.papers.count_minutes import build_count_minutes_paper
from handlers.voting.papers.meeting_minutes_paper import build_minutes_paper


def build_score_pdf(table, t, now, head=None):
    return typeset_pdf(TEMPLATE, build_score_paper_data(table, t, now, head), now)


def render_count_minutes_docx(state, t):
    return render_docx(build_count_minutes_paper(state, t), t)


def render_count_minutes_pdf(state, t):
    return render_pdf(build_count_minutes_paper(state, t), t, state.paper.at)


def render_minutes_docx(state, t, table=None):
    return render_docx(build_minutes_paper(state, t, table, with_annex=True, closing_table=None), t)


def render_minutes_pdf(state, t, now, table=None):
    return render_pdf(
        build_minutes_paper(state, t, table, with_annex=True, closing_table=None), t, now
    )
