"""Points for another unit, as appraisers, peers and the head type and confirm them."""
