/* repair_shell.h -- This module writes a shell script that stops at its first failure, and defines the shell functions
 * that it uses.
 *
 * The script is one subshell, so an interactive shell reads all of it before it runs any, and survives its `exit`. It
 * has no comments, which an interactive zsh would run. Each call of redis-cli goes through a function, so lines that
 * are pasted without the definitions send nothing. It works in sh, bash and zsh, with the tools of Linux and macOS. */
#ifndef DIAGNOSIS_REPAIR_SHELL_H
#define DIAGNOSIS_REPAIR_SHELL_H

#include "sim/base/text/text.h"

/* The shell functions of a script; arguments are in capitals, in order. A NODE is "IP:PORT"; RANGES are first and last
 * slots. One that asks the operator aborts unless the answer is yes. *Stray* keys are not at their slot's owner. */
typedef enum ShellFunction {
    SHELL_ABORT_REPAIR, /* ends the script with an error, and prints the optional REASON */
    SHELL_ASK_OPERATOR, /* prints SENTENCE, and aborts unless the operator types yes */
    SHELL_WAIT_FOR,     /* repeats COMMAND until it succeeds; aborts after a minute */
    SHELL_WITH_OPTIONS, /* runs a redis-cli command with $CLI_OPTIONS; fails on an error reply */
    SHELL_SHOW_COMMAND, /* prints a redis-cli command, and runs it with $CLI_OPTIONS */
    SHELL_QUERY_NODE,   /* sends NODE a COMMAND, and prints the reply */
    SHELL_NODE_LISTS,   /* succeeds if a line of NODE's CLUSTER NODES matches REGEX */
    SHELL_NODE_SERVES,  /* succeeds if NODE reports cluster_state:ok */
    SHELL_CHECK_NODE,   /* aborts unless a line of NODE's CLUSTER NODES matches REGEX */
    SHELL_READ_INFO,    /* saves the INFO of NODE in a shell variable */
    SHELL_INFO_FIELD,   /* prints the field NAME of the saved INFO reply */
    SHELL_COUNT_KEYS,   /* prints the number of keys in all databases, from the saved INFO reply */

    SHELL_PING_NODE,  /* pings NODE; prints the reply or error, or nothing after two seconds */
    SHELL_CHECK_DOWN, /* aborts if anything answers at the address NODE */

    SHELL_CHECK_COPY,      /* asks the operator unless node KEPT has all data of node ERASED */
    SHELL_CHECK_CUT_COPY,  /* asks the operator if KEPT lacks data of ERASED or one is silent */
    SHELL_CHECK_PROMOTION, /* asks the operator if the replica NODE is empty or has never synced */
    SHELL_CHECK_REPLICA,   /* if NODE is a replica with keys, asks SENTENCE unless just asked */
    SHELL_CHECK_RETURN,    /* asks the operator if KEPT may be older than the dead ERASED (ID) */

    SHELL_CHECK_HEADROOM, /* asks the operator, once, if searching NODE could make it evict keys */
    SHELL_FIND_STRAYS,    /* finds and saves the keys that each NODE has in slots it does not own */
    SHELL_SHOW_STRAYS,    /* prints the nodes and slots of the stray keys that were selected last */
    SHELL_SELECT_STRAYS,  /* selects stray keys outside NODE in the slot RANGES; fails if none */
    SHELL_CHECK_STRANDED, /* asks the operator if others than NODE have keys in the slot RANGES */
    SHELL_CHECK_MOVED,    /* for the dead target ID, asks if a SLOT has no stray keys */
    SHELL_CHECK_HOLDERS, /* selects stray keys in RANGES; aborts if two nodes have keys of one slot */
    SHELL_CLAIM_SLOTS, /* assigns the slots of the selected stray keys to the nodes that have them */
    SHELL_CHECK_READABLE, /* aborts on stray keys outside open slots, unless given up */

    SHELL_LIST_KEYS,    /* lists the keys of the slot being moved, at its source; fails if none */
    SHELL_QUERY_KEYS,   /* sends NODE a COMMAND [OPTIONS] for each key of the slot being moved */
    SHELL_CHECK_MEMORY, /* aborts if the target lacks memory for the keys; asks if it could evict */
    SHELL_SEND_KEYS,    /* sends the keys of the slot being moved, by MIGRATE with OPTIONS */
    SHELL_COMPARE_KEYS, /* asks the operator if a key being moved differs on nodes KEPT and ERASED */
    SHELL_MOVE_KEYS, /* moves all keys of SLOT from SOURCE to TARGET; SOURCE's values win if `served`, not if `stray` */
    SHELL_GATHER_KEYS, /* moves the stray keys of SLOT to NODE (ID), any on FIRST first, and closes it at their nodes */
    SHELL_FUNCTION_COUNT
} ShellFunction;

typedef struct Shell {
    const char *program; /* the CLI program that the script calls, such as "redis-cli" */
    bool is_tls;
    Text body;
    uint64_t used;  /* a bit for each ShellFunction that the script calls */
    uint32_t depth; /* nesting of `if` and loops at the next line */
    uint32_t words; /* the number of words in the list that is being written, for wrapping it */
} Shell;

/* Marks the function as used, so that the script will define it, and returns its name. */
const char *shell_use(Shell *shell, ShellFunction function);
/* Begins a new, indented line of the script, and returns the text to which the caller appends its content. */
Text *shell_line(Shell *shell);
/* Begins a line with the name of the function and a space. */
Text *shell_call(Shell *shell, ShellFunction function);
/* Begins the next word of a long argument list, wrapping the line if needed. Returns the text to append the word to. */
Text *shell_word(Shell *shell);
/* Returns whether the script runs redis-cli, and so needs the operator's credentials. */
bool shell_calls_redis(const Shell *shell);
/* Appends the whole script, without a final line end, and frees the body. */
void shell_finish(Shell *shell, Text *out);

#endif
