-- on(event, fn): calls a handler for trace records of one type, each call in its own task.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local object, scheduler, suggestions = require "base.object", require "base.scheduler", require "base.suggestions"
local tables = require "base.tables"
local registry = require "hosts.registry"
local fail, shown = errors.fail, errors.shown

local events = {}
local fields_of = {} -- type of event -> the names of its fields, which a handler may read even if they are nil

-- Converts a trace record for a handler: host numbers become nodes, and ns become durations.
local function event_of(...)
  local event = core.record(...)
  for name, host in next, event.hosts or {} do event[name] = registry.by_host[host] end
  for name, ns in next, event.spans do event[name] = duration.from_ns((ns < 0 or ns >= duration.MAX) and duration.MAX - 1 or ns) end
  event.type = event.type:lower()
  event.node = event.host and registry.by_host[event.host]
  event.host, event.hosts, event.spans = nil, nil, nil
  if not fields_of[event.type] then fields_of[event.type] = core.event_fields(event.type:upper()) end
  return object.strict(event, "the event " .. event.type, fields_of[event.type])
end

---@param event string
---@param fn fun(event: Event)
---@return Task
function events.on(event, fn)
  if type(event) ~= "string" then fail("on expects an event name, as in on(\"election_won\", function(e) ... end), not %s", shown(event)) end
  check.callback(fn, "on", "on(\"election_won\", function(e) ... end)")
  local number = core.on(event:upper(), function(...) fn(event_of(...)) end)
  if number then return scheduler.new_task(function() core.off(number) end) end
  fail("unknown event %s%s", shown(event), suggestions.hint("event", event, tables.map(core.types(), string.lower)))
end

return events
