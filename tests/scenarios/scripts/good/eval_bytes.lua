-- EVAL takes virtual time for the bytes and table slots that it handles, so no instruction hides much real work.
local c = cluster { formed = true }

local function time_of(script)
  local start = now()
  local _, why = c.n1:call("EVAL", script, 0)
  expect(not why, "%s: %s", script, why)
  return now() - start
end

-- Each action handles at least a megabyte, which takes 3 ms, so 20 of them take more than 50 ms.
local LETTERS, DIGITS = "local s = ('a'):rep(2 ^ 20)", "local s = ('0'):rep(2 ^ 20)"
local EMPTIED = "local t = {} for i = 1, 2 ^ 19 do t[i] = i end for i = %d, %d do t[i] = nil end"
local cases = {
  { LETTERS, "local u = s .. 'b'" },
  { LETTERS, "s:sub(2)" },
  { LETTERS, "local u = s < s" },
  { LETTERS, "table.sort { s, s }" },
  { "local s = ('\\0'):rep(2 ^ 17)", "local u = s <= s" },
  { DIGITS, "local n = s + 1" },
  { DIGITS, "math.abs(s)" },
  { DIGITS, "tonumber(s, 16)" },
  { "local s = (' '):rep(2 ^ 20) .. 1", "cjson.decode(s)" },
  { "local s = ('b'):rep(2 ^ 20)", "struct.size(s)" },
  { LETTERS, "struct.pack('s', s)" },
  { LETTERS .. " .. '{b}'", "redis.call('EXISTS', s)" },
  { LETTERS .. " local t = { [s] = 1, [{}] = 2 }", "next(t)" },
  { EMPTIED:format(1, 1 << 19), "next(t)" },
  { EMPTIED:format(1, (1 << 19) - 1), "next(t)" },
  { EMPTIED:format(2, 1 << 19), "cmsgpack.pack(t)" },
  { "local t = {} for i = 1, 2 ^ 16 do t[-i] = i end", "t[-i] = nil t[-i - 2 ^ 16] = i" },
}
for _, case in ipairs(cases) do
  local setup, action = table.unpack(case)
  local time = time_of(("%s for i = 1, 20 do %s end"):format(setup, action)) - time_of(setup)
  expect(time > duration "50ms", "%s; %s takes %s", setup, action, time)
end

-- A command pays for the long elements that it handles, even if they are in neither its arguments nor its reply.
local long = ("a"):rep(1 << 20)
local n = node { conf = "cluster-enabled no" }
n:call("SADD", "set", long)
n:call("ZADD", "zset", 1, long)
n:call("HSET", "hash", long, 1, "short", 2)
n:call("RPUSH", "list", long, "short")
n:call("SET", long, 1)

local function time_of_calls(command)
  local start = now()
  local _, why = n:call("EVAL", ("for i = 1, 20 do redis.call('%s') end"):format(command:gsub(" ", "', '")), 0)
  expect(not why, "%s: %s", command, why)
  return now() - start
end

for _, command in ipairs {
  "COPY hash copy REPLACE",
  "DUMP set",
  "HSCAN hash 0 MATCH *b",
  "KEYS *b",
  "SCAN 0 COUNT 100 TYPE stream",
  "SINTERCARD 2 set set",
  "SORT list ALPHA LIMIT 0 0",
  "SORT set BY nosort GET none*",
  "SUNIONSTORE copy set",
  "ZINTERCARD 2 zset set",
  "ZRANGESTORE copy zset 0 -1",
  "ZUNIONSTORE copy 2 zset set",
} do
  expect(time_of_calls(command) > duration "50ms", "%s pays for a long element", command)
end
for _, command in ipairs { "HMGET hash short short", "LLEN list", "LRANGE list 1 1", "LPOS list short" } do
  expect(time_of_calls(command) < duration "3ms", "%s does not pay for an element that it skips", command)
end

local NO_NUMBER = "local s = ('0'):rep(2 ^ 20) .. 'x' redis.call('SET', 's', s) redis.call('HSET', 'h', 'f', s)"
for _, words in ipairs { "'INCRBYFLOAT', 's'", "'HINCRBYFLOAT', 'h', 'f'" } do
  local start = now()
  n:call("EVAL", ("%s for i = 1, 40 do redis.pcall(%s, 1) end"):format(NO_NUMBER, words), 0)
  expect(now() - start > duration "100ms", "%s pays for the digits that it reads", words)
end

local plain = time_of "local s = ('a'):rep(1000) for i = 1, 200 do local u = 1 + i end"
local small = time_of "local s = ('a'):rep(1000) for i = 1, 200 do local u = s .. 'b' end"
expect(small - plain < duration "200us", "a script that handles 200 kB pays only for its instructions")

-- Code that cannot be suspended has 50 million instructions, and these collections pay for a full heap.
local _, why = c.n1:call("EVAL", "for _ in function() for i = 1, 100 do collectgarbage() end end do end", 0)
expect(why and why:find "cannot be suspended", "%s", why)
expect(time_of "for i = 1, 100 do collectgarbage() end" < duration "110ms", "elsewhere a collection takes 1 ms")

-- A concatenation takes 15 ms. A reply waits for two slices, each of two concatenations instead of a hook's 33.
c.n1:call("CONFIG", "SET", "busy-reply-threshold", 100)
spawn(function() c.n1:call("EVAL", "local s = ('a'):rep(2 ^ 22) while true do local u = s .. 'b' end", 0) end)
wait "110ms"
for _ = 1, 3 do
  local start = now()
  _, why = c.n1:call "PING"
  expect(why:find "^BUSY" and now() - start < duration "70ms", "a busy node answers between two long instructions")
end
c.n1:call("SCRIPT", "KILL")
