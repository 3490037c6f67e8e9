-- This module decides which node a container or a pod stands for. Tutorials number them, as in redis-node-1 or cache-0.
local tables = require "base.tables"

local containers = {}
local counts_from_zero = {} ---@type table<string, boolean> by the part of a name before its number
local entered = {} ---@type table<string, boolean> the names that docker exec has had

---Splits a name into its stem and its number. Docker Compose appends -1 to the name of a service, and a pod's name can have a domain.
---@param name string
---@return string? stem
---@return string digits
---@return string domain
local function split(name)
  local label, domain = name:match "^([^.]*)(.*)$"
  local stem, digits = (label:match "^(.*%d)[-_]1$" or label):match "^(%a[%w_-]-)(%d+)$"
  return stem ~= "n" and stem and #digits <= 5 and stem or nil, digits, domain
end

---Notes the names in a command that count from 0, as the pods of a StatefulSet do.
---@param argv string[]
function containers.read_names(argv)
  for _, word in ipairs(argv) do
    local stem, digits = split(word:match "^[^:]*")
    if stem and digits == "0" then counts_from_zero[stem] = true end
  end
end

---Notes that a command runs in this container, so that its name is a host name from now on.
---@param name string
---@param is_pod boolean
function containers.enter(name, is_pod)
  local stem = split(name)
  entered[name] = true
  if stem and is_pod then counts_from_zero[stem] = true end
end

---Returns the node whose port or position is at the end of the name, or else the first if a command has run in that container.
---@param name string
---@param nodes Node[]
---@return Node?
function containers.find(name, nodes)
  local stem, digits, domain = split(name)
  local from_zero = stem and (counts_from_zero[stem] or digits == "0" or domain:find "%.svc%f[%W]")
  if not stem or domain ~= "" and not from_zero then return entered[name] and nodes[1] or nil end
  local by_port = tables.filter(nodes, function(node) return tostring(node.port) == digits end)
  return #by_port == 1 and by_port[1] or nodes[tonumber(digits) + (from_zero and 1 or 0)] or entered[name] and nodes[1] or nil
end

return containers
