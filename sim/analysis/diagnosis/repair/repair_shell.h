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
 * slots. *Stray* keys are not at their slot's owner. A check that finds a *risk* leaves it to SHELL_ASK_OPERATOR. */
typedef enum ShellFunction {
    SHELL_ABORT_REPAIR,   /* ends the script with an error, and prints the optional REASON */
    SHELL_ADD_RISK,       /* saves a SENTENCE for the next question */
    SHELL_ASK_OPERATOR,   /* prints the risks, and aborts unless the answer is yes; fails if none */
    SHELL_POLL_COMMAND,   /* repeats COMMAND until it succeeds; fails after a minute */
    SHELL_WAIT_FOR,       /* polls COMMAND, and aborts if it does not succeed */
    SHELL_INSTRUCT,       /* tells the operator to do a STEP */
    SHELL_AWAIT_OPERATOR, /* repeats COMMAND until it succeeds; aborts after $WAIT_SECONDS */
    SHELL_WITH_OPTIONS,   /* runs a redis-cli command with $CLI_OPTIONS; fails on an error reply */
    SHELL_SHOW_COMMAND,   /* prints a redis-cli command, and runs it with $CLI_OPTIONS */
    SHELL_QUERY_NODE,     /* sends NODE a COMMAND, and prints the reply */
    SHELL_NODE_LISTS,     /* succeeds if a line of NODE's CLUSTER NODES matches REGEX */
    SHELL_NODE_SERVES,    /* succeeds if NODE reports cluster_state:ok */
    SHELL_CHECK_SERVES,   /* aborts unless NODE reports cluster_state:ok within a minute */
    SHELL_NODE_HAS_SAVED, /* tests the last BGSAVE of NODE, and repeats it if it has failed */
    SHELL_CHECK_NODE,     /* aborts unless a line of NODE's CLUSTER NODES matches REGEX */
    SHELL_READ_INFO,      /* saves the INFO of NODE in a shell variable */
    SHELL_INFO_FIELD,     /* prints the field NAME of the saved INFO reply */
    SHELL_CHECK_HAS_KEYS, /* aborts if NODE is empty */
    SHELL_CHECK_EMPTY,    /* finds a risk if NODE has keys, slots or peers */
    SHELL_CHECK_LIMIT,    /* aborts unless so many MEGABYTES raise the maxmemory of NODE */

    SHELL_PING_NODE,    /* pings NODE; prints the reply or error, or nothing after two seconds */
    SHELL_CHECK_DOWN,   /* aborts if anything answers at the address NODE */
    SHELL_NODE_IS_BACK, /* succeeds if NODE has loaded its data, and lists a line with REGEX */

    SHELL_CHECK_HEADROOM, /* finds a risk, once, if searching NODE could make it evict keys */
    SHELL_FIND_STRAYS,    /* finds and saves the keys that each NODE has in slots it does not own */
    SHELL_SELECT_STRAYS,  /* selects stray keys outside NODE in the slot RANGES; fails if none */
    SHELL_ADD_STRAY_RISKS, /* finds a risk with this SENTENCE for each selected slot and node */
    SHELL_CHECK_ASSIGNED,  /* finds a risk if NODE or others have keys in the slot RANGES */
    SHELL_CHECK_HOLDERS, /* the same for `fix`; aborts if two nodes have keys of one slot in RANGES */
    SHELL_CLAIM_SLOTS, /* assigns the slots of the selected stray keys to the nodes that have them */
    SHELL_CHECK_READABLE, /* aborts on stray keys outside open slots, unless given up */

    SHELL_LIST_KEYS,    /* lists the keys of the slot being moved, at NODE; fails if none */
    SHELL_QUERY_KEYS,   /* sends the source a COMMAND [OPTIONS] for each listed key */
    SHELL_MEASURE_KEYS, /* gets the sizes of the listed keys; aborts if one is too big to move */
    SHELL_CHECK_MEMORY, /* aborts if the target lacks so many BYTES; finds a risk if it could evict */
    SHELL_SEND_KEYS,    /* sends the measured keys by MIGRATE with OPTIONS, in batches of COUNT */
    SHELL_CHECK_HIDDEN, /* finds a risk if SLOT has stray keys outside the NODE that clients ask */
    SHELL_CHECK_MIGRATION, /* runs all checks for moving SLOT from SOURCE to TARGET (ID) */
    SHELL_MOVE_KEYS, /* moves all keys of SLOT from SOURCE to TARGET; SOURCE's values win if `served`, not if `stray` */
    SHELL_GATHER_KEYS, /* moves the stray keys of SLOT to NODE (ID), and closes it at their nodes */
    SHELL_HAND_OVER,   /* gives the emptied SLOT of SOURCE to TARGET (ID) */
    SHELL_SLOT_IS_CLOSED, /* succeeds if NODE lists SLOT as not open, and as owned by ID */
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
/* Appends the whole script, without a final line end, and frees the body. */
void shell_finish(Shell *shell, Text *out);

#endif
