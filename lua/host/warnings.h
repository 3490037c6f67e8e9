/* warnings.h -- the check of a script's source, for the commands that print its warnings. */
#ifndef HOST_WARNINGS_H
#define HOST_WARNINGS_H

#include "lua/host/script.h"

/* Adds the findings of lua/syntax/mistakes.h to script_warnings(). */
void warnings_check_source(Script *script);

#endif
