"""What administrators and the standing body see."""
