-- Methods that read a node's state and its view of the cluster. They take no virtual time.
local core = require "core"
local check, object = require "base.check", require "base.object"
local registry = require "hosts.registry"
local node_methods = registry.Node.methods

---@param self Node
---@return string
function node_methods.version(self) return core.version(registry.self_host(self, "version")) end

---@param self Node
---@return "running"|"frozen"|"dead"|"absent"
function node_methods.status(self) return core.status(registry.self_host(self, "status")) end

---@param self Node
---@return string
function node_methods.id(self) return core.id(registry.self_host(self, "id")) end

---@param self Node
---@return string
function node_methods.nodes(self) return core.text("nodes", registry.self_host(self, "nodes")) end

---@param self Node
---@return string
function node_methods.conf(self) return core.text("conf", registry.self_host(self, "conf")) end

---@param self Node
---@return string
function node_methods.log(self) return core.log(registry.self_host(self, "log")) end

---@param self Node
---@return table<string, string|number>
function node_methods.info(self)
  local info = {}
  for line in core.text("info", registry.self_host(self, "info")):gmatch("[^\r\n]+") do
    local key, value = line:match("^([%w_%-]+):(.*)$")
    if key then info[key] = tonumber(value) or value end
  end
  return object.strict(info, "info()", { "^cluster_stats_messages_" })
end

---@param self Node
---@param other Node
---@return Belief?
function node_methods.sees(self, other)
  local belief = core.belief(registry.self_host(self, "sees"), registry.host_of(other, "sees: the argument"))
  if belief and belief.follows then belief.follows = registry.by_host[belief.follows] end
  return belief and object.strict(belief, "the result of sees", { follows = true })
end

local function of_itself(self, method, name)
  local own = core.self(registry.self_host(self, method))
  return own and own[name]
end
local function of_own_peer(self, method)
  local host = registry.self_host(self, method)
  return core.belief(host, host)
end

---@param self Node
---@return "ok"|"fail"|nil
function node_methods.state(self) return of_itself(self, "state", "state") end

---@param self Node
---@return integer?
function node_methods.current_epoch(self) return of_itself(self, "current_epoch", "current_epoch") end

---@param self Node
---@return integer?
function node_methods.offset(self) return of_itself(self, "offset", "offset") end

---@param self Node
---@return "none"|"connect"|"connecting"|"sync"|"connected"|nil
function node_methods.replication(self) return of_itself(self, "replication", "link") end

---@param self Node
---@return integer?
function node_methods.epoch(self)
  local own = of_own_peer(self, "epoch")
  return own and own.epoch
end

---@param self Node
---@return "primary"|"replica"|nil
function node_methods.role(self)
  local own = of_own_peer(self, "role")
  return own and (own.primary and "primary" or "replica")
end

---@param self Node
---@return Node?
function node_methods.primary(self)
  local own = of_own_peer(self, "primary")
  return own and own.follows and registry.by_host[own.follows]
end

---@param self Node
---@return integer
function node_methods.slots(self)
  local own = of_own_peer(self, "slots")
  return own and own.primary and own.slots or 0
end

---@param self Node
---@param slot integer
---@return Node?
function node_methods.owner(self, slot)
  local owner = core.owner_seen(registry.self_host(self, "owner"), check.integer(slot, 0, 16383, "owner: the slot"))
  return owner and registry.by_host[owner]
end
