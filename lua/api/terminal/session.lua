-- This module is the terminal of a run: the global `terminal`, the queue of typed lines, and the task that executes them.
local core = require "core"
local check, errors, resp = require "base.check", require "base.errors", require "base.resp"
local nodes, registry, tables = require "hosts.nodes", require "hosts.registry", require "base.tables"
local limits, processes = require "terminal.limits", require "terminal.process"
local shell, transcript = require "terminal.shell", require "terminal.transcript"
local fail, shown = errors.fail, errors.shown

local session = { history = transcript.history }
local INTERRUPT, END_OF_INPUT = "^C", "^D"
local LINE_TIME = 1000 -- virtual ns that each typed line takes, so that lines do not share the limit on Lua instructions at one virtual time

local queue, queued_bytes = {}, 0 -- typed lines that wait to run, each as { line, is_users, node, waiters }
local current -- the typed line that is being executed
local worker, process
local prompt, prompt_kind = shell.PROMPT, "shell" ---@type string?, string?
local status, tool -- the exit status and the --cluster subcommand of the last command
local implicit_node -- the node to which redis-cli was connected automatically, because the user typed only a Redis command

---@return string? prompt nil while a command runs
---@return string? kind "shell", "cli" or "question"
function session.prompt() return prompt, prompt_kind end

local function complete(input)
  input.is_done = true
  for _, task in ipairs(input.waiters or {}) do core.wake(task) end
end

-- Lets the user type a Redis command at the shell prompt. Returns a line to run first: one that connects redis-cli to the selected node, or
-- "exit" to leave that redis-cli before a shell command. Returns nil if none is needed.
local function line_before(input)
  local node = input.node
  if prompt == shell.PROMPT then implicit_node = nil end
  if implicit_node and shell.is_program(input.line) then return "exit" end
  if not node or node == implicit_node or not shell.is_request(input.line) then return nil end
  if prompt ~= shell.PROMPT and not implicit_node then return nil end
  local line = implicit_node and "connect %s %d" or "redis-cli -h %s -p %d"
  implicit_node = node
  return line:format(node.ip, node.port)
end

local function take_input()
  local line = line_before(queue[1])
  if line then return { line = line, is_users = queue[1].is_users } end
  queued_bytes = queued_bytes - #queue[1].line
  return table.remove(queue, 1)
end

-- Completes the current line, prints a prompt, and waits for the next line. Returns nil after Ctrl-C or Ctrl-D.
local function read(text, kind)
  if current then
    core.sleep(LINE_TIME)
    if process.is_interrupted then return nil end
    current.status = status
    current.output, current.notes = transcript.finish(status, tool or process.tool)
    transcript.prompt(text)
    complete(current)
  end
  current, status, tool, prompt, prompt_kind = nil, nil, nil, text, kind
  while #queue == 0 and not process.is_interrupted do core.park() end
  if process.is_interrupted then return nil end
  current = take_input()
  prompt, prompt_kind = nil, nil
  core.act_for_user(current.is_users)
  transcript.begin(current.line)
  transcript.record("input", current.line)
  return current.line ~= END_OF_INPUT and current.line or nil
end

local function work()
  while true do
    status = shell.run(process)
    tool, process = process.tool or tool, processes.new(read)
  end
end

local function interrupt()
  for _, input in ipairs(queue) do complete(input) end
  queue, queued_bytes = {}, 0
  if not current then
    current, prompt, prompt_kind = { line = INTERRUPT }, nil, nil
    transcript.begin(INTERRUPT)
  end
  transcript.interrupt()
  process.interrupt()
  return current
end

local function enter(line, node)
  if not worker then
    process = processes.new(read)
    worker = core.spawn_terminal(work)
  end
  if prompt or line == INTERRUPT then core.wake(worker) end
  if line == INTERRUPT then return interrupt() end
  queue[#queue + 1], queued_bytes = { line = line, is_users = core.is_user(), node = node }, queued_bytes + #line
  return queue[#queue]
end

-- Waits until a typed line has been executed. Returns false if a command has blocked for too long.
local function await(input)
  input.waiters = input.waiters or {}
  table.insert(input.waiters, core.task())
  while not input.is_done do
    local left = resp.TIMEOUT - (process.blocked_since and not process.is_interrupted and core.now() - process.blocked_since or 0)
    if left <= 0 then break end
    core.sleep(left)
  end
  tables.remove(input.waiters, core.task())
  return input.is_done
end

local function lines_of(text)
  if text == INTERRUPT then return { text } end
  if #text > limits.input_bytes or queued_bytes + #text > limits.queued_bytes then return nil end
  local lines = {}
  for line in (text:gsub("\r\n?", "\n"):gsub("\n[ \t]*$", "") .. "\n"):gmatch "([^\n]*)\n" do
    if #queue + #lines == limits.queued_lines then return nil end
    lines[#lines + 1] = line:match "^%s*(%^[CD])%s*$" or line
  end
  return lines
end

local function refuse_text()
  local note = ("This input was ignored: the terminal takes %d KiB and %d lines at a time."):format(limits.input_bytes >> 10, limits.queued_lines)
  transcript.note(note)
  if prompt then transcript.prompt(prompt) end
  return "", shell.REFUSED, note .. "\n"
end

local function run_lines(lines, node)
  local outputs, notes, bytes, input = {}, {}, 0, nil
  for i, line in ipairs(lines) do
    input = enter(line, node)
    if not await(input) and lines[i + 1] ~= INTERRUPT then
      transcript.note "The command has blocked for 60 s, so the scenario presses Ctrl-C."
      input = enter(INTERRUPT)
      await(input)
    end
    outputs[i], notes[i] = bytes < limits.output_bytes and input.output or "", input.notes or ""
    bytes = bytes + #outputs[i]
  end
  return table.concat(outputs), input.status, table.concat(notes)
end

---@param text string
---@param options TerminalOptions?
---@return string? output
---@return integer? status
---@return string? notes
function session.terminal(text, options)
  if type(text) ~= "string" then fail("terminal expects command lines, as in terminal \"redis-cli -h n1 ping\", not %s", shown(text)) end
  options = options or {}
  check.options(options, { background = "boolean", action = "boolean", node = "any" }, "terminal")
  local node = options.node ---@type any
  if type(node) == "string" then node = nodes.find(node) end
  if node then registry.host_of(node, "terminal: node") end
  local lines = lines_of(text)
  if not lines then return refuse_text() end
  if options.action then return transcript.record("action", text) end
  if not options.background then return run_lines(lines, node) end
  local last
  for _, line in ipairs(lines) do last = enter(line, node) end
  if not core.is_user() then core.spawn(false, await, last) end -- the scenario lasts until the lines are done
end

return session
