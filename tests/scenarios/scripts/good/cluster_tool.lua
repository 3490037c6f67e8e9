-- redis-cli --cluster in the terminal: what the comparison with the real tool (tests/real/terminal) cannot show.
local c = cluster { primaries = 3, ip = "127.0.0.1", port = 7000, node_timeout = "2s", formed = true }
wait "3s"
local function tool(subcommand, rest) return terminal(("redis-cli --cluster %s 127.0.0.1:7000 %s"):format(subcommand, rest or "")) end
local function count(text, pattern) return select(2, text:gsub(pattern, "")) end

local begun, plans, moved, ended, sections, printed = {}, 0, 0, 0, {}, ""
on("operation_begun", function(record) begun[#begun + 1] = record.name end)
on("operation_plan", function() plans = plans + 1 end)
on("operation_moved", function() moved = moved + 1 end)
on("operation_ended", function() ended = ended + 1 end)
on("terminal", function(record)
  if record.kind == "section" then sections[#sections + 1] = record.text end
  if record.kind == "output" then printed = record.text end
end)

local answers = ("\n3\n%s\n%s\ndone\n"):format(c.n2:id(), c.n1:id())
tool("reshard", answers .. "no")
tool("reshard", answers .. "^C")
tool("rebalance", "--cluster-simulate --cluster-weight " .. c.n1:id():sub(1, 6) .. "=2")
expect(#begun == 0 and c:owner(0) == c.n1, "a plan that is declined or simulated is no operation")

-- Ctrl-C in the second of three slots.
for i = 1, 200 do c.n1:call("SET", "{Qi}" .. i, "value") end
sections = {}
tool("reshard", "--cluster-pipeline 1" .. answers)
terminal("yes", { background = true })
expect(wait_until(function() return printed == "." end, "1s"), "output appears while the tool runs")
expect(select(2, terminal "^C") == 130, "Ctrl-C ends the tool")
wait "2s"
local left = c.n1:call "DBSIZE"
expect(left > 0 and left < 200 and tool("check"):find "slots are open: 1%.", "the slot stays open, with keys on both nodes")
expect(table.concat(sections, ","):find "check,plain,.*plan\t3,.*moves", "the output has sections")
expect(begun[1] == "reshard" and plans == 1 and moved == 1 and ended == 1, "the plan, the first move and the end are recorded")
local output, status = tool "fix"
expect(status == 0 and output:find(": " .. ("%."):rep(200 - left) .. "\n") and c.n1:call "DBSIZE" == 200,
  "fix returns the moved keys to the node that has the most")
wait "2s"

c.n3:freeze()
terminal("redis-cli --cluster check 127.0.0.1:7000", { background = true })
wait "100ms"
expect(select(2, terminal "^C") == 130, "Ctrl-C ends the wait for a frozen node")
c.n3:thaw()

local added = node { ip = "127.0.0.1", port = 7003 }
terminal "redis-cli --cluster add-node localhost:7003 localhost:7000"
expect(c.n4 == added, "the cluster object has the added node")
wait "3s"
tool("del-node", added:id())
expect(#c == 3 and table.concat(begun, " ") == "reshard fix add_node del_node", "and loses the removed one")
expect(c.n4 == added, "a typed line does not invalidate a name that the scenario uses")

for _, row in ipairs {
  { "check", "--cluster-search-multiple-owners", "not simulated" },
  { "backup", "folder", "not simulated" },
  { "create", "--cluster-replicas -1", "0 or more" },
  { "rebalance", "--cluster-weight " .. c.n1:id() .. "=-1", "out of range" },
  { "rebalance", "--cluster-weight " .. c.n1:id() .. "=1e999", "out of range" },
} do
  local text, code, note = tool(row[1], row[2])
  expect(text == "" and code == 1 and note:find(row[3]) and count(note, "\n") == 1, "%s %s gets one sentence", row[1], row[2])
end
output, status = tool("rebalance", ("--cluster-weight %s=0 %s=0 %s=0"):format(c.n1:id(), c.n2:id(), c.n3:id()))
expect(status == 1 and output:find "All weights are 0", "the slots need an owner")
expect(select(3, terminal "redis-cli --cluster create n4:7003 n4:7003 n4:7003"):find "listed twice", "a node cannot be three primaries")
expect(select(2, terminal "valkey-cli --cluster create n4:7003 --cluster-yes") == 0, "valkey-cli creates a cluster of one node")
