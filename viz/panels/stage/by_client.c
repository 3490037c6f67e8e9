/* by_client.c -- the stage as a client has it in its own slot map. It knows owners of slots and nothing
 * else: no replicas, no links between nodes, no failures. */
#include "viz/panels/stage/stage.h"

bool stage_is_by_client(const Stage *stage)
{
    return stage->observer < stage->model->state.hosts.count &&
           stage->model->state.hosts.items[stage->observer].status == PROCESS_NEVER;
}

void stage_read_client_map(Stage *stage)
{
    if (!stage_is_by_client(stage)) return;
    const Model *model = stage->model;
    const ClientMap *map = &model->state.hosts.items[stage->observer].client_map;
    for (uint32_t i = 0; i < map->count; i++) {
        HostId host = map->items[i].host;
        uint32_t end = i + 1 < map->count ? map->items[i + 1].first : SLOT_COUNT;
        if (host >= model->state.hosts.count) continue;
        for (uint32_t slot = map->items[i].first; slot < end; slot++) {
            bool is_old = model->holder_host[slot] != host;
            stage->stale_slots[host] += is_old;
            if (is_old) stage->last_old = (uint16_t)slot;
            stage->old_slots += is_old;
        }
    }
}

void stage_client_title(const Stage *stage, Text *head, Text *under)
{
    if (stage->observer == HOST_NONE) {
        text_append(head, "No client has a slot map yet");
        text_append(under, "showing the true state");
        return;
    }
    HostId owner = stage->model->holder_host[stage->last_old];
    text_append(head, "Slot map of client %s", stage_host_name(stage, stage->observer));
    if (stage->old_slots == 0) text_append(under, "up to date");
    else if (stage->old_slots > 1) text_append(under, "%u slots are stale", stage->old_slots);
    else if (owner == HOST_NONE) text_append(under, "slot %u is stale", stage->last_old);
    else
        text_append(under, "slot %u is stale: %s owns it now", stage->last_old,
                    stage_host_name(stage, owner));
}
