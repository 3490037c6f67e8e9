-- The commands of CLUSTER as methods of a node.

-- The same by somebody who knows the password, and an error reply is the script's mistake.
local function must(self, line)
  local reply, wrong = outcome(core.call(ANSWER, line, host_numbers[self], nil, false, true))
  if reply ~= nil then return reply end
  if #line > 60 then line = line:sub(1, 60) .. "..." end
  fail("%s answered \"%s\" to %s", fields[self].name, wrong, line)
end

local function slots_of(method, ...)
  local words = {}
  for i = 1, select("#", ...) do words[i] = whole(select(i, ...), 0, 16383, method .. ": the slot") end
  if #words == 0 then fail("%s wants slots, as in c.n1:%s(0, 1, 2)", method, method) end
  return concat(words, " ")
end
local function range_of(method, first, last)
  first = whole(first, 0, 16383, method .. ": the first slot")
  last = whole(last, 0, 16383, method .. ": the last slot")
  if first > last then fail("%s: the first slot %d comes after the last one %d", method, first, last) end
  return first .. " " .. last
end

function node_methods.meet(self, other)
  self_host(self, "meet")
  host_of(other, "meet: the other")
  return must(self, format("CLUSTER MEET %s %d", other.ip, other.port))
end
function node_methods.forget(self, other)
  self_host(self, "forget")
  return must(self, "CLUSTER FORGET " .. core.id(host_of(other, "forget: the other")))
end
function node_methods.addslots(self, ...)
  self_host(self, "addslots")
  return must(self, "CLUSTER ADDSLOTS " .. slots_of("addslots", ...))
end
function node_methods.addslotsrange(self, first, last)
  self_host(self, "addslotsrange")
  return must(self, "CLUSTER ADDSLOTSRANGE " .. range_of("addslotsrange", first, last))
end
function node_methods.delslots(self, ...)
  self_host(self, "delslots")
  return must(self, "CLUSTER DELSLOTS " .. slots_of("delslots", ...))
end
function node_methods.delslotsrange(self, first, last)
  self_host(self, "delslotsrange")
  return must(self, "CLUSTER DELSLOTSRANGE " .. range_of("delslotsrange", first, last))
end
function node_methods.replicate(self, primary)
  self_host(self, "replicate")
  return must(self, "CLUSTER REPLICATE " .. core.id(host_of(primary, "replicate: the primary")))
end
function node_methods.set_config_epoch(self, epoch)
  self_host(self, "set_config_epoch")
  return must(self, format("CLUSTER SET-CONFIG-EPOCH %d", whole(epoch, 0, 1 << 40, "set_config_epoch: the epoch")))
end

---Sends a command as an administrator. Returns the reply, or nil and the error, which is also a warning.
---@param node table
---@param method string
---@param line string
---@param advice string? what the warning adds to the error
local function told(node, method, line, advice)
  local reply, wrong = outcome(core.call(ANSWER, line, host_numbers[node], nil, false, true))
  if not wrong then return reply end
  core.warn(core.caller(), format("%s of %s failed", method, node), wrong .. (advice or ""))
  return nil, wrong
end

-- node:failover { force = true }, { takeover = true }: to a replica
function node_methods.failover(self, options)
  self_host(self, "failover")
  if options then check_options(options, { force = "boolean", takeover = "boolean" }, "failover") end
  local word = options and (options.takeover and " TAKEOVER" or options.force and " FORCE") or ""
  return told(self, "failover", "CLUSTER FAILOVER" .. word)
end

-- node:setslot(slot, "importing", from), (slot, "migrating", to), (slot, "node", owner), (slot, "stable")
function node_methods.setslot(self, slot, state, other)
  self_host(self, "setslot")
  slot = whole(slot, 0, 16383, "setslot: the slot")
  local words = { importing = "IMPORTING", migrating = "MIGRATING", node = "NODE", stable = "STABLE" }
  local word = type(state) == "string" and words[state:lower()]
  if not word then fail("setslot: the state is \"importing\", \"migrating\", \"node\" or \"stable\", not %s", shown(state)) end
  if word == "STABLE" then return told(self, "setslot", format("CLUSTER SETSLOT %d STABLE", slot)) end
  host_of(other, "setslot: the other")
  return told(self, "setslot", format("CLUSTER SETSLOT %d %s %s", slot, word, core.id(host_numbers[other])))
end

-- node:migrate(to, key, ..., { user = ..., password = ... }): these keys go to another node
function node_methods.migrate(self, to, ...)
  self_host(self, "migrate")
  if type(to) == "number" then fail("migrate moves keys, as in c.n1:migrate(c.n2, \"user:1\"); a slot goes by c:move_slot(%s, c.n2)", to) end
  host_of(to, "migrate: the target")
  local keys, login = { ... }, nil
  if #keys > 1 and type(keys[#keys]) == "table" then
    check_options(keys[#keys], credentials.options, "migrate", "operation")
    login = credentials.given(table.remove(keys), "migrate")
  end
  for i, key in ipairs(keys) do
    if type(key) ~= "string" then fail("migrate: key %d must be a text, not %s", i, shown(key)) end
    keys[i] = quoted(key)
  end
  if #keys == 0 then fail("migrate wants keys, as in c.n1:migrate(c.n2, \"user:1\")") end
  return told(self, "migrate", credentials.migrate_line(to, keys, login), not login and credentials.migrate_advice(to) or nil)
end
