/* actions.h -- These functions record and decode actions: the entries of a work record that change the run, namely
 * typed lines, the buttons of a lab, and faults. A replay needs them to repeat a learner's work. */
#ifndef WORK_ACTIONS_H
#define WORK_ACTIONS_H

#include "lua/classroom/work/work.h"
#include "sim/world/command.h"

/* Appends the Lua line that makes script_do perform the action. WORK_COMMAND and WORK_REWIND have no such line. */
void work_action_line(const WorkEntry *action, Text *line);
/* Decodes a WORK_COMMAND. Returns false unless it is a fault that the view offers. */
bool work_action_command(const WorkEntry *action, Command *command);
/* Returns whether work_action_line can build this line from plain data. Grading replays no other Lua lines. */
bool work_is_data_line(const char *line);

/* The next four functions return whether the record has changed. */

/* Records a line that script_do has accepted: as data if possible, else as WORK_LUA. */
bool work_add_line(WorkRecord *record, SimTime time, const char *line);
bool work_add_command(WorkRecord *record, SimTime time, const Command *command);
/* Records an undo or a restart that has kept the first `kept` actions. */
bool work_rewind(WorkRecord *record, uint32_t kept);
/* Records that a goal was met, unless it was skipped or is already recorded. Call it after recording the actions that
 * met the goal. A goal keeps its point after a rewind. The times are those of the goal's LAB records. */
bool work_add_goal(WorkRecord *record, uint32_t goal, SimTime begun_at, SimTime met_at);

typedef ARRAY_OF(const WorkEntry *) WorkActions; /* valid until the record changes */
/* Replaces *actions with those in effect after the first `entry_count` entries, in order. */
void work_actions(const WorkRecord *record, uint32_t entry_count, WorkActions *actions);

#endif
