"""The clocks, and the scheduler of background jobs."""
