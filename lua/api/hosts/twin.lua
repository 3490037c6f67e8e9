-- cluster { like = text }: starts a cluster in the state that the CLUSTER NODES output of a real cluster describes (sim/twin).
local core = require "core"
local check, errors = require "base.check", require "base.errors"
local clusters, redis_conf, links = require "hosts.clusters", require "hosts.conf", require "hosts.links"
local servers, like_places, registry = require "hosts.nodes", require "hosts.places", require "hosts.registry"
local key_counts, scheduler, tables = require "hosts.keys", require "base.scheduler", require "base.tables"
local fail, shown, format = errors.fail, errors.shown, string.format

local twin = {}
local like_options = { like = "string", zones = "table", keys = "any", link = "table", zone_link = "table",
  name = "string", prefix = "string", conf = "string", files = "table", machine = "table", profile = "string",
  node_options = "table", atomic = "boolean", even = "boolean" }
local said_by_text = { "primaries", "replicas", "nodes", "formed" }

local function check_like(options)
  for _, name in ipairs(said_by_text) do
    if options[name] ~= nil then fail("cluster: like defines the nodes; remove %s", name) end
  end
  check.types(options, like_options, "cluster")
end

local function is_meant(pattern, names, what)
  if type(pattern) ~= "string" then fail("%s must be a pattern such as \"10.0.1.*\" or a list of patterns, not %s", what, shown(pattern)) end
  for _, name in ipairs(names) do
    if name ~= "" and core.matches(pattern, name) then return true end
  end
end

-- Returns the zone of a node: from the option zones = { a = "10.0.1.*", b = { "10.0.2.*", "n7" } }, or else from the pasted description of the real cluster.
local function zone_of(zones, row, name)
  if not zones then return row.place end
  local names = { name, row.host_name, row.ip }
  for zone, patterns in pairs(zones) do
    local what = format("cluster: zone %s", shown(zone))
    if type(zone) ~= "string" or zone == "" then fail("cluster: with like, zones must map names to patterns, as in { a = \"10.0.1.*\", b = \"10.0.2.*\" }") end
    for _, pattern in ipairs(type(patterns) == "table" and patterns or { patterns }) do
      if is_meant(pattern, names, what) then return zone end
    end
  end
  return ""
end

local function count_slots(row)
  local count = 0
  for i = 1, #row.slots, 2 do count = count + row.slots[i + 1] - row.slots[i] + 1 end
  return count
end

-- The redis.conf and the profile of a node. Its entry in node_options overrides the options of the cluster.
local function configuration_of(options, name, conf)
  local own = options.node_options and options.node_options[name]
  if own == nil then return conf, options.profile end
  local what, merged = "cluster: node_options of " .. name, {}
  if type(own) ~= "table" or core.meta(own) then fail("%s must be a table, as in { maxmemory = \"1gb\" }, not %s", what, shown(own)) end
  check.types(own, like_options, what)
  for key, value in pairs(options) do merged[key] = value end
  for key, value in pairs(own) do
    if key == "cannot_write" and value ~= "rdb" and value ~= "aof" then fail("%s: cannot_write is \"rdb\" or \"aof\", not %s", what, shown(value)) end
    if like_options[key] and key ~= "conf" and key ~= "profile" then fail("%s: %s applies only to the whole cluster", what, key) end
    merged[key] = value
  end
  merged.cannot_write = nil
  if own.conf and options.conf then merged.conf = options.conf .. "\n" .. own.conf end
  return redis_conf.from_options(merged, what, like_options), merged.profile
end

local function check_node_names(node_options, names)
  local is_known = {}
  for _, name in ipairs(names) do is_known[name] = true end
  for name in pairs(node_options or {}) do
    if not is_known[name] then fail("cluster: node_options: unknown node %s%s", shown(name), errors.hint(name, names)) end
  end
end

