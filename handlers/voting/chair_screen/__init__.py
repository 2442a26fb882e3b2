"""The chair's screen: a meeting step by step, with one next action."""
