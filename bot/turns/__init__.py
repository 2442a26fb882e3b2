"""Incoming updates: the inbox, and the transaction (a turn) that handles each of them."""
