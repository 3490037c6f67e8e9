---@meta
-- The scenario API of Slotscope, for the Lua language server. docs/reference/lua.md describes the editor setup.
-- tests/scenarios/scripts/definitions.lua compares this file with the implementation.

-- Basic types, and the functions for durations and keys

---A duration value, or a string such as "500ms", "5s" or "1 min 30 s".
---@alias DurationLike Duration|string

---A number from 0 to 1, or a string such as "5%".
---@alias Fraction number|string

---A number of bytes, or a string such as "10MB".
---@alias Bytes number|string

---@alias Key string|number

---@alias Profile "redis-7.0"|"redis-8.6"|"valkey-9.1"|string

---The hosts on one side of a network fault. A string names a zone, a node or a client.
---@alias Side Node|Client|Cluster|string|(Node|Client)[]

---A length of virtual time. It can be compared with a string by <, <=, > and >=.
---@class Duration
---@operator add(DurationLike): Duration
---@operator sub(DurationLike): Duration
---@operator mul(number): Duration
---@operator div(number): Duration
---@operator div(DurationLike): number
local Duration = {}

---@return number
function Duration:seconds() end

---@return number
function Duration:ms() end

---Converts a string to a duration value.
---@param value DurationLike
---@return Duration
function duration(value) end

---The virtual time since the start of the run.
---@return Duration
function now() end

---The hash slot of a key.
---@param key Key
---@return integer slot
---@return string hashed_part
function slot_of(key) end

---The CRC16 of a key, or of its hash tag if it has one.
---@param key Key
---@return integer
function hash_of(key) end

-- Functions that narrate the run and check its results

---Sets the title of the scenario. Further arguments are formatted as by string.format.
---@param text string
---@param ... any
function title(text, ...) end

---Starts a chapter.
---@param text string
---@param ... any
function step(text, ...) end

---Adds a sentence to the narration.
---@param text string
---@param ... any
function say(text, ...) end

---Adds values of any type to the narration.
---@param ... any
function print(...) end

---Sets the playback speed of the viewer, from 1 to 200. The run does not change.
---@param factor integer
function pace(factor) end

---Records a check. A failed check sets exit status 1, and the scenario continues.
---@param condition any
---@param text string?
---@param ... any
---@return boolean passed
function expect(condition, text, ...) end

---Records a result, which sweeps collect.
---@param name string
---@param value any
function report(name, value) end

---Checks a condition throughout the run. Without a function, `name` is a protocol rule or "protocol".
---@param name string
---@param holds (fun(): any, string?)?
---@return Task
function invariant(name, holds) end

---@class PredictOptions
---@field [1] string The question.
---@field name? string Its column in a class table; by default "prediction N".
---@field choices string[] Two to five choices.
---@field answer integer|fun(): integer? # The number of the correct choice.
---@field why? string[] One reason for each choice.

---Asks the audience what will happen next.
---@param question PredictOptions
---@return Question
function predict(question) end

---@class Question
local Question = {}

---Shows the answer to a question that `predict` has asked.
function Question:reveal() end

---@class ExerciseOptions
---@field [1] string The name of the setting that gives the answer.
---@field question string
---@field type? "choice"|"cards"|"order"|"number"|"duration"|"word" By default, it is inferred from the key.
---@field answer? number|string|string[]|Duration A list gives a word and its synonyms.
---@field low? number|string|Duration With `high`, the range of correct answers.
---@field high? number|string|Duration
---@field why? string|string[] Shown after an incorrect answer.
---@field hint? string Shown instead of `why` after an incorrect answer.
---@field cards? string[] In a lesson: one case for each letter of the answer.
---@field choices? (string|string[])[] The label of each choice, or its letter and its label.
---@field play? fun(card: integer): string Plays a card, and says what happened.

---Asks a question that is answered with --set, or in the window of a lesson.
---@param options ExerciseOptions
---@return boolean? correct
function exercise(options) end

-- Functions for lessons

---Starts a beat: one sentence of a lesson, which is shown while the following statements are animated. Takes the arguments of `say`.
---@param text string
---@param ... any
function beat(text, ...) end

---Runs a function without showing it in the lesson, and returns its results. Virtual time passes as usual.
---@param fn function
---@return any ...
function backstage(fn) end

---@class EvidenceSource
---@field [1]? Node|Client|string Who sends or receives the command; with `text`, it can be the heading.
---@field [2]? string The command or the heading.
---@field log? boolean Shows the node's log.
---@field terminal? string Shows this line of the terminal, and its output.
---@field text? string Is shown instead of a reply.
---@field only? string|Node|(string|Node)[] Keeps the lines that match a pattern or are about a node.
---@field last? integer Keeps so many lines at the end.

---@class FigureSpec
---@field clock? boolean false: the header does not show how much time passes
---@field [1] "cluster"|"branches"|"slots"|"migration"|"sequence"|"gossip"|"election"|"queue"|"chart"|"evidence"
---@field [integer] Node|Client|Cluster|Node[]|EvidenceSource|string|integer The actors, the sources of evidence, or two branches.
---@field keys? string|string[] The keys to draw.
---@field show? string|string[] Optional parts to draw; for a chart, its measures or results.
---@field hide? string|string[] Parts to leave out.
---@field title? string
---@field steps? string[] The steps of a procedure, drawn above the figure.
---@field current? integer The number of the step in progress.
---@field slot? integer The slot of a "slots" or "migration" figure.
---@field [string] any Further options of the kind.

---Chooses the figure for the following beats.
---@param options FigureSpec
---@return string ... The whole output of each source of evidence.
function figure(options) end

---@class BranchSpec
---@field [1] string The title.
---@field note? string Beside the title.
---@field result? string A good outcome, below the figure.
---@field harm? string A bad one.

