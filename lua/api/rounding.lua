-- about(value, words): numbers and durations, rounded as a speaker would round them.
local core = require "core"
local duration, errors, tables = require "base.duration", require "base.errors", require "base.tables"
local format = string.format

local rounding = {}

---Rounds to two significant digits, with at most `decimals` decimals for values below 3, and with none from 3 on.
---@param value number not negative
---@param decimals integer
---@return number
local function rounded(value, decimals)
  if value >= 3 then
    local unit = 1
    while value >= 100 * unit do unit = unit * 10 end
    return math.floor(value / unit + 0.5) * unit
  end
  local scale = 10
  for _ = 2, decimals do
    if value * scale < 10 then scale = scale * 10 end
  end
  return math.floor(value * scale + 0.5) / scale
end

---@param value number
---@return string
local function digits_of(value)
  if value ~= math.floor(value) then return (format("%.6f", value):gsub("0+$", "")) end
  return (format("%d", value):reverse():gsub("%d%d%d", "%0,"):reverse():gsub("^,", ""))
end

-- The units of time for about(): the length in ns, the name, and the value from which the next unit is used.
local UNITS = { { 1e3, "microsecond", 100 }, { 1e6, "ms", 1000 }, { 1e9, "second", 120 }, { 60e9, "minute", 120 }, { 3600e9, "hour", math.huge } }

---@param ns integer
---@return string
local function about_duration(ns)
  if ns == 0 then return "0 seconds" end
  local index = 1
  while rounded(ns / UNITS[index][1], 1) >= UNITS[index][3] do index = index + 1 end
  local value, name = rounded(ns / UNITS[index][1], 1), UNITS[index][2]
  return format("%s %s%s", digits_of(value), name, (value == 1 or name == "ms") and "" or "s")
end

---@param value number|DurationLike
---@return string
local function in_english(value)
  if duration.is(value) or type(value) == "string" then return about_duration(duration.to_ns(value, "about")) end
  if type(value) ~= "number" or value ~= value or math.abs(value) >= 1e15 then
    errors.fail("about expects a duration or a number below 10^15, not %s", errors.shown(value))
  end
  ---@cast value number
  local size = rounded(math.abs(value), 6)
  local sign = value < 0 and size > 0 and "-" or ""
  if size >= 1e9 then return sign .. digits_of(size / 1e9) .. " billion" end
  if size >= 1e6 then return sign .. digits_of(size / 1e6) .. " million" end
  return sign .. digits_of(size)
end

local WORDS = { "microsecond", "microseconds", "ms", "second", "seconds", "minute", "minutes", "hour", "hours", "million", "billion", ",", ".", " " }

---@param value number|DurationLike
---@param words table<string, string>? replacements for entries of WORDS, or for a whole result
---@return string
function rounding.about(value, words)
  local text = in_english(value)
  if type(words) ~= "table" or core.meta(words) then return text end -- about(f()) may pass further results of f
  for _, word in ipairs(tables.names_of(words)) do
    if not word:find "^%-?%d" and not tables.index_of(WORDS, word) then errors.fail("about never writes %s%s", errors.shown(word), errors.hint(word, WORDS)) end
    if type(words[word]) ~= "string" then errors.fail("about: the replacement for %s must be a string, not %s", errors.shown(word), errors.shown(words[word])) end
  end
  return words[text] or (text:gsub("(%A?)(%a*)", function(sign, word) return (words[sign] or sign) .. (words[word] or word) end))
end

return rounding
