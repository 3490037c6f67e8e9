-- These uses of valkey-cli's atomic option are not in tests/real/terminal: one has a race on real servers, and one mixes Redis and Valkey.
local function drain(c)
  return terminal(("valkey-cli --cluster rebalance %s:6379 --cluster-weight %s=0 --cluster-use-atomic-slot-migration"):format(c[1].ip, c[1]:id()))
end

local valkey = cluster { primaries = 3, formed = true, keys = 300, profile = "valkey-9.1" }
local output = drain(valkey)
expect(valkey[2]:slots() == 8192 and valkey[3]:slots() == 8192, "the source gives away its last slot")
expect(not output:find "failed", "the tool reports no failure")
expect(valkey[2]:call "DBSIZE" + valkey[3]:call "DBSIZE" == 300, "the keys have moved")

local redis = cluster { primaries = 3, formed = true, profile = "redis-8.6" }
output = drain(redis)
expect(output:find "Atomic slot migration failed: ERR unknown subcommand 'MIGRATESLOTS'", "Redis refuses: %s", output)
expect(redis[1]:slots() == 5461, "the tool does not fall back to MIGRATE")