---Keeps the part of the run since the last call of `figure`, so that `figure { "branches", left, right }` can show two such parts side by side.
---@param spec string|BranchSpec
---@return integer
function branch(spec) end

---@class TakeawaySpec
---@field [1] string The title.
---@field [2] string The sentence.
---@field [integer] Node|Client|Cluster|string The objects that illustrate it.

---Adds one of at most three statements to the summary at the end of a lesson.
---@param statement TakeawaySpec
function takeaway(statement) end

---@class TurnForecast
---@field [1] string The question that precedes each try.
---@field choices string[]
---@field right? string Replaces "Your forecast was right."
---@field wrong? string Replaces "Your forecast was wrong."

---@class KnobMeasure
---@field [1] string The title of a curve.
---@field [2]? string What it plots.
---@field max number|DurationLike The top of its scale.
---@field at_least? number|DurationLike A goal.
---@field at_most? number|DurationLike A goal.
---@field rival? string Whose value the goal is; labels its line.
---@field unit? string Follows a number.

---@class KnobOptions
---@field [1] string The name of the setting that gives the first value.
---@field [2] string The goal.
---@field label? string Beside the control; by default the name.
---@field start any The value of the first run.
---@field from? number|DurationLike With `to`, the range of a slider.
---@field to? number|DurationLike
---@field step? number|DurationLike
---@field unit? string Follows a number.
---@field choices? (string|number|any[])[] The values of a menu, each alone or with a label.
---@field solution any A value that wins.
---@field measures? KnobMeasure[] One or two curves over a slider.
---@field examples? any[] The tries that slides show on the curves; by default both ends.
---@field forecast? TurnForecast
---@field run fun(value: any): string, boolean?, table? Plays a scene; returns a sentence, true for a win, and the measures and `forecast`.

---Lets the learner choose a value with a slider, a menu or a text field.
---@param options KnobOptions
function knob(options) end

---@class ChallengeOptions
---@field [1] string The name of the setting that gives the moves.
---@field [2] string The goal.
---@field moves any[][] The label and the function of each move.
---@field limit? integer The most moves in one try.
---@field label? string The heading of the moves.
---@field hint? string
---@field solution string The letters of moves that win.
---@field forecast? TurnForecast
---@field judge fun(letters: string): string, boolean?, table? Returns a sentence, true for a win, and `{ forecast = choice }`.

---Lets the learner choose moves, and judges the result.
---@param options ChallengeOptions
function challenge(options) end

---Rounds a number or a duration for a sentence, as in "57,000" or "7 seconds".
---@param value number|DurationLike
---@param words? table<string, string> Replacements for its English words and separators, as in `{ seconds = "Sekunden", ["."] = "," }`.
---@return string
function about(value, words) end

-- Functions for labs

---@class LabVerdict

---@class LabRequest
---@field node? Node
---@field command string The first word, in upper case.
---@field words string[]
---@field reply? any
---@field error string Empty if there was none.

---A command line that has finished in the terminal. The inherited fields describe the last Redis request that it sent.
---@class LabLine: LabRequest
---@field text string
---@field output string
---@field tool? string The subcommand of `--cluster`.

---What the learner has typed since the previous goal was met.
---@class LabTyped
---@field lines LabLine[]
---@field last LabLine Its strings are empty before the first line.
---@field requests LabRequest[]

---@alias LabText string|fun(typed: LabTyped): string?
---@alias LabCheck fun(typed: LabTyped): any, string?

---@class LabSpec
---@field [integer] string The short name of each goal.
---@field rule? LabCheck Its verdict takes precedence over the check of every goal.

---Declares a lab and the names of its goals.
---@class Lab
---@overload fun(spec: LabSpec)
lab = {}

---@class EvidenceSpec
---@field [1] string Which line of output to select.
---@field hints LabText[] The idea and the command.
---@field solution LabText Command lines that print the line.
---@field check fun(line: string, command: LabLine): any
---@field why? string

---@class GoalSpec
---@field [1]? string What to do.
---@field hints? LabText[] The idea and the command.
---@field solution? LabText Command lines; the third hint.
---@field check? LabCheck Returns true or a verdict, and optionally the lines to type next.
---@field why LabText Explains the result.
---@field evidence? EvidenceSpec[] Lines to find first.
---@field concealed? boolean The figure shows only what commands have revealed.
---@field keys? string[] The keys that the figure draws.
---@field shows? "votes"|"members" What the figure adds.

---Shows the next goal of a lab, and waits until it is met.
---@param spec GoalSpec
function goal(spec) end

---Returns the verdict for a mistake that the learner can correct.
---@param text string
---@param ... any
---@return LabVerdict
function lab.miss(text, ...) end

---Returns the verdict for a correct step that does not meet the goal yet.
---@param text string
---@param ... any
---@return LabVerdict
function lab.progress(text, ...) end

---Returns the verdict that the learner only has to wait.
---@param time DurationLike
---@param text string
---@param ... any
---@return LabVerdict
function lab.waiting(time, text, ...) end

---Returns the verdict that the goal can no longer be met.
---@param text string
---@param ... any
---@return LabVerdict
function lab.failed(text, ...) end

---Fails the next goal of the lab, with `text` as the reason, unless the condition holds.
---@param condition any
---@param text string
---@param ... any
function lab.assume(condition, text, ...) end

---Reads a string from the memory of a node, by default the key's owner, without a request.
---@param key string
---@param node? Node
---@return string?
function lab.value(key, node) end

---Moves on from a goal that has been met to the next one, as the learner would.
function lab.continue() end

---Selects a line of terminal output as the evidence that the goal asks for, as the learner would.
---@param line string
function lab.evidence(line) end

