-- expect: :3: client: reads must be "primaries" or "replicas", not "slaves"
local c = cluster { primaries = 3, formed = true }
c:client { reads = "slaves" }
