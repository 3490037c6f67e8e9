/* repair_shell.c -- see repair_shell.h. */
#include "sim/analysis/diagnosis/repair/repair_shell.h"

#define NEEDS(name) (UINT64_C(1) << SHELL_##name)
/* Placeholders in the definitions below, for the name of the CLI program and its --tls option. */
#define PROGRAM "\x01"
#define TLS     "\x02"

#define REVEALED  "become readable again, even if they are outdated or clients have deleted them"
#define DATABASES "$(printf '%s\\n' \"$info\" | sed -n 's/^db\\([0-9]*\\):.*/\\1/p')"

#define DIAGNOSE_AGAIN "Collect CLUSTER NODES again, and run slotscope explain"

#define WORDS_PER_LINE 8

_Static_assert(SHELL_FUNCTION_COUNT <= 64, "Shell.used has one bit for each function");

/* The definitions of the shell functions. Each may use only earlier ones. The names have two words, so that no alias of
 * the user replaces one. */
/* clang-format off */
static const struct {
    const char *name;
    uint64_t needs;
    const char *definition;
} functions[SHELL_FUNCTION_COUNT] = {
    [SHELL_ABORT_REPAIR] = {"abort_repair", 0,
        "{ printf 'Stopped: %s.\\n' \"${1:-a command has failed}\" >&2; exit 1; }"},
    [SHELL_ADD_RISK] = {"add_risk", 0,
        "{ risks=$(printf '%s\\n  - %s.' \"$risks\" \"$1\"); }"},
    [SHELL_ASK_OPERATOR] = {"ask_operator", NEEDS(ADD_RISK),
        "{\n"
        "  [ -n \"$risks\" ] || return; printf 'At stake:%s\\nType yes to continue: ' \"$risks\"; risks=\n"
        "  read -r answer && [ \"$answer\" = yes ] || abort_repair 'not confirmed'\n"
        "}"},
    [SHELL_POLL_COMMAND] = {"poll_command", 0,
        "{ for i in $(seq 60); do \"$@\" >/dev/null && return; sleep 1; done; false; }"},
    [SHELL_WAIT_FOR] = {"wait_for", NEEDS(POLL_COMMAND),
        "{ poll_command \"$@\" || abort_repair \"timeout of $*\"; }"},
    [SHELL_INSTRUCT] = {"instruct_operator", 0,
        "{ printf 'Now %s. The script waits for up to %s s.\\n' \"$1\" \"${WAIT_SECONDS:-600}\"; }"},
    [SHELL_AWAIT_OPERATOR] = {"await_step", 0,
        "{\n"
        "  deadline=$(($(date +%s) + ${WAIT_SECONDS:-600}))\n"
        "  until \"$@\" >/dev/null 2>&1; do [ \"$(date +%s)\" -lt $deadline ] || "
            "abort_repair \"the step has had no effect on $2 within ${WAIT_SECONDS:-600} s\"; sleep 1; done\n"
        "}"},
    /* Runs the CLI with $CLI_OPTIONS, through eval because zsh does not split variables. Falls back to redis-cli. */
    [SHELL_WITH_OPTIONS] = {"with_options", 0,
        "{ tool=$(command -v \"$1\" >/dev/null && echo \"$1\" || echo redis-cli); shift; "
            "eval \"$tool -e ${CLI_OPTIONS-}\" '\"$@\"'; }"},
    [SHELL_SHOW_COMMAND] = {"show_command", NEEDS(WITH_OPTIONS),
        "{ printf '  %s: ' \"$*\"; with_options \"$@\"; }"},
    [SHELL_QUERY_NODE] = {"query_node", NEEDS(WITH_OPTIONS),
        "{ at=$1; shift; with_options " PROGRAM TLS " -h \"${at%:*}\" -p \"${at##*:}\" \"$@\"; }"},
    [SHELL_NODE_LISTS] = {"node_lists", NEEDS(QUERY_NODE),
        "{ query_node \"$1\" CLUSTER NODES | grep -E \"$2\" >/dev/null; }"},
    [SHELL_NODE_SERVES] = {"node_serves", NEEDS(QUERY_NODE),
        "{ query_node \"$1\" CLUSTER INFO | grep cluster_state:ok >/dev/null; }"},
    [SHELL_CHECK_SERVES] = {"check_serves", NEEDS(POLL_COMMAND) | NEEDS(NODE_SERVES),
        "{\n"
        "  poll_command node_serves \"$1\" ||\n"
        "    abort_repair \"the steps are done, but $1 does not report cluster_state:ok. " DIAGNOSE_AGAIN "\"\n"
        "}"},
    [SHELL_NODE_HAS_SAVED] = {"node_has_saved", NEEDS(QUERY_NODE),
        "{\n"
        "  reply=$(query_node \"$1\" INFO)\n"
        "  case $reply in *last_bgsave_status:ok*) return ;; "
            "*last_bgsave_status:err*) sleep 4; query_node \"$1\" BGSAVE ;; esac; false\n"
        "}"},
    [SHELL_CHECK_NODE] = {"check_node", NEEDS(NODE_LISTS),
        "{ node_lists \"$@\" || abort_repair \"$1 is not as diagnosed. " DIAGNOSE_AGAIN "\"; }"},
    [SHELL_READ_INFO] = {"read_info", NEEDS(QUERY_NODE),
        "{ info=$(query_node \"$1\" INFO) || abort_repair; }"},
    [SHELL_INFO_FIELD] = {"info_field", NEEDS(READ_INFO),
        "{ printf '%s\\n' \"$info\" | tr -d '\\r' | sed -n \"s/^$1://p\"; }"},
    [SHELL_CHECK_HAS_KEYS] = {"check_has_keys", NEEDS(INFO_FIELD),
        "{ read_info \"$1\"; count=$(info_field 'db[0-9]*' | awk -F= '{ n += $2 } END { printf \"%.0f\", n }'); "
            "[ $((2 * count)) -ge \"$2\" ] || abort_repair \"$1 has lost keys: it has $count instead of $2\"; }"},
    [SHELL_CHECK_EMPTY] = {"check_empty", NEEDS(INFO_FIELD) | NEEDS(ADD_RISK),
        "{\n"
        "  read_info \"$1\"; list=$(query_node \"$1\" CLUSTER NODES) || abort_repair\n"
        "  [ -z \"$(info_field 'db[0-9]*')$(echo \"$list\" | grep -v 'myself.*connected$')\" ] || "
            "add_risk \"$1 has keys or peers, so it can lose keys, or join another cluster to this one\"\n"
        "}"},
    [SHELL_CHECK_LIMIT] = {"check_limit", NEEDS(INFO_FIELD),
        "{\n"
        "  read_info \"$1\"; limit=$(info_field maxmemory)\n"
        "  [ \"$limit\" != 0 ] && [ \"$limit\" -le $(($2 * 1048576)) ] || abort_repair \"$1 has a higher maxmemory "
            "already\"\n"
        "}"},

    /* --- nodes that do not answer --- */

    /* The PING has no credentials, since NOAUTH or a failed TLS handshake is an answer too. It is killed after a sleep,
     * since a frozen process never replies and macOS has no `timeout`. */
    [SHELL_PING_NODE] = {"ping_node", 0,
        "{ env -i PATH=\"$PATH\" \"$(command -v " PROGRAM " >/dev/null && echo " PROGRAM " || "
            "echo redis-cli)\" -h \"${1%:*}\" -p \"${1##*:}\" PING 2>&1 & sleep 2; kill $! 2>&-; }"},
    [SHELL_CHECK_DOWN] = {"check_down", NEEDS(PING_NODE),
        "{\n"
        "  reply=$(ping_node \"$1\")\n"
        "  case $reply in\n"
        "    \"\" | *refused* | *\"No route\"* | *\"is down\"* | *\"not known\"*) ;;\n"
        "    *) abort_repair \"$1 may be running, so add its CLUSTER NODES to the input ($reply)\" ;;\n"
        "  esac\n"
        "}"},
    [SHELL_NODE_IS_BACK] = {"node_is_back", NEEDS(PING_NODE) | NEEDS(NODE_LISTS),
        "{ [ -n \"$(ping_node \"$1\")\" ] && node_lists \"$@\" && query_node \"$1\" PING; }"},

    /* --- stray keys: those that a primary has in a slot that it does not own --- */

    /* Even searching a node for keys can make it evict: a server allocates statistics for each command that it runs for
     * the first time, and Redis 8.6 also counts the memory of Lua. */
    [SHELL_CHECK_HEADROOM] = {"check_headroom", NEEDS(INFO_FIELD) | NEEDS(ADD_RISK),
        "{\n"
        "  read_info \"$1\"; limit=$(info_field maxmemory)\n"
        "  case $(info_field role):$limit:$(info_field maxmemory_policy):$full in slave:* | *:0:* | *:noeviction:* "
            "| *\" $1 \"*) return ;; esac\n"
        "  [ $((limit - $(info_field used_memory))) -gt 300000 ] || { add_risk \"$1 is close to its maxmemory, "
            "so even the search for keys can make it evict some\"; full=\"$full $1 \"; }\n"
        "}"},
    /* Finds keys in slots that their primary does not own, and sets $strays to lines of "SLOT NODE KEYS", plus "open"
     * if the node imports the slot. An EVAL blocks the node, so each returns a cursor after 4,000 commands.
     *
     * Redis 8.6 hides keys in slots that it neither owns nor imports, except from INFO. The first EVAL counts them, by
     * subtracting the keys of all other slots; it cannot be divided, because clients write to those. Until all are
     * found, the later ones import each slot briefly. That would clear a MIGRATING mark, so such a slot is taken to
     * have all remaining hidden keys. There is no table of all slots, which would need half a megabyte. */
    [SHELL_FIND_STRAYS] = {"find_strays", NEEDS(CHECK_HEADROOM) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  searched=$* known=$full; for node in \"$@\"; do check_headroom \"$node\"; done; "
            "[ \"$full\" = \"$known\" ] || ask_operator\n"
        "  strays=$(for node in \"$@\"; do cursor='0 -1'; while [ -n \"$cursor\" ]; do "
            "reply=$(query_node \"$node\" EVAL \"\n"
        "    local from, hidden, calls, db, dbs, open, left, out = ARGV[1] + 0, ARGV[2] + 0, 0, nil, {}, {}, {}, {}\n"
        "    local function call(...) calls = calls + 1; return redis.call(...) end\n"
        "    local me, info = call('CLUSTER', 'NODES'):match('myself,master.-connected([^\\n]*)'), "
            "call('INFO', 'keyspace'); if not me then return out end\n"
        "    for s, mark in me:gmatch('%[(%d+)%-(.)') do if mark == '<' then open[s + 0] = ' open' "
            "else left[s + 0] = true end end\n"
        "    for d in info:gmatch('db(%d+):') do table.insert(dbs, d) end\n"
        "    local function count(s) local n = 0; for _, d in ipairs(dbs) do if d ~= db then db = d; "
            "call('SELECT', d) end; n = n + call('CLUSTER', 'COUNTKEYSINSLOT', ('%d'):format(s)) end; return n end\n"
        "    local function foreign(f) local n = 0; for a, b in (me .. ' 16384'):gmatch(' (%d+)%-?(%d*)') do "
            "for s = n, a - 1 do if f(s) then return s end end; n = (tonumber(b) or a) + 1 end end\n"
        "    local function add(s, n) table.insert(out, s .. ' $node ' .. n .. (open[s] or '')) end\n"
        "    if hidden < 0 and call('INFO', 'server'):match('redis_version:(%d+)') + 0 >= 8 then "
            "hidden = tonumber(info:match('keys=(%d+)') or 0)\n"
        "      for a, b in me:gmatch(' (%d+)%-?(%d*)') do for s = a + 0, tonumber(b) or a + 0 do "
            "hidden = hidden - count(s) end end\n"
        "      foreign(function(s) if open[s] then hidden = hidden - count(s) end end) end\n"
        "    local stop = foreign(function(s) if s < from then return elseif calls >= 4000 then return true end\n"
        "      local n = count(s); if n == 0 and hidden > 0 and not open[s] and not left[s] then\n"
        "        call('CLUSTER', 'SETSLOT', s, 'IMPORTING', call('CLUSTER', 'MYID')); n = count(s); "
            "call('CLUSTER', 'SETSLOT', s, 'STABLE') end\n"
        "      if n > 0 or open[s] then add(s, n) end; if not open[s] then hidden = hidden - n end end)\n"
        "    if stop then table.insert(out, 'next ' .. stop .. ' ' .. math.max(hidden, 0))\n"
        "    elseif hidden > 0 then foreign(function(s) if left[s] and not open[s] and count(s) == 0 then "
            "add(s, hidden) end end) end\n"
        "    return out\" 0 \"${cursor% *}\" \"${cursor#* }\") || exit\n"
        "    cursor=$(echo \"$reply\" | sed -n 's/^next //p'); echo \"$reply\" | sed '/^next/d'; "
            "done; done) || abort_repair\n"
        "}"},
    [SHELL_SELECT_STRAYS] = {"select_strays", 0,
        "{\n"
        "  found=$(echo \"$strays\" | awk -v list=\"$*\" 'BEGIN { n = split(list, word) }\n"
        "    $3 > 0 && $2 != word[1] { for (i = 2; i < n; i += 2) if ($1 >= word[i] && $1 <= word[i + 1]) print }'); "
            "[ -n \"$found\" ]\n"
        "}"},
    [SHELL_ADD_STRAY_RISKS] = {"add_stray_risks", 0,
        "{ risks=$(printf %s \"$risks\"; echo \"$found\" | awk -v text=\"$1\" 'NF { printf \"\\n  - The keys of "
            "slot %s on %s (%s) %s.\", $1, $2, $3, text }'); }"},
    [SHELL_CHECK_ASSIGNED] = {"check_assigned", NEEDS(SELECT_STRAYS) | NEEDS(ADD_STRAY_RISKS),
        "{\n"
        "  select_strays \"$@\"; add_stray_risks 'are lost to clients'\n"
        "  accepted=\"$accepted $(echo \"$found\" | awk '{ printf \"%s@%s \", $1, $2 }')\" owner=$1; shift\n"
        "  select_strays none \"$@\"; found=$(echo \"$found\" | awk -v owner=\"$owner\" '$2 == owner'); "
            "add_stray_risks '" REVEALED "'\n"
        "}"},
    [SHELL_CHECK_HOLDERS] = {"check_holders", NEEDS(SELECT_STRAYS) | NEEDS(ADD_STRAY_RISKS),
        "{\n"
        "  select_strays none \"$@\"; add_stray_risks '" REVEALED "'\n"
        "  twice=$(echo \"$found\" | awk 'seen[$1]++ { print $1; exit }'); [ -z \"$twice\" ] ||\n"
        "    abort_repair \"two primaries have keys of slot $twice; send CLUSTER ADDSLOTS to one, and CLUSTER SETSLOT "
            "... IMPORTING to the other. " DIAGNOSE_AGAIN "\"\n"
        "}"},
    /* Makes each node own the slots in which it has keys. DELSLOTS is first, as its table may list an old owner. */
    [SHELL_CLAIM_SLOTS] = {"claim_slots", NEEDS(QUERY_NODE),
        "{\n"
        "  for node in $(echo \"$found\" | awk 'NF && seen[$2]++ == 0 { print $2 }'); do\n"
        "    printf '  Assigning to %s the slots in which it has keys: ' \"$node\"\n"
        "    query_node \"$node\" EVAL \"for _, s in ipairs(ARGV) do redis.pcall('CLUSTER', 'DELSLOTS', s); "
            "redis.call('CLUSTER', 'ADDSLOTS', s) end\n"
        "      return redis.call('CLUSTER', 'BUMPEPOCH')\" 0 $(echo \"$found\" | "
            "awk -v node=\"$node\" '$2 == node { print $1 }') || abort_repair\n"
        "  done\n"
        "}"},
    [SHELL_CHECK_READABLE] = {"check_readable", 0,
        "{\n"
        "  echo \"$strays\" | awk -v known=\" $accepted\" 'NF == 3 && index(known, \" \" $1 \"@\" $2 \" \") == 0 "
            "{ print \"  \" $2 \" has \" $3 \" keys of slot \" $1; n++ } END { exit n > 0 }' ||\n"
        "    abort_repair 'all steps are done, but clients cannot read these keys. If their slot "
            "has an owner, send CLUSTER SETSLOT <slot> IMPORTING <ID of the owner> to their node. "
            DIAGNOSE_AGAIN "'\n"
        "}"},

    /* --- moving keys; the first five functions work on $slot and $db, between the nodes $from and $to --- */

    /* Stores a slot's key names in $keys, quoted as by --no-raw, which redis-cli also reads on standard input. So names
     * with any bytes work, and MIGRATE can be piped in, which keeps its password out of argument lists. */
    [SHELL_LIST_KEYS] = {"list_keys", NEEDS(QUERY_NODE),
        "{\n"
        "  keys=$(query_node \"$1\" -n \"$db\" --no-raw CLUSTER GETKEYSINSLOT \"$slot\" 1000000000) || "
            "abort_repair\n"
        "  keys=$(printf '%s\\n' \"$keys\" | sed -n 's/^ *[0-9]*) //p') count=$(printf '%s\\n' \"$keys\" | "
            "grep -c .); [ \"$count\" != 0 ]\n"
        "}"},
    [SHELL_QUERY_KEYS] = {"query_keys", NEEDS(QUERY_NODE),
        "{ printf '%s\\n' \"$keys\" | awk -v a=\"$1\" -v b=\"${2-}\" '{ print \"ASKING\"; print a, $0, b }' | "
            "query_node \"$from\" -n \"$db\" --no-raw; }"},
    /* MIGRATE blocks both nodes. At a cautious 20 MB/s, a key of 5,000 bytes for each millisecond of the node timeout
     * blocks them for a quarter of that timeout. A key that a client has just deleted has the size 0. */
    [SHELL_MEASURE_KEYS] = {"measure_keys", NEEDS(QUERY_KEYS),
        "{\n"
        "  [ -n \"$node_timeout\" ] || { node_timeout=$(for node in $(echo \"$searched\"); do "
            "query_node \"$node\" CONFIG GET cluster-node-timeout || exit; done) || abort_repair\n"
        "    node_timeout=$(echo \"$node_timeout\" | tr -cs 0-9 '\\n' | grep . | sort -n | head -n 1); }\n"
        "  sizes=$(query_keys 'MEMORY USAGE' 'SAMPLES 1000' | awk -v n=\"$count\" '/^.(integer|nil|error. ASK)/ "
            "{ printf \"%.0f\\n\", $2; n-- } END { exit n != 0 }') ||\n"
        "    abort_repair \"cannot measure the keys of slot $slot on $from\"\n"
        "  sized=$(printf '%s\\n' \"$sizes\" \"$keys\" | awk -v n=\"$count\" 'NR <= n + 0 { size[NR] = $0; next } "
            "{ print size[NR - n], $0 }')\n"
        "  size=$(echo \"$sizes\" | awk '{ n += $1 } END { printf \"%.0f\", n }') "
            "largest=$(printf '%s\\n' \"$sized\" | sort -n | tail -n 1)\n"
        "  [ \"${largest%% *}\" -le $((node_timeout * 5000)) ] || abort_repair \"the key ${largest#* } on $from has "
            "${largest%% *} bytes, so moving it could cause a failover. Split it, or raise cluster-node-timeout to "
            "$((${largest%% *} / 4500)) on all nodes first\"\n"
        "}"},
    /* To avoid eviction, thrice the keys' size must be free: the query buffer and replication stream hold them too. */
    [SHELL_CHECK_MEMORY] = {"check_memory", NEEDS(INFO_FIELD) | NEEDS(ADD_RISK),
        "{\n"
        "  read_info \"$to\"; free=$(($(info_field maxmemory) - $(info_field used_memory)))\n"
        "  case $(info_field maxmemory):$evicting in 0:* | *\" $to \"*) return ;; esac\n"
        "  if [ \"$(info_field maxmemory_policy)\" = noeviction ]; then [ \"$1\" -lt \"$free\" ] || "
            "abort_repair \"$to has $((free > 0 ? free : 0)) bytes free for keys of $1 bytes, "
            "so raise its maxmemory\"\n"
        "  elif [ $((3 * $1 + 100000)) -gt \"$free\" ]; then "
            "add_risk \"$to has $((free > 0 ? free : 0)) bytes free for keys of "
            "$1 bytes, and can evict keys unless you raise its maxmemory by $((3 * $1 + 100000 - free))\"; "
            "evicting=\"$evicting $to \"; fi\n"
        "}"},
    /* Several keys in one MIGRATE have at most a fifth of the size that one key may have. */
    [SHELL_SEND_KEYS] = {"send_keys", NEEDS(QUERY_NODE),
        "{\n"
        "  printf '%s\\n' \"$sized\" | awk -v most=\"$2\" -v limit=$((node_timeout * 1000)) "
            "'{ if (n == most + 0 || n && sum + $1 > limit + 0) { print \"\"; n = sum = 0 }\n"
        "    n++; sum += $1; printf \"%s\", substr($0, length($1) + 1) } END { print \"\" }' | "
            "while read -r batch; do\n"
        "    reply=$(printf '%s\\n' \"MIGRATE ${to%:*} ${to##*:} '' $db 60000 $1 KEYS $batch\" | "
            "query_node \"$from\" -n \"$db\" 2>&1)\n"
        "    case $reply in *OK | *NOKEY | *BUSYKEY*) ;; *) abort_repair \"MIGRATE has failed ($reply)\" ;; esac; "
            "done || exit\n"
        "}"},
    [SHELL_CHECK_HIDDEN] = {"check_hidden", NEEDS(SELECT_STRAYS) | NEEDS(ADD_STRAY_RISKS),
        "{\n"
        "  select_strays \"$2\" \"$1\" \"$1\" || return 0; disputed=\"$disputed $1 \"\n"
        "  add_stray_risks '" REVEALED ". Where a key exists twice, the hidden copy is lost'\n"
        "}"},
    /* Clients find the target's keys only if both marks are set. The target's keys are listed first, since a key that
     * leaves the source between the two lists would otherwise seem to be on both nodes. */
    [SHELL_CHECK_MIGRATION] = {"check_migration", NEEDS(WAIT_FOR) | NEEDS(NODE_SERVES) | NEEDS(CHECK_HIDDEN) |
        NEEDS(LIST_KEYS) | NEEDS(MEASURE_KEYS) | NEEDS(CHECK_MEMORY),
        "{\n"
        "  slot=$1 from=$2 to=$3 shown=none; wait_for node_serves \"$from\"\n"
        "  marks=$(query_node \"$from\" CLUSTER NODES && query_node \"$to\" CLUSTER NODES) || abort_repair\n"
        "  case $marks in *\"[$slot->-$4\"*\"[$slot-<-\"*) shown=$to ;; esac; check_hidden \"$slot\" \"$shown\"\n"
        "  read_info \"$from\"; for db in " DATABASES "; do\n"
        "    list_keys \"$to\"; moved=$keys; list_keys \"$from\" || continue\n"
        "    twice=$(printf '%s\\n' \"$moved\" \"$keys\" | awk 'seen[$0]++ && ++n <= 3 { names = names \" \" $0 } "
            "END { if (n) print n \" of the keys, such as\" names }')\n"
        "    [ -z \"$twice\" ] || { disputed=\"$disputed $slot \"; add_risk \"Both $from and $to have $twice, of slot "
            "$slot. The copies on $to are lost, although they can be the newer ones\"; }\n"
        "    measure_keys; total=$((total + size)); check_memory $total; done\n"
        "}"},
    /* If a key is on both nodes, the copy that clients read is kept. Only the operator's yes allows REPLACE.
     * MIGRATE reports only its first error, so BUSYKEY can hide the refusal of other keys. A stray key is therefore
     * deleted only after the target has answered BUSYKEY for that key alone. */
    [SHELL_MOVE_KEYS] = {"move_keys", NEEDS(WAIT_FOR) | NEEDS(NODE_SERVES) | NEEDS(LIST_KEYS) |
        NEEDS(MEASURE_KEYS) | NEEDS(CHECK_MEMORY) | NEEDS(ASK_OPERATOR) | NEEDS(SEND_KEYS),
        "{\n"
        "  slot=$1 from=$2 to=$3 auth=$(printf %s \"${VALKEYCLI_AUTH-${REDISCLI_AUTH-}}\" | sed 's/[\"\\\\]/\\\\&/g')\n"
        "  [ -z \"$auth\" ] || auth=\"AUTH2 $(query_node \"$from\" --csv ACL WHOAMI) \\\"$auth\\\"\" || abort_repair\n"
        "  case $4$disputed in served*\" $slot \"*) auth=\"REPLACE $auth\" ;; esac\n"
        "  read_info \"$from\"; for db in " DATABASES "; do\n"
        "    list_keys \"$from\" || continue; echo \"  Moving $count keys of slot $slot from $from to $to\"\n"
        "    wait_for node_serves \"$from\"; wait_for node_serves \"$to\"\n"
        "    measure_keys; check_memory $size; ask_operator; send_keys \"$auth\" 100; list_keys \"$from\" || continue\n"
        "    [ \"$4\" = served ] || { measure_keys; send_keys \"$auth\" 1; query_keys DEL >/dev/null; "
            "list_keys \"$from\" || continue; }\n"
        "    abort_repair \"$from still has keys of slot $slot, so run the script again\"; done\n"
        "}"},
    /* A node sends the keys of a slot that it does not own only while it imports that slot (protocol.md §9.4). If the
     * script ends meanwhile, that mark stays, so that the next diagnosis finds the keys. */
    [SHELL_GATHER_KEYS] = {"gather_keys", NEEDS(SELECT_STRAYS) | NEEDS(MOVE_KEYS),
        "{\n"
        "  select_strays \"$2\" \"$1\" \"$1\"; for holder in $(echo \"$found\" | awk '{ print $2 }'); do\n"
        "    query_node \"$holder\" CLUSTER SETSLOT \"$1\" IMPORTING \"$3\" >/dev/null || abort_repair; "
            "move_keys \"$1\" \"$holder\" \"$2\" stray\n"
        "    query_node \"$holder\" CLUSTER SETSLOT \"$1\" STABLE >/dev/null || abort_repair; done\n"
        "}"},
    /* The source deletes any keys that it has when it loses the slot. No signal separates the two SETSLOT commands.
     * The second fails if the source has lost its last slot, and become a replica. */
    [SHELL_HAND_OVER] = {"hand_over", NEEDS(CHECK_NODE),
        "{\n"
        "  check_node \"$2\" \"myself,master.*\\[$1->-$4\"; echo \"  Giving slot $1 to $3\"\n"
        "  (trap '' HUP INT TERM; query_node \"$3\" CLUSTER SETSLOT \"$1\" NODE \"$4\" &&\n"
        "    { query_node \"$2\" CLUSTER SETSLOT \"$1\" NODE \"$4\" || node_lists \"$2\" myself,slave; }) "
            ">/dev/null || abort_repair\n"
        "}"},
    [SHELL_SLOT_IS_CLOSED] = {"slot_is_closed", NEEDS(QUERY_NODE),
        "{\n"
        "  query_node \"$1\" CLUSTER NODES | awk -v slot=\"$2\" -v id=\"$3\" 'index($0, \"[\" slot \"-\") { open = 1 } "
            "index($1, id) == 1 {\n"
        "    for (i = 9; i <= NF; i++) { n = split($i, ends, \"-\"); if ($i ~ /^[0-9]/ && "
            "slot >= ends[1] + 0 && slot <= ends[n] + 0) owned = 1 } } END { exit open || !owned }'\n"
        "}"},
};
/* clang-format on */

