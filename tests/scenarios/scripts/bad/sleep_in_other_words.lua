-- expect: :2: "sleep" is not available: use wait("5s")
sleep(5)
