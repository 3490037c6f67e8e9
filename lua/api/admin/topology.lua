-- This module builds an operation's view of the cluster, only from what the nodes report. Each node is asked about itself. Unreachable nodes are described by the
-- `speaker`, the node that flags the fewest others as failing.
local core = require "core"
local duration, resp, tables = require "base.duration", require "base.resp", require "base.tables"
local addresses = require "hosts.addresses"
local admin, causes = require "admin.cli", require "admin.causes"
local operation, session = require "admin.operation", require "admin.session"
local format = string.format

local topology = {}
local ELECTION_TIMEOUT, LOADING_TIMEOUT = 120 * duration.SECOND, 3600 * duration.SECOND

local function count_fails(text)
  local count, at = 0, 1
  while true do
    at = text:find(",fail", at, true)
    if not at then return count end
    count, at = count + 1, at + 5
  end
end

---Whether this output of CLUSTER NODES is that of a replica which flags most nodes as failing.
---@param text string
---@return boolean
function topology.is_isolated_replica(text)
  return text:find("myself,slave", 1, true) ~= nil and 2 * count_fails(text) > select(2, text:gsub("\n", ""))
end

---@param text string
---@param needle string
---@return string?
function topology.line_with(text, needle) return core.lines_with(text, needle)[1] end

---Returns the line of the CLUSTER NODES output `text` that has the node's address, or a host name that resolves to it.
---@param text string
---@param node Node
---@return string?
function topology.line_at(text, node)
  local exact = topology.line_with(text, format(" %s:%d@", node.ip, node.port))
  if exact then return exact end
  for _, line in ipairs(core.lines_with(text, format(":%d@", node.port))) do
    if addresses.leads_to(line:match "^%S+ ([^@%s]*):%d+@", node) then return line end
  end
end

