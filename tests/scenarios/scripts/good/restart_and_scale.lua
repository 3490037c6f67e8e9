-- Operations in steps, for tests of the view: a restart that is stopped, killed and gone on with, then another size and a new node.
title "A restart that nobody notices"
local c = cluster { primaries = setting("primaries", 3), replicas = 1, zones = setting("zones", 0) > 0 and setting("zones", 0) or nil,
  node_timeout = "3s", formed = true }
c:client { name = "shop", rate = 300, keys = "cart:{1..2000}", hot = { keys = 1, share = "30%" }, mix = { set = 1, get = 4 } }
wait "2s"
step "Each node restarts"
say "A replica takes over before its primary stops."
local operation = c:rolling_restart { pause = "1s", background = true }
wait "3s"
operation:stop_after_step()
wait "5s"
expect(c:operation() == operation, "the last operator is this one")
expect(operation.waits_for == "it is resumed", "it waits for a hand, and not for: %s", operation.waits_for)
operation:go()
wait "1s"
operation:kill()
wait "3s"
local done, why = operation:again():wait()
expect(done, "another operator did the rest%s", why and ": " .. why or "")
step "It grows"
done = c:scale { primaries = setting("primaries", 3) + 1, replicas = 1 }
expect(done.joined == 2, "two nodes have joined")
step "A node is replaced"
local old = c:owner(0)
local new = c:replace(old)
expect(c:owner(0) == new, "%s has the slots of %s", new, old)
expect(#c == 2 * (setting("primaries", 3) + 1), "as many nodes as before")
wait "12s"
