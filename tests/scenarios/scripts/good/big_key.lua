-- A hash with 300,000 fields is moved while the cluster is live. MIGRATE keeps its two servers busy; on a machine that has other work, too,
-- for longer than the node timeout: the others take the source for dead, and its replica is elected in the middle of the move (§9.6).
title "One key too big to move"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "600ms" }
c:create()
wait "5s"
local source, target = c.n3, c.n1
local fill = "for i = 1, 50000 do redis.call('HSET', KEYS[1], 'field:' .. ARGV[1] .. i, 'value-' .. i) end"
for part = 1, 6 do
  source:call("EVAL", fill, 1, "{foo}cart", part .. ":")
  wait "500ms"
end
target:call("CLUSTER", "SETSLOT", 12182, "IMPORTING", source:id())
source:call("CLUSTER", "SETSLOT", 12182, "MIGRATING", target:id())

-- What MIGRATE answers, how long it takes, and how long another client of the source waits meanwhile.
local function move(option)
  local begun, answer, why, busy, other = now(), nil, nil, nil, nil
  spawn(function()
    answer, why = source:call("MIGRATE", target.ip, target.port, "{foo}cart", 0, 60000, option)
    busy = now() - begun
  end)
  spawn(function()
    wait "1ms"
    source:call "PING"
    other = now() - begun
  end)
  wait "4s"
  return answer or why, busy, other
end

local answer, busy, other = move "COPY"
expect(answer == "OK" and busy > "50ms" and busy < "400ms", "an idle machine copies it in %s", busy)
expect(other > "50ms", "another client of the source waits for %s", other)
expect(c:owner(12000) == source, "nobody has missed the source")

source:slow(18) -- it gets an eighteenth of a processor
answer, busy = move "REPLACE"
expect(busy > "960ms" and busy < "1560ms", "a busy machine needs %s, more than the node timeout", busy)
expect(answer:find "CLUSTERDOWN", "by then the target takes no keys any more: %s", answer)
expect(c:owner(12000) ~= source, "a replica has taken the slots of the busy source")
source:slow(1)
wait "5s"
expect(source:call("ROLE")[1] == "slave", "the source has become a replica")
expect(c:owner(0) == target, "the target was busy for less than that, and stays")
