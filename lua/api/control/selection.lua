-- Finds the nodes that the words of a SLOTSCOPE request mean: by name, port, role, state or key.
local core = require "core"
local errors, tables = require "base.errors", require "base.tables"
local servers, registry = require "hosts.nodes", require "hosts.registry"
local fail, shown, host_of = errors.fail, errors.shown, registry.node_hosts

local selection = {}
selection.EXAMPLES = "n2, 7001, PRIMARY OF cart:mia or REPLICAS"
selection.replaced = {} -- node -> true if --chaos has removed it from the cluster; SLOTSCOPE then ignores it

---@class Words The words of a request; `at` is the index of the next one.
---@field at integer
---@field [integer] string

---Consumes the next argument of a SLOTSCOPE request if it is one of the given keywords, and returns it in lower case.
---@param words Words
---@param ... string
---@return string?
function selection.keyword(words, ...)
  local word = words[words.at] and words[words.at]:lower()
  if not tables.index_of({ ... }, word) then return nil end
  words.at = words.at + 1
  return word
end

---Consumes and returns the next argument of a SLOTSCOPE request. Raises the error `missing` if there is none.
---@param words Words
---@param missing string
---@return string
function selection.word(words, missing)
  words.at = words.at + 1
  return words[words.at - 1] or fail("%s", missing)
end

---@param keep (fun(node: Node): any)?
---@return Node[]
function selection.nodes(keep)
  local nodes = {}
  for host = 0, registry.host_count - 1 do
    local node = registry.by_host[host]
    if not selection.replaced[node] and registry.is_node(node) and (not keep or keep(node)) then nodes[#nodes + 1] = node end
  end
  return nodes
end

---@param node Node
---@return boolean
function selection.is_running(node) return node:status() == "running" end

---@param node Node
---@return boolean
function selection.in_cluster(node) return core.node_timeout(host_of[node]) ~= nil end

local function is_replica(node) return node:role() == "replica" end

---The nodes that own slots, and primaries without cluster mode.
---@return Node[]
function selection.primaries()
  return selection.nodes(function(node)
    return node:slots() > 0 or node:role() == "primary" and not selection.in_cluster(node)
  end)
end

---@param primary Node
---@return Node[]
function selection.replicas_of(primary) return selection.nodes(function(node) return node:primary() == primary end) end

---Returns the primary of a slot, in the first cluster of the run. If no running node owns the slot, it returns the owner that the
---other nodes still list.
---@param slot integer
---@return Node?
function selection.owner(slot)
  local cluster = registry.cluster_count > 1 and registry.first_cluster or nil
  local owner = cluster and cluster:owner(slot) or not cluster and registry.by_host[core.owner(slot)]
  if owner then return owner end
  for _, node in ipairs(cluster and cluster.nodes or selection.nodes()) do
    if node:owner(slot) then return node:owner(slot) end
  end
  local standalone = selection.nodes(function(node) return not selection.in_cluster(node) and not is_replica(node) end)
  return #standalone == 1 and standalone[1] or nil
end

---@param slot integer
---@return Node
function selection.required_owner(slot)
  return selection.owner(slot)
    or fail("no node owns slot %d; create the cluster first, as with redis-cli --cluster create", slot)
end

---@param word string
---@return integer
function selection.slot_number(word)
  local slot = word:find "^%d%d?%d?%d?%d?$" and math.tointeger(word)
  return slot and slot < 16384 and slot or fail("a slot is a number from 0 to 16383, not %s", shown(word))
end

local function node_named(name)
  local machine = registry.by_host[registry.host_named(name) or false]
  return registry.is_node(machine) and machine or nil
end

-- Reads what follows OF in a SLOTSCOPE request, as in PRIMARY OF cart:mia: a node's name, a key, KEY key or SLOT number. Returns the primary of that shard.
local function read_shard(words)
  local kind = words[words.at + 1] and selection.keyword(words, "key", "slot")
  local word = selection.word(words, "OF must be followed by a key, a node or SLOT n, as in PRIMARY OF cart:mia")
  local node = not kind and node_named(word)
  if node then return node:primary() or node end
  return selection.required_owner(kind == "slot" and selection.slot_number(word) or core.slot_of(word))
end

local function read_role(words, role)
  local wants_primary = role:find "^primar" ~= nil
  local found
  if not selection.keyword(words, "of") then
    found = wants_primary and selection.primaries() or selection.nodes(is_replica)
    if #found == 0 then fail("there is no %s that is up", wants_primary and "primary with slots" or "replica") end
  else
    local primary = read_shard(words)
    found = wants_primary and { primary } or selection.replicas_of(primary)
    if #found == 0 then fail("%s has no replica that is up", primary.name) end
  end
  return role:find "s$" and found or { tables.find(found, selection.is_running) or found[1] }
end

local function read_state(state)
  return selection.nodes(function(node)
    local status = node:status()
    return state == "all" or status == state or state == "dead" and status ~= "running" and status ~= "frozen"
  end)
end

local function at_port(word, port)
  local nodes = selection.nodes()
  local node = tables.find(nodes, function(each) return each.port == tonumber(port) end)
  return node or fail("no node has the port of %s; SLOTSCOPE NODES lists the ports", shown(word))
end

local ROLES = { primary = "primary", master = "primary", primaries = "primaries", masters = "primaries",
  replica = "replica", replicas = "replicas" }
local STATES = { all = true, running = true, frozen = true, dead = true }

---Reads one node selector of a SLOTSCOPE request, such as a name, a port or a role, and returns its nodes. A name has priority
---over a keyword, and may be that of a client.
---@param words Words
---@return (Node|Client)[]
---@return boolean? is_group such as ALL or REPLICAS
function selection.read_one(words)
  local word = selection.word(words, "a node is missing, as in " .. selection.EXAMPLES)
  local lower = word:lower()
  local has_of = ROLES[lower] and (words[words.at] or ""):lower() == "of"
  if registry.host_named(word) and not has_of then return { servers.find(word) } end
  if ROLES[lower] then return read_role(words, ROLES[lower]), ROLES[lower]:find "s$" ~= nil end
  if STATES[lower] then return read_state(lower), true end
  local port = word:match "^%d+$" or word:match "^[%w.-]*:(%d+)$"
  if port then return { at_port(word, port) } end
  local near = core.nearest(word, tables.map(selection.nodes(), tostring))
  return fail("unknown node %s; %s", shown(word), near and "did you mean " .. shown(near) .. "?"
    or "give a name, port, role or key, as in " .. selection.EXAMPLES)
end

---Reads all remaining arguments as node selectors, and returns each node once. A selector for many nodes, such as ALL, omits
---those whose process status is in `options.skips`.
---@param words Words
---@param options { accepts_clients: boolean?, skips: table<string, boolean>? }?
---@return Node[]
function selection.read_all(words, options)
  local nodes, seen, skips = {}, {}, options and options.skips or {}
  repeat
    local selected, is_group = selection.read_one(words)
    for _, node in ipairs(selected) do
      if not registry.is_node(node) and not (options and options.accepts_clients) then
        fail("%s is a client, not a node", node.name)
      end
      if not seen[node] and not (is_group and skips[node:status()]) then nodes[#nodes + 1], seen[node] = node, true end
    end
  until words[words.at] == nil
  return nodes
end

return selection
