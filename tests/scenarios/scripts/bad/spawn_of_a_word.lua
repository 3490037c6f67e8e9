-- expect: :2: wait: 5 has no unit; write a duration such as "5s" or "500ms"
spawn(wait, 5)
say "x"
