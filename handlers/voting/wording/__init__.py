"""Motions, votes and results in the words that screens, letters and papers share."""
