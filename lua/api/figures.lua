-- The kinds of figure, in the order of FigureKind (sim/trace/enums.h). lesson.lua validates each call of `figure` against its row.
--
--   options   name = type. Each value becomes a row `name<TAB>value` of the FIGURE record; an option of a plural type may have several.
--               "keys"     keys, written as rows `key`     "parts"    words of `parts`          "texts"    any strings
--               "text"     one string                      "slot"     a slot number             "integer"  0 or more
--               "node"     a node, as its host number      "boolean"  true or false             { "a", "b" }  one of these words
--               "time"     a moment of the past            "span"     a duration
--   parts     the words that `show` and `hide` accept
--   actors    the least and the greatest number of actors, if there is a limit
--   nodes     the least number of nodes among them
--   watch     what the simulator records for the figure besides its keys: "slot" (the keys in it), "heartbeats" or "load"
--   problem   a function of the options' values, the nodes and all actors, which returns what is wrong with their combination
--   measures  the names that `show` accepts besides results of report
--   has_sources  its entries are not actors, but the sources of evidence.lua
local tables = require "base.tables"

local MEASURES = { "throughput", "errors", "redirects", "latency", "percentiles" }

---@param cells table<string, string[]>
---@return string?
local function curve_problem(cells)
  if cells.series or cells.stack or cells.limit then return "over draws one curve; remove series, stack and limit" end
  local last = -1
  for _, label in ipairs(cells.labels or { "" }) do
    local number = tonumber(label:match "^([%d.]+)%%?$" or "")
    if not number or number <= last then return "over places each result at its label; list rising numbers or percentages in labels" end
    last = number
  end
end

