/* script_errors.h -- This module chooses which problem of a script the banner reports, so that an author sees it as
 * soon as it is known. */
#ifndef APP_SCRIPT_ERRORS_H
#define APP_SCRIPT_ERRORS_H

#include "viz/screens/surface/banner.h"

typedef struct App App;

/* Returns the line that a message of the form "NAME:8: ..." names, or 0. */
uint32_t script_errors_line(const char *message, const char *name);
/* Returns a banner for such a message, without a detail. `text` is the script, of which it quotes that line. */
Banner script_errors_banner(const char *message, const char *name, const char *text);
/* Returns the results of a script that has finished, to compare the next version with; else "". */
Error script_errors_summary(const App *app);
/* Returns the number of expectations if the script has finished and all have passed; else 0. */
uint32_t script_errors_passed(const App *app);
/* Skips the next warnings that need no message after an action of the user: those about a failed expectation, or
 * about a migration that a fault has stopped. The caption has both, where they matter. */
void script_errors_skip_captioned(App *app);
void script_errors_show(App *app); /* sets the banner of the next frame */

#endif
