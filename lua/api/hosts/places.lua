-- For cluster { like = text }, which copies a real cluster from its CLUSTER NODES output, this module chooses the
-- addresses on which the nodes listen, and the directives that make them announce their real addresses.
local core = require "core"
local registry = require "hosts.registry"
local format = string.format

local places = {}
local FIRST_NAMED_IP = 0x0A030001 -- 10.3.0.1, the first IP for machines that CLUSTER NODES gives only by host name

local function is_named(row) return row.ip == "" or core.parse_ip(row.ip) == "name" end

---Chooses a simulated address for each line of a real cluster's CLUSTER NODES (`rows`). A line that has no address, or repeats one, gets
---false. Nodes with the same IP or host name share a machine.
---@param rows table[]
---@return (table|false)[]
function places.assign(rows)
  local list, used, machines = {}, {}, {}
  for _, row in ipairs(rows) do
    if not is_named(row) then registry.taken_ips[row.ip], machines[row.ip] = true, row.ip end
  end
  for i, row in ipairs(rows) do
    local machine = row.ip ~= "" and row.ip or row.host_name
    local address = format("%s:%d", machine, row.port)
    list[i] = false
    if machine ~= "" and row.port > 0 and not used[address] then
      used[address], machines[machine] = true, machines[machine] or registry.take_ip(FIRST_NAMED_IP)
      list[i] = { ip = machines[machine], port = row.port, bus_port = row.bus_port }
    end
  end
  return list
end

---Returns the directives for the node's ports and announced name, to append to its redis.conf, `conf`. They begin with
---a comment line, by which lua/codegen/like.c recognises them.
---@param row table
---@param is_placed boolean
---@param conf string
---@return string
function places.directives(row, is_placed, conf)
  local lines, port = {}, row.port > 0 and row.port or 6379
  local has_gateway = core.real_place(1) ~= nil -- true under `slotscope serve`, whose real clients could not resolve the copied cluster's host names
  if is_placed and row.ip ~= "" and is_named(row) and not has_gateway then
    lines[1] = "cluster-announce-ip " .. row.ip
  end
  if row.is_tls then
    lines[#lines + 1] = format("port %d\ntls-port %d\ntls-cluster yes", row.other_port, port)
    if not ("\n" .. conf:lower()):find "\n%s*tls%-replication%s" then lines[#lines + 1] = "tls-replication yes" end
  elseif row.other_port > 0 then
    lines[#lines + 1] = format("port %d\ntls-port %d", port, row.other_port)
  end
  return #lines > 0 and "# the address of this node\n" .. table.concat(lines, "\n") .. "\n" or ""
end

return places
