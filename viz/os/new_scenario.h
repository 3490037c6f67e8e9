/* new_scenario.h -- This module creates a scenario for a user to edit, for `slotscope new` and the start screen.
 *
 * The templates (lua/templates) and the declarations for the editor are part of the program. */
#ifndef OS_NEW_SCENARIO_H
#define OS_NEW_SCENARIO_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"

typedef struct ScenarioTemplate {
    const char *name;    /* such as "crash" */
    const char *summary; /* such as "a primary crashes, and its replica takes over" */
    const char *source;
} ScenarioTemplate;

/* Returns the template with this index, or NULL after the last one. The first is the default. */
const ScenarioTemplate *scenario_template(uint32_t index);

typedef struct NewScenario {
    Text path;          /* the file that was created */
    Text origin;        /* what it is a copy of, such as "the template crash" */
    Error editor_error; /* why the editor's completion is not set up; "" if it is */
} NewScenario;

/* Creates the scenario `file`, with ".lua" appended if it lacks that ending. Beside it, it adds the files that the Lua
 * language server needs, unless they exist. It overwrites nothing.
 *
 * `from` is the name of a template, or else anything that scenario_find accepts; the examples with a template's name
 * need their path. If it is NULL, it is the template that has the name of the file, or else the default.
 * Call new_scenario_deinit even after a failure. */
[[nodiscard]] bool new_scenario_create(NewScenario *created, const char *file, const char *from,
                                       Error *err);
void new_scenario_deinit(NewScenario *created);

#endif
