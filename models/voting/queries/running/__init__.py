"""Votes that are open: their ballots, their progress and what holds them up."""
