/* targets.c -- see targets.h. */
#include "viz/figures/input/targets.h"

void figure_color_targets(Diagram *diagram, const Model *model, const MigrationProgress *progress)
{
    ShardPalette palette = {.theme = diagram->palette.theme, .count = model->shards.count};
    palette.by_position = palette.count > SHARD_HUES;
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        uint16_t shard = figure_node_look(model, progress->pairs.items[i].to).shard;
        if (shard >= HOSTS_MAX || bitset_has(palette.affected, shard)) continue;
        bitset_add(palette.affected, shard);
        if (shard >= SHARD_HUES) palette.by_position = true;
        if (palette.target_count < SHARD_TARGETS_MAX) palette.targets[palette.target_count] = shard;
        palette.target_count++;
    }
    if (!palette.by_position) palette.target_count = 0;
    palette.all_have_hues = !palette.by_position;
    diagram->palette = palette;
}
