-- expect: :2: "dofile" is not available: a scenario is a single file
dofile "other.lua"
