/* path.c -- what lies between the cards: the way of the keys, their count, and a change of owner. */
#include "viz/figures/migration/parts.h"

#include "viz/figures/migration/orders.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define ARC_POINTS 25u

static TextStyle centered(const MigrationScene *scene, Color color)
{
    return (TextStyle){.align = ALIGN_CENTER, .color = color, .width = scene->layout.middle.w + 16};
}

/* The messages of a single MIGRATE: the source sends RESTORE, and deletes its keys after the OK. */
static bool draw_transfer(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    if (!scene->traffic.has_one_transfer || commands->count != 1 || !scene->layout.has_guest ||
        scene->traffic.client != HOST_NONE || scene->traffic.third != HOST_NONE)
        return false;
    const Exchange *migrate = &commands->items[0];
    const WatchedIndex *watched = &scene->input->index->watched;
    uint64_t now = scene->input->model->state.seq;
    KeyState copy = watched_state(watched, migrate->key, scene->migration.hosts[SIDE_TARGET], now);
    KeyState original = watched_state(watched, migrate->key, migrate->node, now);
    if (migrate->node != scene->migration.hosts[SIDE_SOURCE] || copy.seq < migrate->sent ||
        copy.change != KEY_IMPORTED)
        return false;

    Rect middle = scene->layout.middle;
    float x = rect_center(middle).x, y = scene->layout.path_y - LANE_GAP - 4;
    Point there[] = {{middle.x, y}, {rect_right(middle), y}};
    diagram_arrow(scene->diagram, copy.seq, there, 2, (ArrowStyle){0});
    diagram_pill(scene->diagram,
                 (PillLook){copy.seq, PILL_REQUEST, "RESTORE", 2, .align = ALIGN_CENTER},
                 (Point){x, y});
    if (original.seq < copy.seq || original.change != KEY_MIGRATED) return true;
    y = scene->layout.path_y;
    Point back[] = {{rect_right(middle), y}, {middle.x, y}};
    diagram_arrow(scene->diagram, original.seq, back, 2, (ArrowStyle){0});
    diagram_pill(scene->diagram,
                 (PillLook){original.seq, PILL_REPLY, "OK", 3, .align = ALIGN_CENTER},
                 (Point){x, y});
    return true;
}

/* The last command has told the target to send keys to the source. */
static bool moves_keys_back(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    const Exchange *last = commands->count > 0 ? &commands->items[commands->count - 1] : NULL;
    return last && last->node == scene->migration.hosts[SIDE_TARGET] &&
           order_key(last->command, scene->migration.slot, 0).size > 0;
}

static void draw_way(const MigrationScene *scene)
{
    const HostId *hosts = scene->migration.hosts;
    const Model *model = scene->input->model;
    Rect middle = scene->layout.middle;
    float y = scene->layout.path_y;
    bool is_back = moves_keys_back(scene);
    Point way[] = {{is_back ? rect_right(middle) : middle.x, y},
                   {is_back ? middle.x : rect_right(middle), y}};
    diagram_arrow(scene->diagram, is_back, way, 2,
                  (ArrowStyle){.color = scene->diagram->colors.text3,
                               .is_dashed = counts_held(&scene->keys.counts, SIDE_TARGET) == 0});
    if (!model_reachable(model, hosts[SIDE_SOURCE], hosts[SIDE_TARGET]))
        diagram_partition(scene->diagram, (Rect){rect_center(middle).x - PARTITION_WIDTH / 2,
                                                 y - 28, PARTITION_WIDTH, 40});
}

#define COPIED_WIDTH 320.0f /* that the longer wording of the counts needs */

