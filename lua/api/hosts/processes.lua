-- Starts, stops and disturbs the process of a node, and changes the files on its disk.
local core = require "core"
local check, duration = require "base.check", require "base.duration"
local errors, scheduler = require "base.errors", require "base.scheduler"
local addresses, redis_conf = require "hosts.addresses", require "hosts.conf"
local servers, registry = require "hosts.nodes", require "hosts.registry"
local fail, shown, node_methods = errors.fail, errors.shown, registry.Node.methods

local processes = {}

processes.status_after = { start = "running", kill = "dead", power_off = "dead", freeze = "frozen", thaw = "running" }

---Starts, kills, freezes or thaws a process. If that is impossible, the scenario fails, unless the user has changed the process interactively in the meantime.
---@param what string
---@param host integer
function processes.control(what, host)
  local found = core.status(host)
  local err, is_booting = core.process(what, host)
  if err and (found == registry.expected_status[host] or is_booting) then fail("%s", err) end
  if core.is_acting() then return end
  registry.expected_status[host] = processes.status_after[what] or registry.expected_status[host]
end

---@param self Node
---@param options KillOptions?
function node_methods.kill(self, options)
  local host = registry.self_host(self, "kill")
  if options then check.options(options, { power = "boolean" }, "kill") end
  processes.control(options and options.power and "power_off" or "kill", host)
end

---@param self Node
function node_methods.terminate(self) processes.control("terminate", registry.self_host(self, "terminate")) end

---@param self Node
function node_methods.power_off(self) processes.control("power_off", registry.self_host(self, "power_off")) end
local function write(self, what, text)
  local host = registry.self_host(self, "write_" .. what)
  if type(text) ~= "string" then fail("write_%s expects the file contents as a string, not %s", what, shown(text)) end
  if text:find("\0", 1, true) then fail("write_%s: the file must not contain a NUL byte", what) end
  if what == "conf" then text = redis_conf.expand(text, registry.files.others[host], "write_conf") end
  local err = core.write(what, host, what == "conf" and redis_conf.with_real_name(text) or text)
  if what == "conf" and not err then
    registry.files.conf[host] = text
    local place = addresses.from_options(self, core.conf_ports(host, text), "write_conf")
    if place then addresses.move(self, place, "write_conf") end
  end
  if err and core.status(host) == registry.expected_status[host] then fail("%s", err) end
end

---@param self Node
---@param options RestartOptions?
function node_methods.restart(self, options)
  local host = registry.self_host(self, "restart")
  options = options or {}
  check.options(options, { wipe = "boolean", delete_data = "boolean", conf = "string", ip = "any", port = "any", bus_port = "any", profile = "string" }, "restart")
  local place = addresses.from_options(self, options, "restart") -- validates the options before anything stops
  if core.skips_restart(host) then return end
  local status = core.status(host)
  if status == "running" or status == "frozen" then processes.control("kill", host) end
  if options.wipe then processes.control("wipe", host) end
  if options.delete_data then processes.control("delete_data", host) end
  if options.conf then write(self, "conf", options.conf) end
  if place then addresses.move(self, place, "restart") end
  if options.profile then servers.set_profile(host, options.profile, "restart") end
  processes.control("start", host)
end

---@param self Node
---@param text string
function node_methods.write_nodes(self, text) write(self, "nodes", text) end

---@param self Node
---@param text string
function node_methods.write_conf(self, text) write(self, "conf", text) end

---@param self Node
function node_methods.wipe(self) processes.control("wipe", registry.self_host(self, "wipe")) end

---@param self Node
function node_methods.delete_data(self) processes.control("delete_data", registry.self_host(self, "delete_data")) end

---@param self Node
function node_methods.freeze(self, ...)
  check.no_duration("freeze", "c.NODE:freeze() wait \"5s\" c.NODE:thaw()", ...)
  processes.control("freeze", registry.self_host(self, "freeze"))
end

---@param self Node
function node_methods.thaw(self) processes.control("thaw", registry.self_host(self, "thaw")) end

---@param self Node
---@param factor number
function node_methods.slow(self, factor)
  local host = registry.self_host(self, "slow")
  if type(factor) ~= "number" or not (factor >= 0.001 and factor <= 1000) then
    fail("slow expects a factor from 0.001 to 1000, as in c.NODE:slow(50), not %s", shown(factor))
  end
  core.slow(host, math.floor(factor * 1000 + 0.5))
end

---@param self Node
---@param options ClockOptions?
function node_methods.set_clock(self, options)
  local host = registry.self_host(self, "set_clock")
  if type(options) == "string" or type(options) == "number" or duration.is(options) then
    return fail("set_clock expects a table, as in c.NODE:set_clock { ahead = \"10s\" } or { behind = \"10s\" }")
  end
  options = options or {}
  check.options(options, { ahead = "any", behind = "any" }, "set_clock")
  if options.ahead and options.behind then fail "set_clock: ahead and behind are mutually exclusive" end
  local why = core.set_clock(host, options.behind ~= nil, duration.to_ns(options.ahead or options.behind or "0s", "set_clock"))
  if why then fail("set_clock: %s", why) end
end

---@param self Node
function node_methods.fill_disk(self, ...)
  check.no_duration("fill_disk", "c.NODE:fill_disk() wait \"5s\" c.NODE:free_disk()", ...)
  core.fill_disk(registry.self_host(self, "fill_disk"), true)
end

---@param self Node
function node_methods.free_disk(self) core.fill_disk(registry.self_host(self, "free_disk"), false) end

---@param self Node
---@param factor integer
function node_methods.slow_disk(self, factor, ...)
  local host = registry.self_host(self, "slow_disk")
  local whole = type(factor) == "number" and math.tointeger(factor)
  if not whole or whole < 1 or whole > 10000 then
    fail("slow_disk expects a whole factor from 1 to 10000, as in c.NODE:slow_disk(100), not %s", shown(factor))
  end
  check.no_duration("slow_disk", "c.NODE:slow_disk(100) wait \"5s\" c.NODE:slow_disk(1)", ...)
  core.slow_disk(host, whole)
end

---@param self Node
---@param bytes integer
function node_methods.feed(self, bytes)
  local host = registry.self_host(self, "feed")
  local err = core.feed(host, check.integer(bytes, 0, 1 << 40, "feed: the number of bytes"))
  if err and core.status(host) == registry.expected_status[host] then fail("%s", err) end
end

---@param self Node
---@param limit DurationLike?
---@return Duration? elapsed
function node_methods.wait_ready(self, limit)
  local host = registry.self_host(self, "wait_ready")
  return scheduler.wait_until(function() return core.ready(host) end, limit)
end

return processes
