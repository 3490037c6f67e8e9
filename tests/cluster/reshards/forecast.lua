-- What the forecast of a reshard says, beside what the same reshard takes then.
local slots, keys, size, hash = setting("slots", 300), setting("keys", 3000), setting("size", 100), setting("hash", 0)
local c = cluster { primaries = setting("primaries", 4), replicas = 1, node_timeout = "15s", formed = true,
  link = { latency = setting("latency", "50us"), jitter = setting("jitter", "50us") } }
for i = 1, keys do
  local name = "key:" .. i
  c:owner(slot_of(name)):call("SET", name, ("v"):rep(size))
end
if hash > 0 then
  for first = 1, hash, 1000 do
    local words = { "HSET", "{06S}hash" } -- slot 0
    for i = first, first + 999 do words[#words + 1], words[#words + 2] = "field" .. i, "value" .. i end
    c.n1:call(table.unpack(words))
  end
end
if setting("slow", 1) > 1 then c.n2:slow(setting("slow", 1)) end
if setting("rate", 0) > 0 then
  c:client { rate = setting("rate", 0), keys = "key:{1..3000}", mix = { set = 1, get = 4 } }
  wait "1s"
end

local to = hash > 0 and c.n2 or c.n1
local options = { slots = slots, to = to, from = hash > 0 and c.n1 or nil, pipeline = setting("pipeline", 10), plan = true }
if setting("pace", "0s") ~= "0s" then options.pace = setting("pace", "0s") end
local forecast, wrong, text = c:reshard(options)
expect(forecast and forecast.slots > 0 and text:find "Forecast: ", "it is told: %s", wrong or forecast.takes)
expect(to:slots() == 16384 // setting("primaries", 4) or setting("primaries", 4) ~= 4, "nothing has moved")
options.plan = nil
local done = c:reshard(options)
expect(done.slots == forecast.slots and (setting("rate", 0) > 0 or done.keys == forecast.keys), "as many slots and keys as it said")
local off = (forecast.takes / done.took - 1) * 100
report("per cent off", string.format("%.1f", off))
expect(math.abs(off) <= 15, "it said %s, and it took %s: %.1f per cent off", forecast.takes, done.took, off)
