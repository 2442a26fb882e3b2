"""Opens every screen that the demo's people can reach, and checks its look on a small phone."""
