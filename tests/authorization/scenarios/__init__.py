"""The scenarios, by the name of their section in `matrix.txt`."""

from tests.authorization.scenarios import conference, criteria, people, scoring, voting, year

SCENARIOS = {
    name.removeprefix("play_"): function
    for module in (people, criteria, scoring, year, voting, conference)
    for name, function in vars(module).items()
    if name.startswith("play_")
}
