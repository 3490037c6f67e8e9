/* guest_script.h -- These functions let a script run code that a guest has written, such as a student's repair in the
 * exam (lua/classroom/exam). The guest's code sees only the globals that the script has put into a table. */
#ifndef HOST_GUEST_SCRIPT_H
#define HOST_GUEST_SCRIPT_H

#include "lua/host/script.h"

/* Compiles `text` and passes it, as a function, to the script's global function `taker`, at the present moment. The
 * globals of the text are the fields of the script's global table `words`. Returns false and sets *err ("line 3: ...")
 * if the text does not compile; the script continues. */
[[nodiscard]] bool script_give(Script *script, const char *taker, const char *words, Slice text,
                               Error *err);
/* Appends the value of a global string or number of the script, or nothing if there is none. */
void script_read_global(Script *script, const char *name, Text *out);

#endif
