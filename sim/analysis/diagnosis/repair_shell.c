/* repair_shell.c -- see repair_shell.h. */
#include "sim/analysis/diagnosis/repair_shell.h"

#define NEEDS(name) (1u << SHELL_##name)
/* Placeholders in a definition. */
#define PROGRAM "\x01"
#define TLS     "\x02"

/* A function needs only earlier ones. Names have two words, so that no alias of the user replaces one. */
/* clang-format off */
static const struct {
    const char *name;
    uint32_t needs;
    const char *definition;
} functions[SHELL_FUNCTION_COUNT] = {
    [SHELL_ABORT_REPAIR] = {"abort_repair", 0,
        "{ echo \"Stopped: ${1:-a command has failed}.\" >&2; exit 1; }"},
    /* zsh does not split a variable into words, but eval does. */
    [SHELL_WITH_OPTIONS] = {"with_options", 0,
        "{ tool=$1; shift; eval \"$tool -e ${CLI_OPTIONS-}\" '\"$@\"'; }"},
    [SHELL_QUERY_NODE] = {"query_node", NEEDS(WITH_OPTIONS),
        "{ at=$1; shift; with_options " PROGRAM TLS " -h \"${at%:*}\" -p \"${at##*:}\" \"$@\"; }"},
    [SHELL_NODE_LISTS] = {"node_lists", NEEDS(QUERY_NODE),
        "{ query_node \"$1\" CLUSTER NODES | grep -E \"$2\" >/dev/null; }"},
    [SHELL_NODE_SERVES] = {"node_serves", NEEDS(QUERY_NODE),
        "{ query_node \"$1\" CLUSTER INFO | grep cluster_state:ok >/dev/null; }"},
    [SHELL_WAIT_FOR] = {"wait_for", 0,
        "{ for i in $(seq 60); do \"$@\" && return; sleep 1; done; abort_repair \"timeout of $*\"; }"},
    [SHELL_ASK_OPERATOR] = {"ask_operator", 0,
        "{\n"
        "  printf '%s. Type yes to continue: ' \"$1\"\n"
        "  read -r answer && [ \"$answer\" = yes ] || abort_repair \"not confirmed\"\n"
        "}"},
    [SHELL_CHECK_NODE] = {"check_node", NEEDS(NODE_LISTS),
        "{ node_lists \"$@\" || abort_repair \"cannot confirm that $1 is still as diagnosed\"; }"},
    /* NOAUTH or a failed TLS handshake is an answer too, so it sends no credentials. A frozen
     * process never replies, and macOS has no `timeout`. */
    [SHELL_PING_NODE] = {"ping_node", 0,
        "{ env -i PATH=\"$PATH\" " PROGRAM " -h \"${1%:*}\" -p \"${1##*:}\" PING 2>&1 & sleep 2; kill $! 2>&-; }"},
    [SHELL_CHECK_DOWN] = {"check_down", NEEDS(PING_NODE),
        "{\n"
        "  reply=$(ping_node \"$1\")\n"
        "  case $reply in\n"
        "    \"\" | *refused* | *\"No route\"* | *\"is down\"* | *\"not known\"*) ;;\n"
        "    *) abort_repair \"$1 may be running, so add its CLUSTER NODES to the input ($reply)\" ;;\n"
        "  esac\n"
        "}"},
    [SHELL_CHECK_COPY] = {"check_copy", NEEDS(QUERY_NODE) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  kept=$(query_node \"$1\" DBSIZE) && erased=$(query_node \"$2\" DBSIZE) || abort_repair\n"
        "  [ \"$kept\" -ge \"$erased\" ] || ask_operator \"$2 will lose its $erased keys, and copy the $kept of $1\"\n"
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
    /* Redis 8.6 hides the keys of a slot that the node neither owns nor imports: only INFO counts them. So this
     * subtracts the other slots from the total, in one script, during which no client writes. */
    [SHELL_COUNT_KEYS] = {"count_keys", NEEDS(QUERY_NODE),
        "{\n"
        "  query_node \"$1\" EVAL \"local n = redis.call('INFO', 'keyspace'):match('db0:keys=(%d+)') or 0\n"
        "    for s = 0, 16383 do\n"
        "      if s < $2 or s > $3 then n = n - redis.call('CLUSTER', 'COUNTKEYSINSLOT', s) end\n"
        "    end\n"
        "    return n\" 0\n"
        "}"},
    [SHELL_CHECK_STRANDED] = {"check_stranded", NEEDS(COUNT_KEYS) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  first=$1 last=$2; shift 2\n"
        "  for node in \"$@\"; do\n"
        "    keys=$(count_keys \"$node\" \"$first\" \"$last\") || abort_repair\n"
        "    [ \"$keys\" = 0 ] ||\n"
        "      ask_operator \"Clients will lose up to $keys keys that $node has in slots $first-$last\"\n"
        "  done\n"
        "}"},
    /* In an empty range, count_keys finds only hidden keys. A brief import reveals their slots. */
    [SHELL_CLAIM_HIDDEN] = {"claim_hidden", NEEDS(COUNT_KEYS),
        "{\n"
        "  first=$1 last=$2; shift 2\n"
        "  held=$(for node in \"$@\"; do\n"
        "    keys=$(count_keys \"$node\" 1 0) || exit\n"
        "    [ \"$keys\" = 0 ] || query_node \"$node\" EVAL \"local held = {}\n"
        "      for s = $first, $last do\n"
        "        redis.call('CLUSTER', 'SETSLOT', s, 'IMPORTING', redis.call('CLUSTER', 'MYID'))\n"
        "        if redis.call('CLUSTER', 'COUNTKEYSINSLOT', s) > 0 then table.insert(held, s .. ' $node') end\n"
        "        redis.call('CLUSTER', 'SETSLOT', s, 'STABLE')\n"
        "      end\n"
        "      return held\" 0 || exit\n"
        "  done) || abort_repair\n"
        "  echo \"$held\" | awk 'NF && seen[$1]++ { exit 1 }' || abort_repair \"two primaries have keys of one slot\"\n"
        "  for node in \"$@\"; do\n"
        "    slots=$(echo \"$held\" | awk -v node=\"$node\" '$2 == node { print $1 }')\n"
        "    [ -z \"$slots\" ] || query_node \"$node\" CLUSTER ADDSLOTS $(echo \"$slots\") || abort_repair\n"
        "  done\n"
        "}"},
    /* The next four work on the variables of move_keys. redis-cli reads on standard input the quoting that --no-raw
     * writes, so any key survives, and the password is in no argument list. */
    [SHELL_LIST_KEYS] = {"list_keys", NEEDS(QUERY_NODE),
        "{\n"
        "  keys=$(query_node \"$from\" -n \"$db\" --no-raw CLUSTER GETKEYSINSLOT \"$slot\" 1000000000) || abort_repair\n"
        "  keys=$(printf '%s\\n' \"$keys\" | sed -n 's/^ *[0-9]*) //p'); [ -n \"$keys\" ]\n"
        "}"},
    [SHELL_QUERY_KEYS] = {"query_keys", NEEDS(QUERY_NODE),
        "{\n"
        "  printf '%s\\n' \"$keys\" | awk -v a=\"$2\" -v b=\"${3-}\" '{ print \"ASKING\"; print a, $0, b }' | query_node \"$1\" -n \"$db\" --no-raw\n"
        "}"},
    [SHELL_SEND_KEYS] = {"send_keys", NEEDS(QUERY_NODE),
        "{\n"
        "  printf '%s\\n' \"$keys\" | awk '{ printf \"%s \", $0 } NR % 100 == 0 { print \"\" } END { if (NR % 100) print \"\" }' |\n"
        "    while read -r batch; do\n"
        "      reply=$(printf '%s\\n' \"MIGRATE ${to%:*} ${to##*:} '' $db 60000 $1 KEYS $batch\" | query_node \"$from\" -n \"$db\" 2>&1)\n"
        "      case $reply in *OK | *NOKEY | *BUSYKEY*) ;; *) abort_repair \"MIGRATE has failed ($reply)\" ;; esac\n"
        "    done || exit\n"
        "}"},
    /* The last ten bytes of a DUMP depend on the version of the server. */
    [SHELL_COMPARE_KEYS] = {"compare_keys", NEEDS(QUERY_KEYS) | NEEDS(ASK_OPERATOR),
        "{\n"
        "  digests=$(for node in \"$from\" \"$to\"; do\n"
        "    query_keys \"$node\" \"EVAL \\\"return redis.sha1hex(redis.call('DUMP', KEYS[1]):sub(1, -11) .. redis.call('EXPIRETIME', KEYS[1])) .. KEYS[1]\\\" 1\" |\n"
        "      awk -v count=\"$(printf '%s\\n' \"$keys\" | wc -l)\" '/^\"/ { print; n++ } END { exit n != count + 0 }' || exit\n"
        "  done) || abort_repair \"cannot compare the keys that both $from and $to have\"\n"
        "  differing=$(printf '%s\\n' \"$digests\" | awk '{ key = substr($0, 42) } key in seen && seen[key] != $0 { print \"    \\\"\" key } { seen[key] = $0 }')\n"
        "  [ -n \"$differing\" ] || return 0; printf '%s\\n' \"$differing\" | head\n"
        "  ask_operator \"Keys of slot $slot differ on $from and $to ($(printf '%s\\n' \"$differing\" | grep -c .) in all). Clients read them on $1, but the values on $2 can be newer, and will be lost\"\n"
        "}"},
    /* MIGRATE leaves behind the keys that the target already has. The source serves those, but its values can be the
     * older ones, as after a restart from a snapshot. Until they have moved, no client can write them on the target. */
    [SHELL_MOVE_KEYS] = {"move_keys", NEEDS(LIST_KEYS) | NEEDS(SEND_KEYS) | NEEDS(COMPARE_KEYS),
        "{\n"
        "  slot=$1 from=$2 to=$3\n"
        "  auth=$(printf %s \"${VALKEYCLI_AUTH-${REDISCLI_AUTH-}}\" | sed 's/[\"\\\\]/\\\\&/g')\n"
        "  [ -z \"$auth\" ] || auth=\"AUTH2 $(query_node \"$from\" --csv ACL WHOAMI) \\\"$auth\\\"\" || abort_repair\n"
        "  info=$(query_node \"$from\" INFO keyspace) || abort_repair\n"
        "  for db in 0 $(echo \"$info\" | sed -n 's/^db\\([1-9][0-9]*\\):.*/\\1/p'); do\n"
        "    list_keys && send_keys \"$auth\" && list_keys || continue\n"
        "    compare_keys \"$from\" \"$to\"; send_keys \"REPLACE $auth\"\n"
        "    if list_keys; then abort_repair \"$from still has keys of slot $slot\"; fi\n"
        "  done\n"
        "}"},
};
/* clang-format on */

const char *shell_use(Shell *shell, ShellFunction function)
{
    shell->used |= 1u << function;
    return functions[function].name;
}

Text *shell_line(Shell *shell)
{
    text_append(&shell->body, "\n%*s", 2 * (int)(shell->depth + 1), "");
    return &shell->body;
}

Text *shell_call(Shell *shell, ShellFunction function)
{
    text_append(shell_line(shell), "%s ", shell_use(shell, function));
    return &shell->body;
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
    uint32_t used = shell->used | NEEDS(ABORT_REPAIR);
    for (uint32_t i = SHELL_FUNCTION_COUNT; i-- > 0;) {
        if (used & 1u << i) used |= functions[i].needs;
    }
    text_append(out, "(\n");
    for (ShellFunction function = 0; function < SHELL_FUNCTION_COUNT; function++) {
        if (used & 1u << function) append_definition(shell, function, out);
    }
    text_append(out, "%s\n  echo \"All steps have succeeded.\"\n)", text_chars(&shell->body));
    text_deinit(&shell->body);
}
