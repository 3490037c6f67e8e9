/* warnings.h -- These functions print the warnings of slotscope-view about options and settings that had no effect, and
 * about runs that were not completed, so that no input is ignored silently. */
#ifndef APP_WARNINGS_H
#define APP_WARNINGS_H

#include "viz/app/options.h"

/* Warns of options that do not apply in this mode. Call it before anything is opened. */
void warnings_print_options(const Options *options);
/* Warns of options that need a scenario, when the input consists only of traces. */
void warnings_print_trace(const Options *options, const char *path);
/* Warns that --seed has no effect, if the recorded exam that is opened has another seed (`seed`). */
void warnings_print_exam(const Options *options, uint64_t seed);
/* Warns if the run has stopped before `time`, the value of an option such as --at. Call it after jumping there. */
void warnings_show_time(App *app, const char *option, SimTime time);
/* Call after runs were shown: warns if a limit cut one short, and of each setting (--set) that none of them used. */
void warnings_print_runs(const Source *const *sources, uint32_t count);
/* Warns of limits that were hit and of unused settings, for the run of an app or for its two branches. */
void warnings_print_app(const Options *options, const App *app);
/* For an export: warns of failed expectations in the try that is shown, and of a solution that does not win. */
void warnings_print_try(const App *app);

#endif
