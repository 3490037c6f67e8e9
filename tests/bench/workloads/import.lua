-- Six nodes that receive the keys of `--rdb`. Setting: keys, the number in the file.
local keys = setting("keys", 0)
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
wait "10s"
local copies = 0
for _, each in ipairs(c:replicas()) do copies = copies + each:call "DBSIZE" end
expect(c:info().keys == keys and copies == keys, "%d keys, and %d on the replicas", c:info().keys, copies)
