"""Channels, storage, jobs and commands: the only package that awaits or commits."""

import os

# Durations from python-telegram-bot as timedelta: the form that its next version keeps.
os.environ.setdefault("PTB_TIMEDELTA", "true")

__version__ = "0.11.0"
