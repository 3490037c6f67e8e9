/* repair_shell.h -- writes a shell script that stops at its first failure.
 *
 * The script is one subshell, so an interactive shell reads all of it before it runs any, and survives its `exit`. It
 * has no comments, which an interactive zsh would run. Each call of redis-cli goes through a function, so lines that
 * are pasted without the definitions send nothing. It works in sh, bash and zsh, with the tools of Linux and macOS. */
#ifndef DIAGNOSIS_REPAIR_SHELL_H
#define DIAGNOSIS_REPAIR_SHELL_H

#include "sim/base/text.h"

/* A NODE is "IP:PORT". */
typedef enum ShellFunction {
    SHELL_ABORT_REPAIR,   /* [REASON] */
    SHELL_WITH_OPTIONS,   /* redis-cli ARGUMENT...: fails after an error reply */
    SHELL_QUERY_NODE,     /* NODE COMMAND... */
    SHELL_NODE_LISTS,     /* NODE REGEX: a line of its CLUSTER NODES matches */
    SHELL_NODE_SERVES,    /* NODE: it reports cluster_state:ok */
    SHELL_WAIT_FOR,       /* CONDITION...: aborts after a minute */
    SHELL_ASK_OPERATOR,   /* SENTENCE: aborts unless the answer is yes */
    SHELL_CHECK_NODE,     /* NODE REGEX: aborts unless it lists that */
    SHELL_PING_NODE,      /* NODE: prints the reply or the error, or nothing after two seconds */
    SHELL_CHECK_DOWN,     /* NODE: aborts if anything answers there */
    SHELL_CHECK_COPY,     /* KEPT ERASED: asks if the second node has more keys */
    SHELL_CHECK_CUT_COPY, /* the same, but it also asks if one of them cannot be reached */
    SHELL_COUNT_KEYS,     /* NODE FIRST LAST: prints how many it has at most in these slots */
    SHELL_CHECK_STRANDED, /* FIRST LAST NODE...: asks if one has keys in these slots */
    SHELL_CLAIM_HIDDEN,   /* FIRST LAST NODE...: each takes the slots in which it hides keys */
    SHELL_LIST_KEYS,
    SHELL_QUERY_KEYS,
    SHELL_SEND_KEYS,
    SHELL_COMPARE_KEYS,
    SHELL_MOVE_KEYS,      /* SLOT SOURCE TARGET: aborts unless the source ends without keys in it */
    SHELL_FUNCTION_COUNT
} ShellFunction;

typedef struct Shell {
    const char *program; /* "redis-cli" */
    bool is_tls;
    Text body;
    uint32_t used;  /* a bit for each ShellFunction */
    uint32_t depth; /* of the `if` in which the next line is */
} Shell;

/* Returns the name of the function, which the script will define. */
const char *shell_use(Shell *shell, ShellFunction function);
/* Begins a line; the caller appends to the result. */
Text *shell_line(Shell *shell);
/* Begins a line with the name of the function and a space. */
Text *shell_call(Shell *shell, ShellFunction function);
/* Appends the whole script, without a final line end, and frees the body. */
void shell_finish(Shell *shell, Text *out);

#endif
