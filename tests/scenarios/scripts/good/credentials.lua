-- Operations in clusters with a password or ACL users: they use the cluster's own credentials, or those that are given.
local KEY, OTHER = "{06S}a", "{Qi}a" -- slots 0 and 1

local function start(name, options)
  options.name, options.primaries, options.formed, options.repl_diskless_sync_delay = name, 3, true, 0
  local c = cluster(options)
  expect(c:set(KEY, name) == "OK" and c:set(OTHER, name) == "OK", "%s has keys", name)
  return c
end
local function moves(c, to, options)
  local done, why = c:move_slot(0, to, options)
  expect(done and done.keys == 1 and c:owner(0) == to and c:get(KEY), "%s gets the key: %s", to, why)
end
local function fails(c, to, options, reason)
  local done, why = c:move_slot(0, to, options)
  expect(not done and why:find(reason, 1, true), "%s", why)
end

local a = start("a", { requirepass = [["with \"a\" blank"]], masterauth = [["with \"a\" blank"]] })
moves(a, a.a2)
moves(a, a.a3, { password = 'with "a" blank' })
fails(a, a.a1, { password = "wrong" }, 'replied "WRONGPASS invalid username-password pair or user is disabled." to AUTH as user default')
expect(a:check(), "a wrong password leaves no slot open")

-- One step after the other, and fix for the rest.
a.a2:setslot(1, "importing", a.a1)
a.a1:setslot(1, "migrating", a.a2)
expect(a.a1:migrate(a.a2, OTHER) == "OK", "MIGRATE has AUTH")
a.a1:setslot(0, "importing", a.a3)
a.a3:setslot(0, "migrating", a.a1)
expect(a:fix().open == 2 and a:get(KEY) == "a" and a:owner(0) == a.a1, "fix moves the key")

-- Each node has the password that it has now; a new one has none.
local conn = a.a2:connect()
conn:call("AUTH", 'with "a" blank')
conn:call "CONFIG SET requirepass changed"
moves(a, a.a2)
local new = node { name = "new" }
expect(a:add_node(new) and new:wait_ready "10s", "a node without a password joins")
moves(a, new)
moves(a, a.a1)

local b = start("b", { conf = [[
user default off
user admin on >root ~* &* +@all
user app on >apppw ~* +@all -@dangerous
]] })
moves(b, b.b2)
moves(b, b.b3, { user = "admin", password = "root" })
fails(b, b.b1, { user = "app", password = "apppw" }, "NOPERM")
local done, why = b:rolling_restart { user = "admin", password = "wrong" }
expect(not done and why:find "WRONGPASS", "an operation in steps names the cause: %s", why)

-- Only the hash of "root" is known.
local h = start("h", { conf = "user default off\nuser admin on #4813494d137e1631bba301d5acab6e7bb7aa74ce1185d456565ef51d737677b2 ~* +@all" })
moves(h, h.h2, { user = "admin", password = "root" })
fails(h, h.h3, nil, "set the options user and password")

for name, profile in pairs { r = "redis-8.6", v = "valkey-9.1" } do
  local c = start(name, { profile = profile, requirepass = "secret", masterauth = "secret" })
  moves(c, c[2], { atomic = true })
  moves(c, c[3])
end
