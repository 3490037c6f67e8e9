-- expect: :2: report "took" expects a value
report("took", nil)
