/* repair_shell.h -- This module assembles a repair's shell script: its steps, its checks, and the functions of
 * repair_helpers.sh that those use.
 *
 * The script is one subshell, so an interactive shell reads all of it before it runs any, and survives its `exit`. Its
 * comments are arguments of the null command `:`, because an interactive zsh would run a line that begins with `#`.
 * Each call of redis-cli goes through a function, so lines that are pasted without the definitions send nothing. */
#ifndef DIAGNOSIS_REPAIR_SHELL_H
#define DIAGNOSIS_REPAIR_SHELL_H

#include "sim/base/text/text.h"

typedef struct Shell {
    const char *program; /* the CLI program that the script calls, such as "redis-cli" */
    bool is_tls;
    Text body;      /* the lines of the main function; each begins with its line end */
    Text functions; /* the definitions that shell_extract has made */
    uint32_t depth; /* nesting of `if` and loops at the next line */
    uint32_t words; /* the number of words in the list that is being written, for wrapping it */
} Shell;

/* Begins a new, indented line of the script, and returns the text to which the caller appends its content. */
Text *shell_line(Shell *shell);
/* Begins a line with the name of a function of repair_helpers.sh and a space. */
Text *shell_call(Shell *shell, const char *helper);
/* Begins the next word of a long argument list, wrapping the line if needed. Returns the text to append the word to. */
Text *shell_word(Shell *shell);
/* Moves the lines from the offset `start` of the body into a new function, and calls that in their place. Returns
 * false, and does nothing, if there are no such lines. */
bool shell_extract(Shell *shell, uint32_t start, const char *name, const char *comment);
/* Returns whether the heading and the main function, with `more` further lines, fit into the first 30 lines. */
bool shell_has_room(const Shell *shell, uint32_t more);
/* Appends the whole script, without a final line end, and frees the texts of `shell`. `title` is one quoted word. */
void shell_finish(Shell *shell, const char *title, Text *out);

#endif
