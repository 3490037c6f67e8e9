/* scenarios.h -- the scenarios that come with the program: where they are, and what they are called.
 *
 * They lie in one of three folders: `scenarios` in the current folder; share/slotscope/scenarios
 * beside the folder of the installed program; `scenarios` beside the folder of a built one. */
#ifndef OS_SCENARIOS_H
#define OS_SCENARIOS_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/text/text.h"

typedef struct Scenario {
    Text path, title;
    Text group; /* its folder below `scenarios`: "lessons" */
    Text name;  /* set by scenarios_list: what to type in a shell, such as 9 or big-key */
} Scenario;

typedef ARRAY_OF(Scenario) Scenarios;

/* Adds the scenarios of all three folders, each once: lessons, incidents, then the other groups.
 * False when no folder can be read. */
bool scenarios_list(Scenarios *scenarios);
void scenarios_deinit(Scenarios *scenarios);
uint32_t scenario_position(const Scenario *scenario); /* as course_position */

/* The file that a user means by `name`: puts into `path` (empty before) what is to be opened.
 *
 * A file of this name comes first. Otherwise the name may be a lesson's number ("9"), the name of
 * its file ("09-anatomy-of-a-failover", also without the number), its title ("Anatomy of a
 * failover"), or its path in the source folder ("scenarios/lessons/09-...lua"). Any other name is
 * put into `path` as it is, and who opens it tells that there is no such file.
 *
 * False and *err when the name is a number that no lesson has or several have, or nearly the name
 * of a lesson. */
bool scenario_find(const char *name, Text *path, Error *err);
/* The same among the scenarios beside the program, whatever the current folder has. Any other name is an error. */
bool scenario_find_shipped(const char *name, Text *path, Error *err);

#endif
