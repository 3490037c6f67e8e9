-- A client is cut off, and its requests queue up. The cost should be proportional to the time. Setting: time.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "500ms", formed = true }
local app = c:client { name = "app", rate = 50, policy = "redis-py" }
isolate { app }
wait(setting("time", "30min"))
