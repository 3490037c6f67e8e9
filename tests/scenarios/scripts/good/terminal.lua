-- The shell of the terminal, on nodes with their own IP addresses. tests/real/terminal compares redis-cli with the real one.
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "2s" }

local function prints(line, wanted, wanted_status)
  local output, status, notes = terminal(line)
  expect(output == wanted and status == (wanted_status or 0), "%s: %q, status %s %s", line, output, tostring(status), notes)
end

local function advises(line, part, wanted_status)
  local _, status, notes = terminal(line)
  expect(notes:find(part, 1, true) and status == wanted_status, "%s: %s, status %s", line, notes, tostring(status))
end

for _, row in ipairs {
  { [["a \"b\" \$ \n"'c $d'\ e]], [[a "b" $ \nc $d e]] }, { "a#b # comment \\", "a#b" }, { "''", "" }, { "{a}*", "{a}*" },
  { "a\\\nb", "ab" }, { "a\\\\", "a\\" }, { "'a|b'", "a|b" }, { "5$", "5$" },
  { "\u{201C}a b\u{201D}", "a b" }, { "\u{2018}Mia\u{2019}s tea\u{2019}", "Mia\u{2019}s tea" }, { "'\u{201C}a'", "\u{201C}a" },
} do prints("redis-cli -h n1 --raw echo " .. row[1], row[2] .. "\n") end
prints("$ ./Redis-cli \u{2014}raw\u{A0}\u{2013}h 10.0.0.2 echo a\r\n", "a\n")

for _, row in ipairs {
  { "$(x)", "substitution" }, { '"`x`"', "substitution" }, { "$ID", "$ID" }, { "1 > file", "redirection" }, { "1; ls", "separate lines" },
  { "1 && ls", "separate lines" }, { "<node-id>", "a node ID" }, { "'a", "not closed" }, { "{0..99999}", "one plain range" }, { "1 &", "background" },
  { "1 |", "missing" }, { "1 | awk", "awk" }, { "1 | grep", "needs a pattern" }, { "1 | grep '['", "not closed" }, { "1 | grep -P a", "-P" },
  { "1 | head -n x", "number" }, { "1 | grep a b", "quotes" },
} do advises("redis-cli -h n1 set bar " .. row[1], row[2], 2) end
expect(c.n1:call "EXISTS bar" == 0, "a refused line sends nothing")
prints("head -2 n2/redis.log | grep -c ^1002:", "2\n")
prints("redis-cli -h n2 info server | grep -c process_id:1002", "1\n")
advises("redis-cli -c -h n1 -p 9 ping", "(-c -h 10.0.0.1)", 1)
advises("vim", "help", 127)
advises("redis-cl", "did you mean redis-cli", 127)
advises("get bar", "redis-cli -c -h 10.0.0.1", 127)
advises("redis-cli -p 7000 ping", "n1 is at 10.0.0.1:6379", 1)
advises("redis-cli -h 10.0.0.1:6379 ping", "-h 10.0.0.1 -p 6379", 1)
advises("redis-cli -h n1\nredis-cli ping\nexit", "type exit first", 0)
advises("redis-cli -h n1\ninfo | grep role\n^D", "Only the shell has pipes", 0)
advises("redis-cli -h n1\ncluster forget <id>\n^C", "placeholder", 130)
advises("redis-cli -h n1\neval <script> 0\n^C", "<script> is a placeholder", 130)
local script_error, _, script_notes = terminal "redis-cli -h n1 eval 'return 1<a and b>2' 0"
expect(script_error:find "ERR" and not script_notes:find "placeholder", "a comparison in a script is not a placeholder: %s", script_notes)
advises("redis-cli cluster nodes -h n1", "before the command", 1)
advises("redis-cli 10.0.0.1:6379", "read as a command", 1)
advises("redis-cli cluster create n1:6379", "redis-cli --cluster create", 1)
advises("redis-cli -h n1 'cluster nodes'", "quotes", 0)
advises("redis-cli -h n1\nconnect n2\nexit", "a host and a port", 0)
advises("redis-cli --scan", "not simulated", 1)
advises("grep '->-' n1/nodes.conf", "put -e before", 2)
expect(not select(3, terminal "redis-cli -h n1\nhelp\nexit"):find "exit first", "help is also a command of the prompt")

advises("10.0.0.2:6379> get foo", "redis-cli -c -h 10.0.0.2", 2)
advises("> redis-cli ping", "without it", 2)
advises("redis-cli -h n1\n10.0.0.2:6379> ping\nexit", "goes to n1:6379", 0)
prints("redis-cli -h n1\nredis n1:6379> ping\nn1:6379[1](TX)> ping\n> ping\necho a:1>\nexit", 'PONG\nPONG\nPONG\n"a:1>"\n')

