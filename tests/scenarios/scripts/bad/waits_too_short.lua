-- expect: :2: more than 500000 waits within a second
while true do wait "1us" end
