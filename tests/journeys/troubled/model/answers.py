"""How the units that can vote answer a question."""

from tests.journeys.troubled.model.counts import Matter
from tests.journeys.troubled.story import Choice, Manner, Mood, Split


def answer_freely(choices, manner):
    """Turn the units' own choices into answers. A hand that stays down is an abstention."""
    if manner is Manner.HANDS:
        return {unit: choice.value or Choice.ABSTAIN.value for unit, choice in choices.items()}
    return {unit: choice.value for unit, choice in choices.items() if choice is not Choice.SILENT}


def answer_question(question, voting, manner, units, rules):
    """Return the answers on an honour or an office. Those who vote answer all that is open."""
    answers = answer_freely({unit: unit.later_choice for unit in units}, manner)
    if voting.mood is Mood.INDIFFERENT and manner is not Manner.HANDS:
        answers = dict(list(answers.items())[: rules.quorum - 1])

    voters = list(answers)
    if question.is_choice:
        split = voting.further_round if question.is_further_round else voting.first_round
        return dict(zip(voters, _split_votes(question, split, len(voters), rules), strict=True))
    if voting.mood is not Mood.CONTENT and question.matter is not Matter.CERTIFICATE:
        return answers | dict.fromkeys(voters[-rules.majority :], Choice.NO.value)
    return answers


def _split_votes(question, split, turnout, rules):
    first, last = question.candidates[0], question.candidates[-1]
    most = min(turnout // 2, rules.majority - 1)
    if split is Split.CLEAR or most < 2:
        return [last] * turnout

    trailing = most if split is Split.EVEN else most - 1
    return [first] * trailing + [last] * most + [Choice.ABSTAIN.value] * (turnout - most - trailing)
