-- expect: :2: more than 100000 task switches without virtual time advancing; a loop must wait for longer than 0
while true do wait "0s" end