local function are_apart(rows)
  local ranges = {}
  for _, row in ipairs(rows) do
    for _, range in ipairs(row.is_replica and {} or row.ranges) do ranges[#ranges + 1] = range end
  end
  tables.sort(ranges, function(a, b) return a[1] < b[1] end)
  for i = 2, #ranges do
    if ranges[i][1] <= ranges[i - 1][2] then return false end
  end
  return true
end

---Returns a table from slot to its owner, an element of `rows` (one for each node). If several nodes claim a slot, the one with the highest epoch owns it.
---@param rows table[]
---@return table by_slot
function topology.slot_owners(rows)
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

local function count_slots(rows)
  local apart = are_apart(rows)
  for _, row in ipairs(rows) do
    if row.is_replica or not apart then row.slots = 0 end
  end
  if apart then return end
  for _, row in pairs(topology.slot_owners(rows)) do row.slots = row.slots + 1 end
end

-- Waits for a node that loads its data, as a primary does that has given away its last slot and become a replica.
local function request_nodes(state, node)
  local text, err, silent
  session.poll(state, format("%s has loaded its data", node), LOADING_TIMEOUT, function()
    text, err, silent = session.request(state, node, "CLUSTER NODES")
    return not (err and err:find "^LOADING")
  end)
  return text, err, silent
end

---Sends CLUSTER NODES to all nodes, and returns a view of the cluster with a row for each. A row has the fields of the node's own line,
---`answers` (it is reachable) and, for a replica, `primary` (the row of its primary).
---@param state table
---@return table view
function topology.inspect(state)
  local rows, of, speaker = {}, {}, nil
  for i, node in ipairs(state.nodes) do
    local text, err, silent = request_nodes(state, node)
    local row = { node = node, place = i, answers = text ~= nil, refuses = silent and err == resp.failures.refused, text = "\n" .. (text or ""), id = "",
      epoch = 0, slots = 0, ranges = {}, migrating = {}, importing = {}, flags = "", fails = 0 }
    if text then
      admin.parse_member(row, topology.line_with(text, "myself"))
      row.fails = count_fails(text)
      local votes = row.slots > 0 and not row.is_replica
      if not speaker or row.fails < speaker.fails or row.fails == speaker.fails and votes and not speaker.votes then speaker = row end
      row.votes = votes
    end
    rows[i], of[node] = row, row
  end
  if not speaker then operation.abort(state, "%s", causes.describe(state, { state.nodes[1] }, "No node is reachable.")) end
  local by_id = {}
  state.silent_replicas = {}
  for _, row in ipairs(rows) do
    if not row.answers then
      local line = topology.line_at(speaker.text, row.node)
      if line then admin.parse_member(row, line) end
      state.silent_replicas[row.node] = row.is_replica
    end
    row.is_known = row.id ~= "" and speaker.text:find(row.id, 1, true) ~= nil
    by_id[row.id] = row
  end
  count_slots(rows)
  local view = { rows = rows, of = of, by_id = by_id, speaker = speaker }
  for _, row in ipairs(rows) do row.primary = row.follows and by_id[row.follows] end
  return view
end

---Returns the failure flag of a node ("fail", "fail?" or ""), according to the one node whose CLUSTER NODES the operation trusts (view.speaker).
---@param view table
---@param row table
---@return string
function topology.flag_of(view, row)
  local at = row.id ~= "" and view.speaker.text:find("\n" .. row.id, 1, true) or nil
  local flags = at and view.speaker.text:match("^%x+ %S+ (%S+)", at + 1) or ""
  return flags:match ",(fail%?*)" or ""
end

---Counts the primaries with slots.
---@param view table
---@return integer all
---@return integer reachable
function topology.voters(view)
  local all, reached = 0, 0
  for _, row in ipairs(view.rows) do
    if row.slots > 0 then
      all = all + 1
      if row.answers and topology.flag_of(view, row) == "" then reached = reached + 1 end
    end
  end
  return all, reached
end

---@param view table
---@return string? error
function topology.no_majority(view)
  local all, reached = topology.voters(view)
  if reached <= all // 2 then return format("Only %d of %d primaries are reachable. The operation requires a majority.", reached, all) end
end

---@param view table
---@param primary table
---@return table[]
function topology.replicas(view, primary)
  return tables.filter(view.rows, function(row) return row.primary == primary end)
end

---@param view table
---@return table[] shards each has `primary` (a row) and `replicas` (rows)
function topology.shards(view)
  local list = {}
  for _, row in ipairs(view.rows) do
    if not row.is_replica and row.is_known then list[#list + 1] = { primary = row, replicas = topology.replicas(view, row) } end
  end
  return list
end

-- Returns an unreachable primary that has a reachable replica, if any. Such a primary must not be restarted before the failover, because it could return without data.
local function is_vacant(view)
  for _, row in ipairs(view.rows) do
    if row.slots > 0 and not row.answers and tables.find(topology.replicas(view, row), function(replica) return replica.answers end) then return row end
  end
end

---Queries all nodes repeatedly, until a majority of the primaries is reachable and no failover is pending.
---@param state table
---@return table view
function topology.await_stable(state)
  local view = topology.inspect(state)
  local function is_stable() return not topology.no_majority(view) and not is_vacant(view) end
  if is_stable() then return view end
  local vacant = is_vacant(view)
  session.await(state, vacant and not topology.no_majority(view) and format("a replica has taken over from %s", vacant.node) or
    "a majority of the primaries is reachable", ELECTION_TIMEOUT, function()
    local lost = is_vacant(view) or tables.find(view.rows, function(row) return row.slots > 0 and not row.answers end)
    return causes.describe(state, { lost and lost.node }, "%s", topology.no_majority(view)
      or format("No replica has taken over from %s after %s.", lost and lost.node, duration.from_ns(ELECTION_TIMEOUT)))
  end, function()
    view = topology.inspect(state)
    return is_stable()
  end)
  return view
end

---Waits until `node` knows the config epoch of `owner`. If `node` took a slot from `owner` before that, its new epoch would be too low.
---@param state table
---@param node Node
---@param owner Node
function topology.await_epoch(state, node, owner)
  local epoch = "^%x+ %S+ %S+ %S+ %S+ %S+ (%d+)"
  session.await(state, format("%s knows the epoch of %s", node, owner), ELECTION_TIMEOUT, function()
    return causes.describe(state, { node, owner }, "%s has not received the current epoch of %s.", node, owner)
  end, function()
    local member, other = session.request(state, owner, "CLUSTER NODES"), session.request(state, node, "CLUSTER NODES")
    local line = topology.line_with(member or "", "myself")
    local seen = line and topology.line_with(other or "", line:match "^%x+")
    return seen and tonumber(seen:match(epoch)) >= tonumber(line:match(epoch))
  end)
end

---Whether the replica has caught up with its primary. The first call stores the primary's offset in `mark`, as the target for later calls.
---@param state table
---@param replica Node
---@param primary Node
---@param mark table
---@return boolean
function topology.is_synced(state, replica, primary, mark)
  local info = session.info(state, replica, "replication")
  if not info or info.role ~= "slave" or info.master_link_status ~= "up" or not addresses.leads_to(info.master_host, primary) then return false end
  if not mark.offset then
    local source = session.info(state, primary, "replication")
    if not source or source.role ~= "master" then return false end
    mark.offset = tonumber(source.master_repl_offset)
  end
  return tonumber(info.slave_repl_offset) >= mark.offset
end

local SYNC_TIMEOUT = 600 * duration.SECOND

---@param state table
---@param replica Node
---@param primary Node
function topology.await_sync(state, replica, primary)
  local mark = {}
  session.await(state, format("%s has caught up with %s", replica, primary), SYNC_TIMEOUT, function()
    local info = session.info(state, replica, "replication")
    local detail = not info and "" or info.role ~= "slave" and ": it has become a primary, as after a failover" or
      not addresses.leads_to(info.master_host, primary) and ": it now replicates another node, as after a failover" or
      info.master_link_status == "up" and ": it lags behind" or info.master_sync_in_progress == "1" and ": its full synchronization has not ended" or
      ": its replication link is down"
    return causes.describe(state, { replica, primary }, "%s is not synchronized with %s after %s%s.", replica, primary, duration.from_ns(SYNC_TIMEOUT), detail)
  end, function() return topology.is_synced(state, replica, primary, mark) end)
end

return topology
