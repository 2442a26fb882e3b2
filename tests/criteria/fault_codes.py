"""The faults that a roster, a workbook and a YAML file can have."""

ROSTER_FAULT_CODES = frozenset(
    {
        "bad_slug",  # value: only small ASCII letters, digits, single hyphens between
        "bad_short_name",  # value: only letters, digits, hyphens and points between
        "too_few_units",  # count, limit
        "too_many_units",  # count, limit
        "duplicate_unit_code",  # value
        "duplicate_unit_name",  # value, unit: which has it too
        "duplicate_unit_short_name",  # value, unit
        "unknown_unit",  # value
        "dates_reversed",  # from, to
        "former_names_out_of_order",  # until, above
        "merged_into_self",
        "merged_in_a_circle",  # units
        "merged_without_end",  # unit: which took it in
        "term_overlaps",  # office, unit: which holds it, from, to: both hold it
        "no_head",  # from, to: the days without one
        "office_outside_membership",  # unit, from, to: when it is a member ("" for open)
        "person_outside_membership",  # unit, from, to
        "observer_with_unit",
        "unit_missing",  # role
        "appraiser_misplaced",  # unit: from outside without this role, or a member with it
        "duplicate_person",  # value
        "target_undecided",  # neither or both of value and not_assigned
        "duplicate_target",  # unit, criterion
    }
)
XLSX_FAULT_CODES = frozenset(
    {
        # the file
        "xlsx_unreadable",
        "xlsx_old_or_locked",
        "xlsx_too_large",  # limit: MB
        "xlsx_bomb",
        "xlsx_macros",
        "xlsx_too_many_cells",  # sheet, rows, columns
        "xlsx_not_ours",  # sheets: those there are
        "xlsx_other_document",
        # sheets and columns
        "xlsx_sheet_missing",  # sheet
        "xlsx_column_missing",  # heading
        "xlsx_column_twice",  # heading
        # cells
        "xlsx_formula",
        "xlsx_error_value",
        "xlsx_ambiguous_number",  # value
        # rows
        "xlsx_unknown_line",  # value
        "xlsx_line_twice",  # value
        "xlsx_parent_missing",
        "xlsx_parent_unknown",  # value
        "xlsx_parent_not_group",  # value
        "xlsx_parent_circle",  # value
        "xlsx_part_twice",
        "xlsx_owner_unknown",  # value: the code of the entry that a row belongs to
    }
)
YAML_FAULT_CODES = frozenset(
    {
        "yaml_too_large",
        "yaml_not_utf8",
        "yaml_syntax",
        "yaml_alias",
        "yaml_too_deep",
        "yaml_duplicate_key",
    }
)
