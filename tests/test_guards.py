"""The list of unreached guards: what is marked, and what fails the check."""

from importlib.util import module_from_spec

import pytest

from tests import guards

SOURCE = """
def act(number):
    if number < 0:
        raise ValueError(
            number
        )
    if number > 9:
        raise ValueError
    return number
"""
YEAR, VOTING = "models.year.actions.a act Late", "models.voting.actions.a act Late"


def test_only_the_raise_that_runs_is_marked(tmp_path, monkeypatch):
    folder = tmp_path / "models" / "sample" / "actions"
    folder.mkdir(parents=True)
    (folder / "acting.py").write_text(SOURCE)
    monkeypatch.setattr(guards, "reached", set())
    spec = guards.MarkingFinder.find_spec("models.sample.actions.acting", [str(folder)])
    module = module_from_spec(spec)
    spec.loader.exec_module(module)

    assert module.act(1) == 1
    with pytest.raises(ValueError, match="-1"):
        module.act(-1)

    places = guards.find_guards(tmp_path)
    assert guards.reached < places.keys()
    (unreached,) = places.keys() - guards.reached
    assert places[unreached].endswith("acting.py:8")


@pytest.mark.parametrize(
    ("unreached", "allowed", "fails"),
    [
        ([f"{YEAR} 2"], [YEAR], False),
        ([], [YEAR], False),
        ([f"{YEAR} 1"], [], True),
        ([f"{YEAR} 1", f"{YEAR} 2"], [YEAR], True),
        ([f"{VOTING} 1"], [VOTING], True),
    ],
)
def test_the_list_excuses_each_guard_once_and_none_of_voting(unreached, allowed, fails):
    assert bool(guards.find_new_gaps(unreached, allowed)) == fails
