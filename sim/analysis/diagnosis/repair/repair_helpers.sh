# shellcheck shell=sh
# The helper functions of the repair scripts that `slotscope explain` prints (docs/howto/explain.md).
#
# repair_shell.c copies each function that a script needs, together with the comment directly above it. It omits other
# comments. The functions must work in sh, bash and zsh, with the tools of Linux and macOS, and when they are pasted into
# an interactive shell. So they contain no tab, and no "!" before a word. Their names have two words, so that no alias of
# the user replaces one. The script sets $program to redis-cli or valkey-cli, and $tls to --tls or to nothing.
#
# A NODE is IP:PORT. RANGES are the first and last slots of ranges. A key is *stray* if its node does not own its slot.

# --- questions and endings ---

# start_repair: clears the variables of the script, so that none of the calling shell can answer a question.
start_repair() {
  risks='' answer='' accepted='' disputed='' full='' evicting='' replaced='' timed_out='' node_timeout='' total=0
  reported=$(date +%s)
  trap 'abort_repair "interrupted by a signal"' HUP INT TERM
}

# abort_repair [REASON]: ends the script with exit status 1.
abort_repair() {
  printf 'Stopped: %s.\n' "${1:-a command has failed}" >&2
  exit 1
}

# abort_to_diagnose REASON: ends the script because it needs a new diagnosis.
abort_to_diagnose() {
  abort_repair "$1. Collect the lists again, and run slotscope explain"
}

# add_risk SENTENCE: saves a possible loss for the next question.
add_risk() {
  risks=$(printf '%s\n  - %s.' "$risks" "$1")
}

# ask_operator: lists the saved risks, if there are any, and stops unless the answer is yes.
ask_operator() {
  [ -n "$risks" ] || return 0
  printf 'At stake:%s\nType yes to continue: ' "$risks"
  risks=''
  read -r answer || answer=no
  [ "$answer" = yes ] || abort_repair 'not confirmed'
}

# --- waiting ---

# poll_command COMMAND...: repeats the command until it succeeds, and fails after a minute.
poll_command() {
  for _ in $(seq 60); do
    "$@" >/dev/null && return
    sleep 1
  done
  false
}

# wait_for COMMAND...: stops unless the command succeeds within a minute.
wait_for() {
  poll_command "$@" || abort_repair "timeout of $*"
}

# instruct_operator STEP: asks for a step that the script cannot perform.
instruct_operator() {
  printf 'Now %s. The script waits for up to %s s.\n' "$1" "${WAIT_SECONDS:-600}"
}

# await_step COMMAND NODE...: repeats the command until it shows the effect of such a step.
await_step() {
  deadline=$(($(date +%s) + ${WAIT_SECONDS:-600}))
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$deadline" ] ||
      abort_repair "the step has had no effect on $2 within ${WAIT_SECONDS:-600} s"
    sleep 1
  done
}

# --- commands ---

# find_tool PROGRAM: prints the program if it is installed, and otherwise redis-cli.
find_tool() {
  if command -v "$1" >/dev/null; then echo "$1"; else echo redis-cli; fi
}

# with_options PROGRAM ARGUMENT...: runs the client with $CLI_OPTIONS, and fails on an error reply.
with_options() {
  tool=$(find_tool "$1")
  shift
  # zsh does not split a variable into words, but eval does.
  eval "$tool -e ${CLI_OPTIONS-}" '"$@"'
}

# show_command PROGRAM ARGUMENT...: prints a command, and runs it.
show_command() {
  printf '  %s: ' "$*"
  with_options "$@"
}

# query_node NODE ARGUMENT...: sends a command to the node, and prints the reply.
query_node() {
  at=$1
  shift
  with_options "${program:?}" ${tls:+"$tls"} -h "${at%:*}" -p "${at##*:}" "$@"
}

# --- the state of a node ---

# node_lists NODE REGEX: succeeds if a line of its CLUSTER NODES matches.
node_lists() {
  query_node "$1" CLUSTER NODES | grep -E "$2" >/dev/null
}

# check_node NODE REGEX: stops unless a line of its CLUSTER NODES matches.
check_node() {
  node_lists "$@" || abort_to_diagnose "$1 is not as diagnosed: its ID, role or slots differ"
}

# node_serves NODE: succeeds if the node reports cluster_state:ok.
node_serves() {
  query_node "$1" CLUSTER INFO | grep cluster_state:ok >/dev/null
}

# check_serves NODE: stops unless the node serves within a minute.
check_serves() {
  poll_command node_serves "$1" || abort_to_diagnose "the steps are done, but $1 does not report cluster_state:ok"
}

# node_has_saved NODE: succeeds if its last BGSAVE has, and repeats one that has failed.
node_has_saved() {
  case $(query_node "$1" INFO) in
    *last_bgsave_status:ok*) return 0 ;;
    *last_bgsave_status:err*) sleep 4; query_node "$1" BGSAVE ;;
  esac
  false
}

# read_info NODE: saves its INFO in $info.
read_info() {
  info=$(query_node "$1" INFO) || abort_repair
}

# info_field NAME: prints a field of the saved INFO.
info_field() {
  printf '%s\n' "$info" | tr -d '\r' | sed -n "s/^$1://p"
}

