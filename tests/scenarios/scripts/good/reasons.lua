-- node:reasons(), and the reason_id of events.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true }
local ids = {}
for _, type in ipairs { "process_exited", "election_refused", "role_changed" } do
  on(type, function(e) ids[e.reason_id] = e.reason end)
end
wait "3s"
expect(not c.n2:reasons().state and not c.n5:reasons().election, "a healthy node has no reasons")

c.n5:call "CONFIG SET cluster-replica-no-failover yes"
c.n1:power_off()
wait "4s"
local state, election = c.n2:reasons().state, c.n5:reasons().election
expect(state.id == "failed-owner" and state.peer == c.n1 and not state.time, "n2 refuses requests because of n1")
expect(election.id == "no-failover" and election.peer == c.n1, "n5 does not ask for votes")
expect(not c.n1:reasons().state, "a node without a process has no reasons")

c.n5:call "CONFIG SET cluster-replica-no-failover no"
wait "150ms"
election = c.n5:reasons().election
expect(election.id == "election-delay" and election.time > now(), "n5 waits")
wait(election.time - now() - "1ms")
expect(c.n5:role() == "replica", "n5 does not take over before that time")
wait "200ms"
expect(c.n5:role() == "primary" and not c.n5:reasons().election, "n5 takes over at that time")
expect(ids["power-lost"] == "power lost" and ids["no-failover"] == "failover is switched off" and ids.promoted, "events have both forms")

spawn(function() c.n2:call "DEBUG SLEEP 0.5" end)
wait "200ms"
expect(c.n2:reasons().block.id == "long-command", "n2 is blocked")
