/* actions.h -- These functions record and decode actions: the entries of a work record that change the run, namely
 * typed lines, the buttons of a lab, and faults. A replay needs them to repeat a learner's work. */
#ifndef WORK_ACTIONS_H
#define WORK_ACTIONS_H

#include "lua/classroom/work/work.h"
#include "sim/world/command.h"

/* Appends the line of Lua that repeats a learner's action. An injected fault and an undo have no such line. */
void work_action_line(const WorkEntry *action, Text *line);
/* Decodes the simulator command in a learner's action. Returns false unless it is a fault that the window offers. */
bool work_action_command(const WorkEntry *action, Command *command);
/* Returns whether this Lua line only types in the terminal or presses a lab's button. Grading replays no other Lua. */
bool work_is_data_line(const char *line);

/* The next four functions return whether the record has changed. */

/* Records a line of Lua that the learner ran: as typed input or a lab's button if it is one, else as WORK_LUA. */
bool work_add_line(WorkRecord *record, SimTime time, const char *line);
bool work_add_command(WorkRecord *record, SimTime time, const Command *command);
/* Records an undo or a restart, after which only the learner's first `kept` actions remain in effect. */
bool work_rewind(WorkRecord *record, uint32_t kept);
/* Records that a lab goal was met, unless it was skipped or is already recorded. Call it after recording the actions
 * that met it; it keeps its point even if they are undone. The two times are those of the goal's LAB records. */
bool work_add_goal(WorkRecord *record, uint32_t goal, SimTime begun_at, SimTime met_at);

typedef ARRAY_OF(const WorkEntry *) WorkActions; /* valid until their WorkRecord changes */
/* Sets *actions to the learner's actions among the first `entry_count` entries that were not undone, in order. */
void work_actions(const WorkRecord *record, uint32_t entry_count, WorkActions *actions);

#endif
