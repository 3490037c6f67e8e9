-- This module splits a line into words as a POSIX shell does. The only supported operator is |; the others get an error message.
local errors, limits = require "base.errors", require "terminal.limits"

local words = {}
local SUBSTITUTION = "This terminal has no command substitution; run the inner command first, and copy its output."
local SEQUENCE = "This terminal runs one command for each line; type the commands on separate lines."
local REDIRECTION = "This terminal has no redirection; use | grep or | head, or put a value with < or > in quotes."
local SUBSHELL = "This terminal has no subshells; put a value with parentheses in quotes."
local RANGE = ("This terminal expands one plain range in a short word, as in {7000..7005}, to at most %d words; list the values."):format(limits.expanded_words)
local OPERATORS = { ["`"] = SUBSTITUTION, [";"] = SEQUENCE, ["&"] = SEQUENCE, ["<"] = REDIRECTION, [">"] = REDIRECTION,
  ["("] = SUBSHELL, [")"] = SUBSHELL }
local TYPOGRAPHIC = { ["\u{201C}"] = '"', ["\u{201D}"] = '"', ["\u{201E}"] = '"', ["\u{2018}"] = "'", ["\u{2019}"] = "'",
  ["\u{201A}"] = "'", ["\u{2013}"] = "-", ["\u{2014}"] = "-", ["\u{A0}"] = " " }

words.CORRECTED = "Typographic quotes, dashes or spaces were read as plain ones; a real terminal does not correct them."

---Replaces the typographic quotes, dashes and spaces of phones and word processors, except inside plain quotes and in apostrophes.
---@param line string
---@return string
function words.corrected(line)
  if not line:find "[\xC2\xE2]" then return line end
  local open, is_typographic
  return (line:gsub("()([\"'\xC2\xE2][\x80-\xBF]*)()", function(at, sign, after)
    local plain, before = TYPOGRAPHIC[sign], line:sub(at - 1, at - 1)
    local begins_word = not before:find "[^ \t\xA0]"
    if open then
      local closes = sign == open and (open == "'" or before ~= "\\") or is_typographic and plain == open and not line:find("^%w", after)
      if closes then open = nil end
      return closes and plain
    end
    if plain == "-" then return begins_word and (line:find("^%a%a", after) and "--" or line:find("^%w", after) and "-") end
    if plain == " " then return plain end
    if #sign == 1 and sign:find "[\"']" and before ~= "\\" or plain and begins_word then open, is_typographic = plain or sign, plain ~= nil end
    return open
  end))
end

---Returns an error message if a placeholder such as <node-id> is at this position.
---@param line string
---@param at integer
---@return string?
function words.placeholder(line, at)
  local name = line:sub(at, at + 60):match "^<%a[%w _:.-]*>"
  if not name then return nil end
  return ("%s is a placeholder; replace it, including the brackets, with %s."):format(name,
    name:lower():find "id>" and "a node ID from CLUSTER NODES" or "the real value")
end

---Finds a prompt of redis-cli that was copied with its line: `127.0.0.1:7000> `, also after `redis `, or only `redis> ` or `> `.
---@param line string
---@return integer? after the position behind it
---@return string? host
---@return integer? port
function words.pasted_prompt(line)
  local prompt, after = (line:sub(1, 80) .. " "):match "^%s*([^>]*)>()%s"
  if not prompt or prompt == "" or prompt == "redis" or prompt == "valkey" then return after end
  local host, port = prompt:gsub("^redis ", ""):gsub("%(TX%)$", ""):gsub("%[%d+%]$", ""):match "^([%w.]+):(%d%d?%d?%d?%d?)$"
  if host then return after, host, math.tointeger(port) end
end

local function expansion_problem(line, at)
  if line:find("^`", at) or line:find("^%$%(", at) then return SUBSTITUTION end
  local name = line:match("^%$[%w_{?$!#@*][%w_}]*", at)
  return name and ("This terminal has no variables; type the value of %s, or put the text in single quotes."):format(errors.shortened(name, 40))
end

local function unclosed(line, at)
  return ("The quote at %s is not closed; add the closing %s."):format(errors.shortened(line:sub(at), 20), line:sub(at, at))
end

