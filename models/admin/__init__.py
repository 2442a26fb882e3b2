"""Administration: who runs the installation in a browser, and what they do for its clusters."""
