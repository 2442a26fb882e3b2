"""`python -m tests.bench pastes`: a table that is pasted into Telegram in 6 and in 60 pieces.

The pieces have the same length, so the second table has ten times the items. Each piece's whole
turn is measured, with its reading and its preview, on SQLite.
"""

from contextlib import ExitStack
from itertools import product

from tests.bench.checkouts import take_turns
from tests.bench.growth import make_samples, print_samples
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.scoring.sheets.pasting_helpers import FIELDS, HEADINGS, TASKS, cut_every, write_text

PIECES = (6, 60)
ROUNDS = 3
ITEMS_PER_PART = 10
PARTS_PER_PIECE = 2 / 3
PLACES = ("ở xã", "ở thôn", "ở trường", "ở cơ quan")
DETAIL = "bảo đảm đúng tiến độ, có văn bản chỉ đạo và có báo cáo kết quả gửi về cơ quan thường trực"
NOTE = (
    "Đã thực hiện đầy đủ theo kế hoạch của đơn vị, có biên bản và hình ảnh kèm theo, "
    "đã gửi báo cáo cho cụm trưởng đúng thời hạn"
)


def make_paste(count):
    """Return the criteria, and their filled table in so many pieces of under 2,000 characters."""
    names = (" ".join(words) for words in product(TASKS, FIELDS, PLACES))
    rows = [HEADINGS]
    for part in range(1, round(count * PARTS_PER_PIECE) + 1):
        rows.append((str(part), f"Nhóm nhiệm vụ số {part} của năm", "50", "40", ""))
        rows += (
            (f"{part}.{item}", f"{next(names)}, {DETAIL}", "5", "4", NOTE)
            for item in range(1, ITEMS_PER_PART + 1)
        )
    text = write_text(rows, "pairs")
    document = Owner(*(" | ".join(row[:3]) for row in rows)).data
    return document, cut_every(text, len(text) // count + 1)


def run(checkouts, *, rounds):
    """Measure the checkouts in alternation, and print."""
    samples = make_samples(checkouts, PIECES)
    pastes = {count: make_paste(count) for count in PIECES}
    for (_, checkout), count in product(take_turns(checkouts, rounds), PIECES):
        with ExitStack() as stack:
            url = stack.enter_context(checkout.migrate_database("sqlite")).template
            samples[checkout.name][count].append(checkout.call("paste_table", url, *pastes[count]))
    print_samples("pasting a table, by pieces", samples)
