-- expect: :2: say: the text has 100000 bytes; the limit is 2000
say(("x"):rep(100000))
