-- Raises errors at the current line of the scenario, and formats values and name suggestions for their messages.
local core = require "core"
local tables = require "base.tables"
local format = string.format

local errors = {}
local DEPTH_MAX = 4
local SORTED_MAX = 1000 -- the most table keys that are sorted for an error message; more would use up the script's Lua instructions
local STRING_MAX = 100 -- the most bytes of one string value that a message shows
local LIST_MAX = 400 -- the most bytes for the list of valid names in an error message, which has 512 in all
local NEAREST_COUNT = 8

---Raises an error. With further arguments, `text` is a format.
---@param text string
---@param ... any
---@return any never
function errors.fail(text, ...)
  core.fail(select("#", ...) > 0 and format(text, ...) or text)
end

---Truncates a text to `most` bytes and appends "...", without splitting a UTF-8 character.
---@param text string
---@param most integer
---@return string
function errors.shortened(text, most)
  if #text <= most then return text end
  local stop = most
  while stop > most - 3 and text:byte(stop + 1) & 0xC0 == 0x80 do stop = stop - 1 end
  return text:sub(1, stop) .. "..."
end

---Returns the sorted keys of a table for an error message, and the count of all its keys. Keys that are plain tables or functions are omitted, as they have no order.
---@param t table
---@param most integer
---@return any[], integer
local function keys_of(t, most)
  local keys, others, count = {}, {}, 0
  while #keys < most and rawget(t, #keys + 1) ~= nil do keys[#keys + 1] = #keys + 1 end
  for key in next, t do
    local kind = type(key)
    local is_listed = math.type(key) == "integer" and key >= 1 and key <= #keys
    count = count + 1
    if #others <= SORTED_MAX and not is_listed and (kind ~= "table" and kind ~= "function" or tables.creation_order[key]) then others[#others + 1] = key end
  end
  if #others > SORTED_MAX then return keys, count end
  tables.sort(others, tables.key_before)
  for _, key in ipairs(others) do keys[#keys + 1] = key end
  return keys, count
end

---@param value any
---@param room integer bytes, roughly
---@param open table<table, boolean> the tables that contain this value
---@param depth integer
---@return string
local function text_of(value, room, open, depth)
  if type(value) == "string" then return core.lua_literal(errors.shortened(value, STRING_MAX)) end
  if type(value) ~= "table" then return tostring(value) end
  local meta = core.meta(value)
  if meta and rawget(meta, "__tostring") then return errors.shortened(tostring(value), STRING_MAX) end
  tables.complete(value)
  if next(value) == nil then return "{}" end
  if open[value] or depth > DEPTH_MAX then return "{...}" end
  local parts, keys, count = {}, keys_of(value, math.max(room // 2, 0))
  open[value], room = true, room - 20 -- marks the table to detect cycles; 20 bytes are kept for "{ ... 5 more }"
  for i, key in ipairs(keys) do
    local name = key == i and "" or (type(key) == "string" and core.lua_key(errors.shortened(key, STRING_MAX)) or "[" .. tostring(key) .. "]") .. " = "
    local reserved = key == i and 0 or math.min(room // 2, 20 * (#keys - i)) -- bytes kept for the later fields, so that a large one cannot crowd them out
    local part = room > #name and name .. text_of(rawget(value, key), room - #name - reserved, open, depth + 1)
    if not part or #part > room then break end
    parts[i], room = part, room - #part - 2
  end
  open[value] = nil
  if #parts < count then parts[#parts + 1] = format(#parts > 0 and "... %d more" or "... %d entries", count - #parts) end
  return "{ " .. table.concat(parts, ", ") .. " }"
end

local function contents_of(value, room) return core.shows_contents() and text_of(value, room, {}, 1) or nil end
core.table_text(function(value) return contents_of(value, 600) or "table" end) -- prints a table in 600 bytes, so that three fit into one sentence of say()

---Formats any Lua value for an error message.
---@param value any
---@return string
function errors.shown(value)
  if type(value) == "string" then return "\"" .. errors.shortened(value, 40) .. "\"" end
  if value == nil then return "nil" end
  if type(value) == "number" or type(value) == "boolean" then return tostring(value) end
  local meta = core.meta(value)
  local name = type(meta) == "table" and rawget(meta, "__name")
  local contents = type(value) == "table" and not name and contents_of(value, 80)
  return contents and "the table " .. contents or "a " .. (name or type(value))
end

local function similarity(word, name)
  local common = 0
  for i = 1, #name - 1 do
    if word:find(name:sub(i, i + 1), 1, true) then common = common + 1 end
  end
  return common / (#name + #word)
end

---Returns the end of an error message about an unknown name: "did you mean" with the nearest valid name, or else a list of valid names.
---@param word any
---@param names string[]
---@return string
function errors.hint(word, names)
  names = tables.filter(names, function(name) return name ~= "" end) -- a node without a zone has the zone ""
  local near = type(word) == "string" and core.nearest(word, names)
  if near then return format("; did you mean \"%s\"?", near) end
  local scores, plain = {}, type(word) == "string" and word:sub(1, 40):lower() or ""
  for _, name in ipairs(names) do scores[name] = similarity(plain, name) end
  local valid = tables.names_of(scores)
  if #valid == 0 then return "" end
  if #table.concat(valid, ", ") <= LIST_MAX then return (#valid == 1 and "; the only valid name is " or "; valid names: ") .. table.concat(valid, ", ") end
  tables.sort(valid, function(a, b) return scores[a] > scores[b] end)
  return format("; the nearest of %d valid names: %s", #valid, table.concat(valid, ", ", 1, math.min(#valid, NEAREST_COUNT)))
end

return errors
