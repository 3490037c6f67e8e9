/* loop.h -- This module owns the window of slotscope-view, and runs its only event loop, over a stack of screens. It
 * draws only when something has changed, so an idle screen just waits for input. */
#ifndef APP_LOOP_H
#define APP_LOOP_H

#include "viz/app/options.h"

/* Reports an error, and returns the exit status for it. */
int loop_refuse(const char *sentence);
/* Opens the window, and shows the shell's screens until the user quits. Returns false after reporting an error. */
bool loop_run(Shell *shell, const Options *options);

#endif
