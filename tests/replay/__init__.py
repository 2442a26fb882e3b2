"""The replay: the conversation tests run on two checkouts, and what differs is printed."""
