-- A first script by a teacher: five primaries, two clients and a partition, with no options.
title "A partition in the hospital"
local c = cluster { primaries = 5, replicas = 1, formed = true, node_timeout = "3s" }
local ward = c:client { name = "ward", rate = 0 }
local office = c:client { name = "admissions", rate = 0 }
local key = "bed:icu:7"
local old = c:owner(slot_of(key))
local new = c:replicas_of(old)[1]

figure { "cluster", c, ward, office, keys = key }
beat("`bed:icu:7` is free. It is on *%s*, with a copy on *%s*.", old, new)
  ward:set(key, "free")
  wait "10ms"
beat "The *ward* is cut off, gives the bed to Mrs Okafor, and gets OK."
  local partition = isolate { old, ward }
  expect(ward:set(key, "Okafor") == "OK", "acknowledged")
beat("The majority stops hearing from *%s* and promotes *%s*.", old, new)
  wait "10s"
beat "Admissions still sees a free bed, and gives it to Mr Lindqvist."
  office:get(key)
  office:set(key, "Lindqvist")
beat "The network heals, and the write for Mrs Okafor is lost."
  partition:heal()
  wait "10s"
  expect(ward:get(key) == "Lindqvist", "the majority wins")
figure { "gossip", c, show = "reports", observer = c.n1 }
beat "The reports stand beside the true state."
figure { "cluster", c }
beat("*%s* restarts with a new node ID, so its replica follows a node that is gone.", new)
  new:restart { wipe = true }
  wait "1s"
