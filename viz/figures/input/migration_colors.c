/* migration_colors.c -- the colours of the shards once slots move; see migration_group.h. */
#include "viz/figures/input/migration_group.h"

/* The shards on one side of a migration, in the order in which they take part. */
typedef struct MoveSide {
    uint16_t shards[HOSTS_MAX];
    uint32_t count;
    uint64_t members[BITSET_WORDS_HOSTS];
} MoveSide;

static void add_shard(MoveSide *side, uint16_t shard)
{
    if (shard >= HOSTS_MAX || bitset_has(side->members, shard)) return;
    bitset_add(side->members, shard);
    side->shards[side->count++] = shard;
}

/* Whether the shards that have slots, and those on both sides of the move, each have a hue of their own. */
static bool have_distinct_hues(const Model *model, const MoveSide *sources, const MoveSide *targets)
{
    uint64_t hues = 0;
    for (uint32_t shard = 0; shard < HOSTS_MAX; shard++) {
        if (!bitset_has(sources->members, shard) && !bitset_has(targets->members, shard) &&
            (shard >= model->shards.count || model->shards.items[shard].slots == 0))
            continue;
        if (bitset_has(&hues, shard % SHARD_HUES)) return false;
        bitset_add(&hues, shard % SHARD_HUES);
    }
    return true;
}

void migration_group_color(const MigrationGroup *group, const Model *model, ShardPalette *palette)
{
    /* Green, orange, yellow and purple. Sky blue is too close to the blue of the other shards. */
    static const uint8_t hues[] = {2, 1, 3, 4};
    const MigrationProgress *progress = &group->progress;
    MoveSide sources = {0}, targets = {0};
    uint16_t before[HOSTS_MAX];
    model_shards_at(model, 0, group->first->begin.seq, before);
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        const PairProgress *pair = &progress->pairs.items[i];
        /* An emptied source joins another shard, so a source counts with the shard that it had at first. */
        add_shard(&sources, before[pair->from] != SHARD_NONE ? before[pair->from]
                                                             : model_shard_of(model, pair->from));
        add_shard(&targets, figure_node_look(model, pair->to).shard);
    }
    *palette = (ShardPalette){.theme = palette->theme, .count = palette->count};
    palette->all_have_hues = have_distinct_hues(model, &sources, &targets);
    if (palette->all_have_hues) return;
    palette->by_position = palette->has_side_hues = true;
    const MoveSide *side =
        progress->planned > 0 && sources.count < targets.count ? &sources : &targets;
    /* A shard's number decides its hue if that is free, so that it keeps the hue when a stopped plan is resumed. */
    uint64_t used = 0;
    for (uint32_t i = 0; i < side->count; i++) {
        uint32_t choice = side->shards[i] % ARRAY_LENGTH(hues);
        while (i < ARRAY_LENGTH(hues) && bitset_has(&used, choice))
            choice = (choice + 1) % ARRAY_LENGTH(hues);
        bitset_add(&used, choice);
        palette->side_hues[side->shards[i]] = hues[choice];
    }
}

void figure_color_migration(Diagram *diagram, const Model *model, const RunIndex *index)
{
    MigrationGroup group = migration_group_read(model, index);
    if (group.last) migration_group_color(&group, model, &diagram->palette);
    migration_group_deinit(&group);
}
