-- expect: :2: wait: the duration "-5s" is negative
wait "-5s"
