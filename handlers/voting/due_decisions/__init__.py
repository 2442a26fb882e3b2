"""What a review has yet to decide, what each decision waits for, and which comes next."""
