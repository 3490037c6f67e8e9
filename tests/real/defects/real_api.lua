-- Runs a scenario on real servers: lua5.4 real_api.lua SCENARIO [NAME=VALUE...]
--
-- It implements the part of the Lua API that scenarios/defects needs; any other function or option is an error. Each request to
-- real_trial.py is a line of hexadecimal words on stdout, and each response is a line of Lua expressions on stdin.
local UNITS = { us = 1e-6, ms = 1e-3, s = 1, min = 60 }
local Node, Cluster = {}, {}
local node_meta = { __index = Node, __tostring = function(node) return node.name end }
local nodes, settings = {}, {}

---@param ... string|number
---@return any ...
local function request(...)
  local words = {}
  for i, word in ipairs { ... } do
    words[i] = tostring(word):gsub(".", function(byte) return ("%02x"):format(byte:byte()) end)
  end
  io.stdout:write(table.concat(words, ","), "\n"):flush()
  return assert(load("return " .. io.read()))()
end

---@param text string
---@return number
local function seconds(text)
  local number, unit = text:match "^([%d.]+) ?(%a+)$"
  return number * UNITS[unit]
end

---@param options table?
---@param supported string
---@return table
local function checked(options, supported)
  for name in pairs(options or {}) do
    assert((" " .. supported .. " "):find(" " .. name .. " ", 1, true), "not supported on real servers: " .. name)
  end
  return options or {}
end

function title() end

---@param name string
---@param default string|number|boolean
---@return any
function setting(name, default)
  if not settings[name] then return default end
  if type(default) == "boolean" then return settings[name] == "true" end
  return type(default) == "number" and tonumber(settings[name]) or settings[name]
end

---@param name string
---@param value number
function report(name, value) request("report", name, value) end

---@param condition any
---@param text string
function expect(condition, text, ...)
  if not condition then request("fail", text:format(...)) end
end

---@param span string
function wait(span) request("sleep", seconds(span)) end

---@param condition function
---@param timeout string
---@return boolean
function wait_until(condition, timeout)
  local deadline = request("sleep", 0) + seconds(timeout)
  while not condition() do
    if request("sleep", 0.02) > deadline then return false end
  end
  return true
end

---@param side table A node or a list of nodes
---@param other table?
function cut(side, other)
  local inside, paths = {}, {}
  for _, node in ipairs(side.name and { side } or side) do inside[node] = true end
  for _, far in ipairs(other and other.name and { other } or other or nodes) do
    for near in pairs(inside[far] and {} or inside) do
      paths[#paths + 1] = ("from %s to %s"):format(near.ip, far.ip)
      paths[#paths + 1] = ("from %s to %s"):format(far.ip, near.ip)
    end
  end
  request("cut", table.unpack(paths))
end
isolate = cut

function heal() request "heal" end

---@param first string
---@return any reply
---@return string? error
function Node:call(first, ...)
  if ... then return request("call", self.name, first, ...) end
  local words = {}
  for word in first:gmatch "%S+" do words[#words + 1] = word end
  return request("call", self.name, table.unpack(words))
end

for _, action in ipairs { "kill", "restart", "freeze", "thaw" } do
  Node[action] = function(self, options)
    checked(options, "")
    request(action, self.name)
  end
end

-- The requests to a node share one connection.
function Node:connect() return self end
function Node:id() return self.node_id end
function Node:nodes() return self:call "CLUSTER NODES" end
function Node:state() return (self:call "CLUSTER INFO" or ""):match "cluster_state:(%a+)" end
function Node:role() return (self:call "ROLE" or {})[1] == "master" and "primary" or "replica" end
function Node:primary() return nodes[(self:nodes() or ""):match "myself,slave%S* (%x+)"] end

---@param slot integer
---@return table? node
function Node:owner(slot)
  for line in self:nodes():gmatch "[^\n]+" do
    for first, last in line:match "connected(.*)":gmatch " (%d+)%-?(%d*)" do
      if slot >= tonumber(first) and slot <= tonumber(last == "" and first or last) then return nodes[line:match "^%x+"] end
    end
  end
end

---@param options table?
function Node:failover(options)
  return self:call("CLUSTER FAILOVER " .. (next(checked(options, "force takeover")) or ""))
end

---@param slot integer
---@param state string
---@param node table?
function Node:setslot(slot, state, node) return self:call("CLUSTER", "SETSLOT", slot, state, node and node:id()) end

---@param target table
---@param ... string
function Node:migrate(target, ...) return self:call("MIGRATE", target.ip, target.port, "", 0, 60000, "KEYS", ...) end

---@param options table `atomic` needs valkey-cli.
function Cluster:reshard(options)
  checked(options, "slots from to atomic")
  assert(math.type(options.slots), "redis-cli takes a number of slots")
  return request("tool", "reshard", "--cluster-slots", options.slots, "--cluster-from", options.from:id(), "--cluster-to", options.to:id(),
    table.unpack(options.atomic and { "--cluster-use-atomic-slot-migration" } or {}))
end

---@param options table?
function Cluster:fix(options)
  checked(options, "")
  return request("tool", "fix")
end

---@param primary table
---@return table[]
function Cluster:replicas_of(primary)
  local replicas = {}
  for _, node in ipairs(nodes) do
    if node:primary() == primary then replicas[#replicas + 1] = node end
  end
  return replicas
end

function Cluster:check() return request("tool", "check") end

---@param options table Those other than the shape and the node timeout are directives.
---@return table
function cluster(options)
  assert(options.formed and not nodes[1], "real servers need exactly one cluster, with formed = true")
  local directives = { ("cluster-node-timeout %.0f"):format(seconds(options.node_timeout or "15s") * 1000) }
  local special = { primaries = true, replicas = true, formed = true, node_timeout = true }
  for name, value in pairs(options) do
    if not special[name] then
      directives[#directives + 1] = name:gsub("_", "-") .. " " .. (value == true and "yes" or value or "no")
    end
  end
  local c = setmetatable({ nodes = nodes }, { __index = Cluster })
  for i, row in ipairs(request("create", options.primaries or 3, options.replicas or 0, table.unpack(directives))) do
    local node = setmetatable({ name = "n" .. i, ip = row[1], port = row[2], node_id = row[3] }, node_meta)
    nodes[i], nodes[node.node_id], c[i], c[node.name] = node, node, node, node
  end
  return c
end

for i = 2, #arg do
  local name, value = arg[i]:match "(.-)=(.*)"
  settings[name] = value
end
dofile(arg[1])
