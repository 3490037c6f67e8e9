title "From three to four primaries"
local c = cluster { primaries = 3, replicas = 1, keys = 50000 }
c:client { name = "shop", rate = 500, keys = "key:{1..50000}", mix = { get = 4, set = 1 } }
wait "5s"
local primary, replica = node {}, node {}
c:add_node(primary)
wait "2s"
c:add_node(replica, { replica_of = primary })
wait "8s"
c:rebalance { use_empty = true }
wait "10s"
