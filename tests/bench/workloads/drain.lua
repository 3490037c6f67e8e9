-- One of four primaries gives its slots away. Settings: keys and memory, in total.
local c = cluster { primaries = 4, replicas = 1, keys = { count = setting("keys", 8000), memory = setting("memory", "20MB") } }
wait "10s"
c:rebalance { weights = { [c.n4] = 0 } }
