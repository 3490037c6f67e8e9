-- Repeats the measurements of reports.py on virtual nodes. tests/unit/server/test_cost.c passes the rows of reports.txt.
local rows = ...
local FACTOR = 2
local SLACK_US = 4 -- the simulator counts parsing, which the slow log of a real server leaves out ...
local SLACK_US_PER_KIB = 0.75 -- ... and writing the reply
local cluster_count = 0

local function start(row, profile)
  local lines = {}
  cluster_count = cluster_count + 1
  for node = 0, row.nodes - 1 do
    local line = string.format("%020x%020x 10.%d.0.%d:6379@16379 master - 0 0 %d connected", cluster_count, node + 1, cluster_count, node + 1, node + 1)
    for i = node, row.ranges - 1, row.nodes do
      line = string.format("%s %d-%d", line, i * 16384 // row.ranges, (i + 1) * 16384 // row.ranges - 1)
    end
    lines[#lines + 1] = line
  end
  local first = cluster { like = table.concat(lines, "\n"), profile = profile }[1]
  for _ = 1, row.clients do first:connect():call "PING" end
  local conn = first:connect()
  conn:call("DEBUG", "POPULATE", row.keys, "{06S}")
  conn:call("DEBUG", "POPULATE", 1, "{06S}text", row.keys // 10)
  conn:call "CONFIG SET slowlog-log-slower-than 0"
  return conn
end

local function bytes_sent(conn) return tonumber(conn:call("INFO stats"):match "total_net_output_bytes:(%d+)") end

-- The second call, which may find a cached reply.
local function measure(conn, command)
  local before = bytes_sent(conn)
  conn:call(command)
  local kib = (bytes_sent(conn) - before - 2000) // 1024 -- without the reply to INFO
  conn:call(command)
  return conn:call "SLOWLOG GET 1"[1][3], math.max(kib, 0)
end

for column, profile in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1" } do
  local conn, state
  for _, row in ipairs(rows) do
    local wanted = table.concat({ row.nodes, row.ranges, row.clients, row.keys }, " ")
    if wanted ~= state then conn, state = start(row, profile), wanted end
    local real, took, kib = row[column], measure(conn, row[4])
    expect(real <= took * FACTOR and took <= real * FACTOR + SLACK_US + kib * SLACK_US_PER_KIB,
      "%s, state %s: %s takes %d us, measured %d", profile, state, row[4], took, real)
  end
end
