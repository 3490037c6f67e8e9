-- This module passes the output of a command through filters, line by line. Each line keeps its section (its kind of output, such
-- as "error").
local duration = require "base.duration"
local limits, transcript = require "terminal.limits", require "terminal.transcript"

local pipe = {}
local LINE_WORK = 100 -- the cost of passing one line through one filter, counted against limits.filter_work
-- After this much work of the filters (in steps of a regular expression), a pipeline sleeps briefly, so that the window can draw and the script's instruction count restarts.
local TURN_WORK = 500000

-- Returns the last stage of a pipeline, which writes consecutive lines of one kind of output to the trace as one record.
local function new_sink()
  local sink, lines, section = {}, {}, nil
  function sink.flush()
    if #lines > 0 then transcript.write(section, table.concat(lines, "\n") .. "\n") end
    lines = {}
  end
  function sink.take(line, kind)
    if kind ~= section then sink.flush() end
    lines[#lines + 1], section = line, kind
  end
  return sink
end

---@param process table
---@param filters table[] of terminal/filters.lua
---@return table
function pipe.new(process, filters)
  local self, sink = { is_closed = false }, new_sink()
  local work, next_turn, rest, rest_section = 0, TURN_WORK, "", nil
  local has_cut = false

  -- Counts work against the limit of the pipeline. Returns false when the limit is exceeded.
  local function charge(amount)
    work = work + amount
    if work > limits.filter_work then
      self.is_closed = true
      return false
    end
    if work < next_turn then return true end
    next_turn = work + TURN_WORK
    sink.flush()
    process.sleep(duration.MILLISECOND)
    return true
  end

  local take = sink.take
  for i = #filters, 1, -1 do
    local filter = filters[i]
    filter.emit, filter.charge = take, charge
    take = function(line, section)
      if charge(LINE_WORK + #line) and not filter.is_done then filter.take(line, section) end
      if filter.is_done then self.is_closed = true end
    end
  end

  function self.write(section, text)
    local at = 1
    text, rest, rest_section = rest .. text, "", section
    while not process.is_closed() do
      local stop = text:match("^[^\n]*()", at) -- finds the end of the line; string.find would count the whole rest of the text as work
      local line = text:sub(at, math.min(stop - 1, at + limits.piece_bytes - 1))
      if stop - at > #line and not has_cut then
        has_cut = true
        sink.flush()
        process.note("The filters read only the first %d KiB of each line.", limits.piece_bytes >> 10)
      end
      if stop > #text then
        rest = line
        break
      end
      take(line, section)
      at = stop + 1
    end
    sink.flush()
  end

  -- Returns the exit status of the last filter.
  function self.close()
    local status
    if rest ~= "" then take(rest, rest_section) end
    for _, filter in ipairs(filters) do status = work <= limits.filter_work and filter.finish and filter.finish() or 0 end
    sink.flush()
    if work <= limits.filter_work then return status end
    process.note "The filters have stopped at their limit of work; use a simpler pattern, or a command with less output."
    return 2
  end

  return self
end

return pipe
