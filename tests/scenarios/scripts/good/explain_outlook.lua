-- The outlook of c:explain() is compared with what the run then does.
local function new_cluster(prefix, options)
  options.prefix, options.formed, options.replicas = prefix, true, 1
  local c = cluster(options)
  wait "3s"
  return c
end
local function serves(c) return select(2, c:states()) == 0 and c:owner(0) and c:owner(9000) and c:owner(16383) end

-- A failover ends when the branch says, and a later question gets the remaining time.
local a = new_cluster("a", { primaries = 3, node_timeout = "2s" })
expect(a:explain().outlook_source == "state", "a healthy cluster at rest needs no branch")
a[1]:kill()
local first = a:explain { repairs = false }
wait "500ms"
local second = a:explain { repairs = false }
local took = wait_until(function() return serves(a) end, "10s")
expect(first.outlook_source == "branch" and first.outlook == "recovers" and not first.forecast:find "estimate", "%s", first.forecast)
expect(first.recovers_in == second.recovers_in + "500ms", "both questions give the same moment")
expect(took <= second.recovers_in and second.recovers_in < took + "200ms", "it took %s, not %s", took, second.recovers_in)

-- A cluster whose failover has been requested is not healthy, although no node table shows it.
local b = new_cluster("b", { primaries = 3, node_timeout = "2s" })
local replica = b:replicas_of(b[1])[1]
spawn(function() replica:call "CLUSTER FAILOVER" end)
wait "1us"
local requested = b:explain { repairs = false }
wait "1s"
expect(not requested.healthy and requested.causes[#requested.causes].nodes[1] == replica, "the failover is announced")
expect(replica:role() == "primary" and b:explain().healthy, "and it has happened")

-- The target of a migration dies with slots that its replica has not heard of, while the source is blocked in MIGRATE.
local c = new_cluster("c", { primaries = 4, node_timeout = "3s", keys = 40000 })
c:reshard { slots = 1500, from = c[1], to = c[3], background = true }
wait "50ms"
expect(c:explain { repairs = false }.forecast:find "remaining steps", "the outlook of a working reshard names its limit")
wait "100ms"
on("call_sent", function(e)
  if e.command:find "^MIGRATE" and c[3]:status() == "running" then c[3]:power_off() end
end)
wait "7s"
local blocked = c:explain { repairs = false }
expect(c[1]:reasons().block.id == "migrate" and c[1]:reasons().block.peer == c[3], "the source is blocked")
expect(blocked.outlook == "stays" and blocked.outlook_source == "branch", "%s", blocked.forecast)
expect(tostring(blocked):find("Later: %*" .. c[3].name .. "%* is marked FAIL and has no replica"), "the cause that arises later is named")
expect(not wait_until(function() return serves(c) end, "100s"), "the cluster stays down")

-- A diagnosis has the sentences of the captions: as the short form of a cause, or among the reasons.
local r = new_cluster("r", { primaries = 3, node_timeout = "2s" })
r:replicas_of(r[1])[1]:freeze()
r[1]:kill()
wait "6s"
local stuck = r:explain { repairs = false }
expect(stuck.causes[1].id == "no-replica" and stuck.causes[1].reason_id == "replica-unavailable", "%s", stuck.causes[1].short)
expect(stuck.reasons[1].reason_id == "failed-owner" and stuck.reasons[1].nodes[1]:state() == "fail", "%s", stuck.reasons[1].short)
