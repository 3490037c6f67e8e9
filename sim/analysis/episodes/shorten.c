/* shorten.c -- This file merges neighbouring groups of events until at most EPISODES_MAX episodes remain.
 *
 * It merges repetitions first, then failure detections with their faults, then the least important neighbours. The
 * first episode, and the scenario's narration and questions, never merge. */
#include "sim/analysis/episodes/internal.h"

#include <string.h>

#define CYCLE_MAX   10U /* the longest sequence of episodes that is recognized as repeating */
#define LIMIT_LEAST 15U /* migrations lower the limit to this, as one figure shows their sum */

static EpisodeKind kind_of(const Episodes *self, uint32_t part)
{
    return groups_kind(self, self->parts.items[part].first);
}

static bool can_merge(const Episodes *self, uint32_t part)
{
    return part > 0 && kind_of(self, part) < EPISODE_SAY;
}

static void merge(Episodes *self, uint32_t first, uint32_t end)
{
    IndexRange *parts = self->parts.items;
    parts[first].end = parts[end - 1].end;
    memmove(parts + first + 1, parts + end, (self->parts.count - end) * sizeof(*parts));
    self->parts.count -= end - first - 1;
}

static bool are_alike(const Episodes *self, uint32_t first, uint32_t second)
{
    IndexRange a = self->parts.items[first], b = self->parts.items[second];
    const RunEvent *one = groups_opener(self, a.first), *other = groups_opener(self, b.first);
    const SlotMigration *migrations = self->facts->migrations.list.items;
    if (a.end > a.first + 1 || b.end > b.first + 1 || one->verb != other->verb ||
        !can_merge(self, first))
        return false;
    return one->verb != VERB_MIGRATE ||
           strcmp(migrations[one->number].name, migrations[other->number].name) == 0;
}

/* Merges the longest stretch in which a sequence of episodes repeats, and returns false if there is none. The first
 * occurrence stays separate as an example, except for migrations, whose figure shows their sum. */
static bool merge_cycles(Episodes *self)
{
    IndexRange best = {0, 0};
    uint32_t longest = 1;
    for (uint32_t period = 1; period <= CYCLE_MAX; period++) {
        for (uint32_t i = period, first = period; i < self->parts.count; i++) {
            if (!are_alike(self, i - period, i)) first = i + 1;
            uint32_t length = i + 1 - first;
            if (length % period > 0 || length <= longest) continue;
            longest = length;
            best = (IndexRange){
                period == 1 && kind_of(self, i) == EPISODE_MIGRATION ? first - 1 : first, i + 1};
        }
    }
    if (best.end > 0) merge(self, best.first, best.end);
    return best.end > 0;
}

/* Returns how undesirable it is to merge episode `part` into the previous one. Faults and migrations cost most, since
 * each starts a new sequence of events. */
static uint32_t cost_of(const Episodes *self, uint32_t part)
{
    static const uint32_t costs[EPISODE_SAY] = {[EPISODE_FAULT] = 30,    [EPISODE_DETECTION] = 0,
                                                [EPISODE_OUTAGE] = 6,    [EPISODE_FAILOVER] = 10,
                                                [EPISODE_HANDOVER] = 12, [EPISODE_RECOVERY] = 3,
                                                [EPISODE_JOIN] = 8,      [EPISODE_MIGRATION] = 40,
                                                [EPISODE_HEALING] = 12,  [EPISODE_LOSS] = 14};
    uint32_t size = self->parts.items[part].end - self->parts.items[part - 1].first;
    return costs[kind_of(self, part)] + size +
           (kind_of(self, part - 1) == EPISODE_MIGRATION ? 20 : 0);
}

static bool merge_cheapest(Episodes *self)
{
    uint32_t best = 0, least = UINT32_MAX;
    for (uint32_t i = 1; i < self->parts.count; i++) {
        if (!can_merge(self, i - 1) || !can_merge(self, i) || cost_of(self, i) > least) continue;
        least = cost_of(self, i);
        best = i;
    }
    if (best > 0) merge(self, best - 1, best + 1);
    return best > 0;
}

/* Merges the shards of a rolling restart, as long as nothing else happens between them. The first one stays separate as
 * an example. */
static void merge_restarts(Episodes *self)
{
    for (uint32_t first = 1; first < self->parts.count; first++) {
        uint32_t end = first;
        if (groups_opener(self, self->parts.items[first - 1].first)->verb == VERB_ROLL_BEGIN)
            continue;
        while (end < self->parts.count && kind_of(self, end) == EPISODE_HANDOVER &&
               self->groups.items[self->parts.items[end].first].verbs & VERB_BIT(VERB_ROLL))
            end++;
        if (end > first + 1) merge(self, first, end);
    }
}

void shorten_groups(Episodes *self)
{
    uint32_t limit = EPISODES_MAX - 1; /* leaves room for the episode that ends the run */
    array_clear(&self->parts);
    for (uint32_t i = 0; i < self->groups.count; i++) {
        array_push(NULL, &self->parts, ((IndexRange){i, i + 1}));
        limit += groups_kind(self, i) >= EPISODE_SAY;
        limit -= groups_kind(self, i) == EPISODE_MIGRATION && limit >= LIMIT_LEAST;
    }
    merge_restarts(self);
    while (self->parts.count > limit && merge_cycles(self)) continue;
    while (self->parts.count > limit && merge_cheapest(self)) continue;
}
