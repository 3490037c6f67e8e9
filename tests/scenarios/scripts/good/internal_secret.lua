-- The internal secret of Redis 8.6 travels in heartbeats, and is not saved (protocol.md §13.3).
profile "redis-8.6"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }

---@param member Node
---@return any checksum
local function secret(member) return (member:call "DEBUG INTERNAL_SECRET") end

---@param members Node[]
---@return boolean
local function agree(members)
  for _, member in ipairs(members) do
    if secret(member) ~= secret(c.n1) then return false end
  end
  return true
end

expect(math.type(secret(c.n1)) == "integer" and agree(c.nodes), "a formed cluster has one secret")

c.n4:kill()
isolate(c.n4)
c.n4:restart()
wait "1s"
expect(not agree { c.n4 }, "a new process has its own, although it knows the same nodes")
heal()
wait "5s"
expect(agree(c.nodes), "heartbeats restore the agreement")

local newcomer = node { node_timeout = "2s" }
wait "100ms"
local theirs, ours = secret(newcomer), secret(c.n1)
expect(theirs ~= ours, "a node outside the cluster has another")
newcomer:meet(c.n1)
wait "5s"
expect(agree(c.nodes) and agree { newcomer }, "all agree after MEET")
expect(secret(c.n1) == theirs or secret(c.n1) == ours, "on one of the two")
