-- `slotscope serve --chaos`: one fault at a time, each repaired before the next (docs/reference/slotscope-command.md).
-- A fault depends only on the seed and its number. It names a slot, and hits whichever node is its primary by then.
local core = require "core"
local duration, tables = require "base.duration", require "base.tables"
local narration = require "narration"
local health, operations = require "control.health", require "control.operations"
local selection, client_faults = require "control.selection", require "control.client_faults"
local MS, SECOND = duration.MILLISECOND, duration.SECOND

local chaos = {}
local POLL = 20 * MS
local STANDALONE_TIMEOUT = 2 * SECOND -- sets the pace where there is no node timeout
local RESHARD_SLOTS = 200
local DRAWS_EACH = 8 -- of one fault
local STREAM_FAULT, STREAM_KIND, STREAM_SHARD = -1, -2, -3 -- of core.draw; nemesis has the positive ones
local state = { faults = 0, is_stopped = false, is_repairing = false }

local function announce(text, ...) narration.say("%s", "chaos: " .. text:format(...)) end

local function await(condition, limit)
  local deadline = core.now() + limit
  while not condition() and core.now() < deadline do core.sleep(POLL) end
  return condition()
end

local function hold(span) await(function() return state.is_stopped end, span) end

-- The card at `index` (from 0) of an endless series of shuffled decks with the cards 1 to `size`.
local function card(stream, index, size)
  local deck, base = {}, index - index % size
  for i = 1, size do table.insert(deck, core.draw(stream, base + i, i), i) end
  return deck[index % size + 1]
end

-- Each kind gets the fault: { node, target (its description), slot, shards, timeout, draw }.
-- It returns when it has undone what it did.
local KINDS = {}

function KINDS.freeze(fault)
  local span = math.min(fault.timeout // 3, SECOND)
  announce("freeze %s for %s", fault.target, duration.format(span))
  fault.node:freeze()
  hold(span)
  if fault.node:status() == "frozen" then fault.node:thaw() end
end

-- The node returns only after its replica has taken over: without its data, it would otherwise empty that replica.
local function crash(method, words)
  return function(fault)
    if fault.shards < 3 or not operations.successor(fault.node) then return KINDS.freeze(fault) end
    announce("%s %s", words, fault.target)
    fault.node[method](fault.node)
    await(function() return selection.owner(fault.slot) ~= fault.node end, 10 * fault.timeout + 10 * SECOND)
    await(function() return not health.problem() end, fault.timeout + 5 * SECOND)
    if fault.node:status() ~= "dead" then return end
    announce("start %s again", fault.node.name)
    fault.node:restart()
  end
end
KINDS.kill = crash("kill", "kill")
KINDS.power_off = crash("power_off", "power off")

function KINDS.failover(fault)
  local replica = selection.in_cluster(fault.node) and operations.successor(fault.node)
  if not replica then return KINDS.lose_reply(fault) end
  announce("fail over from %s to its replica %s", fault.target, replica.name)
  operations.failover(replica)
end

function KINDS.reshard(fault)
  local distance = fault.shards > 1 and fault.draw(fault.shards - 1) * 16384 // fault.shards or 0
  local to = selection.owner((fault.slot + distance) % 16384)
  if to == fault.node then to = tables.find(selection.primaries(), function(node) return node ~= fault.node end) end
  if not to or not selection.in_cluster(to) then return KINDS.latency(fault) end
  local last, limit = fault.slot, math.min(fault.slot + RESHARD_SLOTS - 1, 16383)
  while last < limit and selection.owner(last + 1) == fault.node do last = last + 1 end
  if last - fault.slot + 1 >= fault.node:slots() then return KINDS.latency(fault) end -- it would lose its shard
  announce("move slots %d-%d from %s to %s", fault.slot, last, fault.node.name, to.name)
  operations.reshard(fault.slot, last, to, MS // 2)
end

function KINDS.latency(fault)
  local delay = (40 + 10 * fault.draw(16)) * MS
  announce("delay the replies of %s by %s for %s", fault.target, duration.format(delay), duration.format(fault.timeout))
  client_faults.set_latency(fault.node, delay)
  hold(fault.timeout)
  client_faults.set_latency(fault.node, 0)
end

function KINDS.lose_reply(fault)
  announce("lose the next reply of %s", fault.target)
  client_faults.lose_replies(fault.node, 1)
  hold(fault.timeout // 2)
  client_faults.lose_replies(fault.node, 0)
end

local DECK = { "kill", "power_off", "failover", "reshard", "latency", "lose_reply" }

-- Even a short test meets the first fault, so that one is a crash. The shards take turns.
local function inject(number, timeout)
  local draws, primaries = 1, selection.primaries()
  local function draw(most)
    draws = draws + 1
    return core.draw(STREAM_FAULT, number * DRAWS_EACH + draws, most)
  end
  local shards = #primaries
  local shard = card(STREAM_SHARD, number, shards)
  local slot = (shard - 1) * 16384 // shards + draw(16384 // shards) - 1
  local node = selection.owner(slot) or primaries[shard]
  local target = selection.in_cluster(node) and ("%s (the primary of slot %d)"):format(node.name, slot) or node.name
  local kind = number == 0 and "kill" or DECK[card(STREAM_KIND, number - 1, #DECK)]
  KINDS[kind] { node = node, target = target, slot = slot, shards = shards, timeout = timeout, draw = draw }
end

local function is_healed() return #selection.primaries() > 0 and not health.problem() end
local function may_go_on() return state.is_stopped or is_healed() end

local function pause_before(number, timeout)
  local permille = core.draw(STREAM_FAULT, number * DRAWS_EACH + 1, 1000)
  if number == 0 then return (200 + permille // 5) * MS end
  return math.max(timeout, SECOND) // 2000 * (1000 + permille)
end

local function play()
  while true do
    local timeout = health.node_timeout() or STANDALONE_TIMEOUT
    hold(pause_before(state.faults, timeout))
    if not await(may_go_on, 10 * timeout + 30 * SECOND) then
      announce("no further fault until the cluster has healed: %s", health.problem() or "there is no primary")
      await(may_go_on, duration.MAX)
    end
    if state.is_stopped then return end
    state.faults, state.is_repairing = state.faults + 1, true
    local ok, err = pcall(inject, state.faults - 1, timeout)
    if not ok then announce("%s", tostring(err)) end
    await(is_healed, 4 * timeout + 30 * SECOND)
    state.is_repairing = false
  end
end

function chaos.begin() core.spawn(true, play) end

---Lets no further fault begin.
---@return integer faults
---@return boolean is_repairing
function chaos.stop()
  state.is_stopped = true
  return state.faults, state.is_repairing
end

return chaos
