-- expect: :2: string.rep: the result would exceed 8 MiB
say(("x"):rep(1 << 40))
