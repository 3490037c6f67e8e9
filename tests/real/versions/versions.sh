#!/bin/sh
# Upgrades, the way back, and what differs: virtual nodes do what real servers did in tests/real/versions/cases.
#   tests/real/versions/versions.sh BUILD
set -u
here=$PWD/tests/real/versions
suite=versions
. tests/e2e/wants.sh

for story in "$here"/cases/*.txt; do
    name=$(basename "$story" .txt)
    { printf 'local story = [==[\n%s]==]\n' "$(cat "$story")"; cat "$here/virtual.lua"; } >"$name.lua"
    holds "$name has no record of real servers" grep -q '^= ' "$story"
    wants 0 run "$name.lua" --quiet
    [ "$status" = 0 ] || cat out
done

# The files are dump.rdb of Redis 8.6.2 and 8.12.2, and of Valkey 9.1.0 and 9.2.2. Those servers gave these replies.
cat >data.lua <<'END'
local c = cluster { primaries = 3, formed = true }
wait "1s"
local function flat(reply)
  if type(reply) ~= "table" then return tostring(reply) end
  local words = {}
  for i, part in ipairs(reply) do words[i] = flat(part) end
  return table.concat(words, " ")
end
for _, row in ipairs {
  { "text", "GET", "string" }, { "a b c", "SORT", "set", "ALPHA" }, { "1 2", "SMEMBERS", "numbers" }, { "a 1", "HGETALL", "hash" },
  { "a b", "LRANGE", "list", 0, -1 }, { "a 1", "ZRANGE", "zset", 0, -1, "WITHSCORES" },
  { "1-1 a 1 2-1 a 2", "XRANGE", "stream", "-", "+" }, { "1 1-1 1-1 c 1", "XPENDING", "stream", "g" },
} do
  local reply = flat(c:owner(slot_of(row[3])):call(table.unpack(row, 2)))
  expect(reply == row[1], "%s %s: %s", row[2], row[3], reply)
end
expect(c:owner(slot_of "later"):call("TTL", "later") > 0, "a key keeps its time to live")
END
for version in redis-8.6 valkey-9.1; do
    wants 0 run data.lua --rdb "$here/files/$version.rdb"
    wants 0 run data.lua --rdb "$here/files/$version-hexpire.rdb"
    holds "$version: no warning that Redis 7.0 drops the expiry of fields" grep -q 'the fields of 1 hash lost their expiry' err
done

for version in redis-8.12 valkey-9.2; do
    wants 0 run data.lua --profile $version --rdb "$here/files/$version.rdb"
done

# The file of Redis 8.8.0 also has two arrays, a vector set, an entry released by XNACK, and a field with 60 s to live.
cat >newer.lua <<'END'
local fields, released = c:owner(slot_of "fields"), c:owner(slot_of "released")
expect(released:call "XPENDING released g"[1] == 1, "the released entry is pending")
expect(fields:call "HTTL fields FIELDS 1 token"[1] > 50, "the field keeps its time to live")
wait "60s"
expect(flat(fields:call "HGETALL fields") == "name shop", "the field expires")
END
for version in redis-8.6 valkey-9.1; do
    { echo "profile '$version'"; cat data.lua newer.lua; } >"$version.lua"
    wants 0 run "$version.lua" --rdb "$here/files/redis-8.8.rdb"
    holds "$version: the skipped keys are not counted" grep -q 'skipped 3 keys whose type is not simulated, beginning with key' err
done

verdict "versions and upgrades beside real servers"
