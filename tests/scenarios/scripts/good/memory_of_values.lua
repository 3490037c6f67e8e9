-- What the keys take in memory is kept up to date by every command that changes a value: reading all keys from an RDB again, which counts
-- them anew, changes nothing.
local n1 = node { name = "n1" }
n1:addslotsrange(0, 16383)
wait "3s"

local function memory() return n1:call("INFO", "memory"):match "used_memory_dataset:(%d+)" end

local long = string.rep("long ", 100)
for _, line in ipairs {
  "SET s 1", "APPEND s " .. long:gsub(" ", "_"), "SETRANGE s 3000 1", "SETRANGE new 2000 1", "SETBIT s 90000 1", "SETBIT bits 70000 1", "INCRBY n 5", "INCRBYFLOAT n 0.5",
  "BITFIELD s SET u8 800000 7", "BITFIELD field SET u8 800000 7", "GETSET s short", "BITOP NOT s bits", "MSET a 1 b 2", "GETDEL a", "GETEX b EX 100", "SETEX b 100 12345",
  "RPUSH l 1 2 3 4 5 6", "LINSERT l BEFORE 3 inserted", "LSET l 0 longer_than_before", "LTRIM l 0 3", "LREM l 1 3", "LPOP l", "RPOPLPUSH l l2", "LMOVE l l2 LEFT LEFT",
  "HSET h a 1 b 2", "HSET h a longer_than_before", "HINCRBY h b 1000000", "HINCRBYFLOAT h b 0.25", "HDEL h a", "HSETNX h c 1",
  "SADD t 1 2 3", "SADD t no_number", "SREM t 1", "SMOVE t t2 2", "SPOP t", "SUNIONSTORE t3 t t2", "SINTERSTORE t3 t t2",
  "ZADD z 1 a 2 b 3 c", "ZADD z 9 a", "ZINCRBY z 2 d", "ZREM z a", "ZPOPMIN z", "ZRANGESTORE z2 z 0 -1", "ZREMRANGEBYRANK z 0 0", "ZUNIONSTORE z3 2 z z2",
  "RENAME h h2", "COPY h2 h", "SORT l2 ALPHA STORE l3", "DEL l3", "EXPIRE h 100", "PERSIST h", "MOVE s 0",
} do
  n1:call(line)
  local before = memory()
  n1:call "DEBUG RELOAD"
  expect(memory() == before, "%s: %s bytes, counted anew %s", line:sub(1, 40), before, memory())
end
