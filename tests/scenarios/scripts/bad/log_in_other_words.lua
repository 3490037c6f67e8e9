-- expect: :3: "log" is not known here; write say "hello"
local c = cluster { primaries = 3 }
log "hi"
