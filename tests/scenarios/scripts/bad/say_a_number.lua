-- expect: :2: say expects a string, not 5
say(5)
