-- What depends on the release outside the nodes: the method and the exit status of the tool, and the line for the bus port.
local methods
on("atomic_migration", function() methods.atomic = true end)
on("slot_opened", function() methods.keys = true end)

local count = 0
local function new(release, options)
  count, options = count + 1, options or {}
  options.name, options.profile, options.formed = "c" .. string.char(96 + count), release, true
  local c = cluster(options)
  wait "1s"
  return c
end

local function method_of(run)
  methods = {}
  run()
  wait "1s"
  return methods.atomic and methods.keys and "both" or methods.atomic and "atomic" or methods.keys and "keys"
end

for _, row in ipairs {
  { "redis-8.8", nil, "keys" }, { "redis-8.10", nil, "atomic" }, { "redis-8.12", nil, "atomic" }, { "redis-8.12", false, "keys" },
  { "valkey-9.2", nil, "keys" }, { "valkey-9.2", true, "atomic" },
} do
  local release, atomic, wanted = table.unpack(row, 1, 3)
  local c, d = new(release), new(release, { atomic = atomic })
  local first, second = table.unpack(d.nodes)
  local line = "%s-cli --cluster reshard %s:6379 --cluster-from %s --cluster-to %s --cluster-slots 3 --cluster-yes"
  for name, run in pairs {
    reshard = function() assert(c:reshard { slots = 3, from = c.nodes[1], to = c.nodes[2], atomic = atomic }) end,
    rebalance = function() assert(c:rebalance { weights = { [c.nodes[1]] = 0.99 }, threshold = 0.1, atomic = atomic }) end,
    terminal = function() terminal(line:format(release:match "%a+", first.ip, first:id(), second:id())) end,
  } do
    local got = method_of(run)
    expect(got == wanted, "%s, atomic = %s: %s moves by %s", release, atomic, name, got)
  end
end

-- One node of an older release makes the tool fall back.
local mixed = new "redis-8.12"
profile { node = mixed.nodes[3], name = "redis-8.2" }
expect(method_of(function() mixed:move_slot(0, mixed.nodes[2]) end) == "keys", "a mixed cluster moves key by key")

for release, starts in pairs { ["redis-8.10"] = true, ["redis-8.12"] = false } do
  local upgraded = node { profile = "redis-8.8", conf = "cluster-enabled yes" }
  upgraded:restart { profile = release }
  wait "1s"
  expect((upgraded:status() == "running") == starts, "a file without the line for the bus port, on %s", release)
end
