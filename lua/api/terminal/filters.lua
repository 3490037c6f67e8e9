-- This module simulates grep, head, tail, wc -l and cat. Each function parses the arguments and returns a filter object: `files` lists its
-- input files, take(line, section) gets each line with its kind of output (such as "error"), an optional finish() returns the exit status, and
-- `is_stateless` says that no line affects another. terminal/pipe.lua adds emit(), which passes a line on, and charge(), which counts work.
local core = require "core"
local errors, limits = require "base.errors", require "terminal.limits"
local refuse, shown = require("terminal.process").refuse, errors.shown

local filters = {}
local MATCH_WORK = 100
local LONG_OPTIONS = { ["ignore-case"] = "i", ["invert-match"] = "v", count = "c", ["line-number"] = "n", ["only-matching"] = "o",
  ["word-regexp"] = "w", ["extended-regexp"] = "E", ["fixed-strings"] = "F", quiet = "q", regexp = "e", ["max-count"] = "m",
  context = "C", lines = "n", follow = "f" }

-- Converts an option of grep, head or tail to its short form without the hyphen: "--lines=5" gives "n5". `valued` lists the letters of the
-- options that take a value; a bare number, as in "-5", belongs to the last of them.
local function short_form(word, valued)
  local long, value = word:match "^%-%-([^=]*)=?(.*)"
  if long == "color" or long == "line-buffered" then return "" end
  if long then return (LONG_OPTIONS[long] or "-") .. value end
  return (word:find "^%-%d" and valued:sub(-1) or "") .. word:sub(2)
end

