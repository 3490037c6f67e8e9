-- expect: :3: undefined variable "log"; write say "hello"
local c = cluster { primaries = 3 }
log "hi"
