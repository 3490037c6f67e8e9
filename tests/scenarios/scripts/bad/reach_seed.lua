-- expect: :2: math.randomseed is not available: set the seed with --seed
math.randomseed(42)
