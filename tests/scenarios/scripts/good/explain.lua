-- c:explain(): its fields, its text, and one cluster among several.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true }
local other = cluster { prefix = "m", primaries = 3, node_timeout = "1s", formed = true }
wait "2s"

local healthy = c:explain()
expect(healthy.healthy and healthy.impact == "none" and healthy.outlook == "healthy" and healthy.time == now(), "a healthy cluster")
expect(#healthy.causes == 0 and #healthy.repairs == 0 and not healthy.quorum and not healthy.recovers_in, "has no causes or repairs")

c.n3:kill()
local failing = c:explain { repairs = false }
expect(failing.impact == "degraded" and failing.outlook == "recovers" and failing.recovers_in > duration "1s", "a failover is expected")
expect(failing.causes[1].nodes[1] == c.n3 and failing.needs_repair and #failing.repairs == 0, "no repairs are tried")

c.n2:kill()
wait "5s"
local before = now()
local down = c:explain()
local cause, repair = down.causes[1], down.repairs[1]
expect(now() == before and c.n2:status() == "dead" and not c:owner(16383), "the trials have left no mark")
expect(not down.healthy and down.impact == "down" and down.outlook == "stays" and not down.recovers_in, "the cluster stays down")
expect(cause.id == "too-few-voters" and cause.decisive and cause.nodes[1] == c.n2 and cause.nodes[2] == c.n3, "n2 and n3 cannot vote")
expect(down.quorum.needed == 2 and down.quorum.able[1] == c.n1 and #down.quorum.unable == 2, "n1 is the only voter")
expect(repair.tested and repair.takes > duration "0s" and repair.steps[1].node and repair.steps[1].after == duration "0s", "a tested repair")
for _, part in ipairs { down.clients, cause.text, cause.rule, down.forecast, repair.title, repair.steps[1].command } do
  expect(tostring(down):find(part, 1, true), "the text contains %s", part)
end
expect(other:explain().healthy, "the other cluster is healthy")

local function refusal(fn, ...) return select(2, pcall(fn, ...)) end
expect(refusal(function() return down.cuases end):find "did you mean \"?causes", "a misspelt field is an error")
expect(refusal(c.explain, c, { repair = false }):find "repairs", "a misspelt option is an error")
expect(refusal(c.explain, c, false):find "repairs = false", "options must be a table")
expect(refusal(c.explain):find "with a colon", "it is a method")
