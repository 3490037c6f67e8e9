-- Duration values, and the conversion of strings such as "5s", "1,5s" and "1 min 30 s" to nanoseconds.
local core = require "core"
local errors = require "base.errors"
local fail, shown, format = errors.fail, errors.shown, string.format
local meta, new = core.meta, core.duration

local duration = {}
duration.MILLISECOND = 1000000
duration.SECOND = 1000000000

local unit_words = {
  ns = "nanosecond nanoseconds nsec", us = "µs microsecond microseconds usec", ms = "millisecond milliseconds msec millis",
  s = "sec secs second seconds", min = "mins minute minutes", h = "hr hrs hour hours", d = "day days",
}
local units = {}
for unit, words in next, unit_words do
  units[unit] = unit
  for word in words:gmatch "%S+" do units[word] = unit end
end

-- Converts one number with its unit to ns. Returns nil if it is invalid, plus a message if it is ambiguous, as "1,500" is.
local function part(text, whole, mark, rest, word)
  local unit = units[word] or units[word:lower()]
  if not unit or (mark == "") ~= (rest == "") or whole .. rest == "" then return nil end
  if mark == "," and #rest == 3 then
    return nil, format("\"%s\" is ambiguous; write %s.%s or %s%s", text, whole, rest, whole, rest)
  end
  return core.parse((whole == "" and "0" or whole) .. (mark == "" and "" or ".") .. rest .. unit)
end

---@param text string
---@return integer? ns
---@return string? error
function duration.parse(text)
  local ns, err = core.parse(text)
  if ns then return ns end
  local plain = text:gsub("\u{A0}", " "):gsub("\u{2009}", " "):gsub("\u{202F}", " "):gsub("\u{200B}", ""):gsub("\u{FEFF}", "")
  local sum, at, last = 0, 1, math.huge
  repeat -- reads each part of a text such as "1 min 30 s"; the units must decrease
    local whole, mark, rest, word, stop = plain:match("^%s*(%d*)([.,]?)(%d*)%s*([^%s%d.,]+)%.?%s*()", at)
    if not stop then return nil, err end
    local one, why = part(text, whole, mark, rest, word)
    local unit = one and core.parse("1" .. (units[word] or units[word:lower()]))
    if not one or unit >= last then return nil, why or err end
    sum, at, last = sum + one, stop, unit
  until at > #plain
  return sum
end

local Duration = { __name = "duration", __metatable = "duration" }
Duration.__index = function(_, key)
  if Duration[key] ~= nil or type(key) ~= "string" then return Duration[key] end
  fail("a duration has no %s%s", shown(key), errors.hint(key, { "ms", "seconds" }))
end
duration.MAX = 1 << 62

---@param value any
---@return boolean
function duration.is(value) return meta(value) == Duration end

---@param ns number
---@return Duration
function duration.from_ns(ns)
  if ns ~= ns or ns >= duration.MAX then fail("the duration is too long") end
  if ns < 0 then fail("a duration cannot be negative") end
  return new(Duration, ns // 1)
end

local KNOWN_MAX, KNOWN_SIZE_MAX = 256, 32
local known, known_count = {}, 0 -- a cache from duration text to ns, because loops pass the same few texts repeatedly

---Converts a string such as "5s", or a duration value, to nanoseconds.
---@param value any
---@param what string
---@return integer
function duration.to_ns(value, what)
  if known[value] then return known[value] end
  if meta(value) == Duration then return value.ns end
  if type(value) == "string" then
    local ns, err = duration.parse(value)
    if ns and known_count < KNOWN_MAX and #value <= KNOWN_SIZE_MAX then known[value], known_count = ns, known_count + 1 end
    if ns then return ns end
    if value:find("^%s*%-") then fail("%s: the duration %s is negative", what, shown(value)) end
    fail("%s: %s", what, err)
  end
  if type(value) == "number" then
    if not (value >= 0 and value < 1e12) then fail("%s must be a duration such as \"5s\", not %s", what, shown(value)) end
    -- Guess the intended unit for the error message. Redis and its client libraries give timeouts and latencies in milliseconds.
    local is_ms = what:find "latency$" or what:find "jitter$" or value >= 100 and what:find "timeout$" or value >= 1000 and value % 500 == 0
    fail("%s: %s has no unit; write a duration such as " .. (is_ms and "\"%sms\"" or "\"%ss\" or \"%sms\""), what, value, value, value < 100 and 500 or value)
  end
  fail("%s must be a duration such as \"5s\", not %s", what, shown(value))
end

---Formats a duration rounded to one decimal at most, as in "2.5 s" or "612 ms". report() writes the exact value instead.
---@param ns integer
---@return string
function duration.format(ns)
  if ns == 0 then return "0 s" end
  local unit, name = 1, "ns"
  if ns >= 999500000 then unit, name = 1000000000, "s"
  elseif ns >= 999500 then unit, name = 1000000, "ms"
  elseif ns >= 1000 then unit, name = 1000, "us" end
  local tenths = (ns * 10 + unit // 2) // unit
  if tenths >= (name == "s" and 1000 or 100) or tenths % 10 == 0 then return format("%d %s", (tenths + 5) // 10, name) end
  return format("%d.%d %s", tenths // 10, tenths % 10, name)
end

Duration.__tostring = function(self) return duration.format(self.ns) end
Duration.__concat = function(a, b) return tostring(a) .. tostring(b) end
Duration.__eq = function(a, b) return a.ns == b.ns end
Duration.__lt = function(a, b) return duration.to_ns(a, "the duration") < duration.to_ns(b, "the duration") end
Duration.__le = function(a, b) return duration.to_ns(a, "the duration") <= duration.to_ns(b, "the duration") end
Duration.__add = function(a, b) return duration.from_ns(duration.to_ns(a, "the duration") + duration.to_ns(b, "the duration")) end
Duration.__sub = function(a, b)
  local from, less = duration.to_ns(a, "the duration"), duration.to_ns(b, "the duration")
  if less > from then fail("a duration cannot be negative: %s - %s", duration.format(from), duration.format(less)) end
  return duration.from_ns(from - less)
end
Duration.__mul = function(a, b)
  if type(a) == "number" then a, b = b, a end
  if type(b) ~= "number" then fail("a duration can only be multiplied by a number, not by %s", shown(b)) end
  return duration.from_ns(a.ns * (b + 0.0) + 0.5)
end
Duration.__div = function(a, b)
  if type(b) ~= "number" then return duration.to_ns(a, "the duration") / duration.to_ns(b, "the duration") end
  if b == 0 or not duration.is(a) then fail("cannot divide a duration by zero, or a number by a duration") end
  return duration.from_ns(a.ns / b + 0.5)
end
Duration.__newindex = function() fail("a duration is read-only") end

---@return number
function Duration:seconds() return self.ns / 1e9 end

---@return number
function Duration:ms() return self.ns / 1e6 end

---@param value DurationLike
---@return Duration
function duration.duration(value) return duration.from_ns(duration.to_ns(value, "duration")) end

---@return Duration
function duration.now() return new(Duration, core.now()) end

return duration
