-- The hardware of a node: speed, cores, memory, bandwidth, boot time and price.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local object, scheduler = require "base.object", require "base.scheduler"
local registry = require "hosts.registry"
local fail, shown, node_methods = errors.fail, errors.shown, registry.Node.methods

local machines = {}
machines.options = { core_speed = "number", cores = "number", memory = "any", bandwidth = "any", boot_time = "any", price = "number",
  fork_time = "any", fsync_time = "any" }
local MEMORY = { [""] = 1, k = 1 << 10, m = 1 << 20, g = 1 << 30, t = 1 << 40 }

---Converts a number of bytes, or a string such as "16GB" with a binary unit. Returns nil for any other value.
---@param value any
---@return number?
function machines.bytes_of(value)
  if type(value) ~= "string" then return type(value) == "number" and value or nil end
  local digits, unit = value:lower():match("^%s*([%d%.]+)%s*([kmgt]?)i?b%s*$")
  local number = tonumber(digits)
  return number and number * MEMORY[unit]
end

-- 0 means unlimited.
local function memory_of(value, what)
  local number = machines.bytes_of(value)
  if number == 0 then return 0 end
  if number and number >= 1 << 20 and number <= 1 << 50 then return math.floor(number) end
  fail("%s must be at least 1 MB, as a number of bytes or a string such as \"16GB\", not %s", what, shown(value))
end

---Converts the options of a machine to the arguments of core.set_machine(). For an omitted option, it returns the host's current value.
---@param host integer
---@param options table
---@param what string
---@return integer ...
function machines.values(host, options, what)
  check.options(options, machines.options, what)
  local speed, cores, memory, rate, boot_time, price, _, _, _, fork_time, fsync_time = core.machine(host)
  local function number(name, least, most, now, times)
    local value = options[name]
    if value == nil then return now end
    if value >= least and value <= most then return math.floor(value * times + 0.5) end
    fail("%s: %s must be a number from %s to %s, not %s", what, name, least, most, shown(value))
  end
  speed = number("core_speed", 0.001, 100, speed, 1000)
  price = number("price", 0, 1000000, price, 1000000)
  if options.cores then cores = check.integer(options.cores, 0, 1024, what .. ": cores") end
  if options.memory then memory = memory_of(options.memory, what .. ": memory") end
  if options.bandwidth then rate = options.bandwidth == 0 and 0 or check.rate(options.bandwidth, what .. ": bandwidth") end
  if options.boot_time then boot_time = duration.to_ns(options.boot_time, what .. ": boot_time") end
  if options.fork_time then fork_time = duration.to_ns(options.fork_time, what .. ": fork_time") end
  if options.fsync_time then fsync_time = duration.to_ns(options.fsync_time, what .. ": fsync_time") end
  return speed, cores, memory, rate, boot_time, price, fork_time, fsync_time
end

---@param host integer
---@param options table
---@param what string
function machines.set(host, options, what)
  local err = core.set_machine(host, machines.values(host, options, what))
  if err then fail("%s: %s", what, err) end
end

---@param node Node
function machines.await_boot(node)
  local host = registry.node_hosts[node]
  local function is_up() return not select(9, core.machine(host)) end
  if not is_up() then scheduler.wait_until(is_up) end
end

local optional = { cores = true, memory = true, bandwidth = true, fsync_time = true }

---@param self Node
---@param options MachineOptions?
---@return Machine
function node_methods.machine(self, options)
  local host = registry.self_host(self, "machine")
  if options ~= nil then machines.set(host, options, "machine") end
  local speed, cores, memory, rate, boot_time, price, _, _, _, fork_time, fsync_time = core.machine(host)
  return object.strict({ core_speed = speed / 1000, cores = cores > 0 and cores or nil, memory = memory > 0 and memory or nil,
    bandwidth = rate > 0 and rate or nil, boot_time = duration.from_ns(boot_time), price = price / 1000000,
    fork_time = duration.from_ns(fork_time > 0 and fork_time or 10000000),
    fsync_time = fsync_time > 0 and duration.from_ns(fsync_time) or nil }, "the machine", optional)
end

return machines
