/* guest_script.h -- for a program that plays a script of its own, and lets somebody else take part in it (lua/classroom/exam).
 *
 * What that person writes sees only the words that the script has put into a table. */
#ifndef HOST_GUEST_SCRIPT_H
#define HOST_GUEST_SCRIPT_H

#include "lua/host/script.h"

/* Compiles `text` and hands it, as a function, to the script's global function `taker`, at the present moment.
 * The global names of the text are the fields of the script's global table `words`. False and *err, "line 3: ...",
 * when it cannot be compiled; the script goes on. */
bool script_give(Script *script, const char *taker, const char *words, Slice text, Error *err);
/* Appends the value of a global of the script, a text or a number; nothing when there is none. */
void script_read_global(Script *script, const char *name, Text *out);

#endif
