-- Files as people have them: redis.conf with ports and renamed commands, nodes.conf with an old address.
title "Files that people have"

step "Six servers on one machine have ports of their own"
local function server(port)
  return node("port " .. port .. "\ncluster-enabled yes\ncluster-node-timeout 2000\n")
end
local a, b = server(7000), server(7001)
expect(a.port == 7000 and a:call("CONFIG", "GET", "port")[2] == "7000", "port counts")
expect(a:call("CLUSTER", "MEET", b.ip, 7001) == "OK", "MEET with that port")
expect(wait_until(function() return a:sees(b) and b:sees(a) end, "10s"), "they know each other")
expect(a:nodes():find(":7000@17000 myself", 1, true), "CLUSTER NODES has the ports")

step "A bus port at which nobody listens"
local late = node { name = "late", node_timeout = "2s", cluster_announce_bus_port = 16380 }
late:meet(a)
wait "500ms"
expect(a:nodes():find "handshake", "a looks for it")
wait "10s"
expect(not a:sees(late) and late:sees(a), "a gives up; late believes to be in")

step "Commands with other names, and a host name"
local hard = node 'rename-command FLUSHALL ""\nrename-command CONFIG hidden\ncluster-announce-hostname r1.example.com\n'
local _, why = hard:call "FLUSHALL"
expect(why:find "unknown command", "FLUSHALL is forbidden: %s", why)
_, why = hard:call "CONFIG GET maxmemory"
expect(why:find "unknown command", "CONFIG has another name: %s", why)
expect(hard:call("HIDDEN", "GET", "maxmemory")[2] == "0", "this one, in any case")
expect(hard:nodes():find("@16379,r1.example.com myself", 1, true), "CLUSTER NODES has the host name")

step "What cannot be is refused with its remedy"
for line, remedy in pairs {
  ['rename-command FLUSHAL ""'] = 'there is no command "FLUSHAL"', ["rename-command FLUSHALL get"] = 'there is a command "get" already',
  ["rename-command FLUSHALL"] = "takes a command and its new name", ["user alice on >secret (+get ~x)"] = "does not model selectors",
  ["loadmodule /usr/lib/redisearch.so"] = "a virtual node does not support modules", ["port 0"] = "write port 6379",
} do
  local ok, wrong = pcall(node, line)
  expect(not ok and wrong:find(remedy, 1, true), "%s: %s", line, wrong)
end
expect(pcall(node, "user default on nopass sanitize-payload ~* &* +@all"), "the line that redis-server writes itself")

step "An old address in nodes.conf"
local c = cluster { name = "c", node_timeout = "2s" }
c:create()
wait "3s"
c.c1:kill()
local file = c.c1:conf():gsub(c.c2.ip:gsub("%.", "%%.") .. ":", "192.0.2.2:")
c.c1:write_nodes(file)
c.c1:restart()
expect(c.c1:wait_ready "10s", "such a file is accepted")
expect(wait_until(function() return c.c1:sees(c.c2).connected end, "10s"), "c2 is found again: it pings c1")
expect(c.c1:nodes():find(c.c2.ip .. ":6379", 1, true), "and the new address is in the table")
