"""honours of the year; passed votes become proposals where the dossier has not been sent

Revision: 0057, after 0056
"""

import json
import re
import unicodedata
from hashlib import sha256

import sqlalchemy as sa
from alembic import op


revision = '0057'
down_revision = '0056'
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table('honourchoice',
    sa.Column('cluster_id', sa.Integer(), nullable=False),
    sa.Column('year', sa.Integer(), nullable=False),
    sa.Column('unit_id', sa.Integer(), nullable=False),
    sa.Column('code', sa.String(length=40), nullable=False),
    sa.ForeignKeyConstraint(['cluster_id'], ['cluster.id'], name=op.f('fk_honourchoice_cluster_id')),
    sa.ForeignKeyConstraint(['unit_id'], ['unit.id'], name=op.f('fk_honourchoice_unit_id')),
    sa.PrimaryKeyConstraint('cluster_id', 'year', 'unit_id', name=op.f('pk_honourchoice'))
    )
    op.create_table('namedhonour',
    sa.Column('cluster_id', sa.Integer(), nullable=False),
    sa.Column('year', sa.Integer(), nullable=False),
    sa.Column('code', sa.String(length=40), nullable=False),
    sa.Column('name', sa.String(length=300), nullable=False),
    sa.ForeignKeyConstraint(['cluster_id'], ['cluster.id'], name=op.f('fk_namedhonour_cluster_id')),
    sa.PrimaryKeyConstraint('cluster_id', 'year', 'code', name=op.f('pk_namedhonour'))
    )
    _propose_passed_votes(op.get_bind())


_COUNTED = sa.text("""
    SELECT m.id, m.cluster_id, s.year, m.kind, m.title, m.subject, m.options, m.result,
           m.made_by, m.closed_at
    FROM motion m JOIN reviewsession s ON s.id = m.session_id
    WHERE m.state = 'closed' AND m.kind IN ('honour', 'choice')
      AND NOT EXISTS (SELECT 1 FROM dossier d WHERE d.cluster_id = m.cluster_id AND d.year = s.year)
    ORDER BY m.closed_at, m.id
""").columns(subject=sa.JSON, options=sa.JSON, result=sa.JSON)
_TABLES = sa.text("""
    SELECT c.content FROM criteriaset c WHERE c.cluster_id = :cluster_id AND c.year = :year
    ORDER BY (SELECT count(*) FROM period p WHERE p.criteria_set_id = c.id AND p.code = 'TK') DESC,
             c.version DESC
""")
_AGREED = sa.text("""
    SELECT p.id, v.content FROM tableversion v JOIN period p ON p.id = v.period_id
    WHERE p.cluster_id = :cluster_id AND p.year = :year AND p.code = 'TK'
    ORDER BY p.id DESC, v.version DESC
""")
_KNOWN = sa.text("SELECT cluster_id, year, unit_id, code, motion_id FROM honourproposal")
_INSERT = sa.text("""
    INSERT INTO honourproposal (cluster_id, year, period_id, unit_id, code, vi, en, "rank",
                                motion_id, state, decision_no, decided_by, why, "by", "at")
    VALUES (:cluster_id, :year, :period_id, :unit_id, :code, :vi, :en, :rank,
            :motion_id, 'proposed', '', '', '', :by, :at)
""")


def _propose_passed_votes(connection) -> None:
    """Add a proposal for each last vote that passed and has none, not even a withdrawn one."""
    last = {}
    for motion in connection.execute(_COUNTED).all():
        for unit_id, passed in _read_outcomes(motion):
            code, vi, en = _find_honour(connection, motion)
            last[motion.cluster_id, motion.year, unit_id, code] = motion, passed, vi, en
    rows = connection.execute(_KNOWN).all()
    known, used = {tuple(row[:4]) for row in rows}, {(row.unit_id, row.motion_id) for row in rows}
    for key, (motion, passed, vi, en) in last.items():
        cluster_id, year, unit_id, code = key
        if not passed or key in known or (unit_id, motion.id) in used:
            continue
        agreed = connection.execute(_AGREED, {"cluster_id": cluster_id, "year": year}).first()
        units = json.loads(agreed.content)["units"] if agreed else []
        connection.execute(_INSERT, {
            "cluster_id": cluster_id, "year": year, "period_id": agreed.id if agreed else None,
            "unit_id": unit_id, "code": code, "vi": _strip_prefix(vi)[:300], "en": _strip_prefix(en)[:300],
            "rank": next((unit["rank"] for unit in units if unit["unit"] == unit_id), None),
            "motion_id": motion.id, "by": motion.made_by, "at": motion.closed_at,
        })


def _read_outcomes(motion):
    """List (unit id, whether it passed) for a motion on an honour; nothing for another choice."""
    elected = motion.result["elected"]
    if motion.kind == "honour":
        return [(motion.subject["unit"], "yes" in elected)] if motion.subject.get("unit") else []
    units = [each for each in motion.options if each["unit_id"] and motion.subject.get("honour")]
    is_alone = len(motion.options) == 1
    return [(each["unit_id"], ("yes" if is_alone else each["key"]) in elected) for each in units]


def _find_honour(connection, motion):
    """Return the code and both names of a motion's honour: from a table, else from its title."""
    code = motion.subject.get("honour")
    tables = connection.execute(_TABLES, {"cluster_id": motion.cluster_id, "year": motion.year})
    for content in tables.scalars().all():
        for honour in json.loads(content).get("honours") or ():
            if honour["code"] == code:
                return code, honour["vi"], honour.get("en") or honour["vi"]
    named = _IN_TITLE.search(motion.title)
    name = _strip_prefix(named[0]) if named else "Khen thưởng"
    return code or _make_code(name), name, name if named else "a commendation"


# The rules for names and codes as they were at this revision, so that its result never changes.
_IN_TITLE = re.compile(
    r"(?:cờ|bằng khen|giấy khen|danh hiệu|huân chương)\b.*?(?= cho | đối với |\.?$)", re.IGNORECASE
)
_PREFIX = re.compile(r"^\s*(?:đề nghị tặng(?: thưởng)?|propose)\s+", re.IGNORECASE)


def _strip_prefix(name):
    bare = _PREFIX.sub("", name)
    return bare[:1].upper() + bare[1:]


def _make_code(name):
    apart = unicodedata.normalize("NFD", unicodedata.normalize("NFC", name).lower())
    bare = "".join(character for character in apart if unicodedata.category(character) != "Mn")
    folded = unicodedata.normalize("NFC", " ".join(bare.replace("đ", "d").split()))
    prefix = "CTD" if "cờ" in name.lower().split() else "KT"
    return f"{prefix}_{sha256(folded.encode()).hexdigest()[:8].upper()}"


def downgrade() -> None:
    op.drop_table('namedhonour')
    op.drop_table('honourchoice')
