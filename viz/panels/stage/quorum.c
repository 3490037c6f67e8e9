/* quorum.c -- who can still decide: the words over islands and bands, their voters, and how
 * long a minority goes on accepting writes. */
#include "viz/panels/stage/stage.h"

#include "viz/scene/panel.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define HEADING_LINE  25.0f
#define METER_TOP     12.0f
#define METER_HEIGHT  22.0f
#define COUNTDOWN_TOP 16.0f
#define COUNTDOWN     40.0f
#define OPINION_GAP   4.0f
#define BESIDE_GAP    8.0f
#define SHORT_TOP     8.0f
#define NARROW_SIDE   0.12f /* of a narrow band, beside its name */
#define TWO_LINES     46.0f /* a lower band of capsules has its name alone */
#define TILE_SIDE     14.0f
#define TILE_NAME     28.0f /* base line of a zone's name above its tiles */
#define TILE_FIRST    16.0f /* the same, and that of the second line, where there are two */
#define TILE_SECOND   33.0f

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

/* ---- countdown ---- */

typedef struct WriteStop {     /* of the primaries on an island */
    bool has_primary, accepts; /* somebody there still takes writes */
    SimTime at, from;          /* at: when the last one will have noticed; 0 not known */
} WriteStop;

static WriteStop write_stop(const Stage *stage, uint16_t island)
{
    WriteStop stop = {0};
    for (uint32_t i = 0; i < stage->model->hosts.count; i++) {
        const HostModel *host = &stage->model->hosts.items[i];
        if (host->island != island || !stage_is_running(stage, (HostId)i)) continue;
        if (!host->is_primary || host->slot_count == 0) continue;
        stop.has_primary = true;
        if (stage->model->state.hosts.items[i].state != STATE_OK) continue;
        stop.accepts = true;
        if (host->deadline != DEADLINE_WRITE_STOP || host->deadline_at <= stop.at) continue;
        stop.at = host->deadline_at;
        stop.from = host->deadline_from;
    }
    return stop;
}

static void draw_countdown(const Stage *stage, Rect rect, const WriteStop *stop)
{
    SimTime now = stage->model->time;
    static const char *const ways[] = {"still accepting writes", "accepts writes", "writes"};
    uint32_t way = 0;
    if (!stop->accepts) {
        meter_countdown(&stage->ui, rect, 0,
                        rect.w < 240 ? "rejects writes" : "no longer accepts writes", "");
        return;
    }
    char seconds[24], words[32] = "";
    float left = 1;
    if (stop->at > now) {
        stage_seconds(stage, stop->at - now, seconds);
        snprintf(words, sizeof(words), "%s s", seconds);
        if (stop->at > stop->from) left = (float)(stop->at - now) / (float)(stop->at - stop->from);
    }
    float room = meter_countdown_room(&stage->ui, rect, words);
    while (way < 2 && label_width(&stage->ui, TYPE_BODY_STRONG, ways[way]) > room) way++;
    meter_countdown(&stage->ui, rect, left, ways[way], words);
}

/* ---- headings ---- */

static float draw_voters(const Stage *stage, uint16_t island, Point at, bool measure)
{
    Voter voters[VOTERS_MAX];
    uint32_t count = stage_voters(stage, stage->model->islands.items[island].observer, voters);
    if (count == 0) return 0;
    stage_sort_voters(voters, count);
    if (!measure) meter_quorum(&stage->ui, at, voters, count, 0);
    return count <= 8 ? (float)count * 52 : (float)count * 16;
}

/* What the island believes of the others, below all that is said already. */
static void add_opinion(const Stage *stage, uint16_t island, float width, bool measure, Rect *used)
{
    float high = type_style(TYPE_BODY, stage->ui.projector).line + OPINION_GAP;
    Rect line = {used->x, rect_bottom(*used) + OPINION_GAP, width, high - OPINION_GAP};
    Point at = {line.x, label_middle(&stage->ui, line, TYPE_BODY)};
    float wide = stage_island_opinion(stage, island, at, width, measure);
    if (wide == 0) return;
    used->h += high;
    if (wide > used->w) used->w = wide;
}

