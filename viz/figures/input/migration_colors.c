/* migration_colors.c -- the colours of the shards once slots move; see migration_group.h. */
#include "viz/figures/input/migration_group.h"

/* The shards that have been targets, in the order in which they first were. */
typedef struct Targets {
    uint16_t shards[HOSTS_MAX];
    uint32_t count;
    uint64_t members[BITSET_WORDS_HOSTS], hosts[BITSET_WORDS_HOSTS];
} Targets;

/* A target that was emptied later has joined another shard, so it counts with the one that it had at the time. */
static void add_target(Targets *targets, const Model *model, const SlotMigration *migration,
                       HostId host)
{
    if (bitset_has(targets->hosts, host)) return;
    bitset_add(targets->hosts, host);
    uint16_t shard = figure_node_look(model, host).shard;
    if (!model->hosts.items[host].is_primary && migration->end.seq > 0 &&
        migration->end.seq <= model->state.seq) {
        uint16_t then[HOSTS_MAX];
        model_shards_at(model, 0, migration->end.seq, then);
        if (then[host] != SHARD_NONE) shard = then[host];
    }
    if (shard >= HOSTS_MAX || bitset_has(targets->members, shard)) return;
    bitset_add(targets->members, shard);
    targets->shards[targets->count++] = shard;
}

/* Whether the targets, and the shards that have had slots, each have a hue of their own. */
static bool have_distinct_hues(const Model *model, const Targets *targets)
{
    uint64_t hues = 0;
    for (uint32_t shard = 0; shard < HOSTS_MAX; shard++) {
        if (!bitset_has(targets->members, shard) && shard >= model->shards.count) continue;
        if (bitset_has(&hues, shard % SHARD_HUES)) return false;
        bitset_add(&hues, shard % SHARD_HUES);
    }
    return true;
}

/* New shards are numbered as they get their first slot, which need not be in the order of the plan. So they share out
 * the hues of their numbers in the order in which they became targets. */
static void keep_own_hues(ShardPalette *palette, const Targets *targets, uint32_t first_new)
{
    for (uint32_t shard = 0; shard < HOSTS_MAX; shard++)
        palette->side_hues[shard] = (uint8_t)(shard % SHARD_HUES);
    for (uint32_t i = 0, next = first_new; i < targets->count; i++)
        if (targets->shards[i] >= first_new)
            palette->side_hues[targets->shards[i]] = (uint8_t)(next++ % SHARD_HUES);
}

/* Returns the number of shards before the first migration. */
static uint32_t count_originals(const Model *model, const SlotMigration *first)
{
    uint16_t shards[HOSTS_MAX];
    uint32_t count = 0;
    model_shards_at(model, 0, first->begin.seq, shards);
    for (uint32_t host = 0; host < model->hosts.count; host++)
        if (shards[host] != SHARD_NONE && shards[host] >= count) count = shards[host] + 1U;
    return count;
}

void figure_color_migration(Diagram *diagram, const Model *model, const RunIndex *index)
{
    /* Green, orange, purple, yellow and sky blue: similar hues are not next to each other. */
    static const uint8_t hues[] = {2, 1, 3, 4, 5};
    if (!index->facts || model->is_belief) return;
    const Migrations *all = &index->facts->migrations;
    const SlotMigration *last = migrations_last(all, model->state.seq);
    if (!last) return;
    Targets targets = {};
    for (const SlotMigration *at = all->list.items; at <= last; at++) {
        for (uint32_t i = 0; i < at->plan.count; i++)
            add_target(&targets, model, at, at->plan.items[i].to);
        if (at->planned > 0) continue; /* its plan names its targets */
        for (uint32_t i = 0, end = array_until(&at->transfers, model->state.seq); i < end; i++)
            add_target(&targets, model, at, at->transfers.items[i].to);
    }
    ShardPalette *palette = &diagram->palette;
    *palette = (ShardPalette){.theme = palette->theme, .count = palette->count};
    palette->all_have_hues = have_distinct_hues(model, &targets);
    palette->by_position = !palette->all_have_hues;
    palette->has_side_hues = true;
    if (palette->all_have_hues)
        keep_own_hues(palette, &targets, count_originals(model, all->list.items));
    for (uint32_t i = 0; i < targets.count && !palette->all_have_hues; i++)
        palette->side_hues[targets.shards[i]] = hues[i % ARRAY_LENGTH(hues)];
}
