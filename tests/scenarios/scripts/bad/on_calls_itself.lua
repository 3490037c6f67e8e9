-- expect: :2: more than 100000 task switches without virtual time advancing; a loop must wait for longer than 0
on("say", function() say "again" end)
say "once"
wait "1s"