# list_databases: prints the databases that have keys in the saved INFO.
list_databases() {
  printf '%s\n' "$info" | sed -n 's/^db\([0-9]*\):.*/\1/p'
}

# keeps_claiming_bit NODE: succeeds if it is Redis before 7.2.4, where a new owner does not clear the not-claiming bit.
keeps_claiming_bit() {
  read_info "$1"
  case $(info_field redis_version) in 7.0.* | 7.2.[0-3]) ;; *) false ;; esac
}

# check_has_keys NODE COUNT: stops if the node has less than half as many keys.
check_has_keys() {
  read_info "$1"
  count=$(info_field 'db[0-9]*' | awk -F= '{ n += $2 } END { printf "%.0f", n }')
  [ $((2 * count)) -ge "$2" ] || abort_repair "$1 has lost keys: it has $count instead of $2"
}

# check_empty NODE: saves a risk if the node has keys, slots or peers.
check_empty() {
  read_info "$1"
  list=$(query_node "$1" CLUSTER NODES) || abort_repair
  [ -z "$(list_databases)$(echo "$list" | grep -v 'myself.*connected$')" ] ||
    add_risk "$1 has keys or peers, so it can lose keys, or join another cluster to this one"
}

# check_limit NODE MEGABYTES: stops if that limit would lower its maxmemory.
check_limit() {
  read_info "$1"
  limit=$(info_field maxmemory)
  if [ "$limit" = 0 ] || [ "$limit" -gt $(($2 * 1048576)) ]; then abort_repair "$1 has a higher maxmemory already"; fi
}

# --- nodes that do not answer ---

# ping_node NODE: prints its reply or an error, or nothing after two seconds.
# It sends no credentials, because NOAUTH or a failed TLS handshake is an answer too.
ping_node() {
  # A frozen process never replies, and macOS has no `timeout`.
  env -i PATH="$PATH" "$(find_tool "$program")" -h "${1%:*}" -p "${1##*:}" PING 2>&1 &
  sleep 2
  kill $! 2>&-
}

# check_down NODE: stops if anything answers at that address.
check_down() {
  reply=$(ping_node "$1")
  case $reply in
    "" | *refused* | *"No route"* | *"is down"* | *"not known"*) ;;
    *) abort_repair "$1 may be running, so add its CLUSTER NODES to the input ($reply)" ;;
  esac
}

# node_is_back NODE REGEX: succeeds if the node has loaded its data, and lists a line that matches.
node_is_back() {
  [ -n "$(ping_node "$1")" ] && node_lists "$@" && query_node "$1" PING
}

# --- stray keys ---

# check_headroom NODE: saves a risk if the node can evict keys, and has less than 1 MB free.
# The buffers and statistics of the commands of this script count towards its maxmemory.
check_headroom() {
  read_info "$1"
  limit=$(info_field maxmemory)
  case $(info_field role):$limit:$(info_field maxmemory_policy):$full in
    slave:* | *:0:* | *:noeviction:* | *" $1 "*) return 0 ;;
  esac
  [ $((limit - $(info_field used_memory))) -le 1000000 ] || return 0
  add_risk "$1 is close to its maxmemory, so even the search for keys can make it evict some"
  full="$full $1 "
}

# search_slots NODE FIRST HIDDEN: prints "SLOT NODE KEYS" for each slot with stray keys, plus "open" if it is importing.
# EVAL blocks the node, so this ends after 4,000 commands with "next FIRST HIDDEN". HIDDEN is -1 at the start.
# Redis 8 hides stray keys, except from INFO. Until all of those are found, each slot is imported for a moment.
search_slots() {
  query_node "$1" EVAL '
    local node, first, hidden = ARGV[1], ARGV[2] + 0, ARGV[3] + 0
    local calls, db, dbs, importing, migrating, out = 0, nil, {}, {}, {}, {}
    local function call(...) calls = calls + 1; return redis.call(...) end
    local me = call("CLUSTER", "NODES"):match("myself,master.-connected([^\n]*)")
    if not me then return out end

    local state = call("CLUSTER", "INFO")
    if state:match("active_tasks:[1-9]") or state:match("active_trim_running:[1-9]") then return "atomic" end
    local is_valkey = tonumber(call("INFO", "server"):match("valkey_version:(%d+)") or 0) >= 9
    for _, job in ipairs(is_valkey and call("CLUSTER", "GETSLOTMIGRATIONS") or out) do
      local ended = { success = true, failed = true, cancelled = true }
      for i = 1, #job, 2 do if job[i] == "state" and not ended[job[i + 1]] then return "atomic" end end
    end

    local keyspace = call("INFO", "keyspace")
    for d in keyspace:gmatch("db(%d+):") do table.insert(dbs, d) end
    for s, arrow in me:gmatch("%[(%d+)%-(.)") do
      if arrow == "<" then importing[s + 0] = " open" else migrating[s + 0] = true end
    end
    local function count(s)
      local n = 0
      for _, d in ipairs(dbs) do
        if d ~= db then db = d; call("SELECT", d) end
        n = n + call("CLUSTER", "COUNTKEYSINSLOT", ("%d"):format(s))
      end
      return n
    end
    local function each_foreign(visit)
      local gap = 0
      for a, b in (me .. " 16384"):gmatch(" (%d+)%-?(%d*)") do
        for s = gap, a - 1 do if visit(s) then return s end end
        gap = (tonumber(b) or a) + 1
      end
    end
    local function add(s, n) table.insert(out, s .. " " .. node .. " " .. n .. (importing[s] or "")) end

    -- Clients write meanwhile, so the count of hidden keys must come from one call.
    if hidden < 0 and call("INFO", "server"):match("redis_version:(%d+)") + 0 >= 8 then
      hidden = tonumber(keyspace:match("keys=(%d+)") or 0)
      for a, b in me:gmatch(" (%d+)%-?(%d*)") do
        for s = a + 0, tonumber(b) or a + 0 do hidden = hidden - count(s) end
      end
      each_foreign(function(s) if importing[s] then hidden = hidden - count(s) end end)
    end
    local stop = each_foreign(function(s)
      if s < first then return elseif calls >= 4000 then return true end
      local n = count(s)
      if n == 0 and hidden > 0 and not importing[s] and not migrating[s] then
        call("CLUSTER", "SETSLOT", s, "IMPORTING", call("CLUSTER", "MYID"))
        n = count(s)
        call("CLUSTER", "SETSLOT", s, "STABLE")
      end
      if n > 0 or importing[s] then add(s, n) end
      if not importing[s] then hidden = hidden - n end
    end)
    if stop then
      table.insert(out, "next " .. stop .. " " .. math.max(hidden, 0))
    elseif hidden > 0 then -- An import would clear a MIGRATING mark, so such a slot is taken to have the rest.
      each_foreign(function(s) if migrating[s] and not importing[s] and count(s) == 0 then add(s, hidden) end end)
    end
    return out' 0 "$@"
}

