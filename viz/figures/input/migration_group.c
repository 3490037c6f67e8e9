/* migration_group.c -- see migration_group.h. */
#include "viz/figures/input/migration_group.h"

#include <string.h>

/* --- reading --- */

/* Whether `earlier` belongs to the group that so far begins with `first`. */
static bool belongs(const SlotMigration *earlier, const SlotMigration *first, uint64_t seq)
{
    MigrationStatus status = migration_status(earlier, first->begin);
    if (status == MIGRATION_RUNNING) return earlier->planned > 0;
    if (earlier + 1 != first) return false;
    bool is_repair = first->planned == 0 && array_until(&first->moves, seq) <= 1;
    if (is_repair) return status == MIGRATION_STOPPED || earlier->planned == 0;
    return status == MIGRATION_FINISHED && earlier->planned > 0 && first->planned > 0 &&
           strcmp(earlier->name, first->name) == 0 &&
           first->begin.time < earlier->end.time + MIGRATION_SERIES_GAP;
}

static void add_progress(MigrationProgress *sum, const MigrationProgress *one)
{
    /* A repair does not finish the plan that it follows. */
    bool is_unfinished = sum->status == MIGRATION_STOPPED && sum->planned > sum->moved + one->moved;
    if (sum->status != MIGRATION_RUNNING && !(is_unfinished && one->status == MIGRATION_FINISHED))
        sum->status = one->status;
    if (one->open_slot < SLOT_COUNT) sum->open_slot = one->open_slot;
    sum->planned += one->planned;
    sum->moved += one->moved;
    sum->is_atomic |= one->is_atomic;
    for (uint32_t i = 0; i < one->pairs.count; i++)
        array_push(NULL, &sum->pairs, one->pairs.items[i]);
}

MigrationGroup migration_group_read(const Model *model, const RunIndex *index)
{
    Moment now = {model->state.seq, model->time};
    MigrationGroup group = {.progress = {.status = MIGRATION_FINISHED, .open_slot = SLOT_COUNT}};
    if (!index->facts || model->is_belief) return group;
    const Migrations *all = &index->facts->migrations;
    group.first = group.last = migrations_last(all, now.seq);
    if (!group.last) return group;
    for (const SlotMigration *at = group.last; at > all->list.items; at--)
        if (belongs(at - 1, group.first, now.seq)) group.first = at - 1;
    MigrationProgress one = {0}, *sum = &group.progress;
    for (const SlotMigration *at = group.first; at <= group.last; at++) {
        migration_progress(at, now, &one);
        add_progress(sum, &one);
    }
    if (sum->planned > 0 && sum->moved > sum->planned) sum->moved = sum->planned;
    migration_progress_deinit(&one);
    return group;
}

void migration_group_deinit(MigrationGroup *group)
{
    migration_progress_deinit(&group->progress);
}

/* --- colours --- */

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
