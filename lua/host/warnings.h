/* warnings.h -- This function checks a script's source for likely mistakes. It is separate from script_create, because
 * only the commands that print warnings need it. */
#ifndef HOST_WARNINGS_H
#define HOST_WARNINGS_H

#include "lua/host/script.h"

/* Adds a warning to the script for each likely mistake in its source, such as a surplus argument of an API call. */
void warnings_check_source(Script *script);

#endif
