-- The fixed cost of a run.
report("seed", seed)