/* Up to four short lines, where there is no room for meters. */
static Rect short_heading(const Stage *stage, uint16_t island, Point at, float width, bool measure)
{
    const Island *row = &stage->model->islands.items[island];
    WriteStop stop = write_stop(stage, island);
    char lines[3][ISLAND_NAME_SIZE] = {"", "", ""};
    model_island_name(stage->model, island, lines[0]);
    snprintf(lines[1], sizeof(lines[1]), "%s", row->has_majority ? "majority" : "no majority");
    bool tells = !row->has_majority && stop.has_primary;
    if (tells && !stop.accepts) snprintf(lines[2], sizeof(lines[2]), "rejects writes");
    if (tells && stop.accepts && stop.at > stage->model->time) {
        char seconds[24];
        stage_seconds(stage, stop.at - stage->model->time, seconds);
        snprintf(lines[2], sizeof(lines[2]), "stops in %s s", seconds);
    }
    Rect used = {at.x, at.y, 0, 0}, line = {at.x, at.y, 0, 0};
    float room = stage->map.has_zones ? stage->map.head - SHORT_TOP : 200; /* above the nodes */
    for (uint32_t i = 0; i < 3 && lines[i][0] != '\0'; i++) {
        static const TypeRole roles[] = {TYPE_ANNOTATION, TYPE_BODY_STRONG, TYPE_LABEL};
        TypeRole role = i == 0 ? label_role_for(&stage->ui, roles, 3, width, lines[0]) : TYPE_LABEL;
        Color color = i == 0 ? stage->theme->text : stage->theme->text2;
        if (i == 2 && stop.accepts) color = stage->theme->danger_text;
        float wide = fminf(label_width(&stage->ui, role, lines[i]), width);
        bool is_beside = i == 1 && line.w + BESIDE_GAP + wide <= width;
        if (is_beside) {
            line.x += line.w + BESIDE_GAP;
        } else {
            line = (Rect){at.x, at.y + used.h, 0, type_style(role, stage->ui.projector).line};
            if (used.h + line.h > room) break;
            used.h += line.h;
        }
        line.w = wide;
        if (!measure)
            label_cut(&stage->ui, (Point){line.x, label_middle(&stage->ui, line, role)},
                      wide + 0.5f, role, color, lines[i]);
        used.w = fmaxf(used.w, rect_right(line) - at.x);
    }
    if (used.h + line.h + 2 * OPINION_GAP < room) {
        add_opinion(stage, island, width, measure, &used);
    } else { /* beside the last line */
        Point rest = {rect_right(line) + 2 * BESIDE_GAP, label_middle(&stage->ui, line, TYPE_BODY)};
        stage_island_opinion(stage, island, rest, at.x + width - rest.x, measure);
    }
    return used;
}

Rect stage_island_heading(const Stage *stage, uint16_t island, Point at, float width, bool measure)
{
    if (stage->map.short_heads) return short_heading(stage, island, at, width, measure);
    const Theme *theme = stage->theme;
    const Island *row = &stage->model->islands.items[island];
    WriteStop stop = write_stop(stage, island);
    char title[ISLAND_NAME_SIZE], words[64];
    model_island_name(stage->model, island, title);
    snprintf(words, sizeof(words), "%s: %u of %u voters",
             row->has_majority ? "majority" : "no majority", row->voters, row->size);
    float y = at.y + 18;
    float name = label_width(&stage->ui, TYPE_STAGE_TITLE, title) + 12;
    bool in_one_line = name + label_width(&stage->ui, TYPE_BODY, words) <= width;
    if (!measure)
        label_draw(&stage->ui, (Point){at.x, y}, ALIGN_LEFT, TYPE_STAGE_TITLE, theme->text, title);
    if (!in_one_line) y += 20;
    Point beside = {at.x + (in_one_line ? name : 0), y};
    Color color = row->has_majority || row->voters == 0 ? theme->text2 : theme->text;
    if (!measure) label_draw(&stage->ui, beside, ALIGN_LEFT, TYPE_BODY, color, words);
    float bottom = y + METER_TOP;
    float meter = draw_voters(stage, island, (Point){at.x, bottom}, true);
    if (meter > 0 && meter <= width) {
        draw_voters(stage, island, (Point){at.x, bottom}, measure);
        bottom += METER_HEIGHT;
    }
    if (!row->has_majority && stop.has_primary) {
        bottom += COUNTDOWN_TOP;
        Rect bar = {at.x, bottom, fminf(width, 300), COUNTDOWN};
        if (!measure) draw_countdown(stage, bar, &stop);
        bottom += COUNTDOWN;
    }
    Rect used = {at.x, at.y, width, bottom - at.y};
    add_opinion(stage, island, width, measure, &used);
    return used;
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

/* A zone of the small form, or the first zone of an island: its heading at the top left. */
static void zone_words(const Stage *stage, uint32_t zone)
{
    const StageMap *map = &stage->map;
    Rect band = map->zones[zone];
    bool is_cut = stage_is_cut(stage);
    if (is_cut && map->zones_are_islands) {
        if (zone > 0 && map->zone_island[zone - 1] == map->zone_island[zone]) return;
        float right = band.x + band.w;
        for (uint32_t i = zone + 1; i < map->zone_count; i++) {
            if (map->zone_island[i] == map->zone_island[zone]) right = rect_right(map->zones[i]);
        }
        float left = map->short_heads ? 14 : 24, top = map->short_heads ? SHORT_TOP : 14;
        stage_island_heading(stage, map->zone_island[zone], (Point){band.x + left, band.y + top},
                             right - band.x - 2 * left, false);
        return;
    }
    char name[ZONE_NAME_SIZE];
    zone_name(stage, zone, name);
    static const TypeRole roles[] = {TYPE_STAGE_TITLE, TYPE_TITLE, TYPE_BODY_STRONG};
    float left = fminf(24, band.w * NARROW_SIDE), room = band.w - 2 * left;
    TypeRole role = label_role_for(&stage->ui, roles, ARRAY_LENGTH(roles), room, name);
    label_cut(&stage->ui, (Point){band.x + left, band.y + 32}, room, role, stage->theme->text,
              name);
}

void stage_bands_words(const Stage *stage)
{
    const StageMap *map = &stage->map;
    stage_strait_words(stage);
    for (uint32_t i = 0; i < map->zone_count; i++) {
        if (map->form == FORM_TILES) tile_words(stage, i);
        else if (map->form == FORM_CAPSULES && map->has_zones) capsule_words(stage, i);
        else if (map->form == FORM_RING && map->has_zones) zone_words(stage, i);
    }
}
