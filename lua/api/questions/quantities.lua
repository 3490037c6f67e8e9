-- This module parses numbers and durations as people write them. One text, such as "2,731", can have several possible values, or none.
local core = require "core"
local duration, tidy = require "base.duration", require("questions.words").tidy

local quantities = {}

---@param words string
---@return table<string, boolean>
local function set_of(words)
  local set = {}
  for word in words:gmatch "%S+" do set[word] = true end
  return set
end

local APPROXIMATELY = set_of "about approx approximately around roughly ca circa etwa environ"
local PERCENT = set_of "% percent percents pct prozent pourcent procent"
local MULTIPLIERS = set_of "k m hundred thousand million billion mio times"
local TIME_UNITS = { sec = "s", secs = "s", second = "s", seconds = "s", sek = "s", sekunde = "s", sekunden = "s", seconde = "s",
  secondes = "s", segundos = "s", msec = "ms", millisecond = "ms", milliseconds = "ms", millisekunden = "ms", microsecond = "us",
  microseconds = "us", ["\u{B5}s"] = "us", ["\u{3BC}s"] = "us", mins = "min", minute = "min", minutes = "min", minuten = "min",
  hour = "h", hours = "h" }

-- Returns the values that digits with separators can mean, as Lua numerals. "2,731" has two, because locales disagree about the comma.
---@param digits string
---@return string[]
local function readings_of(digits)
  local readings = {}
  for point in (".,"):gmatch "." do
    local whole, fraction = digits:match("^([^" .. point .. "]*)[" .. point .. "](%d+)$")
    whole = whole or digits
    local mark = whole:match "%D"
    local is_grouped = mark and mark ~= point and whole:find "^[1-9]%d?%d?%D" and whole:find "%D%d%d%d$"
      and whole:gsub("[" .. mark .. "]%d%d%d?", ""):find "^%d%d?%d?$"
    if is_grouped or not mark then
      readings[#readings + 1] = (whole == "" and "0" or whole:gsub("%D", "")) .. (fraction and "." .. fraction or "")
    end
  end
  return readings
end

-- Splits an answer into its possible values and its unit: "about 2,731 slots" gives { "2.731", "2731" } and "slots".
---@param given string
---@return string[] readings
---@return string unit
local function read_quantity(given)
  local text = tidy(given):gsub("^[~=]%s*", "")
  local word, rest = text:match "^(%a+)%.?%s*(.*)$"
  if APPROXIMATELY[word] then text = rest end
  local sign, digits, unit = text:match "^([+-]?)([%d.,][%d.,' ]*)(.*)$"
  digits = digits and digits:match "^.*%d"
  if not digits then return {}, "" end
  local exponent = unit:match "^e[+-]?%d+" or ""
  local readings = readings_of(digits)
  for i, reading in ipairs(readings) do readings[i] = (sign == "-" and "-" or "") .. reading .. exponent end
  return readings, unit:sub(#exponent + 1):match "^%s*(.*)$"
end

-- Returns whether the unit is empty, a percentage, or named in the question. Any other unit is refused, because it could change the value.
---@param question string in lower case
---@param unit string
---@return boolean
local function is_unit_of(question, unit)
  if unit == "" or PERCENT[unit] then return true end
  local words = {}
  for word in question:gmatch "[%a\x80-\xFF]+" do words[word], words[word .. "s"], words[TIME_UNITS[word] or word] = true, true, true end
  for word in unit:gmatch "%S+" do
    local is_named = words[word] or words[word .. "s"] or words[TIME_UNITS[word]] or PERCENT[word]
    if not is_named or MULTIPLIERS[word] or MULTIPLIERS[word:gsub("s$", "")] then return false end
  end
  return true
end

---@param given string
---@return Duration[]
function quantities.durations(given)
  local readings, unit = read_quantity(given)
  local found = {}
  for _, reading in ipairs(readings) do found[#found + 1] = duration.parse(reading .. (TIME_UNITS[unit] or unit)) end
  found[1] = found[1] or duration.parse(given)
  for i, ns in ipairs(found) do found[i] = duration.from_ns(ns) end
  return found
end

---@param given string
---@param question string names the units that may follow the number
---@param is_share boolean? the key is between 0 and 1, so 33% is 0.33
---@return number[]
---@return boolean begins_with_number
function quantities.numbers(given, question, is_share)
  question = question:lower()
  local readings, unit = read_quantity(given)
  local asks_percentage = question:find "percent" or question:find "%%"
  local divisor = asks_percentage and readings[1] and tonumber(unit:match "^/%s*([1-9]%d*)$")
  if divisor then return { 100 * tonumber(readings[1]) / divisor }, true end
  local found, is_fraction = { tonumber(given) }, is_share and PERCENT[unit] and not asks_percentage
  for _, reading in ipairs(is_unit_of(question, unit) and readings or {}) do
    found[#found + 1] = is_fraction and tonumber(reading) / 100 or tonumber(reading)
  end
  return found, readings[1] ~= nil
end

---Formats a value so that parsing the text gives exactly that value.
---@param value any a number or a duration
---@return string
function quantities.text(value)
  if duration.is(value) then
    local rounded = core.span_text(value.ns)
    return duration.parse(rounded) == value.ns and rounded or value.ns .. " ns"
  end
  local short = tostring(math.tointeger(value) or value)
  return tonumber(short) == value and short or ("%.17g"):format(value)
end

return quantities
