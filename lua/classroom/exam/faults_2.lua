-- The faults of rules 2: the `plan` of night.lua. causes.c lists them, and selects the cause and the node for a seed.
-- Records are graded by replaying them, so a change that affects a night needs new rules.
local cause, number, reads_by_flags = ...

local plan = {
  names_lost_machines = true,
  fields = { "role", "master_host", "master_link_status", "connected_slaves", "min_slaves_good_slaves",
    "used_memory_human", "maxmemory_human", "errorstat_CLUSTERDOWN", "errorstat_NOREPLICAS", "errorstat_OOM",
    "errorstat_TRYAGAIN", "cluster_state", "cluster_slots_assigned", "cluster_slots_pfail", "cluster_slots_fail" },
}
local ON_REPLICA = { ["bus-port"] = true, ["no-failover"] = true, password = true }

-- The flag `admin` does not distinguish reading from changing. These subcommands read, as in CLIENT LIST.
local ADMIN_READS = { get = true, list = true, len = true, replicas = true, slaves = true, ["count-failure-reports"] = true,
  doctor = true, latest = true, history = true, histogram = true, graph = true, users = true, getuser = true }

---@param name string
---@param subcommand string
---@return boolean?
function plan.only_reads(name, subcommand)
  local reads = reads_by_flags[name .. "|" .. subcommand]
  if reads == nil then return reads_by_flags[name] end
  return reads or ADMIN_READS[subcommand]
end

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
-- A repair may act on those two and on `involved`, and apply the actions of `anywhere` to all nodes.
local faults = {}

faults["bus-port"] = function(night, replica, primary)
  return {
    -- As in the incident, opening the port includes the time until TCP tries to connect again: up to 64 s.
    evening = function() night.block(replica, "bus", firewall(replica, { port = "bus" }), "70s") end,
    outage = function() night.destroy(primary) end,
    remedy = '@:firewall { bus = "open" }\n@:failover { force = true }',
    anywhere = { "firewall", "config set cluster-replica-validity-factor", "config rewrite" },
  }
end

faults["client-port"] = function(night, primary)
  return {
    outage = function()
      night.block(primary, "client", firewall(primary, { port = "client" }))
      night.is_silent[primary] = true
    end,
    remedy = '@:firewall { client = "open" }',
    anywhere = { "firewall" },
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
    evening = function() -- as in the lab, its data never gets too old, so correcting the setting is enough
      configure(replica, "cluster-replica-no-failover yes cluster-replica-validity-factor 0")
    end,
    outage = function() night.destroy(primary) end,
    remedy = "@:failover { force = true }",
    anywhere = { "config set cluster-replica-no-failover", "config set cluster-slave-no-failover", "config rewrite" },
  }
end

function faults.password(night, replica, primary)
  return {
    evening = function()
      for _, node in ipairs(night.c.nodes) do configure(node, "min-replicas-to-write 1") end
    end,
    outage = function()
      replica:call "CONFIG SET masterauth old-secret"
      replica:call "CLIENT KILL TYPE master"
      night.log(replica, "unable to AUTH with masterauth: primary %s has no password", primary)
    end,
    remedy = [[@:call 'CONFIG SET masterauth ""']],
    anywhere = { "config set masterauth", "config set min-replicas-to-write", "config rewrite" },
  }
end

faults["open-slot"] = function(night, source)
  local primaries, target = night.c:primaries(), source
  while target == source do target = primaries[math.random(3)] end
  return {
    outage = function() night.open_slot(source, target) end,
    remedy = "c:fix()",
    involved = { night.c, target },
    anywhere = { "setslot", "cluster setslot" },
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
    anywhere = { "setslot", "cluster setslot", "addslotsrange", "cluster addslots", "cluster addslotsrange" },
  }
end

function faults.memory(night, primary)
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
    anywhere = { "config set maxmemory", "config rewrite" },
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
  local other = node:primary() or night.c:replicas_of(node)[1]
  local fault = faults[cause](night, node, other)
  fault.remedy = fault.remedy:gsub("@", "c." .. node)
  fault.involved = { node, other, table.unpack(fault.involved or {}) }
  return fault
end

return plan
