-- The questions of the course in version 1.0, by file name, in the order of each run. Their correct answers are those for the default seed,
-- profile and settings. retired.lua grades answers to them.
--
-- A row with `question` is an exercise, one with `goal` a challenge, and any other a prediction. The moves of a challenge win if they
-- match every pattern of one list in `wins`.
local duration = require("base.duration").duration

---@type table<string, table[]>
return {
  ["01-one-box-many-boxes.lua"] = {
    { "What is the throughput with 400 clients?", choices = { "Eight times as high", "The same", "Much lower" }, answer = 2 },
    { "A little later, the shop asks the healthy *n2* for `cart:zoe`. What does it get?",
      choices = { "The cart", "An empty reply", "An error" }, answer = 3 },
    { "lost", question = "Three nodes split the keys, and one crashes for good. What percentage of the keys is lost?", low = 32, high = 35 },
    { "refused", question = "What percentage of the writes does the cluster then refuse?", answer = 100 },
  },
  ["02-up-or-out.lua"] = {
    { "Each core is 1.5 times as fast as the old one. What is the throughput?", choices = { "340,000", "85,000", "Still 57,000" }, answer = 2 },
    { "What is the throughput of the cluster now?", choices = { "Still 230,000", "Almost nothing", "57,000" }, answer = 3 },
    { "remedy", question = "Would you scale up or scale out?", answer = "uouo",
      choices = { { "u", "Scale up" }, { "o", "Scale out" } } },
  },
  ["03-sharding.lua"] = {
    { "What share of the orders is now on the wrong server?", choices = { "About a quarter", "About three quarters", "All of them" }, answer = 2 },
    { "What share of the orders moves this time?", choices = { "About a quarter", "About three quarters", "None" }, answer = 1 },
    { "remainders", question = "A sixth server joins five others, so the divisor changes. What percentage of the keys moves?", low = 82, high = 84 },
    { "slots", question = "And what percentage moves if a sixth node joins these five, which use slots?", low = 16, high = 18 },
  },
  ["04-hash-slots.lua"] = {
    { "Where is `order:2`?", choices = { "In slot 14375", "Somewhere on n3", "It could be anywhere" }, answer = 3 },
    { "Which slot is `cart:mia` in afterwards?", choices = { "One of n2's old slots", "Still 1191", "It depends on the node count" }, answer = 2 },
    { "answers", question = "Which node stores each of these keys?", answer = "cabcb",
      choices = { { "a", "n1" }, { "b", "n2" }, { "c", "n3" } } },
  },
  ["05-birth-of-a-cluster.lua"] = {
    { "The nodes have met. What does the shop get when it stores Mia's cart?",
      choices = { "OK", "An error", "OK, once they share out the slots" }, answer = 2 },
    { "Only slot 16383 is unassigned, and *n1* owns the cart's slot. What now?",
      choices = { "Still an error", "OK: slot 1191 has an owner" }, answer = 1 },
    { "build", goal = "With at most five commands, make the cluster accept a write.", limit = 5, wins = { { "d", "e", "g", "[abc].*[abc]" } },
      moves = { "*n1* meets *n2*", "*n1* meets *n3*", "*n2* meets *n3*", "Give *n1* slots 0 to 5460", "Give *n2* slots 5461 to 10922",
        "Give *n3* slots 10923 to 16382", "Give *n3* slots 10923 to 16383" } },
  },
  ["06-the-mesh-and-the-rumour.lua"] = {
    { "How many pairs of nodes end up connected?", choices = { "5, one for each MEET", "Only the pairs with n1", "All 15" }, answer = 3 },
    { "*n1* takes one of the free slots. When do the others find out?",
      choices = { "At once", "At n1's next heartbeat to each", "When a client asks" }, answer = 2 },
    { "cuts", goal = "Cut as many links as you can, so that *n6* still learns of *n7*.", limit = 5, wins = { { "^....$" } },
      moves = { "Cut *n6* from *n1*", "Cut *n6* from *n2*", "Cut *n6* from *n3*", "Cut *n6* from *n4*", "Cut *n6* from *n5*" } },
    { "guess", question = "A node takes a free slot, and the node timeout is 5 s. About how long until all nodes know? Add the unit, s or ms.",
      low = duration "656539942ns", high = duration "3138730741ns" },
  },
  ["07-smart-clients.lua"] = {
    { "The shop asks *n2* for `cart:mia`. What happens?", choices = { "n2 fetches it from n1", "An empty reply", "n2 names the owner" }, answer = 3 },
    { "4,096 slots move to *n4*. Who tells the shop?", choices = { "No one, until it asks a wrong node", "The new owner", "Gossip" }, answer = 1 },
  },
  ["08-primaries-and-replicas.lua"] = {
    { "The shop writes `jam` to *n1*. When does it get its OK?",
      choices = { "At once", "When n4 has the write", "When n4 has confirmed it" }, answer = 1 },
    { "reads", question = "Is each of the four reads fresh or stale?", answer = "fssf",
      choices = { { "f", "Fresh" }, { "s", "Stale" } } },
    { "*n1* crashes, and the cluster promotes *n4*. What is in Mia's cart?", choices = { "honey", "Nothing: the key is gone", "spoon" }, answer = 3 },
    { "lose", goal = "Lose a write that `WAIT 1` has confirmed, so that the shop reads the old cart afterwards.",
      limit = 6, wins = { { "^ac[^e]*$", "d", "f" }, { "^bc[^f]*$", "d", "e" } },
      moves = { "Cut the link from n4 to n1", "Cut the link from n4 to n7", "Write `cake`, then `WAIT 1`", "Crash n4", "Crash n1", "Crash n7" } },
  },
  ["09-anatomy-of-a-failover.lua"] = {
    { "*n1* crashes. With a node timeout of 5 seconds, how long is the cart offline?",
      choices = { "Almost no time", "Exactly 5 seconds", "Longer than that" }, answer = 3 },
    { "*n1* restarts and claims the same slots as *n4*. Who gets them?", choices = { "n4 keeps them", "n1, it had them first", "Both" }, answer = 1 },
  },
  ["10-who-may-vote.lua"] = {
    { "*n1* and *n2* crash together. Does the cluster recover?", choices = { "Yes, four of six are up", "Yes, both have replicas", "No" }, answer = 3 },
    { "*n1* is still down, and now *n2* crashes too. Does the cluster recover?", choices = { "Yes", "No, two primaries are gone" }, answer = 1 },
    { "stop", goal = "Stop this cluster for good with three crashes, at most one in each shard. They come too fast for a failover in between.",
      limit = 3, wins = { { "^[a-e][a-e][a-e]$" } },
      moves = { "Crash *n1*", "Crash *n2*", "Crash *n3*", "Crash *n4*", "Crash *n5*", "Crash *n6*", "Crash *n7*", "Crash *n8*", "Crash *n9*",
        "Crash *n10*" } },
    { "answers", question = "Does the cluster recover?", answer = "nnynyyny",
      choices = { { "y", "It recovers" }, { "n", "It stays down" } } },
  },
  ["11-split-brain.lua"] = {
    { "*web1* sells another mug. What does *n1* reply?", choices = { "An error", "Success", "Nothing, until n4 has the copy" }, answer = 2 },
    { "The network heals. What happens to the 66 sales that *n1* acknowledged?",
      choices = { "They are merged in", "They replace n4's", "They are lost" }, answer = 3 },
    { "side", goal = "*n1* and *web1* will be cut off. Put replicas on their side, so that no acknowledged sale is lost.",
      limit = 3, wins = { { "a" } },
      moves = { "Put n4 with n1", "Put n5 with n1", "Put n6 with n1" } },
    { "lost", question = "The node timeout is 5 seconds, and a client sends ten writes a second. How many acknowledged writes can a partition lose?",
      low = 50, high = 78 },
  },
  ["12-healing-epochs-factions.lua"] = {
    { "order", question = "The link failed. In which order did these six events follow?", answer = "dbecfa",
      choices = { { "a", "n1 has copied n4" }, { "b", "n4 is elected" }, { "c", "n1 loses its slots" }, { "d", "n1 is marked FAIL" },
        { "e", "The link heals" }, { "f", "n1 reports ok" } } },
    { "We force *n5* and *n6* to take over too. How long do both sides accept writes?",
      choices = { "Not at all", "One node timeout", "Until the link heals" }, answer = 3 },
    { "The link heals. The south has the newest orders. Whose writes survive?",
      choices = { "The north's", "The south's, it had the quorum", "The latest for each key" }, answer = 1 },
    { "lost", question = "*n4* acknowledged the orders 1-168. The link failed after order 16, and *n1* took over after order 73. Which are \z
      lost? Type a range, like 5-9.",
      answer = "17-168" },
    { "recover", goal = "Get the north serving the shop, and lose no acknowledged order.", limit = 3, wins = { { "a", "c.*b" } },
      moves = { "TAKEOVER in the north", "Reopen the shop", "Shut down the south" } },
  },
  ["13-a-slot-moves.lua"] = {
    { "The shop asks *n1* for `cart:mia`, which has moved. What is the reply?",
      choices = { "No such key", "Try n4, just this once", "MOVED to n4" }, answer = 2 },
    { "Every key is on *n4*. If the shop asks *n2* by mistake, where is it sent?",
      choices = { "To n4", "Nowhere: it reports an error", "To n1" }, answer = 3 },
    { "commands", goal = "Order the five commands so that *n4* owns all four keys, no read goes wrong, and no mark is left.",
      limit = 5, wins = { { "^ecadb$" } },
      moves = { "`MIGRATE` the keys to n4", "On n1: the owner is n4", "On n1: mark it MIGRATING", "On n4: the owner is n4", "On n4: mark it IMPORTING" } },
    { "answers", question = "Half of the keys have moved. What is the reply to each request?", answer = "vamtma",
      choices = { { "v", "The value" }, { "a", "ASK" }, { "m", "MOVED" }, { "t", "TRYAGAIN" } } },
  },
  ["14-a-dead-tool.lua"] = {
    { "What has happened ten minutes later?", choices = { "The nodes have finished", "They have rolled back", "Nothing" }, answer = 3 },
    { "As a shortcut, we declare *n4* the owner. What does *n1* do with its keys?",
      choices = { "Deletes them", "Sends them over", "Keeps serving them" }, answer = 1 },
    { "undo", goal = "Call the move off: *n1* must own all four keys, with no mark left.", limit = 4, wins = { { "d.*bc" } },
      moves = { "`MIGRATE` from n1 to n4", "`MIGRATE` from n4 to n1", "`STABLE`: clear n4's mark", "`STABLE`: clear n1's mark" } },
  },
  ["15-add-and-remove-nodes.lua"] = {
    { "We switch off the drained *n7*. What do the others do?",
      choices = { "Drop it from their lists", "Keep it listed, as FAIL", "Stop serving requests" }, answer = 2 },
    { "Only *n1* was told to forget *n7*. Who lists it two minutes later?", choices = { "All six nodes", "No node", "All except n1" }, answer = 1 },
    { "remove", goal = "Remove *n7*. Two minutes later, every key must be served, and no node may list *n7*.",
      limit = 5, wins = { { "^e.*d" } },
      moves = { "Switch *n7* off", "`FORGET` it on *n1*", "`FORGET` it on the primaries", "`FORGET` it on all six nodes", "Drain *n7*" } },
    { "grow", question = "A cluster grows from 10 to 12 equal primaries. At least how many of the 16,384 slots must move?", low = 2726, high = 2736 },
    { "shrink", question = "A cluster shrinks from 12 to 9 primaries. At least how many slots must move?", low = 4091, high = 4101 },
  },
  ["16-rolling-restart.lua"] = {
    { "*n1* restarts within a second. What happens to Mia's cart?",
      choices = { "n4 takes over", "n1 fetches it from n4", "Both copies are lost" }, answer = 3 },
    { "The shop sends a write meanwhile. How long does it wait?", choices = { "Not at all", "Milliseconds", "A node timeout" }, answer = 2 },
    { "order", question = "A shard has a primary p and a replica r. Put the steps in order: a) restart p, b) restart r, c) `CLUSTER \z
      FAILOVER` at r, d) wait until r has its copy.",
      answer = "bdca",
      choices = { { "a", "Restart n1" }, { "b", "Restart n4" }, { "c", "`CLUSTER FAILOVER` at n4" }, { "d", "Wait until n4 has its copy" } } },
  },
  ["17-zones.lua"] = {
    { "Zone a loses power. Does the cluster recover?", choices = { "Only two thirds of it", "Yes", "No" }, answer = 2 },
    { "A few days later, zone b loses power. Does the cluster recover?", choices = { "No", "Yes, as before", "Yes, every shard has a copy" }, answer = 1 },
    { "promote", goal = "Use one manual failover to make the cluster survive the loss of any zone.", limit = 1, wins = { { "a" } },
      moves = { "Promote *n1* in zone a", "Promote *n5* in zone c", "Promote *n6* in zone a" } },
    { "answers", question = "Does this layout survive the loss of any one zone?", answer = "ynyn",
      choices = { { "y", "It survives" }, { "n", "It can stay down" } } },
  },
  ["18-the-operator.lua"] = {
    { "Later, *n1* reports five silent nodes. What does that prove?",
      choices = { "Five nodes have crashed", "Nothing yet", "n1 is cut off" }, answer = 2 },
    { "A majority marks *n1* as FAIL. What should the operator do?", choices = { "Restart it", "Wipe it", "Wait for the failover" }, answer = 3 },
  },
  ["19-millions-and-the-bill.lua"] = {
    { "That key gets 30% of the requests. What is the throughput now?", choices = { "Unchanged", "70% of that", "About a quarter of that" }, answer = 3 },
    { "That node has no replica. Who notices?", choices = { "Only the report", "Everyone", "Only that node's users" }, answer = 2 },
    { "nodes", question = "How many machines do 5 million writes a second need, at 60% utilisation and with a replica for each primary?",
      low = 288, high = 300 },
  },
  ["20-hash-tags-and-limits.lua"] = {
    { "The shop sends *n2* an `MSET`, which sets both keys at once. What is the reply?", choices = { "OK", "A redirect", "An error" }, answer = 3 },
    { "To be safe, we give every key the tag `{shop}`. What happens?",
      choices = { "One node does all the work", "CROSSSLOT", "Rebalancing spreads them" }, answer = 1 },
    { "answers", question = "What does the node reply to the last command?", answer = "cocomceo",
      choices = { { "o", "A result" }, { "c", "CROSSSLOT" }, { "m", "MOVED" }, { "e", "EXECABORT" } } },
  },
  ["big-key.lua"] = {
    { "Why was *n4* replaced?", choices = { "MIGRATE blocked it", "It ran out of memory", "It lost its last slot" }, answer = 1 },
  },
  ["closed-bus-port.lua"] = {
    { "Why has *n5* not been promoted?", choices = { "It never asked for votes", "The votes never arrived", "The primaries refused" }, answer = 2 },
  },
  ["forgotten-node.lua"] = {
    { "Nothing was changed on *n7*. How did it come back?", choices = { "It asked to join", "n5 still listed it", "FORGET expired" }, answer = 2 },
  },
  ["full-memory.lua"] = {
    { "The report has 10 MB, and the primaries have 24 MB. Why is one full?",
      choices = { "It owns more slots", "Its limit is lower", "The keys share a slot" }, answer = 3 },
  },
  ["lost-on-healing.lua"] = {
    { "Where did the orders go?", choices = { "n1 deleted them", "n1 never stored them", "They are on n1's replica" }, answer = 1 },
  },
  ["new-addresses.lua"] = {
    { "Each pod now has a new IP address. Why does that stop the cluster?",
      choices = { "No node finds another", "The node IDs changed", "The slots are lost" }, answer = 1 },
  },
  ["ten-seconds.lua"] = {
    { "What are the writes waiting for?", choices = { "The failover of n2", "A timer on n1", "A command from the team" }, answer = 2 },
  },
  ["two-in-one-zone.lua"] = {
    { "Why has no replica been promoted this time?", choices = { "They lack the data", "Too few nodes run", "Too few primaries run" }, answer = 3 },
  },
}
