-- Fills and drains one key of a type, in rising, falling and scattered order.
local c = cluster { primaries = 3, formed = true }
local members = setting("members", 1000)
local BATCH = 1000

-- Each step is a command for one member, whose number is `i` in the chosen order, and `n` in rising order.
local steps = {
  string = { "'APPEND', k, 'x'", "'SETRANGE', k, i - 1, 'y'" },
  hash = { "'HSET', k, 'f' .. i, i", "'HDEL', k, 'f' .. i" },
  set = { "'SADD', k, 'm' .. i", "'SPOP', k" },
  intset = { "'SADD', k, i", "'SREM', k, i" },
  list = { "'LPUSH', k, i", "'RPUSH', k, i", "'LPUSH', k, 'x'", "'LREM', k, 1, 'x'", "'LPOP', k", "'RPOP', k" },
  zset = { "'ZADD', k, i, 'm' .. i", "'ZINCRBY', k, -2 * i, 'm' .. i", "'ZPOPMIN', k" },
  geo = { "'GEOADD', k, i / 1e5, i / 1e5, 'm' .. i", "'ZREM', k, 'm' .. i" },
  stream = { "'XADD', k, n, 'f', i", "'XCLAIM', k, 'g', 'c', 0, i, 'FORCE'", "'XACK', k, 'g', i", "'XDEL', k, i" },
}

local kind = setting("type", "zset")
for _, order in ipairs { "n", "count + 1 - n", "n * 7919 % count + 1" } do
  if kind == "stream" then c.n1:call "XGROUP CREATE {b} g 0 MKSTREAM" end
  for _, step in ipairs(steps[kind]) do
    local script = ("local k, count = KEYS[1], %d for n = ARGV[1], ARGV[2] do local i = %s redis.call(%s) end return 1")
      :format(members, order, step)
    for first = 1, members, BATCH do
      assert(c.n1:call("EVAL", script, 1, "{b}", first, math.min(first + BATCH - 1, members)) == 1, step)
    end
  end
  expect(kind == "string" or c.n1:call "XLEN {b}" == 0, "no member is left")
  c.n1:call "DEL {b}"
end