---Types the solution of the present goal.
function lab.solve() end

-- Functions that show a diagram in a scenario that is not a lesson

picture = {}

---Removes the current picture.
function picture.none() end

---@class KeyPictureOptions
---@field [integer] Key One to three keys.
---@field upto? "key"|"number"|"bits"|"slot"|"owner"

---Shows how a key is mapped to its slot and owner.
---@param options KeyPictureOptions|string
function picture.key(options) end

---@class BarsPictureOptions
---@field [integer] (string|number|Node)[] One to eight rows: a name and its values.
---@field title string
---@field unit? string
---@field names? string[] Two or three series.

---Shows a bar chart.
---@param options BarsPictureOptions
function picture.bars(options) end

---@class BoxesPictureOptions
---@field keys string A pattern such as "user:{1..10000}".
---@field servers (string|Node)[]
---@field filled? integer The number of servers that hold the keys.
---@field misses? boolean Marks keys that a client would look up on another server.
---@field slots? boolean Places each key on the owner of its slot.

---Shows which server holds which keys.
---@param options BoxesPictureOptions
function picture.boxes(options) end

---@class ReceiptsPictureOptions
---@field [integer] Client One or two clients with a workload.
---@field compare? boolean Crosses out lost writes.

---Shows a symbol for each write of one or two workloads that is acknowledged from now on.
---@param options ReceiptsPictureOptions
function picture.receipts(options) end

---Shows the slot maps of one to three clients, or of entries { name, label, map }.
---@param options (Client|table)[]
function picture.maps(options) end

-- Functions for virtual time and concurrent tasks

---Advances virtual time.
---@param time DurationLike
function wait(time) end

---Waits until the function returns a true value. Returns nil on timeout.
---@param condition fun(): any
---@param limit DurationLike?
---@return Duration? elapsed
function wait_until(condition, limit) end

---Runs a function in a new task.
---@param fn function
---@param ... any
function spawn(fn, ...) end

---Calls a function at this time of the run.
---@param time DurationLike
---@param fn function
function at(time, fn) end

---Calls a function periodically, until it returns false.
---@param time DurationLike
---@param fn fun(): boolean?
---@return Task
function every(time, fn) end

---A trace record. Its other fields depend on the type (docs/reference/trace.md).
---@class Event
---@field time Duration
---@field type string
---@field node? Node|Client
---@field [string] any

---Calls a function for every event of a type, such as "election_won".
---@param event string
---@param fn fun(event: Event)
---@return Task
function on(event, fn) end

---@class Task
local Task = {}

---Stops the background task that `every`, `on`, `invariant` or `nemesis` has returned.
function Task:stop() end

-- The inputs of a run: seed, settings and server version

---The value of --seed.
---@type integer
seed = 0

---The value of --set name=value, converted to the type of the default.
---@generic T
---@param name string
---@param default T
---@return T
function setting(name, default) end

---Changes all random numbers from this point on.
---@param number integer
function reseed(number) end

---@class ReplayOptions
---@field seed? integer
---@field settings? table<string, string>
---@field actions? table[] each is a time and a function
---@field ends? DurationLike

---Repeats a run of the window. *Save as* writes this call at the top of a scenario.
---@param options ReplayOptions
function replay(options) end

---@class ProfileOptions
---@field name? Profile
---@field rules? table<string, boolean> # Enables or disables single rules.
---@field node? Node Changes only this node.

---Selects the server version that the nodes simulate.
---@param options ProfileOptions|Profile
function profile(options) end

-- Nodes and their methods

---@class MachineOptions
---@field core_speed? number Relative to the reference core.
---@field cores? integer
---@field memory? Bytes
---@field bandwidth? Bytes Per second.
---@field boot_time? DurationLike
---@field fork_time? DurationLike Per GB of data.
---@field fsync_time? DurationLike
---@field price? number Per hour.

---The hardware of a node. Unlimited resources are nil.
---@class Machine
---@field core_speed number
---@field cores? integer
---@field memory? integer
---@field bandwidth? integer
---@field boot_time Duration
---@field fork_time Duration
---@field fsync_time? Duration Nil unless the scenario has set it.
---@field price number

---Every directive of redis.conf is also an option, with _ in place of -.
---@class ServerOptions
---@field conf? string The text of a redis.conf.
---@field files? table<string, string> # The files that `conf` includes, by name.
---@field node_timeout? DurationLike cluster-node-timeout.
---@field machine? MachineOptions
---@field profile? Profile
---@field ip? string
---@field port? integer With `ip`, the port of the first node.
---@field [string] any

---@class NodeOptions: ServerOptions
---@field name? string
---@field zone? string
---@field real_port? integer The port under `slotscope serve`.

---Starts one node, from options or from the text of a redis.conf.
---@param options NodeOptions|string
---@return Node
function node(options) end

---The node or client with this name.
---@param name string
---@return Node|Client
function find(name) end

---@class Node
---@field name string
---@field zone string
---@field ip string
---@field port integer
local Node = {}

---Sends a command on a new connection.
---@param ... string|number
---@return any reply
---@return string? error
function Node:call(...) end

---Sends each line as a command, and narrates it as redis-cli prints it.
---@param text string
---@return string? output
function Node:cli(text) end

---@class TerminalOptions
---@field background? boolean Queues the lines and returns at once.
---@field node? Node|string A Redis command at the shell's prompt starts redis-cli for this node.
---@field action? boolean Only shows the line, as the equivalent of an action.

---Types lines into the terminal, and waits for the prompt after each.
---@param text string
---@param options? TerminalOptions
---@return string output
---@return integer? status nil while the program waits for input
---@return string notes
function terminal(text, options) end

---@class ConnectOptions
---@field port? integer The plain or the TLS port. Default: that of the cluster.

