/* opinion.c -- what the nodes of an island believe of others.
 *
 * After a cut every node is soon held for failing by all nodes of the other side. Said at every
 * node, this hides the one that its own side suspects. So a node wears only what its own island
 * believes of it; what the island believes of those beyond the cut stands once, at the island. */
#include "viz/panels/stage/stage.h"

#include "viz/ui/control.h"
#include "viz/ui/label.h"

#include <stdio.h>
#include <string.h>

#define BADGE_HEIGHT 18.0f
#define BADGE_WIDTH  22.0f
#define NAMES_MAX    4u
#define GROUP_GAP    12.0f
#define BLOCK        4u /* words */
_Static_assert(NODE_SET_WORDS % BLOCK == 0, "sets are whole blocks");

/* In blocks of a fixed size the compiler takes several words at once: with 1,000 nodes this is most of
 * what a cut costs a frame. Behind the last node all sets are empty. */
static void add_opinion(IslandOpinion *restrict sum, const uint64_t *restrict failed,
                        const uint64_t *restrict suspected, uint32_t words)
{
    sum->observers++;
    for (uint32_t from = 0; from < words; from += BLOCK) {
        for (uint32_t i = from; i < from + BLOCK; i++) {
            uint64_t flagged = failed[i] | suspected[i];
            sum->all_failed[i] &= failed[i];
            sum->all_flagged[i] &= flagged;
            sum->any_failed[i] |= failed[i];
            sum->any_flagged[i] |= flagged;
        }
    }
}

static void sum_up(const Stage *stage, uint16_t island, IslandOpinion *sum)
{
    const Model *model = stage->model;
    uint32_t words = BITSET_WORDS(model->state.nodes.count);
    *sum = (IslandOpinion){.observers = 0};
    memset(sum->all_failed, 0xFF, sizeof(sum->all_failed));
    memset(sum->all_flagged, 0xFF, sizeof(sum->all_flagged));
    for (uint32_t i = 0; i < model->hosts.count && model->cache; i++) {
        if (model->hosts.items[i].island != island || !stage_is_running(stage, (HostId)i)) continue;
        Opinion one = model_opinion(model, (HostId)i);
        add_opinion(sum, one.failed, one.suspected, words);
    }
    if (sum->observers == 0) *sum = (IslandOpinion){.observers = 0}; /* nobody says nothing */
}

static uint16_t flag_in(const uint64_t *failed, const uint64_t *flagged, NodeId node)
{
    if (node == NODE_NONE) return 0;
    if (bitset_has(failed, node)) return FLAG_FAIL;
    return bitset_has(flagged, node) ? FLAG_PFAIL : 0;
}

void stage_flags_inside(Stage *stage)
{
    const Model *model = stage->model;
    if (!stage_is_cut(stage) || !model->cache) return; /* a model made by hand has no opinions */
    for (uint32_t island = 0; island < model->islands.count; island++) {
        IslandOpinion one, *sum = island < ISLANDS_SUMMED ? &stage->opinions[island] : &one;
        sum_up(stage, (uint16_t)island, sum);
        for (uint32_t i = 0; i < stage->map.hosts; i++) {
            if (model->hosts.items[i].island != island) continue;
            NodeId node = model->state.hosts.items[i].node;
            stage->flag_inside[i] = flag_in(sum->any_failed, sum->any_flagged, node);
        }
    }
    stage->has_flags_inside = true;
}

/* ---- of those beyond the cut ---- */

typedef struct Group { /* nodes of which the same is believed */
    uint32_t count;
    HostId first[NAMES_MAX];
} Group;

typedef enum GroupKind { GROUP_FAILED, GROUP_SUSPECTED, GROUP_DISPUTED, GROUP_COUNT } GroupKind;

/* Returns how many nodes there are beyond the cut. */
static uint32_t find_groups(const Stage *stage, uint16_t island, Group groups[GROUP_COUNT])
{
    uint32_t others = 0;
    const Model *model = stage->model;
    IslandOpinion one;
    const IslandOpinion *sum = &one;
    if (stage->has_flags_inside && island < ISLANDS_SUMMED) sum = &stage->opinions[island];
    else sum_up(stage, island, &one);
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        NodeId node = model->state.hosts.items[i].node;
        if (model->hosts.items[i].island == island || node == NODE_NONE) continue;
        others++;
        uint16_t by_all = flag_in(sum->all_failed, sum->all_flagged, node);
        uint16_t by_any = flag_in(sum->any_failed, sum->any_flagged, node);
        if (by_any == 0) continue;
        Group *group = &groups[by_all == FLAG_FAIL    ? GROUP_FAILED
                               : by_all == FLAG_PFAIL ? GROUP_SUSPECTED
                                                      : GROUP_DISPUTED];
        if (group->count < NAMES_MAX) group->first[group->count] = (HostId)i;
        group->count++;
    }
    return others;
}

/* "n1 n4", "room 2", "100 nodes". */
static void group_words(const Stage *stage, uint16_t island, const Group *group, uint32_t others,
                        char *out, size_t size)
{
    bool is_side = group->count == others && stage->model->islands.count == 2;
    if (group->count > NAMES_MAX - 1 && is_side) {
        char name[ISLAND_NAME_SIZE];
        model_island_name(stage->model, island == 0, name);
        snprintf(out, size, "%s", name);
    } else if (group->count > NAMES_MAX) {
        snprintf(out, size, "%u nodes", group->count);
    } else {
        size_t used = 0;
        for (uint32_t i = 0; i < group->count && used < size; i++)
            used += (size_t)snprintf(out + used, size - used, "%s%s", i > 0 ? " " : "",
                                     stage_host_name(stage, group->first[i]));
    }
}

float stage_island_opinion(const Stage *stage, uint16_t island, Point at, float width, bool measure)
{
    static const struct {
        const char *letters, *after;
        BadgeKind badge;
    } rows[GROUP_COUNT] = {
        {"F!", "", BADGE_FAIL}, {"P?", "", BADGE_SUSPECT}, {"P?", " by some", BADGE_NEUTRAL}};
    Group groups[GROUP_COUNT] = {{0}};
    if (!stage_is_cut(stage) || !stage->model->cache) return 0;
    uint32_t others = find_groups(stage, island, groups);
    float x = at.x,
          middle = at.y - type_cap_middle(type_style(TYPE_BODY, stage->ui.projector).size);
    for (uint32_t i = 0; i < GROUP_COUNT; i++) {
        char names[96], words[120];
        if (groups[i].count == 0) continue;
        group_words(stage, island, &groups[i], others, names, sizeof(names));
        snprintf(words, sizeof(words), "%s%s", names, rows[i].after);
        float start = x > at.x ? x + GROUP_GAP : x;
        float room = at.x + width - start - BADGE_WIDTH - 6;
        if (label_width(&stage->ui, TYPE_BODY, words) > room)
            snprintf(words, sizeof(words), "%u", groups[i].count);
        float end = start + BADGE_WIDTH + 6 + label_width(&stage->ui, TYPE_BODY, words);
        if (end > at.x + width) break;
        x = end;
        if (measure) continue;
        control_badge(&stage->ui, (Point){start + BADGE_WIDTH / 2, middle}, BADGE_HEIGHT,
                      rows[i].badge, rows[i].letters, COLOR_NONE);
        label_draw(&stage->ui, (Point){start + BADGE_WIDTH + 6, at.y}, ALIGN_LEFT, TYPE_BODY,
                   stage->theme->text2, words);
    }
    return x - at.x;
}