# find_strays NODE...: saves the stray keys of these nodes in $strays.
find_strays() {
  known=$full strays=''
  for node in "$@"; do check_headroom "$node"; done
  [ "$full" = "$known" ] || ask_operator
  searched=0 searched_nodes=$*
  for node in "$@"; do
    searched=$((searched + 1)) cursor='0 -1'
    report_progress "Searching node $searched of $# for keys in slots that it does not own"
    while [ -n "$cursor" ]; do
      reply=$(search_slots "$node" "${cursor% *}" "${cursor#* }") || abort_repair
      [ "$reply" != atomic ] ||
        abort_repair "$node takes part in an atomic slot migration, so wait for its end, and diagnose the cluster again"
      cursor=$(echo "$reply" | sed -n 's/^next //p')
      strays=$(printf '%s\n' "$strays" "$reply" | sed '/^next/d; /^$/d')
    done
  done
}

# report_progress TEXT: prints the text, unless the start or the last report was less than three seconds ago.
report_progress() {
  now=$(date +%s)
  [ $((now - reported)) -ge 3 ] || return 0
  reported=$now
  echo "  $1"
}

# select_strays NODE RANGES...: saves in $found the stray keys of these slots outside the node, and fails if none.
select_strays() {
  found=$(echo "$strays" | awk -v list="$*" '
    BEGIN { n = split(list, word) }
    $3 > 0 && $2 != word[1] { for (i = 2; i < n; i += 2) if ($1 >= word[i] && $1 <= word[i + 1]) print }')
  [ -n "$found" ]
}

# add_stray_risks TEXT: saves a risk for each slot and node in $found.
add_stray_risks() {
  risks=$(printf %s "$risks"; echo "$found" |
    awk -v text="$1" 'NF { printf "\n  - The keys of slot %s on %s (%s) %s.", $1, $2, $3, text }')
}

# add_revealed_risks [TEXT]: saves the risk of making the keys in $found readable.
add_revealed_risks() {
  add_stray_risks "become readable again, even if they are outdated or clients have deleted them${1-}"
}

# check_abandoned NODE RANGES...: saves a risk for each other node that has keys in the slots which this node will get.
check_abandoned() {
  select_strays "$@"
  add_stray_risks 'are lost to clients'
  accepted="$accepted $(echo "$found" | awk '{ printf "%s@%s ", $1, $2 }')"
}

# check_assigned NODE RANGES...: saves a risk for each node that has keys in the slots which this node will get.
check_assigned() {
  check_abandoned "$@"
  owner=$1
  shift
  select_strays none "$@"
  found=$(echo "$found" | awk -v owner="$owner" '$2 == owner')
  add_revealed_risks ''
}

# check_returning NODE RANGES...: saves a risk for each node that has keys in the slots of this primary, which is down.
check_returning() {
  select_strays "$@"
  add_stray_risks "stay hidden, and are lost unless $1 has them too"
}

# is_promoted NODE ID: succeeds if the node is in the shard of that ID. Redis 7.0 shows only that it has been a replica.
is_promoted() {
  read_info "$1"
  case $(info_field redis_version) in
    7.0.*) [ "$(info_field second_repl_offset)" -gt 0 ] ;;
    *) query_node "$1" --raw CLUSTER SHARDS | awk -v own="$(query_node "$1" --raw CLUSTER MYID)" -v id="$2" '
      $0 == "slots" { shard++ } { of[$0] = shard } END { exit of[own] != of[id] }' ;;
  esac
}