---Opens a persistent connection.
---@param options? ConnectOptions
---@return Connection
function Node:connect(options) end

---Sends CLUSTER MEET to this node, with the address of `other`.
---@param other Node
---@return string reply
function Node:meet(other) end

---Sends CLUSTER FORGET to this node, with the ID of `other`.
---@param other Node
---@return string reply
function Node:forget(other) end

---Sends CLUSTER ADDSLOTS.
---@param ... integer
---@return string reply
function Node:addslots(...) end

---Sends CLUSTER ADDSLOTSRANGE.
---@param first integer
---@param last integer
---@return string reply
function Node:addslotsrange(first, last) end

---Sends CLUSTER DELSLOTS.
---@param ... integer
---@return string reply
function Node:delslots(...) end

---Sends CLUSTER DELSLOTSRANGE.
---@param first integer
---@param last integer
---@return string reply
function Node:delslotsrange(first, last) end

---Sends CLUSTER REPLICATE.
---@param primary Node
---@return string reply
function Node:replicate(primary) end

---Sends CLUSTER SET-CONFIG-EPOCH.
---@param epoch integer
---@return string reply
function Node:set_config_epoch(epoch) end

---@class FailoverOptions
---@field force? boolean
---@field takeover? boolean

---Sends CLUSTER FAILOVER.
---@param options FailoverOptions?
---@return string? reply
---@return string? error
function Node:failover(options) end

---Sends CLUSTER SETSLOT.
---@param slot integer
---@param state "importing"|"migrating"|"node"|"stable"
---@param other Node?
---@return string? reply
---@return string? error
function Node:setslot(slot, state, other) end

---@class CredentialOptions
---@field user? string
---@field password? string|integer

---Sends MIGRATE to move keys to the node `to`. The keys may be followed by a table of credentials.
---@param to Node
---@param ... string|CredentialOptions
---@return string? reply
---@return string? error
function Node:migrate(to, ...) end

---Moves all keys of an open slot with MIGRATE ... REPLACE.
---@param to Node
---@param slot integer
---@return string? reply
---@return string? error
function Node:migrate_keys(to, slot) end

---Sends a command as an administrator, who needs no password. An error reply also causes a warning.
---@param ... string|number
---@return any reply
---@return string? error
function Node:admin(...) end

---Sets masteruser and masterauth to the credentials of the primary.
---@param primary Node
---@return string? reply
---@return string? error
function Node:set_masterauth(primary) end

---@class KillOptions
---@field power? boolean The same as power_off().

---Sends SIGKILL.
---@param options KillOptions?
function Node:kill(options) end

---Sends SIGTERM.
function Node:terminate() end

---Cuts the power. Connections are not closed, and data without fsync can be lost.
function Node:power_off() end

---@class RestartOptions
---@field wipe? boolean Deletes all files, so the node gets a new ID.
---@field delete_data? boolean Deletes the RDB and AOF files and keeps nodes.conf.
---@field conf? string A new redis.conf.
---@field profile? Profile
---@field ip? string
---@field port? integer
---@field bus_port? integer

---Starts the process, killing it first if it is running.
---@param options RestartOptions?
function Node:restart(options) end

---Waits until the node serves requests. Returns nil on timeout.
---@param limit DurationLike?
---@return Duration? elapsed
function Node:wait_ready(limit) end

---Deletes all files of a stopped node.
function Node:wipe() end

---Deletes the RDB and AOF files of a stopped node.
function Node:delete_data() end

---Replaces nodes.conf of a stopped node.
---@param text string
function Node:write_nodes(text) end

---Replaces redis.conf of a stopped node.
---@param text string
function Node:write_conf(text) end

---Sends SIGSTOP.
function Node:freeze() end

---Sends SIGCONT.
function Node:thaw() end

---Multiplies the time of all work of the process; 1 is normal.
---@param factor number
function Node:slow(factor) end

---@class ClockOptions
---@field ahead? DurationLike
---@field behind? DurationLike

---Skews the system clock. Without options, corrects it.
---@param options ClockOptions?
function Node:set_clock(options) end

---Fills the disk, so that writes to it fail.
function Node:fill_disk() end

---Frees the disk that fill_disk() has filled, so that writes succeed again.
function Node:free_disk() end

---Multiplies the time of fsync, and of writing and reading files. The factor 1 restores normal speed.
---@param factor integer
function Node:slow_disk(factor) end

---Appends this many bytes to the node's replication stream, as writes of clients would.
---@param bytes integer
function Node:feed(bytes) end

---Returns the hardware of the node, after changing the properties that `options` gives.
---@param options MachineOptions?
---@return Machine
function Node:machine(options) end

---The actual state of the node's process, regardless of what other nodes believe.
---@return "running"|"frozen"|"dead"|"absent"
function Node:status() end

---The node ID.
---@return string
function Node:id() end

---The server version that the node simulates, such as "redis-8.6".
---@return string
function Node:version() end

---The node's cluster_state, as in CLUSTER INFO. Like most of the following methods, it returns nil for a stopped node.
---@return "ok"|"fail"|nil
function Node:state() end

---@return "primary"|"replica"|nil
function Node:role() end

---The primary that the node replicates.
---@return Node?
function Node:primary() end

---The number of slots that the node claims.
---@return integer
function Node:slots() end

---The config epoch.
---@return integer?
function Node:epoch() end

---@return integer?
function Node:current_epoch() end

---@class Reason
---@field id string an identifier that never changes, such as "rejoin-delay"
---@field peer? Node
---@field time? Duration when the wait ends, or when the vote was refused

---@class Reasons
---@field state? Reason why cluster_state is fail
---@field election? Reason why this replica has not replaced its primary
---@field vote? Reason why this primary last refused a vote
---@field block? Reason what blocks the server

