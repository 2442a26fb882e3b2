"""Quick votes (*biểu quyết nhanh*): the typed question and the rules it is voted by."""

import re
from dataclasses import replace

from models.criteria.rules.settings import Ballot
from models.voting.refusals import SingleOption
from models.voting.rules.motion import PRESETS, Absent, Form, MotionKind, TieStep, usual_terms
from models.voting.rules.motion_edits import Content, Part, edited, with_lines

_BULLET = re.compile(r"^\s*(?:[-–+*•]|[0-9]{1,2}[.)])\s+(?=\S)")
_MAJORITY = PRESETS["more_than_half"]


def parse_question(text: str, form: Form, ballot: Ballot, *, at_meeting: bool) -> Content:
    """Read the first line as the question and any further lines as its options.

    Raises NothingTyped, TextTooLong, HiddenCharacters, SingleOption, OptionsNeeded, OptionTwice.
    """
    question, *options = [line for line in text.splitlines() if line.strip()] or [""]
    if len(options) == 1:
        raise SingleOption
    terms = replace(
        usual_terms(MotionKind.QUICK, ballot),
        thresholds=(_MAJORITY.threshold,),
        preset=_MAJORITY.code,
        ties=(TieStep.RUN_OFF, TieStep.LOT),
        # Otherwise the hall would have to wait out the time for every absent unit.
        absent=Absent.NONE if at_meeting else Absent.CAST,
    )
    content = edited(Content(MotionKind.QUICK, form, "", (), terms), Part.TITLE, question)
    labels = "\n".join(_BULLET.sub("", line) for line in options)
    return with_lines(content, labels) if options else content
