"""Sessions and motions before they open."""
