"""The verbs of the audit log that rules read back. Stored rows hold them, so no value may change.

A verb that serves one rule alone may be named beside that rule instead.
"""

# People and their seats
SEAT_TAKEN = "joined"
SEAT_MOVED = "moved"
SEAT_ENDED = "ended"
SEAT_RESTORED = "named again"
PERSON_RENAMED = "renamed"
GROUP_BARRED = "barred"

# A sheet and its items
ANSWERED = "answered"
ANNOTATED = "annotated"
UNDONE = "undid"
EVIDENCE_ATTACHED = "attached"
EVIDENCE_LINKED = "linked"
EVIDENCE_DESCRIBED = "described"
EVIDENCE_REMOVED = "removed"
COMPUTED = "computed"
SHEET_RETURNED = "returned"
CROSS_SCORED = "cross-scored"
APPRAISED = "appraised"
OBJECTED = "objected"
OBJECTION_DECLINED = "kept"
OBJECTION_ACCEPTED = "accepted"
OBJECTION_VOTED = "answered-by-vote"

# Criteria and the score table
CRITERIA_DRAFTED = "drafted"
CRITERIA_SWAPPED = "table-swapped"
TABLE_OPENED = "opened-table"
POINTS_AGREED = "agreed-points"
GROUND_RECORDED = "blocked"
GROUND_LIFTED = "lifted"
PROXY_ENTERED = "proxy-entered"
PROXY_RETIRED = "proxy-retired"
SHEET_UNRANKED = "unranked"
SHEET_RANKED = "ranked"
TABLE_EVENTS = (
    GROUND_RECORDED,
    GROUND_LIFTED,
    PROXY_ENTERED,
    PROXY_RETIRED,
    SHEET_UNRANKED,
    SHEET_RANKED,
)
"""These can change a ranking, although they change no single item."""
TABLE_REOPENED = "reopened"
TABLE_PUBLISHED = "published"

# Meetings, votes and the dossier
ROLL_OPENED = "roll-opened"
ATTENDEE_NAMED = "named"
LAST_CALL_ANNOUNCED = "last-call-announced"
MEETING_ENDED = "meeting-ended"
MOTION_OPENED = "motion-opened"
MOTION_VOIDED = "motion-voided"
"""Its new value lists the units that had voted."""
HAND_ENTERED = "hand-entered"
"""Any change of a hand, also its removal."""
PAPER_COUNTED = "paper-counted"
SLIPS_ENTERED = "slips-entered"
"""Its new value has the head's figures of a vote on slips that she has written up."""
SECONDED = "second-office"
"""A second office has confirmed a change; its new value names the request."""
ABSENCE = "extended-for-absence"
"""Its time is when the absence began, and its new value when it ended."""
VOTERS_REMINDED = "votes-reminded"
HONOUR_FORWARDED = "honour-forwarded"
PAPERS_UNFINISHED = "papers unfinished"