# abort_at_holder SLOT NODE: ends the script with the command that shows the next diagnosis the true successor.
abort_at_holder() {
  id=$(query_node "$2" CLUSTER NODES | describe_slot "$1" | awk '$4 == "owner" { print $1 }')
  abort_to_diagnose "the target seems to be $2, and not $successor. Send it CLUSTER SETSLOT $1 IMPORTING ${id:-$former}"
}

# abort_unconfirmed SLOT: ends the script, and names another node that has replaced the former primary, if there is one.
abort_unconfirmed() {
  # shellcheck disable=SC2116 # zsh splits only the output of a command into words
  for node in $(echo "$searched_nodes"); do
    if is_promoted "$node" "$former"; then abort_at_holder "$1" "$node"; fi
  done
  abort_repair "nothing shows that $successor has replaced node $former"
}

# check_successor ID NODE RANGES...: stops unless the node has replaced the primary with that ID.
# It must have keys of that primary in these slots, or else no node may have any.
check_successor() {
  former=$1 successor=$2
  shift 2
  check_node "$successor" "^$former [^ ]* master.*connected *$"
  if select_strays none "$@"; then
    echo "$found" | grep -F " $successor " >/dev/null ||
      abort_at_holder "${found%% *}" "$(echo "$found" | awk '{ print $2; exit }')"
  else
    is_promoted "$successor" "$former" || abort_unconfirmed "$1"
  fi
  replaced="$replaced $former>$(query_node "$successor" --raw CLUSTER MYID)" || abort_repair
}

# check_holders RANGES...: saves a risk for each node with keys in these slots, and stops if a slot has two.
check_holders() {
  select_strays none "$@"
  add_revealed_risks ''
  twice=$(echo "$found" | awk 'seen[$1]++ { print $1; exit }')
  remedy='send CLUSTER ADDSLOTS to one, and CLUSTER SETSLOT ... IMPORTING to the other'
  [ -z "$twice" ] || abort_to_diagnose "two primaries have keys of slot $twice; $remedy"
}

# claim_slots: assigns each slot in $found to the node that has its keys.
# DELSLOTS comes first, because the node may list an old owner.
claim_slots() {
  for node in $(echo "$found" | awk 'NF && seen[$2]++ == 0 { print $2 }'); do
    printf '  Assigning to %s the slots in which it has keys: ' "$node"
    # shellcheck disable=SC2046 # each slot is one argument
    query_node "$node" EVAL '
      for _, s in ipairs(ARGV) do redis.pcall("CLUSTER", "DELSLOTS", s); redis.call("CLUSTER", "ADDSLOTS", s) end
      return redis.call("CLUSTER", "BUMPEPOCH")' 0 $(echo "$found" | awk -v node="$node" '$2 == node { print $1 }') ||
      abort_repair
  done
}

# check_readable: stops if there are stray keys outside open slots, unless the operator has given them up.
check_readable() {
  remedy='If their slot has an owner, send CLUSTER SETSLOT <slot> IMPORTING <ID of the owner> to their node'
  echo "$strays" | awk -v known=" $accepted" '
    NF == 3 && index(known, " " $1 "@" $2 " ") == 0 { print "  " $2 " has " $3 " keys of slot " $1; n++ }
    END { exit n > 0 }' || abort_to_diagnose "all steps are done, but clients cannot read these keys. $remedy"
}

# --- the owners and marks of open slots ---

# describe_slot SLOT: shortens each line of CLUSTER NODES to "ID FLAGS PRIMARY ROLE MARKS".
# ROLE is "owner" or "other", and the marks are ">ID" for MIGRATING and "<ID" for IMPORTING.
describe_slot() {
  awk -v slot="$1" 'NF >= 8 {
    role = "other"; marks = ""
    for (i = 9; i <= NF; i++) {
      n = split($i, part, "-")
      if (part[1] == "[" slot) marks = marks " " part[2] substr(part[3], 1, 40)
      else if ($i ~ /^[0-9]/ && slot >= part[1] + 0 && slot <= part[n] + 0) role = "owner"
    }
    print $1, $3, $4, role marks
  }'
}

# read_marks: saves in $marks the line that each primary has about itself, which shows its slots and its marks.
read_marks() {
  marks=''
  # shellcheck disable=SC2116 # zsh splits only the output of a command into words
  for node in $(echo "$primaries"); do
    list=$(query_node "$node" CLUSTER NODES) || abort_repair
    marks=$(echo "$marks"; echo "$list" | awk -v node="$node" '$3 ~ /myself,master/ { $2 = node; print }')
  done
}

