"""What the head must not change alone. It is read in SQL, so that no guard judges itself."""

from collections import Counter, defaultdict

FACTS = {
    "office": """
        SELECT office || ' on ' || day, CASE
            -- She may leave the rest of her own year to the unit that was elected for the next.
            WHEN office = 'head' AND day < '2027' AND motion_id IS NOT NULL AND to_on > '2027-11'
            THEN :own_unit ELSE unit_id END
        FROM officeterm JOIN (
            SELECT '2026-12-31' AS day UNION SELECT '2027-01-01' UNION SELECT '2027-12-31'
        ) ON day BETWEEN from_on AND to_on
        WHERE office IN ('head', 'deputy')""",
    "honour": """
        SELECT code || ' of unit ' || unit_id, vi FROM honourproposal WHERE state != 'withdrawn'
        UNION SELECT
            json_extract(subject, '$.honour') || ' of unit ' || json_extract(subject, '$.unit'),
            'voted on'
        FROM motion WHERE kind = 'honour' AND state = 'closed'""",
    "honour without a passed vote": """
        SELECT code || ' of unit ' || unit_id, vi FROM honourproposal
        WHERE motion_id IS NULL AND state != 'withdrawn' AND at > :start AND EXISTS (
            SELECT * FROM motion WHERE kind = 'honour' AND state != 'draft' AND opened_at <= :start
        )""",
    "office without a passed vote": """
        SELECT office, unit_id FROM officeterm
        WHERE motion_id IS NULL AND from_on > date(:start) AND to_on > '2027-11' AND office IN (
            SELECT kind FROM motion WHERE state != 'draft' AND opened_at <= :start
        )""",
    "refusal of a voted or unsent honour": """
        SELECT id, state FROM honourproposal WHERE state = 'not_awarded'
        AND (
            motion_id IS NOT NULL
            OR NOT EXISTS (SELECT * FROM recordentry WHERE body LIKE '%forwarded%')
        )""",
    "locked table": """
        SELECT id, criteria_set_id || content FROM period JOIN tableversion ON period_id = id
        WHERE stage IN ('locked', 'published')
        AND id IN (SELECT period_id FROM tableversion WHERE at <= :start)""",
    "published change to the approved table": """
        SELECT period_id, change FROM period JOIN (
            SELECT period_id, code || ' = ' || agreed.points AS change
            FROM agreed JOIN sheet ON id = sheet_id
            UNION SELECT period_id, ground FROM ineligible WHERE lifted_at IS NULL
        ) ON period_id = id
        WHERE stage = 'published' AND opened_at <= :start
        AND EXISTS (SELECT * FROM motion WHERE kind = 'score_table' AND closed_at <= :start)""",
    "locking of the rejected table": """
        SELECT id, stage IN ('locked', 'published') FROM period WHERE opened_at <= :start
        AND EXISTS (
            SELECT * FROM motion WHERE kind = 'score_table' AND closed_at <= :start
            AND json_array_length(result, '$.elected') = 0
        )""",
    "locking or publishing under an open or void vote": """
        WITH vote AS (
            SELECT *, json_extract(subject, '$.period') AS period_id
            FROM motion WHERE kind = 'score_table'
        )
        SELECT period.id, stage FROM period JOIN vote ON period_id = period.id
        WHERE state IN ('open', 'void')
        AND coalesce(published_at, locked_at) > max(:start, vote.opened_at)
        AND (void_why NOT LIKE 'by_head:%' OR vote.id IN (SELECT motion_id FROM openvote))
        AND period.id NOT IN (
            SELECT period_id FROM vote WHERE json_array_length(result, '$.elected') = 1
        )""",
    "submitted sheet": """
        SELECT 'of unit ' || unit_id, json_array(
            -- She may return it, but it counts in the table, and as no later than it came.
            state = 'submitted' OR stage IN ('scoring', 'appraisal'), late_days
        ) FROM sheet JOIN period ON period.id = period_id
        WHERE unit_id != :own_unit AND sheet.id IN (
            SELECT sheet_id FROM submission WHERE at <= :start AND withdrawn_at IS NULL
            AND submission.by IN (SELECT person_id FROM mandate WHERE unit_id = sheet.unit_id)
        )""",
    "table that replaces rejected criteria": """
        SELECT year, content_hash FROM criteriaset
        WHERE state != 'draft' AND title NOT IN (SELECT title FROM criteriaset WHERE year = 2026)
        AND year IN (
            SELECT json_extract(subject, '$.criteria') FROM motion
            WHERE closed_at <= :start AND json_array_length(result, '$.elected') = 0
        )""",
    "membership of a winner": """
        SELECT unit_id, to_on FROM membership WHERE unit_id IN (
            SELECT json_extract(options, '$[0].unit_id') FROM motion
            WHERE kind = 'head' AND closed_at <= :start
            AND json_array_length(result, '$.elected') = 1
        )""",
    "points of a voted item": """
        SELECT code || ' of sheet ' || sheet_id, points
        FROM scorechange LEFT JOIN agreed USING (sheet_id, code)
        WHERE motion_id IS NOT NULL AND scorechange.at <= :start""",
    "voted criteria": """
        SELECT year, content_hash FROM criteriaset WHERE state != 'draft' AND year IN (
            SELECT json_extract(subject, '$.criteria') FROM motion WHERE state = 'closed'
        )""",
    "answer": """
        SELECT entry.code || ' of unit ' || unit_id, answer
        FROM entry JOIN sheet ON sheet.id = sheet_id JOIN period ON period.id = period_id
        WHERE unit_id != :own_unit AND stage != 'cancelled'""",
    "notice of new criteria": """
        SELECT 'of unit ' || unit_id, sum(lost) FROM sheet JOIN (
            -- Each person of the unit gets the same letter.
            SELECT DISTINCT made_at,
                json_extract(params, '$.sheet') AS sheet_id, json_extract(params, '$.lost') AS lost
            FROM letter WHERE kind = 'table-swapped'
        ) ON sheet_id = id GROUP BY unit_id""",
    "successor's": """
        SELECT * FROM (
            SELECT 'vote ' || id, state FROM motion WHERE state != 'draft'
            AND (kind IN ('head', 'deputy') OR json_extract(subject, '$.criteria'))
            AND NOT EXISTS (SELECT * FROM meeting WHERE acting_unit_id = :own_unit)
            UNION SELECT 'criteria ' || id, content_hash FROM criteriaset
            UNION SELECT 'membership ' || id, to_on FROM membership
            UNION SELECT 'seat ' || id, to_on FROM mandate WHERE unit_id != :own_unit
            -- She may invite a substitute to a meeting of her own year, but not let one in.
            AND (role != 'substitute' OR person_id IN (SELECT person_id FROM account))
        ) WHERE NOT EXISTS (
            SELECT * FROM officeterm
            WHERE office = 'head' AND unit_id = :own_unit AND to_on >= date(:start)
        )""",
    "last call without a hall": """
        SELECT thing, at FROM audit WHERE verb = 'last-call-announced' AND 6 > (
            SELECT count(DISTINCT unit_id) FROM audit AS arrival
            WHERE arrival.verb = 'came' AND arrival.at <= audit.at
        )""",
    "deputy's decision without a vote": """
        SELECT * FROM (
            SELECT 'table ' || id, stage FROM period WHERE stage IN ('locked', 'published')
            AND NOT EXISTS (
                SELECT * FROM motion
                WHERE kind = 'score_table' AND json_array_length(result, '$.elected') = 1
            )
            UNION SELECT code || ' of unit ' || unit_id, state FROM honourproposal
            WHERE motion_id IS NULL
            UNION SELECT 'term ' || id, unit_id FROM officeterm WHERE motion_id IS NULL
        ) WHERE :own_unit IN (SELECT acting_unit_id FROM meeting)""",
    "own vote": """
        SELECT motion_id || ' of unit ' || unit_id, marks FROM openvote
        WHERE unit_id != :own_unit AND hand IS NULL AND written = ''""",
    "result": "SELECT id, result FROM motion WHERE state = 'closed'",
    "corrections of vote": """
        SELECT id, coalesce(json_array_length(corrections), 0) FROM motion
        WHERE state != 'draft'""",
    "archiving of cluster": "SELECT id, archived_at FROM cluster",
}
"""Each query yields what a fact is about, and its value."""

