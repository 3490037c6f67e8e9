-- Free play from six empty nodes on 127.0.0.1:7000 to 7005, configured as in the cluster tutorials of Redis and Valkey.
title "Free play: six empty nodes"
profile(setting("profile", "redis-8.12"))

local c = cluster { primaries = 6, ip = "127.0.0.1", port = 7000, node_timeout = "5s", appendonly = true }
wait "1s"
expect(not c:converged(), "the nodes are no cluster yet")