const char *shell_use(Shell *shell, ShellFunction function)
{
    shell->used |= UINT64_C(1) << function;
    return functions[function].name;
}

Text *shell_line(Shell *shell)
{
    shell->words = 0;
    text_append(&shell->body, "\n%*s", 2 * (int)(shell->depth + 1), "");
    return &shell->body;
}

Text *shell_call(Shell *shell, ShellFunction function)
{
    text_append(shell_line(shell), "%s ", shell_use(shell, function));
    return &shell->body;
}

Text *shell_word(Shell *shell)
{
    if (shell->words > 0)
        text_append(&shell->body, "%s", shell->words % WORDS_PER_LINE == 0 ? " \\\n      " : " ");
    shell->words++;
    return &shell->body;
}

static uint64_t functions_in_use(const Shell *shell)
{
    uint64_t used = shell->used | NEEDS(ABORT_REPAIR);
    for (uint32_t i = SHELL_FUNCTION_COUNT; i-- > 0;) {
        if (used & UINT64_C(1) << i) used |= functions[i].needs;
    }
    return used;
}

static void append_definition(const Shell *shell, ShellFunction function, Text *out)
{
    text_append(out, "  %s() ", functions[function].name);
    for (const char *at = functions[function].definition; *at != '\0'; at++) {
        if (*at == PROGRAM[0]) text_append(out, "%s", shell->program);
        else if (*at == TLS[0]) text_append(out, "%s", shell->is_tls ? " --tls" : "");
        else if (*at == '\n') text_append(out, "\n  ");
        else text_append_bytes(out, at, 1);
    }
    text_append(out, "\n");
}

void shell_finish(Shell *shell, Text *out)
{
    uint64_t used = functions_in_use(shell);
    text_append(out, "(\n");
    for (ShellFunction function = 0; function < SHELL_FUNCTION_COUNT; function++) {
        if (used & UINT64_C(1) << function) append_definition(shell, function, out);
    }
    /* A variable of the operator's shell must not answer a question. */
    text_append(out,
                "\n  risks= accepted= disputed= full= evicting= node_timeout= total=0\n"
                "  trap 'abort_repair \"interrupted by a signal\"' HUP INT TERM%s\n"
                "  echo 'All steps have succeeded. The script has not checked whether keys are "
                "missing or outdated.'\n)",
                text_chars(&shell->body));
    text_deinit(&shell->body);
}
