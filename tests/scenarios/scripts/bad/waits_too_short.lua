-- expect: :2: more than 500000 waits in one second of virtual time; wait longer, as in wait "1ms"
while true do wait "1us" end
