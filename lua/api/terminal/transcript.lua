-- Writes the TERMINAL records, and keeps the history that labs read.
local core = require "core"
local limits = require "terminal.limits"

local transcript = {}
local ITEM_BYTES = 256 -- estimated memory of a command line or a request in the history, without its texts
local FORGOTTEN = { line = "", output = "", requests = {}, files = {} }

transcript.history = {}
local history_bytes, oldest = 0, 1
local section, is_line_open, run_bytes = "plain", false, 0
local entry, printed, notes, room -- for the command line that is running: its history entry, its output, Slotscope's notes on it, and its unused output limit

---@param kind string
---@param ... string|integer fields
function transcript.record(kind, ...) core.note("terminal", 0, kind, table.concat({ ... }, "\t")) end

local function append(kind, text)
  if text == "" then return end
  if kind ~= section then transcript.record("section", kind) end
  section, is_line_open = kind, text:sub(-1) ~= "\n"
  for at = 1, #text, limits.piece_bytes do transcript.record("output", text:sub(at, at + limits.piece_bytes - 1)) end
end

local function end_line()
  if is_line_open then append(section, "\n") end
end

---Prints a note from Slotscope, which is marked as distinct from the output of real programs.
---@param text string
function transcript.note(text)
  end_line()
  append("note", text .. "\n")
  if entry then notes[#notes + 1] = text .. "\n" end
end

---@param kind string the section
---@param text string
function transcript.write(kind, text)
  if room < 0 then return end
  local shown = #text > room and text:sub(1, room) or text
  room, run_bytes, printed[#printed + 1] = room - #text, run_bytes + #shown, shown
  append(kind, shown)
  if room < 0 then transcript.note "The rest of the output exceeds the limit of the terminal; select lines with | grep or | head." end
end

---@return boolean
function transcript.is_full() return room < 0 end

---@param text string
function transcript.prompt(text)
  end_line()
  section = "plain"
  transcript.record("prompt", text)
end

function transcript.interrupt()
  is_line_open = false
  transcript.record "interrupt"
end

---@param line string
function transcript.begin(line)
  entry, printed, notes = { line = line, requests = {}, files = {}, bytes = ITEM_BYTES + #line }, {}, {}
  room = run_bytes < limits.run_output_bytes and limits.output_bytes or limits.piece_bytes
end

---Adds a request or a file to the history entry of the running command line, unless that entry is already large.
---@param list "requests"|"files"
---@param item table
---@param bytes integer
function transcript.remember(list, item, bytes)
  if entry.bytes > limits.history_bytes // 4 then return end
  table.insert(entry[list], item)
  entry.bytes = entry.bytes + ITEM_BYTES + bytes
end

---Appends the finished command line to the history. Old entries are emptied to save memory, but not removed, so that indices stay valid.
---@param status integer?
---@param tool string?
---@return string output
---@return string notes
function transcript.finish(status, tool)
  local history, output = transcript.history, table.concat(printed)
  entry.output, entry.status, entry.tool = output:sub(1, limits.piece_bytes), status, tool
  entry.bytes = entry.bytes + #entry.output
  history[#history + 1], history_bytes = entry, history_bytes + entry.bytes
  while history_bytes > limits.history_bytes and oldest < #history do
    history_bytes = history_bytes - history[oldest].bytes
    history[oldest], oldest = FORGOTTEN, oldest + 1
  end
  entry, printed = nil, {}
  return output, table.concat(notes)
end

return transcript
