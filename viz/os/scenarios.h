/* scenarios.h -- This module lists the scenarios that come with the program, and resolves names such as "9" to their
 * files.
 *
 * It searches three folders: `scenarios` in the current folder, share/slotscope/scenarios beside the folder of an
 * installed program, and `scenarios` beside the build folder. */
#ifndef OS_SCENARIOS_H
#define OS_SCENARIOS_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/text/text.h"

typedef struct Scenario {
    Text path, title;
    Text group; /* its folder below `scenarios`, such as "lessons" */
    Text name;  /* set by scenarios_list: what to type in a shell, such as 9 or big-key */
} Scenario;

typedef ARRAY_OF(Scenario) Scenarios;

/* Adds the scenarios of all three folders, each once: lessons, incidents, then the other groups.
 * False when no folder can be read. */
bool scenarios_list(Scenarios *scenarios);
void scenarios_deinit(Scenarios *scenarios);
/* Returns the scenario's index in the built-in course, or the course's length if the scenario is not in it. */
uint32_t scenario_position(const Scenario *scenario);

/* Resolves the scenario that a user names, and puts its path into the empty `path`.
 *
 * An existing file of this name takes precedence. Otherwise the name may be a lesson's number ("9"), the name of its
 * file ("09-anatomy-of-a-failover", also without the number), its title ("Anatomy of a failover"), or its path in the
 * source folder ("scenarios/lessons/09-...lua"). Any other name is copied to `path`, so that opening it reports the
 * missing file.
 *
 * Returns false and sets *err if the name is a number that no lesson has or several have, or is a misspelled name of a
 * lesson. */
[[nodiscard]] bool scenario_find(const char *name, Text *path, Error *err);
/* Resolves a scenario's number, name or title to its path, among only those that come with the program; the current
 * folder is never searched. An unknown name is an error. */
[[nodiscard]] bool scenario_find_shipped(const char *name, Text *path, Error *err);

typedef enum ScenarioOrigin {
    SCENARIO_OWN,
    SCENARIO_UNCHANGED_COPY,
    SCENARIO_SHIPPED
} ScenarioOrigin;
/* Compares a file with the scenario of the same name that comes with the program. */
ScenarioOrigin scenario_origin(const char *path);

#endif
