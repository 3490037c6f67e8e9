-- The faults of rules 1: the `plan` of night.lua for records up to version 1.0.
-- Their points depend on every random draw here, and on the order of the draws.
local plan = {
  fields = { "role", "master_host", "master_link_status", "connected_slaves", "uptime_in_seconds", "used_memory_human",
    "maxmemory_human", "aof_last_write_status", "rdb_last_bgsave_status", "cluster_state", "cluster_slots_ok",
    "cluster_slots_pfail", "cluster_slots_fail", "cluster_known_nodes", "cluster_size" },
}

local order = { "port", "disk", "clock", "cut", "frozen", "slot", "copy", "address", "memory" }

-- Each gets a primary, its replica, and a second primary.
local words_of = {
  port = function(_, replica) return "the bus port of " .. replica .. " is closed" end,
  disk = function(primary) return "the disk of " .. primary .. " is full" end,
  clock = function(_, _, second) return "the clock of " .. second .. " is wrong" end,
  cut = function(primary, _, second) return primary .. " and " .. second .. " are partitioned from the cluster" end,
  frozen = function(primary) return "the process of " .. primary .. " is frozen" end,
  slot = function(primary, _, second) return "a slot is partly migrated from " .. primary .. " to " .. second end,
  copy = function(primary, replica) return replica .. " has no copy of the data of " .. primary end,
  address = function(primary) return primary .. " announces an old address" end,
  memory = function(primary) return "the memory of " .. primary .. " is full" end,
}

-- What happens in the evening, and what at three o'clock. a and b are primaries, and ar is the replica of a.
local function faults_of(night, a, ar, b)
  local block, destroy = night.block, night.destroy
  return {
    port = { function() block(ar, "bus", firewall(ar, { port = "bus" })) end, function() destroy(a) end },
    disk = { nil, function() a:fill_disk() end },
    clock = { nil, function()
        b:set_clock { behind = "4h" }
        night.wrong[b] = -4 * 3600
        destroy(a)
      end },
    cut = { nil, function()
        block(a, "cable", isolate(a))
        block(b, "cable", isolate(b))
      end },
    frozen = { function() ar:kill() end, function() a:freeze() end },
    slot = { nil, function() night.open_slot(a, b) end },
    copy = { function()
        block(a, "client", firewall(a, { port = "client", from = ar }))
        ar:restart()
      end, function() a:kill() end },
    address = { function() ar:kill() end, function()
        a:call "CONFIG SET cluster-announce-ip 10.0.9.9"
        a:call "CONFIG REWRITE"
      end },
    memory = { nil, function()
        a:call "CONFIG SET maxmemory 1mb"
        a:call "CONFIG REWRITE"
      end },
  }
end

local function pick_nodes(c)
  local primaries, first, step = c:primaries(), math.random(3), math.random(2)
  return primaries[first], c:replicas_of(primaries[first])[1], primaries[(first + step - 1) % 3 + 1]
end

-- Four causes in random order, a line each, and the position of the right one.
local function offer(c, chosen, sentence)
  local offered, is_offered = { sentence }, { [chosen] = true }
  while #offered < 4 do
    local name = order[math.random(#order)]
    if not is_offered[name] then offered[#offered + 1] = words_of[name](pick_nodes(c)) end
    is_offered[name] = true
  end
  for i = 4, 2, -1 do
    local k = math.random(i)
    offered[i], offered[k] = offered[k], offered[i]
  end
  for i, each in ipairs(offered) do
    if each == sentence then return table.concat(offered, "\n"), i end
  end
end

local READING = { info = true, ping = true, get = true, role = true, time = true, dbsize = true, exists = true, ttl = true }
local READING_CLUSTER = { info = true, nodes = true, slots = true, shards = true, keyslot = true, countkeysinslot = true,
  getkeysinslot = true, myid = true }

---@param name string
---@param subcommand string
---@return boolean?
function plan.only_reads(name, subcommand)
  return READING[name] or (name == "cluster" and READING_CLUSTER[subcommand]) or (name == "config" and subcommand == "get")
end

function plan.tag() return ({ "{cart}", "{bill}", "{note}" })[math.random(3)] end

function plan.swaps() return math.random(2) == 1 end

---@param night table
---@return table fault
function plan.fault(night)
  local c, chosen = night.c, order[math.random(#order)]
  local a, ar, b
  repeat a, ar, b = pick_nodes(c) until chosen ~= "slot" or a == c:owner(night.slot)
  local causes, right = offer(c, chosen, words_of[chosen](a, ar, b))
  local steps = faults_of(night, a, ar, b)[chosen]
  return { evening = steps[1], outage = steps[2], causes = causes, right = right }
end

return plan
