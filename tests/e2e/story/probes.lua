-- The checker appends these functions to a scenario. They send real commands, and print the results as "@TAG TEXT ;".

---@param tag string
---@param text string
local function report(tag, text)
  print("@" .. tag .. " " .. text .. " ;")
end

-- Sends a read and a write from each client's machine to every node that claims the key.
---@param clients table[]
---@param keys string[]
local function probe_requests(clients, keys)
  for _, client in ipairs(clients) do
    for _, key in ipairs(keys) do
      for _, node in ipairs(c.nodes) do
        if node:status() ~= "dead" and node:owner(slot_of(key)) == node then
          spawn(function()
            if client:connect(node):call("SET", key, 1) == "OK" then report("write", client.name .. " " .. key) end
          end)
          spawn(function()
            if type(client:connect(node):call("EXISTS", key)) == "number" then report("read", client.name .. " " .. key) end
          end)
        end
      end
    end
  end
  wait "10ms"
end

-- Prints each node's cluster_state, and its numbers of slots and of suspected peers in CLUSTER NODES.
local function probe_tables()
  for _, node in ipairs(c.nodes) do
    if node:status() == "running" then
      local _, suspected = node:nodes():gsub(",fail", "")
      report("table", table.concat({ node.name, node:state(), node:slots(), suspected }, " "))
    end
  end
end

-- Cuts every link, starts or resumes every process, and lists the keys of each node. Then all requests end.
---@param clients table[]
local function probe_keys(clients)
  for _, client in ipairs(clients) do client:stop() end
  -- A cut would block the source of a running migration in MIGRATE.
  local has_operation, operation = pcall(c.operation, c)
  if has_operation then
    operation:kill()
    wait "20ms"
  end
  for _, node in ipairs(c.nodes) do
    isolate(node)
    pcall(node.free_disk, node)
    pcall(node.slow_disk, node, 1)
    if node:status() == "dead" then node:restart() elseif node:status() == "frozen" then node:thaw() end
  end
  wait "150ms"
  local replies = 0
  for _, node in ipairs(c.nodes) do
    spawn(function()
      local keys = node:call "KEYS *"
      replies = replies + 1
      if type(keys) ~= "table" then return end
      for i = 1, math.max(#keys, 1), 150 do
        report("keys", node.name .. " " .. table.concat(keys, " ", i, math.min(#keys, i + 149)))
      end
    end)
  end
  wait_until(function() return replies == #c.nodes end, "70s") -- a node can still be waiting for its disk, or in MIGRATE
  for _, node in ipairs(c.nodes) do pcall(node.kill, node) end
  wait "7s"
end
