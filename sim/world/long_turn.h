/* long_turn.h -- These functions spread the effects of one turn over several slices (slices.h), so that the window
 * stays responsive. A node that finds 330 of 2,000 nodes failed sends half a million messages in one turn.
 *
 * Nothing else happens while a turn is suspended. So whatever follows the end of a turn within its event must be called
 * through long_turn_then. */
#ifndef WORLD_LONG_TURN_H
#define WORLD_LONG_TURN_H

#include "sim/world/slices.h"
#include "sim/world/world.h"

/* Calls `step` now or, if a long turn was interrupted to let the window draw, after that turn has ended. */
static inline void long_turn_then(Sim *sim, HostId host, TurnStep *step)
{
    LongTurn *turn = &sim->long_turn;
    if (turn->step_count == 0) {
        step(sim, host);
        return;
    }
    SIM_ASSERT(host == turn->host);
    SIM_ASSERT(turn->step_count < ARRAY_LENGTH(turn->steps));
    turn->steps[turn->step_count++] = step;
}

/* Ends a turn by calling `finish`, which must begin with effects_carry_out. If the turn has too many effects to carry
 * out between two frames of the window, it is suspended instead, and `finish` is called later. */
static inline void long_turn_finish(Sim *sim, HostId host, TurnStep *finish)
{
    SIM_ASSERT(sim->long_turn.step_count == 0);
    if (sim->slice.is_in_event && !sim->light.queue && sim->effects.items.count > SLICE_EFFECTS &&
        !world_host(sim, host)->disk_trouble && !sim->effects.failed_assertion)
        sim->long_turn =
            (LongTurn){.host = host, .has_effects = true, .steps = {finish}, .step_count = 1};
    else finish(sim, host);
}

/* Carries out the next SLICE_EFFECTS effects of an interrupted turn. After the last, it makes the calls that waited,
 * which may suspend the turn again. */
void long_turn_continue(Sim *sim);

#endif