-- Appends one node's lines to the text from which the simulator builds an already formed cluster (sim/world/form_plan.h).
local function plan_lines(lines, row, host, hosts, is_placed, keys)
  local function put(...) lines[#lines + 1] = format(...) end
  if row.follows then put("%d %d follows %d", host, row.epoch, hosts[row.follows])
  elseif #row.slots == 0 then put("%d %d empty", host, row.epoch)
  else put("%d %d slots %d %d", host, row.epoch, row.slots[1], row.slots[2]) end
  for i = 3, #row.slots, 2 do put("%d also %d %d", host, row.slots[i], row.slots[i + 1]) end
  put("%d id %s", host, row.id)
  if row.marks > 0 then put("%d marked %d", host, row.marks) end
  if row.is_dead then put("%d dead", host) end
  if not is_placed then put("%d seen %s %d %d", host, row.ip == "" and "0" or row.ip, row.port, row.bus_port) end
  for _, line in ipairs(keys or {}) do put("%d %s", host, line) end
end

local function is_imported(row)
  for i = 1, #row.slots, 2 do
    if (core.next_imported(row.slots[i]) or math.huge) <= row.slots[i + 1] then return true end
  end
  return false
end

-- Returns the sizes of the nodes. The keys of an RDB file replace a node's placeholders.
local function read_sizes(options, rows, names)
  local sizes = key_counts.read(options.keys, names, tables.map(rows, count_slots))
  for i, row in ipairs(rows) do
    if is_imported(row) then sizes[i] = { count = 0, unmeasured = 0, overhead = sizes[i] and sizes[i].overhead } end
  end
  return sizes
end

local function note_primaries(rows, nodes, sizes, is_even)
  for i, row in ipairs(rows) do
    local size = sizes[i] or { count = 0 }
    if #row.slots > 0 then
      local shard = {}
      for k, other in ipairs(rows) do shard[nodes[k]] = (k == i or other.follows == i) or nil end
      table.insert(registry.twin_primaries, { node = nodes[i], shard = shard, slots = row.slots, count = size.count, bytes = is_even and 0 or size.unmeasured })
    end
  end
end

-- A whole redis.conf shows the persistence even without a line for it.
local function shows_persistence(conf, options)
  local lines = "\n" .. conf:lower()
  return lines:find "\n%s*save%s" or lines:find "\n%s*appendonly%s+\"?yes" or lines:find "\n%s*include%s" or (options.conf or ""):find "cluster%-enabled"
end

-- A full disk makes the write fail. A snapshot can have failed for other reasons, so nodes.conf must not fail with it.
local function fail_to_write(node, file)
  core.note_unknown("persistence", format("%s cannot write its data, so what it would load is unknown", node))
  node:fill_disk()
  scheduler.spawn(function()
    local _ = node:admin(file == "rdb" and "BGSAVE" or "FUNCTION FLUSH")
    if file ~= "rdb" then return end
    scheduler.wait_until(function() return (node:admin "INFO persistence" or ""):find "rdb_last_bgsave_status:err" end, "10s")
    node:free_disk()
  end)
end

local function make_like(options)
  check_like(options)
  local rows, err = core.like(options.like)
  if not rows then fail("cluster: %s", err) end
  if #rows > core.hosts_max - registry.host_count then fail("cluster: cannot create %d nodes; at most %d more hosts are supported", #rows, core.hosts_max - registry.host_count) end
  local conf = redis_conf.from_options(options, "cluster", like_options)
  local names, zones, places, nodes, hosts = {}, {}, like_places.assign(rows), {}, {}
  for i, row in ipairs(rows) do
    names[i] = options.name and options.name .. i or (options.prefix or "n") .. registry.node_count + i
    zones[i] = zone_of(options.zones, row, names[i])
    if zones[i] ~= "" then registry.add_zone(zones[i]) end
  end
  local sizes = read_sizes(options, rows, names)
  local keys = key_counts.plan_lines(sizes)
  check_node_names(options.node_options, names)
  links.configure(options)
  for i, row in ipairs(rows) do
    local own, profile = configuration_of(options, names[i], conf)
    if not shows_persistence(own, options) then
      core.note_unknown("persistence", "it is unknown whether the nodes save their data; add the output of CONFIG GET save, or set `save` in the twin")
    end
    if row.never_fails_over then own = own .. "cluster-replica-no-failover yes\n" end
    if row.host_name ~= "" then own = own .. "cluster-announce-hostname " .. row.host_name .. "\n" end
    own = own .. like_places.directives(row, places[i] ~= false, own)
    nodes[i] = servers.add(names[i], zones[i], own, #rows, "cluster", false, options.machine, places[i] or nil, profile)
    hosts[i] = registry.node_hosts[nodes[i]]
    registry.files.others[hosts[i]] = options.files
  end
  local lines = { format("epoch %d", rows.epoch) }
  for i, row in ipairs(rows) do
    plan_lines(lines, row, hosts[i], hosts, places[i], keys[i])
    for _, move in ipairs(rows.moves) do
      if move.node == i then lines[#lines + 1] = format("%d %s %d %d", hosts[i], move.what, move.slot, hosts[move.other]) end
    end
  end
  err = core.form(table.concat(lines, "\n"))
  if err then fail("cluster: like: %s", err) end
  for i, row in ipairs(rows) do
    if row.is_dead then registry.expected_status[hosts[i]] = "dead" end
    local file = options.node_options and options.node_options[names[i]] and options.node_options[names[i]].cannot_write
    if file and not row.is_dead then fail_to_write(nodes[i], file) end
  end
  note_primaries(rows, nodes, sizes, options.even)
  registry.cluster_count = registry.cluster_count + 1
  return clusters.new(nodes, 0, true)
end

---@param options ClusterOptions
---@return Cluster
function twin.cluster(options)
  local is_table = type(options) == "table" and not core.meta(options)
  local made = is_table and options.like ~= nil and make_like(options) or clusters.create(options)
  for _, node in ipairs(is_table and options.atomic ~= nil and made.nodes or {}) do registry.is_atomic[node] = options.atomic end
  return made
end

return twin