static void draw_counts(const MigrationScene *scene)
{
    Diagram *diagram = scene->diagram;
    const KeyCounts *counts = &scene->keys.counts;
    uint32_t total = counts_total(counts);
    uint32_t lost = counts->lost[SIDE_SOURCE] + counts->lost[SIDE_TARGET];
    uint32_t at_risk = counts->at_risk[SIDE_SOURCE] + counts->at_risk[SIDE_TARGET];
    float room = rect_bottom(scene->layout.middle) - scene->layout.path_y;
    Point at = {rect_center(scene->layout.middle).x,
                scene->layout.path_y + (room > 90 ? 44.0f : 26.0f)};
    if (!counts->is_known || total == 0) return;
    const HostState *target =
        &scene->input->model->state.hosts.items[scene->migration.hosts[SIDE_TARGET]];
    bool is_copy =
        scene->migration.atomic && scene->migration.taken == 0 && target->status == PROCESS_RUNNING;
    diagram_label(diagram, at, centered(scene, diagram->colors.text2), "%s of %s%s %s %s %s",
                  count_text(counts->stored[SIDE_TARGET]).chars, count_text(total).chars,
                  scene->keys.is_partial ? "+" : "", total == 1 ? "key" : "keys",
                  is_copy && scene->layout.middle.w > COPIED_WIDTH ? "copied to" : "on",
                  target->name);
    at.y += room > 90 ? 40.0f : 31.0f;
    if (lost + at_risk > 0) {
        char text[64];
        uint32_t harmed = lost > 0 ? lost : at_risk;
        snprintf(text, sizeof(text), "%s %s %s", count_text(harmed).chars,
                 harmed == 1 ? "key" : "keys", lost > 0 ? "lost" : "at risk");
        diagram_flag(diagram, HOST_NONE, FLAG_WARNING, text, at, ALIGN_CENTER);
        return;
    }
    for (uint32_t i = 0; scene->prefix > 0 && i < scene->keys.count; i++) {
        const char *name = scene->keys.items[i].name.chars;
        if (name[0] == '\0') continue;
        TextStyle style = centered(scene, diagram->colors.text3);
        style.size = TEXT_SIZE_SMALL;
        diagram_label(diagram, (Point){at.x, at.y - 6}, style, "prefix %.*s", (int)scene->prefix,
                      name);
        return;
    }
}

static void draw_handover(const MigrationScene *scene)
{
    Diagram *diagram = scene->diagram;
    Rect from = scene->layout.strips[SIDE_SOURCE], to = scene->layout.strips[SIDE_TARGET];
    float left = rect_right(from) + 10, right = to.x - 10, y = rect_center(from).y;
    float depth = scene->layout.middle.y + 8 - y;
    Point points[ARC_POINTS];
    for (uint32_t i = 0; i < ARC_POINTS; i++) {
        float t = (float)i / (ARC_POINTS - 1), rise = sinf(t * 3.14159265f);
        points[i] = (Point){left + (right - left) * t, y + depth * rise * rise};
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "former place");
    draw_rect(&diagram->list, rect_inset(from, 1, 1), 0, COLOR_NONE,
              stroke_dashed(diagram->colors.text3, 2, 6, 5));
    uint16_t shard = model_shard_of(scene->input->model, scene->migration.owner);
    diagram_arrow(diagram, 0, points, ARC_POINTS,
                  (ArrowStyle){.color = diagram_stroke(diagram, shard), .width = 4});
    TextStyle style = centered(scene, diagram->colors.text);
    style.weight = WEIGHT_BOLD;
    diagram_label(diagram, (Point){(left + right) / 2, y + depth + 30}, style, "the owner changes");
}

/* After a failover, or when no node claims the slot. */
static void draw_other_owner(const MigrationScene *scene)
{
    const Migration *migration = &scene->migration;
    Rect strip = scene->layout.strips[SIDE_SOURCE];
    TextStyle style = {.size = TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .width = strip.w + 20};
    if (migration->owner == HOST_NONE)
        diagram_label(scene->diagram, rect_center(strip), style, "slot %u: no owner",
                      migration->slot);
    else
        diagram_label(scene->diagram, rect_center(strip), style, "%s owns slot %u",
                      scene->input->model->state.hosts.items[migration->owner].name,
                      migration->slot);
}

void migration_draw_path(const MigrationScene *scene)
{
    const Migration *migration = &scene->migration;
    const Traffic *traffic = &scene->traffic;
    if (!draw_transfer(scene)) draw_way(scene);
    draw_counts(scene);
    if (migration_side(migration, migration->owner) == SIDE_COUNT) draw_other_owner(scene);
    bool is_free =
        traffic->third == HOST_NONE && (traffic->client == HOST_NONE || !traffic->has_operator);
    uint64_t since = traffic->requests.count > 0 ? scene->input->begin.seq : scene->input->messages;
    if (migration->taken > since && is_free && scene->layout.has_guest) draw_handover(scene);
}
