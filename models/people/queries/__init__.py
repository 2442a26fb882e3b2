"""Units and their people as frozen states."""