---The node's present reason for each decision that has one.
---@return Reasons
function Node:reasons() end

---The state of the link to the primary.
---@return "none"|"connect"|"connecting"|"sync"|"connected"|nil
function Node:replication() end

---The replication offset.
---@return integer?
function Node:offset() end

---The owner of a slot according to this node.
---@param slot integer
---@return Node?
function Node:owner(slot) end

---@class Belief
---@field primary boolean
---@field pfail boolean
---@field fail boolean
---@field connected boolean
---@field epoch integer
---@field slots integer
---@field offset integer
---@field follows? Node

---This node's view of another node; nil if it does not know that node.
---@param other Node
---@return Belief?
function Node:sees(other) end

---The output of CLUSTER NODES.
---@return string
function Node:nodes() end

---The fields of CLUSTER INFO.
---@return table<string, string|number>
function Node:info() end

---The contents of nodes.conf.
---@return string
function Node:conf() end

---The server's log so far, in the format of redis-server.
---@return string
function Node:log() end

---@class Connection
local Connection = {}

---Sends a command.
---@param ... string|number
---@return any reply
---@return string? error
function Connection:call(...) end

---Sends each line as a command, and narrates it as redis-cli prints it.
---@param text string
---@return string? output
function Connection:cli(text) end

---@class Message
---@field kind "message"|"pmessage"|"smessage"|"sunsubscribe"
---@field channel string
---@field payload string? nil for "sunsubscribe"
---@field pattern string? of a "pmessage"
---@field time Duration of arrival

---Returns the oldest unread Pub/Sub message, and waits for one if necessary.
---@param timeout DurationLike? default 60 s
---@return Message? message
---@return string? error "timeout", "connection closed" or "connection refused"
function Connection:receive(timeout) end

---Returns all unread Pub/Sub messages, without waiting.
---@return Message[] messages
---@return string? error if the connection has ended
function Connection:messages() end

function Connection:close() end

-- Clusters and their methods

---@class ClusterOptions: ServerOptions
---@field primaries? integer Default: 3.
---@field replicas? integer Per primary. Default: 0.
---@field formed? boolean Starts in the state that create() produces.
---@field zones? integer|string[]|table<string, string|string[]> # A number or names; with `like`, address patterns by zone.
---@field link? NetworkOptions
---@field zone_link? NetworkOptions Between different zones.
---@field name? string Names the nodes name1, name2, ...
---@field prefix? string Replaces "n" in the names of the nodes.
---@field nodes? Node[] Groups existing nodes and starts none.
---@field like? string The output of CLUSTER NODES of a real cluster.
---@field node_options? table<string, table<string, any>> # With like: the profile, conf and directives of single nodes, by name.
---@field keys? integer|table<string, integer> # The number of keys in total or by node. The cluster starts formed.

---Starts the nodes of a cluster. They do not know each other until create().
---@param options ClusterOptions
---@return Cluster
function cluster(options) end

---@class Cluster
---@field nodes Node[]
---@field [integer] Node
---@field [string] Node A member, by name.
---@operator len: integer
local Cluster = {}

---The running node that serves a slot.
---@param slot integer
---@return Node?
function Cluster:owner(slot) end

---Whether all running nodes agree and report cluster_state:ok.
---@return boolean
function Cluster:converged() end

---Why the cluster has not converged.
---@return string?
function Cluster:disagreement() end

---@class ExplainOptions
---@field repairs? boolean with false, no repairs are tried, which is much faster

---@class Cause
---@field id string such as "too-few-voters"
---@field rule string the section of the protocol
---@field nodes (Node|Client)[] the subject first
---@field decisive boolean requests fail because of it, or it prevents or delays a recovery
---@field text string
---@field short string one sentence
---@field reason_id? string the recorded reason from which `short` comes
---@field defect? string a known defect that has led to it or endangers its repair, such as "lost-slot"
---@field defect_text? string the evidence for that defect

---@class RecordedReason
---@field reason_id string such as "failed-owner"
---@field nodes (Node|Client)[] the subjects first
---@field short string the sentence that a caption shows
---@field text string

---@class Quorum
---@field needed integer
---@field able Node[] the primaries that can vote
---@field unable Node[]

---@class RepairStep
---@field command string as an operator types it
---@field lua string the same in a scenario
---@field after Duration since the start of the repair
---@field node? Node nil for a change of the network

---@class Repair
---@field title string
---@field steps RepairStep[]
---@field script string for a shell: the steps with their checks
---@field tested boolean whether it has worked on a branch of the run
---@field takes? Duration on that branch
---@field loss? string what it would lose
---@field warning? string what to check before it is applied

---@class Diagnosis
---@field time Duration
---@field healthy boolean
---@field impact "none"|"degraded"|"down"
---@field clients string what clients experience
---@field causes Cause[] the most important first
---@field reasons RecordedReason[] what else the nodes report
---@field quorum? Quorum if the number of voters matters
---@field outlook "healthy"|"recovers"|"stays"|"unknown"
---@field outlook_source "branch"|"model"|"state" a branch that ran on, an estimate, or a healthy state in which nothing is pending
---@field recovers_in? Duration
---@field lost_keys? integer keys that no memory or disk has any more; nil if the run does not record them
---@field keys_at_risk? integer keys that clients do not see, and that only one node has
---@field needs_repair boolean a cause will remain, whether or not clients notice it
---@field forecast string
---@field repairs Repair[] alternatives, the least harmful first

---Diagnoses the present state, without changing the run.
---@param options? ExplainOptions
---@return Diagnosis
function Cluster:explain(options) end

---The nodes that own slots.
---@return Node[]
function Cluster:primaries() end

