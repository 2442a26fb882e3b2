"""What a person can do and see: plain functions, no platform."""

import models  # noqa: F401 - makes the released names of this package importable, too
