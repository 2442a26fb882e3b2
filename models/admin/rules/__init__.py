"""Reading a list of units, and naming what it leaves out."""
