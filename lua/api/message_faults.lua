-- Faults of one message between two nodes.
local core = require "core"
local check, duration = require "base.check", require "base.duration"
local errors, registry = require "base.errors", require "hosts.registry"
local fail, shown = errors.fail, errors.shown

local message_faults = {}
local KINDS = { "PING", "PONG", "MEET", "FAIL", "PUBLISH", "AUTH_REQUEST", "AUTH_ACK", "AUTH_NACK", "UPDATE", "MFSTART", "PUBLISHSHARD", "REPL" }
local SKIP_MAX = 1000000000

local function check_kind(kind, what)
  for _, known in ipairs(KINDS) do
    if kind == known then return end
  end
  fail("%s: kind must be one of %s, not %s", what, table.concat(KINDS, ", "), shown(kind))
end

local function add(what, options, delay)
  local from, to = registry.host_of(options.from, what .. ": from"), registry.host_of(options.to, what .. ": to")
  local skip = math.tointeger(options.skip or 0)
  check_kind(options.kind, what)
  if not skip or skip < 0 or skip > SKIP_MAX then fail("%s: skip must be an integer from 0 to %d, not %s", what, SKIP_MAX, shown(options.skip)) end
  local why = core.message_fault(from, to, options.kind, duration.to_ns(options.after or "0s", what .. ": after"), skip, delay)
  if why then fail("%s: %s", what, why) end
end

---@param options DropMessageOptions
function message_faults.drop_message(options)
  check.options(options, { from = "any", to = "any", kind = "string", after = "any", skip = "number" }, "drop_message")
  add("drop_message", options, 0)
end

---@param options DelayMessageOptions
function message_faults.delay_message(options)
  check.options(options, { from = "any", to = "any", kind = "string", after = "any", skip = "number", by = "any" }, "delay_message")
  local delay = duration.to_ns(options.by, "delay_message: by")
  if delay == 0 then fail "delay_message: by must be longer than 0 s" end
  add("delay_message", options, delay)
end

return message_faults
