/* badge.h -- This function converts the terminal's badge for a node into a NodeLook, so that the node looks the same in
 * the terminal and in the figures. */
#ifndef INPUT_BADGE_H
#define INPUT_BADGE_H

#include "viz/figures/diagram/vocabulary.h"
#include "viz/terminal/text.h"

static inline NodeLook figure_badge_look(const Model *model, TerminalBadge badge)
{
    NodeLook look = {.host = badge.host,
                     .name = model->state.hosts.items[badge.host].name,
                     .shard = badge.shard};
    look.role = badge.shard == SHARD_NONE ? NODE_WITHOUT_SLOTS : NODE_OWNS_SLOTS;
    if (badge.is_replica) look.role = NODE_REPLICATES;
    return look;
}

#endif
