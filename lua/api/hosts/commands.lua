-- CLUSTER subcommands and MIGRATE as methods of a node.
local core = require "core"
local check, errors, resp = require "base.check", require "base.errors", require "base.resp"
local credentials, registry, tables = require "hosts.credentials", require "hosts.registry", require "base.tables"
local databases = require "hosts.databases"
local fail, shown, format, node_methods = errors.fail, errors.shown, string.format, registry.Node.methods

-- Sends a command as an administrator. An error reply ends the scenario.
local function send_or_fail(self, line)
  local reply, err = resp.result(core.call(resp.TIMEOUT, line, registry.node_hosts[self], nil, false, true))
  if reply ~= nil then return reply end
  fail("%s replied \"%s\" to %s", registry.fields[self].name, err, errors.shortened(line, 60))
end

local function slots_of(method, ...)
  local words = {}
  for i = 1, select("#", ...) do words[i] = check.integer(select(i, ...), 0, 16383, method .. ": the slot") end
  if #words == 0 then fail("%s expects slots, as in c.NODE:%s(0, 1, 2)", method, method) end
  return table.concat(words, " ")
end
local function range_of(method, first, last)
  first = check.integer(first, 0, 16383, method .. ": the first slot")
  last = check.integer(last, 0, 16383, method .. ": the last slot")
  if first > last then fail("%s: the first slot %d is greater than the last slot %d", method, first, last) end
  return first .. " " .. last
end

---@param self Node
---@param other Node
---@return string reply
function node_methods.meet(self, other)
  registry.self_host(self, "meet")
  registry.host_of(other, "meet: the argument")
  return send_or_fail(self, format("CLUSTER MEET %s %d", other.ip, other.port))
end

---@param self Node
---@param other Node
---@return string reply
function node_methods.forget(self, other)
  registry.self_host(self, "forget")
  return send_or_fail(self, "CLUSTER FORGET " .. core.id(registry.host_of(other, "forget: the argument")))
end

---@param self Node
---@param ... integer
---@return string reply
function node_methods.addslots(self, ...)
  registry.self_host(self, "addslots")
  return send_or_fail(self, "CLUSTER ADDSLOTS " .. slots_of("addslots", ...))
end

---@param self Node
---@param first integer
---@param last integer
---@return string reply
function node_methods.addslotsrange(self, first, last)
  registry.self_host(self, "addslotsrange")
  return send_or_fail(self, "CLUSTER ADDSLOTSRANGE " .. range_of("addslotsrange", first, last))
end

---@param self Node
---@param ... integer
---@return string reply
function node_methods.delslots(self, ...)
  registry.self_host(self, "delslots")
  return send_or_fail(self, "CLUSTER DELSLOTS " .. slots_of("delslots", ...))
end

---@param self Node
---@param first integer
---@param last integer
---@return string reply
function node_methods.delslotsrange(self, first, last)
  registry.self_host(self, "delslotsrange")
  return send_or_fail(self, "CLUSTER DELSLOTSRANGE " .. range_of("delslotsrange", first, last))
end

---@param self Node
---@param primary Node
---@return string reply
function node_methods.replicate(self, primary)
  registry.self_host(self, "replicate")
  return send_or_fail(self, "CLUSTER REPLICATE " .. core.id(registry.host_of(primary, "replicate: the primary")))
end

---@param self Node
---@param epoch integer
---@return string reply
function node_methods.set_config_epoch(self, epoch)
  registry.self_host(self, "set_config_epoch")
  return send_or_fail(self, format("CLUSTER SET-CONFIG-EPOCH %d", check.integer(epoch, 0, 1 << 40, "set_config_epoch: the epoch")))
end

---Sends a command as an administrator, and returns the reply. On an error, it issues a warning and returns nil and the error.
---@param node table
---@param method string
---@param line string
---@param advice string? what the warning adds to the error
---@param database integer? default 0
local function send_or_warn(node, method, line, advice, database)
  local reply, err
  if (database or 0) == 0 then
    reply, err = resp.result(core.call(resp.TIMEOUT, line, registry.node_hosts[node], nil, false, true))
  else
    local conn = core.connect(registry.node_hosts[node], nil, true)
    reply, err = resp.result(core.call(resp.TIMEOUT, "SELECT " .. database, nil, conn))
    if not err then reply, err = resp.result(core.call(resp.TIMEOUT, line, nil, conn)) end
    core.disconnect(conn)
  end
  if not err then return reply end
  core.warn(core.caller(), format("%s of %s failed", method, node), err .. (advice or ""))
  return nil, err