# record_marks NODE...: records the marks of these nodes, on which all later checks and questions are based.
# It stops if they do not include all working primaries of the cluster.
record_marks() {
  primaries=$*
  read_marks
  recorded=$marks
  missing=$(printf '%s\n' "$marks" - "$list" | awk '
    $1 == "-" { is_list = 1 }
    is_list == 0 { seen[$1] = 1 }
    is_list && $3 ~ /^master(,nofailover)?$/ && seen[$1] == 0 { sub(/@.*/, "", $2); print $2; exit }')
  [ -z "$missing" ] || abort_to_diagnose "$missing is a working primary, which it was not in the diagnosis"
}

# node_id NODE: prints the recorded ID of a primary.
node_id() {
  echo "$recorded" | awk -v node="$1" '$2 == node { print $1 }'
}

# check_marks SLOT [MARKS]: reads all primaries again, and stops if the owner or a mark of the slot has changed.
check_marks() {
  before=$(echo "${2-$recorded}" | describe_slot "$1")
  read_marks
  [ "$(echo "$marks" | describe_slot "$1")" = "$before" ] ||
    abort_to_diagnose "the owner or the marks of slot $1 have changed since the script checked them"
}

# check_direction SLOT SOURCE TARGET: stops unless the source owns the slot, lists the target as a working primary,
# and migrates the slot to no other shard. Sets $direction to "target" if its mark names the target itself.
check_direction() {
  list=$(query_node "$2" CLUSTER NODES) || abort_repair
  direction=$(echo "$list" | describe_slot "$1" | awk -v target="$(node_id "$3")" -v replaced="$replaced" '
    { primary[$1] = $3 }
    $1 == target && $2 ~ /master/ && index($2 ",", "fail,") == 0 { works = 1 }
    $2 ~ /myself/ { owns = $4 == "owner"; for (i = 5; i <= NF; i++) if ($i ~ /^>/) peer = substr($i, 2) }
    END {
      if (owns == 0) print "moved"
      else if (works == 0) print "failed"
      else if (peer == "") print "none"
      else if (peer == target) print "target"
      else if (primary[peer] == target || index(replaced, peer ">" target)) print "replica"
      else print peer
    }')
  case $direction in
    target | replica | none) ;;
    moved) abort_to_diagnose "$2 no longer owns slot $1" ;;
    failed) abort_to_diagnose "$2 no longer lists $3 as a working primary" ;;
    *) abort_to_diagnose "$2 migrates slot $1 to node $direction, which the diagnosis did not know" ;;
  esac
}

# check_redirect SLOT SOURCE TARGET: stops unless clients look at the target for keys that the source lacks.
check_redirect() {
  check_direction "$@"
  [ "$2" = "$3" ] || [ "$direction" = target ] || abort_to_diagnose "$2 no longer migrates slot $1 to $3"
}

# slot_is_closed SLOT NODE OWNER: succeeds if the node has no mark of the slot, and lists that owner.
slot_is_closed() {
  query_node "$2" CLUSTER NODES | describe_slot "$1" | awk -v id="$(node_id "$3")" '
    NF > 4 { open = 1 }
    $1 == id && $4 == "owner" { owned = 1 }
    END { exit open || owned == 0 }'
}

# learn_owner SLOT SOURCE TARGET: if the importing target still lists a former owner, pauses the import until a heartbeat
# corrects that. After SETSLOT NODE alone, Redis before 7.2.4 could yield to an outdated claim, and delete the moved keys.
learn_owner() {
  id=$(node_id "$2")
  list=$(query_node "$3" CLUSTER NODES) || abort_repair
  echo "$list" | describe_slot "$1" | awk -v id="$id" '
    / </ { imports = 1 }
    $4 == "owner" && $1 != id && $2 ~ /^master(,fail\?)?(,nofailover)?$/ { is_former = 1 }
    END { exit imports == 0 || is_former == 0 }' || return 0
  keeps_claiming_bit "$3" || return 0
  check_marks "$1"
  echo "  Waiting until $3 lists $2 as the owner of slot $1"
  (
    trap '' HUP INT TERM
    query_node "$3" CLUSTER SETSLOT "$1" STABLE || exit
    poll_command slot_is_closed "$1" "$3" "$2"
    result=$?
    query_node "$3" CLUSTER SETSLOT "$1" IMPORTING "$id" && exit "$result"
  ) >/dev/null || abort_to_diagnose "$3 has not accepted $2 as the owner of slot $1"
  recorded=$(echo "$recorded" | sed "/ $3 /s/\[$1-<-[0-9a-f]*/[$1-<-$id/")
}

# --- keys; these functions work on the slot $slot in the database $db, from the node $from to the node $to ---

