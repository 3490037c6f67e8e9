/* carry.h -- This header declares the two functions that commands.def names for each kind of Command: allow_* checks
 * the command, and command_* executes it. submit.c calls them, and the files of sim/world define them by subject. */
#ifndef WORLD_CARRY_H
#define WORLD_CARRY_H

#include "sim/world/world.h"

typedef bool CommandAllow(Sim *sim, const Command *command, Error *err);
/* A CommandCarry executes a Command, and returns the number that it assigns (such as that of a new host), or 0. */
typedef uint32_t CommandCarry(Sim *sim, const Command *command);

#define COMMAND(kind, needs, refusal, fields, allow, carry_out, lua)                               \
    CommandAllow allow_##allow;                                                                    \
    CommandCarry command_##carry_out;
#include "sim/world/commands.def"
#undef COMMAND

/* Continues to form a cluster (CMD_FORM) after the work was interrupted to keep the window responsive (slices.h). */
void form_continue(Sim *sim);
void form_release(Sim *sim); /* frees the state of an unfinished CMD_FORM, if there is one */

#endif
