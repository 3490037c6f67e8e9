-- expect: :2: string.format: %p is not supported, because addresses are not deterministic
say(string.format("%p", {}))