c.n1:call "RPUSH {bar}list one Two three 'one two' a.c abc"
for _, row in ipairs {
  { "grep two", "one two" }, { "grep -ic two", "2" }, { "grep -v e | head -2", "Two,a.c" }, { "grep -nx one", "1:one" }, { "grep -w a", "a.c" },
  { "grep -F a.c", "a.c" }, { "grep 'Two\\|abc'", "Two,abc" }, { "grep -e Two -e abc", "Two,abc" }, { "grep -oE 'e+'", "e,ee,e" },
  { "grep -m1 -A1 one", "one,Two" }, { "grep -nB1 -E 'Two|abc'", "1-one,2:Two,--,5-a.c,6:abc" }, { "grep '\\<t'", "three,one two" },
  { "tail -n 2", "a.c,abc" }, { "tail -n +6", "abc" }, { "cat | wc -l", "6" },
} do prints("redis-cli -h n1 lrange {bar}list 0 -1 | " .. row[1], row[2]:gsub(",", "\n") .. "\n") end
prints("redis-cli -h n1 ping | grep x", "", 1)
prints("redis-cli -h n1 ping | grep -E 'x{}'", "", 1)
prints("redis-cli -h n1 -r -1 incr bar | head -2", "1\n2\n")
prints("redis-cli -h n1 -3 config get port | cat", "port 6379\n")
prints("redis-cli -h n1\nblpop {bar}none 0\n^C", "", 130)
expect(c.n1:call "INFO clients":find "blocked_clients:0", "Ctrl-C closes the connection")
at(now() + "1s", function() c.n2:call "PUBLISH b hello" end)
prints("redis-cli -h n1 subscribe a b | head -9 | tail -6", "subscribe\nb\n2\nmessage\nb\nhello\n")
expect(terminal("multi\nget bar\nexec", { node = c.n1 }) == 'OK\nQUEUED\n1) "2"\n', "bare commands share a connection")
expect(terminal("get bar", { node = "n2" }):find "MOVED", "and follow the selected node")

local id = c.n2:id()
prints("pkill -STOP -f 10.0.0.2:6379\nps aux | grep Tsl", " 1002 Tsl  redis-server 10.0.0.2:6379 [cluster]\n")
prints("kill -CONT 1002\nredis-cli -h n2 ping", "PONG\n")
prints("pkill -9 n2\npgrep redis | wc -l", "5\n")
prints("tail -f n1/redis.log | grep -o -m1 'Failover auth granted'", "Failover auth granted\n")
advises("redis-cli -h n2 ping", "n2 is not running", 1)
advises("redis-server --port 6379", "6 nodes have port 6379", 2)
advises("redis-server n2/redis.conf --maxmemory lots", "maxmemory", 2)
advises("redis-server n2/nodes.conf", "n2/redis.conf", 2)
advises("redis-server --port 7006 7007", "7006 7007", 2)
advises("redis-server n2/redis.conf --maxmemory 1gb", "added to n2/redis.conf", 0)
prints("redis-cli -h n2 config get maxmemory | tail -1", "1073741824\n")
expect(c.n2:id() == id, "a stopped node keeps its identity")
advises("redis-server n2/redis.conf", "already runs", 1)
advises("redis-server --port 7006 --save '' &", "10.0.0.7:7006", 0)
prints("redis-cli -h n7 config get cluster-node-timeout | tail -1", "2000\n")
prints("kill 1007\nsleep 1\ngrep -c SIGTERM 7006/redis.log", "1\n")
prints("grep -c myself n1/nodes.conf", "1\n")
prints("redis-cli -h n1 --raw eval 'return table.concat(ARGV, \" \")' 0 a:{9..11} {2..1} '{1..2}'", "a:9 a:10 a:11 2 1 {1..2}\n")
prints("grep ^port */redis.conf | head -2", "n1/redis.conf:port 6379\nn2/redis.conf:port 6379\n")
expect(wait_until(function() local option = "--cluster" return option end, "1s"), "two dashes in a string begin no comment")
prints("ls ./n?/*.log | head -2", "n1/redis.log\nn2/redis.log\n")
prints("head -2 n1/redis.conf", "port 6379\ncluster-enabled yes\n")
prints("ls n1 -l\nls n1/redis.log", "nodes.conf  redis.conf  redis.log\nn1/redis.log\n")
prints("cat README.md", "cat: README.md: No such file or directory\n", 1)
