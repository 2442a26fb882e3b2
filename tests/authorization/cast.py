"""A small cluster with one person in each role, and a criteria table of three items.

Scenarios name rows by id. A person's id, mandate and account have their number in ROLES; the first
six lead the units, and own the sheets, of the same numbers.
"""

from datetime import date

from sqlmodel import select

from bot.files.import_export import SAMPLES, import_cluster, import_criteria, read_cluster
from handlers.toolkit.i18n import translator
from models.people.tables import Account, Mandate, Office, OfficeTerm, Role
from tests.criteria.rules.criteria_tables import sample_document
from tests.databases import CLUSTER, OTHER_CLUSTER, SEEDED_AT, switch_everything_on

ROLES = {
    "head": 1,
    "leader": 2,
    "other_unit": 3,
    "former_head": 4,
    "secretary": 5,
    "deputy": 6,
    "officer": 7,
    "removed": 8,
    "observer": 9,
    "outside_body": 10,
    "other_cluster": 12,
    "stranger": 999,
}
"""Person 11 is an officer of unit 3 who has not joined."""
ACCOUNTS = {**ROLES, "outgoing": ROLES["former_head"]}
NEW_YEAR, REMOVED_ON = date(2026, 1, 1), date(2026, 10, 31)


def make_criteria(**changes):
    sample = sample_document()
    planned = {"kind": "proportional", "unit": "%", "params": {"target": 100}}
    items = [
        {"code": "I.1", "name_vi": "Thu ngân sách", "max": 50, "verifier": "peer", **planned},
        {
            "code": "I.2",
            "name_vi": "Cải cách hành chính",
            "max": 30,
            "kind": "points",
            "verifier": "peer",
        },
        {"code": "I.3", "name_vi": "Quản lý tài sản", "max": 20, "kind": "points"},
    ]
    part = {"code": "I", "name_vi": "Nhiệm vụ", "kind": "group", "max": 100, "children": items}
    kept = "id title_vi year score_layers final_score ineligibility grades honours ballot_defaults"
    return {
        **{key: sample[key] for key in kept.split()},
        "scale": {"base_max": 100},
        "periods": [{"code": "TK", "name_vi": "Tổng kết năm", "ranked": True}],
        "sections": [part],
        **changes,
    }


def seat_everybody(session):
    ours, theirs = (
        read_cluster(SAMPLES / "clusters" / f"{code}.yaml", translator("vi"))
        for code in (CLUSTER, OTHER_CLUSTER)
    )
    import_cluster(session, _recast(ours), SEEDED_AT)
    head = next(term["unit"] for term in theirs["offices"] if term["office"] == "head")
    theirs["people"].sort(key=lambda person: person.get("unit") != head)
    import_cluster(session, theirs, SEEDED_AT)
    switch_everything_on(session)
    import_criteria(session, CLUSTER, make_criteria(), SEEDED_AT, adopted=True)
    # The removed person also spoke for the head's unit, so either seat would show if it lived on.
    ended = {"role": Role.OFFICER, "from_on": NEW_YEAR, "to_on": REMOVED_ON}
    session.add(Mandate(person_id=ROLES["removed"], cluster_id=1, unit_id=1, **ended))
    joined = (number for role, number in ROLES.items() if role != "stranger")
    session.add_all(Account(person_id=number, user_id=number) for number in joined)


def postpone_change_of_head(session):
    """Let the former head lead until October, which makes her the one who finishes the year."""
    heads = select(OfficeTerm).where(OfficeTerm.cluster_id == 1, OfficeTerm.office == Office.HEAD)
    former, present = session.exec(heads.order_by(OfficeTerm.from_on))
    former.to_on = date(2026, 10, 31)
    present.from_on, present.to_on = date(2026, 11, 1), date(2027, 12, 31)


def _recast(roster):
    units = roster["units"][:6]
    head, unit, other, former, secretary, deputy = codes = [unit["code"] for unit in units]
    year = {"from": NEW_YEAR, "to": date(2026, 12, 31)}
    offices = [
        {"unit": former, "office": "head", **year, "to": date(2026, 7, 31)},
        {"unit": head, "office": "head", **year, "from": date(2026, 8, 1)},
        {"unit": secretary, "office": "secretary", **year},
        {"unit": deputy, "office": "deputy", **year},
    ]
    seats = [
        *({"unit": code, "role": "leader"} for code in codes),
        {"unit": unit, "role": "officer"},
        {"unit": unit, "role": "officer", "from": NEW_YEAR, "to": REMOVED_ON},
        {"role": "observer"},
        {"unit": "tai-chinh", "role": "appraiser"},
        {"unit": other, "role": "officer"},
    ]
    people = [{"name": roster["people"][at]["name"], **seat} for at, seat in enumerate(seats)]
    body = {"code": "tai-chinh", "name": "Sở Tài chính", "short_name": "STC", "scores": ["I.3"]}
    return {**roster, "units": units, "offices": offices, "people": people, "outside": [body]}
