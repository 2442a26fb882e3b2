"""Read who a meeting's papers name as its chair."""

from tests.documents.minutes.minutes_helpers import split_annex


def read_papers(phone):
    """Return the last minutes and count minutes that were sent."""
    papers = {
        "kiem-phieu" in name: split_annex(content)[0]
        for name, content in phone.files
        if name.endswith(".docx")
    }
    return papers[False], papers[True]


def find_chair_line(paper):
    return next(
        line.partition("Chủ trì: ")[2] for line in paper.splitlines() if "Chủ trì: " in line
    )
