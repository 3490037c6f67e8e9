-- Commands on the keys of a slot see only the selected database, so this module repeats them in each database (Valkey's
-- cluster-databases).
local core = require "core"
local registry = require "hosts.registry"

local databases = {}

---@param node Node
---@return integer
function databases.count(node) return core.databases(registry.node_hosts[node]) end

---Calls `visit` in each database of the node, and ends in database 0. A node with one database gets no SELECT.
---@param node Node
---@param send fun(line: string) sends a command on the connection that `visit` uses
---@param visit fun(database: integer): integer
---@return integer sum of the results of `visit`
function databases.sum(node, send, visit)
  local sum, count = visit(0), databases.count(node)
  for database = 1, count - 1 do
    send("SELECT " .. database)
    sum = sum + visit(database)
  end
  if count > 1 then send "SELECT 0" end
  return sum
end

return databases
