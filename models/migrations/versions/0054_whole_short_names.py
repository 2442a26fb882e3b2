"""whole short names

Revision: 0054, after 0053
"""

import re

import sqlalchemy as sa
from alembic import op


revision = '0054'
down_revision = '0053'
branch_labels = None
depends_on = None

# As earlier versions abbreviated a name before they cut it to 24 characters.
ABBREVIATIONS = {
    r"(?:ủy|uỷ) ban nhân dân": "UBND",
    r"hội đồng nhân dân": "HĐND",
    r"mặt trận tổ quốc(?: việt nam)?": "MTTQ",
    r"trung học phổ thông": "THPT",
    r"trung học cơ sở": "THCS",
    r"bảo hiểm xã hội": "BHXH",
    r"quản lý thị trường": "QLTT",
}
LIMIT = 24
PLACEHOLDERS = ("Đại diện ", "Representative of ")


def restore(name: str, short_name: str) -> str:
    abbreviated = name
    for words, letters in ABBREVIATIONS.items():
        abbreviated = re.sub(words, letters, abbreviated, flags=re.IGNORECASE)
    for whole in (abbreviated, name):
        lost_end = short_name == whole[: LIMIT - 1].rstrip() + "…"
        lost_start = short_name.startswith("…") and whole.endswith(short_name[1:])
        if lost_end or lost_start:
            return abbreviated
    return short_name


def upgrade() -> None:
    with op.batch_alter_table('unitname') as table:
        table.alter_column(
            'short_name', existing_type=sa.String(60), type_=sa.String(200), existing_nullable=False
        )
    connection = op.get_bind()
    names = connection.execute(sa.text("SELECT DISTINCT unit_id, name, short_name FROM unitname"))
    for unit_id, name, cut in names.all():
        whole = restore(name, cut)
        if whole == cut:
            continue
        connection.execute(
            sa.text(
                "UPDATE unitname SET short_name = :whole "
                "WHERE unit_id = :unit AND name = :name AND short_name = :cut"
            ),
            {"whole": whole, "unit": unit_id, "name": name, "cut": cut},
        )
        for prefix in PLACEHOLDERS:
            connection.execute(
                sa.text(
                    "UPDATE person SET name = :whole WHERE name = :cut "
                    "AND id IN (SELECT person_id FROM mandate WHERE unit_id = :unit)"
                ),
                {"whole": (prefix + whole)[:120], "cut": prefix + cut, "unit": unit_id},
            )


def downgrade() -> None:
    op.execute("UPDATE unitname SET short_name = substr(short_name, 1, 60)")
    with op.batch_alter_table('unitname') as table:
        table.alter_column(
            'short_name', existing_type=sa.String(200), type_=sa.String(60), existing_nullable=False
        )
