-- What Redis replied is shown as redis-cli shows it, and is the same table as ever.
local a = node { name = "a" }
wait "100ms"
a:addslotsrange(0, 16383)
wait "3s"
a:call("RPUSH", "l", "a", "b*c", "d\\e", "")
local list = a:call("LRANGE", "l", 0, -1)
expect(type(list) == "table" and #list == 4 and list[2] == "b*c", "a list is a table")
local count = 0
for _, word in pairs(list) do count = count + #word end
expect(count == 7 and table.concat(list, ",") == "a,b*c,d\\e,", "with all that tables can do")

local shown = '1) "a"\n2) "b*c"\n3) "d\\\\e"\n4) ""'
expect(tostring(list) == shown, "a list shows as in redis-cli")
expect(("%s"):format(list) == shown, "and so where it fills a place in a text")
expect("the list: " .. list == "the list: " .. shown, "and joined to a text")
say(list)
say("the list:\n%s", list)
print(list, 5)
report("list", list)

local nested = a:call [[EVAL "return {1, {'x', false, {}}, 'y'}" 0]]
expect(tostring(nested) == '1) (integer) 1\n2) 1) "x"\n   2) (nil)\n   3) (empty array)\n3) "y"', "lists in lists, too")
expect(tostring(a:call "LRANGE nosuch 0 -1") == "(empty array)", "an empty list")
local conn = a:connect()
conn:call "HELLO 3"
conn:call "HSET h f 1 g two"
expect(tostring(conn:call "HGETALL h") == '1# "f" => "1"\n2# "g" => "two"', "a map")
conn:close()

expect(a:cli "GET nosuch" == "(nil)", "cli returns what it printed")
a:kill()
expect(a:cli "PING" == "Could not connect to Redis at 10.0.0.1:6379: Connection refused", "nobody there")
