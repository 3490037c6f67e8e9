---@meta
-- The scenario API of Slotscope, for the Lua language server. `make docs` generates the Lua reference from this file.
-- tests/scenarios/scripts/definitions.lua compares it with the implementation.

---A duration value, or a string such as "500ms", "5s" or "1 min 30 s".
---@alias DurationLike Duration|string

---A number from 0 to 1, or a string such as "5%".
---@alias Fraction number|string

---A number of bytes, or a string such as "10MB".
---@alias Bytes number|string

---@alias Key string|number

---@alias Profile "redis-7.0"|"redis-8.12"|"valkey-9.2"|string

---The hosts on one side of a network fault. A string names a zone, a node or a client.
---@alias Side Node|Client|Cluster|string|(Node|Client)[]

---@alias LabText string|fun(typed: LabTyped): string?
---@alias LabCheck fun(typed: LabTyped): any, string?

---@alias FaultKind "kill"|"power_off"|"freeze"|"restart"|"slow"|"fill_disk"|"slow_disk"|"set_clock"|"cut"|"isolate"|"one_way"|"link"|"firewall"|"failover"|"reshard"
---| "migration"
---| "atomic_migration"

--[=[
# Lua API

A scenario is a Lua 5.4 file that builds a cluster, injects faults and checks the result. `slotscope run FILE` runs it in the terminal,
and `slotscope view FILE` in a window. The same file, seed and settings always produce the same run.

```lua
title "A primary crashes"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s" }
c:create()                         -- like redis-cli --cluster create
wait "10s"                         -- the replicas synchronise

c.n1:kill()
expect(c:owner(0) == nil, "slot 0 has no owner")

local took = wait_until(function() return c:owner(0) end, "30s")
say("%s owns the slots of n1 after %s.", c:owner(0), took)
expect(took and took < "10s", "the failover takes less than two node timeouts")
report("took", took)
```

This page describes [clusters](#clusters), [nodes](#nodes), [faults of processes](#faults-of-processes), [the network](#the-network),
[random faults](#random-faults), [time](#time-and-tasks), [checks](#checks), [clients](#clients), [operations](#operations),
[machines](#machines), [results](#results), [settings](#settings-and-versions) and [the language](#the-language). Questions, figures
and labs have [their own page](lua-lessons.md).

Arguments in brackets are optional. Where an example uses `c` without defining it, `c` is this cluster:

```lua
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "10s"
```

## Clusters
]=]

---@class ClusterOptions: ServerOptions
---@field primaries? integer # The number of shards, from 1 to 1000 (default 3)
---@field replicas? integer # The number of replicas per primary, from 0 to 20 (default 0)
---@field atomic? boolean # How all its operations, and the tool in its terminal, move slots. The default is the method of the release's tool.
---@field formed? boolean # With `true`, the nodes start as a finished cluster with synchronised replicas. Use it for large clusters.
---@field zones? integer|string[]|table<string, string|string[]> # The number of zones, or a list of their names. Each shard is spread over them, unless the list has a name for every node.
---@field link? NetworkOptions # The normal [`latency`, `jitter`, `loss` and `bandwidth`](#the-network) of the network. Latency and jitter default to 50 us each.
---@field zone_link? NetworkOptions # The same between zones, where the defaults are 500 us and 100 us
---@field name? string # A prefix for the names of the nodes: `"b"` gives b1, b2 and so on.
---@field prefix? string # Like `name`, but the numbers continue from those of earlier clusters.
---@field nodes? Node[] # A list of existing nodes to group as a cluster, instead of starting new ones
---@field like? string # The output of `CLUSTER NODES`, to start a [copy of a real cluster](../howto/twin.md)
---@field node_options? table<string, table<string, any>> # With `like`, the `profile`, `conf` and directives of single nodes, as in `{ n2 = { maxmemory = "2gb" } }`. With `cannot_write = "rdb"` or `"aof"`, a node starts with that file in error.
---@field even? boolean # With `like`, states that the real data is spread over the slots as in the twin, so that a [rehearsal](../howto/reshard.md#rehearse-it-on-your-cluster) can tell whether it fits
---@field keys? integer|DataSize|table<string, integer|DataSize> # The number of keys at the start, up to 4,000,000, or their size; in total or as in `{ n1 = 400, n2 = 600 }`. It implies `formed`. The keys are in no snapshot until the node saves one.

---A size, as in `keys = { count = 60000000, memory = "30GB" }`, creates
---[placeholders](fidelity.md#data-of-a-given-size):
---@class DataSize
---@field count integer # The number of keys
---@field memory? integer|string # Their part of `used_memory` (default: 32 bytes each)
---@field expiring? integer # How many have an expiry
---@field overhead? integer|string # The rest of each node's `used_memory`
---@field slots? integer[][] # For one node, rows of `{ first slot, last slot, keys, bytes }`, which are scaled to `count` and `memory`. By default, the keys are spread evenly.
---@field unmeasured? integer|string # With `slots`, the bytes that may be in other slots than the rows say

---The following options configure the servers. Every directive of redis.conf is also an option, with `_` in place of `-`, as in
---`repl_timeout = "60s"`. [Coverage](coverage.md) lists the directives that have no effect.
---@class ServerOptions
---@field conf? string # The text of a redis.conf
---@field files? table<string, string> # The texts of the files that `conf` includes, by name
---@field node_timeout? DurationLike # `cluster-node-timeout` as a duration (default 15 s)
---@field machine? MachineOptions # The speed, memory and price of the [machines](#machines)
---@field profile? Profile # The [server version](#settings-and-versions)
---@field ip? string # One IPv4 or IPv6 address for all nodes, which get consecutive ports from `port` (6379). By default, each node has its own address.
---@field port? integer # One IPv4 or IPv6 address for all nodes, which get consecutive ports from `port` (6379). By default, each node has its own address.
---@field [string] any

---@class Cluster
---@field nodes Node[]
---@field [integer] Node
---@field [string] Node # A member, by name.
---@operator len: integer
local Cluster = {}

---Starts the nodes of a cluster. They do not know each other until you call `c:create()`.
---
---In the result, `c.n1` and `c[1]` are the first node, `c.nodes` is the list of all nodes, and `#c` is their number. The primaries come
---first, and replicas are assigned as by redis-cli. With three shards of two nodes, n5 replicates n1, n6 replicates n2, and n4 replicates
---n3.
---
---```lua
---local shop = cluster { primaries = 2, replicas = 1, zones = { "north", "south" }, zone_link = { latency = "3ms" },
---                       node_timeout = "5s", cluster_require_full_coverage = false }
---expect(shop.n1.zone == "north" and shop.n2.zone == "south" and #shop == 4, "four nodes in two zones")
---```
---@param options ClusterOptions
---@return Cluster
function cluster(options) end

---@class CreateOptions: OperationOptions
---@field replicas? integer

---Forms the cluster like `redis-cli --cluster create`, which requires at least three primaries. It accepts `replicas` and the options of
---all [operations](#operations).
---
---When it returns, the replicas have not synchronised yet, and a replica without data cannot be elected. Before you kill a primary, wait
---10 s, or until its replica's `replication()` returns `"connected"`.
---@param options CreateOptions?
---@return true|Operation|nil result
---@return string? error
---@return string? output
function Cluster:create(options) end

---`primaries` lists the nodes that own slots.
---@return Node[]
function Cluster:primaries() end
---`replicas` lists the nodes that report being replicas.
---@return Node[]
function Cluster:replicas() end
---`replicas_of` lists the replicas of one node.
---@param primary Node
---@return Node[]
function Cluster:replicas_of(primary) end

---`running` lists the nodes whose process runs.
---@return Node[]
function Cluster:running() end
---`zone` lists the nodes in a zone.
---@param name string|integer
---@return Node[]
function Cluster:zone(name) end

---Returns the running node that serves the slot, or `nil`. If several nodes claim it, the one with the highest config epoch counts.
---@param slot integer
---@return Node?
function Cluster:owner(slot) end

---`converged` returns whether all running nodes know each other, agree on slots, epochs and roles, suspect no running node, and report
---`cluster_state:ok`.
---@return boolean
function Cluster:converged() end
---`disagreement` describes the first condition of convergence that is not met, or returns `nil`.
---@return string?
function Cluster:disagreement() end

---`states` returns the numbers of running nodes that report `cluster_state:ok` and `cluster_state:fail`.
---@return integer ok
---@return integer fail
function Cluster:states() end
---`links` returns the number of cluster bus connections, of which a healthy cluster has two for each pair of nodes.
---
---```lua
---local ok, failed = c:states()
---expect(ok == 6 and failed == 0 and c:links() == 6 * 5, "a healthy full mesh")
---```
---@return integer
function Cluster:links() end

--[=[
## Nodes
]=]

---@class NodeOptions: ServerOptions
---@field name? string # The node's name, by default the next of n1, n2 and so on
---@field zone? string # The node's zone
---@field real_port? integer # The TCP port on which `slotscope serve` exposes the node, by default the next free one

---A node has the fields `name`, `zone`, `ip` and `port`, and `%s` formats it as its name.
---@class Node
---@field name string
---@field zone string
---@field ip string
---@field port integer
local Node = {}

---Starts one node, which knows no other node. The argument is the text of a redis.conf, or a table with the options below and the server
---options of `cluster`.
---
---```lua
---local a = node [[
---cluster-enabled yes
---cluster-node-timeout 5000
---]]
---local b = node { name = "b", node_timeout = "5s" }
---a:meet(b)
---expect(wait_until(function() return b:sees(a) end, "5s"), "b knows a")
---```
---@param options NodeOptions|string
---@return Node
function node(options) end

---Returns the node or client with this name.
---@param name string
---@return Node|Client
function find(name) end

--[=[
## The state of a node

Methods of a cluster return the true state, but most methods of a node return that node's own view, which can be out of date. They take
no virtual time. For a dead process, a method that reads the view returns `nil`, 0 or an empty value.
]=]

---`status` returns the true state of the process: `"running"`, `"frozen"`, `"dead"`, or `"absent"` if it was never started.
---@return "running"|"frozen"|"dead"|"absent"
function Node:status() end
---`id` returns the node ID.
---@return string
function Node:id() end
---`version` returns the server version, such as `"redis-7.0"`.
---
---```lua
---c.n2:freeze()
---expect(c.n2:status() == "frozen" and #c.n2:id() == 40 and c.n2:version() == "redis-7.0", "n2 is frozen")
---```
---@return string
function Node:version() end

---`state` returns the node's `cluster_state`, which is `"ok"` or `"fail"`.
---@return "ok"|"fail"|nil
function Node:state() end
---`role` returns `"primary"` or `"replica"`.
---@return "primary"|"replica"|nil
function Node:role() end
---`primary` returns the node that this node replicates, or `nil`.
---@return Node?
function Node:primary() end

---`slots` returns the number of slots that the node claims.
---@return integer
function Node:slots() end
---`owner` returns the owner of a slot according to this node.
---
---```lua
---isolate(c.n1)
---wait "10s"
---expect(c.n1:owner(0) == c.n1 and c:owner(0) ~= c.n1, "n1 has not learned of the failover")
---```
---@param slot integer
---@return Node?
function Node:owner(slot) end

---`epoch` returns the node's config epoch.
---@return integer?
function Node:epoch() end
---`current_epoch` returns the highest epoch that the node knows.
---@return integer?
function Node:current_epoch() end

---`replication` returns the state of the link to the primary: `"none"`, `"connect"`, `"connecting"`, `"sync"` or `"connected"`.
---@return "none"|"connect"|"connecting"|"sync"|"connected"|nil
function Node:replication() end
---`offset` returns the replication offset.
---@return integer?
function Node:offset() end

---@class Belief
---@field primary boolean # Whether the other node is a primary
---@field pfail boolean # The flags PFAIL and FAIL
---@field fail boolean # The flags PFAIL and FAIL
---@field connected boolean # Whether the bus link to it is up
---@field epoch integer # Its config epoch, number of slots and replication offset
---@field slots integer # Its config epoch, number of slots and replication offset
---@field offset integer # Its config epoch, number of slots and replication offset
---@field follows? Node # The primary that it replicates

---Returns this node's view of another node, or `nil` if it does not know that node.
---
---```lua
---c.n1:kill()
---wait "10s"
---local belief = c.n2:sees(c.n1)
---expect(belief.fail and not belief.connected and belief.slots == 0, "n2 considers n1 failed")
---```
---@param other Node
---@return Belief?
function Node:sees(other) end

---@class Reason
---@field id string
---@field peer? Node
---@field time? Duration

---@class Reasons
---@field state? Reason # Why `cluster_state` is `fail`
---@field election? Reason # Why a replica has not replaced its primary
---@field vote? Reason # Why a primary last refused a vote
---@field block? Reason # What blocks the server

---Returns why the node behaves as it does, in a table with an entry for each decision that applies at present. An entry has an `id`, and
---can have a `peer` and a `time`. The [trace reference](trace.md) lists each `id`.
---
---```lua
---isolate(c.n1)
---wait_until(function() return c.n1:state() == "fail" end, "30s")
---expect(c.n1:reasons().state.id == "minority", "n1 has lost the majority")
---```
---@return Reasons
function Node:reasons() end

---`nodes` returns the output of `CLUSTER NODES`.
---@return string
function Node:nodes() end
---`info` returns the fields of `CLUSTER INFO` as a table.
---@return table<string, string|number>
function Node:info() end
---`conf` returns the nodes.conf on the disk.
---@return string
function Node:conf() end
---`log` returns the server's log so far, as one string.
---
---```lua
---c.n1:kill()
---wait "30s"
---expect(c.n2:log():find("Failover auth granted to", 1, true), "n2 has voted")
---```
---@return string
function Node:log() end

--[=[
## Commands to a node

These commands come from the node's own machine, so network faults do not affect them. A command takes virtual time, and fails if no
reply arrives within 60 s.
]=]

---Sends a command, given as one string or as separate words, on a new connection. Returns the reply as a string, an integer or a list, in
---which a null element is `false`. A null reply returns `nil`, and an error returns `nil` and the message.
---
---```lua
---expect(c.n1:call "PING" == "PONG", "n1 replies")
---expect(c.n1:call("CLUSTER", "KEYSLOT", "hello") == 866, "the slot of a key")
---local reply, err = c.n1:call "CLUSTER MEET nowhere 6379"
---expect(reply == nil and err:find "ERR", "an error reply: %s", err)
---c.n2:kill()
---reply, err = c.n2:call "PING"
---expect(reply == nil and err == "connection refused", "n2 is down")
---```
---@param ... string|number
---@return any reply
---@return string? error
function Node:call(...) end

---Sends each line as a command, and prints the commands and replies as redis-cli does. Returns the last output.
---
---```lua
---c.n1:cli [[
---SET bar 1
---INCRBY bar 41
---MGET bar foo
---]]
---```
---@param text string
---@return string? output
function Node:cli(text) end

---@class ConnectOptions
---@field port? integer

---@class Connection
local Connection = {}

---Opens a persistent connection, for commands such as MULTI, WATCH, ASKING and SUBSCRIBE. If the node has both a plain and a TLS port,
---the option `port` chooses one.
---
---```lua
---local conn = c.n1:connect()
---conn:call "MULTI"
---conn:call("SET", "bar", "1")
---expect(conn:call("SET", "foo", "1") == nil, "foo belongs to another node: MOVED")
---local _, err = conn:call "EXEC"
---expect(err:find "EXECABORT", "the transaction is discarded: %s", err)
---conn:close()
---```
---@param options? ConnectOptions
---@return Connection
function Node:connect(options) end

---`call` sends a command like `node:call`, and closes the connection if no reply arrives.
---@param ... string|number
---@return any reply
---@return string? error
function Connection:call(...) end
---`cli` sends and prints commands like `node:cli`.
---@param text string
---@return string? output
function Connection:cli(text) end
---`close` ends the connection.
function Connection:close() end

---@class Message
---@field kind "message"|"pmessage"|"smessage"|"sunsubscribe" # `"message"`, `"pmessage"` or `"smessage"`, or `"sunsubscribe"` if the server has ended a sharded subscription
---@field channel string # The channel and the published text
---@field payload string? # The channel and the published text
---@field pattern string? # The pattern that matched, for a `"pmessage"`
---@field time Duration # The time of arrival

---`receive` returns the oldest unread Pub/Sub message, and waits up to `timeout` (60 s) for one. Without a message, it returns `nil` and
---`"timeout"`, `"connection closed"` or `"connection refused"`.
---@param timeout DurationLike?
---@return Message? message
---@return string? error "timeout", "connection closed" or "connection refused"
function Connection:receive(timeout) end
---`messages` returns all unread messages at once, and also the error if the connection has ended.
---
---A connection does not reconnect. It keeps up to 16 MiB of unread messages, so these never fill the server's output buffer.
---
---```lua
---local conn = client { name = "feed" }:connect(c.n3)
---conn:call("SUBSCRIBE", "news")
---c.n1:call("PUBLISH", "news", "first")
---expect(conn:receive("1s").payload == "first", "the message crosses the cluster bus")
---c.n1:call("PUBLISH", "news", "second")
---wait "100ms"
---c.n3:kill()
---c.n1:call("PUBLISH", "news", "third")
---wait "1s"
---local messages, err = conn:messages()
---expect(#messages == 1 and err == "connection closed", "the third message is lost")
---```
---@return Message[] messages
---@return string? error if the connection has ended
function Connection:messages() end

---`meet` sends `CLUSTER MEET`, which replies before the handshake is complete.
---@param other Node
---@return string reply
function Node:meet(other) end
---`forget` sends `CLUSTER FORGET`.
---@param other Node
---@return string reply
function Node:forget(other) end
---`replicate` sends `CLUSTER REPLICATE`.
---@param primary Node
---@return string reply
function Node:replicate(primary) end
---`set_config_epoch` sends `CLUSTER SET-CONFIG-EPOCH`.
---
---Each returns the reply. An error reply ends the scenario.
---@param epoch integer
---@return string reply
function Node:set_config_epoch(epoch) end

---Each sends the `CLUSTER` subcommand of its name for the given slots, and returns the reply. An error reply ends the scenario.
---@param ... integer
---@return string reply
function Node:addslots(...) end
---@param first integer
---@param last integer
---@return string reply
function Node:addslotsrange(first, last) end
---@param ... integer
---@return string reply
function Node:delslots(...) end
---@param first integer
---@param last integer
---@return string reply
function Node:delslotsrange(first, last) end

---@class FailoverOptions
---@field force? boolean
---@field takeover? boolean

---Sends `CLUSTER FAILOVER`, optionally with `force = true` or `takeover = true`, and returns the reply. After an error reply, it prints a
---warning and returns `nil` and the message.
---@param options FailoverOptions?
---@return string? reply
---@return string? error
function Node:failover(options) end

---`setslot` sends `CLUSTER SETSLOT`, where `state` is `"importing"`, `"migrating"`, `"node"` or `"stable"`.
---@param slot integer
---@param state "importing"|"migrating"|"node"|"stable"
---@param other Node?
---@return string? reply
---@return string? error
function Node:setslot(slot, state, other) end
---`migrate` sends `MIGRATE` for the listed keys, which a table with `user` and `password` can follow.
---@param to Node
---@param ... string|CredentialOptions
---@return string? reply
---@return string? error
function Node:migrate(to, ...) end
---`migrate_keys` moves all keys of a migrating slot with `MIGRATE ... REPLACE`.
---
---They report errors like `node:failover`.
---
---```lua
---c.n1:call("SET", "{06S}1", "value")
---c.n2:setslot(0, "importing", c.n1)
---c.n1:setslot(0, "migrating", c.n2)
---expect(c.n1:migrate(c.n2, "{06S}1") == "OK", "one key has moved")
---expect(c:replicas_of(c.n3)[1]:failover() == "OK", "a manual failover begins")
---```
---@param to Node
---@param slot integer
---@return string? reply
---@return string? error
function Node:migrate_keys(to, slot) end

---`admin` sends any command, and needs no password even if the node has one.
---@param ... string|number
---@return any reply
---@return string? error
function Node:admin(...) end
---`set_masterauth` sets `masteruser` and `masterauth` to the credentials of the primary.
---
---They report errors like `node:failover`, and appear in the repairs that `slotscope explain` proposes.
---@param primary Node
---@return string? reply
---@return string? error
function Node:set_masterauth(primary) end

---@class TerminalOptions
---@field background? boolean # With `true`, the function queues the lines and returns at once.
---@field node? Node|string # The node to which a bare Redis command, such as `PING`, is sent
---@field action? boolean # With `true`, the line is shown but not run.

---Types each line into the simulated [terminal](terminal.md), and waits for the next prompt. Returns the output, the exit status of the
---last line, and any advice from Slotscope. The status is `nil` while a program waits for input.
---
---The terminal keeps its state between calls. The lines `^C` and `^D` stand for Ctrl-C and Ctrl-D, and a command that blocks for 60 s
---gets Ctrl-C.
---
---```lua
---terminal [[
---redis-cli -c -h n1
---set foo bar
---exit
---]]
---local output, status = terminal "redis-cli -h n1 cluster nodes | grep -c master"
---expect(output == "3\n" and status == 0 and c:get "foo" == "bar", "three primaries, and one has the key")
---```
---@param text string
---@param options? TerminalOptions
---@return string output
---@return integer? status nil while the program waits for input
---@return string notes
function terminal(text, options) end

--[=[
## Faults of processes

These methods take effect at once. An impossible action, such as killing a dead process, is an error.
]=]

---@class KillOptions
---@field power? boolean

---`kill` sends SIGKILL: the connections close, and all written data stays on the disk.
---@param options KillOptions?
function Node:kill(options) end
---`power_off`, like `kill { power = true }`, cuts the power: peers see only silence, and data without fsync can be lost.
function Node:power_off() end
---`terminate` sends SIGTERM: the process waits up to `shutdown-timeout` for its replicas, saves if it is configured to, and exits.
---
---```lua
---c.n1:kill()
---c.n2:power_off()
---expect(c.n1:status() == "dead" and c.n2:status() == "dead", "both are down")
---c.n3:terminate()
---expect(wait_until(function() return c.n3:status() == "dead" end, "15s"), "n3 has exited")
---```
function Node:terminate() end

---`freeze` sends SIGSTOP, so the process keeps its connections open but replies to nothing.
function Node:freeze() end
---`thaw` sends SIGCONT, and the process reads what has arrived in the meantime.
function Node:thaw() end

---@class RestartOptions
---@field wipe? boolean # With `true`, the disk is emptied, so the node gets a new ID.
---@field delete_data? boolean # With `true`, the RDB and append-only files are deleted, and nodes.conf is kept.
---@field conf? string # A new redis.conf
---@field profile? Profile # A new server version
---@field ip? string # A new address, as for a pod in Kubernetes. The peers learn it from the node's pings.
---@field port? integer # A new address, as for a pod in Kubernetes. The peers learn it from the node's pings.
---@field bus_port? integer # A new address, as for a pod in Kubernetes. The peers learn it from the node's pings.

---Starts the server with the files on its disk, and returns at once. A running process is killed first.
---
---A change by `CONFIG SET` survives only after `CONFIG REWRITE`. If a node takes the address of a crashed primary at once, the peers flag
---that primary as `noaddr`, and no failover happens.
---
---```lua
---local c = cluster { primaries = 3, node_timeout = "2s", appendonly = true, appendfsync = "always" }
---c:create()
---wait "1s"
---c.n1:call("SET", "{06S}", "kept")
---c.n1:power_off()
---c.n1:restart()
---wait "3s"
---expect(c.n1:call("GET", "{06S}") == "kept", "the write was synced before the reply")
---```
---@param options RestartOptions?
function Node:restart(options) end

---Waits until the node has loaded its data, reports `cluster_state:ok` and, if it is a replica, has synchronised. Returns the elapsed
---time, or `nil` once `limit` has passed.
---@param limit DurationLike?
---@return Duration? elapsed
function Node:wait_ready(limit) end

---@class RestartAllOptions
---@field new_addresses? boolean

---Kills all processes at the same time, and starts them again. With `new_addresses = true`, every node gets a new address, so the cluster
---stays down until you introduce the nodes again.
---
---```lua
---c:restart_all { new_addresses = true }
---wait "60s"
---expect(c.n1:state() == "fail", "the nodes cannot find each other")
---for i = 2, #c do c.n1:meet(c[i]) end
---expect(wait_until(function() return c:converged() end, "20s"), "MEET restores the cluster")
---```
---@param options RestartAllOptions?
function Cluster:restart_all(options) end

---`wipe` empties the disk of a stopped node.
function Node:wipe() end
---`delete_data` deletes a stopped node's RDB and append-only files, and keeps nodes.conf.
function Node:delete_data() end

---`write_nodes` replaces the nodes.conf of a stopped node.
---@param text string
function Node:write_nodes(text) end
---`write_conf` replaces the redis.conf of a stopped node.
---
---If the node rejects the file at its next start, it exits, and the run's output shows why.
---@param text string
function Node:write_conf(text) end

---Multiplies the time that the process needs for any work by a factor from 0.001 to 1000. The factor 1 restores normal speed.
---@param factor number
function Node:slow(factor) end

---Multiplies the time of every fsync, and of writing and reading data files, by a whole factor from 1 to 10000. A normal disk takes 1 ms
---for an fsync, and transfers 100 MB per second. The factor survives a restart.
---@param factor integer
function Node:slow_disk(factor) end

---`fill_disk` makes writes to the disk fail. Depending on the file that it writes next, the node rejects writes with `MISCONF`, exits, or
---leaves a truncated nodes.conf.
function Node:fill_disk() end
---`free_disk` makes writes to the disk succeed again.
function Node:free_disk() end

---@class ClockOptions
---@field ahead? DurationLike
---@field behind? DurationLike

---Sets the machine's clock `ahead` or `behind` by up to 12 hours, as in `set_clock { ahead = "1h" }`. Without options, it corrects the
---clock. Redis uses this clock for failure detection, elections and key expiry.
---@param options ClockOptions?
function Node:set_clock(options) end

---Appends this many bytes to the node's replication stream, as writes would, but changes no keys.
---@param bytes integer
function Node:feed(bytes) end

--[=[
## The network

A network fault acts between two *sides*. A side is a node, a client, a list of them, a cluster, or the name of a zone.

```lua
local partition = isolate(c.n1)
wait "10s"
expect(c:owner(0) == c.n5, "the majority has replaced n1")
partition:heal()
```

A fault lasts until you heal it, and simultaneous faults add up. A partition closes no connection: TCP retransmits, so data can still
arrive after the partition has healed.
]=]

---`cut` drops all packets between two sides.
---@param from Side
---@param to Side?
---@return Fault
function cut(from, to) end
---`one_way` drops only the packets from the first side to the second.
---@param from Side
---@param to Side?
---@return Fault
function one_way(from, to) end
---`isolate` cuts a side off from all other hosts, which are also the default for `to`.
---
---Each returns a fault.
---
---```lua
---cut({ c.n1, c.n5 }, { c.n2, c.n3, c.n4, c.n6 })
---wait "5s"
---expect(c.n1:state() == "fail", "the minority stops serving")
---```
---@param nodes Side
---@return Fault
function isolate(nodes) end

---@class NetworkOptions
---@field latency? DurationLike # Each packet takes `latency`, plus a random time of up to `jitter`.
---@field jitter? DurationLike # Each packet takes `latency`, plus a random time of up to `jitter`.
---@field bandwidth? Bytes # The limit in bytes per second, such as `"10MB"`
---@field loss? Fraction # This fraction of the packets is lost. TCP resends them, so loss causes only delay.

---@class LinkOptions: NetworkOptions
---@field one_way? boolean

---Makes the network between two sides slow or lossy, and returns a fault. If `to` is `nil`, it stands for all other hosts. The table
---`quality` has the options below, which add to the normal delay and loss. With `one_way = true`, only packets from the first side are
---affected.
---
---```lua
---local degraded = link(c.n1, { c.n2, c.n3 }, { latency = "80ms", jitter = "20ms", loss = "1%", bandwidth = "1MB" })
---wait "5s"
---expect(c:converged(), "80 ms is far below the node timeout")
---degraded:heal()
---```
---@param from Side
---@param to Side?
---@param quality LinkOptions
---@return Fault
function link(from, to, quality) end

---Sets the normal `latency`, `jitter`, `loss` and `bandwidth` between the zones `a` and `b`, or within one zone if you name it twice.
---During the run, a worse link is a fault.
---@param a string
---@param b string
---@param quality NetworkOptions
function zone_link(a, b, quality) end

---@class FirewallOptions
---@field port "bus"|"client"|integer # `"bus"`, `"client"`, or the number of one of these ports
---@field from? Side # The side whose packets are dropped, by default all hosts
---@field new_only? boolean # With `true`, established connections keep working, as with many cloud firewalls.

---Drops incoming packets to one port of these nodes, and returns a fault.
---
---Failure detection uses only the bus port, so the cluster does not notice a blocked client port:
---
---```lua
---firewall(c.n1, { port = "client" })
---wait "10s"
---expect(c:owner(0) == c.n1, "n1 is not replaced")
---```
---@param nodes Side
---@param options FirewallOptions
---@return Fault
function firewall(nodes, options) end

---@class Fault
local Fault = {}

---`fault:heal()` ends one network fault.
function Fault:heal() end
---`heal` ends the given network fault, or all of them.
---@param fault Fault?
function heal(fault) end
---`fault(n)` returns the scenario's n-th network fault.
---@param number integer
---@return Fault
function fault(number) end

---@class DropMessageOptions
---@field from Node # The sending and the receiving node
---@field to Node # The sending and the receiving node
---@field kind "PING"|"PONG"|"MEET"|"FAIL"|"PUBLISH"|"AUTH_REQUEST"|"AUTH_ACK"|"AUTH_NACK"|"UPDATE"|"MFSTART"|"PUBLISHSHARD"|"REPL" # `"PING"`, `"PONG"`, `"MEET"`, `"FAIL"`, `"AUTH_REQUEST"`, `"AUTH_ACK"`, `"UPDATE"`, `"MFSTART"`, `"PUBLISH"`, `"PUBLISHSHARD"`, or `"REPL"` for replication
---@field after? DurationLike # Matching starts at the time `after`, and lets the first `skip` messages pass.
---@field skip? integer # Matching starts at the time `after`, and lets the first `skip` messages pass.

---@class DelayMessageOptions: DropMessageOptions
---@field by DurationLike

---`drop_message` drops the next matching message between two nodes, which resets their connection.
---@param options DropMessageOptions
function drop_message(options) end
---`delay_message` holds back the next matching message, and those behind it, for the duration `by`, which can be up to one hour.
---
---```lua
---drop_message { from = c.n2, to = c.n5, kind = "AUTH_ACK" }
---c.n1:kill()
---wait "6s"
---expect(c:owner(0) == nil, "without the vote of n2, n5 loses its first election")
---```
---@param options DelayMessageOptions
function delay_message(options) end

---@class PublishOptions
---@field ip string # The address that hosts outside must use
---@field port? integer # The ports of the first node, by default 7001 and `port` + 10000. The other nodes get the following ones.
---@field bus_port? integer # The ports of the first node, by default 7001 and `port` + 10000. The other nodes get the following ones.
---@field hairpin? boolean # With `false`, the containers cannot reach the published addresses themselves.

---Puts the nodes of a side into containers, like `docker run --publish`.
---
---Redirects name the internal addresses until you set `cluster-announce-ip` and the announced ports:
---
---```lua
---publish(c, { ip = "192.0.2.10" })
---local shop = c:client { rate = 20 }
---wait "10s"
---expect(shop.acked == 0, "the client cannot reach the addresses that it is given")
---```
---@param nodes Side
---@param options PublishOptions
function publish(nodes, options) end

---Returns the number of bytes that all nodes have sent on the cluster bus.
---@return integer
function bus_bytes() end

--[=[
## Random faults
]=]

---@class NemesisOptions
---@field kinds? FaultKind|FaultKind[] # The faults to choose from. A kind that is listed twice is chosen twice as often.
---@field every? DurationLike|DurationLike[] # One fault happens at a random time in each period of this length (default 5 s). From a list, each length is drawn at random.
---@field heal? DurationLike|DurationLike[]|false # The duration of a fault (default 10 s), or a list to draw it from. With `false`, faults last until the end.
---@field slots? integer[] # The slots at which the kinds `migration` and `atomic_migration` aim
---@field count? integer # The injection ends after `count` faults, or after the duration `stop`.
---@field stop? DurationLike # The injection ends after `count` faults, or after the duration `stop`.
---@field nodes? Node|Node[]|Cluster # The nodes or zones to which the faults are restricted
---@field zones? string|string[] # The nodes or zones to which the faults are restricted

---Injects random faults, which the seed determines, and heals each after a while. Returns a task, whose method `stop` ends the injection
---and heals the remaining faults.
---
---The default kinds are `kill`, `power_off`, `freeze`, `restart`, `slow`, `fill_disk`, `set_clock`, `cut`, `isolate`, `one_way`, `link`,
---`firewall`, `failover` and `reshard`. The kinds `slow_disk`, `migration` and `atomic_migration` occur only if you list them. To find
---the seeds that fail, [run the scenario many times](../howto/sweeps.md).
---
---```lua
---invariant "protocol"
---local faults = nemesis { kinds = { "kill", "cut" }, every = "5s", heal = "10s" }
---wait "30s"
---faults:stop()
---expect(wait_until(function() return c:converged() end, "60s"), "the cluster converges again")
---```
---@param options NemesisOptions?
---@return Task
function nemesis(options) end

--[=[
## Time and tasks

Time is virtual. It advances only while the scenario waits, sends a command or runs an operation, and a run can last up to 48 days.

A duration is a string with a unit, such as `"250us"`, `"500ms"`, `"1.5s"`, `"2min"`, `"1h"` or `"1d"`. A number without a unit is an
error.
]=]

---`now` returns the time since the start of the run.
---@return Duration
function now() end
---`wait` suspends the calling code for this long.
---@param time DurationLike
function wait(time) end

---Waits until the function `condition` returns a true value, and returns the elapsed time, or `nil` once `limit` has passed. Without a
---limit, the run ends with an error after one virtual hour.
---
---The condition is tested after every event, and at least every 10 ms. In a large cluster, this is much faster if the function changes
---nothing and calls only methods such as `status`, `state`, `role`, `owner` and `converged`.
---
---```lua
---c.n1:kill()
---local took = wait_until(function() return c.n2:sees(c.n1).pfail end, "10s")
---expect(took and took >= "1s", "n2 suspects n1 after %s", took)
---```
---@param condition fun(): any
---@param limit DurationLike?
---@return Duration? elapsed
function wait_until(condition, limit) end

---`spawn` runs the function concurrently, as a new *task*, and passes it the remaining arguments.
---@param fn function
---@param ... any
function spawn(fn, ...) end
---`at` starts a task at the given time of the run.
---
---The run ends when the scenario and these tasks have ended.
---
---```lua
---spawn(function(node)
---  wait "3s"
---  node:kill()
---end, c.n1)
---at(now() + "2s", function() say "Two seconds later." end)
---```
---@param time DurationLike
---@param fn function
function at(time, fn) end

---@class Task
local Task = {}

---`every` calls the function periodically until it returns `false` or the run ends.
---@param time DurationLike
---@param fn fun(): boolean?
---@return Task
function every(time, fn) end
---`stop` ends a task that `every`, `on`, `invariant` or `nemesis` has returned.
---
---```lua
---local calls = 0
---local timer = every("100ms", function() calls = calls + 1 end)
---wait "1050ms"
---timer:stop()
---wait "1s"
---expect(calls == 10, "%d calls", calls)
---```
function Task:stop() end

---@class Event
---@field time Duration
---@field type string
---@field node? Node|Client
---@field [string] any

---Calls the function for every later event of this type, each time in a new task. Returns a task whose method `stop` removes the handler.
---The function receives a table with the event's `time`, `type` and `node`, and its own fields.
---
---| Event | Meaning | Fields |
---|---|---|---|
---| `process_started`, `process_exited` | A process starts or exits. | `fresh` at a start, `reason` at an exit |
---| `process_frozen`, `process_thawed`, `process_slowed` | A process is suspended, resumed or slowed. | |
---| `net_rule_added`, `firewall_added`, `net_rule_removed` | A network fault starts or ends. | `rule` |
---| `msg_fault` | A message is dropped or delayed. | `to`, `kind`, `delay` |
---| `suspected` | A node flags a peer as PFAIL. | `peer`, `silence` |
---| `failed`, `fail_heard`, `cleared` | A node flags a peer as FAIL, learns of that flag, or clears a flag. | `peer` |
---| `election_delayed`, `election_refused` | A replica waits for its election, or is not eligible. | `delay` and `rank`, or `reason` |
---| `election_started`, `election_won`, `election_expired` | An election starts or ends. | `epoch` |
---| `vote_granted`, `vote_refused` | A primary answers a candidate. | `candidate`, `epoch` |
---| `vote_counted` | A candidate counts a vote. | `voter`, `votes`, `needed` |
---| `role_changed` | A node is promoted or demoted. | `primary`, `reason` |
---| `slots_moved` | A node records a new owner of slots. | `peer`, `count`, `epoch` |
---| `self_state` | A node's `cluster_state` changes. | `state` |
---| `epoch_collision`, `epoch_bumped` | A node takes a new config epoch without an election. | `peer`, `epoch` |
---| `repl_synced`, `copy_refused` | A replica has synchronised, or cannot load the data of a newer version. | `primary` |
---| `redirected` | A client receives MOVED or ASK. | `by`, `ask`, `slot`, `to` |
---| `client_map` | A client updates its slot map. | `from`, `whole`, `slots` |
---| `atomic_migration` | An atomic migration begins its next step. | `importing`, `peer`, `step`, `keys` |
---
---You can use every event of level 0 or 1 in the [trace reference](trace.md), with its name in lower case. The text of a `reason` can
---change between releases, so compare the field `reason_id` instead.
---
---```lua
---local first
---on("suspected", function(e)
---  first = first or e
---  say("%s suspects %s after %s without a reply", e.node, e.peer, e.silence)
---end)
---on("election_won", function(e) say("%s won epoch %d", e.node, e.epoch) end)
---c.n1:kill()
---wait "10s"
---expect(first and first.peer == c.n1, "n1 was suspected first by %s", first and first.node)
---```
---@param event string
---@param fn fun(event: Event)
---@return Task
function on(event, fn) end

---@class Duration
---@operator add(DurationLike): Duration
---@operator sub(DurationLike): Duration
---@operator mul(number): Duration
---@operator div(number): Duration
---@operator div(DurationLike): number
local Duration = {}

---`duration` converts a string to a duration value, the type of all times that the API returns.
---@param value DurationLike
---@return Duration
function duration(value) end
---`seconds` returns a duration as a number of seconds.
---@return number
function Duration:seconds() end
---`ms` returns a duration as a number of milliseconds.
---
---Duration values support arithmetic. `<`, `<=`, `>` and `>=` accept a string as one operand, but `==` does not:
---
---```lua
---local T = duration "5s"
---expect(T * 1.5 == duration "7.5s" and T / 2 == duration "2500ms", "multiplication and division by numbers")
---expect(T + "500ms" > "5s" and T - "1s" < T, "one operand can be a string")
---expect(T / "2s" == 2.5, "the ratio of two durations is a number")
---```
---@return number
function Duration:ms() end

--[=[
## Checks

These functions format their text like `string.format`, where `%s` also accepts nodes, durations and tables.
]=]

---Records a check, which passes unless the condition is `false` or `nil`, and returns whether it passed. After a failed check the
---scenario continues, and the program exits with status 1.
---@param condition any
---@param text string?
---@param ... any
---@return boolean passed
function expect(condition, text, ...) end

---Checks a condition throughout the run, and returns a task. The function `holds` is called after events of nodes and of the network, and
---ten times per second. If it returns `false` or `nil`, the check fails, with its second result as the explanation.
---
---Without a function, `name` selects one of these rules of the [protocol](../protocol.md), and `"protocol"` selects all of them.
---
---<!-- check_rules.def -->
---
---```lua
---invariant("slot 0 has an owner", function() return c:owner(0) ~= nil, "no node serves it" end)
---local rule = invariant "one vote"
---c.n3:kill()
---wait "5s"
---rule:stop()
---```
---@param name string
---@param holds (fun(): any, string?)?
---@return Task
function invariant(name, holds) end

---@class Guarantees
local Guarantees = {}

---`guarantees` starts to write 30 keys during the next 14 s, and notes those that WAIT confirms on all replicas.
---@return Guarantees
function Cluster:guarantees() end
---`slots` returns the three slots of these keys, so that you can aim migrations at them.
---@return integer[]
function Guarantees:slots() end
---`check` tests whether the cluster is intact after all faults have ended.
---
---It waits up to 80 s for the cluster to settle. Then all nodes must run and agree, no slot may be open, the protocol's rules must have
---held, and each confirmed key must be on its owner and the replicas.
---
---`check` returns the causes of any violations, such as `"lost-slot"`, and records a failed check and a result for each. It needs a trace
---of level 1 or higher.
---
---```lua
---local guarantees = c:guarantees()
---nemesis { kinds = "migration", slots = guarantees:slots(), every = { "10ms", "1s" }, count = 3 }
---wait "5s"
---expect(#guarantees:check() == 0, "migrations alone do no harm")
---```
---@return string[] causes
function Guarantees:check() end

--[=[
## Clients
]=]

---`call` sends a command to the owner of its key, and returns the same results as `node:call`.
---@param ... string|number
---@return any reply
---@return string? error
function Cluster:call(...) end
---`set` sends SET, with options as in `c:set("a", 1, "EX", 10)`.
---@param key Key
---@param value string|number
---@param ... string|number
---@return string? reply
---@return string? error
function Cluster:set(key, value, ...) end
---`get` sends GET.
---
---Like a client library, they follow redirects, and retry for several seconds after TRYAGAIN, CLUSTERDOWN or a lost connection. A retry
---can apply a command twice.
---
---```lua
---expect(c:set("greeting", "hello\0world") == "OK" and #c:get "greeting" == 11, "values are binary safe")
---c:owner(slot_of "greeting"):kill()
---expect(c:get "greeting", "the retry reaches the promoted replica at %s", now())
---expect(c:call("INCR", "visits") == 1, "any command")
---```
---@param key Key
---@return string? value
---@return string? error
function Cluster:get(key) end

---`slot_of` returns the slot of a key, and the part of the key that is hashed.
---@param key Key
---@return integer slot
---@return string hashed_part
function slot_of(key) end
---`hash_of` returns the CRC16 of that part.
---
---```lua
---local slot, part = slot_of "{trip:42}:rider"
---expect(slot == 9610 and part == "trip:42", "only the tag is hashed")
---expect(hash_of "foo" == 44950 and hash_of "foo" % 16384 == slot_of "foo", "slot 12182")
---```
---@param key Key
---@return integer
function hash_of(key) end

---@class WorkloadOptions: ClientOptions
---@field rate? integer # The operations started per second, up to 1,000,000 (default 100)
---@field loops? integer # Instead of `rate`, up to 10,000 loops, each of which starts an operation when its previous one ends
---@field pipeline? integer # The number of operations that are sent in one batch
---@field limit? integer # The workload ends after this many operations.
---@field weight? integer # One operation in this many is simulated in full. See [weighted workloads](#weighted-workloads).
---@field keys? string # The pattern of the keys (default `"key:{1..1000}"`). Each key gets a random number, or the next one with `in_order = true`.
---@field in_order? boolean # The pattern of the keys (default `"key:{1..1000}"`). Each key gets a random number, or the next one with `in_order = true`.
---@field hot? HotOptions # `{ keys = 5, share = "80%" }` sends 80% of the operations to the first five keys.
---@field mix? MixOptions # The relative weights of `set`, `get`, `mset`, `mget` and `del` (default `{ set = 1 }`)
---@field several? integer # The keys per MSET, MGET and DEL (default 3). They need a hash tag, as in `keys = "{user:{1..500}}"`.
---@field value_size? integer|integer[] # The size of a value in bytes, or a range such as `{ 50, 2000 }`
---@field reads? "primaries"|"replicas" # With `"replicas"`, reads go to replicas. A client may need `refresh_every` to find a new replica.
---@field policy? string # The [client library](#client-libraries) to imitate
---@field timeout? DurationLike # The timeout of a request (1 s), the delay before a retry (100 ms), and the attempts per operation (5)
---@field pause? DurationLike # The timeout of a request (1 s), the delay before a retry (100 ms), and the attempts per operation (5)
---@field attempts? integer # The timeout of a request (1 s), the delay before a retry (100 ms), and the attempts per operation (5)
---@field refresh? boolean # With `false`, the client never reloads its slot map, and each MOVED corrects one slot.
---@field refresh_every? DurationLike # The client reloads its slot map at this interval.

---@class MixOptions
---@field set? integer
---@field get? integer
---@field mset? integer
---@field mget? integer
---@field del? integer

---@class HotOptions
---@field keys? integer
---@field share? Fraction

---A client has the fields `name`, `zone` and `ip`. If it has a workload, it also has these counters:
---@class Client
---@field name string
---@field zone string
---@field ip string
---@field begun integer # The operations that have started, and those in flight
---@field under_way integer # The operations that have started, and those in flight
---@field acked integer # Acknowledged writes and successful reads
---@field answered integer # Acknowledged writes and successful reads
---@field failed integer # Failed operations, and failed writes that may have been executed
---@field unknown integer # Failed operations, and failed writes that may have been executed
---@field moved integer # MOVED replies, ASK replies and reloads of the slot map
---@field asked integer # MOVED replies, ASK replies and reloads of the slot map
---@field refreshes integer # MOVED replies, ASK replies and reloads of the slot map
---@field errors integer # Failed attempts
---@field timeouts integer # Failed attempts by cause
---@field refused integer # Failed attempts by cause
---@field closed integer # Failed attempts by cause
---@field clusterdown integer # Failed attempts by cause
---@field tryagain integer # Failed attempts by cause
---@field other_errors integer # Failed attempts by cause
---@field latency Duration # The mean, median, 99th percentile and maximum of the latency
---@field p50 Duration # The mean, median, 99th percentile and maximum of the latency
---@field p99 Duration # The mean, median, 99th percentile and maximum of the latency
---@field slowest Duration # The mean, median, 99th percentile and maximum of the latency
local Client = {}

---Creates a client, with an optional `name` and `zone`, that sends a steady stream of requests: its *workload*. The client caches the
---slot map, follows redirects, and reloads the map and retries after errors.
---
---```lua
---local shop = c:client { name = "shop", rate = 200, keys = "order:{1..500}", mix = { set = 1, get = 4 } }
---wait "1s"
---expect(shop.acked > 20 and shop.answered > 100 and shop.errors == 0, "requests succeed")
---c.n1:kill()
---wait "10s"
---expect(shop.errors > 0, "the crash causes errors")
---shop:stop()
---wait "2s"
---expect(shop.under_way == 0 and shop.latency < duration "1s", "no operation is in flight")
---```
---@param options WorkloadOptions
---@return Client
function Cluster:client(options) end

---`stop` pauses the workload.
function Client:stop() end
---`go` resumes the workload.
function Client:go() end
---`owner` returns the owner of a slot according to the client's slot map.
---@param slot integer
---@return Node?
function Client:owner(slot) end

---These send one command like the methods of a cluster, but from this client, which must have a workload.
---@param ... string|number
---@return any reply
---@return string? error
function Client:call(...) end
---@param key Key
---@param value string|number
---@param ... string|number
---@return string? reply
---@return string? error
function Client:set(key, value, ...) end
---@param key Key
---@return string? value
---@return string? error
function Client:get(key) end

---@class ClientOptions
---@field name? string
---@field zone? string

---`client` creates a client without a workload, with an optional `name` and `zone`.
---@param options ClientOptions?
---@return Client
function client(options) end
---`connect` opens a connection like `node:connect`, but across the simulated network, so that faults affect it.
---
---```lua
---local shop = client { name = "shop" }
---local conn = shop:connect(c.n1)
---expect(conn:call("PING") == "PONG", "the shop reaches n1")
---local partition = cut(shop, c.n1)
---spawn(function() wait "3s" partition:heal() end)
---expect(conn:call("PING") == "PONG" and now() > duration "3s", "the request is delivered after the partition heals")
---```
---@param node Node
---@return Connection
function Client:connect(node) end

--[=[
### Client libraries

With the option `policy`, a workload handles redirects and errors [like a real library](../protocol/12-clients.md#122-real-clients). It
also uses that library's timeouts and retry limits, unless you set your own.

| Policy | Finds the new primary after a crash | After a freeze or a power failure |
|---|---|---|
| `redis-cli` | Only through a redirect | Never |
| `ioredis` | Right after the promotion | Only if an error from another shard, such as CLUSTERDOWN, makes it reload its slot map |
| `redis-py` | Within about 1 s of the failover | Like ioredis |
| `jedis` | At its next reload of the slot map, which connection errors trigger | After a request has timed out twice, at 2 s each |
| `lettuce` | At its next reload, about 9, 17, 34 or 64 s after the crash | Only with `refresh_every`, or after a redirect |
| `go-redis` | When its slot map is 60 s old, or after a redirect | As after a crash |

```lua
local node = c:client { name = "node", policy = "ioredis", rate = 50, keys = "{06S}a:{1..99}" }
local python = c:client { name = "python", policy = "redis-py", rate = 50, keys = "{06S}b:{1..99}" }
wait "1s"
c:move_slot(0, c.n2)
wait "1s"
expect(node.moved > 0 and node.refreshes == 2, "ioredis reloads the map")
expect(python.moved > 0 and python.refreshes == 1, "redis-py updates one slot")
```

### Weighted workloads

Simulating every request of a heavy workload is slow. With `weight = 100`, only one request in 100 executes a command, while the others
still queue at their node and get a reply. The client's counters include all of them.

```lua
local load = c:client { loops = 400, weight = 100 }
wait "2s"
say("%.0f writes per second, p50 %s, p99 %s", load.acked / 2, load.p50, load.p99)
expect(load.acked / 2 > 150000, "three nodes are saturated")
```

Throughput stays within 2% of a full simulation, and latency within 5%. A weighted client sends only SET and GET without pipelining,
writes fewer keys, gains nothing from `io-threads`, and has no ledger.

## Real clients

These functions concern the programs that connect to [`slotscope serve`](../howto/test-an-application.md).
]=]

---Returns a side that stands for the real programs. A partition affects them only if you pass this side, as in
---`cut(real_clients(), c.n1)`. `program` selects one of them, by its `CLIENT SETNAME` or its library's name. The result also has a
---client's methods `ledger` and `measures`.
---@param program? string
---@return Client
function real_clients(program) end

---@class DropReplyOptions
---@field from Node # The node that drops the reply
---@field to? Client # A result of `real_clients`, by default all of them
---@field count? integer # The number of replies to drop (default 1). The value 0 cancels the drops that are still pending.
---@field writes_only? boolean # With `true`, replies to reads pass.

---Makes a node execute a real program's next command with keys, and reset the connection instead of replying. A program that retries then
---executes the command twice.
---@param options DropReplyOptions
function drop_reply(options) end

---Sends a line to the standard input of the program in `slotscope serve FILE -- PROGRAM`, and returns the line that it prints. If none
---arrives within the timeout (15 s), `ask` returns `nil` and the cause.
---
---A scenario that calls `ask` is an [assignment](../guide/client-assignment.md), for which `serve` prints only the verdict of each step.
---@param line string
---@param timeout? DurationLike
---@return string? answer
---@return string? problem Why there is no answer.
function ask(line, timeout) end

---Lets real programs use only these commands, as in `allow_commands { "GET", "CLUSTER SLOTS" }`. A name such as `"CLUSTER"` includes its
---subcommands. Any other command gets the error `NOPERM`, also in a transaction or a script.
---@param names string[]
function allow_commands(names) end

---@class CommandCount
---@field node Node # The node that got the command
---@field command string # Its name in capitals, such as `"CLUSTER SLOTS"`
---@field key? string # Its first key. It is `nil` for a script, for a key of more than 128 bytes, and after the first 1,000 entries.
---@field error? string # `"NOPERM"`, `"MOVED"`, `"ASK"`, `"TRYAGAIN"`, `"CLUSTERDOWN"` or `"CROSSSLOT"`; `nil` if the node executed it
---@field count integer # How often this happened

---Returns what the nodes have done with the commands of real programs since the last call, including those in transactions and scripts.
---The counting begins with `allow_commands`, and a program cannot reset it.
---@return CommandCount[]
function command_counts() end

--[=[
## Operations

An operation is an administrative task, such as a reshard. It waits until it is complete, and returns its result, an error message or
`nil`, and its output. If it fails, the result is `nil`, the run prints a warning, and the scenario continues.

The failure also counts as a failed expectation if the call is a statement without `dies_after`, and no fault has been injected so far. To accept
a failure, assign the result, as in `local done, why = c:reshard { ... }`, or get the handle with `c:operation()`.
]=]

---All operations accept these options:
---@class OperationOptions: CredentialOptions
---@field background? boolean # With `true`, the function returns a [handle](#background-operations) at once.
---@field show? boolean # With `true`, the output appears in the run.
---@field dies_after? integer # The operation is killed after this many commands.

---The options `user` and `password` work like `redis-cli --user` and `-a`. Without them, an operation takes suitable credentials from
---each node's configuration. Moving keys requires `password` if the configuration has only hashes. As on real servers, replication and
---Valkey's atomic migration need `masterauth`.
---@class CredentialOptions
---@field user? string
---@field password? string|integer

---Operations that move slots or have several steps also accept `pace`, a delay before each command that changes the cluster.
---@class PacedOptions: OperationOptions
---@field pace? DurationLike

--[=[
## redis-cli --cluster

These operations send the same commands as the subcommands of `redis-cli --cluster`.
]=]

---Returns `true`, or `false` and a list of problems: nodes that disagree, and slots that are open or unassigned.
---
---```lua
---c.n1:setslot(0, "migrating", c.n2)
---local ok, problems = c:check()
---expect(not ok and problems[1]:find "has slots in migrating state 0", "%s", problems[1])
---```
---@param options OperationOptions?
---@return boolean|Operation healthy
---@return string[]? problems
---@return string? output
function Cluster:check(options) end

---@class InfoResult
---@field keys integer
---@field primaries { node: Node, keys: integer, slots: integer, replicas: integer }[]

---Returns the number of `keys`, and a list of `primaries`, each with `node`, `keys`, `slots` and `replicas`.
---@param options OperationOptions?
---@return InfoResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:info(options) end

---@class ReshardOptions: MoveOptions
---@field slots integer|string
---@field to Node
---@field from? Node|Node[]

---@class MoveOptions: PacedOptions
---@field pipeline? integer # The keys per MIGRATE (default 10)
---@field replace? boolean # With `true`, a key that exists at the target is overwritten.
---@field atomic? boolean # Whether the slots move by atomic migration, as by default from Redis 8.10 on, or key by key. Atomic migration needs `redis-8.4`, `valkey-9.0` or later, and ignores `pipeline`, `pace` and `replace`.
---@field plan? boolean # With `true`, nothing moves, and the result is an estimate, whose duration is normally within 15% of the simulated one.

---@class MoveResult
---@field slots integer
---@field keys integer
---@field took Duration

---An estimate has these fields:
---@class Forecast
---@field slots integer # The amount of data to move
---@field keys integer # The amount of data to move
---@field bytes integer # The amount of data to move
---@field takes Duration # The expected duration
---@field moves string # The planned moves, such as `0-99=n1>n2`
---@field blocked table<Node, { total: Duration, longest: Duration }> # For each node, the `total` time in which it cannot serve clients, and the `longest` pause

---`reshard` moves `slots`, a number or a range such as `"100-199"`, to the primary `to`. They come `from` a node or a list of nodes, by
---default all other primaries.
---@param options ReshardOptions
---@return MoveResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function Cluster:reshard(options) end
---`move_slot` moves one slot.
---
---The result has the numbers of `slots` and `keys` that moved, and the duration `took`.
---
---```lua
---local forecast, _, text = c:reshard { slots = 300, to = c.n2, plan = true }
---expect(forecast.slots == 300 and text:find "Forecast: 300 slots", "it will take %s", forecast.takes)
---local done = c:reshard { slots = 300, to = c.n2 }
---expect(done.took < forecast.takes * 1.15 and done.took > forecast.takes * 0.85, "it took %s", done.took)
---```
---@param slot integer
---@param to Node
---@param options MoveOptions?
---@return MoveResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function Cluster:move_slot(slot, to, options) end

---@class RebalanceOptions: MoveOptions
---@field weights? table<Node, number> # The weight of each primary (default 1), as in `{ [c.n1] = 2 }`
---@field threshold? number # Nothing moves if every primary is within this percentage of its share (default 2).
---@field use_empty? boolean # With `true`, primaries without slots take part.
---@field by? "slots"|"keys"|"bytes"|"operations" # `"keys"`, `"bytes"` or `"operations"` balances that quantity instead of the slots, which redis-cli cannot do.
---@field last? DurationLike # The period over which operations are counted (default one minute)

---With `by`, the result also has these lists:
---@class RebalanceResult: MoveResult
---@field nodes? { node: Node, before: number, after: number, slots: integer }[] # Each `node`, with its share `before` and `after`, and the number of `slots` that it received
---@field hot? { slot: integer, node: Node, share: number }[] # Each `slot` that alone exceeds a node's fair share, with its `node` and `share`

---Distributes the slots in proportion to the weights of the primaries. It has the result of `reshard`, and accepts `pipeline`, `replace`,
---`atomic` and `plan`.
---
---```lua
---local done = c:rebalance { weights = { [c.n1] = 2 } }
---expect(c.n1:slots() == 8192, "n1 has half of the slots")
---expect(c:rebalance { weights = { [c.n1] = 2 } }.slots == 0, "the cluster is balanced")
---```
---@param options RebalanceOptions?
---@return RebalanceResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function Cluster:rebalance(options) end

---@class AddNodeOptions: OperationOptions
---@field replica_of? Node|boolean

---`add_node` adds a node without slots, and returns it. If you pass no node, it starts one with the settings of the first. The option
---`replica_of` makes it a replica of that primary or, with `true`, of the primary with the fewest replicas.
---@param node (Node|AddNodeOptions)?
---@param options AddNodeOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function Cluster:add_node(node, options) end
---`del_node` removes a node that owns no slots.
---
---A new primary refuses commands on keys for its first seconds, so call `node:wait_ready()` before a reshard.
---
---```lua
---local fresh = node { name = "fresh", node_timeout = "2s" }
---c:add_node(fresh, { replica_of = c.n1 })
---expect(#c == 7 and fresh:primary() == c.n1, "a second replica of n1")
---c:del_node(fresh)
---expect(#c == 6, "it has left")
---```
---@param node Node
---@param options OperationOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function Cluster:del_node(node, options) end

---@class FixOptions: OperationOptions
---@field unreachable? boolean # With `true`, the slots of unreachable primaries are reassigned without their keys. Otherwise `fix` refuses to run.
---@field replace? boolean # With `true`, a key that has different values on two nodes is overwritten at the owner. Otherwise `fix` stops.

---@class FixResult
---@field open integer
---@field uncovered integer

---Repairs open and unassigned slots, and returns their numbers in `open` and `uncovered`. Like `redis-cli --cluster fix`, it
---[can delete keys](known-defects.md#fix-deletes-keys) that an interrupted migration has not moved yet.
---
---After `fix` returns, the nodes need a moment to agree, so wait for that before you expect `check` to pass:
---
---```lua
---c.n2:setslot(0, "importing", c.n1)
---c.n1:setslot(0, "migrating", c.n2)
---expect(c:fix().open == 1, "one slot was open")
---wait_until(function() return c:converged() end, "10s")
---expect(c:check(), "the migration is complete")
---```
---@param options FixOptions?
---@return FixResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:fix(options) end

--[=[
## Multi-step operations

These operations have no counterpart in redis-cli. Before each step, they query all nodes and plan the remaining work, so calling an
interrupted one again resumes it. They act only while they can reach a majority of the primaries.
]=]

---@class RollingRestartOptions: PacedOptions
---@field pause? DurationLike # The delay between two nodes
---@field conf? string # A new redis.conf for all nodes
---@field profile? Profile # A [new server version](../howto/upgrades.md)

---The result has the numbers of `restarted` and `promoted` nodes, and the duration `took`. Its list `alone` names the primaries without a
---replica, whose slots were unavailable during their restart.
---@class RestartResult
---@field restarted integer
---@field promoted integer
---@field alone Node[]
---@field took Duration

---Restarts every node while clients keep running. In each shard, the replicas restart first. One of them then takes over, and the old
---primary restarts as a replica.
---
---```lua
---local operation = c:rolling_restart { background = true }
---wait_until(function() return operation.waits_for ~= "" end, "10s")
---say("The operator waits until %s.", operation.waits_for)
---local done = operation:wait()
---expect(done.restarted == 6 and done.promoted == 3, "it took %s", done.took)
---expect(c:owner(0) ~= c.n1, "the old replicas are the primaries now")
---```
---@param options RollingRestartOptions?
---@return RestartResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:rolling_restart(options) end

---@class ResizeOptions: PacedOptions, MachineOptions

---Restarts a node with other [machine options](#machines), such as `{ memory = "16GB" }`. A primary first fails over to a replica. The
---result is like that of `rolling_restart`.
---@param node Node
---@param options ResizeOptions
---@return RestartResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:resize(node, options) end

---Replaces a running or failed node, and returns the new node, which has the same configuration, zone and role. If the old node was a
---failed primary without replicas, the new one gets its slots but not its keys.
---
---```lua
---local new = c:replace(c.n1)
---expect(new.name == "n7" and new:slots() == 5461 and #c == 6, "n7 has the slots of n1, and n1 has left")
---```
---@param node Node
---@param options PacedOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function Cluster:replace(node, options) end

---@class DrainResult: MoveResult
---@field heir? Node

---Turns a node into an empty primary, for maintenance. A replica takes over its slots, and is the result's field `heir`. Without a
---replica, the slots move to the other primaries, and the result counts them like that of `reshard`.
---@param node Node
---@param options PacedOptions?
---@return DrainResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:drain(node, options) end

---@class ScaleOptions: PacedOptions
---@field primaries? integer
---@field replicas? integer
---@field together? boolean
---@field atomic? boolean # As for `reshard`

---@class ScaleResult: MoveResult
---@field nodes integer
---@field joined integer
---@field left integer

---Changes the number of `primaries`, of `replicas` per primary, or both, and moves as few slots as possible. New nodes join at the same
---time, or one after another with `together = false`. Nodes that leave redirect clients for another 5 s, and are then powered off.
---An unreachable replica does not stop the operation. It still counts for its shard, and is removed only if it is no longer needed.
---A failed primary that has been replaced is removed.
---
---The result has the fields of `reshard`, the final number of `nodes`, and the numbers that `joined` and `left`.
---
---```lua
---local done = c:scale { primaries = 4, replicas = 1 }
---expect(done.joined == 2 and done.slots == 4096 and #c == 8, "n7 has a quarter of the slots, and n8 is its replica")
---done = c:scale { primaries = 3 }
---expect(done.left == 2 and #c:primaries() == 3, "three primaries again, in %s", done.took)
---```
---@param options ScaleOptions
---@return ScaleResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:scale(options) end

---@class SpreadResult
---@field promoted integer
---@field moved integer
---@field took Duration

---Rearranges the roles so that the cluster survives the loss of any one zone, or fails if that is impossible. The result has the duration
---`took`, and counts the replicas that were `promoted` or `moved` to another primary.
---@param options PacedOptions?
---@return SpreadResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:spread_zones(options) end

---@class DesiredOptions
---@field primaries? integer
---@field replicas? integer
---@field zones? boolean

---The function receives only what the nodes report:
---@class ReconcileView
---@field primaries integer # The number of primaries with slots, and how many of them are reachable
---@field reached integer # The number of primaries with slots, and how many of them are reachable
---@field nodes { node: Node, zone: string, answers: boolean, is_dead: boolean, role: string, primary: Node?, slots: integer, fails: integer }[] # A list whose entries have `node`, `zone`, `role`, `primary`, `slots` and `answers`. `is_dead` means that connections are refused, and `fails` counts the primaries that flag the node as FAIL.

---Performs one action that brings the cluster closer to the desired state, like one iteration of a Kubernetes operator. Returns a
---description of the action, or `nil` if none is needed. `desired` has the numbers of `primaries` and `replicas`, and with `zones = true`
---the cluster must also survive the loss of a zone.
---
---`desired` can also be your own function, whose action is performed without safety checks. It returns `{ "restart", node }`,
---`{ "promote", replica }`, `{ "follow", node, primary }`, `{ "replace", node }` or nothing.
---
---```lua
---local function operator(view)
---  for _, each in ipairs(view.nodes) do
---    if each.is_dead and each.slots == 0 then return { "restart", each.node } end
---  end
---end
---
---every("1s", function() c:reconcile(operator) end)
---c.n1:kill()
---expect(wait_until(function() return c.n1:role() == "replica" end, "30s"), "n5 took over from n1, and then n1 was started")
---```
---@param desired DesiredOptions|fun(view: ReconcileView): table?
---@param options PacedOptions?
---@return string? action
---@return string? error
---@return string? output
function Cluster:reconcile(desired, options) end

--[=[
## Background operations
]=]

---@class Operation
---@field sent integer
---@field text string
---@field waits_for string
local Operation = {}

---Returns the handle of the current or most recent operation. An operation with `background = true` returns its handle itself.
---
---A handle's field `sent` counts the commands so far, and `text` is the output. `waits_for` says what a multi-step operation is waiting
---for.
---@return Operation
function Cluster:operation() end

---`wait` waits until the operation ends, and returns its results.
---@param limit DurationLike?
---@return any result
---@return string? error
---@return string output
function Operation:wait(limit) end
---`kill` stops the operation, and leaves unfinished work as it is.
function Operation:kill() end
---`again` restarts an operation that has ended, and returns the new handle.
---
---```lua
---local operation = c:move_slot(0, c.n2, { pace = "1s", background = true })
---wait "2500ms"
---operation:kill()
---local done, why = operation:wait()
---expect(not done and why == "the operator was killed", "%s", why)
---expect(not c:check(), "slot 0 is still open")
---```
---@return Operation
function Operation:again() end

---`pause` suspends the operation before its next command.
function Operation:pause() end
---`stop_after_step` suspends a multi-step operation after its current step.
function Operation:stop_after_step() end
---`go` resumes a suspended operation.
function Operation:go() end

--[=[
## Machines

Each node runs on its own machine. `cluster` and `node` take its properties in their option `machine`.
]=]

---@class MachineOptions
---@field core_speed? number # The relative speed of the CPU. At the default of 1, a small request takes 17.55 us, so a node serves 57,000 per second, or 130,000 with pipelining.
---@field cores? integer # The number of cores (default unlimited). Commands use one, and the others run I/O threads and the child process that saves.
---@field memory? Bytes # The memory, such as `"16GB"` (default unlimited). The kernel kills a server that needs more.
---@field bandwidth? Bytes # The outbound bytes per second (default unlimited)
---@field boot_time? DurationLike # The time from power-on until the server starts (default 0)
---@field fork_time? DurationLike # How long a fork blocks the server for each GB of data (default 10 ms)
---@field fsync_time? DurationLike # How long an fsync takes (default 1 ms). A node waits for one before it requests or grants a vote.
---@field price? number # The price per hour, in any currency

---@class Machine
---@field core_speed number
---@field cores? integer
---@field memory? integer
---@field bandwidth? integer
---@field boot_time Duration
---@field fork_time Duration
---@field fsync_time? Duration
---@field price number

---Returns the properties of the node's machine, after changing those that you pass. An unlimited resource is `nil` in the result.
---
---Only `price` and `boot_time` can change while the process runs. A machine boots when it is created, after a power failure, and after
---any other change.
---
---```lua
---c.n1:power_off()
---c.n1:machine { memory = "32GB", boot_time = "30s" }
---c.n1:restart()
---local took = c.n1:wait_ready "60s"
---expect(took > "30s", "n1 is back after %s", took)
---```
---@param options MachineOptions?
---@return Machine
function Node:machine(options) end

---@class Cost
---@field so_far number
---@field hour number

---Returns the cost of the cluster's machines: `so_far` is the total, and `hour` is the present cost per hour. A machine is billed for as
---long as it has power, even after it has left the cluster.
---@return Cost
function Cluster:cost() end

--[=[
## Results
]=]

---`title` names the scenario.
---@param text string
---@param ... any
function title(text, ...) end
---`step` starts a section of the output.
---@param text string
---@param ... any
function step(text, ...) end
---`say` adds a sentence to the output.
---
---They format their text like `string.format`. The window highlights `*n1*` as a node, and text in backticks as a command.
---@param text string
---@param ... any
function say(text, ...) end

---Adds values of any type to the output, for debugging.
---@param ... any
function print(...) end

---Sets the playback speed of the window, from 1 to 200 times real time, while its speed control is at *Auto*. The run itself does not
---change.
---@param factor integer
function pace(factor) end

---Records a result, which a [sweep](../howto/sweeps.md) collects from many runs. Report a duration itself rather than its `seconds()`, so
---that it keeps its unit.
---@param name string
---@param value any
function report(name, value) end

---@class MeasuresOptions
---@field last? DurationLike
---@field from? DurationLike
---@field to? DurationLike

---@class Measures
---@field operations integer # Successful operations, including reads of missing keys
---@field failed integer # Failed operations, which are the sum of `denied`, `unknown` and `unanswered`
---@field denied integer # Operations that were not executed. The summary of a run calls them "refused".
---@field unknown integer # Writes without a reply, which may have been executed
---@field unanswered integer # Reads without a reply
---@field pending integer # The part of `unknown` and `unanswered` that is still waiting
---@field moved integer # MOVED and ASK redirects
---@field asked integer # MOVED and ASK redirects
---@field p50 Duration # The median and 99th percentile of the latency of successful operations, including retries
---@field p99 Duration # The median and 99th percentile of the latency of successful operations, including retries
---@field outage? Duration # The time from a request that failed or took at least a second until service resumed, summed over the period
---@field discarded? integer # Acknowledged writes that no copy of the data contains any more
---@field without_service Duration # The time in which failed requests, or those that took at least a second, were in flight. For a node, it is the time in which it was stopped or reported `cluster_state:fail`.
---@field refused? integer # Connections that a server refused or closed
---@field closed? integer # Connections that a server refused or closed
---@field lag? Duration # The longest time for which a replica lacked a write of its primary
---@field bus_bytes? integer # The bytes sent on the cluster bus. If the trace omits this or `lag`, as in a sweep, reading the field replays the run, which takes time.
---@field client? Client # What an entry of a list describes. `program` is the name of a real client.
---@field program? string # What an entry of a list describes. `program` is the name of a real client.
---@field node? Node # What an entry of a list describes. `program` is the name of a real client.
---@field slot? integer # What an entry of a list describes. `program` is the name of a real client.

---The result for a cluster also has the lists `clients`, `nodes` and `slots`, whose entries have the fields that apply to them. The
---busiest slot comes first.
---@class ClusterMeasures: Measures
---@field clients Measures[]
---@field nodes Measures[]
---@field slots Measures[]

---Returns the [metrics](metrics.md) of the run so far, for the whole cluster or for one client. To select a period, pass `last`, as in
---`{ last = "5s" }`, or `from` and `to`.
---
---```lua
---local shop = c:client { name = "shop", rate = 200, keys = "order:{1..500}", hot = { keys = 1, share = "50%" } }
---wait "5s"
---local all = c:measures()
---say("%d operations, p99 %s", all.operations, all.p99)
---expect(all.operations == shop.acked and all.failed == 0, "the metrics match the client's counters")
---expect(all.slots[1].slot == slot_of "order:1", "the slot of the hot key is the busiest")
---```
---@param options MeasuresOptions?
---@return ClusterMeasures
function Cluster:measures(options) end
---@param options MeasuresOptions?
---@return Measures
function Client:measures(options) end

--[=[
### Metrics as JSON

`slotscope run my.lua --measures my.json` writes the same metrics to a file. There, the name of a duration ends with its unit, as in
`outage_s`, `without_service_s`, `p50_ms`, `p99_ms` and `lag_ms`. The file also has the [`outcome`](results.md#outcome) of the run.

| Field | Meaning |
|---|---|
| `format`, `version` | `"slotscope-measures"` and 1 |
| `scenario`, `seed`, `level` | The run's scenario, its seed as a string, and its trace level |
| `length_s`, `step_s` | The length of the run, and that of each interval in `by_second` |
| `finished` | `false` if a signal has interrupted the run; otherwise absent |
| `missing` | Messages that say which metrics the trace lacks, and how to record them |
| `all`, `clients`, `nodes`, `slots` | The metrics of all clients together, and lists whose entries have a `name` or a `slot` |
| `by_second` | The same four fields for each interval, which starts at `from_s`. Its lists omit empty entries and zeros. |
| `events` | Each has a `text`, `from_s`, `to_s` if it has ended, and the `kind` `fault`, `takeover` or `operation`. |
]=]

---@class Ledger
---@field acked integer # The numbers of acknowledged writes and of lost ones. A write also counts as lost if its slot has no running owner.
---@field lost integer # The numbers of acknowledged writes and of lost ones. A write also counts as lost if its slot has no running owner.
---@field undecided integer # Writes of real clients that may yet be lost, and those whose loss was hidden by a later change of the key
---@field superseded integer # Writes of real clients that may yet be lost, and those whose loss was hidden by a later change of the key
---@field unexplained integer # Lost writes without a known cause, which should be 0
---@field by_window integer[] # The number of lost writes for each of the eleven [causes of loss](../protocol/10-replication.md#105-windows-in-which-acknowledged-writes-are-lost)
---@field writes { number: integer, key: string, value: string?, count: integer, client: Client, by: Node, acked: Duration, window: integer, why: string }[] # The lost writes. Each has its `number`, `key`, `value` and `client`, and its cause in `window` and `why`. `by` and `acked` say which node acknowledged it, and when. For a real client, an entry stands for `count` writes.

---Finds the acknowledged writes that were lost, by comparing them with the data of the present owners. Call it after the cluster has
---recovered and the clients have stopped.
---
---It misses a lost write whose key was written again. So write each key once, with `in_order = true`, or read `discarded` in the result
---of `measures`.
---
---```lua
---local shop = c:client { name = "shop", rate = 200, keys = "order:{1..100000}", in_order = true }
---wait "1s"
---local partition = cut({ c.n1, shop }, { c.n2, c.n3, c.n4, c.n5, c.n6 })
---wait "8s"
---partition:heal()
---wait_until(function() return c:converged() end, "30s")
---shop:stop()
---wait "2s"
---local ledger = shop:ledger()
---say("%d of %d acknowledged writes are lost", ledger.lost, ledger.acked)
---expect(ledger.lost > 0 and ledger.by_window[2] + ledger.by_window[3] == ledger.lost, "the partition caused every loss")
---```
---@return Ledger
function Cluster:ledger() end
---@return Ledger
function Client:ledger() end

---@class ExplainOptions
---@field repairs? boolean

---@class Diagnosis
---@field time Duration # The present time
---@field healthy boolean # Whether no problem was found
---@field impact "none"|"degraded"|"down" # The effect on clients, as `"none"`, `"degraded"` or `"down"`, and as a sentence
---@field clients string # The effect on clients, as `"none"`, `"degraded"` or `"down"`, and as a sentence
---@field causes Cause[] # The [causes](causes.md), the most important first
---@field reasons RecordedReason[] # Further reasons that nodes have recorded for their decisions
---@field quorum? Quorum # Present if too few primaries can vote
---@field outlook "healthy"|"recovers"|"stays"|"unknown" # `"healthy"`, `"recovers"`, `"stays"` or `"unknown"`
---@field outlook_source "branch"|"model"|"state" # `"branch"` if a copy of the run has shown the outlook, `"model"` if it is an estimate, or `"state"` if the cluster is healthy and at rest
---@field recovers_in? Duration # The time until all slots are served
---@field lost_keys? integer # The keys that are lost, and those that survive only where clients cannot see them. Both are `nil` at trace level 0.
---@field keys_at_risk? integer # The keys that are lost, and those that survive only where clients cannot see them. Both are `nil` at trace level 0.
---@field needs_repair boolean # Whether some problem will not end by itself
---@field forecast string # The outlook as a sentence
---@field repairs Repair[] # Alternative repairs, the least harmful first

---A cause has an `id`, a `short` sentence, a longer `text`, the `nodes` involved, and a section of the protocol in `rule`. It is
---`decisive` if it makes requests fail or delays a recovery. It can also have a `reason_id`, and a known `defect` with its `defect_text`.
---@class Cause
---@field id string
---@field rule string
---@field nodes (Node|Client)[]
---@field decisive boolean
---@field text string
---@field short string
---@field reason_id? string
---@field defect? string
---@field defect_text? string

---A reason has a `reason_id`, `nodes`, `short` and `text`.
---@class RecordedReason
---@field reason_id string
---@field nodes (Node|Client)[]
---@field short string
---@field text string

---The quorum says how many votes are `needed`, and which primaries are `able` and `unable` to vote.
---@class Quorum
---@field needed integer
---@field able Node[]
---@field unable Node[]

---A repair has a `title`, `steps` and a shell `script`. If it was `tested` on a copy of the run, it says how long it `takes`. Read its
---`loss` and `warning`, if it has them, before you apply it to real data.
---@class Repair
---@field title string
---@field steps RepairStep[]
---@field script string
---@field tested boolean
---@field takes? Duration
---@field lost_keys integer
---@field loss? string
---@field warning? string

---A step has the `command` to type, the same action in `lua`, its `node`, and its time `after` the start of the repair.
---@class RepairStep
---@field command string
---@field lua string
---@field after Duration
---@field node? Node

---Returns the [diagnosis](../howto/explain.md) of the present state, without changing the run. `print` formats it as a report.
---
---Testing the repairs is slow, and `repairs = false` omits them. Under `slotscope serve`, the repairs are untested and the outlook is an
---estimate.
---
---```lua
---c.n1:kill()
---c.n2:kill()
---wait "10s"
---local diagnosis = c:explain()
---expect(diagnosis.causes[1].id == "too-few-voters" and diagnosis.outlook == "stays", "%s", diagnosis.forecast)
---say("%s would help.", diagnosis.repairs[1].title)
---```
---@param options? ExplainOptions
---@return Diagnosis
function Cluster:explain(options) end

--[=[
## Settings and versions
]=]

---Returns the value of `--set name=value`, or else the default. The value is converted to the type of the default: a string, number,
---boolean or duration value.
---
---Two settings are built in, unless the scenario reads them itself. After its last statement, `--set repair=true` repairs the cluster,
---and `--set fault=n1` crashes n1 and checks the recovery.
---
---```lua
---local T = setting("T", duration "5s")
---local c = cluster { primaries = setting("primaries", 3), node_timeout = T, formed = true }
---```
---@generic T
---@param name string
---@param default T
---@return T
function setting(name, default) end

---`seed` is the value of `--seed`, from which all random numbers derive, including those of `math.random`.
---@type integer
seed = 0
---`reseed` changes the random numbers from this point on, so runs that pass different numbers are identical until the call and diverge
---after it.
---@param number integer
function reseed(number) end

---@class ProfileOptions
---@field name? Profile # The server version
---@field rules? table<string, boolean> # The [rules](rules.md) of the protocol to enable or disable
---@field node? Node # The only node to change

---Selects the [release](fidelity.md#releases) that new and existing nodes simulate, such as `"valkey-8.1"`. The argument is a name or a
---table of options.
---
---The default is the value of `--profile`, or else `redis-7.0`. A run fails if its scenario overrides `--profile`. To choose only a default, give `cluster` the
---option `profile = setting("profile", "redis-8.12")`.
---
---```lua
---profile { name = "redis-7.0", rules = { ["rank-delay"] = false } }
---local c = cluster { primaries = 3, replicas = 2 }
---```
---@param options ProfileOptions|Profile
function profile(options) end

---@class ReplayOptions
---@field seed? integer # The inputs of the run, unless the command line gives its own. `sweep` and `drill` choose their own seeds.
---@field settings? table<string, string> # The inputs of the run, unless the command line gives its own. `sweep` and `drill` choose their own seeds.
---@field edition? integer # With 2, a name such as `valkey-8.0` means its latest patch. The default, 1, has the rules of Slotscope 1.4.
---@field actions? table[] # A list of `{ time, function }`. Each function receives the first cluster, and must use `spawn` if it waits.
---@field ends? DurationLike # The run lasts at least until this time.

---Repeats what you did in the window. *Save as* writes this call as the first statement of a scenario. The scenario's own `heal()` does
---not end the partitions of these actions, which are `fault(1000000)` and the following.
---
---An error of the script after an action fails `run`, `sweep`, `drill`, `shrink` and `serve`, like any other. The window, slides, pages,
---`explain`, `fork` and `odds` show the rest of the run, with a warning. A lesson stops at its first action, without an error.
---@param options ReplayOptions
function replay(options) end

--[=[
## The language

### Editor setup

`slotscope new my.lua` writes a scenario to start from, and configures the Lua language server in its folder. An editor with that
server then offers completion, type checks and the descriptions of this page.

If you already have a `.luarc.json`, add `".slotscope"` to its `workspace.library`. After an upgrade, delete
`.slotscope/slotscope.d.lua`, so that the next `slotscope new` writes it again.

### Differences from Lua

A scenario can use the libraries `string`, `table`, `math` and `utf8`, and basic functions such as `pairs`, `pcall` and `setmetatable`.

- Files, the clock, `load`, `require`, coroutines, `xpcall`, finalisers and weak tables are not available.
- `pairs` visits keys in a fixed order, `table.sort` is stable, and `math` gives the same results on every machine.
- `tostring`, `print` and `%s` show the contents of a table.
- Reading an undefined global variable or an unknown field of a result is an error, and so is assigning a value to `seed` or `profile`.

| Limit | Value |
|---|---|
| Lua instructions of one task between two waits | 20 million |
| Lua instructions of all tasks at one virtual time | 100 million |
| Memory | 64 MiB |
| Concurrent tasks | 10,000 |
| Size of the file | 1 MiB |

### Warnings

A warning reports a failed operation or a likely mistake, such as a check that is always true. It goes to standard error, even with
`--quiet`. The exit status becomes 1 only if an operation fails without a fault, and the script discards its result. An error ends the
run with exit status 2, and names the file and the line.
]=]

--[=[
# Lua API for lessons and labs

This page continues the [Lua API](lua.md) with the functions for [lessons](#lessons), [figures](#figures), [questions](#questions),
[the learner's turn](#your-turn), [labs](#labs) and [pictures](#pictures). [Write a lesson or lab](../howto/lessons.md) has complete
examples. As on that first page, `c` is a running cluster of three primaries with one replica each.

## Lessons

A scenario that calls `beat` is a lesson. The window shows it one step at a time, each with a sentence and an animated figure, and
`slotscope run --story` prints it as prose. Questions and the texts of `say` are steps too, and an `expect` is shown only if it fails.
]=]

---Starts a step, and shows `text` as its sentence, formatted as by `say`. The figure animates the statements that follow, up to the next
---step or call of `figure` or `backstage`.
---
---In the sentence, `*n1*` highlights a node, backticks highlight a key, and `**term**` marks a new term.
---
---```lua
---beat "The primary *n1* crashes."
---  c.n1:kill()
---  local took = wait_until(function() return c:owner(0) end, "30s")
---beat("Its replica took over after %s. This is a **failover**.", about(took))
---```
---@param text string
---@param ... any
function beat(text, ...) end

---Runs the function without showing it, and returns its results. Virtual time passes as usual. The statements between this call and the
---next step are hidden too, as are those before the first step.
---
---```lua
---backstage(function()
---  c.n1:restart()
---  c.n1:wait_ready "60s"
---end)
---beat "*n1* has been restarted."
---```
---@param fn function
---@return any ...
function backstage(fn) end

---@class TakeawaySpec
---@field [1] string # The title.
---@field [2] string # The sentence.
---@field [integer] Node|Client|Cluster|string # The objects that illustrate it.

---Adds one of at most three statements to the lesson's closing summary. Its entries are a title, a sentence, and the nodes, clients or
---keys that illustrate it. These are drawn as they are at the end of the current step.
---
---```lua
---beat "*n1* owns the slot of `cart:mia`."
---takeaway { "A key has one owner.", "Its slot decides which node that is.", "cart:mia", c.n1 }
---```
---@param statement TakeawaySpec
function takeaway(statement) end

---Returns a number or a duration as text, rounded to at most two significant digits. For another language, the table `words` replaces
---single words, separators or whole results.
---
---```lua
---expect(about(56872) == "57,000" and about(1234567) == "1.2 million")
---expect(about "7.3s" == "7 seconds" and about "1.04s" == "1 second" and about "870us" == "0.9 ms")
---local german = { seconds = "Sekunden", million = "Millionen", ["1 million"] = "1 Million", ["."] = ",", [","] = "." }
---expect(about("1.5s", german) == "1,5 Sekunden" and about(1e6, german) == "1 Million")
---```
---@param value number|DurationLike
---@param words? table<string, string>
---@return string
function about(value, words) end

--[=[
## Figures
]=]

---@class FigureSpec
---@field clock? boolean # With `false`, the header does not show how much time passes.
---@field [1] "cluster"|"branches"|"slots"|"migration"|"sequence"|"gossip"|"election"|"queue"|"chart"|"evidence"
---@field [integer] Node|Client|Cluster|Node[]|EvidenceSource|string|integer # The actors, the sources of evidence, or two branches.
---@field keys? string|string[] # A key or a list of keys to draw. The figures of a run can name up to 64 keys, not counting ranges such as `"order:{1..500}"`.
---@field show? string|string[] # A part of the figure to add or to leave out, or a list of parts. The sections below name them.
---@field hide? string|string[] # A part of the figure to add or to leave out, or a list of parts. The sections below name them.
---@field title? string # A heading, which the election figure and most gossip figures do not accept
---@field steps? string[] # Two to six names for the steps of a procedure, and the number of the one in progress
---@field current? integer # Two to six names for the steps of a procedure, and the number of the one in progress
---@field slot? integer # The slot to follow
---@field [string] any # Further options of the kind.

---Chooses the figure for the following steps. The first entry is its kind, and the others are its *actors*: nodes, clients, lists of
---nodes or clusters. Before the first call, a lesson shows the whole cluster.
---
---| Kind | Shows |
---|---|---|
---| `"cluster"` | Clients, slots, primaries and replicas |
---| `"slots"` | How keys map to slots, and slots to nodes |
---| `"migration"` | The keys of one slot on its source and its target |
---| `"sequence"` | The messages of two to five actors along a time axis |
---| `"gossip"` | The contents of heartbeats, and which nodes know a fact |
---| `"election"` | Failure reports, votes and the phases of a failover |
---| `"queue"` | The waiting requests and the load of each node |
---| `"chart"` | Metrics over time, or bars for the results of `report` |
---| `"evidence"` | Replies, errors and log lines |
---
---```lua
---figure { "cluster", c.n1, c.n2, keys = "cart:mia" }
---beat "The cart is stored on *n1*."
---  c:set("cart:mia", "tea")
---```
---@param options FigureSpec
---@return string ... The whole output of each source of evidence.
function figure(options) end

--[=[
### The cluster figure

This figure draws the requests of its clients, and each of the `keys` inside the nodes that hold it. Above 12 nodes, six shards or six
clients, it becomes a summary. With `disk = node`, it shows that node's disk and memory instead.

| Part | What it draws |
|---|---|
| `"slots"` | The bar of all slots |
| `"roles"`, `"values"` | The roles of the nodes that show keys, and the values of those keys |
| `"codes"` | Error codes such as CLUSTERDOWN, instead of "error" |
| `"flags"` | The labels PFAIL, FAIL and "refuses requests" |
| `"quorum"` | The labels "Minority" and "Majority" in a partition |
| `"writes"` | The number of writes that a primary could not replicate |
| `"refusals"` | Hatching on the slots of primaries that do not serve |
| `"operator"` | redis-cli, as the sender of the scenario's commands |
| `"epochs"`, `"zones"`, `"versions"` | Config epochs, a row for each zone, and each node's version |
| `"firewalls"`, `"voters"` | Blocked ports, and the primaries that can vote |

### The slots figure

This figure draws the path from up to three `keys` to their hashes, slots and owners, and a range of keys as a histogram. Without keys,
or while slots move, it draws a row of slots for each primary.

`upto` ends the path at `"key"`, `"hash"`, `"slot"` or `"owner"`, and `slot` magnifies one slot with its keys.

| Part | What it draws |
|---|---|
| `"lanes"` | The row of slots of each primary |
| `"bits"` | The hash in binary |
| `"bitmap"` | Each node's slots as a bitmap |
| `"maps"` | The slot maps of up to three clients above the true owners. The option `labels` names them. |

### The migration figure

This figure needs two nodes among its actors. It shows `slot`, or else the slot of the first key, or else the slot that is migrating.

| Part | What it draws |
|---|---|
| `"steps"`, `"plan"` | The row of the migration's steps, and the names of the future ones |
| `"rules"` | The line that says how each node replies to requests |
| `"epochs"` | The epochs of both nodes, once the target has claimed the slot |
| `"stream"` | How far the target of an atomic migration lags behind |

### The sequence figure

This figure has a lane for each actor. A node's lane shows its role, or its value of one of the `keys`, or when it believes that it
owns `slot`.

| Option | Meaning |
|---|---|
| `since` | An earlier result of `now()` at which the axis starts, so that it includes events hidden by `backstage` |
| `span` | The duration of the axis. By default, the axis skips idle periods. |
| `unknown` | A node whose lane is hidden while a question is unanswered |
| `hide` | `"lag"`, `"stale"` or `"pauses"` removes the marks for replication lag, stale reads or stalled nodes. |

| Value of `show` | What it draws |
|---|---|
| `"writes"`, `"lost"` | The periods in which each node acknowledged writes, and the writes that were lost |
| `"offsets"`, `"acks"` | Replication offsets, and their acknowledgements |
| `"map"` | The owner of the first request's key according to each client |
| `"pings"`, `"timeout"` | Unanswered pings, and the first suspicion of a primary |
| `"election"`, `"promotion"` | The wait for votes, and the moment of the promotion |
| `"failover"`, `"migration"` | The messages of a manual failover, and those of an atomic migration |
| `"queue"` | The queued commands of a transaction |

### The gossip figure

This figure shows which nodes have learned a fact about the node `subject`, and the heartbeat that last spread it. `fact` is `"node"`
for the subject's existence, `"slots"` for its slots, or `"suspicion"`. By default, the figure follows the most recent fact.

`hide` accepts `"card"` for the contents of the heartbeat, `"entries"` for its gossip entries, `"fact"` and `"flags"`. These values of
`show` select another form:

| Value of `show` | What it draws |
|---|---|
| `"mesh"` | All bus connections |
| `"connections"` | The ports and bus connections of two nodes, with a PING and a PONG |
| `"spread"` | How many nodes know the fact, over time |
| `"owners"` | The owner of `slot` and its epoch, according to each node |
| `"reports"` | The PFAIL and FAIL flags that the node `observer` has set, or those of up to five primaries |
| `"lists"` | Each node's list of known nodes. Add `"ids"`, `"slots"` or `"addresses"` for details, as in `show = { "lists", "ids" }`. |

### The election figure

This figure follows the failure of one node, and draws the requests of the first client among its actors.

| Option | Meaning |
|---|---|
| `subject` | The node that fails, by default the one that failed last |
| `observer` | The node whose count of failure reports is shown. If it is the subject, the figure shows which primaries it can reach. |
| `span` | The length of the time axis, by default about two node timeouts |
| `hide` | `"timers"`, `"quorum"`, `"votes"`, `"epochs"` or `"phases"` |
| `show` | `"timeout"` highlights the node timeout. `"candidates"` draws two competing replicas, and `"delays"` adds the parts of their election delays. |

### The queue figure

This figure draws the load that all workloads put on its nodes, and two clusters side by side. Let a workload run for at least 100 ms
before you call `figure`.

| Option | Meaning |
|---|---|
| `show` | `"request"` follows one request through a queue. `"utilisation"` draws how busy each node is. |
| `hide` | `"throughput"` or `"latency"` removes that label. |
| `limit` | With `"utilisation"`, the percentage at which to draw a line |
| `max` | The number of waiting requests that must fit |

### The chart figure

This figure draws metrics over time, or bars for results of `report`. A result is a number, a duration, or a text such as `"75%"`.

| Option | Meaning |
|---|---|
| `show` | The names of results, or of the metrics `"throughput"`, `"errors"`, `"redirects"` and `"latency"`. `"percentiles"` alone draws the latency percentiles of the clients among the actors. |
| `since` | An earlier result of `now()` at which the metrics start |
| `hide` | `"events"` removes the marks for faults, failovers and operations. |
| `marks` | The names of results whose times are marked on the axis |
| `labels` | The names of up to eight rows of bars |
| `series`, `stack` | Two or three labels. Each row then takes that many results, as separate bars or as the parts of one bar. |
| `over` | The title of an x axis. The results then form a curve, with their x values in `labels`. |
| `max`, `limit`, `goal` | The axis reaches at least `max`. A line crosses the bars at the number `limit` or the duration `goal`. |
| `harm` | The results or series to mark as bad outcomes |

### The evidence figure

This figure takes up to four sources of text instead of actors, and `figure` returns the complete text of each. It has room for about
eleven lines, and highlights the words that the step's sentence puts in backticks.
]=]

---A source is `{ node, command }`, `{ client, command }`, or a table with these fields:
---@class EvidenceSource
---@field [1]? Node|Client|string # Who sends or receives the command; with `text`, it can be the heading.
---@field [2]? string # The command or the heading.
---@field log? boolean # With `true`, the source is the log of the node, as in `{ c.n1, log = true }`.
---@field terminal? string # A line to type into the terminal, which is shown with its output
---@field text? string # Any text, as in `{ "A heading", text = output }`
---@field only? string|Node|(string|Node)[] # Only the lines that match one of these Lua patterns or nodes are shown.
---@field last? integer # Only this many lines at the end are shown.

--[=[
```lua
local info = figure { "evidence", { c.n1, "CLUSTER INFO", only = "state" }, { c.n1, "CLUSTER NODES", only = c.n2 } }
beat "*n1* reports `cluster_state:ok`, and its link to *n2* is `connected`."
  expect(info:find "cluster_state:ok", "the cluster is up")
local count = figure { "evidence", { terminal = "redis-cli -h n1 cluster nodes | grep -c master" } }
beat "It lists `3` primaries."
  expect(count == "3\n", "three primaries")
```
]=]

---@class BranchSpec
---@field [1] string # The title.
---@field note? string # A remark beside the title
---@field result? string # A good or a bad outcome, shown below the figure
---@field harm? string # A good or a bad outcome, shown below the figure

---Returns a recording of the figure since the last call of `figure`. Its first entry is a title. `figure { "branches", left, right }`
---then shows two recordings side by side, each with room for about three actors.
---
---Both are made in the same run, so restore the cluster before you begin the second. If `right` is a title instead of a recording, that
---side animates the following steps. Otherwise a phone opens at `left`, unless the step quotes only the title of `right`.
---
---```lua
---figure { "cluster", c.n1 }
---c.n1:kill()
---local crash = branch { "A crash", harm = "Its memory is lost" }
---c.n1:restart()
---c.n1:wait_ready "10s"
---figure { "cluster", c.n1 }
---figure { "branches", crash, "A freeze" }
---beat "In both cases, *n1* stops replying."
---  c.n1:freeze()
---```
---@param spec string|BranchSpec
---@return integer
function branch(spec) end

--[=[
## Questions
]=]

---@class PredictOptions
---@field [1] string # The question.
---@field name? string # The heading of the question's column in a table of a class's answers
---@field choices string[] # Two to five choices
---@field answer integer|fun(): integer? # The number of the correct choice. If the learner's faults can change it, give a function, which is called when the answer is shown.
---@field why? string[] # A reason for each choice, which is shown with the answer

---@class Question
local Question = {}

---`predict` asks what will happen next, and returns a question, whose text is the first entry. The window pauses until the learner
---chooses, and the choice never affects the run.
---@param question PredictOptions
---@return Question
function predict(question) end
---`reveal` shows the answer. In a scenario that never calls it, the answer appears at the next step.
---
---```lua
---local question = predict { "Which node will own slot 0?", choices = { "n1", "another node" },
---                           answer = function() return c:owner(0) == c.n1 and 1 or 2 end }
---c.n1:kill()
---wait_until(function() return c:owner(0) end, "30s")
---question:reveal()
---```
function Question:reveal() end

---@class ExerciseOptions
---@field [1] string # The name of the setting that gives the answer.
---@field question string # The text of the question
---@field type? "choice"|"cards"|"order"|"number"|"duration"|"word" # One of the types above. By default it is guessed from `answer`, but never as `"order"`.
---@field answer? number|string|string[]|Duration # The solution
---@field low? number|string|Duration # The range of correct answers, instead of `answer`
---@field high? number|string|Duration # The range of correct answers, instead of `answer`
---@field why? string|string[] # The explanation after a wrong answer, or a list with one for each card
---@field hint? string # A text that is shown instead of `why`. A lesson shows it after the first wrong answer, and `why` after the second.
---@field cards? string[] # In a lesson, the text of each card
---@field choices? (string|string[])[] # Two to six labels, which get the letters a, b and so on, or entries `{ letter, label }`
---@field play? fun(card: integer): string # In a lesson, a function that simulates the card with the given number, and returns a sentence about the outcome

---Asks a graded question, whose name is the first entry. The student answers in the window of a lesson, or with `--set name=answer`.
---Returns whether the answer is correct, or `nil` if there is none. A wrong answer counts as a failed check.
---
---| `type` | Solution | Points |
---|---|---|---|
---| `"choice"` | The number or label of one of `choices` | One |
---| `"cards"` | A letter for each of several cases, called cards, as in `"nyn"` for no, yes, no | One for each card |
---| `"order"` | The letters of the steps in the right order, as in `"cab"` | One for each step in its place |
---| `"number"`, `"duration"` | A value or a range | One |
---| `"word"` | A text, or a list of synonyms. Case, spaces and commas are ignored. | One |
---
---The solution must not depend on the student's answer, or `slotscope grade` rejects the exercise.
---
---```lua
---c.n1:kill()
---local took = wait_until(function() return c:owner(0) end, "30s")
---exercise { "guess", question = "How long is slot 0 without an owner?", low = took * 0.8, high = took * 1.2,
---           why = "Detection takes 1 to 1.5 node timeouts, and the election 0.5 to 1.5 s." }
---exercise { "survives", question = "Does a cluster of three shards survive the crash of one primary? Of two at once?", answer = "yn",
---           why = { "Two of three are a majority.", "One of three is not a majority." } }
---```
---@param options ExerciseOptions
---@return boolean? correct
function exercise(options) end

--[=[
## Your turn

With `knob` and `challenge`, the learner acts in a lesson. Each attempt, called a *try*, is simulated in a temporary copy of the run
and animated without pauses. The button *Show me* plays the `solution`, and `slotscope grade` gives one point for a win.

The first two entries of both functions are a name for `--set` and the sentence that states the goal.
]=]

---@class KnobOptions
---@field [1] string # The name of the setting that gives the first value.
---@field [2] string # The goal.
---@field label? string # The word beside the control, by default the name
---@field start any # The value with which the lesson itself calls `run` once, unless `--set` overrides it. The lesson continues from that state, whatever the learner tries.
---@field from? number|DurationLike # The range, step and unit of a slider over numbers or durations
---@field to? number|DurationLike # The range, step and unit of a slider over numbers or durations
---@field step? number|DurationLike # The range, step and unit of a slider over numbers or durations
---@field unit? string # The range, step and unit of a slider over numbers or durations
---@field choices? (string|number|any[])[] # A menu of two to five values, or entries `{ value, label }`. Without `from` or `choices`, the learner gets a text field.
---@field solution any # A value that wins
---@field measures? KnobMeasure[] # One or two charts that plot the results of all tries over the slider's range
---@field examples? any[] # The values that exported slides plot, by default both ends of the slider
---@field forecast? TurnForecast # A [question](#forecasts) before each try
---@field run fun(value: any): string, boolean?, table? # A function that simulates a value. It returns a sentence, `true` for a win, and a list with a value for each chart.

---A chart is `{ title, note, max = value }`, with an optional note and these fields:
---@class KnobMeasure
---@field [1] string # The title of a curve.
---@field [2]? string # What it plots.
---@field max number|DurationLike # The top of the axis
---@field at_least? number|DurationLike # A threshold that a try must meet to win
---@field at_most? number|DurationLike # A threshold that a try must meet to win
---@field rival? string # A label for the threshold's line, such as `"one server"`
---@field unit? string # The unit of the numbers

---Lets the learner choose a value.
---
---```lua
---beat "*n1* is about to stall."
---knob { "stall", "Find a stall that replaces *n1*.", start = "1s", from = "1s", to = "30s", solution = "30s",
---  run = function(span)
---    c.n1:freeze()
---    wait(span)
---    c.n1:thaw()
---    if c:owner(0) == c.n1 then return "*n1* still owns its slots." end
---    return "Its replica has taken over.", true
---  end }
---```
---@param options KnobOptions
function knob(options) end

---@class ChallengeOptions
---@field [1] string # The name of the setting that gives the moves.
---@field [2] string # The goal.
---@field moves any[][] # Up to twelve entries `{ label, function }`. If a function returns `false`, the remaining moves are skipped.
---@field limit? integer # The greatest number of moves in one try
---@field label? string # The heading of the moves
---@field hint? string # The text after a failed try
---@field solution string # The letters of moves that win, where `a` is the first move
---@field forecast? TurnForecast # A [question](#forecasts) before each try
---@field judge fun(letters: string): string, boolean?, table? # A function that receives the letters after the moves have run. It returns a sentence, and `true` for a win.

---Lets the learner pick a sequence of moves, which run one second apart. On the command line, `--set stop=ab` plays the first two moves
---of the example.
---
---To grade the sequence against a fixed answer, follow the challenge with an `exercise` of the same name.
---
---```lua
---beat "Each primary has a replica."
---challenge { "stop", "Stop this cluster with two crashes.", limit = 2, solution = "ab", hint = "Which nodes vote?",
---  moves = { { "Crash n1", function() c.n1:kill() end }, { "Crash n2", function() c.n2:kill() end },
---            { "Crash n4", function() c.n4:kill() end } },
---  judge = function()
---    wait "60s"
---    if c.n3:state() == "ok" then return "The cluster has recovered." end
---    return "It stays down.", true
---  end }
---```
---@param options ChallengeOptions
function challenge(options) end

--[=[
### Forecasts
]=]

---With `forecast = { question, choices = {...} }`, a try wins only if the learner also predicts its result. `run` or `judge` names the
---choice that came true, as in `return sentence, true, { forecast = 2 }`. The fields `right` and `wrong` replace the default feedback.
---
---In `--set`, the forecast is a letter after `@`, as in `stop=ab@b`. `slotscope grade` rejects an answer without one.
---@class TurnForecast
---@field [1] string # The question that precedes each try.
---@field choices string[]
---@field right? string
---@field wrong? string

--[=[
## Labs

A scenario that calls `goal` is a lab, in which the learner types commands into the terminal. It cannot call `beat`. Under
`slotscope run`, Slotscope types each solution itself, and it is an error if that does not meet the goal within ten minutes.
]=]

---@class LabSpec
---@field [integer] string # The short name of each goal.
---@field rule? LabCheck

---Names the lab's one to eight goals, with up to 20 characters each. Call it before any virtual time passes.
---
---The optional function `rule` tests a condition that must hold throughout the lab. It returns nothing while the condition holds, and
---otherwise feedback such as `lab.failed(text)`.
---@class Lab
---@overload fun(spec: LabSpec)
lab = {}

---@class GoalSpec
---@field [1]? string # What to do.
---@field hints? LabText[] # Two hints: one with the idea, and one with the command
---@field solution? LabText # The command lines that meet the goal, which are also the third hint
---@field check? LabCheck # A function that returns `true` if the goal is met, and otherwise feedback or nothing. A second result replaces `solution`.
---@field why LabText # The explanation that is shown when the goal is met
---@field evidence? EvidenceSpec[] # A list of lines of output that the learner must find and select first
---@field concealed? boolean # With `true`, the figure shows only what the learner's commands have revealed.
---@field keys? string[] # Up to six keys that the figure draws
---@field shows? "votes"|"members" # `"votes"` adds the last election to the figure, and `"members"` shows which nodes know each other.

---An entry of `evidence` has a text, `hints`, a `solution`, a `check` and optionally `why`. Its `check` receives the selected line and
---the command that printed it.
---@class EvidenceSpec
---@field [1] string # Which line of output to select.
---@field hints LabText[]
---@field solution LabText
---@field check fun(line: string, command: LabLine): any
---@field why? string

---A hint, `solution` and `why` can be functions. Like `check`, they receive what the learner has typed since the previous goal:
---@class LabTyped
---@field lines LabLine[] # The command lines that have finished
---@field last LabLine # The last line typed for this goal. Its fields are empty if there is none.
---@field requests LabRequest[] # The requests that were sent, except those of `redis-cli --cluster`

---A request has a `node`, its `words`, the `command` in upper case, a `reply` and an `error`, which is `""` if there was none.
---@class LabRequest
---@field node? Node
---@field command string
---@field words string[]
---@field reply? any
---@field error string

---A line has its `text`, its `output`, the subcommand of `--cluster` in `tool`, and the fields of its last request.
---@class LabLine: LabRequest
---@field text string
---@field output string
---@field tool? string

---Shows the next goal, whose text is the first entry. Returns when the learner has met it and chooses to continue.
---@param spec GoalSpec
function goal(spec) end

---@class LabVerdict

---`miss` returns the feedback for a mistake that the learner can correct.
---@param text string
---@param ... any
---@return LabVerdict
function lab.miss(text, ...) end
---`progress` returns the feedback for a correct step that does not meet the goal yet.
---@param text string
---@param ... any
---@return LabVerdict
function lab.progress(text, ...) end
---`waiting` says that the learner only has to wait for about `time`.
---@param time DurationLike
---@param text string
---@param ... any
---@return LabVerdict
function lab.waiting(time, text, ...) end
---`failed` says that the goal can no longer be met.
---
---A goal's `check` returns these values. Their text is formatted as by `string.format`.
---@param text string
---@param ... any
---@return LabVerdict
function lab.failed(text, ...) end

---Returns the string value of a key, or `nil`, without sending a request. The node defaults to the key's owner.
---@param key string
---@param node? Node
---@return string?
function lab.value(key, node) end

---Checks that the cluster is in the state that the next goal needs. If the condition is false, that goal fails with this text, and the
---learner can restart it.
---@param condition any
---@param text string
---@param ... any
function lab.assume(condition, text, ...) end

---`continue` moves on from a goal that has been met.
function lab.continue() end
---`evidence` selects a line of output.
---@param line string
function lab.evidence(line) end
---`solve` types the solution of the present goal.
---
---The window calls these functions for the learner, so a scenario does not need them.
function lab.solve() end

--[=[
## Pictures

In a scenario that is not a lesson, a picture replaces the nodes in the window until the next picture. `slotscope run` shows no
pictures.
]=]

picture = {}

---Removes the current picture.
function picture.none() end

---@class KeyPictureOptions
---@field [integer] Key # One to three keys.
---@field upto? "key"|"number"|"bits"|"slot"|"owner"

---Shows how one to three keys are mapped to their owners. `upto` ends the drawing at `"key"`, `"number"`, `"bits"`, `"slot"` or
---`"owner"`.
---@param options KeyPictureOptions|string
function picture.key(options) end

---@class BarsPictureOptions
---@field [integer] (string|number|Node)[] # One to eight rows: a name and its values.
---@field title string
---@field unit? string
---@field names? string[]

---Shows a bar chart with a `title` and up to eight rows. `unit` follows each number, and `names` labels the bars if a row has two or
---three.
---
---```lua
---picture.bars { title = "Slots of each primary", unit = "slots", { "n1", c.n1:slots() }, { "n2", c.n2:slots() } }
---picture.bars { title = "Keys that move", unit = "%", names = { "modulo hashing", "slots" },
---               { "3 to 4 servers", 75, 25 }, { "4 to 5 servers", 80, 20 } }
---```
---@param options BarsPictureOptions
function picture.bars(options) end

---@class BoxesPictureOptions
---@field keys string # A pattern such as `"user:{1..10000}"`
---@field servers (string|Node)[] # Two to eight names
---@field filled? integer # The number of servers that existed when the keys were stored
---@field misses? boolean # With `true` and `filled`, the keys that a client now seeks on another server are marked.
---@field slots? boolean # With `true`, the keys are placed by slot, and `servers` names nodes of the cluster.

---Shows which server holds which keys, if a key's server is its hash modulo the number of servers.
---@param options BoxesPictureOptions
function picture.boxes(options) end

---Shows the slot maps of a list of one to three clients, and outlines the ranges that are out of date. An entry can also be
---`{ name, caption, map }`, where `map` is a table from slots to nodes.
---@param options (Client|table)[]
function picture.maps(options) end

---@class ReceiptsPictureOptions
---@field [integer] Client # One or two clients with a workload.
---@field compare? boolean

---Draws a mark for each write of one or two clients that is acknowledged from now on. With `compare = true`, it crosses out the lost
---ones.
---@param options ReceiptsPictureOptions
function picture.receipts(options) end
