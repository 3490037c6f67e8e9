-- The cluster as its nodes tell it: an operator has nothing but their answers. Each node is asked what it says of itself; of those that
-- do not answer, the node that reaches the most others tells.
;(function() -- names of its own: Lua allows 200 in the whole prelude
local CALM = 120 * S -- as long as elections may take

local function count_fails(text)
  local count, at = 0, 1
  while true do
    at = text:find(",fail", at, true)
    if not at then return count end
    count, at = count + 1, at + 5
  end
end

-- The line of CLUSTER NODES that has these words.
function manager.line_with(text, words)
  for line in text:gmatch "[^\n]+" do
    if line:find(words, 1, true) then return line end
  end
end

local function are_apart(rows)
  local ranges = {}
  for _, row in ipairs(rows) do
    for _, range in ipairs(row.is_replica and {} or row.ranges) do ranges[#ranges + 1] = range end
  end
  sort(ranges, function(a, b) return a[1] < b[1] end)
  for i = 2, #ranges do
    if ranges[i][1] <= ranges[i - 1][2] then return false end
  end
  return true
end

-- Who owns which slot: a row by slot. Of several that claim it, the one with the highest epoch.
function manager.slot_owners(rows)
  local owner = {}
  for _, row in ipairs(rows) do
    for _, range in ipairs(row.is_replica and {} or row.ranges) do
      for slot = range[1], range[2] do
        local other = owner[slot]
        if not other or other.epoch < row.epoch then owner[slot] = row end
      end
    end
  end
  return owner
end

-- How many each row owns.
local function count_slots(rows)
  local apart = are_apart(rows)
  for _, row in ipairs(rows) do
    if row.is_replica or not apart then row.slots = 0 end
  end
  if apart then return end
  for _, row in pairs(manager.slot_owners(rows)) do row.slots = row.slots + 1 end
end

-- Rows have what manager.load_own reads, and `answers`, `primary` (a row; nil of a primary) and `zone`.
function manager.look(state)
  local rows, of, speaker = {}, {}, nil
  for i, node in ipairs(state.nodes) do
    local text, wrong, silent = manager.talk(state, node, "CLUSTER NODES")
    local row = { node = node, place = i, answers = text ~= nil, refuses = silent and wrong == troubles.refused, text = "\n" .. (text or ""), id = "",
      epoch = 0, slots = 0, ranges = {}, migrating = {}, importing = {}, flags = "", fails = 0 }
    if text then
      manager.read_own(row, manager.line_with(text, "myself"))
      row.fails = count_fails(text)
      local votes = row.slots > 0 and not row.is_replica
      if not speaker or row.fails < speaker.fails or row.fails == speaker.fails and votes and not speaker.votes then speaker = row end
      row.votes = votes
    end
    rows[i], of[node] = row, row
  end
  if not speaker then manager.refuse(state, "No node answers.") end
  local by_id = {}
  for _, row in ipairs(rows) do
    if not row.answers then
      local line = manager.line_with(speaker.text, format(" %s:%d@", row.node.ip, row.node.port))
      if line then manager.read_own(row, line) end
    end
    row.is_known = row.id ~= "" and speaker.text:find(row.id, 1, true) ~= nil
    by_id[row.id] = row
  end
  count_slots(rows)
  local look = { rows = rows, of = of, by_id = by_id, speaker = speaker }
  for _, row in ipairs(rows) do row.primary = row.follows and by_id[row.follows] end
  return look
end

-- What the speaker says of a node: "fail", "fail?" or nothing.
function manager.flag_of(look, row)
  local at = row.id ~= "" and look.speaker.text:find("\n" .. row.id, 1, true) or nil
  local flags = at and look.speaker.text:match("^%x+ %S+ (%S+)", at + 1) or ""
  return flags:match ",(fail%?*)" or ""
end

-- How many primaries with slots there are, and how many of them answer and are reached by the speaker.
function manager.voters(look)
  local all, reached = 0, 0
  for _, row in ipairs(look.rows) do
    if row.slots > 0 then
      all = all + 1
      if row.answers and manager.flag_of(look, row) == "" then reached = reached + 1 end
    end
  end
  return all, reached
end
function manager.has_majority(look)
  local all, reached = manager.voters(look)
  return reached > all // 2
end

function manager.replicas(look, primary)
  local list = {}
  for _, row in ipairs(look.rows) do
    if row.primary == primary then list[#list + 1] = row end
  end
  return list
end

-- Primaries with their replicas: a list of { primary = row, replicas = rows }.
function manager.shards(look)
  local list = {}
  for _, row in ipairs(look.rows) do
    if not row.is_replica and row.is_known then list[#list + 1] = { primary = row, replicas = manager.replicas(look, row) } end
  end
  return list
end

-- A primary that does not answer, but has a replica that can take over: until then nobody may start it again, perhaps without its data.
local function is_vacant(look)
  for _, row in ipairs(look.rows) do
    if row.slots > 0 and not row.answers then
      for _, replica in ipairs(manager.replicas(look, row)) do
        if replica.answers then return row end
      end
    end
  end
end

-- Looks until a majority of the primaries answers, and no election is due. Without a majority an operator does nothing.
function manager.look_calmly(state)
  local look = manager.look(state)
  local function is_calm() return manager.has_majority(look) and not is_vacant(look) end
  if is_calm() then return look end
  local vacant = is_vacant(look)
  manager.await(state, vacant and manager.has_majority(look) and format("a replica has taken over from %s", vacant.node) or
    "a majority of the primaries answers", CALM, function()
    local all, reached = manager.voters(look)
    if reached <= all // 2 then
      return format("Only %d of %d primaries can be reached. Without a majority the operator does nothing.", reached, all)
    end
    return format("No replica has taken over from %s after %s.", is_vacant(look).node, span(CALM))
  end, function()
    look = manager.look(state)
    return is_calm()
  end)
  return look
end

-- Before slots go to a node it must know the epoch of whoever owns them now: only then it takes a higher one, and its claim is believed.
function manager.await_epoch(state, node, owner)
  local epoch = "^%x+ %S+ %S+ %S+ %S+ %S+ (%d+)"
  manager.await(state, format("%s knows the epoch of %s", node, owner), CALM, format("%s does not hear from %s.", node, owner), function()
    local own, other = manager.talk(state, owner, "CLUSTER NODES"), manager.talk(state, node, "CLUSTER NODES")
    local line = manager.line_with(own or "", "myself")
    local seen = line and manager.line_with(other or "", line:match "^%x+")
    return seen and tonumber(seen:match(epoch)) >= tonumber(line:match(epoch))
  end)
end

-- Copies -------------------------------------------------------------------------------------------------------------------------

-- Has this replica all that its primary had when this was asked first? `mark` remembers that.
function manager.has_copy(state, replica, primary, mark)
  local info = manager.info_of(state, replica, "replication")
  if not info or info.role ~= "slave" or info.master_link_status ~= "up" or info.master_host ~= primary.ip then return false end
  if not mark.offset then
    local source = manager.info_of(state, primary, "replication")
    if not source or source.role ~= "master" then return false end
    mark.offset = tonumber(source.master_repl_offset)
  end
  return tonumber(info.slave_repl_offset) >= mark.offset
end

local COPY = 600 * S
function manager.await_copy(state, replica, primary)
  local mark = {}
  manager.await(state, format("%s has all writes of %s", replica, primary), COPY, function()
    local info = manager.info_of(state, replica, "replication")
    return format("%s has no copy of %s after %s: %s%s.", replica, primary, span(COPY), not info and "it does not answer" or
      info.role ~= "slave" and "it is no replica" or "its link is " .. info.master_link_status, credentials.replication_advice(replica, primary))
  end, function() return manager.has_copy(state, replica, primary, mark) end)
end
end)()
