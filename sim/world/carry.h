/* carry.h -- how a command is checked and carried out: the functions that commands.def names. Shared
 * by the files of sim/world only.
 *
 *   submit.c    the door: checks, keeps and carries out
 *   hosts.c     machines and the paths between them
 *   faults.c    processes, disks, network faults
 *   story.c     what the script says
 *   futures.c   random numbers and rules that change in the middle of a run
 *   calls.c, workloads.c, files.c, form.c, import.c, message_faults.c, gate.c, gate_faults.c    theirs */
#ifndef WORLD_CARRY_H
#define WORLD_CARRY_H

#include "sim/world/world.h"

typedef bool CommandAllow(Sim *sim, const Command *command, Error *err);
typedef uint32_t CommandCarry(Sim *sim, const Command *command); /* the number it gives out, or 0 */

#define COMMAND(kind, needs, refusal, fields, allow, carry_out, lua)                               \
    CommandAllow allow_##allow;                                                                    \
    CommandCarry command_##carry_out;
#include "sim/world/commands.def"
#undef COMMAND

/* form.c, for a CMD_FORM that a slice has left incomplete (slices.h) */
void form_continue(Sim *sim);
void form_release(Sim *sim); /* frees sim->forming, which may be NULL */

#endif