---@param cells table<string, string[]>
---@return string?
local function chart_problem(cells)
  local problem = cells.over and curve_problem(cells)
  if problem then return problem end
  local show, series = cells.show or {}, cells.series or cells.stack or {}
  local measures = #tables.filter(show, function(name) return tables.index_of(MEASURES, name) end)
  if #show > 1 and tables.index_of(show, "percentiles") then return "percentiles fill the chart; list nothing else in show" end
  if cells.stack and (#cells.stack < 2 or #cells.stack > 3 or cells.series or measures == #show) then
    return "stack names the parts of each bar; give two or three names, list results of report in show, and omit series"
  end
  if measures == #show then
    if cells.goal then return "goal describes bars; list results of report in show" end
    if cells.max or cells.limit then return "max and limit describe bars; list results of report in show" end
    return (cells.labels or cells.series or cells.harm) and "labels, series and harm describe bars; list results of report in show" or nil
  end
  local rows = #show / math.max(#series, 1)
  if measures > 0 then return "show mixes measures with results of report; use a figure for each" end
  if cells.since then return "since applies to measures, not to results of report; remove it" end
  if cells.marks then return "marks applies to measures, not to results of report; remove it" end
  if #series > 3 or rows > 8 then return "it has room for 8 rows of up to 3 series; show fewer results" end
  if rows % 1 ~= 0 then return "show must list one result for each series, row by row" end
  if cells.labels and #cells.labels ~= rows then return ("labels must have %d different entries, one for each row"):format(rows) end
  for _, name in ipairs(cells.harm or {}) do
    if not tables.index_of(show, name) and not tables.index_of(series, name) then return ("harm: %q is not in show or series"):format(name) end
  end
end

---@param cells table<string, string[]>
---@param nodes integer[]
---@param hosts integer[]
---@return string?
local function gossip_problem(cells, nodes, hosts)
  if tables.index_of(cells.show or {}, "unclaimed") and not (tables.index_of(cells.show, "owners") and nodes[1]) then
    return "\"unclaimed\" marks the nodes of \"owners\"; show both, and list the nodes as the actors"
  end
  if tables.index_of(cells.show or {}, "owners") then return end
  if not tables.index_of(cells.show or {}, "connections") then return cells.title and "title needs show = \"connections\" or \"owners\"; remove it" or nil end
  if #nodes ~= 2 or #hosts ~= 2 then return "\"connections\" draws one pair; list two nodes as the actors" end
end

---@param cells table<string, string[]>
---@return string?
local function sequence_problem(cells)
  if tables.index_of(cells.show or {}, "claims") and not cells.slot then return "\"claims\" follows one slot; add the option slot" end
end

---@param cells table<string, string[]>
---@param nodes integer[]
---@param hosts integer[]
---@return string?
local function slots_problem(cells, nodes, hosts)
  if cells.labels and not tables.index_of(cells.show or {}, "maps") then return "labels needs show = \"maps\"; remove it" end
  if tables.index_of(cells.show or {}, "routes") and (#nodes ~= 2 or #hosts ~= 3 or hosts[1] == nodes[1]) then
    return "\"routes\" has three actors; list a client, the node that it asks, and the owner"
  end
end

---@param cells table<string, string[]>
---@param nodes integer[]
---@param hosts integer[]
---@return string?
local function cluster_problem(cells, nodes, hosts)
  if tables.index_of(cells.show or {}, "probes") and (#nodes ~= 4 or #hosts ~= 5 or hosts[1] == nodes[1] or not cells.keys) then
    return "\"probes\" has five actors and a key; list a client, two nodes of a shard and two voters, and add keys"
  end
end

---@param cells table<string, string[]>
---@param nodes integer[]
---@param hosts integer[]
---@return string?
local function queue_problem(cells, nodes, hosts)
  if not tables.index_of(cells.show or {}, "arrivals") then
    return (cells.labels or cells.span) and "labels and span need show = \"arrivals\"; remove them" or nil
  end
  if #nodes ~= 2 or #hosts ~= 2 then return "\"arrivals\" compares two nodes; list them as the actors" end
end

-- The comments below describe the options and parts that serve single lessons. docs/reference/lua-lessons.md has the others.
-- Every kind accepts `loop`: up to three texts for the boxes Observe, Decide and Act of an operator's control loop.
return {
  -- "history" draws the writes of two nodes as a timeline that forks at a partition. "probes" draws a client as a program that monitors a shard.
  { "cluster", problem = cluster_problem,
    options = { keys = "keys", show = "parts", hide = "parts", title = "text", disk = "node" },
    parts = { "codes", "epochs", "firewalls", "flags", "history", "operator", "probes", "quorum", "refusals", "roles", "slots",
              "values", "versions", "voters", "writes", "zones" } },

  -- "remainders" draws hashing modulo the number of nodes, of which `filled` held the keys; "pattern" and "table" add a node to it and to 12 slots.
  -- "routes" compares MOVED with a proxy. "steps" labels what can change, and "owners" stays visible during a question.
  { "slots", problem = slots_problem,
    options = { keys = "keys", show = "parts", hide = "parts", title = "text", slot = "slot", upto = { "key", "hash", "slot", "owner" },
                filled = "integer", labels = "texts" },
    parts = { "lanes", "nodes", "bits", "bitmap", "steps", "crc16", "owners", "remainders", "pattern", "table", "maps", "routes" } },

  -- "claim" draws the target's claim on its way to the source. "detours" compares the last ASK with the last MOVED.
  { "migration", nodes = 2, watch = "slot",
    options = { keys = "keys", show = "parts", hide = "parts", title = "text", slot = "slot" },
    parts = { "ask", "detours", "epochs", "plan", "rules", "steps", "stream", "claim" } },

  -- `upto` ends the figure at the n-th message. "thread" and "race" show two writes on one thread and on two. "cap" marks inconsistent and
  -- unavailable periods. "handover" and "grant" are parts of an atomic migration. "pair" gives the last actor a lane for each of two keys.
  { "sequence", actors = { 2, 5 }, problem = sequence_problem,
    options = { keys = "keys", show = "parts", hide = "parts", title = "text", since = "time", span = "span", unknown = "node", upto = "integer",
                slot = "slot" },
    parts = { "acks", "cap", "claims", "election", "failover", "grant", "handover", "instants", "keys", "lag", "lost", "map", "migration", "offsets",
              "pair", "pauses", "pings", "promotion", "queue", "race", "rows", "stale", "thread", "timeout", "timers", "unknown", "writes" } },

  -- "sides", "strangers", "coverage", "disks", "timers" and "ignored" add to "lists"; "news" and "unclaimed" add to "owners"; "votes" adds to
  -- "connections". "bitmaps" shows how large gossip entries would be with a slot bitmap each.
  { "gossip", watch = "heartbeats", problem = gossip_problem,
    options = { show = "parts", hide = "parts", subject = "node", observer = "node", slot = "slot", fact = { "node", "slots", "suspicion" },
                title = "text" },
    parts = { "addresses", "bitmaps", "card", "connections", "coverage", "disks", "entries", "epochs", "fact", "flags", "ids", "ignored", "lists", "mesh", "news",
              "owners", "reports", "sides", "slots", "spread", "strangers", "timers", "unclaimed", "votes" } },

  -- "frames" outlines two overlapping majorities. "copies" compares the holders of a write with the voters, and "raft" does so for Raft.
  -- "rounds" shows the waits after an election without a winner. "view" shows which nodes reply to the observer.
  { "election",
    options = { show = "parts", hide = "parts", subject = "node", observer = "node", keys = "keys", span = "span" },
    parts = { "timers", "quorum", "votes", "phases", "timeout", "epochs", "candidates", "frames", "delays", "copies", "raft", "view",
              "refusals", "rounds" } },

  -- "machine" draws one machine around all nodes, and "machines" one around each. "arrivals" compares the requests of two nodes over time.
  { "queue", watch = "load", problem = queue_problem,
    options = { keys = "keys", show = "parts", hide = "parts", title = "text", limit = "integer", max = "integer", labels = "texts", span = "span" },
    parts = { "throughput", "latency", "request", "utilisation", "machine", "machines", "arrivals" } },

  { "chart", problem = chart_problem, measures = MEASURES,
    options = { keys = "keys", show = "texts", hide = "parts", title = "text", since = "time", labels = "texts", series = "texts", harm = "texts",
                marks = "texts", stack = "texts", max = "integer", limit = "integer", goal = "span", over = "text" },
    parts = { "events" } },

  { "evidence", has_sources = true, options = { title = "text" } },

  { "branches", options = {} }, -- two branches side by side
}
