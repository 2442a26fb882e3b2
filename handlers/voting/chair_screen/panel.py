"""What the panel of a step is drawn from, and the buttons that it may offer its reader."""

from dataclasses import dataclass, replace
from functools import cached_property

from markupsafe import Markup

from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Button, Rows, WideTable, button, join_lines, split_into_rows
from handlers.toolkit.turn import Turn
from handlers.voting.wording.motion_words import as_links, make_cluster_wording
from handlers.voting.wording.step_words import name_step
from models.consultation.queries import find_consultation
from models.consultation.rules.consultation import ConsultedKind
from models.meetings.queries.meeting import may_in_meeting
from models.people.access import Right, holds_right
from models.voting.queries.conferences.conference import Conference, Step
from models.voting.queries.conferences.conference_plan import NextVotes, plan_votes
from models.voting.queries.deciding.decision_obstacles import (
    Obstacle,
    find_obstacle,
    list_running_votes,
)
from models.voting.queries.deciding.due_decisions import Decision
from models.voting.queries.deciding.score_table_votes import is_table_changed
from models.voting.rules.conference import StepKind, StepProgress
from models.voting.rules.usual_motions import MotionDraft
from models.voting.tables import Motion

_NAMES_ABOVE_ACTION = 130
"""Characters: about four lines on a small phone."""
_MOST_CHOICES_IN_ROW = 3


@dataclass(frozen=True, slots=True)
class Panel:
    """A step's card: its one next action, and lighter ones. None stands for a withheld button."""

    layout: Layout
    action: Button | None = None
    links: tuple[Button | None, ...] = ()
    choices: tuple[Button, ...] = ()
    """The manners of voting, in a row above the action."""
    rows: Rows = ()
    """The buttons that answer the layout's question."""
    table: WideTable | None = None
    """The entries for a wide screen."""
    nominees: Rows = ()
    """The units to choose from, above the manners."""
    asks: str = ""
    """The route that takes a text typed at this step."""
    takes_numbers: bool = False
    """Its question lists the units by number, so nothing else on it may be numbered."""

    def list_rows(self) -> Rows:
        """Return the action as the primary button, and the links two in a row."""
        links = as_links(*(link and replace(link, style="") for link in self.links))
        action = (replace(self.action, style="primary", role=""),) if self.action else ()
        per_row = 2 if len(self.choices) > _MOST_CHOICES_IN_ROW else _MOST_CHOICES_IN_ROW
        choices = split_into_rows(self.choices, per_row)
        return tuple(row for row in (*self.nominees, *choices, action, *self.rows, *links) if row)


@dataclass(frozen=True)
class StepContext:
    """A step of a meeting, as one person sees it in one turn."""

    turn: Turn
    conference: Conference
    step: Step
    lists_all_units: bool = False
    """The chair has asked for every unit, to nominate several."""

    @property
    def title(self) -> Markup:
        """The step's name, and its place in the programme."""
        t = self.turn.t
        steps = self.conference.steps
        name = name_step(self.conference, self.step.kind, t)
        return t(
            "%(step)s (step %(number)s of %(all)s)",
            step=name,
            number=self.step.number,
            all=len(steps),
        )

    @cached_property
    def next_votes(self) -> NextVotes:
        """What would be put to the vote next."""
        turn = self.turn
        cluster = self.conference.cluster
        _, source = make_cluster_wording(cluster, self.conference.meeting.year)
        return plan_votes(turn.session, self.conference, self.step, source)

    @cached_property
    def obstacle(self) -> Obstacle | None:
        """What the step's decision waits for; None also for a step that is no such decision."""
        if self.step.kind.value not in list(Decision):
            return None
        decision = Decision(self.step.kind)
        return find_obstacle(self.turn.session, self.conference.review, decision, self.turn.now)

    @cached_property
    def open_motions(self) -> list[Motion]:
        """The step's open votes; without any, the remote votes on its decision."""
        if self.step.open_motions or self.step.state is not StepProgress.PENDING:
            return self.step.open_motions
        if self.step.kind.value not in list(Decision):
            return []
        decision = Decision(self.step.kind)
        return list_running_votes(self.turn.session, self.conference.review, decision)

    @property
    def outdated_vote(self) -> Motion | None:
        """The step's open vote on a score table that has changed since."""
        changed = (x for x in self.open_motions if is_table_changed(self.turn.session, x))
        return next(changed, None)

    def word_title(self, draft: MotionDraft) -> str:
        """Return a new motion's title in the cluster's language."""
        cluster = self.conference.cluster
        meeting = self.conference.meeting
        t = load_cluster_translator(cluster)
        if year := draft.subject.get("criteria"):
            regulation = find_consultation(
                self.turn.session,
                cluster.id,
                meeting.year + 1,
                ConsultedKind.REGULATION,
                self.turn.today,
            )
            if regulation and regulation.drafts:
                return t(
                    "Adoption of the criteria and regulations for %(year)s", year=year
                ).unescape()
        return make_cluster_wording(cluster, meeting.year)[0](draft)

    def may(self, right: Right) -> bool:
        """Return whether the reader has this right in the meeting's cluster."""
        return may_in_meeting(self.turn.me, self.conference.meeting, right)

    def is_left_to_successor(self, step: Step) -> bool:
        """Tell whether the reader chairs as the outgoing head, and the step is not hers to run."""
        is_outgoing = self.may(Right.MANAGE) and not holds_right(
            self.turn.me, self.conference.cluster.id, Right.MANAGE
        )
        return is_outgoing and step.kind in (StepKind.ELECTION, StepKind.CRITERIA)

    def offer(
        self, label: str, route: str, *args: object, right: Right = Right.RUN
    ) -> Button | None:
        """Return a button if the reader has the right to use it."""
        return button(label, route, *args) if self.may(right) else None

    def offer_act(self, label: str, route: str, right: Right = Right.RUN) -> Button | None:
        """Return a button that acts on this step, and only while the meeting stands as shown."""
        conference = self.conference
        if conference.meeting.closed_at is not None:
            return None
        return self.offer(
            label, route, conference.meeting_id, self.step.kind, conference.fingerprint, right=right
        )


def add_unit_list_to_panel(layout: Layout, names: str) -> Layout:
    """Add a list of units to a panel: below its action if it would push that off a phone."""
    if len(names) > _NAMES_ABOVE_ACTION:
        return replace(layout, footnote=join_lines(names, layout.footnote))
    return replace(layout, body=join_lines(layout.body, names))
