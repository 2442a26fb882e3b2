"""Backups: the archive, making and restoring one, and the nightly schedule."""
