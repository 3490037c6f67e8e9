-- Faults between one node and all real clients, for SLOTSCOPE and --chaos: latency and lost replies.
local duration, tables = require "base.duration", require "base.tables"
local faults, real = require "faults", require "real_clients"

local client_faults = {}
local latencies = {} -- node -> the network fault that delays its replies to real clients
local losing = {} -- the nodes on which lose_replies was called, so that heal can stop them from dropping further replies

---Sets the delay of the node's replies to real clients. A delay of 0 removes it.
---@param node Node
---@param delay integer ns
function client_faults.set_latency(node, delay)
  local old, path = latencies[node], { latency = duration.from_ns(delay), one_way = true }
  latencies[node] = delay > 0 and faults.link(node, real.real_clients(), path) or nil
  if old and not faults.is_healed(old) then old:heal() end
end

---Drops the node's next `count` replies to real clients. A count of 0 cancels the remaining drops.
---@param node Node
---@param count integer
---@param writes_only boolean?
function client_faults.lose_replies(node, count, writes_only)
  real.drop_reply { from = node, count = count, writes_only = writes_only }
  if not tables.index_of(losing, node) then losing[#losing + 1] = node end
end

---Stops all nodes from dropping replies to real clients. It leaves added latencies alone; the scenario function heal() ends those.
function client_faults.heal()
  for _, node in ipairs(losing) do real.drop_reply { from = node, count = 0 } end
  losing = {}
end

return client_faults
