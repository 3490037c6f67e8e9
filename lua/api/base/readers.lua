-- This module lists the C functions that change nothing, by the part of the simulator that they read. wait_until does
-- not call a condition that uses only these functions again until that part changes (lua/host/poll.h). Never list a
-- function that reads the clock, an offset, a counter or a random number.
local core = require "core"

local NOTHING, OWN, AGREEMENT, BELIEFS = 0, 1, 2, 3 -- what a function reads, as a RevisionScope (sim/world/query/revision.h): nothing, nodes' own state, or also their beliefs

local readers = {}
for scope, functions in next, {
  [NOTHING] = { core.poll, core.meta, core.duration, core.hosts_of, core.slot_of, core.hash_of,
    type, select, tonumber, tostring, getmetatable, ipairs, (ipairs {}), table.unpack,
    math.abs, math.ceil, math.floor, math.max, math.min, math.type, string.find, string.match, string.sub },
  [OWN] = { core.status, core.id, core.state, core.epoch, core.role, core.primary, core.slots,
    core.owner, core.states, core.nodes_that },
  [AGREEMENT] = { core.owner_among, core.owner_seen, core.converged, core.disagreement },
  [BELIEFS] = { core.current_epoch, core.replication, core.connected, core.known, core.ready },
} do
  for i = 1, #functions do readers[functions[i]] = scope end
end
core.readers(readers)
