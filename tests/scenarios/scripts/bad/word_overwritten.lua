-- expect: :2: assigning to profile has no effect; select a profile with --profile or cluster { profile = ... }, or write local profile
profile = "valkey-8.0"
