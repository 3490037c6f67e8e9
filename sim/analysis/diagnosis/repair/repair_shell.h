/* repair_shell.h -- writes a shell script that stops at its first failure.
 *
 * The script is one subshell, so an interactive shell reads all of it before it runs any, and survives its `exit`. It
 * has no comments, which an interactive zsh would run. Each call of redis-cli goes through a function, so lines that
 * are pasted without the definitions send nothing. It works in sh, bash and zsh, with the tools of Linux and macOS. */
#ifndef DIAGNOSIS_REPAIR_SHELL_H
#define DIAGNOSIS_REPAIR_SHELL_H

#include "sim/base/text/text.h"

/* A NODE is "IP:PORT", and RANGES are pairs of a first and a last slot. A function that asks ends the script unless the
 * answer is yes. */
typedef enum ShellFunction {
    SHELL_ABORT_REPAIR, /* [REASON] */
    SHELL_ASK_OPERATOR, /* SENTENCE */
    SHELL_WAIT_FOR,     /* CONDITION...: aborts after a minute */
    SHELL_WITH_OPTIONS, /* redis-cli ARGUMENT...: fails after an error reply */
    SHELL_SHOW_COMMAND, /* the same, but it prints the command first */
    SHELL_QUERY_NODE,   /* NODE COMMAND... */
    SHELL_NODE_LISTS,   /* NODE REGEX: a line of its CLUSTER NODES matches */
    SHELL_NODE_SERVES,  /* NODE: it reports cluster_state:ok */
    SHELL_CHECK_NODE,   /* NODE REGEX: aborts unless it lists that */
    SHELL_READ_INFO,    /* NODE: keeps its INFO for the next two */
    SHELL_INFO_FIELD,   /* NAME: prints the value */
    SHELL_COUNT_KEYS,   /* prints the number of keys in all databases */

    SHELL_PING_NODE,  /* NODE: prints the reply or the error, or nothing after two seconds */
    SHELL_CHECK_DOWN, /* NODE: aborts if anything answers there */

    SHELL_CHECK_COPY,      /* KEPT ERASED: asks unless the first node has all data of the second */
    SHELL_CHECK_CUT_COPY,  /* the same, but it also asks if one of them cannot be reached */
    SHELL_CHECK_PROMOTION, /* NODE: asks if it is empty, or has never synchronized */
    SHELL_CHECK_REPLICA, /* NODE SENTENCE: asks, once for a sentence, if it is a replica with keys */
    SHELL_CHECK_RETURN,  /* KEPT ERASED ID: check_copy for a replica that is down */

    SHELL_CHECK_HEADROOM, /* NODE: asks, once, if it is so full that a search could make it evict */
    SHELL_FIND_STRAYS, /* NODE...: keeps the stray keys of the primaries for the functions below */
    SHELL_SHOW_STRAYS, /* prints those that were selected */
    SHELL_SELECT_STRAYS,  /* NODE RANGES: selects those on other nodes; fails if there are none */
    SHELL_CHECK_STRANDED, /* NODE RANGES: asks if there are any */
    SHELL_CHECK_MOVED,    /* ID SLOT...: asks if one of the slots has none */
    SHELL_CHECK_HOLDERS,  /* RANGES: selects them, and aborts if two nodes have some of one slot */
    SHELL_CLAIM_SLOTS,    /* each node takes the slots of its selected keys */
    SHELL_CHECK_READABLE, /* aborts for any outside open slots, unless the operator gave them up */

    SHELL_LIST_KEYS,    /* lists the keys of the slot on the source; fails if there are none */
    SHELL_QUERY_KEYS,   /* NODE COMMAND [OPTIONS]: sends the command for each listed key */
    SHELL_CHECK_MEMORY, /* aborts if the target would refuse the keys, and asks if it could evict */
    SHELL_SEND_KEYS,    /* OPTIONS: of MIGRATE */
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
    uint32_t depth; /* of the `if` or loop in which the next line is */
    uint32_t words; /* that shell_word has begun on this line */
} Shell;

/* Returns the name of the function, which the script will define. */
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
