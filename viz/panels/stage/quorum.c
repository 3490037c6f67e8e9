/* quorum.c -- who can still decide: the voters of an island, and the words over the bands of zones. */
#include "viz/panels/stage/stage.h"

#include "viz/scene/panel.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define BESIDE_GAP  8.0f
#define TWO_LINES   46.0f /* a lower band of capsules has its name alone */
#define TILE_SIDE   14.0f
#define TILE_NAME   28.0f /* base line of a zone's name above its tiles */
#define TILE_FIRST  16.0f /* the same, and that of the second line, where there are two */
#define TILE_SECOND 33.0f

static uint16_t island_of(const Stage *stage, HostId host)
{
    return host < stage->model->hosts.count ? stage->model->hosts.items[host].island : 0;
}

/* ---- voters ---- */

/* The next node from `*node` on that the host holds for a primary with slots; false at the end. */
static bool next_voter(const Stage *stage, HostId host, NodeId *node)
{
    const TraceState *state = &stage->model->state;
    if (host >= state->host_stride) return false;
    for (; *node < state->nodes.count && *node < state->node_stride; (*node)++) {
        const Belief *belief = state_belief(state, host, *node);
        if (belief->known && (belief->flags & FLAG_PRIMARY) && belief->slots != SLOTS_EMPTY)
            return true;
    }
    return false;
}

/* In truth who can be reached counts, whatever the observer holds of it; a believer knows only what
 * it believes. */
static VoterState voter_state(const Stage *stage, HostId observer, NodeId voter)
{
    const Belief *belief = state_belief(&stage->model->state, observer, voter);
    bool is_doubted = (belief->flags & (FLAG_FAIL | FLAG_PFAIL)) != 0;
    if (stage->observer != HOST_NONE) return is_doubted ? VOTER_LOST : VOTER_REACHED;
    bool is_reached = stage_is_present(stage, voter) &&
                      island_of(stage, observer) == island_of(stage, stage_host_of(stage, voter));
    if (is_reached) return VOTER_REACHED;
    return is_doubted ? VOTER_LOST : VOTER_STALE;
}

uint32_t stage_voters(const Stage *stage, HostId host, Voter voters[VOTERS_MAX])
{
    uint32_t count = 0;
    for (NodeId node = 0; count < VOTERS_MAX && next_voter(stage, host, &node); node++) {
        voters[count++] = (Voter){stage_host_name(stage, stage_host_of(stage, node)),
                                  voter_state(stage, host, node)};
    }
    return count;
}

uint32_t stage_votes(const Stage *stage, Voter voters[VOTERS_MAX])
{
    uint32_t count = 0;
    HostId candidate = stage->model->election.candidate;
    for (NodeId node = 0; count < VOTERS_MAX && next_voter(stage, candidate, &node); node++) {
        HostId host = stage_host_of(stage, node);
        bool is_former = stage->model->state.hosts.items[host].node != node;
        voters[count++] = (Voter){stage_host_name(stage, host),
                                  is_former ? VOTER_LOST : panel_vote(stage->model, host)};
    }
    return count;
}

/* Reached first, then those not heard, then the lost: the line then reads as a limit. */
uint32_t stage_sort_voters(Voter *voters, uint32_t count)
{
    Voter sorted[VOTERS_MAX];
    static const VoterState order[] = {VOTER_REACHED, VOTER_ASKED, VOTER_STALE, VOTER_LOST};
    uint32_t at = 0, reached = 0;
    for (uint32_t k = 0; k < ARRAY_LENGTH(order); k++) {
        for (uint32_t i = 0; i < count; i++) {
            if (voters[i].state == order[k]) sorted[at++] = voters[i];
        }
        if (k == 0) reached = at;
    }
    for (uint32_t i = 0; i < count; i++) voters[i] = sorted[i];
    return reached;
}

/* ---- words of bands ---- */

static void count_roles(const Stage *stage, uint32_t zone, uint32_t *primaries, uint32_t *replicas)
{
    *primaries = *replicas = 0;
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        if (stage->map.zone_of[i] != zone) continue;
        HostLook look = stage_look(stage, (HostId)i);
        if (look.is_unknown) continue;
        if (look.is_primary) (*primaries)++;
        else (*replicas)++;
    }
}

/* "zone a"; longer names stand for themselves. */
static void zone_name(const Stage *stage, uint32_t zone, char name[ZONE_NAME_SIZE])
{
    const char *given = stage->map.zone_names[zone];
    if (!stage->map.has_zones) snprintf(name, ZONE_NAME_SIZE, "all nodes");
    else if (given[0] == '\0') snprintf(name, ZONE_NAME_SIZE, "no zone");
    else model_zone_name(given, name);
}

static bool is_plural(uint32_t count)
{
    return count != 1;
}

static bool is_zone_alone(const Stage *stage, uint32_t zone)
{
    const StageMap *map = &stage->map;
    for (uint32_t i = 0; i < map->zone_count; i++) {
        if (i != zone && map->zone_island[i] == map->zone_island[zone]) return false;
    }
    return true;
}

