-- expect: :2: "True" is not available: use true
expect(True)
