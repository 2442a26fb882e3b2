"""What administrators and the standing body do. The caller has checked their sign-in."""
