"""What a review must come to, worked out without any of the program's code."""