---@return Node[]
function Cluster:replicas() end

---@return Node[]
function Cluster:running() end

---@param primary Node
---@return Node[]
function Cluster:replicas_of(primary) end

---@param name string|integer
---@return Node[]
function Cluster:zone(name) end

---The number of cluster bus connections.
---@return integer
function Cluster:links() end

---Counts the running nodes by cluster_state.
---@return integer ok
---@return integer fail
function Cluster:states() end

---@class Cost
---@field so_far number
---@field hour number

---The cost of the cluster's machines: so far, and per hour.
---@return Cost
function Cluster:cost() end

---@class RestartAllOptions
---@field new_addresses? boolean

---Kills all processes at once and starts them again.
---@param options RestartAllOptions?
function Cluster:restart_all(options) end

---Sends a command through a cluster client, which follows redirections.
---@param ... string|number
---@return any reply
---@return string? error
function Cluster:call(...) end

---@param key Key
---@param value string|number
---@param ... string|number Options of SET, such as "EX", 10
---@return string? reply
---@return string? error
function Cluster:set(key, value, ...) end

---@param key Key
---@return string? value
---@return string? error
function Cluster:get(key) end

-- Administrative operations, such as the subcommands of redis-cli --cluster

---@class OperationOptions: CredentialOptions
---@field background? boolean Returns an Operation immediately, in place of the results.
---@field show? boolean Narrates the output.
---@field dies_after? integer Kills the operation after this many commands.

---@class PacedOptions: OperationOptions
---@field pace? DurationLike A delay before each command that changes the cluster.

---@class Operation
---@field sent integer The number of commands sent.
---@field text string The output so far.
---@field waits_for string
local Operation = {}

---Waits for the end of the operation.
---@param limit DurationLike?
---@return any result
---@return string? error
---@return string output
function Operation:wait(limit) end

function Operation:kill() end

---Suspends the operation before its next command.
function Operation:pause() end

---Suspends a multi-step operation, such as rolling_restart, after its current step.
function Operation:stop_after_step() end

---Resumes the operation.
function Operation:go() end

---Runs a finished or killed operation again, in the background.
---@return Operation
function Operation:again() end

---The most recent administrative operation, such as a reshard.
---@return Operation
function Cluster:operation() end

---@class CreateOptions: OperationOptions
---@field replicas? integer

---redis-cli --cluster create.
---@param options CreateOptions?
---@return true|Operation|nil result
---@return string? error
---@return string? output
function Cluster:create(options) end

---redis-cli --cluster check.
---@param options OperationOptions?
---@return boolean|Operation healthy
---@return string[]? problems
---@return string? output
function Cluster:check(options) end

---@class InfoResult
---@field keys integer
---@field primaries { node: Node, keys: integer, slots: integer, replicas: integer }[]

---redis-cli --cluster info.
---@param options OperationOptions?
---@return InfoResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:info(options) end

---@class MoveOptions: PacedOptions
---@field pipeline? integer Keys per MIGRATE. Default: 10.
---@field replace? boolean Overwrites keys that exist on the target.
---@field atomic? boolean Uses atomic slot migration.
---@field plan? boolean Returns a forecast and moves nothing.

---@class MoveResult
---@field slots integer
---@field keys integer
---@field took Duration

---@class Forecast
---@field slots integer
---@field keys integer
---@field bytes integer
---@field takes Duration
---@field moves string
---@field blocked table<Node, { total: Duration, longest: Duration }>

---Moves one slot.
---@param slot integer
---@param to Node
---@param options MoveOptions?
---@return MoveResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function Cluster:move_slot(slot, to, options) end

---@class ReshardOptions: MoveOptions
---@field slots integer|string A count, or a range such as "100-199".
---@field to Node
---@field from? Node|Node[] Default: all other primaries.

---redis-cli --cluster reshard.
---@param options ReshardOptions
---@return MoveResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function Cluster:reshard(options) end

---@class RebalanceOptions: MoveOptions
---@field weights? table<Node, number>
---@field threshold? number In percent. Default: 2.
---@field use_empty? boolean Includes primaries without slots.
---@field by? "slots"|"keys"|"bytes"|"operations"
---@field last? DurationLike With by = "operations", the interval that is measured.

---@class RebalanceResult: MoveResult
---@field nodes? { node: Node, before: number, after: number, slots: integer }[] # Not with by = "slots".
---@field hot? { slot: integer, node: Node, share: number }[] # Not with by = "slots".

---redis-cli --cluster rebalance.
---@param options RebalanceOptions?
---@return RebalanceResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function Cluster:rebalance(options) end

---@class AddNodeOptions: OperationOptions
---@field replica_of? Node|boolean true selects the primary with the fewest replicas.

---redis-cli --cluster add-node.
---@param node (Node|AddNodeOptions)? Without a node, a new one with the settings of the first node is started.
---@param options AddNodeOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function Cluster:add_node(node, options) end

---redis-cli --cluster del-node.
---@param node Node
---@param options OperationOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function Cluster:del_node(node, options) end

---@class FixOptions: OperationOptions
---@field unreachable? boolean Proceeds although primaries are unreachable.
---@field replace? boolean Overwrites keys that exist on the target.

---@class FixResult
---@field open integer
---@field uncovered integer

---redis-cli --cluster fix.
---@param options FixOptions?
---@return FixResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:fix(options) end

---@class RollingRestartOptions: PacedOptions
---@field pause? DurationLike Between two nodes.
---@field conf? string A new redis.conf.
---@field profile? Profile

---@class RestartResult
---@field restarted integer
---@field promoted integer
---@field alone Node[] Primaries that restarted without a replica.
---@field took Duration

