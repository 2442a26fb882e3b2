"""The wheel's only top-level package, `thidua_bot`, which contains the program's packages.

Nested there, their names cannot collide with other distributions'.
"""

import sys
from pathlib import Path


def launch() -> None:
    """Run `thidua`, with the program's packages first on the import path."""
    sys.path.insert(0, str(Path(__file__).parent))
    from bot.__main__ import main

    main()
