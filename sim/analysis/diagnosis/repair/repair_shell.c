/* repair_shell.c -- see repair_shell.h. */
#include "sim/analysis/diagnosis/repair/repair_shell.h"

#define NEEDS(name) (UINT64_C(1) << SHELL_##name)
/* Placeholders in the definitions below, for the name of the CLI program and its --tls option. */
#define PROGRAM "\x01"
#define TLS     "\x02"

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
        "{ echo \"Stopped: ${1:-a command has failed}.\" >&2; exit 1; }"},
    [SHELL_ASK_OPERATOR] = {"ask_operator", 0,
        "{ printf '%s. Type yes to continue: ' \"$1\"; read -r answer && [ \"$answer\" = yes ] || "
            "abort_repair 'not confirmed; the steps above are done, so run the script again or explain new lists'; }"},
    [SHELL_WAIT_FOR] = {"wait_for", 0,
        "{ for i in $(seq 60); do \"$@\" >/dev/null && return; sleep 1; done; abort_repair \"timeout of $*\"; }"},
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
    [SHELL_CHECK_NODE] = {"check_node", NEEDS(NODE_LISTS),
        "{ node_lists \"$@\" || abort_repair \"cannot confirm that $1 is still as diagnosed\"; }"},
    [SHELL_READ_INFO] = {"read_info", NEEDS(QUERY_NODE),
        "{ info=$(query_node \"$1\" INFO) || abort_repair; }"},
    [SHELL_INFO_FIELD] = {"info_field", NEEDS(READ_INFO),
        "{ printf '%s\\n' \"$info\" | tr -d '\\r' | sed -n \"s/^$1://p\"; }"},
    [SHELL_COUNT_KEYS] = {"count_keys", NEEDS(INFO_FIELD),
        "{ info_field 'db[0-9]*' | awk -F '[=,]' '{ n += $2 } END { printf \"%.0f\", n }'; }"},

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

    /* --- the copies of a shard; shard_copies.c has the same rules for the evidence of a diagnosis --- */

    [SHELL_CHECK_COPY] = {"check_copy", NEEDS(COUNT_KEYS) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  read_info \"$2\"; erased=$(count_keys) role=$(info_field role) replid=$(info_field master_replid) "
            "offset=$(info_field master_repl_offset)\n"
        "  read_info \"$1\"; kept=$(count_keys) known=-1\n"
        "  [ \"$role $(info_field role) $(info_field aof_enabled) $(info_field second_repl_offset)\" != 'slave "
            "master 1 -1' ] || known=$offset\n"
        "  [ \"$replid\" != \"$(info_field master_replid2)\" ] || known=$(($(info_field second_repl_offset) - 1))\n"
        "  [ \"$replid\" != \"$(info_field master_replid)\" ] || known=$(info_field master_repl_offset)\n"
        "  if [ \"$kept\" -lt \"$erased\" ]; then ask_operator \"$2 will lose its $erased keys, and copy the $kept "
            "of $1\"\n"
        "  elif [ \"$erased\" != 0 ] && [ \"$known\" -lt \"$offset\" ]; "
            "then ask_operator \"$2 will copy $1, and lose any writes that only it has received\"; fi\n"
        "}"},
    [SHELL_CHECK_CUT_COPY] = {"check_cut_copy", NEEDS(PING_NODE) | NEEDS(CHECK_COPY),
        "{\n"
        "  for node in \"$@\"; do\n"
        "    case $(ping_node \"$node\") in \"\" | *\"not connect\"*)\n"
        "      ask_operator \"$node does not answer, and $2 will lose any keys that $1 lacks\"\n"
        "      return ;;\n"
        "    esac\n"
        "  done\n"
        "  check_copy \"$@\"\n"
        "}"},
    [SHELL_CHECK_PROMOTION] = {"check_promotion", NEEDS(COUNT_KEYS) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  read_info \"$1\"\n"
        "  if [ \"$(count_keys)\" = 0 ]; then ask_operator \"$1 is empty, so its shard will lose all keys\"\n"
        "  elif [ \"$(info_field master_link_down_since_seconds)\" = -1 ]; "
            "then ask_operator \"$1 has not synchronized since its start, so its shard can lose writes\"; fi\n"
        "}"},
    [SHELL_CHECK_REPLICA] = {"check_replica", NEEDS(COUNT_KEYS) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  read_info \"$1\"\n"
        "  [ \"$(info_field role)\" = master ] || [ \"$(count_keys)\" = 0 ] || [ \"${asked-}\" = \"$2\" ] || "
            "{ ask_operator \"$1 has $(count_keys) keys. $2\"; asked=$2; }\n"
        "}"},
    /* Asks the operator if a returning replica may have newer data than its restarted primary. A last pong at the
     * primary's start time proves no contact: a server sets that time for each node in its nodes.conf. */
    [SHELL_CHECK_RETURN] = {"check_return", NEEDS(COUNT_KEYS) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  read_info \"$1\"; started=$(($(info_field server_time_usec) / 1000000 - $(info_field uptime_in_seconds)))\n"
        "  list=$(query_node \"$1\" CLUSTER NODES) || abort_repair\n"
        "  seen=$(echo \"$list\" | awk -v id=\"$3\" 'index($1, id) == 1 { pong = $6 } END { printf \"%.0f\", pong / "
            "1000 }')\n"
        "  [ $(($(info_field sync_full) + $(info_field sync_partial_ok))) != 0 ] || seen=0\n"
        "  if [ \"$(count_keys)\" = 0 ]; then ask_operator \"$2 will copy $1, which is empty, so back up its data "
            "first\"\n"
        "  elif [ \"$(info_field aof_enabled)\" = 0 ] && [ \"$seen\" -le $((started + 1)) ]; then\n"
        "    ask_operator \"$2 will copy $1, but may have newer data from before $1 was started, so back up its "
            "data first\"\n"
        "  fi\n"
        "}"},

    /* --- stray keys: those that a primary has in a slot that it does not own --- */

    /* Even searching a node for keys can make it evict: a server allocates statistics for each command that it runs for
     * the first time, and Redis 8.6 also counts the memory of Lua. */
    [SHELL_CHECK_HEADROOM] = {"check_headroom", NEEDS(INFO_FIELD) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  read_info \"$1\"; limit=$(info_field maxmemory)\n"
        "  case $(info_field role):$limit:$(info_field maxmemory_policy):${full-} in slave:* | *:0:* | *:noeviction:* "
            "| *:yes) return ;; esac\n"
        "  [ $((limit - $(info_field used_memory))) -gt 300000 ] || { ask_operator \"$1 is close to its maxmemory, "
            "so even the search for keys can make it evict some\"; full=yes; }\n"
        "}"},
    /* Finds keys in slots that their primary does not own, and sets $strays to lines of "SLOT NODE KEYS", plus "open"
     * if the node imports the slot. Redis 8.6 hides keys in slots that it neither owns nor imports, except from INFO,
     * so the EVAL imports such slots briefly; no client can write meanwhile. It builds no table of all slots, which
     * would need half a megabyte. */
    [SHELL_FIND_STRAYS] = {"find_strays", NEEDS(CHECK_HEADROOM),
        "{\n"
        "  for node in \"$@\"; do check_headroom \"$node\"; done\n"
        "  strays=$(for node in \"$@\"; do query_node \"$node\" EVAL "
            "\"local function cluster(...) return redis.call('CLUSTER', ...) end\n"
        "    local me, open, keys, out = cluster('NODES'):match('myself,master.-connected([^\\n]*)'), {}, {}, {}; "
            "if not me then return out end\n"
        "    local function foreign(f) local n = 0; for a, b in (me .. ' 16384'):gmatch(' (%d+)%-?(%d*)') do "
            "for s = n, a - 1 do f(s) end; n = (tonumber(b) or a) + 1 end end\n"
        "    for s in me:gmatch('%[(%d+)%-<') do open[s + 0] = ' open' end\n"
        "    for db, hidden in redis.call('INFO', 'keyspace'):gmatch('db(%d+):keys=(%d+)') do "
            "redis.call('SELECT', db)\n"
        "      for s = 0, 16383 do hidden = hidden - cluster('COUNTKEYSINSLOT', s) end\n"
        "      foreign(function(s) local n = cluster('COUNTKEYSINSLOT', s); "
            "if n == 0 and hidden > 0 and not open[s] then\n"
        "        cluster('SETSLOT', s, 'IMPORTING', cluster('MYID')); n = cluster('COUNTKEYSINSLOT', s); "
            "cluster('SETSLOT', s, 'STABLE'); hidden = hidden - n end\n"
        "        if n > 0 then keys[s] = (keys[s] or 0) + n end end) end\n"
        "    foreign(function(s) if keys[s] or open[s] then "
            "table.insert(out, s .. ' $node ' .. (keys[s] or 0) .. (open[s] or '')) end end)\n"
        "    return out\" 0 || exit; done) || abort_repair\n"
        "}"},
    [SHELL_SHOW_STRAYS] = {"show_strays", 0,
        "{ echo \"$found\" | awk 'NR <= 10 { print \"  \" $2 \" has \" $3 \" keys of slot \" $1 } END { if (NR > "
            "10) print \"  and \" NR - 10 \" more\" }'; }"},
    [SHELL_SELECT_STRAYS] = {"select_strays", 0,
        "{\n"
        "  found=$(echo \"$strays\" | awk -v list=\"$*\" 'BEGIN { n = split(list, word) }\n"
        "    $3 > 0 && $2 != word[1] { for (i = 2; i < n; i += 2) if ($1 >= word[i] && $1 <= word[i + 1]) print }'); "
            "[ -n \"$found\" ]\n"
        "}"},
    [SHELL_CHECK_STRANDED] = {"check_stranded", NEEDS(SELECT_STRAYS) | NEEDS(SHOW_STRAYS) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  select_strays \"$@\" || return 0\n"
        "  show_strays; ask_operator 'Clients will lose these keys'; accepted=\"${accepted-} $(echo \"$found\" | "
            "awk '{ printf \"%s@%s \", $1, $2 }')\"\n"
        "}"},
    [SHELL_CHECK_MOVED] = {"check_moved", NEEDS(ASK_OPERATOR),
        "{\n"
        "  lost=$1; shift\n"
        "  for slot in \"$@\"; do echo \"$strays\" | grep \"^$slot [^ ]* [1-9]\" >/dev/null && continue\n"
        "    ask_operator \"No running node has moved keys of slot $slot. Clients will lose all keys that only node "
            "$lost has\"; break\n"
        "  done\n"
        "}"},
    [SHELL_CHECK_HOLDERS] = {"check_holders", NEEDS(SELECT_STRAYS) | NEEDS(SHOW_STRAYS),
        "{\n"
        "  select_strays none \"$@\" || return 0\n"
        "  echo \"$found\" | awk 'seen[$1]++ { exit 1 }' && return; show_strays\n"
        "  abort_repair 'two primaries have keys of one slot; send CLUSTER ADDSLOTS to one, and CLUSTER SETSLOT ... "
            "IMPORTING to the other, and explain new lists'\n"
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
    [SHELL_CHECK_READABLE] = {"check_readable", NEEDS(SHOW_STRAYS),
        "{\n"
        "  found=$(echo \"$strays\" | awk -v known=\" ${accepted-}\" 'NF == 3 && "
            "index(known, \" \" $1 \"@\" $2 \" \") == 0'); [ -n \"$found\" ] || return 0\n"
        "  show_strays; abort_repair 'all steps are done, but clients cannot read these keys. If their slot "
            "has an owner, send CLUSTER SETSLOT <slot> IMPORTING <ID of the owner> to their node. "
            "Then explain new lists'\n"
        "}"},

    /* --- moving keys; the first five functions work on the variables of move_keys --- */

    /* Stores a slot's key names in $keys, quoted as by --no-raw, which redis-cli also reads on standard input. So names
     * with any bytes work, and MIGRATE can be piped in, which keeps its password out of argument lists. */
    [SHELL_LIST_KEYS] = {"list_keys", NEEDS(QUERY_NODE),
        "{\n"
        "  keys=$(query_node \"$from\" -n \"$db\" --no-raw CLUSTER GETKEYSINSLOT \"$slot\" 1000000000) || "
            "abort_repair\n"
        "  keys=$(printf '%s\\n' \"$keys\" | sed -n 's/^ *[0-9]*) //p') count=$(printf '%s\\n' \"$keys\" | "
            "grep -c .); [ \"$count\" != 0 ]\n"
        "}"},
    [SHELL_QUERY_KEYS] = {"query_keys", NEEDS(QUERY_NODE),
        "{ printf '%s\\n' \"$keys\" | awk -v a=\"$2\" -v b=\"${3-}\" '{ print \"ASKING\"; print a, $0, b }' | "
            "query_node \"$1\" -n \"$db\" --no-raw; }"},
    /* To avoid eviction, thrice the keys' size must be free: the query buffer and replication stream hold them too. */
    [SHELL_CHECK_MEMORY] = {"check_memory", NEEDS(QUERY_KEYS) | NEEDS(INFO_FIELD) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  read_info \"$to\"; free=$(($(info_field maxmemory) - $(info_field used_memory)))\n"
        "  [ \"$(info_field maxmemory)\" != 0 ] && [ \"${evicting-}\" != \"$to\" ] || return 0\n"
        "  size=$(query_keys \"$from\" 'MEMORY USAGE' 'SAMPLES 0' | awk '/^.integer/ { n += $2 } END { printf "
            "\"%.0f\", n; exit n == 0 }') || abort_repair\n"
        "  if [ \"$(info_field maxmemory_policy)\" = noeviction ]; then [ \"$size\" -lt \"$free\" ] || "
            "abort_repair \"$to has $((free > 0 ? free : 0)) bytes free for keys of $size bytes, "
            "so raise its maxmemory\"\n"
        "  elif [ $((3 * size + 100000)) -gt \"$free\" ]; then "
            "ask_operator \"$to has $((free > 0 ? free : 0)) bytes free for keys of "
            "$size bytes, and can evict keys unless you raise its maxmemory by $((3 * size + 100000 - free))\"; "
            "evicting=$to; fi\n"
        "}"},
    [SHELL_SEND_KEYS] = {"send_keys", NEEDS(QUERY_NODE),
        "{\n"
        "  printf '%s\\n' \"$keys\" | awk -v n=\"$count\" '{ printf \"%s%s\", $0, NR % 100 && "
            "NR < n + 0 ? \" \" : \"\\n\" }' | while read -r batch; do\n"
        "    reply=$(printf '%s\\n' \"MIGRATE ${to%:*} ${to##*:} '' $db 60000 $1 KEYS $batch\" | "
            "query_node \"$from\" -n \"$db\" 2>&1)\n"
        "    case $reply in *OK | *NOKEY | *BUSYKEY*) ;; *) abort_repair \"MIGRATE has failed ($reply)\" ;; esac; "
            "done || exit\n"
        "}"},
    /* Compares keys by a hash of their DUMP, without its last ten bytes, which depend on the version of the server. */
    [SHELL_COMPARE_KEYS] = {"compare_keys", NEEDS(QUERY_KEYS) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  digest=\"EVAL \\\"return redis.sha1hex(redis.call('DUMP', KEYS[1]):sub(1, -11) .. "
            "redis.call('EXPIRETIME', KEYS[1])) .. KEYS[1]\\\" 1\"\n"
        "  digests=$(for node in \"$1\" \"$2\"; do query_keys \"$node\" \"$digest\" | "
            "awk -v n=\"$count\" '/^\"/ { print; n-- } END { exit n != 0 }' || exit; done) ||\n"
        "    abort_repair \"cannot compare the keys that both $1 and $2 have\"\n"
        "  printf '%s\\n' \"$digests\" | awk '{ key = substr($0, 42) } key in seen && "
            "seen[key] != $0 { print \"    \\\"\" key; n++ } { seen[key] = $0 } END { exit n > 0 }' ||\n"
        "    ask_operator \"These keys differ. Clients now read them on $1, and the values on $2 will be lost, "
            "although they can be the newer ones. To keep those instead, decline, delete the keys with redis-cli "
            "-c, and run the script again\"\n"
        "}"},
    /* If a key is on both nodes, MIGRATE leaves it behind. The copy that clients read is then kept, although it can be
     * the older one, as after a restart from a snapshot. No client can write the other copy meanwhile. */
    [SHELL_MOVE_KEYS] = {"move_keys", NEEDS(WAIT_FOR) | NEEDS(NODE_SERVES) | NEEDS(LIST_KEYS) |
        NEEDS(CHECK_MEMORY) | NEEDS(SEND_KEYS) | NEEDS(COMPARE_KEYS),
        "{\n"
        "  slot=$1 from=$2 to=$3 auth=$(printf %s \"${VALKEYCLI_AUTH-${REDISCLI_AUTH-}}\" | sed 's/[\"\\\\]/\\\\&/g')\n"
        "  [ -z \"$auth\" ] || auth=\"AUTH2 $(query_node \"$from\" --csv ACL WHOAMI) \\\"$auth\\\"\" || abort_repair\n"
        "  read_info \"$from\"; for db in $(printf '%s\\n' \"$info\" | sed -n 's/^db\\([0-9]*\\):.*/\\1/p'); do\n"
        "    list_keys || continue; echo \"  Moving $count keys of slot $slot from $from to $to\"\n"
        "    wait_for node_serves \"$from\"; wait_for node_serves \"$to\"; check_memory; send_keys \"$auth\"; "
            "list_keys || continue\n"
        "    if [ \"$4\" = served ]; then compare_keys \"$from\" \"$to\"; send_keys \"REPLACE $auth\"\n"
        "    else compare_keys \"$to\" \"$from\"; query_keys \"$from\" DEL >/dev/null; fi\n"
        "    if list_keys; then abort_repair \"$from still has keys of slot $slot\"; fi; done\n"
        "}"},
    /* A node sends the keys of a slot that it does not own only while it imports that slot (protocol.md §9.4). Of
     * several copies of a key, the one that arrives first is kept. */
    [SHELL_GATHER_KEYS] = {"gather_keys", NEEDS(MOVE_KEYS),
        "{\n"
        "  holders=\"${4-} $(echo \"$strays\" | awk -v slot=\"$1\" -v to=\"$2\" -v first=\"${4-}\" '$1 == slot && "
            "$2 != to && $2 != first { print $2 }')\"\n"
        "  for holder in $(echo \"$holders\"); do query_node \"$holder\" CLUSTER SETSLOT \"$1\" IMPORTING \"$3\" "
            ">/dev/null || abort_repair; move_keys \"$1\" \"$holder\" \"$2\" stray; done\n"
        "  for holder in $(echo \"$holders\"); do query_node \"$holder\" CLUSTER SETSLOT \"$1\" STABLE >/dev/null || "
            "abort_repair; done\n"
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

bool shell_calls_redis(const Shell *shell)
{
    return functions_in_use(shell) & NEEDS(WITH_OPTIONS);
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
    text_append(out, "%s\n  echo \"All steps have succeeded.\"\n)", text_chars(&shell->body));
    text_deinit(&shell->body);
}
