-- What the steps of tests/real/addresses/cases do on virtual nodes; virtual.awk writes the calls below.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", save = "" }
c:create()
wait "8s"
local walls, names = {}, {}
for i, node in ipairs(c.nodes) do names[node:id()] = "n" .. i end
local function tell(text) report("line", text) end
local function see(...)
  for _, i in ipairs { ... } do
    local node = c[i]
    if node:status() == "running" then
      tell("n" .. i .. " " .. node:state())
      local lines, clock = {}, now():ms()
      for id, addr, flags, primary, ping, _, epoch, link, slots in (node:nodes() .. "\n"):gmatch "(%x+) (%S+) (%S+) (%S+) (%d+) (%d+) (%d+) (%S+) ?([^\n]*)\n" do
        local silent = ping ~= "0" and clock - (tonumber(ping) - 1767125600000) > 1500
        local line = ("  %s %s %s %s %s %s %s"):format(names[id], addr, flags, names[primary] or "-", epoch, silent and "unanswered" or link, slots):gsub(" +$", "")
        lines[#lines + 1] = line
      end
      table.sort(lines)
      for _, line in ipairs(lines) do tell(line) end
    end
  end
end
local function show() see(1, 2, 3, 4, 5, 6) end
local function config(i, ...)
  local words = { ... }
  for k, word in ipairs(words) do if word == "-" then words[k] = "" end end
  c[i]:call("CONFIG", "SET", table.unpack(words))
end
local function close(port, ...) for _, i in ipairs { ... } do walls[i] = firewall(c[i], { port = port }) end end
local function open(...) for _, i in ipairs { ... } do walls[i]:heal() end end
local function kill(i) c[i]:kill() end
local function start(i, ip) c[i]:restart(ip and { ip = ip } or nil) end
local function meet(i, k) c[i]:call("CLUSTER", "MEET", c[k].ip, c[k].port) end
local function get(i, key) local value, wrong = c[i]:call("GET", key) tell(tostring(wrong or value or "")) end
