-- This module makes process objects, through which a running command uses the terminal: input, output, time and Ctrl-C.
local core = require "core"
local transcript = require "terminal.transcript"

local processes = {}

---Aborts the running command. The terminal prints the formatted text as a message from Slotscope.
---@param text string a format
---@param ... any
---@return any never
function processes.refuse(text, ...) error({ refusal = text:format(...) }, 0) end

---@param read fun(prompt: string, kind: string): string?
---@return table process
function processes.new(read)
  local process = { is_interrupted = false, is_piped = false, record = transcript.record }
  local section, handlers = "plain", {}

  function process.check_interrupt()
    if process.is_interrupted then error({ failure = core.operation_killed }, 0) end
  end

  function process.on_interrupt(handler) handlers[#handlers + 1] = handler end

  function process.interrupt()
    process.is_interrupted = true
    while #handlers > 0 do table.remove(handlers)() end
  end

  function process.section(...) section = table.concat({ ... }, "\t") end

  function process.write(text)
    if process.is_interrupted then return end
    (process.pipe or transcript).write(section, text)
  end

  -- Writes to standard error, which bypasses a pipe.
  function process.warn(text)
    if not process.is_interrupted then transcript.write("error", text) end
  end

  function process.note(text, ...) transcript.note(select("#", ...) > 0 and text:format(...) or text) end

  -- Whether further output would be discarded. An endless command then ends, as it would by SIGPIPE.
  function process.is_closed() return transcript.is_full() or process.is_piped and process.pipe.is_closed end

  function process.read(prompt, kind)
    process.check_interrupt()
    local line = read(prompt, kind or "question")
    section = "plain"
    process.check_interrupt()
    return line
  end

  function process.sleep(ns)
    process.check_interrupt()
    core.sleep(ns)
    process.check_interrupt()
  end

  -- Calls a function that may block forever. It stores the start time in `blocked_since`, so that a scenario can stop
  -- waiting for the command.
  function process.block(fn, ...)
    process.check_interrupt()
    local outer = process.blocked_since
    process.blocked_since = outer or core.now()
    local results = table.pack(fn(...))
    process.blocked_since = outer
    return table.unpack(results, 1, results.n)
  end

  return process
end

return processes