end

---@param self Node
---@param ... string|number
---@return any reply
---@return string? error
function node_methods.admin(self, ...)
  registry.self_host(self, "admin")
  return send_or_warn(self, "admin", resp.command_line("admin", ...))
end

---@param self Node
---@param primary Node
---@return string? reply
---@return string? error
function node_methods.set_masterauth(self, primary)
  registry.self_host(self, "set_masterauth")
  registry.host_of(primary, "set_masterauth: the primary")
  local login = credentials.of(primary, "admin")
  if login == false then fail("set_masterauth: no password of %s is known; use CONFIG SET masterauth", primary) end
  local user, password = login and login.user or "", login and login.password or ""
  return send_or_warn(self, "set_masterauth", format("CONFIG SET masteruser %s masterauth %s", resp.quoted(user), resp.quoted(password)))
end

---@param self Node
---@param options FailoverOptions?
---@return string? reply
---@return string? error
function node_methods.failover(self, options)
  registry.self_host(self, "failover")
  if options then check.options(options, { force = "boolean", takeover = "boolean" }, "failover") end
  local word = options and (options.takeover and " TAKEOVER" or options.force and " FORCE") or ""
  return send_or_warn(self, "failover", "CLUSTER FAILOVER" .. word)
end

---@param self Node
---@param slot integer
---@param state "importing"|"migrating"|"node"|"stable"
---@param other Node?
---@return string? reply
---@return string? error
function node_methods.setslot(self, slot, state, other)
  registry.self_host(self, "setslot")
  slot = check.integer(slot, 0, 16383, "setslot: the slot")
  local words = { importing = "IMPORTING", migrating = "MIGRATING", node = "NODE", stable = "STABLE" }
  local word = type(state) == "string" and words[state:lower()]
  if not word then fail("setslot: the state must be \"importing\", \"migrating\", \"node\" or \"stable\", not %s", shown(state)) end
  if word == "STABLE" then return send_or_warn(self, "setslot", format("CLUSTER SETSLOT %d STABLE", slot)) end
  registry.host_of(other, "setslot: the third argument")
  return send_or_warn(self, "setslot", format("CLUSTER SETSLOT %d %s %s", slot, word, core.id(registry.node_hosts[other])))
end

---@param self Node
---@param to Node
---@param ... string|CredentialOptions
---@return string? reply
---@return string? error
function node_methods.migrate(self, to, ...)
  registry.self_host(self, "migrate")
  if math.type(to or false) then fail("migrate moves keys, as in c.NODE:migrate(c.TARGET, \"user:1\"); to move a slot, use c:move_slot(%s, c.TARGET)", to) end
  registry.host_of(to, "migrate: the target")
  local keys, login = { ... }, nil ---@type any[], Credentials?
  if #keys > 1 and type(keys[#keys]) == "table" then
    check.options(keys[#keys], credentials.options, "migrate", "operation")
    login = credentials.given(table.remove(keys), "migrate")
  end
  for i, key in ipairs(keys) do
    if type(key) ~= "string" then fail("migrate: key %d must be a string, not %s", i, shown(key)) end
    keys[i] = resp.quoted(key)
  end
  if #keys == 0 then fail("migrate expects keys, as in c.NODE:migrate(c.TARGET, \"user:1\")") end
  return send_or_warn(self, "migrate", credentials.migrate_line(to, keys, login), not login and credentials.migrate_advice(to) or nil)
end

---@param from Node
---@param to Node
---@param slot integer
---@param database integer
---@return string? error
local function migrate_database(from, to, slot, database)
  while true do
    local keys, err = send_or_warn(from, "migrate_keys", format("CLUSTER GETKEYSINSLOT %d 100", slot), nil, database)
    if not keys or #keys == 0 then return err end
    local line = credentials.migrate_line(to, tables.map(keys, resp.quoted), nil, true, database)
    err = select(2, send_or_warn(from, "migrate_keys", line, credentials.migrate_advice(to), database))
    if err then return err end
  end
end

---@param self Node
---@param to Node
---@param slot integer
---@return string? reply
---@return string? error
function node_methods.migrate_keys(self, to, slot)
  registry.self_host(self, "migrate_keys")
  registry.host_of(to, "migrate_keys: the target")
  slot = check.integer(slot, 0, 16383, "migrate_keys: the slot")
  for database = 0, databases.count(self) - 1 do
    local err = migrate_database(self, to, slot, database)
    if err then return nil, err end
  end
  return "OK"
end
