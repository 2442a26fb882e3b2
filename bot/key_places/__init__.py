"""Where the keys of secret votes lie, so that a copy of the installation's folder holds none."""