---Restarts every node, failing over from each primary first.
---@param options RollingRestartOptions?
---@return RestartResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:rolling_restart(options) end

---@class ResizeOptions: PacedOptions, MachineOptions

---Restarts a node on a different machine, failing over first.
---@param node Node
---@param options ResizeOptions
---@return RestartResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:resize(node, options) end

---Replaces a node and returns the new one.
---@param node Node
---@param options PacedOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function Cluster:replace(node, options) end

---@class DrainResult: MoveResult
---@field heir? Node The replica that was promoted.

---Turns a node into an empty primary.
---@param node Node
---@param options PacedOptions?
---@return DrainResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:drain(node, options) end

---@class ScaleOptions: PacedOptions
---@field primaries? integer
---@field replicas? integer
---@field together? boolean false: new nodes join and synchronize one after another

---@class ScaleResult: MoveResult
---@field nodes integer
---@field joined integer
---@field left integer

---Adds or removes shards and replicas.
---@param options ScaleOptions
---@return ScaleResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:scale(options) end

---@class SpreadResult
---@field promoted integer
---@field moved integer
---@field took Duration

---Restores a layout that survives the loss of any one zone.
---@param options PacedOptions?
---@return SpreadResult|Operation|nil result
---@return string? error
---@return string? output
function Cluster:spread_zones(options) end

---@class DesiredOptions
---@field primaries? integer Requires `replicas`.
---@field replicas? integer
---@field zones? boolean

---@class ReconcileView
---@field primaries integer
---@field reached integer
---@field nodes { node: Node, zone: string, answers: boolean, is_dead: boolean, role: string, primary: Node?, slots: integer, fails: integer }[]

---Performs one action, such as a restart or a failover, that brings the cluster closer to the desired state.
---@param desired DesiredOptions|fun(view: ReconcileView): table?
---@param options PacedOptions?
---@return string? action
---@return string? error
---@return string? output
function Cluster:reconcile(desired, options) end

-- Clients and their workloads

---@class ClientOptions
---@field name? string
---@field zone? string

---Creates a client host without a workload.
---@param options ClientOptions?
---@return Client
function client(options) end

---The relative frequency of each command in a workload.
---@class MixOptions
---@field set? integer
---@field get? integer
---@field mset? integer
---@field mget? integer
---@field del? integer

---@class HotOptions
---@field keys? integer The number of hot keys.
---@field share? Fraction Their share of all operations.

---@class WorkloadOptions: ClientOptions
---@field rate? integer Operations per second. Default: 100.
---@field loops? integer Concurrent closed loops, in place of `rate`.
---@field pipeline? integer
---@field limit? integer Ends after this many operations.
---@field weight? integer The number of requests that one simulated request represents.
---@field keys? string Default: "key:{1..1000}".
---@field in_order? boolean Uses the keys in sequence.
---@field hot? HotOptions
---@field mix? MixOptions Default: only SET.
---@field several? integer Keys per MSET, MGET and DEL. Default: 3.
---@field value_size? integer|integer[] Bytes, or a range { min, max }.
---@field reads? "primaries"|"replicas"
---@field policy? string The client library to imitate.
---@field timeout? DurationLike Default: 1 s.
---@field pause? DurationLike The delay before a retry. Default: 100 ms.
---@field attempts? integer Default: 5.
---@field refresh? boolean false: never reloads the slot map.
---@field refresh_every? DurationLike

---Starts a workload on a new client host.
---@param options WorkloadOptions
---@return Client
function Cluster:client(options) end

---A client host. Its counters exist only if it has a workload.
---@class Client
---@field name string
---@field zone string
---@field ip string
---@field begun integer
---@field under_way integer
---@field acked integer Acknowledged writes.
---@field answered integer Successful reads.
---@field failed integer
---@field unknown integer Failed writes that may have been executed.
---@field moved integer
---@field asked integer
---@field refreshes integer
---@field errors integer Failed attempts.
---@field timeouts integer
---@field refused integer
---@field closed integer
---@field clusterdown integer
---@field tryagain integer
---@field other_errors integer
---@field latency Duration The mean.
---@field p50 Duration
---@field p99 Duration
---@field slowest Duration
local Client = {}

---Opens a connection over the simulated network.
---@param node Node
---@return Connection
function Client:connect(node) end

---Pauses the workload.
function Client:stop() end

---Resumes the workload.
function Client:go() end

---The owner of a slot according to the client's slot map.
---@param slot integer
---@return Node?
function Client:owner(slot) end

---Sends a command, following redirections.
---@param ... string|number
---@return any reply
---@return string? error
function Client:call(...) end

---@param key Key
---@param value string|number
---@param ... string|number Options of SET, such as "EX", 10
---@return string? reply
---@return string? error
function Client:set(key, value, ...) end

---@param key Key
---@return string? value
---@return string? error
function Client:get(key) end

---@class Ledger
---@field acked integer
---@field lost integer
---@field undecided integer Writes of real clients whose fate depends on a failover or a restart.
---@field superseded integer Writes of real clients that were lost, and overwritten, deleted or expired since.
---@field unexplained integer
---@field by_window integer[] Lost writes by cause (docs/reference/clients.md).
---@field writes { number: integer, key: string, value: string?, count: integer, client: Client, by: Node, acked: Duration, window: integer, why: string }[]

---The acknowledged writes that were lost.
---@return Ledger
function Cluster:ledger() end

---The acknowledged writes of this client that were lost.
---@return Ledger
function Client:ledger() end

---@class MeasuresOptions
---@field last? DurationLike Excludes `from` and `to`.
---@field from? DurationLike
---@field to? DurationLike

