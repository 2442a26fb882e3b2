"""So dẫn đầu: a result that is compared with the whole cluster's."""

from markupsafe import Markup

from handlers.criteria.kinds.measured import MeasuredView
from handlers.criteria.kinds.view import Offers, ask_result
from handlers.criteria.sheetbook.cells import format_formula_number, quote_formula_string
from handlers.criteria.sheetbook.layout import RESULT, ItemBlock, label_pending_points
from handlers.documents.list_workbook.layout import SHARE, ListColumn, make_choice_kind
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines
from models.criteria.rules.kinds.rule import Working
from models.scoring.queries.sheets.sheet import ItemState


class TargetLeaderView(MeasuredView):
    """The result alone; the points come later."""

    name = "So dẫn đầu"
    columns = (
        ListColumn("Tỷ lệ khi đạt chỉ tiêu", "share_at_target", SHARE, 10, hint="Cho “So dẫn đầu”"),
        ListColumn(
            "Căn cứ dẫn đầu", "leader_by", make_choice_kind({"exceed_rate": "Tỷ lệ vượt"}), 10
        ),
    )

    def explain_points(self, state: ItemState, t: Translator) -> Markup:
        return join_lines(
            t(
                "Points are calculated across the cluster after the deadline, based on how far "
                "each unit exceeds its target."
            ),
            state.target and t("Unit's target: %(target)s", target=t.points(state.target)),
        )

    def word_question(self, state: ItemState, t: Translator) -> Markup:
        return ask_result(state.item, t)

    def word_hint(self, state: ItemState, t: Translator) -> Markup:
        return t("Type the number, for example 120")

    def list_offers(self, state: ItemState, t: Translator) -> Offers:
        """Offer nothing, since no result is more likely than another."""
        return ()

    def write_formula(self, block: ItemBlock, working: Working, t: Translator) -> str:
        """Show “later” until the cluster's results are known, then the points."""
        known = working.answered and not working.pending and working.points is not None
        points = (
            format_formula_number(working.points)
            if known
            else quote_formula_string(label_pending_points(t))
        )
        return f'IF({RESULT}{block.row}="","",{points})'
