"""Seeded reviews in which units are late, absent, silent or opposed."""
