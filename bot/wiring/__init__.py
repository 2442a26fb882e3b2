"""Puts the inbox, the senders, the jobs and the notifiers together."""