---Metrics of requests, such as counts and latencies. docs/reference/metrics.md defines each field.
---@class Measures
---@field operations integer
---@field failed integer
---@field denied integer
---@field unknown integer
---@field unanswered integer
---@field pending integer
---@field moved integer
---@field asked integer
---@field p50 Duration
---@field p99 Duration
---@field outage? Duration
---@field discarded? integer
---@field without_service Duration
---@field refused? integer
---@field closed? integer
---@field lag? Duration
---@field bus_bytes? integer
---@field client? Client
---@field program? string The name of a real client.
---@field node? Node
---@field slot? integer

---@class ClusterMeasures: Measures
---@field clients Measures[]
---@field nodes Measures[]
---@field slots Measures[] The busiest first.

---The metrics of the run, or of an interval.
---@param options MeasuresOptions?
---@return ClusterMeasures
function Cluster:measures(options) end

---The metrics of this client.
---@param options MeasuresOptions?
---@return Measures
function Client:measures(options) end

-- Network properties and faults

---@class NetworkOptions
---@field latency? DurationLike
---@field jitter? DurationLike
---@field bandwidth? Bytes Per second.
---@field loss? Fraction

---@class LinkOptions: NetworkOptions
---@field one_way? boolean

---Cuts the network between two groups of hosts. `to` defaults to all other hosts.
---@param from Side
---@param to Side?
---@return Fault
function cut(from, to) end

---Drops the packets that the hosts `from` send to the hosts `to`, but not those in the other direction.
---@param from Side
---@param to Side?
---@return Fault
function one_way(from, to) end

---Cuts the network between these hosts and all others.
---@param nodes Side
---@return Fault
function isolate(nodes) end

---Degrades the network between two groups of hosts.
---@param from Side
---@param to Side?
---@param quality LinkOptions
---@return Fault
function link(from, to, quality) end

---Sets the properties of the network between two zones.
---@param a string
---@param b string
---@param quality NetworkOptions
function zone_link(a, b, quality) end

---@class FirewallOptions
---@field port "bus"|"client"|integer
---@field from? Side Drops only packets from this side.
---@field new_only? boolean Leaves established connections working.

---Drops packets to one port of these nodes.
---@param nodes Side
---@param options FirewallOptions
---@return Fault
function firewall(nodes, options) end

---@class DropMessageOptions
---@field from Node
---@field to Node
---@field kind "PING"|"PONG"|"MEET"|"FAIL"|"PUBLISH"|"AUTH_REQUEST"|"AUTH_ACK"|"UPDATE"|"MFSTART"|"PUBLISHSHARD"|"REPL"
---@field after? DurationLike Only messages sent at this virtual time or later count.
---@field skip? integer So many matching messages pass first.

---@class DelayMessageOptions: DropMessageOptions
---@field by DurationLike

---Drops the next matching message, and resets its connection.
---@param options DropMessageOptions
function drop_message(options) end

---Delays the next matching message, and those behind it on its connection.
---@param options DelayMessageOptions
function delay_message(options) end

---Returns a client that stands for the real clients of `slotscope serve`, so that a network fault can name them.
---@param program? string Only those that have given this name, or use a library of this name.
---@return Client
function real_clients(program) end

---@class DropReplyOptions
---@field from Node
---@field to? Client A result of real_clients. Default: all real clients.
---@field count? integer Default: 1. 0 cancels the drops that wait at this node.
---@field writes_only? boolean Replies to reads pass.

---Executes the next data command of a real client, and resets its connection instead of replying.
---@param options DropReplyOptions
function drop_reply(options) end

---Sends a line to the program of `slotscope serve FILE -- PROGRAM`, and waits for the line that it prints.
---@param line string
---@param timeout? DurationLike Default: 15 s.
---@return string? answer
---@return string? problem Why there is no answer.
function ask(line, timeout) end

---@class PublishOptions
---@field ip string
---@field port? integer Of the first node. Default: 7001.
---@field bus_port? integer
---@field hairpin? boolean false: containers cannot reach the published addresses.

---Puts nodes into containers with published ports.
---@param nodes Side
---@param options PublishOptions
function publish(nodes, options) end

---@class Fault
local Fault = {}

---Ends the fault.
function Fault:heal() end

---Ends one fault, or all of them.
---@param fault Fault?
function heal(fault) end

---The n-th network fault that the scenario created.
---@param number integer
---@return Fault
function fault(number) end

---The bytes sent on the cluster bus so far.
---@return integer
function bus_bytes() end

---@alias FaultKind "kill"|"power_off"|"freeze"|"restart"|"slow"|"fill_disk"|"slow_disk"|"set_clock"|"cut"|"isolate"|"one_way"|"link"|"firewall"|"failover"|"reshard"
---| "migration"
---| "atomic_migration"

---@class NemesisOptions
---@field kinds? FaultKind|FaultKind[] Default: all.
---@field every? DurationLike|DurationLike[] Default: 5 s.
---@field heal? DurationLike|DurationLike[]|false The duration of each fault. Default: 10 s.
---@field slots? integer[] The slots that migrations move. Default: all.
---@field count? integer Ends after this many faults.
---@field stop? DurationLike Stops after this time.
---@field nodes? Node|Node[]|Cluster
---@field zones? string|string[]

---Injects random faults, drawn from the seed.
---@param options NemesisOptions?
---@return Task
function nemesis(options) end

---@class Guarantees
local Guarantees = {}

---Starts writing keys that WAIT confirms, so that check() can later verify that none was lost.
---@return Guarantees
function Cluster:guarantees() end

---The slots of the test keys that Cluster:guarantees() writes.
---@return integer[]
function Guarantees:slots() end

---Checks that the cluster converges, serves every slot, and has every test key whose write WAIT confirmed.
---@return string[] causes
function Guarantees:check() end
