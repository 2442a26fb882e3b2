"""Typed commands: read with their slots, shown for confirmation, and run by one press."""
