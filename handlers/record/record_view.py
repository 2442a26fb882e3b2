"""Screens and texts of the record: its overview, its milestones and its checkpoints."""

from dataclasses import replace
from datetime import date

from markupsafe import Markup

from handlers.toolkit.formatting import explain_extension
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.record.queries import ChainHead
from models.record.rules import SHORT
from models.voting.queries.outcome.record import PER_PAGE, RecordEntryDetails, RecordState

VERIFIER = "kiem-tra-nhat-ky.py"
TITLE = 80
"""The longest title of a vote that a line shows, in characters."""


def describe_milestone(entry: RecordEntryDetails, t: Translator) -> Markup:
    """Describe in a few words what a milestone records."""
    title = to_plain_text(entry.title, TITLE)
    number = entry.number
    if entry.absent_until:
        return Markup("{} · {}").format(title, explain_extension(t, entry.at, entry.absent_until))
    return {
        "opened": t("Vote opened: %(title)s", title=title),
        "extended": t("Vote given more time: %(title)s", title=title),
        "held": t("Count put off because the connection was down: %(title)s", title=title),
        "unheard": t("Units without a connection noted: %(title)s", title=title),
        "void": t("Vote declared void: %(title)s", title=title),
        "last-call": t("Last five minutes announced: %(title)s", title=title),
        "continued": t("Vote continued with the ballots already cast: %(title)s", title=title),
        "closed": t("Votes counted: %(title)s", title=title),
        "hands-checked": t("Check of the hands noted: %(title)s", title=title),
        "hands-pending": t("Hands counted provisionally: %(title)s", title=title),
        "hands-confirmed": t("The results of the shows of hands became final"),
        "hand-disputed": t("A unit disputes its hand: %(title)s", title=title),
        "vote-corrected": t("Vote corrected: %(title)s", title=title),
        "lot-committed": t("Drawing of lots announced: %(title)s", title=title),
        "lot-drawn": t("Lot drawn: %(title)s", title=title),
        "table-agreed": t("Score table locked, version %(n)s", n=number),
        "table-published": t("Score table published, version %(n)s", n=number),
        "table-reopened": t("Score table reopened, version %(n)s", n=number),
        "voter-changed": t("Voter changed: %(unit)s", unit=title),
        "unit-renamed": t("A unit was renamed: %(unit)s", unit=title),
        "unit-respelled": t("Spelling of a name corrected: %(unit)s", unit=title),
        "restarted": t("Started again after a trial, which is archived"),
        "voter-admitted": t("A unit joined during the vote: %(title)s", title=title),
        "voters-noted": t("New voters and proxies announced"),
        "honours": t("Proposed honours"),
        "honour-decided": {
            "forwarded": t("Dossier of honours sent to the standing body"),
            "proposed": t("Dossier of honours recorded as not sent"),
            "withdrawn": t("Proposal for an honour withdrawn"),
        }.get(entry.state, t("Decision on an honour recorded")),
        "elected": t("Office given by election"),
        "named": t("Next head recorded without an election: %(unit)s", unit=title),
        "deputy-named": t("Next deputy recorded without an election: %(unit)s", unit=title),
        "written-up": t("A meeting was written up afterwards"),
        "term-withdrawn": t("Naming of the next head withdrawn: %(unit)s", unit=title),
        "handover": t("Handover confirmed by both units"),
        "paper": t("Document No. %(n)s numbered", n=number),
    }.get(entry.kind, t("Entry of the record"))


def format_checkpoint(seq: int, head: str) -> Markup:
    """Format a checkpoint as it is typed into the verifier."""
    return Markup("<code>{}:{}</code>").format(seq, head[:SHORT])


def describe_checkpoint(head: ChainHead | None, today: date, t: Translator) -> Markup:
    """Give a checkpoint with its purpose, and its year if that is not the reader's present one."""
    if head is None:
        return Markup()
    mark = head.mark
    if head.year != t.year_kind.get_year(today):
        mark = t("%(mark)s (record of %(year)s)", mark=mark, year=head.year)
    return t("Code to check later that nothing was altered: %(mark)s", mark=mark)


def name_export(cluster: str, year: int) -> str:
    """Return the file name of an exported record."""
    return f"nhat-ky-{cluster}-{year}.json"


def render_record(state: RecordState, t: Translator) -> Screen:
    """Render the overview of a year's record."""
    layout = Layout(
        t("Record of %(year)s", year=state.year),
        context=state.cluster_name,
        body=t("Nothing has been recorded for this year yet."),
    )
    if state.count:
        explanation = t(
            "Each entry holds the hash of the one before: if any is changed, all later hashes "
            "change. Whoever downloads the file can check it without this program."
        )
        layout = replace(
            layout,
            figure=Figure(str(state.count), t.n("entry recorded", "entries recorded", state.count)),
            body=t("Head of the chain: %(mark)s", mark=format_checkpoint(state.count, state.head)),
            entries=tuple(_make_entry(milestone, t) for milestone in state.milestones),
            details=Details(t("How it can be checked"), explanation),
        )
    return compose(
        layout,
        _list_buttons(state, t),
        route=pack("record.show", state.cluster_id, state.year, state.page),
    )


def _make_entry(milestone: RecordEntryDetails, t: Translator) -> Entry:
    label = Markup("{}. {}").format(milestone.seq, describe_milestone(milestone, t))
    return Entry(label, note=t.moment(milestone.at))


def _list_buttons(state: RecordState, t: Translator) -> Rows:
    args = (state.cluster_id, state.year)
    download = button(t("⬇️ Download"), "record.take", *args, style="primary")
    other_years = tuple(
        button(
            t("Record of %(year)s", year=year), "record.show", state.cluster_id, year, role="link"
        )
        for year in state.years
        if abs(year - state.year) == 1
    )
    return (
        *(((download,),) if state.count else ()),
        *select_page(range(state.count), state.page, PER_PAGE, "record.show", *args).turning,
        *((other_years,) if other_years else ()),
        make_home_row(t),
    )


def export_caption(state: RecordState, t: Translator) -> Markup:
    """Return the caption of the exported file."""
    return t(
        "Record of %(year)s, %(count)s entries. Head of the chain: %(mark)s",
        year=state.year,
        count=state.count,
        mark=format_checkpoint(state.count, state.head),
    )


def verifier_caption(name: str, state: RecordState, t: Translator) -> Markup:
    """Return the verifier's caption, with the command that checks the export."""
    command = Markup("<code>python {} verify {} --checkpoint {}:{}</code>").format(
        VERIFIER, name, state.count, state.head[:SHORT]
    )
    return join_lines(
        t("To check the record, put both files into one folder and run:"),
        command,
        t("The checkpoint is best taken from a message that you kept: in the group, Zalo or mail."),
    )
