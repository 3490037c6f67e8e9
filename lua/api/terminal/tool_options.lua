-- The arguments of redis-cli --cluster, and its help.
local format = string.format

local tool_options = {}

---Parses an integer as C's atoi does: the leading digits, or 0.
---@param text string
---@return integer
function tool_options.integer(text)
  return math.floor(math.max(-2147483647, math.min(tonumber(text:match "^%s*([+-]?%d+)" or "0"), 2147483647)))
end

---Parses a number as C's atof does: the leading number, or 0.
---@param text string
---@return number
function tool_options.number(text) return tonumber(text) or tonumber(text:match "^[+-]?%d*%.?%d*") or 0 end

-- Each option, without "--cluster-": its field in the result, and the reader of its value if it has one.
local OPTIONS = {
  ["fix-with-unreachable-masters"] = { "with_unreachable" }, ["master-id"] = { "primary_id", tostring },
  ["only-masters"] = { "only_primaries" }, ["only-replicas"] = { "only_replicas" }, ["use-empty-masters"] = { "use_empty" },
  from = { "from", tostring }, pipeline = { "pipeline", tool_options.integer }, replace = { "replace" },
  replicas = { "replicas", tool_options.integer }, simulate = { "simulate" }, slave = { "as_replica" },
  slots = { "slots", tool_options.integer }, threshold = { "threshold", tool_options.number },
  timeout = { "timeout_ms", tool_options.integer }, to = { "to", tostring }, yes = { "yes" },
}
local VALKEY_ALIASES = { ["fix-with-unreachable-primaries"] = "fix-with-unreachable-masters", ["primary-id"] = "master-id",
  ["only-primaries"] = "only-masters", ["use-empty-primaries"] = "use-empty-masters", replica = "slave" }
local VALKEY_OPTIONS = { ["use-atomic-slot-migration"] = { "atomic" } }
local NOT_SIMULATED = { copy = true, ["from-askpass"] = true, ["from-pass"] = true, ["from-user"] = true,
  ["search-multiple-owners"] = true }
local REPEATED_WEIGHT = "WARNING: you cannot use --cluster-weight more than once.\n" ..
  "You can set more weights by adding them as a space-separated list, ie:\n--cluster-weight n1=w n2=w"

local function is_operand(word) return not word:find "^%-" end
local function is_weight(word) return not word:find "^%-%-" and word:find "=" end

local function take_while(words, first, fits)
  local last = first - 1
  while words[last + 1] and fits(words[last + 1]) do last = last + 1 end
  return table.move(words, first, last, 1, {}), last + 1
end

---@param words string[] from the subcommand on
---@param is_valkey boolean
---@return table? arguments `operands`, `weights`, `not_simulated`, and the fields in OPTIONS
---@return string? error
function tool_options.parse(words, is_valkey)
  local arguments, i = { operands = {} }, 2 ---@type table<string, any>, integer
  while words[i] do
    local name = words[i]:match "^%-%-cluster%-(.*)"
    local option = OPTIONS[is_valkey and VALKEY_ALIASES[name] or name] or is_valkey and VALKEY_OPTIONS[name]
    if is_operand(words[i]) then
      local operands
      operands, i = take_while(words, i, is_operand)
      if #arguments.operands == 0 then arguments.operands = operands end -- redis-cli ignores later groups of operands
    elseif name == "weight" and words[i + 1] then
      if arguments.weights then return nil, REPEATED_WEIGHT end
      arguments.weights, i = take_while(words, i + 1, is_weight)
    elseif NOT_SIMULATED[name] then
      arguments.not_simulated, i = words[i], i + 1
    elseif option and not option[2] then
      arguments[option[1]], i = true, i + 1
    elseif option and words[i + 1] then
      arguments[option[1]], i = option[2](words[i + 1]), i + 2
    else
      return nil, format("Unrecognized option or bad number of args for: '%s'", words[i])
    end
  end
  return arguments
end

local ADDRESS = "<host:port> or <host> <port> - separated by either colon or space"
local HELP = {
  { "create", "host1:port1 ... hostN:portN", "replicas <arg>" },
  { "check", ADDRESS, "search-multiple-owners" },
  { "info", ADDRESS },
  { "fix", ADDRESS, "search-multiple-owners", "fix-with-unreachable-masters" },
  { "reshard", ADDRESS, "from <arg>", "to <arg>", "slots <arg>", "yes", "timeout <arg>", "pipeline <arg>", "replace" },
  { "rebalance", ADDRESS, "weight <node1=w1...nodeN=wN>", "use-empty-masters", "timeout <arg>", "simulate", "pipeline <arg>",
    "threshold <arg>", "replace" },
  { "add-node", "new_host:new_port existing_host:existing_port", "slave", "master-id <arg>" },
  { "del-node", "host:port node_id" },
  { "call", "host:port command arg arg .. arg", "only-masters", "only-replicas" },
  { "set-timeout", "host:port milliseconds" },
  { "import", "host:port", "from <arg>", "from-user <arg>", "from-pass <arg>", "from-askpass", "copy", "replace" },
  { "backup", "host:port backup_directory" },
  { "help", "" },
}

---@param is_valkey boolean
---@return string
function tool_options.help(is_valkey)
  local lines = { "Cluster Manager Commands:" }
  for _, row in ipairs(HELP) do
    lines[#lines + 1] = format("  %-15s%s", row[1], row[2])
    for i = 3, #row do lines[#lines + 1] = (" "):rep(17) .. "--cluster-" .. row[i] end
  end
  local text = table.concat(lines, "\n")
  -- The real help also names --cluster-primaries-id, although the option is --cluster-primary-id.
  if is_valkey then text = text:gsub("masters?", "primaries"):gsub("slave", "replica") end
  return text .. "\n\nFor check, fix, reshard, del-node, set-timeout, info, rebalance, call, import, backup you can specify the host and " ..
    "port of any working node in the cluster.\n\nCluster Manager Options:\n  --cluster-yes  Automatic yes to cluster commands prompts\n\n"
end

return tool_options
