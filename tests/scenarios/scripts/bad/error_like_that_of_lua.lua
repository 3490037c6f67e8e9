-- expect: :2: not enough memory
assert(false, "not enough memory")
