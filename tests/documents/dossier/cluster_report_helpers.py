"""Helpers and values that `test_cluster_report.py` shares with other tests."""

from io import BytesIO

from docx import Document

from models.practices import actions as practice

TOLD = practice.NewPractice("x", "Thuế điện tử", "Nộp qua mạng.", "Giảm 30% thời gian.")


def read(content):
    """Paragraphs, and the tables' rows as lists."""
    document = Document(BytesIO(content))
    tables = [
        [[cell.text for cell in row.cells] for row in table.rows] for table in document.tables
    ]
    return [paragraph.text for paragraph in document.paragraphs], tables
