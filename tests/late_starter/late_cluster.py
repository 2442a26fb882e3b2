"""A cluster of eight units that has done nothing until 25 December."""

import yaml

from bot.files.import_export import (
    SAMPLES,
    import_cluster,
    import_criteria,
    read_cluster,
    read_criteria,
)
from handlers.toolkit.i18n import translator

CODE = "cum-11"


def import_late_cluster(session, folder, now, *, has_grades=False):
    """Import the roster, and the sample criteria, which are not the cluster's own."""
    t = translator("vi")
    roster = yaml.safe_load((SAMPLES / "clusters" / f"{CODE}.yaml").read_text("utf-8"))
    roster["units"] = roster["units"][:8]
    codes = {unit["code"] for unit in roster["units"]}
    roster["people"] = [person for person in roster["people"] if person.get("unit") in codes]
    path = folder / "cluster.yaml"
    path.write_text(yaml.safe_dump(roster), "utf-8")
    import_cluster(session, read_cluster(path, t), now)
    table = read_criteria(SAMPLES / "criteria" / "co-quan-trung-uong.yaml", t)
    # An uploaded table inherits the rules of the one before it, and hers has to start with none.
    table = {key: value for key, value in table.items() if key != "honours"}
    if not has_grades:
        table["origins"] = {"grades": "default"}
    import_criteria(session, CODE, table, now, adopted=True)
