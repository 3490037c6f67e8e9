-- Processes of nodes: how they start and end, and what they say of themselves.

-- A refusal is the script's mistake, unless somebody else (a mouse) has changed the process meanwhile: then it is no
-- reason to end a lesson. A process that is still starting is dead to everybody but nobody has killed it.
local becomes = { start = "running", kill = "dead", power_off = "dead", freeze = "frozen", thaw = "running" }
local function process(what, host)
  local found = core.status(host)
  local wrong = core.process(what, host)
  if wrong and (found == left[host] or wrong:find("it is starting", 1, true)) then fail("%s", wrong) end
  left[host] = becomes[what] or left[host]
end

function node_methods.kill(self, options)
  local host = self_host(self, "kill")
  if options then check_options(options, { power = "boolean" }, "kill") end
  process(options and options.power and "power_off" or "kill", host)
end
function node_methods.terminate(self) process("terminate", self_host(self, "terminate")) end
function node_methods.power_off(self) process("power_off", self_host(self, "power_off")) end
local function write(self, what, text)
  local host = self_host(self, "write_" .. what)
  if type(text) ~= "string" then fail("write_%s wants the text of the file, not %s", what, shown(text)) end
  if text:find("\0", 1, true) then fail("write_%s: a zero byte cannot be in the file", what) end
  if what == "conf" then text = host_files.put_in(text, host_files.others[host], "write_conf") end
  local wrong = core.write(what, host, text)
  if what == "conf" and not wrong then
    host_files.conf[host] = text
    local place = place_of(self, core.conf_ports(host, text), "write_conf")
    if place then move_host(self, place, "write_conf") end
  end
  if wrong and core.status(host) == left[host] then fail("%s", wrong) end
end
function node_methods.restart(self, options)
  local host = self_host(self, "restart")
  if options then check_options(options, { wipe = "boolean", delete_data = "boolean", conf = "string", ip = "any", port = "any", bus_port = "any", profile = "string" }, "restart") end
  local place = options and place_of(self, options, "restart") -- a mistake is told before anything stops
  local status = core.status(host)
  if status == "running" or status == "frozen" then process("kill", host) end
  if options and options.wipe then process("wipe", host) end
  if options and options.delete_data then process("delete_data", host) end
  if options and options.conf then write(self, "conf", options.conf) end
  if place then move_host(self, place, "restart") end
  if options and options.profile then set_profile(host, options.profile, "restart") end
  process("start", host)
end
function node_methods.write_nodes(self, text) write(self, "nodes", text) end
function node_methods.write_conf(self, text) write(self, "conf", text) end
function node_methods.wipe(self) process("wipe", self_host(self, "wipe")) end
function node_methods.delete_data(self) process("delete_data", self_host(self, "delete_data")) end
function node_methods.freeze(self, ...)
  no_time("freeze", "c.n1:freeze() wait \"5s\" c.n1:thaw()", ...)
  process("freeze", self_host(self, "freeze"))
end
function node_methods.thaw(self) process("thaw", self_host(self, "thaw")) end
function node_methods.slow(self, factor)
  local host = self_host(self, "slow")
  if type(factor) ~= "number" or not (factor >= 0.001 and factor <= 1000) then
    fail("slow wants a factor from 0.001 to 1000, as in c.n1:slow(50), not %s", shown(factor))
  end
  core.slow(host, floor(factor * 1000 + 0.5))
end
-- How far its wall clock is from the true time; without a word it is right.
function node_methods.set_clock(self, wrong)
  local host = self_host(self, "set_clock")
  if type(wrong) == "string" or type(wrong) == "number" or is_span(wrong) then
    fail("set_clock: say c.n1:set_clock { ahead = \"10s\" } or { behind = \"10s\" }")
  end
  wrong = wrong or {}
  check_options(wrong, { ahead = "any", behind = "any" }, "set_clock")
  if wrong.ahead and wrong.behind then fail "set_clock: a clock is ahead or behind, not both" end
  local why = core.set_clock(host, wrong.behind ~= nil, ns_of(wrong.ahead or wrong.behind or "0s", "set_clock"))
  if why then fail("set_clock: %s", why) end
end
function node_methods.fill_disk(self, ...)
  no_time("fill_disk", "c.n1:fill_disk() wait \"5s\" c.n1:free_disk()", ...)
  core.fill_disk(self_host(self, "fill_disk"), true)
end
function node_methods.free_disk(self) core.fill_disk(self_host(self, "free_disk"), false) end
function node_methods.feed(self, bytes)
  local host = self_host(self, "feed")
  local wrong = core.feed(host, whole(bytes, 0, 1 << 40, "feed: the bytes"))
  if wrong and core.status(host) == left[host] then fail("%s", wrong) end
end

-- Waits until it serves again; returns how long that took, or nil when the limit passed first.
function node_methods.wait_ready(self, limit)
  local host = self_host(self, "wait_ready")
  return wait_until(function() return core.ready(host) end, limit)
end

-- Reading -------------------------------------------------------------------------------------------------------

function node_methods.version(self) return core.version(self_host(self, "version")) end
function node_methods.status(self) return core.status(self_host(self, "status")) end
function node_methods.id(self) return core.id(self_host(self, "id")) end
function node_methods.nodes(self) return core.text("nodes", self_host(self, "nodes")) end
function node_methods.conf(self) return core.text("conf", self_host(self, "conf")) end
function node_methods.info(self)
  local info = {}
  for line in core.text("info", self_host(self, "info")):gmatch("[^\r\n]+") do
    local key, value = line:match("^([%w_%-]+):(.*)$")
    if key then info[key] = tonumber(value) or value end
  end
  return strict(info, "info()", { "^cluster_stats_messages_" })
end
function node_methods.sees(self, other)
  local belief = core.belief(self_host(self, "sees"), host_of(other, "sees: the other"))
  if belief and belief.follows then belief.follows = by_host[belief.follows] end
  return belief and strict(belief, "what a node sees", { follows = true })
end

-- What a process believes of itself; nil when it does not run.
local function of_itself(self, method, name)
  local own = core.self(self_host(self, method))
  return own and own[name]
end
local function of_own_peer(self, method)
  local host = self_host(self, method)
  return core.belief(host, host)
end
function node_methods.state(self) return of_itself(self, "state", "state") end
function node_methods.current_epoch(self) return of_itself(self, "current_epoch", "current_epoch") end
function node_methods.offset(self) return of_itself(self, "offset", "offset") end
function node_methods.replication(self) return of_itself(self, "replication", "link") end
function node_methods.epoch(self)
  local own = of_own_peer(self, "epoch")
  return own and own.epoch
end
function node_methods.role(self)
  local own = of_own_peer(self, "role")
  return own and (own.primary and "primary" or "replica")
end
function node_methods.primary(self)
  local own = of_own_peer(self, "primary")
  return own and own.follows and by_host[own.follows]
end
function node_methods.slots(self)
  local own = of_own_peer(self, "slots")
  return own and own.primary and own.slots or 0
end
function node_methods.owner(self, slot)
  local owner = core.owner_seen(self_host(self, "owner"), whole(slot, 0, 16383, "owner: the slot"))
  return owner and by_host[owner]
end
