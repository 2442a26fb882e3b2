"""The codes of the faults that a YAML file itself can have."""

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
