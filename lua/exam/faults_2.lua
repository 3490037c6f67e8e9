-- The faults of rules 2: the `plan` of night.lua. causes.c lists them, and selects the cause and the node for a seed.
-- Records are graded by replaying them, so a change that affects a night needs new rules.
local cause, number = ...

local plan = {
  names_lost_machines = true,
  fields = { "role", "master_host", "master_link_status", "connected_slaves", "min_slaves_good_slaves",
    "used_memory_human", "maxmemory_human", "errorstat_CLUSTERDOWN", "errorstat_NOREPLICAS", "errorstat_OOM",
    "errorstat_TRYAGAIN", "cluster_state", "cluster_slots_assigned", "cluster_slots_pfail", "cluster_slots_fail" },
}
local ON_REPLICA = { ["bus-port"] = true, ["no-failover"] = true, password = true }

local function configure(node, directive)
  node:call("CONFIG SET " .. directive)
  node:call "CONFIG REWRITE"
end

-- The first name of this form whose slot is well inside the range of the primary.
local function name_on(c, primary, format)
  for i = 1, math.maxinteger do
    local slot = slot_of(format:format(i))
    if c:owner((slot - 10) % 16384) == primary and c:owner((slot + 10) % 16384) == primary then
      return format:format(i)
    end
  end
end

-- Each gets the faulty node and the other node of its shard. In a remedy, @ is the faulty node.
local faults = {}

faults["bus-port"] = function(night, replica, primary)
  return {
    evening = function() night.block(replica, "bus", firewall(replica, { port = "bus" })) end,
    outage = function() night.destroy(primary) end,
    remedy = '@:firewall { bus = "open" }\nwait "70s"\n@:failover { force = true }',
  }
end

faults["client-port"] = function(night, primary)
  return {
    outage = function()
      night.block(primary, "client", firewall(primary, { port = "client" }))
      night.is_silent[primary] = true
    end,
    remedy = '@:firewall { client = "open" }',
  }
end

function faults.partition(night, primary, replica)
  return {
    evening = function() night.destroy(replica) end,
    outage = function() night.block(primary, "cable", isolate(primary)) end,
    remedy = "@:plug_in()",
  }
end

function faults.crashed(night, primary, replica)
  return {
    evening = function() night.destroy(replica) end,
    outage = function() primary:kill() end,
    remedy = "@:restart()",
  }
end

function faults.frozen(night, primary, replica)
  return {
    evening = function() night.destroy(replica) end,
    outage = function() primary:freeze() end,
    remedy = "@:thaw()",
  }
end

faults["no-failover"] = function(night, replica, primary)
  return {
    evening = function() configure(replica, "cluster-replica-no-failover yes") end,
    outage = function() night.destroy(primary) end,
    remedy = "@:failover { force = true }",
  }
end

function faults.password(night, replica, primary)
  return {
    evening = function()
      for _, node in ipairs(night.c.nodes) do configure(node, "min-replicas-to-write 1") end
    end,
    outage = function()
      configure(replica, "masterauth old-secret")
      replica:call "CLIENT KILL TYPE master"
      night.log(replica, "unable to AUTH with masterauth: primary %s has no password", primary)
    end,
    remedy = [[@:call 'CONFIG SET masterauth ""']],
  }
end

faults["open-slot"] = function(night, source)
  local primaries, target = night.c:primaries(), source
  while target == source do target = primaries[math.random(3)] end
  return {
    outage = function() night.open_slot(source, target) end,
    remedy = "c:fix()",
    involved = { night.c, table.unpack(primaries) }, -- SETSLOT NODE goes to every primary
  }
end

function faults.unassigned(night, primary)
  local slot = slot_of(name_on(night.c, primary, "order:%d"))
  return {
    outage = function()
      primary:call("CLUSTER", "DELSLOTS", slot)
      wait "10ms" -- a heartbeat in flight would assign it again
      for _, node in ipairs(night.c.nodes) do node:call("CLUSTER", "DELSLOTS", slot) end
    end,
    remedy = ('@:call "CLUSTER ADDSLOTS %d"'):format(slot),
    involved = { night.c },
  }
end

function faults.memory(night, primary, replica)
  local key = name_on(night.c, primary, "report:%d")
  return {
    evening = function()
      for _, node in ipairs(night.c.nodes) do configure(node, "maxmemory 4mb") end
    end,
    outage = function()
      primary:call("SETRANGE", key, 4 * 1024 * 1024, ".")
      night.log(primary, "nightly job: stored the key %s, which it can rebuild", key)
    end,
    remedy = ('@:call "DEL %s"'):format(key),
    involved = { replica }, -- a higher limit belongs on both
  }
end

---@param c Cluster
---@return string tag of the carts
function plan.tag(c) return name_on(c, c[number]:primary() or c[number], "{cart%d}") end

---@param c Cluster
---@param primary Node
---@param replica Node
---@return boolean swaps whether the two exchange their roles in the evening
function plan.swaps(c, primary, replica)
  if c[number] ~= primary and c[number] ~= replica then return math.random(2) == 1 end
  return c[number] == (ON_REPLICA[cause] and primary or replica)
end

---@param night table
---@return table fault
function plan.fault(night)
  local node = night.c[number]
  local fault = faults[cause](night, node, node:primary() or night.c:replicas_of(node)[1])
  fault.remedy = fault.remedy:gsub("@", "c." .. node)
  fault.involved = { node, table.unpack(fault.involved or {}) }
  return fault
end

return plan
