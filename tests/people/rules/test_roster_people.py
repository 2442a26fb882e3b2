from dataclasses import replace
from datetime import date

from models.people.rules.roster import PersonEntry
from models.people.rules.roster_people import StoredMandate, compare_people
from models.shared.years import YearKind

TODAY = date(2026, 12, 20)
LAST = date(2026, 12, 31)


def entry(name, unit="thue", role="officer", start=date(2026, 1, 1), to=None):
    return PersonEntry(name, unit, role, "", start, to)


def held(name, unit="thue", role="officer", start=date(2026, 1, 1), to=None, **more):
    return StoredMandate(hash(name + role), name, unit, role, start, to, **{"listed": True, **more})


def compared(people, seats, year=2026, *, past=False, today=TODAY):
    changes = compare_people(people, seats, year, today, past=past, year_kind=YearKind.CALENDAR)
    pairs = {
        "stays": changes.stays, "returns": changes.returns, "moves": changes.moves,
        "comes": [(newcomer, None) for newcomer in changes.comes],
        "ends": [(mandate, None) for mandate in changes.ends],
        "unlisted": [(mandate, None) for mandate in changes.unlisted],
    }  # fmt: skip
    return {key: [person.name for person, _ in value] for key, value in pairs.items() if value}


def test_an_omitted_seat_ends_unless_it_was_added_in_chat():
    seats = [held("An"), held("Bình"), held("Chi", listed=False)]
    changes = compared([entry("An")], seats)

    assert changes == {"stays": ["An"], "ends": ["Bình"], "unlisted": ["Chi"]}


def test_next_years_file_doubles_nobody_and_waits_for_new_year():
    next_year = [entry("An", start=date(2027, 1, 1)), entry("Dung", start=date(2027, 1, 1))]
    changes = compare_people(
        next_year,
        [held("An", to=LAST), held("Bình")],
        2027,
        TODAY,
        past=False,
        year_kind=YearKind.CALENDAR,
    )

    assert changes.since == date(2027, 1, 1)
    assert [newcomer.name for newcomer in changes.comes] == ["Dung"]
    assert [mandate.name for _, mandate in changes.returns] == ["An"]  # goes on beyond the last day
    assert [mandate.name for mandate in changes.ends] == ["Bình"]


def test_this_years_file_ends_nobody_whom_next_years_names():
    assert compared([entry("An")], [held("An"), held("Dung", start=date(2027, 1, 1))]) == {
        "stays": ["An"]
    }


def test_a_past_years_file_ends_nobody():
    seats = [held("An"), held("Bình")]
    changes = compared([entry("An")], seats, past=True, today=date(2027, 2, 1))

    assert changes == {"stays": ["An"], "unlisted": ["Bình"]}


def test_an_omitted_person_returns_but_not_one_removed_in_chat():
    over = held("An", to=date(2026, 12, 19))

    assert compared([entry("An")], [over]) == {"stays": ["An"]}
    assert compared([entry("An")], [replace(over, left_out=True)]) == {
        "stays": ["An"],
        "returns": ["An"],
    }


def test_a_name_corrected_in_chat_is_known_by_either():
    corrected = held("An", called="Nguyễn An")

    assert compared([entry("Nguyễn An")], [corrected]) == {"stays": ["Nguyễn An"]}
    assert compared([entry("An")], [corrected]) == {"stays": ["An"]}


def test_another_role_or_unit_is_a_move():
    seats = [held("An"), held("Bình", to=date(2026, 6, 30))]

    assert compared([entry("An", role="leader")], seats) == {"moves": ["An"]}
    assert compared([entry("An", unit="kho-bac")], seats) == {"moves": ["An"]}
    assert compared([entry("Bình", unit="kho-bac")], seats[1:]) == {"comes": ["Bình"]}


def test_a_name_written_in_another_way_is_the_same_person_and_another_mark_is_not():
    for before, after in (("Lê Hoà", "Lê Hòa"), ("Nguyen Van Hung", "Nguyễn Văn Hùng")):
        changes = compare_people(
            [entry(after)], [held(before)], 2026, TODAY, past=False, year_kind=YearKind.CALENDAR
        )

        assert [(new.name, old.name) for new, old in changes.corrected] == [(after, before)]
        assert not changes.comes + changes.ends

    other = [entry("Nguyễn Văn Hưng")], [held("Nguyễn Văn Hùng")], 2026, TODAY
    changes = compare_people(*other, past=False, year_kind=YearKind.CALENDAR)

    assert [(new.name, old.name) for new, old in changes.alike] == [
        ("Nguyễn Văn Hưng", "Nguyễn Văn Hùng")
    ]
    assert len(changes.comes) == len(changes.ends) == 1, (
        "somebody else, unless it is said otherwise"
    )
    assert (
        len(
            compare_people(
                *other, past=False, same_people=True, year_kind=YearKind.CALENDAR
            ).corrected
        )
        == 1
    )
    assert not compare_people(
        [entry("Trần Bình")], [held("Lê An")], 2026, TODAY, past=False, year_kind=YearKind.CALENDAR
    ).alike
