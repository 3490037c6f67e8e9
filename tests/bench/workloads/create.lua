-- 300 nodes are joined as by redis-cli --cluster create. The run ends when all agree, also on the roles.
local c = cluster { primaries = 150, replicas = 1, node_timeout = "15s" }
c:create()
repeat wait "1s" until c:converged() or now() >= "10min"
expect(c:converged(), "the cluster converges: %s", c:disagreement())
