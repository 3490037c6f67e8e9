-- What an operator leaves behind when it dies in the middle, and what c:fix() makes of it (protocol.md §9.14).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "5s"
for i = 1, 12 do c.n1:call("SET", "{06S}" .. i, "value") end -- slot 0
local function settled() wait "3s" return (c:check()) end

c.n2:setslot(0, "importing", c.n1)
c.n1:setslot(0, "migrating", c.n2)
c.n1:migrate(c.n2, "{06S}1", "{06S}2", "{06S}3")
expect(not c:check(), "slot 0 is open, with keys at both")
local fixed, wrong = c:fix()
expect(fixed and fixed.open == 1, "fixed: %s", wrong or "one slot")
expect(settled() and c:owner(0) == c.n1, "whoever has more keys keeps the slot, as redis-cli has it")
expect(c.n1:call("CLUSTER", "COUNTKEYSINSLOT", 0) == 12, "no key is lost")

c.n2:setslot(0, "importing", c.n1)
c.n1:setslot(0, "migrating", c.n2)
c:fix()
expect(settled() and c:owner(0) == c.n2, "case 1: no key has left yet, and the move is finished")

c.n3:setslot(0, "importing", c.n2)
c:fix()
expect(settled() and c:owner(0) == c.n2, "case 2: only importing, the owner stays")

c.n1:setslot(0, "importing", c.n2)
c.n3:setslot(0, "importing", c.n2)
c.n2:setslot(0, "migrating", c.n3)
c:fix()
expect(settled() and c:owner(0) == c.n3, "case 3: the declared target gets it")

c.n3:setslot(0, "migrating", c.n1)
c:fix()
expect(settled() and c:owner(0) == c.n3, "case 4: only migrating, it is closed")
expect(c.n3:call("CLUSTER", "COUNTKEYSINSLOT", 0) == 12, "no key is lost")

for _, each in ipairs(c.nodes) do each:call("CLUSTER", "DELSLOTS", 0, 7000) end
wait "1s"
fixed, wrong = c:fix()
expect(fixed and fixed.uncovered == 2, "two slots had no owner: %s", wrong or "now they have")
expect(settled() and c:owner(0) == c.n3, "whoever has the keys owns the slot")
