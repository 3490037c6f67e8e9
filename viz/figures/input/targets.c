/* targets.c -- see targets.h. */
#include "viz/figures/input/targets.h"

/* Returns the highest number of a shard that has slots once all planned slot migrations are complete. */
static uint16_t last_remaining_shard(const Model *model, const MigrationProgress *progress)
{
    uint32_t outgoing[HOSTS_MAX] = {0}, owned[HOSTS_MAX] = {0};
    uint16_t last = 0;
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        const PairProgress *pair = &progress->pairs.items[i];
        uint16_t shard = figure_node_look(model, pair->to).shard;
        if (pair->planned > pair->moved) outgoing[pair->from] += pair->planned - pair->moved;
        if (shard > last) last = shard;
    }
    /* A source still claims a moved slot until it is informed, so its own count would be too high. */
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        if (model->holder_host[slot] != HOST_NONE) owned[model->holder_host[slot]]++;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t shard = model_shard_of(model, host);
        if (owned[host] > outgoing[host] && shard > last) last = shard;
    }
    return last;
}

void figure_list_targets(ShardPalette *palette, const Model *model,
                         const MigrationProgress *progress)
{
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < progress->pairs.count; i++)
        bitset_add(hosts, progress->pairs.items[i].to);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t shard =
            bitset_has(hosts, host) ? figure_node_look(model, (HostId)host).shard : SHARD_NONE;
        if (shard >= HOSTS_MAX || bitset_has(palette->affected, shard)) continue;
        bitset_add(palette->affected, shard);
        if (shard >= SHARD_HUES) palette->by_position = true;
        if (palette->target_count < SHARD_TARGETS_MAX)
            palette->targets[palette->target_count] = shard;
        palette->target_count++;
    }
}

void figure_color_targets(Diagram *diagram, const Model *model, const MigrationProgress *progress)
{
    ShardPalette palette = {.theme = diagram->palette.theme, .count = model->shards.count};
    palette.by_position = palette.count > SHARD_HUES;
    figure_list_targets(&palette, model, progress);
    uint16_t last = last_remaining_shard(model, progress);
    if (palette.by_position && last < SHARD_HUES) {
        palette.by_position = false;
        palette.first_drained = (uint16_t)(last + 1);
    }
    if (!palette.by_position) palette.target_count = 0;
    palette.all_have_hues = !palette.by_position;
    diagram->palette = palette;
}

void figure_color_migration(Diagram *diagram, const Model *model, const SlotMigration *migration)
{
    MigrationProgress progress = {0};
    if (!migration) return;
    migration_progress(migration, (Moment){model->state.seq, model->time}, &progress);
    figure_color_targets(diagram, model, &progress);
    migration_progress_deinit(&progress);
}
