"""From an order for a vote to the vote that decides a review's scores, honours or offices."""