-- As getopt: returns the options by letter, and the operands. The values of -e are joined by line feeds.
local function read_options(name, arguments, flags, valued)
  local given, operands, at, has_ended = {}, {}, 2, false
  while at <= #arguments do
    local word, letters = arguments[at], ""
    if has_ended or not word:find "^%-." then operands[#operands + 1] = word
    elseif word == "--" then has_ended = true
    elseif name == "grep" and word:find "^%-[<>]" then refuse("grep reads %s as an option; put -e before this pattern.", shown(word))
    else letters = short_form(word, valued) end
    for letter, after in letters:gmatch "(.)()" do
      if valued:find(letter, 1, true) then
        if after > #letters then at = at + 1 end
        local value = after <= #letters and letters:sub(after) or arguments[at] or refuse("%s -%s needs a value.", name, letter)
        given[letter] = letter == "e" and given.e and given.e .. "\n" .. value or value
        break
      end
      given[letter] = flags:find(letter, 1, true) or refuse("%s has no option %s here; %s.", name, shown(word),
        flags .. valued == "" and "it takes only a file" or "it has" .. (flags .. valued):gsub(".", " -%0"))
    end
    at = at + 1
  end
  return given, operands
end

local function count_of(name, value)
  return value:find "^%+?%d+$" and math.tointeger(tonumber(value)) or refuse("%s expects a number of lines, not %s.", name, shown(value))
end

-- Returns a buffer that keeps the last `size` lines.
local function new_window(name, size)
  if size > limits.kept_lines then refuse("%s keeps at most %d lines.", name, limits.kept_lines) end
  local window, items, first, last, bytes = {}, {}, 1, 0, 0
  local function shift()
    local item = items[first]
    items[first], first, bytes = nil, first + 1, bytes - #item[1]
    return item[1], item[2], item[3]
  end
  function window.add(line, section, number)
    if size == 0 then return end
    last, bytes = last + 1, bytes + #line
    items[last] = { line, section, number }
    while last - first >= size or bytes > limits.output_bytes do shift() end
  end
  function window.drain(emit)
    while first <= last do emit(shift()) end
  end
  return window
end

---@param arguments string[]
---@return table
function filters.cat(arguments)
  local filter = { files = select(2, read_options("cat", arguments, "", "")), is_stateless = true }
  function filter.take(line, section) filter.emit(line, section) end
  return filter
end

---@param arguments string[]
---@return table
function filters.head(arguments)
  local given, files = read_options("head", arguments, "", "n")
  local left = count_of("head", given.n or "10")
  local filter = { files = files, is_done = left == 0 }
  function filter.take(line, section)
    left = left - 1
    filter.is_done = left == 0
    filter.emit(line, section)
  end
  return filter
end

---@param arguments string[]
---@return table
function filters.tail(arguments)
  local given, files = read_options("tail", arguments, "fF", "n")
  local count, number = count_of("tail", given.n or "10"), 0
  local first = given.n and given.n:find "^%+" and count -- with -n +N, the first line to print
  local filter, window = { files = files, follows = given.f or given.F }, new_window("tail", first and 0 or count)
  function filter.take(line, section)
    number = number + 1
    if first and number >= first then filter.emit(line, section) else window.add(line, section) end
  end
  function filter.finish()
    window.drain(filter.emit)
    first = first or 0
  end
  return filter
end

---@param arguments string[]
---@return table
function filters.wc(arguments)
  local given, files = read_options("wc", arguments, "l", "")
  if not given.l then refuse "wc only counts lines here; type wc -l." end
  local filter, count = { files = files }, 0
  function filter.take() count = count + 1 end
  function filter.finish() filter.emit(count .. (files[1] and " " .. files[1] or ""), "plain") end
  return filter
end

-- Returns a function that finds the pattern in a line.
local function new_search(filter, given)
  local pattern = given.e or table.remove(filter.files, 1) or refuse "grep needs a pattern, as in grep master."
  local regex, problem = core.regex(pattern, (("EFiwx"):gsub(".", function(letter) return not given[letter] and "" end)))
  if not regex then refuse("grep cannot use the pattern %s: %s; -F searches for plain text.", shown(pattern), problem) end
  return function(line, from)
    local work, first, last = core.regex_find(regex, line, from)
    if filter.charge(work + MATCH_WORK + #line // 8) then return first, last end
  end
end

-- Returns the function with which grep prints a line: a matching one if `mark` is ":", and otherwise a line of context.
local function new_printer(filter, given, search)
  local previous
  return function(line, section, number, mark)
    if given.c or given.q then return end
    if (given.A or given.B or given.C) and previous and number > previous + 1 then filter.emit("--", "plain") end
    previous = number
    local prefix = given.n and number .. (mark or "-") or ""
    if not given.o then return filter.emit(prefix .. line, section) end
    local first, last = search(line, 1)
    while first and first <= #line do
      if last >= first then filter.emit(prefix .. line:sub(first, last), "plain") end
      first, last = search(line, math.max(first, last) + 1)
    end
  end
end

---@param arguments string[]
---@return table
function filters.grep(arguments)
  local given, files = read_options("grep", arguments, "EFcinoqvwx", "emABC")
  local filter, number, count, context = { files = files }, 0, 0, 0
  local search = new_search(filter, given)
  local print_line, before = new_printer(filter, given, search), new_window("grep", count_of("grep", given.B or given.C or "0"))
  local after, most = count_of("grep", given.A or given.C or "0"), given.q and 1 or given.m and count_of("grep", given.m)
  filter.is_stateless = not (given.c or given.m or given.n or given.A or given.B or given.C)
  function filter.take(line, section)
    number = number + 1
    if count ~= most and (search(line, 1) == nil) == (given.v ~= nil) then
      count, context = count + 1, after
      before.drain(print_line)
      print_line(line, section, number, ":")
    elseif context > 0 then
      context = context - 1
      print_line(line, section, number)
    else
      before.add(line, section, number)
    end
    filter.is_done = count == most and context == 0
  end
  function filter.finish()
    if given.c and not given.q then filter.emit(tostring(count), "plain") end
    return count > 0 and 0 or 1
  end
  return filter
end

return filters
