-- Methods that read a node's state and its view of the cluster. They take no virtual time.
local core = require "core"
local check, duration, object = require "base.check", require "base.duration", require "base.object"
local registry = require "hosts.registry"
local node_methods, node_hosts, self_host = registry.Node.methods, registry.node_hosts, registry.self_host
local Info = object.strict_class("info()", { "^cluster_stats_messages_" })
local Belief = object.strict_class("the result of sees", { follows = true })

---@param self Node
---@return string
function node_methods.version(self) return core.version(registry.self_host(self, "version")) end

---@param self Node
---@return "running"|"frozen"|"dead"|"absent"
function node_methods.status(self) return core.status(node_hosts[self] or self_host(self, "status")) end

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
function node_methods.log(self) return (core.log(registry.self_host(self, "log"))) end

---@param self Node
---@return table<string, string|number>
function node_methods.info(self)
  return setmetatable(core.fields(core.text("info", registry.self_host(self, "info"))), Info)
end

---@param self Node
---@param other Node
---@return Belief?
function node_methods.sees(self, other)
  local belief = core.belief(registry.self_host(self, "sees"), registry.host_of(other, "sees: the argument"))
  if belief and belief.follows then belief.follows = registry.by_host[belief.follows] end
  return belief and setmetatable(belief, Belief)
end

---@param self Node
---@return "ok"|"fail"|nil
function node_methods.state(self) return core.state(node_hosts[self] or self_host(self, "state")) end

---@param self Node
---@return Reasons
function node_methods.reasons(self)
  local reasons = core.node_reasons(self_host(self, "reasons"))
  for _, reason in next, reasons do
    local ns = reason.time --[[@as integer?]]
    reason.peer, reason.time = registry.by_host[reason.peer], ns and duration.from_ns(ns)
    object.strict(reason, "a reason", { peer = true, time = true })
  end
  return object.strict(reasons, "the result of reasons", { state = true, election = true, vote = true, block = true })
end

---@param self Node
---@return integer?
function node_methods.current_epoch(self) return core.current_epoch(node_hosts[self] or self_host(self, "current_epoch")) end

---@param self Node
---@return integer?
function node_methods.offset(self) return core.offset(node_hosts[self] or self_host(self, "offset")) end

---@param self Node
---@return "none"|"connect"|"connecting"|"sync"|"connected"|nil
function node_methods.replication(self) return core.replication(node_hosts[self] or self_host(self, "replication")) end

---@param self Node
---@return integer?
function node_methods.epoch(self) return core.epoch(node_hosts[self] or self_host(self, "epoch")) end

---@param self Node
---@return "primary"|"replica"|nil
function node_methods.role(self) return core.role(node_hosts[self] or self_host(self, "role")) end

---@param self Node
---@return Node?
function node_methods.primary(self) return registry.by_host[core.primary(node_hosts[self] or self_host(self, "primary"))] end

---@param self Node
---@return integer
function node_methods.slots(self) return core.slots(node_hosts[self] or self_host(self, "slots")) end

---@param self Node
---@param slot integer
---@return Node?
function node_methods.owner(self, slot)
  local owner = core.owner_seen(registry.self_host(self, "owner"), check.integer(slot, 0, 16383, "owner: the slot"))
  return owner and registry.by_host[owner]
end
