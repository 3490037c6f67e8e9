-- The target of a reshard crashes, and its replica wins the election without knowing the slots that moved last.
profile "redis-7.4"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", keys = 6000, formed = true }
local successor = c:replicas_of(c.n2)[1]
assert(c:reshard { slots = 225, from = c.n1, to = c.n2 })
wait "1s"
c.n2:kill()
wait "100ms"
successor:delslotsrange(182, 224) -- stands for the broadcasts that it has missed
wait "15s"

local diagnosis = c:explain()
local cause, repair = diagnosis.causes[1], diagnosis.repairs[1]
expect(successor:role() == "primary", "the replica is promoted")
expect(cause.id == "slots-left-behind" and cause.reason_id == "slots-left-behind", "%s, %s", cause.id, cause.reason_id)
expect(#cause.nodes == 2 and cause.nodes[1] == c.n2 and cause.nodes[2] == successor, "it names the primary, and then its successor")
expect(cause.short:find "43 are still listed under %*n2%*", "%s", cause.short)
for _, list in ipairs { diagnosis.causes, diagnosis.reasons } do
  for _, each in ipairs(list) do expect(not each.text:find "%*n2%* [^.]*has no replica", "%s", each.text) end
end
expect(repair.title == ("Give the remaining slots of *n2* to *%s*"):format(successor) and repair.tested and not repair.loss, "%s", repair.title)
