/* carry.h -- This header declares the two functions that commands.def names for each kind of Command: allow_* checks
 * the command, and command_* executes it. submit.c calls them, and the files of sim/world define them by subject. */
#ifndef WORLD_CARRY_H
#define WORLD_CARRY_H

#include "sim/world/world.h"

typedef bool CommandAllow(Sim *sim, const Command *command, Error *err);
/* A CommandCarry executes a command, and returns the ID that it assigns, or 0, as sim_submit's *number. */
typedef uint32_t CommandCarry(Sim *sim, const Command *command);

#define COMMAND(kind, needs, refusal, fields, allow, carry_out, lua)                               \
    CommandAllow allow_##allow;                                                                    \
    CommandCarry command_##carry_out;
#include "sim/world/commands.def"
#undef COMMAND

/* form.c: continues a CMD_FORM that a slice has left incomplete (slices.h). */
void form_continue(Sim *sim);
void form_release(Sim *sim); /* frees sim->forming, which may be NULL */

#endif
