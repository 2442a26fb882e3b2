"""Invented year-end conferences, and a head who tells them."""