-- This function and the following read_ functions return a part of a shell word and the position after it, or nil and an error message.
local function read_double_quoted(line, first)
  local parts, at = {}, first + 1
  while true do
    local text, sign, after = line:match('^([^"\\$`]*)(.?)()', at)
    parts[#parts + 1] = text
    if sign == '"' then return table.concat(parts), after end
    if sign == "" then return nil, unclosed(line, first) end
    local problem = expansion_problem(line, after - 1)
    if problem then return nil, problem end
    local escaped = sign == "\\" and line:match('^["\\$`]', after)
    parts[#parts + 1], at = escaped or sign, escaped and after + 1 or after
  end
end

---@return string?, any
local function read_part(line, at)
  local sign = line:sub(at, at)
  if sign == '"' then return read_double_quoted(line, at) end
  if sign == "'" then
    local text, after = line:match("^'([^']*)'()", at)
    return text, after or unclosed(line, at)
  end
  if sign == "\\" then
    if at == #line then return nil, "The line ends with a backslash; add the rest of the command." end
    return line:sub(at + 1, at + 1), at + 2
  end
  local problem = sign == "<" and words.placeholder(line, at) or OPERATORS[sign] or sign == "$" and expansion_problem(line, at)
  if problem then return nil, problem end
  return line:match("^(.[^%s\"'\\$`;&<>(){|]*)()", at)
end

---Reads one shell word and appends it to `stage`, one command of a pipeline. A range such as {7000..7005} gives one word for each number. Returns the next position, or
---nil and an error message.
---@return integer?, string?
local function read_word(line, at, stage)
  local parts, range = {}, nil
  repeat
    local first, last, after = line:match("^{(%d+)%.%.(%d+)}()", at)
    local part = "" ---@type string?
    if first and (range or #first > 9 or #last > 9 or first:find "^0." or last:find "^0.") then return nil, RANGE end
    if first then range = { #parts + 1, tonumber(first), tonumber(last) } else part, after = read_part(line, at) end
    if not part then return nil, after end
    parts[#parts + 1], at = part, after
  until not line:find("^[^%s|&]", at)
  local index, first, last = table.unpack(range or { 0, 0, 0 })
  if range and (#stage + math.abs(last - first) > limits.expanded_words or #parts + #table.concat(parts) > limits.expanded_word_bytes) then return nil, RANGE end
  for number = first, last, first <= last and 1 or -1 do
    parts[index] = number
    stage[#stage + 1] = table.concat(parts)
  end
  return at
end

---@param line string
---@return table? stages the words of each command of the pipeline; `is_background` after a final &
---@return string? problem
function words.parse(line)
  if #line > limits.input_bytes then return nil, ("A command can have at most %d KiB."):format(limits.input_bytes >> 10) end
  local stages, stage = {}, {}
  local at = line:find("%S", line:match "^%s*%$%s()" or 1)
  while at and not line:find("^#", at) do
    if line:find("^||", at) then return nil, SEQUENCE end
    if line:find("^|", at) then
      if #stage == 0 then return nil, "A command is missing before |, as in redis-cli cluster nodes | grep master." end
      if #stages + 1 == limits.stages then return nil, ("A pipeline can have at most %d commands."):format(limits.stages) end
      stages[#stages + 1], stage, at = stage, {}, at + 1
    elseif #stage > 0 and line:find("^&%s*$", at) then
      stages.is_background, at = true, at + 1
    else
      local after, problem = read_word(line, at, stage)
      if not after then return nil, problem end
      at = after
    end
    at = line:find("%S", at)
  end
  if #stage == 0 and #stages > 0 then return nil, "A command is missing after |; add grep, head, tail or wc -l." end
  if #stage > 0 then stages[#stages + 1] = stage end
  return stages
end

---The line without its final backslash, if the next line continues it.
---@param line string
---@return string?
function words.before_continuation(line)
  local blanks, backslashes = line:reverse():match "^(%s*)(\\*)"
  if #backslashes % 2 == 0 then return nil end
  local is_in_comment = line:find("#", 1, true) and words.parse(line:sub(1, -#blanks - 1))
  return not is_in_comment and line:sub(1, -#blanks - 2) or nil
end

---Returns the program that a first word names. Both ./src/redis-cli and Redis-cli (as a phone types it) give redis-cli.
---@param word string
---@return string
function words.program(word) return (word:match "^.*/(.+)" or word):lower() end

return words
