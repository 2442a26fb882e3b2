"""Released names of the Zalo channel that the program no longer uses."""

LOOKUP_SECONDS = 10
