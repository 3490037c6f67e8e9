-- Writes keys throughout a run, and remembers those that WAIT has confirmed.
local core = require "core"
local duration, tables = require "base.duration", require "base.tables"
local registry = require "hosts.registry"
local keyslot = require "keyslot"

local writer = {}
local TAGS = { "b", "c", "a" } -- hash tags, whose slots lie in the first, second and last third of all slots
local KEYS, INTERVAL, WAIT_MS = 30, duration.SECOND // 2, 200

---@return integer[]
function writer.slots() return tables.map(TAGS, function(tag) return (keyslot.slot_of(tag)) end) end

---@param cluster Cluster
---@param key table
local function write(cluster, key)
  local owner = cluster:owner(key.slot)
  if not owner then return end
  local replicas, conn = math.max(1, #cluster:replicas_of(owner), key.replicas), owner:connect()
  if conn:call("SET", key.name, "1") == "OK" and (conn:call("WAIT", replicas, WAIT_MS) or 0) >= replicas then key.confirmed = core.now() end
  conn:close()
end

---Starts writing test keys: one for each hash tag at once, then one every INTERVAL, until the caller sets `is_stopped` or all are written.
---@param cluster Cluster
---@return { keys: table[], is_stopped: boolean? }
function writer.start(cluster)
  local state, replicas = { keys = {} }, #cluster:replicas() // #cluster:primaries()
  for i = 1, KEYS do
    local name = ("{%s}%d"):format(TAGS[(i - 1) % #TAGS + 1], i)
    state.keys[i] = { name = name, slot = keyslot.slot_of(name), replicas = replicas }
  end
  core.watch(table.concat(tables.map(state.keys, function(key) return key.name end), "\n"), nil, {}, false, false)
  registry.is_sampling = false
  core.spawn(true, function()
    for i, key in ipairs(state.keys) do
      if i > #TAGS then core.sleep(INTERVAL) end
      if state.is_stopped then return end
      core.spawn(true, write, cluster, key)
    end
  end)
  return state
end

return writer
