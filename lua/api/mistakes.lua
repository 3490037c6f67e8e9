-- Warnings about values that are accepted, but are probably not what the scenario means. lua/syntax/mistakes.h has the warnings that need only the source text.
local core = require "core"
local errors, scheduler, tables = require "base.errors", require "base.scheduler", require "base.tables"
local shown, format = errors.shown, string.format

local mistakes = {}
local SET_OPTIONS = { "EX", "EXAT", "GET", "IFDEQ", "IFDNE", "IFEQ", "IFNE", "KEEPTTL", "NX", "PX", "PXAT", "XX" }
local SET_EXAMPLE = "write options as in c:set(\"foo\", 1, \"EX\", 10)"

---@param summary string
---@param remedy string
local function warn(summary, remedy) core.warn(core.caller(), summary, remedy) end

---Checks the arguments that follow the value in a call of set(). Returns them if they are options of SET; otherwise it warns and returns nothing.
---@param ... any
---@return string|number ...
function mistakes.set_options(...)
  local words, count = { ... }, select("#", ...)
  while count > 0 and words[count] == nil do count = count - 1 end
  for i = 1, count do
    local kind = type(words[i])
    if kind ~= "string" and kind ~= "number" or i == 1 and not tables.index_of(SET_OPTIONS, tostring(words[1]):upper()) then
      return warn("set ignores the arguments after the value", format("%s is not an option of SET; %s", shown(words[i]), SET_EXAMPLE))
    end
  end
  return table.unpack(words, 1, count)
end

---@param err string the reply to a SET with options
function mistakes.check_set_error(err)
  if err:find "^ERR " then warn("set failed", format("%s; %s", err, SET_EXAMPLE)) end
end

---@param what string
function mistakes.nil_side(what)
  warn(format("the second side of %s is nil, which means all other hosts", what), "check that the node exists, or omit the argument")
end

---Warns about a key pattern with a mistyped range, such as {1-100}. Pairs such as {2024-12} and {7:42} are accepted as plausible hash tags.
---@param keys string
function mistakes.check_key_pattern(keys)
  local first, sign, last = keys:match "{%s*(%d+)%s*([-.,:]+)%s*(%d+)%s*}"
  if not first or tonumber(first) >= tonumber(last) or sign == ":" and tonumber(first) > 1 then return end
  if not keys:find "{%d+%.%.%d+}" then warn(format("%s is a single key", shown(keys)), format("write a range as {%s..%s}", first, last)) end
end

---Warns about a workload whose multi-key commands must fail in a cluster, because their keys are in different slots.
---@param keys string
---@param numbers table<string, integer> the arguments of core.workload_add()
function mistakes.check_hash_tag(keys, numbers)
  local tag = keys:gsub("{%d+%.%.%d+}", "1", 1):match "{(.-)}"
  local splits_others, splits_del = core.policy_splits(numbers.policy)
  local command = not splits_del and numbers.dels > 0 and "DEL" or not splits_others and (numbers.mgets > 0 and "MGET" or numbers.msets > 0 and "MSET")
  if not command or tag and tag ~= "" then return end
  warn(format("each %s has %d keys in different slots, and fails with CROSSSLOT", command, numbers.several),
    "use a hash tag, as in keys = \"{key:{1..1000}}\", or set several = 1")
end

---@param line integer
function mistakes.target_is_down(line)
  core.warn(line, "the target of the migration refuses requests",
    "if it is a new primary, wait for it first, as in c:add_node():wait_ready(), or use c:scale; otherwise c:explain() gives the cause")
end

function mistakes.ignored_reads()
  warn("reads = \"replicas\" has no effect", "redis-cli never reads from a replica; choose another policy")
end

function mistakes.function_as_condition()
  warn("the condition of wait_until returned a function, which counts as true", "call it, as in return c:converged()")
end

local explained = {}

---After the first failure of an expectation, gives the values that its condition has compared.
function mistakes.explain_expectation()
  local line, clauses = core.caller(), {}
  if explained[line] then return end
  explained[line] = true
  for _, operand in ipairs(core.operands()) do
    local text, value = operand[1]:gsub("%s+", " "), operand[2]
    local meta = type(value) == "table" and core.meta(value)
    local word = meta and rawget(meta, "__name") and rawget(meta, "__tostring") and tostring(value) or shown(value)
    if type(value) == "function" then word = format("a function; call it, as in %s()", (text:gsub("%.([%w_]+)$", ":%1"))) end
    if text:find "ledger%(%)%.lost$" and value ~= 0 then word = word .. " (it also counts writes that only a former owner has, which the summary calls \"at risk\")" end
    local clause = format("%s is %s", text, word)
    if text:match "[%w_]*$" ~= word and not tables.index_of(clauses, clause) then clauses[#clauses + 1] = clause end
  end
  if #clauses > 0 then warn("the expectation fails at " .. core.span_text(core.now() - core.now() % 1000000), table.concat(clauses, ", and ")) end
end

---After a failed expectation, warns if the scenario seems to assume that the replicas follow the primaries in order, as n4 follows n1 in lesson 9.
function mistakes.check_placement()
  local placement, named = require("hosts.registry").placement, {}
  if not placement or placement.is_checked then return end
  placement.is_checked = true
  for name in core.source():gmatch "%.([%w_]+)" do named[name] = true end
  local nodes, plan = placement.nodes, placement.plan
  for i = #nodes // 2 + 1, #nodes do
    local assumed, actual = nodes[i - #nodes // 2], nodes[plan[i].primary]
    if actual and named[nodes[i].name] and named[assumed.name] and not named[actual.name] then
      return warn(format("%s started as the replica of %s, not of %s", nodes[i], actual, assumed),
        format("replicas are placed as by redis-cli; c:replicas_of(c.%s)[1] finds that of %s before a failover", assumed, assumed))
    end
  end
end

---Warns if a chart names a value that is neither a metric nor a result of report(). The check runs when the scenario ends, because report() can follow the chart.
---@param names string[]
---@param known table<string, boolean> the names that report has got
---@param measures string[]
function mistakes.check_chart(names, known, measures)
  local line = core.caller()
  local function is_unknown(name) return not known[name] and not tables.index_of(measures, name) end
  if not tables.find(names, is_unknown) then return end
  scheduler.at_end(function()
    for _, name in ipairs(tables.filter(names, is_unknown)) do
      local valid = tables.names_of(known)
      table.move(measures, 1, #measures, #valid + 1, valid)
      core.warn(line, format("the chart has no value for %s", shown(name)), "it is neither a measure nor a result of report" .. errors.hint(name, valid))
    end
  end)
end

return mistakes
