-- What redis-cli --cluster does to a cluster that runs: slots move with their keys, nodes come and go.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "5s"
local sound, problems = c:check()
expect(sound and #problems == 0, "a new cluster is sound")
for i = 1, 25 do c.n1:call("SET", "{06S}" .. i, "value " .. i) end -- slot 0

local fresh = node { name = "n7", node_timeout = "2s" }
expect(c:add_node(fresh) == fresh and #c == 7 and c.n7 == fresh, "n7 is a member")
wait "3s"
expect(c:converged() and fresh:slots() == 0, "known to all, without slots")

local done, wrong = c:move_slot(0, fresh)
expect(done and done.slots == 1 and done.keys == 25, "slot 0 with 25 keys: %s", wrong or done.took)
expect(fresh:call("GET", "{06S}7") == "value 7", "they are at n7")
done = c:reshard { slots = 1000, to = fresh }
expect(done and done.slots == 1000, "a third of them from each")
expect(fresh:slots() == 1001, "n7 has them")
done = c:reshard { slots = "5400-5500", to = c.n2 }
expect(done and c:owner(5400) == c.n2 and c:owner(5500) == c.n2, "those of a range that it did not have: %d", done.slots)
done, wrong = c:reshard { slots = "5400-5500", to = c.n2 }
expect(done == nil and wrong == "slots 5400-5500 are already on n2", "%s", wrong)
done, wrong = c:rebalance {}
expect(done and fresh:slots() == 4096, "an equal share: %s", wrong or done.slots)
expect(c:rebalance().slots == 0, "nothing to do")

done, wrong = c:del_node(fresh)
expect(done == nil and wrong:find "is not empty! Reshard data away", "%s", wrong)
expect(c:rebalance { weights = { [fresh] = 0 } }.slots == 4096, "its slots go back")
expect(c:del_node(fresh) == fresh and #c == 6, "now it may go")
wait "3s"
expect(c:check(), "and the cluster is sound")

expect(c.n1:setslot(5, "migrating", c.n2) == "OK", "a slot is open")
sound, problems = c:check()
expect(not sound and problems[1]:find "migrating state 5", "check tells it: %s", problems[1])
done, wrong = c:reshard { slots = 1, to = c.n2 }
expect(done == nil and wrong:find "fix your cluster problems", "%s", wrong)
expect(c.n1:setslot(5, "stable") == "OK" and c:check(), "closed again")
expect(c:replicas_of(c.n1)[1]:failover() == "OK", "a manual failover")
