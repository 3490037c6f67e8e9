-- The contents of a table as text, for tostring, %s and error messages: { 1, 2, name = "n1" }.
;(function() -- names of its own: Lua allows 200 in the whole prelude
local DEPTH_MAX = 4
local SORTED_MAX = 1000 -- sorting more keys would use too many of the script's steps
local STRING_MAX = 100 -- bytes of one string

---Returns the keys that are shown, in order, and the number of all keys. Tables and functions as keys have no order.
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
    if #others <= SORTED_MAX and not is_listed and (kind ~= "table" and kind ~= "function" or orders[key]) then others[#others + 1] = key end
  end
  if #others > SORTED_MAX then return keys, count end
  sort(others, before)
  for _, key in ipairs(others) do keys[#keys + 1] = key end
  return keys, count
end

---@param value any
---@param room integer bytes, roughly
---@param open table<table, boolean> the tables that contain this value
---@param depth integer
---@return string
local function text_of(value, room, open, depth)
  if type(value) == "string" then return core.lua_literal(shortened(value, STRING_MAX)) end
  if type(value) ~= "table" then return tostring(value) end
  local meta = meta_of(value)
  if meta and rawget(meta, "__tostring") then return shortened(tostring(value), STRING_MAX) end
  if next(value) == nil then return "{}" end
  if open[value] or depth > DEPTH_MAX then return "{...}" end
  local parts, keys, count = {}, keys_of(value, math.max(room // 2, 0))
  open[value], room = true, room - 20 -- for the braces, and the number of entries that are left out
  for i, key in ipairs(keys) do
    local name = key == i and "" or (type(key) == "string" and core.lua_key(shortened(key, STRING_MAX)) or "[" .. tostring(key) .. "]") .. " = "
    local reserved = key == i and 0 or math.min(room // 2, 20 * (#keys - i)) -- a large field must not hide the fields after it
    local part = room > #name and name .. text_of(rawget(value, key), room - #name - reserved, open, depth + 1)
    if not part or #part > room then break end
    parts[i], room = part, room - #part - 2
  end
  open[value] = nil
  if #parts < count then parts[#parts + 1] = format(#parts > 0 and "... %d more" or "... %d in all", count - #parts) end
  return "{ " .. concat(parts, ", ") .. " }"
end

contents_of = function(value, room) return core.shows_contents() and text_of(value, room, {}, 1) or nil end
core.table_text(function(value) return contents_of(value, 600) or "table" end) -- say has room for three of these
end)()
