"""Read an answer that is given as a sentence; `answers.py` is the way in.

Each compiled pattern has an example: a sentence as it is typed, with its English. Most patterns see
only a part of it, after `sentences.py` has standardized it. The example is the docstring of a named
pattern, and the comment above a row of rewrites. `test_pattern_examples.py` checks them all.
"""
