-- What a primary sends and keeps for its replicas (protocol.md §10.1, §10.3, §10.4).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "30s", repl_backlog_size = 20000, repl_timeout = "5s",
  repl_ping_replica_period = "1s", repl_diskless_sync_delay = 0 }
c:create()
wait "10s"
local primary, heir = c.n1, c:replicas_of(c.n1)[1]
local function info(node, name) return tonumber(node:call("INFO"):match("\n" .. name .. ":(%d+)")) end
local function counts() return info(primary, "sync_full") .. " " .. info(primary, "sync_partial_ok") .. " " .. info(primary, "sync_partial_err") end
expect(counts() == "1 0 1", "the replica asked to go on with its own history and got a copy: %s", counts())

-- The first write says which database it is about: 23 bytes more.
local function grows()
  local before = primary:offset()
  primary:call("SET", "{06S}a", "1")
  return (primary:offset() - before) % 14 -- PINGs count 14
end
expect(grows() == 55 % 14 and grows() == 32 % 14, "SELECT comes once")

-- The backlog loses whole blocks of some 20 KB, and only those it does not need.
local wall = cut(primary, heir)
wait "8s"
for _ = 1, 38 do primary:call("SET", "{06S}b", string.rep("x", 1000)) end
expect(info(primary, "repl_backlog_histlen") > 39000, "nearly twice its size is kept")
wall:heal()
wait "10s"
expect(counts() == "1 1 1", "the replica went on: %s", counts())
wall = cut(primary, heir)
wait "8s"
for _ = 1, 62 do primary:call("SET", "{06S}b", string.rep("x", 1000)) end
expect(info(primary, "repl_backlog_first_byte_offset") % 20440 == 1, "whole blocks are gone")
wall:heal()
wait "10s"
expect(counts() == "2 1 2", "too much was missed: %s", counts())
expect(primary:call "CONFIG RESETSTAT" == "OK" and counts() == "0 0 0", "the counts begin anew")

expect(primary:call("CONFIG", "SET", "repl-backlog-size", "500") == "OK", "it is raised")
expect(primary:call("CONFIG", "GET", "repl-backlog-size")[2] == "16384", "to one block")

-- Replicas that are in time are counted once a second; without a lag the rule is off.
primary:call("CONFIG", "SET", "min-replicas-to-write", "1", "min-replicas-max-lag", "2")
expect(primary:call("SET", "{06S}a", "1") == "OK", "one replica is there")
heir:kill()
expect(primary:call("SET", "{06S}a", "1") == nil, "none is left")
primary:call("CONFIG", "SET", "min-replicas-max-lag", "0")
expect(primary:call("SET", "{06S}a", "1") == "OK", "no lag, no rule")
