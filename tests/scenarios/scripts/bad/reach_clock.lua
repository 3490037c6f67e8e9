-- expect: :2: "os" is not available: scenarios cannot access the operating system; now() returns the virtual time
say(os.time())
