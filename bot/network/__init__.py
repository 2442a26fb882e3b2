"""The web servers, what only one browser may read, and the way to other servers."""
