-- Experiment: a third of the 1,000 primaries of a Valkey cluster are killed. How long does the recovery take?
-- docs/guide/experiments/large-cluster.md compares the result with that of real servers.
--
-- Try also:  --set crashes=499   --set shards=100 --set crashes=33   --set immediate=false   --set fsync=10ms
title "Mass failure among 2,000 nodes"

local shards, crashes = setting("shards", 1000), setting("crashes", 330)
local latency, fsync = setting("latency", duration "50us"), setting("fsync", duration "1ms")
local LIMIT = duration "175s" -- after that, the data of a replica is too old for an election
assert(crashes >= 1 and 2 * crashes < shards, ("crashes is %d; use --set crashes=N, with at least 1 and less than half of shards"):format(crashes))

profile(setting("profile", "valkey-9.1"))
-- In Valkey 9.0, even the replica whose turn it is waits for its election delay.
if not setting("immediate", true) then profile { rules = { ["best-replica-at-once"] = false } } end

step "The cluster runs"
say("%d shards have a primary and a replica each. The node timeout is 15 s.", shards)
wait "1ms" -- shows the text before the nodes start, which takes a while
local c = cluster { primaries = shards, replicas = 1, node_timeout = "15s", formed = true, save = "",
                    cluster_require_full_coverage = false, cluster_allow_reads_when_down = true,
                    link = { latency = latency, jitter = latency }, machine = { fsync_time = fsync } }

-- Records the time of the first event of a type. There can be a million of them, so the handler stops itself.
local first = {}
for _, event in ipairs { "suspected", "failed", "election_won" } do
  local handler
  handler = on(event, function(e)
    first[event] = first[event] or e.time
    handler:stop()
  end)
end
local elections, promoted = 0, 0
on("election_started", function() elections = elections + 1 end)
on("election_won", function() promoted = promoted + 1 end)

local function has_recovered()
  return promoted >= crashes and #c:primaries() == shards and select(2, c:states()) == 0
end

for i = 1, shards do c[i]:feed(512) end -- Valkey delays the election of a replica that has never received data
wait "2s"

step "The crash"
for i = 1, crashes do c[i]:kill() end
local crashed_at = now()
say("%d primaries are killed.", crashes)
local progress = every("5s", function() say("%d of %d replicas are promoted.", promoted, crashes) end)
while not has_recovered() and now() - crashed_at < LIMIT do wait "100ms" end
progress:stop()

step "The result"
if expect(has_recovered(), "all slots are served again, and every node reports ok") then
  say("The cluster has recovered %s after the first PFAIL, with %d elections.", now() - first.suspected, elections)
  report("recovery", now() - first.suspected) -- the published measure
  report("crash to first PFAIL", first.suspected - crashed_at)
  report("first PFAIL to first FAIL", first.failed - first.suspected)
  report("first promotion to recovery", now() - first.election_won)
  expect(promoted == crashes, "only the crashed primaries are replaced")
end
report("shards without a primary", shards - #c:primaries())
report("elections", elections)
