-- EVAL traverses a table in the order of redis-server 7.0 and 8.6.
local c = cluster { formed = true }
local SCRIPT = [[
  local t, keys = {name = "ann", id = 7, city = "x", tags = 1, zip = 2}, {}
  for key in pairs(t) do keys[#keys + 1] = key end
  return table.concat(keys, ",") .. " " .. cjson.encode(t)]]
local order = c.n1:call("EVAL", SCRIPT, 0)
expect(order == 'name,tags,id,zip,city {"name":"ann","tags":1,"id":7,"zip":2,"city":"x"}', "%s", order)

-- No order depends on an address: a table that has had an object as a key is sorted, or refused.
local function values(statements)
  return c.n1:call("EVAL", statements .. " local o = {} for _, v in pairs(t) do o[#o + 1] = v end return table.concat(o)", 0)
end
for _, object in ipairs { "{}", "type", "function() end", "coroutine.create(function() end)" } do
  local start = "local key = " .. object .. " local t = {d = 5, c = 4, b = 3, 2, [true] = 1, [key] = 6}"
  expect(values(start) == "123456", "%s as a key", object)
  expect(values(start .. " t[key] = nil") == "12345", "%s as a key that is removed", object)
  local _, why = values(start .. " t[{}] = 7")
  expect(why and why:find "has no order", "%s and a table as keys", object)
end
expect(c.n1:call("EVAL", "return tostring({}) .. tostring(type)", 0) == "table: 0x000000000000function: 0x000000000000", "addresses")

-- What depends on the processor, the C library or the garbage collector. The web test compares the trace.
local PORTABLE = [[
  local weak, t, o = setmetatable({}, {__mode = "v"}), {}, {}
  for i = 1, 20000 do
    weak[i], t["k" .. i % 37], t["k" .. i * 7 % 37] = {}, nil, i % 10
    if i % 1000 == 0 then o[#o + 1] = next(weak) end
  end
  for _, v in pairs(t) do o[#o + 1] = v end
  return table.concat(o, " ")]]
report("collections", c.n1:call("EVAL", PORTABLE, 0))
local casts = c.n1:call("EVAL", [[return ("%x %d %g %s %s %s"):format(-1, 2^40, -(0/0), -(0/0) .. "", ("abc"):sub(2, 2^40),
  tonumber("ffffffffff", 16))]], 0)
expect(c.n1:call("EVAL", "return tonumber('0x') or tonumber('0x', 16) or 'none'", 0) == "none", "0x is no number")
expect(casts == "ffffffffffffffff 1099511627776 -nan -nan bc 1099511627775", "%s", casts)
