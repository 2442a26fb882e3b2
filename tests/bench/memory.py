"""The peak memory of the current process."""

import re
from pathlib import Path


def read_peak_mib():
    """Return the peak resident MiB. Unlike `ru_maxrss`, it is not inherited from the parent."""
    return int(re.search(r"VmHWM:\s*(\d+)", Path("/proc/self/status").read_text())[1]) / 1024
