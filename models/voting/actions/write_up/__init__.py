"""Write up a meeting afterwards, by the actions of a live one."""
