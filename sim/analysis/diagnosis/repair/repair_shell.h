/* repair_shell.h -- This module writes a shell script that stops at its first failure, and defines the shell functions
 * that it uses.
 *
 * The script is one subshell, so an interactive shell reads all of it before it runs any, and survives its `exit`. It
 * has no comments, which an interactive zsh would run. Each call of redis-cli goes through a function, so lines that
 * are pasted without the definitions send nothing. It works in sh, bash and zsh, with the tools of Linux and macOS. */
#ifndef DIAGNOSIS_REPAIR_SHELL_H
#define DIAGNOSIS_REPAIR_SHELL_H

#include "sim/base/text/text.h"

/* The functions that a script can call; each comment gives the arguments first. A NODE is "IP:PORT", and RANGES are
 * pairs of a first and a last slot. A function that asks the operator ends the script unless the answer is yes. */
typedef enum ShellFunction {
    SHELL_ABORT_REPAIR, /* [REASON] */
    SHELL_ASK_OPERATOR, /* SENTENCE */
    SHELL_WAIT_FOR,     /* CONDITION...: aborts after a minute */
    SHELL_WITH_OPTIONS, /* redis-cli ARGUMENT...: fails after an error reply */
    SHELL_SHOW_COMMAND, /* like with_options, but prints the command first */
    SHELL_QUERY_NODE,   /* NODE COMMAND... */
    SHELL_NODE_LISTS,   /* NODE REGEX: a line of its CLUSTER NODES matches */
    SHELL_NODE_SERVES,  /* NODE: it reports cluster_state:ok */
    SHELL_CHECK_NODE,   /* NODE REGEX: aborts unless node_lists succeeds */
    SHELL_READ_INFO,    /* NODE: saves its INFO for info_field and count_keys */
    SHELL_INFO_FIELD,   /* NAME: prints the value */
    SHELL_COUNT_KEYS,   /* prints the number of keys in all databases */

    SHELL_PING_NODE,  /* NODE: prints the reply or the error, or nothing after two seconds */
    SHELL_CHECK_DOWN, /* NODE: aborts if anything answers there */

    SHELL_CHECK_COPY,      /* KEPT ERASED: asks unless the first node has all data of the second */
    SHELL_CHECK_CUT_COPY,  /* like check_copy, but also asks if a node is unreachable */
    SHELL_CHECK_PROMOTION, /* NODE: asks if it is empty, or has never synchronized */
    SHELL_CHECK_REPLICA,   /* NODE SENTENCE: asks if it is a replica with keys; once per sentence */
    SHELL_CHECK_RETURN,    /* KEPT ERASED ID: check_copy for a replica that is down */

    SHELL_CHECK_HEADROOM, /* NODE: asks, once, if it is so full that a search could make it evict */
    SHELL_FIND_STRAYS,    /* NODE...: saves the stray keys of the primaries for later functions */
    SHELL_SHOW_STRAYS,    /* prints the selected stray keys */
    SHELL_SELECT_STRAYS,  /* NODE RANGES: selects stray keys on other nodes; fails if none */
    SHELL_CHECK_STRANDED, /* NODE RANGES: asks if select_strays finds any keys */
    SHELL_CHECK_MOVED,    /* ID SLOT...: asks if one of the slots has no stray keys */
    SHELL_CHECK_HOLDERS,  /* RANGES: selects stray keys; aborts if a slot has some on two nodes */
    SHELL_CLAIM_SLOTS,    /* each node takes the slots of its selected keys */
    SHELL_CHECK_READABLE, /* aborts on stray keys outside open slots, unless they were given up */

    SHELL_LIST_KEYS,    /* lists the keys of the slot on the source; fails if there are none */
    SHELL_QUERY_KEYS,   /* NODE COMMAND [OPTIONS]: sends the command for each listed key */
    SHELL_CHECK_MEMORY, /* aborts if the target would refuse the keys, and asks if it could evict */
    SHELL_SEND_KEYS,    /* OPTIONS: sends the listed keys with MIGRATE */
    SHELL_COMPARE_KEYS, /* KEPT ERASED: asks if a listed key differs on the two nodes */
    SHELL_MOVE_KEYS, /* SLOT SOURCE TARGET served|stray: aborts unless the source ends without keys in it */
    SHELL_GATHER_KEYS, /* SLOT NODE ID [FIRST]: moves the stray keys of the slot there, and closes it at their nodes */
    SHELL_FUNCTION_COUNT
} ShellFunction;

typedef struct Shell {
    const char *program; /* "redis-cli" */
    bool is_tls;
    Text body;
    uint64_t used;  /* a bit for each ShellFunction */
    uint32_t depth; /* nesting of `if` and loops at the next line */
    uint32_t words; /* words that shell_word has begun on this line */
} Shell;

/* Marks the function as used, so that the script will define it, and returns its name. */
const char *shell_use(Shell *shell, ShellFunction function);
/* Begins a line; the caller appends to the result. */
Text *shell_line(Shell *shell);
/* Begins a line with the name of the function and a space. */
Text *shell_call(Shell *shell, ShellFunction function);
/* Begins a word of a list that can need several lines. */
Text *shell_word(Shell *shell);
/* Whether the script needs the operator's credentials. */
bool shell_calls_redis(const Shell *shell);
/* Appends the whole script, without a final line end, and frees the body. */
void shell_finish(Shell *shell, Text *out);

#endif
