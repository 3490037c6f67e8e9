-- What is written with call(...) is stored byte by byte, whatever the bytes are.
local c = cluster { primaries = 1, replicas = 0 }
c.n1:call "CLUSTER ADDSLOTSRANGE 0 16383"
wait "3s"
local all = {}
for i = 0, 255 do all[i + 1] = string.char(i) end
local value = table.concat(all)
c.n1:call("SET", value, value)
expect(c.n1:call("STRLEN", value) == 256 and c.n1:call("GET", value) == value, "all 256 bytes")
expect(c.n1:call("SET k \"ab\0cd\"") == "OK" and c.n1:call("STRLEN k") == 5, "in a line of one text, too")
expect(c.n1:call("SET", "empty", "") == "OK" and c.n1:call("STRLEN", "empty") == 0, "no byte at all")
expect(c.n1:call("HSET", "h", "a\0b", "1") == 1 and c.n1:call("HGET", "h", "a\0b") == "1", "in a field")
expect(c.n1:call("HGET", "h", "a") == nil, "which does not end at the zero")
