-- Experiment: 63 of 128 primaries crash at once, and their replicas compete for the same votes.
-- docs/guide/experiments/split-votes.md compares the result with that of real servers.
--
-- Try also:  --set ranked=true   --set latency=5ms   --set fsync=10ms   --profile valkey-9.1
title "63 of 128 primaries crash at once"

local shards, crashes = setting("shards", 128), setting("crashes", 63)
local latency, fsync = setting("latency", duration "50us"), setting("fsync", duration "1ms")
local LIMIT = duration "160s" -- that of the published experiment
assert(crashes >= 1 and 2 * crashes < shards, "crashes must be at least 1 and less than half of shards")

if setting("ranked", false) then profile { rules = { ["failed-shards-in-turn"] = true } } end
local c = cluster { primaries = shards, replicas = 1, node_timeout = "15s", formed = true,
                    link = { latency = latency, jitter = latency }, machine = { fsync_time = fsync } }
invariant "one winner"

local elections, promoted = 0, 0
on("election_started", function() elections = elections + 1 end)
on("election_won", function() promoted = promoted + 1 end)

local function has_recovered()
  return promoted >= crashes and #c:primaries() == shards and select(2, c:states()) == 0
end

step "The cluster runs"
say("%d shards have a primary and a replica each. The node timeout is 15 s.", shards)
wait "11s" -- each primary has pinged its replica, so no replication offset is 0

step "The crash"
for i = 1, crashes do c[i]:kill() end
local crashed_at = now()
say("%d primaries crash. A replica needs the votes of %d of the remaining %d.",
    crashes, shards // 2 + 1, shards - crashes)

-- A replica of Redis tries once in four node timeouts, so the elections come in rounds.
local promoted_first, round = nil, 1
while not has_recovered() and now() - crashed_at < LIMIT do
  wait "100ms"
  if now() - crashed_at == duration "60s" * round then
    say("After %d s, %d of %d replicas are promoted.", 60 * round, promoted, crashes)
    promoted_first, round = promoted_first or promoted, round + 1
  end
end

step "The result"
local recovered = has_recovered()
if recovered then
  say("All shards are served again after %s and %d elections.", now() - crashed_at, elections)
  report("recovered after", now() - crashed_at)
else
  say("After %s and %d elections, the cluster has not recovered: %d of %d shards have a primary.",
      LIMIT, elections, #c:primaries(), shards)
end
report("recovered", recovered and 1 or 0)
report("promoted within 60 s", promoted_first or promoted)
report("shards without a primary", shards - #c:primaries())
report("elections", elections)
expect(elections >= crashes, "every replica of a crashed primary has requested votes")
expect(#c:primaries() == shards - crashes + promoted, "each election that is won restores one shard")
