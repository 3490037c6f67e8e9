-- expect: :2: say: value 1 does not match its placeholder: number expected, got string
say("%d nodes", "three")
