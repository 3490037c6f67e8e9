/* warnings.h -- what slotscope-view prints about input without effect, and about runs that it has not completed. */
#ifndef APP_WARNINGS_H
#define APP_WARNINGS_H

#include "viz/app/options.h"

/* Before anything is opened. */
void warnings_print_options(const Options *options);
/* If the input has no scenario, only this trace or several. */
void warnings_print_trace(const Options *options, const char *path);
void warnings_print_exam(const Options *options, uint64_t seed); /* of the open exam */
/* After a jump to the time of an option: if the run has not got there, says so on standard error or in the picture. */
void warnings_show_time(App *app, const char *option, SimTime time);
/* After runs were shown: the limits that they reached, and the settings that none of them has used. */
void warnings_print_runs(const Source *const *sources, uint32_t count);
/* The same for the run of an app, or for its branches. */
void warnings_print_app(const Options *options, const App *app);
/* For an export: the failed expectations of the try that is shown, and a solution that does not win. */
void warnings_print_try(const App *app);

#endif
