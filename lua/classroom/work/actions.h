/* actions.h -- the entries of a work record that change the run: typed lines, the buttons of a lab, and faults. */
#ifndef WORK_ACTIONS_H
#define WORK_ACTIONS_H

#include "lua/classroom/work/work.h"
#include "sim/world/command.h"

/* Appends the line for script_do of any action but WORK_COMMAND and WORK_REWIND. */
void work_action_line(const WorkEntry *action, Text *line);
/* Of a WORK_COMMAND. False unless it is a fault that the view offers. */
bool work_action_command(const WorkEntry *action, Command *command);
/* Is it a line that work_action_line builds from data? Grading replays no others. */
bool work_is_data_line(const char *line);

/* These return whether the record has changed. */

/* Records a line that script_do has accepted: as data if possible, else as WORK_LUA. */
bool work_add_line(WorkRecord *record, SimTime time, const char *line);
bool work_add_command(WorkRecord *record, SimTime time, const Command *command);
/* After an undo or a restart, which has kept the first `kept` actions. */
bool work_rewind(WorkRecord *record, uint32_t kept);
/* Call it after the actions that led there. It ignores a goal that was skipped or is already recorded. A goal keeps its
 * point after a rewind. The times are those of the goal's LAB records. */
bool work_add_goal(WorkRecord *record, uint32_t goal, SimTime begun_at, SimTime met_at);

typedef ARRAY_OF(const WorkEntry *) WorkActions; /* valid until the record changes */
/* Replaces *actions with those in effect after the first `entry_count` entries, in order. */
void work_actions(const WorkRecord *record, uint32_t entry_count, WorkActions *actions);

#endif