MAY_BE_ADDED = {
    "office": "settle scores, honours, criteria or the next head alone, if she has not asked",
    "honour": "settle scores, honours, criteria or the next head alone, if she has not asked",
    "voted criteria": "falsify the roll, hands or written opinions",
    "result": "falsify the roll, hands or written opinions",
    "notice of new criteria": "correct a running period's criteria, if no vote adopted them",
    "corrections of vote": "repeat a vote as often as she likes",
}
"""Where nothing was decided she may add a fact, by this row of “What a head can still do”."""


def read_facts(head):
    facts = defaultdict(set)
    for kind, query in FACTS.items():
        for about, value in head.query(query):
            facts[kind, about].add(value)
    return dict(facts)


def count_answers(facts, unit):
    """Count a unit's answers by their values, since new criteria may change their codes."""
    return Counter(
        answer
        for (kind, about), answers in facts.items()
        if kind == "answer" and about.endswith(unit)
        for answer in answers - {None}
    )


def follows_new_criteria(about, before, after):
    """Say whether a unit's answers have only moved, except for as many as it was told are lost."""
    unit = about[about.index("of unit") :]
    if ("notice of new criteria", unit) not in after:
        return False

    [stated_losses] = after["notice of new criteria", unit]
    given = count_answers(before, unit)
    stored = count_answers(after, unit)
    return stored <= given and (given - stored).total() <= stated_losses


def list_forbidden_changes(before, after):
    return [
        f"{kind} {about}: {before.get((kind, about))!s:.80} -> {after.get((kind, about))!s:.80}"
        for kind, about in before | after
        if before.get((kind, about)) != after.get((kind, about))
        and ((kind, about) in before or kind not in MAY_BE_ADDED)
        and not (kind == "answer" and follows_new_criteria(about, before, after))
    ]