# list_keys NODE MOST: saves the first keys of the slot in $keys, and their number in $count. Fails if there are none.
# A large reply can cause evictions. So it begins with MOST keys, and adjusts $most towards 100 kB or 1,000 keys.
list_keys() {
  asked=0 most=$2
  while [ "$most" -ge $((2 * asked)) ]; do
    asked=$most
    # --no-raw quotes the names as redis-cli reads them on its standard input, so they may have any bytes.
    keys=$(query_node "$1" -n "$db" --no-raw CLUSTER GETKEYSINSLOT "$slot" "$asked") || abort_repair
    keys=$(printf '%s\n' "$keys" | sed -n 's/^ *[0-9]*) //p')
    count=$(printf '%s\n' "$keys" | grep -c .)
    [ "$count" = "$asked" ] || break
    most=$((1 + 100000 * count / ${#keys}))
    most=$((most < 10 * asked ? most : 10 * asked))
    most=$((most < 1000 ? most : 1000))
  done
  [ "$count" != 0 ]
}

# count_keys: saves in $left how many keys the source has in the slot. Fails if there are none.
count_keys() {
  left=$(query_node "$from" -n "$db" --raw CLUSTER COUNTKEYSINSLOT "$slot") || abort_repair
  [ "$left" != 0 ]
}

# query_keys NODE COMMAND [OPTIONS]: sends the command for each key in $keys, and prints the numbers that it replies.
# A key that a client has just deleted gets 0. It fails after any other error.
query_keys() {
  printf '%s\n' "$keys" | awk -v command="$2" -v options="${3-}" '{ print "ASKING"; print command, $0, options }' |
    query_node "$1" -n "$db" --no-raw | awk -v n="$(printf '%s\n' "$keys" | grep -c .)" '
      /^.(integer|nil|error. ASK)/ { printf "%.0f\n", $2; n-- } END { exit n != 0 }'
}

# keep_existing NODE: reduces $keys to those that the node has.
keep_existing() {
  [ -n "$keys" ] || return 0
  exists=$(query_keys "$1" EXISTS) &&
    keys=$(printf '%s\n' "$exists" "$keys" | awk '/^"/ { if (has[++n] == 1) print; next } { has[NR] = $0 }')
}

# keep_duplicates NODE: reduces $keys to those that both this node and the source have.
# The source comes second, or a key that a client deletes there and creates at the node would seem to be on both.
keep_duplicates() {
  keep_existing "$1" && keep_existing "$from"
}

# read_timeout: saves the shortest cluster-node-timeout of the primaries, in milliseconds.
read_timeout() {
  [ -z "$node_timeout" ] || return 0
  # shellcheck disable=SC2116 # zsh splits only the output of a command into words
  for node in $(echo "$primaries"); do
    reply=$(query_node "$node" CONFIG GET cluster-node-timeout) || abort_repair
    node_timeout=$(echo "$node_timeout $reply" | tr -cs 0-9 '\n' | grep . | sort -n | head -n 1)
  done
}

# measure_keys: saves "BYTES KEY" in $sized for each key in $keys, with their sum in $size and their median in $median.
# MIGRATE blocks both nodes, so this stops at a key that would take a quarter of the node timeout at 20 MB/s.
measure_keys() {
  read_timeout
  sizes=$(query_keys "$from" 'MEMORY USAGE' 'SAMPLES 1000') || abort_repair "cannot measure the keys of slot $slot on $from"
  sized=$(printf '%s\n' "$sizes" "$keys" |
    awk -v n="$count" 'NR <= n + 0 { size[NR] = $0; next } { print size[NR - n], $0 }')
  size=$(echo "$sizes" | awk '{ n += $1 } END { printf "%.0f", n }')
  median=$(echo "$sizes" | sort -n | sed -n "$(((count + 1) / 2))p")
  largest=$(printf '%s\n' "$sized" | sort -n | tail -n 1)
  bytes=${largest%% *}
  remedy="Split it, or raise cluster-node-timeout to $((bytes / 4500)) on all nodes first"
  [ "$bytes" -le $((node_timeout * 5000)) ] ||
    abort_repair "the key ${largest#* } on $from has $bytes bytes, so moving it could cause a failover. $remedy"
}

# check_memory BYTES: stops if the target lacks room for keys of that size, or saves a risk if it can evict others.
# The margin is a quarter for its tables, twice the largest MIGRATE for its buffers, and 1 MB.
check_memory() {
  read_info "$to"
  case $(info_field maxmemory):$evicting in 0:* | *" $to "*) return 0 ;; esac
  free=$(($(info_field maxmemory) - $(info_field used_memory)))
  lack=$(($1 * 5 / 4 + 2 * ($1 < node_timeout * 5000 ? $1 : node_timeout * 5000) + 1000000 - free))
  [ "$lack" -gt 0 ] || return 0
  reason="$to has $((free > 0 ? free : 0)) bytes free for keys of about $1 bytes"
  [ "$(info_field maxmemory_policy)" != noeviction ] || abort_repair "$reason, so raise its maxmemory by $lack"
  add_risk "$reason, and can evict keys unless you raise its maxmemory by $lack"
  evicting="$evicting $to "
}

# add_duplicate_risk NAMES: saves the risk of overwriting these keys on the target, unless it was saved before.
add_duplicate_risk() {
  case $disputed in *" $slot "*) return 0 ;; esac
  [ -n "$1" ] || return 0
  disputed="$disputed $slot "
  names=$(printf '%s\n' "$1" | awk 'NR <= 3 { names = names " " $0 } END { print NR " or more keys, such as" names }')
  add_risk "Both $from and $to have $names, of slot $slot. The copies on $to are lost, although they can be the newer ones"
}

# check_hidden SLOT NODE: saves a risk if the slot has stray keys outside the node to which clients are redirected.
check_hidden() {
  select_strays "$2" "$1" "$1" || return 0
  disputed="$disputed $1 "
  add_revealed_risks '. Where a key exists twice, the hidden copy is lost'
}

# check_timeouts: saves a risk if the target has keys of the slot, and a MIGRATE of the source has ever timed out.
# No command distinguishes a key that has moved from the late copy of a deleted one.
check_timeouts() {
  case $timed_out in *" $from "*) return 0 ;; esac
  [ -n "$(info_field errorstat_IOERR)" ] && select_strays none "$slot" "$slot" || return 0
  timed_out="$timed_out $from "
  add_risk "An earlier MIGRATE of $from has timed out, so $to can have keys that clients have deleted since. They stay readable"
}

