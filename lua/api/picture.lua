-- Diagrams of a scenario. Each is a PICTURE record that the view draws (sim/trace/narration/picture.h): tabs separate cells, newlines separate rows.
-- A picture stays until the next one, or until picture.none().
local core = require "core"
local check, errors, tables = require "base.check", require "base.errors", require "base.tables"
local clients, registry = require "hosts.clients", require "hosts.registry"
local narration = require "narration"
local fail, shown, format = errors.fail, errors.shown, string.format

local picture = {}
local kinds = { none = 0, key = 1, bars = 2, boxes = 3, receipts = 4, maps = 5 }
local ROWS_MAX = 8
local parts = { key = 0, number = 1, bits = 2, slot = 3, owner = 4 }

local function cell(value, what)
  if type(value) ~= "string" and type(value) ~= "number" and not tables.creation_order[value] then fail("%s must be a string, not %s", what, shown(value)) end
  local text = tostring(value)
  if text == "" or text:find "%c" then fail("%s must be one non-empty line without tabs, not %s", what, shown(text)) end
  return narration.format(what, text)
end

-- Lessons cannot show pictures. For each kind of picture, this is the figure that the error message suggests instead.
local FIGURE_FOR = {
  key = 'figure { "slots", c, keys = "foo" }',
  bars = 'report and figure { "chart", show = { "its name" } }',
  boxes = 'figure { "slots", c, keys = "user:{1..10000}" }',
  receipts = 'figure { "cluster", c, client }',
  maps = 'figure { "slots", c, client }',
}

local function show(kind, rows)
  if narration.is_lesson() then fail("picture.%s cannot be shown in a scenario with beats; use %s instead", kind, FIGURE_FOR[kind]) end
  for i, row in ipairs(rows) do rows[i] = table.concat(row, "\t") end
  core.note("picture", kinds[kind], table.concat(rows, "\n"))
end

local function entries(options, least, most, what)
  if #options < least or #options > most then fail("%s must have %d to %d entries, not %d", what, least, most, #options) end
  return options
end

local function options_of(options, allowed, what)
  for i = 1, type(options) == "table" and #options or 0 do allowed[i] = "any" end
  check.options(options, allowed, what)
  return options
end

local counted = {} -- client -> its count of acknowledged writes when picture.receipts, which draws the later ones, first showed it

function picture.none()
  counted = {}
  core.note("picture", kinds.none, "")
end

---@param options KeyPictureOptions|string
function picture.key(options)
  if type(options) == "string" then options = { options } end
  options_of(options, { upto = "string" }, "picture.key")
  local upto = options.upto or "owner"
  if not parts[upto] then fail("picture.key: upto must be \"key\", \"number\", \"bits\", \"slot\" or \"owner\", not %s", shown(upto)) end
  local rows = { { parts[upto] } }
  for i, key in ipairs(entries(options, 1, 3, "picture.key: the list of keys")) do rows[i + 1] = { cell(key, "picture.key: a key") } end
  show("key", rows)
end

---@param options BarsPictureOptions
function picture.bars(options)
  options_of(options, { title = "string", unit = "string", names = "table" }, "picture.bars")
  if not options.title then fail "picture.bars expects a title, as in picture.bars { title = \"Keys\", { \"n1\", 3338 }, { \"n2\", 3335 } }" end
  local rows = { { cell(options.title, "picture.bars: the title"), options.unit and cell(options.unit, "picture.bars: the unit") or "" } }
  local columns = options.names and #options.names or 1
  if options.names then
    for i, name in ipairs(entries(options.names, 2, 3, "picture.bars: names")) do rows[1][i + 2] = cell(name, "picture.bars: a name") end
  end
  for i, bar in ipairs(entries(options, 1, ROWS_MAX, "picture.bars: the list of bars")) do
    if type(bar) ~= "table" or tables.creation_order[bar] or #bar ~= columns + 1 then
      fail("picture.bars: bar %d must be a name and %s, as in { \"n1\", %s }", i, columns == 1 and "a number" or columns .. " numbers",
        table.concat({ "75", "25", "5" }, ", ", 1, columns))
    end
    rows[i + 1] = { cell(bar[1], "picture.bars: the name of a bar") }
    for column = 1, columns do
      local value = bar[column + 1]
      if type(value) ~= "number" or value ~= value or value < 0 or value > 1e15 then
        fail("picture.bars: the value of %s must be a non-negative number, not %s", shown(rows[i + 1][1]), shown(value))
      end
      rows[i + 1][column + 1] = value == math.floor(value) and format("%d", value) or format(value < 10 and "%.2f" or "%.1f", value)
    end
  end
  show("bars", rows)
