-- expect: :2: "load" is not available: scenarios cannot load code
load("return 1")()