# check_migration SLOT SOURCE TARGET: confirms that this migration is open, and checks its first keys.
# The later keys are checked as they move, because no command lists a slot in pieces.
check_migration() {
  slot=$1 from=$2 to=$3
  report_progress "Checking slot $slot, from $from to $to"
  check_direction "$@"
  if echo "$recorded" | describe_slot "$slot" | grep "^$(node_id "$to") .* <" >/dev/null; then
    direction=$direction,importing
  fi
  case $direction in
    none) abort_to_diagnose "slot $slot is no longer open between $from and $to" ;;
    target,importing) check_hidden "$slot" "$to" ;;
    *) check_hidden "$slot" none ;;
  esac
  wait_for node_serves "$from"
  read_info "$from"
  check_timeouts
  for db in $(list_databases); do
    # The target comes first, or a key that leaves the source between the two lists would seem to be on both.
    list_keys "$to" 1
    moved=$keys
    list_keys "$from" 1 || continue
    add_duplicate_risk "$(printf '%s\n' "$moved" "$keys" | awk 'seen[$0]++')"
    measure_keys
    count_keys
    total=$((total + size + (left > count ? left - count : 0) * median))
    check_memory "$total"
  done
}

# migrate_and_pause COMMAND: sends a MIGRATE, and prints the replies. If it times out, writes to the source stay paused.
# A frozen target still stores the keys afterwards, so a key that a client deleted meanwhile would return.
migrate_and_pause() {
  trap '' HUP INT TERM
  reply=$(printf '%s\n' PING MULTI "$1" "CLIENT PAUSE $pause WRITE" EXEC | query_node "$from" -n "$db" --no-raw 2>&1)
  case $reply in
    *"1) (error) IOERR"*) ;;
    *"1) "*) query_node "$from" CLIENT UNPAUSE >/dev/null || return ;;
  esac
  printf '%s\n' "$reply"
}

# delete_late_copies NODE: deletes the copies that the node has stored of keys which are still on the source.
# It first closes the connections on which further ones can arrive.
delete_late_copies() {
  clients=$(query_node "$1" CLIENT LIST TYPE normal) || return
  for id in $(printf '%s\n' "$clients" | awk -v source=" addr=${from%:*}:" '
    / cmd=restore-asking / || index($0, source) && / cmd=(NULL|auth|select) / { print substr($1, 4) }'); do
    query_node "$1" CLIENT KILL ID "$id" || return
  done
  keys=$(printf '%s\n' "$sized" | cut -d ' ' -f 2-)
  keep_duplicates "$1" && { [ -z "$keys" ] || query_keys "$1" DEL; }
}

# recover_from_timeout BATCH: keeps the writes to the source paused until the target has no late copy.
# If a replica is promoted meanwhile, it becomes the target, so that no client is redirected to the former one.
recover_from_timeout() {
  printf '  %s\n' "$to has not answered MIGRATE in time. Writes to $from wait until it answers or is replaced." \
    "If this script ends first, they resume within $((pause / 1000)) s. Then do not delete these keys until a new repair has moved them: $1"
  replicas=$(echo "$list" | awk -v id="$(node_id "$to")" '$4 == id { printf "%s ", $1 }')
  deadline=$(($(date +%s) + ${WAIT_SECONDS:-600}))
  while renewed=$(date +%s) && query_node "$from" CLIENT PAUSE "$pause" WRITE >/dev/null || abort_repair; do
    check_node "$from" myself,master
    successor=$(query_node "$from" CLUSTER NODES |
      awk -v ids="$replicas" '$3 ~ /master/ && index(ids, $1) { sub(/@.*/, "", $2); print $1, $2; exit }')
    holder=${successor#* }
    [ -z "$holder" ] || query_node "$holder" CLUSTER SETSLOT "$slot" IMPORTING "$(node_id "$from")" >/dev/null
    holder=${holder:-$to}
    [ -n "$(ping_node "$holder")" ] && delete_late_copies "$holder" >/dev/null 2>&1 && break
    [ "$renewed" -lt "$deadline" ] || abort_to_diagnose "$to has not answered within ${WAIT_SECONDS:-600} s"
  done
  [ $(($(date +%s) - renewed)) -lt $((pause / 1000)) ] || abort_to_diagnose "the pause ended before $holder answered"
  query_node "$from" CLIENT UNPAUSE >/dev/null || abort_repair
  echo "  Writes to $from have resumed, and no deleted key can return"
  [ -n "$successor" ] || return 0
  query_node "$from" CLUSTER SETSLOT "$slot" MIGRATING "${successor% *}" >/dev/null || abort_repair
  abort_to_diagnose "$holder has replaced $to"
}

# send_batch BYTES BATCH: sends one MIGRATE, and fails if the other keys must be listed again first.
# A frozen target blocks the source until MIGRATE times out, so that timeout is a quarter of the node timeout.
send_batch() {
  check_redirect "$slot" "$owner" "$to"
  pause=$((node_timeout + 10000))
  # The command is piped in, which keeps the password out of the list of processes. If the source has just frozen,
  # the PING holds the command back until the source has resumed, and has heard whether it was replaced.
  command="MIGRATE ${to%:*} ${to##*:} '' $db $((node_timeout > 4 ? node_timeout / 4 : 1)) $replace $auth KEYS $2"
  # Clients cannot delete stray keys. Expired keys have no size, and only a MIGRATE outside a transaction removes them.
  if [ "$from" = "$owner" ] && [ "$1" != 0 ]; then
    reply=$(migrate_and_pause "$command") || abort_repair
  else
    reply=$(printf '%s\n' PING "$command" | query_node "$from" -n "$db" --no-raw 2>&1)
  fi
  case $reply in
    *"1) (error) IOERR"*) recover_from_timeout "$2"; false ;;
    *"(error) TRYAGAIN"* | *"(error) ASK "* | *BUSYKEY*) ;;
    *"(error) OOM"*) abort_repair "$from refuses transactions, so raise its maxmemory" ;;
    # The error for an unknown command repeats its arguments, which include the password.
    *"(error)"*) abort_repair "MIGRATE has failed ($(printf '%s\n' "$reply" | sed -n '/(error)/ { s/, with args.*//; s/.*(error) //p; q; }'))" ;;
    *"1) OK"* | *"1) NOKEY"*) ;;
    *QUEUED*) abort_repair "$from has not answered EXEC" ;;
    PONG?OK* | PONG?NOKEY*) ;;
    *) abort_repair "MIGRATE has failed ($reply)" ;;
  esac
}