end

---@param options BoxesPictureOptions
function picture.boxes(options)
  check.options(options, { keys = "string", servers = "table", filled = "number", misses = "boolean", slots = "boolean" }, "picture.boxes")
  if not options.keys or not options.servers then
    fail "picture.boxes expects keys and servers, as in picture.boxes { keys = \"user:{1..10000}\", servers = { \"s1\", \"s2\", \"s3\" } }"
  end
  local names = {}
  for i, server in ipairs(entries(options.servers, 2, ROWS_MAX, "picture.boxes: servers")) do names[i] = cell(server, "picture.boxes: a server") end
  local keys = cell(options.keys, "picture.boxes: keys")
  local before, low, high, after = keys:match "^(.-){(%d+)%.%.(%d+)}(.*)$"
  if before then
    low, high = tonumber(low), tonumber(high)
    if math.type(low) ~= "integer" or math.type(high) ~= "integer" or low > high or high - low >= 100000 then
      fail("picture.boxes: keys %s must have a range of at most 100000 numbers, such as {1..10000}", shown(keys))
    end
  else
    before, low, high, after = keys, 0, 0, ""
  end
  local filled = check.integer(options.filled or #names, 1, #names, "picture.boxes: filled")
  if options.slots and options.misses then fail "picture.boxes: slots and misses are mutually exclusive" end
  show("boxes", { { before, after, low, high, options.slots and 2 or options.misses and 1 or 0, filled }, names })
end

-- Formats the sequence numbers of lost writes as ranges, as in "12-81 90".
local function ranges_of(writes)
  local ranges = tables.ranges(tables.map(writes, function(write) return write.number end))
  return table.concat(tables.map(ranges, function(range) return range[1] == range[2] and range[1] or table.concat(range, "-") end), " ")
end

---@param options ReceiptsPictureOptions
function picture.receipts(options)
  options_of(options, { compare = "boolean" }, "picture.receipts")
  local rows = {}
  for i, client in ipairs(entries(options, 1, 2, "picture.receipts: the list of clients")) do
    if not registry.client_hosts[client] then fail("picture.receipts expects clients with a workload, not %s", shown(client)) end
    clients.workload_of(client, "receipts")
    counted[client] = counted[client] or client.acked
    rows[i] = { registry.client_hosts[client], counted[client] }
    if options.compare then rows[i][3] = ranges_of(clients.ledger(clients.cluster_of[client], client.acked, client).writes) end
  end
  show("receipts", rows)
end

-- Formats a table from slot to node as "FIRST-LAST=HOST ...", the form in which the trace stores the slot map of a client.
local function map_text(map)
  if type(map) ~= "table" or tables.creation_order[map] then fail("picture.maps: a map must be a table from slots to nodes, not %s", shown(map)) end
  local ranges, first, last, owner = {}, nil, nil, nil
  local function close()
    if first then ranges[#ranges + 1] = format(first == last and "%d=%d" or "%d-%d=%d", first, first == last and owner or last, owner) end
  end
  for _, slot in ipairs(tables.sorted_keys(map)) do
    local host = registry.host_of(map[slot], "picture.maps: the owner of a slot")
    check.integer(slot, 0, 16383, "picture.maps: a slot")
    if slot - 1 ~= last or host ~= owner then
      close()
      first, owner = slot, host
    end
    last = slot
  end
  close()
  return table.concat(ranges, " ")
end

---@param options (Client|table)[]
function picture.maps(options)
  options_of(options, {}, "picture.maps")
  local rows = {}
  for i, client in ipairs(entries(options, 1, 3, "picture.maps: the list of clients")) do
    if registry.client_hosts[client] then
      clients.workload_of(client, "maps")
      rows[i] = { registry.client_hosts[client] }
    elseif type(client) == "table" and not tables.creation_order[client] then
      rows[i] = { cell(client[1], "picture.maps: a name"), cell(client[2] or "-", "picture.maps: a label"), map_text(client[3] or {}) }
    else
      fail("picture.maps expects clients with a workload, or { name, label, map }, not %s", shown(client))
    end
  end
  show("maps", rows)
end

return picture
