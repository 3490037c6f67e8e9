/* workspace.h -- A workspace is a temporary copy of a student's files, under the names that the student gave them. A
 * program runs in it, so that it finds its modules, and no run changes the submissions or sees what another wrote. */
#ifndef CLI_WORKSPACE_H
#define CLI_WORKSPACE_H

#include "lua/classroom/homework/homework.h"

/* Creates the folder, and appends its path to the empty *path. Call workspace_remove even after a failure. */
[[nodiscard]] bool workspace_create(Text *path, const Student *student, Error *err);
void workspace_remove(Text *path); /* also frees *path */

#endif