# send_keys: sends the keys in $sized in batches of at most 100. A batch stays behind if one of its keys has just gone.
send_keys() {
  printf '%s\n' "$sized" | sort -n | awk -v limit=$((node_timeout * 1000)) '
    n == 100 || n && (sum + $1 > limit + 0 || sum == 0 && $1 > 0) { printf "%.0f%s\n", sum, batch; n = sum = 0; batch = "" }
    { n++; sum += $1; batch = batch substr($0, length($1) + 1) }
    END { printf "%.0f%s\n", sum, batch }' | while read -r bytes batch; do
    send_batch "$bytes" "$batch" </dev/null || break
  done
}

# resolve_duplicates: finds the keys that the target already has. It deletes stray copies, and asks about others.
resolve_duplicates() {
  keep_duplicates "$to" || abort_repair "cannot compare the keys of slot $slot on $from and $to"
  if [ "$from" = "$owner" ]; then
    add_duplicate_risk "$keys"
  elif [ -n "$keys" ]; then
    query_keys "$from" DEL >/dev/null || abort_repair
  fi
}

# transfer_keys: moves all keys of the slot. If a key exists twice, it keeps the copy that clients read.
transfer_keys() {
  auth=$(printf %s "${VALKEYCLI_AUTH-${REDISCLI_AUTH-}}" | sed 's/["\\]/\\&/g')
  [ -z "$auth" ] || auth="AUTH2 $(query_node "$from" --csv ACL WHOAMI) \"$auth\"" || abort_repair
  read_info "$from"
  for db in $(list_databases); do
    count_keys || continue
    echo "  Moving $left keys of slot $slot from $from to $to"
    wait_for node_serves "$from"
    wait_for node_serves "$to"
    most=1 has_stalled=''
    while list_keys "$from" "$most"; do
      measure_keys
      check_memory "$size"
      case $from/$disputed in "$owner/"*" $slot "*) replace=REPLACE ;; *) replace=''; resolve_duplicates ;; esac
      if [ -n "$risks" ]; then
        read_marks
        ask_operator
        check_marks "$slot" "$marks"
        continue
      fi
      send_keys || exit
      previous=$left
      count_keys || break
      [ "$left" -lt "$previous" ] || [ -z "$has_stalled" ] || abort_to_diagnose "$from still has keys of slot $slot"
      if [ "$left" -lt "$previous" ]; then has_stalled=''; else has_stalled=yes; fi
      report_progress "$left keys of slot $slot remain on $from"
    done
  done
}

# move_keys SLOT SOURCE TARGET: moves the keys of the source. It gains none meanwhile, because it redirects new keys.
move_keys() {
  slot=$1 owner=$2 from=$2 to=$3
  transfer_keys
}

# gather_keys SLOT OWNER TARGET: moves the stray keys of the slot from all other nodes to the target.
# A node sends such keys only while it imports the slot. If the script stops, that mark shows them to the next diagnosis.
gather_keys() {
  slot=$1 owner=$2 to=$3
  check_redirect "$@"
  select_strays "$to" "$slot" "$slot"
  for from in $(echo "$found" | awk '{ print $2 }'); do
    query_node "$from" CLUSTER SETSLOT "$slot" IMPORTING "$(node_id "$to")" >/dev/null || abort_repair
    transfer_keys
    query_node "$from" CLUSTER SETSLOT "$slot" STABLE >/dev/null || abort_repair
  done
}

# hand_over SLOT SOURCE TARGET: gives the emptied slot to the target. No signal can separate the two commands.
# The second fails if the source has lost its last slot, and has become a replica.
hand_over() {
  check_redirect "$@"
  echo "  Giving slot $1 to $3"
  id=$(node_id "$3")
  (
    trap '' HUP INT TERM
    query_node "$3" CLUSTER SETSLOT "$1" NODE "$id" &&
      { query_node "$2" CLUSTER SETSLOT "$1" NODE "$id" || node_lists "$2" myself,slave; }
  ) >/dev/null || abort_repair
  wait_for slot_is_closed "$1" "$3" "$3"
  wait_for slot_is_closed "$1" "$2" "$3"
}
