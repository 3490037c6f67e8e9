-- expect: :2: say: the format has 1 placeholder such as %s or %d, but 2 values are given
say("%s", 1, 2)
