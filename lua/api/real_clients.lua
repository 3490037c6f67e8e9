-- This module lets a scenario question the real clients of `slotscope serve`, and lets faults affect them. One client machine represents all of them, or those of one program.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local scheduler = require "base.scheduler"
local clients, registry = require "hosts.clients", require "hosts.registry"
local fail, shown = errors.fail, errors.shown

local real_clients = {}
local FIRST_IP = 0x0A020001
local PROGRAM_MAX = 23 -- bytes in the name of a real client's program; must fit GATE_PROGRAM_SIZE
local NAME_MAX = 20 -- bytes of a host's name, without a number that makes it unique
local COUNT_MAX = 1000000000
local LINE_MAX = 500 -- bytes; every pipe takes a line of this size at once
local machines = {} -- name of a program -> the simulated client host that stands for its connections; "" is all programs

---@param program string?
---@return Client
function real_clients.real_clients(program)
  if program ~= nil and (type(program) ~= "string" or #program > PROGRAM_MAX or not program:find("^[^%c (]+$")) then
    fail("real_clients expects the name of a program (1 to %d bytes, without spaces or parentheses), as in " ..
      "real_clients \"shop\", not %s", PROGRAM_MAX, shown(program))
  end
  local key = program or ""
  if not machines[key] then
    local name = ("real_" .. (program or "clients"):gsub("%W", "_")):sub(1, NAME_MAX)
    machines[key] = clients.add_machine(registry.unique_name(name), "", registry.take_ip(FIRST_IP), key)
  end
  return machines[key]
end

---@param options DropReplyOptions
function real_clients.drop_reply(options)
  check.table(options, "drop_reply", "drop_reply { from = c.NODE }")
  check.options(options, { from = "any", to = "any", count = "number", writes_only = "boolean" }, "drop_reply")
  local host = registry.host_of(options.from, "drop_reply: from")
  local program = options.to == nil and "" or registry.real_programs[registry.client_hosts[options.to]]
  if not program then fail("drop_reply: to must be a result of real_clients, not %s", shown(options.to)) end
  local why = core.drop_reply(host, program, check.integer(options.count or 1, 0, COUNT_MAX, "drop_reply: count"), options.writes_only)
  if why then fail("drop_reply: %s", why) end
end

---@param line string
---@param timeout DurationLike?
---@return string? answer
---@return string? problem
function real_clients.ask(line, timeout)
  if type(line) ~= "string" or #line > LINE_MAX or line:find "[\0\r\n]" then
    fail("ask expects one line of at most %d bytes, as in ask \"GET a\", not %s", LINE_MAX, shown(line))
  end
  local why = core.ask(line, duration.to_ns(timeout or "15s", "ask: timeout"))
  if why then fail("ask: %s", why) end
  while true do
    scheduler.wait "2ms"
    local text, is_answer = core.answer()
    if is_answer then return text end
    if text then return nil, text end
  end
end

---@param names string[]
function real_clients.allow_commands(names)
  local example, text = "allow_commands { \"GET\", \"CLUSTER SLOTS\" }", ""
  check.table(names, "allow_commands", example)
  for _, name in pairs(names) do
    if type(name) ~= "string" or not name:find "^[%w_-]+ ?[%w_-]*$" then
      fail("allow_commands expects names of commands, as in %s, not %s", example, shown(name))
    end
    text = text .. name:gsub(" ", "|") .. " "
  end
  local why = core.allow_commands(text)
  if why then fail("allow_commands: %s", (why:gsub("|", " "))) end
end

---@return CommandCount[]
function real_clients.command_counts()
  local counts = core.command_counts() or fail("command_counts: call allow_commands first")
  for _, each in ipairs(counts) do
    each.node, each.host, each.command = registry.by_host[each.host], nil, each.command:upper():gsub("|", " ")
  end
  return counts
end

return real_clients