/* Is it the first zone of an island? What is said of an island stands there, once. */
static bool begins_island(const Stage *stage, uint32_t zone)
{
    const StageMap *map = &stage->map;
    return map->zones_are_islands && stage_is_cut(stage) &&
           (zone == 0 || map->zone_island[zone - 1] != map->zone_island[zone]);
}

static void capsule_words(const Stage *stage, uint32_t zone)
{
    const Theme *theme = stage->theme;
    Rect band = stage->map.zones[zone];
    uint32_t primaries, replicas;
    count_roles(stage, zone, &primaries, &replicas);
    for (uint32_t block = 0; block < stage->map.blocks; block++) {
        Point at = {band.x + 20, band.y + (float)block * stage->map.block_height + 30};
        if (band.h < 60) at.y = band.y + (float)block * stage->map.block_height + band.h / 2 - 2;
        if (band.h < TWO_LINES) at.y += 8;
        char name[ZONE_NAME_SIZE];
        zone_name(stage, zone, name);
        bool tells = begins_island(stage, zone) && block == 0;
        float room = stage->map.is_low ? 66 : 112;
        if (tells && stage->map.is_low) {
            at.y -= 10;
            stage_island_opinion(stage, stage->map.zone_island[zone], (Point){at.x, at.y + 20},
                                 room, false);
        }
        label_cut(&stage->ui, at, room, TYPE_STAGE_TITLE, theme->text, name);
        if (stage->map.is_low || band.h < TWO_LINES) continue;
        at.y += 20;
        label_drawf(&stage->ui, at, ALIGN_LEFT, TYPE_LABEL, theme->text3, "%u primar%s", primaries,
                    is_plural(primaries) ? "ies" : "y");
        bool says = stage->map.zones_are_islands && stage_is_cut(stage) && band.h >= 100;
        if (!says) at.y += 17;
        if (!says && band.h >= 74)
            label_drawf(&stage->ui, at, ALIGN_LEFT, TYPE_LABEL, theme->text3, "%u replica%s",
                        replicas, is_plural(replicas) ? "s" : "");
        if (!says) continue;
        const Island *island = &stage->model->islands.items[stage->map.zone_island[zone]];
        at.y += 22;
        const char *words = !island->has_majority        ? "no majority"
                            : is_zone_alone(stage, zone) ? "majority"
                                                         : "joint majority";
        label_draw(&stage->ui, at, ALIGN_LEFT, TYPE_BODY_STRONG, theme->text, words);
        at.y += 22;
        if (tells) stage_island_opinion(stage, stage->map.zone_island[zone], at, room, false);
    }
}

/* What an island believes stands at the right of the zone's name, or below it where the two are too
 * wide together. Returns whether it has said anything. */
static bool tile_opinion(const Stage *stage, uint32_t zone, float name, bool *is_below)
{
    Rect band = stage->map.zones[zone];
    uint16_t island = stage->map.zone_island[zone];
    float left = band.x + TILE_SIDE, width = band.w - 2 * TILE_SIDE;
    float beside = width - name - BESIDE_GAP;
    if (!begins_island(stage, zone)) return false;
    float wide = stage_island_opinion(stage, island, (Point){0, 0}, beside, true);
    *is_below = wide == 0;
    Point at = {left + width - wide, band.y + TILE_NAME};
    if (*is_below) at = (Point){left, band.y + TILE_SECOND};
    return stage_island_opinion(stage, island, at, *is_below ? width : beside, false) > 0;
}

static void tile_words(const Stage *stage, uint32_t zone)
{
    static const TypeRole roles[] = {TYPE_TITLE, TYPE_BODY_STRONG, TYPE_LABEL};
    const Ui *ui = &stage->ui;
    Rect band = stage->map.zones[zone];
    uint32_t primaries, replicas;
    char words[32], name[ZONE_NAME_SIZE];
    bool is_below = false;
    zone_name(stage, zone, name);
    float room = band.w - 2 * TILE_SIDE;
    TypeRole role = label_role_for(ui, roles, ARRAY_LENGTH(roles), room, name);
    float wide = fminf(label_width(ui, role, name), room);
    bool has_opinion = tile_opinion(stage, zone, wide, &is_below);
    float y = band.y + (has_opinion && is_below ? TILE_FIRST : TILE_NAME);
    label_cut(ui, (Point){band.x + TILE_SIDE, y}, room, role, stage->theme->text, name);
    if (has_opinion) return;
    count_roles(stage, zone, &primaries, &replicas);
    snprintf(words, sizeof(words), "%u primar%s", primaries, is_plural(primaries) ? "ies" : "y");
    if (wide + BESIDE_GAP + label_width(ui, TYPE_LABEL, words) > room) return;
    label_draw(ui, (Point){rect_right(band) - TILE_SIDE, y}, ALIGN_RIGHT, TYPE_LABEL,
               stage->theme->text3, words);
}

void stage_bands_words(const Stage *stage)
{
    const StageMap *map = &stage->map;
    stage_strait_words(stage);
    for (uint32_t i = 0; i < map->zone_count; i++) {
        if (map->form == FORM_TILES) tile_words(stage, i);
        else if (map->has_zones) capsule_words(stage, i);
    }
}
